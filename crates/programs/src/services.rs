//! The services that programs can send messages to, as if to other nodes: `lin-kv`, `seq-kv`, `lww-kv` and
//! `lin-tso`.
//!
//! They are as weak as their consistency models allow. A read of `seq-kv` may return an old state, though
//! never one older than its client has seen, and the first two reads after another client's write do so.
//! `lww-kv` has five replicas that synchronise occasionally.

use std::collections::{BTreeMap, VecDeque};

use serde_json::{Value, json};
use stdx::stable_hash::{Purpose, draw};

use crate::message::{Body, Name};

/// The names of the services.
pub const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// The most states that a sequential store remembers.
const STATES_MAX: u64 = 32;

/// The number of a client's requests to `seq-kv` that see a stale state after another client's write.
const STALE_REQUESTS: u64 = 2;

/// The number of replicas of the eventually consistent store, `lww-kv`.
const COPIES: usize = 5;

/// Values by their keys, each with the time of its writing.
type Store = BTreeMap<String, (u64, Value)>;

/// All services of one run.
pub struct Services {
    seed: u64,
    draws: u64,
    linear: BTreeMap<String, Value>,
    /// The recent values of each key, oldest first, each with the number of the state in which it was
    /// written.
    versions: BTreeMap<String, VecDeque<(u64, Value)>>,
    /// The number of the newest state.
    newest: u64,
    /// The newest state that each client has seen.
    seen: BTreeMap<Name, u64>,
    /// The number of each client's requests since the newest state began.
    requests: BTreeMap<Name, u64>,
    copies: [Store; COPIES],
    timestamp: u64,
}

fn error(code: u64, text: &str) -> Value {
    json!({ "type": "error", "code": code, "text": text })
}

/// Executes a request on a key whose current value is `held`. Returns the reply, and the value to write, if
/// any.
fn perform(held: Option<&Value>, body: &Body) -> (Value, Option<Value>) {
    let (from, creates) = (body.field("from"), body.field("create_if_not_exists") == true);
    let written = |kind, field| (json!({ "type": kind }), Some(body.field(field).clone()));
    match (body.kind(), held) {
        ("read", Some(value)) => (json!({ "type": "read_ok", "value": value }), None),
        ("write", _) => written("write_ok", "value"),
        ("cas", Some(value)) if value != from => {
            (error(22, &format!("current value {value} is not {from}")), None)
        }
        ("cas", _) if held.is_some() || creates => written("cas_ok", "to"),
        ("read" | "cas", _) => (error(20, "key does not exist"), None),
        (kind, _) => (error(10, &format!("expected read, write or cas, found {kind}")), None),
    }
}

/// Merges the replica `other` into `into`, keeping the later write for each key.
fn merge(into: &mut Store, other: &Store) {
    for (key, (time, value)) in other {
        let is_later = into.get(key).is_none_or(|(own, mine)| {
            let by_text = || mine.to_string().cmp(&value.to_string());
            (own, mine) != (time, value) && own.cmp(time).then_with(by_text).is_lt()
        });
        if is_later {
            into.insert(key.clone(), (*time, value.clone()));
        }
    }
}

impl Services {
    /// Services that hold nothing.
    pub fn new(seed: u64) -> Self {
        Services {
            seed,
            draws: 0,
            linear: BTreeMap::new(),
            versions: BTreeMap::new(),
            newest: 0,
            seen: BTreeMap::new(),
            requests: BTreeMap::new(),
            copies: Default::default(),
            timestamp: 0,
        }
    }

    fn draw(&mut self, below: u64) -> u64 {
        self.draws += 1;
        draw(self.seed, Purpose::Handler, [self.draws, 0, 0]) % below
    }

    /// The answer of the service `name` to a request of `client`.
    pub fn answer(&mut self, name: &str, client: &Name, body: &Body) -> Body {
        let key = body.field("key").to_string();
        let mut answer = match name {
            "lin-tso" if body.kind() == "ts" => {
                self.timestamp += 1;
                json!({ "type": "ts_ok", "ts": self.timestamp - 1 })
            }
            "lin-tso" => error(10, &format!("expected ts, found {}", body.kind())),
            "seq-kv" => self.sequential(client, key, body),
            "lww-kv" => self.eventual(key, body),
            _ => {
                let (answer, written) = perform(self.linear.get(&key), body);
                self.linear.extend(written.map(|value| (key, value)));
                answer
            }
        };
        // The protocol asks for an integer, but Maelstrom's services return any id.
        if !body.field("msg_id").is_null() {
            answer["in_reply_to"] = body.field("msg_id").clone();
        }
        Body::new(answer)
    }

