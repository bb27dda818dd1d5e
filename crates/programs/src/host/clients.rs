//! The simulated clients: their requests, and the replies that they receive.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::message::{Body, Message, Name, shortened};
use crate::sentence::{Sentence, sentence};
use crate::workload::{Keys, Operation, Outcome, Requests, Workload};

/// Requests of all clients, open and answered.
pub(super) struct Clients {
    workload: Workload,
    pub operations: Vec<Operation>,
    pub requests: Requests,
    /// The operations that wait for an answer, by client and number of the request.
    open: BTreeMap<(Name, u64), usize>,
    /// The requests whose clients gave up.
    abandoned: BTreeSet<(Name, u64)>,
    sessions: BTreeMap<Name, u32>,
    /// The number of each client's last request.
    last_ids: BTreeMap<Name, u64>,
    /// The operations that were pending when a fault affected a node or a message.
    disturbed: BTreeSet<usize>,
    last_moment: u64,
}

/// An answer that is not what the protocol asks for.
pub(super) enum Wrong {
    /// The client cannot use the reply, and keeps waiting.
    Useless(String),
    /// The reply came after the client had timed out.
    Late(String),
    /// It breaks the protocol.
    Broken(Sentence),
}

/// True if an error says that the request did not happen.
fn is_definite(code: u64) -> bool {
    matches!(code, 1 | 10 | 11 | 12 | 14 | 20 | 21 | 22 | 30)
}

impl Clients {
    pub(super) fn new(workload: Workload, seed: u64, keys: Keys) -> Self {
        Clients {
            workload,
            operations: Vec::new(),
            requests: Requests::with(workload, seed, keys),
            open: BTreeMap::new(),
            abandoned: BTreeSet::new(),
            sessions: BTreeMap::new(),
            last_ids: BTreeMap::new(),
            disturbed: BTreeSet::new(),
            last_moment: 0,
        }
    }

    /// Returns a unique timestamp for a call or a return: two with the same time would look concurrent.
    fn moment(&mut self, now: u64) -> u64 {
        self.last_moment = now.max(self.last_moment + 1);
        self.last_moment
    }

    /// Registers a request, and returns the index of its operation and the message to send. Each client's ids
    /// begin at 1, because some libraries treat 0 as a missing id.
    pub(super) fn ask(
        &mut self,
        client: &Name,
        node: &Name,
        request: Value,
        now: u64,
        is_final: bool,
    ) -> (usize, Message) {
        let id = *self.last_ids.entry(client.clone()).and_modify(|id| *id += 1).or_insert(1);
        let called = self.moment(now);
        let mut body = request.clone();
        body["msg_id"] = id.into();
        self.open.insert((client.clone(), id), self.operations.len());
        self.operations.push(Operation {
            client: client.clone(),
            session: self.sessions.get(client).copied().unwrap_or_default(),
            node: node.clone(),
            request,
            called,
            returned: None,
            outcome: Outcome::Open,
            is_final,
        });
        let message = Message { src: client.clone(), dest: node.clone(), body: Body::new(body) };
        (self.operations.len() - 1, message)
    }

    /// True if a client waits for an answer.
    pub(super) fn waits(&self, client: &Name) -> bool {
        self.open_of(client).next().is_some()
    }

    /// The operations for whose answers a client waits.
    fn open_of(&self, client: &Name) -> impl Iterator<Item = usize> {
        self.open.range((client.clone(), 0)..=(client.clone(), u64::MAX)).map(|(_, open)| *open)
    }

    /// True if an operation waits for its answer.
    pub(super) fn is_open(&self, operation: usize) -> bool {
        self.open.values().any(|open| *open == operation)
    }

    /// True if no client is waiting for a reply.
    pub(super) fn is_idle(&self) -> bool {
        self.open.is_empty()
    }

    /// Handles a reply. Returns the index of its operation if the client was waiting for it.
    pub(super) fn answer(&mut self, message: &Message, now: u64) -> Result<Option<usize>, Wrong> {
        let (client, body) = (&message.dest, &message.body);
        let kind = body.kind();
        let Some(id) = body.in_reply_to() else {
            return Err(Wrong::Useless(format!(
                "sent {client} a message without `in_reply_to`, so that nobody knows what it answers: {}",
                shortened(body.text())
            )));
        };
        if self.abandoned.remove(&(client.clone(), id)) {
            return Err(Wrong::Late(format!(
                "answered too late: {client} had given up when `{kind}` came"
            )));
        }
        let Some(place) = self.open.get(&(client.clone(), id)).copied() else { return Ok(None) };
        let now = self.moment(now);
        let operation = &mut self.operations[place];
        let asked = operation.request["type"].as_str().unwrap_or_default();
        let broken = |sentence: Sentence| {
            Err(Wrong::Broken(sentence.with("client", client).with("asked_kind", &asked)))
        };
        let outcome = if kind == "error" {
            match body.field("code").as_u64() {
                _ if asked == "init" => {
                    let body = shortened(body.text());
                    return broken(sentence!(
                        "init-refused",
                        "{node} refused `init`: {body}",
                        body
                    ));
                }
                Some(code) if is_definite(code) => Outcome::Failed(code),
                // Maelstrom's library for Go leaves out the code 0.
                None if !body.field("code").is_null() => {
                    return broken(sentence!(
                        "no-code",
                        "{node} answered `{asked_kind}` with an error without a code; expected a number \
                         such as 11"
                    ));
                }
                _ => Outcome::Open,
            }
        } else if kind.strip_suffix("_ok") == Some(asked) {
            if let Some(sentence) = self.workload.malformed(&operation.request, body) {
                return broken(sentence);
            }
            self.requests.succeeded(&operation.request);
            self.requests.answered(client, body);
            Outcome::Done(body.clone())
        } else {
            return broken(sentence!(
                "other-type",
                "{node} answered `{asked_kind}` with `{kind}`; expected `{asked_kind}_ok` or `error`",
                kind
            ));
        };
        self.open.remove(&(client.clone(), id));
        operation.returned = Some(now);
        if outcome == Outcome::Open {
            *self.sessions.entry(client.clone()).or_default() += 1;
        }
        operation.outcome = outcome;
        Ok(Some(place))
    }

    /// Abandons all pending requests of a client, so that it can send another.
    pub(super) fn give_up_all(&mut self, client: &Name) {
        for operation in self.open_of(client).collect::<Vec<_>>() {
            self.disturbed.insert(operation);
            self.give_up(operation);
        }
    }

    /// Notes that a fault may keep the open requests from being answered.
    pub(super) fn disturb(&mut self) {
        self.disturbed.extend(self.open.values());
    }

    /// Returns the workload's operations for checking. An echo must be answered, unless a fault interfered
    /// with it.
    pub(super) fn judged(&self) -> Vec<Operation> {
        let is_excused = |place: &usize, one: &Operation| {
            self.workload == Workload::Echo
                && one.returned.is_none()
                && self.disturbed.contains(place)
        };
        let all = self.operations.iter().enumerate();
        let judged = all.filter(|(place, one)| one.is_of_workload() && !is_excused(place, one));
        judged.map(|(_, one)| one.clone()).collect()
    }

    /// Lets a client stop waiting for an answer; false if it no longer does.
    pub(super) fn give_up(&mut self, operation: usize) -> bool {
        let found = self.open.iter().find(|(_, open)| **open == operation);
        let Some((key, _)) = found.map(|(key, open)| (key.clone(), *open)) else { return false };
        self.open.remove(&key);
        self.abandoned.insert(key.clone());
        *self.sessions.entry(key.0).or_default() += 1;
        true
    }
}
