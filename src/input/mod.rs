//! Opens every form of link and export, for the command line and the page.

#[cfg(not(target_arch = "wasm32"))]
pub mod embed;
mod export;
#[cfg(not(target_arch = "wasm32"))]
mod foreign;
#[cfg(not(target_arch = "wasm32"))]
mod resolve;
pub(crate) mod target;

#[cfg(not(target_arch = "wasm32"))]
pub use foreign::are_ours;
#[cfg(not(target_arch = "wasm32"))]
pub use resolve::{blocks_in, check_address, run_in};
