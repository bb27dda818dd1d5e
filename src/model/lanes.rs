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
    /// The number of steps from there on that the caller has already.
    pub known: u64,
    /// The first step, where the caller has it only as a later step of the page before.
    pub opening: Option<LaneEvent>,
    /// The steps after those. The first step of all holds the messages in flight and the state at that step.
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
    /// The message that ends here.
    pub taken: Option<u32>,
    /// True if that message is lost.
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
    /// The period whose colour it has.
    pub period: u64,
    /// True if a Byzantine node sent it.
    pub is_forged: bool,
    /// True if it carries the figure's idea, false if others do; `None` where all messages count alike.
    pub is_main: Option<bool>,
    /// Its phase: a name, a remark, and at `at` the number that sorts the phases.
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
    /// Its words. A span that is `Missing` has ended.
    pub cell: Cell,
    /// The numbers that its kind needs.
    pub numbers: Vec<u64>,
}

/// The kinds of mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum LaneMarkKind {
    /// A value at an event. One that is `Gone` says that the event's message was refused.
    Stamp,
    /// A vector clock, in `numbers`; the note names its event.
    Vector,
    /// A state that lasts. With a number, it is a round that waits for so many answers, and its messages
    /// matter no more once it has ended.
    Span,
    /// A value that a node stores, for as long as it does.
    Band,
    /// The span of a node that is crashed, paused or Byzantine.
    Fault,
    /// The point at which a node recorded its state.
    Cut,
    /// The nodes, in `numbers`, that have answered in the phase `slot`, of `cell.to` that are needed. With a
    /// text, the phase is over.
    Tally,
    /// Row `slot` of a sum beside the lanes, with its amount in `numbers` once that is known.
    Heap,
    /// That sum.
    Sum,
}

/// What a protocol adds to one step.
#[derive(Clone, Debug, Default)]
pub struct LaneAdditions {
    /// The changes on the lanes.
    pub marks: Vec<LaneMark>,
    /// The phase of each message that was sent.
    pub phases: Vec<Option<Cell>>,
    /// If only some messages carry the figure's idea: for each that was sent and does, its colour, or 0 to
    /// keep that of its period.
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
