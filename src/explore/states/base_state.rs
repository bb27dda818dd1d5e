//! Base states: worlds without their messages in flight.
//!
//! Many states differ only in their messages, and a transition depends on no message but the one that it
//! delivers. So these states share one base state, which [caches its successors](super::effect).
//!
//! Most transitions run one handler at one node. Such a [`LocalTransition`] is [cached by node state and
//! event](super::local_cache), of which there are ten to twenty times fewer than pairs of base state and
//! event. It changes the sums of any base state by the same amount, and its successor is assembled from
//! existing nodes ([`SplitWorld`]). Other transitions, and those that violate an invariant, go through
//! [`World::apply`].
//!
//! # The table of base states
//!
//! - **Key:** the world's hash without renaming ([`World::core_sum`]), plus the hash of the client history if
//!   a property reads it.
//! - **Value:** a weak reference to the first world that had this key. A base state is freed when no state
//!   refers to it, and rebuilt if it is needed again.
//! - **Why equal keys give equal results:** worlds with one key differ only in data that enables no move and
//!   that no handler reads, such as message ids and the step count.
//!
//! # Client transitions
//!
//! - **Key:** the address of the [`Remainder`], and the move.
//! - **Value:** the new remainder, the change of the sums, and the sent messages.
//! - **Why equal keys give equal results:** a [client's move](is_client_move) reads and writes only the
//!   remainder, which is immutable. The entry keeps the remainder allocated, so its address is not reused.
//!
//! The tables of [enabled moves](super::enabled) and [obsolete messages](ObsoleteMessages) are stored here
//! too.

use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak};

use super::branch::Branches;
use super::effect::{
    ClientTransition, Effect, LocalTransition, ObsoleteMessages, Outcome, Recipe, SuccessorCache,
};
use super::enabled::EnabledMoves;
use super::evidence::Evidence;
use super::lies::claims;
use super::local_cache::LocalCache;
use super::moves::Move;
use super::symmetry::SymmetryHashes;
use super::symmetry::{InFlight, Renamings, Sums};
use crate::explore::request::Plan;
use crate::explore::search::Finding;
use crate::model::action::ActionKind;
use crate::model::ids::{Endpoint, NodeId, RuleSet};
use crate::world::{
    Envelope, GhostState, HandlerResult, Remainder, RenamedParts, SplitWorld, World,
};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::{hash_of, scramble};

/// A world without messages in flight.
pub(super) struct BaseState {
    pub split: SplitWorld,
    /// The world's hash under each symmetry permutation, the identity first.
    pub sums: SymmetryHashes,
    /// The predecessor's enabled moves, if they still apply. Otherwise `enabled` is filled on demand.
    inherited: Option<Arc<EnabledMoves>>,
    enabled: OnceLock<Arc<EnabledMoves>>,
    /// The cached result of checking goals and properties, if none of them reads the messages in flight.
    finding: OnceLock<Option<Box<Finding>>>,
    pub successors: Mutex<SuccessorCache>,
}

/// The interned base states (worlds without their messages in flight), and the caches that they share.
pub(super) struct BaseStates {
    pub renamings: Renamings,
    table: Mutex<Table>,
    /// The caches of handler results and invariant checks, locked once for the whole expansion of a state.
    pub locals: Mutex<LocalCache>,
    /// If a property reads the client history: the step from which the history is part of the state's hash.
    history_since: Option<u64>,
    /// The search's coverage. It is recorded when a handler runs, not on the far more frequent cache hits.
    pub evidence: Mutex<Evidence>,
}

#[derive(Default)]
struct Table {
    bases: FingerprintTable<Weak<BaseState>>,
    /// The size of the weak table `bases` at which its dead entries are removed.
    sweep_at: usize,
    /// Interned messages, by the hash of sender, receiver and content.
    messages: FingerprintTable<Arc<InFlight>>,
    /// Interned lists of sent messages, by the hashes of their elements in order.
    lists: FingerprintTable<Arc<[Arc<InFlight>]>>,
    /// By the hash of a receiver's state: which messages to it the search discards as obsolete.
    lost: FingerprintTable<Arc<ObsoleteMessages>>,
    /// The cached results of steps that involve only a client, by the step and the address of the world's
    /// `Remainder` (all but its nodes and ghost state).
    client_transitions: FingerprintTable<Arc<ClientTransition>>,
    /// The enabled moves other than deliveries and calls, by [`EnabledMoves::key`].
    enabled: FingerprintTable<Arc<EnabledMoves>>,
    renamed: RenamedParts,
}

/// The least size at which the weak table of interned worlds is swept for dead entries.
const SWEEP_MIN: usize = 1024;

