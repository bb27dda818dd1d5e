//! Judges histories by consistency models.
#![doc = include_str!("../README.md")]

mod arbitration;
mod check;
mod compile;
mod convergence;
#[cfg(test)]
mod declared;
mod deed;
mod direct;
mod evidence;
mod evident;
mod explain;
mod growing;
pub mod history_files;
mod intern;
mod invariants;
mod items;
mod judge;
mod machine;
mod missing;
mod model;
mod queues;
mod read_committed;
mod record;
mod registers;
mod relation;
mod search;
mod snapshot;
mod stale;
pub mod transactions;
#[cfg(test)]
mod types;
mod values;
mod verdict;
mod views;
mod window;
mod words;
mod written;

pub use deed::{Cells, Deed, Told, perform};
pub use invariants::{Bounds, Invariant};
pub use judge::{Judge, Progress, decide, judge};
pub use model::{Availability, IMPLICATIONS, MODELS, Model, ModelInfo, OBJECTS, Object};
pub use record::{Answer, Command, Contents, History, Record, Step, Text, Value};
pub use verdict::{Limits, Order, Verdict, Violation};

/// The types of what [`history_files`] serialises, as TypeScript declares them.
pub const TYPES: &str = include_str!("types.d.ts");
