//! Heuristics that a space provides for the swarm and guided searches: which steps are of the same kind,
//! which states seem near the goal, and which states are novel. A wrong hint can cost time, but never causes
//! a wrong result.

use super::space::Space;

/// A state space that provides heuristics for the swarm and guided searches.
pub trait Hints: Space {
    /// Two ids, one for the step's kind and one for the step itself, from which a swarm derives the step's
    /// weight.
    fn names(&self, step: &Self::Step) -> [u64; 2];

    /// A score for how much of the goal a state meets, where higher is closer; `None` if the search has no
    /// goal.
    fn nearness(&self, state: &Self::State) -> Option<u32>;

    /// True if the state was reached by a step that a switched-off protocol rule would have forbidden.
    fn is_forbidden(&self, state: &Self::State) -> bool;

    /// A coarse hash that similar states share. The guided search prefers states whose hash is rare.
    fn outline(&self, state: &Self::State) -> u64;
}
