//! The explorer: every run of a scenario within budgets, the shortest first.
//!
//! **Problem.** With a rule switched off, which run breaks an invariant, and which is the shortest?
//! With every rule on, what was looked at? Messages arrive in any order, so runs are far too many to be
//! listed; but most lead to the same states, and states within a budget of events can be counted.
//!
//! **Method.** A [`Space`] has states and steps. [`Breadth`] searches any space level by level and keeps of
//! each state 64 bits and its parent. [`Worlds`] is the space of a scenario: its steps are ordinary
//! actions, carried out by [`crate::world::World::apply`] or by the handlers and checkers that it calls, so
//! what is found is a list of actions that a timeline replays ([`counterexample_of`]). [`spec`] holds models
//! whose states others have counted, to check the search itself.
//!
//! **What makes it fast.** States that differ in messages alone share the rest, which remembers what each
//! action made of it; a handler is called once for a node and a message, and what checkers and clients make
//! of one is remembered, too (`states/effect.rs`). Messages that can never matter are taken out, loss is a
//! message never delivered, time does not pass, states that differ in who is who are one where nodes are
//! alike (`states/symmetry.rs`), and those that differ in which value is which where values are
//! (`states/values.rs`): [`Reductions`], each with a switch.
//!
//! **Left out.** Symmetry of nodes that compare their names (ballots, ties), and of clients beyond that a
//! client is like those that have called nothing yet.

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
