//! The situation of the open run, for the headline.

use std::task::Poll;

use serde::Serialize;

use super::{Session, SessionError};
use crate::model::picture::TILED_NODES_MAX;
use crate::scenario::Language;
use crate::situation::{Assessment, Sentences, Situation};
use crate::world::{Schedule, World};
use stdx::Phrase;

/// After a longer jump, a new assessment is quicker than following the run.
const FOLLOWED_STEPS_MAX: u64 = 500;

#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct SituationView {
    /// Empty unless the run is steady at the present step.
    pub sentences: Vec<Phrase>,
    /// The clause of the sentences that says what fails.
    pub failure: Option<Phrase>,
    /// True if the run is stuck, or if no node changes any more. Later steps then tell nothing new.
    pub is_settled: bool,
    /// True while experiments are left. Each call does a slice of them.
    pub is_pending: bool,
}

/// The experiments and their result, for a run in which nobody has interfered since they began.
pub(super) struct Watch {
    /// Runs by itself beside the timeline. Its fingerprint differs after an action or on another branch.
    follower: World,
    assessment: Option<Assessment>,
    expires_ms: u64,
    situation: Option<Situation>,
    /// The situation in the language that was last asked for.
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
