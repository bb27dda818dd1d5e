//! Counts the work and the memory that a run has used, identically on every machine.
//!
//! A *mark* is passed after each fixed amount of work. Memory is counted as if the run kept a checkpoint of
//! the world at each mark, as the timeline of a user-defined protocol does. A run without checkpoints has the
//! same bound, so that the page and the command line agree.

use std::sync::Arc;

use super::bounds::{RUN_VALUES_MAX, RUN_WORK_MAX};
use super::{Payload, Refusal, World};
use crate::protocol::Opaque;

/// The work between two checkpoints (marks), and so the most that seeking in the timeline must replay. It
/// takes about one animation frame.
const MARK_WORK: u64 = 250_000;
/// The base work charged for every action and, below, for each message that it sends. The values allow a run
/// of a million actions of a built-in protocol.
const ACTION_WORK: u64 = 50;
const MESSAGE_WORK: u64 = 8;
/// The memory of a message without its content, in values.
const MESSAGE_VALUES: u64 = 2;

/// The work and memory that a run has used. This is not part of a world's state: no fingerprint includes it,
/// and no handler sees it.
#[derive(Clone, Copy, Default)]
pub(super) struct Cost {
    work: u64,
    /// The total number of values and history records that the world held at all checkpoints (marks).
    values: u64,
    is_at_mark: bool,
}

impl World {
    /// Charges the run for the last action. `counted` is the work that its handler and the invariant checks
    /// used.
    pub(super) fn add_cost(&mut self, counted: u64) {
        let messages = self.last.sent.len() as u64 + self.last.overflow;
        let before = self.cost.work;
        self.cost.work += ACTION_WORK + MESSAGE_WORK * messages + counted;
        self.cost.is_at_mark = self.cost.work / MARK_WORK > before / MARK_WORK;
        if self.cost.is_at_mark {
            self.cost.values += self.values() + self.history.records().len() as u64;
        }
    }

    /// The units of work of all actions so far.
    pub fn work(&self) -> u64 {
        self.cost.work
    }

    /// True if the last action took the run's work past a multiple of `MARK_WORK`, so that a checkpoint is
    /// due.
    pub(crate) fn is_at_mark(&self) -> bool {
        self.cost.is_at_mark
    }

    /// The memory of nodes, disks and messages, in values.
    pub(crate) fn values(&self) -> u64 {
        let mut last: Option<&Opaque> = None;
        let mut values = 0;
        let withheld = self.nodes.iter().flat_map(|slot| &slot.withheld).map(|(_, it)| it);
        for payload in self.network.in_flight().map(|it| &it.payload).chain(withheld) {
            values += MESSAGE_VALUES;
            // The copies of a broadcast follow each other, and share their content.
            if let Payload::Protocol(message) = payload
                && last.replace(message).is_none_or(|last| !Arc::ptr_eq(last, message))
            {
                values += self.machine.values_in(&**message);
            }
        }
        values += self.variables.as_ref().map_or(0, |it| self.machine.values_in(&*it.values));
        for state in self.nodes.iter().flat_map(|slot| [&slot.node, &slot.disk]).flatten() {
            values += self.machine.values_in(&**state);
        }
        values
    }

    /// How much of its work limit or its memory limit the run has used, whichever is more, per mille.
    pub fn used_permille(&self) -> u64 {
        (self.cost.work / (RUN_WORK_MAX / 1000)).max(self.cost.values / (RUN_VALUES_MAX / 1000))
    }

    /// Checks that the run is within its work and memory limits. Searches do not call this, because they have
    /// their own limits.
    pub fn within_bounds(&self) -> Result<(), Refusal> {
        if self.cost.work >= RUN_WORK_MAX {
            return Err(Refusal::Bound("units of work in a run", RUN_WORK_MAX));
        }
        if self.cost.values >= RUN_VALUES_MAX {
            return Err(Refusal::Bound("values in the memory of a run", RUN_VALUES_MAX));
        }
        Ok(())
    }
}
