//! The last step of a world as one node saw it, for the sentence that describes the step.

use std::hash::Hasher;

use super::{Payload, World};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{Endpoint, NodeId, RuleId};
use crate::protocol::wording::{Event, NodeStep, Wording};
use stdx::stable_hash::StableHasher;

impl World {
    /// The step from `before` to this world; `None` unless a handler ran or a node crashed.
    pub fn node_step<'a>(&'a self, before: &'a World, action: &ActionKind) -> Option<NodeStep<'a>> {
        let event = match action {
            ActionKind::Deliver(id) => {
                let envelope = before.envelope(*id)?;
                match &envelope.payload {
                    Payload::Protocol(message) => Event::Message(envelope.from.node()?, message),
                    Payload::Request(request) | Payload::RepeatedRequest(request) => {
                        Event::Request(request)
                    }
                    Payload::Reply(_) => return None,
                }
            }
            ActionKind::Fire { timer, .. } => Event::Timer(*timer),
            ActionKind::Restart(_) => Event::Restart,
            ActionKind::Crash(_) => Event::Crash,
            _ => action.command_call().map(|call| Event::Command(call.command, call.argument))?,
        };
        let (node, mut sent, mut replies) = (self.last.touched?, Vec::new(), Vec::new());
        let in_flight = self.last.sent.iter().filter_map(|id| self.envelope(*id));
        let withheld = self.newly_withheld(before, node).iter().map(|(to, payload)| (*to, payload));
        for output in in_flight.map(|it| (it.to, &it.payload)).chain(withheld) {
            match output {
                (Endpoint::Node(to), Payload::Protocol(message)) => sent.push((to, message)),
                (Endpoint::Client(to), Payload::Reply(reply)) => replies.push((to, reply)),
                _ => {}
            }
        }
        let (applied, missed) = (self.last.applied, self.last.missed);
        let (clock_ms, _) = self.clock(node);
        Some(NodeStep {
            node,
            event,
            before,
            after: self,
            sent,
            replies,
            clock_ms,
            applied,
            missed,
            has_data: self.config.clients > 0 || !self.config.disks.is_empty(),
        })
    }

    /// True if the step from `before` to this world has another effect with a rule switched the other way.
    pub fn depends_on(&self, rule: RuleId, before: &World, action: &Action) -> bool {
        let (mut actual, mut other) = (self.clone(), before.clone());
        // A node's hash includes the rules that are off only there, so both worlds get the same rules.
        for world in [&mut actual, &mut other] {
            world.set_rule(rule, self.last.missed.contains(rule));
        }
        other.apply(action).is_err() || other.effect_hash() != actual.effect_hash()
    }

    /// A hash of the nodes that the last step touched, with their timers, and of the messages in flight.
    fn effect_hash(&self) -> u64 {
        let mut hasher = StableHasher::default();
        hasher.write_u64(self.network.fingerprint());
        for slot in self.touched_nodes().map(|node| &self.nodes[node.index()]) {
            hasher.write_u64(slot.hash(self.machine));
            std::hash::Hash::hash(slot.timers(), &mut hasher);
        }
        hasher.finish()
    }

    /// The messages of the last step that wait for a node's disk.
    pub(crate) fn newly_withheld(&self, before: &World, node: NodeId) -> &[(Endpoint, Payload)] {
        let earlier = before.nodes[node.index()].withheld.len();
        self.nodes[node.index()].withheld.get(earlier..).unwrap_or_default()
    }

    pub(crate) fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        self.machine.wording(step)
    }

    /// A hash of a node's fields, without its timers; `None` if the node is down.
    pub fn fields_hash(&self, node: NodeId) -> Option<u64> {
        let mut hasher = StableHasher::default();
        self.machine.hash_node(self.nodes[node.index()].node()?, &mut hasher);
        Some(hasher.finish())
    }
}
