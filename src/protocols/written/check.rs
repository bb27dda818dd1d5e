//! The invariants of a written protocol, and what must hold once all is repaired. A text says what must be
//! so; the sentence that says why it is not is made here.

use language::{Handler, Verdict};

use super::blame::Inquiry;
use super::state::{Code, Node, Setup};
use super::{Running, Written};
use crate::model::ids::NodeId;
use crate::model::view::Meter;
use crate::protocol::Cluster;
use stdx::worded;
use stdx::{Phrase, phrase};

/// The most nodes that a sentence names.
const NAMED_MAX: usize = 4;
/// The most work spent on finding those nodes, for one property.
const BLAME_WORK_MAX: u64 = 500_000;

/// The running honest nodes, and the numbers around them: nothing is promised of liars.
pub(super) struct Checked<'a> {
    pub running: Vec<Running<'a>>,
    pub setup: Setup,
}

impl<'a> Checked<'a> {
    pub fn new(cluster: &Cluster<'a, Written>) -> Self {
        Checked {
            running: cluster
                .ids()
                .filter_map(|id| Some((id, cluster.node(id).filter(|node| !node.is_liar)?)))
                .collect(),
            setup: Setup::new(cluster.node_count(), cluster.settings),
        }
    }

    fn states(&self) -> Vec<&'a language::Node> {
        self.running.iter().map(|(_, node)| &*node.state).collect()
    }

    /// Why something does not hold of some nodes, in the program's words; `None` where it holds.
    fn broken(
        &self,
        code: &Code,
        property: &Handler,
        states: &[&language::Node],
    ) -> Option<String> {
        let mut random = |least, _| least;
        let surroundings = self.setup.surroundings(&mut random);
        match code.program.check(property, states, surroundings) {
            Ok(Verdict::Holds) => None,
            Ok(Verdict::Broken(why)) => Some(why),
            Err(problem) => Some(format!("it cannot be checked: {problem}")),
        }
    }

    /// Why a property does not hold, if `blames` with the nodes and values at fault; `None` where it holds.
    pub fn reason(&self, code: &Code, property: &Handler, blames: bool) -> Option<Phrase> {
        let states = self.states();
        let why = self.broken(code, property, &states)?;
        let is_said = property.about.as_deref().unwrap_or(&property.name) != why;
        if is_said || !blames {
            return Some(Phrase::Plain(why));
        }
        let fields = code.program.fields_read_by(property);
        let holds = |states: &[&language::Node]| self.broken(code, property, states).is_none();
        // The inquiry must not use up the work that other invariants of the action need.
        let meter = stdx::meter::Meter::start(BLAME_WORK_MAX);
        let mut blamed =
            Inquiry { program: &code.program, nodes: &states, holds: &holds }.blamed(&fields);
        if meter.stop() >= BLAME_WORK_MAX {
            blamed.clear();
        }
        let has_culprit = !blamed.is_empty() || states.len() == 1;
        let blamed = if blamed.is_empty() { (0..states.len()).collect() } else { blamed };
        let facts =
            |place: &usize| facts(code, &fields, self.running[*place].0, self.running[*place].1);
        let mut nodes: Vec<String> = blamed.iter().take(NAMED_MAX).map(facts).collect();
        if blamed.len() > NAMED_MAX {
            nodes.push("…".to_owned());
        }
        let words = why.split_whitespace().collect::<Vec<_>>().join(" ");
        let promise = match property.about {
            None => phrase!("“{0}” must hold.", words),
            Some(_) if words.ends_with('.') => Phrase::Plain(words),
            Some(_) => Phrase::Plain(words + "."),
        };
        let sentence = match has_culprit {
            true => phrase!("{0} This fails at {1}.", promise, self.names(&blamed)),
            false => phrase!("{0} This is false, and no single node is to blame.", promise),
        };
        // The page knows this template (www/features/rules/violation.js), and folds the state away.
        Some(match fields.is_empty() {
            true => sentence,
            false => phrase!("{0} State: {1}.", sentence, nodes.join("; ")),
        })
    }

    /// `n1, n2 and n4`, for places among the running nodes.
    fn names(&self, places: &[usize]) -> Phrase {
        let ids: Vec<NodeId> = places.iter().map(|place| self.running[*place].0).collect();
        match ids.as_slice() {
            _ if ids.len() > NAMED_MAX => phrase!("{0} nodes", ids.len()),
            [others @ .., last] if !others.is_empty() => {
                phrase!("{0} and {1}", Phrase::list(others), last)
            }
            _ => Phrase::list(&ids),
        }
    }

    /// A meter for each thing that must hold in the end.
    pub fn meters(&self, code: &Code) -> Vec<Meter> {
        let meter = |goal: &Handler| Meter {
            name: super::kept::word(goal.about.as_deref().unwrap_or(&goal.name)),
            value: u64::from(self.broken(code, goal, &self.states()).is_none()),
            of: 1,
        };
        code.program.goals.iter().map(meter).collect()
    }
}

/// `n1: role leader, term 2`.
fn facts(code: &Code, fields: &[usize], id: NodeId, node: &Node) -> String {
    let fact = |place: &usize| {
        let value = super::view::shown_value(&code.program, &node.state, *place);
        format!("{} {value}", code.program.fields[*place].name)
    };
    match fields.iter().map(fact).collect::<Vec<_>>() {
        facts if facts.is_empty() => id.to_string(),
        facts => worded!("{0}: {1}", id, facts.join(", ")),
    }
}
