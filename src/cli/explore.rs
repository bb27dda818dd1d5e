//! `explore`: every run of a scenario within budgets, the shortest first or in another order.

use consensus_playground::explore::spec::{Model, ModelSpace, PaxosModel, TwoPhaseCommitModel};
use consensus_playground::explore::{
    Counts, Evidence, Finding, Hints, Limits, Progress, Request, Search, Space, Story, Strategy,
    Way, Worlds, begin, run_caveats, run_of, search_caveats, tell, worlds_after,
};
use consensus_playground::scenario::{Scenario, Step, text};
use serde_json::{Value, json};

use super::asked::{Asked, ExploreArguments, asked};
use super::memory::{self, MemoryLimit};
use super::task::Task;
use super::watch::{Interruption, Waited, wait_for};
use super::{BadInput, Ending, caveats, say};

/// The limit of a verdict on a protocol that makes random choices.
pub(super) const RANDOMISED: &str = "only one outcome of each random choice was tried";
/// The result of a search that Ctrl-C ended.
const STOPPED: &str = "stopped";
/// The result of a search that used as much memory as it may.
const MEMORY_REACHED: &str = "memory reached";
/// The result of a search of which another process is gone.
const PROCESS_LOST: &str = "process lost";
/// The transitions that a search leaves out: their name in the result, and the same in words.
const LEFT_OUT: [(&str, &str); 6] = [
    ("dead", "deliveries of obsolete messages"),
    ("idle", "steps without effect"),
    ("equal", "equal steps"),
    ("reordered", "other orders of the same"),
    ("budget", "steps beyond the budget"),
    ("depth", "steps beyond the depth"),
];

/// Explores.
pub(super) fn explore(arguments: &ExploreArguments) -> Result<Outcome, BadInput> {
    match arguments.what.as_str() {
        "spec_two_phase_commit" => {
            arguments.fits(true, false)?;
            let managers = arguments.nodes.unwrap_or(3).into();
            explore_model(arguments, move || {
                TwoPhaseCommitModel::new(managers)
                    .map_err(|error| format!("--nodes: expected {error}"))
            })
        }
        "spec_paxos" => {
            arguments.fits(true, true)?;
            let acceptors = arguments.nodes.unwrap_or(3).into();
            let (ballots, values) = (arguments.ballots.unwrap_or(2), arguments.values.unwrap_or(2));
            explore_model(arguments, move || {
                PaxosModel::new(acceptors, ballots, values)
                    .map_err(|error| format!("--nodes, --ballots, --values: expected {error}"))
            })
        }
        _ => {
            arguments.fits(false, false)?;
            explore_worlds(arguments)
        }
    }
}

/// The end of an exploration.
pub(super) enum Outcome {
    /// All was seen and all held.
    Exhausted,
    /// Something was found.
    Found,
    /// A limit was reached before, or something declared was not checked.
    Limited,
}

impl From<Outcome> for Ending {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Exhausted => Ending::Held,
            Outcome::Found => Ending::Failed,
            Outcome::Limited => Ending::Limited,
        }
    }
}

/// A search that has ended, how it ended, and its evidence.
type Searched<S> = (Box<dyn Search<S>>, Waited, Evidence);

/// Searches to the end, to a limit, or until Ctrl-C.
fn run<S: Hints<State: Send> + 'static>(
    task: Task<S>,
    way: Way,
    limits: Limits,
    arguments: &ExploreArguments,
) -> Result<Searched<S>, BadInput> {
    let memory = MemoryLimit::new(arguments.memory_limit);
    let counted = |counts: &Counts| if is_walk(way) { counts.generated } else { counts.distinct };
    match arguments.workers.parallel_option() {
        #[cfg(feature = "parallel")]
        Some(_) => {
            let identity = (env!("CARGO_PKG_VERSION"), &task.identity, limits.states, limits.depth);
            let layout = arguments.workers.layout(stdx::stable_hash::hash_of(&identity))?;
            let mut search = super::parallel::Parallel::start(task, limits, &layout)?;
            let waited = wait_for(&mut |_| search.poll(), (limits.states, &counted), &memory);
            let (ended_by, evidence) = search.finish(waited.ended_by);
            return Ok((Box::new(search), Waited { ended_by, ..waited }, evidence));
        }
        #[cfg(not(feature = "parallel"))]
        Some(option) => {
            eprintln!("{option} changes nothing: this build lacks the feature `parallel`")
        }
        None => {}
    }
    let mut search = begin((task.space)(), way, limits);
    let mut advance =
        |states| (search.advance(states) == Progress::Running).then(|| search.counts());
    let waited = wait_for(&mut advance, (limits.states, &counted), &memory);
    let evidence = (task.evidence)(search.space());
    Ok((search, waited, evidence))
}

/// True if states are counted as often as a walk goes through them.
fn is_walk(way: Way) -> bool {
    matches!(way.strategy, Strategy::Random | Strategy::Swarm)
}

