//! The state space of a scenario: every interleaving of events within a budget.
//!
//! Each transition does what [`World::apply`] does, so a counterexample is an ordinary run. In any state, any
//! message in flight may arrive and any running timer may fire. The [budget](crate::model::budget) bounds the
//! other events.
//!
//! **Time stands still** unless the budget has waits, since a clock would only tell equivalent states apart.
//! Built-in protocols with leases need waits, which have one fixed length. Clock readings are part of a
//! state; the remaining durations of timers are not. Source code that calls `now()` has [symbolic
//! time](super::time).
//!
//! **A lost message** is usually one that is never delivered, which needs no transition and no budget.
//! Liveness and ordered links can tell delay from loss. There a drop is a transition, which costs budget
//! unless the receiver is down or cut off.

use std::sync::atomic::{AtomicBool, AtomicU16, AtomicU32, AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};

use language::Handler;
use stdx::Phrase;

use super::abstraction::Abstraction;
use super::base_state::{BaseState, BaseStates, locked};
use super::copies::CopyBound;
use super::evidence::{CycleEvidence, Evidence};
use super::expand::{Caches, Expansion, Scope, Transition};
use super::extension::Extension;
use super::follow_up::{Extent, Variant};
use super::local_cache::LocalCache;
use super::moves::Move;
use super::offers::OfferKinds;
use super::orbits::Orbits;
use super::starts::STARTS_MAX;
use super::symmetry::{InFlight, Renamings, Sums};
use super::time::Time;
use super::verdicts::Verdicts;
use crate::explore::request::{Defaults, Goal, Judged, Plan, liveness};
use crate::explore::search::{Finding, Pruned, Space, Visit};
use crate::history::promise::is_telling;
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::cutoff::{Cutoff, Cutoffs};
use crate::model::ids::{Endpoint, NodeId};
use crate::protocol::Descriptor;
use crate::protocol::node_module::DigestCheck;
use crate::world::{SplitWorld, Violation, World};
use stdx::sorted_map::SortedMap;
use stdx::stable_hash::scramble;

/// A state of the search: a world, its messages in flight, and how many faults and other events are left.
#[derive(Clone)]
pub struct SearchState {
    pub(super) base: Arc<BaseState>,
    /// The messages in flight, oldest first.
    pub(super) messages: Box<[Arc<InFlight>]>,
    pub(super) left: Budget,
    /// A bit for each of the operations and actions allowed once per run, set if this run has used it.
    pub(super) called: u32,
    pub(super) extension: Option<Arc<Extension>>,
    /// True in the fault-free suffix of a run, on which liveness is checked under fairness.
    pub(super) is_fair: bool,
}

impl SearchState {
    /// The sum of the hashes of the messages in flight, under each symmetry permutation.
    pub(super) fn network(&self) -> Sums {
        let mut sums = Sums::ZERO;
        self.messages.iter().for_each(|message| sums.add(&message.parts));
        sums
    }

    /// The fingerprint of this state or a successor. `sum` is the hash of its world, messages and budget.
    pub(super) fn fingerprint(&self, sum: u64, extension: &Option<Arc<Extension>>) -> u64 {
        scramble(
            sum ^ extension.as_ref().map_or(0, |extension| extension.hash)
                ^ u64::from(self.is_fair),
        )
    }

    pub(super) fn before(&self) -> Option<&SplitWorld> {
        Some(&self.extension.as_ref()?.before.as_ref()?.split)
    }

    pub(in crate::explore) fn is_unstarted(&self) -> bool {
        self.extension.as_ref().is_some_and(|extension| extension.is_unstarted)
    }

    /// This state with faults ended: from here on only deliveries, timers, retries and actions happen.
    pub(in crate::explore) fn without_faults(self) -> Self {
        let extension = self.extension.map(Extension::without_faults);
        SearchState { left: Budget::default(), called: 0, is_fair: true, extension, ..self }
    }

    pub(in crate::explore) fn is_fair(&self) -> bool {
        self.is_fair
    }

