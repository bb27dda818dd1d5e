//! Helpers for several test files. Unit tests get some of them through src/testing.rs.

mod allocator;
pub mod command;
pub mod scratch;
pub mod subject;
pub mod tier;
mod worlds;

pub use worlds::*;
