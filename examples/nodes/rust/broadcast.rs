//! Tells every node every message, also after a partition. After `cargo build -p node --examples`:
//!
//! consensus-playground nodes -w broadcast --nemesis partition -- target/debug/examples/broadcast

use std::collections::{BTreeMap, BTreeSet};

use node::{Event, Message, Node};
use serde_json::{Value, json};

const RETRY_MS: f64 = 200.0;

#[derive(Default)]
struct Broadcast {
    messages: BTreeSet<i64>,
    /// By neighbour, the messages that it has not yet acknowledged.
    unheard: BTreeMap<String, BTreeSet<i64>>,
}

fn numbers(list: &Value) -> BTreeSet<i64> {
    serde_json::from_value(list.clone()).expect("messages are integers")
}

fn gossip(node: &mut Node, to: &str, messages: &BTreeSet<i64>) {
    if !messages.is_empty() {
        node.call(to, json!({ "type": "gossip", "messages": messages }));
    }
}

impl Broadcast {
    fn handle(&mut self, node: &mut Node, message: &Message) {
        let Message { src, body } = message;
        match message.kind() {
            "topology" => {
                let neighbours = body["topology"][&node.id].as_array().into_iter().flatten();
                for neighbour in neighbours.filter_map(Value::as_str) {
                    self.unheard.insert(neighbour.to_owned(), self.messages.clone());
                }
                node.reply(message, json!({}));
            }
            "broadcast" => {
                self.learn(node, &numbers(&json!([body["message"]])), src);
                node.reply(message, json!({}));
            }
            "read" => node.reply(message, json!({ "messages": self.messages })),
            "gossip" => {
                self.learn(node, &numbers(&body["messages"]), src);
                node.reply(message, json!({ "messages": body["messages"] }));
            }
            "gossip_ok" => {
                if let Some(unheard) = self.unheard.get_mut(src) {
                    *unheard = &*unheard - &numbers(&body["messages"]);
                }
            }
            _ => node.refuse(message, 10, "not supported"),
        }
        node.show(json!({ "messages": self.messages.len() }));
    }

    fn learn(&mut self, node: &mut Node, heard: &BTreeSet<i64>, sender: &str) {
        let new = heard - &self.messages;
        self.messages.extend(&new);
        for (neighbour, unheard) in self.unheard.iter_mut().filter(|(name, _)| *name != sender) {
            unheard.extend(&new);
            gossip(node, neighbour, &new);
        }
    }
}

fn main() {
    let (mut node, mut broadcast) = (Node::start(), Broadcast::default());
    node.after(RETRY_MS, "retry");
    while let Some(event) = node.receive() {
        match event {
            Event::Message(message) => broadcast.handle(&mut node, &message),
            Event::Timer(name) => {
                broadcast.unheard.iter().for_each(|(to, unheard)| gossip(&mut node, to, unheard));
                node.after(RETRY_MS, name);
            }
        }
    }
}
