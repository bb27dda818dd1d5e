//! Display names for nodes whose roles are fixed. The page substitutes them for the node ids in all displayed
//! text (`www/core/node-names.js`), so a node keeps its id wherever that substitution would be ambiguous.

use crate::model::history::History;
use crate::model::ids::NodeId;
use crate::model::operation::Operation;
use stdx::{Phrase, Say};

/// The display name for each of `roles`; empty for an empty role. Nodes that share a role are numbered: “app
/// 1”, “app 2”. The substitution must not alter `user_words`, or the clients' keys and values.
pub fn role_names(roles: &[&str], history: &History, user_words: &[&str]) -> Vec<Phrase> {
    let mut names: Vec<Phrase> = Vec::new();
    for role in roles {
        let count = |name: &str| roles.iter().filter(|it| it.eq_ignore_ascii_case(name)).count();
        let is_free = |name: &Phrase| {
            count(name.as_str()) == 0
                && !names.iter().any(|it| it.as_str().eq_ignore_ascii_case(name.as_str()))
        };
        names.push(match count(role) {
            // A one-letter name would be mistaken for a client.
            _ if role.len() < 2 || mentioned(role).next().is_some() => Phrase::default(),
            1 => role.said(),
            _ => (1..=2 * roles.len())
                .map(|number| Phrase::field(&role, &number))
                .find(is_free)
                .unwrap_or_default(),
        });
    }
    let data = history.records().iter().flat_map(|record| texts(&record.operation));
    for node in data.chain(user_words.iter().copied()).flat_map(mentioned) {
        if let Some(name) = names.get_mut(node.index()) {
            *name = Phrase::default();
        }
    }
    names
}

/// The nodes whose ids occur as words in a text.
fn mentioned(text: &str) -> impl Iterator<Item = NodeId> {
    let words = text.split(|it: char| !it.is_ascii_alphanumeric() && it != '_');
    words.filter_map(|word| word.strip_prefix('n')?.parse::<u16>().ok()?.checked_sub(1).map(NodeId))
}

/// The strings in an operation. Unlike `Operation::parts`, this does not allocate, which matters because
/// every frame reads the whole history.
fn texts(operation: &Operation) -> [&str; 3] {
    use Operation::{Append, Cas, Enqueue, Propose, Put, Transfer};
    let key = operation.key();
    match operation {
        Put { value, .. }
        | Append { value, .. }
        | Enqueue { value, .. }
        | Propose { value, .. } => [key, value, ""],
        Cas { expected, value, .. } => [key, expected, value],
        Transfer { payee, .. } => [key, payee, ""],
        _ => [key, "", ""],
    }
}
