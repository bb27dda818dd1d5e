//! Groups a comparison's requests by where their clients are, and measures each group. Latency counts from
//! the time at which a request was due, even if its client was blocked and never sent it.

use serde::Serialize;

use super::side::Side;
use super::trial::Trial;
use crate::bands::Sent;
use consensus_playground::model::operation::GET;
use consensus_playground::scenario::comparison::{Call, Fault, FaultKind, Plan};
use consensus_playground::world::Config;

/// Which requests are measured: all (`Whole`) if none overlaps a fault, otherwise those that overlap one. The
/// other variants name the kind of that fault, or `Faults` if the plan has several.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Period {
    Whole,
    Partition,
    Crash,
    Fail,
    Loss,
    Faults,
}

/// Where a client is when its request meets a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Location {
    /// No fault separates the clients.
    Anywhere,
    Majority,
    /// The client is neither cut off nor in a failed site, but is not known to be with a majority.
    Elsewhere,
    CutOff,
    FailedSite,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Group {
    pub location: Location,
    pub clients: Vec<usize>,
    /// True if all measured requests are reads, which say nothing about writes.
    #[serde(rename = "onlyReads")]
    pub only_reads: bool,
    /// For each request, its index in `Plan::calls` and the deadline for its answer, in milliseconds.
    #[serde(skip)]
    pub calls: Vec<(usize, u64)>,
}

#[derive(Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Measure {
    pub due: u32,
    /// The number of requests answered without a refusal, before the faults ended or at the usual speed.
    pub answered: u32,
    /// The number of requests that are still unanswered at the end of the figure.
    pub unanswered: u32,
    /// The number of requests that were refused or aborted.
    pub refused: u32,
    /// The number of answered reads for which it can be decided whether they are stale.
    pub reads: u32,
    pub stale: u32,
    /// The longest wait for an answer. It is only a lower bound if a request is unanswered.
    pub longest_ms: u64,
    /// True if the faults delayed a request.
    pub waits: bool,
    /// True if a request waits until the faults end. `longest_ms` then reflects the length of the faults, not
    /// the speed of the protocol.
    pub awaits_end: bool,
}

/// The first time at which the request at index `call` is pending, on either side, while a fault is active.
/// `None` if it overlaps no fault.
fn meets_fault_ms(plan: &Plan, call: usize, sides: &[Side]) -> Option<u64> {
    let due_ms = plan.calls[call].at_ms;
    let ends = sides
        .iter()
        .map(|side| side.operations[call].answered_ms.or(side.operations[call].gave_up_ms));
    let closed_ms = ends.map(|ms| ms.unwrap_or(plan.end_ms)).fold(due_ms + 1, u64::max);
    let met = plan.faults.iter().filter(|fault| fault.from_ms < closed_ms && due_ms < fault.to_ms);
    met.map(|fault| fault.from_ms.max(due_ms)).min()
}

pub fn groups(plan: &Plan, config: &Config, sides: &[Side]) -> (Period, Vec<Group>) {
    let sites = &config.sites;
    let met_ms = |call| meets_fault_ms(plan, call, sides);
    let period = match plan.faults[..] {
        _ if (0..plan.calls.len()).all(|call| met_ms(call).is_none()) => Period::Whole,
        [Fault { kind: FaultKind::Partition(_) | FaultKind::PartitionOf(_), .. }] => {
            Period::Partition
        }
        [Fault { kind: FaultKind::Crash(_) | FaultKind::CrashOf(_), .. }] => Period::Crash,
        [Fault { kind: FaultKind::SiteFailure(_), .. }] => Period::Fail,
        [_] => Period::Loss,
        _ => Period::Faults,
    };
    let mut groups =
        [Location::Elsewhere, Location::CutOff, Location::FailedSite].map(|location| Group {
            location,
            clients: Vec::new(),
            only_reads: false,
            calls: Vec::new(),
        });
    for (index, call) in plan.calls.iter().enumerate() {
        if period == Period::Whole {
            groups[0].calls.push((index, plan.end_ms));
        } else if let Some(at_ms) = met_ms(index) {
            let own = |fault: &&Fault| fault.affects(call.client, sites);
            let ranks =
                plan.faults_at(at_ms).filter(own).map(|it| 2 - usize::from(it.is_partition()));
            let rank = ranks.max().unwrap_or(0);
            // The deadline is the end of the faults that affect this client, or of all faults if none does.
            // An answer after the client's partition has healed must not count just because another fault
            // lasts.
            let mut deadline_ms = at_ms;
            while let Some(fault) = plan.faults_at(deadline_ms).find(|it| rank == 0 || own(it)) {
                deadline_ms = fault.to_ms;
            }
            groups[rank].calls.push((index, deadline_ms));
        }
    }
    let is_minority =
        |fault: &Fault| 2 * fault.members(sites).nodes().len().max(1) < config.nodes.into();
    if period == Period::Partition && is_minority(&plan.faults[0]) {
        groups[0].location = Location::Majority;
    } else if groups[1..].iter().all(|group| group.calls.is_empty()) {
        groups[0].location = Location::Anywhere;
    }
    for Group { clients, only_reads, calls, .. } in &mut groups {
        let is_read = |call: &Call| match &call.operation {
            Some(operation) => operation.kind() == GET,
            None => !call.is_write,
        };
        *only_reads = calls.iter().all(|it| is_read(&plan.calls[it.0]));
        let has_call =
            |client: &usize| calls.iter().any(|it| plan.calls[it.0].client.index() == *client);
        clients.extend((0..plan.homes.len()).filter(has_call));
    }
    (period, groups.into_iter().filter(|group| !group.calls.is_empty()).collect())
}

impl Group {
    pub fn measure(&self, plan: &Plan, side: &Side, trial: &Trial) -> Measure {
        let mut measure = Measure::default();
        for &(call, deadline_ms) in &self.calls {
            let Sent { answered_ms, stale_at_ms, waits, .. } = side.operations[call];
            let (fate, is_answered) = (trial.fates[call], answered_ms.is_some());
            measure.due += 1;
            measure.answered += u32::from(
                answered_ms.is_some_and(|ms| ms <= deadline_ms || !waits) && !fate.is_refusal,
            );
            measure.unanswered += u32::from(answered_ms.is_none());
            measure.refused += u32::from(is_answered && fate.is_refusal);
            measure.reads += u32::from(is_answered && fate.is_judged);
            measure.stale += u32::from(stale_at_ms.is_some());
            let wait_ms = answered_ms.unwrap_or(plan.end_ms) - plan.calls[call].at_ms;
            measure.longest_ms = measure.longest_ms.max(wait_ms);
            measure.waits |= waits;
            measure.awaits_end |= fate.awaits_end();
        }
        measure
    }
}
