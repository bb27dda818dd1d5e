//! A sweep: randomised simulation testing of a protocol over many seeds. Each seed has two runs. The first
//! injects random faults, repairs them, and then requires progress. The second has a slow network and
//! impatient clients, but no injected faults (`plain.rs`). Each client history must satisfy the protocol's
//! consistency guarantee. Even seeds add a run with lost disks and clock skew, if the protocol claims to
//! tolerate them (`tolerance.rs`). A design (a kind of Python model) also gets random walks (`swarm.rs`).

pub(crate) mod design;
mod numbers;
mod plain;
mod sites;
mod swarm;
mod tolerance;

use super::actions::{PERIOD_MS, run_until, run_with};
use crate::history::promise::{is_telling, judge_promise};
use crate::model::action::ActionKind;
use crate::model::caveat::Caveat;
use crate::model::ids::{ClientId, NodeId, NodeSet, RuleId, RuleSet};
use crate::model::operation::{GET, Operation, PUT, Text};
use crate::protocol::SettingRange;
use crate::scenario::bounds::ACTIONS_MAX;
use crate::scenario::{Language, Scenario};
use crate::timeline::{BranchId, Moment, Timeline};
use crate::world::repair::{progress_ms, repairs_of_all};
use crate::world::{Coverage, Refusal, World};
use consistency::Verdict;
use stdx::conclusion::{Conclusion, Findings, LIMIT};
use stdx::stable_hash::{Purpose, draw};
use stdx::wording::counted;
use stdx::{Phrase, Say};

/// The length of the phase of a run in which faults are injected, in simulated milliseconds.
const FAULTS_MS: u64 = 5_000;
/// The mean time between two random events, in milliseconds.
const BEAT_MS: u64 = 40;

/// A property violation that a run found, with its explanation.
enum Fault {
    /// A safety property is violated, or the protocol's code has failed.
    Violation(String),
    /// A liveness property stays false.
    Stall(String),
}

impl Fault {
    fn text(self) -> String {
        match self {
            Fault::Violation(why) => why,
            Fault::Stall(why) => format!("no progress: {why}"),
        }
    }
}

/// The result of all runs of one seed of a sweep.
#[derive(Debug)]
pub struct SweepRun {
    /// The seed from which the runs' configurations and random events were derived.
    pub seed: u64,
    /// The total number of simulator actions in this seed's runs.
    pub actions: u64,
    /// The number of client operations answered.
    pub answered: usize,
    /// A description of the violation that was found; `None` if there was none.
    pub failure: Option<Phrase>,
    /// True if the failing run, even when reduced, has more faults or other events than the model's budget.
    pub is_beyond_budget: bool,
    /// The failing run as a scenario; `None` if no run failed.
    pub scenario: Option<Scenario>,
    /// The number of runs whose client history was checked against the protocol's consistency guarantee.
    pub judged: u32,
    /// For each run whose client history could not be checked, the reason.
    pub unjudged: Vec<&'static str>,
}

/// Runs one seed of the protocol at this index of [`crate::protocols::REGISTRY`], with the rules in `without`
/// switched off.
///
/// # Errors The generated scenario cannot be opened, which is a bug.
pub fn sweep_seed(protocol: u8, seed: u64, without: &[RuleId]) -> Result<SweepRun, Phrase> {
    sweep_seed_of(&Scenario::new(protocol), seed, without)
}

/// Runs one seed of a scenario's protocol. The rest of the scenario is ignored, unless it has sites.
///
/// # Errors As [`sweep_seed`].
pub fn sweep_seed_of(
    scenario: &Scenario,
    seed: u64,
    without: &[RuleId],
) -> Result<SweepRun, Phrase> {
    Sweep::new(scenario, without).run(seed)
}

/// The rules that a scenario's header switches off for all nodes.
pub fn rules_off(scenario: &Scenario) -> Vec<RuleId> {
    scenario
        .descriptor()
        .all_rules()
        .iter()
        .filter(|rule| !scenario.config.rules.contains(*rule))
        .collect()
}

