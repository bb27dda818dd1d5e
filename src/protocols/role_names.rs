//! The names of nodes whose roles are fixed. The page puts them in place of the ids in every text for people
//! (`www/core/node-names.js`), so a node keeps its id wherever that replacement would be ambiguous.

use crate::model::history::History;
use crate::model::ids::NodeId;
use crate::model::operation::Operation;
use stdx::{Phrase, Say};

/// The name for each role; empty for an empty role. Nodes that share a role are numbered: “app 1”, “app 2”.
/// `user_words` must reach the reader unchanged, as must the clients' keys and values.
pub fn role_names(roles: &[&str], history: &History, user_words: &[&str]) -> Vec<Phrase> {
    let mut names: Vec<Phrase> = Vec::new();
    for role in roles {
        let count = |name: &str| roles.iter().filter(|it| it.eq_ignore_ascii_case(name)).count();
        let is_free = |name: &Phrase| {
            count(name.as_str()) == 0
                && !names.iter().any(|it| it.as_str().eq_ignore_ascii_case(name.as_str()))
        };
        names.push(match count(role) {
            // A single letter is the name of a client.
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

/// The nodes whose ids are words of a text.
fn mentioned(text: &str) -> impl Iterator<Item = NodeId> {
    let words = text.split(|it: char| !it.is_ascii_alphanumeric() && it != '_');
    words.filter_map(|word| word.strip_prefix('n')?.parse::<u16>().ok()?.checked_sub(1).map(NodeId))
}

/// Unlike `Operation::parts`, this does not allocate: every picture reads the whole history.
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
