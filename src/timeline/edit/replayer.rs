//! Replays the steps after an edit, in their order.
//!
//! In a timed run the clock goes on meanwhile: an event that falls due and belongs to no recorded step is
//! added, and a recorded timeout happens only if its timer is still due.

use std::collections::VecDeque;
use std::ops::Range;

use super::recorded::{MessagePairs, RecordedStep};
use super::{EditReport, Fate, Obstacle, REPLAY_WORK_MAX, StepOrigin};
use crate::model::action::{Action, ActionKind};
use crate::scenario::Pace;
use crate::timeline::{BranchId, Timeline};
use crate::world::Refusal;

/// The maximum number of steps of a timed run that may happen before they are due, to preserve their order.
/// Each needs a line in the scenario, so beyond this number the clock alone decides the order.
const EARLY_STEPS_MAX: u32 = 200;
/// An event that is due is held back until its recorded turn if it is among this many upcoming steps.
const LOOKAHEAD: usize = 32;

pub(super) struct Replayer<'a> {
    timeline: &'a mut Timeline,
    pending: VecDeque<RecordedStep>,
    messages: MessagePairs,
    /// A deleted or postponed step, which the clock must not bring back.
    withheld: Option<ActionKind>,
    early_steps: u32,
    work_max: u64,
    report: EditReport,
}

impl<'a> Replayer<'a> {
    /// Creates a replayer. The timeline must be positioned at the end of the edited branch.
    pub fn new(
        timeline: &'a mut Timeline,
        former: BranchId,
        fork: u64,
        steps: Vec<RecordedStep>,
    ) -> Self {
        let fates = vec![Fate { index: fork, obstacle: Some(Obstacle::Deleted) }; steps.len()];
        let origins = vec![StepOrigin::Inserted; (timeline.cursor.index - fork) as usize];
        Replayer {
            pending: steps.into(),
            messages: MessagePairs::new(fork),
            withheld: None,
            early_steps: 0,
            work_max: timeline.world.work() + 2 * REPLAY_WORK_MAX,
            report: EditReport { former, edited: timeline.cursor.branch, fork, fates, origins },
            timeline,
        }
    }

    /// Replays the steps after an inserted action. If that action is a delivery that the original run had
    /// later, that step counts as moved here, with its notes.
    pub fn insert(mut self) -> Result<EditReport, Obstacle> {
        let EditReport { edited, fork, .. } = self.report;
        for index in fork..self.timeline.cursor.index {
            let kind = self.timeline.action(edited, index).map(|it| it.kind.clone());
            let Some(kind @ (ActionKind::Deliver(_) | ActionKind::Drop(_))) = kind else {
                continue;
            };
            let position = self.pending.iter().position(|step| {
                step.action.kind == kind && step.message.is_some_and(|it| it.sent_step <= fork)
            });
            if let Some(step) = position.and_then(|it| self.pending.remove(it)) {
                self.messages.add_step(&step, &kind, &self.timeline.world_at(edited, index + 1));
                self.report.origins[(index - fork) as usize] = StepOrigin::Moved;
                self.set_fate(&step, Fate { index: index + 1, obstacle: None });
            }
        }
        self.replay_all()
    }

    /// Deletes the first `count` steps.
    pub fn delete(mut self, count: usize) -> Result<EditReport, Obstacle> {
        let deleted = self.pending.drain(..count).next_back();
        let by_clock = deleted.filter(|step| self.follows_clock(step) && !self.pending.is_empty());
        match by_clock.map(|step| step.action.kind) {
            // An overdue message would stop the clock for the rest of the run.
            Some(ActionKind::Deliver(id)) => {
                self.apply(&ActionKind::Drop(id).at(self.now_ms()), StepOrigin::New)?;
            }
            Some(ActionKind::Drop(id)) if self.check(ActionKind::Deliver(id)).is_ok() => {
                self.apply(&ActionKind::Deliver(id).at(self.now_ms()), StepOrigin::New)?;
            }
            kind => self.withheld = kind,
        }
        self.replay_all()
    }

    /// Moves some steps so that they follow the first `target` ones.
    pub fn relocate(mut self, moved: Range<usize>, target: usize) -> Result<EditReport, Obstacle> {
        let steps = self.pending.make_contiguous();
        steps[moved.clone()].iter_mut().for_each(|step| step.is_moved = true);
        if target < moved.start {
            steps[target..moved.end].rotate_right(moved.len());
        } else {
            self.withheld = Some(steps[moved.end - 1].action.kind.clone());
            steps[moved.start..target].rotate_left(moved.len());
        }
        self.replay_all()
    }

    fn replay_all(mut self) -> Result<EditReport, Obstacle> {
        while let Some(step) = self.pending.pop_front() {
            if self.follows_clock(&step) {
                self.catch_up(&step)?;
            }
            let obstacle = match self.resolve(&step).and_then(|kind| self.timed(&step, kind)) {
                Ok(action) => self.replay(&step, &action).map(|()| None)?,
                Err(obstacle) if step.is_moved => return Err(obstacle),
                Err(obstacle) => Some(obstacle),
            };
            self.set_fate(&step, Fate { index: self.timeline.cursor.index, obstacle });
        }
        Ok(self.report)
    }

