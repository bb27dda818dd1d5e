//! Isolation levels of transactions, and the anomalies that violate them.
//!
//! [`Transactions`] infers the dependency graph of a history and checks an [`Isolation`] level by looking
//! for the cycles that the level forbids (Adya 1999; Kingsbury and Alvaro 2020). A [`Finding`] describes a
//! violation.

mod anomaly;
mod atomic_visibility;
mod cycles;
pub(crate) mod finding;
mod graph;
mod inference;
mod isolation;
pub(crate) mod level_check;
pub(crate) mod read_committed;
pub(crate) mod snapshot_isolation;
mod unknown_order;
mod version_search;

pub use anomaly::Anomaly;
pub use finding::{Dependency, Finding};
pub use graph::Kind;
pub use isolation::{BASES, Base, Isolation, Reach};
pub use level_check::{Judged, Transactions};
