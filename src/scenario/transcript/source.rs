//! The lines of a transcript in the terms of source code: roles, payloads and changed fields.

use crate::model::action::{ActionKind, Input};
use crate::model::ids::{Endpoint, MessageId, NodeId};
use crate::model::view::Field;
use crate::protocol::source_code::ChangedPart;
use crate::world::{World, kind_name};

/// The fields of each node and the ghost state, as they were last printed.
pub(super) struct Fields {
    nodes: Vec<Vec<Field>>,
    ghost: Vec<Field>,
    /// The world as it was when fields were last printed.
    world: World,
}

impl Fields {
    /// Starts with no fields printed yet.
    pub fn new(world: &World) -> Self {
        let nodes = vec![Vec::new(); world.config().nodes.into()];
        Fields { nodes, ghost: Vec::new(), world: world.clone() }
    }

    /// A line for each of these nodes that has changed, and one for the ghost state.
    pub fn changes(&mut self, world: &World, nodes: &[NodeId]) -> Vec<String> {
        let (mut lines, before) = (Vec::new(), std::mem::replace(&mut self.world, world.clone()));
        for node in nodes {
            let now = fields_of(world, *node);
            let name = with_role(world, Endpoint::Node(*node));
            let parts = |field: &str| world.changed_parts(&before, Some(*node), field);
            lines.extend(changed(&name, &mut self.nodes[node.index()], now, &parts));
        }
        let parts = |field: &str| world.changed_parts(&before, None, field);
        lines.extend(changed("ghost", &mut self.ghost, world.ghost_fields(), &parts));
        lines
    }
}

/// The line for the fields of one node that a step has changed.
pub(crate) fn changes_at(before: &World, after: &World, node: NodeId) -> Option<String> {
    let parts = |field: &str| after.changed_parts(before, Some(node), field);
    changed(&node.to_string(), &mut fields_of(before, node), fields_of(after, node), &parts)
}

fn fields_of(world: &World, node: NodeId) -> Vec<Field> {
    let view = world.node_view(node);
    [view.durable, view.volatile].concat()
}

/// Formats the changed fields as a line such as `n1: count 0 → 1`. A new field, as after a restart, shows
/// only its current value.
fn changed(
    owner: &str,
    before: &mut Vec<Field>,
    now: Vec<Field>,
    parts: &dyn Fn(&str) -> Vec<ChangedPart>,
) -> Option<String> {
    let change = |Field { name, value }: &Field| match before.iter().find(|old| old.name == *name) {
        Some(old) => (old.value != *value).then(|| match &parts(name.as_str())[..] {
            [] => format!("{name} {} → {value}", old.value),
            parts => Vec::from_iter(parts.iter().map(ChangedPart::text)).join(" · "),
        }),
        None => Some(format!("{name} {value}")),
    };
    let changes: Vec<String> = now.iter().filter_map(change).collect();
    *before = now;
    (!changes.is_empty()).then(|| format!("{owner}: {}", changes.join(" · ")))
}

/// An endpoint's name with its declared role, such as `n2 (cache)`.
pub(super) fn with_role(world: &World, end: Endpoint) -> String {
    match end.node().and_then(|node| world.config().role(node)) {
        Some(role) => format!("{end} ({role})"),
        None => end.to_string(),
    }
}

/// An action's line, with the roles of those who take part. Call it before the action is applied.
pub(super) fn heading(world: &World, kind: &ActionKind) -> String {
    let (line, inputs) = (world.describe(kind), kind.inputs());
    let line = line.as_str().strip_suffix(" ()").unwrap_or(line.as_str());
    let role = |end: Endpoint| end.node().map_or(Some("client"), |node| world.config().role(node));
    let roles = match kind.form().inputs.first() {
        Some(Input::node) => world.config().role(inputs.node).map(str::to_owned),
        Some(Input::message) => (world.message(inputs.message))
            .and_then(|info| Some(format!("{} → {}", role(info.from)?, role(info.to)?))),
        _ => None,
    };
    roles.map_or_else(|| line.to_owned(), |roles| format!("{line}  [{roles}]"))
}

/// A message's kind with its fields, such as `Fill (row 0 · token 1)`.
pub(super) fn payload(world: &World, id: MessageId) -> Option<String> {
    let kind = kind_name(world.descriptor(), world.message(id)?.kind);
    let detail = world.message_label(id)?.detail();
    Some(if detail.is_empty() { kind.to_owned() } else { format!("{kind} ({detail})") })
}
