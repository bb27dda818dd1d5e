//! The coverage and the verdicts of a search. The workers of a parallel search merge their evidence.

use serde::{Deserialize, Serialize};
use stdx::Phrase;

use crate::explore::request::liveness::Outlook;
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::{Cutoff, Cutoffs};
use crate::protocol::Opaque;
use crate::protocol::choice::Record;
use crate::protocol::node_module::DigestCheck;
use crate::world::{Coverage, World};
use stdx::sorted_map::SortedMap;

/// The most handler runs that are kept to test a WebAssembly protocol's own hash of its state.
const MODULE_STEPS_MAX: usize = 10_000;

/// What a search has covered and which bounds it has met, from which its verdict is derived.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Evidence {
    pub(in crate::explore) coverage: Coverage,
    /// A bit for each of the operations and actions allowed once per run, set if some run has used it.
    pub(in crate::explore) offers: u32,
    /// A bit for each kind of bounded event, such as a crash or a timeout, that some run has spent budget on.
    pub(in crate::explore) events: u16,
    pub(in crate::explore) has_transition: bool,
    pub(in crate::explore) outlook: Outlook,
    /// True if some checked history was not trivially consistent: other operations could have made one of its
    /// results wrong.
    pub(in crate::explore) has_telling_history: bool,
    /// The hash of each checked client history in ascending order, with the reason if it stayed undecided.
    pub(in crate::explore) histories: Vec<(u64, Option<Phrase>)>,
    /// The number of transitions of each user-defined handler, indexed as in [`Record::handler`].
    pub(in crate::explore) handlers: Vec<u64>,
    /// The lines of the user-defined protocol that ran, in ascending order.
    pub(in crate::explore) lines: Vec<u32>,
    /// The source lines of the reachability properties (`sometimes_` functions) that were true in some state.
    pub(in crate::explore) reached: Vec<u32>,
    /// For each property whose function raised an error: its source line and the first error.
    pub(in crate::explore) failures: Vec<(u32, Phrase)>,
    /// The source lines of the liveness properties (`eventually_` functions) that were true in some state.
    pub(in crate::explore) true_goals: Vec<u32>,
    /// For each run of a fair action that made no fair choice: the source line of its last `choose`, and
    /// whether the run had an effect. Sorted, without duplicates.
    pub(super) choices: Vec<(u32, bool)>,
    pub(in crate::explore) has_dead_end: bool,
    /// True if the default bound on equal messages in flight blocked a move while faults could still happen.
    pub(in crate::explore) has_blocked_action: bool,
    pub(in crate::explore) has_time_passed: bool,
    pub(in crate::explore) cycles: CycleEvidence,
    #[serde(skip)]
    pub(super) module_steps: SortedMap<u64, Opaque>,
    pub(in crate::explore) digests: DigestCheck,
}

/// The results of the search for fair cycles, which runs on a single worker.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(in crate::explore) struct CycleEvidence {
    /// True if the safety search, which precedes the cycle search, visited all states within the budget.
    pub follows_complete_search: bool,
    /// The names of the values that seem to grow without bound, so that the safety search cannot finish.
    pub growing: Option<String>,
    /// Whether the safety search's result also holds with any number of equal messages in flight.
    pub safety: Option<Verdict>,
    /// The verdicts on the `eventually_` functions in order; shorter than their list if the search ended
    /// early.
    pub verdicts: Vec<Verdict>,
    /// The verdict of a repeated search without the default limits on events, if those cut off a run.
    pub widened: Option<Verdict>,
    /// The source lines of the `eventually_` functions for which the search of fault-free runs beyond where
    /// the function first holds did not end in a proof.
    pub unfollowed: Vec<u32>,
    /// The number of transitions of each user-defined handler in the fault-free suffixes of runs.
    pub handlers: Vec<u64>,
}

/// The verdict of a search after the main safety search: for liveness, or with a bound lifted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::explore) enum Verdict {
    Holds,
    Violated,
    /// Undecided: the named values seem to grow without bound.
    Unbounded(String),
    /// Undecided: the named values seem to grow with the number of equal messages in flight.
    GrowsWithDelay(String),
    /// Undecided: the search was stopped after this number of states.
    TooLarge(u64),
    /// In some runs the model's own assumptions block a timer or an action for ever.
    Blocked,
    /// The limit on states was reached; only runs with few equal messages in flight were decided.
    FewCopies,
    /// Only the runs within a world's limit on messages in flight were decided.
    NetworkFull,
    /// The model's state constraint ended every run before the liveness property became true.
    Constrained,
    /// Undecided: some runs were cut off by a limit that has no verdict of its own.
    Incomplete,
}

impl Verdict {
    /// True if the verdict names `now()` among the values that grow, which keeps states from repeating.
    pub fn blames_clock(&self) -> bool {
        matches!(self, Verdict::Unbounded(names) | Verdict::GrowsWithDelay(names) if names.ends_with("now()"))
    }
}

