//! The properties that must hold in every state: the protocol's invariants, a consistency model of what
//! clients saw, and what becomes of it once nothing surprising happens any more.
//!
//! **A model** speaks of histories, on which nothing that can happen depends; so states leave the history
//! out, unless a model is looked for. Then it is part of them, as far as a model can tell: what each
//! client asked and was told, and what had returned before what was called, but not when. It is judged
//! when it is new, once for all states that share it.
//!
//! **What becomes of a state**: see [`super::liveness`].

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use crate::explore::search::Finding;
use crate::history::promise::judge_promise;
use crate::history::{OperationRecord, judge_run};
use crate::model::operation::Text;
use crate::world::{Config, World};
use consistency::{MODELS, Model, Verdict};
use stdx::stable_hash::hash_reading;
use stdx::{Phrase, compact_sort};

/// A set of properties; a bit for each consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Properties {
    /// The protocol's invariants.
    pub invariants: bool,
    /// Every client is answered once everything has healed.
    pub answered: bool,
    /// Every client is answered although nothing is repaired.
    pub unrepaired: bool,
    /// All nodes come to hold the same data once everything has healed.
    pub converged: bool,
    /// The `eventually_` functions of source code become true; `converged` includes this.
    pub(in crate::explore) liveness: bool,
    /// True if a property of source code can see the messages in flight.
    pub(in crate::explore) reads_messages: bool,
    models: u32,
}

/// The word for all invariants of the protocol.
const INVARIANTS: &str = "invariants";
/// The word for liveness once all is repaired, and its name as a property.
pub const ANSWERED: &str = "answered";
/// The word for liveness while nothing is repaired.
pub const UNREPAIRED: &str = "answered-unrepaired";
/// The word for replicas that come to agree.
pub const CONVERGED: &str = "converged";
/// The word for the `eventually_` functions of source code.
pub const LIVENESS: &str = "liveness";

impl Properties {
    /// The protocol's invariants alone.
    pub const USUAL: Self = Properties { invariants: true, ..Self::NONE };
    /// Nothing.
    pub const NONE: Self = Properties {
        invariants: false,
        answered: false,
        unrepaired: false,
        converged: false,
        liveness: false,
        reads_messages: false,
        models: 0,
    };

    /// All that a protocol declares: its invariants and, in source code, `eventually_` and `promises`.
    pub(in crate::explore) fn declared(config: &Config) -> Self {
        // As for the built-in Raft, `reads-are-current` stands for the check of histories.
        let is_raft = config.module().is_some_and(|module| module.is_raft());
        let Some(source) = config.user_code().filter(|_| !is_raft) else { return Self::USUAL };
        let declared = Properties { liveness: source.declarations.has_liveness, ..Self::USUAL };
        match source.promised() {
            // These speak of the end of a run, and replicas may differ in its middle.
            Some(Model::Eventual | Model::StrongEventual) => {
                Properties { converged: true, ..declared }
            }
            Some(model) => Properties { models: 1 << model as u32, ..declared },
            None => declared,
        }
    }

    /// Those that are judged in a state, or on one schedule from it. The liveness of a design is left to the
    /// search for fair cycles.
    pub(in crate::explore) fn scheduled(self, config: &Config) -> Self {
        Properties { liveness: self.liveness && !config.is_design(), ..self }
    }

    /// These and the others.
    pub(in crate::explore) fn union(mut self, others: Self) -> Self {
        for word in others.names() {
            self.add(word);
        }
        self
    }

    /// The words of these properties.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        Self::words().filter(move |word| self.contains(word))
    }

    /// True if the property of this word is among them.
    pub(in crate::explore) fn contains(self, word: &str) -> bool {
        let mut more = self;
        more.add(word) && more == self
    }

    /// All words.
    pub fn words() -> impl Iterator<Item = &'static str> {
        [INVARIANTS, ANSWERED, UNREPAIRED, CONVERGED, LIVENESS]
            .into_iter()
            .chain(MODELS.iter().map(|info| info.id))
    }

    /// Adds the property of this word; false where there is none.
    pub fn add(&mut self, word: &str) -> bool {
        match (word, Model::of_id(word)) {
            (INVARIANTS, _) => self.invariants = true,
            (ANSWERED, _) => self.answered = true,
            (UNREPAIRED, _) => self.unrepaired = true,
            (CONVERGED, _) => self.converged = true,
            (LIVENESS, _) => self.liveness = true,
            (_, Some(model)) => self.models |= 1 << model as u32,
            (_, None) => return false,
        }
        true
    }

    /// True if a consistency model is among them.
    pub fn has_models(&self) -> bool {
        self.models != 0
    }

    /// True if it matters what becomes of a state later.
    pub(in crate::explore) fn look_ahead(&self) -> bool {
        self.answered || self.unrepaired || self.converged || self.liveness
    }

    fn models(self) -> impl Iterator<Item = Model> {
        MODELS
            .iter()
            .map(|info| info.model)
            .filter(move |model| self.models & 1 << *model as u32 != 0)
    }
}

