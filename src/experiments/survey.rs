//! Latency and staleness of a configuration, over many seeds.
//!
//! In each run client A writes a key twice; the first write lets the cluster start and is not counted.
//! When the second is acknowledged, the run forks. In each fork client B waits for a different time and
//! then reads, at a node that changes with the seed. A read is stale if it misses the second write.
//! Neither client pays for finding a leader, and no request waits for an earlier one.

use serde::Serialize;

use super::register::{self, get, put};
use crate::history::staleness;
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, NodeId};
use crate::model::operation::Operation;
use crate::scenario::Scenario;
use crate::world::{Schedule, World};
use stdx::{Phrase, Say, compact_sort};

const WRITER: ClientId = ClientId(0);
const READER: ClientId = ClientId(1);
/// The initial list of delays between a write's acknowledgement and the read, in quarters of the longest link
/// delay.
const WAITS: [u64; 8] = [0, 1, 2, 4, 8, 16, 32, 64];
/// The maximum number of simulator actions for one wait or operation. An operation that needs more counts as
/// unanswered.
const ACTIONS_MAX: u32 = 20_000;

/// The latency and staleness measurements, collected over all seeds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Survey {
    /// The latencies of the acknowledged writes in milliseconds, sorted.
    pub writes_ms: Vec<u64>,
    /// The latencies in milliseconds of the answered reads that began right after the write, sorted.
    pub reads_ms: Vec<u64>,
    /// The counts of reads and stale reads, for each delay after the write's acknowledgement.
    pub staleness: Vec<ReadsAfter>,
}

/// The reads that began a certain time after the write was acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct ReadsAfter {
    /// The time from the write's acknowledgement to the start of the read, in milliseconds.
    pub wait_ms: u64,
    /// The number of answered reads.
    pub reads: u32,
    /// The number of answered reads that missed the write.
    pub stale: u32,
}

/// Measures write latency, read latency and staleness of a scenario's cluster with the seeds from 1 to
/// `seeds`. The scenario's steps, disks and workload are ignored.
///
/// # Errors
///
/// Fails if the protocol has no register, or if the cluster cannot start.
pub fn survey(scenario: &Scenario, seeds: u32) -> Result<Survey, Phrase> {
    let mut header = scenario.clone();
    header.config.clients = header.config.clients.max(2);
    let delay_ms = register::prepare(&mut header)?;
    let write_at = register::nearest_nodes(&header.config, WRITER)[0];
    register::place_beside(&mut header.config, WRITER, write_at);
    let read_nodes = register::nearest_nodes(&header.config, READER);

    let mut waits_ms = WAITS.map(|quarters| quarters * delay_ms.max(4) / 4).to_vec();
    let mut survey = Survey::empty(&waits_ms);
    let mut remaining = 1..=seeds;
    while let Some(seed) = remaining.next() {
        let read_at = read_nodes[seed as usize % read_nodes.len()];
        let mut config = header.config.clone();
        config.seed = seed.into();
        register::place_beside(&mut config, READER, read_at);
        let world = header.entry().world(config).map_err(|error| error.said())?;
        survey.add(world, delay_ms, write_at, read_at);
        // If reads are still stale after the longest delay, add one twice as long and rerun all seeds.
        let last = survey.staleness[waits_ms.len() - 1];
        if last.stale > 0 && last.wait_ms < header.config.client.patience_ms.into() {
            waits_ms.push(2 * last.wait_ms);
            (survey, remaining) = (Survey::empty(&waits_ms), 1..=seeds);
        }
    }
    for latencies in [&mut survey.writes_ms, &mut survey.reads_ms] {
        compact_sort::by_number(latencies, |ms| *ms);
    }
    Ok(survey)
}

impl Survey {
    fn empty(waits_ms: &[u64]) -> Self {
        let points = waits_ms.iter().map(|&wait_ms| ReadsAfter { wait_ms, reads: 0, stale: 0 });
        Survey { staleness: points.collect(), ..Survey::default() }
    }

    /// Performs one run and adds its measurements. Returns `None` if a write fails or a wait cannot complete.
    fn add(
        &mut self,
        mut world: World,
        delay_ms: u64,
        write_at: NodeId,
        read_at: NodeId,
    ) -> Option<()> {
        call(&mut world, WRITER, write_at, put(1))?;
        let settled_ms = world.now_ms() + register::settling_ms(&world, delay_ms);
        wait_until(&mut world, settled_ms)?;
        // Find the node that serves each request in a copy of the state, so the measured run warms no cache.
        let server = |client, node, operation| {
            call(&mut world.clone(), client, node, operation).map_or(node, |answer| answer.server)
        };
        let (write_at, read_at) =
            (server(WRITER, write_at, put(2)), server(READER, read_at, get()));
        self.writes_ms.push(call(&mut world, WRITER, write_at, put(2))?.latency_ms);
        let written_ms = world.now_ms();
        for point in &mut self.staleness {
            wait_until(&mut world, written_ms + point.wait_ms)?;
            let mut fork = world.clone();
            let latency = call(&mut fork, READER, read_at, get()).map(|answer| answer.latency_ms);
            self.reads_ms.extend(latency.filter(|_| point.wait_ms == 0));
            let found = staleness(fork.history().records());
            point.reads += found.reads;
            point.stale += found.stale;
        }
        Some(())
    }
}

fn wait_until(world: &mut World, until_ms: u64) -> Option<()> {
    for _ in 0..ACTIONS_MAX {
        match world.next_action(Schedule::ByTime).filter(|next| next.at_ms <= until_ms) {
            Some(next) => world.apply(&next).ok()?,
            None if world.now_ms() >= until_ms => return Some(()),
            None => return world.apply(&ActionKind::Wait.at(until_ms)).ok(),
        }
    }
    None
}

struct Answer {
    latency_ms: u64,
    /// The node that accepted the request. In chain replication, a different node sends the reply.
    server: NodeId,
}

/// Sends an operation to `node` and simulates until it completes; `None` unless it succeeds.
fn call(world: &mut World, client: ClientId, node: NodeId, operation: Operation) -> Option<Answer> {
    let invoke = ActionKind::Invoke { client, node: Some(node), operation };
    world.apply(&invoke.at(world.now_ms())).ok()?;
    let mut asked = vec![node];
    for _ in 0..ACTIONS_MAX {
        let action = world.next_action(Schedule::ByTime)?;
        world.apply(&action).ok()?;
        let contact = world.client(client)?.contact;
        if world.is_idle(client) {
            let record =
                world.history().records().last().filter(|last| register::has_succeeded(last))?;
            let server = if asked.contains(&contact) { contact } else { asked[0] };
            return Some(Answer { latency_ms: world.now_ms() - record.call_ms, server });
        }
        // A retry adds a node to those that may hold the request, whereas a redirection replaces the last
        // one.
        if action.kind != ActionKind::Retry(client) {
            asked.pop();
        }
        asked.push(contact);
    }
    None
}
