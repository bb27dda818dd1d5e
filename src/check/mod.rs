//! Computes the verdicts of the commands `run` and `check`: on a single run, and on a quick test of a
//! protocol.

mod quick_test;
mod replay;

pub use crate::experiments::actions::sample_run;
pub use quick_test::QuickTest;
pub use replay::{REPRODUCED, Replay};