/// The histories judged so far.
#[derive(Default)]
pub(in crate::explore) struct Judged {
    verdicts: Mutex<BTreeMap<u64, Judgement>>,
}

#[derive(Clone)]
enum Judgement {
    Holds,
    Violated(Finding),
    /// Why it could not be said.
    Open(Phrase),
}

impl Judged {
    /// The model that what clients saw violates, among those looked for.
    pub fn finding(&self, world: &World, properties: Properties, since: u64) -> Option<Finding> {
        let records = world.history().records();
        let is_asked = properties.has_models();
        if !is_asked || !records.iter().any(|record| returned_after(record, since)) {
            return None;
        }
        let key = history_sum(world, since, &[]);
        let mut verdicts = self.verdicts.lock().unwrap_or_else(PoisonError::into_inner);
        let judgement = verdicts.entry(key).or_insert_with(|| judge(world, properties));
        match judgement {
            Judgement::Violated(finding) => Some(finding.clone()),
            Judgement::Holds | Judgement::Open(_) => None,
        }
    }

    /// The hash of each history judged, with the reason if it stayed undecided.
    pub fn histories(&self) -> Vec<(u64, Option<Phrase>)> {
        let verdicts = self.verdicts.lock().unwrap_or_else(PoisonError::into_inner);
        let histories = verdicts.iter().map(|(hash, judgement)| match judgement {
            Judgement::Open(why) => (*hash, Some(why.clone())),
            _ => (*hash, None),
        });
        histories.collect()
    }

    /// The number of histories judged, the number of those that stayed undecided, and one reason.
    pub fn counts(&self) -> (u64, u64, Option<Phrase>) {
        let verdicts = self.verdicts.lock().unwrap_or_else(PoisonError::into_inner);
        let reasons = verdicts.values().filter_map(|judgement| match judgement {
            Judgement::Open(why) => Some(why),
            _ => None,
        });
        let first = reasons.clone().next().cloned();
        (verdicts.len() as u64, reasons.count() as u64, first)
    }
}

fn judge(world: &World, properties: Properties) -> Judgement {
    let mut open = None;
    let promised = world.config().user_code().and_then(|source| source.promised());
    for model in properties.models() {
        let verdict = match Some(model) == promised {
            true => judge_promise(world).map(|(_, verdict)| verdict),
            false => judge_run(world, model),
        };
        match verdict {
            Ok(Verdict::Holds(_)) => {}
            Ok(Verdict::Violated(violation)) => {
                let property = model.info().id.to_owned();
                let why = violation.explanation;
                return Judgement::Violated(Finding::Violation { property, why, goal: None });
            }
            Ok(Verdict::GaveUp(why) | Verdict::NotApplicable(why)) | Err(why) => {
                open = Some(why.to_owned());
            }
        }
    }
    open.map_or(Judgement::Holds, |why| Judgement::Open(why.into()))
}

fn returned_after(record: &OperationRecord, since: u64) -> bool {
    record.completion.as_ref().is_some_and(|end| end.return_step > since)
}

/// A hash of what clients saw since a step, as far as a consistency model can tell two histories apart,
/// with each of these texts taken for the one beside it.
pub(in crate::explore) fn history_sum(world: &World, since: u64, texts: &[(Text, Text)]) -> u64 {
    let mut records: Vec<&OperationRecord> = (world.history().records().iter())
        .filter(|record| record.completion.is_none() || returned_after(record, since))
        .collect();
    // Stable: a client's operations stay in their order.
    compact_sort::by_number(&mut records, |record| u64::from(record.client.0));
    let before = |call_step: u64| -> Vec<usize> {
        let returned = |record: &OperationRecord| {
            record.completion.as_ref().is_some_and(|end| end.return_step < call_step)
        };
        (0..records.len()).filter(|place| returned(records[*place])).collect()
    };
    let parts: Vec<u64> = (records.iter())
        .map(|record| {
            let outcome = record.completion.as_ref().map(|end| &end.outcome);
            let who = (record.client, record.session, record.gave_up_step.is_some());
            let seen = (who, &record.operation, outcome, before(record.call_step));
            hash_reading(&seen, texts)
        })
        .collect();
    hash_reading(&parts, &[])
}
