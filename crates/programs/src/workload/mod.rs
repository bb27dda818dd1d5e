//! Workloads: what clients ask of the programs, and what they must be told.

mod agreement;
mod judged;
mod log;
mod single;

use serde_json::{Value, json};
use stdx::stable_hash::{Purpose, draw};

use crate::message::{Body, Name};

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
    /// The same, where things are taken away, too.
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
    /// True if it was asked after all had healed, to see whether nodes agree.
    pub is_final: bool,
}

/// The answer that a client was told.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// It happened.
    Done(Body),
    /// It did not happen: an error with this code.
    Failed(u64),
    /// Nobody knows whether it happened.
    Open,
}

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

    /// True if it is no request by which nodes are made ready.
    pub(crate) fn is_of_workload(&self) -> bool {
        !matches!(self.kind(), "init" | "topology")
    }

    /// True if the client was told what it wanted to know, be it that there is no such key.
    pub(crate) fn is_answered(&self) -> bool {
        matches!(self.outcome, Outcome::Done(_) | Outcome::Failed(20..=22))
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

impl Verdict {
    /// Fails with these sentences; holds with the other one where there are none.
    fn of(broken: Vec<String>, held: String) -> Self {
        /// More would bury the first.
        const SENTENCES_MAX: usize = 5;
        if broken.is_empty() {
            return Verdict { holds: Some(true), sentences: vec![held] };
        }
        let more = broken.len().saturating_sub(SENTENCES_MAX);
        let mut sentences: Vec<String> = broken.into_iter().take(SENTENCES_MAX).collect();
        if more > 0 {
            sentences.push(format!("{more} more like these."));
        }
        Verdict { holds: Some(false), sentences }
    }

    /// Fails for one more reason, if there is one.
    pub(crate) fn add(&mut self, broken: Option<String>) {
        let Some(sentence) = broken else { return };
        if self.holds != Some(false) {
            self.sentences.clear();
        }
        self.holds = Some(false);
        self.sentences.push(sentence);
    }
}

/// Checks that at least this part of all requests succeeded.
pub(crate) fn available(operations: &[Operation], part: f64) -> Option<String> {
    let failed = operations.iter().filter(|one| one.answer().is_none());
    let (count, all) = (failed.clone().count(), operations.len());
    if (all - count) as f64 >= part * all as f64 {
        return None;
    }
    let first = failed.min_by_key(|one| one.called)?;
    let why = match first.outcome {
        Outcome::Failed(code) => format!("was refused with error {code}"),
        _ => "was not answered".to_owned(),
    };
    Some(format!(
        "{count} of {all} requests did not succeed; the first, {} of {} to {} at {} ms, {why}.",
        first.kind(),
        first.client,
        first.node,
        first.called / 1000
    ))
}

impl Workload {
    /// The workload of this name.
    pub fn of(name: &str) -> Option<Self> {
        Workload::ALL.iter().copied().find(|workload| workload.name() == name)
    }

    /// The clients' requests and answers, as lines of JSON for `history`.
    ///
    /// # Errors
    /// That no consistency model speaks of this workload.
    pub fn history(self, operations: &[Operation]) -> Result<String, String> {
        judged::written(self, operations).ok_or_else(|| {
            format!("--history: {} has no history that `history` checks", self.name())
        })
    }

    /// The request of this kind.
    pub fn request(self, kind: &str) -> Option<&'static Request> {
        self.requests().iter().find(|request| request.kind == kind)
    }

    /// True if nodes must come to agree, which the last reads show.
    pub fn must_agree(self) -> bool {
        use Workload::{Broadcast, GCounter, GSet, PnCounter};
        matches!(self, Broadcast | GSet | GCounter | PnCounter)
    }

    /// The requests that each node is asked after all has healed: what it knows then, and that it answers at
    /// all. Of a store they read what clients have written.
    pub fn last_requests(self, operations: &[Operation]) -> Vec<Value> {
        /// More would take long, and show no more.
        const KEYS_MAX: usize = 5;
        let keys = |field: &str| -> Vec<Value> {
            let mut keys: Vec<Value> = Vec::new();
            for key in operations.iter().rev().map(|one| &one.request[field]) {
                if !key.is_null() && !keys.contains(key) && keys.len() < KEYS_MAX {
                    keys.push(key.clone());
                }
            }
            keys
        };
        match self {
            Workload::Echo => vec![json!({ "type": "echo", "echo": "the end" })],
            Workload::UniqueIds => vec![json!({ "type": "generate" })],
            Workload::LinKv => {
                keys("key").into_iter().map(|key| json!({ "type": "read", "key": key })).collect()
            }
            Workload::TxnListAppend | Workload::TxnRwRegister => {
                let steps = (0..KEYS).map(|key| json!(["r", key, null]));
                vec![json!({ "type": "txn", "txn": steps.collect::<Vec<Value>>() })]
            }
            Workload::Kafka => {
                let offsets = keys("key")
                    .into_iter()
                    .filter_map(|key| Some((key.as_str()?.to_owned(), 0.into())));
                vec![json!({ "type": "poll", "offsets": Value::Object(offsets.collect()) })]
            }
            _ => vec![json!({ "type": "read" })],
        }
    }

    /// The verdict on what clients were told. `model` is a consistency model, where another than the usual
    /// one is asked for.
    ///
    /// # Errors
    /// The problem with the model.
    pub fn judge(self, operations: &[Operation], model: Option<&str>) -> Result<Verdict, String> {
        Ok(match self {
            Workload::Echo => single::echo(operations),
            Workload::UniqueIds => single::unique_ids(operations),
            Workload::Broadcast => agreement::set(operations, "broadcast", "message", "messages"),
            Workload::GSet => agreement::set(operations, "add", "element", "value"),
            Workload::GCounter | Workload::PnCounter => agreement::counter(operations),
            Workload::Kafka => log::judge(operations),
            Workload::LinKv => judged::registers(operations, model)?,
            Workload::TxnListAppend | Workload::TxnRwRegister => {
                judged::transactions(operations, model)?
            }
        })
    }
}

