//! Worlds as states to search: what is shared between them, what may happen in each, and which of them are
//! one.

mod base_state;
mod effect;
mod enabled;
mod evidence;
mod expand;
mod hints;
mod lies;
mod moves;
mod symmetry;
mod values;
mod worlds;

pub use evidence::Evidence;
pub use moves::Move;
pub(super) use moves::{key_of, message_of};
pub use worlds::{Situation, Worlds};
