//! The fields, badges and log cells that are displayed for a Raft node.

use super::log::{Command, Log};
use super::state::{Disk, Node, Role};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::view::{
    Field, Formula, LOG_CELLS_MAX, LogCell, LogView, NodeView, Quorum, Shape, WholeLog,
};
use stdx::{Say, phrase};

/// The name of a running node's role, and its outline.
pub fn role_and_shape(node: &Node) -> (&'static str, Shape) {
    let configuration = node.configuration_up_to(u64::MAX).1;
    match node.role {
        Role::Follower if configuration.electorate().contains(node.id) => {
            ("follower", Shape::Plain)
        }
        Role::Follower if configuration.learners.contains(node.id) => ("learner", Shape::Dotted),
        Role::Follower => ("outside", Shape::Dotted),
        Role::PreCandidate { .. } => ("pre-candidate", Shape::Dotted),
        Role::Candidate { .. } => ("candidate", Shape::Dashed),
        Role::Leader(_) => ("leader", Shape::Double),
    }
}

/// What the page shows of a running node: its role, log, commit index and other variables.
pub fn node_view(node: &Node) -> NodeView {
    let configuration = &**node.configuration_up_to(u64::MAX).1;
    let (role, shape) = role_and_shape(node);
    let log = &node.disk.log;
    let mut view = disk_fields(&node.disk, node.commit);
    view.role = role;
    view.shape = shape;
    view.badges = vec![phrase!("log {0}", log.last_index()), phrase!("commit {0}", node.commit)];
    if configuration.is_joint() {
        // The label "joint" goes first, so that it is shown even if the node's drawing has room for only one.
        view.badges.insert(0, "joint".into());
    } else if log.base() > 0 {
        view.badges.push(phrase!("snap {0}", log.base()));
    }
    view.volatile = vec![
        Field::new("role", role),
        Field::new("configuration", configuration),
        Field::new("leader", node.leader.map_or("none".to_owned(), |leader| leader.to_string())),
        Field::new("commit index", node.commit),
        Field::new("last applied", node.applied),
    ];
    match &node.role {
        Role::Follower => {}
        Role::PreCandidate { granted } => {
            view.volatile.push(Field::new("would vote", names(*granted)))
        }
        Role::Candidate { granted } => view.volatile.push(Field::new("votes", names(*granted))),
        Role::Leader(leader) => {
            view.volatile.push(Field::new("next index", per_node(&leader.next)));
            view.volatile.push(Field::new("match index", per_node(&leader.matched)));
            view.volatile.push(Field::new("heard from", names(leader.heard)));
            if leader.round > 0 {
                view.volatile.push(Field::new("round", leader.round));
                view.volatile.push(Field::new("round answered", per_node(&leader.answered)));
            }
            if leader.lease_until_ms > 0 {
                view.volatile
                    .push(Field::new("lease until", phrase!("{0} ms", leader.lease_until_ms)));
            }
            if !leader.reads.is_empty() {
                view.volatile.push(Field::new("reads waiting", leader.reads.len()));
            }
            if let Some(target) = leader.transferee {
                view.volatile.push(Field::new("handing over to", target));
            }
            for (position, change) in leader.changes().enumerate() {
                let name = match (change.is_wanted, position) {
                    (true, 0) => "waits to change to",
                    (true, _) => "then to",
                    (false, _) => "collected",
                };
                view.volatile.push(Field::new(name, &change.target));
            }
        }
    }
    view.data = node.store.fields();
    view
}

/// What the page shows of a crashed node: only the contents of its disk.
pub fn disk_view(disk: &Disk) -> NodeView {
    let mut view = disk_fields(disk, 0);
    view.role = "crashed";
    view.badges = vec![phrase!("log {0}", disk.log.last_index())];
    if let Some(snapshot) = &disk.snapshot {
        view.data = snapshot.store.fields();
    }
    view
}

fn disk_fields(disk: &Disk, commit: u64) -> NodeView {
    let voted_for = disk.voted_for.map_or("nobody".to_owned(), |node| node.to_string());
    let mut durable = vec![Field::new("term", disk.term), Field::new("voted for", voted_for)];
    if disk.serial.0 > 0 {
        durable.push(Field::new("disks lost", disk.serial.0));
    }
    if let Some(snapshot) = &disk.snapshot {
        let (index, term) = (snapshot.last_index, snapshot.last_term);
        durable.push(Field::new("snapshot up to", phrase!("{0} of T{1}", index, term)));
    }
    NodeView {
        period: disk.term,
        durable,
        logs: vec![log_view(&disk.log, commit)],
        ..NodeView::default()
    }
}

/// The log in outline, for display: the terms of the snapshot (if any) and each entry, and the commit index.
pub fn whole_log(disk: &Disk, node: Option<&Node>) -> WholeLog {
    let log = &disk.log;
    let last_included = (log.base() > 0).then(|| log.term_at(log.base()).unwrap_or(0));
    WholeLog {
        periods: last_included.into_iter().chain(log.iter().map(|(_, entry)| entry.term)).collect(),
        committed: node.map_or(log.base(), |node| node.commit),
    }
}

fn log_view(log: &Log, commit: u64) -> LogView {
    let last_included_index = log.base();
    let most = LOG_CELLS_MAX as u64 - u64::from(last_included_index > 0);
    let hidden = (log.last_index() - last_included_index).saturating_sub(most);
    let cell = |(index, entry): (u64, &std::sync::Arc<super::Entry>)| LogCell {
        index,
        period: entry.term,
        text: match &entry.command {
            Command::Blank => "no-op".into(),
            Command::Request(request) => request.operation.said(),
            Command::Configuration(configuration) => configuration.said(),
        },
        committed: index <= commit,
    };
    let entries = log.iter().skip(hidden as usize).map(cell);
    // The displayed log starts with one box for the snapshot, unless entries after it are left out for space.
    let last_included = (last_included_index > 0 && hidden == 0).then(|| LogCell {
        index: last_included_index,
        period: log.term_at(last_included_index).unwrap_or(0),
        text: "snapshot".into(),
        committed: true,
    });
    let skipped = last_included_index + hidden - u64::from(last_included.is_some());
    let cells = last_included.into_iter().chain(entries).collect();
    LogView { title: "log", durable: true, cells, skipped }
}

fn names(nodes: NodeSet) -> String {
    if nodes.is_empty() { "nobody".to_owned() } else { nodes.to_string() }
}

fn per_node(values: &[u64]) -> String {
    let each = |(index, value): (usize, &u64)| format!("{} {value}", NodeId(index as u16));
    values.iter().enumerate().map(each).collect::<Vec<_>>().join(" · ")
}

/// The formula 2f + 1 ≤ n for this number of voters, with the quorum sizes.
pub fn formulas(members: u32) -> Vec<Formula> {
    let faults = (members - 1) / 2;
    let majority = members / 2 + 1;
    vec![Formula {
        text: "2f + 1 ≤ n",
        filled: format!("2·{faults} + 1 ≤ {members}").into(),
        voters: members as u16,
        holds: true,
        meaning: phrase!(
            "Of {0|member|members} a majority is {1}. Any two majorities share a node, and \
             while no more than {2|member is|members are} down a majority is left.",
            members,
            majority,
            faults
        ),
        quorums: vec![
            Quorum { name: "election", size: majority },
            Quorum { name: "commit", size: majority },
        ],
    }]
}
