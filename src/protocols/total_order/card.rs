//! A node's card on the stage.

use super::message::Message;
use super::state::{Disk, Node, Role};
use crate::model::card::{CARD_CELLS_MAX, Card};
use crate::model::view::LogCell;
use stdx::worded;

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(disk: &Disk, node: Option<&Node>) -> Card {
    let log = &disk.log;
    let stable = node.map_or(0, |node| node.stable);
    let cell = |entry: &std::sync::Arc<super::log::Entry>| LogCell {
        index: entry.number,
        period: entry.epoch,
        text: text(entry),
        committed: entry.number <= stable,
    };
    let skipped = log.len().saturating_sub(CARD_CELLS_MAX as u64) as usize;
    let cells = log.iter().skip(skipped).map(cell).collect();
    node.map_or_else(Card::default, activity).with_log(log.len(), cells)
}

/// A message in a few characters.
pub fn text(entry: &super::log::Entry) -> String {
    match &entry.fixed {
        Some(value) => format!("{}={value}", entry.cast.request.operation.key()),
        None => entry.cast.request.operation.brief(),
    }
}

fn activity(node: &Node) -> Card {
    match &node.role {
        Role::Replica if node.disk.epoch == 0 => Card::of("waits for a leader"),
        Role::Replica => Card::of(worded!("follows {0}", node.sequencer())),
        Role::Collector(collector) => {
            Card::counting("wants to lead", collector.heard.len(), u32::from(node.count) / 2 + 1)
        }
        Role::Sequencer { .. } => Card::of("sets the order"),
        Role::Recovering(_) => Card::of("catches up"),
    }
}

/// The epoch that a message is of.
pub fn period_of(message: &Message) -> u64 {
    match message {
        Message::Order { epoch, .. }
        | Message::Ack { epoch, .. }
        | Message::Stable { epoch, .. }
        | Message::Resend { epoch, .. }
        | Message::Collect { epoch }
        | Message::Received { epoch, .. }
        | Message::Begin { epoch, .. }
        | Message::Refused { epoch } => *epoch,
        Message::Recovered { told, .. } => told.epoch,
        Message::Forward { .. } | Message::Recover { .. } => 0,
    }
}
