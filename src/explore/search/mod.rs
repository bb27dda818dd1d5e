//! The search strategies, behind one common trait.
//!
//! Breadth-first search finds the shortest run and can exhaust a space, but needs a frontier as wide as a
//! level. Depth-first search needs no frontier, but its runs are long. Iterative deepening finds the shortest
//! run without a frontier, at the cost of expanding states repeatedly. Random walks and swarms reach deep
//! into spaces that are too large to exhaust. A guided search first expands the states that seem near the
//! goal, or unlike all those it has seen.

mod breadth;
mod depth;
mod guided;
mod hints;
mod space;
mod strategy;
mod visited;
mod walks;

pub use breadth::{Breadth, Counts, Limits, Progress, run_along};
pub use hints::Hints;
pub use space::{Finding, Pruned, Space, Visit};
pub use strategy::{Strategy, Way, begin};
pub use visited::Visited;

/// A search under way.
pub trait Search<S: Space> {
    /// Looks at the next state.
    fn go_on(&mut self);

    /// Continues the search for about `states` states, and returns its progress.
    fn advance(&mut self, states: u64) -> Progress {
        for _ in 0..states {
            if self.progress() != Progress::Running {
                break;
            }
            self.go_on();
        }
        self.progress()
    }

    /// The progress so far.
    fn progress(&self) -> Progress;
    /// The space that is searched.
    fn space(&self) -> &S;
    /// The counts so far.
    fn counts(&self) -> Counts;
    /// The violation or goal that the search has found, if any.
    fn finding(&self) -> Option<&Finding>;
    /// The run to what was found: the state it begins in, and its steps.
    fn run(&self) -> Option<(S::State, Vec<S::Step>)>;
}
