//! The content of a space-time diagram at one step, without any layout. Each node or client has a *lane*,
//! along which time runs. Step numbers count from the first step shown, unless stated otherwise.

use serde::Serialize;
use stdx::Phrase;

/// The end step of a message or bar that lasts beyond the steps shown. It is greater than every real step.
pub const NEVER: usize = 1 << 20;

macro_rules! for_the_page {
    ($($item:item)*) => {$(
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
        #[cfg_attr(test, derive(ts_rs::TS))]
        #[serde(rename_all = "camelCase")]
        $item
    )*};
}

for_the_page! {
    /// A space-time diagram. It includes recorded steps after the current one, so that the layout can leave
    /// space for them.
    pub(crate) struct SpaceTime {
        /// The index in the run of the first step shown.
        pub first: u64,
        /// The index of the current step in `steps`.
        pub now: usize,
        pub steps: Vec<Step>,
        pub messages: Vec<Message>,
        pub bars: Vec<Bar>,
        pub stamps: Vec<Stamp>,
        pub cone: Option<Cone>,
        pub sum: Option<Sum>,
        pub phases: Option<Phases>,
        /// The indices in the run at which the loop of a liveness counterexample begins and ends.
        pub cycle: Option<(u64, u64)>,
        /// The nodes that take no part in the run.
        pub idle: Vec<u16>,
    }

    /// A delta: the diagram without its first `kept_steps` steps and `kept_messages` messages, which the
    /// caller keeps from its previous revision.
    pub(crate) struct Update {
        pub revision: u32,
        pub kept_steps: usize,
        pub kept_messages: usize,
        pub diagram: SpaceTime,
    }

    pub(crate) struct Step {
        pub ms: u64,
        /// The node or client that acts.
        pub lane: Option<u16>,
        /// The name of the timer or command that caused the step; empty if there is none, or if a message
        /// sent in this step has the same label.
        pub cause: Phrase,
        pub is_command: bool,
        pub is_violation: bool,
        /// True if any network link is cut after the step.
        pub is_partitioned: bool,
    }

    pub(crate) struct Message {
        pub id: u32,
        pub from: u16,
        pub to: u16,
        pub sent: usize,
        /// The step at which the message is delivered or lost; beyond the last step if neither is shown.
        pub ended: usize,
        /// The candidates for the message's label, longest first, for the layout to choose from.
        pub texts: Vec<Phrase>,
        /// Messages with equal labels share this number.
        pub wording: usize,
        pub colour: u64,
        pub role: Role,
        /// True if the message needs no label, because a bar or column names it or other messages matter
        /// more.
        pub is_implied: bool,
        pub is_lost: bool,
        pub is_forged: bool,
        /// True for a duplicate and for its original.
        pub is_duplicated: bool,
        /// True if the receiver is crashed, paused or Byzantine when the message is delivered or lost. For a
        /// message still in flight, this refers to the current step.
        pub meets_fault: bool,
        /// The index in `bars` of the quorum round that the message belongs to, if any.
        pub round: Option<usize>,
        /// The index in `Phases::columns` of the message's protocol phase; 0 in a diagram without phases.
        pub column: usize,
    }

    /// The part that a message plays in the diagram.
    #[derive(Copy)]
    pub(crate) enum Role {
        #[default]
        Usual,
        /// The Python model marks the message as important, with `show(main = …)`.
        Main,
        /// The Python model has `show(main = …)`, which does not select this message.
        Minor,
        /// Unimportant: sent before the first step shown, sent to a Byzantine node, or in a phase in which
        /// other messages are `Enabling`.
        Background,
        /// A lost copy of a broadcast, whose receiver is crashed or otherwise faulty.
        Futile,
        /// The message's quorum round ended before the message arrived.
        Late,
        Refused,
        /// The message makes its receiver store a wrong value.
        Harmful,
        /// Like `Harmful`, and the message was overtaken by a later one to the same receiver.
        Delayed,
        /// A snapshot marker: sent in the step in which its sender recorded its state.
        Marker,
        /// Sent before the snapshot's cut and received after it, so it belongs to the channel's state.
        InChannel,
        /// Sent after the snapshot's cut and delivered before it, which makes the cut inconsistent.
        Orphan,
        /// The receiver holds this message back for causal order, or holds another back until this one
        /// arrives.
        Reordered,
        /// One of the messages that made the receiver send its own message of the same phase.
        Enabling,
        /// A forged message that its receiver did not count as a vote.
        Uncounted,
    }

    #[derive(Copy)]
    pub(crate) enum Tone {
        #[default]
        Plain,
        Tentative,
        Success,
        Failure,
        Highlighted,
    }

    /// A state of a node that lasts for several steps, drawn as a bar along the node's lane.
    pub(crate) struct Bar {
        pub node: u16,
        pub slot: u64,
        pub step: usize,
        /// The step at which the state ends; beyond the last step if its end is not shown.
        pub until: usize,
        pub kind: BarKind,
        pub tone: Tone,
        pub text: Phrase,
        pub note: Phrase,
        pub colour: u64,
        /// If a timer or command at another node made this state wrong, the title of a warning line drawn
        /// across all lanes; otherwise empty.
        pub alarm: Phrase,
    }

    #[derive(Copy)]
    pub(crate) enum BarKind {
        #[default]
        State,
        /// The value that the node stores.
        Band,
        /// The wait for a quorum of answers.
        Round,
        /// The node is crashed, paused or Byzantine.
        Fault,
    }

    /// A label on a node's lane that shows state at a single event, such as a clock value.
    pub(crate) struct Stamp {
        pub node: u16,
        pub slot: u64,
        pub step: usize,
        pub content: Content,
        pub tone: Tone,
        pub name: Phrase,
        pub text: Phrase,
        pub note: Phrase,
        /// True if an earlier stamp has the same note. In a diagram with phases, only the same column counts.
        pub repeats_note: bool,
        pub colour: u64,
    }

    #[serde(tag = "kind")]
    pub(crate) enum Content {
        #[default]
        Value,
        /// A highlighted value of one or two characters, such as a coin toss.
        Token,
        /// A note without a value.
        Remark,
        /// The event's message was refused.
        Refusal,
        /// The reading of a physical clock.
        Reading { ms: i64 },
        /// The bounds of an uncertain clock, in milliseconds.
        Interval { from: i64, to: i64 },
        /// A vector clock. For each entry, `signs` has -1, 0 or 1 if it is less than, equal to or greater
        /// than that entry of the event that the `Cone` is drawn for.
        Vector { entries: Vec<u64>, signs: Vec<i8>, relation: Relation },
        /// The node recorded its state for a snapshot. `initiates` is true if a timer or command caused that.
        Recorded { initiates: bool },
    }

    /// An event's causal relation to the chosen event, which is the one that the `Cone` is drawn for.
    #[derive(Copy)]
    pub(crate) enum Relation {
        #[default]
        Chosen,
        Past,
        Concurrent,
        Future,
    }

    /// The causal past and future of one chosen event, which happens at `node` in `step`.
    pub(crate) struct Cone {
        pub node: u16,
        pub step: usize,
        /// For each node, its last step in the causal past.
        pub past: Vec<Option<usize>>,
        /// For each node, its first step in the causal future.
        pub future: Vec<Option<usize>>,
    }

    /// The amounts, such as money, that a distributed snapshot has counted, and their total.
    pub(crate) struct Sum {
        pub name: Phrase,
        pub heaps: Vec<Heap>,
        pub total: u64,
        pub verdict: Phrase,
        pub tone: Tone,
    }

    pub(crate) struct Heap {
        pub name: Phrase,
        pub amount: Option<u64>,
        pub is_highlighted: bool,
    }

    pub(crate) struct Phases {
        /// One column for each protocol phase, in causal order. A phase that recurs has several columns.
        pub columns: Vec<Column>,
        /// The title of an extra last column that shows the nodes' outcomes; empty if there is no such
        /// column.
        pub outcome: Phrase,
        /// The indices in `SpaceTime::stamps` of the stamps in the column of outcomes.
        pub outcomes: Vec<usize>,
        /// True if there are so many messages that each column shows a summary instead of its stamps' notes.
        pub is_mesh: bool,
    }

    pub(crate) struct Column {
        pub name: Phrase,
        /// Columns with equal names share this number, which counts from 0.
        pub group: usize,
        /// The candidates for the remark below the column's name, longest first.
        pub remarks: Vec<Phrase>,
        /// The largest number of votes that a node needs in this phase; 0 if no node counts votes.
        pub need: u64,
        pub tallies: Vec<Tally>,
        /// The indices in `SpaceTime::stamps` of each sender's latest stamp in this column.
        pub stamps: Vec<usize>,
        /// The nodes that send in this phase because of messages of the same phase.
        pub followers: Vec<u16>,
        /// If one summary replaces the stamps' notes, the number of nodes with each value; otherwise empty.
        pub split: Vec<usize>,
    }

    pub(crate) struct Tally {
        pub node: u16,
        pub voters: Vec<u64>,
        pub need: u64,
        /// The text for the result of the vote; empty until the quorum is complete.
        pub outcome: Phrase,
        /// The value voted for, if nodes count votes for different values.
        pub value: Phrase,
    }
}
