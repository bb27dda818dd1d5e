//! Converts the share link of a single run into a comparison of two protocols. This serves the main page's
//! entry to Compare, and stored URLs with the parameter `with=`.

use crate::bands::{Reach, Run, WORK_MAX};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::ClientId;
use consensus_playground::model::operation::{GET, PUT};
use consensus_playground::protocols;
use consensus_playground::scenario::comparison::{
    CALLS_MAX, Call, Comparison, FAULTS_MAX, Fault, FaultKind, LENGTH_MS_MAX, Plan,
};
use consensus_playground::scenario::comparison::{side_beside, split_header, with_line};
use consensus_playground::scenario::link::address::Address;
use consensus_playground::scenario::run::Unfolding;
use consensus_playground::scenario::{Pace, Scenario, Step};
use consensus_playground::world::World;
use consensus_playground::world::workload::WORKLOADS;
use stdx::{Phrase, Say};

/// Pairs of a protocol and the protocol to compare it with by default, tried before `USUAL_PARTNERS`.
const PARTNERS: [(&str, &str); 5] = [
    ("raft", "abd"),
    ("gossip", "abd"),
    ("two_phase_commit", "paxos_commit"),
    ("three_phase_commit", "two_phase_commit"),
    ("paxos_commit", "two_phase_commit"),
];
const USUAL_PARTNERS: [&str; 2] = ["raft", "multi_paxos"];
/// The time put between the steps of a manually scheduled run, whose steps have no meaningful times.
const SPACING_MS: u64 = 200;
/// The minimum time allowed for a cluster to start up, or to recover after the last step.
const MARGIN_MS: u64 = 1200;
/// The maximum number of requests generated for one client. More could not be told apart in the figure.
const ROUNDS_MAX: u64 = 12;
/// The number of clients added to a run that has none, since there would be nothing to measure.
const ADDED_CLIENTS: u8 = 2;
/// The placeholder for `Fault::to_ms` until a step of the run ends the fault.
const OPEN: u64 = u64::MAX;

pub fn import(run: &Scenario, address: &Address, at_ms: u64) -> Result<Comparison, Phrase> {
    let mut run = run.clone();
    if run.config.clients == 0 && run.descriptor().operations.contains(&GET) {
        run.config.clients = ADDED_CLIENTS;
    }
    let run = &run;
    let (cluster, first) = split_header(run);
    let mut second = match address.get("with") {
        Some(id) if id == run.descriptor().id => first.clone(),
        Some(id) => side_beside(id, &first),
        None => partner(run, &cluster, &first)?,
    };
    for (name, value) in &address.parameters {
        match name.strip_prefix("set.") {
            Some("rules.off") => second = with_line(&second, &format!("without {value}")),
            Some(id) => second = with_line(&second, &format!("set {id} {value}")),
            None => {}
        }
    }
    let mut comparison = Comparison::new(cluster, [first, second], false)?;
    let mut world = run.entry().world(run.config.clone()).map_err(|error| error.said())?;
    let last_ms = carry_steps(run, &mut world, &mut comparison);
    let has_requests = comparison.vocabulary().is_some();
    let plan = &mut comparison.plan;
    let round_trips = world.sites().iter().flat_map(|site| site.round_trips.iter().copied());
    let round_trip_ms = u64::from(round_trips.fold(2 * run.config.network.delay_max_ms, u32::max));
    let margin_ms = (20 * round_trip_ms).clamp(MARGIN_MS, LENGTH_MS_MAX);
    plan.end_ms =
        (last_ms.unwrap_or(0) + margin_ms).max(at_ms).next_multiple_of(100).min(LENGTH_MS_MAX);
    let needs_warm_up = (last_ms.is_none() && at_ms == 0)
        || comparison.headers.iter().any(|header| elects_too_late(header, plan, margin_ms));
    plan.origin_ms = if needs_warm_up { margin_ms } else { 0 };
    for fault in &mut plan.faults {
        fault.to_ms = fault.to_ms.min(plan.end_ms);
    }
    if has_requests && (run.config.workload.is_some() || plan.calls.is_empty()) {
        generate_calls(&world, round_trip_ms, plan);
    }
    comparison.name_minorities();
    // Without `replicas=equal`, a helper node counts as one of the cluster's nodes, so no node is renumbered.
    let equal =
        (address.get("replicas") == Some("equal")).then(|| comparison.with_equal_replicas());
    equal.flatten().map_or_else(|| Comparison::parse(&comparison.to_string()), Ok)
}

