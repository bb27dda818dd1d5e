//! The figure of Paxos Commit: the leader, the participants, and the acceptors with one instance of Paxos for
//! each participant's vote.

use super::message::{PHASE_2A, PHASE_2B};
use super::state::acceptor_count;
use super::{Ballot, Message, PaxosCommit};
use crate::model::figure::{Cell, CellState, Figure, Tile};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::observation::Observation;
use crate::protocols::bank::figure as bank;
use crate::protocols::bank::{COORDINATOR, Record, Shard, State, Tx, participants_of_a_transfer};
use crate::protocols::parts::{self, row};
use stdx::worded;

type Seen<'a> = Observation<'a, PaxosCommit>;

/// The leader stands between the two tiers that it talks to.
const PARTICIPANTS_TIER: u16 = 0;
const LEADER_TIER: u16 = 1;
const ACCEPTORS_TIER: u16 = 2;
/// The most instances that a tile has a line for.
const INSTANCES_MAX: u32 = 3;
/// The colour of the new leader's label, which the first transactions do not have.
const NEW_LEADER_COLOUR: u64 = 5;
/// A node without a tile as the leader sends and receives there as a participant.
const ROUTES: &[[u16; 2]] = &[
    [LEADER_TIER, PARTICIPANTS_TIER],
    [LEADER_TIER, ACCEPTORS_TIER],
    [ACCEPTORS_TIER, LEADER_TIER],
    [LEADER_TIER, ACCEPTORS_TIER],
    [ACCEPTORS_TIER, LEADER_TIER],
    [LEADER_TIER, PARTICIPANTS_TIER],
];

pub fn figure(seen: &Seen<'_>) -> Figure {
    let mut figure = parts::tiers(&["Participants", "Leader", "Acceptors"], ROUTES);
    let shards: Vec<&Shard> = seen.ids().map(|id| &seen.disk(id).shard).collect();
    let lines = participants_of_a_transfer(seen.node_count(), seen.settings()).min(INSTANCES_MAX);
    let acceptors = NodeSet::all(acceptor_count(seen.settings()) as u16);
    let majority = acceptors.len() / 2 + 1;
    let tx = bank::present(&shards);
    let successor = tx.and_then(|tx| successor(seen, tx));
    figure.tiles.push(leader(seen, COORDINATOR, bank::shown(shards[0]), lines as usize, majority));
    figure.tiles.extend(seen.ids().skip(1).map(|id| participant(seen, id, successor == Some(id))));
    let records = shards.iter().filter_map(|shard| shard.records.get(&tx?));
    let instances = records.fold(NodeSet::default(), |all, record| all.union(record.participants));
    let mut witnesses = NodeSet::default();
    for id in acceptors.iter() {
        let row = |instance| Some(accepted(seen, acceptors, id, (tx?, instance)));
        let mut rows: Vec<Cell> = instances.iter().filter_map(row).collect();
        if !rows.is_empty() && rows.iter().all(|row| row.state == CellState::Settled) {
            witnesses.insert(id);
        }
        rows.truncate(lines as usize);
        let promised = tx.and_then(|tx| seen.disk(id).acceptors.get(&tx)).map(|it| it.promised);
        let promised = promised.filter(|ballot| *ballot != Ballot::ZERO);
        let status =
            promised.map_or_else(|| "acceptor".to_owned(), |it| worded!("promised ballot {0}", it));
        let tile = bank::tile(id, tx, &status, vec![parts::table(lines.into(), rows)]);
        figure.tiles.push(Tile { tier: ACCEPTORS_TIER, leads: Some(false), ..tile });
    }
    if let Some((id, tx)) = successor.zip(tx) {
        let shown = shards[id.index()].records.get(&tx).map(|record| (tx, record));
        figure.tiles.push(Tile {
            chip: Some("new leader".to_owned()),
            colour: NEW_LEADER_COLOUR,
            leads: Some(true),
            ..leader(seen, id, shown, lines as usize, majority)
        });
    }
    if witnesses.len() >= majority {
        let name = "every vote is chosen";
        figure.parts.push(parts::quorum(name, ACCEPTORS_TIER.into(), witnesses, majority, ""));
    }
    for (id, node) in seen.ids().filter_map(|id| Some((id, seen.node(id)?))) {
        figure.arrows.extend(bank::blocked(seen.history(), id, &node.reads));
    }
    // Once the outcome is known, votes on their way to further acceptors change nothing.
    if bank::shown(shards[0]).is_some_and(|(_, record)| record.state.is_decided()) {
        figure.background = vec![PHASE_2A.into(), PHASE_2B.into()];
    }
    figure.summary = bank::summary(&shards);
    figure
}

