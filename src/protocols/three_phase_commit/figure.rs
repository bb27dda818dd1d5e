//! The figure of three-phase commit: the three phases, every site's state, and which sites each has counted.

use super::state::sites;
use super::{Message, Quorums, ThreePhaseCommit};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::CellState::{Missing, Open, Settled};
use crate::model::picture::{NodePicture, Part, Picture, Row, StepState, Tally, Tile};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::bank::{COORDINATOR, Record, Shard, State, Tx, figure as bank};
use crate::protocols::parts;
use stdx::{Say, phrase};

type Seen<'a> = Observation<'a, ThreePhaseCommit>;

/// The colour of a site that has pre-committed or pre-aborted. The next two are those of the final outcomes.
const SIDE_COLOUR: u64 = 2;
const COMMIT_COLOUR: u64 = 3;
const ABORT_COLOUR: u64 = 5;

pub fn node_picture(local: &LocalState<'_, ThreePhaseCommit>) -> NodePicture {
    let reads = local.node.map(|node| &node.reads);
    let mut picture = bank::node_picture(local.owner.node, &local.disk.shard, reads);
    let Some(node) = local.node else { return picture };
    if let Some((tx, voting)) = node.voting.iter().next() {
        let votes = node.disk.shard.records.get(tx).map(|record| yes_votes(record, voting.yes));
        (picture.activity, picture.tally) = ("asks for votes".into(), votes.unwrap_or_default());
    } else if let Some(tx) = node.heard.keys().next() {
        picture.activity = phrase!("wants to end {0}", tx);
    }
    picture
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let mut figure = parts::tiers(&["Coordinator", "Participants"], &[]);
    let shards: Vec<&Shard> = seen.ids().map(|id| &seen.disk(id).shard).collect();
    let focus = bank::focus(&shards, &|id| seen.node(id).is_some());
    figure.tiles.extend(seen.ids().map(|id| site(seen, id, focus, &shards)));
    if figure.tiles.iter().any(|tile| tile.leads == Some(true)) {
        figure.tiles[0].leads = Some(false);
    }
    for (id, node) in seen.ids().filter_map(|id| Some((id, seen.node(id)?))) {
        figure.traces.extend(bank::blocked(seen.history(), id, &node.reads));
    }
    figure.parts.push(phases(seen, focus));
    figure.summary = bank::summary(&shards);
    figure
}

/// The progress track of the three phases, filled as far as the most advanced site has come.
fn phases(seen: &Seen<'_>, tx: Option<Tx>) -> Part {
    let state = |id| seen.disk(id).shard.state(tx?);
    let is_decided = |id| state(id).is_some_and(State::is_decided);
    // A decision overwrites the pre-commit or pre-abort state, so look for that in earlier states.
    let was_taken = |side| {
        let has = |past: Seen<'_>| {
            past.ids().any(|id| tx.and_then(|tx| past.disk(id).shard.state(tx)) == Some(side))
        };
        seen.backwards().any(has)
    };
    let has_ended = seen.ids().any(is_decided);
    let is_over = has_ended && seen.ids().all(|id| state(id).is_none() || is_decided(id));
    let sides = [("pre-commit", "spreads that all voted yes"), ("pre-abort", "prepares an abort")];
    let second = [State::PreCommitted, State::PreAborted].into_iter().position(was_taken);
    let reached = |has_begun, is_done| match (has_begun, is_done) {
        (false, _) => StepState::Pending,
        (true, false) => StepState::Current,
        (true, true) => StepState::Done,
    };
    let (name, note) = sides[second.unwrap_or(0)];
    let is_aborted = seen.ids().any(|id| state(id) == Some(State::Aborted));
    let note = if is_aborted && second.is_none() { "never sent" } else { note };
    let outcome =
        if is_over && is_aborted { StepState::Failed } else { reached(has_ended, is_over) };
    let is_pre_abort = second == Some(1);
    let middle = if is_pre_abort && has_ended {
        StepState::Failed
    } else {
        reached(second.is_some(), has_ended)
    };
    let vote = if is_aborted && second.is_none() {
        StepState::Failed
    } else {
        reached(tx.is_some(), has_ended || second.is_some())
    };
    // If a site collects states before any has pre-committed or pre-aborted, show a takeover instead of the
    // vote.
    let collects = |id| tx.zip(seen.node(id)).is_some_and(|(tx, it)| it.heard.contains_key(&tx));
    let is_takeover = is_pre_abort || (second.is_none() && !has_ended && seen.ids().any(collects));
    let first = match is_takeover {
        true => parts::step("takeover", "a site collects the states", vote),
        false => parts::step("vote", "as in 2PC", vote),
    };
    let result = match (seen.ids().any(|id| state(id) == Some(State::Committed)), is_aborted) {
        (true, false) => "commit",
        (false, true) => "abort",
        _ => "outcome",
    };
    let result_note = if has_ended { "a decision is final" } else { "another site can take over" };
    let mut steps =
        vec![first, parts::step(name, note, middle), parts::step(result, result_note, outcome)];
    // The track follows the oldest open transaction, while the coordinator's card may show a later one.
    let at_coordinator = bank::shown(&seen.disk(COORDINATOR).shard).map(|(tx, _)| tx);
    if let Some(tx) = tx.filter(|_| tx != at_coordinator) {
        steps.iter_mut().for_each(|step| step.note = tx.said());
    }
    parts::track_of(steps)
}

