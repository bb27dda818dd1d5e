//! The result type of the polynomial algorithms that are tried before the backtracking search.

use crate::history::compile::Compiled;

/// The result of a specialised algorithm that is tried before the backtracking search.
pub(crate) enum FastPath {
    /// A legal order exists; these are its record indices.
    Order(Vec<u32>),
    /// No legal order of the operations exists.
    Impossible,
    /// The algorithm does not apply to this history, so the backtracking search must decide.
    NeedsSearch,
}

/// A linearization point: a time, and a tie-breaker among equal times.
pub(crate) type Point = (u64, u64);

/// Sorts operations by their linearization points, and returns their record indices as the legal order.
pub(crate) fn order_by_point(compiled: &Compiled, mut moments: Vec<(Point, u32)>) -> FastPath {
    moments.sort_unstable();
    let record = |(_, index): &(Point, u32)| compiled.ops[*index as usize].record;
    FastPath::Order(moments.iter().map(record).collect())
}
