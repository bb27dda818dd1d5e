//! One run of the table: a healthy cluster, a write, the fault, more writes, the repair, and reads.

use stdx::Phrase;
use stdx::stable_hash::{Purpose, draw};

use super::clients::{
    Active, Call, Route, Run, best_route, call, complete, until_first_answer, wait,
};
use super::fault::{Fault, Prelude};
use super::plan::Plan;
use super::trial::{Gap, Trial};
use super::writes::{self, is_held, is_in_answer, read_of, replicas_of};
use super::{cause, leaders};
use crate::model::action::ActionKind;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::{Operation, Outcome, PUT};
use crate::scenario::{Language, Step};
use crate::world::Schedule;

// The purposes of a run's writes, as indices into `Baseline::writes`.
const WARM_UP: usize = 0;
const BEFORE_FAULT: usize = 1;
/// From this index on come one write for each site, one spare write that is made only in copies of the run,
/// and a second write for each site.
const DURING_FAULT: usize = 2;

/// How long a write may wait for its acknowledgement during the lag or broken link before a fault, in
/// multiples of the protocol's longest timeout. A periodic check may need two.
const PRELUDE_TIMEOUTS: u64 = 3;
/// The minimum wait for the other sites' writes after the first one succeeds, in multiples of the protocol's
/// longest timeout.
const STRAGGLER_TIMEOUTS: u64 = 4;

/// The healthy cluster from which all rows of a seed start.
pub(super) struct Baseline {
    pub seed: u32,
    pub leader: Option<NodeId>,
    /// The nodes that store replicas of the keys that this run writes.
    pub shard: NodeSet,
    /// For each site, its client's fastest way to write without a fault; `None` if the client cannot write.
    pub routes: Vec<Option<Route>>,
    run: Run,
    writes: Vec<Operation>,
    /// The index of the site whose client made the warm-up write.
    first_writer: usize,
    /// What a read of an unwritten key returns; `None` if reads do not return writes even without a fault.
    blank: Option<Outcome>,
}

fn act(run: &mut Run, actions: Vec<ActionKind>) -> Result<(), Phrase> {
    actions.into_iter().try_for_each(|action| run.step(Step::Act(action)))
}

/// The number of simulator actions until a node of `site` first stores the pending `write`; `None` if none
/// does in time. Lag or a broken link must begin only then, since a protocol may consult other sites before
/// it writes.
fn actions_until_stored(
    plan: &Plan,
    mut run: Run,
    site: usize,
    write: &Operation,
) -> Result<Option<u32>, Phrase> {
    let (until_ms, mut count) = (run.world.now_ms() + plan.timeout_ms, 0);
    while run.world.next_action(Schedule::ByTime).is_some_and(|next| next.at_ms < until_ms) {
        run.step(Step::Steps(1))?;
        count += 1;
        let touched =
            run.world.last().touched.filter(|node| plan.sites[site].members.contains(*node));
        if touched.is_some_and(|node| writes::has_stored(&run.world, node, write)) {
            return Ok(Some(count));
        }
    }
    Ok(None)
}

/// Adds an empty note to the scenario as a placeholder. Its text is known only at the end of the run.
fn reserve_note(run: &mut Run) -> Result<(), Phrase> {
    run.step(Step::Note(Language::En, String::new()))
}

impl Baseline {
    /// Starts a healthy cluster and measures its write latencies; `None` if no write succeeds. `variant`
    /// selects the keys, and `site` is where the leader should be.
    pub fn new(
        plan: &Plan,
        seed: u32,
        variant: u32,
        site: Option<usize>,
    ) -> Result<Option<Self>, Phrase> {
        let mut header = plan.basis.clone();
        header.config.seed = seed.into();
        let mut run = Run::new(&header, Active::default())?;
        leaders::start(plan, &mut run, site)?;
        let count = DURING_FAULT + 2 * plan.sites.len() + 1;
        let writes = writes::series(&run.world, plan.write_kind, variant, count)?;
        let (first_leader, patience_ms) = (plan.leader(&run.world), plan.patience_ms());
        let home = first_leader.unwrap_or(NodeId(0));
        let first_writer = plan.sites.locate(home.into()).unwrap_or(0);
        let client = plan.clients[first_writer];
        if !plan.writes_once()
            && call(&mut run, client, first_leader, &writes[WARM_UP], patience_ms)?.answer.is_none()
        {
            return Ok(None);
        }
        // Wait for a random time, so that over the seeds the fault meets periodic timers in different phases.
        let phase_ms = draw(seed.into(), Purpose::Workload, [0; 3]) % plan.timeout_ms;
        wait(&mut run, plan.timeout_ms + phase_ms)?;
        let route = |client: &_| best_route(&run, *client, &writes[BEFORE_FAULT], patience_ms);
        let routes = plan.clients.iter().map(route).collect::<Result<Vec<_>, _>>()?;
        let (leader, shard) =
            (plan.leader(&run.world), replicas_of(&run.world, writes[WARM_UP].key()));
        let mut baseline =
            Baseline { seed, leader, shard, routes, run, writes, first_writer, blank: None };
        baseline.blank = baseline.check_reads(plan)?;
        Ok(baseline.routes.iter().any(Option::is_some).then_some(baseline))
    }

