//! Human-readable views of nodes and messages, which the core gives to the page and to transcripts.
//!
//! The page draws these without knowing any protocol. If it ever needs an `if` on a protocol's name, a field
//! is missing here.

use serde::Serialize;
use stdx::{Phrase, Say, phrase};

use crate::model::text;

/// A node's state, formatted for display.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct NodeView {
    /// The role in one word.
    #[serde(serialize_with = "text::name")]
    pub role: &'static str,
    /// The role's shape on the stage.
    pub shape: Shape,
    /// The term, ballot or view it is in.
    pub period: u64,
    /// The two or three most important facts about the node, short enough to be shown inside it.
    pub badges: Vec<Phrase>,
    /// The state that survives a crash.
    #[serde(serialize_with = "text::fields")]
    pub durable: Vec<Field>,
    /// The state that a crash forgets.
    #[serde(serialize_with = "text::fields")]
    pub volatile: Vec<Field>,
    /// Its logs.
    pub logs: Vec<LogView>,
    /// Its copy of the data, as key and value.
    #[serde(serialize_with = "text::data")]
    pub data: Vec<Field>,
}

/// The outline with which a node's role is drawn. Append only.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Shape {
    /// A plain outline: it follows.
    #[default]
    Plain,
    /// A double outline: it leads.
    Double,
    /// A dashed outline: it tries to lead.
    Dashed,
    /// A dotted outline: the node asks whether it could win an election before it starts one.
    Dotted,
}

/// A named value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Field {
    /// The name, in the paper's words.
    pub name: Phrase,
    /// The value in words.
    pub value: Phrase,
}

impl Field {
    /// A field from a name and a value, such as a text, a number or an id.
    pub fn new(name: impl Say, value: impl Say) -> Self {
        Field { name: name.said(), value: value.said() }
    }
}

/// A log as a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct LogView {
    /// Its title.
    #[serde(serialize_with = "text::name")]
    pub title: &'static str,
    /// True if it survives a crash.
    pub durable: bool,
    /// The entries in order; where there are very many, the last [`LOG_CELLS_MAX`].
    pub cells: Vec<LogCell>,
    /// The number of entries before the first cell.
    pub skipped: u64,
}

/// The most log entries a view holds.
pub const LOG_CELLS_MAX: usize = 200;

/// One entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct LogCell {
    /// The entry's index in the log.
    pub index: u64,
    /// The term, ballot or view it was made in.
    pub period: u64,
    /// Its text.
    pub text: Phrase,
    /// True if this node knows that the entry is committed.
    pub committed: bool,
}

/// A summary of a node's entire log for a scenario's expectations, however much of the log is drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WholeLog {
    /// The term, ballot or view of each entry, in order.
    pub periods: Vec<u64>,
    /// The index up to which the node knows all entries to be committed.
    pub committed: u64,
}

/// The inequality that a protocol's safety depends on, evaluated for a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Formula {
    /// As the paper writes it: `R + W > N`.
    #[serde(serialize_with = "text::name")]
    pub text: &'static str,
    /// With the numbers: `2 + 2 > 3`.
    pub filled: Phrase,
    /// True if it holds.
    pub holds: bool,
    /// What follows from the formula being true, or from it being false.
    pub meaning: Phrase,
    /// The quorums in the formula, by name and size. They are drawn with the smallest possible overlap, which
    /// shows the nodes that carry information from one quorum to the other.
    pub quorums: Vec<Quorum>,
    /// The number of nodes from which those quorums are taken; zero without quorums.
    pub voters: u16,
}

impl Formula {
    /// The formula which states that two quorums of different kinds always share a node.
    pub fn quorums_meet(
        text: &'static str,
        nodes: u16,
        [one, other]: [Quorum; 2],
        meaning: impl FnOnce(Option<u32>) -> Phrase,
    ) -> Self {
        let shared = (one.size + other.size).checked_sub(nodes.into()).filter(|least| *least > 0);
        Formula {
            text,
            filled: format!("{} + {} > {nodes}", one.size, other.size).into(),
            holds: shared.is_some(),
            meaning: meaning(shared),
            quorums: vec![one, other],
            voters: nodes,
        }
    }

    /// The formula `N ≥ 2f + 1`, where `f` nodes may be down because no step waits for more than `waits_for`
    /// nodes. `f` must be less than half of the nodes, or both sides of a partition can make progress.
    pub fn nodes_down(nodes: u16, waits_for: u32) -> Self {
        let nodes = u32::from(nodes);
        let down = nodes.saturating_sub(waits_for);
        let holds = nodes > 2 * down;
        let meaning = match (holds, down) {
            (true, 0) => "Some step waits for every node, so none may be down.".into(),
            (true, down) => phrase!(
                "With f = {0} of {1} down the others go on, but never both sides of a partition.",
                down,
                nodes
            ),
            (false, down) => phrase!(
                "A quorum remains with f = {0} of {1} down, so both sides of a partition may have one.",
                down,
                nodes
            ),
        };
        Formula {
            text: "N ≥ 2f + 1",
            filled: format!("{nodes} ≥ 2·{down} + 1").into(),
            holds,
            meaning,
            quorums: Vec::new(),
            voters: 0,
        }
    }
}

/// The smallest quorum of at least `size` nodes that shares a node with every quorum of `other_size` nodes.
pub(crate) fn intersecting_quorum(nodes: u16, size: u32, other_size: u32) -> u32 {
    size.max((u32::from(nodes) + 1).saturating_sub(other_size))
}

/// The error message for a quorum that is configured larger than its cluster; `None` if it fits.
pub fn larger_than_cluster(name: &str, size: u32, nodes: u16) -> Option<Phrase> {
    (size > u32::from(nodes)).then(|| {
        phrase!("{0} {1} can never be reached: the cluster has {2|node|nodes}", name, size, nodes)
    })
}

/// The name and size of a quorum.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Quorum {
    /// Its purpose: `read`, `write`.
    #[serde(serialize_with = "text::name")]
    pub name: &'static str,
    /// The number of its nodes.
    pub size: u32,
}

/// Something measured over the whole cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Meter {
    /// The quantity: `nodes that agree`.
    #[serde(serialize_with = "text::name")]
    pub name: &'static str,
    /// The present amount.
    pub value: u64,
    /// The largest possible amount; the meter is full then.
    pub of: u64,
}

/// A message, formatted for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MessageLabel {
    /// A label of a few characters, shown on the message while it is in flight.
    pub short: Phrase,
    /// All fields of the message.
    pub fields: Vec<Field>,
}

impl MessageLabel {
    /// All fields in one line: `term 2 · last log 3`.
    pub fn detail(&self) -> Phrase {
        let word = |field: &Field| Phrase::field(&field.name, &field.value);
        Phrase::join(self.fields.iter().map(word).collect(), " · ")
    }
}
