//! The sentences that describe a step of a three-phase commit node.

use super::state::sites;
use super::{Message, Node, Quorums, ThreePhaseCommit, VOTES, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::wording::{Event, Form, NodeStep, Wording, does, does_all, listed, refuses};
use crate::protocols::bank::{State, Tx, wording as bank};
use crate::protocols::wording::*;
use stdx::phrase;

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let (was, is) = step.disks::<ThreePhaseCommit>();
    let Some((old, new)) = step.states::<ThreePhaseCommit>() else {
        return bank::fault(step, &was.shard, &is.shard);
    };
    let transitions = termination(step, old).or_else(|| bank::transitions(&was.shard, &is.shard));
    match step.event::<ThreePhaseCommit>() {
        Event::Request(request) => {
            Some(bank::on_request(step, request, &is.shard, [&was.register, &is.register]))
        }
        Event::Message(_, Message::Prepare { tx, request, .. }) => {
            bank::on_prepare(&was.shard, &is.shard, *tx, request)
        }
        Event::Message(_, Message::Acknowledge { tx, state: State::PreCommitted, .. })
            if was.shard.state(*tx) == Some(State::PreCommitted)
                && is.shard.state(*tx) == Some(State::Committed)
                && step.missed.0 == 0 =>
        {
            Some(does_all(vec![phrase!("has a commit quorum"), phrase!("commits {0}", tx)]))
        }
        Event::Message(_, Message::Acknowledge { tx, state: State::PreAborted, .. })
            if was.shard.state(*tx) == Some(State::PreAborted)
                && is.shard.state(*tx) == Some(State::Aborted)
                && step.missed.0 == 0 =>
        {
            Some(does_all(vec![phrase!("has an abort quorum"), phrase!("aborts {0}", tx)]))
        }
        Event::Message(from, message) => {
            transitions.or_else(|| on_message(step, new, from, message))
        }
        Event::Timer(VOTES) => {
            let aborted = old.voting.keys().find(|tx| !new.voting.contains_key(*tx));
            aborted
                .and_then(|tx| Some(bank::vote_timeout(*tx, missing_votes(old, *tx)?)))
                .or(transitions)
                .or(Some(does(phrase!("misses no vote")).routine())
                    .filter(|_| new.voting.is_empty()))
        }
        _ => {
            transitions.or_else(|| match step.sent::<ThreePhaseCommit>().next().map(Message::tx) {
                None => Some(uneventful()),
                Some(tx) if !new.heard.contains_key(&tx) => bank::status(&is.shard, tx).map(does),
                Some(tx) if old.heard.contains_key(&tx) => {
                    let sites = sites(is.shard.records.get(&tx)?.participants);
                    let Quorums { commit, abort, .. } = Quorums::of(sites.len());
                    let wording = does(phrase!("still cannot decide {0}", tx));
                    Some(
                        wording
                            .citing(rules::QUORUM_TERMINATION)
                            .awaiting(commit.min(abort), sites),
                    )
                }
                Some(tx) => Some(does(phrase!("tries to finish {0} itself", tx))),
            })
        }
    }
}

/// Describes whether a site moves towards commit or abort, given the states that it has collected, and why.
fn termination(step: &NodeStep<'_>, old: &Node) -> Option<Wording> {
    let (node, first) = (step.node, step.sent::<ThreePhaseCommit>().next()?);
    let (tx, (_, new)) = (first.tx(), step.states::<ThreePhaseCommit>()?);
    let heard = new.heard.get(&tx).filter(|_| old.heard.contains_key(&tx) && step.missed.0 == 0)?;
    if old.disk.shard.state(tx) == new.disk.shard.state(tx) {
        return None;
    }
    let is_pre_committed = |state: &State| *state == State::PreCommitted;
    let has_proof = heard.values().any(is_pre_committed);
    let body = match first {
        Message::PreCommit { .. } if has_proof => phrase!(
            "{0} has found a pre-commit, which proves that all voted yes: it sends pre-commit for {1}",
            node,
            tx
        ),
        Message::PreAbort { .. } if !has_proof => phrase!(
            "{0} finds no pre-commit at {1|site|sites}, hence no proof that all voted yes: it pre-aborts {2}",
            node,
            heard.len() + 1,
            tx
        ),
        _ => return None,
    };
    Some(Wording::new(Form::Says(body)).citing(rules::PRE_COMMIT_PROVES_THE_VOTES))
}

/// The participants whose votes are still missing; `None` unless the node is waiting for votes.
fn missing_votes(node: &Node, tx: Tx) -> Option<NodeSet> {
    let participants = node.disk.shard.records.get(&tx)?.participants;
    Some(participants.without(node.voting.get(&tx)?.yes)).filter(|it| !it.is_empty())
}

/// Describes the receipt of a message that changed no transaction record.
fn on_message(
    step: &NodeStep<'_>,
    node: &Node,
    from: NodeId,
    message: &Message,
) -> Option<Wording> {
    let (tx, shard) = (message.tx(), &node.disk.shard);
    Some(match message {
        Message::Vote { .. } if node.voting.contains_key(&tx) => {
            bank::waits_for(missing_votes(node, tx)?)
        }
        Message::Acknowledge { .. } if node.heard.contains_key(&tx) => {
            let (heard, record) = (node.heard.get(&tx)?, shard.records.get(&tx)?);
            let answered: NodeSet = heard.keys().copied().chain([step.node]).collect();
            let silent = sites(record.participants).without(answered);
            let has_no_side = matches!(record.state, State::Begun | State::Prepared);
            does(match has_no_side && !silent.is_empty() && step.is_silent() {
                true => phrase!("waits for {0}, or for its own timeout", listed(silent.iter())),
                false => phrase!("notes that {0} is “{1}”", from, heard.get(&from)?.word()),
            })
        }
        _ if step.applied(rules::NEVER_BOTH_SIDES) => refuses(phrase!(
            "it is already “{0}” and may not change sides",
            shard.state(tx)?.word()
        )),
        _ => bank::too_late(step, shard, tx),
    })
}