    /// Checks that, without a fault, reads distinguish a written key from an unwritten one. If so, returns
    /// the answer for an unwritten key.
    fn check_reads(&self, plan: &Plan) -> Result<Option<Outcome>, Phrase> {
        let read = |write| self.read(plan, &mut self.run.clone(), self.first_writer, write);
        let made = &self.writes[WARM_UP];
        let answers = read(made)?.zip(read(&self.writes[BEFORE_FAULT])?);
        Ok(answers
            .filter(|(found, blank)| is_in_answer(made, found, blank))
            .map(|(_, blank)| blank))
    }

    fn entry(&self, site: usize) -> Option<NodeId> {
        self.routes[site].map(|route| route.node)
    }

    fn read(
        &self,
        plan: &Plan,
        run: &mut Run,
        site: usize,
        write: &Operation,
    ) -> Result<Option<Outcome>, Phrase> {
        let Some(read) = read_of(run.world.descriptor(), write) else { return Ok(None) };
        let call = call(run, plan.clients[site], self.entry(site), &read, plan.patience_ms())?;
        Ok(call.answer.map(|(outcome, _)| outcome))
    }

    /// The node within `site` that may acknowledge a write of that site's client, regardless of latency;
    /// `None` if there is none.
    fn local_entry(&self, plan: &Plan, site: usize) -> Option<NodeId> {
        let local = plan.sites[site].members.nodes().intersection(plan.replicas());
        match self.leader {
            Some(leader) if local.contains(leader) => Some(leader),
            Some(_) => self.entry(site).filter(|node| local.contains(*node)),
            None => local.intersection(self.shard).iter().chain(local.iter()).next(),
        }
    }

    /// The kinds of lag and broken link to try before `fault`, to leave an acknowledged write unreplicated.
    pub fn preludes(&self, plan: &Plan, fault: Fault) -> Vec<Prelude> {
        let mut preludes = fault.preludes(plan);
        preludes.retain(|it| !plan.writes_once() && self.local_entry(plan, it.site()).is_some());
        preludes
    }

    /// Continues a copy of the healthy run with the fault, more writes, the repair and reads. Returns the
    /// outcome and the run. The outcome is `None` if no write is acknowledged during `prelude`.
    pub fn suffer(
        &self,
        plan: &Plan,
        fault: Fault,
        prelude: Option<Prelude>,
    ) -> Result<(Option<Trial>, Run), Phrase> {
        let (mut run, mut trial) = (self.run.clone(), Trial::new(fault, prelude, self.leader));
        let mut acknowledged = Vec::new();
        if !plan.writes_once() {
            let writer = match prelude {
                Some(prelude) => self.write_exposed(plan, &mut run, fault, prelude)?,
                None => Some(self.write_before(plan, &mut run, fault)?),
            };
            let Some(writer) = writer else { return Ok((None, run)) };
            acknowledged.push((self.first_writer, &self.writes[WARM_UP]));
            acknowledged.push((writer, &self.writes[BEFORE_FAULT]));
        }
        trial.at_risk = acknowledged.iter().map(|(_, write)| (*write).clone()).collect();
        trial.at_risk.retain(|write| is_held(&run.world, write));

        act(&mut run, prelude.map(|_| ActionKind::HealAll).into_iter().collect())?;
        act(&mut run, fault.actions(plan))?;
        reserve_note(&mut run)?;
        let mut calls = self.write_during(plan, &mut run, fault, &mut trial)?;
        acknowledged.extend(self.write_at_rival_primaries(plan, &mut run, &mut trial)?);
        let is_crash = matches!(fault, Fault::Fails(_));
        trial.at_risk.retain(|write| is_crash && !is_held(&run.world, write));
        trial.telling_step = run.world.step();
        reserve_note(&mut run)?;

        run.step(Step::Act(fault.repair()))?;
        reserve_note(&mut run)?;
        let mut sites = plan.survivors(fault);
        if sites.is_empty() {
            sites.push(0);
            calls.push(Call::new(&mut run, plan.clients[0], None, &self.writes[DURING_FAULT]));
        }
        complete(&mut run, &mut calls, plan.patience_ms())?;
        trial.resumes = calls.iter().all(|call| call.answer.is_some());
        let answered = sites.into_iter().zip(&calls).filter(|(_, call)| call.answer.is_some());
        acknowledged.extend(answered.map(|(site, call)| (site, &call.operation)));
        trial.acknowledged = acknowledged.len();

        trial.gap = self.read_back(plan, &mut run, &mut acknowledged)?;
        if trial.gap.is_none() && !acknowledged.is_empty() {
            trial.lost = acknowledged.into_iter().map(|(_, write)| write.clone()).collect();
            trial.telling_step = run.world.step();
        }
        reserve_note(&mut run)?;
        let (violation, descriptor) = (run.world.violations().first(), run.world.descriptor());
        trial.violated = violation.map(|it| descriptor.invariants[usize::from(it.invariant)].id);
        Ok((Some(trial), run))
    }

