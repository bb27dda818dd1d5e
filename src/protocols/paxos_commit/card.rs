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
    match node.leading.keys().next() {
        Some(_) if node.coordinates => Card::of("counts votes"),
        Some(tx) => Card::of(worded!("wants to end {0}", tx)),
        None if node.coordinates => bank::coordinator_activity(&node.disk.shard),
        None => bank::activity(&node.disk.shard),
    }
}