/// True if the protocol of `header`, run without faults or requests, elects its first leader only after the
/// plan's first request or fault.
fn elects_too_late(header: &Scenario, plan: &Plan, margin_ms: u64) -> bool {
    let faults = plan.faults.iter().map(|fault| fault.from_ms);
    let first_ms = faults.chain(plan.calls.iter().map(|call| call.at_ms)).min();
    let Some(first_ms) = first_ms.filter(|ms| *ms < margin_ms) else { return false };
    // Keep the steps up to that time, because they may trigger an election.
    let steps = plan.steps.iter().filter(|step| step.0 <= first_ms).cloned().collect();
    let idle = Plan { end_ms: margin_ms, steps, ..Plan::default() };
    Run::of(header, &idle, Reach::OwnSide, Vec::new())
        .is_ok_and(|run| run.loaded.observer.elections.first().is_some_and(|it| it.0 > first_ms))
}

/// The header lines of the default second side: another protocol that supports the run's operations, or else
/// the run's own protocol with different rules enabled.
fn partner(run: &Scenario, cluster: &str, own: &str) -> Result<String, Phrase> {
    let descriptor = run.descriptor();
    let workload = run.config.workload.map(|it| WORKLOADS[usize::from(it.workload)].operations);
    let mut used = workload.unwrap_or_default().to_vec();
    for step in &run.steps {
        if let Step::Act(ActionKind::Invoke { operation, .. }) = step {
            used.push(operation.kind());
        }
    }
    let best = PARTNERS.iter().filter(|pair| pair.0 == descriptor.id).map(|pair| pair.1);
    let others = best
        .chain(USUAL_PARTNERS)
        .filter(|id| *id != descriptor.id && descriptor.operations.contains(&GET));
    for (_, entry) in others.filter_map(protocols::find) {
        entry.ready().map_err(|missing| missing.to_string())?;
        let lines = side_beside(entry.id(), own);
        let pair = Comparison::new(cluster.to_owned(), [own.to_owned(), lines.clone()], false);
        if pair.is_ok_and(|pair| used.iter().all(|kind| pair.offers(kind))) {
            return Ok(lines);
        }
    }
    let rule =
        descriptor.rules.iter().find(|rule| !rule.protects.is_empty()).or(descriptor.rules.first());
    let off =
        rule.filter(|_| run.config.rules == descriptor.all_rules()).map_or("", |rule| rule.id);
    Ok(with_line(own, &format!("without {off}")))
}

/// Copies the run's steps into the comparison, replaying the run to learn the time of each. Returns the time
/// of the last step copied.
fn carry_steps(run: &Scenario, world: &mut World, comparison: &mut Comparison) -> Option<u64> {
    let has_clock = run.pace == Pace::ByTime;
    let (mut last_ms, mut is_replayed) = (None, true);
    for step in &run.steps {
        if matches!(step, Step::Act(_) | Step::Message(..) | Step::Settle) {
            let at_ms =
                if has_clock { world.now_ms() } else { last_ms.map_or(0, |ms| ms + SPACING_MS) };
            // In a manually scheduled run, a step about a message relies on a delivery order that a timed run
            // does not have, so it is omitted.
            let has_time = if has_clock { is_replayed } else { matches!(step, Step::Act(_)) };
            if has_time && at_ms < LENGTH_MS_MAX {
                last_ms = Some(at_ms);
                if !matches!(step, Step::Act(action) if carry(action, at_ms, world, comparison)) {
                    comparison.plan.steps.push((at_ms, run.step_text(step).to_string()));
                }
            } else {
                comparison.omitted.push(run.step_text(step).to_string());
            }
        }
        is_replayed = is_replayed && has_clock && replay(world, step).is_some();
    }
    last_ms
}

fn replay(world: &mut World, step: &Step) -> Option<()> {
    let mut rest = Unfolding::of(world, step).ok()?;
    while rest.advance(world, Pace::ByTime).ok()? {
        if world.work() > WORK_MAX || world.now_ms() > LENGTH_MS_MAX {
            return None;
        }
    }
    Some(())
}

