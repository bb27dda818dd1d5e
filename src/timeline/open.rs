//! Opening a scenario: its steps are carried out once, and what they narrate and expect is kept
//! with the moments it belongs to.

use std::fmt;
use std::mem::take;

use super::{BranchId, Moment, Timeline};
use crate::model::action::Action;
use crate::scenario::link::Recorded;
use crate::scenario::run::{self, Driver, StepError};
use crate::scenario::{Scenario, Step, Words, expect, text};
use crate::world::Refusal;
use crate::world::{SetupError, World};
use stdx::{phrase, worded};

/// Why a scenario cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpenError {
    /// The cluster cannot run so.
    Setup(SetupError),
    /// A step is impossible.
    Step {
        /// The step, from zero.
        step: usize,
        /// The step as it is written.
        text: String,
        /// Why.
        error: StepError,
    },
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OpenError::Setup(error) => error.fmt(f),
            OpenError::Step { step, text, error } => {
                f.write_str(&worded!("step {0} (`{1}`): {2}", step + 1, text, error))
            }
        }
    }
}

impl std::error::Error for OpenError {}

/// An expectation of the scenario, and whether it was met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExpectationResult {
    /// The step, from zero.
    pub step: usize,
    /// After how many actions.
    pub index: u64,
    /// The expectation as it is written.
    pub text: String,
    /// The fact in its place; `None` where it was met.
    pub failure: Option<String>,
}

/// Narration and the moment it begins at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// After how many actions.
    pub index: u64,
    /// The text, by language.
    pub words: Words,
}

impl Driver for Timeline {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        self.act(action)
    }
}

impl Timeline {
    /// Opens a scenario: carries out its steps, then goes to the moment it opens at.
    ///
    /// # Errors
    /// A disk that cannot be read or a step that is impossible.
    pub fn open(scenario: Scenario) -> Result<Self, OpenError> {
        Self::open_noting(scenario, None)
    }

    /// Opens the scenario of a link and compares its run with the recorded one while it is replayed. Returns
    /// with it a sentence that says where the run first differs, where it does.
    ///
    /// # Errors
    /// As [`Timeline::open`].
    pub fn open_recorded(
        scenario: Scenario,
        recorded: &Recorded,
    ) -> Result<(Self, Option<String>), OpenError> {
        let digest = Digest { stride: stride(recorded.actions), digests: Vec::new(), last: None };
        let mut timeline = Self::open_noting(scenario, Some(digest))?;
        let replayed = timeline.digest.take().and_then(|digest| {
            let (actions, fingerprint) = digest.last?;
            Some(Recorded { actions, fingerprint, digests: digest.digests })
        });
        let difference = match replayed {
            Some(replayed) => difference(&replayed, recorded),
            // A run without actions.
            None => timeline.divergence(recorded),
        };
        Ok((timeline, difference))
    }

    fn open_noting(scenario: Scenario, digest: Option<Digest>) -> Result<Self, OpenError> {
        let entry = scenario.entry();
        let origin = entry.world(scenario.config.clone()).map_err(OpenError::Setup)?;
        let (sheet, open_at) = (scenario.sheet(), scenario.open_at);
        let (steps, pace) = (scenario.steps.clone(), scenario.pace);
        let mut timeline = Timeline::new(scenario, origin);
        timeline.digest = digest;
        for (number, step) in steps.iter().enumerate() {
            let start = timeline.cursor.index;
            run::step(&mut timeline, pace, step).map_err(|error| OpenError::Step {
                step: number,
                text: text::print_step(sheet, step),
                error,
            })?;
            timeline.ranges.push((start, timeline.cursor.index));
            if let Step::Expect(expectation) = step {
                timeline.expectations.push(ExpectationResult {
                    step: number,
                    index: timeline.cursor.index,
                    text: text::print_step(sheet, step),
                    failure: expect::check(&timeline.world, expectation).err(),
                });
            }
        }
        if let Some(digest) = &mut timeline.digest {
            digest.last = Some((timeline.cursor.index, timeline.world.fingerprint()));
        }
        timeline.seek(BranchId(0), open_at);
        Ok(timeline)
    }

