//! Worlds as states to search: what is shared between them, what may happen in each, and which of them are
//! one.

mod annex;
mod base_state;
mod branch;
mod copies;
mod deadlines;
mod effect;
mod enabled;
mod evidence;
mod expand;
mod hints;
mod lies;
mod moves;
mod reactions;
mod replay;
mod shared_actions;
mod sharing;
mod symmetry;
mod values;
mod verdicts;
mod worlds;
mod zone;

pub(super) use copies::ACTION_COPIES_MAX;
pub use evidence::Evidence;
pub(super) use evidence::Liveness;
pub use moves::Move;
pub(super) use moves::{key_of, message_of};
pub(super) use replay::{END_OF_FAULTS, loop_mark};
pub use worlds::{Situation, Worlds};
