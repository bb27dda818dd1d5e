//! Turns timers into calls of `tick`. A follower's ticks come in batches, so that an election timeout is one
//! step, and its random length is drawn by the playground.

use guest::Context;
use raft::{Config, INVALID_ID};

use crate::descriptor::{ELECTION, HEARTBEAT, LEASE, TICK};
use crate::{RawNode, is_leader};

const LEASE_TICKS: usize = 3;
pub const ELECTION_TICKS: usize = LEASE_TICKS + 1;

pub fn config(id: u64) -> Config {
    Config {
        heartbeat_tick: 1,
        election_tick: LEASE_TICKS,
        min_election_tick: ELECTION_TICKS,
        max_election_tick: ELECTION_TICKS + 1,
        ..Config::new(id)
    }
}

pub struct Clock {
    tick_ms: u32,
    was_leader: bool,
}

impl Clock {
    pub fn new(context: &Context) -> Self {
        Clock { tick_ms: context.setting(TICK), was_leader: false }
    }

    pub fn on_timer(&self, context: &mut Context, raw: &mut RawNode, timer: &str) {
        let elapsed = raw.raft.election_elapsed;
        let ticks = match timer {
            HEARTBEAT => {
                context.arm(HEARTBEAT, self.tick_ms, self.tick_ms);
                1
            }
            LEASE => LEASE_TICKS.saturating_sub(elapsed),
            _ => {
                // A node that may not campaign yet does not reset its timeout.
                self.arm_election(context);
                ELECTION_TICKS.saturating_sub(elapsed).max(1)
            }
        };
        (0..ticks).for_each(|_| _ = raw.tick());
    }

    /// Brings the timers in line with the library, after a step.
    pub fn arm(&mut self, context: &mut Context, raw: &mut RawNode) {
        let leads = is_leader(raw);
        match (std::mem::replace(&mut self.was_leader, leads), leads) {
            (false, true) => {
                context.disarm(ELECTION);
                context.disarm(LEASE);
                context.arm(HEARTBEAT, self.tick_ms, self.tick_ms);
            }
            (true, false) => context.disarm(HEARTBEAT),
            _ => {}
        }
        if leads || raw.raft.election_elapsed > 0 {
            return;
        }
        // The first tick comes at once, so that zero always means that the library has reset its timeout.
        raw.tick();
        self.arm_election(context);
        match raw.raft.check_quorum && raw.raft.leader_id != INVALID_ID {
            true => context.arm(LEASE, self.lease_ms(), self.lease_ms()),
            false => context.disarm(LEASE),
        }
    }

    fn arm_election(&self, context: &mut Context) {
        context.arm(ELECTION, self.lease_ms(), 2 * self.lease_ms());
    }

    fn lease_ms(&self) -> u32 {
        LEASE_TICKS as u32 * self.tick_ms
    }
}