    /// All narration on the path to the end of a branch. What stands between two actions, in
    /// several languages, is one note.
    pub fn notes(&self, branch: BranchId) -> Vec<Note> {
        let mut notes: Vec<Note> = Vec::new();
        let mut previous: Option<(u64, usize)> = None;
        let end = self.length(branch);
        for (place, (index, step)) in self.steps_until(branch, end).enumerate() {
            let Step::Note(language, words) = step else { continue };
            let continues = previous == Some((index, place.wrapping_sub(1)))
                && notes.last().is_some_and(|note| !note.words.contains_key(language));
            if !continues {
                notes.push(Note { index, words: Words::new() });
            }
            if let Some(note) = notes.last_mut() {
                note.words.insert(*language, words.clone());
            }
            previous = Some((index, place));
        }
        notes
    }

    /// Leaves out what is told after a moment of the first branch: it was written for another course
    /// of things.
    pub fn end_narration(&mut self, index: u64) {
        let steps = take(&mut self.scenario.steps).into_iter().zip(take(&mut self.ranges));
        let is_kept = |(step, (start, _)): &(Step, (u64, u64))| {
            *start <= index || !matches!(step, Step::Note(..))
        };
        (self.scenario.steps, self.ranges) = steps.filter(is_kept).unzip();
    }

    /// Compares the run with the recording in its link; returns a sentence that says
    /// where it first differs, where it does.
    pub fn divergence(&self, recorded: &Recorded) -> Option<String> {
        let branch = BranchId(0);
        let actions = self.length(branch);
        let replayed = Recorded {
            actions,
            fingerprint: self.world_at(branch, actions).fingerprint(),
            digests: self.digests(branch, actions, stride(recorded.actions)),
        };
        difference(&replayed, recorded)
    }

    /// The recording that a link keeps of the run up to a moment.
    pub fn record(&self, moment: Moment) -> Recorded {
        Recorded {
            actions: moment.index,
            fingerprint: self.world_at(moment.branch, moment.index).fingerprint(),
            digests: self.digests(moment.branch, moment.index, stride(moment.index)),
        }
    }

    /// Digests of a run, one every `stride` actions.
    fn digests(&self, branch: BranchId, length: u64, stride: u64) -> Vec<u8> {
        let mut world: World = self.origin.clone();
        let mut digest = Digest { stride, digests: Vec::new(), last: None };
        for index in 0..length {
            let Some(action) = self.action(branch, index) else { break };
            if world.apply(action).is_err() {
                break;
            }
            digest.note(index + 1, &world);
        }
        digest.digests
    }
}

/// Notes of a run while it is replayed.
pub(super) struct Digest {
    /// The number of actions between two digests.
    stride: u64,
    /// The lowest four bits of the fingerprint at these moments.
    digests: Vec<u8>,
    /// The number of all actions and the fingerprint after them.
    last: Option<(u64, u64)>,
}

impl Digest {
    /// Notes the world after so many actions, where a digest is due.
    pub(super) fn note(&mut self, actions: u64, world: &World) {
        if actions.is_multiple_of(self.stride) {
            self.digests.push((world.fingerprint() & 15) as u8);
        }
    }
}

/// A sentence that says where a replayed run first differs from the recorded one, where it does.
fn difference(replayed: &Recorded, recorded: &Recorded) -> Option<String> {
    let end = replayed.actions;
    if end == recorded.actions && replayed.fingerprint == recorded.fingerprint {
        return None;
    }
    let stride = stride(recorded.actions);
    let pairs = replayed.digests.iter().zip(&recorded.digests);
    let same = pairs.take_while(|(one, other)| one == other).count() as u64;
    let first = (same * stride).min(end);
    let last = ((same + 1) * stride).min(recorded.actions.max(end));
    let place = if stride == 1 || first == last {
        phrase!("at action {0}", last)
    } else {
        phrase!("between actions {0} and {1}", first, last)
    };
    Some(
        phrase!(
            "This run differs from the one that the link was made from, first {0} of {1}: the \
         playground has changed since.",
            place,
            recorded.actions
        )
        .english(),
    )
}

/// The most digests a link carries: more would make it long, and a few already say where.
const DIGESTS_MAX: u64 = 64;

/// The number of actions between two digests.
fn stride(actions: u64) -> u64 {
    actions.div_ceil(DIGESTS_MAX).max(1)
}
