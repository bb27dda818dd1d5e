//! The plain data that a session returns to the page. Times are milliseconds of global simulated time unless
//! stated otherwise. Nodes and clients are numbered from zero, and step `n` is the state after `n` actions.

use serde::Serialize;

use consensus_playground::model::text;
use consensus_playground::model::view::{Field, NodeView};
use consensus_playground::scenario::Pace;
use consensus_playground::world::Status;
use stdx::Phrase;

macro_rules! views {
    ($($(#[$meta:meta])* $name:ident { $($(#[$field_meta:meta])* $field:ident: $type:ty,)* })*) => {
        $($(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
        #[cfg_attr(test, derive(ts_rs::TS))]
        #[serde(rename_all = "camelCase")]
        pub struct $name {
            $($(#[$field_meta])* pub $field: $type,)*
        })*
    };
}

views! {
    /// A text in English and Chinese. Either version may be missing.
    LanguageWords {
        /// The English text.
        en: Option<String>,
        /// The text in Simplified Chinese.
        zh: Option<String>,
    }
    /// A scenario's title, description and configuration.
    About {
        /// The protocol's id.
        protocol: &'static str,
        /// The title of the run.
        title: LanguageWords,
        /// The description of what the scenario shows.
        about: LanguageWords,
        /// The number of nodes.
        nodes: u16,
        /// The number of clients.
        clients: u8,
        /// The random seed, as a string because it may not fit a JavaScript number.
        seed: String,
        /// How actions are scheduled after the scenario's own steps: by time, manually or at random.
        pace: Pace,
        /// The step at which the cursor stands when the scenario is opened.
        open_at: u64,
        /// The network conditions in scenario syntax, such as `delay 10..30 loss 5%`.
        network: String,
        /// The network conditions as a phrase for display.
        network_text: Phrase,
        /// The workload that makes clients send requests automatically, in scenario syntax; `None` if there
        /// is none.
        workload: Option<String>,
        /// All workloads that the protocol supports.
        workloads: Vec<WorkloadView>,
        /// The protocol's settings.
        settings: Vec<SettingValue>,
        /// The rules that are off from the start.
        rules_off: Vec<&'static str>,
    }
    /// A client workload that the protocol supports.
    WorkloadView {
        /// The workload's name in scenario syntax.
        id: &'static str,
        /// A description of the workload for the user.
        #[serde(serialize_with = "text::name")]
        text: &'static str,
    }
    /// Message, operation, latency and staleness totals of a run up to the current step.
    MetricsView {
        /// Messages sent, those of clients included.
        messages: u32,
        /// The number of operations that clients have invoked.
        called: u32,
        /// The number of operations that have received a response.
        answered: u32,
        /// The number of message hops from invocation to response, summed over the answered operations.
        hops: u64,
        /// The time from invocation to response in milliseconds, summed over the answered operations.
        latency_ms: u64,
        /// The number of answered reads that could be checked for staleness.
        reads: u32,
        /// The number of reads that missed a write which was acknowledged before the read was invoked.
        stale: u32,
        /// The largest number of writes by which a single read was out of date.
        behind_most: u32,
    }
    /// The value of one protocol setting.
    SettingValue {
        /// The id of the setting.
        id: &'static str,
        /// The setting's value in scenario syntax.
        value: String,
    }
    /// The current position in the timeline.
    CursorView {
        /// The id of the current branch.
        branch: u32,
        /// The number of actions applied.
        index: u64,
        /// The total number of actions on the current branch.
        length: u64,
        /// The playback time in simulated milliseconds, which may lie between two actions.
        now_ms: u64,
        /// The number of branches.
        branches: usize,
    }
    /// A branch of the timeline. A new branch starts when the user rewinds and takes a different action.
    BranchView {
        /// The id of the branch; the original run is branch 0.
        id: u32,
        /// The id of the branch from which this one forks; `None` for the original run.
        parent: Option<u32>,
        /// The number of actions that the branch shares with its parent.
        at: u64,
        /// The number of actions on the branch, including those before the fork.
        length: u64,
        /// The simulated time at the end of the branch, in milliseconds.
        end_ms: u64,
    }
    /// The description of a message in flight.
    LabelView {
        /// A label of a few characters, to draw beside the message.
        short: Phrase,
        /// All fields of the message, with their values.
        #[serde(serialize_with = "text::fields")]
        fields: Vec<Field>,
        /// The name of the message's type, such as `RequestVote`.
        kind: &'static str,
        /// The term, ballot, view or version that the message refers to; zero if it refers to none.
        period: u64,
    }
    /// A node at the current step.
    NodeFrame {
        /// The node's name, such as `n1`.
        name: String,
        /// Whether the node is up, paused or crashed.
        status: Status,
        /// True if the node's disk writes are held back, so that they are not durable yet.
        disk_held: bool,
        /// The time on the node's local clock, in milliseconds.
        clock_ms: u64,
        /// The rate of the node's clock in thousandths; 1000 is the normal rate.
        clock_rate: u32,
        /// The node's running timers.
        timers: Vec<TimerFrame>,
        /// The node's protocol state, such as its role, fields and logs.
        view: NodeView,
        /// The node's newest value, which is shown when the cluster is so large that nodes are drawn as dots.
        newest: Option<Newest>,
    }
    /// A node's log entry or value with the highest term, ballot or view.
    Newest {
        /// The text of the entry or value; empty if the value is missing.
        text: Phrase,
        /// The term, ballot or view in which the entry or value was created.
        period: u64,
    }
    /// The action that playback will apply next.
    NextView {
        /// The simulated time of the action, in milliseconds.
        at_ms: u64,
        /// A one-line description of the action, the same as [`LastView::text`] after it is applied.
        text: Phrase,
        /// The id of the delivered message; `None` unless the action is a delivery.
        message: Option<u32>,
        /// The node whose timer fires; `None` unless the action is a timeout.
        node: Option<u16>,
    }
    /// A running timer.
    TimerFrame {
        /// The timer's index in the protocol's list of timers.
        timer: u8,
        /// The timer's name, such as `election`.
        #[serde(serialize_with = "text::name")]
        name: &'static str,
        /// The timer's full duration, in milliseconds of the node's local clock.
        span_ms: u64,
        /// The simulated time at which the timer fires, in milliseconds; `None` if the node's clock is
        /// stopped.
        due_ms: Option<u64>,
    }
    /// A client at the current step.
    ClientFrame {
        /// The client's name, a letter such as `A`.
        name: String,
        /// The node to which the client will send its next request.
        contact: u16,
        /// The client's pending operation; `None` if the client is idle.
        open: Option<OpenFrame>,
        /// The client's latest operation that was answered or abandoned.
        last: Option<LastFrame>,
    }
    /// A client operation that has no response yet.
    OpenFrame {
        /// The operation's id in the run's history.
        id: u32,
        /// The operation in scenario syntax, such as `put x 1`.
        text: String,
        /// The operation abbreviated to a few characters.
        brief: Phrase,
    }
    /// A client operation that was answered or abandoned.
    LastFrame {
        /// The operation in scenario syntax, such as `put x 1`.
        text: String,
        /// The operation abbreviated to a few characters.
        brief: Phrase,
        /// The operation's result; `None` if the client gave up.
        outcome: Option<Phrase>,
    }
    /// Whether a protocol rule is switched on at the current step.
    RuleState {
        /// The rule's id.
        id: &'static str,
        /// True if the rule is switched on for the cluster, apart from the nodes in `off_at`.
        on: bool,
        /// The individual nodes at which the rule is switched off; empty if `on` is false.
        off_at: Vec<u16>,
    }
    /// Whether an invariant has been violated up to the current step.
    CheckState {
        /// The invariant's id.
        id: &'static str,
        /// When and why the invariant was violated; `None` if it has held so far.
        violated: Option<ViolationView>,
    }
    /// When and why an invariant became false.
    ViolationView {
        /// The step at which the invariant became false.
        index: u64,
        /// The simulated time of the violation, in milliseconds.
        at_ms: u64,
        /// The explanation of the violation.
        why: Phrase,
        /// If `why` ends with a list of variable values: the text before that list, and the list as a string.
        state: Option<(Phrase, String)>,
        /// If `why` ends with the model's own explanation of the failure: that explanation, preceded by the
        /// responsible nodes if `why` names them separately. Otherwise empty.
        account: Vec<Phrase>,
    }
    /// An `expect` line of the scenario, with its result.
    ExpectationView {
        /// The step at which the expectation is checked.
        index: u64,
        /// The expectation in scenario syntax.
        text: String,
        /// True if the expectation is met; `None` if the cursor has not reached it or it is not checked yet.
        ok: Option<bool>,
        /// If the expectation is not met, a description of the actual state.
        why: Option<Phrase>,
    }
    /// A note: a piece of narration that is attached to a step of the run.
    NoteView {
        /// The step from which the note is shown.
        index: u64,
        /// The note's English text.
        en: Option<String>,
        /// The note's Chinese text.
        zh: Option<String>,
    }
    /// A node's state before and after the last action, for the inspector.
    Inspection {
        /// The node's state at the current step.
        now: NodeView,
        /// The node's state at the previous step; `None` at step 0.
        before: Option<NodeView>,
    }
    /// A client operation, with the steps and times of its invocation and response.
    OperationView {
        /// The client that invoked the operation.
        client: u8,
        /// The operation in scenario syntax, such as `put x 1`.
        text: String,
        /// The step at which the operation was invoked.
        call_index: u64,
        /// The simulated time of the invocation, in milliseconds.
        call_ms: u64,
        /// The step at which the response arrived; `None` if there is no response.
        return_index: Option<u64>,
        /// The simulated time of the response, in milliseconds; `None` if there is no response.
        return_ms: Option<u64>,
        /// The operation's result; `None` if there is no response.
        outcome: Option<Phrase>,
        /// The step at which the client gave up waiting; `None` if it did not.
        gave_up_index: Option<u64>,
    }
}

/// The last action and its effects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct LastView {
    /// A one-line description of the action; empty at step 0.
    pub text: Phrase,
    /// The node that acted.
    pub touched: Option<u16>,
    /// The ids of the protocol rules that affected the action.
    pub applied: Vec<&'static str>,
    /// The ids of the switched-off rules that would otherwise have affected the action.
    pub missed: Vec<&'static str>,
    /// Why an operator's command was refused.
    pub refused: Option<Phrase>,
    /// The ids of the messages that the action sent.
    pub sent: Vec<u32>,
    /// The ids of the invariants that the action violated.
    pub violated: Vec<&'static str>,
}
