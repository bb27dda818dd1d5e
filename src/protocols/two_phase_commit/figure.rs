//! The figure of two-phase commit: the coordinator with its votes and its log, and the participants with
//! their locks.

use super::state::Voting;
use super::{Message, TwoPhaseCommit};
use crate::model::ids::NodeId;
use crate::model::operation::Outcome;
use crate::model::picture::StepState::{Current, Done, Failed, Lost, Pending, Stuck};
use crate::model::picture::{Chip, NodePicture, Part, Picture, StepState, Tally, Tile};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::bank::{
    COORDINATOR, Record, Shard, State, Tx, accounts_of, figure as bank, shard_of,
};
use crate::protocols::parts;
use crate::protocols::role_names::role_names;
use stdx::{Say, phrase};

type Seen<'a> = Observation<'a, TwoPhaseCommit>;

pub fn node_picture(local: &LocalState<'_, TwoPhaseCommit>) -> NodePicture {
    let reads = local.node.map(|node| &node.reads);
    let mut picture = bank::node_picture(local.owner.node, &local.disk.shard, reads);
    let Some(node) = local.node else { return picture };
    if let Some(voting) = node.voting.values().next() {
        (picture.activity, picture.tally) = ("asks for votes".into(), yes_votes(voting));
    } else if let Some(tx) = node.in_doubt.keys().next() {
        picture.activity = phrase!("in doubt on {0}", tx);
    } else if node.disk.commits.contains_key(&Tx(node.disk.register.last)) {
        picture.activity = "committed".into();
    }
    picture
}

fn yes_votes(voting: &Voting) -> Tally {
    Tally::new("yes votes", voting.participants.len(), voting.yes)
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let mut figure = parts::tiers(&["Coordinator", "Participants"], &[]);
    figure.names = role_names(&["coordinator"], seen.history(), &[]);
    figure.tiles.push(coordinator(seen));
    let shards: Vec<&Shard> = seen.ids().map(|id| &seen.disk(id).shard).collect();
    let focus = coordinated(seen);
    figure.tiles.extend(seen.ids().skip(1).map(|id| participant(seen, id, focus, &shards)));
    for (id, node) in seen.ids().filter_map(|id| Some((id, seen.node(id)?))) {
        figure.traces.extend(bank::blocked(seen.history(), id, &node.reads));
    }
    figure.summary = bank::summary(&shards);
    figure
}

/// The transaction that all nodes' cards show, if they show the same one.
pub fn common_transaction(seen: &Seen<'_>) -> Option<Tx> {
    let shown = |id| Some(bank::shown(&seen.disk(id).shard)?.0);
    coordinated(seen).filter(|tx| seen.ids().skip(1).all(|id| shown(id) == Some(*tx)))
}

/// The transaction that the coordinator's card shows.
fn coordinated(seen: &Seen<'_>) -> Option<Tx> {
    let first_voting = |step: &Seen<'_>| step.node(COORDINATOR)?.voting.keys().next().copied();
    let logged = seen.disk(COORDINATOR).commits.keys().next_back().copied();
    first_voting(seen).or_else(|| logged.max(seen.latest(first_voting).map(|(tx, _)| tx)))
}

fn coordinator(seen: &Seen<'_>) -> Tile {
    let (commits, tx) = (&seen.disk(COORDINATOR).commits, coordinated(seen));
    let mut steps = [("prepare", Pending), ("decision", Pending), ("acks", Pending)];
    let mut votes = parts::no_tally();
    let found = seen.latest(|past| past.node(COORDINATOR)?.voting.get(&tx?));
    let purpose = found.as_ref().map(|(voting, _)| bank::in_words(&voting.request.operation));
    let voting_end = found.as_ref().and_then(|(_, after)| after.as_ref());
    let has_crashed = voting_end.is_some_and(|end| seen.has_crashed_since(COORDINATOR, end));
    if let Some((voting, after)) = found {
        let mut yes = yes_votes(voting);
        match after {
            None => steps[0].1 = Current,
            Some(after) if after.node(COORDINATOR).is_none() => steps[0].1 = Lost,
            Some(after) => {
                if let Some((from, Message::Vote { vote: Ok(()), .. })) =
                    after.received(COORDINATOR)
                {
                    yes.add(from);
                }
                let answer = after.disk(COORDINATOR).register.answered.earlier(&voting.request);
                let commit = answer == Some(&Outcome::Done);
                steps[0].1 = Done;
                steps[1] = if commit { ("commit", Done) } else { ("abort", Failed) };
            }
        }
        votes = yes.into();
    }
    let otherwise = if tx.is_some() { "waits for acks" } else { "idle" };
    let mut status = purpose.clone().unwrap_or_else(|| otherwise.into());
    // Find out why the commit record is gone: with rules off, a crash or the decision itself can erase it.
    let logged = seen.latest(|past| past.disk(COORDINATOR).commits.get(&tx?));
    let erasure =
        logged.and_then(|(_, after)| after).filter(|it| !seen.has_crashed_since(COORDINATOR, it));
    let last = erasure.and_then(|step| step.received(COORDINATOR));
    let is_acknowledged = matches!(last, Some((_, Message::Acknowledge { .. })));
    if tx.is_some_and(|tx| commits.contains_key(&tx)) {
        let (logged, acks) =
            if seen.node(COORDINATOR).is_some() { (Done, Current) } else { (Current, Pending) };
        steps = [("prepare", Done), ("commit logged", logged), ("acks", acks)];
    } else {
        // Only a commit record survives a crash, so without one the votes are no longer known.
        if has_crashed {
            votes = parts::no_tally();
        }
        if is_acknowledged {
            steps = [("prepare", Done), ("commit", Done), ("acks", Done)];
            status = "log erased after all acks".into();
        } else if let Some(tx) = tx.filter(|_| has_crashed) {
            steps =
                steps.map(|(name, state)| (name, if state == Pending { Pending } else { Lost }));
            status = phrase!("has no record of {0}", tx);
        }
    }
    let parts = vec![votes, parts::track(&steps)];
    let mut tile = bank::tile(COORDINATOR, tx, &status, parts);
    // A crashed node's status is not displayed, so show this text in the card's chip instead.
    if let (Some(tx), Some(purpose), None) = (tx, purpose, seen.node(COORDINATOR)) {
        let text = if commits.contains_key(&tx) {
            phrase!("{0}: {1}", tx, purpose)
        } else {
            phrase!("has no record of {0}", tx)
        };
        let texts = vec![text, tx.said()];
        tile.chip = Chip::Text { texts, colour: tile.colour };
    }
    tile
}