fn site(seen: &Seen<'_>, id: NodeId, focus: Option<Tx>, shards: &[&Shard]) -> Tile {
    let (shard, node) = (&seen.disk(id).shard, seen.node(id));
    let before = seen.before().map(|past| &past.disk(id).shard);
    let shown = bank::shown_during(focus, shard, before, shards);
    let (tx, record) = shown.unzip();
    let status =
        bank::other_transaction(tx, focus).unwrap_or_else(|| node_picture(&seen.local(id)).status);
    let state = record.map(|record| record.state);
    let own = parts::fields(vec![state_row(state)]);
    let heard = shown.and_then(|(tx, record)| heard(seen, id, tx, record));
    if id == COORDINATOR {
        let counted = heard.or_else(|| shown.and_then(|(tx, record)| votes(seen, tx, record)));
        let parts = vec![own, counted.unwrap_or_default().into()];
        return bank::tile(id, tx, &status, parts);
    }
    let has_counted = heard.is_some() && state.is_some_and(State::is_decided);
    let mut heard = heard.unwrap_or_default();
    if has_counted {
        heard.slots = heard.count; // It needs no more answers.
    }
    let takes_over = node.is_some_and(|node| !node.heard.is_empty());
    let status = match (takes_over, has_counted) {
        (true, _) => "takes over".into(),
        (false, true) => "took over".into(),
        (false, false) => status.said(),
    };
    let leads = (takes_over || has_counted) && !is_coordinating(seen);
    let parts = vec![own, bank::accounts(shard, seen.keys()), heard.into()];
    Tile { leads: leads.then_some(true), ..bank::tile(id, tx, status, parts) }
}

/// False if n1 is down, or has counted neither votes nor states since its restart.
fn is_coordinating(seen: &Seen<'_>) -> bool {
    let counted = seen.remembered(COORDINATOR, |past| {
        past.node(COORDINATOR).filter(|node| !node.voting.is_empty() || !node.heard.is_empty())
    });
    seen.node(COORDINATOR).is_some() && counted.is_some()
}

/// A site's state, in the paper's words. The track above the tiers has the order of the states.
fn state_row(state: Option<State>) -> Row {
    let Some(state) = state else { return parts::row("state", "initial", 0, Missing) };
    let (colour, look) = match state {
        State::Begun | State::Prepared => (0, Open),
        State::PreCommitted | State::PreAborted => (SIDE_COLOUR, Open),
        State::Committed => (COMMIT_COLOUR, Settled),
        State::Aborted => (ABORT_COLOUR, Settled),
    };
    Row { outcome: bank::outcome(state), ..parts::row("state", state.word(), colour, look) }
}

fn votes(seen: &Seen<'_>, tx: Tx, record: &Record) -> Option<Tally> {
    let (mut yes, after) =
        seen.remembered(COORDINATOR, |past| Some(past.node(COORDINATOR)?.voting.get(&tx)?.yes))?;
    if let Some((from, Message::Vote { vote: Ok(()), .. })) =
        after.and_then(|it| it.received(COORDINATOR))
    {
        yes.insert(from);
    }
    Some(yes_votes(record, yes))
}

fn yes_votes(record: &Record, yes: NodeSet) -> Tally {
    Tally::new("yes votes", record.participants.len(), yes)
}

/// The tally of the sites that this one knows to share its pre-commit or pre-abort state. Before it has such
/// a state, the tally of those that have reported theirs.
fn heard(seen: &Seen<'_>, id: NodeId, tx: Tx, record: &Record) -> Option<Tally> {
    let ((heard, own), after) = seen.remembered(id, |past| {
        let node = past.node(id)?;
        Some((node.heard.get(&tx)?, node.disk.shard.state(tx)?))
    })?;
    let last = after.and_then(|after| after.received(id));
    // A site that received the decision from another did not reach it by counting.
    if let Some((_, Message::Decision { .. })) = last {
        return None;
    }
    let quorums = Quorums::of(sites(record.participants).len());
    let (name, needed) = match own {
        State::PreCommitted => ("commit quorum", quorums.commit),
        State::PreAborted => ("abort quorum", quorums.abort),
        _ => ("heard from", quorums.sites),
    };
    let counts = |state: State| state == own || matches!(own, State::Begun | State::Prepared);
    let mut nodes: NodeSet =
        heard.iter().filter(|(_, state)| counts(**state)).map(|(id, _)| *id).collect();
    nodes.insert(id);
    if let Some((from, Message::Acknowledge { state, .. })) = last
        && counts(*state)
    {
        nodes.insert(from);
    }
    Some(Tally::new(name, needed, nodes))
}