/// The conclusion of a sweep from its failing seeds, the number of actions in all runs, and its caveats.
/// Each failing seed has its reason, and whether its run is beyond the declared budget.
pub fn conclusion<'a>(
    failures: impl IntoIterator<Item = (u64, &'a str, bool)>,
    actions: u64,
    caveats: &[Caveat],
) -> Conclusion {
    let (mut findings, mut seeds, mut beyond) = (Findings::default(), Vec::new(), 0);
    for (seed, why, is_beyond_budget) in failures {
        findings.violation("counterexample", format!("seed {seed}: {why}"));
        beyond += usize::from(is_beyond_budget);
        // The text before the first colon of a failure's description names the violated property.
        seeds.push((seed, why.split(':').next().unwrap_or(why)));
    }
    Caveat::record_all(caveats, &mut findings);
    let text = format!(
        "No property was violated in random runs of {} in all.",
        counted(actions, "action")
    );
    let conclusion = findings.evidence(actions, text).conclude();
    let mark = match beyond {
        0 => String::new(),
        _ if beyond == seeds.len() => ", but only beyond the declared budget".to_owned(),
        _ => format!(", {beyond} of them beyond the declared budget"),
    };
    match seeds[..] {
        [] => conclusion,
        [(seed, what)] => conclusion.with_summary(format!("Seed {seed} failed ({what}){mark}.")),
        [(seed, what), ..] => conclusion.with_summary(format!(
            "{} seeds failed{mark}; the first is {seed} ({what}).",
            seeds.len()
        )),
    }
}

/// Runs any number of seeds of one protocol, and accumulates what they have and have not tested.
pub struct Sweep<'a> {
    scenario: &'a Scenario,
    without: &'a [RuleId],
    coverage: Coverage,
    reached: design::Reached,
    left_out: tolerance::LeftOut,
    /// True if some checked client history had a result that could have revealed a consistency violation.
    has_telling_history: bool,
    /// The first reason why a client history could not be checked, if any.
    unjudged: Option<&'static str>,
    has_run: bool,
    /// The first limit that cut a run or the check of its history short.
    limit: Option<Phrase>,
    keeps_nodes: bool,
    keeps_settings: bool,
}

impl<'a> Sweep<'a> {
    /// Prepares a sweep of a scenario's protocol, with the rules in `without` switched off.
    pub fn new(scenario: &'a Scenario, without: &'a [RuleId]) -> Self {
        let coverage = Coverage::default();
        Sweep {
            scenario,
            without,
            coverage,
            reached: design::Reached::default(),
            left_out: tolerance::LeftOut::all(),
            has_telling_history: false,
            unjudged: None,
            has_run: false,
            limit: None,
            // With sites, nodes and settings are not varied, since the timeouts must fit the round trips.
            keeps_nodes: !scenario.config.sites.is_empty(),
            keeps_settings: !scenario.config.sites.is_empty(),
        }
    }

    /// Keeps the scenario's number of nodes in every seed.
    pub fn keep_nodes(&mut self) {
        self.keeps_nodes = true;
    }

    /// Keeps all of the scenario's settings, and its number of nodes, since they have to fit together.
    pub fn keep_settings(&mut self) {
        (self.keeps_nodes, self.keeps_settings) = (true, true);
    }

    /// Runs one seed.
    ///
    /// # Errors
    /// As [`sweep_seed`].
    pub fn run(&mut self, seed: u64) -> Result<SweepRun, Phrase> {
        let run = run_seed(self, seed)?;
        self.unjudged = self.unjudged.or(run.unjudged.first().copied());
        self.has_run = true;
        Ok(run)
    }

    /// Warnings about what the seeds so far have not tested, such as faults that never occurred.
    pub fn caveats(&self) -> Vec<Caveat> {
        let Scenario { config, .. } = self.scenario;
        let mut off = RuleSet::default();
        self.without.iter().for_each(|rule| off.insert(*rule));
        let mut caveats = self.coverage.caveats(self.scenario.descriptor(), config, off);
        caveats.extend(design::caveats(config, &self.reached));
        let promises = config.user_code().is_some_and(|source| source.promised().is_some());
        if promises && !self.has_telling_history {
            let text =
                "No read returned in a history that was checked, so consistency was not tested.";
            caveats.push(Caveat::gap("no-evidence", text.into()));
        }
        if let Some(why) = self.unjudged {
            caveats.push(Caveat::note(
                "unjudged",
                format!("Some histories were not checked: {why}.").into(),
            ));
        }
        caveats.extend(self.limit.clone().map(|text| Caveat::gap(LIMIT, text)));
        caveats.extend(self.left_out.caveat());
        caveats.extend(self.left_out.declared(config));
        if !self.has_run {
            caveats.push(Caveat::gap("no-evidence", "No seed was run.".into()));
        }
        caveats
    }
}

