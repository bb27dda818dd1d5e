//! Decides what the headline above a comparison says, from runs with several seeds. The page only turns the
//! result into sentences.

use serde::Serialize;

use super::measures::{Group, Location};
use super::side::Side;
use super::trial::{Fate, Trial};
use consensus_playground::model::operation::TRANSFER;

/// The number of seeds that a headline is based on. Of two equally fast protocols, one wins with all ten
/// seeds by chance in about 1 of 500 comparisons.
pub const SEEDS: usize = 10;

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Headline {
    /// The number of seeds that have been tried.
    pub seeds: usize,
    /// The first finding is about the group of clients for which the two sides differ most. The others are
    /// about groups that a side fails to serve correctly, or that the only fault delays.
    pub findings: Vec<Finding>,
    pub verdict: Option<Verdict>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Finding {
    pub group: usize,
    /// One claim for each side, or a single claim if both are equal.
    pub claims: Vec<Claim>,
}

#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Claim {
    pub service: Service,
    pub flaw: Option<Flaw>,
}

/// The minimum and maximum of a measurement across the seeds.
pub type Span = (u64, u64);

/// How often an outcome, such as a stale read, occurs: for `count` out of `of` requests, with `seeds` of the
/// seeds. Seeds with which it never occurs do not enter `count`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Share {
    pub count: Span,
    pub of: u64,
    pub seeds: usize,
}

/// How well one side serves a group of clients. Each `ms` is the range, across the seeds, of the longest time
/// that a request waited for its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "camelCase")]
pub(crate) enum Service {
    Answers {
        ms: Span,
    },
    Waits {
        ms: Span,
    },
    /// A request was answered sooner because the only fault ended. `ms` has the waits if it continues.
    WaitsIfLasting {
        ms: Span,
    },
    /// Clients that are cut off are served at first but not later, for example until a lease expires.
    AnswersAtFirst {
        ms: Span,
    },
    Blocked {
        share: Share,
        /// The index of the fault whose end all these requests wait for; `None` if there is no single one.
        fault: Option<usize>,
    },
    Unanswered {
        share: Share,
    },
}

/// The worst problem of a side other than slowness: stale reads, a violated invariant or refused requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "camelCase")]
pub(crate) enum Flaw {
    Stale { share: Share },
    Violated { invariant: &'static str, seeds: usize },
    Refused { share: Share },
}

/// The overall conclusion from the headline's first finding, or the reason why no winner can be named.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "camelCase")]
pub(crate) enum Verdict {
    /// Not all seeds have been tried.
    TooFewSeeds,
    UnequalReplicas {
        replicas: [usize; 2],
    },
    /// This side keeps each key on one node, and the other replicates it.
    Unreplicated {
        side: usize,
    },
    /// Both sides wait for a timeout, but one timeout is at least 1.5 times the other.
    UnequalTimeouts {
        ms: [u32; 2],
    },
    /// The other side takes over 10% longer with every seed, and the two sides' ranges do not overlap.
    Faster {
        side: usize,
    },
    /// This side is slower, but its writes first read the current versions. A client that sent a causal
    /// context would save that round trip.
    ReadsBeforeWriting {
        side: usize,
    },
    /// Only this side is linearizable. The other side is not clearly slower, but guarantees less.
    OnlyLinearizable {
        side: usize,
    },
    NeitherFaster,
}

/// The outcomes of the requests of one group of clients on one side.
struct Fates {
    by_seed: Vec<Vec<Fate>>,
    /// Each of several faults would cause another wait if it lasted, so only the actual waits are stated.
    has_several_faults: bool,
}

impl Fates {
    fn counts(&self, is_so: fn(&Fate) -> bool) -> impl Iterator<Item = u64> {
        self.by_seed.iter().map(move |fates| fates.iter().filter(|fate| is_so(fate)).count() as u64)
    }

    fn share(&self, is_so: fn(&Fate) -> bool, among: fn(&Fate) -> bool) -> Option<Share> {
        let counts: Vec<u64> = self.counts(is_so).filter(|count| *count > 0).collect();
        Some(Share { count: span(&counts)?, of: self.counts(among).max()?, seeds: counts.len() })
    }

    fn longest_ms(&self) -> Vec<u64> {
        let wait_ms = |fate: &Fate| {
            fate.lasting_wait_ms.filter(|_| !self.has_several_faults).or(fate.wait_ms)
        };
        self.by_seed
            .iter()
            .map(|fates| fates.iter().filter_map(wait_ms).max().unwrap_or(0))
            .collect()
    }

