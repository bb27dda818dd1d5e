//! Recorded runs of distributed systems: one format (`trace`), readers for the formats of others, and
//! sequence diagrams. The command `trace` and the page both use it; docs/programs.md is the manual.

mod conclusion;
mod error;
pub mod message;
pub mod picture;
mod raft;
pub mod readers;
pub mod trace;
#[cfg(target_arch = "wasm32")]
mod wasm;

pub use conclusion::conclude;
pub use error::TextError;