    fn replay(&mut self, step: &RecordedStep, action: &Action) -> Result<(), Obstacle> {
        // Other messages may be in flight now when a site fails.
        for kind in self.timeline.world.prelude(&action.kind) {
            self.apply(&kind.at(action.at_ms), StepOrigin::New)?;
        }
        self.apply(action, if step.is_moved { StepOrigin::Moved } else { StepOrigin::Kept })?;
        self.messages.add_step(step, &action.kind, &self.timeline.world);
        self.withheld.take_if(|kind| *kind == action.kind);
        Ok(())
    }

    /// Adds the events that are due before a step, up to the first one that must wait.
    fn catch_up(&mut self, step: &RecordedStep) -> Result<(), Obstacle> {
        while let Some(next) = self.next_due() {
            let is_before = match self.resolve(step) {
                Ok(kind) if kind == next.kind => false,
                // A message that is sent at another time may draw a loss.
                Ok(kind) if kind.message().is_some() && kind.message() == next.kind.message() => {
                    false
                }
                // Without this bound the edited run would drift ever further ahead of the recorded times.
                Ok(_) if self.early_steps >= EARLY_STEPS_MAX => next.at_ms <= step.action.at_ms,
                Ok(kind) => kind.message().is_some() || next.at_ms <= step.action.at_ms,
                Err(_) => next.at_ms < step.action.at_ms,
            };
            if !is_before || self.must_wait(&next.kind) {
                break;
            }
            self.apply(&next, StepOrigin::New)?;
        }
        Ok(())
    }

    fn must_wait(&self, kind: &ActionKind) -> bool {
        let is_same = |step: &RecordedStep| self.resolve(step).as_ref() == Ok(kind);
        self.early_steps < EARLY_STEPS_MAX
            && (self.withheld.as_ref() == Some(kind)
                || self.pending.iter().take(LOOKAHEAD).any(is_same))
    }

    /// The action of the edited run that stands for a step.
    fn resolve(&self, step: &RecordedStep) -> Result<ActionKind, Obstacle> {
        let mut kind = step.action.kind.clone();
        let Some(former) = &step.message else { return self.check(kind) };
        let message = self.messages.find(former, &self.timeline.world)?;
        kind.set_message(message.id);
        let kind = self.check(kind)?;
        let is_drop = matches!(kind, ActionKind::Drop(_));
        let has_other_delay =
            message.sent_step <= self.report.fork && message.due_ms != former.due_ms;
        match self.follows_clock(step) {
            true if is_drop && former.lost && !message.lost => Err(Obstacle::NotLost),
            true if has_other_delay => Err(Obstacle::NotDue),
            _ => Ok(kind),
        }
    }

    fn check(&self, kind: ActionKind) -> Result<ActionKind, Obstacle> {
        if kind == ActionKind::Loop {
            return Err(Obstacle::Loop);
        }
        self.timeline.world.check(&kind).map(|()| kind).map_err(Obstacle::Refused)
    }

    /// Gives an action its time. As in a scenario's text, only waits and due events advance the clock.
    fn timed(&mut self, step: &RecordedStep, kind: ActionKind) -> Result<Action, Obstacle> {
        let (now_ms, follows_clock) = (self.now_ms(), self.follows_clock(step));
        if kind == ActionKind::Wait {
            let until_ms = if follows_clock { step.action.at_ms } else { now_ms + step.span_ms };
            let wait = (now_ms < until_ms).then(|| kind.at(until_ms));
            return wait.ok_or(Obstacle::Refused(Refusal::NothingToDo));
        }
        let may_take_time = follows_clock || step.span_ms > 0;
        let next = match self.next_due() {
            Some(next) if may_take_time && next.kind == kind => return Ok(next),
            next => next,
        };
        if follows_clock {
            let due_ms = match kind {
                ActionKind::Fire { node, timer } => {
                    let timers = self.timeline.world.timers(node);
                    timers.iter().find(|it| it.timer == timer).and_then(|it| it.due_ms)
                }
                _ if kind.message().is_some() => Some(now_ms),
                // A client's step can be due only if an earlier event holds it up.
                _ => next.map(|it| it.at_ms),
            };
            if self.early_steps >= EARLY_STEPS_MAX
                || due_ms.is_none_or(|it| it > step.action.at_ms.max(now_ms))
            {
                return Err(Obstacle::NotDue);
            }
            self.early_steps += 1;
        }
        Ok(kind.at(now_ms))
    }

    fn apply(&mut self, action: &Action, origin: StepOrigin) -> Result<(), Obstacle> {
        if self.timeline.world.work() > self.work_max {
            return Err(Obstacle::TooLong);
        }
        self.timeline.act(action).map_err(Obstacle::Refused)?;
        self.report.origins.push(origin);
        Ok(())
    }

    fn set_fate(&mut self, step: &RecordedStep, fate: Fate) {
        self.report.fates[(step.number - self.report.fork - 1) as usize] = fate;
    }

    fn follows_clock(&self, step: &RecordedStep) -> bool {
        self.timeline.scenario.pace == Pace::ByTime && step.is_scheduled && !step.is_moved
    }

    fn next_due(&self) -> Option<Action> {
        self.timeline.world.next_action(self.timeline.scenario.pace.schedule())
    }

    fn now_ms(&self) -> u64 {
        self.timeline.world.now_ms()
    }
}