    /// Makes the last write before the fault, from the affected site if possible, or else from the site with
    /// the lowest latency. Returns the index of the writer's site.
    fn write_before(&self, plan: &Plan, run: &mut Run, fault: Fault) -> Result<usize, Phrase> {
        let routes = self.routes.iter().enumerate();
        let ranked =
            routes.filter_map(|(site, it)| Some((fault.site() != Some(site), (*it)?, site)));
        let site = ranked.min().map_or(0, |(.., site)| site);
        // This succeeds, because the route was found by making the same call from the same state.
        call(
            run,
            plan.clients[site],
            self.entry(site),
            &self.writes[BEFORE_FAULT],
            plan.patience_ms(),
        )?;
        Ok(site)
    }

    /// Makes the last write before the fault while replication lags or a link is broken. Returns the index of
    /// the writer's site if the write is acknowledged.
    fn write_exposed(
        &self,
        plan: &Plan,
        run: &mut Run,
        fault: Fault,
        prelude: Prelude,
    ) -> Result<Option<usize>, Phrase> {
        let (site, write) = (prelude.site(), &self.writes[BEFORE_FAULT]);
        let mut call = Call::new(run, plan.clients[site], self.local_entry(plan, site), write);
        run.advance(run.world.now_ms())?;
        if let Some(count @ 1..) = actions_until_stored(plan, run.clone(), site, write)? {
            run.step(Step::Steps(count))?;
        }
        act(run, prelude.actions(plan, fault))?;
        reserve_note(run)?;
        complete(run, std::slice::from_mut(&mut call), PRELUDE_TIMEOUTS * plan.timeout_ms)?;
        Ok(call.answer.map(|_| site))
    }

    /// Tests for split brain. If several nodes claim to lead, each site writes again, to its own claimant if
    /// it has one: the earlier writes may have preceded the second leader, or have gone to it. Leaders that
    /// only depose each other in turn do not count as two primaries. Returns the acknowledged writes with
    /// their sites.
    fn write_at_rival_primaries(
        &self,
        plan: &Plan,
        run: &mut Run,
        trial: &mut Trial,
    ) -> Result<Vec<(usize, &Operation)>, Phrase> {
        let entry_of = |site: usize, claimants: NodeSet| {
            let local = claimants.intersection(plan.sites[site].members.nodes()).iter().next();
            local.or(trial.routes[site].map(|route| route.node))
        };
        let claimants = leaders::claimants(plan, &run.world);
        let entries: Vec<(usize, Option<NodeId>)> =
            trial.writers().into_iter().map(|site| (site, entry_of(site, claimants))).collect();
        let rivals = claimants.intersection(entries.iter().filter_map(|it| it.1).collect());
        if self.leader.is_none() || rivals.len() < 2 {
            return Ok(Vec::new());
        }
        let (before, mut acknowledged) = (run.world.clone(), Vec::new());
        for (site, entry) in entries {
            let write = &self.writes[DURING_FAULT + plan.sites.len() + 1 + site];
            let call = call(run, plan.clients[site], entry, write, plan.patience_ms())?;
            let keeps_period =
                |node| run.world.node_view(node).period == before.node_view(node).period;
            let server = call.server().filter(|node| rivals.contains(*node) && keeps_period(*node));
            trial.primaries = trial.primaries.union(server.into_iter().collect());
            acknowledged.extend(call.answer.map(|_| (site, write)));
        }
        Ok(acknowledged)
    }

