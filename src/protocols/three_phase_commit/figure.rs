//! The figure of three-phase commit: every site's way through the three phases, and who counts whom.

use super::state::sites;
use super::{Message, Quorums, ThreePhaseCommit, rules};
use crate::model::figure::CellState::{Missing, Now, Settled};
use crate::model::figure::{Figure, Part, Tile};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::observation::Observation;
use crate::protocols::bank::{COORDINATOR, Record, Shard, State, Tx, figure as bank};
use crate::protocols::parts;

type Seen<'a> = Observation<'a, ThreePhaseCommit>;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let mut figure = parts::tiers(&["Coordinator", "Participants"], &[]);
    figure.tiles.extend(seen.ids().map(|id| site(seen, id)));
    let shards: Vec<&Shard> = seen.ids().map(|id| &seen.disk(id).shard).collect();
    for (id, node) in seen.ids().filter_map(|id| Some((id, seen.node(id)?))) {
        figure.arrows.extend(bank::blocked(seen.history(), id, &node.reads));
    }
    figure.summary = bank::summary(&shards);
    figure
}

fn site(seen: &Seen<'_>, id: NodeId) -> Tile {
    let (shard, node) = (&seen.disk(id).shard, seen.node(id));
    let shown = bank::shown(shard);
    let (tx, record) = shown.unzip();
    let state = record.map(|record| record.state);
    let mut first = match id {
        COORDINATOR => ("votes", if record.is_some() { Settled } else { Missing }),
        _ => bank::vote(record, id, seen.node_count()),
    };
    if matches!(state, Some(State::Begun | State::Prepared)) {
        first.1 = Now;
    }
    let track = parts::track(&[first, side(seen, id, tx), bank::outcome(record)]);
    let heard =
        shown.and_then(|(tx, record)| heard(seen, id, tx, record)).unwrap_or_else(parts::no_tally);
    if id == COORDINATOR {
        let votes =
            shown.and_then(|(tx, record)| votes(seen, tx, record)).unwrap_or_else(parts::no_tally);
        return bank::tile(id, tx, &bank::purpose(record), vec![votes, track, heard]);
    }
    let takes_over = node.is_some_and(|node| !node.heard.is_empty());
    let status = if takes_over { "takes over" } else { bank::status(node.map(|node| &node.reads)) };
    bank::tile(id, tx, status, vec![track, bank::accounts(shard, seen.keys()), heard])
}

/// The second phase. A decision overwrites the side that a site took, and may come without one.
fn side(seen: &Seen<'_>, id: NodeId, tx: Option<Tx>) -> bank::Step {
    let Some(tx) = tx else { return ("pre-commit", Missing) };
    let undecided = |past: &Seen<'_>| {
        Some(past.disk(id).shard.state(tx)).filter(|state| !state.is_some_and(State::is_decided))
    };
    let Some((state, after)) = seen.latest(undecided) else { return ("…", Settled) };
    let progress = if after.is_some() { Settled } else { Now };
    // A site that completes the quorum itself takes its side and decides in one step.
    let counted = after.filter(|after| {
        let counts =
            after.before().and_then(|it| it.node(id)).is_some_and(|it| it.heard.contains_key(&tx));
        let is_told = matches!(after.received(id), Some((_, Message::Decision { .. })));
        counts && !is_told && after.rules(id).contains(rules::QUORUM_TERMINATION)
    });
    match counted.map_or(state, |after| after.disk(id).shard.state(tx)) {
        Some(State::PreCommitted | State::Committed) => ("pre-commit", progress),
        Some(State::PreAborted | State::Aborted) => ("pre-abort", progress),
        _ => ("pre-commit", Missing),
    }
}

fn votes(seen: &Seen<'_>, tx: Tx, record: &Record) -> Option<Part> {
    let (mut yes, after) =
        seen.latest(|past| Some(past.node(COORDINATOR)?.voting.get(&tx)?.yes))?;
    if let Some((from, Message::Vote { vote: Ok(()), .. })) =
        after.and_then(|it| it.received(COORDINATOR))
    {
        yes.insert(from);
    }
    Some(parts::tally("yes votes", record.participants.len(), yes))
}

/// The sites that this one knows to be on its side; before it has one, those that have told their state.
fn heard(seen: &Seen<'_>, id: NodeId, tx: Tx, record: &Record) -> Option<Part> {
    let ((heard, own), after) = seen.latest(|past| {
        let node = past.node(id)?;
        Some((node.heard.get(&tx)?, node.disk.shard.state(tx)?))
    })?;
    if after.as_ref().is_some_and(|after| after.node(id).is_none()) && seen.node(id).is_some() {
        return None; // It has restarted, and counts anew.
    }
    let quorums = Quorums::of(sites(record.participants).len());
    let (name, needed) = match own {
        State::PreCommitted => ("commit quorum", quorums.commit),
        State::PreAborted => ("abort quorum", quorums.abort),
        _ => ("states", quorums.sites),
    };
    let counts = |state: State| state == own || matches!(own, State::Begun | State::Prepared);
    let mut nodes: NodeSet =
        heard.iter().filter(|(_, state)| counts(**state)).map(|(id, _)| *id).collect();
    nodes.insert(id);
    if let Some((from, Message::Acknowledge { state, .. })) =
        after.and_then(|after| after.received(id))
        && counts(*state)
    {
        nodes.insert(from);
    }
    Some(parts::tally(name, needed, nodes))
}
