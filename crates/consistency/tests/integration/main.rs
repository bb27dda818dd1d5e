//! The integration tests of this crate, in one binary.

mod evidence;
mod forms;
mod layers;
mod long;
mod samples;
mod transactions;
