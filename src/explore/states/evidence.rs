//! The coverage and the verdicts of a search. The workers of a parallel search merge their evidence.

use serde::{Deserialize, Serialize};

use super::time::TimeGap;
use crate::explore::request::liveness::Outlook;
use crate::model::budget::Surprise;
use crate::protocol::Opaque;
use crate::protocol::choice::Record;
use crate::protocol::node_module::DigestCheck;
use crate::world::{Coverage, World};
use stdx::sorted_map::SortedMap;

/// The digest of a module is tested on so many of its first steps.
const MODULE_STEPS_MAX: usize = 10_000;

/// The evidence on which a search's verdict rests.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Evidence {
    pub(in crate::explore) coverage: Coverage,
    /// A bit for each operation or other action on offer that has happened in some run.
    pub(in crate::explore) offers: u32,
    /// A bit for each kind of event of the budget that has happened in some run.
    pub(in crate::explore) events: u16,
    pub(in crate::explore) has_transition: bool,
    pub(in crate::explore) outlook: Outlook,
    /// True if a judged history had a result that other operations could have made wrong.
    pub(in crate::explore) has_telling_history: bool,
    /// The hash of each judged history in ascending order, with the reason if it stayed undecided.
    pub(in crate::explore) histories: Vec<(u64, Option<String>)>,
    /// The number of transitions of each handler of source code; see [`Record::handler`].
    pub(in crate::explore) handlers: Vec<u64>,
    /// The lines of source code that ran, in ascending order.
    pub(in crate::explore) lines: Vec<u32>,
    /// The lines of the `sometimes_` functions that were true in some state.
    pub(in crate::explore) reached: Vec<u32>,
    /// The first failure of each property's function, by its line.
    pub(in crate::explore) failures: Vec<(u32, String)>,
    /// True if a choice had too many outcomes to try them all.
    pub(in crate::explore) has_large_choice: bool,
    /// True if the bound on copies blocked an action within the budget.
    pub(in crate::explore) has_blocked_action: bool,
    pub(in crate::explore) has_time_passed: bool,
    pub(in crate::explore) time_gaps: Vec<TimeGap>,
    pub(in crate::explore) cycles: CycleEvidence,
    #[serde(skip)]
    pub(super) module_steps: SortedMap<u64, Opaque>,
    pub(in crate::explore) digests: DigestCheck,
}

/// The results of the search for fair cycles, which one worker makes alone.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(in crate::explore) struct CycleEvidence {
    /// True if all states within the budget were seen before.
    pub follows_complete_search: bool,
    /// The values that seem to grow without bound within the budget.
    pub growing: Option<String>,
    /// Whether the result of the first search holds beyond its bound on copies.
    pub safety: Option<Verdict>,
    /// The verdicts on the first `eventually_` functions, as far as the search came.
    pub verdicts: Vec<Verdict>,
    /// As [`Evidence::handlers`].
    pub handlers: Vec<u64>,
}

/// The verdict of a search that follows the first one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::explore) enum Verdict {
    Holds,
    Violated,
    /// These values seem to grow without bound.
    Unbounded(String),
    /// These values seem to grow with the number of copies in flight.
    GrowsWithDelay(String),
    /// The search ended after so many states.
    TooLarge(u64),
    /// In some runs the design's assumptions block a timer or an action for ever.
    Blocked,
    /// Only runs with few copies of a message were decided before the limit of states.
    FewCopies,
    /// Only the runs whose messages fit into a world were decided.
    NetworkFull,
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

        self.has_large_choice |= other.has_large_choice;
        self.has_blocked_action |= other.has_blocked_action;
        self.has_time_passed |= other.has_time_passed;
        other.time_gaps.into_iter().for_each(|gap| self.add_time_gap(gap));
        if other.cycles != CycleEvidence::default() {
            self.cycles = other.cycles;
        }
    }

    pub(super) fn add_record(&mut self, record: &Record) {
        self.has_large_choice |= record.has_large_choice;
        self.add_lines(&record.lines);
        if self.module_steps.len() < MODULE_STEPS_MAX {
            self.module_steps.extend(record.module_step.clone());
        }
    }

    pub(super) fn add_time_gap(&mut self, gap: TimeGap) {
        if !self.time_gaps.contains(&gap) {
            self.time_gaps.push(gap);
        }
    }

    fn add_lines(&mut self, lines: &[u32]) {
        for line in lines {
            if let Err(index) = self.lines.binary_search(line) {
                self.lines.insert(index, *line);
            }
        }
    }

    pub(super) fn add_failure(&mut self, line: u32, why: String) {
        if self.failures.iter().all(|(known, _)| *known != line) {
            self.failures.push((line, why));
        }
    }

    /// True if runs within the budget may be hidden by the bound on copies.
    pub(in crate::explore) fn lacks_copies(&self) -> bool {
        self.has_blocked_action && self.cycles.safety != Some(Verdict::Holds)
    }

    /// True if outcomes were left out that a verdict needs. Other source code never had its draws searched.
    pub(in crate::explore) fn lacks_outcomes(&self, origin: &World) -> bool {
        self.is_sampled(origin) && origin.config().is_design()
    }

    /// True if some outcomes of a choice were not tried. A program's own protocol draws without naming any.
    pub(in crate::explore) fn is_sampled(&self, origin: &World) -> bool {
        let is_native = origin.config().definition.is_some() && origin.config().source().is_none();
        self.has_large_choice || (is_native && origin.is_randomised())
    }

    pub(crate) fn coverage(&self) -> Coverage {
        self.coverage
    }

    /// True if some run has spent this kind of event of its budget.
    pub(crate) fn has_spent(&self, kind: Surprise) -> bool {
        self.events >> kind as u8 & 1 == 1
    }

    /// True if a `sometimes_` function was true in some state.
    pub(crate) fn has_reached(&self, property: &language::Handler) -> bool {
        self.reached.contains(&property.line)
    }

    /// The number of different histories that were judged.
    pub fn judged(&self) -> usize {
        self.histories.len()
    }

    /// The reason for each history that stayed undecided.
    pub fn undecided(&self) -> impl Iterator<Item = &str> {
        self.histories.iter().filter_map(|(_, why)| why.as_deref())
    }
}