    fn sequential(&mut self, client: &Name, key: String, body: &Body) -> Value {
        let newest = self.newest;
        let seen = self.seen.get(client).copied().unwrap_or_default();
        let seen = seen.max((newest + 1).saturating_sub(STATES_MAX));
        let requests = *self.requests.entry(client.clone()).and_modify(|it| *it += 1).or_insert(1);
        // A program that trusts one read must not pass by luck; one that keeps asking soon catches up.
        let chosen = match requests <= STALE_REQUESTS {
            true => seen + self.draw((newest - seen).max(1)),
            false => seen + self.draw(newest - seen + 1).max(self.draw(newest - seen + 1)),
        };
        let versions = self.versions.entry(key).or_default();
        let held = |state| versions.iter().rfind(|(since, _)| *since <= state).map(|(_, it)| it);
        let (answer, written) = perform(held(chosen), body);
        if written.is_none() {
            self.seen.insert(client.clone(), chosen);
            return answer;
        }
        // Updates always apply to the newest state.
        let (answer, written) = perform(held(newest), body);
        self.newest += 1;
        versions.extend(written.map(|value| (self.newest, value)));
        if versions.len() as u64 > STATES_MAX {
            versions.pop_front();
        }
        self.seen.insert(client.clone(), self.newest);
        self.requests.clear();
        answer
    }

    fn eventual(&mut self, key: String, body: &Body) -> Value {
        let [from, into, asked] = [0; 3].map(|_: u64| self.draw(COPIES as u64) as usize);
        if let Ok([from, into]) = self.copies.get_disjoint_mut([from, into]) {
            merge(into, from);
        }
        let copy = &mut self.copies[asked];
        let (answer, written) = perform(copy.get(&key).map(|(_, value)| value), body);
        if let Some(value) = written {
            // The write gets a timestamp later than any that this replica has seen.
            let time = copy.values().map(|(time, _)| time + 1).max().unwrap_or_default();
            copy.insert(key, (time, value));
        }
        answer
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ask(services: &mut Services, name: &str, client: &str, body: Value) -> Value {
        let answer = services.answer(name, &client.into(), &Body::new(body));
        serde_json::from_str(answer.text()).unwrap()
    }

    #[test]
    fn a_linearizable_store_finds_what_was_written() {
        let mut services = Services::new(1);
        let mut ask = |body| ask(&mut services, "lin-kv", "n0", body);
        let read = json!({ "type": "read", "key": "x", "msg_id": 3 });
        assert_eq!(ask(read.clone())["code"], 20);
        let cas = |from: Value| json!({ "type": "cas", "key": "x", "from": from, "to": 2 });
        assert_eq!(ask(cas(json!(1)))["code"], 20);
        let mut create = cas(json!(1));
        create["create_if_not_exists"] = json!(true);
        assert_eq!(ask(create)["type"], "cas_ok");
        assert_eq!(ask(cas(json!(1)))["code"], 22);
        assert_eq!(ask(read), json!({ "type": "read_ok", "value": 2, "in_reply_to": 3 }));
        assert_eq!(ask(json!({ "type": "sing" }))["code"], 10);
    }

    #[test]
    fn timestamps_never_repeat() {
        let mut services = Services::new(1);
        let stamps = [0; 3]
            .map(|_| ask(&mut services, "lin-tso", "n0", json!({ "type": "ts" }))["ts"].clone());
        assert_eq!(stamps, [json!(0), json!(1), json!(2)]);
    }

    #[test]
    fn a_sequential_store_shows_old_states_and_never_goes_back() {
        let mut services = Services::new(7);
        for value in 0..30 {
            ask(
                &mut services,
                "seq-kv",
                "n0",
                json!({ "type": "write", "key": "x", "value": value }),
            );
        }
        let read = json!({ "type": "read", "key": "x" });
        // Its own client has seen the newest.
        assert_eq!(ask(&mut services, "seq-kv", "n0", read.clone())["value"], 29);
        let found: Vec<i64> = (0..20)
            .map(|_| {
                ask(&mut services, "seq-kv", "n1", read.clone())["value"].as_i64().unwrap_or(-1)
            })
            .collect();
        assert!(found.is_sorted() && found[1] < 29 && found[19] == 29, "{found:?}");
    }

    #[test]
    fn an_eventual_store_comes_to_agree() {
        let mut services = Services::new(7);
        ask(&mut services, "lww-kv", "n0", json!({ "type": "write", "key": "x", "value": 1 }));
        let read = json!({ "type": "read", "key": "x" });
        let found: Vec<bool> = (0..200)
            .map(|_| ask(&mut services, "lww-kv", "n1", read.clone())["type"] == "read_ok")
            .collect();
        assert!(found.contains(&false) && found[150..].iter().all(|found| *found), "{found:?}");
    }
}
