//! Randomised simulation testing.

use std::collections::BTreeSet;

use super::{Caveat, Conclusion, Counterexample, Error, ErrorKind, Run};
use crate::experiments::sweep::{self, Sweep};

/// The result of [`Run::sweep`].
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct SweepResult {
    /// The seeds that failed, each with its run.
    pub failures: Vec<(u64, Counterexample)>,
    /// The number of actions in all runs.
    pub actions: u64,
    /// The number of client operations that were answered.
    pub answered: u64,
    /// The number of runs whose history was checked against the protocol's guarantee.
    pub checked_histories: u64,
    /// The number of runs whose history the checker could not decide.
    pub undecided_histories: u64,
    /// What the runs did not check.
    pub caveats: Vec<Caveat>,
    /// The failing seeds whose runs exceed the budget that the protocol declares.
    beyond_budget: BTreeSet<u64>,
}

impl SweepResult {
    /// The verdict with its reasons, as `consensus-playground sweep` gives it.
    pub fn conclusion(&self) -> Conclusion {
        let failures = self
            .failures
            .iter()
            .map(|(seed, found)| (*seed, found.reason(), self.beyond_budget.contains(seed)));
        sweep::conclusion(failures, self.actions, &self.caveats)
    }
}

impl Run {
    /// Tests this run's protocol with random faults and requests. A seed fails if an invariant is violated,
    /// if the cluster makes no progress after all faults are repaired, or if the clients' history breaks the
    /// protocol's guarantee. A design also gets walks of the swarm search within its budget.
    ///
    /// The rules that the scenario's `without` line switches off for all nodes stay off. Each seed chooses
    /// all else: the cluster's size, the network, the settings and the steps.
    ///
    /// # Errors
    /// The protocol refuses a cluster that a seed chose.
    pub fn sweep(&self, seeds: impl IntoIterator<Item = u64>) -> Result<SweepResult, Error> {
        let without = sweep::rules_off(&self.scenario);
        let (mut result, mut sweep) =
            (SweepResult::default(), Sweep::new(&self.scenario, &without));
        for seed in seeds {
            let swept = sweep.run(seed).map_err(|reason| {
                Error::new(ErrorKind::Scenario, format!("seed {seed}: {reason}"))
            })?;
            result.actions += swept.actions;
            result.answered += swept.answered as u64;
            result.checked_histories += u64::from(swept.judged);
            result.undecided_histories += swept.unjudged.len() as u64;
            result.beyond_budget.extend(swept.is_beyond_budget.then_some(seed));
            if let (Some(reason), Some(scenario)) = (swept.failure, swept.scenario) {
                result.failures.push((
                    seed,
                    Counterexample { reason: reason.to_string(), run: Run::replayed(scenario)? },
                ));
            }
        }
        Ok(SweepResult { caveats: sweep.caveats(), ..result })
    }
}
