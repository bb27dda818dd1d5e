//! Decides by exploring the state graph whether a violation can still be avoided.
//!
//! The graph has every order of messages and actions and every outcome of a choice, but no further fault or
//! delay. A timeout counts as a delay of the work that it interrupts, so a timer fires only when nothing else
//! has to happen. A state *escapes* if it has a fair continuation without the violation: one that ends, or a
//! fair cycle. Otherwise the state is *doomed*.

use language::Fairness;
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::hash_of;

use crate::explore::cycles::fair_cycle::{Cycle, fair_cycle};
use crate::explore::cycles::graph::{BLOCKED, Edge, Graph, Label, OUTSIDE};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::ClientId;
use crate::protocol::TimerChange;
use crate::why::failure::{Failure, Goal};
use crate::why::futures::{COPY_WORK, Futures};
use crate::why::successors::{after, state_key, variants};
use crate::world::World;
use crate::world::repair::repairs;

/// The maximum number of states explored to decide whether one state can still avoid the violation.
const STATES_MAX: usize = 5_000;
/// The limit, in work units, on all explorations of the state graph for one run.
const WORK_MAX: u64 = 20_000_000;

/// Decides, for states of one run, whether any fair continuation avoids the violation.
#[derive(Default)]
pub(super) struct StateGraph {
    /// The hashes of the states from which the violation has been shown to be unavoidable.
    doomed: FingerprintTable<()>,
    pub work: u64,
}

/// An event that is enabled in a state.
struct Event {
    action: Action,
    /// A hash that identifies the same event across different states, for checking fairness.
    key: u64,
    fairness: Fairness,
    /// True for a timer or a client retry that may not fire yet, because other events have to happen first.
    is_waiting: bool,
}

/// Where an edge of the state graph leads, before states are numbered as vertices.
enum Target {
    State(u64),
    Doomed,
    Blocked,
}

/// The part of the state graph that one call of `is_doomed` has explored.
#[derive(Default)]
struct Expansion {
    graph: Graph,
    /// The target of each edge, in the order of `graph.edges`.
    targets: Vec<Target>,
    keys: Vec<u64>,
    labels: FingerprintTable<u32>,
    seen: FingerprintTable<()>,
    open: Vec<(u64, World)>,
}

impl StateGraph {
    /// True if the state graph can be used. It cannot for a built-in protocol, nor for a liveness goal that
    /// needs further client requests, which the graph does not contain.
    pub fn applies(world: &World, failure: &Failure) -> bool {
        let needs_requests =
            matches!(failure, Failure::Liveness { goal: Goal::Answer(..) | Goal::Convergence, .. });
        world.config().code().is_some() && !needs_requests
    }

    /// The number of states so far in which no fair continuation avoids the violation.
    pub fn doomed_states(&self) -> usize {
        self.doomed.len()
    }

    /// Whether every fair continuation from `world` violates the property. `None` if the graph is too large
    /// or incomplete, or if timers or the clock would never get their turn.
    pub fn is_doomed(&mut self, world: World, futures: &Futures) -> Option<bool> {
        let mut expansion = Expansion::default();
        for start in self.repaired(world, futures)? {
            self.target(start, futures, &mut expansion);
        }
        while expansion.keys.len() < STATES_MAX
            && self.work < WORK_MAX
            && let Some((key, world)) = expansion.open.pop()
        {
            let events = events(&world, futures, &mut self.work);
            let is_good = is_good(&world, futures);
            let may_end = events.iter().all(|it| it.fairness == Fairness::None);
            // A model that polls the clock may make progress later, which the graph cannot tell.
            if may_end && !is_good && world.config().declares(|it| it.reads_clock) {
                return None;
            }
            if is_good && (may_end || futures.is_decided(&world)) {
                return Some(false);
            }
            for event in &events {
                self.add_edges(&world, event, futures, &mut expansion)?;
            }
            expansion.graph.end_vertex(is_good);
            expansion.keys.push(key);
        }
        match expansion.good_cycle(futures) {
            Cycle::Found(..) => Some(false),
            Cycle::None if expansion.open.is_empty() => {
                expansion.keys.iter().for_each(|key| _ = self.doomed.insert(*key, ()));
                Some(true)
            }
            _ => None,
        }
    }

    fn add_edges(
        &mut self,
        world: &World,
        event: &Event,
        futures: &Futures,
        expansion: &mut Expansion,
    ) -> Option<()> {
        if event.is_waiting {
            expansion.add_edge(event, Target::Blocked);
            return Some(());
        }
        for next in self.successors(world, &event.action)? {
            if next.last().refused.is_none() {
                let target = self.target(next, futures, expansion);
                expansion.add_edge(event, target);
            }
        }
        Some(())
    }

    /// The state after each outcome of an action. `None` if the outcomes cannot all be listed, as for a
    /// random number with a large range, or a timer of random duration in a model that depends on time.
    fn successors(&mut self, world: &World, action: &Action) -> Option<Vec<World>> {
        let is_random = |(_, change): &(_, TimerChange)| match change {
            TimerChange::Arm { min_ms, max_ms, .. } => min_ms != max_ms,
            TimerChange::Disarm(_) => false,
        };
        let (mut worlds, searched) = (Vec::new(), world.clone().searched());
        for (actions, next) in variants(world, action, &mut self.work)? {
            next.within_bounds().ok()?;
            // Repeat the action in search mode, which alone records large choices and timer changes.
            let probe = after(&searched, &actions, &mut self.work)?;
            if let Some(record) = probe.record()
                && (record.has_large_choice
                    || keeps_time(world) && record.timers.iter().any(is_random))
            {
                return None;
            }
            worlds.push(next);
        }
        Some(worlds)
    }