    /// The state after a stuttering step, in which a property's input `before` equals the current nodes.
    pub(in crate::explore) fn stuttered(&self) -> Self {
        SearchState { extension: None, ..self.clone() }
    }

    pub(in crate::explore) fn message_count(&self) -> usize {
        self.messages.len()
    }

    /// How many more faults, timeouts and other bounded events the run may have.
    pub fn left(&self) -> Budget {
        self.left
    }

    /// A bit for each of the operations and actions allowed once per run, set if this run has used it.
    pub fn called(&self) -> u32 {
        self.called
    }

    /// The state as a world. Message ids differ from those of a replay.
    pub fn world(&self) -> World {
        let mut world = self.base.split.to_world();
        for message in &self.messages {
            let _ = world.put_back(&message.envelope);
        }
        world.leave_search(self.before());
        world
    }
}

/// The states reachable from a simulated cluster, within the limits on faults and other events in a `Plan`.
pub struct Worlds {
    origin: World,
    plan: Plan,
    keeps_order: bool,
    pub(in crate::explore) variant: Variant,
    pub(in crate::explore) defaults: Defaults,
    /// A bit for each kind of normally bounded event, such as a timeout, that this search does not limit.
    pub(super) free: u16,
    pub(super) offer_kinds: OfferKinds,
    pub(super) starts_max: u32,
    pub(super) constraint: Option<Handler>,
    /// A bit for each bound that has cut off a run; see [`Cutoffs`].
    cutoffs: AtomicU32,
    pub(super) has_dead_end: AtomicBool,
    pub(in crate::explore) dead_end_steps: OnceLock<Vec<Move>>,
    /// The state space of the later search, such as that for liveness, that found the counterexample, if any.
    pub(super) later_finding: OnceLock<Box<Worlds>>,
    pub(super) bases: BaseStates,
    /// The node symmetry reduction, if the model declares symmetry, or the reason why it cannot be used.
    pub(super) orbits: Option<Result<Orbits, Phrase>>,
    judged: Judged,
    /// True if checking a state needs a complete [`World`], including its messages.
    needs_worlds: bool,
    /// True if expansion reads cached handler results directly, instead of caching each world's successors.
    pub(super) is_direct: bool,
    pub(super) verdicts: Verdicts,
    pub(super) time: Time,
    /// The number of transitions of each handler, before and in the fault-free suffix of runs.
    pub(super) handlers: Vec<[AtomicU64; 2]>,
    is_counting: AtomicBool,
    /// A bit for each kind of bounded event, such as a crash, that some transition has spent budget on.
    events: AtomicU16,
    has_transition: AtomicBool,
    pub(in crate::explore) copies: CopyBound,
    pub(super) abstraction: Option<Abstraction>,
    /// A second cache of handler results, for expansions that run while another holds the first one's lock.
    nested_locals: Mutex<LocalCache>,
    cycles: Mutex<CycleEvidence>,
    /// The names of the values that seem to grow without bound during the search; probed on demand.
    pub(in crate::explore) growing: OnceLock<Option<String>>,
    /// The coverage of the safety search alone, without the cycle search's runs beyond the budget.
    within_budget: OnceLock<Evidence>,
    /// The latest test of a WebAssembly protocol's own state hash, with the number of steps that it covered.
    digests: Mutex<(usize, DigestCheck)>,
}

impl Worlds {
    /// The states reachable from `origin`, within the limits on faults and other events that `plan` sets.
    pub fn new(origin: World, plan: Plan) -> Self {
        Worlds::of_variant(origin, plan, Variant::default(), Defaults::default())
    }

