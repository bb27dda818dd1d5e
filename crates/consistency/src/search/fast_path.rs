//! The result type of the polynomial algorithms that are tried before the backtracking search.

use crate::history::compile::Compiled;

/// The answer of a method without a search.
pub(crate) enum FastPath {
    /// The records in an order.
    Order(Vec<u32>),
    /// There is no order.
    Impossible,
    /// It needs the general search.
    NeedsSearch,
}

/// The moment of an operation, and a number that counts where moments are the same.
pub(crate) type Point = (u64, u64);

/// The records of operations by their moments: the least first.
pub(crate) fn order_by_point(compiled: &Compiled, mut moments: Vec<(Point, u32)>) -> FastPath {
    moments.sort_unstable();
    let record = |(_, index): &(Point, u32)| compiled.ops[*index as usize].record;
    FastPath::Order(moments.iter().map(record).collect())
}
