//! `explore`: searches every run of a scenario within a budget, shortest first or in another order.

mod arguments;
#[cfg(feature = "parallel")]
mod parallel;
mod print;
mod rising;
mod table;
mod workers;

use std::time::Instant;

use serde_json::{Value, json};
use stdx::Phrase;
use stdx::conclusion::{Conclusion, INTERRUPTED, LIMIT};
use stdx::wording::counted;

use consensus_playground::explore::spec::{Model, ModelSpace, PaxosModel, TwoPhaseCommitModel};
use consensus_playground::explore::{
    Counterexample, Counts, Evidence, Finding, Hints, Limits, Progress, Request, Search,
    SearchFacts, SearchReport, Space, Strategy, Way, Worlds, begin, counterexample_of,
    dead_end_run, is_endless, run_caveats, run_of, search_caveats, search_report, with_cycles,
};
use consensus_playground::model::caveat::Caveat;
use consensus_playground::scenario::{Scenario, Step, text, transcript};

pub use self::arguments::ExploreArguments;
use self::arguments::{Query, query};
use self::workers::Task;
use crate::memory::{self, MemoryLimit};
use crate::progress::{Interruption, Waited, Watch};
use crate::{Diagnostic, Ending, report};

/// The result of a search that `--until` ended.
const TIME_REACHED: &str = "time reached";
/// The result of a search that Ctrl-C ended.
const STOPPED: &str = "stopped";
/// The result of a search that reached its memory limit.
const MEMORY_REACHED: &str = "memory reached";
/// The result of a distributed search that lost one of its other processes.
const PROCESS_LOST: &str = "process lost";

pub fn execute(arguments: &ExploreArguments) -> Result<Ending, Diagnostic> {
    if arguments.table {
        return table::execute(arguments);
    }
    let explored = match arguments.run.typed().as_str() {
        "spec_two_phase_commit" => {
            arguments.refuse_unused(true, false)?;
            let managers = arguments.run.cluster.nodes.unwrap_or(3).into();
            explore_model(arguments, move || {
                TwoPhaseCommitModel::new(managers)
                    .map_err(|error| format!("--nodes: expected {error}"))
            })
        }
        "spec_paxos" => {
            arguments.refuse_unused(true, true)?;
            let acceptors = arguments.run.cluster.nodes.unwrap_or(3).into();
            let (ballots, values) = (arguments.ballots.unwrap_or(2), arguments.values.unwrap_or(2));
            explore_model(arguments, move || {
                PaxosModel::new(acceptors, ballots, values)
                    .map_err(|error| format!("--nodes, --ballots, --values: expected {error}"))
            })
        }
        _ => {
            arguments.refuse_unused(false, false)?;
            let query = query(arguments)?;
            match arguments.until {
                Some(time) => rising::explore(arguments, &query, time),
                None => search_worlds(arguments, &query, None),
            }
        }
    }?;
    match arguments.json {
        true => report::json(explored.value, Some(&explored.conclusion)),
        false => print::print(&explored),
    }
    Ok(Ending::Concluded(explored.conclusion))
}

/// The result of one search.
struct Explored {
    conclusion: Conclusion,
    /// The final state of the search; `Running` if it was interrupted.
    progress: Progress,
    distinct: u64,
    /// What `--json` prints.
    value: Value,
    report: Option<SearchReport>,
    /// The transcript of the run that was found.
    transcript: Vec<String>,
    caveats: Vec<Caveat>,
}

/// A search that has ended, how it ended, and its evidence.
type Searched<S> = (Box<dyn Search<S>>, Waited, Evidence);

/// A function that wraps a search in another one, which continues when the first has ended.
type Extend<S> = fn(Box<dyn Search<S>>, Limits, &Evidence) -> Box<dyn Search<S>>;

