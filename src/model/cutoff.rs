//! The record of every bound that has cut a run off, in the simulator or in a search. Code that enforces a
//! bound inserts its [`Cutoff`], and each verdict reports the whole set.

use serde::{Deserialize, Serialize};

use super::budget::BudgetedEvent;

/// A bound that can cut off a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cutoff {
    // Limits of the simulator, which rule out a pass.
    /// The network was full, and lost a message.
    Network,
    /// The history takes no further operation.
    Operations,
    /// A full log refused a request.
    Log,

    // Limits of a search, which rule out a pass.
    /// A step has too many outcomes to try them all.
    Outcomes,
    /// The protocol's code uses the exact value of a symbolic time that has many possible values.
    ExactTime,
    /// There are too many symbolic times or case distinctions, or the constraint solver for them gave up.
    ComplexTime,
    /// A guard changes its value at a time beyond the range of the simulation's clock.
    LateTime,

    // Assumptions of a search, within which a pass stands.
    /// `cluster(max_copies=…)` made a retransmission wait.
    Copies,
    /// A state violates `cluster(constraint=…)`.
    Constraint,
    /// Clients have called all allowed operations of some kind.
    Offers,
    /// A stream reconnected while messages of its old connection were in flight.
    OldConnection,
}

/// A set of cutoffs, and the kinds of event that a budget has refused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Cutoffs {
    bounds: u16,
    events: u16,
}

impl Cutoffs {
    pub fn insert(&mut self, cutoff: Cutoff) {
        self.bounds |= 1 << cutoff as u8;
    }

    pub fn contains(self, cutoff: Cutoff) -> bool {
        self.bounds >> cutoff as u8 & 1 == 1
    }

    /// Records that the budget has refused an event.
    pub fn refuse(&mut self, kind: BudgetedEvent) {
        self.events |= 1 << kind as u8;
    }

    pub fn has_refused(self, kind: BudgetedEvent) -> bool {
        self.events >> kind as u8 & 1 == 1
    }

    pub fn add(&mut self, other: Cutoffs) {
        self.bounds |= other.bounds;
        self.events |= other.events;
    }

    /// True if a limit, rather than an assumption, has cut off a run.
    pub fn has_limit(self) -> bool {
        self.bounds & ((1 << Cutoff::Copies as u8) - 1) != 0
    }

    /// The set as one word, for an atomic variable.
    pub fn to_bits(self) -> u32 {
        u32::from(self.bounds) << 16 | u32::from(self.events)
    }

    pub fn from_bits(bits: u32) -> Self {
        Cutoffs { bounds: (bits >> 16) as u16, events: bits as u16 }
    }
}
