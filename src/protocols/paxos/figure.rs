//! Paxos's figure: proposers above, acceptors below, and the quorums of the two phases around the acceptors.

use super::{Attempt, Ballot, Message, Node, Paxos, Proposal, Sizes};
use crate::model::figure::{CellState, Figure, Part, PartKind, Tile};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::observation::Observation;
use crate::protocols::parts::{self, row};
use stdx::worded;

type Seen<'a> = Observation<'a, Paxos>;

const PROPOSERS: u16 = 0;
const ACCEPTORS: u16 = 1;
const DOWN: [u16; 2] = [PROPOSERS, ACCEPTORS];
const UP: [u16; 2] = [ACCEPTORS, PROPOSERS];

pub fn figure(seen: &Seen<'_>) -> Figure {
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
    add_quorums(&mut figure, seen, sizes);
    figure.bystanders = seen.quiet_clients(|record| record.completion.is_none());
    figure.parts.push(Part::new(PartKind::Group, "", ACCEPTORS.into(), Vec::new()));
    figure
}

fn learned(node: Option<&Node>, otherwise: &str) -> String {
    let value = node.and_then(|node| node.learned.as_ref());
    value.map_or_else(|| otherwise.to_owned(), |value| worded!("learned “{0}”", value))
}

fn proposer(seen: &Seen<'_>, id: NodeId, sizes: Sizes) -> Tile {
    let (node, ballot) = (seen.node(id), seen.disk(id).attempted);
    let status = match node.map(|node| &node.attempt) {
        // Without a status it is drawn small: this node is at work as an acceptor only.
        None | Some(Attempt::Idle) if ballot == Ballot::NONE && sizes.is_acceptor(id) => {
            String::new()
        }
        None => "crashed".to_owned(),
        Some(Attempt::Idle) => learned(node, "idle"),
        Some(Attempt::Waiting) => "rejected, backs off".to_owned(),
        Some(Attempt::Preparing { .. }) => "phase 1".to_owned(),
        Some(Attempt::Accepting { proposal }) => worded!("phase 2: “{0}”", proposal.value),
    };
    let mut tile = parts::tile(id, PROPOSERS, &status, vec![parts::no_tally(), parts::no_tally()]);
    if ballot != Ballot::NONE {
        (tile.chip, tile.colour) = (Some(worded!("ballot {0}", ballot)), ballot.number());
    }
    let tally =
        |name, needed, nodes| parts::coloured(parts::tally(name, needed, nodes), ballot.number());
    if node.is_none_or(|node| node.ballot().is_some() || node.learned.is_some()) {
        if let Some(nodes) = promises(seen, id, ballot) {
            tile.parts[0] = tally("promises", sizes.phase_1, nodes);
        }
        let is_preparing =
            node.is_some_and(|node| matches!(node.attempt, Attempt::Preparing { .. }));
        if let Some(nodes) = acceptances(seen, id, ballot).filter(|_| !is_preparing) {
            tile.parts[1] = tally("accepted", sizes.phase_2, nodes);
        }
        // Of a crashed proposer, only the phase in which it stopped matters.
        if node.is_none() {
            let phase = usize::from(tile.parts[1].size > 0);
            let mut last = tile.parts.swap_remove(phase);
            // One that had its quorum was done with that phase.
            if (last.cells.len() as u64) < last.size {
                last.name = worded!("in phase {0}", phase + 1);
            }
            tile.parts = vec![last, parts::no_tally()];
        }
    }
    tile
}

/// The promises that a proposer has counted. It forgets them with the one that completes the quorum.
fn promises(seen: &Seen<'_>, id: NodeId, of: Ballot) -> Option<NodeSet> {
    let (mut nodes, after) = seen.latest(|past| match past.node(id)?.attempt {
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
    let ((node, own), after) = seen.latest(|past| {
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
        let is_chosen = seen.ghost().chosen().contains_key(value);
        let state = if is_chosen { CellState::Settled } else { CellState::Open };
        rows[1] = row("accepted", &format!("{ballot}: {value}"), ballot.number(), state);
    }
    Tile { leads: Some(false), ..parts::tile(id, ACCEPTORS, status, vec![parts::fields(rows)]) }
}

/// The acceptors of what is chosen, or else of the highest proposal; and those that promised a higher ballot.
fn add_quorums(figure: &mut Figure, seen: &Seen<'_>, sizes: Sizes) {
    let (chosen, accepted) = (seen.ghost().chosen(), seen.ghost().accepted());
    let group = |name: &str, ballot: Ballot, nodes, needed, note| -> Part {
        parts::coloured(parts::quorum(name, ACCEPTORS.into(), nodes, needed, note), ballot.number())
    };
    let mut shown = Ballot::NONE;
    figure.summary.push_str("No value is chosen yet.");
    for (Proposal { ballot, value }, nodes) in accepted {
        if chosen.get(value) == Some(ballot) && figure.parts.len() < 2 {
            let name = worded!("ballot {1} chose “{0}”", value, ballot);
            figure.parts.push(group(&name, *ballot, *nodes, sizes.phase_2, "quorum of phase 2"));
            figure.summary = worded!("“{0}” is chosen in ballot {1}.", value, ballot);
            shown = *ballot;
        }
    }
    if let [_, second] = &mut figure.parts[..] {
        second.state = CellState::Bad;
        figure.summary = "More than one value is chosen.".to_owned();
        return;
    }
    if let Some((Proposal { ballot, value }, nodes)) =
        accepted.last_key_value().filter(|_| chosen.is_empty())
    {
        let name = worded!("accepted {0}: “{1}”", ballot, value);
        figure.parts.push(group(&name, *ballot, *nodes, sizes.phase_2, "quorum of phase 2"));
        shown = *ballot;
    }
    let promised = |id: NodeId| seen.disk(id).promised;
    if let Some(highest) = sizes.acceptors().map(promised).max().filter(|highest| *highest > shown)
    {
        let nodes = sizes.acceptors().filter(|id| promised(*id) == highest).collect();
        let name = worded!("promised ballot {0}", highest);
        figure.parts.push(group(&name, highest, nodes, sizes.phase_1, "quorum of phase 1"));
    }
}
