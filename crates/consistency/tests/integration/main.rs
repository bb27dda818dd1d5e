//! The integration tests of this crate, in one binary.

mod evidence;
mod forms;
mod long;
mod samples;
mod transactions;