    /// True if the end of a fault has shortened a wait.
    fn is_cut_short(&self) -> bool {
        self.by_seed.iter().flatten().any(|fate| fate.lasting_wait_ms.is_some())
    }

    /// The first fault that blocks every blocked request on its own.
    fn blocker(&self) -> Option<usize> {
        let blocked = self.by_seed.iter().flatten().filter(|fate| fate.is_blocked);
        let common = blocked.fold(u64::MAX, |common, fate| common & fate.blockers);
        (common != 0).then(|| common.trailing_zeros() as usize)
    }

    fn claim(&self) -> Claim {
        let of_all = |is_so| self.share(is_so, |_| true);
        let ms = span(&self.longest_ms()).unwrap_or_default();
        let service = if let Some(share) = of_all(|it| it.wait_ms.is_none() && !it.is_blocked) {
            Service::Unanswered { share }
        } else if let Some(share) = of_all(|it| it.is_blocked) {
            Service::Blocked { share, fault: self.blocker() }
        } else if self.is_cut_short() && !self.has_several_faults {
            Service::WaitsIfLasting { ms }
        } else if of_all(|it| it.waits).is_some() {
            Service::Waits { ms }
        } else if of_all(|it| it.expires).is_some() {
            Service::AnswersAtFirst { ms }
        } else {
            Service::Answers { ms }
        };
        let stale =
            self.share(|it| it.is_stale, |it| it.is_judged).map(|share| Flaw::Stale { share });
        let refused = of_all(|it| it.is_refusal).map(|share| Flaw::Refused { share });
        Claim { service, flaw: stale.or(refused) }
    }
}

fn span(numbers: &[u64]) -> Option<Span> {
    Some((*numbers.iter().min()?, *numbers.iter().max()?))
}

impl Claim {
    fn serves_all(&self) -> bool {
        self.flaw.is_none()
            && !matches!(self.service, Service::Blocked { .. } | Service::Unanswered { .. })
    }