impl Evidence {
    /// Merges the evidence of another part of the same search.
    pub fn add(&mut self, other: Evidence) {
        self.coverage.add(other.coverage);
        self.offers |= other.offers;
        self.events |= other.events;
        self.has_transition |= other.has_transition;
        self.digests.add(other.digests);
        self.has_telling_history |= other.has_telling_history;
        self.outlook.add(other.outlook);
        self.histories.extend(other.histories);
        self.histories.sort_unstable();
        self.histories.dedup_by_key(|(hash, _)| *hash);
        self.handlers.resize(self.handlers.len().max(other.handlers.len()), 0);
        self.handlers.iter_mut().zip(other.handlers).for_each(|(count, more)| *count += more);
        self.add_lines(&other.lines);
        self.reached.extend(other.reached);
        other.failures.into_iter().for_each(|(line, why)| self.add_failure(line, why));

        self.true_goals.extend(other.true_goals);
        other.choices.into_iter().for_each(|choice| self.add_choice(choice));
        self.has_dead_end |= other.has_dead_end;
        self.has_blocked_action |= other.has_blocked_action;
        self.has_time_passed |= other.has_time_passed;
        if other.cycles != CycleEvidence::default() {
            self.cycles = other.cycles;
        }
    }

    pub(super) fn add_record(&mut self, record: &Record) {
        if record.has_large_choice {
            self.coverage.cutoffs.insert(Cutoff::Outcomes);
        }
        self.add_lines(&record.lines);
        if self.module_steps.len() < MODULE_STEPS_MAX {
            self.module_steps.extend(record.module_step.clone());
        }
    }

    /// The bounds that have cut off a run.
    pub(in crate::explore) fn cutoffs(&self) -> Cutoffs {
        self.coverage.cutoffs
    }

    pub(super) fn add_choice(&mut self, choice: (u32, bool)) {
        if let Err(index) = self.choices.binary_search(&choice) {
            self.choices.insert(index, choice);
        }
    }

    /// The source lines of the `choose` calls whose outcome decides whether a fair action has an effect.
    pub(in crate::explore) fn idle_choices(&self) -> impl Iterator<Item = u32> {
        self.choices.windows(2).filter(|pair| pair[0].0 == pair[1].0).map(|pair| pair[0].0)
    }

    /// True if “holds” may only be reported after a search without the default limits on events, and that
    /// search ran but did not prove it.
    pub(in crate::explore) fn lacks_widening(&self) -> bool {
        self.cycles.widened.as_ref().is_some_and(|it| *it != Verdict::Holds)
    }

    fn add_lines(&mut self, lines: &[u32]) {
        for line in lines {
            if let Err(index) = self.lines.binary_search(line) {
                self.lines.insert(index, *line);
            }
        }
    }

    pub(super) fn add_failure(&mut self, line: u32, why: Phrase) {
        if self.failures.iter().all(|(known, _)| *known != line) {
            self.failures.push((line, why));
        }
    }

    /// True if the bound on equal messages in flight blocked a move, and no later search proved safety
    /// without it.
    pub(in crate::explore) fn lacks_copies(&self) -> bool {
        self.has_blocked_action && self.cycles.safety != Some(Verdict::Holds)
    }

    /// True if the verdict on source code is inconclusive because some outcomes of a choice were not
    /// tried. For other protocols, a verdict never claims to cover all random draws.
    pub(in crate::explore) fn lacks_outcomes(&self, origin: &World) -> bool {
        self.is_sampled(origin) && origin.config().design().is_some()
    }

    /// True if some outcomes of a choice were not tried. A protocol that a library user defines in Rust draws
    /// random numbers without listing their outcomes, so it is always sampled if it draws at all.
    pub(in crate::explore) fn is_sampled(&self, origin: &World) -> bool {
        let is_native = origin.config().definition.is_some() && origin.config().source().is_none();
        self.cutoffs().contains(Cutoff::Outcomes) || (is_native && origin.is_randomised())
    }

    pub(crate) fn coverage(&self) -> Coverage {
        self.coverage
    }

    /// True if some run has spent this kind of event of its budget.
    pub(crate) fn has_spent(&self, kind: BudgetedEvent) -> bool {
        self.events >> kind as u8 & 1 == 1
    }

    /// True if a `sometimes_` function was true in some state.
    pub(crate) fn has_reached(&self, property: &language::Handler) -> bool {
        self.reached.contains(&property.line)
    }

    /// The number of distinct client histories that were checked.
    pub fn judged(&self) -> usize {
        self.histories.len()
    }

    /// For each client history whose consistency check stayed undecided, the reason.
    pub fn undecided(&self) -> impl Iterator<Item = &Phrase> {
        self.histories.iter().filter_map(|(_, why)| why.as_ref())
    }
}
