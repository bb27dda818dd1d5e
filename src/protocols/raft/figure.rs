//! Raft's figure: the logs aligned by index. A scenario without data is about elections, and gets the circle
//! with the race of the election timers.

use super::log::Command;
use super::race::race;
use super::state::{Disk, Role};
use super::{Node, Raft};
use crate::model::card::Card;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Entry, Group, LinkLabel, Log, Mark, Part, Picture, Tally, Tile,
};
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
const HEARTBEATS: [u8; 2] = [4, 5];
/// The kind of `Message::RequestVoteReply`.
const VOTE: u8 = 3;
const LEGENDS: [&str; 2] = [
    "dashed: not known to be committed; red: conflicts with the leader",
    "dashed: not known to be committed",
];

pub fn figure(seen: &Seen<'_>) -> Picture {
    let (leading, mut commit) = (leading(seen), 0);
    let leader = leading.map(|node| node.id);
    for id in seen.ids() {
        commit = commit.max(seen.node(id).map_or(0, |node| node.commit));
    }
    let mut figure = Picture { summary: summary(seen, leader), ..Picture::default() };
    if seen.is_large() {
        return figure;
    }
    let has_data = seen.keys() > 0 || !seen.history().records().is_empty();
    for id in seen.ids() {
        let votes = votes(seen, id);
        if !has_data && !votes.answer.is_empty() {
            for kind in HEARTBEATS {
                figure.kind(kind).is_background = true;
            }
        }
        let mut tile = Tile::of(id, vec![votes.into()]);
        tile.activity = plain_role(seen, id, leading).map(str::to_owned);
        if has_data {
            let mut entries = Log::new("index", log(seen, id, leader));
            if let Some(node) = seen.node(id).filter(|node| node.disk.log.last_index() > 1) {
                entries.summary = worded!(
                    "{0} entries, commit index {1}",
                    node.disk.log.last_index(),
                    node.commit
                );
            }
            tile.parts.push(entries.into());
            tile.is_hub = seen.node(id).is_some_and(|node| !matches!(node.role, Role::Follower));
        }
        figure.tiles.push(tile);
    }
    if !has_data {
        figure.parts.push(race(seen).into());
        // The label says why a vote that is still on its way to the winner is grey.
        for (voter, winner) in
            seen.ids().filter_map(|id| Some((id, leader.filter(|it| *it != id)?)))
        {
            let text = "late vote".to_owned();
            figure.link_labels.push(LinkLabel {
                from: voter,
                to: winner,
                kind: VOTE,
                text,
                is_muted: false,
            });
        }
        return figure;
    }
    figure.arrangement = Arrangement::Rows;
    let former = leading.and_then(|leader| former_majority(seen, leader));
    if let Some(group) = &former {
        // The group says what becomes of these entries, and clients that have long waited have no part in it.
        let cells =
            figure.tiles.iter_mut().filter_map(Tile::log_mut).flat_map(|log| &mut log.entries);
        for cell in
            cells.filter(|it| Some(it.first) == group.index && it.state == CellState::Conflict)
        {
            cell.state = CellState::Open;
        }
        figure.add_bystanders(seen.quiet_clients(|record| record.completion.is_none()));
    }
    let mark = worded!("commit index {0}", commit);
    let mut cells = figure.tiles.iter().flat_map(Tile::entries);
    let has_conflict = cells.any(|cell| cell.state == CellState::Conflict);
    figure.parts.push(Mark::new(mark, commit, &LEGENDS[usize::from(!has_conflict)..]).into());
    match (former, leading) {
        (Some(group), _) => figure.parts.push(group.into()),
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
fn votes(seen: &Seen<'_>, id: NodeId) -> Tally {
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
    let answer = if has_traces { "vote yes" } else { "" };
    Tally { is_won: node.is_some_and(Node::is_leader), answer, ..Tally::new(name, all, voters) }
}

/// A node's log, followed by the entries that it has just lost.
fn log(seen: &Seen<'_>, id: NodeId, leader: Option<NodeId>) -> Vec<Entry> {
    let log = &seen.disk(id).log;
    let commit = seen.node(id).map_or(log.base(), |node| node.commit);
    let leading = leader.filter(|leader| seen.disk(*leader).term >= seen.disk(id).term);
    let mut cells = Vec::new();
    let mut index = log.last_index();
    while index > 0 {
        let entry =
            known_entry(seen.disk(id), seen.node(id), index).filter(|_| cells.len() < CELLS_MAX);
        let Some(mut cell) = entry else {
            let text = if index <= log.base() { "snapshot" } else { "…" };
            cells.push(Entry::sealed(index, text));
            break;
        };
        let theirs = leading.and_then(|leader| seen.disk(leader).log.term_at(index));
        if theirs.is_some_and(|term| term != cell.colour) {
            cell.state = if index <= commit { CellState::Bad } else { CellState::Conflict };
        }
        let is_folded = index + ENTRIES_MAX <= log.last_index();
        if is_folded {
            let floor = if index > commit { commit } else { log.base() };
            cell.first = log.first_index_of_run(index).max(floor + 1);
            (cell.text, cell.shorter, cell.is_no_op) = Default::default();
        }
        index = cell.first - 1;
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
                cells.push(cell_of(index, entry, CellState::Gone));
            }
        }
    }
    cells
}

