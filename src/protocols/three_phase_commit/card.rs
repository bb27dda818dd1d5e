//! A node's card on the stage.

use super::state::{Disk, Node, sites};
use crate::model::card::Card;
use crate::protocols::bank;
use stdx::worded;

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(disk: &Disk, node: Option<&Node>) -> Card {
    let card = match node {
        None => Card::default(),
        Some(node) => activity(node),
    };
    card.with_data(bank::cells(&disk.shard))
}

fn activity(node: &Node) -> Card {
    let shard = &node.disk.shard;
    if let Some((tx, voting)) = node.voting.iter().next() {
        let participants = shard.records.get(tx).map(|record| record.participants);
        let all = sites(participants.unwrap_or_default()).len();
        return Card::counting("asks for votes", voting.yes.len(), all);
    }
    if let Some(tx) = node.heard.keys().next() {
        return Card::of(worded!("wants to end {0}", tx));
    }
    if node.coordinates { bank::coordinator_activity(shard) } else { bank::activity(shard) }
}
