//! The results of the scenario's `expect` lines at the current step.

use super::{ExpectationView, Session};
use consensus_playground::scenario::Step;
use consensus_playground::timeline::{ExpectationResult, Moment};

impl Session {
    /// The scenario's `expect` lines, each with its result if the cursor has reached its step.
    pub fn expectations(&self) -> Vec<ExpectationView> {
        self.expectations_within(u64::MAX)
    }

    /// Like [`Session::expectations`], but spends only about `work` units of work. Expectations that are not
    /// checked by then have no result yet, and the next call continues with them.
    pub(crate) fn expectations_within(&self, work: u64) -> Vec<ExpectationView> {
        let Moment { branch, index } = self.timeline.cursor();
        let reached = index.min(self.timeline.shared_until(branch));
        let (results, checked) = self.timeline.expectations_within(work);
        let view = |(place, ExpectationResult { index, text, failure, .. })| {
            let is_known = place < checked && index <= reached;
            let ok = is_known.then_some(failure.is_none());
            ExpectationView { index, text: text.to_string(), ok, why: failure.filter(|_| is_known) }
        };
        let mut views: Vec<ExpectationView> = results.into_iter().enumerate().map(view).collect();
        if self.carried_expectations(branch).next().is_some() {
            views.retain(|it| it.index <= self.timeline.shared_until(branch));
        }
        for carried in self.carried_expectations(branch) {
            let is_known = carried.at.index <= index;
            views.push(ExpectationView {
                index: carried.at.index,
                text: self
                    .timeline
                    .scenario()
                    .step_text(&Step::Expect(carried.expectation.clone()))
                    .to_string(),
                ok: is_known.then_some(carried.failure.is_none()),
                why: carried.failure.clone().filter(|_| is_known),
            });
        }
        views
    }
}
