//! Raft's figure: the nodes' logs, aligned by index. A scenario without data is about elections, so its
//! figure shows the nodes in a circle with their election timers.

use super::log::Command;
use super::race::race;
use super::state::{Disk, Role};
use super::{Ghost, Node, Raft};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Entry, Group, LinkLabel, Log, Mark, NodePicture, Part, Picture, Tally,
    Tile,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::parts::last_entries;
use stdx::{Phrase, Say, phrase};

type Seen<'a> = Observation<'a, Raft>;

/// How many of a log's last entries are drawn as one box each. Earlier entries of one term share a box.
const ENTRIES_MAX: u64 = 16;
/// The maximum number of boxes drawn for a log's entries. One more box stands for all earlier entries.
const CELLS_MAX: usize = 24;
/// From this many voters on, the label "on 4 of 7 logs" drops its "on" to fit beside the logs.
const BRIEF_FROM: u32 = 7;
/// For how many simulation steps an overwritten entry is still drawn.
const GONE_STEPS: usize = 12;

/// The indexes of `AppendEntries` and `AppendReply` in `message::KINDS`.
const HEARTBEATS: [u8; 2] = [4, 5];
/// The index of `RequestVoteReply` in `message::KINDS`.
const VOTE: u8 = 3;
/// The label on the arrow from a voter to the candidate that has counted its vote.
const YES: &str = "vote yes";
const LEGENDS: [&str; 2] = [
    "dashed: not known to be committed; red: conflicts with the leader",
    "dashed: not known to be committed",
];

pub fn node_picture(local: &LocalState<'_, Raft>) -> NodePicture {
    let (log, commit) = (&local.disk.log, local.node.map_or(0, |node| node.commit));
    let entry = |index| Some(cell_of(index, log.get(index)?, known_state(index, commit)));
    let entries = last_entries(log.last_index(), ENTRIES_MAX, &entry);
    local.node.map(role).unwrap_or_default().with_log(log.last_index(), entries)
}

/// What the figure says about a running node: a phrase such as "voted for n2", a candidate's vote count, and
/// the word "follower" (if it is a voter) or "leader" (unless it is transferring leadership).
fn role(node: &Node) -> NodePicture {
    let configuration = &**node.configuration_up_to(u64::MAX).1;
    match &node.role {
        Role::Follower if configuration.electorate().contains(node.id) => {
            match (node.leader, node.disk.voted_for) {
                (Some(leader), _) if leader != node.id => {
                    NodePicture::new("follower", &phrase!("follows {0}", leader))
                }
                (_, Some(other)) if other != node.id => {
                    NodePicture::new("follower", &phrase!("voted for {0}", other))
                }
                _ => NodePicture::new("follower", "waits for a leader"),
            }
        }
        Role::Follower if configuration.learners.contains(node.id) => {
            NodePicture::new("", "learns the log")
        }
        Role::Follower => NodePicture::new("", "is no member"),
        Role::PreCandidate { granted } => {
            NodePicture::new("", "pre-candidate").with_tally(tally(node, "pre-votes", *granted))
        }
        Role::Candidate { granted } => {
            let votes = Tally { answer: YES, ..tally(node, "votes", *granted) };
            NodePicture::new("", "wants to lead").with_tally(votes)
        }
        Role::Leader(leader) => match leader.transferee {
            Some(target) => NodePicture::new("", &phrase!("hands over to {0}", target)),
            None => NodePicture::new("leader", "leads"),
        },
    }
}

/// The vote counter drawn at a candidate: one slot per voter, filled for those in `granted`.
fn tally(node: &Node, name: &str, granted: NodeSet) -> Tally {
    let voters = node.configuration_up_to(u64::MAX).1.electorate().len();
    Tally { needed: voters / 2 + 1, ..Tally::new(name, voters, granted) }
}

fn known_state(index: u64, commit: u64) -> CellState {
    if index <= commit { CellState::Settled } else { CellState::Open }
}

fn cell_of(index: u64, entry: &super::Entry, state: CellState) -> Entry {
    match &entry.command {
        Command::Blank => Entry::no_op(index, entry.term, state),
        Command::Request(it) => Entry::of_operation(index, &it.operation, entry.term, state),
        Command::Configuration(it) => Entry::new(index, it.said(), entry.term, state),
    }
}

