//! The properties that must hold in every state: the protocol's invariants, consistency models of the client
//! history, and liveness once faults have stopped.
//!
//! **A consistency model** constrains the client history. No transition depends on the history, so states
//! omit it unless a model is checked. Then a state includes as much of it as a model can distinguish: each
//! client's requests and responses, and which operations returned before which others were called, but no
//! times. Each distinct history is checked once, for all states that share it.
//!
//! **Liveness**: see [`super::liveness`].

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

/// A set of properties to check, with a bit for each consistency model.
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

/// The property name that selects all invariants of the protocol.
const INVARIANTS: &str = "invariants";
/// The name of the property that every client is answered once all faults are repaired.
pub const ANSWERED: &str = "answered";
/// The name of the property that every client is answered even if no fault is repaired.
pub const UNREPAIRED: &str = "answered-unrepaired";
/// The name of the property that replicas eventually hold the same data.
pub const CONVERGED: &str = "converged";
/// The property name that selects the `eventually_` functions of a user-defined protocol.
pub const LIVENESS: &str = "liveness";

impl Properties {
    /// The protocol's invariants alone.
    pub const USUAL: Self = Properties { invariants: true, ..Self::NONE };
    /// The empty set of properties.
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
        // As in the built-in Raft, the invariant `reads-are-current` replaces the consistency check of
        // histories.
        let is_raft = config.module().is_some_and(|module| module.is_raft());
        let Some(source) = config.user_code().filter(|_| !is_raft) else { return Self::USUAL };
        let declared = Properties { liveness: source.declarations.has_liveness, ..Self::USUAL };
        match source.promised() {
            // These models only constrain the end of a run, and replicas may differ before that, so check
            // convergence instead.
            Some(Model::Eventual | Model::StrongEventual) => {
                Properties { converged: true, ..declared }
            }
            Some(model) => Properties { models: 1 << model as u32, ..declared },
            None => declared,
        }
    }

    /// The subset that is checked in a single state, or by simulating one schedule from it. It omits the
    /// liveness of a user-defined model, which is left to the search for fair cycles.
    pub(in crate::explore) fn scheduled(self, config: &Config) -> Self {
        Properties { liveness: self.liveness && !config.is_design(), ..self }
    }

    /// The union of this set of properties and `others`.
    pub(in crate::explore) fn union(mut self, others: Self) -> Self {
        for word in others.names() {
            self.add(word);
        }
        self
    }

    /// The names of the properties in this set.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        Self::words().filter(move |word| self.contains(word))
    }

    /// True if the set contains the property with this name.
    pub(in crate::explore) fn contains(self, word: &str) -> bool {
        let mut more = self;
        more.add(word) && more == self
    }

    /// The names of all properties that can be checked.
    pub fn words() -> impl Iterator<Item = &'static str> {
        [INVARIANTS, ANSWERED, UNREPAIRED, CONVERGED, LIVENESS]
            .into_iter()
            .chain(MODELS.iter().map(|info| info.id))
    }

    /// Adds the property with this name. Returns false if the name is unknown.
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

    /// True if the set contains a consistency model.
    pub fn has_models(&self) -> bool {
        self.models != 0
    }

    /// True if the set contains a liveness property, whose check has to look at what follows a state.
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

/// A cache of the consistency verdicts on the client histories checked so far.
#[derive(Default)]
pub(in crate::explore) struct Judged {
    verdicts: Mutex<BTreeMap<u64, Judgement>>,
}

#[derive(Clone)]
enum Judgement {
    Holds,
    Violated(Finding),
    /// The check was inconclusive, for this reason.
    Open(Phrase),
}

impl Judged {
    /// The violation, if the world's client history violates a consistency model in `properties`. The history
    /// is only checked if an operation has returned after step `since`.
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

    /// The hash of each checked history, with the reason if it stayed undecided.
    pub fn histories(&self) -> Vec<(u64, Option<Phrase>)> {
        let verdicts = self.verdicts.lock().unwrap_or_else(PoisonError::into_inner);
        let histories = verdicts.iter().map(|(hash, judgement)| match judgement {
            Judgement::Open(why) => (*hash, Some(why.clone())),
            _ => (*hash, None),
        });
        histories.collect()
    }

    /// The number of checked histories, the number of those that stayed undecided, and the reason for one of
    /// the latter.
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

/// A hash of the client operations that are pending or returned after step `since`, covering only what a
/// consistency model can distinguish. The first value of each pair in `texts` is hashed as if it were the
/// second.
pub(in crate::explore) fn history_sum(world: &World, since: u64, texts: &[(Text, Text)]) -> u64 {
    let mut records: Vec<&OperationRecord> = (world.history().records().iter())
        .filter(|record| record.completion.is_none() || returned_after(record, since))
        .collect();
    // The sort is stable, so each client's operations stay in order.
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