pub(super) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // No critical section leaves its data inconsistent, so a poisoned lock is safe to use.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl BaseStates {
    pub fn new(renamings: Renamings, history_since: Option<u64>) -> Self {
        BaseStates {
            renamings,
            table: Mutex::default(),
            locals: Mutex::default(),
            history_since,
            evidence: Mutex::default(),
        }
    }

    /// Splits a world into its interned message-free part and the messages in flight that can still matter.
    pub fn of(&self, mut world: World, plan: &Plan) -> (Arc<BaseState>, Box<[Arc<InFlight>]>) {
        let messages = self.take_messages(&mut world);
        let (sums, split) = self.split(world, Default::default(), None);
        let base = locked(&self.table).base(&sums, || BaseState::new(split, &sums));
        let kept = without_obsolete(&messages, &base.split, plan);
        (base, kept.unwrap_or_else(|| messages.iter().cloned().collect()))
    }

    /// Splits a message-free world into parts, sharing equal ones with `other`, and hashes it under each
    /// symmetry permutation. `rule_usage` has the protocol rules that the last action applied and skipped.
    fn split(
        &self,
        world: World,
        rule_usage: (RuleSet, RuleSet),
        other: Option<&BaseState>,
    ) -> (Vec<u64>, SplitWorld) {
        let table = &mut *locked(&self.table);
        let sums = self.renamings.base_sums(&world, self.history_since, &mut table.renamed);
        (sums, SplitWorld::of(world, rule_usage, other.map(|other| &other.split)))
    }

    /// Removes the messages from a world, and interns them.
    fn take_messages(&self, world: &mut World) -> Arc<[Arc<InFlight>]> {
        self.intern(world.take_messages())
    }

    /// Interns a list of messages.
    pub fn intern(&self, messages: Vec<Arc<Envelope>>) -> Arc<[Arc<InFlight>]> {
        let table = &mut *locked(&self.table);
        let known = messages.into_iter().map(|envelope| {
            let make = || Arc::new(self.renamings.in_flight(Arc::clone(&envelope)));
            Arc::clone(table.messages.get_or_make(envelope.hash, make))
        });
        let known: Vec<_> = known.collect();
        // Many transitions send equal lists of messages, so the list itself is interned too.
        let key = known.iter().fold(0, |key, message| scramble(key ^ message.hash));
        Arc::clone(table.lists.get_or_make(key, || known.into()))
    }

    /// The amount that a handler's changes to nodes add to the hash of `base`, under each symmetry
    /// permutation.
    pub fn node_change(&self, base: &BaseState, result: &HandlerResult) -> SymmetryHashes {
        self.renamings.node_change(&base.split, result, &mut locked(&self.table).renamed)
    }

    /// The interned message-free world after one handler has run in `before`. `sums` are its hashes.
    pub fn after_local(
        &self,
        before: &BaseState,
        sums: &[u64],
        local: &LocalTransition,
        ghost_state: &GhostState,
    ) -> Arc<BaseState> {
        locked(&self.table).base(sums, || before.after(sums, local, ghost_state))
    }

    /// The cache of which messages are obsolete (can be discarded) for a receiver whose state has this hash.
    pub fn obsolete_at(&self, hash: u64) -> Arc<ObsoleteMessages> {
        Arc::clone(locked(&self.table).lost.get_or_make(hash, Arc::default))
    }

    /// Appends a move's effect for each combination of its choices; nothing if it is disabled. Returns the
    /// successors that had to be built, which the caller must keep alive: effects refer to them weakly.
    pub fn effects(
        &self,
        base: &BaseState,
        step: &Move,
        message: Option<&Envelope>,
        plan: &Plan,
        cache: &mut LocalCache,
        effects: &mut Vec<Effect>,
    ) -> Vec<Arc<BaseState>> {
        let (mut built, mut branches) = (Vec::new(), Branches::new());
        if let Some(locals) = cache.transitions(self, base, (step, message), plan) {
            for local in &*locals {
                if let Some(ghost_state) = cache.check_invariants(base, local) {
                    effects.push(self.at_node(base, Arc::clone(local), ghost_state, plan));
                } else if let Some((effect, after, _)) = self.apply_to_world(
                    base,
                    (step, &local.branch.outcomes),
                    message,
                    plan,
                    &mut branches,
                ) {
                    effects.push(effect);
                    built.push(after);
                }
            }
            return built;
        }
        let address = Arc::as_ptr(base.split.remainder()).addr() as u64;
        let key = is_client_move(step, message, plan).then(|| hash_of(&(address, step.key())));
        if let Some(transition) =
            key.and_then(|key| locked(&self.table).client_transitions.get(key).cloned())
        {
            effects.push(at_client(base, transition, plan));
            return built;
        }
        while let Some(outcomes) = branches.take()
            && let Some((effect, after, remainder)) =
                self.apply_to_world(base, (step, &outcomes), message, plan, &mut branches)
        {
            if let Some(key) = key {
                self.cache_client_transition(key, base, &effect, remainder);
            }
            effects.push(effect);
            built.push(after);
        }
        built
    }

    /// The effect on `base` of one handler at one node. Computes the successor's hashes without building it.
    fn at_node(
        &self,
        base: &BaseState,
        local: Arc<LocalTransition>,
        ghost_state: GhostState,
        plan: &Plan,
    ) -> Effect {
        let mut after = base.sums.clone();
        after.add(&local.change);
        if !base.split.has_ghost_state(&ghost_state) {
            let table = &mut *locked(&self.table);
            after.add(&self.renamings.ghost_change(&base.split, &ghost_state, &mut table.renamed));
        }
        Effect {
            after,
            base: Weak::new(),
            // An obsolete message stays obsolete, so it is safe to test against the state before the handler.
            kept: without_obsolete(&local.sent, &base.split, plan),
            recipe: Recipe::AtNode(local, ghost_state),
        }
    }

    /// Caches the effect of a step that involves only a client, for reuse in worlds that differ from `base`
    /// only in nodes and ghost state.
    fn cache_client_transition(
        &self,
        key: u64,
        base: &BaseState,
        effect: &Effect,
        remainder: Arc<Remainder>,
    ) {
        if let (sums, Recipe::Whole(outcome)) = (&effect.after, &effect.recipe) {
            let mut change = Sums::ZERO;
            change.add(sums);
            change.subtract(&base.sums);
            let transition = ClientTransition {
                _before: Arc::clone(base.split.remainder()),
                remainder,
                change: SymmetryHashes::from(&change.0[..sums.len()]),
                outcome: Arc::clone(outcome),
            };
            locked(&self.table).client_transitions.get_or_make(key, || Arc::new(transition));
        }
    }

    /// Builds the message-free world that a cached effect leads to, if it was never built or has been freed.
    pub fn rebuilt_target(
        &self,
        before: &BaseState,
        effect: &Effect,
        step: &Move,
        message: Option<&Envelope>,
        plan: &Plan,
    ) -> Option<Arc<BaseState>> {
        let sums = &effect.after;
        match &effect.recipe {
            Recipe::AtNode(local, ghost_state) => {
                Some(self.after_local(before, sums, local, ghost_state))
            }
            Recipe::AtClient(transition) => {
                let after =
                    || BaseState::new(before.split.with_remainder(&transition.remainder), sums);
                Some(locked(&self.table).base(sums, after))
            }
            Recipe::Whole(outcome) => {
                let step = (step, &*outcome.branch.outcomes);
                Some(self.apply_to_world(before, step, message, plan, &mut Branches::new())?.1)
            }
        }
    }

    /// Applies a move by running the simulator on the whole world; `None` if it is disabled. Returns its
    /// effect, the successor, and the successor's part outside nodes and ghost state.
    fn apply_to_world(
        &self,
        base: &BaseState,
        (step, outcomes): (&Move, &[(NodeId, u16)]),
        message: Option<&Envelope>,
        plan: &Plan,
        branches: &mut Branches,
    ) -> Option<(Effect, Arc<BaseState>, Arc<Remainder>)> {
        let mut world = base.split.to_world();
        if let Some(message) = message {
            world.put_back(message)?;
        }
        world.set_outcomes(outcomes);
        let before_ms = world.now_ms();
        step.apply(&mut world, plan, &mut |_| ())?;
        let branch = {
            let evidence = &mut *locked(&self.evidence);
            evidence.coverage.add(world.coverage());
            evidence.offers |= step.offers(plan);
            evidence.has_time_passed |= world.now_ms() > before_ms
                || matches!(step, Move::Act(ActionKind::JumpClock { .. }));
            let fixed = world.last().touched.map_or(0, |node| base.split.outcomes_set(node));
            branches.ran(world.record(), fixed, evidence)
        };
        let touched = match message {
            Some(message) => Some(message.to),
            None => world.last().touched.map(Endpoint::Node),
        };
        let rule_usage = (world.last().applied, world.last().missed);
        let sent = self.take_messages(&mut world);
        let (sums, split) = self.split(world, rule_usage, Some(base));
        // Interning may return another world with the same hash, but the cache of client steps needs this
        // world's own `Remainder`.
        let remainder = Arc::clone(split.remainder());
        let after = locked(&self.table).base(&sums, || BaseState::new(split, &sums));
        let with_obsolete =
            |touched| (touched, self.obsolete_at(after.split.endpoint_hash(touched)));
        let effect = Effect {
            after: after.sums.clone(),
            base: Arc::downgrade(&after),
            kept: without_obsolete(&sent, &after.split, plan),
            recipe: Recipe::Whole(Arc::new(Outcome {
                branch,
                sent,
                touched: touched.filter(|_| plan.loses_any()).map(with_obsolete),
            })),
        };
        Some((effect, after, remainder))
    }

    /// The enabled moves other than deliveries and calls, from the cache if possible.
    fn enabled(&self, base: &BaseState, plan: &Plan) -> Arc<EnabledMoves> {
        let has_lies = base.split.config().has_lies();
        let claims = if has_lies { claims(&base.split.to_world()) } else { Ok(Vec::new()) };
        let key =
            EnabledMoves::key(&base.split, plan) ^ if has_lies { hash_of(&claims) } else { 0 };
        if let Some(enabled) = locked(&self.table).enabled.get(key) {
            return Arc::clone(enabled);
        }
        let enabled = Arc::new(EnabledMoves::of(&base.split.to_world(), plan, claims));
        Arc::clone(locked(&self.table).enabled.get_or_make(key, || enabled))
    }
}