fn run_seed(sweep: &mut Sweep<'_>, seed: u64) -> Result<SweepRun, Phrase> {
    let (mut work, mut states) = (0, 0);
    let mut run = SweepRun {
        seed,
        actions: 0,
        answered: 0,
        failure: None,
        is_beyond_budget: false,
        scenario: None,
        judged: 0,
        unjudged: Vec::new(),
    };
    for (play, salt) in
        [(with_faults as Play, FAULTS), (plain::play, PLAIN), (with_faults, STRAINED)]
    {
        if salt == STRAINED && seed % 2 == 1 {
            break;
        }
        let mut chaos = Chaos { seed, salt, count: 0 };
        let mut scenario = setting_out(sweep, &mut chaos);
        if salt == PLAIN {
            plain::slow_down(&mut scenario.config, &mut chaos);
        }
        let mut timeline = Timeline::open(scenario).map_err(|error| error.said())?;
        if salt == STRAINED && !tolerance::has_claims(timeline.world()) {
            break;
        }
        let judged_before = run.judged;
        let failure = play(&mut timeline, &mut chaos)
            .or_else(|| plain::read_in_the_end(&mut timeline))
            .or_else(|| broken_promise(&timeline, &mut run, &mut sweep.limit));
        let end = timeline.world();
        let too_long =
            (end.step() >= ACTIONS_MAX).then_some(Refusal::Bound("actions in a run", ACTIONS_MAX));
        let failure = match end.within_bounds().err().or(too_long) {
            // A run that hit a size limit says nothing about liveness, so keep only safety violations.
            Some(bound) if end.violations().is_empty() => {
                sweep
                    .limit
                    .get_or_insert(format!("A limit ended a run of seed {seed}: {bound}.").into());
                failure.filter(|fault| matches!(fault, Fault::Violation(_)))
            }
            _ if end.coverage().cutoffs.has_limit() => {
                failure.filter(|fault| matches!(fault, Fault::Violation(_)))
            }
            _ => failure,
        };
        sweep.coverage.add(timeline.world().coverage());
        sweep.reached.add(&timeline);
        sweep.left_out.add(&timeline);
        sweep.has_telling_history |= run.judged > judged_before && is_telling(timeline.world());
        let records = timeline.world().history().records();
        run.answered += records.iter().filter(|record| record.completion.is_some()).count();
        let index = timeline.cursor().index;
        run.actions += index;
        (work, states) = (work + end.work(), states + index + 1);
        if let Some(fault) = failure {
            let failing = timeline.export(Moment { branch: BranchId(0), index });
            let excess = design::beyond_budget(&failing);
            run.is_beyond_budget = excess.is_some();
            run.failure = Some((fault.text() + &excess.unwrap_or_default()).into());
            run.scenario = Some(failing);
            break;
        }
    }
    // Random walks stay within the declared budget, so a failure that they find is more convincing.
    if sweep.scenario.config.is_design() && (run.failure.is_none() || run.is_beyond_budget) {
        swarm::walk(sweep, &mut run, work / states)?;
    }
    Ok(run)
}

/// A function that plays one run until it ends or violates a property, and returns the violation.
type Play = fn(&mut Timeline, &mut Chaos) -> Option<Fault>;

fn with_faults(timeline: &mut Timeline, chaos: &mut Chaos) -> Option<Fault> {
    faults(timeline, chaos).or_else(|| heal_and_demand_progress(timeline, chaos))
}

