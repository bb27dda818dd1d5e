//! Runs people's own programs as the nodes of a distributed system, and judges what they do.
#![doc = include_str!("../README.md")]
// Without `host`, nothing calls the code that prepares and checks its runs.
#![cfg_attr(not(unix), allow(dead_code, unused_imports))]

pub mod command;
#[cfg(unix)]
mod executable;
pub mod faults;
#[cfg(unix)]
mod figures;
#[cfg(unix)]
pub mod host;
mod outputs;
#[cfg(unix)]
mod runs;
mod sentence;
pub mod services;
pub mod settings;
pub mod steps;
pub mod workload;

pub use traces::{TextError, message, trace};
