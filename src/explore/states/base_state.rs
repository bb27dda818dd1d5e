//! Worlds without their messages, and what each move makes of them, remembered.
//!
//! What an action does depends on the world without the other messages in flight, and many states
//! differ in these alone. So a state is kept as a *base state* (a world whose network is empty), shared with
//! all states of the same base state, beside a list of messages.
//!
//! Most moves are messages, timers and actions at nodes. What a node makes of one does not depend on the
//! other nodes, so that is remembered by node and message for all base states, ten to twenty times fewer
//! than pairs of base state and message ([`Reaction`]); and so is what checkers make of it, as long as they
//! look at no other node. Both change a base state's sums by so much, whichever base state it is: so most
//! successors are found to be known from a few additions, and where one is new its base state is put
//! together of what is there already ([`SplitWorld`]).
//!
//! Other moves, and those of which checkers found something false, are carried out by [`World::apply`], and
//! each base state remembers what they made of it.
//!
//! A base state lives as long as a state of the frontier needs it; one that is gone and needed again is
//! made again.

use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak};

use super::branch::Branches;
use super::effect::{Effect, Errand, LostMessages, Made, Memory, Outcome, Reaction};
use super::enabled::EnabledMoves;
use super::evidence::Evidence;
use super::lies::claims;
use super::moves::Move;
use super::reactions::Reactions;
use super::symmetry::SymmetryHashes;
use super::symmetry::{Flying, Renamings, Sums};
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
    /// Its sum under each renaming.
    pub sums: SymmetryHashes,
    /// The enabled moves: those of the base state before it, or else looked up when first needed.
    inherited: Option<Arc<EnabledMoves>>,
    enabled: OnceLock<Arc<EnabledMoves>>,
    /// The violation that the base state shows by itself, where messages have nothing to do with it.
    finding: OnceLock<Option<Box<Finding>>>,
    pub memory: Mutex<Memory>,
}

/// All base states that are in use, by their sums.
pub(super) struct BaseStates {
    pub renamings: Renamings,
    table: Mutex<Table>,
    /// Locked once for the expansion of a state.
    pub reactions: Mutex<Reactions>,
    /// The step since when what clients saw is part of a base state, where it is.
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
    messages: FingerprintTable<Arc<Flying>>,
    lists: FingerprintTable<Arc<[Arc<Flying>]>>,
    /// Irrelevant messages of receivers, by the hashes of the receivers.
    lost: FingerprintTable<Arc<LostMessages>>,
    /// The results of clients' moves, by the address of the rest of the world and the move.
    errands: FingerprintTable<Arc<Errand>>,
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
    /// None yet, of worlds that are alike so; what clients saw since a step is part of them, or not.
    pub fn new(renamings: Renamings, history_since: Option<u64>) -> Self {
        BaseStates {
            renamings,
            table: Mutex::default(),
            reactions: Mutex::default(),
            history_since,
            evidence: Mutex::default(),
        }
    }

    /// The base state of a world, and the messages in flight that are not lost.
    pub fn of(&self, mut world: World, plan: &Plan) -> (Arc<BaseState>, Box<[Arc<Flying>]>) {
        let messages = self.take_messages(&mut world);
        let (sums, apart) = self.apart(world, Default::default(), None);
        let base = locked(&self.table).base(&sums, || BaseState::new(apart, &sums));
        let kept = without_lost(&messages, &base.split, plan);
        (base, kept.unwrap_or_else(|| messages.iter().cloned().collect()))
    }

    /// A world whose messages have been taken out and its sums, after an action in which these rules decided
    /// something, or would have; what is like in another base state is shared with it.
    fn apart(
        &self,
        world: World,
        decided: (RuleSet, RuleSet),
        other: Option<&BaseState>,
    ) -> (Vec<u64>, SplitWorld) {
        let table = &mut *locked(&self.table);
        let sums = self.renamings.core_sums(&world, self.history_since, &mut table.renamed);
        (sums, SplitWorld::of(world, decided, other.map(|other| &other.split)))
    }

