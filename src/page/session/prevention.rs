//! A violation, and the rules that would have prevented it.

use serde::Serialize;

use super::{Session, SessionError};
use crate::model::ids::RuleId;
use crate::scenario::Scenario;
use stdx::{Phrase, phrase};

/// A rule that would have kept a promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct PreventionView {
    /// The rule.
    pub rule: &'static str,
    /// After how many actions it must be on.
    pub from: u64,
    /// The action at which it would have applied; `None` where it decides what a crash leaves.
    pub at: Option<u64>,
}

/// A rule that is off, or was, and what it would have decided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct MissedView {
    /// The rule.
    pub rule: &'static str,
    /// The number of times it would have applied.
    pub count: usize,
    /// The last actions at which it would have, counted from one.
    pub at: Vec<u64>,
}

/// The most moments of a rule in [`Session::missed`].
const MOMENTS_MAX: usize = 3;

impl Session {
    /// The rules that would have applied up to the present moment, had they been on.
    pub fn missed(&self) -> Vec<MissedView> {
        let missed = self.timeline.missed(self.timeline.cursor());
        let rules = (0..).map(RuleId).zip(self.timeline.scenario().sheet().rules);
        let view = |(id, rule): (RuleId, &crate::protocol::Rule)| {
            let at = missed.iter().filter(|(_, rules)| rules.contains(id)).map(|(at, _)| *at);
            let mut at: Vec<u64> = at.collect();
            let count = at.len();
            at.drain(..count.saturating_sub(MOMENTS_MAX));
            (count > 0).then_some(MissedView { rule: rule.id, count, at })
        };
        rules.filter_map(view).collect()
    }

    /// The rules, of those that were off and may protect an invariant that is broken, with which the same run
    /// keeps it.
    pub fn preventions(&self, invariant: &str) -> Vec<PreventionView> {
        let sheet = self.timeline.scenario().sheet();
        let place = sheet.invariants.iter().position(|one| one.id == invariant);
        let Some(place) = place else { return Vec::new() };
        let found =
            self.timeline.preventions(place as u8, self.timeline.suspected_rules(place as u8));
        let view = |one: crate::timeline::Prevention| PreventionView {
            rule: sheet.rules[usize::from(one.rule.0)].id,
            from: one.from,
            at: one.at,
        };
        found.into_iter().map(view).collect()
    }

    /// Plays the present run again with a rule on from a moment on, as a branch, and goes to its beginning.
    ///
    /// # Errors
    /// An unknown rule, or a bound that is reached.
    pub fn replay_with(&mut self, rule: &str, from: u64) -> Result<(), SessionError> {
        let sheet = self.timeline.scenario().sheet();
        let place = sheet.rules.iter().position(|one| one.id == rule);
        let place =
            place.ok_or_else(|| SessionError::request(phrase!("there is no rule “{0}”", rule)))?;
        Ok(self.timeline.replay_with(RuleId(place as u8), from)?)
    }

    /// Adds a run that shares `from` steps with the present branch as a new branch, and goes to the fork.
    ///
    /// # Errors
    /// The run does not fit this one.
    pub fn branch_like(&mut self, other: Scenario, from: u64) -> Result<(), Phrase> {
        self.timeline.branch_like(other, from)
    }
}
