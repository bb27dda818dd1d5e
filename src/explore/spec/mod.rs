//! Specification-level models: protocols as the authors of their papers wrote them in TLA+, small enough for
//! their states to be counted.
//!
//! They test the search itself, because the numbers of distinct and generated states and the depth that it
//! must find are published. A state is packed into 128 bits without loss of meaning. Two different states
//! that fit into 64 bits are guaranteed to have different fingerprints.

mod paxos;
mod two_phase_commit;

pub use paxos::PaxosModel;
pub use two_phase_commit::TwoPhaseCommitModel;

use crate::explore::search::{Finding, Hints, Pruned, Space, Visit};
use stdx::stable_hash::{hash_of, scramble};

/// A state of a specification model, packed into the bits of one integer.
pub type Packed = u128;

/// A specification whose states fit into [`Packed`].
pub trait Model: Sync {
    /// The model's only initial state.
    fn initial(&self) -> Packed;
    /// Calls `visit` with the name of each enabled action and the state that it leads to, including actions
    /// that change nothing.
    fn actions(&self, state: Packed, visit: &mut dyn FnMut(String, Packed));
    /// The name of an invariant that the state violates, with an explanation; `None` if all hold.
    fn violated(&self, state: Packed) -> Option<(&'static str, String)>;
}

/// The space of a model.
pub struct ModelSpace(pub Box<dyn Model>);

impl Space for ModelSpace {
    type State = Packed;
    type Step = String;

    fn initial(&self) -> Vec<Packed> {
        vec![self.0.initial()]
    }

    fn successors(&self, state: &Packed, visit: Visit<'_, Self>) -> Pruned {
        let mut goes_on = true;
        self.0.actions(*state, &mut |action, next| {
            goes_on = goes_on && visit(&action, self.fingerprint(&next), &mut || next);
        });
        Pruned::default()
    }

    fn fingerprint(&self, state: &Packed) -> u64 {
        // A bijection of the lower 64 bits plus a hash of the upper 64, so states that fit into 64 bits never
        // collide.
        scramble(*state as u64).wrapping_add(scramble((*state >> 64) as u64).rotate_left(32))
    }

    fn finding(&self, state: &Packed) -> Option<Finding> {
        let (property, why) = self.0.violated(*state)?;
        Some(Finding::Violation { property: property.to_owned(), why: why.into(), goal: None })
    }
}

/// Some bits of a packed state, read and written as a number.
#[derive(Clone, Copy, Debug)]
struct Bits {
    at: u32,
    width: u32,
}

impl Bits {
    fn get(self, state: Packed) -> u32 {
        (state >> self.at) as u32 & ((1 << self.width) - 1)
    }

    fn set(self, state: Packed, value: u32) -> Packed {
        let mask = ((1 << self.width) - 1) << self.at;
        state & !mask | Packed::from(value) << self.at
    }
}

/// Allocates consecutive bit fields in a packed state.
#[derive(Clone, Copy, Debug, Default)]
struct Layout {
    used: u32,
}

impl Layout {
    fn take(&mut self, width: u32) -> Bits {
        let bits = Bits { at: self.used, width };
        self.used += width;
        bits
    }

    /// Allocates `count` bit fields of the same width.
    fn take_many(&mut self, count: u32, width: u32) -> Vec<Bits> {
        (0..count).map(|_| self.take(width)).collect()
    }
}

/// Minimal heuristics, since a specification model has no goals and no rules to switch off.
impl Hints for ModelSpace {
    fn names(&self, step: &String) -> [u64; 2] {
        let kind = step.split(['(', ' ']).next().unwrap_or_default();
        [hash_of(kind), hash_of(step)]
    }

    fn nearness(&self, _: &Packed) -> Option<u32> {
        None
    }

    fn is_forbidden(&self, _: &Packed) -> bool {
        false
    }

    fn outline(&self, state: &Packed) -> u64 {
        self.fingerprint(state) >> 56
    }
}
