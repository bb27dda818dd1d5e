//! The origin of a run: its scenario without anything that a reader did.
//!
//! A link and a saved run have the reader's actions among their steps. “Start again” and a change of the
//! setup begin at the origin, so their effect does not depend on how the run was reached.

use super::annotations::without_changed_mark;
use super::template::{STEPS_WORK_MAX, adapt_steps};
use super::{Session, SessionError};
use consensus_playground::scenario::{DEPARTURE, Scenario, Step};
use consensus_playground::timeline::{BranchId, Moment};

/// In their own setup, an author's steps may be long. A link could still name steps that never end.
const OWN_STEPS_WORK_MAX: u64 = 100 * STEPS_WORK_MAX;

fn is_remark(step: &Step) -> bool {
    matches!(step, Step::Note(..) | Step::Expect(_))
}

/// Inserts the notes and expectations of `narrated` into `steps`, up to the first step at which they differ.
fn with_remarks_of(narrated: &[Step], steps: Vec<Step>) -> Vec<Step> {
    let mut rest = steps.into_iter().filter(|step| !is_remark(step)).peekable();
    let is_shared = |step: &&Step| is_remark(step) || rest.next_if_eq(step).is_some();
    let shared = Vec::from_iter(narrated.iter().take_while(is_shared).cloned());
    shared.into_iter().chain(rest).collect()
}

impl Session {
    /// The origin's text, which “Start again” opens.
    pub(crate) fn origin_text(&self) -> Result<String, SessionError> {
        Ok(self.text_of(self.origin()?))
    }

    /// The origin. With moves or goals, it opens at the end of its steps.
    pub(super) fn origin(&self) -> Result<Scenario, SessionError> {
        let draft = self.origin_draft();
        if self.has_play() { self.with_start_steps(draft) } else { Ok(draft) }
    }

    /// The origin, except that a run with moves or goals still needs [`Self::with_start_steps`].
    pub(super) fn origin_draft(&self) -> Scenario {
        let opened = Moment { branch: BranchId(0), index: self.timeline.own_length() };
        if self.has_play() { self.export(opened) } else { self.before_first_action(opened) }
    }

    /// Gives a scenario those steps of this run's `start` block that are possible in its setup.
    pub(super) fn with_start_steps(&self, mut run: Scenario) -> Result<Scenario, SessionError> {
        let start = self.timeline.scenario().start()?;
        let is_same = run.config == start.config;
        let narrated = std::mem::take(&mut run.steps);
        run.open_at = adapt_steps(
            &start,
            &mut run,
            if is_same { OWN_STEPS_WORK_MAX } else { STEPS_WORK_MAX },
        )?;
        run.steps = with_remarks_of(&narrated, run.steps);
        if is_same {
            run.title = without_changed_mark(run.title);
        }
        Ok(run)
    }

    /// The scenario up to the reader's first action. This session has a record of that action if it was taken
    /// here. A link marks it with the note [`DEPARTURE`].
    fn before_first_action(&self, opened: Moment) -> Scenario {
        let mut origin = self.timeline.scenario().clone();
        if let Some(first) = self.first_change(opened) {
            origin.steps = self.timeline.export(Moment { index: first.index - 1, ..first }).steps;
        }
        let is_departure = |step: &Step| matches!(step, Step::Note(_, it) if it == DEPARTURE[0]);
        if let Some(position) = origin.steps.iter().position(is_departure) {
            origin.steps.truncate(position);
            origin.open_at = 0;
        }
        origin
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_playground::model::action::ActionKind;
    use consensus_playground::model::ids::NodeId;
    use consensus_playground::scenario::presets;

    fn opened(id: &str) -> Session {
        Session::from_text(presets::find(id).unwrap().text).unwrap()
    }

    fn crash(session: &mut Session, index: u64) {
        session.timeline.seek(BranchId(0), index);
        session.timeline.act_now(ActionKind::Crash(NodeId(0))).unwrap();
        session.set_interventions(vec![session.timeline.cursor()]);
        session.timeline.run_until(1000);
    }

    fn linked(session: &Session) -> Session {
        Session::from_link(&session.link(true).unwrap()).unwrap()
    }

    #[test]
    fn a_link_starts_again_as_the_scenario_that_it_came_from() {
        let mut session = opened("raft/play");
        let own = session.timeline.scenario().without_blocks();
        crash(&mut session, u64::MAX);
        assert_eq!(session.origin().unwrap(), own);
        assert_eq!(linked(&session).origin().unwrap(), own);
        assert_eq!(
            linked(&session).with_setup("nodes", "3").unwrap(),
            opened("raft/play").with_setup("nodes", "3").unwrap()
        );
    }

    #[test]
    fn starting_again_keeps_a_changed_setup_and_restores_the_steps_that_a_branch_left_out() {
        let text = opened("raft/play").with_setup("nodes", "7").unwrap();
        let mut session = Session::from_text(&text).unwrap();
        assert_eq!(session.cursor().index, session.cursor().length);
        crash(&mut session, 3);
        assert_eq!(linked(&session).origin_text().unwrap(), text);
    }

    #[test]
    fn a_title_that_tells_of_an_outcome_is_marked_until_the_run_starts_again() {
        let title = |session: &Session| session.about().title.en.unwrap();
        let [mut story, mut free] = ["raft/who-leads", "raft/play"].map(opened);
        crash(&mut story, u64::MAX);
        crash(&mut free, u64::MAX);
        assert_eq!(title(&linked(&story)), "Changed: Five computers elect a leader");
        assert_eq!(title(&linked(&free)), "Free play");
        let again = Session::from_text(&linked(&story).origin_text().unwrap()).unwrap();
        assert_eq!(title(&again), "Five computers elect a leader");
    }

    #[test]
    fn another_setup_leaves_out_the_actions_in_a_link_to_a_narrated_run() {
        let mut session = Session::from_text("protocol raft\n\nnote First\nrun 400\n").unwrap();
        crash(&mut session, u64::MAX);
        let text = linked(&session).with_setup("nodes", "3").unwrap();
        assert_eq!(text, "protocol raft\nnodes 3\n\nnote First\nrun 400\n");
    }

    #[test]
    fn published_notes_and_descriptions_end_with_their_setup() {
        for id in ["raft/play", "raft/figure-8"] {
            let changed = opened(id).with_setup("seed", "77").unwrap();
            let changed = Session::from_text(&changed).unwrap();
            assert!(!opened(id).notes().is_empty());
            assert_eq!((changed.notes().len(), changed.about().about.en), (0, None), "{id}");
        }
    }
}
