//! A scenario's expectations. They are checked when somebody asks, so a page that only plays a run needs
//! no code for them.

use std::sync::OnceLock;

use super::{BranchId, ExpectationResult, Timeline};
use crate::scenario::{Expectation, Step, expect, text};
use stdx::Phrase;

/// The units of work charged for checking one expectation, which may involve checking a whole history.
const EXPECTATION_WORK: u64 = 10_000;

#[derive(Default)]
pub(super) struct Expectations {
    each: Vec<Expected>,
    all: OnceLock<Vec<ExpectationResult>>,
}

struct Expected {
    step: usize,
    index: u64,
    expectation: Expectation,
    failure: OnceLock<Option<Phrase>>,
}

impl Expectations {
    pub(super) fn add(&mut self, step: usize, index: u64, expectation: Expectation) {
        self.each.push(Expected { step, index, expectation, failure: OnceLock::new() });
        self.all.take();
    }
}

impl Timeline {
    /// The expectations of the scenario, with their results.
    pub fn expectations(&self) -> &[ExpectationResult] {
        self.expectations.all.get_or_init(|| self.expectations_within(u64::MAX).0)
    }

    /// The expectations, unchecked, each with the number of actions before it.
    pub fn expected(&self) -> impl Iterator<Item = (u64, &Expectation)> {
        self.expectations.each.iter().map(|it| (it.index, &it.expectation))
    }

    /// Continues checking expectations for about `work` units of work. Returns all expectations, and how many
    /// of them have been checked.
    pub fn expectations_within(&self, mut work: u64) -> (Vec<ExpectationResult>, usize) {
        let (mut world, mut results, mut checked) = (self.origin.clone(), Vec::new(), 0);
        for Expected { step, index, expectation, failure } in &self.expectations.each {
            if work > 0 {
                failure.get_or_init(|| {
                    let before = world.work();
                    world = self.world_from(&world, BranchId(0), *index);
                    work = work.saturating_sub(EXPECTATION_WORK + world.work() - before);
                    expect::check(&world, expectation).err()
                });
                checked += 1;
            }
            let text = text::print_step(world.descriptor(), &Step::Expect(expectation.clone()));
            let failure = failure.get().cloned().flatten();
            results.push(ExpectationResult { step: *step, index: *index, text, failure });
        }
        (results, checked)
    }
}