    /// Lets the client of each running site write, and measures who succeeds and when.
    fn write_during(
        &self,
        plan: &Plan,
        run: &mut Run,
        fault: Fault,
        trial: &mut Trial,
    ) -> Result<Vec<Call>, Phrase> {
        let (sites, start_ms) = (plan.survivors(fault), run.world.now_ms());
        let (undecided, mut calls) = (plan.writes_once().then(|| run.clone()), Vec::new());
        for site in sites.iter().copied() {
            let (entry, write) = (self.entry(site), &self.writes[DURING_FAULT + site]);
            let followed = self.leader.filter(|_| self.leader == entry);
            calls.push(Call::new(run, plan.clients[site], entry, write).following(followed));
        }
        until_first_answer(run, &mut calls, plan.patience_ms())?;
        if calls.iter().any(|call| call.answer.is_some()) {
            let first_ms = run.world.now_ms() - start_ms;
            complete(run, &mut calls, (2 * first_ms).max(STRAGGLER_TIMEOUTS * plan.timeout_ms))?;
        }
        // Wait two timeouts: writes that succeed at first can fail once a lease ends or the fault is noticed.
        run.run_until(start_ms + 2 * plan.timeout_ms)?;
        (trial.leader, trial.routes) = (plan.leader(&run.world), vec![None; plan.sites.len()]);
        let network = run.world.config().network;
        let jitter_ms = 4 * u64::from(network.delay_max_ms - network.delay_min_ms);
        let spare = &self.writes[DURING_FAULT + plan.sites.len()];
        for (site, call) in sites.iter().copied().zip(&calls) {
            let Some((_, took_ms)) = call.answer else { continue };
            // A put can be repeated with the same key, which guarantees that it goes to the same shard.
            let write = if plan.write_kind == PUT { &call.operation } else { spare };
            let origin = undecided.as_ref().unwrap_or(run);
            trial.routes[site] = best_route(origin, call.client, write, plan.patience_ms())?;
            let Some(Route { latency_ms, node, .. }) = trial.routes[site] else { continue };
            let before_ms = self.routes[site].map_or(0, |route| route.latency_ms);
            let has_new_leader = trial.leader == Some(node) && trial.leader != self.leader;
            // A write may wait for the round of replication that another site's write has begun.
            let queue_ms = plan.longest_round_trip_ms().max(latency_ms / 2);
            let allowance_ms = if has_new_leader && !fault.has_detour(plan) { 0 } else { queue_ms };
            let usual_ms = before_ms.max(latency_ms + allowance_ms) + jitter_ms;
            // Record no pause for a single-value protocol, whose proposals delay each other even without a
            // fault.
            if took_ms > usual_ms && !plan.writes_once() {
                trial.recovery_ms = Some(took_ms.min(trial.recovery_ms.unwrap_or(took_ms)));
            }
        }
        trial.cause = cause::of(plan, &run.world, trial, spare.key());
        Ok(calls)
    }

    /// Reads each write in `missing` back, and removes those that are found. A stale read is not a loss, so
    /// the others are read again later from every site. Returns the reason if reads cannot decide.
    fn read_back(
        &self,
        plan: &Plan,
        run: &mut Run,
        missing: &mut Vec<(usize, &Operation)>,
    ) -> Result<Option<Gap>, Phrase> {
        wait(run, 2 * plan.timeout_ms)?;
        let Some(blank) = &self.blank else { return Ok(Some(Gap::NoReads)) };
        let readers = (0..plan.sites.len()).filter(|site| self.routes[*site].is_some());
        for reader in [None].into_iter().chain(readers.map(Some)) {
            for (writer, write) in std::mem::take(missing) {
                match self.read(plan, run, reader.unwrap_or(writer), write)? {
                    None => return Ok(Some(Gap::Unanswered)),
                    Some(answer) if is_in_answer(write, &answer, blank) => {}
                    Some(_) => missing.push((writer, write)),
                }
            }
            if reader.is_none() && !missing.is_empty() {
                wait(run, plan.patience_ms())?;
            }
        }
        Ok(None)
    }
}
