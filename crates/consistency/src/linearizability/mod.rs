//! Linearizability (Herlihy and Wing 1990): a legal order of all operations that respects real time.
//!
//! The problem is NP-complete, and `search` solves the general case. These modules avoid or shorten that
//! search:
//!
//! - `unique_values` picks an exact O(n log n) algorithm: `register`, `queue` or `grow_only`.
//! - `stale_read`, `grow_only_conflict` and `window` refute a history from a few of its operations.
//! - `implied_order` derives ordering constraints that prune the search.

mod grow_only;
pub(crate) mod grow_only_conflict;
pub(crate) mod implied_order;
mod queue;
mod register;
pub(crate) mod stale_read;
pub(crate) mod unique_values;
pub(crate) mod window;
