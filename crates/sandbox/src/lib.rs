//! Runs a WebAssembly module as a pure step function: a [`State`] and input bytes give a new state and output
//! bytes. States are immutable and cheap to copy, so runs can branch.
//!
//! The same interpreter runs natively and in the browser. So a step takes the same fuel, and traps at the
//! same instruction, everywhere.

mod binary;
mod instance;
mod module;
mod pool;
mod snapshot;
mod state;
#[cfg(test)]
mod tests;

pub use state::{State, Step};

/// The size of a module's file.
pub const FILE_BYTES_MAX: usize = 16 << 20;
/// The fuel of one step. A block takes about a unit for each of its instructions, on entry.
pub(crate) const FUEL_MAX: u64 = 100_000_000;
/// A module's memory.
pub(crate) const MEMORY_BYTES_MAX: usize = 32 << 20;
/// The output of one step.
pub(crate) const OUTPUT_BYTES_MAX: usize = 1 << 20;
/// The depth of calls.
pub(crate) const CALL_DEPTH_MAX: usize = 1000;
