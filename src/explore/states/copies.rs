//! The bound on equal messages in flight. Actions cost nothing, nor do timers after the end of faults, so
//! without it a protocol that retransmits would have infinitely many states.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

use super::moves::Move;
use super::symmetry::Flying;
use super::worlds::Situation;

/// The copies with which an action waits, if it only sends.
pub(in crate::explore) const ACTION_COPIES_MAX: usize = 2;
/// The same for a timer that only sends and for one that also changes its node, as by counting attempts.
const TIMER_COPIES_MAX: [usize; 2] = [1, 2];
const WIDE_TIMER_COPIES_MAX: [usize; 2] = [2, 16];

/// The bound of a search, and whether it was met.
#[derive(Default)]
pub(in crate::explore) struct Copies {
    pub is_wide: AtomicBool,
    pub has_held_action: AtomicBool,
    pub has_held_timer: AtomicBool,
}

impl Copies {
    /// True if one of the messages that a move sends has too many copies in flight, or if others, such as
    /// the answers, pile up.
    #[inline]
    pub(super) fn are_exceeded(
        &self,
        state: &Situation,
        step: &Move,
        sent: &[Arc<Flying>],
        changes_node: bool,
    ) -> bool {
        let most = match step {
            Move::Act(_) if !changes_node && step.is_action() => ACTION_COPIES_MAX,
            Move::Act(_) if state.is_fair && !step.is_action() => {
                match self.is_wide.load(Relaxed) {
                    true => WIDE_TIMER_COPIES_MAX[usize::from(changes_node)],
                    false => TIMER_COPIES_MAX[usize::from(changes_node)],
                }
            }
            _ => return false,
        };
        let copies = |of: &Flying| state.messages.iter().filter(|it| it.hash == of.hash).count();
        sent.iter().any(|it| copies(it) >= most)
            || (!sent.is_empty() && state.messages.iter().any(|it| copies(it) > most))
    }

    /// Notes that a move had to wait.
    pub(super) fn hold(&self, step: &Move) {
        if step.is_action() { &self.has_held_action } else { &self.has_held_timer }
            .store(true, Relaxed);
    }
}