/// The words for a node that leads a transaction in a ballot of its own.
fn leads(seen: &Seen<'_>, id: NodeId, tx: Option<Tx>) -> Option<String> {
    let ballot = seen.node(id)?.leading.get(&tx?)?.ballot;
    (id != COORDINATOR || ballot != Ballot::ZERO).then(|| worded!("leads ballot {0}", ballot))
}

/// The participant that leads a transaction in the highest ballot, or has led it until it knew the outcome.
fn successor(seen: &Seen<'_>, tx: Tx) -> Option<NodeId> {
    let (id, after) = seen.latest(|past| {
        let ballot = |id| Some((past.node(id)?.leading.get(&tx)?.ballot, id));
        past.ids().skip(1).filter_map(ballot).max().map(|(_, id)| id)
    })?;
    let has_ended = |after: Seen<'_>| after.disk(id).shard.state(tx).is_some_and(State::is_decided);
    after.is_none_or(has_ended).then_some(id)
}

/// A leader, with the acceptances that it has counted in each instance.
fn leader(
    seen: &Seen<'_>,
    id: NodeId,
    shown: Option<(Tx, &Record)>,
    lines: usize,
    majority: u32,
) -> Tile {
    let (tx, record) = shown.unzip();
    let mut tallies = Vec::new();
    let found = seen.latest(|past| past.node(id)?.leading.get(&tx?));
    if let Some((record, (leading, after))) = record.zip(found) {
        let last = match after.and_then(|after| after.received(id)) {
            Some((from, Message::Phase2b { instance, vote, .. })) => Some((from, *instance, *vote)),
            Some((_, Message::Phase2a { instance, vote, .. })) => Some((id, *instance, *vote)),
            _ => None,
        };
        for instance in record.participants.iter() {
            let (mut vote, by) = leading.accepted.get(&instance).copied().unzip();
            let mut by = by.unwrap_or_default();
            if let Some((from, _, last)) = last.filter(|(_, of, _)| *of == instance) {
                vote = Some(last);
                by.insert(from);
            }
            tallies.push(parts::tally(&vote_of(instance, vote.map(|it| it.is_ok())), majority, by));
        }
    }
    if seen.node(id).is_none() && tallies.iter().all(|tally| tally.cells.is_empty()) {
        tallies.clear();
    }
    tallies.resize(lines, parts::no_tally());
    let status = match record.filter(|record| record.state.is_decided()) {
        Some(record) => record.state.word().to_owned(),
        None => leads(seen, id, tx).unwrap_or_else(|| bank::purpose(record)),
    };
    Tile { tier: LEADER_TIER, ..bank::tile(id, tx, &status, tallies) }
}

/// One that leads says so here, unless it has a tile as the leader.
fn participant(seen: &Seen<'_>, id: NodeId, is_successor: bool) -> Tile {
    let shard = &seen.disk(id).shard;
    let (tx, record) = bank::shown(shard).unzip();
    let leads = leads(seen, id, tx).filter(|_| !is_successor);
    let status = leads.as_deref().unwrap_or(bank::status(seen.node(id).map(|node| &node.reads)));
    let parts = vec![bank::track(record, id, seen.node_count(), false)];
    Tile {
        tier: PARTICIPANTS_TIER,
        leads: Some(leads.is_some()),
        ..bank::tile(id, tx, status, parts)
    }
}

/// What an acceptor holds in one instance. It is drawn solid once a majority has held it in one ballot,
/// which the acceptor itself does not know.
fn accepted<'a>(
    seen: &Seen<'a>,
    acceptors: NodeSet,
    id: NodeId,
    (tx, instance): (Tx, NodeId),
) -> Cell {
    let held = |step: &Seen<'a>, id| step.disk(id).acceptors.get(&tx)?.accepted.get(&instance);
    let Some((_, vote)) = held(seen, id) else {
        return row(&vote_of(instance, None), "nothing", 0, CellState::Missing);
    };
    let is_chosen = seen.backwards().any(|step| {
        let all = || acceptors.iter().filter_map(|id| held(&step, id)).filter(|(_, it)| it == vote);
        all().any(|one| all().filter(|other| *other == one).count() as u32 > acceptors.len() / 2)
    });
    let state = if is_chosen { CellState::Settled } else { CellState::Open };
    row(&vote_of(instance, Some(vote.is_ok())), "accepted", tx.0.into(), state)
}

/// A participant's vote, as far as it is known.
fn vote_of(instance: NodeId, is_yes: Option<bool>) -> String {
    match is_yes {
        Some(true) => worded!("{0}: yes", instance),
        Some(false) => worded!("{0}: no", instance),
        None => format!("{instance}: ?"),
    }
}
