//! The meaning of a space-time diagram at one step, without pixels. Steps count from the first one shown.

use serde::Serialize;
use stdx::Phrase;

/// The end of a message or a bar that outlasts the steps shown. It is greater than every step.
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
    /// A diagram. It includes the recorded future, so that the layout can leave space for it.
    pub(crate) struct SpaceTime {
        /// The index in the run of the first step shown.
        pub first: u64,
        /// The present step.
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

    /// A diagram without the leading steps and messages that are as in the caller's revision.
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
        /// The name of the timer or command, unless a message of the step has the same label.
        pub cause: Phrase,
        pub is_command: bool,
        pub is_violation: bool,
        /// True if a link is cut after the step.
        pub is_partitioned: bool,
    }

    pub(crate) struct Message {
        pub id: u32,
        pub from: u16,
        pub to: u16,
        pub sent: usize,
        /// The step of its delivery or loss; beyond the last step if neither is shown.
        pub ended: usize,
        /// The alternatives for its label, longest first.
        pub texts: Vec<Phrase>,
        /// Messages with equal labels share this number.
        pub wording: usize,
        pub colour: u64,
        pub role: Role,
        /// True if a bar, a column or more important messages make its label unnecessary.
        pub is_implied: bool,
        pub is_lost: bool,
        pub is_forged: bool,
        /// True for a duplicate and for its original.
        pub is_duplicated: bool,
        /// True if the receiver is crashed, paused or Byzantine when the message ends, or else now.
        pub meets_fault: bool,
        /// The index of the bar of its round.
        pub round: Option<usize>,
        /// The index of the column of its phase.
        pub column: usize,
    }

    /// The part that a message plays in the diagram.
    #[derive(Copy)]
    pub(crate) enum Role {
        #[default]
        Usual,
        /// Selected by `show(main = …)`.
        Main,
        /// Not selected by `show(main = …)`.
        Minor,
        /// Sent before the first step shown, sent to a Byzantine node, or beside an enabling message.
        Background,
        /// A broadcast's lost copy for a crashed node.
        Futile,
        /// Its round has ended without it.
        Late,
        Refused,
        /// Makes its receiver store a wrong value.
        Harmful,
        /// Harmful, and overtaken by a later message to the same receiver.
        Delayed,
        /// Sent as its sender recorded its state for a snapshot.
        Marker,
        /// Sent before the cut and received after it.
        InChannel,
        /// Sent after the cut and delivered before it, which makes the cut inconsistent.
        Orphan,
        /// Held back by its receiver, or awaited by a message that is.
        Reordered,
        /// Counts towards its receiver's sending in the same phase.
        Enabling,
        /// Forged, and left out of its receiver's tally.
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

    /// A state that lasts.
    pub(crate) struct Bar {
        pub node: u16,
        pub slot: u64,
        pub step: usize,
        /// The step that ends it; beyond the last step if that is not shown.
        pub until: usize,
        pub kind: BarKind,
        pub tone: Tone,
        pub text: Phrase,
        pub note: Phrase,
        pub colour: u64,
        /// The title of a line across all lanes, if a timer or command at another node made the state wrong.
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

    /// The state at an event.
    pub(crate) struct Stamp {
        pub node: u16,
        pub slot: u64,
        pub step: usize,
        pub content: Content,
        pub tone: Tone,
        pub name: Phrase,
        pub text: Phrase,
        pub note: Phrase,
        /// True if an earlier stamp has the same note; along phases, one in the same column.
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
        /// A vector clock. `signs` has -1, 0 or 1 for each entry, compared with the chosen vector.
        Vector { entries: Vec<u64>, signs: Vec<i8>, relation: Relation },
        /// The state recorded for a snapshot.
        Recorded { initiates: bool },
    }

    /// An event's causal relation to the chosen event.
    #[derive(Copy)]
    pub(crate) enum Relation {
        #[default]
        Chosen,
        Past,
        Concurrent,
        Future,
    }

    /// The causal past and future of the chosen event.
    pub(crate) struct Cone {
        pub node: u16,
        pub step: usize,
        /// For each node, its last step in the causal past.
        pub past: Vec<Option<usize>>,
        /// For each node, its first step in the causal future.
        pub future: Vec<Option<usize>>,
    }

    /// The amounts that a snapshot has counted.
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
        /// In causal order. A phase that recurs has several columns.
        pub columns: Vec<Column>,
        /// The title of a last column for the nodes' outcomes; empty without one.
        pub outcome: Phrase,
        /// The indices of the stamps in that column.
        pub outcomes: Vec<usize>,
        /// True if there are so many messages that the columns sum up their stamps.
        pub is_mesh: bool,
    }

    pub(crate) struct Column {
        pub name: Phrase,
        /// Columns with equal names share this number, which counts from 0.
        pub group: usize,
        /// The alternatives for the remark below the name, longest first.
        pub remarks: Vec<Phrase>,
        /// The size of the largest quorum; 0 without tallies.
        pub need: u64,
        pub tallies: Vec<Tally>,
        /// The indices of the stamps: each sender's latest.
        pub stamps: Vec<usize>,
        /// The nodes that send in this phase because of messages of the same phase.
        pub followers: Vec<u16>,
        /// If one summary replaces the stamps' notes: the number of nodes with each value.
        pub split: Vec<usize>,
    }

    pub(crate) struct Tally {
        pub node: u16,
        pub voters: Vec<u64>,
        pub need: u64,
        /// Empty until the quorum is complete.
        pub outcome: Phrase,
        /// The value voted for, if nodes count votes for different values.
        pub value: Phrase,
    }
}
