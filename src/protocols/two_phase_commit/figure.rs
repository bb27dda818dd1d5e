//! The figure of two-phase commit: the coordinator with its votes and its log, and the participants with
//! their locks.

use super::{Message, TwoPhaseCommit};
use crate::model::figure::CellState::{Bad, Missing, Now, Settled};
use crate::model::figure::{CellState, Figure, Part, Tile};
use crate::model::ids::NodeId;
use crate::model::operation::Outcome;
use crate::protocol::observation::Observation;
use crate::protocols::bank::{
    COORDINATOR, Record, Shard, State, accounts_of, figure as bank, shard_of,
};
use crate::protocols::parts;
use stdx::worded;

type Seen<'a> = Observation<'a, TwoPhaseCommit>;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let mut figure = parts::tiers(&["Coordinator", "Participants"], &[]);
    figure.tiles.push(coordinator(seen));
    figure.tiles.extend(seen.ids().skip(1).map(|id| participant(seen, id)));
    let shards: Vec<&Shard> = seen.ids().map(|id| &seen.disk(id).shard).collect();
    for (id, node) in seen.ids().filter_map(|id| Some((id, seen.node(id)?))) {
        figure.arrows.extend(bank::blocked(seen.history(), id, &node.reads));
    }
    figure.summary = bank::summary(&shards);
    figure
}

/// Leaves the name of the transaction out of traces, where all tiles show that one.
pub fn with_brief_traces(mut figure: Figure) -> Figure {
    let shown = figure.tiles[0].chip.clone();
    if let Some(tx) = shown.filter(|tx| figure.tiles.iter().all(|it| it.chip.as_ref() == Some(tx)))
    {
        for arrow in &mut figure.arrows {
            if let Some((_, what)) = arrow.text.split_once(' ').filter(|(of, _)| *of == tx) {
                arrow.text = what.to_owned();
            }
        }
    }
    figure
}

fn coordinator(seen: &Seen<'_>) -> Tile {
    let commits = &seen.disk(COORDINATOR).commits;
    let first_voting = |step: &Seen<'_>| step.node(COORDINATOR)?.voting.keys().next().copied();
    let tx = first_voting(seen)
        .or_else(|| commits.keys().next().copied())
        .or_else(|| Some(seen.latest(first_voting)?.0));
    let mut steps = [("prepare", Missing), ("decision", Missing), ("acks", Missing)];
    let mut votes = parts::no_tally();
    let found = seen.latest(|past| past.node(COORDINATOR)?.voting.get(&tx?));
    let purpose = found.as_ref().map(|(voting, _)| bank::in_words(&voting.request.operation));
    if let Some((tx, (voting, after))) = tx.zip(found) {
        let mut yes = voting.yes;
        match after {
            None => steps[0].1 = Now,
            Some(after) if after.node(COORDINATOR).is_none() => steps[0].1 = Bad,
            Some(after) => {
                if let Some((from, Message::Vote { vote: Ok(()), .. })) =
                    after.received(COORDINATOR)
                {
                    yes.insert(from);
                }
                let answer = after.disk(COORDINATOR).register.answered.earlier(&voting.request);
                let commit = answer == Some(&Outcome::Done);
                steps[0].1 = Settled;
                steps[1] = (if commit { "commit" } else { "abort" }, Settled);
                let is_done = |id| seen.disk(id).shard.state(tx) == Some(State::Committed);
                if commit && voting.participants.iter().all(is_done) {
                    steps[2].1 = Settled;
                }
            }
        }
        votes = parts::tally("yes votes", voting.participants.len(), yes);
    }
    let otherwise = if tx.is_some() { "waits for acks" } else { "idle" };
    let mut status = purpose.clone().unwrap_or_else(|| otherwise.to_owned());
    // Without their rules, a crash or the decision itself takes the record away.
    let logged = seen.latest(|past| past.disk(COORDINATOR).commits.get(&tx?));
    let last = logged.and_then(|(_, after)| after?.received(COORDINATOR));
    let is_acknowledged = matches!(last, Some((_, Message::Acknowledge { .. })));
    if tx.is_some_and(|tx| commits.contains_key(&tx)) {
        let (logged, acks) =
            if seen.node(COORDINATOR).is_some() { (Settled, Now) } else { (Now, Missing) };
        steps = [("prepare", Settled), ("commit logged", logged), ("acks", acks)];
    } else if is_acknowledged {
        "log erased after all acks".clone_into(&mut status);
    }
    let parts = vec![votes, parts::track(&steps)];
    let mut tile = bank::tile(COORDINATOR, tx, &status, parts);
    // A crash takes the place of the status.
    if let (Some(tx), Some(purpose), None) = (tx, purpose, seen.node(COORDINATOR)) {
        tile.long_chip = worded!("{0}: {1}", tx, purpose);
    }
    tile
}

fn participant(seen: &Seen<'_>, id: NodeId) -> Tile {
    let (disk, node) = (seen.disk(id), seen.node(id));
    let (tx, record) = bank::shown(&disk.shard).unzip();
    let is_in_doubt = node.zip(tx).is_some_and(|(node, tx)| node.in_doubt.contains_key(&tx));
    let status = match tx.and_then(|tx| disk.by_hand.0.get(&tx)) {
        Some(_) => "ended by an operator",
        None => bank::status(node.map(|node| &node.reads)),
    };
    let track = track(record, id, seen.node_count(), is_in_doubt);
    bank::tile(id, tx, status, vec![track, bank::accounts(&disk.shard, seen.keys())])
}

/// A step of a track.
type Step = (&'static str, CellState);

/// A participant's vote. A shard without an account in the transaction has no reason to say no.
fn vote(record: Option<&Record>, id: NodeId, nodes: u16) -> Step {
    let Some(record) = record else { return ("vote", Missing) };
    let Some(request) = &record.request else { return ("no vote", Missing) };
    let is_involved = accounts_of(&request.operation).iter().any(|it| shard_of(it, nodes) == id);
    (if record.writes.is_empty() && is_involved { "voted no" } else { "voted yes" }, Settled)
}

/// The last step of a track.
fn outcome(record: Option<&Record>) -> Step {
    match record.map(|record| record.state).filter(|state| state.is_decided()) {
        Some(state) => (state.word(), Settled),
        None => ("outcome", Missing),
    }
}

/// A participant's track where it is prepared between its vote and the outcome.
fn track(record: Option<&Record>, id: NodeId, nodes: u16, is_in_doubt: bool) -> Part {
    let (vote, outcome) = (vote(record, id, nodes), outcome(record));
    let between = match (vote.0, outcome.1) {
        ("voted yes", Settled) => ("prepared", Settled),
        ("voted yes", _) if is_in_doubt => ("in doubt", Bad),
        ("voted yes", _) => ("prepared", Now),
        _ => ("prepared", Missing),
    };
    parts::track(&[vote, between, outcome])
}
