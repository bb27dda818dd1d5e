//! What the figures of the commit protocols share: a participant's tile, and the state of a transaction.

use super::{Record, Shard, State, Tx};
use crate::model::history::History;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::{Operation, Text};
use crate::model::picture::{
    CellState, NodePicture, Outcome, Part, Row, StoredValue, Tile, Trace, TraceKind,
};
use crate::model::view::LOG_CELLS_MAX;
use crate::protocols::arrows;
use crate::protocols::parts::{self, row};
use stdx::{Phrase, Say, phrase};

/// The tier (row of tiles) in which the figure shows the coordinator n1.
const COORDINATOR_TIER: u16 = 0;
/// The tier (row of tiles) in which the figure shows the shards.
const PARTICIPANTS_TIER: u16 = 1;

/// The transaction that a tile shows: the oldest one that is undecided here, or else the last.
pub fn shown(shard: &Shard) -> Option<(Tx, &Record)> {
    let last = || shard.records.last_key_value().map(|(tx, record)| (*tx, record));
    shard.undecided().next().or_else(last)
}

/// The record that a participant's tile shows while the figure is about the transaction `focus`. The outcome
/// of an earlier transaction would be mistaken for that of `focus`, so it is shown only in the step that
/// decides it, or if another shard contradicts it.
pub fn shown_during<'a>(
    focus: Option<Tx>,
    shard: &'a Shard,
    step_before: Option<&Shard>,
    shards: &[&Shard],
) -> Option<(Tx, &'a Record)> {
    shown(shard).filter(|(tx, record)| {
        let is_new = step_before.is_some_and(|it| it.state(*tx) != Some(record.state));
        let mut states = shards.iter().filter_map(|it| it.state(*tx));
        let is_disputed = states.any(|it| it.is_decided() && it != record.state);
        Some(*tx) >= focus || !record.state.is_decided() || is_new || is_disputed
    })
}

/// The status of a tile that shows another transaction than `focus`.
pub fn other_transaction(shown: Option<Tx>, focus: Option<Tx>) -> Option<Phrase> {
    let (tx, focus) = shown.zip(focus).filter(|(tx, focus)| tx != focus)?;
    Some(phrase!("on {0}, not {1}", tx, focus))
}

/// The transaction that a figure is about. A crashed participant must not keep the figure at an old one.
pub fn focus(shards: &[&Shard], is_running: &dyn Fn(NodeId) -> bool) -> Option<Tx> {
    let counted = (0..)
        .map(NodeId)
        .zip(shards)
        .filter(|(id, _)| *id == super::COORDINATOR || is_running(*id));
    present(&counted.map(|(_, shard)| *shard).collect::<Vec<_>>()).or_else(|| present(shards))
}

/// A node's tile, labelled with the transaction that it shows.
pub fn tile(id: NodeId, tx: Option<Tx>, status: impl Say, parts: Vec<Part>) -> Tile {
    let tier = if id == super::COORDINATOR { COORDINATOR_TIER } else { PARTICIPANTS_TIER };
    let mut tile = parts::tile(id, tier, status, parts);
    if let Some(tx) = tx {
        tile.set_chip(tx.said(), tx.0.into());
    }
    tile
}

/// What a transaction does, as the client asked for it.
fn purpose(record: Option<&Record>) -> Phrase {
    let request = record.and_then(|record| record.request.as_ref());
    request.map_or_else(|| "idle".into(), |request| in_words(&request.operation))
}

/// An operation as text for a tile's status line.
pub fn in_words(operation: &Operation) -> Phrase {
    match operation {
        Operation::Transfer { payer, payee, amount } => {
            phrase!("transfer {0} from {1} to {2}", amount, payer, payee)
        }
        other => other.said(),
    }
}

/// The outcome of a transaction in this state, if it has ended.
pub fn outcome(state: State) -> Option<Outcome> {
    match state {
        State::Committed => Some(Outcome::Success),
        State::Aborted => Some(Outcome::Failure),
        _ => None,
    }
}

/// The picture of a node with a shard. A crashed node has no `reads`.
pub fn node_picture(id: NodeId, shard: &Shard, reads: Option<&super::Reads>) -> NodePicture {
    let (status, activity) = match id {
        super::COORDINATOR => (purpose(shown(shard).map(|it| it.1)), known_outcome(shard).into()),
        _ => (status(reads).into(), progress(shard)),
    };
    NodePicture::new(&status, reads.map(|_| activity).unwrap_or_default())
        .with_values(values(shard))
}

/// A shard's accounts, or without accounts the states of its last transactions.
fn values(shard: &Shard) -> Vec<StoredValue> {
    let mut values = Vec::new();
    for (index, name) in (1..).zip(shard.accounts.keys()) {
        values.push(account(shard, index, name));
    }
    if values.is_empty() {
        for (tx, record) in
            shard.records.iter().skip(shard.records.len().saturating_sub(LOG_CELLS_MAX))
        {
            let value = StoredValue::new(tx.0.into(), "", record.state.word(), tx.0.into());
            values.push(StoredValue { is_committed: record.state == State::Committed, ..value });
        }
    }
    values
}