fn explore_model<M: Model + 'static>(
    arguments: &ExploreArguments,
    model: impl Fn() -> Result<M, String> + Send + Sync + 'static,
) -> Result<Outcome, BadInput> {
    model()?;
    let way = arguments.way(Way::default())?;
    let ExploreArguments { what, nodes, ballots, values, .. } = arguments;
    let task = Task {
        space: Box::new(move || ModelSpace(Box::new(model().expect("it was made before")))),
        evidence: |_| Evidence::default(),
        identity: format!("{what} {nodes:?} {ballots:?} {values:?}"),
    };
    let (search, waited, _) = run(task, way, arguments.limits(), arguments)?;
    let actions = search.run().map(|(_, steps)| steps);
    let mut value = summary(&*search, search.finding(), &waited, arguments, way);
    value["actions"] = json!(actions);
    print(arguments, &value, actions.as_deref().unwrap_or_default());
    Ok(outcome(search.progress()))
}

fn explore_worlds(arguments: &ExploreArguments) -> Result<Outcome, BadInput> {
    let Asked { mut scenario, request, hunt } = asked(arguments)?;
    arguments.note_what_is_gone();
    let Request { plan, limits, way, .. } = request;
    // A found run is told within the budget that was searched.
    scenario.budget = Some(plan.budget).filter(|budget| !budget.is_empty());
    let (budget, properties) = (plan.budget, plan.properties);
    worlds_after(&scenario, plan.clone())?;
    let (identity, origin) = (format!("{}{plan:?}", text::print(&scenario)), scenario.clone());
    let task = Task {
        space: Box::new(move || worlds_after(&origin, plan.clone()).expect("it was opened before")),
        evidence: Worlds::evidence,
        identity,
    };
    let (search, waited, evidence) = run(task, way, limits, arguments)?;
    let (worlds, found) = (search.space(), run_of(&*search).map_err(BadInput)?);
    let mut value =
        summary(&*search, found.as_ref().map(|run| &run.finding), &waited, arguments, way);
    let known = hunt.as_ref().map(|hunt| hunt.request()).unwrap_or_default();
    let mut looked_for = arguments.goals();
    looked_for.extend(known.lines().filter(|line| line.starts_with("goal ")).map(str::to_owned));
    if looked_for.is_empty() {
        looked_for.extend(properties.names().map(|word| format!("property {word}")));
    }
    value["lookedFor"] = json!(looked_for);
    if properties.has_models() {
        let (open, why) = (evidence.undecided().count(), evidence.undecided().next());
        value["histories"] = json!({ "judged": evidence.judged(), "open": open, "why": why });
    }
    let invariants = scenario.sheet().invariants;
    let ignored = worlds.ignored().iter().map(|it| invariants[usize::from(it.invariant)].id);
    if !worlds.ignored().is_empty() {
        value["alreadyViolated"] = ignored.collect();
    }
    value["randomised"] = json!(scenario.is_randomised());
    value["protocol"] = json!(scenario.sheet().id);
    value["budget"] = json!(budget.to_string());
    if let Some(hunt) = hunt {
        value["known"] = json!({ "found": hunt.found(), "length": hunt.length });
    }
    let story = found.as_ref().map(|run| tell(&scenario, run)).transpose()?;
    if let Some(told) = &story {
        value["length"] = json!(told.lines.len());
        value["actions"] = json!(told.lines);
        value["afterwards"] = json!(afterwards(&scenario, told));
        value["link"] = json!(told.link);
        value["scenario"] = json!(told.text);
    }
    let caveats = match &found {
        Some(run) => run_caveats(worlds, run),
        None => search_caveats(worlds, &evidence),
    };
    value["caveats"] = json!(caveats);
    print(arguments, &value, story.as_ref().map_or(&[][..], |story| &story.lines));
    if !arguments.json {
        caveats::print(&caveats);
    }
    Ok(match outcome(search.progress()) {
        Outcome::Exhausted if caveats::is_inconclusive(&caveats) => Outcome::Limited,
        outcome => outcome,
    })
}

/// The lines that follow a found run and show that liveness fails: the repairs, and the time that passes.
fn afterwards(scenario: &Scenario, story: &Story) -> Vec<String> {
    let steps = story.scenario.steps.iter().skip(scenario.steps.len() + story.lines.len());
    let acts = steps.filter(|step| !matches!(step, Step::Expect(_) | Step::Note(..)));
    acts.map(|step| text::print_step(scenario.sheet(), step)).collect()
}

fn outcome(progress: Progress) -> Outcome {
    match progress {
        Progress::Exhausted => Outcome::Exhausted,
        Progress::Found => Outcome::Found,
        Progress::Running | Progress::StatesReached | Progress::DepthReached => Outcome::Limited,
    }
}

