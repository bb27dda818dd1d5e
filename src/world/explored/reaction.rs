//! One step of one node, in two halves that the search caches separately: running the handler, and checking
//! the invariants on its result. This module defines the keys; `explore::states::local_cache` has the tables.
//!
//! # Handler results
//!
//! - **Key:** [`SplitWorld::handler_key`] and [`NodeEvent::key`]. They cover the event and the node's id,
//!   state, clock, random draws and restart count, as well as the time, the rules and the ghost variables. If
//!   the code detects failures or has actions on `everyone`, they also cover the status of every node.
//! - **Value:** a [`HandlerResult`] and the sent messages, for each combination of the handler's choices.
//! - **Why equal keys give equal results:** a handler is deterministic, and reads only its node, its event
//!   and its [`crate::protocol::Context`], whose other contents are constant during a search. The exception
//!   is an action on `everyone`: it reads other nodes, so its result is never stored under this key alone.
//!
//! # Invariant checks
//!
//! - **Key:** the sum of [`SplitWorld::invariant_key`] and [`HandlerResult::invariant_key`].
//! - **Value:** the ghost state after the step, if the step violates no further invariant.
//! - **Why equal keys give equal results, for source code:** the sum covers the remainder, and the
//!   [projections](super::projection) of all nodes and the ghost variables after the step. If an invariant
//!   reads `before`, it covers the projections before the step too. The invariants can read nothing else;
//!   those that read messages are checked elsewhere.
//! - **For other protocols:** the sum covers the remainder, the ghost state before the step, and the
//!   handler's key and choices, which determine the acting node's new state. It omits the other nodes, so a
//!   check that read one of them is not reused. A protocol that hashes only part of its ghost state has no
//!   key.

use std::borrow::Cow;
use std::sync::Arc;

use super::renamed::{RenamedParts, RenamedSums};
use super::split_world::{GhostState, SplitWorld};
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, Endpoint, NodeId, RuleSet, TimerId};
use crate::protocol::choice::Record;
use crate::protocol::cluster::ClusterState;
use crate::protocol::machine::Input;
use crate::protocol::source_code::GhostVariables;
use crate::protocol::symmetry::Renaming;
use crate::protocol::{Effects, Execution, Reply, Surroundings};
use crate::world::members::{ReadTracker, WorldMembers};
use crate::world::network::{Envelope, Payload};
use crate::world::{Coverage, NodeSlot, World};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::{hash_of, scramble};

/// An event at a node that changes nothing but nodes and ghost state.
#[derive(Clone, Copy)]
pub(crate) enum NodeEvent<'a> {
    Message(&'a Envelope),
    Timer(NodeId, TimerId),
    Command(NodeId, u8, NodeId),
    Crash(NodeId),
    Restart(NodeId),
}

impl NodeEvent<'_> {
    /// The action as an event at one node; `None` for deliveries and for actions that can change more than
    /// nodes and ghost state, such as clients, links or the time.
    pub fn of(kind: &ActionKind, world: &SplitWorld) -> Option<Self> {
        match *kind {
            // Firing a timer in a WebAssembly protocol that reads the clock also advances the global time.
            ActionKind::Fire { .. }
                if world.config().declares(|it| it.reads_clock && it.code.is_none()) =>
            {
                None
            }
            ActionKind::Crash(node) => Some(NodeEvent::Crash(node)),
            ActionKind::Restart(node) => Some(NodeEvent::Restart(node)),
            ActionKind::Fire { node, timer } => Some(NodeEvent::Timer(node, timer)),
            _ => kind.command_call().map(|it| NodeEvent::Command(it.node, it.command, it.argument)),
        }
    }

    /// The node at which the event happens, and a number that distinguishes the event from all others at that
    /// node. `None` for a message to a client.
    pub fn key(self) -> Option<(NodeId, u64)> {
        Some(match self {
            NodeEvent::Message(envelope) => (envelope.to.node()?, envelope.hash),
            NodeEvent::Crash(node) => (node, 1 << 8),
            NodeEvent::Restart(node) => (node, 2 << 8),
            NodeEvent::Timer(node, timer) => (node, timer.0.into()),
            NodeEvent::Command(node, command, argument) => {
                (node, (u64::from(command) + 1) << 16 | u64::from(argument.0))
            }
        })
    }
}

