//! Paxos's figure: proposers above, acceptors below, and the quorums of the two phases around the acceptors.

use super::state::Disk;
use super::{Attempt, Ballot, Message, Node, Paxos, Proposal, Sizes};
use crate::model::card::Card;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::initial_data::Owner;
use crate::model::picture::{CellState, Group, Part, Picture, StepState, Tally, Tile};
use crate::model::view::LogCell;
use crate::protocol::observation::Observation;
use crate::protocols::parts::{self, row};
use stdx::worded;

type Seen<'a> = Observation<'a, Paxos>;

const PROPOSERS: u16 = 0;
const ACCEPTORS: u16 = 1;
const DOWN: [u16; 2] = [PROPOSERS, ACCEPTORS];
const UP: [u16; 2] = [ACCEPTORS, PROPOSERS];

pub fn figure(seen: &Seen<'_>) -> Picture {
    let sizes = Sizes::of(seen.node_count(), seen.settings());
    let has_learners = seen.node_count() > sizes.acceptors.max(sizes.proposers);
    let top = if has_learners { "Proposers, learners" } else { "Proposers" };
    let mut figure = parts::tiers(&[top, "Acceptors"], &[DOWN, UP, DOWN, UP, UP, DOWN]);
    for id in seen.ids() {
        figure.tiles.push(if id.0 < sizes.proposers {
            proposer(seen, id, sizes)
        } else if sizes.is_acceptor(id) {
            acceptor(seen, id, &learned(seen.node(id), ""))
        } else {
            parts::tile(id, PROPOSERS, &learned(seen.node(id), "learner"), Vec::new())
        });
    }
    for id in sizes.acceptors().take(sizes.proposers.into()) {
        figure.tiles.push(acceptor(seen, id, &learned(seen.node(id), "")));
    }
    let (groups, summary) = quorums(seen, sizes);
    (figure.parts, figure.summary) = (groups.into_iter().map(Part::from).collect(), summary);
    figure.add_bystanders(seen.quiet_clients(|record| record.completion.is_none()));
    figure.has_groups = true;
    figure
}

fn learned(node: Option<&Node>, otherwise: &str) -> String {
    let value = node.and_then(|node| node.learned.as_ref());
    value.map_or_else(|| otherwise.to_owned(), |value| worded!("learned “{0}”", value))
}

fn proposer(seen: &Seen<'_>, id: NodeId, sizes: Sizes) -> Tile {
    let (node, ballot) = (seen.node(id), seen.disk(id).attempted);
    let status = match node.map(|node| &node.attempt) {
        // This node is at work as an acceptor only.
        None | Some(Attempt::Idle) if ballot == Ballot::NONE && sizes.is_acceptor(id) => {
            String::new()
        }
        None => "crashed".to_owned(),
        Some(Attempt::Idle) => learned(node, "idle"),
        Some(Attempt::Waiting) => "rejected, backs off".to_owned(),
        Some(Attempt::Preparing { .. }) => "phase 1".to_owned(),
        Some(Attempt::Accepting { proposal }) => worded!("phase 2: “{0}”", proposal.value),
    };
    let mut tile =
        parts::tile(id, PROPOSERS, &status, tallies(seen, id, sizes).map(Part::from).into());
    tile.is_unused = status.is_empty();
    if ballot != Ballot::NONE {
        tile.set_chip(worded!("ballot {0}", ballot), ballot.number());
    }
    if let Some(track) = lost_attempt(seen, id) {
        tile.parts[0] = track;
    }
    match node.map(|node| &node.attempt) {
        Some(Attempt::Waiting) => tile.status.push("rejected".to_owned()),
        Some(Attempt::Accepting { .. }) => tile.status.push("phase 2".to_owned()),
        _ => {}
    }
    tile
}

/// The phases that a crashed proposer had begun.
fn lost_attempt(seen: &Seen<'_>, id: NodeId) -> Option<Part> {
    let second = match seen.latest(|past| Some(&past.node(id)?.attempt))? {
        (Attempt::Preparing { .. }, Some(_)) => StepState::Pending,
        (Attempt::Accepting { .. }, Some(_)) => StepState::Lost,
        _ => return None,
    };
    Some(parts::track(&[("phase 1", StepState::Lost), ("phase 2", second)]))
}

/// A proposer's counts of both phases. They are lost in a crash.
fn tallies(seen: &Seen<'_>, id: NodeId, sizes: Sizes) -> [Tally; 2] {
    let Some(node) = seen.node(id).filter(|it| it.ballot().is_some() || it.learned.is_some())
    else {
        return Default::default();
    };
    let ballot = node.disk.attempted;
    let tally = |name, needed, nodes: Option<NodeSet>| {
        nodes.map_or_else(Tally::default, |nodes| Tally {
            colour: ballot.number(),
            ..Tally::new(name, needed, nodes)
        })
    };
    let is_preparing = matches!(node.attempt, Attempt::Preparing { .. });
    [
        tally("promises", sizes.phase_1, promises(seen, id, ballot)),
        tally("accepted", sizes.phase_2, acceptances(seen, id, ballot).filter(|_| !is_preparing)),
    ]
}

/// The promises that a proposer has counted. It forgets them with the one that completes the quorum.
fn promises(seen: &Seen<'_>, id: NodeId, of: Ballot) -> Option<NodeSet> {
    let (mut nodes, after) = seen.remembered(id, |past| match past.node(id)?.attempt {
        Attempt::Preparing { ballot, promised, .. } if ballot == of => Some(promised),
        _ => None,
    })?;
    if let Some((from, Message::Promise { .. })) = after.and_then(|after| after.received(id)) {
        nodes.insert(from);
    }
    Some(nodes)
}

