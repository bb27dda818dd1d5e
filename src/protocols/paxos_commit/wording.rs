//! The sentences that describe a step of Paxos Commit to the user.

use super::state::{Disk, acceptor_count};
use super::{Message, Node, PaxosCommit, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::wording::{Event, NodeStep, Wording, does, ignores, listed};
use crate::protocols::bank::{State, Tx, wording as bank};
use crate::protocols::wording::*;
use stdx::phrase;

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let (was, is) = step.disks::<PaxosCommit>();
    let Some((old, new)) = step.states::<PaxosCommit>() else {
        return bank::fault(step, &was.shard, &is.shard);
    };
    let transitions = bank::transitions(&was.shard, &is.shard);
    match step.event::<PaxosCommit>() {
        Event::Request(request) => {
            Some(bank::on_request(step, request, &is.shard, [&was.register, &is.register]))
        }
        Event::Message(_, Message::Prepare { tx, request, .. }) => {
            bank::on_prepare(&was.shard, &is.shard, *tx, request)
        }
        Event::Message(_, Message::Phase2a { tx, .. } | Message::Phase2b { tx, .. })
            if transitions.is_some()
                && is.shard.state(*tx) == Some(State::Committed)
                && step.missed.0 == 0 =>
        {
            Some(
                does(phrase!("commits {0} because every yes is chosen", tx))
                    .citing(rules::COMMIT_NEEDS_EVERY_PREPARED),
            )
        }
        Event::Message(_, Message::Phase2b { tx, vote: Err(_), .. })
            if transitions.is_some() && step.missed.0 == 0 =>
        {
            Some(does(phrase!("aborts {0} because a no is chosen", tx)))
        }
        Event::Message(_, message) => transitions.or_else(|| on_message(step, old, new, message)),
        _ => transitions.or_else(|| {
            let (tx, _) = is.shard.undecided().next()?;
            let acceptors = acceptor_count(step.after.settings());
            Some(match new.leading.get(&tx) {
                // Count acceptors explicitly: the generic clause about reachable nodes does not fit when some
                // nodes are not acceptors.
                Some(_) if acceptors < step.all_nodes().len() => does(phrase!(
                    "needs {0} of {1|acceptor|acceptors} to finish {2} as leader",
                    acceptors / 2 + 1,
                    acceptors,
                    tx
                ))
                .citing(rules::MAJORITY_OF_ACCEPTORS),
                Some(_) => does(phrase!("tries to finish {0} as leader", tx))
                    .citing(rules::MAJORITY_OF_ACCEPTORS)
                    .awaiting(acceptors / 2 + 1, NodeSet::all(acceptors as u16)),
                None => does(bank::status(&is.shard, tx)?).without_rules(),
            })
        }),
    }
}

/// True if this node has just accepted a vote and thereby completed a majority in one ballot.
fn completes_majority(step: &NodeStep<'_>, tx: Tx, instance: NodeId) -> bool {
    let held = |disk: &Disk| disk.acceptors.get(&tx)?.accepted.get(&instance).copied();
    let (was, is) = step.disks::<PaxosCommit>();
    let disks = step.all_nodes().iter().filter_map(|id| step.after.disk(id).downcast_ref::<Disk>());
    let copies = disks.filter(|disk| held(disk) == held(is)).count() as u32;
    held(was) != held(is) && copies == acceptor_count(step.after.settings()) / 2 + 1
}

/// Describes the handling of a message that did not decide any transaction.
fn on_message(step: &NodeStep<'_>, old: &Node, new: &Node, message: &Message) -> Option<Wording> {
    let tx = message.tx();
    let majority = step.after.settings()[usize::from(rules::FAULTS)] + 1;
    Some(match (message, new.leading.get(&tx)) {
        (Message::Phase1a { .. } | Message::Phase2a { .. }, _)
            if step.applied(rules::KEEP_PROMISES) =>
        {
            let promised = old.disk.acceptors.get(&tx)?.promised;
            ignores(phrase!("it has promised the higher ballot {0}", promised)).routine_if(false)
        }
        (Message::Phase1a { ballot, .. }, _)
            if !new.disk.shard.state(tx).is_some_and(|it| it.is_decided()) =>
        {
            does(phrase!("promises ballot {0}", ballot))
        }
        (Message::Phase2a { instance, vote: Ok(()), .. }, _)
            if completes_majority(step, tx, *instance) =>
        {
            does(phrase!("accepts {0}’s yes (now chosen)", instance))
                .citing(rules::MAJORITY_OF_ACCEPTORS)
        }
        (Message::Phase2a { instance, vote: Ok(()), .. }, _) => {
            does(phrase!("accepts yes as {0}’s vote", instance)).without_rules()
        }
        (Message::Phase2a { instance, .. }, _) => {
            does(phrase!("accepts no as {0}’s vote", instance)).without_rules()
        }
        (_, Some(leading)) if step.applied(rules::COUNT_PRESENT_BALLOT) => {
            ignores(phrase!("it counts only answers to ballot {0}", leading.ballot))
        }
        (Message::Phase1b { .. }, Some(leading)) if !old.leading.get(&tx)?.proposes => {
            let found: NodeSet = leading.found.keys().copied().collect();
            let unknown = new.disk.shard.records.get(&tx)?.participants.without(found);
            does(match leading.proposes {
                true if step.missed.0 != 0 => phrase!("proposes a vote for each participant"),
                true if unknown.is_empty() => phrase!("must propose the votes already accepted"),
                true => phrase!("proposes no for lack of a vote from {0}", listed(unknown.iter())),
                false => counted(leading.promised.len(), majority, phrase!("promises")),
            })
        }
        (Message::Phase2b { instance, .. }, Some(leading)) => {
            does(match leading.accepted.get(instance)?.1.len() {
                count if count >= majority => phrase!("knows that {0}’s vote is chosen", instance),
                count => phrase!(
                    "counts {0} of {1|acceptance|acceptances} for {2}’s vote",
                    count,
                    majority,
                    instance
                ),
            })
            .citing(rules::MAJORITY_OF_ACCEPTORS)
        }
        _ => bank::too_late(step, &new.disk.shard, tx),
    })
}
