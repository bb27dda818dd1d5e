//! Opens every form of link and export, for the command line and the page.

#[cfg(not(target_arch = "wasm32"))]
mod disks;
pub mod embed;
mod export;
pub mod find;
#[cfg(not(target_arch = "wasm32"))]
mod foreign;
mod names;
#[cfg(not(target_arch = "wasm32"))]
mod resolve;
pub mod target;

#[cfg(not(target_arch = "wasm32"))]
pub use disks::check_disks;
#[cfg(not(target_arch = "wasm32"))]
pub use foreign::are_ours;
pub use names::protocol;
#[cfg(not(target_arch = "wasm32"))]
pub use resolve::{check_address, run_in};