/// Draws the cluster. `ghost`, the invariant checker's record of the run, is passed separately because Raft
/// implementations loaded as wasm modules keep it inside a record of their own.
pub fn figure(seen: &Seen<'_>, ghost: &Ghost) -> Picture {
    let (leading, mut commit) = (leading(seen), 0);
    let leader = leading.map(|node| node.id);
    for id in seen.ids() {
        commit = commit.max(seen.node(id).map_or(0, |node| node.commit));
        // An entry stays committed even if every node that knew of the commit has crashed.
        let current = leader.filter(|it| seen.disk(*it).term >= seen.disk(id).term);
        commit = commit.max(ghost.committed_in(&seen.disk(current.unwrap_or(id)).log));
    }
    let mut figure = Picture { summary: summary(seen, leader), ..Picture::default() };
    if seen.is_large() {
        return figure;
    }
    let has_data = seen.keys() > 0
        || !seen.history().records().is_empty()
        || seen.ids().any(|id| seen.disk(id).configuration_up_to(u64::MAX).is_some());
    for id in seen.ids() {
        let own = node_picture(&seen.local(id));
        let votes = match own.tally.count {
            0 => winning_votes(seen, id)
                .unwrap_or_else(|| Tally::new("votes", 0, NodeSet::default())),
            _ => own.tally,
        };
        if !has_data && (votes.is_won || !votes.answer.is_empty()) {
            for kind in HEARTBEATS {
                figure.kind(kind).is_background = true;
            }
        }
        let mut tile = Tile::of(id, vec![votes.into()]);
        // A node in the leader's term is labelled just "follower" or "leader". Any other node keeps its
        // longer phrase, such as "voted for n2".
        let is_in_term = leading.is_some_and(|leader| leader.disk.term == seen.disk(id).term);
        tile.activity = Some(own.status).filter(|status| is_in_term && !status.is_empty());
        if has_data {
            let mut entries = Log::new("index", log(seen, id, own.entries, leader));
            if let Some(node) = seen.node(id).filter(|node| node.disk.log.last_index() > 1) {
                entries.summary = phrase!(
                    "{0|entry|entries}, commit index {1}",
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
        // Votes still in flight to the elected leader are drawn grey; the label "late vote" explains why.
        for (voter, winner) in
            seen.ids().filter_map(|id| Some((id, leader.filter(|it| *it != id)?)))
        {
            let text = "late vote".to_owned();
            figure.link_labels.push(LinkLabel {
                from: voter,
                to: winner,
                kind: VOTE,
                text: text.into(),
                is_muted: false,
            });
        }
        return figure;
    }
    figure.arrangement = Arrangement::Rows;
    let former = leading.and_then(|leader| former_majority(seen, leader));
    if let Some(group) = &former {
        // A note explains the entry that a majority stored but never committed, so do not also draw it red as
        // a conflict. Clients that have long been waiting for an answer are irrelevant to that note.
        let cells =
            figure.tiles.iter_mut().filter_map(Tile::log_mut).flat_map(|log| &mut log.entries);
        for cell in
            cells.filter(|it| Some(it.first) == group.index && it.state == CellState::Conflict)
        {
            cell.state = CellState::Open;
        }
        figure.add_bystanders(seen.quiet_clients(|record| record.completion.is_none()));
    }
    let own = seen.of_each(|node| node.commit);
    let mark = match own.contains(&Some(commit)) {
        true => phrase!("commit index {0}", commit),
        false => phrase!("committed up to {0}", commit),
    };
    let mut cells = figure.tiles.iter().flat_map(Tile::entries);
    let has_conflict = cells.any(|cell| cell.state == CellState::Conflict);
    figure.parts.push(Mark::new(mark, commit, own, &LEGENDS[usize::from(!has_conflict)..]).into());
    match (former, leading) {
        (Some(group), _) => figure.parts.push(group.into()),
        (None, Some(leader)) if leader.disk.log.last_index() > commit => {
            copies(seen, leader, &mut figure.parts)
        }
        _ => {}
    }
    figure
}

/// The running leader with the highest term, if any.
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

fn summary(seen: &Seen<'_>, leader: Option<NodeId>) -> Phrase {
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
        (Some(id), Some(old)) => phrase!(
            "{0} timed out and asks for votes in term {1}. {2} still leads term {3}.",
            id,
            term_of(id),
            old,
            term_of(old)
        ),
        (Some(id), _) => phrase!("{0} timed out and asks for votes in term {1}.", id, term_of(id)),
        (_, Some(id)) => phrase!("{0} leads term {1}.", id, term_of(id)),
        _ => "No node leads.".into(),
    }
}

/// True if `id` has won an election, and the run has not moved on: no other node follows it yet, and no
/// client's entry has come.
pub(super) fn is_just_elected(seen: &Seen<'_>, id: NodeId) -> bool {
    let Some(Disk { term, log, .. }) = seen.node(id).filter(|it| it.is_leader()).map(|it| &it.disk)
    else {
        return false;
    };
    let has_moved_on = |other: NodeId| {
        let theirs = seen.disk(other).term;
        theirs > *term
            || theirs == *term && seen.node(other).is_some_and(|node| node.leader == Some(id))
    };
    let last = log.get(log.last_index()).filter(|entry| entry.term == *term);
    last.is_none_or(|entry| matches!(entry.command, Command::Blank))
        && !seen.ids().any(|other| other != id && has_moved_on(other))
}

/// The votes that have just elected `id`. A leader does not keep them, so they come from earlier states.
fn winning_votes(seen: &Seen<'_>, id: NodeId) -> Option<Tally> {
    if !is_just_elected(seen, id) {
        return None;
    }
    let ((candidate, mut voters), won) = seen.latest(|past| match past.node(id)?.role {
        Role::Candidate { granted } => Some((past.node(id)?, granted)),
        _ => None,
    })?;
    let won = won?;
    if let Some(last) = won.sender() {
        voters.insert(last);
    }
    let answer = if seen.steps_since(&won) == 0 { YES } else { "" };
    Some(Tally { is_won: true, answer, ..tally(candidate, "votes", voters) })
}

/// The boxes drawn for a node's log: older entries merged by term, the last entries (`cells`), and recently
/// overwritten ones. Boxes that conflict with the leader's log are flagged.
fn log(seen: &Seen<'_>, id: NodeId, mut cells: Vec<Entry>, leader: Option<NodeId>) -> Vec<Entry> {
    let log = &seen.disk(id).log;
    let commit = seen.node(id).map_or(log.base(), |node| node.commit);
    let mut index = log.last_index() - cells.len() as u64;
    while let Some(entry) = log.get(index).filter(|_| cells.len() < CELLS_MAX) {
        let floor = if index > commit { commit } else { log.base() };
        let first = log.first_index_of_run(index).max(floor + 1);
        let fold = Entry::new(index, Phrase::default(), entry.term, known_state(index, commit));
        cells.insert(0, Entry { first, ..fold });
        index = first - 1;
    }
    if let Some(theirs) = leader.map(|it| seen.disk(it)).filter(|it| it.term >= seen.disk(id).term)
    {
        for cell in &mut cells {
            if theirs.log.term_at(cell.last).is_some_and(|term| term != cell.colour) {
                cell.state = if cell.last <= commit { CellState::Bad } else { CellState::Conflict };
            }
        }
    }
    if index > 0 {
        cells.insert(0, Entry::sealed(index, if index <= log.base() { "snapshot" } else { "…" }));
    }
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

/// The voters that store the leader's last entry, labelled with their count, and whether they are a quorum.
fn holders(seen: &Seen<'_>, leader: &Node) -> (Group, bool) {
    let (index, term) = (leader.disk.log.last_index(), leader.disk.log.last_term());
    let configuration = leader.configuration_up_to(u64::MAX).1;
    let (voters, mut holders) = (configuration.electorate(), NodeSet::default());
    for id in voters.iter() {
        if seen.disk(id).log.term_at(index) == Some(term) {
            holders.insert(id);
        }
    }
    let among = |part: NodeSet| part.iter().filter(|id| holders.contains(*id)).count();
    let name = match voters.len() {
        // A joint configuration needs two majorities, so count the old and the new voters separately.
        _ if configuration.is_joint() => {
            let (old, new) = (configuration.outgoing, configuration.voters);
            phrase!("old {0} of {1}, new {2} of {3}", among(old), old.len(), among(new), new.len())
        }
        count if count >= BRIEF_FROM => phrase!("{0} of {1|log|logs}", holders.len(), count),
        count => phrase!("on {0} of {1|log|logs}", holders.len(), count),
    };
    (Group { index: Some(index), ..Group::new(&name, holders) }, configuration.is_quorum(holders))
}

/// Detects the paper's figure 8: the previous leader's last entry, from before its own term, was on a
/// majority but uncommitted, and `leader`'s log neither has it nor extends past it. Returns that majority.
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
    group.note = phrase!(
        "{0}, yet not committed: a leader counts replicas only for its own term, and {1}’s was {2}.",
        group.name,
        former.id,
        former.disk.term
    );
    group.name = phrase!("a majority had {0}", cell_of(index, entry, CellState::Open).text);
    group.is_open = true;
    Some(group)
}

/// Adds to the figure which voters store the leader's uncommitted last entry and, for an entry of its own
/// term outside a joint configuration, how many of these copies the leader knows of.
fn copies(seen: &Seen<'_>, leader: &Node, parts: &mut Vec<Part>) {
    let (mut group, is_quorum) = holders(seen, leader);
    let is_own = leader.disk.log.last_term() == leader.disk.term;
    let configuration = leader.configuration_up_to(u64::MAX).1;
    group.note = Phrase::from(match (is_quorum, is_own) {
        (false, _) if configuration.is_joint() => "not a majority of each yet",
        (true, true) if configuration.is_joint() => "a majority of each",
        (false, _) => "not a majority yet",
        (true, true) => "a majority",
        (true, false) => "a majority, but of an earlier term",
    });
    if let Role::Leader(state) = &leader.role
        && is_own
        && !configuration.is_joint()
    {
        let mut counted = NodeSet::default();
        for id in configuration.voters.iter() {
            if state.matched.get(id.index()) >= group.index.as_ref() {
                counted.insert(id);
            }
        }
        let name = phrase!("{0} has counted", leader.id);
        let majority = configuration.voters.len() / 2 + 1;
        parts.push(Tally::new(&name, majority, counted).into());
    }
    parts.push(group.into());
}
