//! The options of a search, from which a page makes its form.

use serde::Serialize;

use super::{LIVENESS, Properties, Reductions, Request};
use crate::explore::search::Strategy;
use crate::model::budget::Budget;
use crate::scenario::Scenario;

/// The options of a search.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SearchOptions {
    /// The kinds of event, and how many of each there are when nothing is said.
    pub budget: Vec<(&'static str, u8)>,
    /// The operations on offer when nothing is said.
    pub offers: Vec<String>,
    /// The names of the timers that may be silent, in the order of the protocol's descriptor.
    pub timers: Vec<&'static str>,
    /// The usual length of a wait, in milliseconds.
    pub wait_ms: u32,
    /// The usual seed of random walks.
    pub seed: u64,
    /// The most distinct states when nothing is said.
    pub states: u64,
    /// In which order states can be looked at; the first one is usual.
    pub searches: [&'static str; Strategy::WORDS.len()],
    /// The properties that can be demanded of every state; the first one is usual.
    pub properties: Vec<&'static str>,
    /// The reductions.
    pub reductions: &'static [&'static str],
}

/// The options of a search of a scenario.
pub fn options(scenario: &Scenario) -> SearchOptions {
    let Request { plan, way, limits, .. } = Request::usual(scenario);
    SearchOptions {
        budget: Budget::words().zip(plan.budget.numbers()).collect(),
        searches: Strategy::WORDS.map(|(_, word)| word),
        // The first stands for all that the protocol declares, which includes its liveness.
        properties: Properties::words().filter(|word| *word != LIVENESS).collect(),
        offers: plan.offers.iter().map(ToString::to_string).collect(),
        timers: scenario.descriptor().timers.iter().map(|timer| timer.name).collect(),
        wait_ms: plan.wait_ms,
        seed: way.seed,
        states: limits.states,
        reductions: &Reductions::NAMES,
    }
}
