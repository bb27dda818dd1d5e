//! Opens a scenario: runs its steps once, and stores its notes and expectations with the positions in the run
//! to which they belong.

use std::mem::take;

use super::{BranchId, Moment, Timeline};
use crate::model::action::{Action, ActionKind};
use crate::scenario::link::Recorded;
use crate::scenario::run::{Driver, StepError, Unfolding};
use crate::scenario::{Scenario, Step, Words};
use crate::world::{Refusal, SetupError, World};
use stdx::{Phrase, Say, phrase};

/// Why a scenario cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpenError {
    /// The cluster cannot be set up with the scenario's configuration.
    Setup(SetupError),
    /// A step is impossible.
    Step {
        /// The step, from zero.
        step: usize,
        /// The step as it is written.
        text: Phrase,
        /// The reason why the step is impossible.
        error: StepError,
    },
}

impl Say for OpenError {
    fn said(&self) -> Phrase {
        match self {
            OpenError::Setup(error) => error.said(),
            OpenError::Step { step, text, error } => {
                phrase!("step {0} (`{1}`): {2}", step + 1, text, error)
            }
        }
    }
}

stdx::printed_as_said!(OpenError);

impl std::error::Error for OpenError {}

/// An expectation of the scenario, and whether it was met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExpectationResult {
    /// The step, from zero.
    pub step: usize,
    /// The number of actions before the expectation.
    pub index: u64,
    /// The expectation as it is written.
    pub text: Phrase,
    /// What was found instead of the expected fact; `None` if the expectation was met.
    pub failure: Option<Phrase>,
}