/// True if a move involves only a client: a delivery to it, or its call, retry or giving up.
fn is_client_move(step: &Move, message: Option<&Envelope>, plan: &Plan) -> bool {
    match step {
        Move::Deliver(_) => message.is_some_and(|message| message.to.node().is_none()),
        // A call involves a node if the request is delivered in the same step, or if only leaders are called.
        Move::Call { .. } => !plan.reductions.prompt && !plan.asks_leaders,
        Move::Act(kind) => matches!(kind, ActionKind::Retry(_) | ActionKind::GiveUp(_)),
        Move::Drop(_) | Move::Duplicate(_) | Move::Wait => false,
    }
}

/// Applies a cached step of a client to `base`, computing the successor's hashes without building it.
fn at_client(base: &BaseState, transition: Arc<ClientTransition>, plan: &Plan) -> Effect {
    let mut after = base.sums.clone();
    after.add(&transition.change);
    Effect {
        after,
        base: Weak::new(),
        kept: without_obsolete(&transition.outcome.sent, &base.split, plan),
        recipe: Recipe::AtClient(transition),
    }
}

/// The sent messages that are not obsolete; `None` if no message is obsolete.
fn without_obsolete(
    sent: &[Arc<InFlight>],
    split: &SplitWorld,
    plan: &Plan,
) -> Option<Box<[Arc<InFlight>]>> {
    let is_kept = |message: &&Arc<InFlight>| !plan.loses(split, &message.envelope);
    let keeps_all = !plan.loses_any() || sent.iter().all(|message| is_kept(&message));
    (!keeps_all).then(|| sent.iter().filter(is_kept).cloned().collect())
}

