//! What the page displays for a node of two-phase commit.

use super::state::{Disk, Node};
use crate::model::view::{Field, NodeView, Shape};
use crate::protocols::bank;
use stdx::phrase;

/// What the page shows of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let mut view = disk_view(&node.disk);
    (view.role, view.shape) = if node.coordinates {
        ("coordinator", Shape::Double)
    } else if !node.in_doubt.is_empty() {
        ("in-doubt", Shape::Dotted)
    } else if node.disk.shard.undecided().next().is_some() {
        ("prepared", Shape::Dashed)
    } else {
        ("ready", Shape::Plain)
    };
    view.volatile = vec![Field::new("role", view.role)];
    for (tx, voting) in &node.voting {
        view.badges.push(phrase!(
            "{0} {1}/{2} yes",
            tx,
            voting.yes.len(),
            voting.participants.len()
        ));
        view.volatile.push(Field::new(phrase!("{0} asked", tx), voting.participants));
        view.volatile.push(Field::new(phrase!("{0} yes", tx), voting.yes));
    }
    for (tx, participants) in &node.disk.commits {
        let acknowledged = node.acknowledged.get(tx).copied().unwrap_or_default();
        let missing = participants.without(acknowledged);
        view.volatile.push(Field::new(phrase!("{0} unacknowledged", tx), missing));
    }
    for (tx, uncertain) in &node.in_doubt {
        let name = phrase!("{0} in doubt too", tx);
        view.volatile.push(Field::new(
            name,
            if uncertain.is_empty() { "nobody known".to_owned() } else { uncertain.to_string() },
        ));
    }
    if !node.reads.waiting.is_empty() {
        view.volatile.push(Field::new("reads waiting", node.reads.waiting.len()));
    }
    view.badges.truncate(3);
    view
}

/// What the page shows of a crashed node: only the contents of its disk.
pub fn disk_view(disk: &Disk) -> NodeView {
    let mut view = bank::disk_view(&disk.shard, &disk.register);
    if disk.register.last > 0 {
        let commits = bank::tx_list(disk.commits.keys().copied());
        view.durable.insert(1, Field::new("commits to repeat", commits));
    }
    let by_hand = &disk.by_hand.0;
    if !by_hand.is_empty() {
        view.durable.push(Field::new("ended by hand", bank::tx_list(by_hand.keys().copied())));
        let wrong = by_hand.iter().filter(|(_, is_otherwise)| **is_otherwise).map(|(tx, _)| *tx);
        view.durable.push(Field::new("decided otherwise", bank::tx_list(wrong)));
    }
    view
}
