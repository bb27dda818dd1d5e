//! The available search options and their defaults, from which the web page builds its search form.

use serde::Serialize;

use super::{LIVENESS, Properties, Reductions, Request};
use crate::explore::search::Strategy;
use crate::model::budget::Budget;
use crate::scenario::Scenario;

/// The available options of a search, and their defaults.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SearchOptions {
    /// Each kind of event, with its count in the default budget.
    pub budget: Vec<(&'static str, u8)>,
    /// The operations that clients may call by default.
    pub offers: Vec<String>,
    /// The names of the timers that can be kept from firing, in the order of the protocol's descriptor.
    pub timers: Vec<&'static str>,
    /// The default length of a wait, in milliseconds.
    pub wait_ms: u32,
    /// The default seed of random walks.
    pub seed: u64,
    /// The default limit on distinct states.
    pub states: u64,
    /// The names of the search strategies; the first is the default.
    pub searches: [&'static str; Strategy::WORDS.len()],
    /// The names of the properties that can be checked in every state; the first is the default.
    pub properties: Vec<&'static str>,
    /// The names of the state-space reductions that can be switched off.
    pub reductions: &'static [&'static str],
}

/// The options of a search of a scenario.
pub fn options(scenario: &Scenario) -> SearchOptions {
    let Request { plan, way, limits, .. } = Request::usual(scenario);
    SearchOptions {
        budget: Budget::words().zip(plan.budget.numbers()).collect(),
        searches: Strategy::WORDS.map(|(_, word)| word),
        // The first choice, `invariants`, stands for everything that the protocol declares, so `liveness`
        // needs no entry of its own.
        properties: Properties::words().filter(|word| *word != LIVENESS).collect(),
        offers: plan.offers.iter().map(ToString::to_string).collect(),
        timers: scenario.descriptor().timers.iter().map(|timer| timer.name).collect(),
        wait_ms: plan.wait_ms,
        seed: way.seed,
        states: limits.states,
        reductions: &Reductions::NAMES,
    }
}
