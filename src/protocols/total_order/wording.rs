//! The sentences that describe a step of a total-order broadcast node.

use super::state::Role;
use super::{HEARTBEAT, Message, Node, TotalOrder, rules};
use crate::model::ids::NodeId;
use crate::protocol::wording::{Event, NodeStep, Wording, does, does_all, ignores, refuses};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<TotalOrder>() else {
        let (was, is) = step.disks::<TotalOrder>();
        let count = is.log.len();
        return (count > 0 && count == was.log.len())
            .then(|| does(phrase!("still has {0} on its disk", messages(1, count))));
    };
    let wording = on_event(step, old, new)?;
    let (stable, collect) = rules::quorums(step.after.node_count(), step.after.settings());
    Some(match (&step.event, &new.role) {
        (Event::Timer(_), Role::Sequencer { .. }) => wording.awaiting(stable, step.all_nodes()),
        (Event::Timer(_), Role::Collector(_)) => wording.awaiting(collect, step.all_nodes()),
        _ => wording,
    })
}

fn on_event(step: &NodeStep<'_>, old: &Node, new: &Node) -> Option<Wording> {
    let mut clauses = Vec::from_iter(change(old, new).into_iter().chain(deliveries(old, new)));
    if new.is_sequencer() && !old.is_sequencer() {
        return change(old, new).map(|it| does(it).citing(rules::COLLECT_BEFORE_ORDERING));
    }
    let is_one_more = new.disk.log.len() == old.disk.log.len() + 1
        && (new.disk.epoch, new.disk.installed) == (old.disk.epoch, old.disk.installed);
    if is_one_more
        && clauses.len() == 1
        && deliveries(old, new).is_none()
        && step.applied(rules::DELIVER_ONLY_STABLE)
    {
        clauses.push(phrase!("holds it back until it is stable"));
    }
    if !clauses.is_empty() {
        let wording = does_all(clauses);
        return Some(match is_one_more || deliveries(old, new).is_some() {
            true if !step.applied(rules::FIX_OUTCOME_BEFORE_ORDERING) => {
                wording.citing(rules::DELIVER_ONLY_STABLE)
            }
            _ => wording,
        });
    }
    let wording = match step.event::<TotalOrder>() {
        Event::Message(from, message) => on_message(step, new, from, message),
        Event::Request(request) => {
            redirection(step, unavailable(new)).unwrap_or_else(|| match step.replies.is_empty() {
                true if new.casts == old.casts => request_in_progress(),
                true if new.disk.log.iter().any(|it| it.cast.request == *request) => {
                    does(phrase!("cannot answer before it has delivered this request"))
                }
                true => does(phrase!("needs a number from the sequencer")),
                false if step.missed(rules::ORDER_READS) => local_read(),
                false => repeated_request(),
            })
        }
        Event::Timer(HEARTBEAT) => uneventful(),
        _ if step.is_silent() && matches!(new.role, Role::Collector(_)) => {
            does(phrase!("is still collecting logs")).routine()
        }
        _ => retransmission(step),
    };
    // Do not cite this rule: it is consulted at every step for as long as any message is held back.
    Some(wording.citing_rules_if(!step.applied(rules::DELIVER_ONLY_STABLE)))
}

fn unavailable(node: &Node) -> Phrase {
    match node.role {
        Role::Recovering(_) => phrase!("it is still recovering from the loss of its disk"),
        _ => phrase!("it can take no more messages"),
    }
}

