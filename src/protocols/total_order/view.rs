//! What the page displays for a node of active replication.

use super::log::{Entry, Log};
use super::state::{Disk, Node, Role};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::view::{Field, LOG_CELLS_MAX, LogCell, LogView, NodeView, Shape, WholeLog};
use stdx::{Say, phrase};

/// What the page shows of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let (role, shape) = match node.role {
        Role::Replica => ("replica", Shape::Plain),
        Role::Collector(_) => ("collector", Shape::Dashed),
        Role::Sequencer { .. } => ("sequencer", Shape::Double),
        Role::Recovering(_) => ("recovering", Shape::Dashed),
    };
    let mut view = disk_fields(&node.disk, node.stable);
    view.role = role;
    view.shape = shape;
    // The badges give the last numbers received and delivered. They are short to fit inside the node.
    view.badges =
        vec![phrase!("got {0}", node.disk.log.len()), phrase!("done {0}", node.delivered_up_to)];
    view.volatile = vec![
        Field::new("role", role),
        Field::new("sequencer of the epoch", node.sequencer()),
        Field::new("stable up to", node.stable),
        Field::new("delivered up to", node.delivered_up_to),
    ];
    if !node.early.is_empty() {
        let numbers: Vec<String> = node.early.keys().map(u64::to_string).collect();
        view.volatile.push(Field::new("held back", numbers.join(" ")));
    }
    if !node.pending.is_empty() {
        let each = |cast: &super::Cast| cast.request.operation.to_string();
        let list: Vec<String> = node.pending.iter().map(each).collect();
        view.volatile.push(Field::new("broadcast, not delivered", list.join(" · ")));
    }
    match &node.role {
        Role::Replica => {}
        Role::Recovering(recovery) => {
            let told: NodeSet = recovery.told.keys().copied().collect();
            view.volatile.push(Field::new("told by", told));
        }
        Role::Collector(collector) => {
            view.volatile.push(Field::new("collected from", collector.heard));
            let (last, epoch) = (collector.log.len(), collector.installed);
            view.volatile.push(Field::new("best history", phrase!("{0} of E{1}", last, epoch)));
        }
        Role::Sequencer { acked } => {
            let each = |(place, up_to): (usize, &u64)| format!("{} {up_to}", NodeId(place as u16));
            let list: Vec<String> = acked.iter().enumerate().map(each).collect();
            view.volatile.push(Field::new("acknowledged", list.join(" · ")));
        }
    }
    view.logs.push(log_view("delivered", false, &node.delivered, u64::MAX));
    view.data = node.store.fields();
    view
}

/// What the page shows of a crashed node: only the contents of its disk.
pub fn disk_view(disk: &Disk) -> NodeView {
    let mut view = disk_fields(disk, 0);
    view.role = "crashed";
    view.badges = vec![phrase!("got {0}", disk.log.len())];
    view
}

fn disk_fields(disk: &Disk, stable: u64) -> NodeView {
    NodeView {
        period: disk.epoch,
        durable: vec![
            Field::new("epoch", disk.epoch),
            Field::new("history of epoch", disk.installed),
            Field::new("starts", disk.starts),
        ],
        logs: vec![log_view("received", true, &disk.log, stable)],
        ..NodeView::default()
    }
}

/// The log in outline, for display: the epoch of each entry, and how far the node knows the log to be stable.
pub fn whole_log(disk: &Disk, node: Option<&Node>) -> WholeLog {
    let log = &disk.log;
    WholeLog {
        periods: log.iter().map(|entry| entry.epoch).collect(),
        committed: node.map_or(0, |node| node.stable.min(log.len())),
    }
}

fn log_view(title: &'static str, durable: bool, log: &Log, stable: u64) -> LogView {
    let cells = last_cells(log, stable);
    LogView { title, durable, skipped: log.len() - cells.len() as u64, cells }
}

fn last_cells(log: &Log, stable: u64) -> Vec<LogCell> {
    let cell = |entry: &std::sync::Arc<Entry>| LogCell {
        index: entry.number,
        period: entry.epoch,
        text: entry.said(),
        committed: entry.number <= stable,
    };
    log.iter().skip((log.len() as usize).saturating_sub(LOG_CELLS_MAX)).map(cell).collect()
}
