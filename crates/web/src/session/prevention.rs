//! Finds the switched-off protocol rules that would have prevented a violation, and replays the run with
//! them.

use serde::Serialize;

use super::{Session, SessionError};
use consensus_playground::model::ids::RuleId;
use consensus_playground::scenario::Scenario;
use stdx::{Phrase, phrase};

/// A switched-off rule that would have prevented the violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct PreventionView {
    /// The id of the rule.
    pub rule: &'static str,
    /// The step at which the rule must be switched on to prevent the violation.
    pub from: u64,
    /// The 1-based number of the action that the rule would have affected; `None` for a rule that determines
    /// which state survives a crash.
    pub at: Option<u64>,
}

/// A rule that was switched off during actions that it would otherwise have affected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct MissedView {
    /// The id of the rule.
    pub rule: &'static str,
    /// The number of actions that the rule would have affected.
    pub count: usize,
    /// The 1-based numbers of the last few actions that the rule would have affected, in ascending order.
    pub at: Vec<u64>,
}

/// The maximum number of actions that [`Session::missed`] lists for each rule.
const MOMENTS_MAX: usize = 3;

impl Session {
    /// The switched-off rules that would have affected an action up to the current step.
    pub fn missed(&self) -> Vec<MissedView> {
        let missed = self.timeline.missed(self.timeline.cursor());
        let rules = (0..).map(RuleId).zip(self.timeline.scenario().descriptor().rules);
        let view = |(id, rule): (RuleId, &consensus_playground::protocol::Rule)| {
            let at = missed.iter().filter(|(_, rules)| rules.contains(id)).map(|(at, _)| *at);
            let mut at: Vec<u64> = at.collect();
            let count = at.len();
            at.drain(..count.saturating_sub(MOMENTS_MAX));
            (count > 0).then_some(MissedView { rule: rule.id, count, at })
        };
        rules.filter_map(view).collect()
    }

    /// The switched-off rules each of which, when switched on, keeps this run from violating the invariant
    /// with the given id. Empty if the id is unknown.
    pub fn preventions(&self, invariant: &str) -> Vec<PreventionView> {
        let descriptor = self.timeline.scenario().descriptor();
        let place = descriptor.invariants.iter().position(|one| one.id == invariant);
        let Some(place) = place else { return Vec::new() };
        let found =
            self.timeline.preventions(place as u8, self.timeline.suspected_rules(place as u8));
        let view = |one: consensus_playground::timeline::Prevention| PreventionView {
            rule: descriptor.rules[usize::from(one.rule.0)].id,
            from: one.from,
            at: one.at,
        };
        found.into_iter().map(view).collect()
    }

    /// Replays the run on a new branch with `rule` switched on at step `from`, and moves the cursor to that
    /// step.
    ///
    /// # Errors
    ///
    /// The rule is unknown or already on, or the run reaches a resource limit.
    pub fn replay_with(&mut self, rule: &str, from: u64) -> Result<(), SessionError> {
        let descriptor = self.timeline.scenario().descriptor();
        let place = descriptor.rules.iter().position(|one| one.id == rule);
        let place =
            place.ok_or_else(|| SessionError::request(phrase!("there is no rule “{0}”", rule)))?;
        Ok(self.timeline.replay_with(RuleId(place as u8), from)?)
    }

    /// Adds the run of `other` as a new branch, and moves the cursor to the fork. The first `from` actions of
    /// that run must be those of the current branch.
    ///
    /// # Errors
    ///
    /// The scenario cannot be run, its state at step `from` differs, or a resource limit is reached.
    pub fn branch_like(&mut self, other: Scenario, from: u64) -> Result<(), Phrase> {
        self.timeline.branch_like(other, from)
    }
}
