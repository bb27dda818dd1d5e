//! The figure of Paxos Commit: a row for each node, a column for each participant's vote, which is one
//! instance of Paxos, and at the end of each row what the node knows of the transaction.

use super::message::{PHASE_2A, PHASE_2B};
use super::state::acceptor_count;
use super::{Ballot, PaxosCommit};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Entry, Group, Headings, Label, Log, Mark, MarkState, NodePicture, Part,
    Picture, Row, Tile,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::bank::figure as bank;
use crate::protocols::bank::{COORDINATOR, Shard, State, Tx, Vote, participants_of_a_transfer};
use crate::protocols::parts::{self, row};
use stdx::{Phrase, Say, phrase};

type Seen<'a> = Observation<'a, PaxosCommit>;

/// The Paxos instance of one participant's vote.
struct Instance {
    tx: Tx,
    participant: NodeId,
    /// The vote that a majority has held in one ballot. No single acceptor knows it.
    chosen: Option<Vote>,
    /// True if another vote was chosen before.
    is_overturned: bool,
    /// The acceptors that hold the chosen vote now.
    holders: NodeSet,
}

pub fn node_picture(local: &LocalState<'_, PaxosCommit>) -> NodePicture {
    let reads = local.node.map(|node| &node.reads);
    let mut picture = bank::node_picture(local.owner.node, &local.disk.shard, reads);
    let Some(node) = local.node else { return picture };
    match node.leading.keys().next() {
        Some(_) if node.coordinates => picture.activity = "counts votes".into(),
        Some(tx) => picture.activity = phrase!("wants to end {0}", tx),
        None => {}
    }
    picture
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let mut figure = Picture::new(Arrangement::Rows);
    let shards: Vec<&Shard> = seen.ids().map(|id| &seen.disk(id).shard).collect();
    let acceptors = NodeSet::all(acceptor_count(seen.settings()) as u16);
    let tx = bank::focus(&shards, &|id| seen.node(id).is_some());
    let instances = tx.map_or_else(Vec::new, |tx| instances(seen, &shards, acceptors, tx));
    let columns = match instances.len() {
        0 => participants_of_a_transfer(seen.node_count(), seen.settings()).into(),
        count => count as u64,
    };
    let successor = tx.and_then(|tx| successor(seen, tx));
    for id in seen.ids() {
        let entry = |index| match instances.get(index as usize - 1) {
            Some(instance) => accepted(seen, id, instance, index),
            None => no_vote(index),
        };
        let cells = (1..=columns).filter(|_| acceptors.contains(id)).map(entry).collect();
        let parts = vec![Log::new("vote", cells).into(), outcome(seen, id, tx)];
        let has_vote = instances.is_empty() || instances.iter().any(|it| it.participant == id);
        let other_role = if acceptors.contains(id) { "acceptor" } else { "takes no part" };
        let other_role = (!has_vote).then_some(other_role);
        figure.tiles.push(Tile { parts, ..head(seen, id, tx, successor, other_role) });
    }
    let heading = |it: &Instance| {
        let id = it.participant;
        let chosen = (!it.holders.is_empty()).then(|| phrase!("{0}’s: chosen", id));
        Label::new(chosen.into_iter().chain([phrase!("{0}’s vote", id), id.said()]).collect())
    };
    let columns = instances.iter().map(heading).collect();
    let name = "Paxos instance:".to_owned();
    let chosen = instances.iter().map(|it| !it.holders.is_empty()).collect();
    figure
        .parts
        .push(Headings { name: name.into(), columns, chosen, ..Headings::default() }.into());
    figure.parts.extend(majorities(&instances, acceptors));
    let is_committed =
        tx.is_some_and(|tx| shards.iter().any(|it| it.state(tx) == Some(State::Committed)));
    figure.parts.extend(verdict(&instances, acceptors, is_committed));
    for (id, node) in seen.ids().filter_map(|id| Some((id, seen.node(id)?))) {
        figure.traces.extend(bank::blocked(seen.history(), id, &node.reads));
    }
    // Once the outcome is known, votes still in flight to other acceptors no longer matter.
    if bank::shown(shards[0]).is_some_and(|(_, record)| record.state.is_decided()) {
        figure.kind(PHASE_2A).is_background = true;
        figure.kind(PHASE_2B).is_background = true;
    }
    figure.add_bystanders(seen.quiet_clients(|record| !record.operation.is_read()));
    figure.summary = bank::summary(&shards);
    figure
}

