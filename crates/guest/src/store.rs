//! A ready-made application for a library that replicates a log.

use std::collections::{BTreeMap, VecDeque};

use crate::{Outcome, Request};

/// A state machine with values, queues, locks and client sessions.
#[derive(Clone, Default, Hash)]
pub struct Store {
    values: BTreeMap<String, String>,
    queues: BTreeMap<String, VecDeque<String>>,
    locks: BTreeMap<String, u8>,
    /// The last request of each session, with its outcome.
    sessions: BTreeMap<u32, (u32, Outcome)>,
}

impl Store {
    /// Its operations, for [`crate::Descriptor::operations`].
    pub const OPERATIONS: &[&str] = &[
        "get", "put", "append", "cas", "delete", "enqueue", "dequeue", "lock", "unlock", "transfer",
    ];

    /// True if [`Store::apply`] has had this request, or a later one of its session.
    pub fn has_applied(&self, request: &Request) -> bool {
        self.sessions.get(&request.session).is_some_and(|(last, _)| *last >= request.sequence)
    }

    /// Executes a request once; a retry gets the same outcome. `None` if its client has moved on.
    pub fn apply(&mut self, request: &Request) -> Option<Outcome> {
        if !self.has_applied(request) {
            let outcome = self.execute(request).unwrap_or(Outcome::Refused);
            self.sessions.insert(request.session, (request.sequence, outcome));
        }
        let (last, outcome) = self.sessions.get(&request.session)?;
        (*last == request.sequence).then(|| outcome.clone())
    }

    /// Reads a key outside the log.
    pub fn get(&self, key: &str) -> Outcome {
        self.values.get(key).cloned().map_or(Outcome::Absent, Outcome::Found)
    }

    /// Its content, for [`crate::View::data`].
    pub fn data(&self) -> Vec<(String, String)> {
        let mut data =
            Vec::from_iter(self.values.iter().map(|(key, it)| (key.clone(), it.clone())));
        for (queue, items) in &self.queues {
            let items = Vec::from_iter(items.iter().map(String::as_str));
            data.push((queue.clone(), format!("[{}]", items.join(" "))));
        }
        for (file, client) in &self.locks {
            data.push((format!("lock {file}"), char::from(b'A' + client).into()));
        }
        data
    }

    /// `None` for a refusal.
    fn execute(&mut self, request: &Request) -> Option<Outcome> {
        match request.words()[..] {
            ["get", key] => return Some(self.get(key)),
            ["put", key, value] => self.put(key, value),
            ["append", key, value] => self.values.entry(key.into()).or_default().push_str(value),
            ["cas", key, expected, value] => {
                if self.values.get(key).is_none_or(|found| found != expected) {
                    return Some(Outcome::NotSwapped);
                }
                self.put(key, value);
                return Some(Outcome::Swapped);
            }
            ["delete", key] => _ = self.values.remove(key),
            ["enqueue", queue, item] => {
                self.queues.entry(queue.into()).or_default().push_back(item.into());
            }
            ["dequeue", queue] => {
                let first = self.queues.get_mut(queue).and_then(VecDeque::pop_front);
                return Some(first.map_or(Outcome::Absent, Outcome::Found));
            }
            ["lock", file] if self.locks.get(file).is_none_or(|it| *it == request.client) => {
                self.locks.insert(file.into(), request.client);
            }
            ["unlock", file] if self.locks.get(file) == Some(&request.client) => {
                self.locks.remove(file);
            }
            ["transfer", payer, payee, amount] => {
                let amount = amount.parse().ok()?;
                let left = self.balance(payer)?.checked_sub(amount)?;
                let before = if payee == payer { left } else { self.balance(payee)? };
                let after = before.saturating_add(amount);
                self.put(payer, &left.to_string());
                self.put(payee, &after.to_string());
            }
            _ => return None,
        }
        Some(Outcome::Done)
    }

    fn put(&mut self, key: &str, value: &str) {
        self.values.insert(key.into(), value.into());
    }

    fn balance(&self, account: &str) -> Option<u64> {
        self.values.get(account).map_or(Some(0), |value| value.parse().ok())
    }
}
