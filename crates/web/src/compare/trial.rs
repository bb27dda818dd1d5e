//! A *trial* is the outcome of each request in one side's run with one seed. The run continues past the end
//! of the figure, to tell slow requests from blocked ones.

use super::timeouts::timeouts_of;
use crate::bands::Run;
use consensus_playground::experiments::load::Request;
use consensus_playground::experiments::register::{has_succeeded, reads_unwritten_value};
use consensus_playground::scenario::comparison::Fault;

/// After the figure ends, a run continues for this time plus `AFTERWARDS_TIMEOUTS` times its longest timeout.
/// A request that is still open then counts as never answered.
const AFTERWARDS_MS: u64 = 1000;
const AFTERWARDS_TIMEOUTS: u64 = 3;
const AFTERWARDS_MS_MAX: u64 = 60_000;
/// The interval, in simulated time, at which `finish` checks whether the requests have been answered.
const LOOK_EVERY_MS: u64 = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Trial {
    /// The index of the first invariant that is violated before the figure ends.
    pub violation: Option<u8>,
    /// The outcome of each request, in the order of the plan.
    pub fates: Vec<Fate>,
}

/// The outcome of one request. Waiting times count from when the request was due, not from when it was sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Fate {
    /// The time until the answer; `None` if the request is never answered.
    pub wait_ms: Option<u64>,
    /// How long the request would wait if a fault continued; `None` unless its end clearly shortened it.
    pub lasting_wait_ms: Option<u64>,
    /// True if the request cannot be served as long as the faults last.
    pub is_blocked: bool,
    /// A bit for each fault of the plan that blocks the request even if the other faults end.
    pub blockers: u64,
    /// True if the faults delayed the request; see `mark_waits`.
    pub waits: bool,
    pub is_refusal: bool,
    /// True for a read for which it can be decided whether it is stale.
    pub is_judged: bool,
    pub is_stale: bool,
    /// True if a client that is cut off is served, but would not be later in the partition, as under a lease.
    pub expires: bool,
}

impl Fate {
    /// True if the request waited for the faults to end, so its latency says little about the protocol.
    pub fn awaits_end(&self) -> bool {
        self.is_blocked || self.lasting_wait_ms.is_some()
    }
}

impl Trial {
    /// Evaluates one run. `warm` is the run after its warm-up, and `played` the same run at the figure's end.
    pub fn of(warm: &Run, played: &Run) -> Trial {
        let (plan, calls) = (&played.plan, Vec::from_iter(0..played.plan.calls.len()));
        let longest_ms = timeouts_of(played).first().map(|timeout| u64::from(timeout.ms.1));
        let more_ms = AFTERWARDS_MS + AFTERWARDS_TIMEOUTS * longest_ms.unwrap_or(0);
        let limit_ms = plan.end_ms + more_ms.min(AFTERWARDS_MS_MAX);
        let mut run = played.with_faults(lasting(&plan.faults, plan.end_ms));
        finish(&mut run, &calls, limit_ms);
        let mut fates: Vec<Fate> = calls.iter().map(|call| Fate::of(&run, *call)).collect();
        if fates.iter().any(|fate| fate.is_stale) && reads_unwritten_value(&run.loaded.scenario) {
            for fate in &mut fates {
                (fate.is_judged, fate.is_stale) = (false, false);
            }
        }
        if !plan.faults.is_empty() && !calls.is_empty() {
            let mut usual = warm.with_faults(Vec::new());
            finish(&mut usual, &calls, limit_ms);
            mark_waits(&run, &usual, limit_ms, &mut fates);
            mark_blocked(warm, played, limit_ms, &mut fates);
            mark_expiring(warm, played, limit_ms, &mut fates);
        }
        let violation = played.loaded.world.violations().first();
        Trial { violation: violation.map(|violation| violation.invariant), fates }
    }

    /// Appends the trial as numbers, the form in which the page stores it between calls.
    pub fn write(&self, numbers: &mut Vec<u64>) {
        let optional = |number: Option<u64>| number.map_or(0, |it| it + 1);
        numbers.push(optional(self.violation.map(u64::from)));
        for it in &self.fates {
            let flags =
                [it.is_blocked, it.waits, it.is_refusal, it.is_judged, it.is_stale, it.expires];
            let bits = flags.into_iter().rev().fold(0, |bits, flag| bits << 1 | u64::from(flag));
            numbers.extend([optional(it.wait_ms), optional(it.lasting_wait_ms), it.blockers, bits]);
        }
    }

    /// The inverse of [`Trial::write`]; `None` at the end of the numbers.
    pub fn read(numbers: &mut impl Iterator<Item = u64>, calls: usize) -> Option<Trial> {
        let optional = |number: u64| number.checked_sub(1);
        let mut trial =
            Trial { violation: optional(numbers.next()?).map(|it| it as u8), fates: Vec::new() };
        for _ in 0..calls {
            let (wait_ms, lasting_wait_ms) = (optional(numbers.next()?), optional(numbers.next()?));
            let (blockers, bits) = (numbers.next()?, numbers.next()?);
            let [is_blocked, waits, is_refusal, is_judged, is_stale, expires] =
                [0, 1, 2, 3, 4, 5].map(|place| bits >> place & 1 == 1);
            trial.fates.push(Fate {
                wait_ms,
                lasting_wait_ms,
                is_blocked,
                blockers,
                waits,
                is_refusal,
                is_judged,
                is_stale,
                expires,
            });
        }
        Some(trial)
    }
}

impl Fate {
    fn of(run: &Run, call: usize) -> Fate {
        let (wait_ms, is_stale) = (run.loaded.latency_ms(call), run.is_stale(call));
        Fate {
            wait_ms,
            is_refusal: wait_ms.is_some() && !run.loaded.record(call).is_some_and(has_succeeded),
            is_judged: is_stale.is_some(),
            is_stale: is_stale == Some(true),
            ..Fate::default()
        }
    }
}

