//! Every public item of the last release, used as a program may use it. Nothing here runs: the test is that it
//! compiles. An error in these files means that a change breaks released programs. Undo the change, and see
//! docs/stability.md for how to grow beside a frozen type.

#![allow(warnings, clippy::all)]

#[cfg(feature = "parallel")]
#[rustfmt::skip]
mod cluster;
#[rustfmt::skip]
mod consensus_playground;
#[rustfmt::skip]
mod consistency;
#[rustfmt::skip]
mod files;
#[rustfmt::skip]
mod guest;
#[rustfmt::skip]
mod language;
#[cfg(unix)]
#[rustfmt::skip]
mod programs;
#[rustfmt::skip]
mod sandbox;
#[rustfmt::skip]
mod stdx;
#[rustfmt::skip]
mod traces;

/// Takes a pointer, since a reference to another type could be dereferenced to fit.
const fn has_type<T>(_: *const T) {}
