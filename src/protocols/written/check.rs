//! The invariants of a written protocol, and what must hold once all is repaired. A text says what must be
//! so; which nodes and values are to blame is found out here.

use language::{Handler, Verdict};

use super::comments::is_word_in;
use super::state::{Code, Node, Setup};
use super::{Running, Written};
use crate::model::ids::NodeId;
use crate::model::view::Meter;
use crate::protocol::Cluster;
use stdx::worded;
use stdx::{Phrase, phrase};

/// The most nodes that a sentence names.
const NAMED_MAX: usize = 4;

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

    /// Why something does not hold of some nodes, in the program's words; `None` where it holds.
    fn broken(&self, code: &Code, property: &Handler, nodes: &[Running<'_>]) -> Option<String> {
        let mut random = |least, _| least;
        let surroundings = self.setup.surroundings(&mut random);
        let states: Vec<&language::Node> = nodes.iter().map(|(_, node)| &*node.state).collect();
        match code.program.check(property, &states, surroundings) {
            Ok(Verdict::Holds) => None,
            Ok(Verdict::Broken(why)) => Some(why),
            Err(problem) => Some(format!("it cannot be checked: {problem}")),
        }
    }

    /// Why a property does not hold, with the nodes and values that are to blame; `None` where it holds.
    pub fn reason(&self, code: &Code, property: &Handler) -> Option<Phrase> {
        let why = self.broken(code, property, &self.running)?;
        let is_said = property.about.as_deref().unwrap_or(&property.name) != why;
        if is_said {
            return Some(Phrase::Plain(why));
        }
        // Whoever can be left out is not to blame.
        let mut blamed = self.running.clone();
        for (id, _) in &self.running {
            let others: Vec<_> = blamed.iter().filter(|(other, _)| other != id).copied().collect();
            if !others.is_empty() && self.broken(code, property, &others).is_some() {
                blamed = others;
            }
        }
        let fields = fields_in(code, property);
        let facts = |(id, node): &Running<'_>| facts(code, &fields, *id, node);
        let mut nodes: Vec<String> = blamed.iter().take(NAMED_MAX).map(facts).collect();
        if blamed.len() > NAMED_MAX {
            nodes.push("…".to_owned());
        }
        let mut promise = why.split_whitespace().collect::<Vec<_>>().join(" ");
        if !promise.ends_with('.') {
            promise.push('.');
        }
        Some(phrase!("{0} But {1}.", promise, nodes.join("; ")))
    }

    /// A meter for each thing that must hold in the end.
    pub fn meters(&self, code: &Code) -> Vec<Meter> {
        let meter = |goal: &Handler| Meter {
            name: super::kept::word(goal.about.as_deref().unwrap_or(&goal.name)),
            value: u64::from(self.broken(code, goal, &self.running).is_none()),
            of: 1,
        };
        code.program.goals.iter().map(meter).collect()
    }
}

/// The places of the fields that a function reads of nodes.
fn fields_in(code: &Code, function: &Handler) -> Vec<usize> {
    let lines = code.source.lines().skip(function.line as usize);
    let body: Vec<&str> = lines
        .take_while(|line| line.trim().is_empty() || line.starts_with([' ', '\t', ')']))
        .collect();
    let is_read = |name: &str| {
        body.iter().any(|line| {
            let parts = line.split('.').skip(1);
            parts
                .filter_map(|part| part.split(|c: char| !c.is_alphanumeric() && c != '_').next())
                .any(|word| is_word_in(name, word))
        })
    };
    let fields = code.program.fields.iter().enumerate();
    fields.filter(|(_, field)| is_read(&field.name)).map(|(place, _)| place).collect()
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
