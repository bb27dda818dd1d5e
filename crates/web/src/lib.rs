//! The page's API: the calls with which JavaScript drives the core, and the plain data that they return.
//!
//! Only `wasm` knows JavaScript's types, and it only converts. So everything else is tested natively.

// Most of the crate is reached only through `wasm`, so the build for the browser reports unused code.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unused_imports))]

mod bands;
mod compare;
mod fields;
mod history;
mod input;
pub mod qr;
mod render;
mod search;
pub mod session;
mod space_time;
#[cfg(test)]
mod types;
#[cfg(target_arch = "wasm32")]
mod wasm;