fn participant(seen: &Seen<'_>, id: NodeId, focus: Option<Tx>, shards: &[&Shard]) -> Tile {
    let (disk, node, own) = (seen.disk(id), seen.node(id), node_picture(&seen.local(id)));
    let before = seen.before().map(|past| &past.disk(id).shard);
    let (tx, record) = bank::shown_during(focus, &disk.shard, before, shards).unzip();
    let other = bank::other_transaction(tx, focus);
    let is_overdue = tx.is_some_and(|tx| has_shown_doubt(seen, id, tx));
    let status = match tx.and_then(|tx| disk.by_hand.0.get(&tx)) {
        Some(_) => "ended by an operator".into(),
        None => other.clone().unwrap_or_else(|| own.status.said()),
    };
    let track = track(record, id, seen.node_count(), is_overdue, tx.filter(|_| other.is_some()));
    let mut tile =
        bank::tile(id, tx, status, vec![track, bank::accounts(&disk.shard, seen.keys())]);
    // A crashed node's status is not displayed, so show this text in the card's chip instead.
    if let (Some(tx), Some(other), None) = (tx, other, node) {
        tile.chip = Chip::Text { texts: vec![other, tx.said()], colour: tile.colour };
    }
    tile
}

/// True if an undecided participant has asked for the decision, or was asked for it and did not know it.
fn has_shown_doubt(seen: &Seen<'_>, id: NodeId, tx: Tx) -> bool {
    let is_prepared = |past: &Seen<'_>| past.disk(id).shard.state(tx) == Some(State::Prepared);
    seen.backwards().take_while(is_prepared).any(|past| {
        past.node(id).is_some_and(|node| node.in_doubt.contains_key(&tx))
            || matches!(past.received(id), Some((_, Message::Inquiry { tx: asked })) if *asked == tx)
    })
}

/// The label and state of one step of a progress track.
type NamedState = (&'static str, StepState);

/// The progress step for a participant's vote. A shard without an account in the transaction has no reason to
/// vote no.
fn vote(record: Option<&Record>, id: NodeId, nodes: u16) -> NamedState {
    let Some(record) = record else { return ("vote", Pending) };
    let Some(request) = &record.request else { return ("no vote", Pending) };
    let is_involved = accounts_of(&request.operation).iter().any(|it| shard_of(it, nodes) == id);
    if record.writes.is_empty() && is_involved { ("voted no", Failed) } else { ("voted yes", Done) }
}

/// The last step of a participant's progress track, which shows the outcome.
fn outcome(record: Option<&Record>) -> NamedState {
    match record.map(|record| record.state).filter(|state| state.is_decided()) {
        Some(state) => (state.word(), if state == State::Aborted { Failed } else { Done }),
        None => ("outcome", Pending),
    }
}

/// A participant's track. It prepares before it votes yes, and then waits for the outcome.
/// `other` is its transaction, if the coordinator shows a different one.
fn track(
    record: Option<&Record>,
    id: NodeId,
    nodes: u16,
    is_overdue: bool,
    other: Option<Tx>,
) -> Part {
    let (vote, outcome) = (vote(record, id, nodes), outcome(record));
    let named = other.filter(|_| vote.1 == Done).map(|tx| phrase!("yes to {0}", tx));
    let vote = (named.unwrap_or_else(|| vote.0.into()), vote.1);
    let (prepared, outcome) = (("prepared".into(), vote.1), (outcome.0.into(), outcome.1));
    match (vote.1, outcome.1) {
        (Done, Pending) if is_overdue => {
            parts::track(&[prepared, vote, ("in doubt".into(), Stuck)])
        }
        (Done, Pending) => parts::track(&[prepared, vote, ("in doubt".into(), Current)]),
        (Failed, _) | (Pending, Failed) => parts::track(&[vote, outcome]),
        _ => parts::track(&[prepared, vote, outcome]),
    }
}