/// Runs a search to its end, to a limit, or until Ctrl-C. The continuation that `extend` adds runs on this
/// thread, and `added` collects the evidence of that continuation after a parallel search.
#[cfg_attr(not(feature = "parallel"), expect(unused_variables))]
fn run<S: Hints<State: Send> + 'static>(
    task: Task<S>,
    (extend, added): (Extend<S>, fn(&S) -> Evidence),
    way: Way,
    arguments: &ExploreArguments,
    deadline: Option<Instant>,
) -> Result<Searched<S>, Diagnostic> {
    let limits = arguments.limits();
    let watch = &Watch {
        states: limits.states,
        is_walk: matches!(way.strategy, Strategy::Random | Strategy::Swarm),
        memory: MemoryLimit::new(arguments.memory_limit),
        deadline,
    };
    match arguments.workers.parallel_option() {
        #[cfg(feature = "parallel")]
        Some(_) => {
            let identity = (env!("CARGO_PKG_VERSION"), &task.identity, limits.states, limits.depth);
            let layout = arguments.workers.layout(stdx::stable_hash::hash_of(&identity))?;
            let mut search = parallel::Parallel::start(task, limits, &layout)?;
            let waited = watch.wait_for(&mut |_| search.poll());
            let (ended_by, mut evidence) = search.finish(waited.ended_by);
            if ended_by.is_some() {
                return Ok((Box::new(search), Waited { ended_by, ..waited }, evidence));
            }
            let mut search = extend(Box::new(search), limits, &evidence);
            let rest = advance(&mut *search, watch);
            evidence.add(added(search.space()));
            return Ok((
                search,
                Waited { seconds: waited.seconds + rest.seconds, ..rest },
                evidence,
            ));
        }
        #[cfg(not(feature = "parallel"))]
        Some(option) => report::warning(&format!(
            "{option} changes nothing: this build lacks the feature `parallel`"
        )),
        None => {}
    }
    let mut search = extend(begin((task.space)(), way, limits), limits, &Evidence::default());
    let waited = advance(&mut *search, watch);
    let evidence = (task.evidence)(search.space());
    Ok((search, waited, evidence))
}

/// Advances a search on this thread until it ends or is interrupted.
fn advance<S: Space>(search: &mut dyn Search<S>, watch: &Watch) -> Waited {
    watch.wait_for(&mut |states| {
        (search.advance(states) == Progress::Running).then(|| search.counts())
    })
}

fn explore_model<M: Model + 'static>(
    arguments: &ExploreArguments,
    model: impl Fn() -> Result<M, String> + Send + Sync + 'static,
) -> Result<Explored, Diagnostic> {
    model()?;
    let way = arguments.way(Way::default())?;
    let ExploreArguments { ballots, values, .. } = arguments;
    let (what, nodes) = (arguments.run.typed(), arguments.run.cluster.nodes);
    let task = Task {
        space: Box::new(move || ModelSpace(Box::new(model().expect("it was made before")))),
        evidence: |_| Evidence::default(),
        is_endless: |_, _, _| false,
        identity: format!("{what} {nodes:?} {ballots:?} {values:?}"),
    };
    let (search, waited, _) =
        run(task, (|search, _, _| search, |_| Evidence::default()), way, arguments, None)?;
    let actions = search.run().map(|(_, steps)| steps);
    let mut value = summary(&*search, search.finding(), &waited, arguments, way);
    value["actions"] = json!(actions);
    let numbered = (1..).zip(actions.unwrap_or_default());
    let transcript = numbered.map(|(number, line)| format!("{number:>3}  {line}")).collect();
    let (progress, distinct) = (search.progress(), search.counts().distinct);
    let facts = SearchFacts::new(progress, distinct, search.finding().cloned(), None, Vec::new());
    Ok(Explored {
        conclusion: facts.cut_short(early_end(&*search, &waited, arguments, way)).conclusion(),
        progress,
        distinct,
        value,
        report: None,
        transcript,
        caveats: Vec::new(),
    })
}

