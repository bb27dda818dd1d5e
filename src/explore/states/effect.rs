//! The successor cache of a [base state](super::base_state).
//!
//! There are many entries, so each is small. Base states share their [`LocalTransition`]s,
//! [`ClientTransition`]s and [`LostMessages`].

use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, Weak};

use super::base_state::{BaseState, locked};
use super::branch::Branch;
use super::symmetry::InFlight;
use super::symmetry::SymmetryHashes;
use crate::model::ids::Endpoint;
use crate::world::{GhostState, HandlerResult, Remainder};
use stdx::fingerprint_table::FingerprintTable;

/// The effects of moves on a base state, by the moves' keys.
#[derive(Default)]
pub(super) struct SuccessorCache {
    /// The key of each move, with the end of its range in `effects`.
    keys: Vec<(u64, usize)>,
    pub effects: Vec<Effect>,
}

/// The cached effect of one transition on a base state.
pub(super) struct Effect {
    /// The sums of the successor.
    pub after: SymmetryHashes,
    /// The successor, while some state refers to it.
    pub base: Weak<BaseState>,
    pub recipe: Recipe,
    /// The sent messages that are not obsolete; `None` if that is all of them.
    pub kept: Option<Box<[Arc<InFlight>]>>,
}

/// The way to rebuild a successor.
pub(super) enum Recipe {
    /// A local transition, with the ghost state after it.
    AtNode(Arc<LocalTransition>, GhostState),
    /// A transition that changes no node.
    AtClient(Arc<ClientTransition>),
    /// Any other transition, which is applied to the whole world.
    Whole(Arc<Outcome>),
}

/// The result of a move besides the base state.
pub(super) struct Outcome {
    pub branch: Branch,
    pub sent: Arc<[Arc<InFlight>]>,
    /// The endpoint that changed, with its cache of obsolete messages.
    pub touched: Option<(Endpoint, Arc<LostMessages>)>,
}

/// A delivery to a client, or a client's call, in any base state with the same remainder.
pub(super) struct ClientTransition {
    /// The source's remainder. Its address is the cache key, so it must stay allocated.
    pub _before: Arc<Remainder>,
    pub rest: Arc<Remainder>,
    /// The change of the sums.
    pub change: SymmetryHashes,
    pub outcome: Arc<Outcome>,
}

/// One branch of a handler, in any base state in which the handler reads the same values.
pub(super) struct LocalTransition {
    pub handled: HandlerResult,
    pub branch: Branch,
    /// True if the handler changes nothing and sends nothing.
    pub is_idle: bool,
    pub sent: Arc<[Arc<InFlight>]>,
    /// The change of the sums by the node's new state.
    pub change: SymmetryHashes,
    /// The obsolete messages of the node in its new state.
    pub lost: Option<Arc<LostMessages>>,
}

/// For one state of a receiver, whether a search discards each message as obsolete or stale.
#[derive(Default)]
pub(super) struct LostMessages(Mutex<FingerprintTable<bool>>);

/// The effect of a transition, borrowed from any of the caches.
pub(super) struct EffectView<'a> {
    /// The sums of the successor.
    pub sums: &'a [u64],
    pub branch: &'a Branch,
    /// The sent messages that are not obsolete, and the number of the others.
    pub sent: &'a [Arc<InFlight>],
    pub lost: usize,
    /// The endpoint that changed, with its cache of obsolete messages.
    pub touched: Option<(Endpoint, &'a LostMessages)>,
}

impl LocalTransition {
    pub fn view<'a>(&'a self, sums: &'a [u64]) -> EffectView<'a> {
        let touched = self.lost.as_deref().map(|lost| (Endpoint::Node(self.handled.node), lost));
        EffectView { sums, branch: &self.branch, sent: &self.sent, lost: 0, touched }
    }
}

impl Outcome {
    fn view<'a>(&'a self, sums: &'a [u64]) -> EffectView<'a> {
        let touched = self.touched.as_ref().map(|(touched, lost)| (*touched, &**lost));
        EffectView { sums, branch: &self.branch, sent: &self.sent, lost: 0, touched }
    }
}

impl Effect {
    #[inline]
    pub fn view(&self) -> EffectView<'_> {
        let all = match &self.recipe {
            Recipe::AtNode(local, _) => local.view(&self.after),
            Recipe::AtClient(transition) => transition.outcome.view(&self.after),
            Recipe::Whole(outcome) => outcome.view(&self.after),
        };
        let sent = self.kept.as_deref().unwrap_or(all.sent);
        EffectView { sent, lost: all.sent.len() - sent.len(), ..all }
    }
}

impl SuccessorCache {
    /// Loads the entries into the processor's cache; see [`crate::explore::Space::prefetch`].
    pub fn prefetch(&self) {
        let first = self.keys.first().map_or(0, |(key, _)| *key);
        let word = |effect: &Effect| {
            let EffectView { sums, sent, touched, .. } = effect.view();
            let node =
                touched.and_then(|(endpoint, _)| endpoint.node()).map_or(0, |node| node.index());
            sums[0] ^ sums[sums.len() - 1] ^ (node + sent.len() + effect.base.strong_count()) as u64
        };
        std::hint::black_box(self.effects.iter().fold(first, |sum, effect| sum ^ word(effect)));
    }

    /// Makes room for the first moves, which saves growing step by step.
    pub fn reserve(&mut self, moves: usize) {
        if self.keys.is_empty() {
            self.keys.reserve_exact(moves);
            self.effects.reserve_exact(moves);
        }
    }

    /// The indices of a move's cached effects.
    pub fn indices(&self, key: u64) -> Option<Range<usize>> {
        let index = self.keys.iter().position(|(known, _)| *known == key)?;
        Some(index.checked_sub(1).map_or(0, |last| self.keys[last].1)..self.keys[index].1)
    }

    /// Caches the effects that `add` appends for a move, and returns their indices.
    pub fn insert(&mut self, key: u64, add: impl FnOnce(&mut Vec<Effect>)) -> Range<usize> {
        let first = self.effects.len();
        add(&mut self.effects);
        self.keys.push((key, self.effects.len()));
        first..self.effects.len()
    }
}

impl LostMessages {
    /// The cached answers, by the messages' hashes.
    pub fn known(&self) -> MutexGuard<'_, FingerprintTable<bool>> {
        locked(&self.0)
    }
}
