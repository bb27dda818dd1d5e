//! Copies a world with a different seed, to get another random continuation of the same run.

use std::sync::Arc;

use super::{Config, World};
use stdx::stable_hash::{Purpose, draw_between};

impl Config {
    /// Stops the network from losing and duplicating messages by chance.
    pub(crate) fn make_reliable(&mut self) {
        for conditions in std::iter::once(&mut self.network).chain(self.links.values_mut()) {
            conditions.loss_permille = 0;
            conditions.duplicate_permille = 0;
        }
    }
}

impl World {
    /// The same world, whose network loses and copies no further message by chance.
    pub(crate) fn reliable(mut self) -> World {
        Arc::make_mut(&mut self.config).make_reliable();
        self
    }

    /// The same world, whose clients make no further request by themselves.
    pub(crate) fn without_workload(mut self) -> World {
        Arc::make_mut(&mut self.config).workload = None;
        self
    }

    /// The same cluster with a reliable network and no workload. Choices that were set ahead and the delays
    /// of messages in flight are drawn anew, since they have not happened yet.
    pub(crate) fn fork(&self, seed: u64) -> World {
        let mut fork = self.clone().reliable();
        let config = Arc::make_mut(&mut fork.config);
        (config.seed, config.workload) = (seed, None);
        for slot in fork.nodes.iter_mut().filter(|slot| !slot.outcomes.is_empty()) {
            let slot = Arc::make_mut(slot);
            slot.outcomes.clear();
            slot.touch();
        }
        let keeps_losses = config.crash_loses_messages() == Some(true);
        for envelope in self.network.in_flight() {
            let link = self.link(envelope.from, envelope.to);
            let (low, high) = (u64::from(link.delay_min_ms), u64::from(link.delay_max_ms));
            let key = [envelope.id.0.into(), 0, 0];
            let between = |low, high| draw_between(seed, Purpose::Delay, key, low, high);
            let latest_ms = envelope.sent_ms + high;
            let due_ms = if link.ordered || envelope.due_ms > latest_ms {
                envelope.due_ms
            } else if latest_ms < self.now_ms {
                self.now_ms + between(0, high)
            } else {
                between(self.now_ms.max(envelope.sent_ms + low), latest_ms)
            };
            fork.network.set_fate(envelope.id, due_ms, envelope.lost && keeps_losses);
        }
        fork
    }
}
