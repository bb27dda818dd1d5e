//! Base states: worlds without their messages in flight.
//!
//! Many states differ only in their messages, and a transition does not depend on messages other than its
//! own. So states share a base state, which caches its successors.
//!
//! Most transitions run one handler at one node. Such a [`LocalTransition`] is cached by node state and
//! event, of which there are ten to twenty times fewer than pairs of base state and event. It changes the
//! sums of any base state by the same amount, and a new successor is assembled from existing nodes
//! ([`SplitWorld`]). Other transitions, and those that violate an invariant, go through [`World::apply`].
//!
//! A base state lives while a state of the frontier refers to it, and is rebuilt if it is needed again.

use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak};

use super::branch::Branches;
use super::effect::{
    ClientTransition, Effect, LocalTransition, LostMessages, Outcome, Recipe, SuccessorCache,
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
    /// The sum under each renaming.
    pub sums: SymmetryHashes,
    /// The predecessor's enabled moves, if they still apply. Otherwise `enabled` is filled on demand.
    inherited: Option<Arc<EnabledMoves>>,
    enabled: OnceLock<Arc<EnabledMoves>>,
    /// The cached finding of the properties that do not read messages.
    finding: OnceLock<Option<Box<Finding>>>,
    pub successors: Mutex<SuccessorCache>,
}

/// All base states that are in use, by their sums.
pub(super) struct BaseStates {
    pub renamings: Renamings,
    table: Mutex<Table>,
    /// Locked once for the expansion of a state.
    pub locals: Mutex<LocalCache>,
    /// The step from which the client history is part of a base state, if it is.
    history_since: Option<u64>,
    /// Gathered where handlers run, which is far less often than their results are used.
    pub evidence: Mutex<Evidence>,
}

#[derive(Default)]
struct Table {
    bases: FingerprintTable<Weak<BaseState>>,
    /// The size at which entries of dropped base states are swept out.
    sweep_at: usize,
    /// Messages that were sent, by their hashes.
    messages: FingerprintTable<Arc<InFlight>>,
    lists: FingerprintTable<Arc<[Arc<InFlight>]>>,
    /// The obsolete messages of receivers, by the receivers' hashes.
    lost: FingerprintTable<Arc<LostMessages>>,
    /// The results of clients' moves, by the address of the rest of the world and the move.
    client_transitions: FingerprintTable<Arc<ClientTransition>>,
    /// The enabled moves besides messages and calls, by all that decides them.
    enabled: FingerprintTable<Arc<EnabledMoves>>,
    renamed: RenamedParts,
}

/// The least size at which a table is swept.
const SWEEP_MIN: usize = 1024;

