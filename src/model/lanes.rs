//! The content of a space-time diagram: the events of a run, and what they leave on the nodes' lanes. It is
//! data without pixels.

use serde::Serialize;
use stdx::Phrase;

use crate::model::picture::Cell;

/// The steps of a run that a diagram shows together.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Lanes {
    /// The first of the steps.
    pub first: u64,
    /// The number of steps, starting at `first`, that the caller already has.
    pub known: u64,
    /// The event for step `first`, if the caller has that step only as a later step of the diagram's previous
    /// page.
    pub opening: Option<LaneEvent>,
    /// The steps after the `known` ones. The diagram's first step holds the messages in flight and the state
    /// at that step.
    pub events: Vec<LaneEvent>,
    /// The steps at which the loop of a liveness counterexample begins and ends.
    pub cycle: Option<(u64, u64)>,
}

/// One step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct LaneEvent {
    /// Its time, in milliseconds.
    pub ms: u64,
    /// The node or client at which it happens.
    pub at: Option<u16>,
    /// The name of its timer or command.
    pub cause: Phrase,
    /// True if the cause is a command.
    #[serde(skip)]
    pub is_command: bool,
    /// The id of the message whose arrow ends at this step.
    pub taken: Option<u32>,
    /// True if the message `taken` is lost rather than delivered.
    pub is_lost: bool,
    /// The message of which this step makes a copy.
    pub copied: Option<u32>,
    /// True if an invariant became false.
    pub is_violation: bool,
    /// True if a link is cut afterwards.
    pub is_cut: bool,
    /// True if the cluster starts anew, so that the earlier messages were never sent.
    pub starts_anew: bool,
    /// The messages that are sent.
    pub sent: Vec<Arrow>,
    /// The changes on the lanes.
    pub marks: Vec<LaneMark>,
}

/// A message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Arrow {
    /// Its id.
    pub id: u32,
    /// The sender.
    pub from: u16,
    /// The receiver.
    pub to: u16,
    /// Its label.
    pub text: Phrase,
    /// The epoch (term, ballot or view) that determines the arrow's colour.
    pub period: u64,
    /// True if a Byzantine node sent it.
    pub is_forged: bool,
    /// True if the message is one that the figure emphasises, false if it is secondary; `None` if the figure
    /// treats all messages alike.
    pub is_main: Option<bool>,
    /// The protocol phase of the message: the cell holds its name, a remark, and in `at` the sort key of the
    /// phase.
    pub phase: Option<Cell>,
}

/// A change on one lane.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LaneMark {
    /// How it is drawn.
    pub kind: LaneMarkKind,
    /// The node.
    pub node: u16,
    /// Tells the marks of one kind at a node apart: a mark replaces the one before it in its slot.
    pub slot: u64,
    /// The name of the slot.
    pub name: Phrase,
    /// The mark's text and state. The state `Missing` ends a span.
    pub cell: Cell,
    /// Numeric data whose meaning depends on `kind`.
    pub numbers: Vec<u64>,
}

/// The kinds of mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum LaneMarkKind {
    /// A value shown at an event. The cell state `Gone` means that the event's message was refused.
    Stamp,
    /// A vector clock, in `numbers`; the note names its event.
    Vector,
    /// A state that lasts over several steps. If `numbers` has a value, the span is a round that waits for
    /// that many replies, and the round's messages are irrelevant once it has ended.
    Span,
    /// A value that a node stores, for as long as it does.
    Band,
    /// The span of a node that is crashed, paused or Byzantine.
    Fault,
    /// The point at which a node recorded its state.
    Cut,
    /// The replies in the phase `slot`: `numbers` lists the nodes that have replied, and `cell.to` is the
    /// number of replies needed. A cell with a text means that the phase has ended.
    Tally,
    /// One term of a sum that is shown beside the lanes. `slot` is its row, and `numbers` holds its amount
    /// once that is known.
    Heap,
    /// The total of the `Heap` marks.
    Sum,
}

/// What a protocol adds to one step.
#[derive(Clone, Debug, Default)]
pub struct LaneAdditions {
    /// The changes on the lanes.
    pub marks: Vec<LaneMark>,
    /// The phase of each message that was sent.
    pub phases: Vec<Option<Cell>>,
    /// Present if the figure emphasises only some messages. For each message sent, it holds `None` if the
    /// message is secondary, or else its colour, where 0 keeps the colour of the message's epoch.
    pub main: Option<Vec<Option<u64>>>,
}

impl LaneMarkKind {
    /// True for a mark that lasts until the next one in its slot.
    pub fn lasts(self) -> bool {
        matches!(self, LaneMarkKind::Span | LaneMarkKind::Band)
    }
}

impl LaneMark {
    /// A mark without a name or numbers.
    pub fn new(kind: LaneMarkKind, node: u16, slot: u64, cell: Cell) -> Self {
        LaneMark { kind, node, slot, name: Phrase::default(), cell, numbers: Vec::new() }
    }
}