/// Checks the client history against the protocol's consistency guarantee, and returns any violation.
fn broken_promise(
    timeline: &Timeline,
    run: &mut SweepRun,
    limit: &mut Option<Phrase>,
) -> Option<Fault> {
    let (model, violation) = match judge_promise(timeline.world()) {
        Ok((_, Verdict::GaveUp(why))) => {
            limit.get_or_insert(
                format!("The check of a history of seed {} reached a limit: {why}.", run.seed)
                    .into(),
            );
            run.unjudged.push(why);
            return None;
        }
        Err(why) | Ok((_, Verdict::NotApplicable(why))) => {
            run.unjudged.push(why);
            return None;
        }
        Ok((model, verdict)) => (model, verdict),
    };
    run.judged += 1;
    match violation {
        Verdict::Violated(violation) => {
            Some(Fault::Violation(format!("not {}: {}", model.info().id, violation.explanation)))
        }
        _ => None,
    }
}

/// Salts that give each kind of run of a seed its own sequence of random numbers.
const FAULTS: u64 = 0;
const PLAIN: u64 = 2;
const STRAINED: u64 = 4;
const SWARM: u64 = 5;
/// The salt for the random numbers that vary the protocol's numeric settings.
const NUMBERS: u64 = 3;

/// A deterministic random number generator for one run: each number depends on the seed, salt and count.
struct Chaos {
    seed: u64,
    salt: u64,
    count: u64,
}

impl Chaos {
    fn below(&mut self, bound: u64) -> u64 {
        self.count += 1;
        draw(self.seed, Purpose::Workload, [self.count, 0, self.salt]) % bound.max(1)
    }
}

/// Builds the starting scenario of a run. Cluster size, network and settings vary with the seed.
fn setting_out(sweep: &Sweep<'_>, chaos: &mut Chaos) -> Scenario {
    let mut scenario =
        Scenario::of(sweep.scenario.protocol, sweep.scenario.config.definition.clone());
    let (entry, descriptor) = (scenario.entry(), scenario.descriptor());
    scenario.title.insert(Language::En, format!("Sweep, seed {}", chaos.seed));
    let config = &mut scenario.config;
    config.seed = chaos.seed;
    let (low, high) = descriptor.nodes_range;
    config.nodes = [3, 4, 5][chaos.below(3) as usize].clamp(low, high);
    config.clients = if config.clients == 0 && config.is_design() { 0 } else { 3 };
    config.network.delay_min_ms = 1 + chaos.below(10) as u32;
    config.network.delay_max_ms = config.network.delay_min_ms + chaos.below(40) as u32;
    config.network.loss_permille = chaos.below(100) as u32;
    config.network.duplicate_permille = chaos.below(50) as u32;
    for (place, setting) in descriptor.settings.iter().enumerate() {
        if let SettingRange::Choice(words) = setting.range {
            config.settings[place] = chaos.below(words.len() as u64) as u32;
        }
    }
    if sweep.keeps_settings {
        config.settings.clone_from(&sweep.scenario.config.settings);
    }
    design::restrict(config);
    if !sweep.scenario.config.sites.is_empty() {
        sites::keep_deployment(config, &sweep.scenario.config);
    }
    if sweep.keeps_nodes {
        config.nodes = sweep.scenario.config.nodes;
    }
    let is_refused = || {
        entry.refuses(config.nodes, &config.settings).is_some() || config.source_refusal().is_some()
    };
    if sweep.keeps_nodes && is_refused() {
        config.settings.clone_from(&sweep.scenario.config.settings);
    }
    // Use the next larger cluster size that the model accepts, or else the next smaller one.
    let drawn = config.nodes;
    for nodes in (drawn..=high).chain((low..drawn).rev()).chain([drawn]) {
        config.nodes = nodes;
        if config.source_refusal().is_none() {
            break;
        }
    }
    // The numeric settings of a design (a kind of Python model) are its assumptions, so they are not varied.
    if !config.is_design() && !sweep.keeps_settings {
        numbers::vary(entry, descriptor, config);
    }
    for rule in sweep.without {
        config.rules.remove(*rule);
    }
    scenario
}

fn violation(timeline: &Timeline) -> Option<Fault> {
    let violation = timeline.world().violations().first()?;
    let id = timeline.world().descriptor().invariants[usize::from(violation.invariant)].id;
    Some(Fault::Violation(format!("violated {id}: {}", violation.why)))
}