pub(super) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // Nothing is left half done under these locks.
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

    /// The base state of a world, and the messages in flight that are not lost.
    pub fn of(&self, mut world: World, plan: &Plan) -> (Arc<BaseState>, Box<[Arc<InFlight>]>) {
        let messages = self.take_messages(&mut world);
        let (sums, split) = self.split(world, Default::default(), None);
        let base = locked(&self.table).base(&sums, || BaseState::new(split, &sums));
        let kept = without_lost(&messages, &base.split, plan);
        (base, kept.unwrap_or_else(|| messages.iter().cloned().collect()))
    }

    /// Splits a world without messages, sharing equal components with `other`, and computes its sums.
    /// `decided` has the applied and the missed rules of the last action.
    fn split(
        &self,
        world: World,
        decided: (RuleSet, RuleSet),
        other: Option<&BaseState>,
    ) -> (Vec<u64>, SplitWorld) {
        let table = &mut *locked(&self.table);
        let sums = self.renamings.base_sums(&world, self.history_since, &mut table.renamed);
        (sums, SplitWorld::of(world, decided, other.map(|other| &other.split)))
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
        // Many transitions send equal lists.
        let key = known.iter().fold(0, |key, message| scramble(key ^ message.hash));
        Arc::clone(table.lists.get_or_make(key, || known.into()))
    }

    /// The change of a base state's sums by a handler's result.
    pub fn node_change(&self, base: &BaseState, handled: &HandlerResult) -> SymmetryHashes {
        self.renamings.node_change(&base.split, handled, &mut locked(&self.table).renamed)
    }

    /// The interned successor by a local transition.
    pub fn after_local(
        &self,
        before: &BaseState,
        sums: &[u64],
        local: &LocalTransition,
        checked: &GhostState,
    ) -> Arc<BaseState> {
        locked(&self.table).base(sums, || before.after(sums, local, checked))
    }

    /// The obsolete messages of a receiver, by the receiver's hash.
    pub fn lost_at(&self, hash: u64) -> Arc<LostMessages> {
        Arc::clone(locked(&self.table).lost.get_or_make(hash, Arc::default))
    }

    /// Appends the effect of each branch of a move; none if the move is disabled. Returns the new base
    /// states, which the caller must keep alive.
    pub fn effects(
        &self,
        base: &BaseState,
        step: &Move,
        message: Option<&Envelope>,
        plan: &Plan,
        known: &mut LocalCache,
        effects: &mut Vec<Effect>,
    ) -> Vec<Arc<BaseState>> {
        let (mut made, mut branches) = (Vec::new(), Branches::new());
        if let Some(locals) = known.of(self, base, (step, message), plan) {
            for local in &*locals {
                if let Some(checked) = known.observed(base, local) {
                    effects.push(self.at_node(base, Arc::clone(local), checked, plan));
                } else if let Some((effect, after, _)) = self.carry_out(
                    base,
                    (step, &local.branch.outcomes),
                    message,
                    plan,
                    &mut branches,
                ) {
                    effects.push(effect);
                    made.push(after);
                }
            }
            return made;
        }
        let address = Arc::as_ptr(base.split.rest()).addr() as u64;
        let key = is_of_client(step, message, plan).then(|| hash_of(&(address, step.key())));
        if let Some(transition) =
            key.and_then(|key| locked(&self.table).client_transitions.get(key).cloned())
        {
            effects.push(at_client(base, transition, plan));
            return made;
        }
        while let Some(outcomes) = branches.take()
            && let Some((effect, after, rest)) =
                self.carry_out(base, (step, &outcomes), message, plan, &mut branches)
        {
            if let Some(key) = key {
                self.cache_client_transition(key, base, &effect, rest);
            }
            effects.push(effect);
            made.push(after);
        }
        made
    }

    /// The effect of a node's handler.
    fn at_node(
        &self,
        base: &BaseState,
        local: Arc<LocalTransition>,
        checked: GhostState,
        plan: &Plan,
    ) -> Effect {
        let mut after = base.sums.clone();
        after.add(&local.change);
        if !base.split.remembers(&checked) {
            let table = &mut *locked(&self.table);
            after.add(&self.renamings.checked_change(&base.split, &checked, &mut table.renamed));
        }
        Effect {
            after,
            base: Weak::new(),
            // An obsolete message stays obsolete, so the sender's earlier state may judge one to itself.
            kept: without_lost(&local.sent, &base.split, plan),
            recipe: Recipe::AtNode(local, checked),
        }
    }

    /// Remembers the effect of a client's move for all base states with the same rest.
    fn cache_client_transition(
        &self,
        key: u64,
        base: &BaseState,
        effect: &Effect,
        rest: Arc<Remainder>,
    ) {
        if let (sums, Recipe::Whole(outcome)) = (&effect.after, &effect.recipe) {
            let mut change = Sums::ZERO;
            change.add(sums);
            change.subtract(&base.sums);
            let transition = ClientTransition {
                _before: Arc::clone(base.split.rest()),
                rest,
                change: SymmetryHashes::from(&change.0[..sums.len()]),
                outcome: Arc::clone(outcome),
            };
            locked(&self.table).client_transitions.get_or_make(key, || Arc::new(transition));
        }
    }

    /// Rebuilds the target of a cached effect.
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
            Recipe::AtNode(local, checked) => Some(self.after_local(before, sums, local, checked)),
            Recipe::AtClient(transition) => {
                let after = || BaseState::new(before.split.with_rest(&transition.rest), sums);
                Some(locked(&self.table).base(sums, after))
            }
            Recipe::Whole(outcome) => {
                let step = (step, &*outcome.branch.outcomes);
                Some(self.carry_out(before, step, message, plan, &mut Branches::new())?.1)
            }
        }
    }

    /// Applies a move to the whole world. Returns its effect, the successor and the successor's remainder.
    fn carry_out(
        &self,
        base: &BaseState,
        (step, outcomes): (&Move, &[(NodeId, u16)]),
        message: Option<&Envelope>,
        plan: &Plan,
        branches: &mut Branches,
    ) -> Option<(Effect, Arc<BaseState>, Arc<Remainder>)> {
        let mut world = base.split.whole();
        if let Some(message) = message {
            world.put_back(message)?;
        }
        world.set_outcomes(outcomes);
        let before_ms = world.now_ms();
        step.carry_out(&mut world, plan, &mut |_| ())?;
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
        let decided = (world.last().applied, world.last().missed);
        let sent = self.take_messages(&mut world);
        let (sums, split) = self.split(world, decided, Some(base));
        // Interning may return an equivalent world, but the client cache needs this exact remainder.
        let rest = Arc::clone(split.rest());
        let after = locked(&self.table).base(&sums, || BaseState::new(split, &sums));
        let judged = |touched| (touched, self.lost_at(after.split.endpoint_hash(touched)));
        let effect = Effect {
            after: after.sums.clone(),
            base: Arc::downgrade(&after),
            kept: without_lost(&sent, &after.split, plan),
            recipe: Recipe::Whole(Arc::new(Outcome {
                branch,
                sent,
                touched: touched.filter(|_| plan.loses_any()).map(judged),
            })),
        };
        Some((effect, after, rest))
    }

    /// The enabled moves besides messages and calls.
    fn enabled(&self, base: &BaseState, plan: &Plan) -> Arc<EnabledMoves> {
        let has_lies = base.split.config().has_lies();
        let claims = if has_lies { claims(&base.split.whole()) } else { Ok(Vec::new()) };
        let key =
            EnabledMoves::key(&base.split, plan) ^ if has_lies { hash_of(&claims) } else { 0 };
        if let Some(enabled) = locked(&self.table).enabled.get(key) {
            return Arc::clone(enabled);
        }
        let enabled = Arc::new(EnabledMoves::of(&base.split.whole(), plan, claims));
        Arc::clone(locked(&self.table).enabled.get_or_make(key, || enabled))
    }
}

