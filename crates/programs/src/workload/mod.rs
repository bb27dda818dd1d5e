//! Workloads: the requests that clients send to the programs, and the replies that are correct.

mod agreement;
mod evidence;
mod judged;
mod judgement;
mod log;
mod reads;
mod requests;
mod shape;
mod single;

use std::fmt;

use serde_json::{Value, json};

pub(crate) use self::agreement::StableLatencies;
pub(crate) use self::evidence::{available, of_clients};
pub(crate) use self::judgement::Judgement;
pub(crate) use self::log::Ends;
pub use self::requests::Keys;
pub use self::requests::Requests;
use crate::message::{Body, Name, shortened};
use crate::sentence::{Sentence, sentence};

/// A kind of request.
#[derive(Debug)]
pub struct Request {
    /// Its field `type`.
    pub kind: &'static str,
    /// Its other fields, in the order in which steps name their values.
    pub fields: &'static [&'static str],
    /// The field that its answer must have.
    pub answer: Option<&'static str>,
}

macro_rules! workloads {
    ($($(#[$doc:meta])* $workload:ident $name:literal
        [$($kind:literal ($($field:literal),*) $(-> $answer:literal)?);*];)*) => {
        /// A workload.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Workload {
            $($(#[$doc])* $workload,)*
        }

        impl Workload {
            /// All workloads.
            pub const ALL: &[Workload] = &[$(Workload::$workload),*];

            /// Its name, which is Maelstrom's.
            pub fn name(self) -> &'static str {
                match self {
                    $(Workload::$workload => $name,)*
                }
            }

            /// The requests of its clients.
            pub fn requests(self) -> &'static [Request] {
                match self {
                    $(Workload::$workload => &[$(Request {
                        kind: $kind,
                        fields: &[$($field),*],
                        answer: [$(Some($answer),)? None][0],
                    }),*],)*
                }
            }
        }
    };
}

workloads! {
    /// Answers repeat what was asked.
    Echo "echo" ["echo"("echo") -> "echo"];
    /// Every id is given once.
    UniqueIds "unique-ids" ["generate"() -> "id"];
    /// Every node comes to hear of every message.
    Broadcast "broadcast" ["broadcast"("message"); "read"() -> "messages"];
    /// Every node comes to hold every element.
    GSet "g-set" ["add"("element"); "read"() -> "value"];
    /// Every node comes to know the sum.
    GCounter "g-counter" ["add"("delta"); "read"() -> "value"];
    /// A counter that can also be decremented. Every node comes to know the sum.
    PnCounter "pn-counter" ["add"("delta"); "read"() -> "value"];
    /// A linearizable key-value store.
    LinKv "lin-kv" ["read"("key") -> "value"; "write"("key", "value"); "cas"("key", "from", "to")];
    /// Transactions over lists.
    TxnListAppend "txn-list-append" ["txn"("txn") -> "txn"];
    /// Transactions over registers.
    TxnRwRegister "txn-rw-register" ["txn"("txn") -> "txn"];
    /// Logs whose entries have offsets.
    Kafka "kafka" ["send"("key", "msg") -> "offset"; "poll"("offsets") -> "msgs";
        "commit_offsets"("offsets"); "list_committed_offsets"("keys") -> "offsets"];
}

/// A request of a client, and what became of it.
#[derive(Clone, Debug)]
pub struct Operation {
    /// The client.
    pub client: Name,
    /// The session of that client: a new one begins after a request that was never answered.
    pub session: u32,
    /// The node that was asked.
    pub node: Name,
    /// The request, without its number.
    pub request: Value,
    /// The moment of the request, in microseconds.
    pub called: u64,
    /// The moment of the answer.
    pub returned: Option<u64>,
    /// The answer.
    pub outcome: Outcome,
    /// True if the request was sent after all faults were healed, to see whether nodes agree.
    pub is_final: bool,
}

