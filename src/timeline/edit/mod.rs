//! Inserts, moves and deletes steps. An edit is a new branch on which the later steps are replayed, so going
//! back to the former branch undoes it.
//!
//! Steps are counted from one: step `n` leads to the moment with index `n`.

mod recorded;
mod replayer;

use std::ops::Range;

use super::{BranchId, Moment, Timeline};
use crate::model::action::ActionKind;
use crate::world::Refusal;
use recorded::RecordedStep;
use replayer::Replayer;

/// The most units of work in the steps after an edit, since the page waits for their replay. About 400,000
/// steps of a built-in protocol fit.
const REPLAY_WORK_MAX: u64 = 25_000_000;

#[derive(Clone, Copy, Debug)]
pub enum Edit {
    /// Inserts the user's action, which has just started the current branch. The rest of the `former` branch
    /// is replayed after it.
    Insert {
        former: Moment,
    },
    Delete {
        step: u64,
    },
    Move {
        step: u64,
        after: u64,
    },
}

/// The reason why a step is left out, or why a whole edit is refused.
#[derive(Clone, Debug, PartialEq)]
pub enum Obstacle {
    Deleted,
    Refused(Refusal),
    NotSent,
    NotLost,
    NotDue,
    /// An edited run need not return to the start of its loop.
    Loop,
    TooLong,
}

/// The result of an edit for a step of the former branch.
#[derive(Clone, Debug)]
pub struct Fate {
    /// The step's new number. For a step that is left out, the number of the step before the gap.
    pub index: u64,
    pub obstacle: Option<Obstacle>,
}

/// The origin of a step of the edited branch.
#[derive(Clone, Copy, Debug, PartialEq, serde::Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum StepOrigin {
    Inserted,
    Moved,
    Kept,
    /// A consequence of the edit, such as a timeout after an inserted crash.
    New,
}

/// The differences between two branches. Both lists begin with the step after the fork.
pub struct EditReport {
    pub former: BranchId,
    pub edited: BranchId,
    pub fork: u64,
    pub fates: Vec<Fate>,
    pub origins: Vec<StepOrigin>,
}

impl EditReport {
    pub fn fate(&self, step: u64) -> Fate {
        let later = step.checked_sub(self.fork + 1).and_then(|it| self.fates.get(it as usize));
        later.cloned().unwrap_or(Fate { index: step, obstacle: None })
    }

    pub fn origin(&self, step: u64) -> Option<StepOrigin> {
        self.origins.get(step.checked_sub(self.fork + 1)? as usize).copied()
    }
}

impl Timeline {
    /// Makes an edit, and goes to the edited step. After an error, the caller discards the unfinished branch.
    pub fn edit(&mut self, edit: Edit) -> Result<EditReport, Obstacle> {
        let Moment { branch, index } = self.cursor;
        let (report, shown) = match edit {
            Edit::Insert { former } => {
                let fork = self.branch(branch).start();
                let steps = self.steps_after(former.branch, fork)?;
                (Replayer::new(self, former.branch, fork, steps).insert()?, index)
            }
            Edit::Delete { step } => {
                let group = self.group_of(step)?;
                let count = (group.end - group.start) as usize;
                (self.replayer_from(group.start)?.delete(count)?, group.start)
            }
            Edit::Move { step, after } => {
                let group = self.group_of(step)?;
                let target = match self.group_of(after) {
                    _ if after == 0 => 0,
                    Ok(other) if after < other.end && after < step => other.start,
                    other => other?.end,
                };
                if (group.start..=group.end).contains(&target) {
                    return Err(Obstacle::Refused(Refusal::NothingToDo));
                }
                let fork = group.start.min(target);
                let [start, end, target] =
                    [group.start, group.end, target].map(|it| (it - fork) as usize);
                let report = self.replayer_from(fork)?.relocate(start..end, target)?;
                let shown = report.fate(step).index;
                (report, shown)
            }
        };
        self.seek(report.edited, shown);
        Ok(report)
    }

    /// Goes to a moment, and removes all but the first `count` branches.
    pub fn discard_branches(&mut self, count: usize, back_to: Moment) {
        self.seek(back_to.branch, back_to.index);
        self.recent = None;
        self.branches.truncate(count);
        #[cfg(target_arch = "wasm32")]
        self.actions_read.truncate(count);
    }

    fn replayer_from(&mut self, fork: u64) -> Result<Replayer<'_>, Obstacle> {
        let former = self.cursor.branch;
        let steps = self.steps_after(former, fork)?;
        self.seek(former, fork);
        self.start_branch().map_err(Obstacle::Refused)?;
        Ok(Replayer::new(self, former, fork, steps))
    }

    fn steps_after(&self, branch: BranchId, fork: u64) -> Result<Vec<RecordedStep>, Obstacle> {
        let mut world = self.world_at(branch, fork);
        if self.world_at(branch, self.length(branch)).work() - world.work() > REPLAY_WORK_MAX {
            return Err(Obstacle::TooLong);
        }
        let actions = (fork..).map_while(|index| self.action(branch, index));
        actions.map(|action| RecordedStep::take(&mut world, self.scenario.pace, action)).collect()
    }

    /// The indices of the actions that are edited together with a step: a site's failure with its crashes,
    /// or a design's step with the choices that were made for it.
    fn group_of(&self, step: u64) -> Result<Range<u64>, Obstacle> {
        use ActionKind::{Crash, Drop, GiveUp, Restart};
        let branch = self.cursor.branch;
        let length = self.length(branch);
        if !(1..=length).contains(&step) {
            return Err(Obstacle::Refused(Refusal::NothingToDo));
        }
        let kind = |index| self.action(branch, index).map(|action| &action.kind);
        let around = |leads_on: fn(&ActionKind) -> bool| {
            let is_last = |index: &u64| !kind(*index).is_some_and(leads_on);
            let start = (0..step - 1).rfind(is_last).map_or(0, |it| it + 1);
            start..(step - 1..length).find(is_last).map_or(length, |it| it + 1)
        };
        let faults = around(|it| matches!(it, Crash(_) | Restart(_) | GiveUp(_) | Drop(_)));
        if kind(faults.end - 1).is_some_and(ActionKind::is_about_site) {
            let begins_prelude = |start: &u64| {
                self.prelude_length(&self.world_at(branch, *start), branch, *start..faults.end) > 0
            };
            if let Some(start) = (faults.start..step).find(begins_prelude) {
                return Ok(start..faults.end);
            }
        }
        Ok(around(|it| matches!(it, ActionKind::Choose { .. })))
    }
}
