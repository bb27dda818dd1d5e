//! The run of a sweep without injected faults. Clients follow one of the standard workloads
//! ([`crate::world::workload`]), messages are slow, and a client that gets no quick reply tries the next
//! node. At the end, every client reads every key that was written.

use super::{Chaos, Fault, PERIOD_MS, run_until, violation};
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, NodeId};
use crate::model::operation::{GET, Operation, Text};
use crate::timeline::Timeline;
use crate::world::Config;
use crate::world::repair::PROGRESS_MS;
use crate::world::workload;
use consistency::Model;
use stdx::sorted_map::SortedSet;

/// How long the clients send requests, in simulated milliseconds.
const WORK_MS: u64 = 2_500;
/// The mean time between two calls of a client, in milliseconds.
const REST_MS: u64 = 60;
/// The milliseconds that replicas get to converge after the last write. This allows several rounds of slow
/// anti-entropy on a network that loses a tenth of the messages.
const QUIET_MS: u64 = 20_000;
/// The longest chain of messages from a client's request to its reply that `deliver_all` follows.
const HOPS_MAX: u32 = 8;

/// Makes the network slow, and the clients' retry interval shorter than a reply may take.
pub(super) fn slow_down(config: &mut Config, chaos: &mut Chaos) {
    config.network.delay_max_ms =
        config.network.delay_min_ms + [40, 100, 250][chaos.below(3) as usize];
    config.network.loss_permille /= 4;
    config.client.retry_ms = 15 + chaos.below(120) as u32;
}

/// Runs a randomly chosen client workload for `WORK_MS`, and returns the first invariant violation, if any.
pub(super) fn play(timeline: &mut Timeline, chaos: &mut Chaos) -> Option<Fault> {
    let config = timeline.world().config();
    let (clients, nodes) = (config.clients, config.nodes);
    let carried: Vec<_> = workload::carried(timeline.world().descriptor()).collect();
    let workload = carried.get(chaos.below(carried.len() as u64) as usize)?;
    let mut called = vec![0; usize::from(clients)];
    let mut now_ms = 0;
    while now_ms < WORK_MS {
        now_ms += 1 + chaos.below(2 * REST_MS / u64::from(clients.max(1)));
        run_until(timeline, now_ms, PERIOD_MS);
        let client = ClientId(chaos.below(clients.into()) as u8);
        let count = &mut called[client.index()];
        let operation = workload.operation_in(timeline.world(), client, *count);
        // Clients begin at different nodes, and then stay with whoever answers.
        let node = (*count == 0).then(|| NodeId(u16::from(client.0) % nodes));
        // The request is refused if the client is still waiting for its previous reply.
        if timeline.act_now(ActionKind::Invoke { client, node, operation }).is_ok() {
            *count += 1;
        }
        if let Some(found) = violation(timeline) {
            return Some(found);
        }
    }
    None
}

/// Makes every client read every written key. Unless the protocol is linearizable, this happens twice, each
/// time after a quiet period, since the first reads may trigger read repair. Messages are then delivered at
/// once, because an eventual guarantee holds only while no node is wrongly suspected.
pub(super) fn read_in_the_end(timeline: &mut Timeline) -> Option<Fault> {
    let is_late = !timeline.world().promises().implies(Model::Linearizable);
    for quiet_ms in if is_late { [QUIET_MS, QUIET_MS / 4].as_slice() } else { &[0] } {
        run_until(timeline, timeline.world().now_ms() + quiet_ms, PERIOD_MS);
        read_all(timeline, is_late);
    }
    violation(timeline)
}

/// The keys whose values an operation changes.
fn written(operation: &Operation) -> Vec<&Text> {
    match operation {
        Operation::Put { key, .. }
        | Operation::Append { key, .. }
        | Operation::Cas { key, .. }
        | Operation::Delete { key }
        | Operation::Stamp { key } => vec![key],
        Operation::Transfer { payer, payee, .. } => vec![payer, payee],
        _ => Vec::new(),
    }
}

/// Delivers all messages in flight and those that they trigger, for `HOPS_MAX` rounds.
fn deliver_all(timeline: &mut Timeline) {
    for _ in 0..HOPS_MAX {
        let mut in_flight = Vec::new();
        timeline.world().for_each_message(&mut |message| in_flight.push(message.id));
        for id in in_flight {
            // This may be refused, because delivering one message can remove another.
            let _ = timeline.act_now(ActionKind::Deliver(id));
        }
    }
}

/// Makes every client read every written key, the clients being spread over the nodes. If `is_quick`,
/// messages are delivered without delay.
fn read_all(timeline: &mut Timeline, is_quick: bool) {
    let world = timeline.world();
    if !world.descriptor().operations.contains(&GET) {
        return;
    }
    let (clients, nodes) = (world.config().clients, world.config().nodes);
    let records = world.history().records().iter();
    let keys: SortedSet<Text> =
        records.flat_map(|record| written(&record.operation)).cloned().collect();
    let is_idle = |timeline: &Timeline, client: ClientId| {
        timeline.world().client(client).is_none_or(|client| client.open.is_none())
    };
    for key in keys.iter() {
        for client in (0..clients).map(ClientId) {
            let node = Some(NodeId(u16::from(client.0) % nodes));
            let operation = Operation::Get { key: key.clone() };
            // The request is refused if the client is still waiting for a reply, which is harmless.
            let _ = timeline.act_now(ActionKind::Invoke { client, node, operation });
        }
        if is_quick {
            deliver_all(timeline);
        }
        // Count time separately, because the simulation's clock does not advance without events.
        let mut now_ms = timeline.world().now_ms();
        let end_ms = now_ms + u64::from(PROGRESS_MS);
        while now_ms < end_ms && !(0..clients).map(ClientId).all(|client| is_idle(timeline, client))
        {
            now_ms += REST_MS;
            run_until(timeline, now_ms, PERIOD_MS);
        }
    }
}
