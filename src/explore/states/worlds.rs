//! The worlds of a scenario as a space to search: every order of events within a budget.
//!
//! A step is an ordinary action, and does what [`World::apply`] does everywhere else, so what a
//! search finds is a run like any other. Any message in flight may arrive and any running timer may
//! fire, at any moment; what else may happen is bounded by kind ([`crate::model::budget`]).
//!
//! **Time stands still**, unless a search may let it pass: then it passes by one span at a time. Timers
//! fire when the search wants them to and messages take as long as it wants, so a clock would only
//! set states apart that are the same; but some protocols compare clocks with moments that they remember
//! (leases, certificates), and for these time has to pass. What clocks show is part of the state; how
//! long a timer has still to run is not.
//!
//! **Loss** is a message that is never delivered: no step, no budget, and every message stays
//! deliverable until it is delivered or dead. Liveness and ordered links can tell that from a loss; there a
//! message is dropped, at the cost of a budget or because its receiver is down or cut off.

use std::sync::Arc;

use super::base_state::{BaseState, BaseStates, locked};
use super::effect::Memory;
use super::evidence::Evidence;
use super::expand::Expansion;
use super::moves::Move;
use super::symmetry::{Flying, Renamings, Sums};
use crate::explore::request::Judged;
use crate::explore::request::liveness;
use crate::explore::request::{Goal, Plan};
use crate::explore::search::{Finding, Pruned, Space, Visit};
use crate::history::promise::is_telling;
use crate::model::action::Action;
use crate::model::budget::Budget;
use crate::model::ids::Endpoint;
use crate::world::{Envelope, SplitWorld, Violation, World};
use stdx::compact_sort::{self, pair};
use stdx::stable_hash::{hash_of, scramble};

/// A world on the way, and what may still happen to it.
#[derive(Clone)]
pub struct Situation {
    pub(super) base: Arc<BaseState>,
    /// The messages in flight, oldest first.
    pub(super) messages: Box<[Arc<Flying>]>,
    pub(super) left: Budget,
    /// A bit for each operation or other action on offer that has happened.
    pub(super) called: u32,
}

impl Situation {
    /// The sums of the messages' parts.
    pub(super) fn network(&self) -> Sums {
        let mut sums = Sums::ZERO;
        self.messages.iter().for_each(|flying| sums.add(&flying.parts));
        sums
    }

    /// The rest of the budget.
    pub fn left(&self) -> Budget {
        self.left
    }

    /// A bit for each operation or other action on offer that has happened.
    pub fn called(&self) -> u32 {
        self.called
    }

    /// The world. Its message ids are its own.
    pub fn world(&self) -> World {
        let mut world = self.base.split.whole();
        for flying in &self.messages {
            let _ = world.put_back(&flying.envelope);
        }
        world
    }
}

/// The worlds that can be reached from one within a plan.
pub struct Worlds {
    origin: World,
    plan: Plan,
    keeps_order: bool,
    pub(super) bases: BaseStates,
    judged: Judged,
}

impl Worlds {
    /// The worlds that can be reached from `origin`.
    pub fn new(origin: World, plan: Plan) -> Self {
        let plan = plan.sound();
        // Of what clients saw a goal can tell as well as a model can.
        let tells = plan.properties.has_models() || plan.goal.iter().any(Goal::tells_of_history);
        let history_since = tells.then(|| origin.step());
        let bases = BaseStates::new(Renamings::new(&origin, &plan), history_since);
        let judged = Judged::default();
        let keeps_order = origin.keeps_order();
        Worlds { keeps_order, origin, plan, bases, judged }
    }

    /// The world that a search begins in.
    pub fn origin(&self) -> &World {
        &self.origin
    }

    /// The plan of the search.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// A run as the actions that repeat it in the world that it begins in.
    pub fn actions(&self, steps: &[Move]) -> Option<Vec<Action>> {
        let mut world = self.origin.clone();
        let mut actions = Vec::new();
        for step in steps {
            step.carry_out(&mut world, &self.plan, &mut |action| actions.push(action))?;
        }
        Some(actions)
    }

    /// The number of histories judged, the number of those that stayed undecided, and
    /// for, and why of one of them.
    pub fn judged(&self) -> (u64, u64, Option<String>) {
        self.judged.counts()
    }

    /// The hash of each history judged, with the reason if it stayed undecided.
    pub fn judged_histories(&self) -> Vec<(u64, Option<String>)> {
        self.judged.histories()
    }

