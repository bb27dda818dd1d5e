//! The texts of the table of failures apart from its cells: headings, remarks, names of faults and durations.
//! The Chinese translations are in content/words/zh/failures.json.

use stdx::{Phrase, phrase};

use super::Experiment;
use super::fault::Fault;
use super::models::{SERVICE_NODE, Service};
use super::plan::Plan;
use super::trial::{Gap, Trial};
use crate::model::ids::NodeId;
use crate::model::operation::{APPEND, PUT};
use crate::protocol::Setting;

fn seconds(ms: u64) -> String {
    let tenths = (ms + 50) / 100;
    match (ms, tenths % 10) {
        (..1000, _) => format!("0.{:02}", ms / 10),
        (_, 0) => (tenths / 10).to_string(),
        (_, tenth) => format!("{}.{tenth}", tenths / 10),
    }
}

/// Formats a range of durations. Both ends share one unit, so that the range fits a narrow column.
pub(super) fn range(low_ms: u64, high_ms: u64) -> Phrase {
    let span =
        |low: String, high: String| if low == high { low } else { format!("{low}–{high}") };
    match high_ms {
        ..1000 => phrase!("{0} ms", span(low_ms.to_string(), high_ms.to_string())),
        _ => phrase!("{0} s", span(seconds(low_ms), seconds(high_ms))),
    }
}

pub(super) fn duration(ms: u64) -> Phrase {
    range(ms, ms)
}

pub(super) fn names(plan: &Plan, sites: &[usize]) -> Phrase {
    Phrase::list(&sites.iter().map(|site| &plan.sites[*site].name).collect::<Vec<_>>())
}

fn leading_site(plan: &Plan, leader: Option<NodeId>) -> Option<&str> {
    Some(&plan.sites[plan.site_of(leader)?].name)
}

pub(super) fn no_write(plan: &Plan) -> Phrase {
    phrase!(
        "No write succeeds within {0}, even without a failure. Check that the timeouts of the protocol \
         and its clients are longer than the round trips.",
        duration(plan.patience_ms())
    )
}

pub(super) fn headings() -> Vec<Phrase> {
    vec![
        phrase!("What if…"),
        phrase!("Still writes?"),
        phrase!("Acknowledged writes lost?"),
        phrase!("Recovery time"),
    ]
}

/// The remarks below the table: first which runs were made, then caveats about the results.
pub(super) fn remarks(experiment: &Experiment, runs: usize) -> Vec<Phrase> {
    let Experiment { plan, samples, unusable, .. } = experiment;
    let mut remarks = vec![match runs {
        1 => phrase!("Each row is one run."),
        runs => phrase!("Each row sums up {0|run|runs} with different seeds and keys.", runs),
    }];
    let (first, mut leading) = (samples[0].baseline.leader, experiment.leading_sites());
    leading = (0..plan.sites.len()).filter(|site| leading.contains(site)).collect();
    remarks.extend(match leading[..] {
        _ if samples.iter().all(|it| it.baseline.leader == first) => {
            first.map(|node| phrase!("At first, {0} leads.", node))
        }
        [] | [_] => Some(phrase!("At first, {0} leads.", names(plan, &leading))),
        _ => Some(phrase!("The sites {0} take turns to lead.", names(plan, &leading))),
    });
    if samples[0].cases.iter().any(|(_, prelude)| prelude.is_some()) {
        remarks.push(phrase!(
            "In further runs, replication lags or a link breaks before the failure."
        ));
    }
    if plan.writes_once() {
        remarks.push(phrase!("Only one value is ever chosen, so the failure precedes all writes."));
    } else if ![PUT, APPEND].contains(&plan.write_kind) {
        remarks.push(phrase!("The writes are “{0}” requests.", plan.write_kind.name));
    }
    if plan.has_short_election_timeout {
        remarks.push(phrase!(
            "The election timeout can be shorter than a round trip, so elections may fail. Try a longer \
             timeout."
        ));
    }
    if let Some([heartbeat, timeout]) = plan.model.slow_heartbeat(&plan.basis) {
        remarks.push(phrase!(
            "Healthy nodes time out, since {0} is no longer than {1}. Try a longer timeout.",
            timeout,
            heartbeat
        ));
    }
    remarks.extend(limits_of_the_model(experiment));
    let is_semi_synchronous =
        |(it, value): (&Setting, &u32)| it.print(*value) == "semi-synchronous";
    if plan
        .basis
        .descriptor()
        .settings
        .iter()
        .zip(&plan.basis.config.settings)
        .any(is_semi_synchronous)
    {
        remarks.push(phrase!(
            "Any backup's acknowledgement counts. A system that waits for one named standby also pauses \
             when that standby is lost."
        ));
    }
    if *unusable > 0 {
        remarks.push(phrase!(
            "Runs left out, since no write succeeded before the failure: {0}.",
            unusable
        ));
    }
    remarks
}

