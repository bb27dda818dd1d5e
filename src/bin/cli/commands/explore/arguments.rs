//! The arguments of `explore`, and the scenario and the request that they make.

use std::time::Duration;

use clap::Args;

use super::workers::WorkerArguments;
use crate::input::Run;
use crate::options::{self, RunOptions};
use crate::{Diagnostic, output, report};
use consensus_playground::check::Replay;
use consensus_playground::explore::{self, Hunt, Limits, Request, Strategy, Way, searchable};
use consensus_playground::scenario::blocks::BlockKind;
use consensus_playground::scenario::{Scenario, text};

const EVENTS: &str = "Events and faults";
const AIM: &str = "Properties";
const LIMITS: &str = "Limits";
const METHOD: &str = "Search method";
const SPECIFICATIONS: &str = "Specifications (INPUT is spec_paxos or spec_two_phase_commit)";
const AFTER_HELP: &str = "\
Examples:
  consensus-playground explore paxos --without durable-promise
  consensus-playground explore raft --nodes 3 --budget timers=1,crashes=1
  consensus-playground explore raft --counterexample commit-only-own-term
  consensus-playground explore design.py --until 60s
  consensus-playground explore quorum/which-quorums --table

Exit status:
  0  holds: a complete search found nothing
  1  violated: a counterexample, the goal, or an unreached sometimes_ function
  2  bad input
  3  inconclusive: a limit or Ctrl-C, or something declared was not checked";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct ExploreArguments {
    #[command(flatten)]
    pub run: RunOptions,
    /// The number of clients.
    ///
    /// The default for source code with operations is 2.
    #[arg(long, value_name = "N", help_heading = options::HEADING)]
    pub(super) clients: Option<u8>,
    /// The most events of each kind in a run, such as timers=3,crashes=1.
    ///
    /// The default for source code is its budget(…), or else has each kind that it has a handler for.
    /// COUNTS replaces the default; +COUNTS, such as +crashes=1, adds to it.
    #[arg(long, value_name = "COUNTS", value_parser = budget, help_heading = EVENTS)]
    budget: Option<String>,
    /// An event that may happen once, such as "put x 1".
    ///
    /// A client operation replaces the default operations. A scenario action, such as "crash n1 n2" or
    /// "timeout n1 election", excludes all other actions of the same kind. The event brings its budget,
    /// unless --budget names that kind.
    #[arg(long, value_name = "EVENT", help_heading = EVENTS)]
    allow: Vec<String>,
    /// A timer that never fires.
    #[arg(long, value_name = "TIMER", help_heading = EVENTS)]
    silent: Vec<String>,
    /// Send client operations only to leaders.
    #[arg(long, help_heading = EVENTS)]
    ask_leaders: bool,
    /// Drop messages from an older term than the receiver's.
    ///
    /// Ballots, views and epochs count as terms.
    #[arg(long, help_heading = EVENTS)]
    drop_stale: bool,
    /// The length of a wait; for source code, the longest clock jump.
    #[arg(long, value_name = "MS", help_heading = EVENTS)]
    wait: Option<u32>,
    /// Also check this property or consistency model.
    ///
    /// All that the protocol declares is checked anyway. The properties are answered (every client gets an
    /// answer after all faults are repaired), answered-unrepaired (the same without repairs) and converged
    /// (all replicas agree after all faults are repaired). --consistency-model is the same option.
    #[arg(long, aliases = ["consistency-model", "model"], value_name = "NAME", help_heading = AIM)]
    property: Vec<String>,
    /// Check only what --property names.
    ///
    /// That may also be invariants (the default) or liveness (the eventually_ functions). If something
    /// declared is left out, finding nothing is inconclusive.
    #[arg(long, help_heading = AIM)]
    only: bool,
    /// Search for this state instead of a violation.
    ///
    /// The state is "leaders 2", "candidates 2", or the condition of an `expect` line, such as
    /// "n1 committed 1".
    #[arg(long, value_name = "STATE", help_heading = AIM)]
    goal: Vec<String>,
    /// Find the known run that this rule prevents.
    ///
    /// The search starts from an empty scenario without the rule, and has stored options.
    #[arg(long, value_name = "RULE", conflicts_with_all = [
        "nodes", "clients", "without", "set", "budget", "allow", "silent", "ask_leaders", "drop_stale",
        "wait", "goal", "property", "only", "search", "seed",
    ], help_heading = AIM)]
    counterexample: Option<String>,
    /// Search each cell of the input's table of designs.
    ///
    /// The other options apply to every cell. The exit status is 3 if a cell is undecided, 1 if an expected
    /// verdict is wrong, and otherwise 0.
    #[arg(long, conflicts_with_all = [
        "counterexample", "goal", "until", "search", "seed", "ballots", "values", "report_memory",
    ], help_heading = AIM)]
    pub table: bool,
    /// The most distinct states.
    ///
    /// Random walks and swarms count visited states.
    #[arg(long, value_name = "N", default_value_t = 10_000_000, overrides_with = "states",
        value_parser = clap::value_parser!(u64).range(1..), help_heading = LIMITS)]
    states: u64,
    /// The most actions in a run.
    #[arg(long, value_name = "N", help_heading = LIMITS)]
    pub depth: Option<u32>,
    /// The most memory, in megabytes.
    ///
    /// The default is 80% of the free memory. Memory is measured only on Linux; elsewhere there is no limit.
    #[arg(long, value_name = "MB", value_parser = clap::value_parser!(u64).range(1..), help_heading = LIMITS)]
    pub memory_limit: Option<u64>,
    /// Raise the budget for this long, such as 60s or 5m.
    ///
    /// The result is that of the largest budget that was searched completely. Kinds of event that the
    /// budget lacks stay out.
    #[arg(long, value_name = "TIME", value_parser = super::rising::duration,
        conflicts_with_all = ["counterexample", "processes"], help_heading = LIMITS)]
    pub until: Option<Duration>,
    /// breadth (the default; shortest runs first), depth, deepening, random, swarm or guided.
    #[arg(long, value_name = "ORDER", help_heading = METHOD)]
    search: Option<String>,
    /// The seed of random and swarm [default: 1].
    #[arg(long, value_name = "N", help_heading = METHOD)]
    seed: Option<u32>,
    /// Switch a reduction off.
    ///
    /// The reductions are obsolete, idle, equal, clients, prompt, symmetry and values.
    #[arg(long, value_name = "REDUCTION", help_heading = METHOD)]
    no: Vec<String>,
    #[command(flatten)]
    pub(super) workers: WorkerArguments,
    /// The number of ballots in spec_paxos [default: 2].
    #[arg(long, value_name = "N", help_heading = SPECIFICATIONS)]
    pub ballots: Option<u32>,
    /// The number of values in spec_paxos [default: 2].
    #[arg(long, value_name = "N", help_heading = SPECIFICATIONS)]
    pub values: Option<u32>,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    pub json: bool,
    /// Print the table as Markdown, with a link to each failing run.
    #[arg(long, requires = "table", conflicts_with = "json", help_heading = output::HEADING)]
    pub markdown: bool,
    /// The playground that the Markdown links to.
    #[arg(long, value_name = "URL", requires = "markdown", default_value = "http://localhost:8080/",
        help_heading = output::HEADING)]
    pub site: String,
    /// Add the peak memory use to the JSON.
    #[arg(long, help_heading = output::HEADING)]
    pub report_memory: bool,
}

