//! Worlds as states to search: what is shared between them, what may happen in each, and which of them are
//! one.

mod abstraction;
mod action_cache;
mod annex;
mod base_state;
mod branch;
mod copies;
mod dead_end;
mod effect;
mod enabled;
mod evidence;
mod expand;
mod follow_up;
mod hints;
mod lies;
mod moves;
mod orbits;
mod reactions;
mod replay;
mod shared_actions;
mod sharing;
mod symmetry;
mod time;
mod values;
mod verdicts;
mod worlds;
mod zone;

pub(super) use copies::DOUBLINGS_MAX;
pub(super) use dead_end::{is_stability, violated_goal};
pub use evidence::Evidence;
pub(super) use evidence::Verdict;
pub(super) use expand::Transition;
pub use moves::Move;
pub(super) use moves::{key_of, message_of};
pub(super) use replay::{END_OF_FAULTS, loop_mark};
pub(super) use time::TimeGap;
pub use worlds::{Situation, Worlds};