/// Remarks on where the results may not carry over to the real systems that the model stands for.
fn limits_of_the_model(Experiment { plan, samples, .. }: &Experiment) -> Vec<Phrase> {
    let trials = || samples.iter().flat_map(|sample| sample.trials.iter().flatten());
    let (mut remarks, timeouts) = (Vec::new(), plan.model.timeouts(&plan.basis));
    if trials().any(|trial| trial.recovery_ms.is_some())
        && !timeouts.is_empty()
        && timeouts.iter().all(|(setting, ms)| *ms == setting.default)
    {
        remarks.push(phrase!("The timeouts are the model's defaults: set those of your system."));
    }
    remarks.extend(plan.model.service.map(|service| match plan.spanning_service() {
        None if plan.witness().is_some() => phrase!(
            "{0} is a single witness. For a service with a member in every site, put it beside a replica.",
            SERVICE_NODE
        ),
        None => phrase!(
            "{0} stands for {1}, whose quorum needs three sites to survive the loss of any one.",
            SERVICE_NODE,
            service.name()
        ),
        _ => phrase!(
            "{0} stands for {1}, as a quorum with a member in each site.",
            SERVICE_NODE,
            service.name()
        ),
    }));
    if plan.witness().is_some() {
        remarks.push(phrase!(
            "Here the witness alone decides on failover. Where the standby decides, as in repmgr, \
             a cut link between primary and standby can give two primaries."
        ));
    }
    if plan.model.service == Some(Service::Views) && trials().any(Trial::has_two_primaries) {
        remarks
            .push(phrase!("This model does not fence an old primary, as a leader's lease would."));
    }
    let led_detours =
        || trials().filter(|it| it.fault.has_detour(plan) && it.first_leader.is_some());
    if led_detours().any(|it| it.cause.is_some() && !it.writers().is_empty()) {
        remarks.push(phrase!("In this model no node forwards a write around a cut link."));
    }
    if plan.model.simplifies_elections && led_detours().any(|it| it.leader != it.first_leader) {
        remarks.push(phrase!(
            "This model simplifies elections: a node that cannot reach the leader deposes it."
        ));
    }
    if plan.samples_min > 1 {
        remarks.push(phrase!(
            "This model places each key on some of the nodes, without regard to sites."
        ));
    }
    remarks
}

pub(super) fn before(plan: &Plan, leader: Option<NodeId>) -> Phrase {
    match leading_site(plan, leader) {
        Some(site) => phrase!("no failure: {0} leads", site),
        None => phrase!("no failure"),
    }
}

pub(super) fn during(plan: &Plan, trial: &Trial) -> Phrase {
    match leading_site(plan, trial.leader).filter(|_| !trial.writers().is_empty()) {
        Some(site) => phrase!("with failure: {0} leads", site),
        None => phrase!("with failure"),
    }
}

pub(super) fn latency(ms: Option<u64>, has_failed: bool) -> Phrase {
    match ms {
        Some(ms) => duration(ms),
        None if has_failed => phrase!("failed"),
        None => phrase!("cannot write"),
    }
}

pub(super) fn name(plan: &Plan, fault: Fault) -> Phrase {
    match fault {
        Fault::Fails(site) => phrase!("{0} fails", plan.sites[site].name),
        Fault::CutOff(site) => phrase!("{0} is cut off", plan.sites[site].name),
        Fault::LinkCut(..) if fault.splits(plan) => phrase!("The link is cut"),
        Fault::LinkCut(one, other) => {
            phrase!("The link {0}–{1} is cut", plan.sites[one].name, plan.sites[other].name)
        }
    }
}

pub(super) fn nodes_left(plan: &Plan, fault: Fault) -> Option<Phrase> {
    let Fault::Fails(site) = fault else { return None };
    let (all, left) =
        (plan.replicas().len(), plan.replicas().without(plan.sites[site].members.nodes()).len());
    Some(match plan.service() {
        Some(_) => phrase!("{0} of {1|replica|replicas} left", left, all),
        None => phrase!("{0} of {1|node|nodes} left", left, all),
    })
}

pub(super) fn gap(gap: Gap) -> Phrase {
    match gap {
        Gap::NoReads => phrase!("no read returns a write"),
        Gap::Unanswered => phrase!("reads get no answer"),
    }
}