/// The result of running a handler with one combination of its choices, reusable in other worlds.
pub(crate) struct HandlerResult {
    /// The node that ran the handler.
    pub node: NodeId,
    /// Added to [`SplitWorld::invariant_key`] to give the key under which the invariant check is cached.
    pub invariant_key: u64,
    /// The state of the node after the handler.
    pub(super) slot: Arc<NodeSlot>,
    /// The new states of other nodes, which only a user-defined action on `everyone` can change.
    others: Box<[(NodeId, Arc<NodeSlot>)]>,
    executions: Vec<Execution>,
    replies: Vec<(ClientId, Reply)>,
    /// The protocol rules that the handler applied, and the switched-off ones that it would have applied.
    rule_usage: (RuleSet, RuleSet),
    /// The coverage of the world in which the handler ran, including this run of the handler.
    pub coverage: Coverage,
    variables: GhostVariables,
    /// True if the handler changed the ghost variables.
    pub writes_ghost: bool,
    /// True if the node's status, running timers and held-back disk are as before the handler, so the same
    /// timeouts and faults stay enabled.
    pub keeps_guard_key: bool,
    /// True if the handler changes nothing that user-defined invariants read, so they need no new check.
    pub is_invisible: bool,
    pub record: Option<Arc<Record>>,
}

impl HandlerResult {
    pub(super) fn with_slot(&self, slot: Arc<NodeSlot>) -> Self {
        HandlerResult {
            slot,
            others: self.others.clone(),
            executions: self.executions.clone(),
            replies: self.replies.clone(),
            variables: self.variables.clone(),
            record: None,
            ..*self
        }
    }

    /// The nodes that the handler may have changed, with their new states.
    fn slots(&self) -> impl Iterator<Item = (NodeId, &Arc<NodeSlot>)> {
        std::iter::once((self.node, &self.slot)).chain(self.others.iter().map(|it| (it.0, &it.1)))
    }

    fn write_others(&self, nodes: &mut [Arc<NodeSlot>]) {
        self.others.iter().for_each(|(id, slot)| nodes[id.index()] = Arc::clone(slot));
    }
}

/// Interned node states of a user-defined model, so that equal states share one allocation. A key covers the
/// node's state, clock and restart count, and the time.
#[derive(Default)]
pub(crate) struct InternedNodes(pub(super) FingerprintTable<Arc<NodeSlot>>);

impl World {
    /// Runs the node's handler without checking invariants. Leaves its sends and replies in `effects`.
    fn run_node_event(
        &mut self,
        node: NodeId,
        node_event: NodeEvent<'_>,
        effects: &mut Effects,
    ) -> Option<()> {
        let input = match node_event {
            NodeEvent::Message(envelope) => {
                self.hops = envelope.hops;
                match (&envelope.payload, envelope.from) {
                    (Payload::Protocol(message), Endpoint::Node(from)) => {
                        Input::Message { from, message }
                    }
                    (Payload::Request(request), _) => Input::Request(request),
                    (Payload::RepeatedRequest(request), _) => Input::RepeatedRequest(request),
                    _ => return None,
                }
            }
            NodeEvent::Timer(_, timer) => self.expire(node, timer),
            NodeEvent::Command(_, command, argument) => Input::Command { command, argument },
            NodeEvent::Crash(_) => {
                self.power_off(node);
                return Some(());
            }
            NodeEvent::Restart(_) => {
                self.boot(node, effects);
                return Some(());
            }
        };
        let machine = self.machine;
        self.nodes[node.index()].node()?;
        self.cover(node, &input);
        effects.peers = self.peers_for(&input);
        let call = |surroundings: Surroundings<'_>, held: &mut Option<_>| {
            if let Some(held) = held {
                machine.handle(surroundings, held, input);
            }
        };
        self.run_handler(node, call, effects);
        Some(())
    }
}

impl SplitWorld {
    /// A hash of every input of a handler at this node, except the event.
    pub fn handler_key(&self, node: NodeId) -> u64 {
        self.node_part(node) ^ self.surroundings_key(node)
    }

    /// A hash of a handler's inputs beyond its node's hash: ghost variables, restart count, time, enabled
    /// protocol rules and, if the code can see them, the statuses of all nodes.
    pub(super) fn surroundings_key(&self, node: NodeId) -> u64 {
        let (world, boots) = (&self.remainder.world, self.slot(node).boots);
        let mut beyond = self.ghost_state.variables.as_ref().map_or(0, |variables| variables.hash);
        if world.config.declares(|it| it.detects_failures || it.has_shared_actions) {
            beyond =
                self.nodes.iter().fold(beyond, |hash, slot| scramble(!hash ^ slot.status as u64));
        }
        // Invariants and `nonce()` read the restart count, and a timer's due time depends on the time.
        beyond ^ scramble(scramble(world.now_ms << 32 | u64::from(boots)) ^ world.rules.0)
    }

