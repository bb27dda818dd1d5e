//! The caches of local transitions. A handler runs once for a state of its node and an event, and the
//! invariants are checked once for what they can see of the result.

use std::cell::{Cell, OnceCell};
use std::sync::Arc;

use language::Fairness;

use super::action_cache::ActionCache;
use super::base_state::{BaseState, BaseStates, locked};
use super::branch::{Branch, Branches};
use super::effect::LocalTransition;
use super::moves::Move;
use super::sharing::Sharing;
use super::symmetry::InFlight;
use crate::explore::request::Plan;
use crate::model::ids::NodeId;
use crate::protocol::choice::Record;
use crate::world::{Envelope, GhostState, HandlerResult, KnownNodes, Stimulus};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::scramble;

/// The most events whose transitions are cached. The nodes of designs are small, and slow to run.
const EVENTS_MAX: usize = 1 << 17;
const DESIGN_EVENTS_MAX: usize = if cfg!(target_arch = "wasm32") { EVENTS_MAX } else { 1 << 19 };
/// The most while the cache is seldom hit, as with a single node.
const EVENTS_MIN: usize = 1 << 10;

/// A move, and the message that it is about.
type Event<'a> = (&'a Move, Option<&'a Envelope>);

/// All calls refer to the base state that was entered last.
#[derive(Default)]
pub(super) struct LocalCache {
    /// The enabled branches of events, by [`Call::key`].
    locals: FingerprintTable<Arc<[Arc<LocalTransition>]>>,
    hits: Cell<u64>,
    /// The ghost state after a transition, for protocols that hash all of their ghost state; `None` if the
    /// invariants read more than the key covers, or are violated.
    views: FingerprintTable<Option<GhostState>>,
    /// Ghost states by their hash, for the same protocols.
    checked: FingerprintTable<GhostState>,
    /// The base state's parts of those keys, made when first needed.
    handling_keys: Vec<Option<u64>>,
    observing_key: OnceCell<Option<u64>>,
    pub sharing: Sharing,
    nodes: KnownNodes,
    actions: ActionCache,
    /// The key and the branches that were computed last. They are valid for this base state only.
    last: Option<(u64, Arc<[Arc<LocalTransition>]>)>,
}

impl LocalCache {
    pub fn enter(&mut self, nodes: u16) {
        self.handling_keys.clear();
        self.handling_keys.resize(nodes.into(), None);
        self.observing_key = OnceCell::new();
        self.last = None;
    }

    /// The stimulus of a move with its key, if it changes one node alone.
    #[inline(always)]
    pub fn key<'a>(
        &mut self,
        base: &BaseState,
        (step, message): Event<'a>,
    ) -> Option<(u64, Stimulus<'a>)> {
        let stimulus = match step {
            Move::Act(kind) => Stimulus::of(kind, &base.split)?,
            _ => Stimulus::Message(message?),
        };
        let (node, event) = stimulus.identity()?;
        let own =
            self.handling_keys[node.index()].get_or_insert_with(|| base.split.handling_key(node));
        Some((scramble(*own ^ event), stimulus))
    }

    #[inline]
    fn view_key(&self, base: &BaseState, local: &LocalTransition) -> Option<u64> {
        let own = (*self.observing_key.get_or_init(|| base.split.observing_key()))?;
        Some(own.wrapping_add(local.handled.observing_key))
    }

    /// The cached result of [`LocalCache::of`].
    #[inline]
    pub fn known(&self, key: u64) -> Option<&Arc<[Arc<LocalTransition>]>> {
        match &self.last {
            Some((last, all)) if *last == key => Some(all),
            _ => self.locals.get(key).inspect(|_| self.hits.set(self.hits.get() + 1)),
        }
    }

    /// The cached result of [`LocalCache::observed`], if no invariant is violated.
    #[inline]
    pub fn known_view<'a>(
        &'a self,
        base: &'a BaseState,
        local: &LocalTransition,
    ) -> Option<&'a GhostState> {
        if local.handled.is_unseen {
            return Some(base.split.checked());
        }
        self.views.get(self.view_key(base, local)?)?.as_ref()
    }

    /// The ghost state after a handler; `None` if an invariant is violated.
    pub fn observed(&mut self, base: &BaseState, local: &LocalTransition) -> Option<GhostState> {
        if local.handled.is_unseen {
            return Some(base.split.checked().clone());
        }
        let Some(key) = self.view_key(base, local) else {
            return base.split.observed(&local.handled).0;
        };
        let known = self.views.get(key).cloned();
        if let Some(Some(checked)) = known {
            return Some(checked);
        }
        let (checked, read_other_node) = base.split.observed(&local.handled);

        // Many transitions yield the same ghost state, so it is interned.
        let checked = checked
            .map(|checked| self.checked.get_or_make(checked.hash(), || checked.clone()).clone());
        if known.is_none() {
            let view = checked.clone().filter(|_| !read_other_node);
            self.views.get_or_make(key, || view);
        }
        checked
    }

    /// The enabled branches of a move, from the caches where possible; `None` if the move is no stimulus.
    pub fn of(
        &mut self,
        bases: &BaseStates,
        base: &BaseState,
        event: Event<'_>,
        plan: &Plan,
    ) -> Option<Arc<[Arc<LocalTransition>]>> {
        let ((key, stimulus), (step, _)) = (self.key(base, event)?, event);
        if let Some(known) = self.known(key) {
            return Some(Arc::clone(known));
        }
        let config = base.split.config();
        let is_shared =
            matches!(stimulus, Stimulus::Command(_, action, _) if config.is_shared_action(action));
        let call = Call { bases, base, plan, step, stimulus, key, is_shared };
        let cached = match stimulus {
            Stimulus::Command(_, action, _) if step.is_action() => {
                self.actions.branches(&call, action.into(), &mut self.nodes)
            }
            _ => None,
        };
        let all = cached.or_else(|| call.run_all(&mut self.nodes))?;
        let all = if all.is_empty() { Arc::default() } else { Arc::from(all) };
        let len = self.locals.len();
        let len_max = if config.is_design() { DESIGN_EVENTS_MAX } else { EVENTS_MAX };
        if len >= len_max || (len >= EVENTS_MIN && self.hits.get() < len as u64 / 8) {
            self.locals.clear();
            self.hits.set(0);
        }
        if !is_shared {
            self.locals.insert(key, Arc::clone(&all));
        }
        Some(Arc::clone(&self.last.insert((key, all)).1))
    }
}

