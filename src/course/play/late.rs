//! Decides whether the user's attempt at a challenge came too late. Many goals depend on an operation that is
//! in progress when the run opens, so the stored solution is tried both from the opening and from the step of
//! the attempt.

use std::ops::Range;

use super::{Block, Play};
use crate::model::action::ActionKind;
use crate::timeline::{Moment, Timeline};

/// The time that a delayed solution gets to reach its goal after its last step, in milliseconds.
const GRACE_MS: u32 = 1_000;

impl Block {
    /// The moves that a challenge's solution makes.
    pub fn moves_used(&self) -> Vec<String> {
        self.steps
            .iter()
            .filter_map(|(_, step)| Some(step.strip_prefix("move ")?.to_owned()))
            .collect()
    }
}

impl Play {
    /// True if the solution reaches the goal from the step at which a wait begins, but not from its end.
    /// False if the user acted during the wait, since the obstacle may then be that action and not the time.
    pub fn is_late(&self, challenge: &Block, timeline: &Timeline, wait: Range<u64>) -> bool {
        let branch = timeline.cursor().branch;
        let works_from = |index| self.works_from(challenge, timeline, Moment { branch, index });
        !wait.is_empty()
            && works_from(wait.end) == Some(false)
            && works_from(wait.start) == Some(true)
            && is_all_scheduled(timeline, wait) == Some(true)
    }

    /// Whether the challenge's solution reaches its goal when started at `moment`, skipping steps that have
    /// become impossible. `None` if the trial reaches a limit.
    fn works_from(&self, challenge: &Block, timeline: &Timeline, moment: Moment) -> Option<bool> {
        let is_bounded = |run: &Timeline| {
            run.world().step() <= super::SOLUTION_ACTIONS_MAX
                && run.world().work() <= super::SOLUTION_WORK_MAX
        };
        if !is_bounded(timeline) {
            return None;
        }
        let mut run = replayed(timeline, moment)?;
        let grace = format!("run {GRACE_MS}");
        for step in challenge.steps.iter().map(|(_, step)| step).chain([&grace]) {
            if self.carry_out(&mut run, step).is_err() && !is_bounded(&run) {
                return None;
            }
        }
        Some(challenge.tracker(run.scenario()).ok()?.finish(&run, &|| None).ok()?.is_some())
    }
}

/// A copy of the run that ends at `moment`.
fn replayed(timeline: &Timeline, moment: Moment) -> Option<Timeline> {
    let mut run = Timeline::begin(timeline.scenario().clone()).ok()?;
    let actions = timeline.actions(moment.branch, moment.index);
    actions.iter().try_for_each(|action| run.act(action)).ok()?;
    Some(run)
}

/// Whether these steps of the current branch all happened by themselves.
fn is_all_scheduled(timeline: &Timeline, steps: Range<u64>) -> Option<bool> {
    let (branch, schedule) = (timeline.cursor().branch, timeline.scenario().pace.schedule());
    let mut world = replayed(timeline, Moment { branch, index: steps.start })?.world().clone();
    Some(steps.filter_map(|index| timeline.action(branch, index)).all(|action| {
        (action.kind == ActionKind::Wait || world.next_action(schedule).as_ref() == Some(action))
            && world.apply(action).is_ok()
    }))
}