    /// Runs the handler of an enabled event with these outcomes for its choices, and returns its result and
    /// the messages that it sent. `key` is the event's key in the handler cache.
    pub fn handle(
        &self,
        key: u64,
        node_event: NodeEvent<'_>,
        outcomes: &[(NodeId, u16)],
        wants_footprint: bool,
        known: &mut InternedNodes,
    ) -> Option<(HandlerResult, Vec<Arc<Envelope>>)> {
        let (node, _) = node_event.key()?;
        let (mut world, mut effects) = (self.to_world(), Effects::default());
        world.step += 1;
        world.set_outcomes(outcomes);
        world.record =
            wants_footprint.then(|| Record { wants_footprint, ..Record::default() }.into());
        world.run_node_event(node, node_event, &mut effects)?;
        let (executions, replies) = (effects.executions.clone(), effects.replies.clone());
        world.dispatch(node, &mut effects);
        let rule_usage = (world.last.applied, world.last.missed);
        let record = world.record.take();
        let sent = world.take_messages();
        let mut interned = |id: NodeId| {
            let slot = Arc::clone(&world.nodes[id.index()]);
            if !self.config().is_design() {
                return slot;
            }
            // Many handlers lead to the same node state, and a single copy is more likely in the CPU cache.
            let part = world.node_part(id, &slot, slot.hash(world.machine));
            Arc::clone(known.0.get_or_make(hash_of(&(part, slot.boots, world.now_ms)), || slot))
        };
        let slot = interned(node);
        let written = record.iter().flat_map(|record| &record.written);
        let others: Box<[_]> = written.map(|(id, _)| (*id, interned(*id))).collect();
        let (coverage, variables) = (world.coverage, world.variables);
        let mut result = HandlerResult {
            keeps_guard_key: slot.guard_key() == self.slot(node).guard_key(),
            writes_ghost: variables.as_ref().map(|it| it.hash)
                != self.ghost_state.variables.as_ref().map(|it| it.hash),
            is_invisible: false,
            invariant_key: hash_of(&(key, outcomes)),
            node,
            slot,
            others,
            executions,
            replies,
            rule_usage,
            coverage,
            variables,
            record,
        };
        if self.config().code().is_some() {
            self.project(&mut result);
        }
        Some((result, sent))
    }

    /// Sets `invariant_key` and `is_invisible` in a user-defined handler's result, from its changes to the
    /// fields and ghost variables that properties can read.
    pub(super) fn project(&self, result: &mut HandlerResult) {
        let changes = result.slots().map(|(id, slot)| {
            self.projection_of(id, slot).wrapping_sub(self.projection_of(id, self.slot(id)))
        });
        let change = changes.fold(0, u64::wrapping_add);
        result.invariant_key =
            change.wrapping_add(result.variables.as_ref().map_or(0, |it| it.hash));
        result.is_invisible =
            change == 0 && !result.writes_ghost && !self.config().declares(|it| it.reads_before);
    }

    /// The hash of the acting node's state after its handler, as in [`SplitWorld::endpoint_hash`].
    pub fn hash_after(&self, result: &HandlerResult) -> u64 {
        result.slot.hash(self.remainder.world.machine)
    }

    /// Added to [`HandlerResult::invariant_key`] to give the key under which an invariant check is cached.
    /// `None` if the protocol hashes only part of its ghost state, so that checks cannot be cached.
    pub fn invariant_key(&self) -> Option<u64> {
        if self.config().code().is_some() {
            let all = self.projection();
            let before =
                if self.config().declares(|it| it.reads_before) { scramble(all) } else { 0 };
            return Some(all.wrapping_add(before ^ self.remainder.hash));
        }
        self.remainder
            .world
            .machine
            .hashes_all()
            .then(|| scramble(self.ghost_state.hash) ^ self.remainder.hash)
    }

    /// Checks the invariants after a handler. Returns the new ghost state, or `None` on a new violation. The
    /// flag is true if the check read a node that the cache key omits, so its result must not be reused.
    pub fn check_invariants(&self, result: &HandlerResult) -> (Option<GhostState>, bool) {
        let world = &self.remainder.world;
        let tracker = ReadTracker::new(result.node, &result.slot);
        let (mut ghost, mut is_clean) = (Arc::clone(&self.ghost_state.ghost), true);
        let mut report = |invariant: u8, _| {
            let mut known = world.violations.iter();
            is_clean &= known.any(|violation| violation.invariant == invariant);
        };
        let mut nodes = Cow::Borrowed(&*self.nodes);
        if !result.others.is_empty() {
            result.write_others(nodes.to_mut());
        }
        let members = WorldMembers {
            nodes: &nodes,
            before: &self.nodes,
            tracker: Some(&tracker),
            ..world.members()
        };
        let cluster = world.cluster(&members, &result.executions, &result.replies);
        let cluster = ClusterState { variables: &result.variables, ..cluster };
        world.machine.observe(&mut ghost, cluster, result.node, &mut report);
        let ghost_state = || {
            if !result.writes_ghost && world.machine.are_same(&ghost, &self.ghost_state.ghost) {
                return self.ghost_state.clone();
            }
            let hash = world.hash_of_ghost(&ghost, &result.variables);
            GhostState { ghost, variables: result.variables.clone(), hash }
        };
        (is_clean.then(ghost_state), tracker.read_other_node() && self.config().code().is_none())
    }

