//! The trace of CCF's Raft, with the field names of 2023 and with the later ones.
//!
//! Only Election Safety is judged: the checker of logs relies on the events of etcd/raft.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::marked;
use super::observation::{Action, Observation, Packet, STEP_MS, merge, name};
use crate::TextError;
use crate::message::Body;
use crate::raft::{Violation, leaderless};
use crate::trace::{Event, Kind, Trace};

/// A field of every event.
pub(super) const MARK: &str = "\"current_view\":";

const SOURCE: &str = "CCF";

#[derive(Deserialize)]
struct Line {
    msg: Step,
}

#[derive(Deserialize)]
struct Step {
    function: Option<String>,
    /// Where some stored traces of CCF have `function`.
    #[serde(default)]
    event: Value,
    /// Where some stored traces of CCF have the role.
    leadership: Option<String>,
    state: State,
    #[serde(alias = "paket")]
    packet: Option<Map<String, Value>>,
    #[serde(alias = "from")]
    from_node_id: Option<String>,
    #[serde(alias = "to")]
    to_node_id: Option<String>,
}

#[derive(Deserialize)]
struct State {
    #[serde(alias = "my_node_id")]
    node_id: String,
    leadership_state: Option<String>,
    current_view: u64,
    last_idx: u64,
    commit_idx: u64,
}

impl Step {
    fn function(&self) -> &str {
        self.function.as_deref().or(self.event["function"].as_str()).unwrap_or("?")
    }

    fn message(&self) -> Option<Action> {
        let (verb, kind) = self.function().split_once('_')?;
        let mut fields = self.packet.clone()?;
        // Sender and receiver may call their functions differently, but agree on the packet's own name.
        let kind = fields.get("msg").and_then(Value::as_str).unwrap_or(kind);
        fields.insert("type".to_owned(), kind.trim_start_matches("raft_").into());
        let (own, body) = (name(&self.state.node_id), Body::new(fields.into()));
        match (verb, &self.from_node_id, &self.to_node_id) {
            ("send", _, Some(to)) => Some(Action::Send(Packet { from: own, to: name(to), body })),
            ("recv", Some(from), _) => {
                Some(Action::Receive(Packet { from: name(from), to: own, body }))
            }
            _ => None,
        }
    }

    fn observation(&self, line: usize) -> Observation {
        let state = &self.state;
        let role = state.leadership_state.as_ref().or(self.leadership.as_ref());
        let view = json!({
            "role": role.map(|role| role.to_ascii_lowercase()).unwrap_or_default(),
            "term": state.current_view,
            "log": state.last_idx,
            "commit": state.commit_idx,
        });
        Observation {
            at: line as f64 * STEP_MS,
            node: name(&state.node_id),
            view: Some(Body::new(view)),
            action: self.message().unwrap_or_else(|| Action::Log(self.function().to_owned())),
        }
    }
}

pub(super) fn read(text: &str) -> Result<Trace, TextError> {
    let lines: Vec<(usize, Line)> = marked(text, MARK, SOURCE).collect::<Result<_, _>>()?;
    let all: Vec<_> = lines.iter().map(|(number, line)| line.msg.observation(*number)).collect();
    let mut merged = merge(SOURCE, &all)?;
    merged.trace.header.untimed = true;
    let mut leaders = BTreeMap::new();
    for (place, events) in std::mem::take(&mut merged.order) {
        let (number, Line { msg: step }) = &lines[place];
        let (node, term) = (&step.state.node_id, step.state.current_view);
        if step.function() == "become_leader" && *leaders.entry(term).or_insert(node) != node {
            let violation = Violation::two_leaders(leaders[&term], node, term);
            return Ok(merged.with_verdict(violation.verdict(*number), Some(events)));
        }
    }
    if leaders.is_empty() {
        return Ok(merged.with_verdict(leaderless(), None));
    }
    let verdict = Event { holds: Some(true), ..Event::new(0.0, Kind::Verdict) }.saying(
        "elections",
        "No term has two leaders (elections won: {count}). The logs of CCF are not checked.",
        &[("count", &leaders.len())],
    );
    Ok(merged.with_verdict(verdict, None))
}
