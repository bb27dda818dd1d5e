//! The orderings weaker than linearizability, from sequential to eventual consistency.
//!
//! - `session_views`: causal consistency, PRAM and the four session guarantees.
//! - `single_register`: a fast path for long histories of one register.
//! - `eventual` and `strong_eventual`: convergence of replicas.
//!
//! Sequential consistency needs no module: it is the general `search`, constrained by session order.

pub(crate) mod eventual;
pub(crate) mod session_views;
pub(crate) mod single_register;
pub(crate) mod strong_eventual;
