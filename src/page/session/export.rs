//! The open run as a text, a link or a query.

use super::{ANSWER_WORK_MAX, Session, SessionError};
use crate::scenario::blocks::BlockKind;
use crate::scenario::bounds::{LINK_CHARS_MAX, STEPS_MAX};
use crate::scenario::link::{self, Link};
use crate::scenario::{Scenario, text};
use stdx::phrase;

impl Session {
    /// True if the scenario has moves, challenges, setbacks or jobs.
    pub(crate) fn has_play(&self) -> bool {
        self.timeline.scenario().blocks.has(BlockKind::Play)
    }

    /// The text of a scenario that was derived from this run, with the run's moves and challenges.
    pub(super) fn text_of(&self, derived: Scenario) -> String {
        text::print(&derived.with_blocks_of(self.timeline.scenario()))
    }

    /// The run of the present branch, to its end, opened at the present moment.
    fn whole(&self) -> Scenario {
        let mut scenario = self.export(self.branch_end());
        scenario.open_at = self.timeline.cursor().index;
        scenario.with_blocks_of(self.timeline.scenario())
    }

    /// The present branch as text.
    pub fn text(&self) -> String {
        let mut scenario = self.export(self.branch_end());
        scenario.open_at = self.timeline.scenario().open_at;
        self.text_of(scenario)
    }

    /// A link to the present branch opened at this moment, or to the run up to this moment only.
    ///
    /// # Errors
    /// The run is longer than a link may be; its text can still be saved.
    pub fn link(&self, whole: bool) -> Result<String, SessionError> {
        let moment = if whole { self.branch_end() } else { self.timeline.cursor() };
        let scenario = if whole {
            self.whole()
        } else {
            let mut scenario = self.export(moment);
            scenario.open_at = moment.index;
            scenario.with_blocks_of(self.timeline.scenario())
        };
        let steps = scenario.steps.len();
        if steps > STEPS_MAX {
            let message =
                phrase!("this run has {0} steps; a link holds at most {1}", steps, STEPS_MAX);
            return Err(SessionError::new("bound", "too-long", message));
        }
        let recorded = Some(self.timeline.record_within(moment, ANSWER_WORK_MAX));
        let link = link::encode(&Link { scenario, recorded });
        if link.len() > LINK_CHARS_MAX {
            let chars = link.len();
            let message = phrase!(
                "the link would have {0} characters; at most {1} are taken",
                chars,
                LINK_CHARS_MAX
            );
            return Err(SessionError::new("bound", "too-long", message));
        }
        Ok(link)
    }

    /// The readable form of the present run, where it loses nothing.
    pub fn query(&self) -> Option<String> {
        link::to_query(&self.whole())
    }
}
