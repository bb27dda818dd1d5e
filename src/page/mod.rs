//! Everything that exists for the browser alone.

#[cfg(any(test, target_arch = "wasm32"))]
mod bands;
#[cfg(any(test, target_arch = "wasm32"))]
mod compare;
#[cfg(any(test, target_arch = "wasm32"))]
mod fields;
#[cfg(any(test, target_arch = "wasm32"))]
mod history;
#[cfg(any(test, target_arch = "wasm32"))]
mod input;
pub mod qr;
#[cfg(any(test, target_arch = "wasm32"))]
mod render;
#[cfg(any(test, target_arch = "wasm32"))]
mod search;
pub mod session;
#[cfg(any(test, target_arch = "wasm32"))]
mod space_time;
#[cfg(test)]
mod types;
#[cfg(target_arch = "wasm32")]
mod wasm;
