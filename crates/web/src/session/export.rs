//! Exports the open run as scenario text, as a share link or as a URL query.

use super::{ANSWER_WORK_MAX, Session, SessionError};
use consensus_playground::scenario::blocks::BlockKind;
use consensus_playground::scenario::link;
use consensus_playground::scenario::{Scenario, text};

impl Session {
    /// True if the scenario has blocks for interactive play: moves, challenges, setbacks or jobs.
    pub fn has_play(&self) -> bool {
        self.timeline.scenario().blocks.has(BlockKind::Play)
    }

    /// The text of a scenario that was derived from this run, with the run's moves and challenges.
    pub(super) fn text_of(&self, derived: Scenario) -> String {
        text::print(&derived.with_blocks_of(self.timeline.scenario()))
    }

    /// The whole current branch as a scenario that opens at the current step.
    fn whole(&self) -> Scenario {
        let mut scenario = self.export(self.branch_end());
        scenario.open_at = self.timeline.cursor().index;
        scenario.with_blocks_of(self.timeline.scenario())
    }

    /// The whole current branch as scenario text.
    pub fn text(&self) -> String {
        let mut scenario = self.export(self.branch_end());
        scenario.open_at = self.timeline.scenario().open_at;
        self.text_of(scenario)
    }

    /// A share link that opens at the current step. It contains the whole branch if `whole` is true, and
    /// otherwise only the actions up to the current step.
    ///
    /// # Errors
    ///
    /// Returns the code `too-long` if the run does not fit in a link. Its text can still be saved.
    pub fn link(&self, whole: bool) -> Result<String, SessionError> {
        let moment = if whole { self.branch_end() } else { self.timeline.cursor() };
        let scenario = if whole {
            self.whole()
        } else {
            let mut scenario = self.export(moment);
            scenario.open_at = moment.index;
            scenario.with_blocks_of(self.timeline.scenario())
        };
        let link = self.timeline.link(scenario, moment, ANSWER_WORK_MAX);
        link.map_err(|message| SessionError::new("bound", "too-long", message))
    }

    /// The run as a readable URL query, such as `protocol=raft&nodes=5`. `None` if a query cannot express the
    /// run, for example because it has steps or a title.
    pub fn query(&self) -> Option<String> {
        link::to_query(&self.whole())
    }
}
