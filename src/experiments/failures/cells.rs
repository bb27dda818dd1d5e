//! Writes the cells of one row of the table of failures. Each cell states the worst case first, and then when
//! that case arises.

use stdx::{Phrase, Say, phrase};

use super::fault::{Fault, Prelude};
use super::plan::Plan;
use super::table::{Cell, Measures, Mood, count};
use super::trial::Trial;
use super::words::{duration, gap, names, nodes_left, range};

/// The outcomes of all runs with one row's fault.
pub(super) struct Runs<'a> {
    pub plan: &'a Plan,
    pub fault: Fault,
    /// The *plain* trials: those without lag or a broken link before the fault.
    pub plain: Vec<&'a Trial>,
    pub all: Vec<&'a Trial>,
    pub measures: &'a Measures,
}

fn cell(mood: Mood, text: Phrase, details: &[Option<Phrase>]) -> Cell {
    Cell { text, details: details.iter().flatten().cloned().collect(), mood }
}

fn stalls(trial: &Trial) -> bool {
    trial.writers().is_empty()
}

impl Runs<'_> {
    pub fn cells(&self) -> Vec<Cell> {
        let mut loss = self.loss();
        loss.details.extend(self.measures.violated.map(|id| phrase!("a run violates {0}", id)));
        let (mut availability, spared) = (self.availability(), self.fault.spared(self.plan));
        availability.details.extend(self.unusual_writers());
        let service = spared.and(self.plan.model.service);
        availability
            .details
            .extend(service.map(|it| phrase!("assumes {0} in every site", it.name())));
        vec![availability, loss, self.recovery()]
    }

    fn home(&self, trial: &Trial) -> Option<usize> {
        self.plan.site_of(trial.first_leader)
    }

    /// The indexes of the sites that had the leader before the fault, in the trials for which `has` is true.
    fn homes(&self, has: &dyn Fn(&Trial) -> bool) -> Vec<usize> {
        let leads =
            |site: &usize| self.all.iter().any(|it| self.home(it) == Some(*site) && has(it));
        (0..self.plan.sites.len()).filter(leads).collect()
    }

    /// A condition such as "if east leads" for the trials for which `has` is true; `None` if the leader's
    /// site makes no difference.
    fn if_led_by(&self, has: &dyn Fn(&Trial) -> bool) -> Option<Phrase> {
        let homes = self.homes(has);
        let names = homes.iter().map(|site| self.plan.sites[*site].name.said());
        let either = names.reduce(|one, other| phrase!("{0} or {1}", one, other))?;
        (homes != self.homes(&|_| true)).then(|| phrase!("if {0} leads", either))
    }

    /// Says in which plain trials `has` is true, as "if east leads" or "in 3 of 20 runs"; `None` if in all.
    fn share(&self, has: &dyn Fn(&Trial) -> bool) -> Option<Phrase> {
        let (runs, is_plain) = (count(&self.plain, has), |it: &Trial| it.prelude.is_none());
        let homes = self.homes(&|it| is_plain(it) && has(it));
        if runs == self.plain.len() {
            None
        } else if runs
            == count(&self.plain, |it| self.home(it).is_some_and(|it| homes.contains(&it)))
        {
            self.if_led_by(&|it| is_plain(it) && has(it))
        } else {
            Some(phrase!("in {0} of {1|run|runs}", runs, self.plain.len()))
        }
    }

    /// A condition such as "after a broken link", if `has` is true only for trials with lag or a broken link
    /// before the fault.
    fn after(&self, has: &dyn Fn(&Trial) -> bool) -> Option<Phrase> {
        let preludes = || self.all.iter().filter(|it| has(it)).map(|it| it.prelude);
        let is_link = |it: &Option<Prelude>| matches!(it, Some(Prelude::BrokenLink(..)));
        let is_lag = |it: &Option<Prelude>| matches!(it, Some(Prelude::Lag(_)));
        match (preludes().any(|it| is_lag(&it)), preludes().any(|it| is_link(&it))) {
            _ if preludes().any(|it| it.is_none()) => None,
            (true, true) => Some(phrase!("after lag or a broken link")),
            (true, false) => Some(phrase!("after replication lagged")),
            (false, true) => Some(phrase!("after a broken link")),
            (false, false) => None,
        }
    }

    /// True if some site cannot write in `trial`, although it can in every trial without earlier lag or a
    /// broken link.
    fn is_exception(&self, trial: &Trial) -> bool {
        let always_writes = |site: usize| self.plain.iter().all(|it| it.routes[site].is_some());
        (0..self.plan.sites.len()).any(|site| trial.routes[site].is_none() && always_writes(site))
    }

    /// A remark that names the sites that can write only after lag or a broken link, as a site can whose
    /// leader is cut off with all the replicas that are still in sync.
    fn unusual_writers(&self) -> Option<Phrase> {
        let never_writes = |site: &usize| self.plain.iter().all(|it| it.routes[*site].is_none());
        let is_unusual = |trial: &Trial| trial.writers().iter().any(never_writes);
        let mut sites = self.plan.survivors(self.fault);
        sites.retain(|site| {
            never_writes(site) && self.all.iter().any(|it| it.routes[*site].is_some())
        });
        let when = self.after(&is_unusual)?;
        Some(phrase!("writes go on in {0} {1}", names(self.plan, &sites), when))
    }

    fn availability(&self) -> Cell {
        let (plan, fault, first) = (self.plan, self.fault, self.plain[0]);
        if let Some(trial) = self.all.iter().find(|it| it.has_two_primaries()) {
            let nodes = Phrase::list(&trial.primaries.iter().collect::<Vec<_>>());
            let details = [
                Some(phrase!("split brain: {0} accept writes", nodes)),
                self.if_led_by(&Trial::has_two_primaries),
            ];
            return cell(Mood::Bad, phrase!("Two primaries"), &details);
        }
        if self.plain.iter().any(|trial| trial.writers() != first.writers()) {
            return self.disagreement();
        }
        let (writers, mut others) = (first.writers(), plan.survivors(fault));
        others.retain(|site| !writers.contains(site));
        let mut answer = match others[..] {
            _ if writers.is_empty() => {
                let cause = first.cause.clone().unwrap_or_else(|| phrase!("no other site exists"));
                return cell(Mood::Bad, phrase!("No"), &[Some(cause)]);
            }
            [] if fault.splits(plan) => cell(
                Mood::Mixed,
                phrase!("Yes"),
                &[Some(phrase!("on both sides, so writes can conflict"))],
            ),
            [] => cell(Mood::Good, phrase!("Yes"), &[nodes_left(plan, fault)]),
            [site] if fault == Fault::CutOff(site) => {
                cell(Mood::Mixed, phrase!("Other sites"), &[])
            }
            _ => cell(
                Mood::Mixed,
                phrase!("{0} only", names(plan, &writers)),
                &[self.elsewhere(first)],
            ),
        };
        if let Some(trial) = self.all.iter().find(|it| self.is_exception(it)) {
            let exception =
                self.after(&|it| self.is_exception(it)).map(|after| phrase!("but not {0}", after));
            answer = cell(
                Mood::Mixed,
                phrase!("{0}, if in sync", answer.text),
                &[exception, trial.cause.clone()],
            );
        }
        answer
    }

    /// The remark "elsewhere, …", which says why the remaining sites cannot write in `trial`.
    fn elsewhere(&self, trial: &Trial) -> Option<Phrase> {
        trial.cause.clone().map(|cause| phrase!("elsewhere, {0}", cause))
    }

    /// The cell for "Still writes?" when the runs that were healthy until the fault disagree on which sites
    /// can write.
    fn disagreement(&self) -> Cell {
        let (plan, plain, survivors) = (self.plan, &self.plain, self.plan.survivors(self.fault));
        let worst = plain.iter().min_by_key(|it| it.writers().len()).unwrap_or(&plain[0]);
        let with_same_leader =
            |trial: &Trial| plain.iter().find(|it| self.home(it) == self.home(trial));
        if plain
            .iter()
            .any(|trial| with_same_leader(trial).is_some_and(|it| it.writers() != trial.writers()))
        {
            let runs = |site: &usize| count(plain, |it| it.routes[*site].is_some());
            let of_site = |it: &usize| {
                phrase!("{0}: {1} of {2|run|runs}", plan.sites[*it].name, runs(it), plain.len())
            };
            let writing = plain.len() - count(plain, stalls);
            let mut details = match survivors.iter().all(|site| runs(site) == writing) {
                true => vec![phrase!("yes in {0} of {1|run|runs}", writing, plain.len())],
                false => survivors.iter().map(of_site).collect(),
            };
            details.extend(worst.cause.clone().map(|cause| phrase!("otherwise, {0}", cause)));
            return Cell { text: phrase!("Varies"), details, mood: Mood::Mixed };
        }
        if stalls(worst) {
            return cell(Mood::Bad, phrase!("No"), &[self.share(&stalls), worst.cause.clone()]);
        }
        let without = |site: &usize| {
            let condition = self.share(&|it| it.routes[*site].is_none());
            let name = &plan.sites[*site].name;
            let is_hit = plain.iter().any(|it| it.routes[*site].is_none());
            is_hit.then(|| match condition {
                Some(condition) => phrase!("not {0} {1}", name, condition),
                None => phrase!("not {0}", name),
            })
        };
        let details: Vec<_> = survivors.iter().map(without).chain([worst.cause.clone()]).collect();
        cell(Mood::Mixed, phrase!("Some sites"), &details)
    }

    fn loss(&self) -> Cell {
        let Measures { lost, at_risk, tried_runs, .. } = *self.measures;
        let unchecked = self.all.iter().find_map(|trial| trial.gap).map(gap);
        if lost > 0 {
            let loses = |it: &Trial| !it.lost.is_empty();
            cell(
                Mood::Bad,
                phrase!("{0} lost", lost),
                &[self.if_led_by(&loses), self.after(&loses)],
            )
        } else if let (1.., Fault::Fails(site)) = (at_risk, self.fault) {
            let risks = |it: &Trial| !it.at_risk.is_empty();
            let place = phrase!("stored only in {0}", self.plan.sites[site].name);
            let details = [Some(place), self.if_led_by(&risks), self.after(&risks), unchecked];
            cell(Mood::Bad, phrase!("{0} at risk", at_risk), &details)
        } else if unchecked.is_some() {
            let has_gap = |it: &Trial| it.gap.is_some();
            let when = self.after(&has_gap).or_else(|| self.share(&has_gap));
            cell(Mood::Mixed, phrase!("Unknown"), &[unchecked, when])
        } else {
            cell(
                Mood::Plain,
                phrase!("None found"),
                &[Some(phrase!("in {0|run|runs}", tried_runs))],
            )
        }
    }

    /// A remark that names the sites that cannot write while others can, in all runs ("stalled") or in some
    /// ("may stall").
    fn waiting(&self) -> Option<Phrase> {
        let mut sites = self.plan.survivors(self.fault);
        let runs = |site: usize| count(&self.plain, |it| it.routes[site].is_some());
        let writing = self.plain.len() - count(&self.plain, stalls);
        // Omit a site that is cut off: the "Still writes?" cell already says that it cannot write.
        sites.retain(|it| runs(*it) < writing && self.fault != Fault::CutOff(*it));
        Some(match sites.iter().map(|site| runs(*site)).max()? {
            0 => phrase!("{0}: stalled", names(self.plan, &sites)),
            _ => phrase!("{0}: may stall", names(self.plan, &sites)),
        })
    }

    /// The timeout settings that determine the recovery time. A `-min` and `-max` pair is shown as one range.
    fn timeouts(&self) -> Vec<Phrase> {
        let timeouts = self.plan.model.timeouts(&self.plan.basis);
        let other_end =
            |name: &str, end| timeouts.iter().find(|(it, _)| it.id.strip_suffix(end) == Some(name));
        let mut phrases = Vec::new();
        for (setting, ms) in timeouts.iter().map(|(setting, ms)| (setting.id, u64::from(*ms))) {
            let name =
                setting.strip_suffix("-min").or(setting.strip_suffix("-max")).unwrap_or(setting);
            match other_end(name, "-min").zip(other_end(name, "-max")) {
                Some(_) if setting.ends_with("-max") => {}
                Some((_, (_, max))) => {
                    phrases.push(phrase!("{0} {1}", name, range(ms, ms.max((*max).into()))))
                }
                None => phrases.push(phrase!("{0} {1}", setting, duration(ms))),
            }
        }
        // Without a leader, a client tries another node only when it retries, so its retry interval matters
        // too.
        if self.plain.iter().any(|it| it.recovery_ms.is_some() && it.first_leader.is_none()) {
            let retry_ms = self.plan.basis.config.client.retry_ms;
            phrases.push(phrase!("{0} {1}", "waiting retry", duration(retry_ms.into())));
        }
        if phrases.is_empty() {
            phrases.push(phrase!("timeouts fixed in the code"));
        }
        phrases
    }

    fn recovery(&self) -> Cell {
        let stalled = count(&self.plain, stalls);
        if stalled > 0 && self.share(&stalls).is_none_or(|it| Some(it) == self.if_led_by(&stalls)) {
            return self.stall();
        }
        let exception = match stalled {
            0 => self.after(&|it| self.is_exception(it)),
            _ => self.share(&stalls),
        };
        let is_partial = stalled == 0 && !self.all.iter().any(|it| stalls(it));
        let exception = exception.map(|when| match is_partial {
            true => phrase!("some sites stalled {0}", when),
            false => phrase!("stalled {0}", when),
        });
        let Some(times) = self.measures.recovery_ms else {
            return match stalled {
                0 if self.waiting().is_some() => {
                    cell(Mood::Plain, phrase!("No pause elsewhere"), &[self.waiting(), exception])
                }
                0 => cell(Mood::Plain, phrase!("No pause"), &[exception]),
                _ => self.stall(),
            };
        };
        let median = duration(times.median);
        let range = Some(range(times.min, times.max)).filter(|range| *range != median);
        let mut cell =
            cell(Mood::Mixed, median, &[range, self.share(&|it| it.recovery_ms.is_some())]);
        cell.details.extend(self.timeouts().into_iter().chain(exception).chain(self.waiting()));
        cell
    }

    fn stall(&self) -> Cell {
        let end = match (count(&self.plain, |it| stalls(it) && !it.resumes), self.fault) {
            (0, Fault::Fails(site)) => phrase!("until {0} is back", self.plan.sites[site].name),
            (0, _) => phrase!("until the cut heals"),
            (stuck, _) if stuck == count(&self.plain, stalls) => phrase!("even after the repair"),
            _ => phrase!("sometimes even after the repair"),
        };
        cell(Mood::Bad, phrase!("Stalled"), &[self.share(&stalls), Some(end)])
    }
}
