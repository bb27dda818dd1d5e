//! Opens a run by replaying its scenario, either at once or in short slices. Between slices, the page stays
//! responsive and the user can cancel.

use super::{Session, SessionError};
use consensus_playground::scenario::link::{self, Link, Recorded};
use consensus_playground::scenario::{Scenario, text};
use consensus_playground::timeline::{OpenError, Timeline};
use stdx::{Phrase, Say};

/// The units of work in one slice of a replay, which take a few milliseconds.
pub(super) const SLICE_WORK: u64 = 25_000;
/// The progress value of a finished replay. Progress is measured in thousandths.
pub(super) const DONE: u64 = 1000;

/// The state that a session needs while its scenario is being replayed for the first time.
#[derive(Default)]
pub(super) struct Opening {
    /// The [`SessionError::kind`] of any error during the replay: `text` or `link`.
    kind: &'static str,
    /// For each step of the scenario, its line number in the text, for error messages.
    lines: Vec<u32>,
    recorded: Option<Recorded>,
    /// After an edit of the source code, the reason why some steps of the previous run were dropped.
    pub(super) left_out: Option<Phrase>,
}

impl Session {
    /// Parses a scenario's text and replays it.
    ///
    /// # Errors
    ///
    /// The text has a syntax error or an impossible step, whose line and column the error gives, or the setup
    /// cannot be run.
    pub fn from_text(source: &str) -> Result<Self, SessionError> {
        Self::begin_text(source)?.replayed()
    }

    /// Decodes a share link and replays its scenario.
    ///
    /// # Errors
    ///
    /// The link is damaged or its scenario cannot be run. A damaged link never opens a different scenario.
    pub fn from_link(source: &str) -> Result<Self, SessionError> {
        let mut session = Self::begin_link(source)?.replayed()?;
        session.compare_with_link();
        Ok(session)
    }

    /// Opens a readable URL query such as `?protocol=raft&nodes=5`; `None` if the query names no protocol.
    ///
    /// # Errors
    ///
    /// A parameter is invalid. The message names it and says what was expected.
    pub fn from_query(query: &str) -> Result<Option<Self>, SessionError> {
        let begin =
            |scenario| Self::begin(scenario, Opening { kind: "link", ..Opening::default() });
        link::from_query(query)?.map(|scenario| begin(scenario)?.replayed()).transpose()
    }

    /// Parses a scenario's text without replaying it. Before using the session, call [`Session::replay`]
    /// until it finishes, or stop the replay with [`Timeline::cut`].
    pub(crate) fn begin_text(source: &str) -> Result<Self, SessionError> {
        let (scenario, lines) = text::parse_with_lines(source)?;
        Self::begin(scenario, Opening { kind: "text", lines, ..Opening::default() })
    }

    /// Decodes a share link without replaying it, as [`Session::begin_text`] does for a text.
    pub(crate) fn begin_link(source: &str) -> Result<Self, SessionError> {
        let with_sql = |error| SessionError { sql: link::script_of(source), ..error };
        let Link { scenario, recorded } = link::decode(source).map_err(|it| with_sql(it.into()))?;
        let opening = Opening { kind: "link", recorded, ..Opening::default() };
        let mut session = Self::begin(scenario, opening).map_err(with_sql)?;
        if let Some(recorded) = &session.opening.recorded {
            session.timeline.take_notes_for(recorded);
        }
        Ok(session)
    }

    fn begin(scenario: Scenario, opening: Opening) -> Result<Self, SessionError> {
        match Timeline::begin(scenario) {
            Ok(timeline) => Ok(Session { opening, ..Self::of(timeline) }),
            Err(error) => Err(SessionError::new(opening.kind, "step", error.said())),
        }
    }

    fn replayed(mut self) -> Result<Self, SessionError> {
        while self.replay()? < DONE {}
        Ok(self)
    }

    /// Replays one slice, and returns the progress in thousandths. After an error with the code `bound`,
    /// [`Timeline::cut`] keeps the part of the run that was replayed.
    pub(crate) fn replay(&mut self) -> Result<u64, SessionError> {
        self.slice().map_err(|error| {
            let line = match &error {
                OpenError::Step { step, .. } => self.opening.lines.get(*step).copied(),
                OpenError::Setup(_) => None,
            };
            let code = if self.limit().is_some() { "bound" } else { "step" };
            let error = SessionError::new(self.opening.kind, code, error.said());
            SessionError { line, column: line.map(|_| 1), ..error }
        })
    }

    pub(super) fn slice(&mut self) -> Result<u64, OpenError> {
        let is_done = self.timeline.unfold(SLICE_WORK)?;
        Ok(if is_done { DONE } else { self.timeline.unfolded_permille() })
    }

    /// Compares the finished replay with the fingerprints stored in its link, and sets
    /// [`Session::divergence`].
    pub(crate) fn compare_with_link(&mut self) {
        if let Some(recorded) = self.opening.recorded.take() {
            self.divergence = self.timeline.noted_difference(&recorded);
        }
    }

    /// Describes the limit on work or memory that stops the run at the current step; `None` if it can
    /// continue.
    pub(crate) fn limit(&self) -> Option<Phrase> {
        self.world().within_bounds().err().map(|bound| bound.said())
    }

    /// Like [`Timeline::run_until`], but stops after four slices of work, so that costly actions do not delay
    /// an animation frame. Returns the number of actions applied.
    pub(crate) fn play_until(&mut self, until_ms: u64) -> u64 {
        self.timeline.run_within(until_ms, 4 * SLICE_WORK)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_playground::scenario::presets;
    use consensus_playground::timeline::BranchId;

    /// A scenario in which each timeout takes about 60,000 units of work.
    const SLOW: &str = "protocol written\nnodes 2\nrun 10\ncrash n1\nrun 5\nprogram\nmemory(n = 0)\n\
        def on_start():\n    set_timer(\"t\", 1, 1)\ndef timeout_t():\n    for i in range(12000):\n        \
        my.n += 1\n    set_timer(\"t\", 1, 1)\n";

    #[test]
    fn a_costly_run_opens_in_slices_whose_progress_grows() {
        let mut session = Session::begin_text(SLOW).unwrap();
        let mut progress = vec![0];
        while progress.last() != Some(&DONE) {
            progress.push(session.replay().unwrap());
        }
        assert!(progress.len() > 25 && progress.is_sorted(), "{progress:?}");
        assert_eq!(session.cursor().length, 26);
        assert_eq!(session.play_until(15), 2, "playing on stops after a frame's work");
    }

    #[test]
    fn a_stopped_replay_is_a_shorter_run_with_a_link() {
        let mut session = Session::begin_text(SLOW).unwrap();
        (0..19).for_each(|_| assert!(session.replay().unwrap() < DONE));
        session.timeline.cut();
        assert_eq!((session.cursor().index, session.cursor().length), (0, 19));
        let Link { recorded, .. } = link::decode(&session.link(true).unwrap()).unwrap();
        assert!(recorded.unwrap().digests.is_empty(), "they would take a replay");
        let again = Session::from_link(&session.link(true).unwrap()).unwrap();
        assert_eq!((again.cursor().length, again.divergence()), (19, None));
    }

    #[test]
    #[ignore = "large"]
    fn built_in_scenarios_are_far_from_the_bounds() {
        let written = presets::all().into_iter().filter(|preset| preset.id.starts_with("written/"));
        for preset in written {
            let Session { timeline, .. } = Session::from_text(preset.text).unwrap();
            let end = timeline.world_at(BranchId(0), timeline.own_length());
            assert!(end.used_permille() < 10, "{}: {}", preset.id, end.work());
        }
    }
}
