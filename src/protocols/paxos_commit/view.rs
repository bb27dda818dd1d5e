//! The human-readable view of a Paxos Commit node's state.

use super::message::word;
use super::state::{Acceptor, Disk, Node};
use crate::model::view::{Field, NodeView, Shape};
use crate::protocols::bank::{self, State, Tx};
use stdx::{Phrase, phrase};

/// The view of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let mut view = disk_view(&node.disk);
    let shard = &node.disk.shard;
    let first = shard.undecided().next();
    view.role = first.map_or("ready", |(_, record)| State::word(record.state));
    view.shape = if first.is_some() { Shape::Dotted } else { Shape::Plain };
    if node.coordinates {
        (view.role, view.shape) = ("leader", Shape::Double);
    } else if !node.leading.is_empty() {
        (view.role, view.shape) = ("new-leader", Shape::Dashed);
    }
    view.volatile = vec![Field::new("role", view.role)];
    for (tx, leading) in &node.leading {
        view.volatile.push(Field::new(phrase!("{0} ballot", tx), leading.ballot));
        if !leading.proposes {
            view.volatile.push(Field::new(phrase!("{0} promised by", tx), leading.promised));
        }
        for (instance, (vote, by)) in &leading.accepted {
            let words = phrase!("{0} at {1}", word(*vote), by);
            view.volatile.push(Field::new(format!("{tx} {instance}"), words));
        }
    }
    if !node.reads.waiting.is_empty() {
        view.volatile.push(Field::new("reads waiting", node.reads.waiting.len()));
    }
    // Skip the transaction's state if the node's role already shows the same word.
    if let Some((tx, record)) = first.filter(|(_, record)| record.state.word() != view.role) {
        view.badges.insert(0, Phrase::field(&tx, &record.state.word()));
    }
    view.badges.truncate(3);
    view
}

/// The view of a crashed node, of which the disk is left.
pub fn disk_view(disk: &Disk) -> NodeView {
    let mut view = bank::disk_view(&disk.shard, &disk.register);
    // Accepted votes matter until the decision is known.
    let is_open = |tx: Tx| !disk.shard.state(tx).is_some_and(State::is_decided);
    for (tx, acceptor) in disk.acceptors.iter().filter(|(tx, _)| is_open(**tx)) {
        view.durable.push(Field::new(phrase!("{0} promised", tx), acceptor.promised));
        view.durable.push(Field::new(phrase!("{0} accepted", tx), accepted(acceptor)));
    }
    view
}

fn accepted(acceptor: &Acceptor) -> Phrase {
    let votes = acceptor.accepted.iter();
    let votes = votes
        .map(|(instance, (ballot, vote))| phrase!("{0} {1} in {2}", instance, word(*vote), ballot));
    if acceptor.accepted.is_empty() {
        "nothing".into()
    } else {
        Phrase::join(votes.collect(), " · ")
    }
}