    pub(super) fn of_variant(
        origin: World,
        plan: Plan,
        variant: Variant,
        defaults: Defaults,
    ) -> Self {
        let free = defaults.widened().filter(|kind| match variant.extent {
            // With `Extent::WholeGraph`, leave waits unlimited, which gives fewer states than counting them.
            Extent::WholeGraph => *kind == BudgetedEvent::Wait,
            extent => extent == Extent::Widened,
        });
        let plan = plan.sound(&origin);
        // The client history is part of a state if a consistency model or a goal reads it.
        let reads_history =
            plan.properties.has_models() || plan.goal.iter().any(Goal::tells_of_history);
        let history_since = reads_history.then(|| origin.step());
        let bases = BaseStates::new(Renamings::new(&origin, &plan), history_since);
        let judged = Judged::default();
        let keeps_order = origin.keeps_order();
        let Descriptor { messages, timers, operations, commands, .. } = origin.descriptor();
        let handlers = 1 + messages.len() + timers.len() + operations.len() + commands.len();
        Worlds {
            needs_worlds: match plan.goal.is_empty() {
                true => plan.properties.scheduled(origin.config()).look_ahead(),
                false => plan.needs_messages(),
            },
            is_direct: origin.config().code().is_some() && !plan.loses_any(),
            orbits: Orbits::new(&origin, &plan, history_since),
            verdicts: Verdicts::new(origin.config()),
            handlers: (0..handlers).map(|_| Default::default()).collect(),
            is_counting: AtomicBool::new(true),
            events: AtomicU16::new(0),
            has_transition: AtomicBool::new(false),
            cycles: Mutex::default(),
            growing: OnceLock::new(),
            copies: CopyBound::new(origin.config(), variant),
            free: free.fold(0, |bits, kind| bits | 1 << kind as u8),
            offer_kinds: OfferKinds::of(&plan),
            starts_max: STARTS_MAX,
            constraint: origin.config().constraint().cloned(),
            cutoffs: AtomicU32::new(0),
            has_dead_end: AtomicBool::new(false),
            dead_end_steps: OnceLock::new(),
            later_finding: OnceLock::new(),
            variant,
            defaults,
            abstraction: None,
            nested_locals: Mutex::default(),
            time: Time::default(),
            within_budget: OnceLock::new(),
            digests: Mutex::default(),
            keeps_order,
            origin,
            plan,
            bases,
            judged,
        }
    }

    /// The world that a search begins in.
    pub fn origin(&self) -> &World {
        &self.origin
    }