/// Narration and the moment it begins at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The number of actions before the note.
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
        let mut timeline = Self::begin(scenario)?;
        timeline.unfold(u64::MAX)?;
        Ok(timeline)
    }

    /// Opens the scenario of a link and compares its run with the recorded one while it is replayed. Returns
    /// with it a sentence that says where the run first differs, where it does.
    ///
    /// # Errors
    /// As [`Timeline::open`].
    pub fn open_recorded(
        scenario: Scenario,
        recorded: &Recorded,
    ) -> Result<(Self, Option<Phrase>), OpenError> {
        let mut timeline = Self::begin(scenario)?;
        timeline.take_notes_for(recorded);
        timeline.unfold(u64::MAX)?;
        let difference = timeline.noted_difference(recorded);
        Ok((timeline, difference))
    }

    /// Like [`Timeline::divergence`], but uses the digests collected while the run was opened. `None` if the
    /// opening was cut short.
    pub fn noted_difference(&mut self, recorded: &Recorded) -> Option<Phrase> {
        let Digest { digests, last, .. } = self.digest.take()?;
        let (actions, fingerprint) = last?;
        difference(&Recorded { actions, fingerprint, digests }, recorded)
    }

    /// A timeline whose steps [`Timeline::unfold`] has yet to carry out.
    pub fn begin(scenario: Scenario) -> Result<Self, OpenError> {
        let origin = scenario.entry().world(scenario.config.clone()).map_err(OpenError::Setup)?;
        Ok(Timeline::new(scenario, origin))
    }

    /// Makes [`Timeline::unfold`] collect the digests that [`Timeline::noted_difference`] compares with this
    /// recording.
    pub fn take_notes_for(&mut self, recorded: &Recorded) {
        self.digest = Some(Digest::new(stride(recorded.actions)));
    }

    /// Carries out the scenario's steps for about so many units of work. After the last one it goes to the
    /// moment that the scenario opens at, and returns true.
    pub fn unfold(&mut self, work: u64) -> Result<bool, OpenError> {
        let pace = self.scenario.pace;
        let until = self.world.work().saturating_add(work);
        while let Some(step) = self.scenario.steps.get(self.ranges.len()).cloned() {
            let number = self.ranges.len();
            let failed = |scenario: &Scenario, error| OpenError::Step {
                step: number,
                text: scenario.step_text(&step),
                error,
            };
            let mut rest = match self.unfolding.take() {
                Some(rest) => rest,
                None => {
                    Unfolding::of(&self.world, &step).map_err(|it| failed(&self.scenario, it))?
                }
            };
            loop {
                if self.world.work() >= until {
                    self.unfolding = Some(rest);
                    return Ok(false);
                }
                if !rest.advance(self, pace).map_err(|it| failed(&self.scenario, it))? {
                    break;
                }
            }
            self.ranges.push((self.own_length(), self.cursor.index));
            if matches!(step, Step::Act(ActionKind::Loop)) {
                self.loop_start = Some(self.cursor.index);
            }
            if let Step::Expect(expectation) = step {
                self.expectations.add(number, self.cursor.index, expectation);
            }
        }
        let repeats = |start: &u64| {
            let (actions, first) =
                (&self.branch(BranchId(0)).actions, self.world_at(BranchId(0), *start));
            self.origin.is_loop(actions, *start as usize, [&first, &self.world])
        };
        self.loop_start = self.loop_start.filter(repeats);
        if let Some(digest) = &mut self.digest {
            digest.last = Some((self.cursor.index, (digest.fingerprint)(&self.world)));
        }
        self.seek(BranchId(0), self.scenario.open_at);
        Ok(true)
    }

    /// An estimate of how far the opening is, per mille: towards the last step, or towards a bound.
    pub fn unfolded_permille(&self) -> u64 {
        let start = self.own_length();
        let (done, left) = match self.unfolding {
            Some(Unfolding::Steps(left)) => (self.cursor.index - start, u64::from(left)),
            Some(Unfolding::Until(ms)) => {
                (self.world.now_ms(), ms.saturating_sub(self.world.now_ms()))
            }
            _ => (0, 1),
        };
        let steps = 1000 * self.ranges.len() as u64 + 1000 * done / (done + left).max(1);
        (steps / self.scenario.steps.len().max(1) as u64).max(self.world.used_permille()).min(999)
    }

    /// Stops opening the scenario. The actions so far are kept, and the steps that are not complete are
    /// removed.
    pub fn cut(&mut self) {
        self.scenario.steps.truncate(self.ranges.len());
        (self.unfolding, self.digest, self.loop_start) = (None, None, None);
        self.seek(BranchId(0), self.scenario.open_at);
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

    /// Removes the notes after action `index` of the first branch, since they were written for a different
    /// run.
    pub fn end_narration(&mut self, index: u64) {
        let steps = take(&mut self.scenario.steps).into_iter().zip(take(&mut self.ranges));
        let is_kept = |(step, (start, _)): &(Step, (u64, u64))| {
            *start <= index || !matches!(step, Step::Note(..))
        };
        (self.scenario.steps, self.ranges) = steps.filter(is_kept).unzip();
    }

    /// Compares the run with the recording in its link; returns a sentence that says
    /// where it first differs, where it does.
    pub fn divergence(&self, recorded: &Recorded) -> Option<Phrase> {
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
        self.record_within(moment, u64::MAX)
    }

    /// As [`Timeline::record`], but without digests if the replay for them takes more than so much work.
    pub(crate) fn record_within(&self, Moment { branch, index }: Moment, work: u64) -> Recorded {
        let world = self.world_at(branch, index);
        let replayed = if world.work() <= work { index } else { 0 };
        let digests = self.digests(branch, replayed, stride(index));
        Recorded { actions: index, fingerprint: world.fingerprint(), digests }
    }

    /// Digests of a run, one every `stride` actions.
    fn digests(&self, branch: BranchId, length: u64, stride: u64) -> Vec<u8> {
        let mut world: World = self.origin.clone();
        let mut digest = Digest::new(stride);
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

/// The fingerprints collected while a run is replayed, for comparison with the recording in its link.
pub(super) struct Digest {
    /// The number of actions between two digests.
    stride: u64,
    /// The lowest four bits of the world's fingerprint, taken every `stride` actions.
    digests: Vec<u8>,
    /// The number of all actions and the fingerprint after them.
    last: Option<(u64, u64)>,
    /// Only links need this code. A direct call would bring it into the page's first load.
    fingerprint: fn(&World) -> u64,
}

impl Digest {
    fn new(stride: u64) -> Self {
        Digest { stride, digests: Vec::new(), last: None, fingerprint: World::fingerprint }
    }

    /// Notes the world after so many actions, where a digest is due.
    pub(super) fn note(&mut self, actions: u64, world: &World) {
        if self.last.is_none() && actions.is_multiple_of(self.stride) {
            self.digests.push(((self.fingerprint)(world) & 15) as u8);
        }
    }
}

/// A sentence that says where a replayed run first differs from the recorded one, where it does.
fn difference(replayed: &Recorded, recorded: &Recorded) -> Option<Phrase> {
    let end = replayed.actions;
    if end == recorded.actions && replayed.fingerprint == recorded.fingerprint {
        return None;
    }
    let stride = stride(recorded.actions);
    let pairs = replayed.digests.iter().zip(&recorded.digests);
    let same = pairs.take_while(|(one, other)| one == other).count() as u64;
    let first = (same * stride).min(end);
    // Without digests, the first difference may be anywhere in the run.
    let span = if recorded.digests.is_empty() { recorded.actions.max(1) } else { stride };
    let last = (same * stride + span).min(recorded.actions.max(end));
    let place = if span == 1 || first == last {
        phrase!("at action {0}", last)
    } else {
        phrase!("between actions {0} and {1}", first, last)
    };
    Some(phrase!(
        "This run differs from the one that the link was made from, first {0} of {1}: the \
         playground has changed since.",
        place,
        recorded.actions
    ))
}

/// The maximum number of digests in a link. More would make the link long, and a few are enough to locate a
/// difference.
const DIGESTS_MAX: u64 = 64;

/// The number of actions between two digests.
fn stride(actions: u64) -> u64 {
    actions.div_ceil(DIGESTS_MAX).max(1)
}
