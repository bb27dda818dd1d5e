//! Spaces to search: states, the steps between them, and the properties that must hold in each.
//!
//! Two kinds of space implement it, and every search serves both: the worlds of a scenario
//! ([`crate::explore::Worlds`]), changed by the same `apply` as everywhere else, and small models
//! at the level of a specification ([`crate::explore::spec`]), whose numbers of states are published.

use std::fmt;
use stdx::Phrase;

/// Something to search through.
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

    /// Says whether transitions count for the space's statistics: not while another worker takes the same.
    fn set_counting(&self, _is_counting: bool) {}

    /// Reads states that are about to be expanded. These loads do not wait for each other, so the processor
    /// fetches them from memory together; later each would wait alone.
    fn prefetch(&self, _states: &[(u64, Self::State)]) {}

    /// The state as 64 bits, equal natively and in WebAssembly. Two states of one fingerprint are
    /// taken for one.
    fn fingerprint(&self, state: &Self::State) -> u64;

    /// The finding in a state that a search looks for: a property that is false, or the goal.
    fn finding(&self, state: &Self::State) -> Option<Finding>;
}

/// The treatment of a successor: its step, its fingerprint, and itself, made when asked for; false
/// for no more.
pub type Visit<'a, S> =
    &'a mut dyn FnMut(&<S as Space>::Step, u64, &mut dyn FnMut() -> <S as Space>::State) -> bool;

/// A finding of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// A property is false.
    Violation {
        /// Its stable name.
        property: String,
        /// Why it is false, in words.
        why: Phrase,
        /// The line of the `eventually_` function that a dead end or a cycle violates.
        goal: Option<u32>,
    },
    /// The goal is reached.
    Goal,
}

/// The parts of a space that were left out, because they cannot matter or because a budget ends there.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pruned {
    /// Messages taken out that can never matter again.
    pub dead: u64,
    /// Steps that would have changed nothing but used up their message.
    pub idle: u64,
    /// Steps that equal another one of the same state.
    pub equal: u64,
    /// Steps that lead to the same state as others in another order, which are taken.
    pub reordered: u64,
    /// Steps for which a budget was used up.
    pub budget: u64,
    /// Successors not looked at, because they lie beyond the greatest depth.
    pub depth: u64,
}

impl Pruned {
    /// Adds what was left out elsewhere.
    pub fn add(&mut self, other: Pruned) {
        self.dead += other.dead;
        self.idle += other.idle;
        self.equal += other.equal;
        self.reordered += other.reordered;
        self.budget += other.budget;
        self.depth += other.depth;
    }
}
