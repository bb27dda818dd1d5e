//! The run's *situation* for the page's headline: whether the system still does its job, and what would
//! repair it.

use std::task::Poll;

use serde::Serialize;

use super::{Session, SessionError};
use consensus_playground::model::picture::TILED_NODES_MAX;
use consensus_playground::scenario::Language;
use consensus_playground::situation::{Assessment, Sentences, Situation};
use consensus_playground::world::{Schedule, World};
use stdx::Phrase;

/// If the cursor jumps ahead by more steps than this, assessing the run afresh is faster than advancing
/// [`Watch::follower`] to the cursor.
const FOLLOWED_STEPS_MAX: u64 = 500;

#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct SituationView {
    /// The sentences that describe the situation; empty unless the run is in a steady state at the current
    /// step.
    pub sentences: Vec<Phrase>,
    /// The clause within `sentences` that says what fails; `None` if there is no such clause.
    pub failure: Option<Phrase>,
    /// True if the run is stuck or no node changes any more, so that later steps show nothing new.
    pub is_settled: bool,
    /// True while the assessment is unfinished. Each call runs another slice of its experiments.
    pub is_pending: bool,
}

/// An assessment of the run, in progress or finished. It stays valid until the user interferes with the run.
pub(super) struct Watch {
    /// A copy of the world that advances without user actions. If its fingerprint differs from the timeline's
    /// at the same step, the user has acted or switched branches.
    follower: World,
    assessment: Option<Assessment>,
    expires_ms: u64,
    situation: Option<Situation>,
    /// The cached description of the situation, in the language that was last requested.
    words: Option<(Language, Sentences)>,
}

impl Watch {
    fn follows(&mut self, world: &World) -> bool {
        let steps =
            world.step().checked_sub(self.follower.step()).filter(|it| *it <= FOLLOWED_STEPS_MAX);
        let mut advance = || {
            let action = self.follower.next_action(Schedule::ByTime);
            action.is_some_and(|action| self.follower.apply(&action).is_ok())
        };
        steps.is_some_and(|steps| (0..steps).all(|_| advance()))
            && self.follower.fingerprint() == world.fingerprint()
    }
}

impl Session {
    pub(crate) fn situation(&mut self, language: Language) -> Result<SituationView, SessionError> {
        self.with_play(|Session { timeline, .. }, state| {
            let world = timeline.world();
            if world.config().nodes > TILED_NODES_MAX
                || timeline.scenario().pace.schedule() != Schedule::ByTime
            {
                return Ok(SituationView::default());
            }
            let earlier = state.watch.take().and_then(|watch| watch.downcast::<Watch>().ok());
            let mut watch = earlier
                .and_then(|mut watch| watch.follows(world).then_some(watch))
                .unwrap_or_else(|| {
                    Box::new(Watch {
                        follower: world.clone(),
                        assessment: None,
                        expires_ms: 0,
                        situation: None,
                        words: None,
                    })
                });
            if watch.assessment.is_none() && world.now_ms() >= watch.expires_ms {
                watch.assessment = Some(Assessment::new(world.clone(), state.play.clone()));
            }
            if let Some(assessment) = &mut watch.assessment
                && let Poll::Ready(situation) = assessment.advance()
            {
                (watch.expires_ms, watch.situation) = (assessment.expires_ms, situation);
                (watch.assessment, watch.words) = (None, None);
            }
            let mut view = SituationView {
                is_pending: watch.assessment.is_some(),
                ..SituationView::default()
            };
            if let Some(situation) = watch.situation.as_ref().filter(|it| it.from <= world.step()) {
                watch.words.take_if(|(cached, _)| *cached != language);
                let (_, words) =
                    watch.words.get_or_insert_with(|| (language, situation.words(language)));
                (view.sentences, view.failure) = words.clone();
                view.is_settled = situation.is_settled_at(world.step());
            }
            state.watch = Some(watch);
            Ok(view)
        })
    }
}

#[cfg(test)]
mod tests;
