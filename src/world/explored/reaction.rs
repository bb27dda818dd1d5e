//! The result of one handler, apart from the rest of the world.
//!
//! A handler sees its node, the message and the rules, and nothing else ([`crate::protocol::Context`]); so
//! what it makes of them is the same in every world in which they are the same, and a search calls it once.
//! (An action on `everyone` also sees the nodes that its record lists.)
//! Checkers may look at all nodes, and look anew each time; but where they look at the node alone that
//! acted, they make the same of it whatever the others are.

use std::borrow::Cow;
use std::sync::Arc;

use super::renamed::{RenamedParts, RenamedSums};
use super::split_world::{GhostState, SplitWorld};
use crate::model::action::ActionKind;
use crate::model::command::Command;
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
pub(crate) enum Stimulus<'a> {
    Message(&'a Envelope),
    Timer(NodeId, TimerId),
    Command(NodeId, u8, NodeId),
    Crash(NodeId),
    Restart(NodeId),
}

impl Stimulus<'_> {
    /// That of an action which is about no message, if it is one.
    pub fn of(kind: &ActionKind, world: &SplitWorld) -> Option<Self> {
        match *kind {
            // A module's timer moves the clock.
            ActionKind::Fire { .. }
                if world.config().declares(|it| it.reads_clock && it.code.is_none()) =>
            {
                None
            }
            ActionKind::Crash(node) => Some(Stimulus::Crash(node)),
            ActionKind::Restart(node) => Some(Stimulus::Restart(node)),
            ActionKind::Fire { node, timer } => Some(Stimulus::Timer(node, timer)),
            ActionKind::Command { node, command, argument } => {
                let is_of_node = Command::new(command, argument).site().is_none();
                is_of_node.then_some(Stimulus::Command(node, command, argument))
            }
            _ => None,
        }
    }

    /// Its node, and a number that tells it from the others there.
    pub fn identity(self) -> Option<(NodeId, u64)> {
        Some(match self {
            Stimulus::Message(envelope) => (envelope.to.node()?, envelope.hash),
            Stimulus::Crash(node) => (node, 1 << 8),
            Stimulus::Restart(node) => (node, 2 << 8),
            Stimulus::Timer(node, timer) => (node, timer.0.into()),
            Stimulus::Command(node, command, argument) => {
                (node, (u64::from(command) + 1) << 16 | u64::from(argument.0))
            }
        })
    }
}

/// The result of one handler.
pub(crate) struct HandlerResult {
    /// The node.
    pub node: NodeId,
    /// Its part of all that decides what checkers make of it; see [`SplitWorld::observing_key`].
    pub observing_key: u64,
    /// The node after it.
    pub(super) slot: Arc<NodeSlot>,
    /// The other nodes that an action on `everyone` has changed.
    others: Box<[(NodeId, Arc<NodeSlot>)]>,
    executions: Vec<Execution>,
    replies: Vec<(ClientId, Reply)>,
    /// The rules that decided something, and those that would have, were they on.
    decided: (RuleSet, RuleSet),
    /// With this handler.
    pub coverage: Coverage,
    variables: GhostVariables,
    /// True if it changed the ghost variables.
    pub writes_ghost: bool,
    /// True if it leaves [`SplitWorld::outline`] as it is.
    pub keeps_outline: bool,
    /// True if the invariants of source code see no difference.
    pub is_unseen: bool,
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

    /// The nodes that it may have changed, with their new states.
    fn slots(&self) -> impl Iterator<Item = (NodeId, &Arc<NodeSlot>)> {
        std::iter::once((self.node, &self.slot)).chain(self.others.iter().map(|it| (it.0, &it.1)))
    }

    fn write_others(&self, nodes: &mut [Arc<NodeSlot>]) {
        self.others.iter().for_each(|(id, slot)| nodes[id.index()] = Arc::clone(slot));
    }
}

/// States of nodes by all that a handler can see of them.
#[derive(Default)]
pub(crate) struct KnownNodes(pub(super) FingerprintTable<Arc<NodeSlot>>);

