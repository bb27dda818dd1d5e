//! The choice of a search strategy, and the function that starts a search with it.

use super::breadth::{Breadth, Limits};
use super::depth::Depth;
use super::guided::Guided;
use super::walks::Walks;
use super::{Hints, Search};

/// A search strategy: the order in which states are visited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Strategy {
    /// Breadth-first search, whose first finding is at the end of a shortest run.
    #[default]
    Breadth,
    /// Depth-first search: follows a run as far as it goes, then backtracks.
    Depth,
    /// Depth-first to depth one, to depth two, and so on.
    Deepening,
    /// Random walks: one run after another, with each step drawn uniformly from the enabled ones.
    Random,
    /// Swarm testing: random walks that each have their own weights for steps, and never take some steps.
    Swarm,
    /// States nearest to the goal first.
    Guided,
}

impl Strategy {
    /// Each strategy with its name, as the option `search` accepts it.
    pub const WORDS: [(Strategy, &'static str); 6] = [
        (Strategy::Breadth, "breadth"),
        (Strategy::Depth, "depth"),
        (Strategy::Deepening, "deepening"),
        (Strategy::Random, "random"),
        (Strategy::Swarm, "swarm"),
        (Strategy::Guided, "guided"),
    ];

    /// The strategy with this name, if any.
    pub fn of_word(word: &str) -> Option<Strategy> {
        Self::WORDS.iter().find(|(_, known)| *known == word).map(|(strategy, _)| *strategy)
    }

    /// The name of the strategy, as the option `search` accepts it.
    pub fn word(self) -> &'static str {
        Self::WORDS[self as usize].1
    }

    /// True if the strategy's first finding is guaranteed to be at the end of a shortest run.
    pub fn finds_shortest(self) -> bool {
        matches!(self, Strategy::Breadth | Strategy::Deepening)
    }
}

/// A search strategy, with the seed for the randomised strategies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Way {
    /// The order in which states are visited.
    pub strategy: Strategy,
    /// The seed of random walks and swarms.
    pub seed: u64,
}

impl Default for Way {
    fn default() -> Self {
        Way { strategy: Strategy::default(), seed: 1 }
    }
}

/// Begins a search.
pub fn begin<S: Hints + 'static>(space: S, way: Way, limits: Limits) -> Box<dyn Search<S>> {
    match way.strategy {
        Strategy::Breadth => Box::new(Breadth::new(space, limits)),
        Strategy::Depth => Box::new(Depth::new(space, limits, false)),
        Strategy::Deepening => Box::new(Depth::new(space, limits, true)),
        Strategy::Random => Box::new(Walks::new(space, limits, way.seed, false)),
        Strategy::Swarm => Box::new(Walks::new(space, limits, way.seed, true)),
        Strategy::Guided => Box::new(Guided::new(space, limits)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strategies_stand_in_the_order_of_their_words() {
        for (place, (strategy, word)) in Strategy::WORDS.into_iter().enumerate() {
            assert_eq!(strategy as usize, place);
            assert_eq!((strategy.word(), Strategy::of_word(word)), (word, Some(strategy)));
        }
    }
}