/// The outcome of a request, as its client saw it.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// It happened.
    Done(Body),
    /// It did not happen: an error with this code.
    Failed(u64),
    /// Nobody knows whether it happened.
    Open,
}

/// The error of a key that nobody has written.
const NO_SUCH_KEY: u64 = 20;

impl Operation {
    /// The kind of request.
    pub fn kind(&self) -> &str {
        self.request["type"].as_str().unwrap_or_default()
    }

    /// The answer, if it happened.
    pub fn answer(&self) -> Option<&Body> {
        match &self.outcome {
            Outcome::Done(body) => Some(body),
            _ => None,
        }
    }

    /// True unless this is a setup request, which prepares a node for the workload.
    pub(crate) fn is_of_workload(&self) -> bool {
        !matches!(self.kind(), "init" | "topology")
    }

    /// True if the client got a useful reply, which includes the error that the key does not exist.
    pub(crate) fn is_answered(&self) -> bool {
        let has_key = !self.request["key"].is_null();
        self.answer().is_some() || has_key && self.outcome == Outcome::Failed(NO_SUCH_KEY)
    }

    /// Adds the request's `client`, `node` and `kind` to a sentence's values, and its time as `at`.
    pub(crate) fn named_in(&self, sentence: Sentence) -> Sentence {
        let sentence = sentence.with("client", &self.client).with("node", &self.node);
        sentence.with("kind", &self.kind()).with("at", &(self.called / 1000))
    }

    /// True if it may have happened.
    fn may_count(&self) -> bool {
        !matches!(self.outcome, Outcome::Failed(_))
    }
}

/// The verdict on a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// True if all is as it must be; `None` if that could not be decided.
    pub holds: Option<bool>,
    /// Why, in sentences.
    pub sentences: Vec<String>,
}

/// A key or a value as checkers compare it. Some languages write every number with a fraction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Datum {
    Whole(i64),
    /// The JSON of anything else; none for `null`.
    Other(Option<String>),
}

impl Datum {
    const NULL: Datum = Datum::Other(None);

    fn of(value: &Value) -> Self {
        let whole = || value.as_f64().filter(|it| it.fract() == 0.0 && it.abs() < 1e15);
        match value.as_i64().or_else(|| whole().map(|number| number as i64)) {
            Some(number) => Datum::Whole(number),
            None => Datum::Other((!value.is_null()).then(|| value.to_string())),
        }
    }
}

impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        /// The length in bytes beyond which a text is truncated and put in quotes.
        const BYTES_MAX: usize = 100;
        match self {
            Datum::Whole(number) => number.fmt(f),
            Datum::Other(Some(text)) if text.len() > BYTES_MAX => shortened(text).fmt(f),
            Datum::Other(text) => text.as_deref().unwrap_or("null").fmt(f),
        }
    }
}

impl Workload {
    /// The workload of this name.
    pub fn of(name: &str) -> Option<Self> {
        Workload::ALL.iter().copied().find(|workload| workload.name() == name)
    }

    /// The clients' requests and answers, as lines of JSON for `history`.
    ///
    /// # Errors
    /// No consistency model applies to this workload.
    pub fn history(self, operations: &[Operation]) -> Result<String, String> {
        judged::written(self, operations).ok_or_else(|| {
            format!("--history: {} writes no history; use --record instead", self.name())
        })
    }