/// Draws requests, the same ones for the same seed.
#[derive(Clone, Debug)]
pub struct Requests {
    workload: Workload,
    seed: u64,
    draws: u64,
    /// The last value that was written, of those that must differ.
    last: u64,
    /// Of a log, the offset from which each client reads on.
    offsets: std::collections::BTreeMap<(Name, String), u64>,
}

/// The number of keys that are in use at once.
const KEYS: u64 = 3;

/// After so many values clients go on to other keys, so that lists stay short.
const VALUES_PER_KEY: u64 = 50;

impl Requests {
    /// Requests of a workload.
    pub fn new(workload: Workload, seed: u64) -> Self {
        Requests { workload, seed, draws: 0, last: 0, offsets: Default::default() }
    }

    /// A number below `below`.
    pub fn draw(&mut self, below: u64) -> u64 {
        self.draws += 1;
        draw(self.seed, Purpose::Workload, [self.draws, 0, 0]) % below.max(1)
    }

    fn fresh(&mut self) -> u64 {
        self.last += 1;
        self.last
    }

    fn key(&mut self) -> u64 {
        self.last / VALUES_PER_KEY * KEYS + self.draw(KEYS)
    }

    /// The next request of a client.
    pub fn next(&mut self, client: &Name) -> Value {
        let reads = self.draw(2) == 0;
        match self.workload {
            Workload::Echo => json!({ "type": "echo", "echo": format!("hello {}", self.fresh()) }),
            Workload::UniqueIds => json!({ "type": "generate" }),
            Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter
                if reads =>
            {
                json!({ "type": "read" })
            }
            Workload::Broadcast => json!({ "type": "broadcast", "message": self.fresh() }),
            Workload::GSet => json!({ "type": "add", "element": self.fresh() }),
            Workload::GCounter => json!({ "type": "add", "delta": 1 + self.draw(5) }),
            Workload::PnCounter => json!({ "type": "add", "delta": self.draw(11) as i64 - 5 }),
            Workload::LinKv => {
                let key = self.draw(KEYS);
                match self.draw(3) {
                    0 => json!({ "type": "write", "key": key, "value": self.fresh() }),
                    1 => {
                        // Recent values are likely to be there still.
                        let from = self.last.saturating_sub(self.draw(KEYS));
                        json!({ "type": "cas", "key": key, "from": from, "to": self.fresh() })
                    }
                    _ => json!({ "type": "read", "key": key }),
                }
            }
            Workload::TxnListAppend | Workload::TxnRwRegister => {
                let writes = if self.workload == Workload::TxnListAppend { "append" } else { "w" };
                let steps: Vec<Value> = (0..1 + self.draw(4))
                    .map(|_| match (self.draw(2), self.key()) {
                        (0, key) => json!(["r", key, null]),
                        (_, key) => json!([writes, key, self.fresh()]),
                    })
                    .collect();
                json!({ "type": "txn", "txn": steps })
            }
            Workload::Kafka => self.next_of_log(client),
        }
    }

    fn next_of_log(&mut self, client: &Name) -> Value {
        let key = self.draw(KEYS).to_string();
        let at = self.offsets.get(&(client.clone(), key.clone())).copied().unwrap_or_default();
        match self.draw(8) {
            0 if at > 0 => json!({ "type": "commit_offsets", "offsets": { key: at - 1 } }),
            1 => json!({ "type": "list_committed_offsets", "keys": [key] }),
            2..=4 => json!({ "type": "poll", "offsets": { key: at } }),
            _ => json!({ "type": "send", "key": key, "msg": self.fresh() }),
        }
    }

    /// Takes notice of an answer: a client of a log reads on where it was.
    pub fn answered(&mut self, client: &Name, answer: &Body) {
        for (key, entries) in answer.field("msgs").as_object().into_iter().flatten() {
            let last = entries.as_array().and_then(|entries| entries.last()?.get(0)?.as_u64());
            if let Some(last) = last {
                self.offsets.insert((client.clone(), key.clone()), last + 1);
            }
        }
    }
}