/// True if a move changes no node: a message that arrives at a client, and what a client does by itself.
fn is_of_client(step: &Move, message: Option<&Envelope>, plan: &Plan) -> bool {
    match step {
        Move::Deliver(_) => message.is_some_and(|message| message.to.node().is_none()),
        // If requests arrive at once, or leaders alone are asked, nodes take part in the move.
        Move::Call { .. } => !plan.reductions.prompt && !plan.asks_leaders,
        Move::Act(kind) => matches!(kind, ActionKind::Retry(_) | ActionKind::GiveUp(_)),
        Move::Drop(_) | Move::Duplicate(_) | Move::Wait => false,
    }
}

/// The effect of the same client's move in another base state that shares the rest.
fn at_client(base: &BaseState, transition: Arc<ClientTransition>, plan: &Plan) -> Effect {
    let mut after = base.sums.clone();
    after.add(&transition.change);
    Effect {
        after,
        base: Weak::new(),
        kept: without_lost(&transition.outcome.sent, &base.split, plan),
        recipe: Recipe::AtClient(transition),
    }
}

/// The messages that are not obsolete; `None` if that is all of them.
fn without_lost(
    sent: &[Arc<InFlight>],
    split: &SplitWorld,
    plan: &Plan,
) -> Option<Box<[Arc<InFlight>]>> {
    let is_kept = |message: &&Arc<InFlight>| !plan.loses(split, &message.envelope);
    let is_whole = !plan.loses_any() || sent.iter().all(|message| is_kept(&message));
    (!is_whole).then(|| sent.iter().filter(is_kept).cloned().collect())
}

impl Table {
    /// Interns a base state by its sums.
    fn base(&mut self, sums: &[u64], make: impl FnOnce() -> BaseState) -> Arc<BaseState> {
        let hash = sums[0];
        let known = self.bases.get_mut(hash);
        if let Some(base) = known.as_ref().and_then(|base| base.upgrade()) {
            return base;
        }
        let base = Arc::new(make());
        match known {
            Some(gone) => *gone = Arc::downgrade(&base),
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

    /// The successor by a local transition, not interned.
    pub fn after(&self, sums: &[u64], local: &LocalTransition, checked: &GhostState) -> Self {
        let same = self
            .inherited
            .as_ref()
            .or(self.enabled.get())
            .filter(|it| it.are_of_outline && local.handled.keeps_outline);
        BaseState {
            inherited: same.cloned(),
            ..BaseState::new(self.split.adopted(&local.handled, checked), sums)
        }
    }

    /// The enabled moves besides messages and calls.
    pub fn enabled(&self, bases: &BaseStates, plan: &Plan) -> &EnabledMoves {
        self.inherited
            .as_ref()
            .unwrap_or_else(|| self.enabled.get_or_init(|| bases.enabled(self, plan)))
    }

    /// The finding in this base state, computed once.
    pub fn finding(&self, look: impl FnOnce(&SplitWorld) -> Option<Finding>) -> Option<Finding> {
        let found = self.finding.get_or_init(|| look(&self.split).map(Box::new));
        found.as_deref().cloned()
    }
}
