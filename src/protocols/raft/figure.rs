//! Raft's figure: the logs aligned by index. A scenario without data is about elections, and gets the circle
//! with the race of the election timers.

use super::state::Role;
use super::{ELECTION, Node, Raft, card};
use crate::model::figure::{Arrangement, Cell, CellState, Figure, Part, PartKind, Tile};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::observation::Observation;
use stdx::worded;

type Seen<'a> = Observation<'a, Raft>;

/// The last entries of a log are cells of their own; those before are folded by term.
const ENTRIES_MAX: u64 = 16;
/// The most cells of a log; the first one stands for everything before it.
const CELLS_MAX: usize = 24;
/// So many logs leave little room beside them for the name of a group.
const BRIEF_FROM: u32 = 7;
/// For how many steps an overwritten entry is still shown.
const GONE_STEPS: usize = 12;

/// The kinds of a heartbeat and its reply. While the votes are news, they would hide them.
const HEARTBEATS: [u16; 2] = [4, 5];
/// The kind of `Message::RequestVoteReply`.
const VOTE: u64 = 3;
const LEGENDS: [&str; 2] = [
    "dashed: not known to be committed; red: conflicts with the leader",
    "dashed: not known to be committed",
];

pub fn figure(seen: &Seen<'_>) -> Figure {
    let (leading, mut commit) = (leading(seen), 0);
    let leader = leading.map(|node| node.id);
    for id in seen.ids() {
        commit = commit.max(seen.node(id).map_or(0, |node| node.commit));
    }
    let mut figure = Figure { summary: summary(seen, leader), ..Figure::default() };
    if seen.is_large() {
        return figure;
    }
    let has_data = seen.keys() > 0 || !seen.history().records().is_empty();
    for id in seen.ids() {
        let mut tile = Tile::of(id, vec![votes(seen, id)]);
        tile.status = plain_role(seen, id, leading).map(str::to_owned);
        if has_data {
            let mut entries = Part::new(PartKind::Log, "index", 0, log(seen, id, leader));
            if let Some(node) = seen.node(id).filter(|node| node.disk.log.last_index() > 1) {
                entries.note = worded!(
                    "{0} entries, commit index {1}",
                    node.disk.log.last_index(),
                    node.commit
                );
            }
            tile.parts.push(entries);
            tile.tier =
                seen.node(id).is_some_and(|node| !matches!(node.role, Role::Follower)).into();
        }
        figure.tiles.push(tile);
    }
    if !has_data {
        figure.parts.push(race(seen));
        if figure.tiles.iter().any(|tile| !tile.parts[0].note.is_empty()) {
            figure.background = HEARTBEATS.to_vec();
        }
        // The label says why a vote that is still on its way to the winner is grey.
        for (voter, winner) in
            seen.ids().filter_map(|id| Some((id, leader.filter(|it| *it != id)?)))
        {
            let label = Cell::new("late vote".to_owned(), VOTE, CellState::Open);
            figure.arrows.push(Cell { at: voter.0.into(), to: winner.0.into(), ..label });
        }
        return figure;
    }
    figure.arrangement = Arrangement::Rows;
    let former = leading.and_then(|leader| former_majority(seen, leader));
    if let Some(group) = &former {
        // The group says what becomes of these entries, and clients that have long waited have no part in it.
        let cells = figure.tiles.iter_mut().flat_map(|tile| &mut tile.parts[1].cells);
        for cell in cells.filter(|it| it.at == group.size && it.state == CellState::Conflict) {
            cell.state = CellState::Open;
        }
        figure.bystanders = seen.quiet_clients(|record| record.completion.is_none());
    }
    let mark = worded!("commit index {0}", commit);
    let mut cells = figure.tiles.iter().flat_map(|tile| &tile.parts[1].cells);
    let has_conflict = cells.any(|cell| cell.state == CellState::Conflict);
    figure.parts.push(Part::mark(&mark, commit, &LEGENDS[usize::from(!has_conflict)..]));
    match (former, leading) {
        (Some(group), _) => figure.parts.push(group),
        (None, Some(leader)) if leader.disk.log.last_index() > commit => {
            copies(seen, leader, &mut figure.parts)
        }
        _ => {}
    }
    figure
}

/// The leader of the latest term.
fn leading<'a>(seen: &Seen<'a>) -> Option<&'a Node> {
    let mut leader: Option<&Node> = None;
    for id in seen.ids() {
        let Some(node) = seen.node(id) else { continue };
        if node.is_leader() && leader.is_none_or(|other| other.disk.term < node.disk.term) {
            leader = Some(node);
        }
    }
    leader
}

