//! The fields, badges and meters that are displayed for a node, including its progress in the five steps.

use super::history::History;
use super::message::{names, view_fields};
use super::state::{Disk, Node, Primary, Role};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::view::{
    Field, LOG_CELLS_MAX, LogCell, LogView, Meter, NodeView, Shape, WholeLog,
};
use crate::protocol::Cluster;
use stdx::{Phrase, Say, phrase};

/// The name of a running node's role, and its outline.
pub fn role_and_shape(node: &Node) -> (&'static str, Shape) {
    match &node.role {
        Role::Service(_) => ("view service", Shape::Dotted),
        Role::Primary(_) => ("primary", Shape::Double),
        Role::Backup if node.disk.is_acknowledged() => ("backup", Shape::Plain),
        Role::Backup => ("uninitialised", Shape::Dashed),
        Role::Idle => ("idle", Shape::Dashed),
    }
}

/// What the page shows of a running node: its role, view, updates and replication progress.
pub fn node_view(node: &Node) -> NodeView {
    let disk = &node.disk;
    let mut view = disk_fields(disk, stable(&node.role));
    (view.role, view.shape) = role_and_shape(node);
    view.badges = badges(disk, disk.is_acknowledged());
    view.volatile = vec![Field::new("role", view.role)];
    match &node.role {
        Role::Service(service) => {
            let heard: NodeSet = service.heard.keys().copied().collect();
            view.volatile.push(Field::new("heard from", names(heard)));
            view.volatile.push(Field::new("taken for dead by command", names(service.suspected)));
        }
        Role::Primary(primary) => view.volatile.extend(primary_steps(disk, primary)),
        Role::Backup | Role::Idle => view.volatile.extend(backup_steps(disk)),
    }
    view.data = node.store.fields();
    view
}

/// What the page shows of a crashed node: only the contents of its disk.
pub fn disk_view(disk: &Disk) -> NodeView {
    let mut view = disk_fields(disk, 0);
    view.role = "crashed";
    view.badges = badges(disk, disk.is_acknowledged());
    view
}

fn badges(disk: &Disk, is_acknowledged: bool) -> Vec<Phrase> {
    if !disk.serves_views {
        return vec![phrase!("has {0}", disk.history.last())];
    }
    let Some(primary) = disk.view.primary else { return vec!["no view".into()] };
    let mark = if is_acknowledged { "ack" } else { "no ack" };
    let backups = disk.view.backups;
    let who = if backups.is_empty() {
        phrase!("{0} alone", primary)
    } else {
        format!("{primary} + {backups}").into()
    };
    vec![who, mark.into()]
}

fn disk_fields(disk: &Disk, stable: u64) -> NodeView {
    let mut durable = view_fields(&disk.view);
    durable.push(Field::new("acknowledged view", disk.acknowledged));
    if disk.is_new.0 {
        durable.push(Field::new("disk", "new"));
    }
    let mut logs = Vec::new();
    if !disk.serves_views {
        durable.push(Field::new("updates", disk.history.last()));
        durable.push(Field::new("updates thrown away", disk.discarded));
        logs.push(log_view(&disk.history, stable));
    }
    NodeView { period: disk.view.number, durable, logs, ..NodeView::default() }
}

