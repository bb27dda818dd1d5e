//! Finds the step of a run at which a goal was reached.

use super::condition::{Assignment, Evaluator, validate};
use crate::model::action::ActionKind;
use crate::scenario::Scenario;
use crate::timeline::{BranchId, Moment, Timeline};
use crate::world::World;
use crate::world::bounds::ACTION_WORK_MAX;
use stdx::Phrase;
use stdx::meter::Meter;

/// The word before a condition that begins the next stage of a goal.
pub(super) const THEN: &str = "then";
/// The units of work between two calls of a [`Stop`].
const WORK_BETWEEN_STOPS: u64 = 1_000;

/// Returns the reason to end a check early, once there is one.
pub(crate) type Stop<'a> = &'a dyn Fn() -> Option<Phrase>;

/// Follows a run until a goal is met. A goal has stages, each of which must be met at a later step than the
/// one before; the conditions of a stage must hold at once.
pub struct Tracker {
    stages: Vec<Vec<String>>,
    from: u64,
    progress: Option<Progress>,
}

struct Progress {
    branch: BranchId,
    /// The last state that was checked.
    world: World,
    /// For each number of stages, the assignments under which that many have been met.
    met: Vec<Vec<Assignment>>,
    evaluator: Evaluator,
}

impl Progress {
    fn is_reached(&self) -> bool {
        self.met.last().is_some_and(|assignments| !assignments.is_empty())
    }

    /// Checks the present state, and returns the units of work of the check.
    fn check(&mut self, scenario: &Scenario, stages: &[Vec<String>]) -> Result<u64, Phrase> {
        let meter = Meter::start(ACTION_WORK_MAX);
        // Later stages go first, so that one state meets at most one stage.
        for (index, conditions) in stages.iter().enumerate().rev() {
            let (earlier, later) = self.met.split_at_mut(index + 1);
            for found in
                self.evaluator.solve((scenario, &self.world), conditions, &earlier[index])?
            {
                if !later[0].contains(&found) {
                    later[0].push(found);
                }
            }
        }
        Ok(meter.stop())
    }
}

impl Tracker {
    /// A tracker that begins at step `from`. Each condition stands on a line.
    pub(super) fn new(scenario: &Scenario, goal: &str, from: u64) -> Result<Self, Phrase> {
        let (mut stages, mut stage) = (Vec::new(), Vec::new());
        for line in goal.lines() {
            let begun = line.split_once(' ').filter(|(word, _)| *word == THEN);
            stages.extend(begun.map(|_| std::mem::take(&mut stage)));
            let condition = begun.map_or(line, |(_, condition)| condition);
            validate(condition, scenario)?;
            stage.push(condition.to_owned());
        }
        stages.push(stage);
        Ok(Tracker { stages, from, progress: None })
    }

    /// Checks the steps up to the present one, for about so many units of work. False if steps are left.
    pub fn advance(&mut self, timeline: &Timeline, work: u64) -> Result<bool, Phrase> {
        let (Moment { branch, index }, scenario) = (timeline.cursor(), timeline.scenario());
        let is_on_branch = |it: &Progress| {
            timeline.passes(branch, Moment { branch: it.branch, index: it.world.step() })
        };
        let mut progress = match self.progress.take().filter(is_on_branch) {
            Some(progress) => Progress { branch, ..progress },
            None => {
                let mut met = vec![Vec::new(); self.stages.len() + 1];
                met[0].push(Assignment::default());
                let world = timeline.world_at(branch, self.from.min(index));
                let mut progress = Progress { branch, world, met, evaluator: Evaluator::default() };
                progress.check(scenario, &self.stages)?;
                progress
            }
        };
        let is_done = |it: &Progress| it.is_reached() || it.world.step() >= index;
        let mut spent = 0;
        while !is_done(&progress) && spent < work {
            let before = progress.world.work();
            progress.world =
                timeline.world_from(&progress.world, branch, progress.world.step() + 1);
            spent += progress.world.work().saturating_sub(before)
                + progress.check(scenario, &self.stages)?;
        }
        Ok(is_done(self.progress.insert(progress)))
    }

    /// The step that met the goal, as far as [`Tracker::advance`] has looked, up to the present step.
    pub fn reached_at(&self, timeline: &Timeline) -> Option<u64> {
        let at = self.progress.as_ref().filter(|it| it.is_reached())?.world.step();
        (at <= timeline.cursor().index).then_some(at)
    }

    /// The goal's conditions, with the nodes and clients that met it in place of the variables.
    #[cfg(test)]
    pub(super) fn witnesses(&self) -> String {
        let first = self.progress.as_ref().and_then(|it| it.met.last()?.first());
        first.map(|assignment| assignment.fill(&self.stages.concat().join(" "))).unwrap_or_default()
    }

    /// The step that met the goal, after checking all steps up to the present one.
    pub(super) fn finish(
        mut self,
        timeline: &Timeline,
        stop: Stop<'_>,
    ) -> Result<Option<u64>, Phrase> {
        while !self.advance(timeline, WORK_BETWEEN_STOPS)? {
            stop().map_or(Ok(()), Err)?;
        }
        Ok(self.reached_at(timeline))
    }

    /// The step at which the run of a stored solution meets the goal.
    pub(super) fn solved_at(self, solution: &Timeline, stop: Stop<'_>) -> Result<u64, Phrase> {
        self.finish(solution, stop)?.ok_or_else(|| "the solution does not reach the goal".into())
    }
}

/// True if one of these actions of the present branch switches a rule.
pub(super) fn switches_rule(timeline: &Timeline, actions: std::ops::Range<u64>) -> bool {
    actions
        .filter_map(|index| timeline.action(timeline.cursor().branch, index))
        .any(|it| matches!(it.kind, ActionKind::SetRule { .. } | ActionKind::SetRuleAt { .. }))
}

/// Returns the first step of the current branch, from `from` up to the current step, at which all `goals`
/// (one per line) hold. It does not count if the user has switched rules after the scenario's own run, since
/// that makes it a different protocol.
///
/// # Errors
/// A goal cannot be parsed. The error names it and says what was expected.
pub fn reached(timeline: &Timeline, goals: &str, from: u64) -> Result<Option<u64>, Phrase> {
    let Some(at) = Tracker::new(timeline.scenario(), goals, from)?.finish(timeline, &|| None)?
    else {
        return Ok(None);
    };
    let branch = timeline.cursor().branch;
    let own = timeline.shared_until(branch).min(timeline.own_length());
    Ok((!switches_rule(timeline, own..at)).then_some(at))
}

/// The lines of a request that looks for these goals.
pub(super) fn request<'a>(goals: impl Iterator<Item = &'a str>) -> Vec<String> {
    goals.map(|goal| format!("goal {}", goal.trim())).collect()
}
