//! The Steps panel, which lists a run's steps and lets the user insert, delete and move them. Notes and
//! expectations move with their steps.

pub(crate) mod remarks;
pub(crate) mod rows;
#[cfg(test)]
mod tests;

use super::annotations::CarriedExpectation;
use super::{Session, SessionError};
use consensus_playground::scenario::bounds::{STEPS_MAX, TEXT_BYTES_MAX};
use consensus_playground::scenario::{Expectation, Step, Words, expect};
use consensus_playground::sentence::Transition;
use consensus_playground::timeline::edit::{Edit, EditReport, Obstacle};
use consensus_playground::timeline::{BranchId, Moment, Note};
use stdx::Phrase;

/// The number of recent edits whose [`EditMarks`] are kept, so that the panel can show them again after Undo.
const MARKED_EDITS_MAX: usize = 20;

/// The consequences of one edit, which the Steps panel marks in its list.
struct EditMarks {
    report: EditReport,
    /// The notes whose steps were dropped or changed by this edit or an earlier one.
    orphans: Vec<Note>,
    /// The expectations that the edit made false, each as its step, its `expect` line and the actual state.
    unmet: Vec<(u64, Phrase, Phrase)>,
}

impl Session {
    /// Applies an edit to the run's steps, on a new branch. On error, the run is restored, which includes
    /// removing an action that the caller had already applied in order to insert it.
    pub(crate) fn edit_steps(&mut self, edit: Edit) -> Result<(), SessionError> {
        let (cursor, branches) = (self.timeline.cursor(), self.timeline.branches().len());
        let (before, branches) = match edit {
            // No new branch was created, so the action was already the next one or was appended. Nothing
            // needs to move.
            Edit::Insert { former } if former.branch == cursor.branch => return Ok(()),
            Edit::Insert { former } => (former, branches - 1),
            _ => (cursor, branches),
        };
        self.try_edit(edit).map_err(|obstacle| {
            self.timeline.discard_branches(branches, before);
            self.annotations.discard_branches(branches);
            error_of(&obstacle)
        })
    }

    fn try_edit(&mut self, edit: Edit) -> Result<(), Obstacle> {
        let report = self.timeline.edit(edit)?;
        let (orphans, unmet) = (self.carry_notes(&report), self.carry_expectations(&report));
        // Reject the edit if the run exceeds the limits of a scenario's text, because it could not be saved.
        let scenario = self.export(self.branch_end());
        if scenario.steps.len() > STEPS_MAX || self.text_of(scenario).len() > TEXT_BYTES_MAX {
            return Err(Obstacle::TooLong);
        }
        let earlier = self.edits.take().and_then(|it| it.downcast().ok());
        let mut edits: Box<Vec<EditMarks>> = earlier.unwrap_or_default();
        edits.truncate(MARKED_EDITS_MAX - 1);
        edits.insert(0, EditMarks { report, orphans, unmet });
        self.edits = Some(edits);
        Ok(())
    }

    /// The consequences of the edit that created the current branch; `None` if no recent edit created it.
    fn edit_marks(&self) -> Option<&EditMarks> {
        self.marks_of(self.timeline.cursor().branch)
    }

    fn marks_of(&self, branch: BranchId) -> Option<&EditMarks> {
        let edits: &Vec<EditMarks> = self.edits.as_ref()?.downcast_ref()?;
        edits.iter().find(|it| it.report.edited == branch)
    }

    fn step_text(&self, branch: BranchId, step: u64) -> Option<Phrase> {
        let action = self.timeline.action(branch, step.checked_sub(1)?)?;
        let before = self.timeline.world_at(branch, step - 1);
        let after = self.timeline.world_from(&before, branch, step);
        let transition = Transition { before: &before, action: &action.kind, after: &after };
        Some(self.worded(transition).sentence().body)
    }

    /// Copies the notes to the edited branch, and returns the orphans: notes whose steps were dropped or
    /// changed. The note of a dropped step moves to the preceding step, and is listed before that step's own
    /// note.
    fn carry_notes(&mut self, report: &EditReport) -> Vec<Note> {
        let present = self.notes_of(report.edited);
        // Keep the notes that the new branch already has after the fork: an inserted move can add a note.
        let mut kept: Vec<Note> =
            present.iter().filter(|it| it.index > report.fork).cloned().collect();
        let (mut orphans, mut at_gaps) = (Vec::new(), Vec::new());
        for note in self.notes_of(report.former) {
            let fate = report.fate(note.index);
            let is_orphan = fate.obstacle.is_some()
                || self.marks_of(report.former).is_some_and(|it| it.orphans.contains(&note))
                || (note.index > report.fork
                    && self.step_text(report.former, note.index)
                        != self.step_text(report.edited, fate.index));
            let note = Note { index: fate.index, ..note };
            if is_orphan {
                orphans.push(note.clone());
            }
            let list = if fate.obstacle.is_some() { &mut at_gaps } else { &mut kept };
            list.push(note);
        }
        let wanted = [at_gaps, kept].concat();
        for &Note { index, .. } in present.iter().chain(&wanted) {
            let words = words_at(&wanted, index);
            if words != words_at(&present, index) {
                self.replace_notes(Moment { branch: report.edited, index }, words);
            }
        }
        orphans
    }

    /// Copies the expectations to the edited branch, except those that the edit made false, which are
    /// returned. An expectation that was already false before the edit is copied.
    fn carry_expectations(&mut self, report: &EditReport) -> Vec<(u64, Phrase, Phrase)> {
        let (inherited, mut unmet) = (self.expected_on(report.edited), Vec::new());
        for (former, expectation) in self.expected_on(report.former) {
            let at = Moment { branch: report.edited, index: report.fate(former).index };
            if former <= report.fork && inherited.contains(&(former, expectation.clone())) {
                continue;
            }
            let check =
                |branch, index| expect::check(&self.timeline.world_at(branch, index), &expectation);
            match check(at.branch, at.index) {
                Err(actual) if check(report.former, former).is_ok() => {
                    let line = self.timeline.scenario().step_text(&Step::Expect(expectation));
                    unmet.push((at.index, line, actual));
                }
                result => {
                    let carried = CarriedExpectation { at, expectation, failure: result.err() };
                    self.annotations.expectations.push(carried);
                }
            }
        }
        unmet
    }

    fn expected_on(&self, branch: BranchId) -> Vec<(u64, Expectation)> {
        let shared = self.timeline.shared_until(branch);
        let own = self.timeline.expected().filter(|(index, _)| *index <= shared);
        let carried = self.carried_expectations(branch).map(|it| (it.at.index, &it.expectation));
        own.chain(carried).map(|(at, it)| (at, it.clone())).collect()
    }
}

fn words_at(notes: &[Note], index: u64) -> Vec<Words> {
    notes.iter().filter(|it| it.index == index).map(|it| it.words.clone()).collect()
}

/// Converts the reason why an edit failed to an error. For the kind `edit`, the page supplies the message.
fn error_of(obstacle: &Obstacle) -> SessionError {
    let code = match obstacle {
        Obstacle::Refused(refusal) => return refusal.clone().into(),
        Obstacle::Deleted => "deleted",
        Obstacle::NotSent => "notSent",
        Obstacle::NotLost => "notLost",
        Obstacle::NotDue => "notDue",
        Obstacle::Loop => "loop",
        Obstacle::TooLong => "tooLong",
    };
    SessionError::new("edit", code, code.into())
}