/// The parser of budgets also reads `liars`, but only for the sake of stored scenarios, designs and tasks.
fn budget(counts: &str) -> Result<String, &'static str> {
    match counts.contains("liars") {
        true => Err("expected byzantine, found “liars”"),
        false => Ok(counts.to_owned()),
    }
}

impl ExploreArguments {
    /// The limits at which the search ends.
    pub fn limits(&self) -> Limits {
        Limits { states: self.states, depth: self.depth.unwrap_or(u32::MAX) }
    }

    /// Refuses the options of protocols for a specification, and those of spec_paxos for anything else.
    pub fn refuse_unused(
        &self,
        is_specification: bool,
        has_ballots: bool,
    ) -> Result<(), Diagnostic> {
        let of_paxos = [("ballots", self.ballots.is_some()), ("values", self.values.is_some())];
        let of_worlds = [
            ("counterexample", self.counterexample.is_some()),
            ("clients", self.clients.is_some()),
            ("without", !self.run.cluster.without.is_empty()),
            ("set", !self.run.cluster.set.is_empty()),
            ("budget", self.budget.is_some()),
            ("until", self.until.is_some()),
            ("allow", !self.allow.is_empty()),
            ("silent", !self.silent.is_empty()),
            ("ask-leaders", self.ask_leaders),
            ("drop-stale", self.drop_stale),
            ("wait", self.wait.is_some()),
            ("goal", !self.goal.is_empty()),
            ("property", !self.property.is_empty()),
            ("only", self.only),
            ("no", !self.no.is_empty()),
        ];
        let wrong =
            |options: &[(&'static str, bool)]| options.iter().find(|(_, given)| *given).copied();
        if let Some((option, _)) = wrong(&of_paxos).filter(|_| !has_ballots) {
            return Err(Diagnostic::new(format!(
                "--{option}: expected spec_paxos, found “{}”",
                self.run.typed()
            )));
        }
        if let Some((option, _)) = wrong(&of_worlds).filter(|_| is_specification) {
            let what = self.run.typed();
            return Err(Diagnostic::new(format!(
                "--{option}: expected a protocol or a scenario, found “{what}”"
            )));
        }
        Ok(())
    }

    /// The goals of the search, in the syntax of a request.
    pub fn goals(&self) -> Vec<String> {
        self.goal.iter().map(|goal| format!("goal {goal}")).collect()
    }

    /// The options that are lines of a request, each with its value.
    pub fn request_options(&self) -> Vec<(&'static str, String)> {
        let flags = [
            ("ask-leaders", self.ask_leaders),
            ("only", self.only),
            ("drop-stale", self.drop_stale),
        ];
        let mut options = Vec::from_iter(self.budget.clone().map(|budget| ("budget", budget)));
        options.extend(flags.iter().filter(|it| it.1).map(|it| (it.0, String::new())));
        options.extend(self.wait.map(|wait| ("wait", wait.to_string())));
        for (option, values) in [
            ("silent", &self.silent),
            ("allow", &self.allow),
            ("no", &self.no),
            ("goal", &self.goal),
            ("property", &self.property),
        ] {
            options.extend(values.iter().map(|value| (option, value.clone())));
        }
        options
    }

    /// Applies `--search` and `--seed`.
    pub fn way(&self, mut way: Way) -> Result<Way, Diagnostic> {
        if let Some(found) = &self.search {
            let Some(strategy) = Strategy::of_word(found) else {
                let words = Strategy::WORDS.map(|(_, word)| word).join(", ");
                return Err(Diagnostic::new(format!(
                    "--search: expected {words}, found “{found}”"
                )));
            };
            way.strategy = strategy;
        }
        if self.seed.is_some() && !matches!(way.strategy, Strategy::Random | Strategy::Swarm) {
            let word = way.strategy.word();
            return Err(Diagnostic::new(format!("--seed: a {word} search is not random")));
        }
        way.seed = self.seed.map_or(way.seed, u64::from);
        if let Some(option) = self.workers.parallel_option()
            && way.strategy != Strategy::Breadth
        {
            let word = way.strategy.word();
            return Err(Diagnostic::new(format!("{option}: a {word} search runs on one thread")));
        }
        Ok(way)
    }
}

/// A search of a scenario.
#[derive(Clone)]
pub struct Query {
    /// The search begins after its last step.
    pub scenario: Scenario,
    pub request: Request,
    /// The known counterexample for the rule that `--counterexample` names.
    pub hunt: Option<Hunt<'static>>,
}

pub fn query(arguments: &ExploreArguments) -> Result<Query, Diagnostic> {
    let run = arguments.run.read()?;
    if run.scenario.blocks.has(BlockKind::Table) {
        report::warning("the scenario has a table of designs, which only --table searches");
    }
    let hunt = arguments
        .counterexample
        .as_ref()
        .map(|rule| known_counterexample(&run, rule))
        .transpose()?;
    let (scenario, lines) = match &hunt {
        Some(hunt) => {
            let scenario =
                text::parse(&hunt.text).map_err(|error| Diagnostic::new(error.to_string()))?;
            (searchable(&scenario), hunt.request())
        }
        None => (start_of(run, arguments.clients)?, String::new()),
    };
    let mut request = request_of(arguments, &scenario, &lines)?;
    request.way = arguments.way(request.way)?;
    Ok(Query { scenario, request, hunt })
}

/// The stored search for the run that a rule prevents.
fn known_counterexample(run: &Run, rule: &str) -> Result<Hunt<'static>, Diagnostic> {
    if !run.is_protocol {
        return Err(format!(
            "--counterexample: expected a protocol, such as raft, found “{}”",
            run.name
        )
        .into());
    }
    let descriptor = run.scenario.descriptor();
    // `written` stands for all examples.
    let fits = |hunt: &Hunt<'_>| run.name == descriptor.id || hunt.is_about(&run.scenario);
    // Examples may share the name of a rule, and `hunt` returns only the first entry.
    let namesakes =
        explore::hunts()?.into_iter().filter(|it| (it.protocol, it.rule) == (descriptor.id, rule));
    if let Some(hunt) = explore::hunt(descriptor.id, rule)?.into_iter().chain(namesakes).find(fits)
    {
        return Ok(hunt);
    }
    options::rule(descriptor, rule)?;
    Err(format!("--counterexample: none is stored for {}; use --without {rule}", run.name).into())
}

fn start_of(run: Run, clients: Option<u8>) -> Result<Scenario, Diagnostic> {
    let mut scenario = searchable(&run.scenario);
    if run.is_protocol && run.name != scenario.descriptor().id {
        explore::add_second_client(&mut scenario);
    }
    scenario.config.clients = clients.unwrap_or(scenario.config.clients);
    options::validate(&scenario)?;
    if !scenario.steps.is_empty() {
        run.timeline()?;
        for (step, failure) in Replay::of(&scenario, None).failures().filter(|it| it.0.is_some()) {
            let unmet = run.at_step(step, failure.reasons()[0].text.as_str());
            report::warning(&format!("the search starts after an unmet expectation: {unmet}"));
        }
    }
    Ok(scenario)
}

/// Applies the options to the lines of a stored request, with the parser that the page uses too.
fn request_of(
    arguments: &ExploreArguments,
    scenario: &Scenario,
    known: &str,
) -> Result<Request, Diagnostic> {
    let mut request = Request::parse(scenario, known).map_err(Diagnostic::new)?;
    request.limits = arguments.limits();
    for (option, value) in arguments.request_options() {
        request.set(scenario, option, &value).map_err(|error| format!("--{error}"))?;
    }
    Ok(request)
}