/// The paper's name for a node's role, unless its card has more to tell: another leader, or a handover.
fn plain_role(seen: &Seen<'_>, id: NodeId, leading: Option<&Node>) -> Option<&'static str> {
    let (node, leading) = (seen.node(id)?, leading?);
    let is_voter = node.configuration_up_to(u64::MAX).1.electorate().contains(id);
    match &node.role {
        _ if node.disk.term != leading.disk.term => None,
        Role::Follower if is_voter => Some("follower"),
        Role::Leader(state) if state.transferee.is_none() => Some("leader"),
        _ => None,
    }
}

fn summary(seen: &Seen<'_>, leader: Option<NodeId>) -> String {
    let term_of = |id| seen.disk(id).term;
    let mut candidate = None;
    for id in seen.ids() {
        let role = seen.node(id).map(|node| &node.role);
        let is_later = candidate.or(leader).is_none_or(|other| term_of(other) < term_of(id));
        if matches!(role, Some(Role::Candidate { .. })) && is_later {
            candidate = Some(id);
        }
    }
    match (candidate, leader) {
        (Some(id), Some(old)) => worded!(
            "{0} timed out and asks for votes in term {1}. {2} still leads term {3}.",
            id,
            term_of(id),
            old,
            term_of(old)
        ),
        (Some(id), _) => worded!("{0} timed out and asks for votes in term {1}.", id, term_of(id)),
        (_, Some(id)) => worded!("{0} leads term {1}.", id, term_of(id)),
        _ => "No node leads.".to_owned(),
    }
}

/// The votes that a node has counted. A leader has forgotten them, but the steps before tell.
fn votes(seen: &Seen<'_>, id: NodeId) -> Part {
    let (mut name, mut voters) = ("votes", NodeSet::default());
    // The votes leave traces during the election and a little longer.
    let mut has_traces = false;
    match seen.node(id).map(|node| &node.role) {
        Some(Role::PreCandidate { granted }) => (name, voters) = ("pre-votes", *granted),
        Some(Role::Candidate { granted }) => (has_traces, voters) = (true, *granted),
        Some(Role::Leader(_)) => {
            let counted = |past: &Seen<'_>| match past.node(id)?.role {
                Role::Candidate { granted } => Some(granted),
                _ => None,
            };
            if let Some((granted, Some(won))) = seen.latest(counted) {
                (has_traces, voters) = (seen.steps_since(&won) < GONE_STEPS, granted);
                if let Some(last) = won.sender() {
                    voters.insert(last);
                }
            }
        }
        _ => {}
    }
    let node = seen.node(id).filter(|_| !voters.is_empty());
    let all = node.map_or(0, |node| node.configuration_up_to(u64::MAX).1.electorate().len());
    let mut tally = Part::of_nodes(PartKind::Tally, name, all.into(), voters);
    if node.is_some_and(Node::is_leader) {
        tally.state = CellState::Now;
    }
    if has_traces {
        tally.note = "vote yes".to_owned();
    }
    tally
}

/// A node's log, followed by the entries that it has just lost.
fn log(seen: &Seen<'_>, id: NodeId, leader: Option<NodeId>) -> Vec<Cell> {
    let log = &seen.disk(id).log;
    let commit = seen.node(id).map_or(log.base(), |node| node.commit);
    let leading = leader.filter(|leader| seen.disk(*leader).term >= seen.disk(id).term);
    let mut cells = Vec::new();
    let mut index = log.last_index();
    while index > 0 {
        let entry = log.get(index).filter(|_| cells.len() < CELLS_MAX);
        let Some(entry) = entry else {
            let text = if index <= log.base() { "snapshot" } else { "…" };
            cells
                .push(Cell { at: 1, ..Cell::entry(index, text.to_owned(), 0, CellState::Settled) });
            break;
        };
        let theirs = leading.and_then(|leader| seen.disk(leader).log.term_at(index));
        let state = match theirs {
            Some(term) if term != entry.term && index <= commit => CellState::Bad,
            Some(term) if term != entry.term => CellState::Conflict,
            _ if index <= commit => CellState::Settled,
            _ => CellState::Open,
        };
        let mut cell = Cell::entry(index, card::text(entry), entry.term, state);
        let is_folded = index + ENTRIES_MAX <= log.last_index();
        if is_folded {
            let floor = if index > commit { commit } else { log.base() };
            cell.at = log.first_index_of_run(index).max(floor + 1);
            cell.text.clear();
        }
        index = cell.at - 1;
        cells.push(cell);
    }
    cells.reverse();
    if let Some(earlier) =
        seen.backwards().take(GONE_STEPS).map(|past| &past.disk(id).log).find(|old| {
            old.last_index() > log.base() && log.term_at(old.last_index()) != Some(old.last_term())
        })
    {
        for (index, entry) in earlier.iter().rev().take(ENTRIES_MAX as usize) {
            if index > log.base() && log.term_at(index) != Some(entry.term) {
                cells.push(Cell::entry(index, card::text(entry), entry.term, CellState::Gone));
            }
        }
    }
    cells
}

/// The nodes that have the leader's last entry, and whether they are a quorum.
fn holders(seen: &Seen<'_>, leader: &Node) -> (Part, bool) {
    let (index, term) = (leader.disk.log.last_index(), leader.disk.log.last_term());
    let configuration = leader.configuration_up_to(u64::MAX).1;
    let (voters, mut holders) = (configuration.electorate(), NodeSet::default());
    for id in voters.iter() {
        if seen.disk(id).log.term_at(index) == Some(term) {
            holders.insert(id);
        }
    }
    let name = match voters.len() {
        count if count >= BRIEF_FROM => worded!("{0} of {1} logs", holders.len(), count),
        count => worded!("on {0} of {1} logs", holders.len(), count),
    };
    (Part::of_nodes(PartKind::Group, &name, index, holders), configuration.is_quorum(holders))
}

