//! Linearizability without a search, where what was found tells who did it: each value or item of a
//! key was written once. Near-linear in the operations, and exact: there is an order, or none.

use super::{grow_only, queue, register};
use crate::history::Object;
use crate::history::compile::Compiled;
use crate::search::fast_path::FastPath;

/// Tries the method of this type of object on the operations of one key, or of one item of a set.
pub(crate) fn order(compiled: &Compiled, object: Object, indices: &[u32]) -> FastPath {
    let first = indices.first().and_then(|index| compiled.ops[*index as usize].steps.first());
    // Contents from before the history were brought by nobody.
    let begins_empty = first.is_none_or(|step| compiled.start[step.key as usize] == 0);
    match object {
        Object::Register | Object::Kv => register::order(compiled, indices),
        Object::Queue | Object::Bag if begins_empty => queue::order(compiled, indices),
        Object::Set | Object::List if begins_empty => grow_only::order(compiled, indices),
        // A key of several kinds: each method leaves to the next what it does not know.
        Object::Store => match register::order(compiled, indices) {
            FastPath::NeedsSearch if begins_empty => queue::order(compiled, indices),
            found => found,
        },
        _ => FastPath::NeedsSearch,
    }
}
