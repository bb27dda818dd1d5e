//! The trace that etcd/raft writes for its TLA+ validation, when it is built with the tag `with_tla`.

use serde::Deserialize;
use serde_json::{Value, json};

use super::observation::{Action, Observation, Packet, STEP_MS, merge, name};
use super::{marked, omit};
use crate::TextError;
use crate::message::Body;
use crate::raft::{Checker, Step};
use crate::trace::Trace;

/// A field of every event.
pub(super) const MARK: &str = "\"nid\":";

const SOURCE: &str = "etcd/raft";

#[derive(Deserialize)]
struct Line {
    /// Seconds, unless the logger was set up to write times in another way.
    #[serde(default)]
    ts: Value,
    event: Step,
}

pub(super) fn read(text: &str) -> Result<Trace, TextError> {
    let lines: Vec<(usize, Line)> = marked(text, MARK, SOURCE).collect::<Result<_, _>>()?;
    let timeless = lines.iter().find(|(_, line)| !line.ts.is_number());
    let untimed = timeless.is_some();
    let observe = |(number, line): &(usize, Line)| {
        let at = line.ts.as_f64().filter(|_| !untimed).map(|seconds| seconds * 1000.0);
        observation(at.unwrap_or(*number as f64 * STEP_MS), &line.event)
    };
    let mut merged = merge(SOURCE, &lines.iter().map(observe).collect::<Vec<_>>())?;
    merged.trace.header.untimed = untimed;
    let mut checker = Checker::default();
    let violation = std::mem::take(&mut merged.order).into_iter().find_map(|(place, events)| {
        let (number, line) = &lines[place];
        Some((checker.step(&line.event).err()?.verdict(*number), Some(events)))
    });
    let (verdict, after) = violation.unwrap_or_else(|| (checker.verdict(), None));
    let mut trace = merged.with_verdict(verdict, after);
    if let Some((line, _)) = timeless.filter(|_| lines.iter().any(|(_, line)| !line.ts.is_null())) {
        let template =
            "The order of the lines replaces the times, since line {line} has no number as ts.";
        omit(&mut trace, "untimed", template, &[("line", line)]);
    }
    Ok(trace)
}

fn observation(at: f64, step: &Step) -> Observation {
    // A node sends itself its vote and its acknowledgements; no network carries those.
    let packet = step.msg.as_ref().filter(|msg| msg.from != msg.to).map(|msg| Packet {
        from: name(&msg.from),
        to: name(&msg.to),
        body: Body::new(json!(msg)),
    });
    let action = match packet {
        Some(packet) if step.is_sending() => Action::Send(packet),
        Some(packet) => Action::Receive(packet),
        None => Action::Log(step.name.clone()),
    };
    let view = json!({
        "role": step.role.trim_start_matches("State").to_ascii_lowercase(),
        "term": step.state.term,
        "log": step.log,
        "commit": step.state.commit,
    });
    Observation { at, node: name(&step.nid), view: Some(Body::new(view)), action }
}
