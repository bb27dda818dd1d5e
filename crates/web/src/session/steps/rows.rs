//! The rows of the Steps panel. Describing a step is costly, so the page requests only the visible rows.

use serde::Serialize;

use super::{EditMarks, error_of};
use crate::session::opening::SLICE_WORK;
use crate::session::{Session, SessionError};
use consensus_playground::sentence::Transition;
use consensus_playground::sentence::upcoming::upcoming;
use consensus_playground::timeline::edit::StepOrigin;
use stdx::Phrase;

/// The maximum number of dropped steps that are listed, struck through, after one row.
const STRUCK_MAX: usize = 8;

#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct StepRow {
    pub index: u64,
    /// The description of the step; `None` for step 0.
    pub text: Option<Phrase>,
    pub is_routine: bool,
    pub is_violation: bool,
    /// How the last edit produced this step; `None` for steps before the edited position, or without an edit.
    pub origin: Option<StepOrigin>,
    /// The steps that the edit dropped after this one, up to `STRUCK_MAX`. `unlisted` counts the rest.
    pub struck: Vec<StruckStep>,
    pub unlisted: usize,
    /// The expectations at this step that the edit made false, each as its `expect` line and the actual
    /// state.
    pub unmet: Vec<(Phrase, Phrase)>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct StruckStep {
    pub text: Phrase,
    pub reason: SessionError,
}

impl Session {
    /// The rows for the steps `from..=to` of the current branch. Returns only a prefix if the steps are
    /// costly.
    pub(crate) fn step_rows(&self, from: u64, to: u64) -> Vec<StepRow> {
        let end = self.branch_end();
        let mut world = self.timeline.world_at(end.branch, from.saturating_sub(1).min(end.index));
        let (work_max, mut rows) = (world.work() + SLICE_WORK, Vec::new());
        for index in from..=to.min(end.index) {
            let mut row = StepRow { index, ..StepRow::default() };
            if let Some(action) =
                index.checked_sub(1).and_then(|it| self.timeline.action(end.branch, it))
            {
                let after = self.timeline.world_from(&world, end.branch, index);
                let step =
                    self.worded(Transition { before: &world, action: &action.kind, after: &after });
                (row.text, row.is_routine) = (Some(step.sentence().body), !step.is_significant());
                drop(step);
                world = after;
            }
            row.is_violation = world.violations().iter().any(|it| it.step == index);
            rows.push(row);
            if world.work() > work_max {
                break;
            }
        }
        self.add_marks(&mut rows, from);
        rows
    }

    fn add_marks(&self, rows: &mut [StepRow], from: u64) {
        let Some(EditMarks { report, unmet, .. }) = self.edit_marks() else { return };
        let mut world = self.timeline.world_at(report.former, 0);
        for (at, fate) in (report.fork..).zip(&report.fates) {
            let row = fate.index.checked_sub(from).and_then(|it| rows.get_mut(it as usize));
            let Some((row, obstacle)) = row.zip(fate.obstacle.as_ref()) else { continue };
            if row.struck.len() == STRUCK_MAX {
                row.unlisted += 1;
            } else if let Some(action) = self.timeline.action(report.former, at) {
                world = self.timeline.world_from(&world, report.former, at);
                let text = upcoming(&world, &action.kind);
                row.struck.push(StruckStep { text, reason: error_of(obstacle) });
            }
        }
        for row in rows {
            row.origin = report.origin(row.index);
            let here = unmet.iter().filter(|(at, ..)| *at == row.index);
            row.unmet = here.map(|(_, line, actual)| (line.clone(), actual.clone())).collect();
        }
    }
}