    /// The possible states after repairing all faults, if the violation is a lack of progress after repairs.
    /// Otherwise just `world`.
    fn repaired(&mut self, world: World, futures: &Futures) -> Option<Vec<World>> {
        let is_repaired = matches!(futures.failure, Failure::Liveness { is_repaired: true, .. });
        let (needed, mut worlds) = (repairs(&world), vec![world]);
        for repair in needed.into_iter().filter(|_| is_repaired).map(|kind| kind.at(0)) {
            for world in std::mem::take(&mut worlds) {
                match world.check(&repair.kind) {
                    Ok(()) => worlds.extend(self.successors(&world, &repair)?),
                    Err(_) => worlds.push(world),
                }
            }
            if self.work > WORK_MAX {
                return None;
            }
        }
        Some(worlds)
    }

    /// Returns the edge target for `world`, and queues that state unless it was seen before or violates the
    /// property.
    fn target(&mut self, world: World, futures: &Futures, expansion: &mut Expansion) -> Target {
        let key = hash_of(&(state_key(&world, &futures.failure), time_key(&world)));
        if self.doomed.get(key).is_some() {
            return Target::Doomed;
        }
        if expansion.seen.get(key).is_none() {
            if !futures.failure.is_liveness() && futures.is_violated(&world, &mut self.work) {
                self.doomed.insert(key, ());
                return Target::Doomed;
            }
            expansion.seen.insert(key, ());
            expansion.open.push((key, world));
        }
        Target::State(key)
    }
}

impl Expansion {
    fn add_edge(&mut self, event: &Event, target: Target) {
        let labels = &mut self.graph.labels;
        let label = *self.labels.get_or_make(event.key, || {
            let number = labels.len() as u32;
            let (fairness, satisfies) = (event.fairness, vec![number]);
            labels.push(Label { event: number, fairness, satisfies, ..Label::default() });
            number
        });
        self.graph.edges.push(Edge { to: OUTSIDE, label });
        self.targets.push(target);
    }

    /// Looks for a fair cycle through a state that satisfies the property. If the property must stay true,
    /// all states of the cycle must satisfy it.
    fn good_cycle(&mut self, futures: &Futures) -> Cycle {
        let is_lasting =
            matches!(&futures.failure, Failure::Liveness { goal, .. } if goal.is_lasting());
        let mut vertices = FingerprintTable::default();
        for (vertex, key) in (0..).zip(&self.keys) {
            if !is_lasting || self.graph.is_accepting[vertex as usize] {
                vertices.insert(*key, vertex);
            }
        }
        for (edge, target) in self.graph.edges.iter_mut().zip(&self.targets) {
            edge.to = match target {
                Target::State(key) => vertices.get(*key).copied().unwrap_or(OUTSIDE),
                Target::Doomed => OUTSIDE,
                Target::Blocked => BLOCKED,
            };
        }
        fair_cycle(&self.graph)
    }
}

/// True if the liveness goal holds in `world`. Always true for a safety property, because states that violate
/// one are never expanded.
fn is_good(world: &World, futures: &Futures) -> bool {
    match &futures.failure {
        Failure::Liveness { goal, .. } => goal.is_met(world, 0),
        _ => true,
    }
}

fn keeps_time(world: &World) -> bool {
    world.config().design().is_some_and(|it| it.reads_clock || it.has_ordered_timers)
}

/// A hash of what a model can observe of time: the remaining time of its timers if it depends on time, and
/// the current time if it reads the clock.
fn time_key(world: &World) -> u64 {
    let (now_ms, timers) = (world.now_ms(), world.due_times().filter(|_| keeps_time(world)));
    let remaining = Vec::from_iter(timers.map(|(_, due_ms)| due_ms.saturating_sub(now_ms)));
    hash_of(&(remaining, world.config().declares(|it| it.reads_clock).then_some(now_ms)))
}

fn events(world: &World, futures: &Futures, work: &mut u64) -> Vec<Event> {
    let (config, now_ms, mut events) = (world.config(), world.now_ms(), Vec::<Event>::new());
    let event = |kind: ActionKind, key, at_ms| Event {
        fairness: config.fairness(&kind),
        action: kind.at(at_ms),
        key,
        is_waiting: false,
    };
    for envelope in world.envelopes().filter(|it| world.ahead_of(it.id).is_none()) {
        let key = hash_of(&(envelope.from, envelope.to, envelope.hash, envelope.lost));
        if events.iter().all(|it| it.key != key) {
            events.extend(world.fate(envelope).map(|kind| event(kind, key, now_ms)));
        }
    }
    // Charge for finding the enabled actions, which tries each action at each node.
    *work +=
        COPY_WORK * u64::from(config.nodes) * config.design().map_or(0, |it| it.actions as u64);
    let actions = match futures.failure.is_liveness() {
        true => world.obligatory_actions(),
        false => world.possible_actions(),
    };
    events.extend(actions.into_iter().map(|kind| event(kind.clone(), hash_of(&kind), now_ms)));

    let is_busy = events.iter().any(|it| it.fairness != Fairness::None);
    let first_ms = world.due_times().map(|(_, due_ms)| due_ms).min().filter(|_| keeps_time(world));
    let timers = world.due_times().filter(|(_, due_ms)| first_ms.is_none_or(|it| it == *due_ms));
    let timeouts = timers.map(|((node, timer), _)| ActionKind::Fire { node, timer });
    let retries = (0..config.clients).map(ClientId).filter(|it| !world.is_idle(*it));
    for kind in timeouts.chain(retries.map(ActionKind::Retry)) {
        let key = hash_of(&kind);
        events.push(Event { is_waiting: is_busy, ..event(kind, key, first_ms.unwrap_or(0)) });
    }
    events
}
