//! The state of a symmetric design with its nodes renamed.

use std::hash::Hash;

use super::{Disk, Message, Node};
use crate::protocol::machine::{Renamer, Value};
use crate::protocol::seen;
use crate::protocol::symmetry::Renaming;
use stdx::stable_hash::StableHasher;

impl Renamer for language::Symmetry {
    fn hash_renamed(&self, value: Value<'_>, names: &Renaming, hasher: &mut StableHasher) {
        let names = &names.numbers();
        match value {
            Value::Node(node) => {
                let Node { state, failure, .. } = seen(&**node);
                (self.node(state, names), failure).hash(hasher);
            }
            Value::Disk(disk) => {
                seen::<Disk>(&**disk).state.as_ref().map(|it| self.node(it, names)).hash(hasher);
            }
            Value::Message(message) => {
                let Message { held, .. } = seen(&**message);
                (held.kind, self.message(held, names)).hash(hasher);
            }
            Value::Ghost(variables) => self.ghost(seen(&**variables), names).hash(hasher),
        }
    }
}
