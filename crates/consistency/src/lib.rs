//! Checks recorded histories against consistency models and isolation levels.
#![doc = include_str!("../README.md")]

pub mod checker;
mod explanation;
pub mod formats;
pub mod history;
mod invariants;
mod linearizability;
mod model;
mod orderings;
pub mod report;
mod search;
pub mod transactions;
#[cfg(test)]
mod types;
#[cfg(test)]
mod typescript;
mod verdict;

pub use checker::{Judge, decide, judge};
pub use history::{
    Answer, Cells, Command, Contents, Deed, History, OBJECTS, Object, Record, Step, Text, Told,
    Value, perform,
};
pub use invariants::{Bounds, Invariant};
pub use model::{Availability, IMPLICATIONS, MODELS, Model, ModelInfo};
pub use verdict::{Limits, Order, Progress, Verdict, Violation};

/// The TypeScript declarations of the serialisable types in [`report`].
pub const TYPES: &str = include_str!("../types/types.d.ts");
