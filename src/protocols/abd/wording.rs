//! The sentences that describe a step of ABD to the user.

use super::rules::{self, Quorum};
use super::state::{Operation, Phase};
use super::{Abd, Message, Node};
use crate::protocol::wording::{Event, NodeStep, Wording, does, quoted};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<Abd>() else { return crash_or_restart(step) };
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
                Some(it) => answer(step, it, new),
            }
        }
        _ => match new.operations.first() {
            Some(it) => retransmission(step).awaiting(needed(step, it), step.all_nodes()),
            None => retransmission(step),
        },
    })
}

fn crash_or_restart(step: &NodeStep<'_>) -> Option<Wording> {
    if let Some(open) = step.state_before::<Abd>().and_then(|it| it.operations.first()) {
        return Some(does(phrase!("leaves {0} unfinished", quoted(&open.request.operation))));
    }
    let (_, own) = step.disks::<Abd>().1.registers.iter().next()?;
    Some(does(phrase!("still has {0} with tag {1} on disk", quoted(&own.value), own.tag)))
}

/// The size of the quorum of an operation's present phase.
fn needed(step: &NodeStep<'_>, operation: &Operation) -> u32 {
    let (query, store) = Quorum::of(step.after.node_count(), step.after.settings());
    let quorum = if matches!(operation.phase, Phase::Query { .. }) { query } else { store };
    quorum.size(step.after.rules(step.node))
}

/// Describes a reply that counts towards a quorum. Every reply after which the phase is still open cites the
/// majority-quorum rule.
fn answer(step: &NodeStep<'_>, before: &Operation, node: &Node) -> Wording {
    let wording = does(progress(step, Some(before), node, before.number));
    let is_open = node.operations.iter().any(|it| it.round == before.round);
    if is_open { wording.citing(rules::MAJORITY_QUORUMS) } else { wording }
}

/// Describes the state, after the step, of the operation with this number.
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
    let count = |noun| counted(operation.heard.len(), needed(step, operation), noun);
    match (&operation.phase, before.is_some_and(|it| it.round == operation.round)) {
        (Phase::Query { .. }, false) => phrase!("first looks for the highest tag"),
        (Phase::Query { .. }, true) => count(phrase!("answers")),
        (Phase::Store { .. }, true) => count(phrase!("acknowledgements")),
        (Phase::Store { version, .. }, _) if operation.request.operation.is_read() => {
            phrase!("writes {0} back before answering", quoted(&version.value))
        }
        (Phase::Store { version, .. }, _) => {
            phrase!("gives {0} the tag {1}", quoted(&version.value), version.tag)
        }
    }
}
