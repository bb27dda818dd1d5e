//! A node of a distributed system: one JSON message a line, over standard input and output.
//!
//! It runs under Maelstrom and under `consensus-playground nodes`. Where the host offers its clock the node
//! takes it: time, timers and random numbers are then the host's, and the same seed gives the same run.

use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant, UNIX_EPOCH};

use serde_json::{Value, json};

/// A message that arrived.
pub struct Message {
    pub src: String,
    pub body: Value,
}

impl Message {
    /// The field `type` of the body.
    pub fn kind(&self) -> &str {
        self.body["type"].as_str().unwrap_or_default()
    }
}

/// Something that a node must handle.
pub enum Event {
    Message(Message),
    /// The timer of this name is due.
    Timer(&'static str),
}

pub struct Node {
    /// Its name, such as n0.
    pub id: String,
    /// The names of all nodes.
    pub ids: Vec<String>,
    input: Receiver<Value>,
    /// Names with their times in milliseconds, the next one first.
    timers: Vec<(&'static str, f64)>,
    started: Instant,
    host_time: Option<f64>,
    seed: u64,
    last_id: u64,
    shown: Value,
}

impl Node {
    /// Waits for `init`, and answers it.
    pub fn start() -> Node {
        let (sender, input) = channel::<Value>();
        std::thread::spawn(move || {
            let mut lines = std::io::stdin().lines().map_while(Result::ok);
            lines.try_for_each(|line| sender.send(line.parse().expect("a line of JSON")))
        });
        let init = message(input.recv().expect("an init message"));
        let clock = &init.body["clock"];
        let wall = UNIX_EPOCH.elapsed().unwrap_or_default();
        let node = Node {
            id: init.body["node_id"].as_str().expect("a node_id").to_owned(),
            ids: serde_json::from_value(init.body["node_ids"].clone()).expect("node_ids"),
            input,
            timers: Vec::new(),
            started: Instant::now(),
            host_time: clock["now"].as_f64(),
            seed: clock["seed"].as_u64().unwrap_or_else(|| RandomState::new().hash_one(0)),
            // Numbers begin at the time, so that an answer to a request from before a crash fits no new one.
            last_id: clock["now"]
                .as_f64()
                .map_or(wall.as_micros() as u64, |now| (now * 1000.0) as u64),
            shown: Value::Null,
        };
        node.reply(&init, if clock.is_null() { json!({}) } else { json!({ "clock": true }) });
        node
    }

    /// Waits for the next message or timer; `None` when the input has ended.
    pub fn receive(&mut self) -> Option<Event> {
        loop {
            let (now, due) = (self.now(), self.timers.first().map(|(_, at)| *at));
            let line = match due {
                Some(at) if at <= now => return Some(Event::Timer(self.timers.remove(0).0)),
                _ if self.host_time.is_some() => {
                    // The host lets nothing happen until the node has said when it wants to be woken.
                    self.send("clock", json!({ "type": "wake", "at": due }));
                    self.input.recv().ok()?
                }
                Some(at) => {
                    match self.input.recv_timeout(Duration::from_secs_f64((at - now) / 1000.0)) {
                        Err(RecvTimeoutError::Timeout) => continue,
                        line => line.ok()?,
                    }
                }
                None => self.input.recv().ok()?,
            };
            self.host_time = line["time"].as_f64().or(self.host_time);
            if line["src"] != "clock" {
                return Some(Event::Message(message(line)));
            }
        }
    }

    /// Sends a message.
    pub fn send(&self, to: &str, body: Value) {
        println!("{}", json!({ "src": self.id, "dest": to, "body": body }));
    }

    /// Sends a request. Its answer has the returned number as `in_reply_to`.
    pub fn call(&mut self, to: &str, mut body: Value) -> u64 {
        self.last_id += 1;
        body["msg_id"] = self.last_id.into();
        self.send(to, body);
        self.last_id
    }

    /// Answers a request: with `type` where it is given, otherwise with its own type and `_ok`.
    pub fn reply(&self, request: &Message, mut body: Value) {
        if body["type"].is_null() {
            body["type"] = format!("{}_ok", request.kind()).into();
        }
        if let Some(id) = request.body.get("msg_id") {
            body["in_reply_to"] = id.clone();
            self.send(&request.src, body);
        }
    }

    /// Answers with an error; the codes are Maelstrom's.
    pub fn refuse(&self, request: &Message, code: u32, text: &str) {
        self.reply(request, json!({ "type": "error", "code": code, "text": text }));
    }

    /// The time in milliseconds.
    pub fn now(&self) -> f64 {
        self.host_time.unwrap_or_else(|| self.started.elapsed().as_secs_f64() * 1000.0)
    }

    /// Sets a timer, in place of any other of this name.
    pub fn after(&mut self, milliseconds: f64, name: &'static str) {
        self.cancel(name);
        let at = self.now() + milliseconds;
        self.timers.insert(self.timers.partition_point(|(_, other)| *other <= at), (name, at));
    }

    /// Cancels a timer.
    pub fn cancel(&mut self, name: &str) {
        self.timers.retain(|(other, _)| *other != name);
    }

    /// A random number from 0 to 1, by a linear congruential generator.
    pub fn random(&mut self) -> f64 {
        self.seed = self.seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.seed >> 32) as f64 / (1u64 << 32) as f64
    }

    /// Shows something of the node's state on the playground's stage.
    pub fn show(&mut self, view: Value) {
        if view != self.shown {
            let line = json!({ "view": view }).to_string();
            eprintln!("{line}");
            self.shown = view;
        }
    }

    /// Writes the state that must survive a crash, where the host gives each node a folder.
    pub fn save(&self, state: &Value) {
        let Some(file) = state_file() else { return };
        let new = file.with_extension("new");
        std::fs::write(&new, state.to_string()).expect("a folder to write to");
        std::fs::rename(new, file).expect("a folder to write to");
    }

    /// The state that was saved before a crash.
    pub fn saved(&self) -> Option<Value> {
        std::fs::read_to_string(state_file()?).ok()?.parse().ok()
    }
}

fn state_file() -> Option<PathBuf> {
    Some(PathBuf::from(std::env::var_os("NODE_FOLDER")?).join("state.json"))
}

fn message(mut line: Value) -> Message {
    Message { src: line["src"].as_str().expect("a src").to_owned(), body: line["body"].take() }
}