/// A balance, in the colour of the transaction that has locked the account or else has written it last.
fn account(shard: &Shard, index: u64, name: &Text) -> StoredValue {
    let has_written = |record: &Record| {
        record.state == State::Committed && record.writes.iter().any(|it| it.account == *name)
    };
    let mut recent = shard.records.iter().rev().take(LOG_CELLS_MAX);
    let writer = recent.find(|(_, record)| has_written(record)).map(|(tx, _)| *tx);
    let (lock, balance) = (shard.lock_on(name), shard.accounts.get(name));
    let text = balance.map(u64::to_string).unwrap_or_default();
    StoredValue {
        note: lock.map(|tx| phrase!("locked by {0}", tx)).unwrap_or_default(),
        is_committed: lock.is_none() && writer.is_some(),
        is_absent: balance.is_none(),
        ..StoredValue::new(index, name, &text, lock.or(writer).map_or(0, |tx| tx.0.into()))
    }
}

/// The table of a shard's accounts. A scenario with many `keys` gets space for two rows.
pub fn accounts(shard: &Shard, keys: u64) -> Part {
    let rows = account_rows(shard);
    parts::table(if keys > 2 || rows.len() > 1 { 2 } else { 1 }, rows)
}

/// A shard's accounts, the locked ones last.
pub fn account_rows(shard: &Shard) -> Vec<Row> {
    let account = |name: &Text| match account(shard, 0, name) {
        value if value.is_absent => row(name, &value.note, value.colour, CellState::Locked),
        value if shard.lock_on(name).is_some() => value.row(CellState::Locked),
        // In the table, only locked accounts are coloured.
        value => Row { colour: 0, note: "free".into(), ..value.row(CellState::Settled) },
    };
    let free = shard.accounts.keys().filter(|name| shard.lock_on(name).is_none());
    let locks = shard.undecided().filter(|(_, record)| !record.early);
    let locked = locks.flat_map(|(_, record)| &record.writes).map(|write| &write.account);
    let mut rows: Vec<Row> = free.chain(locked).map(account).collect();
    if rows.is_empty() {
        rows.push(row("no account", "", 0, CellState::Missing));
    }
    rows
}

/// A participant's status: who waits for its locks.
fn status(reads: Option<&super::Reads>) -> &'static str {
    match reads.map_or(0, |reads| reads.waiting.len()) {
        0 => "participant",
        1 => "a read is blocked",
        _ => "reads are blocked",
    }
}

/// The arrows of the clients whose reads wait for a lock at a node.
pub fn blocked(history: &History, id: NodeId, reads: &super::Reads) -> Vec<Trace> {
    let arrow = |request| arrows::held(history, request, id, "blocked", TraceKind::Blocked);
    reads.waiting.iter().filter_map(arrow).collect()
}

/// The oldest transaction that is undecided at some node, or else the last. `shards` has one for each node.
fn present(shards: &[&Shard]) -> Option<Tx> {
    let all = || shards.iter().filter_map(|shard| shown(shard));
    let open = all().filter(|(_, record)| !record.state.is_decided()).map(|(tx, _)| tx).min();
    open.or_else(|| all().map(|(tx, _)| tx).max())
}

/// A summary of the participants' states in the transaction that the figure is about.
pub fn summary(shards: &[&Shard]) -> Phrase {
    let Some(tx) = present(shards) else { return "No participant has voted yet.".into() };
    let (mut committed, mut aborted, mut open) = <(NodeSet, NodeSet, NodeSet)>::default();
    for (id, shard) in (0..).map(NodeId).zip(shards).skip(1) {
        match shard.state(tx) {
            None => {}
            Some(State::Committed) => committed.insert(id),
            Some(State::Aborted) => aborted.insert(id),
            Some(_) => open.insert(id),
        }
    }
    match (committed.is_empty(), aborted.is_empty(), open.is_empty()) {
        (false, false, _) => {
            phrase!("{0} is committed at {1}, but aborted at {2}.", tx, committed, aborted)
        }
        (_, _, false) => phrase!("{0} waits for its outcome at {1}.", tx, open),
        (false, ..) => phrase!("{0} is committed at {1}.", tx, committed),
        (_, false, _) => phrase!("{0} is aborted at {1}.", tx, aborted),
        _ => phrase!("No participant has a record of {0}.", tx),
    }
}

/// A participant's first open transaction, and the state of that transaction.
fn progress(shard: &Shard) -> Phrase {
    match shard.undecided().next() {
        Some((tx, record)) if record.state == State::Prepared => phrase!("voted yes on {0}", tx),
        Some((tx, record)) => Phrase::field(&tx, &record.state.word()),
        None => "keeps accounts".into(),
    }
}

/// The outcome that a coordinator knows, which another node may have decided.
fn known_outcome(shard: &Shard) -> &'static str {
    let state = shown(shard).map(|(_, record)| record.state);
    state.filter(|state| state.is_decided()).map_or("coordinates", State::word)
}
