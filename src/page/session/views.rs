//! The plain data that a page is given. Times are true milliseconds, nodes and clients numbers from
//! zero, moments numbers of actions.

use serde::Serialize;

use crate::model::text;
use crate::model::view::{Field, NodeView};
use crate::scenario::Pace;
use crate::world::Status;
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
    /// A text in several languages.
    LanguageWords {
        /// English.
        en: Option<String>,
        /// Simplified Chinese.
        zh: Option<String>,
    }
    /// A scenario as the page shows it.
    About {
        /// The protocol's id.
        protocol: &'static str,
        /// The title.
        title: LanguageWords,
        /// Its subject.
        about: LanguageWords,
        /// The number of nodes.
        nodes: u16,
        /// The number of clients.
        clients: u8,
        /// The seed; text, because it may not fit a JavaScript number.
        seed: String,
        /// The pace after its steps.
        pace: Pace,
        /// After how many actions it opens.
        open_at: u64,
        /// The conditions of the network, as the scenario writes them.
        network: String,
        /// The same in words.
        network_text: Phrase,
        /// The workload of clients that ask by themselves, as the scenario writes it.
        workload: Option<String>,
        /// The workloads that they could have.
        workloads: Vec<WorkloadView>,
        /// The protocol's settings.
        settings: Vec<SettingValue>,
        /// The rules that are off from the start.
        rules_off: Vec<&'static str>,
    }
    /// A workload that the protocol can carry.
    WorkloadView {
        /// Its name.
        id: &'static str,
        /// A description.
        #[serde(serialize_with = "text::name")]
        text: &'static str,
    }
    /// The costs and results of a run so far.
    MetricsView {
        /// Messages sent, those of clients included.
        messages: u32,
        /// Operations called.
        called: u32,
        /// Operations answered.
        answered: u32,
        /// The messages, one after the other, on the ways from calls to answers, summed.
        hops: u64,
        /// The time from calls to answers, summed, in milliseconds.
        latency_ms: u64,
        /// Reads that could be judged.
        reads: u32,
        /// Those that missed a write acknowledged before them.
        stale: u32,
        /// The most writes that one read was behind.
        behind_most: u32,
    }
    /// A setting's value.
    SettingValue {
        /// The setting.
        id: &'static str,
        /// Its value as a word.
        value: String,
    }
    /// The present moment.
    CursorView {
        /// The branch.
        branch: u32,
        /// The number of actions applied.
        index: u64,
        /// The number of actions along the branch.
        length: u64,
        /// The page's clock.
        now_ms: u64,
        /// The number of branches.
        branches: usize,
    }
    /// A branch.
    BranchView {
        /// Its number.
        id: u32,
        /// The branch it leaves.
        parent: Option<u32>,
        /// After how many actions it leaves.
        at: u64,
        /// The number of actions along it, those before the fork included.
        length: u64,
        /// The clock at its end.
        end_ms: u64,
    }
    /// A message in words.
    LabelView {
        /// A few characters.
        short: Phrase,
        /// Everything in it.
        #[serde(serialize_with = "text::fields")]
        fields: Vec<Field>,
        /// The name of its kind.
        kind: &'static str,
        /// The term, ballot, view or version that it is about; zero where it is about none.
        period: u64,
    }
    /// A node.
    NodeFrame {
        /// Its name.
        name: String,
        /// Its status.
        status: Status,
        /// True if its writes are held back.
        disk_held: bool,
        /// The time on its clock.
        clock_ms: u64,
        /// Its clock's rate per mille.
        clock_rate: u32,
        /// Its running timers.
        timers: Vec<TimerFrame>,
        /// Its state.
        view: NodeView,
        /// What it shows as a dot, in a cluster that is too large for tiles.
        newest: Option<Newest>,
    }
    /// The entry or value of a node's latest period.
    Newest {
        /// Its text.
        text: Phrase,
        /// The term, ballot or view in which it was made.
        period: u64,
    }
    /// The next action.
    NextView {
        /// When.
        at_ms: u64,
        /// In one line, as [`LastView::text`] will say it.
        text: Phrase,
        /// The message that arrives.
        message: Option<u32>,
        /// The node whose timer runs out.
        node: Option<u16>,
    }
    /// A running timer.
    TimerFrame {
        /// Its number.
        timer: u8,
        /// Its name.
        #[serde(serialize_with = "text::name")]
        name: &'static str,
        /// The whole time that it runs, on the node's clock.
        span_ms: u64,
        /// When it is due; `None` where the clock stands still.
        due_ms: Option<u64>,
    }
    /// A client.
    ClientFrame {
        /// Its letter.
        name: String,
        /// The node it asks next.
        contact: u16,
        /// The operation that it waits for.
        open: Option<OpenFrame>,
        /// Its last operation that ended.
        last: Option<LastFrame>,
    }
    /// An operation that a client waits for.
    OpenFrame {
        /// Its id in the history.
        id: u32,
        /// The operation.
        text: String,
        /// The action in a few characters.
        brief: Phrase,
    }
    /// An operation that ended.
    LastFrame {
        /// The operation.
        text: String,
        /// The action in a few characters.
        brief: Phrase,
        /// The result; `None` where the client gave up.
        outcome: Option<Phrase>,
    }
    /// The state of a rule.
    RuleState {
        /// The rule's id.
        id: &'static str,
        /// True if it holds, at some node at least.
        on: bool,
        /// The nodes that do not keep it although it holds elsewhere.
        off_at: Vec<u16>,
    }
    /// An invariant's state.
    CheckState {
        /// The invariant's id.
        id: &'static str,
        /// When and why it became false.
        violated: Option<ViolationView>,
    }
    /// When and why an invariant became false.
    ViolationView {
        /// After how many actions.
        index: u64,
        /// When.
        at_ms: u64,
        /// Why.
        why: Phrase,
        /// If `why` ends with the values of variables: its beginning, and those values as the source
        /// writes them.
        state: Option<(Phrase, String)>,
        /// The source code's own account of the violation, after the blamed nodes unless it begins with one.
        account: Vec<Phrase>,
    }
    /// An expectation of the scenario.
    ExpectationView {
        /// After how many actions it is checked.
        index: u64,
        /// As it is written.
        text: String,
        /// True if it is met; `None` where the present moment has not reached it.
        ok: Option<bool>,
        /// The fact in its place.
        why: Option<Phrase>,
    }
    /// Narration.
    NoteView {
        /// After how many actions it begins.
        index: u64,
        /// In English.
        en: Option<String>,
        /// In Chinese.
        zh: Option<String>,
    }
    /// A node now and before the last action.
    Inspection {
        /// Now.
        now: NodeView,
        /// Before; `None` at the beginning.
        before: Option<NodeView>,
    }
    /// A client operation along a branch.
    OperationView {
        /// The client.
        client: u8,
        /// The operation.
        text: String,
        /// After how many actions it was called.
        call_index: u64,
        /// When it was called.
        call_ms: u64,
        /// After how many actions it returned.
        return_index: Option<u64>,
        /// When it returned.
        return_ms: Option<u64>,
        /// The result.
        outcome: Option<Phrase>,
        /// After how many actions the client gave up.
        gave_up_index: Option<u64>,
    }
}

/// The last action and its effects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct LastView {
    /// The action in one line; empty at the beginning.
    pub text: Phrase,
    /// The node that acted.
    pub touched: Option<u16>,
    /// The rules that decided something.
    pub applied: Vec<&'static str>,
    /// The rules that would have, had they not been switched off.
    pub missed: Vec<&'static str>,
    /// Why an operator's command was refused.
    pub refused: Option<Phrase>,
    /// The messages sent.
    pub sent: Vec<u32>,
    /// The invariants that became false.
    pub violated: Vec<&'static str>,
}
