//! The bound on equal messages in flight. User-defined actions cost no budget, and neither do timeouts once
//! faults have stopped, so without a bound a protocol that retransmits would have infinitely many states.
//!
//! The bound is a guard on transitions, so every run within it is real. A search in which the bound blocked a
//! transition proves nothing, unless the model itself declares the bound: see [`super::abstraction`].

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

use super::follow_up::{Extent, Variant};
use super::moves::Move;
use super::symmetry::InFlight;
use super::worlds::{SearchState, Worlds};
use crate::world::Config;
use crate::world::bounds::RECEIVER_MESSAGES_MAX;

/// How often the bound on equal messages in flight may be doubled, before it exceeds the simulator's limit.
pub(in crate::explore) const DOUBLINGS_MAX: u32 = RECEIVER_MESSAGES_MAX.ilog2();

/// A search's bound on equal messages in flight, and whether it has blocked a transition.
#[derive(Default)]
pub(in crate::explore) struct CopyBound {
    declared: Option<usize>,
    doublings: u32,
    /// True if timeouts may cost no budget even before faults stop, so that the bound must limit them.
    is_widened: bool,
    /// If the model declares `max_copies`: for each kind of message, a mask of the kinds its handler sends.
    answers: Vec<u64>,
    /// Set when the search's default bound on equal messages blocks a transition while faults may still
    /// happen. A declared `max_copies` is part of the model and sets no flag.
    pub has_blocked_within_budget: AtomicBool,
    pub has_blocked_after_faults: AtomicBool,
}

/// Which bound on equal messages in flight blocks a transition: the model's `max_copies`, or the default.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Blocker {
    Declared,
    Default,
}

impl Worlds {
    /// The bound on equal messages in flight that blocks a user-defined action or an unbudgeted timeout, if
    /// any. A move is blocked if it sends a message with too many copies, or sends anything while another
    /// message exceeds the bound (for a declared bound, only if the sent message can cause that other one).
    #[inline]
    pub(super) fn blocker(
        &self,
        state: &SearchState,
        step: &Move,
        sent: &[Arc<InFlight>],
        changes_node: bool,
    ) -> Option<Blocker> {
        let (copy_bound, messages) = (&self.copies, &*state.messages);
        let first_bound = match step {
            _ if sent.is_empty() => return None,
            Move::Act(_) if step.is_action() && !changes_node => 2,
            // A timer that changes its node may be counting attempts, so it may send one more duplicate.
            Move::Act(_) if (state.is_fair || copy_bound.is_widened) && !step.is_action() => {
                1 + usize::from(changes_node)
            }
            _ => return None,
        };
        let is_repeated = |bound| sent.iter().any(|it| copies(messages, it.hash) >= bound);
        let piles = |bound: usize| {
            let firsts = (0..messages.len().saturating_sub(bound))
                .filter(|index| is_first_copy(messages, *index));
            firsts.map(|index| &messages[index]).filter(move |it| copies(messages, it.hash) > bound)
        };
        let is_answer = |pile: &Arc<InFlight>| sent.iter().any(|it| self.may_cause(it, pile));
        // The model's `max_copies` limits its actions always, and timers only once faults have stopped.
        let declared = copy_bound.declared.filter(|_| state.is_fair || step.is_action());
        if declared.is_some_and(|bound| is_repeated(bound) || piles(bound).any(is_answer)) {
            return Some(Blocker::Declared);
        }
        let bound = declared.unwrap_or(first_bound) << copy_bound.doublings;
        let is_full = messages.len() + sent.len() > RECEIVER_MESSAGES_MAX;
        (is_full || is_repeated(bound) || piles(bound).next().is_some()).then_some(Blocker::Default)
    }

    /// True if the delivery of one message can lead to another, directly or through further messages.
    fn may_cause(&self, cause: &InFlight, effect: &InFlight) -> bool {
        let kind = |it: &InFlight| self.origin().protocol_kind(&it.envelope);
        let (Some(first), Some(last)) = (kind(cause), kind(effect)) else { return true };
        let answers = &self.copies.answers;
        let further = |kinds: u64| {
            let senders = answers.iter().enumerate().filter(|(kind, _)| kinds >> kind & 1 == 1);
            senders.fold(0, |all, (_, sent)| all | sent)
        };
        let direct = answers[usize::from(first)];
        let indirect = answers.iter().fold(further(direct), |kinds, _| kinds | further(kinds));
        (direct >> last & 1 == 1 && effect.from == cause.to) || indirect >> last & 1 == 1
    }
}

impl CopyBound {
    pub(super) fn new(config: &Config, variant: Variant) -> Self {
        let declared = config.design().and_then(|design| design.max_copies()).map(usize::from);
        let program = config.code().map(|code| code.program()).filter(|_| declared.is_some());
        let answers = program.map(|it| (0..it.messages.len()).map(|kind| it.kinds_sent_by(kind)));
        CopyBound {
            declared,
            doublings: variant.doublings,
            is_widened: variant.extent == Extent::Widened,
            answers: answers.into_iter().flatten().collect(),
            ..CopyBound::default()
        }
    }

    /// Records that the default bound on equal messages in flight has blocked a transition from this state.
    pub(super) fn note_blocked(&self, state: &SearchState) {
        match state.is_fair {
            true => &self.has_blocked_after_faults,
            false => &self.has_blocked_within_budget,
        }
        .store(true, Relaxed);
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
