//! A node's card on the stage.

use super::Message;
use super::log::Command;
use super::state::{Disk, Node, Role};
use crate::model::card::{CARD_CELLS_MAX, Card};
use crate::model::view::LogCell;
use stdx::worded;

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(disk: &Disk, node: Option<&Node>) -> Card {
    let log = &disk.log;
    let commit = node.map_or(log.base(), |node| node.commit);
    let before = log.last_index().saturating_sub(CARD_CELLS_MAX as u64).max(log.base());
    let cell = |(index, entry): (u64, std::sync::Arc<super::Entry>)| LogCell {
        index,
        period: entry.term,
        text: text(&entry),
        committed: index <= commit,
    };
    let cells = (before + 1..).zip(log.after(before, CARD_CELLS_MAX)).map(cell).collect();
    node.map_or_else(Card::default, activity).with_log(log.last_index(), cells)
}

/// An entry in a few characters.
pub fn text(entry: &super::Entry) -> String {
    match &entry.command {
        Command::Blank => "no-op".to_owned(),
        Command::Request(request) => request.operation.brief(),
        Command::Configuration(configuration) => configuration.to_string(),
    }
}

fn activity(node: &Node) -> Card {
    let configuration = &**node.configuration_up_to(u64::MAX).1;
    let electorate = configuration.electorate();
    let majority = electorate.len() / 2 + 1;
    match &node.role {
        Role::Follower if configuration.learners.contains(node.id) => Card::of("learns the log"),
        Role::Follower if !electorate.contains(node.id) => Card::of("is no member"),
        Role::Follower => match (node.leader, node.disk.voted_for) {
            (Some(leader), _) if leader != node.id => Card::of(worded!("follows {0}", leader)),
            (_, Some(other)) if other != node.id => Card::of(worded!("voted for {0}", other)),
            _ => Card::of("waits for a leader"),
        },
        Role::PreCandidate { granted } => Card::counting("could it win?", granted.len(), majority),
        Role::Candidate { granted } => Card::counting("wants to lead", granted.len(), majority),
        Role::Leader(leader) => match leader.transferee {
            Some(target) => Card::of(worded!("hands over to {0}", target)),
            None => Card::of("leads"),
        },
    }
}

/// The term of the last entry that a message carries, or else the term that it is of.
pub fn period_of(message: &Message) -> u64 {
    match message {
        Message::AppendEntries { entries, term, .. } => entries.last().map_or(*term, |it| it.term),
        Message::PreVote { next_term: term, .. }
        | Message::PreVoteReply { term, .. }
        | Message::RequestVote { term, .. }
        | Message::RequestVoteReply { term, .. }
        | Message::AppendReply { term, .. }
        | Message::TimeoutNow { term }
        | Message::InstallSnapshot { term, .. }
        | Message::InstallSnapshotReply { term, .. } => *term,
        Message::ReadIndex { .. } | Message::ReadIndexReply { .. } => 0,
    }
}
