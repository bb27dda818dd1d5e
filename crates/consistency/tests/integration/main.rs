//! The integration tests of this crate, in one binary.

mod account;
mod evidence;
mod exports;
mod forms;
mod layers;
mod long;
mod respelling;
mod samples;
mod transactions;