    fn waits(&self) -> bool {
        matches!(self.service, Service::Waits { .. } | Service::WaitsIfLasting { .. })
    }
}

/// The faster side, if the other side's longest wait is over 10% longer with every seed.
fn faster(sides: &[Fates; 2]) -> Option<usize> {
    let ms = sides.each_ref().map(Fates::longest_ms);
    (0..2)
        .find(|side| ms[*side].iter().zip(&ms[1 - side]).all(|(own, other)| 11 * own < 10 * other))
}

/// A sort key for how much the two sides differ for a group of clients. In order of importance: in stale
/// reads, in requests served, in whether faults delay requests, and in speed.
fn difference(sides: &[Fates; 2]) -> [usize; 4] {
    let [first, second] = sides;
    let seeds =
        |is_so| first.counts(is_so).zip(second.counts(is_so)).filter(|(a, b)| a != b).count();
    let claims = sides.each_ref().map(Fates::claim);
    let is_timed = claims.iter().all(Claim::serves_all);
    [
        seeds(|it| it.is_stale),
        seeds(|it| it.is_blocked || it.is_refusal || it.wait_ms.is_none()),
        usize::from(is_timed && claims[0].waits() != claims[1].waits()),
        usize::from(is_timed && faster(sides).is_some()),
    ]
}

impl Headline {
    /// Computes the headline. `trials` has the results of both sides for each seed. Returns `None` if
    /// `groups` is empty, which means that there are no requests.
    pub fn of(groups: &[Group], sides: &[Side], trials: &[[Trial; 2]]) -> Option<Headline> {
        let has_several_faults = sides[0].targets.len() > 1;
        let fates_of = |group: &Group| {
            [0, 1].map(|side| {
                let of_seed = |pair: &[Trial; 2]| {
                    group.calls.iter().map(|it| pair[side].fates[it.0]).collect()
                };
                Fates { by_seed: trials.iter().map(of_seed).collect(), has_several_faults }
            })
        };
        let fates: Vec<[Fates; 2]> = groups.iter().map(fates_of).collect();
        // No protocol can serve the clients in a failed site, so that group says nothing about the protocols.
        let is_alive = |group: usize| groups[group].location != Location::FailedSite;
        let lead = (0..groups.len()).max_by_key(|&group| {
            (is_alive(group), difference(&fates[group]), groups[group].location == Location::CutOff)
        })?;
        let others = (0..groups.len()).filter(|group| *group != lead && is_alive(*group));
        let finding = |group: usize| Finding {
            group,
            claims: fates[group].iter().map(Fates::claim).collect(),
        };
        let mut findings = vec![finding(lead)];
        // Several faults delay nearly every client, and a number for each group would bury the first finding.
        let is_notable =
            |claim: &Claim| !claim.serves_all() || claim.waits() && !has_several_faults;
        findings.extend(others.map(finding).filter(|it| it.claims.iter().any(is_notable)));
        for (index, side) in sides.iter().enumerate() {
            let violations = trials.iter().filter_map(|pair| pair[index].violation);
            // If stale reads are already reported, do not also report the invariant violation behind them.
            if !findings.iter().any(|it| matches!(it.claims[index].flaw, Some(Flaw::Stale { .. })))
                && let Some(first) = violations.clone().next()
                && let Some(invariant) = side.descriptor.invariants.get(usize::from(first))
            {
                let seeds = violations.filter(|other| *other == first).count();
                findings[0].claims[index].flaw =
                    Some(Flaw::Violated { invariant: invariant.id, seeds });
            }
        }
        let verdict = match trials.len() < SEEDS {
            true => Some(Verdict::TooFewSeeds),
            false => verdict(&findings, &fates[lead], sides, groups[lead].only_reads),
        };
        findings.iter_mut().for_each(|finding| finding.claims.dedup());
        Some(Headline { seeds: trials.len(), findings, verdict })
    }
}

fn verdict(
    findings: &[Finding],
    fates: &[Fates; 2],
    sides: &[Side],
    only_reads: bool,
) -> Option<Verdict> {
    if let (Some(first), Some(second)) = (sides[0].replicas, sides[1].replicas)
        && first != second
    {
        return Some(Verdict::UnequalReplicas { replicas: [first, second] });
    }
    // Only the commit protocols are known to shard. Another protocol without counted replicas may still
    // replicate its data in a way that the simulator cannot see.
    let is_sharded =
        |side: &Side| side.replicas.is_none() && side.descriptor.operations.contains(&TRANSFER);
    let lacks_copies =
        |side: &usize| is_sharded(&sides[*side]) && sides[1 - side].replicas > Some(1);
    if let Some(side) = (0..2).find(lacks_copies) {
        return Some(Verdict::Unreplicated { side });
    }
    let claims = &findings[0].claims;
    if !claims.iter().all(Claim::serves_all) {
        return None;
    }
    // These waits tell when a fault ended, and not which protocol is faster.
    if fates.iter().any(|it| it.has_several_faults && it.is_cut_short()) {
        return None;
    }
    let ms = [0, 1].map(|side| sides[side].timeouts.first().map_or(0, |timeout| timeout.ms.1));
    let patient = usize::from(ms[1] > ms[0]);
    let (longer, shorter) = (u64::from(ms[patient]), u64::from(ms[1 - patient]));
    let is_felt = fates[patient].longest_ms().iter().all(|wait_ms| 2 * wait_ms >= longer);
    if claims.iter().all(Claim::waits) && is_felt && shorter > 0 && 2 * longer >= 3 * shorter {
        return Some(Verdict::UnequalTimeouts { ms });
    }
    let winner = faster(fates);
    let is_weak = |side: &Side| !side.is_linearizable && side.replicas.is_some();
    let stronger = (0..2).find(|side| sides[*side].is_linearizable && is_weak(&sides[1 - side]));
    match winner {
        _ if findings.iter().any(|it| it.claims[0].serves_all() != it.claims[1].serves_all()) => {
            None
        }
        _ if stronger.is_some() && stronger != winner => {
            stronger.map(|side| Verdict::OnlyLinearizable { side })
        }
        // If the faults delay only one side, the other may still be the slower one without faults.
        Some(_) if claims[0].waits() != claims[1].waits() => None,
        // The same seed gives two protocols unrelated delays, so the ranges must not overlap either.
        Some(side)
            if fates[side].longest_ms().iter().max()
                >= fates[1 - side].longest_ms().iter().min() =>
        {
            None
        }
        Some(side) if !only_reads && sides[1 - side].reads_before_writing() => {
            Some(Verdict::ReadsBeforeWriting { side: 1 - side })
        }
        Some(side) => Some(Verdict::Faster { side }),
        None => (claims[0] != claims[1]).then_some(Verdict::NeitherFaster),
    }
}
