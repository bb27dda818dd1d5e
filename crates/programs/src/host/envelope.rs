//! The checks of a message's envelope: its addresses, and its fields beside the body.

use std::collections::BTreeMap;

use serde_json::value::RawValue;

use super::delivery::Oddity;
use super::{Clock, Host, Stop, is_client};
use crate::message::{Message, Name, shortened};
use crate::sentence::{Sentence, sentence};
use crate::services::SERVICES;

impl Host<'_> {
    /// Checks the message that a node wrote as `line`.
    pub(super) fn check_envelope(
        &mut self,
        node: usize,
        line: &str,
        message: &Message,
    ) -> Result<(), Stop> {
        if let Some(mistake) = self.unknown_address(message) {
            return Err(self.fault(node, mistake.with("kind", &message.body.kind())));
        }
        // A node may forward a request under the name of its client.
        if message.src != self.nodes[node].name {
            let (src, body) = (&message.src, shortened(message.body.text()));
            self.remark(
                node,
                Oddity::OtherName,
                &format!("speaks under the name of {src}: {body}"),
            );
        }
        self.refuse_as_maelstrom(node, self.surplus_field(line))
    }

    fn unknown_address(&self, Message { src, dest, .. }: &Message) -> Option<Sentence> {
        let is_server = |name: &Name| {
            self.nodes.iter().any(|node| node.name == *name) || SERVICES.contains(&&**name)
        };
        if !is_server(src) && !self.clients.operations.iter().any(|it| it.client == *src) {
            return Some(sentence!(
                "no-sender",
                "{node} sent `{kind}` with the `src` {src}; expected “{node}”, the `node_id` of `init`",
                src = shortened(src)
            ));
        }
        (!is_server(dest) && !is_client(dest)).then(|| {
            let nodes = match self.settings.node_names().as_slice() {
                [first, .., last] => format!("{first} to {last}"),
                only => only.concat(),
            };
            sentence!(
                "no-address",
                "{node} sent `{kind}` to “{to}”, which does not exist; expected {nodes}, a client such as \
                 c1, or {services}",
                nodes,
                to = dest,
                services = SERVICES.join(", ")
            )
        })
    }

    fn surplus_field(&self, line: &str) -> Option<Sentence> {
        let fields: BTreeMap<&str, &RawValue> = serde_json::from_str(line).ok()?;
        let (field, value) = fields.into_iter().find(|(name, value)| match *name {
            "src" | "dest" | "body" => false,
            "id" => value.get().parse::<i128>().is_err(),
            // The host adds `time` to envelopes, and a program may reuse the envelope that it received.
            "time" => !matches!(self.clock, Clock::Host(_)),
            _ => true,
        })?;
        Some(sentence!(
            "envelope-field",
            "{node} sent a message with the `{field}` {value} beside its body; Maelstrom allows only `src`, \
             `dest` and an integer `id` there",
            field,
            value = shortened(value.get())
        ))
    }
}
