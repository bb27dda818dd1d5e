//! A world as figures see it.

use std::any::Any;

use super::World;
use crate::model::figure::Figure;
use crate::model::history::History;
use crate::model::ids::{NodeId, TimerId};
use crate::protocol::Opaque;
use crate::protocol::observation::{Observed, RecentSteps};

impl World {
    /// The protocol's figure of these steps.
    pub(crate) fn figure(&self, recent: RecentSteps<'_>) -> Figure {
        self.machine.figure(recent)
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

    fn timer(&self, id: NodeId, timer: TimerId) -> Option<(u64, u64)> {
        let slot = &self.nodes[id.index()];
        let armed = slot.timers().iter().find(|armed| armed.timer == timer)?;
        let due = slot.clock().true_ms(armed.due_local_ms);
        (due < u64::MAX).then(|| (slot.clock().true_ms(armed.armed_local_ms), due))
    }
}
