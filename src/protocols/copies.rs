//! Figure parts shared by the protocols whose nodes keep copies of keys: the table rows of the copies, and
//! the quorums that wrote and read them.

use super::parts::{self, row};
use crate::model::history::History;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::{Operation, Text};
use crate::model::picture::{CellState, Group, Part, Row, StoredValue, Tally, Tile};
use stdx::{Phrase, Say, phrase};

/// The maximum number of characters in a row.
const ROW_CHARS_MAX: usize = 22;

/// Up to `count` keys in alphabetical order: those that clients used last, then those on disks.
pub fn shown_keys<'a>(
    history: &'a History,
    on_disks: &mut dyn Iterator<Item = &'a Text>,
    count: u64,
) -> Vec<&'a Text> {
    let mut keys: Vec<&Text> = Vec::new();
    for key in history.records().iter().rev().map(|record| record.operation.key()).chain(on_disks) {
        if keys.len() as u64 == count {
            break;
        }
        if !keys.contains(&key) {
            keys.insert(keys.partition_point(|other| *other < key), key);
        }
    }
    keys
}

/// The row of a node's copy of a key. The version is left out if the row would be too long.
pub fn copy(value: &StoredValue, is_stale: bool) -> Row {
    let mut row = value.row(CellState::Settled);
    if is_stale {
        (row.note, row.state) = ("older".into(), CellState::Bad);
    } else if row.text.as_str().chars().count() + row.note.as_str().chars().count() > ROW_CHARS_MAX
    {
        row.note = Phrase::default();
    }
    row
}

/// The row of a key that a node does not have. The node is behind if another node has a value.
pub fn no_copy(key: &str, is_elsewhere: bool) -> Row {
    row(
        &phrase!("{0}: no value", key),
        if is_elsewhere { "behind" } else { "" },
        0,
        CellState::Missing,
    )
}

/// The colours of a read quorum and a write quorum, given as epoch numbers (`period`), from which colours are
/// derived.
const READ_COLOUR: u64 = 4;
const WRITE_COLOUR: u64 = 2;

/// One round of an operation: its coordinator asks, and waits for a quorum.
#[derive(Clone, Copy)]
pub(crate) struct Round<'a> {
    pub coordinator: NodeId,
    /// The operation's number at its coordinator.
    pub number: u32,
    pub operation: &'a Operation,
    /// True if the round reads copies, false if it stores one.
    pub reads: bool,
    pub answered_by: NodeSet,
    pub needed: u32,
    pub is_open: bool,
    /// True if its coordinator has crashed since.
    pub is_forgotten: bool,
}

impl<'a> Round<'a> {
    /// An open round without answers.
    pub fn new(
        coordinator: NodeId,
        number: u32,
        operation: &'a Operation,
        reads: bool,
        needed: u32,
    ) -> Self {
        let answered_by = NodeSet::default();
        Round {
            coordinator,
            number,
            operation,
            reads,
            answered_by,
            needed,
            is_open: true,
            is_forgotten: false,
        }
    }

    /// The round after the answer that ended it.
    pub fn ended(mut self, last_answer: Option<NodeId>, is_forgotten: bool) -> Self {
        if let Some(id) = last_answer {
            self.answered_by.insert(id);
        }
        Round { is_open: false, is_forgotten, ..self }
    }

    pub fn tally(&self) -> Tally {
        let name = if self.reads { "replies" } else { "acks" };
        Tally { colour: self.colour(), ..Tally::new(name, self.needed, self.answered_by) }
    }

    fn colour(&self) -> u64 {
        if self.reads { READ_COLOUR } else { WRITE_COLOUR }
    }
}

/// The write round and the read round to show for the key of the latest round: its latest write round, and a
/// read round that is later or belongs to the same operation. `rounds` lists the open rounds first, then the
/// ended ones, latest first.
pub fn compared<'a>(rounds: &[Round<'a>]) -> [Option<Round<'a>>; 2] {
    let (mut write, mut read) = (None::<Round<'a>>, None);
    for round in rounds.iter().filter(|round| round.operation.key() == rounds[0].operation.key()) {
        let is_with = |write: Round<'_>| {
            round.is_open || (write.coordinator, write.number) == (round.coordinator, round.number)
        };
        if !round.reads {
            write = write.or(Some(*round));
        } else if write.is_none_or(is_with) {
            read = read.or(Some(*round));
        }
    }
    [write, read]
}

/// The tile of a replica with these rows, and with the round that it coordinates.
pub fn replica(id: NodeId, role: impl Say, table: Part, rounds: &[Round<'_>]) -> Tile {
    let shown = compared(rounds);
    let is_shown = |round: &&Round<'_>| {
        let is_same = |other: &Round<'_>| (other.coordinator, other.number) == (id, round.number);
        round.coordinator == id
            && !round.is_forgotten
            && (round.is_open || shown.iter().flatten().any(is_same))
    };
    let Some(round) = rounds.iter().find(is_shown) else {
        return parts::tile(id, 0, role, vec![table, parts::no_tally()]);
    };
    let status = match (round.is_open, round.operation.is_read()) {
        (true, true) => "coordinates the read",
        (true, false) => "coordinates the write",
        (false, true) => "coordinated the read",
        (false, false) => "coordinated the write",
    };
    parts::tile(id, 0, status, vec![table, round.tally().into()])
}

/// The write quorum and the read quorum among `replicas` nodes, each once it has a member.
pub fn quorums(rounds: &[Round<'_>], replicas: u32) -> [Option<Group>; 2] {
    compared(rounds).map(|round| {
        let round = round.filter(|round| !round.answered_by.is_empty())?;
        let (name, letter) = if round.reads { ("read quorum", 'R') } else { ("write quorum", 'W') };
        let note = phrase!("{0} = {1} of N = {2}", letter, round.needed, replicas);
        let mut group = parts::quorum(name, round.answered_by, round.needed, &note);
        if !round.is_open && group.is_open {
            (group.is_bad, group.note) = (true, "less than a quorum".into());
        } else if group.is_open {
            group.note = phrase!("needs {0} more", round.needed - round.answered_by.len());
        }
        Some(Group { colour: round.colour(), ..group })
    })
}

/// A summary line: the progress of the first of `rounds`, or else the nodes in which the read and write
/// quorums intersect.
pub fn summary(rounds: &[Round<'_>]) -> Phrase {
    let [write, read] = compared(rounds);
    match (rounds.first(), write.zip(read)) {
        (None, _) => "No operation is under way.".into(),
        (Some(round), _) if round.is_open => phrase!(
            "{0} has {1} of the {2|answer|answers} that it needs.",
            round.coordinator,
            round.answered_by.len(),
            round.needed
        ),
        (_, Some((write, read))) => match write.answered_by.intersection(read.answered_by) {
            both if both.is_empty() => "The read quorum misses the write quorum.".into(),
            both => phrase!("The read quorum meets the write quorum in {0}.", both),
        },
        (Some(round), None) => {
            phrase!(
                "In the last operation, {0} had answers from {1}.",
                round.coordinator,
                round.answered_by
            )
        }
    }
}