    /// The world after a handler, with the ghost state from the invariant check and without sent messages.
    pub fn successor(&self, result: &HandlerResult, ghost_state: &GhostState) -> Self {
        let mut after = self.after((result.node, &result.slot), ghost_state, result.rule_usage);
        result.write_others(&mut after.nodes);
        after
    }

    /// The amount that a handler's changes to nodes add to the world's hash ([`World::core_sum`]).
    pub fn node_change(&self, result: &HandlerResult) -> u64 {
        let world = &self.remainder.world;
        let changes = result.slots().map(|(id, slot)| {
            world.node_part(id, slot, slot.hash(world.machine)).wrapping_sub(self.node_part(id))
        });
        changes.fold(0, u64::wrapping_add)
    }

    /// The amount that replacing the ghost state adds to the world's hash ([`World::core_sum`]).
    pub fn ghost_change(&self, ghost_state: &GhostState) -> u64 {
        ghost_state.part().wrapping_sub(self.ghost_state.part())
    }

    /// The amount that a handler's changes to nodes add to the world's hash, under each symmetry permutation.
    pub fn node_changes(
        &self,
        result: &HandlerResult,
        all: &[Renaming],
        known: &mut RenamedParts,
    ) -> Vec<u64> {
        let world = &self.remainder.world;
        let mut sums = RenamedSums::new(all, known);
        result.slots().for_each(|(id, _)| world.renamed_node(id, self.slot(id), &mut sums));
        sums.negate();
        result.slots().for_each(|(id, slot)| world.renamed_node(id, slot, &mut sums));
        sums.sums
    }

