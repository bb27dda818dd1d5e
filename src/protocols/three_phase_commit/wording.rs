//! Three-phase commit's words for a step.

use super::{Message, Node, ThreePhaseCommit, VOTES, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::wording::{Event, NodeStep, Wording, does, does_all, refuses};
use crate::protocols::bank::{State, Tx, wording as bank};
use crate::protocols::wording::*;
use stdx::phrase;

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let (was, is) = step.disks::<ThreePhaseCommit>();
    let Some((old, new)) = step.states::<ThreePhaseCommit>() else {
        return bank::fault(step, &was.shard, &is.shard);
    };
    let transitions = bank::transitions(&was.shard, &is.shard);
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
        Event::Message(from, message) => {
            transitions.or_else(|| on_message(step, new, from, message))
        }
        Event::Timer(VOTES) => {
            let aborted = old.voting.keys().find(|tx| !new.voting.contains_key(*tx));
            aborted
                .and_then(|tx| Some(bank::vote_timeout(*tx, missing_votes(old, *tx)?)))
                .or(transitions)
                .or(Some(uneventful()))
        }
        _ => {
            transitions.or_else(|| match step.sent::<ThreePhaseCommit>().next().map(Message::tx) {
                None => Some(uneventful()),
                Some(tx) if !new.heard.contains_key(&tx) => bank::status(&is.shard, tx).map(does),
                Some(tx) if old.heard.contains_key(&tx) => {
                    Some(does(phrase!("still has no quorum to decide {0}", tx)))
                }
                Some(tx) => Some(does(phrase!("tries to finish {0} itself", tx))),
            })
        }
    }
}

/// `None` unless the node waits for votes.
fn missing_votes(node: &Node, tx: Tx) -> Option<NodeSet> {
    let participants = node.disk.shard.records.get(&tx)?.participants;
    Some(participants.without(node.voting.get(&tx)?.yes)).filter(|it| !it.is_empty())
}

/// A message that has changed no record.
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
            does(phrase!("notes that {0} is “{1}”", from, node.heard.get(&tx)?.get(&from)?.word()))
        }
        _ if step.applied(rules::NEVER_BOTH_SIDES) => refuses(phrase!(
            "it is already “{0}” and may not change sides",
            shard.state(tx)?.word()
        )),
        _ => bank::too_late(step, shard, tx),
    })
}