/// The majority that had the last entry of the leader before, where this leader replaces that entry.
fn former_majority(seen: &Seen<'_>, leader: &Node) -> Option<Part> {
    let is_earlier = |node: &&Node| node.disk.term < leader.disk.term;
    let (past, former) =
        seen.backwards().find_map(|past| leading(&past).filter(is_earlier).map(|it| (past, it)))?;
    let (mut group, is_quorum) = holders(&past, former);
    let (index, log) = (group.size, &leader.disk.log);
    let entry = former.disk.log.get(index)?;
    let was_left_open = is_quorum && index > former.commit && entry.term < former.disk.term;
    if !was_left_open || log.last_index() > index || log.term_at(index) == Some(entry.term) {
        return None;
    }
    group.note = worded!(
        "{0}, yet not committed: a leader counts replicas only for its own term, and {1}’s was {2}.",
        group.name,
        former.id,
        former.disk.term
    );
    group.name = worded!("a majority had {0}", card::text(entry));
    group.state = CellState::Open;
    Some(group)
}

/// The copies of the leader's last entry, which is not committed, and those that the leader knows of.
fn copies(seen: &Seen<'_>, leader: &Node, parts: &mut Vec<Part>) {
    let (mut group, is_quorum) = holders(seen, leader);
    let is_own = leader.disk.log.last_term() == leader.disk.term;
    group.note.push_str(match (is_quorum, is_own) {
        (false, _) => "not a majority yet",
        (true, true) => "a majority",
        (true, false) => "a majority, but of an earlier term",
    });
    // No single count decides in a joint configuration.
    let configuration = leader.configuration_up_to(u64::MAX).1;
    if let Role::Leader(state) = &leader.role
        && is_own
        && configuration.outgoing.is_empty()
    {
        let mut counted = NodeSet::default();
        for id in configuration.voters.iter() {
            if state.matched.get(id.index()) >= Some(&group.size) {
                counted.insert(id);
            }
        }
        let name = worded!("{0} has counted", leader.id);
        let majority = configuration.voters.len() / 2 + 1;
        parts.push(Part::of_nodes(PartKind::Tally, &name, majority.into(), counted));
    }
    parts.push(group);
}

/// The election timers: as they stood when the latest term began, or else as they run now.
fn race(seen: &Seen<'_>) -> Part {
    let (mut winner, mut votes) = (None, Vec::new());
    for (before, after, id) in seen.changes() {
        let disk = after.disk(id);
        let old = before.disk(id);
        let is_restarted = after.timer(id, ELECTION).is_some_and(|(at, _)| at == after.now_ms());
        if is_restarted && (disk.voted_for, disk.term) != (old.voted_for, old.term) {
            votes.push((id, disk, after.now_ms()));
        }
        // Of several candidates in one term, only the first has won the race.
        if before.ids().all(|other| before.disk(other).term < disk.term)
            && disk.voted_for == Some(id)
            && before.timer(id, ELECTION).is_some_and(|(_, due)| due == after.now_ms())
        {
            // A leader that is gone leaves a new race.
            winner = seen.node(id).map(|_| (id, after.now_ms(), before));
            break;
        }
    }
    let mut part = Part::new(PartKind::Race, "Election timers", 0, Vec::new());
    let (least, most) = (seen.settings()[0], seen.settings()[1]);
    part.note = worded!("Timeouts are random: {0} to {1} ms.", least, most);
    if let Some((id, at_ms, _)) = winner {
        part.name = worded!("Why {0}? Its timer ran out first.", id);
        part.size = at_ms;
    }
    let shown = winner.as_ref().map_or(seen, |(.., before)| before);
    for id in seen.ids() {
        let mut cell = Cell::new(String::new(), 0, CellState::Missing);
        let is_leader = shown.node(id).is_some_and(Node::is_leader);
        if let Some((at, to)) = shown.timer(id, ELECTION).filter(|_| !is_leader) {
            let is_first = winner.as_ref().is_some_and(|(first, ..)| *first == id);
            cell.state = if is_first { CellState::Now } else { CellState::Open };
            cell.note.push_str(if is_first { "ran out" } else { "" });
            (cell.at, cell.to, cell.text) = (at, to, worded!("{0} ms", to - at));
        } else {
            cell.text.push_str(if is_leader { "leader" } else { "crashed" });
        }
        part.cells.push(cell);
    }
    for (id, disk, at_ms) in votes {
        if let Some((first, _, before)) = &winner
            && (disk.voted_for, disk.term) == (Some(*first), before.disk(*first).term + 1)
            && id != *first
            && part.cells[id.index()].to > at_ms
        {
            let text = worded!("votes for {0} and restarts its timer", first);
            part.cells
                .push(Cell { to: at_ms, ..Cell::entry(id.0.into(), text, 0, CellState::Settled) });
        }
    }
    part
}