/// The acceptances of its own proposal that a proposer has counted.
fn acceptances(seen: &Seen<'_>, id: NodeId, of: Ballot) -> Option<NodeSet> {
    let ((node, own), after) = seen.remembered(id, |past| {
        let node = past.node(id)?;
        let Attempt::Accepting { proposal } = &node.attempt else { return None };
        (proposal.ballot == of).then_some((node, proposal))
    })?;
    let mut nodes: NodeSet = seen.ids().filter(|other| node.has_heard(*other, own)).collect();
    if let Some((from, Message::Accepted { proposal })) = after.and_then(|after| after.received(id))
        && proposal == own
    {
        nodes.insert(from);
    }
    Some(nodes)
}

fn acceptor(seen: &Seen<'_>, id: NodeId, status: &str) -> Tile {
    let disk = seen.disk(id);
    let mut rows = vec![
        row("promised", "nothing", 0, CellState::Missing),
        row("accepted", "nothing", 0, CellState::Missing),
    ];
    if disk.promised != Ballot::NONE {
        rows[0] =
            row("promised", &disk.promised.to_string(), disk.promised.number(), CellState::Settled);
    }
    if let Some(Proposal { ballot, value }) = &disk.accepted {
        let is_learned = seen.node(id).is_some_and(|node| node.learned.as_ref() == Some(value));
        let state = if is_learned { CellState::Settled } else { CellState::Open };
        rows[1] = row("accepted", &format!("{ballot}: {value}"), ballot.number(), state);
    }
    Tile { leads: Some(false), ..parts::tile(id, ACCEPTORS, status, vec![parts::fields(rows)]) }
}

/// The acceptors of what is chosen, or else of the highest proposal; and those that promised a higher ballot.
/// The summary says what is chosen.
fn quorums(seen: &Seen<'_>, sizes: Sizes) -> (Vec<Group>, String) {
    let (chosen, accepted) = (seen.ghost().chosen(), seen.ghost().accepted());
    let group = |name: &str, ballot: Ballot, nodes, needed, note| Group {
        tier: ACCEPTORS,
        colour: ballot.number(),
        ..parts::quorum(name, nodes, needed, note)
    };
    let mut shown = Ballot::NONE;
    let (mut groups, mut summary) = (Vec::new(), "No value is chosen yet.".to_owned());
    for (Proposal { ballot, value }, nodes) in accepted {
        if chosen.get(value) == Some(ballot) && groups.len() < 2 {
            let name = worded!("ballot {1} chose “{0}”", value, ballot);
            groups.push(group(&name, *ballot, *nodes, sizes.phase_2, "quorum of phase 2"));
            summary = worded!("“{0}” is chosen in ballot {1}.", value, ballot);
            shown = *ballot;
        }
    }
    if let [_, second] = &mut groups[..] {
        second.is_bad = true;
        return (groups, "More than one value is chosen.".to_owned());
    }
    if let Some((Proposal { ballot, value }, nodes)) =
        accepted.last_key_value().filter(|_| chosen.is_empty())
    {
        let name = worded!("accepted {0}: “{1}”", ballot, value);
        groups.push(group(&name, *ballot, *nodes, sizes.phase_2, "quorum of phase 2"));
        shown = *ballot;
    }
    let promised = |id: NodeId| seen.disk(id).promised;
    if let Some(highest) = sizes.acceptors().map(promised).max().filter(|highest| *highest > shown)
    {
        let nodes = sizes.acceptors().filter(|id| promised(*id) == highest).collect();
        let name = worded!("promised ballot {0}", highest);
        groups.push(group(&name, highest, nodes, sizes.phase_1, "quorum of phase 1"));
    }
    (groups, summary)
}

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(owner: &Owner<'_>, disk: &Disk, node: Option<&Node>) -> Card {
    let learned = node.and_then(|node| node.learned.as_ref());
    let accepted = disk.accepted.as_ref();
    let value = learned.or(accepted.map(|it| &it.value));
    let ballot = accepted.filter(|it| Some(&it.value) == value).map_or(0, |it| it.ballot.number());
    let cell = |value: &crate::model::operation::Text| LogCell {
        index: 1,
        period: ballot,
        text: value.to_string(),
        committed: learned.is_some(),
    };
    let card = node.map_or_else(Card::default, |node| activity(owner, node));
    card.with_data(value.map(cell).into_iter().collect())
}

fn activity(owner: &Owner<'_>, node: &Node) -> Card {
    let sizes = Sizes::of(owner.nodes, owner.settings);
    match &node.attempt {
        Attempt::Waiting => Card::of("will try again"),
        Attempt::Preparing { promised, .. } => {
            Card::counting("asks for promises", promised.len(), sizes.phase_1)
        }
        Attempt::Accepting { proposal } => {
            let accepted = node.heard.values().filter(|it| *it == proposal).count();
            Card::counting(worded!("proposes {0}", proposal.value), accepted as u32, sizes.phase_2)
        }
        Attempt::Idle if node.learned.is_some() => Card::of("knows the choice"),
        Attempt::Idle if node.disk.accepted.is_some() => Card::of("has accepted"),
        Attempt::Idle if node.disk.promised.number() > 0 => Card::of("has promised"),
        Attempt::Idle => Card::of("listens"),
    }
}