/// A call of a handler in a base state.
pub(super) struct Call<'a> {
    bases: &'a BaseStates,
    pub base: &'a BaseState,
    plan: &'a Plan,
    step: &'a Move,
    pub stimulus: Stimulus<'a>,
    /// A hash of the stimulus and of all that its node can see.
    pub key: u64,
    /// True for an action on `everyone`. The key does not cover the other nodes that it reads.
    pub is_shared: bool,
}

impl Call<'_> {
    /// Runs every branch, and returns the enabled ones.
    fn run_all(&self, nodes: &mut KnownNodes) -> Option<Vec<Arc<LocalTransition>>> {
        let (mut all, mut branches) = (Vec::new(), Branches::new());
        while let Some(outcomes) = branches.take() {
            let (local, _) = self.run(&outcomes, false, &mut branches, nodes)?;
            all.extend(self.if_enabled(local).map(Arc::new));
        }
        Some(all)
    }

    /// Runs the first branch that begins with these outcomes.
    pub fn run(
        &self,
        outcomes: &[(NodeId, u16)],
        wants_footprint: bool,
        branches: &mut Branches,
        nodes: &mut KnownNodes,
    ) -> Option<(LocalTransition, Option<Arc<Record>>)> {
        let world = &self.base.split;
        let (mut handled, sent) =
            world.handled(self.key, self.stimulus, outcomes, wants_footprint, nodes)?;
        let (record, fixed) = (handled.record.take(), world.outcomes_set(handled.node));
        let branch = branches.ran(record.as_deref(), fixed, &mut locked(&self.bases.evidence));
        let local = self.local(handled, branch, self.bases.intern(sent));
        if let Some(line) = record.as_deref().and_then(|record| self.unfair_choice(record)) {
            locked(&self.bases.evidence).add_choice((line, local.has_effect()));
        }
        Some((local, record))
    }

    /// The line of the last `choose` of a fair action, unless a choice is fair itself.
    fn unfair_choice(&self, record: &Record) -> Option<u32> {
        let Move::Act(action) = self.step else { return None };
        let last = record.choices.iter().rfind(|choice| !choice.is_random)?;
        let is_fair = self.base.split.config().fairness(action) != Fairness::None;
        (self.step.is_action() && is_fair && record.fair_choices.is_empty()).then_some(last.line)
    }

    pub fn local(
        &self,
        handled: HandlerResult,
        branch: Branch,
        sent: Arc<[Arc<InFlight>]>,
    ) -> LocalTransition {
        let Call { bases, base, plan, .. } = self;
        let lost = plan.loses_any().then(|| bases.lost_at(base.split.hash_after(&handled)));
        let change = bases.node_change(base, &handled);
        let is_idle = sent.is_empty() && change[0] == 0 && !handled.writes_ghost;
        LocalTransition { handled, branch, is_idle, sent, change, lost }
    }

    /// Adds a branch to the evidence. A branch of an action is disabled if it has no effect.
    pub fn if_enabled(&self, local: LocalTransition) -> Option<LocalTransition> {
        let (evidence, coverage) = (&mut *locked(&self.bases.evidence), local.handled.coverage);
        if !local.has_effect() && self.step.is_action() {
            evidence.coverage.miss(coverage.missed());
            return None;
        }
        evidence.coverage.add(coverage);
        evidence.offers |= self.step.offers(self.plan);
        Some(local)
    }
}

impl LocalTransition {
    fn has_effect(&self) -> bool {
        !self.is_idle || !self.branch.timers.is_empty()
    }
}
