//! The results of an analysis as plain data, for JSON, the command line, the picture and the page.
//!
//! Steps count from one; step 0 is the start of the run. A value at a step describes the state after it.

use serde::Serialize;
use stdx::Phrase;

use super::{Cause, Remedy};

/// What is known about a violation so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyReport"))]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// The id of the invariant or consistency model, or `liveness`.
    pub property: String,
    /// The seed of the futures.
    pub seed: u32,
    /// The present work: `reducing`, `sampling`, `searching` or `done`.
    pub phase: String,
    /// The length of the shortest failing run so far.
    pub shortest: u32,
    /// The given run and, if that is long, its reduction. The first is the one to show first. Empty during
    /// the reduction.
    pub runs: Vec<RunReport>,
}

/// The analysis of one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyRun"))]
#[serde(rename_all = "camelCase")]
pub struct RunReport {
    /// False for the run that was given.
    pub is_reduced: bool,
    /// The step of the violation.
    pub length: u32,
    /// Why the property is false there.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub reason: Phrase,
    /// The result in a sentence or two.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub summary: Phrase,
    /// The size of the sample: "400 random futures a step".
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub sample: Phrase,
    /// What may happen in a future, and how long it is.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub fault_model: Phrase,
    /// The steps that were sampled, in order: all of a short run, some of a long one.
    pub curve: Vec<Share>,
    /// The largest significant rises of the curve, in the order of their steps.
    pub jumps: Vec<Jump>,
    /// The step whose code to read first: that of the headline, if it names one.
    pub suspect: u32,
    /// The step from which every sampled future fails, if that is before the violation.
    pub no_escape_from: Option<u32>,
    /// True if random futures almost never fail for most of the run.
    pub is_rare: bool,
    /// For such a run, if it is short, the distances that are known so far, in the order of their steps.
    pub distances: Vec<Distance>,
    /// What may happen in the search for those.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub search_model: Phrase,
    /// The rules that were off, each at the step where it would have decided.
    pub missing_rules: Vec<MissingRule>,
    /// The step of the largest jump, by the factor of its rise.
    pub turning_step: Option<u32>,
    /// The rule with which a replay of the run avoids the violation.
    #[cfg_attr(test, ts(skip))]
    pub remedy: Option<Remedy>,
    /// The cause of the violation; `None` until it is known, which is before any curve.
    #[cfg_attr(test, ts(skip))]
    pub cause: Option<Cause>,
}

#[cfg(target_arch = "wasm32")]
impl RunReport {
    /// The same report without the curve and all that follows from it.
    pub(crate) fn without_sample(&self) -> Self {
        let (curve, jumps, distances, no_escape_from, turning_step) = Default::default();
        RunReport {
            curve,
            jumps,
            distances,
            no_escape_from,
            turning_step,
            is_rare: false,
            ..self.clone()
        }
    }
}

/// The futures of one step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyShare"))]
pub struct Share {
    /// The step.
    pub step: u32,
    /// The number of futures that were run.
    pub futures: u32,
    /// The number of those that end in the violation.
    pub failed: u32,
}

impl Share {
    /// The share in per cent. It is 0 only if no future failed, and 100 only if all did.
    pub fn percent(self) -> u32 {
        match self.failed {
            0 => 0,
            failed if failed == self.futures => 100,
            failed => ((200 * failed + self.futures) / (2 * self.futures)).clamp(1, 99),
        }
    }
}

/// A rise of the curve at one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyJump"))]
pub struct Jump {
    /// The step.
    pub step: u32,
    /// The share before it, in per cent.
    pub before: u32,
    /// The share after it.
    pub after: u32,
    /// What happens in it.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
}

/// The fewest further steps from one step to the violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyDistance"))]
#[serde(rename_all = "camelCase")]
pub struct Distance {
    /// The step.
    pub step: u32,
    /// The length of the shortest failing continuation that was found.
    pub steps: u32,
    /// True if a search has shown that none is shorter; otherwise `steps` is an upper bound.
    pub is_exact: bool,
}

/// A rule that was off.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyMissingRule"))]
pub struct MissingRule {
    /// The step at which it would have decided; in a stall, that may be after [`RunReport::length`].
    pub step: u32,
    /// Its id.
    pub rule: String,
    /// Its statement.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
}

/// The events of a run up to its violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Events {
    /// The names of the nodes, and then those of the clients.
    pub lanes: Vec<String>,
    /// The number of lanes that are nodes.
    pub nodes: usize,
    /// The steps, from step 1 on.
    pub steps: Vec<Event>,
    /// The messages, in the order in which they were sent.
    pub messages: Vec<Message>,
    /// The role that a design declares for the node of each lane; empty without roles.
    pub roles: Vec<String>,
}

/// One step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// Its lane; `None` for the network and for waits.
    pub lane: Option<usize>,
    /// What happens, as a clause: "n2 receives prepare 13".
    pub text: Phrase,
    /// Its effect in a few words, for the lane: "promised 13". It may be empty.
    pub label: Phrase,
    /// True for a crash, a partition, a lost disk and the like, and for their repairs.
    pub is_fault: bool,
    /// True if its node is crashed or paused afterwards.
    pub is_stopped: bool,
    /// True if it is in the causal past of the violation.
    pub is_cause: bool,
    /// True if the step only sets an outcome. The step that makes the choice names the outcome.
    pub is_choice: bool,
    /// The changed parts of a design's nested values: `s[3]["version"] 1 → 2`. If the step changes several
    /// nodes, all changes of each.
    pub changes: Vec<String>,
    /// The other lanes that an action on `everyone` has changed, each with its label.
    #[serde(skip)]
    pub(super) others: Vec<(usize, Phrase)>,
}

/// A message. It is in the causal past if the step of its arrival is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Message {
    /// The lane of its sender.
    pub from: usize,
    /// The lane of its receiver.
    pub to: usize,
    /// The step that sent it, or its original if it is a copy.
    pub sent: u32,
    /// The step at which it arrived or was lost; `None` if it is still in flight.
    pub ended: Option<u32>,
    /// True if it was lost.
    pub is_lost: bool,
    /// Its label.
    pub text: Phrase,
    /// The term or ballot whose colour it has; 0 for none.
    pub period: u64,
}

/// A run that is close to the failing one and avoids the violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyEscape"))]
pub struct Escape {
    /// The number of steps that it shares with the failing run.
    pub from: u32,
    /// What is different, in a sentence or two.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub summary: Phrase,
    /// The whole run as a scenario.
    pub text: String,
}