    /// The search's settings: limits on events, allowed operations, reductions, and what to check.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    pub(in crate::explore) fn is_design(&self) -> bool {
        self.origin.config().is_design()
    }

    /// The liveness properties (`eventually_` functions) to check; empty if the search does not ask for them.
    pub(in crate::explore) fn goals(&self) -> &[Handler] {
        let Plan { goal, properties, .. } = &self.plan;
        let is_asked = goal.is_empty() && (properties.liveness || properties.converged);
        self.origin.config().code().filter(|_| is_asked).map_or(&[], |code| &code.program().goals)
    }

    /// True if the fault-free suffix can begin in a state: every fault that can be repaired has been.
    pub(in crate::explore) fn is_repaired(&self, state: &SearchState) -> bool {
        !state.is_unstarted()
            && !self.must_wait(state)
            && state.base.enabled(&self.bases, &self.plan).is_repaired
    }

    /// As [`Space::successors`], with the details of each transition.
    pub(in crate::explore) fn transitions(
        &self,
        state: &SearchState,
        visit: Visit<'_, Self>,
    ) -> Vec<Transition> {
        match self.has_relative_time() && !state.is_unstarted() {
            true => self.relative_transitions(state, visit),
            false => self.absolute_transitions(state, visit),
        }
    }

    pub(super) fn absolute_transitions(
        &self,
        state: &SearchState,
        visit: Visit<'_, Self>,
    ) -> Vec<Transition> {
        if let Some(abstraction) = &self.abstraction {
            return abstraction.expand(self, state, visit);
        }
        let mut transitions = Vec::with_capacity(state.messages.len() + 8);
        self.expand_exactly(state, Scope::All, visit, Some(&mut transitions));
        transitions
    }

    /// Visits the successors without the counter abstraction: “one or more copies” count as one message.
    pub(super) fn expand_exactly(
        &self,
        state: &SearchState,
        scope: Scope,
        visit: Visit<'_, Self>,
        transitions: Option<&mut Vec<Transition>>,
    ) -> Pruned {
        if state.is_unstarted() {
            self.visit_starts(visit, transitions);
            return Pruned::default();
        }
        // An enclosing expansion may hold the locks. In that case, use empty temporary caches.
        let (mut locks, mut spare) = (
            (
                state.base.successors.try_lock(),
                self.bases.locals.try_lock().or_else(|_| self.nested_locals.try_lock()),
            ),
            None,
        );
        let (successors, locals) = match &mut locks {
            (Ok(successors), Ok(locals)) => (&mut **successors, &mut **locals),
            _ => {
                let (successors, locals) = spare.get_or_insert_default();
                (successors, locals)
            }
        };
        successors.prefetch();
        if !self.is_direct {
            successors.reserve(state.messages.len() + 2);
        }
        locals.enter(self.origin.config().nodes);
        Expansion::new(self, state, visit, transitions)
            .run(&mut Caches { successors, locals }, scope)
    }

    /// Visits all successors, including those that the declared constraint excludes.
    pub(super) fn all_successors(&self, state: &SearchState, visit: Visit<'_, Self>) -> Pruned {
        if self.abstraction.is_some() || self.has_relative_time() {
            self.transitions(state, visit);
            return Pruned::default();
        }
        if let Some(Ok(_)) = &self.orbits {
            let visit: Visit<'_, Self> = &mut |step, _, make| {
                let next = make();
                visit(step, self.fingerprint(&next), &mut || next.clone())
            };
            return self.expand_exactly(state, Scope::All, visit, None);
        }
        self.expand_exactly(state, Scope::All, visit, None)
    }

    /// Records that a bound has cut off a run.
    pub(super) fn cut_off(&self, cutoff: Cutoff) {
        let mut cutoffs = Cutoffs::default();
        cutoffs.insert(cutoff);
        self.add_cutoffs(cutoffs);
    }

    #[inline]
    pub(super) fn add_cutoffs(&self, cutoffs: Cutoffs) {
        self.cutoffs.store(self.cutoffs.load(Relaxed) | cutoffs.to_bits(), Relaxed);
    }

    /// The bounds that have cut off a run so far.
    pub(in crate::explore) fn cutoffs(&self) -> Cutoffs {
        let mut cutoffs = Cutoffs::from_bits(self.cutoffs.load(Relaxed));
        cutoffs.add(locked(&self.bases.evidence).cutoffs());
        cutoffs
    }

    /// Counts a transition of a handler. Each worker has its own `Worlds`, so load and store cannot race.
    pub(super) fn count(&self, handler: u16, is_fair: bool) {
        if is_fair || self.is_counting.load(Relaxed) {
            let count = &self.handlers[usize::from(handler)][usize::from(is_fair)];
            count.store(count.load(Relaxed) + 1, Relaxed);
        }
    }

    /// Records a transition, and the kinds of budget that it spent. `left` is the budget after it.
    #[inline]
    pub(super) fn note_transition(&self, from: &SearchState, left: &Budget) {
        self.has_transition.store(true, Relaxed);
        if from.left != *left && !from.is_fair {
            self.events.store(self.events.load(Relaxed) | from.left.differences(left), Relaxed);
        }
    }

    pub(in crate::explore) fn cycle_evidence(&self) -> MutexGuard<'_, CycleEvidence> {
        locked(&self.cycles)
    }

    /// Ends the safety search. If the protocol declares invariants, the cycle search adds no coverage.
    pub(in crate::explore) fn end_first_search(&self, is_complete: bool) {
        self.set_counting(false);
        self.cycle_evidence().follows_complete_search = is_complete;
        if self.origin.descriptor().invariants.len() > 1 {
            self.within_budget.get_or_init(|| locked(&self.bases.evidence).clone());
        }
    }

    /// The coverage and verdicts of the cycle search, to be merged with those of the safety search's workers.
    pub fn liveness_evidence(&self) -> Evidence {
        let mut evidence = locked(&self.bases.evidence).clone();
        evidence.cycles = self.cycle_evidence().clone();
        if !evidence.cycles.follows_complete_search {
            evidence.cycles.growing = self.growing.get().cloned().flatten();
        }
        evidence.has_dead_end = self.has_dead_end.load(Relaxed);
        evidence.events = self.events.load(Relaxed);
        evidence.has_transition = self.has_transition.load(Relaxed);
        evidence.has_blocked_action = self.copies.has_blocked_within_budget.load(Relaxed);
        match self.within_budget.get() {
            Some(within) => {
                evidence.outlook.missed |= evidence.coverage.missed().0;
                (evidence.coverage, evidence.lines) = (within.coverage, within.lines.clone());
                evidence.has_time_passed = within.has_time_passed;
            }
            None => {
                evidence.cycles.handlers =
                    self.handlers.iter().map(|[_, it]| it.load(Relaxed)).collect()
            }
        }
        evidence.coverage.cutoffs = self.cutoffs();
        evidence
    }

    /// The numbers of checked and of undecided client histories, and the reason why one is undecided.
    pub fn judged(&self) -> (u64, u64, Option<Phrase>) {
        self.judged.counts()
    }

    /// The coverage of the states visited so far, and the bounds that they have met.
    pub fn evidence(&self) -> Evidence {
        let mut evidence = self.liveness_evidence();
        evidence.handlers = self.handlers.iter().map(|[it, _]| it.load(Relaxed)).collect();
        evidence.reached.extend(self.verdicts.reached());
        evidence.coverage.add(self.origin.coverage());
        if let Some(module) = self.origin.config().module() {
            let steps = std::mem::take(&mut evidence.module_steps);
            let mut latest = locked(&self.digests);
            if latest.0 != steps.len() {
                *latest = (steps.len(), module.check_digests(&mut steps.values()));
            }
            evidence.digests = latest.1.clone();
        }
        Evidence { histories: self.judged.histories(), ..evidence }
    }

    /// The violations that the scenario caused before the search began. The search does not report them.
    pub fn ignored(&self) -> &[Violation] {
        let is_checked = self.plan.goal.is_empty() && self.plan.properties.invariants;
        if is_checked && self.origin.step() == 0 { &[] } else { self.origin.violations() }
    }

    /// If the search has a goal, reports whether a world reaches it; otherwise the world's first violation.
    pub fn finding_in(&self, world: &World) -> Option<Finding> {
        if !self.plan.goal.is_empty() {
            let is_reached = self.plan.goal.iter().all(|goal| goal.is_reached(world));
            return is_reached.then_some(Finding::Goal);
        }
        let properties = self.plan.properties.scheduled(world.config());
        let violated = self.violated(world.violations());
        if violated.is_some() {
            return violated;
        }
        if properties.has_models() && is_telling(world) {
            locked(&self.bases.evidence).has_telling_history = true;
        }
        let judged = self.judged.finding(world, properties, self.origin.step());
        if judged.is_some() || !properties.look_ahead() {
            return judged;
        }
        liveness::finding(world, properties, &mut locked(&self.bases.evidence).outlook)
    }

    /// The invariant violation, if any, in a state of a user-defined model that the liveness search reached.
    pub(in crate::explore) fn late_violation(&self, state: &SearchState) -> Option<Finding> {
        let is_bad = || {
            self.violated(state.base.split.violations()).is_some()
                || self.violates_message_invariant(state)
        };
        (self.is_design() && is_bad()).then(|| self.violated(state.world().violations()))?
    }

    /// The first invariant violation that is new in the search, if the search checks invariants.
    fn violated(&self, violations: &[Violation]) -> Option<Finding> {
        let violation = violations.get(self.ignored().len());
        let violation = violation.filter(|_| self.plan.properties.invariants)?;
        let invariant = &self.origin.descriptor().invariants[usize::from(violation.invariant)];
        let property = invariant.id.to_owned();
        Some(Finding::Violation { property, why: violation.why.clone(), goal: None })
    }

    /// A hash of the order of the messages on ordered links.
    pub(super) fn order_of(&self, pieces: &[&[Arc<InFlight>]]) -> u64 {
        if !self.keeps_order {
            return 0;
        }
        // Each message is hashed with its position in its link's queue.
        let (mut counts, mut others) = ([[0_u16; 8]; 8], SortedMap::new());
        let mut sum = 0_u64;
        for message in pieces.iter().copied().flatten().filter(|message| message.is_ordered) {
            let before = match (message.from, message.to) {
                (Endpoint::Node(from @ NodeId(..8)), Endpoint::Node(to @ NodeId(..8))) => {
                    let count = &mut counts[from.index()][to.index()];
                    std::mem::replace(count, *count + 1)
                }
                (from, to) => {
                    let link = (from.code(), to.code());
                    let before = others.get(&link).copied().unwrap_or(0);
                    others.insert(link, before + 1);
                    before
                }
            };
            sum = sum.wrapping_add(scramble(!message.hash ^ u64::from(before)));
        }
        sum
    }

    pub(super) fn keeps_order(&self) -> bool {
        self.keeps_order
    }
}

