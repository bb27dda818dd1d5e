//! The cause of a violation: the step of code to read first, its occasion, and a race that set it up.
//!
//! ```text
//! step 1  n1 sends Publish(1)
//! step 2  n2 notes it, and sends Add(1) to the store
//! step 3  n1's timer fires, and it sends Publish(1) again     the occasion
//! step 4  n2 takes the copy for stored, and sends Ack(1)      the cause
//! step 5  n1 receives Ack(1) before the store has the entry   the turning point, and the violation
//! ```
//!
//! The [turning point](turning_point) is computed, from the [state graph](state_graph) or from a sample. The
//! way from there to the cause is a [rule of thumb](blame), so the headline says "suspect" if they differ.

mod blame;
pub mod code;
mod erasure;
mod race;
mod state_graph;
#[cfg(test)]
mod tests;
mod turning_point;

use serde::Serialize;
use stdx::{Phrase, Say, phrase};

use super::run::{Run, sentence_of};
use super::script::kind_at;
use crate::model::action::ActionKind;
use crate::timeline::BranchId;
use blame::{Blame, Window};
pub use code::Code;
use code::CodeReader;
use erasure::Erasure;
use race::Race;
use turning_point::Evidence;
pub(super) use turning_point::TurningPoint;

/// The answer to "why did it break?" for one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Cause {
    /// The step to blame. If a replay confirms a missing rule, this is the step at which the rule would have
    /// applied.
    pub step: Option<u32>,
    /// The source code that the blamed step ran; `None` for a built-in protocol.
    pub code: Option<Code>,
    /// The step of the fault or delay that the blamed code mishandles, if there is one.
    pub occasion: Option<u32>,
    /// Two steps that would have avoided the violation had they come in the opposite order.
    pub race: Option<[u32; 2]>,
    /// The step from which the violation is unavoidable without a further fault, repair, delay or request.
    /// `None` if a missing rule explains the run, or if the violation is avoidable until the last step.
    pub unavoidable_from: Option<u32>,
    /// True if `unavoidable_from` comes from exploring the state graph, and false if it comes from sampling.
    pub is_exact: bool,
    /// Sentences for the user about the occasion, the race, and how certain the result is.
    pub notes: Vec<Phrase>,
    /// The clause for the headline if `code` is the declaration of a field that a crash erased.
    #[serde(skip)]
    erasure: Option<Phrase>,
}

impl Cause {
    /// The cause of a violation that a switched-off rule explains. `step` is where the rule would have
    /// applied.
    pub(super) fn of_rule(run: &Run, step: Option<u32>) -> Self {
        let blame = Blame { step: step.map(u64::from), ..Blame::default() };
        Cause::new(run, code::reader(run.timeline.world()).as_deref(), blame)
    }

    /// Derives the cause from `point`, the step after which the violation could not be avoided.
    pub(super) fn of_turn(run: &Run, point: &mut TurningPoint) -> Self {
        let Run { timeline, futures, .. } = run;
        let reader = code::reader(timeline.world());
        // Read the evidence first, because the search for races adds states of other runs to the oracle.
        let evidence = point.oracle.evidence();
        let blame = Window::new(run, reader.as_deref(), point.step).blame(point);
        let mut cause = Cause::new(run, reader.as_deref(), blame);
        reader.iter().for_each(|reader| cause.add_erasure(run, &**reader));
        let from = point.fault.unwrap_or(point.step);
        cause.unavoidable_from = (from < futures.length).then_some(from as u32);
        cause.is_exact = matches!(evidence, Evidence::Exact(_));
        let mut faults = (point.step + 1..=from).filter(|step| run.is_fault(*step));
        if let (Some(fault), None) = (faults.next(), faults.next())
            && point.escapes_earlier_faults
            && cause.step == Some(point.step as u32)
        {
            cause.notes.push(other_order(fault, point.step));
        }
        cause
            .notes
            .extend((futures.length > 0).then(|| certainty(cause.unavoidable_from, evidence)));
        cause
    }

    /// Blames the declaration of a field that a crash erased, if the blamed step only sets or misses that
    /// field. Otherwise it names the field in a note.
    fn add_erasure(&mut self, run: &Run, reader: &dyn CodeReader) {
        let Some(step) = self.step.map(u64::from) else { return };
        let Some(erasure) = Erasure::find(run, reader, step) else { return };
        match self.code.take_if(|code| erasure.excuses(run, reader, step, code)) {
            Some(code) => {
                self.code = Some(erasure.declaration(code));
                self.erasure = Some(erasure.clause());
            }
            None => self.notes.extend(erasure.note()),
        }
    }