/// Injects random faults and client requests for `FAULTS_MS`, or until a property is violated.
fn faults(timeline: &mut Timeline, chaos: &mut Chaos) -> Option<Fault> {
    // Some seeds call actions less often, or a model with few actions would finish before the first fault.
    let (mut now_ms, period_ms) = (0, PERIOD_MS << (chaos.seed % 6));
    while now_ms < FAULTS_MS {
        now_ms = now_ms.max(timeline.world().now_ms()) + 1 + chaos.below(2 * BEAT_MS);
        run_until(timeline, now_ms, period_ms);
        if let Some(found) = violation(timeline) {
            return Some(found);
        }
        let kind = random_event(timeline.world(), chaos);
        let mut injected = tolerance::inject(timeline, kind);
        if chaos.salt == STRAINED {
            injected = injected.and_then(|()| tolerance::strain(timeline, chaos));
        }
        if !timeline.world().sites().is_empty() {
            injected = injected.and_then(|()| sites::disturb(timeline, chaos));
        }
        if let Err(why) = injected {
            return Some(Fault::Violation(format!("“tolerates(…)” failed: {why}")));
        }
        if let Some(found) = violation(timeline) {
            return Some(found);
        }
    }
    None
}

fn random_event(world: &World, chaos: &mut Chaos) -> ActionKind {
    let nodes = world.config().nodes;
    let node = NodeId(chaos.below(nodes.into()) as u16);
    let other = NodeId((node.0 + 1 + chaos.below(u64::from(nodes) - 1) as u16) % nodes);
    if world.config().has_lies() && chaos.below(2) == 0 {
        return random_lie(world, node, chaos);
    }
    match chaos.below(24) {
        0 => ActionKind::Crash(node),
        1..=3 => ActionKind::Restart(node),
        4 => ActionKind::Pause(node),
        5..=6 => ActionKind::Resume(node),
        7 => ActionKind::Partition(random_side(nodes, chaos).into()),
        8 => ActionKind::Cut { from: NodeSet::of(node).into(), to: NodeSet::of(other).into() },
        9..=10 => ActionKind::HealAll,
        11 => ActionKind::HoldDisk(node),
        12..=13 => ActionKind::SyncDisk(node),
        14 => ActionKind::SetClockRate { node, rate_permille: 950 + chaos.below(101) as u32 },
        15 => {
            let command = chaos.below(world.descriptor().commands.len() as u64) as u8;
            world.config().command(node, command, other)
        }
        _ => {
            let client = ClientId(chaos.below(world.config().clients.into()) as u8);
            match random_operation(world, chaos) {
                Some(operation) => ActionKind::Invoke { client, node: Some(other), operation },
                None => ActionKind::Wait,
            }
        }
    }
}

/// Makes `node` Byzantine if fewer than a third would then be. Otherwise sends it a forged message.
fn random_lie(world: &World, node: NodeId, chaos: &mut Chaos) -> ActionKind {
    let nodes = world.config().nodes;
    let liars: Vec<NodeId> = (0..nodes).map(NodeId).filter(|node| world.is_liar(*node)).collect();
    if 3 * (liars.len() + 1) < usize::from(nodes) {
        return ActionKind::Corrupt(node);
    }
    let mut lie = || {
        let liar = *liars.get(chaos.below(liars.len() as u64) as usize)?;
        let claims = world.lies(liar).ok()?;
        let claim = claims.get(chaos.below(claims.len() as u64) as usize)?.clone();
        Some(ActionKind::Lie { node: liar, to: node, claim })
    };
    lie().unwrap_or(ActionKind::Wait)
}

fn random_side(nodes: u16, chaos: &mut Chaos) -> NodeSet {
    (0..nodes).map(NodeId).filter(|_| chaos.below(2) == 0).collect()
}

