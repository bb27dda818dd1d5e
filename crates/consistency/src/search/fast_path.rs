//! The result type of the polynomial algorithms that are tried before the backtracking search.

use crate::history::compile::Compiled;

/// The answer of a method without a search.
pub(crate) enum Direct {
    /// The records in an order.
    Order(Vec<u32>),
    /// There is no order.
    Impossible,
    /// It needs the general search.
    General,
}

/// The moment of an operation, and a number that counts where moments are the same.
pub(crate) type Moment = (u64, u64);

/// The records of operations by their moments: the least first.
pub(crate) fn by_moment(compiled: &Compiled, mut moments: Vec<(Moment, u32)>) -> Direct {
    moments.sort_unstable();
    let record = |(_, place): &(Moment, u32)| compiled.ops[*place as usize].record;
    Direct::Order(moments.iter().map(record).collect())
}
