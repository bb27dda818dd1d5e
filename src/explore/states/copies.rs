//! The bound on equal messages in flight. Actions cost nothing, nor do timers after the end of faults, so
//! without a bound a protocol that retransmits would have infinitely many states.
//!
//! The bound is a guard on transitions, so every run within it is real. A search that met the bound proves
//! nothing, unless the design declares the bound: see [`super::abstraction`].

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering::Relaxed};

use super::moves::Move;
use super::symmetry::InFlight;
use super::worlds::Situation;
use crate::world::Config;
use crate::world::bounds::RECEIVER_MESSAGES_MAX;

/// With more doublings, a run would not fit into a world.
pub(in crate::explore) const DOUBLINGS_MAX: u32 = RECEIVER_MESSAGES_MAX.ilog2();

/// The bound of a search, and whether it has blocked a transition.
#[derive(Default)]
pub(in crate::explore) struct CopyBound {
    declared: Option<usize>,
    pub doublings: AtomicU32,
    /// The flags ignore a declared bound, which is part of the model.
    pub has_blocked_within_budget: AtomicBool,
    pub has_blocked_after_faults: AtomicBool,
}

impl CopyBound {
    pub(super) fn new(config: &Config) -> Self {
        let declared = config.design().and_then(|design| design.max_copies()).map(usize::from);
        CopyBound { declared, ..CopyBound::default() }
    }

    /// True if a move sends a message that has too many copies in flight, or sends anything while other
    /// messages, such as the answers, pile up.
    #[inline]
    pub(super) fn blocks(
        &self,
        state: &Situation,
        step: &Move,
        sent: &[Arc<InFlight>],
        changes_node: bool,
    ) -> bool {
        let first_bound = match step {
            _ if sent.is_empty() => return false,
            Move::Act(_) if step.is_action() && !changes_node => 2,
            // A timer that changes its node may be counting attempts.
            Move::Act(_) if state.is_fair && !step.is_action() => 1 + usize::from(changes_node),
            _ => return false,
        };
        let bound = self.declared.unwrap_or(first_bound << self.doublings.load(Relaxed));
        let messages = &*state.messages;
        let is_full = messages.len() + sent.len() > RECEIVER_MESSAGES_MAX;
        (is_full && self.declared.is_none())
            || sent.iter().any(|it| copies(messages, it.hash) >= bound)
            || (0..messages.len().saturating_sub(bound)).any(|index| {
                is_first_copy(messages, index) && copies(messages, messages[index].hash) > bound
            })
    }

    pub(super) fn note_blocked(&self, state: &Situation) {
        match state.is_fair {
            true => &self.has_blocked_after_faults,
            false => &self.has_blocked_within_budget,
        }
        .store(self.declared.is_none(), Relaxed);
    }

    pub fn has_blocked(&self) -> bool {
        self.has_blocked_within_budget.load(Relaxed) || self.has_blocked_after_faults.load(Relaxed)
    }
}

pub(super) fn copies(messages: &[Arc<InFlight>], hash: u64) -> usize {
    messages.iter().filter(|it| it.hash == hash).count()
}

pub(super) fn is_first_copy(messages: &[Arc<InFlight>], index: usize) -> bool {
    messages[..index].iter().rev().all(|it| it.hash != messages[index].hash)
}
