//! The figure of Multi-Paxos: the slots of all nodes aligned. Each is decided by itself, so there are holes.

use super::{Command, MultiPaxos, Node, Role};
use crate::model::figure::{Arrangement, Cell, CellState, Figure, Part, PartKind, Tile};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::observation::Observation;
use crate::protocols::parts::{self, LOG_CELLS_MAX};
use stdx::worded;

type Seen<'a> = Observation<'a, MultiPaxos>;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let mut figure = Figure { arrangement: Arrangement::Rows, ..Figure::default() };
    for id in seen.ids() {
        let (disk, node) = (seen.disk(id), seen.node(id));
        let last = disk.accepted.last().max(node.map_or(0, |node| node.decided.last()));
        let mut cells = Vec::new();
        for slot in last.saturating_sub(LOG_CELLS_MAX) + 1..=last {
            if is_filled_hole(seen, id, slot) {
                cells.push(Cell::entry(slot, "hole".to_owned(), 0, CellState::Gone));
            }
            cells.push(cell(seen, id, slot));
        }
        let log = Part::new(PartKind::Log, "slot", 0, cells);
        let (status, promises) = match node.map(|node| (node, &node.role)) {
            Some((node, Role::Candidate(own))) => {
                ("phase 1: prepare", parts::tally("promises", node.quorums.phase_1, own.promised))
            }
            Some((_, Role::Leader(_))) => ("leader, in phase 2", parts::no_tally()),
            _ => ("acceptor", parts::no_tally()),
        };
        let tier = node.and_then(Node::own_ballot).is_some().into();
        let status = Some(status.to_owned());
        figure.tiles.push(Tile { tier, status, ..Tile::of(id, vec![promises, log]) });
    }
    let running = || seen.ids().filter_map(|id| Some((id, seen.node(id)?)));
    let executed = running().map(|(_, node)| node.executed).max().unwrap_or(0);
    let mark = worded!("executed up to slot {0}", executed);
    figure.parts.push(Part::mark(&mark, executed, &["dashed: not known to be chosen"]));
    let highest = running()
        .filter_map(|(id, node)| Some((id, node, node.own_ballot()?)))
        .max_by_key(|it| it.2);
    figure.summary = match highest {
        None => "No node leads.".to_owned(),
        Some((id, node, ballot)) if node.is_leader() => {
            worded!("{0} leads ballot {1}.", id, ballot)
        }
        Some((id, _, ballot)) => worded!("{0} asks for promises for ballot {1}.", id, ballot),
    };
    figure.parts.extend(highest.and_then(|(_, node, _)| acceptors(seen, node)));
    figure.bystanders = seen.quiet_clients(|record| !record.operation.is_read());
    figure
}

/// True if a no-op stands where the node has lately had a hole.
fn is_filled_hole(seen: &Seen<'_>, id: NodeId, slot: u64) -> bool {
    let is_hole = |past: Seen<'_>| {
        let accepted = &past.disk(id).accepted;
        accepted.get(slot).is_none() && accepted.last() > slot
    };
    seen.disk(id).accepted.get(slot).is_some_and(|own| matches!(*own.command, Command::NoOp))
        && seen.backwards().any(is_hole)
}

fn cell(seen: &Seen<'_>, id: NodeId, slot: u64) -> Cell {
    let decided_at = |id| seen.node(id)?.decided.get(slot);
    let (decided, accepted) = (decided_at(id), seen.disk(id).accepted.get(slot));
    let Some(command) = decided.or(accepted.map(|own| &own.command)) else {
        return Cell::entry(slot, "hole".to_owned(), 0, CellState::Missing);
    };
    let is_other = seen.ids().filter_map(decided_at).any(|other| other != command);
    let state = match (decided, is_other) {
        (Some(_), true) => CellState::Bad,
        (Some(_), false) => CellState::Settled,
        (None, true) => CellState::Conflict,
        (None, false) => CellState::Open,
    };
    let text = match &**command {
        Command::Request(request) => request.operation.brief(),
        Command::NoOp => command.to_string(),
    };
    match accepted.filter(|own| own.command == *command) {
        Some(own) if state == CellState::Conflict => {
            let cell = Cell::entry(slot, text, own.ballot.number(), state);
            Cell { note: "superseded".to_owned(), ..cell }
        }
        Some(own) => Cell::entry(slot, text, own.ballot.number(), state),
        // A decision carries no ballot.
        None => Cell { note: "learned".to_owned(), ..Cell::entry(slot, text, 0, state) },
    }
}

/// The nodes that have accepted a leader's first open proposal.
fn acceptors(seen: &Seen<'_>, node: &Node) -> Option<Part> {
    let Role::Leader(leader) = &node.role else { return None };
    let (slot, proposal) = leader.proposals.first_key_value()?;
    let has = |id: &NodeId| {
        let own = seen.disk(*id).accepted.get(*slot);
        own.is_some_and(|own| own.ballot == leader.ballot && own.command == proposal.command)
    };
    let nodes: NodeSet = seen.ids().filter(has).collect();
    let name = worded!("accepted by {0} of {1}", nodes.len(), seen.node_count());
    (!nodes.is_empty())
        .then(|| parts::quorum(&name, *slot, nodes, node.quorums.phase_2, "a quorum: chosen"))
}
