//! A node's card on the stage.

use super::message::Message;
use super::pvalue::Command;
use super::state::{Disk, Node, Role};
use crate::model::card::{CARD_CELLS_MAX, Card};
use crate::model::view::LogCell;
use stdx::worded;

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(disk: &Disk, node: Option<&Node>) -> Card {
    let last = disk.accepted.last().max(node.map_or(0, |node| node.decided.last()));
    let cell = |index| {
        let accepted = disk.accepted.get(index);
        let decided = node.and_then(|node| node.decided.get(index));
        let command = decided.map(|command| &**command);
        let own = accepted.filter(|own| command.is_none_or(|command| *own.command == *command));
        let text = match command.or(own.map(|own| &*own.command)) {
            Some(Command::Request(request)) => request.operation.brief(),
            Some(Command::NoOp) => "no-op".to_owned(),
            None => String::new(),
        };
        let period = own.map_or(0, |own| own.ballot.number());
        LogCell { index, period, text, committed: decided.is_some() }
    };
    let cells = (last.saturating_sub(CARD_CELLS_MAX as u64) + 1..=last).map(cell).collect();
    node.map_or_else(Card::default, activity).with_log(last, cells)
}

fn activity(node: &Node) -> Card {
    match &node.role {
        Role::Replica => match node.leader {
            Some(leader) => Card::of(worded!("follows {0}", leader)),
            None => Card::of("waits for a leader"),
        },
        Role::Candidate(candidate) => {
            Card::counting("wants to lead", candidate.promised.len(), node.quorums.phase_1)
        }
        Role::Leader(_) => Card::of("leads"),
    }
}

/// The ballot that a message is of.
pub fn period_of(message: &Message) -> u64 {
    match message {
        Message::Prepare { ballot, .. }
        | Message::Promise { ballot, .. }
        | Message::Accept { ballot, .. }
        | Message::Accepted { ballot, .. }
        | Message::Preempted { promised: ballot }
        | Message::Heartbeat { ballot, .. } => ballot.number(),
        Message::Decision { .. } | Message::CatchUp { .. } => 0,
    }
}
