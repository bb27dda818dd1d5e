//! Cached effects of moves on base states ([`super::base_state`]), and where they are cached.
//!
//! A base state remembers what each move made of it ([`Memory`]). There are many of these, so each is
//! small: what a node makes of a message ([`Reaction`]), what a client makes of one ([`Errand`]) and which
//! messages are lost at a receiver ([`LostMessages`]) are the same for many base states, and held once for
//! all.

use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, Weak};

use super::base_state::{BaseState, locked};
use super::branch::Branch;
use super::symmetry::Flying;
use super::symmetry::SymmetryHashes;
use crate::model::ids::Endpoint;
use crate::world::{GhostState, HandlerResult, Remainder};

/// The effects of moves on a base state, by the moves' keys.
#[derive(Default)]
pub(super) struct Memory {
    /// Each with the end of its effects, one for each branch.
    keys: Vec<(u64, usize)>,
    pub effects: Vec<Effect>,
}

/// The cached effect of a move on a base state. Kept small, because many are held: facts that others hold
/// are not in it.
pub(super) struct Effect {
    /// The sums of the base state after it.
    pub after: SymmetryHashes,
    /// The base state after it, if it was ever made, and is there still.
    pub base: Weak<BaseState>,
    pub made: Made,
    /// The messages that are not lost already, if some of them are.
    pub kept: Option<Box<[Arc<Flying>]>>,
}

/// The origin of a base state.
pub(super) enum Made {
    /// A node's handler ran, and checkers remember this.
    AtNode(Arc<Reaction>, GhostState),
    /// A client did something, and nothing changed but the rest.
    AtClient(Arc<Errand>),
    /// A move was carried out.
    Whole(Arc<Outcome>),
}

/// The result of a move besides the base state.
pub(super) struct Outcome {
    pub branch: Branch,
    pub sent: Arc<[Arc<Flying>]>,
    /// The endpoint that changed, with its cache of messages that are now irrelevant.
    pub touched: Option<(Endpoint, Arc<LostMessages>)>,
}

/// The effect of a message to a client, or of its call, in any base state that has the same rest.
pub(super) struct Errand {
    /// The rest before it. While it is held no other has its address, by which this is found.
    pub _before: Arc<Remainder>,
    pub rest: Arc<Remainder>,
    /// The change of the sums.
    pub change: SymmetryHashes,
    pub outcome: Arc<Outcome>,
}

/// The effect of a message on a node, in any base state.
pub(super) struct Reaction {
    pub handled: HandlerResult,
    pub branch: Branch,
    /// True if it changes nothing and sends nothing.
    pub is_idle: bool,
    pub sent: Arc<[Arc<Flying>]>,
    /// The change of the sums by the node's new state.
    pub change: SymmetryHashes,
    /// The irrelevant messages of the node after it.
    pub lost: Option<Arc<LostMessages>>,
}

/// The messages that are lost at one receiver in its present state: those that can never matter again, and
/// late ones.
#[derive(Default)]
pub(super) struct LostMessages(Mutex<Vec<(u64, bool)>>);

/// What a branch of a move does, borrowed from wherever it is cached.
pub(super) struct Consequence<'a> {
    /// The sums of the base state after it.
    pub sums: &'a [u64],
    pub branch: &'a Branch,
    /// The messages sent, without those that are lost already, and the number of these.
    pub sent: &'a [Arc<Flying>],
    pub lost: usize,
    /// The endpoint that changed, with its cache of messages that are now irrelevant.
    pub touched: Option<(Endpoint, &'a LostMessages)>,
}

impl Reaction {
    pub fn consequence<'a>(&'a self, sums: &'a [u64]) -> Consequence<'a> {
        let touched = self.lost.as_deref().map(|lost| (Endpoint::Node(self.handled.node), lost));
        Consequence { sums, branch: &self.branch, sent: &self.sent, lost: 0, touched }
    }
}

impl Outcome {
    fn consequence<'a>(&'a self, sums: &'a [u64]) -> Consequence<'a> {
        let touched = self.touched.as_ref().map(|(touched, lost)| (*touched, &**lost));
        Consequence { sums, branch: &self.branch, sent: &self.sent, lost: 0, touched }
    }
}

impl Effect {
    #[inline]
    pub fn consequence(&self) -> Consequence<'_> {
        let all = match &self.made {
            Made::AtNode(reaction, _) => reaction.consequence(&self.after),
            Made::AtClient(errand) => errand.outcome.consequence(&self.after),
            Made::Whole(outcome) => outcome.consequence(&self.after),
        };
        let sent = self.kept.as_deref().unwrap_or(all.sent);
        Consequence { sent, lost: all.sent.len() - sent.len(), ..all }
    }
}

impl Memory {
    /// Reads what an expansion is about to read; see [`crate::explore::Space::prefetch`].
    pub fn prefetch(&self) {
        let first = self.keys.first().map_or(0, |(key, _)| *key);
        let word = |effect: &Effect| {
            let Consequence { sums, sent, .. } = effect.consequence();
            sums[0] ^ sums[sums.len() - 1] ^ (sent.len() + effect.base.strong_count()) as u64
        };
        std::hint::black_box(self.effects.iter().fold(first, |sum, effect| sum ^ word(effect)));
    }

    /// Makes room for the first moves, which saves growing step by step.
    pub fn expect(&mut self, moves: usize) {
        if self.keys.is_empty() {
            self.keys.reserve_exact(moves);
            self.effects.reserve_exact(moves);
        }
    }

    /// The places of what a move made of the base state.
    pub fn places(&self, key: u64) -> Option<Range<usize>> {
        let place = self.keys.iter().position(|(known, _)| *known == key)?;
        Some(place.checked_sub(1).map_or(0, |last| self.keys[last].1)..self.keys[place].1)
    }

    /// Remembers the effects that `add` appends for a move; their places.
    pub fn insert(&mut self, key: u64, add: impl FnOnce(&mut Vec<Effect>)) -> Range<usize> {
        let first = self.effects.len();
        add(&mut self.effects);
        self.keys.push((key, self.effects.len()));
        first..self.effects.len()
    }
}

impl LostMessages {
    /// The cached answers, by the messages' hashes.
    pub fn known(&self) -> MutexGuard<'_, Vec<(u64, bool)>> {
        locked(&self.0)
    }

    /// True if the message of a hash is lost, as `look` says of one that was never asked about.
    pub fn loses(known: &mut Vec<(u64, bool)>, hash: u64, look: impl FnOnce() -> bool) -> bool {
        match known.binary_search_by_key(&hash, |(hash, _)| *hash) {
            Ok(place) => known[place].1,
            Err(place) => {
                let is_lost = look();
                known.insert(place, (hash, is_lost));
                is_lost
            }
        }
    }
}
