//! Spaces to search: states, the steps between them, and the properties that must hold in each.
//!
//! Two kinds of space implement it, and every search serves both: the worlds of a scenario
//! ([`crate::explore::Worlds`]), changed by the same `apply` as everywhere else, and small models
//! at the level of a specification ([`crate::explore::spec`]), whose numbers of states are published.

use std::fmt;
use stdx::Phrase;

/// A state space that can be searched.
pub trait Space {
    /// A state.
    type State: Clone;
    /// A step from a state to the next.
    type Step: Clone + fmt::Debug;

    /// The states that a run may begin in.
    fn initial(&self) -> Vec<Self::State>;

    /// Calls `visit` with each step that is possible in `state`, the fingerprint of the state it
    /// leads to and a way to get that state, always in the same order, until `visit` returns false.
    /// Returns what was left out and why.
    fn successors(&self, state: &Self::State, visit: Visit<'_, Self>) -> Pruned;

    /// Sets whether transitions count towards the space's statistics. They must not while another worker is
    /// taking the same transitions.
    fn set_counting(&self, _is_counting: bool) {}

    /// Loads states that are about to be expanded into the processor's cache. The loads are independent, so
    /// the processor fetches them from memory in parallel; during expansion it would wait for each in turn.
    fn prefetch(&self, _states: &[(u64, Self::State)]) {}

    /// A 64-bit hash of the state, which is the same natively and in WebAssembly. Two states with the same
    /// fingerprint are treated as one.
    fn fingerprint(&self, state: &Self::State) -> u64;

    /// Checks a state, and returns the violation or the reached goal, if any.
    fn finding(&self, state: &Self::State) -> Option<Finding>;
}

/// The callback for each successor. It receives the step, the successor's fingerprint, and a function that
/// builds the successor on demand. It returns false to stop the enumeration.
pub type Visit<'a, S> =
    &'a mut dyn FnMut(&<S as Space>::Step, u64, &mut dyn FnMut() -> <S as Space>::State) -> bool;

/// A finding of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// A property is false.
    Violation {
        /// The stable name of the violated property.
        property: String,
        /// Why it is false, in words.
        why: Phrase,
        /// The line of the `eventually_` function that a dead end or a cycle violates.
        goal: Option<u32>,
    },
    /// The goal is reached.
    Goal,
}

/// Counts of what a search pruned, because it cannot affect the result or because a budget ran out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pruned {
    /// Obsolete messages that were removed because they can never have an effect again.
    pub dead: u64,
    /// Steps that would have changed nothing but used up their message.
    pub idle: u64,
    /// Steps that equal another one of the same state.
    pub equal: u64,
    /// Steps that were skipped because the search reaches the same state by taking steps in another order.
    pub reordered: u64,
    /// Steps for which a budget was used up.
    pub budget: u64,
    /// Successors not looked at, because they lie beyond the greatest depth.
    pub depth: u64,
}

impl Pruned {
    /// Adds the counts of `other` to these.
    pub fn add(&mut self, other: Pruned) {
        self.dead += other.dead;
        self.idle += other.idle;
        self.equal += other.equal;
        self.reordered += other.reordered;
        self.budget += other.budget;
        self.depth += other.depth;
    }
}
