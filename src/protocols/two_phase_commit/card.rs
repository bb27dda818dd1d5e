//! A node's card on the stage.

use super::state::{Disk, Node};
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
    if let Some(voting) = node.voting.values().next() {
        return Card::counting("asks for votes", voting.yes.len(), voting.participants.len());
    }
    if let Some(tx) = node.in_doubt.keys().next() {
        return Card::of(worded!("in doubt on {0}", tx));
    }
    if !node.coordinates {
        return bank::activity(&node.disk.shard);
    }
    let is_committed = node.disk.commits.contains_key(&bank::Tx(node.disk.register.last));
    Card::of(if is_committed { "committed" } else { "coordinates" })
}