    /// The request of this kind.
    pub fn request(self, kind: &str) -> Option<&'static Request> {
        self.requests().iter().find(|request| request.kind == kind)
    }

    /// True if nodes must come to agree, which the last reads show.
    pub(crate) fn must_agree(self) -> bool {
        use Workload::{Broadcast, GCounter, GSet, PnCounter};
        matches!(self, Broadcast | GSet | GCounter | PnCounter)
    }

    /// True if the last requests wait until the nodes have had a quiet period.
    pub(crate) fn has_quiet_period(self) -> bool {
        self.must_agree() || self == Workload::Kafka
    }

    /// True if its clients send transactions.
    pub(crate) fn has_transactions(self) -> bool {
        self.request("txn").is_some()
    }

    /// The final requests that each node gets after all faults are healed. They show its state, and that it
    /// still answers. For a store, they read keys that clients have written.
    pub(crate) fn last_requests(self, operations: &[Operation]) -> Vec<Value> {
        /// The most keys that the final requests read. More would take long, and reveal nothing new.
        const KEYS_MAX: usize = 5;
        fn latest<'a>(all: impl DoubleEndedIterator<Item = &'a Value>) -> Vec<&'a Value> {
            let mut keys = Vec::new();
            for key in all.rev() {
                if !key.is_null() && !keys.contains(&key) && keys.len() < KEYS_MAX {
                    keys.push(key);
                }
            }
            keys
        }
        match self {
            Workload::Echo => vec![json!({ "type": "echo", "echo": "the end" })],
            Workload::UniqueIds => vec![json!({ "type": "generate" })],
            Workload::LinKv => {
                // Prefer keys that were written, since reading them reveals the most.
                let written =
                    operations.iter().filter(|one| one.kind() != "read" && one.answer().is_some());
                let keys = latest(operations.iter().chain(written).map(|one| &one.request["key"]));
                keys.into_iter().map(|key| json!({ "type": "read", "key": key })).collect()
            }
            Workload::TxnListAppend | Workload::TxnRwRegister => {
                let steps = operations.iter().flat_map(|one| shape::items(&one.request["txn"]));
                let keys = latest(steps.filter(|step| step[0] != "r").map(|step| &step[1]));
                let steps: Vec<Value> = keys.iter().map(|key| json!(["r", key, null])).collect();
                Vec::from_iter((!steps.is_empty()).then(|| json!({ "type": "txn", "txn": steps })))
            }
            Workload::Kafka => Ends::of_all(operations).first_polls(),
            _ => vec![json!({ "type": "read" })],
        }
    }

    /// Checks the replies that clients received. `model` overrides the workload's default consistency model,
    /// and may be a comma-separated list. A run without enough evidence does not pass.
    ///
    /// # Errors
    /// The problem with the model.
    pub fn judge(self, operations: &[Operation], model: Option<&str>) -> Result<Verdict, String> {
        Ok(self.judgement(operations.to_vec(), model)?.verdict())
    }

    /// Like `judge`, but the result has notes, and its sentences can be translated.
    pub(crate) fn judgement(
        self,
        operations: Vec<Operation>,
        models: Option<&str>,
    ) -> Result<Judgement, String> {
        let (operations, others): (Vec<Operation>, Vec<Operation>) =
            operations.into_iter().partition(|one| self.request(one.kind()).is_some());
        let malformed =
            |one: &Operation| Some(one.named_in(self.malformed(&one.request, one.answer()?)?));
        if let Some(failure) = Judgement::failure(operations.iter().filter_map(malformed).collect())
        {
            return Ok(failure);
        }
        let mut judgement = match self {
            Workload::Echo => single::echo(&operations),
            Workload::UniqueIds => single::unique_ids(&operations),
            Workload::Broadcast | Workload::GSet => agreement::set(self, &operations),
            Workload::GCounter | Workload::PnCounter => agreement::counter(&operations),
            Workload::Kafka => log::judge(&operations),
            Workload::LinKv => judged::registers(&operations, models)?,
            Workload::TxnListAppend | Workload::TxnRwRegister => {
                judged::transactions(self, &operations, models)?
            }
        };
        evidence::weigh(self, &operations, &mut judgement);
        judgement.notes.extend(others.iter().find(|one| one.is_of_workload()).map(|other| {
            other.named_in(sentence!(
                "other-request",
                "`{kind}` is no request of this workload, so its answers were not checked."
            ))
        }));
        Ok(judgement)
    }
}