fn instances(seen: &Seen<'_>, shards: &[&Shard], acceptors: NodeSet, tx: Tx) -> Vec<Instance> {
    let records = shards.iter().filter_map(|shard| shard.records.get(&tx));
    let participants = records.fold(NodeSet::default(), |all, it| all.union(it.participants));
    let instance = |participant| {
        let mut choices = seen.backwards().filter_map(|step| {
            let all = || acceptors.iter().filter_map(|id| held(&step, id, tx, participant));
            let copies = |one| all().filter(|other| *other == one).count() as u32;
            all().find(|one| is_majority(copies(*one), acceptors))
        });
        let chosen = choices.next().map(|(_, vote)| vote);
        let is_overturned =
            choices.any(|(_, vote)| Some(vote.is_ok()) != chosen.map(|it| it.is_ok()));
        let holds =
            |id: &NodeId| held(seen, *id, tx, participant).is_some_and(|it| Some(it.1) == chosen);
        let holders = acceptors.iter().filter(holds).collect();
        Instance { tx, participant, chosen, is_overturned, holders }
    };
    participants.iter().map(instance).collect()
}

fn is_majority(count: u32, acceptors: NodeSet) -> bool {
    count > acceptors.len() / 2
}

fn held(seen: &Seen<'_>, id: NodeId, tx: Tx, participant: NodeId) -> Option<(Ballot, Vote)> {
    seen.disk(id).acceptors.get(&tx)?.accepted.get(&participant).copied()
}

/// The groups of acceptors to outline: one majority that holds all chosen votes, or else the holders of each
/// vote.
fn majorities(instances: &[Instance], acceptors: NodeSet) -> Vec<Part> {
    let common = instances.iter().fold(acceptors, |all, it| all.intersection(it.holders));
    if !instances.is_empty() && is_majority(common.len(), acceptors) {
        let group = Group::new("a majority", common);
        return vec![Group { note: "of acceptors has every vote".into(), ..group }.into()];
    }
    let held = (1..).zip(instances).filter(|(_, it)| !it.holders.is_empty());
    held.map(|(index, it)| Group { index: Some(index), ..Group::new("", it.holders) }.into())
        .collect()
}

/// The marker after the columns of votes that says what follows from them, such as commit or abort.
fn verdict(instances: &[Instance], acceptors: NodeSet, is_committed: bool) -> Option<Part> {
    let any = |is: &dyn Fn(&Instance) -> bool| instances.iter().any(is);
    let (name, state) = if any(&|it| it.is_overturned) {
        ("both yes and no were chosen", MarkState::Bad)
    } else if any(&|it| it.chosen.is_some() && !is_majority(it.holders.len(), acceptors)) {
        ("a chosen vote is forgotten", MarkState::Bad)
    } else if any(&|it| it.chosen.is_some_and(|vote| vote.is_err())) {
        ("a no is chosen: abort", MarkState::Bad)
    } else if any(&|it| it.chosen.is_none()) {
        ("each vote needs a majority", MarkState::Open)
    } else if !is_committed {
        ("all chosen; no decision yet", MarkState::Settled)
    } else {
        ("every yes is chosen: commit", MarkState::Settled)
    };
    let mark = Mark::new(
        name.into(),
        instances.len() as u64,
        Vec::new(),
        &["dashed: not known to be chosen"],
    );
    (!instances.is_empty()).then_some(Mark { state, ..mark }.into())
}

/// The participant that leads a transaction in the highest ballot, or has led it until it knew the outcome.
fn successor(seen: &Seen<'_>, tx: Tx) -> Option<NodeId> {
    let (id, after) = seen.latest(|past| {
        let ballot = |id| Some((past.node(id)?.leading.get(&tx)?.ballot, id));
        past.ids().skip(1).filter_map(ballot).max().map(|(_, id)| id)
    })?;
    let has_ended = |after: Seen<'_>| after.disk(id).shard.state(tx).is_some_and(State::is_decided);
    let has_proposed = || {
        seen.remembered(id, |past| past.node(id)?.leading.get(&tx).filter(|it| it.proposes))
            .is_some()
    };
    after.is_none_or(|after| has_ended(after) && has_proposed()).then_some(id)
}

