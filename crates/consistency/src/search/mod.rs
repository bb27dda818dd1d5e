//! The search for a legal order of operations, shared by the checkers of most models.
//!
//! An order is *legal* if running the operations one at a time in that order gives every recorded result.

pub(crate) mod backtracking;
pub(crate) mod fast_path;
pub(crate) mod relation;