impl Table {
    /// Interns a message-free world by its hash `sums[0]`. `make` is called only if none is alive.
    fn base(&mut self, sums: &[u64], make: impl FnOnce() -> BaseState) -> Arc<BaseState> {
        let hash = sums[0];
        let known = self.bases.get_mut(hash);
        if let Some(base) = known.as_ref().and_then(|base| base.upgrade()) {
            return base;
        }
        let base = Arc::new(make());
        match known {
            Some(freed) => *freed = Arc::downgrade(&base),
            None => {
                if self.bases.len() >= self.sweep_at {
                    self.bases.retain(|base| base.strong_count() > 0);
                    self.sweep_at = (2 * self.bases.len()).max(SWEEP_MIN);
                }
                self.bases.insert(hash, Arc::downgrade(&base));
            }
        }
        base
    }
}

impl BaseState {
    fn new(split: SplitWorld, sums: &[u64]) -> Self {
        BaseState {
            split,
            sums: sums.into(),
            inherited: None,
            enabled: OnceLock::new(),
            finding: OnceLock::new(),
            successors: Mutex::default(),
        }
    }

    /// Builds the message-free world after one handler has run, without interning it. `sums` are its hashes.
    pub fn after(&self, sums: &[u64], local: &LocalTransition, ghost_state: &GhostState) -> Self {
        let same = self
            .inherited
            .as_ref()
            .or(self.enabled.get())
            .filter(|it| it.follows_guard_key && local.result.keeps_guard_key);
        BaseState {
            inherited: same.cloned(),
            ..BaseState::new(self.split.successor(&local.result, ghost_state), sums)
        }
    }

    /// The enabled moves other than deliveries and calls, from the cache if possible.
    pub fn enabled(&self, bases: &BaseStates, plan: &Plan) -> &EnabledMoves {
        self.inherited
            .as_ref()
            .unwrap_or_else(|| self.enabled.get_or_init(|| bases.enabled(self, plan)))
    }

    /// The violation or reached goal in this world, cached: `look` computes it on the first call.
    pub fn finding(&self, look: impl FnOnce(&SplitWorld) -> Option<Finding>) -> Option<Finding> {
        let found = self.finding.get_or_init(|| look(&self.split).map(Box::new));
        found.as_deref().cloned()
    }
}