/// A node's tile with only its role, before any parts are added.
fn head(
    seen: &Seen<'_>,
    id: NodeId,
    tx: Option<Tx>,
    successor: Option<NodeId>,
    other_role: Option<&str>,
) -> Tile {
    let (node, own) = (seen.node(id), node_picture(&seen.local(id)));
    let ballot = || Some(node?.leading.get(&tx?)?.ballot).filter(|it| *it != Ballot::ZERO);
    let promised = |acceptor| Some(seen.disk(acceptor).acceptors.get(&tx?)?.promised);
    let follows_another = |acceptor| promised(acceptor).is_some_and(|it| it.leader() != id);
    // A running coordinator learns of a successor only from that node's ballot.
    let is_replaced = follows_another(id)
        || (node.is_none() && (successor.is_some() || seen.ids().any(follows_another)));
    let leads = if id == COORDINATOR { !is_replaced } else { successor == Some(id) };
    let role = match (id == COORDINATOR, leads) {
        (true, true) => Some("leader"),
        (true, false) => Some("old leader"),
        (false, true) => Some("new leader"),
        _ => other_role,
    };
    let role = role.map_or_else(|| own.status.said(), Phrase::from);
    let status = ballot().map_or_else(|| role.clone(), |it| phrase!("leads ballot {0}", it));
    let is_hub = successor.unwrap_or(COORDINATOR) == id;
    let mut tile = parts::tile(id, 0, &status, Vec::new());
    // A crashed node's status line says "crashed", so the role is shown in the tile's chip instead.
    if id == COORDINATOR && node.is_none() {
        tile.set_chip(role, 0);
    }
    Tile { leads: Some(leads || ballot().is_some()), is_hub, ..tile }
}

/// A table with the transaction's state at a node, annotated with the transaction's name and the last of the
/// node's accounts.
fn outcome(seen: &Seen<'_>, id: NodeId, tx: Option<Tx>) -> Part {
    let shard = &seen.disk(id).shard;
    let account = bank::account_rows(shard).pop().and_then(|it| match it.state {
        CellState::Locked => Some(phrase!("{0}, locked", it.text)),
        CellState::Missing if tx.is_some() => None,
        _ => Some(it.text),
    });
    let about: Vec<Phrase> = tx.map(|tx| tx.said()).into_iter().chain(account).collect();
    let state = tx.map_or("idle", |tx| shard.state(tx).map_or("–", State::word));
    let outcome = tx.and_then(|tx| bank::outcome(shard.state(tx)?));
    parts::table(
        1,
        vec![Row { outcome, ..row(state, Phrase::join(about, " · "), 0, CellState::Settled) }],
    )
}

fn no_vote(index: u64) -> Entry {
    Entry::new(index, "nothing".into(), 0, CellState::Missing)
}

/// What an acceptor holds in one instance, and a promise that it has given since.
fn accepted(seen: &Seen<'_>, id: NodeId, instance: &Instance, index: u64) -> Entry {
    let own = held(seen, id, instance.tx, instance.participant);
    let mut notes: Vec<Phrase> =
        own.iter().map(|(ballot, _)| phrase!("ballot {0}", ballot)).collect();
    let promised = seen.disk(id).acceptors.get(&instance.tx).map(|it| it.promised);
    let promised = promised.filter(|it| *it > own.map_or(Ballot::ZERO, |(ballot, _)| ballot));
    notes.extend(promised.map(|it| phrase!("promised {0}", it)));
    let cell = own.map_or_else(
        || no_vote(index),
        |(_, vote)| {
            let state = match instance.chosen {
                Some(chosen) if chosen != vote => CellState::Conflict,
                Some(_) if knows_choice(seen, id, instance, vote) => CellState::Settled,
                _ => CellState::Open,
            };
            // Only a yes has the transaction's colour, so that the two votes differ at a glance.
            let (text, period) =
                if vote.is_ok() { ("yes", instance.tx.0.into()) } else { ("no", 0) };
            Entry::new(index, text.into(), period, state)
        },
    );
    Entry { note: Phrase::join(notes, " · "), ..cell }
}

/// True if a node knows that a vote is chosen: from the outcome, or as a leader that has counted a majority.
fn knows_choice(seen: &Seen<'_>, id: NodeId, instance: &Instance, vote: Vote) -> bool {
    let outcome = if vote.is_ok() { State::Committed } else { State::Aborted };
    let count = seen.remembered(id, |past| {
        past.node(id)?.leading.get(&instance.tx)?.accepted.get(&instance.participant)
    });
    // A participant that votes no aborts at once, without waiting for a choice.
    let has_refused = held(seen, id, instance.tx, id).is_some_and(|(_, own)| own.is_err());
    (seen.disk(id).shard.state(instance.tx) == Some(outcome) && !has_refused)
        || count.is_some_and(|((counted, nodes), _)| {
            *counted == vote && nodes.len() > acceptor_count(seen.settings()) / 2
        })
}