impl World {
    /// The part of an action that is its node's. What the node asks for is left in `effects`.
    fn stimulate(
        &mut self,
        node: NodeId,
        stimulus: Stimulus<'_>,
        effects: &mut Effects,
    ) -> Option<()> {
        let input = match stimulus {
            Stimulus::Message(envelope) => {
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
            Stimulus::Timer(_, timer) => self.expire(node, timer),
            Stimulus::Command(_, command, argument) => Input::Command { command, argument },
            Stimulus::Crash(_) => {
                self.power_off(node);
                return Some(());
            }
            Stimulus::Restart(_) => {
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
    /// All that decides what a node makes of a stimulus, but for that itself, as 64 bits.
    pub fn handling_key(&self, node: NodeId) -> u64 {
        self.node_part(node) ^ self.surroundings_key(node)
    }

    /// The part of that key that is not in the node's hash.
    pub(super) fn surroundings_key(&self, node: NodeId) -> u64 {
        let (world, boots) = (&self.rest.world, self.slot(node).boots);
        let mut beyond = self.checked.variables.as_ref().map_or(0, |variables| variables.hash);
        if world.config.declares(|it| it.detects_failures || it.has_shared_actions) {
            beyond =
                self.nodes.iter().fold(beyond, |hash, slot| scramble(!hash ^ slot.status as u64));
        }
        // Checkers may ask how often a node has started, and timers are armed at a moment.
        beyond ^ scramble(scramble(world.now_ms << 32 | u64::from(boots)) ^ world.rules.0)
    }

    /// The result of a possible stimulus of this key, with these outcomes of its choices, and the messages
    /// sent then.
    pub fn handled(
        &self,
        key: u64,
        stimulus: Stimulus<'_>,
        outcomes: &[(NodeId, u16)],
        wants_footprint: bool,
        known: &mut KnownNodes,
    ) -> Option<(HandlerResult, Vec<Arc<Envelope>>)> {
        let (node, _) = stimulus.identity()?;
        let (mut world, mut effects) = (self.whole(), Effects::default());
        world.step += 1;
        world.set_outcomes(outcomes);
        world.record =
            wants_footprint.then(|| Record { wants_footprint, ..Record::default() }.into());
        world.stimulate(node, stimulus, &mut effects)?;
        let (executions, replies) = (effects.executions.clone(), effects.replies.clone());
        world.dispatch(node, &mut effects);
        let decided = (world.last.applied, world.last.missed);
        let record = world.record.take();
        let sent = world.take_messages();
        let mut interned = |id: NodeId| {
            let slot = Arc::clone(&world.nodes[id.index()]);
            if !self.config().is_design() {
                return slot;
            }
            // Many handlers lead to one state, and one copy of it stays in the processor's caches.
            let part = world.node_part(id, &slot, slot.hash(world.machine));
            Arc::clone(known.0.get_or_make(hash_of(&(part, slot.boots, world.now_ms)), || slot))
        };
        let slot = interned(node);
        let written = record.iter().flat_map(|record| &record.written);
        let others: Box<[_]> = written.map(|(id, _)| (*id, interned(*id))).collect();
        let (coverage, variables) = (world.coverage, world.variables);
        let mut result = HandlerResult {
            keeps_outline: slot.outline() == self.slot(node).outline(),
            writes_ghost: variables.as_ref().map(|it| it.hash)
                != self.checked.variables.as_ref().map(|it| it.hash),
            is_unseen: false,
            observing_key: hash_of(&(key, outcomes)),
            node,
            slot,
            others,
            executions,
            replies,
            decided,
            coverage,
            variables,
            record,
        };
        if self.config().code().is_some() {
            self.project(&mut result);
        }
        Some((result, sent))
    }

    /// Notes in the result of source code how it changes the projection of this world.
    pub(super) fn project(&self, result: &mut HandlerResult) {
        let changes = result.slots().map(|(id, slot)| {
            self.projection_of(id, slot).wrapping_sub(self.projection_of(id, self.slot(id)))
        });
        let change = changes.fold(0, u64::wrapping_add);
        result.observing_key =
            change.wrapping_add(result.variables.as_ref().map_or(0, |it| it.hash));
        result.is_unseen =
            change == 0 && !result.writes_ghost && !self.config().declares(|it| it.reads_before);
    }

    /// [`SplitWorld::endpoint_hash`] of a node after it handled a message.
    pub fn hash_after(&self, handled: &HandlerResult) -> u64 {
        handled.slot.hash(self.rest.world.machine)
    }

    /// With that of a handler's result added, all that decides what checkers make of it. Those of a built-in
    /// protocol must look at no other node. `None` where what they remember is not all in its hash.
    pub fn observing_key(&self) -> Option<u64> {
        if self.config().code().is_some() {
            let all = self.projection();
            let before =
                if self.config().declares(|it| it.reads_before) { scramble(all) } else { 0 };
            return Some(all.wrapping_add(before ^ self.rest.hash));
        }
        self.rest.world.machine.hashes_all().then(|| scramble(self.checked.hash) ^ self.rest.hash)
    }

    /// The ghost state when a node has handled a message; `None` where the checkers find something false
    /// that was not before. And whether they looked at other nodes.
    pub fn observed(&self, handled: &HandlerResult) -> (Option<GhostState>, bool) {
        let world = &self.rest.world;
        let tracker = ReadTracker::new(handled.node, &handled.slot);
        let (mut ghost, mut is_clean) = (Arc::clone(&self.checked.ghost), true);
        let mut report = |invariant: u8, _| {
            let mut known = world.violations.iter();
            is_clean &= known.any(|violation| violation.invariant == invariant);
        };
        let mut nodes = Cow::Borrowed(&*self.nodes);
        if !handled.others.is_empty() {
            handled.write_others(nodes.to_mut());
        }
        let members = WorldMembers {
            nodes: &nodes,
            before: &self.nodes,
            tracker: Some(&tracker),
            ..world.members()
        };
        let cluster = world.cluster(&members, &handled.executions, &handled.replies);
        let cluster = ClusterState { variables: &handled.variables, ..cluster };
        world.machine.observe(&mut ghost, cluster, handled.node, &mut report);
        let checked = || {
            if !handled.writes_ghost && world.machine.are_same(&ghost, &self.checked.ghost) {
                return self.checked.clone();
            }
            let hash = world.hash_of_ghost(&ghost, &handled.variables);
            GhostState { ghost, variables: handled.variables.clone(), hash }
        };
        (is_clean.then(checked), tracker.read_other_node() && self.config().code().is_none())
    }

    /// The world after a node has handled a message and the checkers made this of it, without what it sent.
    pub fn adopted(&self, handled: &HandlerResult, checked: &GhostState) -> Self {
        let mut after = self.after((handled.node, &handled.slot), checked, handled.decided);
        handled.write_others(&mut after.nodes);
        after
    }

    /// The change of a world's sum ([`World::core_sum`](World::core_sum)) when the node has
    /// handled the message.
    pub fn node_change(&self, handled: &HandlerResult) -> u64 {
        let world = &self.rest.world;
        let changes = handled.slots().map(|(id, slot)| {
            world.node_part(id, slot, slot.hash(world.machine)).wrapping_sub(self.node_part(id))
        });
        changes.fold(0, u64::wrapping_add)
    }

    /// The change of the sum by this ghost state.
    pub fn checked_change(&self, checked: &GhostState) -> u64 {
        checked.part().wrapping_sub(self.checked.part())
    }

    /// [`SplitWorld::node_change`] under each renaming.
    pub fn node_changes(
        &self,
        handled: &HandlerResult,
        all: &[Renaming],
        known: &mut RenamedParts,
    ) -> Vec<u64> {
        let world = &self.rest.world;
        let mut sums = RenamedSums::new(all, known);
        handled.slots().for_each(|(id, _)| world.renamed_node(id, self.slot(id), &mut sums));
        sums.negate();
        handled.slots().for_each(|(id, slot)| world.renamed_node(id, slot, &mut sums));
        sums.sums
    }

    /// [`SplitWorld::checked_change`] under each renaming.
    pub fn checked_changes(
        &self,
        checked: &GhostState,
        all: &[Renaming],
        known: &mut RenamedParts,
    ) -> Vec<u64> {
        let mut sums = RenamedSums::new(all, known);
        self.rest.world.renamed_ghost((&self.checked.ghost, self.checked.hash), &mut sums);
        sums.negate();
        self.rest.world.renamed_ghost((&checked.ghost, checked.hash), &mut sums);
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

    /// Outcomes by all that decides them.
    type Outcomes = BTreeMap<u64, (u64, Vec<u64>)>;
    /// Ghost states by all that decides them.
    type Views = BTreeMap<u64, Option<String>>;

    /// Something that a search may do, by the seed.
    fn anything(world: &World, seed: u64, round: u64) -> Option<Action> {
        let pick = |salt: u64, of: usize| {
            draw(seed, Purpose::Schedule, [round, salt, 1]) as usize % of.max(1)
        };
        let node = NodeId(pick(1, usize::from(world.config().nodes)) as u16);
        let (offers, is_random) = (Plan::usual(world.sheet()).offers, seed.is_multiple_of(2));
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
            // In time leaders are chosen and logs grow; at random all else happens.
            _ if is_random => return world.next_action(Schedule::Random),
            _ => return world.next_action(Schedule::ByTime),
        };
        Some(kind.at(world.now_ms()))
    }

    /// A delivery at once, and its two halves: the same world, the same messages.
    fn compare(world: &World, envelope: &Envelope, (outcomes, views): (&mut Outcomes, &mut Views)) {
        let mut before = world.clone();
        before.take_messages();
        let mut whole = before.clone();
        let Some(id) = whole.put_back(envelope) else { return };
        let apart = SplitWorld::of(before.clone(), Default::default(), None);
        let arrival = ActionKind::Deliver(id).at(whole.now_ms());
        let could_arrive = apart.could_arrive(envelope);
        assert_eq!(whole.apply(&arrival).is_ok(), could_arrive);
        let Some(node) = envelope.to.node().filter(|_| could_arrive) else { return };
        let key = apart.handling_key(node) ^ envelope.hash;
        let Some((handled, sent)) =
            apart.handled(key, Stimulus::Message(envelope), &[], false, &mut KnownNodes::default())
        else {
            return;
        };
        let hashes = |sent: &[Arc<Envelope>]| sent.iter().map(|it| it.hash).collect::<Vec<_>>();
        let decided = (whole.last().applied, whole.last().missed);
        assert_eq!(handled.decided, decided);
        assert_eq!(hashes(&sent), hashes(&whole.take_messages()));
        let outcome = (apart.hash_after(&handled), hashes(&sent));
        let known = outcomes.entry(key).or_insert_with(|| outcome.clone());
        assert_eq!(*known, outcome, "the same was made of the same");

        let (observed, read_other_node) = apart.observed(&handled);
        let is_clean = whole.violations().len() == before.violations().len();
        assert_eq!(observed.is_some(), is_clean);
        if let Some(key) = apart.observing_key() {
            let key = key.wrapping_add(handled.observing_key);
            let debugged = |checked: &GhostState| whole.machine.debugged(&checked.ghost);
            let view = observed.as_ref().map(debugged);
            if !read_other_node {
                let known = views.entry(key).or_insert_with(|| view.clone());
                assert_eq!(*known, view, "the same was remembered of the same");
            }
            for checked in [Some(&apart.checked), observed.as_ref()].into_iter().flatten() {
                let held = Some(debugged(checked));
                let known = views.entry(checked.hash).or_insert_with(|| held.clone());
                assert_eq!(*known, held, "all is in the hash");
            }
        }
        let Some(checked) = observed else { return };
        let adopted = apart.adopted(&handled, &checked);
        let changes = apart.node_change(&handled).wrapping_add(apart.checked_change(&checked));
        assert_eq!(before.core_sum(true).wrapping_add(changes), whole.core_sum(true));
        let again = adopted.whole();
        assert_eq!(again.core_sum(true), whole.core_sum(true));
        assert_eq!(again.violations(), whole.violations());
        assert_eq!(again.fingerprint(), whole.fingerprint());
        let other = SplitWorld::of(whole, decided, Some(&apart));
        assert!(Arc::ptr_eq(&other.rest, &apart.rest), "a message to a node changes no more");
    }

    #[test]
    #[ignore = "large"]
    fn what_a_node_makes_of_a_message_is_the_same_wherever_both_meet() {
        let (mut compared, mut broken) = (0, 0);
        for place in 0..REGISTRY.len() as u8 {
            for without_rules in [false, true] {
                let (mut outcomes, mut views) = (Outcomes::new(), Views::new());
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
                        if let Some(action) = anything(&world, seed, round) {
                            // An action that is impossible now is refused.
                            let _ = world.apply(&action);
                        }
                        for envelope in world.envelopes().take(6) {
                            compare(&world, envelope, (&mut outcomes, &mut views));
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