/// A random client operation of the protocol, most often a get or a put; `None` if it has no operations.
fn random_operation(world: &World, chaos: &mut Chaos) -> Option<Operation> {
    let offered = world.descriptor().operations;
    if offered.is_empty() {
        return None;
    }
    let kind = match chaos.below(5) {
        0 | 1 if offered.contains(&GET) => GET,
        2 | 3 if offered.contains(&PUT) => PUT,
        _ => offered[chaos.below(offered.len() as u64) as usize],
    };
    // Each written value is unique, so a read shows which write it saw. It is a number, to suit accounts.
    let (value, amount) = (chaos.count.to_string(), chaos.below(60).to_string());
    let (one, other) = if chaos.below(2) == 0 { ("x", "y") } else { ("y", "x") };
    let part = |name: &&str| match *name {
        "value" => value.as_str(),
        "amount" => amount.as_str(),
        "payee" => other,
        _ => one,
    };
    let words: Vec<&str> = std::iter::once(kind.name).chain(kind.parts.iter().map(part)).collect();
    // Parsing fails only if an operation has a parameter not handled above, which the test below detects.
    Some(Operation::parse(&words).unwrap_or(Operation::Get { key: Text::from(one) }))
}

/// Repairs all faults, and then requires a reply for every client and that the liveness goals are met.
fn heal_and_demand_progress(timeline: &mut Timeline, chaos: &mut Chaos) -> Option<Fault> {
    for repair in repairs_of_all(timeline.world()) {
        // The repair is refused if that part is not broken, which is harmless.
        let _ = timeline.act_now(repair);
    }
    let start_ms = timeline.world().now_ms();
    let asked_from = timeline.world().history().records().len();
    let has_clients = !timeline.world().descriptor().operations.is_empty();
    let clients = if has_clients { timeline.world().config().clients } else { 0 };
    let answered = |timeline: &Timeline, client: ClientId| {
        let records = &timeline.world().history().records()[asked_from..];
        records.iter().any(|record| record.client == client && record.completion.is_some())
    };
    let (mut now_ms, mut goals) = (start_ms, design::Goals::new(timeline));
    let span_ms = progress_ms(timeline.world().config());
    // Odd seeds omit actions without fairness: progress must neither need them nor be stopped by them.
    let enabled =
        if chaos.seed % 2 == 1 { World::obligatory_actions } else { World::possible_actions };
    while now_ms < start_ms + span_ms {
        for client in (0..clients).map(ClientId) {
            let Some(operation) = random_operation(timeline.world(), chaos) else { continue };
            let kind = ActionKind::Invoke { client, node: None, operation };
            // Send a request unless the client has its reply or is still waiting. A client that gave up tries
            // again, since a lost request is not the protocol's fault.
            if !answered(timeline, client) && timeline.world().check(&kind).is_ok() {
                let _ = timeline.act_now(kind);
            }
        }
        now_ms += BEAT_MS;
        run_with(timeline, now_ms, PERIOD_MS, enabled);
        if let Some(found) = violation(timeline) {
            return Some(found);
        }
        let mut clients = (0..clients).map(ClientId);
        if clients.all(|client| answered(timeline, client)) && goals.are_met(timeline) {
            return None;
        }
    }
    let what = match goals.first_false(timeline) {
        Some(goal) => format!("eventually_{} was still false", goal.name),
        None => timeline
            .world()
            .awaited()
            .filter(|_| timeline.world().config().code().is_none())
            .map_or("a client still had no answer".to_owned(), |condition| {
                format!("“{condition}” was still false")
            }),
    };
    Some(Fault::Stall(format!("{what} {} s after the faults ended.", span_ms / 1000)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::REGISTRY;

    #[test]
    fn a_sweep_asks_for_everything_that_a_protocol_offers() {
        for place in 0..REGISTRY.len() as u8 {
            let scenario = Scenario::new(place);
            let world = REGISTRY[usize::from(place)].world(scenario.config.clone()).unwrap();
            let mut chaos = Chaos { seed: 1, salt: FAULTS, count: 0 };
            let mut asked = std::collections::BTreeSet::new();
            for _ in 0..2_000 {
                asked.extend(random_operation(&world, &mut chaos).map(|it| it.kind().name));
            }
            let offered: std::collections::BTreeSet<&str> =
                scenario.descriptor().operations.iter().map(|kind| kind.name).collect();
            assert_eq!(asked, offered, "{}", scenario.descriptor().id);
        }
    }
}
