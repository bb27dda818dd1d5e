//! The explorer: a model checker that tries every run of a scenario within a budget of events, shortest runs
//! first.
//!
//! **Problem.** With a protocol rule switched off, which run violates an invariant, and which such run is the
//! shortest? With every rule on, what has been checked? Messages arrive in any order, so there are far too
//! many runs to list. But most runs lead to the same states, and the states within a budget of events can be
//! enumerated.
//!
//! **Method.** A [`Space`] has states and steps. [`Breadth`] searches any space level by level, and stores
//! only a 64-bit fingerprint and the parent of each state. [`Worlds`] is the state space of a scenario. Its
//! steps are ordinary actions, carried out by [`crate::world::World::apply`] or by the handlers and checkers
//! that it calls, so a counterexample is a list of actions that a timeline can replay
//! ([`counterexample_of`]). [`spec`] holds models with published state counts, to test the search itself.
//!
//! **What makes it fast.** States that differ only in their messages in flight share everything else, and
//! that shared part caches the effect of each action. A handler runs once for each node state and message,
//! and the results of checkers and clients are cached too (`states/effect.rs`). Messages that can never
//! matter are removed, a lost message is simply never delivered, and time does not pass. States that differ
//! only by a permutation of symmetric nodes (`states/symmetry.rs`) or of symmetric values
//! (`states/values.rs`) count as one. Each of these [`Reductions`] can be switched off.
//!
//! **Left out.** There is no symmetry reduction for nodes that compare their ids (in ballots, or to break
//! ties). Clients count as interchangeable only until they call their first operation.

pub(crate) mod cycles;
mod ladder;
mod request;
mod result;
mod search;
pub mod spec;
mod states;

pub use crate::model::budget::{Budget, BudgetedEvent};
pub use cycles::{is_endless, with_cycles};
pub use ladder::Ladder;
pub use request::all_known;
pub use request::kind_of_offer;
pub use request::leads;
pub(crate) use request::liveness::{difference, expect_no_answer};
pub use request::{
    ANSWERED, CONVERGED, Goal, Hunt, Plan, Properties, Reductions, Request, SearchOptions,
    UNREPAIRED, goal_of, hunt, hunts, options,
};
pub use request::{LIVENESS, NO_DEFAULT_FAULTS, budgeted_event_of};
#[cfg(not(target_arch = "wasm32"))]
pub use result::dead_end_run;
pub use result::{
    After, Caption, Counterexample, Exploration, ExplorationView, FoundRun, add_second_client,
    after, captioned_counterexample_of, counterexample_of, minimise, open, run_caveats, run_of,
    search_caveats, searchable, worlds_after,
};
pub use result::{HandlerReport, PropertyReport, SearchFacts, SearchReport, search_report};
pub use search::{
    Breadth, Counts, Finding, Hints, Limits, Progress, Pruned, Search, Space, Strategy, Visit,
    Visited, Way, begin, run_along,
};
pub use states::{Evidence, Move, SearchState, Worlds};
