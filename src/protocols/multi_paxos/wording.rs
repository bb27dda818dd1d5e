//! The sentences that describe a step of Multi-Paxos to the user.

use super::{Command, Message, MultiPaxos, Node, Role, rules};
use crate::protocol::Request;
use crate::protocol::wording::{
    Event, Form, NodeStep, Wording, does, does_all, ignores, listed, quoted, refuses,
};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<MultiPaxos>() else { return fault(step).map(does) };
    if new.is_leader()
        && !old.is_leader()
        && let Some(wording) = takeover(step, new)
    {
        return Some(wording);
    }
    let mut clauses = Vec::from_iter(role_change(old, new));
    clauses.extend(decisions(old, new));
    Some(match step.event::<MultiPaxos>() {
        Event::Request(request) => on_request(step, old, new, request),
        Event::Message(..)
            if step.sent::<MultiPaxos>().any(|it| matches!(it, Message::Preempted { .. })) =>
        {
            refuses(phrase!("it has promised the higher ballot {0}", old.disk.promised))
        }
        Event::Message(_, Message::Prepare { ballot, .. }) => {
            clauses.insert(0, phrase!("promises to accept no ballot below {0}", ballot));
            does_all(clauses)
        }
        Event::Message(_, Message::Accept { slot, command, .. }) => {
            clauses.push(match &**command {
                Command::NoOp => phrase!("accepts a no-op for slot {0}", slot),
                Command::Request(it) => {
                    phrase!("accepts {0} for slot {1}", quoted(&it.operation), slot)
                }
            });
            does_all(clauses).without_rules()
        }
        Event::Message(_, message) if clauses.is_empty() => on_message(step, new, message)?,
        Event::Message(_, Message::Accepted { .. }) if new.executed > old.executed => {
            does_all(clauses).citing(rules::PHASE_2_NEEDS_MAJORITY)
        }
        Event::Timer(_) if new.own_ballot().is_some() => {
            let size = if new.is_leader() { new.quorums.phase_2 } else { new.quorums.phase_1 };
            changes_or_routine(clauses).awaiting(size, step.all_nodes())
        }
        _ => changes_or_routine(clauses),
    })
}

/// Describes the proposals with which a new leader completes the log; `None` if there are none.
fn takeover(step: &NodeStep<'_>, leader: &Node) -> Option<Wording> {
    let slots = |is_no_op: bool| {
        let mut slots =
            Vec::from_iter(step.sent::<MultiPaxos>().filter_map(|message| match message {
                Message::Accept { slot, command, .. }
                    if matches!(**command, Command::NoOp) == is_no_op =>
                {
                    Some(*slot)
                }
                _ => None,
            }));
        slots.dedup();
        match slots[..] {
            [] => None,
            [only] => Some(phrase!("slot {0}", only)),
            _ => Some(phrase!("slots {0}", listed(slots))),
        }
    };
    let adopted =
        slots(false).map(|slots| phrase!("proposes again what was accepted for {0}", slots));
    let filled = slots(true).map(|slots| phrase!("proposes a no-op for {0}", slots));
    let rule =
        if filled.is_some() { rules::FILL_HOLES } else { rules::ADOPT_HIGHEST_ACCEPTED_VALUE };
    let proposals = match (adopted, filled) {
        (Some(adopted), Some(filled)) => phrase!("{0}, and {1}", adopted, filled),
        (adopted, filled) => adopted.or(filled)?,
    };
    let body = phrase!(
        "{0} has enough promises to lead ballot {1}: it {2}",
        step.node,
        leader.own_ballot()?,
        proposals
    );
    Some(Wording::new(Form::Says(body)).citing(rule))
}

fn fault(step: &NodeStep<'_>) -> Option<Phrase> {
    let (old, new) = step.disks::<MultiPaxos>();
    Some(match step.event {
        Event::Restart => phrase!("must learn all decisions again"),
        _ if old.promised != new.promised => {
            phrase!("forgets its promise of ballot {0}", old.promised)
        }
        _ if old.accepted.digest() != new.accepted.digest() => phrase!("loses accepted values"),
        _ if new.promised.round == 0 => return None,
        _ if new.accepted.last() > 0 => {
            phrase!("keeps its promise and its accepted values on its disk")
        }
        _ => phrase!("keeps its promise of ballot {0} on its disk", new.promised),
    })
}

