//! Makes a comparison of a run's link: for the main page's entry, and for stored addresses with `with=`.

use super::edit::{side_beside, split_header, with_line};
use crate::model::action::ActionKind;
use crate::model::ids::ClientId;
use crate::model::operation::{GET, PUT};
use crate::page::bands::{Reach, Run, WORK_MAX};
use crate::protocols;
use crate::scenario::comparison::{
    CALLS_MAX, Call, Comparison, FAULTS_MAX, Fault, FaultKind, LENGTH_MS_MAX, Plan,
};
use crate::scenario::link::address::Address;
use crate::scenario::run::Unfolding;
use crate::scenario::{Pace, Scenario, Step};
use crate::world::World;
use crate::world::workload::WORKLOADS;
use stdx::{Phrase, Say};

/// Protocols that are best compared with another than those of `USUAL_PARTNERS`.
const PARTNERS: [(&str, &str); 5] = [
    ("raft", "abd"),
    ("gossip", "abd"),
    ("two_phase_commit", "paxos_commit"),
    ("three_phase_commit", "two_phase_commit"),
    ("paxos_commit", "two_phase_commit"),
];
const USUAL_PARTNERS: [&str; 2] = ["raft", "multi_paxos"];
/// The time between the steps of a run that has no clock.
const SPACING_MS: u64 = 200;
/// The least time in which a cluster starts or recovers.
const MARGIN_MS: u64 = 1200;
/// More generated requests of one client could not be told apart.
const ROUNDS_MAX: u64 = 12;
/// A run without clients would have nothing to measure.
const ADDED_CLIENTS: u8 = 2;
/// The end of a fault that no step has ended yet.
const OPEN: u64 = u64::MAX;

pub fn import(run: &Scenario, address: &Address, at_ms: u64) -> Result<Comparison, Phrase> {
    let mut run = run.clone();
    if run.config.clients == 0 && run.sheet().operations.contains(&GET) {
        run.config.clients = ADDED_CLIENTS;
    }
    let run = &run;
    let (cluster, first) = split_header(run);
    let mut second = match address.get("with") {
        Some(id) if id == run.sheet().id => first.clone(),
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
    // Addresses without this parameter keep the numbers of their nodes.
    let equal =
        (address.get("replicas") == Some("equal")).then(|| comparison.with_equal_replicas());
    equal.flatten().map_or_else(|| Comparison::parse(&comparison.to_string()), Ok)
}

/// True if a side, left undisturbed, gets its first leader only after the first request or fault.
fn elects_too_late(header: &Scenario, plan: &Plan, margin_ms: u64) -> bool {
    let faults = plan.faults.iter().map(|fault| fault.from_ms);
    let first_ms = faults.chain(plan.calls.iter().map(|call| call.at_ms)).min();
    let Some(first_ms) = first_ms.filter(|ms| *ms < margin_ms) else { return false };
    // The run's earlier steps may bring about an election.
    let steps = plan.steps.iter().filter(|step| step.0 <= first_ms).cloned().collect();
    let idle = Plan { end_ms: margin_ms, steps, ..Plan::default() };
    Run::of(header, &idle, Reach::OwnSide, Vec::new())
        .is_ok_and(|run| run.loaded.observer.elections.first().is_some_and(|it| it.0 > first_ms))
}

/// A protocol that takes the run's requests, or else the run's own with other rules.
fn partner(run: &Scenario, cluster: &str, own: &str) -> Result<String, Phrase> {
    let sheet = run.sheet();
    let workload = run.config.workload.map(|it| WORKLOADS[usize::from(it.workload)].operations);
    let mut used = workload.unwrap_or_default().to_vec();
    for step in &run.steps {
        if let Step::Act(ActionKind::Invoke { operation, .. }) = step {
            used.push(operation.kind());
        }
    }
    let best = PARTNERS.iter().filter(|pair| pair.0 == sheet.id).map(|pair| pair.1);
    let others =
        best.chain(USUAL_PARTNERS).filter(|id| *id != sheet.id && sheet.operations.contains(&GET));
    for (_, entry) in others.filter_map(protocols::find) {
        entry.ready().map_err(|missing| missing.to_string())?;
        let lines = side_beside(entry.id(), own);
        let pair = Comparison::new(cluster.to_owned(), [own.to_owned(), lines.clone()], false);
        if pair.is_ok_and(|pair| used.iter().all(|kind| pair.offers(kind))) {
            return Ok(lines);
        }
    }
    let rule = sheet.rules.iter().find(|rule| !rule.protects.is_empty()).or(sheet.rules.first());
    let off = rule.filter(|_| run.config.rules == sheet.all_rules()).map_or("", |rule| rule.id);
    Ok(with_line(own, &format!("without {off}")))
}

/// Replays the run to learn the time of each step. Returns the time of the last step that is carried over.
fn carry_steps(run: &Scenario, world: &mut World, comparison: &mut Comparison) -> Option<u64> {
    let has_clock = run.pace == Pace::ByTime;
    let (mut last_ms, mut is_replayed) = (None, true);
    for step in &run.steps {
        if matches!(step, Step::Act(_) | Step::Message(..) | Step::Settle) {
            let at_ms =
                if has_clock { world.now_ms() } else { last_ms.map_or(0, |ms| ms + SPACING_MS) };
            // Without a clock, a step about a message depends on an order of delivery that a timed run lacks.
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

/// Returns false for an action that is neither a request nor an end of a fault.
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
            // Within a millisecond faults end first, but an earlier step such as `lose-disk` may need one.
            let is_needed =
                fault.from_ms == at_ms || plan.steps.last().is_some_and(|it| it.0 == at_ms);
            (fault.to_ms, has_ended) = (at_ms + u64::from(is_needed), true);
        }
    }
    let mut since_heal = plan.steps.iter().rev().take_while(|step| step.1 != "heal");
    has_ended
        && !(*action == ActionKind::HealAll && since_heal.any(|step| step.1.starts_with("cut ")))
}

/// Puts the run's workload, or else reads and writes, on a schedule that a healthy cluster keeps up with.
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
