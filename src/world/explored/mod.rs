//! The parts of a world that only the explorer uses: a state as one number, under other names too, and what
//! one action changes, apart from all else.

mod patching;
mod projection;
mod reaction;
mod renamed;
mod split_world;
mod state_hash;
pub(super) mod symbolic_time;

pub(crate) use reaction::{HandlerResult, KnownNodes, Stimulus};
pub(crate) use renamed::{Component, RenamedParts};
pub(crate) use split_world::{GhostState, Remainder, SplitWorld};
