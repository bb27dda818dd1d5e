//! The nodes' names, from `show(names = …)` or else from the roles of `cluster(…)`.

use language::Value;
use stdx::Phrase;

use super::super::view;
use super::sources::Sources;
use crate::model::ids::NodeId;
use crate::protocols::role_names::role_names;

/// The names of roles that move between nodes in a failover.
const CHANGING: [&str; 7] =
    ["leader", "primary", "master", "follower", "backup", "standby", "candidate"];

pub fn names(sources: &Sources<'_>) -> Vec<Phrase> {
    let roles = shown(sources).unwrap_or_else(|| declared(sources));
    if roles.is_empty() {
        return roles;
    }
    let program = sources.program;
    let of_messages = program.messages.iter().flat_map(|kind| &kind.fields);
    let fields = program.fields.iter().map(|field| &field.name).chain(of_messages);
    role_names(
        &Vec::from_iter(roles.iter().map(|role| role.as_str().trim())),
        sources.seen.history(),
        &Vec::from_iter(fields.map(|name| &**name)),
    )
}

fn shown(sources: &Sources<'_>) -> Option<Vec<Phrase>> {
    let (_, source) = sources.calls("names").next()?;
    let names = sources.value(source, NodeId(0))?.first(sources.count());
    let texts = names.iter().map(|name| match &name.value {
        Value::Text(text) if !text.contains(char::is_control) => name.words(false),
        _ => Phrase::default(),
    });
    Some(texts.collect())
}

/// The roles declared in `cluster(…)`, as node names. If nodes keep their role in a field, a role such as
/// “primary” only says how a node starts, and is left out.
fn declared(sources: &Sources<'_>) -> Vec<Phrase> {
    let has_role_field = view::role_field(sources.program).is_some();
    let may_change =
        |role: &str| has_role_field && CHANGING.iter().any(|it| it.eq_ignore_ascii_case(role));
    let roles = (0..sources.count()).map_while(|node| sources.declared_role(node));
    roles.map(|role| if may_change(role) { "" } else { role }.into()).collect()
}