fn role_change(old: &Node, new: &Node) -> Option<Phrase> {
    Some(match (&new.role, old.own_ballot()) {
        (Role::Leader(leader), _) if !old.is_leader() => {
            phrase!("becomes the leader with ballot {0}", leader.ballot)
        }
        (Role::Candidate(it), own) if own != Some(it.ballot) => {
            phrase!("begins round {0} with ballot {1}", it.ballot.round, it.ballot)
        }
        (Role::Replica, Some(own)) => phrase!("gives up its lower ballot {0}", own),
        (Role::Replica, _) if old.leader != new.leader => {
            phrase!("follows the leader {0}", new.leader?)
        }
        _ => return None,
    })
}

fn decisions(old: &Node, new: &Node) -> Option<Phrase> {
    let slots = new.decided.starting_at(old.executed + 1).map(|(slot, _)| slot);
    let slots: Vec<u64> = slots.filter(|slot| old.decided.get(*slot).is_none()).collect();
    Some(match slots[..] {
        [] => return None,
        [slot] if slot > new.executed && !new.early.contains(&slot) => {
            phrase!(
                "knows that slot {0} is decided but must execute slot {1} first",
                slot,
                new.executed + 1
            )
        }
        [slot] if new.executed > slot => {
            phrase!("can now execute slots {0}", range(old.executed + 1, new.executed))
        }
        [slot] => phrase!("executes the decided slot {0}", slot),
        [first, .., last] if last - first < slots.len() as u64 => {
            phrase!("learns the decisions of slots {0}", range(first, last))
        }
        _ => phrase!("learns the decisions of slots {0}", listed(slots)),
    })
}

fn on_request(step: &NodeStep<'_>, old: &Node, new: &Node, request: &Request) -> Wording {
    let reason = match old.leader {
        _ if old.is_leader() => phrase!("its log takes no more entries"),
        Some(_) => phrase!("it is not the leader"),
        None => phrase!("it knows of no leader"),
    };
    let slot = step.sent::<MultiPaxos>().find_map(|message| match message {
        Message::Accept { slot, command, .. } if command.is_for(request) => Some(slot),
        _ => None,
    });
    redirection(step, reason).unwrap_or_else(|| match slot {
        Some(slot) => does(phrase!("proposes it for slot {0}", slot)),
        None if !step.applied(rules::SESSION_DEDUP) => {
            does(phrase!("queues it, because slot {0} is still undecided", new.executed + 1))
        }
        None if step.is_silent() => request_in_progress(),
        None => repeated_request(),
    })
}

/// Describes the handling of a message that changed neither the node's role nor its decisions.
fn on_message(step: &NodeStep<'_>, node: &Node, message: &Message) -> Option<Wording> {
    Some(match (message, &node.role) {
        _ if step.applied(rules::COUNT_PRESENT_BALLOT) => {
            ignores(phrase!("it counts only answers to ballot {0}", node.own_ballot()?))
        }
        (Message::Promise { .. }, Role::Candidate(it)) => {
            does(counted(it.promised.len(), node.quorums.phase_1, phrase!("promises")))
        }
        (Message::Promise { .. }, Role::Leader(_)) => ignores(phrase!("it is already the leader")),
        (Message::Accepted { slot, .. } | Message::Decision { first: slot, .. }, _)
            if node.decided.get(*slot).is_some() =>
        {
            ignores(phrase!("it already knows the decision of slot {0}", slot))
        }
        (Message::Accepted { slot, .. }, Role::Leader(it)) => does(counted(
            it.proposals.get(slot)?.accepted.len(),
            node.quorums.phase_2,
            phrase!("acceptances"),
        )),
        (Message::Heartbeat { .. }, _) if step.is_silent() => uneventful(),
        (Message::Heartbeat { .. }, _) => {
            does(phrase!("lacks the decision of slot {0}", node.executed + 1))
        }
        (Message::CatchUp { first }, _) if step.is_silent() => {
            ignores(phrase!("it lacks the decision of slot {0} too", first))
        }
        (Message::CatchUp { .. }, _) => uneventful(),
        (Message::Preempted { .. }, _) => does(phrase!("has no lower ballot to give up")).routine(),
        _ => late_answer(),
    })
}