    fn new(run: &Run, reader: Option<&dyn CodeReader>, blame: Blame) -> Self {
        let (timeline, Blame { step, occasion, race }) = (&run.timeline, blame);
        let code = reader.zip(step).and_then(|(reader, step)| {
            let before = timeline.world_at(BranchId(0), step.checked_sub(1)?);
            reader.code(&before, timeline.action(BranchId(0), step - 1)?)
        });
        let occasion = occasion.or_else(|| last_fault(run, step?)).filter(|it| Some(*it) != step);
        let text = |step| sentence_of(timeline, BranchId(0), step).unwrap_or_default();
        let mut notes = Vec::new();
        notes.extend(
            occasion.map(|step| phrase!("The occasion is step {0}: {1}.", step, text(step))),
        );
        notes.extend(race.as_ref().map(|Race { winner, loser, .. }| {
            let escape = other_order(*loser, *winner);
            match Some(*winner) == step {
                true => escape,
                false => phrase!(
                    "A race set it up: at step {0}, {1}. {2}",
                    winner,
                    text(*winner),
                    escape
                ),
            }
        }));
        Cause {
            step: step.map(|it| it as u32),
            code,
            occasion: occasion.map(|it| it as u32),
            race: race.map(|it| [it.winner as u32, it.loser as u32]),
            notes,
            ..Cause::default()
        }
    }

    /// The step from which to look for a run that avoids the violation: the blamed step, or the step that
    /// made the violation unavoidable if that is earlier.
    pub fn last_chance(&self) -> Option<u32> {
        self.step.into_iter().chain(self.unavoidable_from).min().map(|step| step.max(1))
    }

    /// The blamed step and its source line as the headline names them, such as "step 11, line 17".
    pub(crate) fn location(&self) -> Option<Phrase> {
        Some(match &self.code {
            Some(code) => phrase!("step {0}, line {1}", self.step?, code.line),
            None => phrase!("step {0}", self.step?),
        })
    }

    /// The headline that names the blamed step and ends with the sentence `violation`; `None` if no step is
    /// blamed.
    pub(super) fn headline(&self, run: &Run, violation: impl Say) -> Option<Phrase> {
        let step = self.step?;
        let event = || sentence_of(&run.timeline, BranchId(0), step.into());
        let (text, location) = (self.erasure.clone().or_else(event)?, self.location()?);
        let is_certain = self.is_exact && self.unavoidable_from == Some(step);
        Some(match is_certain && self.erasure.is_none() {
            true => phrase!(
                "The violation becomes unavoidable at {0}: {1}. {2}",
                location,
                text,
                violation
            ),
            false => phrase!("The main suspect is {0}: {1}. {2}", location, text, violation),
        })
    }
}

fn other_order(later: u64, earlier: u64) -> Phrase {
    phrase!("Had step {0} come before step {1}, the run could have escaped.", later, earlier)
}

/// The last fault before `step` that the violation depends on. A wait counts too if the model reads the
/// clock.
fn last_fault(run: &Run, step: u64) -> Option<u64> {
    let reads_clock = run.timeline.world().config().declares(|it| it.reads_clock);
    let is_wait = |step| reads_clock && *kind_at(&run.timeline, step) == ActionKind::Wait;
    let earlier = run.needed.iter().map(|it| u64::from(*it)).filter(|it| (1..step).contains(it));
    earlier.filter(|step| run.is_fault(*step) || is_wait(*step)).max()
}

fn certainty(unavoidable_from: Option<u32>, evidence: Evidence) -> Phrase {
    let since = |step| match step {
        0 => phrase!("From this run’s first state on"),
        _ => phrase!("From step {0} on", step),
    };
    let sentence = match (unavoidable_from, evidence) {
        (None, _) => phrase!("Just before its last step, the run could still have escaped."),
        (Some(step), Evidence::Exact(states)) => phrase!(
            "{0}, the violation is certain unless a fault, repair, request, wait or early timeout \
             intervenes. This is exact, from a graph of {1|state|states}.",
            since(step),
            states
        ),
        (Some(step), Evidence::Sampled(futures)) => {
            phrase!(
                "{0}, all {1} sampled futures fail. This is a sample, not a proof.",
                since(step),
                futures
            )
        }
    };
    sentence.said()
}
