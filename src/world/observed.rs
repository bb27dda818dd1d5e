//! Gives a protocol's figures read access to a world.

use std::any::Any;

use super::{Payload, World};
use crate::model::history::History;
use crate::model::ids::{MessageId, NodeId, RuleSet, TimerId};
use crate::model::lanes::LaneAdditions;
use crate::model::picture::Picture;
use crate::protocol::observation::{Observed, RecentSteps};
use crate::protocol::{Fault, Opaque};

impl World {
    /// The protocol's figure of these steps.
    pub fn figure(&self, recent: RecentSteps<'_>) -> Picture {
        self.machine.figure(recent)
    }

    /// The errors that the figure's source code raises for the step that led to this world.
    pub fn figure_failures(&self, before: Option<&World>) -> Vec<(NodeId, Fault)> {
        let new =
            self.network.in_flight().filter(|it| before.is_none_or(|old| !old.is_in_flight(it.id)));
        let sent = Vec::from_iter(new.filter_map(|envelope| match &envelope.payload {
            Payload::Protocol(message) => Some((envelope.from.node()?, message)),
            _ => None,
        }));
        let steps: Vec<&dyn Observed> =
            before.into_iter().chain([self]).map(|it| it as &dyn Observed).collect();
        self.machine
            .figure_failures(RecentSteps { steps: &steps, keys: 0, is_manual: false }, &sent)
    }

    /// What the protocol adds to a space-time diagram in the step that led here, with a phase for each of
    /// `sent`.
    pub fn lane_additions(
        &self,
        before: Option<&World>,
        sent: &[MessageId],
    ) -> Option<LaneAdditions> {
        let between_nodes = |id: &MessageId| {
            let envelope = self.network.get(*id)?;
            let Payload::Protocol(message) = &envelope.payload else { return None };
            Some((envelope.from.node()?, message))
        };
        let messages: Vec<_> = sent.iter().filter_map(between_nodes).collect();
        let steps: Vec<&dyn Observed> =
            before.into_iter().chain([self]).map(|it| it as &dyn Observed).collect();
        let mut additions = self
            .machine
            .lane_additions(RecentSteps { steps: &steps, keys: 0, is_manual: false }, &messages)?;
        let mut phases = additions.phases.into_iter();
        additions.phases =
            sent.iter().map(|id| between_nodes(id).and_then(|_| phases.next()?)).collect();
        additions.main = additions.main.map(|main| {
            let mut main = main.into_iter();
            sent.iter().map(|id| between_nodes(id).and_then(|_| main.next()?)).collect()
        });
        Some(additions)
    }
}

impl Observed for World {
    fn node_count(&self) -> u16 {
        self.config.nodes
    }

    fn node(&self, id: NodeId) -> Option<&Opaque> {
        self.nodes[id.index()].node()
    }

    fn disk(&self, id: NodeId) -> &dyn Any {
        self.disk_seen(id)
    }

    fn ghost(&self) -> &Opaque {
        &self.ghost
    }

    fn settings(&self) -> &[u32] {
        &self.config.settings
    }

    fn history(&self) -> &History {
        &self.history
    }

    fn now_ms(&self) -> u64 {
        self.now_ms
    }

    fn rules(&self, id: NodeId) -> RuleSet {
        self.rules_of(id)
    }

    fn violation(&self) -> Option<&str> {
        self.violations().iter().find(|it| it.step == self.step()).map(|it| it.why.as_str())
    }

    fn touched(&self) -> Option<NodeId> {
        self.last.touched
    }

    fn is_in_flight(&self, message: MessageId) -> bool {
        self.network.get(message).is_some()
    }

    fn taken(&self, next: &dyn Observed) -> Option<(NodeId, NodeId, &Opaque)> {
        let envelope = self.network.in_flight().find(|it| !next.is_in_flight(it.id))?;
        let Payload::Protocol(message) = &envelope.payload else { return None };
        Some((envelope.from.node()?, envelope.to.node()?, message))
    }

    fn timer(&self, id: NodeId, timer: TimerId) -> Option<(u64, u64)> {
        let slot = &self.nodes[id.index()];
        let armed = slot.timers().iter().find(|armed| armed.timer == timer)?;
        let due = slot.clock().true_ms(armed.due_local_ms);
        (due < u64::MAX).then(|| (slot.clock().true_ms(armed.armed_local_ms), due))
    }
}
