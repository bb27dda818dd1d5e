//! The results of an analysis as plain data, for JSON, the command line, the picture and the page.
//!
//! Steps count from one; step 0 is the start of the run. A value at a step describes the state after it. A
//! *future* is a random continuation of the run from one of its steps.

use serde::Serialize;
use stdx::Phrase;

use super::{Cause, Remedy};

/// What is known about a violation so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyReport"))]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// The id of the invariant or consistency model, or `liveness`.
    pub property: String,
    /// The seed from which the random continuations are derived.
    pub seed: u32,
    /// The current phase of the analysis: `reducing`, `sampling`, `searching` or `done`.
    pub phase: String,
    /// The number of steps of the shortest failing run found so far.
    pub shortest: u32,
    /// The original run and, if that is long, its reduced version, in the order in which to show them. Empty
    /// during the reduction.
    pub runs: Vec<RunReport>,
}

/// The analysis of one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyRun"))]
#[serde(rename_all = "camelCase")]
pub struct RunReport {
    /// True for the reduced run, and false for the original.
    pub is_reduced: bool,
    /// The step at which the property is violated, which is the length of the analysed run.
    pub length: u32,
    /// Why the property is false at the step of the violation.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub reason: Phrase,
    /// The headline of the explanation, in a sentence or two.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub summary: Phrase,
    /// The sample size in words, such as "400 random futures a step".
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub sample: Phrase,
    /// A description of what may happen in a random continuation, and of how long one is.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub fault_model: Phrase,
    /// How many random continuations fail from each sampled step, in step order. All steps of a short run are
    /// sampled, and some of a long one.
    pub curve: Vec<Share>,
    /// The steps at which the chance of failure rises most, in step order.
    pub jumps: Vec<Jump>,
    /// The step whose code the user should read first. It is the step in the headline, if that names one.
    pub suspect: u32,
    /// The step from which all sampled continuations fail; `None` unless that is before the violation.
    pub no_escape_from: Option<u32>,
    /// True if random continuations almost never fail from most steps of the run.
    pub is_rare: bool,
    /// The smallest number of further steps to the violation, for each step measured so far, in step order.
    /// Empty unless the run is short and `is_rare` is true.
    pub distances: Vec<Distance>,
    /// A description of the events that the search for `distances` may take.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub search_model: Phrase,
    /// The protocol rules that were switched off, each with the step at which it would have applied.
    pub missing_rules: Vec<MissingRule>,
    /// The step at which the chance of failure rises by the largest factor; `None` without a significant
    /// rise.
    pub turning_step: Option<u32>,
    /// The switched-off rule that avoids the violation when the run is replayed with it, if there is one.
    #[cfg_attr(feature = "typescript", ts(skip))]
    pub remedy: Option<Remedy>,
    /// The cause of the violation; `None` until it is known. It is computed before `curve` is sampled.
    #[cfg_attr(feature = "typescript", ts(skip))]
    pub cause: Option<Cause>,
}

#[cfg(target_arch = "wasm32")]
impl RunReport {
    /// A copy of the report without the sampled chances of failure and the results derived from them.
    pub fn without_sample(&self) -> Self {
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

/// How many random continuations from one step end in the violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyShare"))]
pub struct Share {
    /// The step after which the continuations start.
    pub step: u32,
    /// The number of random continuations that were run.
    pub futures: u32,
    /// The number of continuations that ended in the violation.
    pub failed: u32,
}

impl Share {
    /// The failure rate in per cent. It is 0 only if no continuation failed, and 100 only if all did.
    pub fn percent(self) -> u32 {
        match self.failed {
            0 => 0,
            failed if failed == self.futures => 100,
            failed => ((200 * failed + self.futures) / (2 * self.futures)).clamp(1, 99),
        }
    }
}

/// A step at which the chance of failure rises significantly.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyJump"))]
pub struct Jump {
    /// The step that raises the chance of failure.
    pub step: u32,
    /// The percentage of random continuations that fail from just before the step.
    pub before: u32,
    /// The percentage of random continuations that fail from just after the step.
    pub after: u32,
    /// A description of what happens in the step.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
}

/// The smallest number of further steps that lead from one step of the run to the violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyDistance"))]
#[serde(rename_all = "camelCase")]
pub struct Distance {
    /// The step from which the distance is measured.
    pub step: u32,
    /// The length of the shortest failing continuation that was found.
    pub steps: u32,
    /// True if a search has shown that none is shorter; otherwise `steps` is an upper bound.
    pub is_exact: bool,
}

/// A protocol rule that was switched off in the failing run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyMissingRule"))]
pub struct MissingRule {
    /// The step at which the rule would have applied. For a liveness violation, that may be after
    /// [`RunReport::length`].
    pub step: u32,
    /// The rule's id.
    pub rule: String,
    /// The sentence that states the rule.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
}

/// The events of a run up to its violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Events {
    /// The name of each lane (row) of the space-time diagram: first the nodes, then the clients.
    pub lanes: Vec<String>,
    /// The number of lanes that are nodes.
    pub nodes: usize,
    /// The steps, from step 1 on.
    pub steps: Vec<Event>,
    /// The messages, in the order in which they were sent.
    pub messages: Vec<Message>,
    /// The role that a Python model declares for each node, in lane order; empty if it declares none.
    pub roles: Vec<String>,
}

/// One step of a run, as the space-time diagram shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// The index in [`Events::lanes`] of the node or client that acts; `None` for network events and waits.
    pub lane: Option<usize>,
    /// What happens, as a clause: "n2 receives prepare 13".
    pub text: Phrase,
    /// The step's effect in a few words, to label it in the diagram, such as "crashed". It may be empty.
    pub label: Phrase,
    /// True for a crash, a partition, a lost disk and the like, and for their repairs.
    pub is_fault: bool,
    /// True if the acting node is crashed or paused after the step.
    pub is_stopped: bool,
    /// True if the step is in the causal past of the violation.
    pub is_cause: bool,
    /// True if the step only fixes the outcome of a choice in a later step, whose text then names the
    /// outcome.
    pub is_choice: bool,
    /// The changes inside the nested values of a Python model, such as `s[3]["version"] 1 → 2`. If the step
    /// changes several nodes, this has all changes of each.
    pub changes: Vec<String>,
    /// The lane index and label of each other node that the step changes, as an action with the parameter
    /// `everyone` can.
    #[serde(skip)]
    pub(super) others: Vec<(usize, Phrase)>,
}

/// A message of the run. It is in the causal past of the violation if the step that delivers it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Message {
    /// The index of the sender in [`Events::lanes`].
    pub from: usize,
    /// The index of the receiver in [`Events::lanes`].
    pub to: usize,
    /// The step that sent the message. For a duplicate, the step that sent the original.
    pub sent: u32,
    /// The step at which the message arrived or was lost; `None` if it is still in flight.
    pub ended: Option<u32>,
    /// True if the message was dropped.
    pub is_lost: bool,
    /// The label of the message's arrow in the diagram.
    pub text: Phrase,
    /// The message's term or ballot, which determines its colour; 0 if it has none.
    pub period: u64,
}

/// A run that is close to the failing one and avoids the violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyEscape"))]
pub struct Escape {
    /// The number of initial steps that this run shares with the failing run.
    pub from: u32,
    /// How this run differs from the failing run, in a sentence or two.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub summary: Phrase,
    /// The whole run as the text of a scenario.
    pub text: String,
}
