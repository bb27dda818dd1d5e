//! The sentences that describe a step of a two-phase commit node.

use super::{Message, Node, REPEAT, TwoPhaseCommit, VOTES, rules};
use crate::protocol::wording::{Event, Form, NodeStep, Wording, does, ignores, listed};
use crate::protocols::bank::{COORDINATOR, wording as bank};
use crate::protocols::wording::*;
use stdx::phrase;

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<TwoPhaseCommit>() else { return fault(step) };
    let (was, is) = (&old.disk.shard, &new.disk.shard);
    match step.event::<TwoPhaseCommit>() {
        Event::Request(request) => {
            Some(bank::on_request(step, request, is, [&old.disk.register, &new.disk.register]))
        }
        Event::Message(_, Message::Prepare { tx, request, .. }) => {
            bank::on_prepare(was, is, *tx, request)
        }
        Event::Message(_, message) => {
            bank::transitions(was, is).or_else(|| on_message(step, old, new, message))
        }
        Event::Timer(VOTES) => {
            Some(match old.voting.iter().find(|(tx, _)| !new.voting.contains_key(*tx)) {
                Some((tx, voting)) => {
                    bank::vote_timeout(*tx, voting.participants.without(voting.yes))
                }
                None => uneventful(),
            })
        }
        // The command's node argument only selects a transaction; nothing is done to that node.
        Event::Command(..) => Some(
            bank::transitions(was, is)
                .unwrap_or(Wording::new(Form::Generic))
                .without_event_details(),
        ),
        Event::Timer(REPEAT) => Some(retransmission(step)),
        _ => bank::transitions(was, is).or_else(|| {
            Some(does(phrase!(
                "may not decide {0} alone after voting yes",
                is.undecided().next()?.0
            )))
        }),
    }
}

fn fault(step: &NodeStep<'_>) -> Option<Wording> {
    let (old, new) = step.disks::<TwoPhaseCommit>();
    let Some(tx) = old.commits.keys().next() else {
        if step.node == COORDINATOR && matches!(step.event, Event::Restart) {
            return Some(does(phrase!("finds no commit record on its disk")));
        }
        let undecided = step
            .state_before::<TwoPhaseCommit>()
            .filter(|it| !it.voting.is_empty())
            .map(|it| listed(it.voting.keys()));
        let forgotten =
            undecided.map(|tx| does(phrase!("forgets {0}, which it had not decided", tx)));
        return forgotten.or_else(|| bank::fault(step, &old.shard, &new.shard));
    };
    Some(does(match step.event {
        Event::Restart => phrase!("finds the commit of {0} on its disk", tx),
        _ if new.commits.contains_key(tx) => phrase!("keeps the commit of {0} on its disk", tx),
        _ => phrase!("forgets its decision to commit {0}", tx),
    }))
}

/// Describes the receipt of a message that changed no transaction record of a participant.
fn on_message(step: &NodeStep<'_>, old: &Node, new: &Node, message: &Message) -> Option<Wording> {
    let tx = message.tx();
    Some(match message {
        Message::Vote { vote, .. } => match new.voting.get(&tx) {
            Some(voting) => bank::waits_for(voting.participants.without(voting.yes)),
            None if !old.voting.contains_key(&tx) => {
                ignores(phrase!("it no longer collects votes on {0}", tx))
            }
            None if vote.is_ok() => {
                does(phrase!("decides to commit {0}", tx)).citing(rules::COMMIT_NEEDS_EVERY_YES)
            }
            None => does(phrase!("decides to abort {0}", tx)),
        },
        Message::Acknowledge { .. } => match new.disk.commits.get(&tx) {
            Some(participants) => {
                bank::waits_for(participants.without(*new.acknowledged.get(&tx)?))
            }
            None if !old.disk.commits.contains_key(&tx) => late_answer(),
            None => does(phrase!("forgets {0}, which all participants have acknowledged", tx)),
        },
        Message::Inquiry { .. } if new.coordinates => match step.sent::<TwoPhaseCommit>().next() {
            None => ignores(phrase!("it is still collecting the votes on {0}", tx)),
            _ if new.disk.commits.contains_key(&tx) => {
                does(phrase!("finds the commit of {0} on its disk", tx))
            }
            _ => does(phrase!("finds no commit of {0} on its disk", tx)),
        },
        Message::Inquiry { .. } | Message::Decision { .. }
            if new.disk.by_hand.0.contains_key(&tx) =>
        {
            does(phrase!("has already ended {0} on an operator’s command", tx))
        }
        Message::Uncertain { .. } if new.in_doubt.contains_key(&tx) => {
            does(phrase!("stays blocked on {0}", tx))
        }
        _ => bank::too_late(step, &new.disk.shard, tx),
    })
}