/// The faults that begin before `ms`, with those that are still active at `ms` extended for ever.
fn lasting(faults: &[Fault], ms: u64) -> Vec<Fault> {
    let begun = faults.iter().filter(|fault| fault.from_ms < ms);
    begun
        .map(|it| Fault { to_ms: if it.to_ms >= ms { u64::MAX } else { it.to_ms }, ..*it })
        .collect()
}

/// The plan's faults, with only the one at `index` extended for ever.
fn lasting_alone(faults: &[Fault], index: usize) -> Vec<Fault> {
    let mut faults = faults.to_vec();
    faults[index].to_ms = u64::MAX;
    faults
}

/// Continues the run until the requests at the indices `calls` are answered or abandoned, or until
/// `limit_ms`. Returns false if the run fails first, as when it reaches the limit on work.
fn finish(run: &mut Run, calls: &[usize], limit_ms: u64) -> bool {
    let is_open = |run: &Run, call: usize| {
        run.loaded
            .record(call)
            .is_none_or(|it| it.completion.is_none() && it.gave_up_step.is_none())
    };
    let mut until_ms = 0;
    while until_ms < limit_ms && calls.iter().any(|call| is_open(run, *call)) {
        until_ms += LOOK_EVERY_MS;
        if run.play(until_ms).is_err() {
            return false;
        }
    }
    true
}

/// Marks a request as delayed if it takes over 1.5 times as long as in `usual`, the run without faults.
/// Network delays are random, so the baseline is at least the mean latency of that run.
fn mark_waits(run: &Run, usual: &Run, limit_ms: u64, fates: &mut [Fate]) {
    let wait_ms = |run: &Run, call: usize| {
        run.loaded.latency_ms(call).unwrap_or(limit_ms - run.plan.calls[call].at_ms)
    };
    let total_ms: u64 = (0..fates.len()).map(|call| wait_ms(usual, call)).sum();
    let mean_ms = total_ms / fates.len() as u64;
    for (call, fate) in fates.iter_mut().enumerate() {
        fate.waits = 2 * wait_ms(run, call) > 3 * wait_ms(usual, call).max(mean_ms);
    }
}

/// Marks the requests that are blocked by a fault. A request that is answered after a fault ends may have
/// needed that end, or only a long timeout. Rerunning with that fault never ending tells which.
fn mark_blocked(warm: &Run, played: &Run, limit_ms: u64, fates: &mut [Fate]) {
    let plan = &played.plan;
    for (index, fault) in plan.faults.iter().enumerate() {
        let outlasts = |call: &usize| {
            let (due_ms, fate) = (plan.calls[*call].at_ms, fates[*call]);
            let end_ms = fate.wait_ms.map(|wait_ms| due_ms + wait_ms);
            fate.waits
                && due_ms < fault.to_ms
                && end_ms.map_or(fault.to_ms == plan.end_ms, |ms| fault.to_ms <= ms)
        };
        let calls = Vec::from_iter((0..fates.len()).filter(outlasts));
        if calls.is_empty() {
            continue;
        }
        let mut run = warm.with_faults(lasting_alone(&plan.faults, index));
        if !finish(&mut run, &calls, limit_ms) {
            continue;
        }
        for call in calls {
            let (fate, lasting) = (&mut fates[call], Fate::of(&run, call));
            match lasting.wait_ms.filter(|_| !lasting.is_refusal) {
                None if fate.is_refusal && lasting.is_refusal => {}
                None => fate.blockers |= 1 << index,
                // Ignore a difference of up to 25%, which the timing of the client's retries can explain.
                Some(ms) if fate.wait_ms.is_some_and(|own| 4 * ms > 5 * own) => {
                    fate.lasting_wait_ms = fate.lasting_wait_ms.max(Some(ms))
                }
                Some(_) => {}
            }
            // Faults that last beyond the figure can block a request together, although none does so alone.
            fate.is_blocked = fate.blockers != 0 || fate.wait_ms.is_none();
        }
    }
}

/// Detects service that expires, as under a lease. Takes the first request that is answered while its client
/// is cut off, and repeats it much later in a run in which the partition never heals.
fn mark_expiring(warm: &Run, played: &Run, limit_ms: u64, fates: &mut [Fate]) {
    let (plan, sites) = (&played.plan, played.loaded.world.sites());
    let served = plan.calls.iter().enumerate().find_map(|(index, call)| {
        let answered_ms = call.at_ms + fates[index].wait_ms?;
        let cut = plan.faults.iter().position(|it| {
            let covers = it.from_ms <= call.at_ms && answered_ms < it.to_ms;
            covers && it.is_partition() && it.affects(call.client, sites)
        })?;
        Some((index, cut))
    });
    let Some((call, cut)) = served else { return };
    let mut run = warm.with_faults(lasting_alone(&plan.faults, cut));
    let again = Request { due_ms: plan.origin_ms + limit_ms, ..run.loaded.request(call).clone() };
    let again = run.loaded.schedule(again);
    let until_ms = limit_ms + AFTERWARDS_MS + 2 * fates[call].wait_ms.unwrap_or(0);
    if finish(&mut run, &[again], until_ms) && !run.loaded.record(again).is_some_and(has_succeeded)
    {
        // The client may be stuck on a request of another kind, which says nothing about this one.
        let Request { client, operation, .. } = run.loaded.request(again);
        let open = run.loaded.world.client(*client).and_then(|client| client.open);
        fates[call].expires = open.is_none_or(|(_, stuck)| stuck.kind() == operation.kind());
    }
}