fn change(old: &Node, new: &Node) -> Option<Phrase> {
    let (epoch, had, has) = (new.disk.epoch, old.disk.log.len(), new.disk.log.len());
    Some(match new.role {
        Role::Sequencer { .. } if !old.is_sequencer() => {
            phrase!("becomes the sequencer of epoch {0}", epoch)
        }
        Role::Sequencer { .. } if has > had => phrase!("gives it number {0}", has),
        Role::Collector(_) if epoch != old.disk.epoch => {
            phrase!("tries to become the sequencer of epoch {0} (its next turn)", epoch)
        }
        _ if new.disk.installed != old.disk.installed => {
            phrase!("adopts the history of epoch {0}", new.disk.installed)
        }
        _ if epoch != old.disk.epoch && old.is_sequencer() => {
            phrase!("gives way to epoch {0}", epoch)
        }
        _ if epoch != old.disk.epoch => phrase!("joins epoch {0}", epoch),
        _ if has > had => phrase!("stores {0}", messages(had + 1, has)),
        _ => return None,
    })
}

fn deliveries(old: &Node, new: &Node) -> Option<Phrase> {
    let numbers: Vec<u64> =
        new.delivered.iter().skip(old.delivered.len() as usize).map(|it| it.number).collect();
    let (first, last) = (*numbers.first()?, *numbers.last()?);
    Some(match first < last && numbers.iter().copied().eq(first..=last) {
        true => phrase!("delivers messages {0}", range(first, last)),
        false => phrase!("delivers message {0}", last),
    })
}

fn messages(first: u64, last: u64) -> Phrase {
    if first < last {
        phrase!("messages {0}", range(first, last))
    } else {
        phrase!("message {0}", last)
    }
}

/// Describes the receipt of a message that changed neither the node's epoch nor its log.
fn on_message(step: &NodeStep<'_>, node: &Node, from: NodeId, message: &Message) -> Wording {
    let next = node.disk.log.len() + 1;
    let in_epoch = || phrase!("it is already in epoch {0}", node.disk.epoch);
    match (message, &node.role) {
        (Message::Recover { .. }, _) => does(phrase!("reports its history")),
        (Message::Recovered { .. }, Role::Recovering(_)) => {
            does(phrase!("cannot finish its recovery yet"))
        }
        (_, Role::Recovering(_)) => ignores(unavailable(node)),
        _ if step.applied(rules::REFUSE_OLD_EPOCH) && !step.is_silent() => refuses(in_epoch()),
        _ if step.applied(rules::REFUSE_OLD_EPOCH) => ignores(in_epoch()),
        _ if step.applied(rules::ONE_NUMBER_PER_MESSAGE) => {
            ignores(phrase!("this message already has a number"))
        }
        (Message::Forward { .. } | Message::Ack { .. } | Message::Resend { .. }, _)
            if !node.is_sequencer() =>
        {
            ignores(phrase!("it is not the sequencer"))
        }
        (Message::Forward { .. }, _) => ignores(unavailable(node)),
        (Message::Ack { received, .. }, _) if *received > node.stable => does(phrase!(
            "has too few acknowledgements to call message {0} stable",
            node.stable + 1
        )),
        (Message::Ack { .. }, _) => {
            does(phrase!("notes how many messages {0} has", from)).routine()
        }
        (Message::Order { epoch, .. } | Message::Stable { epoch, .. }, _)
            if node.disk.installed < *epoch =>
        {
            does(phrase!("lacks the history of epoch {0}", epoch))
        }
        (Message::Order { entry, .. }, Role::Replica) if entry.number > next => {
            does(phrase!("holds it back until message {0} arrives", next))
        }
        (Message::Order { entry, .. }, Role::Replica) => {
            does(phrase!("already has message {0}", entry.number)).routine()
        }
        (Message::Stable { last, .. }, _) if *last >= next => {
            does(phrase!("lacks message {0}", next))
        }
        (Message::Received { epoch, .. }, Role::Collector(it)) if *epoch == node.disk.epoch => {
            let (_, needed) = rules::quorums(step.after.node_count(), step.after.settings());
            does(counted(it.heard.len(), needed, phrase!("histories")))
        }
        (Message::Received { .. } | Message::Recovered { .. }, _) => late_answer(),
        (Message::Refused { .. } | Message::Collect { .. } | Message::Resend { .. }, _)
            if step.is_silent() =>
        {
            ignores(in_epoch())
        }
        _ => uneventful(),
    }
}
