//! The sentences that describe a step of a module that reports Raft's state. Other modules get a generic
//! sentence.

use super::Wasm;
use super::state::Message;
use crate::model::ids::NodeId;
use crate::protocol::observation::Observed;
use crate::protocol::wording::{Event, NodeStep, Wording, does, ignores, refuses};
use crate::protocol::{Protocol, seen};
use crate::protocols::raft::{ELECTION, Node, wording as raft};
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let is_trapped = |world: &dyn Observed| {
        world.node(step.node).is_some_and(|it| seen::<super::state::Node>(&**it).trap.is_some())
    };
    if is_trapped(step.after) {
        return Some(match is_trapped(step.before) {
            true => ignores(phrase!("its module has stopped with an error")),
            false => does(phrase!("stops with an error")),
        });
    }
    let (old, new) = step.disks::<Wasm>();
    let (old, new) = (old.raft()?, new.raft()?);
    let special = match step.event::<Wasm>() {
        Event::Crash | Event::Restart => return Some(raft::fault(step, (&old.disk, &new.disk))),
        Event::Message(from, message) => on_message(step, old, new, from, message),
        Event::Timer(timer) if timer == ELECTION || old.is_leader() && !new.is_leader() => {
            raft::on_election_timer(step, old, new)
        }
        Event::Timer(_) => None,
        Event::Request(request) => raft::on_request(step, old, new, request),
        Event::Command(..) => raft::on_command(old, new),
    };
    Some(special.unwrap_or_else(|| raft::changes(step, old, new)))
}

/// Describes why a message was refused. This relies on the names that raft-rs gives to messages and their
/// fields.
fn on_message(
    step: &NodeStep<'_>,
    old: &Node,
    new: &Node,
    from: NodeId,
    message: &Message,
) -> Option<Wording> {
    let kind = message.module.descriptor.messages[usize::from(message.sent.kind)].name;
    let number = |name| field(message, name)?.as_str().parse::<u64>().ok();
    let is_rejected = step.sent::<Wasm>().any(is_rejection);
    if kind.starts_with("Msg") && (1..old.disk.term).contains(&message.sent.epoch) {
        let reason = raft::later_term(old);
        return Some(if step.is_silent() { ignores(reason) } else { refuses(reason) });
    }
    match kind {
        "MsgRequestVote" | "MsgRequestPreVote" if is_rejected => {
            Some(refuses(match new.disk.log.is_covered_by(number("log_term")?, number("index")?) {
                false => raft::newer_log(from),
                true => raft::has_voted(new).unwrap_or_else(|| raft::live_leader(new)),
            }))
        }
        "MsgRequestVote" | "MsgRequestPreVote" if step.is_silent() => {
            Some(ignores(raft::live_leader(old)).routine_if(false))
        }
        "MsgRequestPreVote" => Some(raft::would_vote(from)),
        "MsgRequestVoteResponse" => raft::on_vote(old, new, from, false, !is_rejection(message)),
        "MsgRequestPreVoteResponse" => raft::on_vote(old, new, from, true, !is_rejection(message)),
        "MsgAppend" if is_rejected => {
            raft::mismatch(old, number("index")?, number("log_term")?).map(refuses)
        }
        "MsgAppendResponse" | "MsgHeartbeatResponse"
            if !old.is_leader() && old.disk.term == new.disk.term =>
        {
            Some(ignores(raft::not_leader()))
        }
        "MsgAppendResponse" if is_rejection(message) => raft::backs_up(old, new, from),
        _ => None,
    }
}

fn field(message: &Message, name: &str) -> Option<Phrase> {
    Some(Wasm.label(message).fields.into_iter().find(|field| field.name == name)?.value)
}

fn is_rejection(message: &Message) -> bool {
    field(message, "reject").is_some_and(|value| value == "true")
}