/// The lines shown in a primary's details: one per replication step (initialise, detect, update, notify,
/// acknowledge), then how many clients wait and up to which update it has answered.
fn primary_steps(disk: &Disk, primary: &Primary) -> Vec<Field> {
    let backups = disk.view.backups;
    let missing = backups.without(primary.initialised);
    let initialise = if missing.is_empty() {
        phrase!("done: {0}", names(backups))
    } else {
        phrase!("awaited: {0}", missing)
    };
    let detect = match &primary.detected {
        None => "nothing yet".into(),
        Some(operation) if operation.is_read() => phrase!("{0}: no change", operation),
        Some(operation) => phrase!("{0}: a change", operation),
    };
    let last = disk.history.last();
    let is_behind =
        |backup: &NodeId| primary.acknowledged.get(backup).is_none_or(|index| *index < last);
    let behind: NodeSet = backups.iter().filter(is_behind).collect();
    let notify = if behind.is_empty() { "all notified".to_owned() } else { names(behind) };
    let each = |(backup, index): (&NodeId, &u64)| format!("{backup} {index}");
    let indexes: Vec<String> = primary.acknowledged.iter().map(each).collect();
    let mut fields = vec![
        Field::new("initialise", initialise),
        Field::new("detect", detect),
        Field::new("update", update(disk)),
        Field::new("notify", notify),
        Field::new(
            "acknowledge",
            if indexes.is_empty() { "none".to_owned() } else { indexes.join(" · ") },
        ),
        Field::new("clients waiting", primary.waiting.len()),
    ];
    if primary.is_alone.0 {
        fields.push(Field::new("waits for its backups", "no"));
    }
    if primary.stable > 0 {
        fields.push(Field::new("answered up to", primary.stable));
    }
    fields
}

/// The lines shown in a backup's details: whether it has the state, its last update and its last index.
fn backup_steps(disk: &Disk) -> Vec<Field> {
    let is_ready = disk.is_acknowledged() && !disk.serves_views;
    let initialise = if is_ready { "done" } else { "awaited" };
    vec![
        Field::new("initialise", initialise),
        Field::new("update", update(disk)),
        Field::new("acknowledge", if is_ready { disk.history.last() } else { 0 }),
    ]
}

fn update(disk: &Disk) -> Phrase {
    match disk.history.last_update() {
        None => phrase!("none"),
        Some(update) => phrase!("{0}: {1}", disk.history.last(), update.change),
    }
}

/// The view number of every update, and the highest index that the node has answered as primary.
pub fn whole_log(disk: &Disk, node: Option<&Node>) -> WholeLog {
    WholeLog {
        periods: disk.history.iter().map(|(_, update)| update.view).collect(),
        committed: node.map_or(0, |node| stable(&node.role)),
    }
}

/// The index of the latest update revealed in an answer to a client. Only a primary knows it; others give 0.
pub fn stable(role: &Role) -> u64 {
    match role {
        Role::Primary(primary) => primary.stable,
        _ => 0,
    }
}

fn log_view(history: &History, stable: u64) -> LogView {
    let cells = last_cells(history, stable);
    LogView { title: "updates", durable: true, skipped: history.last() - cells.len() as u64, cells }
}

fn last_cells(history: &History, stable: u64) -> Vec<LogCell> {
    let cell = |(index, update): (u64, &std::sync::Arc<super::Update>)| LogCell {
        index,
        period: update.view,
        text: update.change.said(),
        committed: index <= stable,
    };
    history.iter().skip((history.last() as usize).saturating_sub(LOG_CELLS_MAX)).map(cell).collect()
}

/// Two counts shown for the newest running primary: backups that have all its updates, and updates whose
/// clients it has answered.
pub fn meters(cluster: &Cluster<'_, super::PrimaryBackup>) -> Vec<Meter> {
    let primaries = cluster.ids().filter_map(|id| cluster.node(id));
    let latest = primaries
        .filter(|node| matches!(node.role, Role::Primary(_)))
        .max_by_key(|node| node.disk.view.number);
    let Some(node) = latest else { return Vec::new() };
    let Role::Primary(primary) = &node.role else { return Vec::new() };
    let history = &node.disk.history;
    let (last, chain) = (history.last(), history.chain_at(history.last()));
    let has_all = |id: &NodeId| {
        let copy = &cluster.disk(*id).history;
        copy.last() == last && copy.chain_at(last) == chain
    };
    let backups = node.disk.view.backups;
    vec![
        Meter {
            name: "backups with the whole state",
            value: backups.iter().filter(has_all).count() as u64,
            of: u64::from(backups.len()),
        },
        Meter { name: "updates answered for", value: primary.stable, of: last },
    ]
}
