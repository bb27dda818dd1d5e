//! The integration tests of this crate, in one binary.

mod bounds;
mod designs;
mod programs;
mod python;
mod records;
mod refused;