    /// What the states so far have exercised and judged.
    pub fn evidence(&self) -> Evidence {
        let mut evidence = locked(&self.bases.evidence).clone();
        evidence.coverage.add(self.origin.coverage());
        Evidence { histories: self.judged.histories(), ..evidence }
    }

    /// The violations from before the search began, which are not its findings. One in the initial state is,
    /// if invariants are looked for.
    pub fn ignored(&self) -> &[Violation] {
        let is_checked = self.plan.goal.is_empty() && self.plan.properties.invariants;
        if is_checked && self.origin.step() == 0 { &[] } else { self.origin.violations() }
    }

    /// The finding in a world.
    pub fn finding_in(&self, world: &World) -> Option<Finding> {
        if !self.plan.goal.is_empty() {
            let is_reached = self.plan.goal.iter().all(|goal| goal.is_reached(world));
            return is_reached.then_some(Finding::Goal);
        }
        let properties = self.plan.properties;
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

    /// The first invariant that is false, if they are looked for.
    fn violated(&self, violations: &[Violation]) -> Option<Finding> {
        let violation = violations.get(self.ignored().len());
        let violation = violation.filter(|_| self.plan.properties.invariants)?;
        let invariant = &self.origin.sheet().invariants[usize::from(violation.invariant)];
        let property = invariant.id.to_owned();
        Some(Finding::Violation { property, why: violation.why.clone() })
    }

    /// The finding in a world without messages.
    fn finding_apart(&self, apart: &SplitWorld) -> Option<Finding> {
        let Plan { goal, properties, .. } = &self.plan;
        match goal.is_empty() && !properties.has_models() {
            true => self.violated(apart.violations()),
            false => self.finding_in(&apart.whole()),
        }
    }

    /// A hash of the order in which messages stand, where a link
    /// keeps the order.
    pub(super) fn order_of<'a>(&self, messages: impl Iterator<Item = &'a Arc<Flying>>) -> u64 {
        if !self.keeps_order {
            return 0;
        }
        let mut ordered: Vec<_> = messages
            .map(|flying| &flying.envelope)
            .filter(|envelope| self.origin.is_ordered(envelope))
            .map(|envelope| (envelope.from, envelope.to, envelope.hash))
            .collect();
        // Stable: messages of one link stay in their order.
        let code = |end: &Endpoint| u32::from(end.code());
        compact_sort::by_number(&mut ordered, |(from, to, _)| pair(code(from), code(to)));
        hash_of(&ordered)
    }

    pub(super) fn keeps_order(&self) -> bool {
        self.keeps_order
    }

    /// True if a message may not overtake those before it on its link.
    pub(super) fn is_ordered(&self, envelope: &Envelope) -> bool {
        self.keeps_order && self.origin.is_ordered(envelope)
    }
}

impl Space for Worlds {
    type State = Situation;
    type Step = Move;

    fn initial(&self) -> Vec<Situation> {
        let (base, messages) = self.bases.of(self.origin.clone(), &self.plan);
        vec![Situation { base, messages, left: self.plan.budget, called: 0 }]
    }

    fn successors(&self, state: &Situation, visit: Visit<'_, Self>) -> Pruned {
        // If the base state's cache is in use by another state, work without it.
        match state.base.memory.try_lock() {
            Ok(mut memory) => Expansion::new(self, state, &mut memory, visit).take(),
            Err(_) => Expansion::new(self, state, &mut Memory::default(), visit).take(),
        }
    }

    fn fingerprint(&self, state: &Situation) -> u64 {
        let order = self.order_of(state.messages.iter());
        let mut sums = state.network();
        sums.add(&state.base.sums);
        let rest = self.bases.renamings.rest(&state.left, state.called);
        let least = sums.least_with(&rest.0[..state.base.sums.len()]);
        scramble(least.wrapping_add(order))
    }

    fn finding(&self, state: &Situation) -> Option<Finding> {
        // A list of lies that fails must not pass for a liar who can do no harm.
        if self.origin.config().has_lies()
            && let Some(why) = &state.base.enabled(&self.bases, &self.plan).failure
        {
            return Some(Finding::Violation {
                property: "no-failure".to_owned(),
                why: why.clone(),
            });
        }
        if self.plan.needs_messages() {
            return self.finding_in(&state.world());
        }
        state.base.finding(|apart| self.finding_apart(apart))
    }
}
