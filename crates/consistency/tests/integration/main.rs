//! The integration tests of this crate, in one binary.

mod evidence;
mod samples;
mod transactions;