/// The nodes that have the leader's last entry, and whether they are a quorum.
fn holders(seen: &Seen<'_>, leader: &Node) -> (Group, bool) {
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
    (Group { index: Some(index), ..Group::new(&name, holders) }, configuration.is_quorum(holders))
}

/// The majority that had the last entry of the leader before, where this leader replaces that entry.
fn former_majority(seen: &Seen<'_>, leader: &Node) -> Option<Group> {
    let is_earlier = |node: &&Node| node.disk.term < leader.disk.term;
    let (past, former) =
        seen.backwards().find_map(|past| leading(&past).filter(is_earlier).map(|it| (past, it)))?;
    let (mut group, is_quorum) = holders(&past, former);
    let (index, log) = (group.index?, &leader.disk.log);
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
    group.name = worded!("a majority had {0}", cell_of(index, entry, CellState::Open).text);
    group.is_open = true;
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
            if state.matched.get(id.index()) >= group.index.as_ref() {
                counted.insert(id);
            }
        }
        let name = worded!("{0} has counted", leader.id);
        let majority = configuration.voters.len() / 2 + 1;
        parts.push(Tally::new(&name, majority, counted).into());
    }
    parts.push(group.into());
}

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(disk: &Disk, node: Option<&Node>) -> Card {
    node.map_or_else(Card::default, activity)
        .with_entries(disk.log.last_index(), &|index| known_entry(disk, node, index))
}

/// An entry as its node knows it; `None` if a snapshot has replaced it.
fn known_entry(disk: &Disk, node: Option<&Node>, index: u64) -> Option<Entry> {
    let entry = disk.log.get(index)?;
    let is_committed = node.is_some_and(|node| index <= node.commit);
    let state = if is_committed { CellState::Settled } else { CellState::Open };
    Some(cell_of(index, entry, state))
}

fn cell_of(index: u64, entry: &super::Entry, state: CellState) -> Entry {
    match &entry.command {
        Command::Blank => Entry::no_op(index, entry.term, state),
        Command::Request(it) => Entry::of_operation(index, &it.operation, entry.term, state),
        Command::Configuration(it) => Entry::new(index, it.to_string(), entry.term, state),
    }
}

fn activity(node: &Node) -> Card {
    let configuration = &**node.configuration_up_to(u64::MAX).1;
    let electorate = configuration.electorate();
    let majority = electorate.len() / 2 + 1;
    match &node.role {
        Role::Follower if configuration.learners.contains(node.id) => Card::of("learns the log"),
        Role::Follower if !electorate.contains(node.id) => Card::of("is no member"),
        Role::Follower => match (node.leader, node.disk.voted_for) {
            (Some(leader), _) if leader != node.id => Card::of(worded!("follows {0}", leader)),
            (_, Some(other)) if other != node.id => Card::of(worded!("voted for {0}", other)),
            _ => Card::of("waits for a leader"),
        },
        Role::PreCandidate { granted } => Card::counting("could it win?", granted.len(), majority),
        Role::Candidate { granted } => Card::counting("wants to lead", granted.len(), majority),
        Role::Leader(leader) => match leader.transferee {
            Some(target) => Card::of(worded!("hands over to {0}", target)),
            None => Card::of("leads"),
        },
    }
}
