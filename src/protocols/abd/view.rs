//! The human-readable view of a node's state.

use super::state::{Disk, Node, Operation, Phase};
use crate::model::view::{Field, NodeView, Shape};
use stdx::phrase;

/// The maximum number of registers shown as badges on the node itself.
const BADGES_MAX: usize = 1;

/// The view of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let mut view = disk_fields(&node.disk);
    (view.role, view.shape) = if !node.operations.is_empty() {
        ("coordinator", Shape::Dashed)
    } else {
        ("replica", Shape::Plain)
    };
    view.volatile = vec![
        Field::new("role", view.role),
        Field::new("operations open", node.operations.len()),
        Field::new("rounds begun", node.rounds),
    ];
    view.volatile.extend(node.operations.iter().map(operation_field));
    if let Some(answered) = &node.answered {
        let tag = answered.version.as_ref().map_or("none".to_owned(), |it| it.tag.to_string());
        let words =
            phrase!("{0}: {1} (tag {2})", answered.request.operation, answered.outcome, tag);
        view.volatile.push(Field::new("last answer", words));
    }
    view
}

/// The view of a crashed node, of which the disk is left.
pub fn disk_view(disk: &Disk) -> NodeView {
    NodeView { role: "crashed", ..disk_fields(disk) }
}

fn disk_fields(disk: &Disk) -> NodeView {
    let badge = |(key, version): (&crate::model::operation::Text, &super::Version)| {
        format!("{key}={} {}", version.value, version.tag).into()
    };
    let mut durable = vec![Field::new("starts", disk.starts)];
    durable.extend(
        (disk.registers.iter())
            .map(|(key, version)| Field::new(phrase!("tag of {0}", key), version.tag)),
    );
    durable.extend(disk.puts.iter().map(|(session, known)| {
        Field::new(
            phrase!("session {0}", session),
            phrase!("put {0} has tag {1}", known.sequence, known.tag),
        )
    }));
    NodeView {
        period: disk.registers.values().map(|version| version.tag.counter).max().unwrap_or(0),
        badges: disk.registers.iter().take(BADGES_MAX).map(badge).collect(),
        durable,
        data: (disk.registers.iter())
            .map(|(key, version)| Field::new(&**key, &version.value))
            .collect(),
        ..NodeView::default()
    }
}

fn operation_field(operation: &Operation) -> Field {
    let phase = match &operation.phase {
        Phase::Query { highest: None, .. } => "queries, no tag yet".into(),
        Phase::Query { highest: Some(highest), .. } => {
            phrase!("queries, highest tag {0}", highest.tag)
        }
        Phase::Store { version, .. } => phrase!("stores tag {0}", version.tag),
    };
    Field::new(
        phrase!("operation {0}", operation.number),
        phrase!("{0}: {1}, heard {2}", operation.request.operation, phase, operation.heard),
    )
}