/// Adds an action to the plan as a request, or as the start or end of a fault. Returns false if that does not
/// express the action, which the caller then keeps as a plain scenario step.
fn carry(action: &ActionKind, at_ms: u64, world: &World, comparison: &mut Comparison) -> bool {
    if let ActionKind::Invoke { client, node, operation } = action.clone() {
        if !comparison.offers(&operation.kind()) || comparison.plan.calls.len() == CALLS_MAX {
            return false;
        }
        let plan = &mut comparison.plan;
        let is_first =
            world.sites().is_empty() && plan.calls.iter().all(|call| call.client != client);
        let home = &mut plan.homes[client.index()];
        *home = node.filter(|_| is_first).unwrap_or(*home);
        let (is_write, node) = (!operation.is_read(), node.filter(|node| node != home));
        plan.calls.push(Call { at_ms, client, is_write, operation: Some(operation), node });
        return true;
    }
    let plan = &mut comparison.plan;
    if let Some(kind) = FaultKind::started_by(action).filter(|_| plan.faults.len() < FAULTS_MAX) {
        plan.faults.push(Fault { kind, from_ms: at_ms, to_ms: OPEN });
        return true;
    }
    let mut has_ended = false;
    for fault in plan.faults.iter_mut().filter(|fault| fault.to_ms == OPEN) {
        let ends = match (fault.kind, action) {
            (FaultKind::Partition(_), ActionKind::HealAll) => true,
            (FaultKind::Crash(node), ActionKind::Restart(other)) => node == *other,
            (FaultKind::SiteFailure(site), &ActionKind::RecoverSite(other)) => site == other,
            (FaultKind::Crash(node), &ActionKind::RecoverSite(site)) => {
                world.sites()[usize::from(site)].members.contains(node)
            }
            _ => false,
        };
        if ends {
            // Within one millisecond, faults end before other steps run. So end the fault 1 ms later if it
            // has only just begun, or if a step at this time, such as `lose-disk`, may rely on it.
            let is_needed =
                fault.from_ms == at_ms || plan.steps.last().is_some_and(|it| it.0 == at_ms);
            (fault.to_ms, has_ended) = (at_ms + u64::from(is_needed), true);
        }
    }
    let mut since_heal = plan.steps.iter().rev().take_while(|step| step.1 != "heal");
    has_ended
        && !(*action == ActionKind::HealAll && since_heal.any(|step| step.1.starts_with("cut ")))
}

/// Adds requests to the plan, spaced so that a healthy cluster keeps up. They come from the run's workload if
/// it has one, and otherwise alternate between reads and writes.
fn generate_calls(world: &World, round_trip_ms: u64, plan: &mut Plan) {
    let config = world.config();
    let clients = u64::from(config.clients).max(1);
    let rest_ms =
        config.workload.map_or(0, |it| u64::from(it.rest_min_ms.midpoint(it.rest_max_ms)));
    let rounds_max = ROUNDS_MAX.min((CALLS_MAX - plan.calls.len()) as u64 / clients);
    let rounds = (plan.end_ms / (rest_ms + 4 * round_trip_ms).max(SPACING_MS)).max(2) - 1;
    let rounds = rounds.min(rounds_max);
    let period_ms = plan.end_ms / (rounds + 1);
    let workload = config.workload.map(|it| &WORKLOADS[usize::from(it.workload)]);
    for round in 0..rounds {
        for client in (0..config.clients).map(ClientId) {
            let at_ms =
                period_ms / 4 + period_ms * (round * clients + u64::from(client.0)) / clients;
            let operation = workload.map(|it| it.operation_in(world, client, round as u32));
            let in_turn = (round + u64::from(client.0)).is_multiple_of(2);
            let is_write = operation.as_ref().map_or(in_turn, |it| !it.is_read());
            let operation =
                operation.filter(|_| workload.is_some_and(|it| it.operations != [GET, PUT]));
            plan.calls.push(Call {
                at_ms: at_ms / 10 * 10,
                client,
                is_write,
                operation,
                node: None,
            });
        }
    }
}
