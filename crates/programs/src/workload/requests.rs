//! Generates the random requests that clients send automatically.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};
use stdx::stable_hash::{Purpose, draw};

use super::Workload;
use crate::message::{Body, Name};

/// The keys of a store or a log, as clients use them.
#[derive(Clone, Copy, Debug)]
pub struct Keys {
    /// The number of keys that are in use at once.
    pub count: u64,
    /// The number of writes after which a key is replaced by a new one, so that lists and logs stay short.
    pub writes: u64,
    /// The most steps of a transaction.
    pub steps: u64,
    /// True if each key is used half as often as the one before it.
    pub is_skewed: bool,
}

impl Keys {
    /// The usual keys of a workload.
    pub(crate) fn of(workload: Workload) -> Self {
        let writes = if workload == Workload::LinKv { u64::MAX } else { 16 };
        Keys { count: 3, writes, steps: 4, is_skewed: false }
    }
}

/// A key that is in use.
#[derive(Clone, Copy, Debug)]
struct Key {
    name: u64,
    writes: u64,
    /// The value of its last write that succeeded.
    value: Option<u64>,
}

impl Key {
    fn new(name: u64) -> Self {
        Key { name, writes: 0, value: None }
    }
}

/// Draws requests, the same ones for the same seed.
#[derive(Clone, Debug)]
pub struct Requests {
    workload: Workload,
    seed: u64,
    draws: u64,
    /// The number of values without a key that were sent.
    values: u64,
    keys: Keys,
    in_use: Vec<Key>,
    /// The number of keys that have been in use.
    used: u64,
    /// The offset from which each client next polls each log.
    offsets: BTreeMap<(Name, String), u64>,
}

impl Requests {
    /// Requests of a workload.
    pub fn new(workload: Workload, seed: u64) -> Self {
        Requests::with(workload, seed, Keys::of(workload))
    }

    pub(crate) fn with(workload: Workload, seed: u64, keys: Keys) -> Self {
        let (in_use, used) = ((0..keys.count).map(Key::new).collect(), keys.count);
        let offsets = BTreeMap::new();
        Requests { workload, seed, draws: 0, values: 0, keys, in_use, used, offsets }
    }

    /// Returns a random number less than `below`.
    pub fn draw(&mut self, below: u64) -> u64 {
        self.draws += 1;
        draw(self.seed, Purpose::Workload, [self.draws, 0, 0]) % below.max(1)
    }

    /// Returns an unused value. Values begin at 0, which some programs mistake for a missing value.
    fn fresh(&mut self) -> u64 {
        self.values += 1;
        self.values - 1
    }

    /// Picks a random index among the keys in use.
    fn place(&mut self) -> usize {
        let place = match self.keys.is_skewed {
            true => u64::from(self.draw(u64::MAX).trailing_zeros()) % self.keys.count,
            false => self.draw(self.keys.count),
        };
        place as usize
    }

    fn key_to_read(&mut self) -> u64 {
        let place = self.place();
        self.in_use[place].name
    }

    /// Picks a key to write and increments its write count. The count is the value to write, so different
    /// keys get the same values.
    fn key_to_write(&mut self) -> Key {
        let place = self.place();
        if self.in_use[place].writes >= self.keys.writes {
            self.in_use[place] = Key::new(self.used);
            self.used += 1;
        }
        self.in_use[place].writes += 1;
        self.in_use[place]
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
            // The delta is rarely 0, because adding 0 would hide a stale read.
            Workload::GCounter => json!({ "type": "add", "delta": self.draw(21).div_ceil(4) }),
            Workload::PnCounter => json!({ "type": "add", "delta": self.draw(11) as i64 - 5 }),
            Workload::LinKv => self.next_of_store(),
            Workload::TxnListAppend => self.next_transaction("append"),
            Workload::TxnRwRegister => self.next_transaction("w"),
            Workload::Kafka => self.next_of_log(client),
        }
    }

    fn next_of_store(&mut self) -> Value {
        let kind = self.draw(3);
        if kind == 0 {
            return json!({ "type": "read", "key": self.key_to_read() });
        }
        let Key { name, writes, value } = self.key_to_write();
        if kind == 1 {
            return json!({ "type": "write", "key": name, "value": writes - 1 });
        }
        // Some `cas` requests must succeed and some must fail.
        let from = value.filter(|_| self.draw(2) == 0).unwrap_or_else(|| self.draw(writes));
        json!({ "type": "cas", "key": name, "from": from, "to": writes - 1 })
    }

    fn next_transaction(&mut self, write: &str) -> Value {
        let steps: Vec<Value> = (0..1 + self.draw(self.keys.steps))
            .map(|_| match self.draw(2) {
                0 => json!(["r", self.key_to_read(), null]),
                _ => {
                    let key = self.key_to_write();
                    json!([write, key.name, key.writes])
                }
            })
            .collect();
        json!({ "type": "txn", "txn": steps })
    }

    fn next_of_log(&mut self, client: &Name) -> Value {
        let mut offsets = Map::new();
        for _ in 0..1 + self.draw(3) {
            let key = self.key_to_read().to_string();
            let at = self.offsets.get(&(client.clone(), key.clone())).copied().unwrap_or_default();
            offsets.insert(key, at.into());
        }
        let last_read = |(key, at): (&String, &Value)| {
            Some((key.clone(), Value::from(at.as_u64()?.checked_sub(1)?)))
        };
        let read: Map<String, Value> = offsets.iter().filter_map(last_read).collect();
        match self.draw(8) {
            0 if !read.is_empty() => json!({ "type": "commit_offsets", "offsets": read }),
            1 => {
                let keys: Vec<&String> = offsets.keys().collect();
                json!({ "type": "list_committed_offsets", "keys": keys })
            }
            2..=4 => json!({ "type": "poll", "offsets": offsets }),
            _ => {
                let key = self.key_to_write();
                json!({ "type": "send", "key": key.name.to_string(), "msg": key.writes })
            }
        }
    }

    /// Records a reply, so that a client of a log continues polling where it left off.
    pub fn answered(&mut self, client: &Name, answer: &Body) {
        for (key, entries) in answer.field("msgs").as_object().into_iter().flatten() {
            let last = entries.as_array().and_then(|entries| entries.last()?.get(0)?.as_u64());
            if let Some(last) = last {
                self.offsets.insert((client.clone(), key.clone()), last.saturating_add(1));
            }
        }
    }

    /// Records the value of a successful request, since its key probably still holds that value.
    pub(crate) fn succeeded(&mut self, request: &Value) {
        let Some(value) = request["value"].as_u64().or(request["to"].as_u64()) else { return };
        if let Some(key) = self.in_use.iter_mut().find(|key| request["key"] == key.name) {
            key.value = Some(value);
        }
    }
}
