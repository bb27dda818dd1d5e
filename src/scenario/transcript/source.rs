//! The lines of a transcript in the terms of source code: roles, payloads and changed fields.

use crate::model::action::{ActionKind, Input};
use crate::model::ids::{Endpoint, MessageId, NodeId};
use crate::model::view::Field;
use crate::world::{World, kind_name};

/// The fields of each node and the ghost state, as they were last printed.
pub(super) struct Fields {
    nodes: Vec<Vec<Field>>,
    ghost: Vec<Field>,
}

impl Fields {
    /// Nothing has been printed.
    pub fn new(world: &World) -> Self {
        Fields { nodes: vec![Vec::new(); world.config().nodes.into()], ghost: Vec::new() }
    }

    /// A line for each of these nodes that has changed, and one for the ghost state.
    pub fn changes(&mut self, world: &World, nodes: &[NodeId]) -> Vec<String> {
        let mut lines = Vec::new();
        for node in nodes {
            let view = world.node_view(*node);
            let now = [view.durable, view.volatile].concat();
            let name = with_role(world, Endpoint::Node(*node));
            lines.extend(changed(&name, &mut self.nodes[node.index()], now));
        }
        lines.extend(changed("ghost", &mut self.ghost, world.ghost_fields()));
        lines
    }
}

/// `n1: count 0 → 1`; a field that is new, as after a restart, has one value.
fn changed(owner: &str, before: &mut Vec<Field>, now: Vec<Field>) -> Option<String> {
    let change = |Field { name, value }: &Field| match before.iter().find(|old| old.name == *name) {
        Some(old) => (old.value != *value).then(|| format!("{name} {} → {value}", old.value)),
        None => Some(format!("{name} {value}")),
    };
    let changes: Vec<String> = now.iter().filter_map(change).collect();
    *before = now;
    (!changes.is_empty()).then(|| format!("{owner}: {}", changes.join(" · ")))
}

/// `n2 (cache)`.
pub(super) fn with_role(world: &World, end: Endpoint) -> String {
    match end.node().and_then(|node| world.config().role(node)) {
        Some(role) => format!("{end} ({role})"),
        None => end.to_string(),
    }
}

/// An action's line, with the roles of those who take part. Call it before the action is applied.
pub(super) fn heading(world: &World, kind: &ActionKind) -> String {
    let (line, inputs) = (world.describe(kind), kind.inputs());
    let line = line.strip_suffix(" ()").unwrap_or(&line);
    let role = |end: Endpoint| end.node().map_or(Some("client"), |node| world.config().role(node));
    let roles = match kind.form().inputs.first() {
        Some(Input::node) => world.config().role(inputs.node).map(str::to_owned),
        Some(Input::message) => (world.message(inputs.message))
            .and_then(|info| Some(format!("{} → {}", role(info.from)?, role(info.to)?))),
        _ => None,
    };
    roles.map_or_else(|| line.to_owned(), |roles| format!("{line}  [{roles}]"))
}

/// `Fill (row 0 · token 1)`.
pub(super) fn payload(world: &World, id: MessageId) -> Option<String> {
    let kind = kind_name(world.sheet(), world.message(id)?.kind);
    let detail = world.message_label(id)?.detail();
    Some(if detail.is_empty() { kind.to_owned() } else { format!("{kind} ({detail})") })
}
