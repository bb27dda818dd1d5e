//! ABD's words for a step.

use super::rules::{self, Quorum};
use super::state::{Operation, Phase};
use super::{Abd, Message, Node};
use crate::protocol::wording::{Event, NodeStep, Wording, does, quoted};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<Abd>() else {
        let request = &step.state_before::<Abd>()?.operations.first()?.request;
        return Some(does(phrase!("leaves {0} unfinished", quoted(&request.operation))));
    };
    Some(match step.event::<Abd>() {
        Event::Request(_) if new.begun > old.begun => does(progress(step, None, new, new.begun)),
        Event::Request(_) => redirection(step, phrase!("it is not the single writer"))
            .unwrap_or_else(request_in_progress),
        Event::Message(_, Message::Query { key, .. }) => does(match new.disk.registers.get(key) {
            Some(own) => phrase!("finds {0} in its copy", quoted(&own.value)),
            None => phrase!("has no value for {0}", key),
        }),
        Event::Message(_, Message::Store { key, version, .. }) => {
            does(match new.disk.registers.get(key)? {
                own if old.disk.registers.get(key) != Some(own) => {
                    phrase!("stores {0} with tag {1}", quoted(&own.value), own.tag)
                }
                own if own.tag == version.tag => phrase!("already has this tag"),
                own if own.tag > version.tag => {
                    phrase!("keeps {0} with the higher tag {1}", quoted(&own.value), own.tag)
                }
                own => phrase!("keeps {0}, whose tag has the same counter", quoted(&own.value)),
            })
        }
        Event::Message(from, Message::QueryReply { round, .. } | Message::StoreReply { round }) => {
            match old.operations.iter().find(|it| it.round == *round) {
                None => late_answer(),
                Some(it) if it.heard.contains(from) && old.operations == new.operations => {
                    duplicate_answer()
                }
                Some(it) => does(progress(step, Some(it), new, it.number)),
            }
        }
        _ => retransmission(step),
    })
}

/// The state of the operation with this number after the step.
fn progress(step: &NodeStep<'_>, before: Option<&Operation>, node: &Node, number: u32) -> Phrase {
    let Some(operation) = node.operations.iter().find(|it| it.number == number) else {
        return match node.answered.as_ref().filter(|it| it.number == number) {
            Some(_) if step.missed(rules::READ_WRITE_BACK) => phrase!("skips the write-back"),
            Some(it) => phrase!("completes {0}", quoted(&it.request.operation)),
            None if step.applied(rules::FIRST_ASKED_GIVES_THE_TAG) => {
                phrase!("leaves this retried write to the node that was asked first")
            }
            None => phrase!("drops a write that the client no longer waits for"),
        };
    };
    let (query, store) = Quorum::of(step.after.node_count(), step.after.settings());
    let count = |quorum: Quorum, noun| {
        counted(operation.heard.len(), quorum.size(step.after.rules(step.node)), noun)
    };
    match (&operation.phase, before.is_some_and(|it| it.round == operation.round)) {
        (Phase::Query { .. }, false) => phrase!("first looks for the highest tag"),
        (Phase::Query { .. }, true) => count(query, phrase!("answers")),
        (Phase::Store { .. }, true) => count(store, phrase!("acknowledgements")),
        (Phase::Store { version, .. }, _) if operation.request.operation.is_read() => {
            phrase!("writes {0} back before answering", quoted(&version.value))
        }
        (Phase::Store { version, .. }, _) => {
            phrase!("gives {0} the tag {1}", quoted(&version.value), version.tag)
        }
    }
}
