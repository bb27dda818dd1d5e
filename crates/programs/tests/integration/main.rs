//! The integration tests of this crate, in one binary.

mod live;
mod nodes;
mod python;
mod verdicts;
