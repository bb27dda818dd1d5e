//! Interactive play: the moves (one-click actions) and the challenges that the open scenario declares.

use std::any::Any;
use std::rc::Rc;

use serde::Serialize;

use super::{Session, SessionError};
use consensus_playground::course::Words;
use consensus_playground::course::play::{Play, Tracker};
use consensus_playground::model::picture::TILED_NODES_MAX;
use consensus_playground::scenario::Language;

/// The units of work that one call may spend on replaying steps to check one goal.
const TRACKING_WORK: u64 = 20_000;

/// The moves that the scenario offers and the state of its goals, at the current step.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct PlayView {
    pub moves: Vec<MoveView>,
    pub goals: Vec<GoalView>,
    /// The scenario's explanation of why the user's attempt has failed; `None` if no setback applies.
    pub setback: Option<Words>,
    /// The longest failure explanation, for which the page reserves space; empty if the scenario has none.
    pub longest_setback: Words,
    /// True if the goals have not been checked up to the present step yet. Each call checks more steps.
    pub is_pending: bool,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct MoveView {
    pub id: String,
    pub title: Words,
    /// Tells the alternatives of a move apart, such as a crash and the restart on the same button.
    pub alternative: u32,
    pub is_possible: bool,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct GoalView {
    pub id: String,
    pub title: Words,
    pub hint: Words,
    pub rules_off: Vec<String>,
    /// False if the solution needs no rule off, or if the user has reached the goal without that.
    pub needs_rule_off: bool,
    /// The ids of the moves that the challenge's solution uses.
    pub moves: Vec<String>,
    /// The step at which the goal was reached; `None` if it was not reached up to the current step.
    pub reached_at: Option<u64>,
}

/// The scenario's parsed moves and challenges, and a goal tracker for each challenge that fits this cluster.
pub(super) struct PlayState {
    pub play: Rc<Play>,
    trackers: Vec<Option<Tracker>>,
    /// The step at which the run opened before the user changed it. It is cached, because it takes a replay.
    opening: Option<u64>,
    /// The `Watch` of `situation.rs`. The type is erased, so that moves and goals can load without that code.
    pub watch: Option<Box<dyn Any>>,
}

impl Session {
    /// Calls `task` with the scenario's moves and challenges, which are parsed and cached on the first call.
    pub(super) fn with_play<T>(
        &mut self,
        task: impl FnOnce(&mut Self, &mut PlayState) -> Result<T, SessionError>,
    ) -> Result<T, SessionError> {
        let mut state = match self.play.take().and_then(|state| state.downcast().ok()) {
            Some(state) => state,
            None => {
                let scenario = self.timeline.scenario();
                let play = Play::read(scenario)?;
                let challenges =
                    play.challenges.iter().filter(|_| scenario.config.nodes <= TILED_NODES_MAX);
                let trackers = challenges.map(|it| it.tracker(scenario).ok()).collect();
                Box::new(PlayState { play: Rc::new(play), trackers, opening: None, watch: None })
            }
        };
        let result = task(self, &mut state);
        self.play = Some(state);
        result
    }

    pub(crate) fn play(&mut self) -> Result<PlayView, SessionError> {
        self.with_play(|Session { timeline, .. }, PlayState { play, trackers, .. }| {
            let (mut goals, mut is_pending) = (Vec::new(), false);
            for (challenge, tracker) in play.challenges.iter().zip(trackers) {
                let Some(tracker) = tracker else { continue };
                is_pending |= !tracker
                    .advance(timeline, TRACKING_WORK)
                    .map_err(|why| challenge.error(why))?;
                let reached_at = tracker.reached_at(timeline);
                goals.push(GoalView {
                    id: challenge.id.clone(),
                    title: challenge.title.clone(),
                    hint: challenge.hint.clone(),
                    rules_off: challenge.rules_off(),
                    needs_rule_off: challenge.needs_rule_off(timeline, reached_at),
                    moves: challenge.moves_used(),
                    reached_at,
                });
            }
            let moves = play.move_ids().into_iter().filter_map(|id| {
                let offer = play.offer(timeline, id)?;
                Some(MoveView {
                    id: id.to_owned(),
                    title: offer.title,
                    alternative: offer.line,
                    is_possible: !offer.actions.is_empty(),
                })
            });
            Ok(PlayView {
                moves: moves.collect(),
                goals,
                setback: play.setback(timeline),
                longest_setback: play.longest_setback(),
                is_pending,
            })
        })
    }

    pub(crate) fn make_move(&mut self, id: &str) -> Result<(), SessionError> {
        self.with_play(|session, state| {
            let Words { en, zh } =
                state.play.make_move(&mut session.timeline, id).map_err(SessionError::request)?;
            if en.is_empty() {
                Ok(())
            } else {
                session.set_note(session.timeline.cursor(), &en, &zh)
            }
        })
    }

    /// True if it is too late for challenge `id` at step `index`: its solution reaches the goal from the end
    /// of the scenario's scripted steps, but not from that step of the current branch.
    pub(crate) fn is_late(&mut self, id: &str, index: u64) -> Result<bool, SessionError> {
        self.with_play(|session, PlayState { play, opening, .. }| {
            let opening = match *opening {
                Some(known) => known,
                None => *opening.insert(session.origin()?.open_at),
            };
            let timeline = &session.timeline;
            let index = index.min(timeline.cursor().index);
            Ok(play
                .challenges
                .iter()
                .any(|it| it.id == id && play.is_late(it, timeline, opening..index)))
        })
    }

    /// The text of the scenario that shows a challenge's solution.
    pub(crate) fn solution(&mut self, id: &str) -> Result<String, SessionError> {
        self.with_play(|session, PlayState { play, .. }| {
            let challenge = (play.challenges.iter().find(|it| it.id == id)).ok_or_else(|| {
                SessionError::request(format!("there is no challenge “{id}”").into())
            })?;
            let (mut scenario, Words { en, zh }) =
                (play.solution(challenge, &|| None)?, challenge.title.clone());
            scenario.title = Language::ALL.into_iter().zip([en, zh]).collect();
            Ok(session.text_of(scenario))
        })
    }
}

#[cfg(test)]
mod tests;