    /// The messages in flight in a world, taken out and known by their hashes.
    fn take_messages(&self, world: &mut World) -> Arc<[Arc<Flying>]> {
        self.known(world.take_messages())
    }

    /// Messages with their parts.
    pub fn known(&self, messages: Vec<Arc<Envelope>>) -> Arc<[Arc<Flying>]> {
        let table = &mut *locked(&self.table);
        let known = messages.into_iter().map(|envelope| {
            let make = || Arc::new(self.renamings.flying(Arc::clone(&envelope)));
            Arc::clone(table.messages.get_or_make(envelope.hash, make))
        });
        let known: Vec<_> = known.collect();
        // Many handlers send the same.
        let key = known.iter().fold(0, |key, flying| scramble(key ^ flying.hash));
        Arc::clone(table.lists.get_or_make(key, || known.into()))
    }

    /// The change of a base state's sums by a handler's result.
    pub fn node_change(&self, base: &BaseState, handled: &HandlerResult) -> SymmetryHashes {
        self.renamings.node_change(&base.split, handled, &mut locked(&self.table).renamed)
    }

    /// The base state of these sums after a node's handler.
    pub fn after_reaction(
        &self,
        before: &BaseState,
        sums: &[u64],
        reaction: &Reaction,
        checked: &GhostState,
    ) -> Arc<BaseState> {
        locked(&self.table).base(sums, || before.after(sums, reaction, checked))
    }

    /// The irrelevant messages of a receiver, by its hash.
    pub fn lost_at(&self, hash: u64) -> Arc<LostMessages> {
        Arc::clone(locked(&self.table).lost.get_or_make(hash, Arc::default))
    }

