//! The one classifier, reader and writer of files. [`classify`] is pure; only native targets read and write.

#[cfg(not(target_arch = "wasm32"))]
mod authorship;
#[cfg(not(target_arch = "wasm32"))]
mod decode;
mod diagnostic;
mod kind;
#[cfg(not(target_arch = "wasm32"))]
mod read;
#[cfg(not(target_arch = "wasm32"))]
mod scratch;
#[cfg(not(target_arch = "wasm32"))]
mod write;

#[cfg(not(target_arch = "wasm32"))]
pub use decode::Encoding;
pub use diagnostic::{Diagnostic, Position};
pub use kind::{Kind, classify, has_task_directive, is_packed_run, is_spreadsheet, opens_scenario};
#[cfg(not(target_arch = "wasm32"))]
pub use read::{Input, choose_encoding, kind_of};
#[cfg(not(target_arch = "wasm32"))]
pub use scratch::Scratch;
#[cfg(not(target_arch = "wasm32"))]
pub use write::{Output, Outputs, is_stdout_reserved};
