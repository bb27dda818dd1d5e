//! `check FILE.py` for source code that is no task: a quick test of all that it declares.

use std::time::{Duration, Instant};

use consensus_playground::experiments::sweep::Sweep;
use consensus_playground::model::caveat::Caveat;
use consensus_playground::scenario::{Scenario, transcript};

use super::grading::Verdict;
use crate::cli::{caveats, run};

/// The seeds for what one run cannot test.
const SEEDS: u64 = 20;

/// The findings, each with its verdict.
pub(super) fn check(scenario: &Scenario, time_limit: Duration) -> Vec<(String, Verdict)> {
    let failures = transcript::report(&run::for_a_while(scenario.clone())).failures;
    if !failures.is_empty() {
        return failures.into_iter().map(|failure| (failure, Verdict::Failed)).collect();
    }
    if scenario.config.has_only_invariants() {
        let method = "The invariants were checked in one run without requests, commands or faults.";
        return passed(method, &scenario.config.source_caveats());
    }
    let (mut sweep, begun) = (Sweep::new(scenario, &[]), Instant::now());
    for seed in 1..=SEEDS {
        if begun.elapsed() > time_limit {
            let seconds = time_limit.as_secs();
            let why = format!(
                "no verdict: the limit of {seconds} s was reached (--time-limit raises it)"
            );
            return vec![(why, Verdict::Undecided)];
        }
        if let Some(why) = sweep.run(seed).map_or_else(Some, |run| run.failure) {
            let why = format!("{why} (`sweep --seeds {seed}` prints the link to this run)");
            return vec![(why, Verdict::Failed)];
        }
    }
    passed(&format!("All properties were checked in a sweep of {SEEDS} seeds."), &sweep.caveats())
}

/// The method of a check that found nothing, and its limits.
fn passed(method: &str, limits: &[Caveat]) -> Vec<(String, Verdict)> {
    let method = format!("note: {method} `explore` tries every run within a budget.");
    let finding = |caveat: &Caveat| {
        (
            caveats::line(caveat),
            if caveat.inconclusive { Verdict::Undecided } else { Verdict::Passed },
        )
    };
    [(method, Verdict::Passed)].into_iter().chain(limits.iter().map(finding)).collect()
}