impl Space for Worlds {
    type State = SearchState;
    type Step = Move;

    fn initial(&self) -> Vec<SearchState> {
        vec![self.initial_state()]
    }

    fn successors(&self, state: &SearchState, visit: Visit<'_, Self>) -> Pruned {
        match self.constraint {
            Some(_) => self.constrained_successors(state, visit),
            None => self.all_successors(state, visit),
        }
    }

    fn prefetch(&self, states: &[(u64, SearchState)]) {
        let read = |word: &dyn Fn(&SearchState) -> u64| {
            std::hint::black_box(states.iter().fold(0, |sum, (_, state)| sum ^ word(state)));
        };
        read(&|state| {
            let last = state.messages.last().map_or(0, |message| Arc::as_ptr(message).addr());
            (last + Arc::strong_count(&state.base)) as u64
                ^ u64::from(state.base.successors.is_poisoned())
                ^ state.base.split.ghost_state().hash()
                ^ state.base.sums.len() as u64
        });
        read(&|state| state.base.split.first_address() as u64 ^ state.base.sums[0]);
    }

    fn set_counting(&self, is_counting: bool) {
        self.is_counting.store(is_counting, Relaxed);
    }

    fn fingerprint(&self, state: &SearchState) -> u64 {
        if let Some(Ok(orbits)) = &self.orbits {
            return orbits.fingerprint(&self.origin, state);
        }
        let order = self.order_of(&[&state.messages]);
        let mut sums = state.network();
        sums.add(&state.base.sums);
        let budget = self.bases.renamings.budget(&state.left, state.called);
        let least = sums.least_with(&budget.0[..state.base.sums.len()]);
        state.fingerprint(least.wrapping_add(order), &state.extension)
    }

