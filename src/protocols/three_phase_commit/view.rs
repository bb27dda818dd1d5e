//! What the page displays for a node of three-phase commit.

use super::state::{Disk, Node, Quorums, sites};
use crate::model::view::{Field, NodeView, Shape};
use crate::protocols::bank::{self, State};
use stdx::{Phrase, phrase};

/// What the page shows of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let mut view = disk_view(&node.disk);
    let shard = &node.disk.shard;
    let state = shard.undecided().next().map(|(_, record)| record.state);
    view.role = state.map_or("ready", State::word);
    view.shape = if state.is_some() { Shape::Dotted } else { Shape::Plain };
    if node.coordinates {
        (view.role, view.shape) = ("coordinator", Shape::Double);
    } else if !node.heard.is_empty() {
        (view.role, view.shape) = ("takes-over", Shape::Dashed);
    }
    view.volatile = vec![Field::new("role", view.role)];
    for (tx, voting) in &node.voting {
        view.badges.insert(0, phrase!("{0} yes {1}", tx, voting.yes.len()));
        view.volatile.push(Field::new(phrase!("{0} yes", tx), voting.yes));
    }
    for (tx, heard) in &node.heard {
        let words: Vec<Phrase> =
            heard.iter().map(|(id, state)| Phrase::field(&id, &state.word())).collect();
        let participants = shard.records.get(tx).map(|record| record.participants);
        let quorums = Quorums::of(sites(participants.unwrap_or_default()).len());
        view.volatile.push(Field::new(
            phrase!("{0} heard", tx),
            match words.is_empty() {
                true => "nobody".into(),
                false => Phrase::join(words, " · "),
            },
        ));
        let needed = phrase!("{0} to commit, {1} to abort", quorums.commit, quorums.abort);
        view.volatile.push(Field::new(phrase!("{0} needs", tx), needed));
    }
    if !node.reads.waiting.is_empty() {
        view.volatile.push(Field::new("reads waiting", node.reads.waiting.len()));
    }
    // Show the state as a badge only if neither the role nor the vote count already shows it.
    let first = shard.undecided().next().filter(|(_, record)| record.state.word() != view.role);
    if let Some((tx, record)) = first.filter(|_| node.voting.is_empty()) {
        view.badges.insert(0, Phrase::field(&tx, &record.state.word()));
    }
    view.badges.truncate(3);
    view
}

/// What the page shows of a crashed node: only the contents of its disk.
pub fn disk_view(disk: &Disk) -> NodeView {
    bank::disk_view(&disk.shard, &disk.register)
}