    /// Appends the effect of each branch of a move on a base state; none if it is impossible. `message` is
    /// the message that the move is about. Returns the base states that were made, which would be dropped.
    pub fn effects(
        &self,
        base: &BaseState,
        step: &Move,
        message: Option<&Envelope>,
        plan: &Plan,
        known: &mut Reactions,
        effects: &mut Vec<Effect>,
    ) -> Vec<Arc<BaseState>> {
        let (mut made, mut branches) = (Vec::new(), Branches::new());
        if let Some(reactions) = known.of(self, base, (step, message), plan) {
            for reaction in &*reactions {
                if let Some(checked) = known.observed(base, reaction) {
                    effects.push(self.at_node(base, Arc::clone(reaction), checked, plan));
                } else if let Some((effect, after, _)) = self.carry_out(
                    base,
                    (step, &reaction.branch.outcomes),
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
        if let Some(errand) = key.and_then(|key| locked(&self.table).errands.get(key).cloned()) {
            effects.push(at_client(base, errand, plan));
            return made;
        }
        while let Some(outcomes) = branches.take()
            && let Some((effect, after, rest)) =
                self.carry_out(base, (step, &outcomes), message, plan, &mut branches)
        {
            if let Some(key) = key {
                self.remember_errand(key, base, &effect, rest);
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
        reaction: Arc<Reaction>,
        checked: GhostState,
        plan: &Plan,
    ) -> Effect {
        let mut after = base.sums.clone();
        after.add(&reaction.change);
        if !base.split.remembers(&checked) {
            let table = &mut *locked(&self.table);
            after.add(&self.renamings.checked_change(&base.split, &checked, &mut table.renamed));
        }
        Effect {
            after,
            base: Weak::new(),
            // What is lost at a node stays lost, so its earlier state may judge a message to itself.
            kept: without_lost(&reaction.sent, &base.split, plan),
            made: Made::AtNode(reaction, checked),
        }
    }

    /// Remembers the effect of a client's move for all base states with the same rest.
    fn remember_errand(&self, key: u64, base: &BaseState, effect: &Effect, rest: Arc<Remainder>) {
        if let (sums, Made::Whole(outcome)) = (&effect.after, &effect.made) {
            let mut change = Sums::ZERO;
            change.add(sums);
            change.take(&base.sums);
            let errand = Errand {
                _before: Arc::clone(base.split.rest()),
                rest,
                change: SymmetryHashes::from(&change.0[..sums.len()]),
                outcome: Arc::clone(outcome),
            };
            locked(&self.table).errands.get_or_make(key, || Arc::new(errand));
        }
    }

    /// The base state after a move that made this of one.
    pub fn core_after(
        &self,
        before: &BaseState,
        effect: &Effect,
        step: &Move,
        message: Option<&Envelope>,
        plan: &Plan,
    ) -> Option<Arc<BaseState>> {
        let sums = &effect.after;
        let made = || match &effect.made {
            Made::AtNode(reaction, checked) => {
                Some(self.after_reaction(before, sums, reaction, checked))
            }
            Made::AtClient(errand) => {
                let after = || BaseState::new(before.split.with_rest(&errand.rest), sums);
                Some(locked(&self.table).base(sums, after))
            }
            Made::Whole(outcome) => {
                let step = (step, &*outcome.branch.outcomes);
                Some(self.carry_out(before, step, message, plan, &mut Branches::new())?.1)
            }
        };
        effect.base.upgrade().or_else(made)
    }

    /// The effect of a move on a base state when it is carried out, the base state after it, and the rest
    /// of the world after it.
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
        let (sums, apart) = self.apart(world, decided, Some(base));
        // Of two worlds of the same sums the first stays, but each client goes on from what it saw.
        let rest = Arc::clone(apart.rest());
        let after = locked(&self.table).base(&sums, || BaseState::new(apart, &sums));
        let judged = |touched| (touched, self.lost_at(after.split.endpoint_hash(touched)));
        let effect = Effect {
            after: after.sums.clone(),
            base: Arc::downgrade(&after),
            kept: without_lost(&sent, &after.split, plan),
            made: Made::Whole(Arc::new(Outcome {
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
fn at_client(base: &BaseState, errand: Arc<Errand>, plan: &Plan) -> Effect {
    let mut after = base.sums.clone();
    after.add(&errand.change);
    Effect {
        after,
        base: Weak::new(),
        kept: without_lost(&errand.outcome.sent, &base.split, plan),
        made: Made::AtClient(errand),
    }
}

/// The messages that are not lost already, if some of them are.
fn without_lost(
    sent: &[Arc<Flying>],
    apart: &SplitWorld,
    plan: &Plan,
) -> Option<Box<[Arc<Flying>]>> {
    let is_kept = |flying: &&Arc<Flying>| !plan.loses(apart, &flying.envelope);
    let is_whole = !plan.loses_any() || sent.iter().all(|flying| is_kept(&flying));
    (!is_whole).then(|| sent.iter().filter(is_kept).cloned().collect())
}

impl Table {
    /// The base state of these sums, that of this world where there is none.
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
            memory: Mutex::default(),
        }
    }

    /// The base state of these sums after a node's handler, shared with no other state.
    pub fn after(&self, sums: &[u64], reaction: &Reaction, checked: &GhostState) -> Self {
        let same = self
            .inherited
            .as_ref()
            .or(self.enabled.get())
            .filter(|it| it.are_of_outline && reaction.handled.keeps_outline);
        BaseState {
            inherited: same.cloned(),
            ..BaseState::new(self.split.adopted(&reaction.handled, checked), sums)
        }
    }

    /// The enabled moves besides messages and calls.
    pub fn enabled(&self, bases: &BaseStates, plan: &Plan) -> &EnabledMoves {
        self.inherited
            .as_ref()
            .unwrap_or_else(|| self.enabled.get_or_init(|| bases.enabled(self, plan)))
    }

    /// The violation found in it, looked for once.
    pub fn finding(&self, look: impl FnOnce(&SplitWorld) -> Option<Finding>) -> Option<Finding> {
        let found = self.finding.get_or_init(|| look(&self.split).map(Box::new));
        found.as_deref().cloned()
    }
}