    fn finding(&self, state: &SearchState) -> Option<Finding> {
        if self.variant.extent == Extent::DeadEnds {
            return self.is_dead_end(state).then_some(Finding::Goal);
        }
        self.safety_finding(state).or_else(|| match self.abstraction {
            None => self.dead_end(state),
            // The counter abstraction does not know how many copies of a message it has merged, so a property
            // that counts messages makes the proof fail.
            Some(_) => (state.has_summary() && self.counts_messages()).then_some(Finding::Goal),
        })
    }
}

impl Worlds {
    fn safety_finding(&self, state: &SearchState) -> Option<Finding> {
        // Report an error in `lies()`: a Byzantine node that forges nothing would look harmless.
        if self.origin.config().has_lies()
            && let Some(why) = &state.base.enabled(&self.bases, &self.plan).failure
        {
            return Some(Finding::Violation {
                property: "no-failure".to_owned(),
                why: why.clone(),
                goal: None,
            });
        }
        self.note_reached(state);
        if self.needs_worlds || self.violates_message_invariant(state) {
            return self.finding_in(&state.world());
        }
        match self.plan.goal.is_empty() && !self.plan.properties.has_models() {
            true => self.violated(state.base.split.violations()),
            false => state.base.finding(|split| self.finding_in(&split.to_world())),
        }
    }
}