fn summary<S: Space>(
    search: &dyn Search<S>,
    finding: Option<&Finding>,
    waited: &Waited,
    arguments: &ExploreArguments,
    way: Way,
) -> Value {
    let seconds = waited.seconds;
    let counts: Counts = search.counts();
    let pruned = counts.pruned;
    let mut value = json!({
        "what": arguments.what,
        "search": way.strategy.word(),
        "result": match waited.ended_by {
            Some(Interruption::CtrlC) => STOPPED,
            Some(Interruption::Memory) => MEMORY_REACHED,
            Some(Interruption::ProcessLost) => PROCESS_LOST,
            None => search.progress().word(),
        },
        "distinct": counts.distinct,
        "generated": counts.generated,
        "depth": counts.depth,
        "seconds": seconds,
        "rate": counts.distinct as f64 / seconds.max(1e-9),
        "limits": {
            "states": arguments.limits().states,
            "actions": arguments.depth,
            "memory": waited.memory_most,
        },
        "frontier": counts.frontier,
        "frontierMax": counts.frontier_max,
        "tableBytesPerState": counts.table_bytes as f64 / counts.distinct.max(1) as f64,
        "pruned": {
            "dead": pruned.dead, "idle": pruned.idle, "equal": pruned.equal,
            "reordered": pruned.reordered, "budget": pruned.budget, "depth": pruned.depth,
        },
        "expectedCollisions": counts.expected_collisions_millionths() as f64 / 1e6,
    });
    match finding {
        Some(Finding::Violation { property, why }) => {
            value["violated"] = json!({ "property": property, "why": why });
        }
        Some(Finding::Goal) => value["goal"] = json!(true),
        None => {}
    }
    if arguments.memory {
        value["memoryBytes"] = json!(memory::most_used());
    }
    value
}

fn print(arguments: &ExploreArguments, value: &Value, lines: &[String]) {
    if arguments.json {
        say!("{value}");
        return;
    }
    say!(
        "{}: {} distinct states, {} generated, depth {}, {:.2} s, {:.0} a second",
        value["result"].as_str().unwrap_or_default(),
        value["distinct"],
        value["generated"],
        value["depth"],
        value["seconds"].as_f64().unwrap_or_default(),
        value["rate"].as_f64().unwrap_or_default()
    );
    let words = |name: &str| value.get(name).and_then(Value::as_str);
    if let (Some(budget), Some(looked_for)) = (words("budget"), value["lookedFor"].as_array()) {
        let looked_for: Vec<&str> = looked_for.iter().filter_map(Value::as_str).collect();
        let budget = if budget.is_empty() { "an empty budget" } else { budget };
        say!("looked for: {}; within {budget}", looked_for.join(", "));
    }
    let left_out: Vec<String> = (LEFT_OUT.iter())
        .filter_map(|(name, words)| {
            Some((value["pruned"][name].as_u64().filter(|it| *it > 0)?, words))
        })
        .map(|(count, words)| format!("{count} {words}"))
        .collect();
    if !left_out.is_empty() {
        say!("left out: {}", left_out.join(", "));
    }
    if value["randomised"] == true {
        say!("{RANDOMISED}");
    }
    // Without a finding it is one of the caveats.
    if let Some(broken) = value["alreadyViolated"].as_array().filter(|_| value["result"] == "found")
    {
        let broken: Vec<&str> = broken.iter().filter_map(Value::as_str).collect();
        say!("already violated at the start, so ignored: {}", broken.join(", "));
    }
    let (limits, frontier) = (&value["limits"], &value["frontier"]);
    let left = format!("partial: {frontier} states were yet to be expanded");
    match words("result") {
        Some("found" | "exhausted") => {}
        Some(STOPPED) => say!("{left} when it was interrupted"),
        Some(PROCESS_LOST) => say!("{left} when another process was lost"),
        Some(MEMORY_REACHED) => {
            let megabytes = limits["memory"].as_u64().unwrap_or_default() / 1_000_000;
            say!("{left} when {megabytes} MB were in use (--memory-limit)")
        }
        Some("depth reached") => {
            say!("partial: no run was followed beyond {} actions (--depth)", limits["actions"])
        }
        _ if matches!(words("search"), Some("random" | "swarm")) => {
            say!("partial: the walks ended after {} states (--states)", limits["states"])
        }
        _ => say!("{left} when {} were reached (--states)", limits["states"]),
    }
    let collisions = value["expectedCollisions"].as_f64().unwrap_or_default();
    say!("states expected to be missed because two share a fingerprint: {collisions}");
    if let Some(known) = value.get("known") {
        let found = known["found"].as_str().unwrap_or_default();
        say!("known: {found} after {} actions", known["length"]);
    }
    if let Some(histories) = value.get("histories") {
        let (judged, open) = (&histories["judged"], &histories["open"]);
        say!("histories checked: {judged}, of which undecided: {open}");
    }
    if let Some(bytes) = memory::most_used() {
        let each = value["tableBytesPerState"].as_f64().unwrap_or_default();
        say!("memory: {} MB at most; {each:.0} bytes for each visited state", bytes / 1_000_000);
    }
    if let Some(violated) = value.get("violated") {
        let text = |name: &str| violated[name].as_str().unwrap_or_default().to_owned();
        say!("violated {}: {}", text("property"), text("why"));
    }
    for (number, line) in (1..).zip(lines) {
        say!("{number:>3}  {line}");
    }
    for line in value["afterwards"].as_array().into_iter().flatten().filter_map(Value::as_str) {
        say!("then {line}");
    }
    if let Some(link) = words("link") {
        say!("replay: consensus-playground run --link '{link}'");
    }
}
