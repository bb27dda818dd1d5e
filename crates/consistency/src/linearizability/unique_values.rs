//! Picks the linearizability algorithm for a key whose values or items were each written only once.
//!
//! Every read then identifies its write, so an exact answer takes O(n log n) and no search.

use super::{grow_only, queue, register};
use crate::history::Object;
use crate::history::compile::Compiled;
use crate::search::fast_path::FastPath;

/// Tries to linearize the operations on one key with the specialised algorithm for the object's type.
pub(crate) fn order(compiled: &Compiled, object: Object, indices: &[u32]) -> FastPath {
    let first = indices.first().and_then(|index| compiled.ops[*index as usize].steps.first());
    // The algorithms for collections need an operation that added each item, which initial items lack.
    let begins_empty = first.is_none_or(|step| compiled.start[step.key as usize] == 0);
    match object {
        Object::Register | Object::Kv => register::order(compiled, indices),
        Object::Queue | Object::Bag if begins_empty => queue::order(compiled, indices),
        Object::Set | Object::List if begins_empty => grow_only::order(compiled, indices),
        // A store's key may be a register or a queue, so try both algorithms.
        Object::Store => match register::order(compiled, indices) {
            FastPath::NeedsSearch if begins_empty => queue::order(compiled, indices),
            found => found,
        },
        _ => FastPath::NeedsSearch,
    }
}