    /// The amount that replacing the ghost state adds to the world's hash, under each symmetry permutation.
    pub fn ghost_changes(
        &self,
        ghost_state: &GhostState,
        all: &[Renaming],
        known: &mut RenamedParts,
    ) -> Vec<u64> {
        let mut sums = RenamedSums::new(all, known);
        self.remainder
            .world
            .renamed_ghost((&self.ghost_state.ghost, self.ghost_state.hash), &mut sums);
        sums.negate();
        self.remainder.world.renamed_ghost((&ghost_state.ghost, ghost_state.hash), &mut sums);
        sums.sums
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::explore::Plan;
    use crate::model::action::{Action, ActionKind};
    use crate::model::ids::RuleSet;
    use crate::protocols::REGISTRY;
    use crate::scenario::Scenario;
    use crate::world::Schedule;
    use stdx::stable_hash::{Purpose, draw};

    /// The node's hash and the sent messages' hashes after a handler, by the handler cache's key.
    type Outcomes = BTreeMap<u64, (u64, Vec<u64>)>;
    /// Printed ghost states, by the invariant cache's key and by their own hashes.
    type GhostStates = BTreeMap<u64, Option<String>>;

    /// A pseudo-random action of a kind that a search may take.
    fn random_action(world: &World, seed: u64, round: u64) -> Option<Action> {
        let pick = |salt: u64, of: usize| {
            draw(seed, Purpose::Schedule, [round, salt, 1]) as usize % of.max(1)
        };
        let node = NodeId(pick(1, usize::from(world.config().nodes)) as u16);
        let (offers, is_random) = (Plan::usual(world.descriptor()).offers, seed.is_multiple_of(2));
        let kind = match pick(0, 40) {
            0..6 => ActionKind::Invoke {
                client: ClientId(pick(2, usize::from(world.config().clients)) as u8),
                node: Some(node),
                operation: offers.get(pick(3, offers.len()))?.clone(),
            },
            6 if is_random => ActionKind::Crash(node),
            7..10 => ActionKind::Restart(node),
            10 if is_random => ActionKind::HoldDisk(node),
            11..13 => ActionKind::SyncDisk(node),
            // A timed schedule elects leaders and grows logs; a random one reaches the unusual states.
            _ if is_random => return world.next_action(Schedule::Random),
            _ => return world.next_action(Schedule::ByTime),
        };
        Some(kind.at(world.now_ms()))
    }

    /// Asserts that `World::apply` and the two cached halves of a delivery give the same world and messages.
    fn compare(
        world: &World,
        envelope: &Envelope,
        (outcomes, ghost_states): (&mut Outcomes, &mut GhostStates),
    ) {
        let mut before = world.clone();
        before.take_messages();
        let mut whole = before.clone();
        let Some(id) = whole.put_back(envelope) else { return };
        let split = SplitWorld::of(before.clone(), Default::default(), None);
        let arrival = ActionKind::Deliver(id).at(whole.now_ms());
        let could_arrive = split.could_arrive(envelope);
        assert_eq!(whole.apply(&arrival).is_ok(), could_arrive);
        let Some(node) = envelope.to.node().filter(|_| could_arrive) else { return };
        let key = split.handler_key(node) ^ envelope.hash;
        let Some((result, sent)) = split.handle(
            key,
            NodeEvent::Message(envelope),
            &[],
            false,
            &mut InternedNodes::default(),
        ) else {
            return;
        };
        let hashes = |sent: &[Arc<Envelope>]| sent.iter().map(|it| it.hash).collect::<Vec<_>>();
        let rule_usage = (whole.last().applied, whole.last().missed);
        assert_eq!(result.rule_usage, rule_usage);
        assert_eq!(hashes(&sent), hashes(&whole.take_messages()));
        let outcome = (split.hash_after(&result), hashes(&sent));
        let known = outcomes.entry(key).or_insert_with(|| outcome.clone());
        assert_eq!(*known, outcome, "the same was made of the same");

        let (observed, read_other_node) = split.check_invariants(&result);
        let is_clean = whole.violations().len() == before.violations().len();
        assert_eq!(observed.is_some(), is_clean);
        if let Some(key) = split.invariant_key() {
            let key = key.wrapping_add(result.invariant_key);
            let debugged = |ghost_state: &GhostState| whole.machine.debugged(&ghost_state.ghost);
            let view = observed.as_ref().map(debugged);
            if !read_other_node {
                let known = ghost_states.entry(key).or_insert_with(|| view.clone());
                assert_eq!(*known, view, "the same was remembered of the same");
            }
            for ghost_state in [Some(&split.ghost_state), observed.as_ref()].into_iter().flatten() {
                let held = Some(debugged(ghost_state));
                let known = ghost_states.entry(ghost_state.hash).or_insert_with(|| held.clone());
                assert_eq!(*known, held, "all is in the hash");
            }
        }
        let Some(ghost_state) = observed else { return };
        let adopted = split.successor(&result, &ghost_state);
        let changes = split.node_change(&result).wrapping_add(split.ghost_change(&ghost_state));
        assert_eq!(before.core_sum(true).wrapping_add(changes), whole.core_sum(true));
        let again = adopted.to_world();
        assert_eq!(again.core_sum(true), whole.core_sum(true));
        assert_eq!(again.violations(), whole.violations());
        assert_eq!(again.fingerprint(), whole.fingerprint());
        let other = SplitWorld::of(whole, rule_usage, Some(&split));
        assert!(
            Arc::ptr_eq(&other.remainder, &split.remainder),
            "a message to a node changes no more"
        );
    }

    #[test]
    #[ignore = "large"]
    fn what_a_node_makes_of_a_message_is_the_same_wherever_both_meet() {
        let (mut compared, mut broken) = (0, 0);
        for place in 0..REGISTRY.len() as u8 {
            for without_rules in [false, true] {
                let (mut outcomes, mut ghost_states) = (Outcomes::new(), GhostStates::new());
                // Unoptimised, the interpreter of modules is a thousand times slower than the others.
                let seeds = if Scenario::new(place).config.module().is_some() { 1 } else { 12 };
                for seed in 0..seeds {
                    let mut config = Scenario::new(place).config;
                    if without_rules {
                        config.rules = RuleSet::default();
                    }
                    config.seed = seed;
                    let mut world = REGISTRY[usize::from(place)].world(config).unwrap();
                    for round in 0..150 {
                        if let Some(action) = random_action(&world, seed, round) {
                            // The random action may be disabled, in which case the world refuses it.
                            let _ = world.apply(&action);
                        }
                        for envelope in world.envelopes().take(6) {
                            compare(&world, envelope, (&mut outcomes, &mut ghost_states));
                            compared += 1;
                        }
                    }
                    broken += world.violations().len();
                }
            }
        }
        assert!(compared > 25_000 && broken > 0, "{compared} compared, {broken} broken");
    }
}
