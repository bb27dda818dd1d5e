//! A verdict while it is put together, in sentences that can be translated.

use super::Verdict;
use crate::sentence::{Sentence, sentence};

/// The most reasons that a verdict lists. More would distract from the first.
const SENTENCES_MAX: usize = 5;

/// The result of one check or of several.
#[derive(Clone, Debug)]
pub(crate) struct Judgement {
    /// True for a pass; `None` where the run shows neither a pass nor a failure.
    pub holds: Option<bool>,
    /// The reasons.
    pub sentences: Vec<Sentence>,
    /// What was not checked, and hints.
    pub notes: Vec<Sentence>,
}

impl Judgement {
    pub(crate) fn new(holds: Option<bool>, reason: Sentence) -> Self {
        Judgement { holds, sentences: vec![reason], notes: Vec::new() }
    }

    /// Returns a failure with the reasons in `broken`, or a pass with the sentence `held` if there are none.
    pub(super) fn of(broken: Vec<Sentence>, held: Sentence) -> Self {
        Judgement::failure(broken).unwrap_or_else(|| Judgement::new(Some(true), held))
    }

    /// A failure, if there is a reason for one.
    pub(super) fn failure(mut sentences: Vec<Sentence>) -> Option<Self> {
        sentences.dedup();
        let count = sentences.len().saturating_sub(SENTENCES_MAX);
        sentences.truncate(SENTENCES_MAX);
        sentences.extend((count > 0).then(|| sentence!("more", "{count} more like these.", count)));
        let is_failure = !sentences.is_empty();
        is_failure.then_some(Judgement { holds: Some(false), sentences, notes: Vec::new() })
    }

    /// Merges in the result of another check. The worse result counts, and only its reasons stay.
    pub(crate) fn add(&mut self, other: Judgement) {
        let gravity = |holds: Option<bool>| holds.map_or(1, |holds| if holds { 0 } else { 2 });
        if gravity(other.holds) > gravity(self.holds) {
            self.holds = other.holds;
            self.sentences.clear();
        }
        if other.holds == self.holds {
            self.sentences.extend(other.sentences);
        }
        self.notes.extend(other.notes);
    }

    /// Makes the result a failure with this reason, if one is given.
    pub(crate) fn fail(&mut self, reason: Option<Sentence>) {
        reason.into_iter().for_each(|reason| self.add(Judgement::new(Some(false), reason)));
    }

    /// Makes a pass inconclusive for lack of evidence, if a reason is given.
    pub(crate) fn doubt(&mut self, reason: Option<Sentence>) {
        reason.into_iter().for_each(|reason| self.add(Judgement::new(None, reason)));
    }

    /// The verdict in English.
    pub(crate) fn verdict(&self) -> Verdict {
        let sentences = self.sentences.iter().map(Sentence::text).collect();
        Verdict { holds: self.holds, sentences }
    }
}
