//! Helpers for several test files. Unit tests get some of them through src/testing.rs.

mod allocator;
pub mod analyses;
pub mod command;
pub mod scratch;
pub mod subject;
pub mod templates;
pub mod tier;
mod worlds;

pub use worlds::*;

/// True if a test that compares a golden file should write it instead.
pub fn rewrites_goldens() -> bool {
    std::env::var_os("UPDATE_GOLDENS").is_some_and(|value| value == "1")
}
