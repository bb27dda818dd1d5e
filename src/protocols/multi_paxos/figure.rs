//! The figure of Multi-Paxos: the slots of all nodes aligned. Each is decided by itself, so there are holes.

use super::state::Disk;
use super::{Command, MultiPaxos, Node, Role, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Entry, Group, Log, Mark, NodePicture, Part, Picture, Tally, Tile,
};
use crate::model::view::intersecting_quorum;
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::parts;
use stdx::phrase;

type Seen<'a> = Observation<'a, MultiPaxos>;

pub fn node_picture(local: &LocalState<'_, MultiPaxos>) -> NodePicture {
    let (disk, node) = (local.disk, local.node);
    let role = match node.map(|node| (node, &node.role)) {
        None => NodePicture::new("acceptor", ""),
        Some((node, Role::Replica)) => match node.leader {
            Some(leader) => NodePicture::new("acceptor", phrase!("follows {0}", leader)),
            None => NodePicture::new("acceptor", "waits for a leader"),
        },
        Some((node, Role::Candidate(own))) => {
            let mut needed = node.quorums.phase_1;
            if local.rules.contains(rules::QUORUMS_INTERSECT) {
                needed = intersecting_quorum(local.owner.nodes, needed, node.quorums.phase_2);
            }
            let promises = Tally::new("promises", needed, own.promised);
            NodePicture::new("phase 1: prepare", "wants to lead").with_tally(promises)
        }
        Some((_, Role::Leader(_))) => NodePicture::new("leader, in phase 2", "leads"),
    };
    let last = disk.accepted.last().max(node.map_or(0, |node| node.decided.last()));
    let entry = |slot| Some(known_entry(disk, node, slot));
    role.with_log(last, parts::last_entries(last, parts::LOG_CELLS_MAX, &entry))
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let mut figure = Picture::new(Arrangement::Rows);
    for id in seen.ids() {
        let own = node_picture(&seen.local(id));
        let mut cells = Vec::new();
        for entry in own.entries {
            if is_filled_hole(seen, id, entry.first) {
                cells.push(Entry::new(entry.first, "hole".into(), 0, CellState::Gone));
            }
            cells.push(compared(seen, id, entry));
        }
        let parts = vec![own.tally.into(), Log::new("slot", cells).into()];
        let is_hub = seen.node(id).and_then(Node::own_ballot).is_some();
        figure.tiles.push(Tile { is_hub, activity: Some(own.status), ..Tile::of(id, parts) });
    }
    let running = || seen.ids().filter_map(|id| Some((id, seen.node(id)?)));
    let executed = running().map(|(_, node)| node.executed).max().unwrap_or(0);
    // A slot stays decided when all nodes that knew so have crashed.
    let decided = (executed + 1..).take_while(|slot| seen.ghost().is_decided(*slot)).last();
    let mark = match decided {
        Some(slot) => phrase!("decided up to slot {0}", slot),
        None => phrase!("executed up to slot {0}", executed),
    };
    let (index, own) = (decided.unwrap_or(executed), seen.of_each(|node| node.executed));
    figure.parts.push(Mark::new(mark, index, own, &["dashed: not learned by this node"]).into());
    let highest = running()
        .filter_map(|(id, node)| Some((id, node, node.own_ballot()?)))
        .max_by_key(|it| it.2);
    figure.summary = match highest {
        None => "No node leads.".into(),
        Some((id, node, ballot)) if node.is_leader() => {
            phrase!("{0} leads ballot {1}.", id, ballot)
        }
        Some((id, _, ballot)) => phrase!("{0} asks for promises for ballot {1}.", id, ballot),
    };
    figure.parts.extend(highest.and_then(|(_, node, _)| acceptors(seen, node)));
    figure.add_bystanders(seen.quiet_clients(|record| !record.operation.is_read()));
    figure
}

/// True if the node has a no-op in a slot that was recently a hole in its log.
fn is_filled_hole(seen: &Seen<'_>, id: NodeId, slot: u64) -> bool {
    let is_hole = |past: Seen<'_>| {
        let accepted = &past.disk(id).accepted;
        accepted.get(slot).is_none() && accepted.last() > slot
    };
    seen.disk(id).accepted.get(slot).is_some_and(|own| matches!(*own.command, Command::NoOp))
        && seen.backwards().any(is_hole)
}

/// The command that a node has decided for a slot, or else accepted.
fn command_at<'a>(disk: &'a Disk, node: Option<&'a Node>, slot: u64) -> Option<&'a Command> {
    let decided = node.and_then(|node| node.decided.get(slot));
    decided.or(disk.accepted.get(slot).map(|own| &own.command)).map(|command| &**command)
}

/// The entry for a slot, from the node's own state: decided, only accepted, or a hole.
fn known_entry(disk: &Disk, node: Option<&Node>, slot: u64) -> Entry {
    let Some(command) = command_at(disk, node, slot) else {
        return Entry::new(slot, "hole".into(), 0, CellState::Missing);
    };
    let is_decided = node.is_some_and(|node| node.decided.get(slot).is_some());
    let state = if is_decided { CellState::Settled } else { CellState::Open };
    let mut entry = match command {
        Command::Request(request) => Entry::of_operation(slot, &request.operation, 0, state),
        Command::NoOp => Entry::no_op(slot, 0, state),
    };
    match disk.accepted.get(slot).filter(|own| *own.command == *command) {
        Some(own) => entry.colour = own.ballot.number(),
        // A decision carries no ballot.
        None => entry.note = "learned".into(),
    }
    entry
}

/// Marks a slot's entry if some node has decided a different command for that slot.
fn compared(seen: &Seen<'_>, id: NodeId, entry: Entry) -> Entry {
    let slot = entry.first;
    let command = command_at(seen.disk(id), seen.node(id), slot);
    let mut decisions = seen.ids().filter_map(|id| seen.node(id)?.decided.get(slot));
    match (entry.state, decisions.any(|other| Some(&**other) != command)) {
        (CellState::Settled, true) => Entry { state: CellState::Bad, ..entry },
        (CellState::Open, true) => {
            Entry { state: CellState::Conflict, note: "superseded".into(), ..entry }
        }
        _ => entry,
    }
}

/// The nodes that have accepted a leader's first open proposal, or that chose it in another ballot.
fn acceptors(seen: &Seen<'_>, node: &Node) -> Option<Part> {
    let Role::Leader(leader) = &node.role else { return None };
    let (slot, proposal) = leader.proposals.first_key_value()?;
    if let Some((ballot, nodes)) = seen.ghost().choice(*slot, &proposal.command)
        && ballot != leader.ballot
    {
        let group = Group::new(&phrase!("chosen in ballot {0}", ballot), nodes);
        let note = phrase!("ballot {0} proposes it too", leader.ballot);
        return Some(Group { index: Some(*slot), note, ..group }.into());
    }
    let has = |id: &NodeId| {
        let own = seen.disk(*id).accepted.get(*slot);
        own.is_some_and(|own| own.ballot == leader.ballot && own.command == proposal.command)
    };
    let nodes: NodeSet = seen.ids().filter(has).collect();
    let has_other = |id| !nodes.contains(id) && seen.disk(id).accepted.get(*slot).is_some();
    let name = match seen.ids().any(has_other) {
        true => phrase!("{0} of {1} in ballot {2}", nodes.len(), seen.node_count(), leader.ballot),
        false => phrase!("accepted by {0} of {1}", nodes.len(), seen.node_count()),
    };
    let group = parts::quorum(&name, nodes, node.quorums.phase_2, "a quorum: chosen");
    (!nodes.is_empty()).then(|| Group { index: Some(*slot), ..group }.into())
}