fn search_worlds(
    arguments: &ExploreArguments,
    Query { scenario: given, request, hunt }: &Query,
    deadline: Option<Instant>,
) -> Result<Explored, Diagnostic> {
    let (mut scenario, &Request { ref plan, way, .. }) = (given.without_blocks(), request);
    let (budget, own) = (plan.budget, request.clone());
    // The scenario of a counterexample names the budget that was searched.
    scenario.budget = Some(plan.budget).filter(|budget| !budget.is_empty());
    let properties = plan.properties;
    request.worlds(&scenario)?;
    let (identity, origin) = (format!("{}{plan:?}", text::print(&scenario)), scenario.clone());
    let task = Task {
        space: Box::new(move || own.worlds(&origin).expect("it was opened before")),
        evidence: Worlds::evidence,
        is_endless,
        identity,
    };
    let extend: Extend<Worlds> = |search, limits, evidence| {
        search.space().take_over(evidence);
        with_cycles(search, limits)
    };
    let (search, waited, evidence) =
        run(task, (extend, Worlds::liveness_evidence), way, arguments, deadline)?;
    let (worlds, found) = (search.space(), run_of(&*search).map_err(Diagnostic::new)?);
    let finding = found.as_ref().map(|run| &run.finding);
    let mut value = summary(&*search, finding, &waited, arguments, way);
    let report = search_report(worlds, &evidence, search.progress(), finding);
    value["report"] = json!(report);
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
    let invariants = scenario.descriptor().invariants;
    let ignored = worlds.ignored().iter().map(|it| invariants[usize::from(it.invariant)].id);
    if !worlds.ignored().is_empty() {
        value["alreadyViolated"] = ignored.collect();
    }
    value["randomised"] = json!(scenario.is_randomised());
    value["protocol"] = json!(scenario.descriptor().id);
    value["budget"] = json!(budget.to_string());
    if let Some(hunt) = hunt {
        value["known"] = json!({ "found": hunt.found(), "length": hunt.length });
    }
    let counterexample = found.as_ref().map(|run| counterexample_of(&scenario, run)).transpose()?;
    let mut transcript = Vec::new();
    if let Some(counterexample) = &counterexample {
        let first = scenario.steps.len();
        transcript = transcript::excerpt(
            &counterexample.scenario,
            first..first + counterexample.lines.len(),
        )?;
        value["transcript"] = json!(transcript);
        value["length"] = json!(counterexample.lines.len());
        value["actions"] = json!(counterexample.lines);
        value["afterwards"] = json!(afterwards(&scenario, counterexample));
        value["link"] = json!(counterexample.link);
        value["scenario"] = json!(counterexample.text);
    }
    if let Some(run) = dead_end_run(worlds) {
        let Counterexample { link, text, lines, .. } = counterexample_of(&scenario, &run)?;
        value["deadEnd"] = json!({ "actions": lines, "link": link, "scenario": text });
    }
    let mut caveats = match &found {
        Some(run) => run_caveats(worlds, run),
        None => search_caveats(worlds, &evidence),
    };
    caveats.extend(request.dropped_budget(given));
    value["caveats"] = json!(caveats);
    let (progress, distinct) = (search.progress(), search.counts().distinct);
    let facts = SearchFacts::new(
        progress,
        distinct,
        finding.cloned(),
        Some(report.clone()),
        caveats.clone(),
    );
    let conclusion = facts.cut_short(early_end(&*search, &waited, arguments, way)).conclusion();
    Ok(Explored {
        conclusion,
        progress,
        distinct,
        value,
        report: Some(report),
        transcript,
        caveats,
    })
}

/// The scenario lines to append to a counterexample to show that liveness fails: they repair the faults and
/// let time pass.
fn afterwards(scenario: &Scenario, counterexample: &Counterexample) -> Vec<String> {
    let steps = counterexample
        .scenario
        .steps
        .iter()
        .skip(scenario.steps.len() + counterexample.lines.len());
    let acts = steps.filter(|step| !matches!(step, Step::Expect(_) | Step::Note(..)));
    acts.map(|step| scenario.step_text(step).to_string()).collect()
}

/// Describes the limit or interruption that ended a search, and names the option that changes it.
fn early_end<S: Space>(
    search: &dyn Search<S>,
    waited: &Waited,
    arguments: &ExploreArguments,
    way: Way,
) -> Option<(&'static str, Phrase)> {
    let limits = arguments.limits();
    let is_walk = matches!(way.strategy, Strategy::Random | Strategy::Swarm);
    let (kind, end) = match (waited.ended_by, search.progress()) {
        (Some(Interruption::CtrlC), _) => (INTERRUPTED, "was stopped by Ctrl-C".to_owned()),
        (Some(Interruption::ProcessLost), _) => (INTERRUPTED, "lost another process".to_owned()),
        (Some(Interruption::Time), _) => (LIMIT, "ran out of time (--until)".to_owned()),
        (Some(Interruption::Memory), _) => {
            let megabytes = waited.memory_most.unwrap_or_default() / 1_000_000;
            (LIMIT, format!("reached its limit of {megabytes} MB (--memory-limit)"))
        }
        (None, Progress::DepthReached) => {
            (LIMIT, format!("followed no run beyond {} (--depth)", counted(limits.depth, "action")))
        }
        (None, Progress::StatesReached) if is_walk || search.counts().distinct >= limits.states => {
            (LIMIT, format!("reached its limit of {} (--states)", counted(limits.states, "state")))
        }
        (None, Progress::StatesReached) => (LIMIT, "gave up (--states makes it go on)".to_owned()),
        (None, _) => return None,
    };
    Some((kind, format!("Nothing was found, but the search {end}.").into()))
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
        "what": arguments.run.typed(),
        "search": way.strategy.word(),
        "result": match waited.ended_by {
            Some(Interruption::CtrlC) => STOPPED,
            Some(Interruption::Memory) => MEMORY_REACHED,
            Some(Interruption::Time) => TIME_REACHED,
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
        Some(Finding::Violation { property, why, .. }) => {
            value["violated"] = json!({ "property": property, "why": why });
        }
        Some(Finding::Goal) => value["goal"] = json!(true),
        None => {}
    }
    if arguments.report_memory {
        value["memoryBytes"] = json!(memory::most_used());
    }
    value
}
