//! The arguments of `explore`, and the scenario and the request that they make.

use std::path::Path;
use std::time::Duration;

use clap::Args;
use consensus_playground::explore::{self, Hunt, Limits, Request, Strategy, Way, searchable};
use consensus_playground::protocol::Sheet;
use consensus_playground::protocols::{self, REGISTRY};
use consensus_playground::scenario::{Scenario, text};

use super::workers::WorkerArguments;
use crate::cli::{Diagnostic, input};

/// The exit codes of `explore`, printed below its options.
pub const ENDS: &str = "It ends with 0 if the search was complete and found nothing, 1 if it found \
    a counterexample or the goal, or a sometimes_ function is never true, \
    2 for bad input, and 3 if there is no verdict: a limit, Ctrl-C or a lost \
    process stopped it early, or something declared was not checked. \
    An internal error is reported and ends it with 101.";

/// The arguments of `explore`.
#[derive(Args)]
pub struct ExploreArguments {
    /// A scenario or a protocol (by name, or a .txt, .py or .wasm file), spec_two_phase_commit or spec_paxos.
    pub what: String,
    /// The number of nodes (for the two specifications: resource managers or acceptors).
    #[arg(long)]
    pub nodes: Option<u16>,
    /// The number of clients (default for a source file with operations: 2).
    #[arg(long)]
    clients: Option<u8>,
    /// The number of ballots in spec_paxos (default: 2).
    #[arg(long)]
    pub ballots: Option<u32>,
    /// The number of values in spec_paxos (default: 2).
    #[arg(long)]
    pub values: Option<u32>,
    /// Rules to switch off.
    #[arg(long, value_name = "RULE")]
    without: Vec<String>,
    /// Switch this rule of the protocol off and search for its known counterexample, from an empty scenario
    /// and with stored search options.
    #[arg(long, visible_alias = "hunt", value_name = "RULE", conflicts_with_all = [
        "nodes", "clients", "without", "set", "budget", "allow", "silent", "ask_leaders", "drop_stale",
        "wait", "goal", "property", "only", "search", "seed",
    ])]
    pub counterexample: Option<String>,
    /// Settings, such as reads=lease.
    #[arg(long, value_name = "SETTING=VALUE")]
    set: Vec<String>,
    /// The maximum number of events of each kind in a run, such as timers=3,crashes=1. The default for
    /// source code is its budget(…), or else has each kind that it has a handler for.
    #[arg(long)]
    budget: Option<String>,
    /// Raise the budget step by step for this long, such as 60s or 5m, and report the largest one that was
    /// exhausted. Kinds of event that the budget lacks stay out.
    #[arg(long, value_name = "TIME", value_parser = super::rising::duration,
        conflicts_with_all = ["counterexample", "processes"])]
    pub until: Option<Duration>,
    /// An event that may happen once. A client operation, such as "put x 1", replaces the default
    /// operations. A scenario action, such as "command n1 add-server n4", "crash n1 n2" or "timeout n1
    /// election", excludes all other actions of the same kind. It brings its budget, unless --budget names
    /// that kind.
    #[arg(long, visible_alias = "offer", value_name = "ACTION")]
    allow: Vec<String>,
    /// A timer that never fires.
    #[arg(long, value_name = "TIMER")]
    silent: Vec<String>,
    /// Send client operations only to leaders.
    #[arg(long)]
    ask_leaders: bool,
    /// Drop stale messages: those from an older term (or ballot, view, epoch) than the receiver's.
    #[arg(long, visible_alias = "timely")]
    drop_stale: bool,
    /// The length of a wait, in milliseconds, if the budget allows waits.
    #[arg(long)]
    wait: Option<u32>,
    /// Search for this state instead of a violation: "leaders 2", "candidates 2", or a scenario's `expect`
    /// condition, such as "n1 committed 1".
    #[arg(long)]
    goal: Vec<String>,
    /// A property to check beside all that the protocol declares (invariants, and in source code liveness
    /// and its guarantee): answered (every client gets an answer after all faults are repaired),
    /// answered-unrepaired (the same without repairs), converged (all replicas agree after all faults are
    /// repaired), or a consistency model, such as linearizable.
    #[arg(long)]
    property: Vec<String>,
    /// Check only what --property names, which may also be invariants (the default) or liveness (the
    /// eventually_ functions). If that leaves out something declared, finding nothing ends with 3.
    #[arg(long)]
    only: bool,
    /// The search order: breadth (the default; shortest runs first), depth, deepening, random, swarm or
    /// guided.
    #[arg(long)]
    search: Option<String>,
    /// The seed of random walks and swarms (default: 1).
    #[arg(long)]
    seed: Option<u32>,
    #[command(flatten)]
    pub(super) workers: WorkerArguments,
    /// A reduction to switch off: obsolete (alias: dead), idle, equal, clients, prompt, symmetry or values.
    #[arg(long, value_name = "REDUCTION")]
    no: Vec<String>,
    /// A reduction to switch on. All are on by default; `sleep` is accepted and changes nothing.
    #[arg(long, value_name = "REDUCTION")]
    reduce: Vec<String>,
    /// The maximum number of actions in a run (default: no limit).
    #[arg(long)]
    pub depth: Option<u32>,
    /// The maximum number of distinct states; for random walks and swarms, of visited states.
    #[arg(long, default_value_t = 10_000_000, overrides_with = "states",
        value_parser = clap::value_parser!(u64).range(1..))]
    states: u64,
    /// The memory limit in megabytes (default on Linux: 80% of free memory; elsewhere: no limit).
    #[arg(long, value_name = "MEGABYTES", value_parser = clap::value_parser!(u64).range(1..))]
    pub memory_limit: Option<u64>,
    /// Include peak memory use in the JSON output.
    #[arg(long)]
    pub memory: bool,
    /// Print one JSON object instead of text.
    #[arg(long)]
    pub json: bool,
}

impl ExploreArguments {
    /// The limits at which the search ends.
    pub fn limits(&self) -> Limits {
        Limits { states: self.states, depth: self.depth.unwrap_or(u32::MAX) }
    }

    /// Says so where an option is accepted and changes nothing.
    pub fn note_what_is_gone(&self) {
        if self.reduce.iter().any(|name| name == "sleep") {
            eprintln!(
                "--reduce sleep changes nothing: sleep sets made no search faster and are gone"
            );
        }
    }

    /// Refuses what a model knows nothing of: of a specification all but its size and where the search ends,
    /// of a protocol the sizes of a specification.
    ///
    /// # Errors
    /// The option.
    pub fn fits(&self, is_model: bool, has_ballots: bool) -> Result<(), Diagnostic> {
        let of_paxos = [("ballots", self.ballots.is_some()), ("values", self.values.is_some())];
        let of_worlds = [
            ("counterexample", self.counterexample.is_some()),
            ("clients", self.clients.is_some()),
            ("without", !self.without.is_empty()),
            ("set", !self.set.is_empty()),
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
            ("reduce", !self.reduce.is_empty()),
        ];
        let wrong =
            |options: &[(&'static str, bool)]| options.iter().find(|(_, given)| *given).copied();
        if let Some((option, _)) = wrong(&of_paxos).filter(|_| !has_ballots) {
            return Err(Diagnostic::new(format!(
                "--{option}: expected spec_paxos, found “{}”",
                self.what
            )));
        }
        if let Some((option, _)) = wrong(&of_worlds).filter(|_| is_model) {
            let what = &self.what;
            return Err(Diagnostic::new(format!(
                "--{option}: expected a protocol or a scenario, found “{what}”"
            )));
        }
        Ok(())
    }

    /// The goals of the search, as options have them.
    pub fn goals(&self) -> Vec<String> {
        self.goal.iter().map(|goal| format!("goal {goal}")).collect()
    }

    /// The order of the search, where the options name one; the rest stays.
    ///
    /// # Errors
    /// The expected and the actual input.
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

/// A request for a search of worlds.
pub struct Asked {
    /// From whose end it begins.
    pub scenario: Scenario,
    /// The events that may happen, the aim and the way.
    pub request: Request,
    /// The known counterexample for the rule that `--counterexample` names.
    pub hunt: Option<Hunt<'static>>,
}

/// Reads the request for a search of worlds from the arguments.
///
/// # Errors
/// The wrong argument, with what was expected and what was found.
pub fn asked(arguments: &ExploreArguments) -> Result<Asked, Diagnostic> {
    let hunt = hunt_of(arguments)?;
    let (scenario, lines) = match &hunt {
        Some(hunt) => {
            let scenario =
                text::parse(&hunt.text).map_err(|error| Diagnostic::new(error.to_string()))?;
            (searchable(&scenario), hunt.request())
        }
        None => (scenario_of(arguments)?, String::new()),
    };
    let mut request = request_of(arguments, &scenario, &lines)?;
    request.way = arguments.way(request.way)?;
    Ok(Asked { scenario, request, hunt })
}

/// The known counterexample for the rule that `--counterexample` names.
fn hunt_of(arguments: &ExploreArguments) -> Result<Option<Hunt<'static>>, Diagnostic> {
    let Some(rule) = &arguments.counterexample else { return Ok(None) };
    if let Some(example) = input::example(&arguments.what) {
        let found = explore::hunt(example.sheet().id, rule).map_err(Diagnostic::new)?;
        return match found.filter(|hunt| hunt.is_about(&example)) {
            None if example.sheet().rule(rule).is_some() => Err(format!(
                "--counterexample: none is stored for this design; use --without {rule}"
            )
            .into()),
            found => found.map(Some).ok_or_else(|| no_rule(example.sheet(), rule)),
        };
    }
    if input::is_program(Path::new(&arguments.what)) {
        return Err(
            format!("--counterexample: none is stored for a file; use --without {rule}").into()
        );
    }
    let Some((_, entry)) = protocols::find(&arguments.what) else {
        let names: Vec<&str> = REGISTRY.iter().map(protocols::Entry::id).collect();
        let (names, what) = (names.join(", "), &arguments.what);
        return Err(Diagnostic::new(format!(
            "--counterexample: expected a protocol ({names}), found “{what}”"
        )));
    };
    let found = explore::hunt(entry.id(), rule).map_err(Diagnostic::new)?;
    found.map(Some).ok_or_else(|| no_rule(entry.sheet(), rule))
}

fn no_rule(sheet: &Sheet, name: &str) -> Diagnostic {
    let names: Vec<&str> = sheet.rules.iter().map(|rule| rule.id).collect();
    Diagnostic::new(format!("there is no rule “{name}”; expected one of: {}", names.join(", ")))
}

/// The scenario named, with what the command line changes.
fn scenario_of(arguments: &ExploreArguments) -> Result<Scenario, Diagnostic> {
    let mut scenario = match protocols::find(&arguments.what)
        .map(|(place, _)| Scenario::new(place))
        .or_else(|| input::example(&arguments.what))
    {
        Some(scenario) => scenario,
        None if input::is_scenario(Path::new(&arguments.what)) => {
            input::scenario(Path::new(&arguments.what))?
        }
        None => {
            let names: Vec<&str> = REGISTRY.iter().map(protocols::Entry::id).collect();
            return Err(Diagnostic::new(format!(
                "expected a scenario's file, spec_two_phase_commit, spec_paxos or a protocol ({}, \
                 raft-rs), found “{}”",
                names.join(", "),
                arguments.what
            )));
        }
    };
    if input::is_program(Path::new(&arguments.what)) || input::example(&arguments.what).is_some() {
        explore::add_second_client(&mut scenario);
    }
    let sheet = scenario.sheet();
    let config = &mut scenario.config;
    config.nodes = arguments.nodes.unwrap_or(config.nodes);
    config.clients = arguments.clients.unwrap_or(config.clients);
    for name in &arguments.without {
        let rule = sheet.rule(name).ok_or_else(|| no_rule(sheet, name))?;
        config.rules.remove(rule);
    }
    for pair in &arguments.set {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        let place = sheet.setting(name).ok_or_else(|| {
            let names: Vec<&str> = sheet.settings.iter().map(|setting| setting.id).collect();
            format!("there is no setting “{name}”; expected one of: {}", names.join(", "))
        })?;
        let setting = &sheet.settings[usize::from(place)];
        config.settings[usize::from(place)] = setting
            .parse(value)
            .map_err(|expected| format!("--set {name}: expected {expected}"))?;
    }
    // The text's own rules on what fits together hold for the command line too.
    let scenario = searchable(&scenario);
    text::parse(&text::print(&scenario)).map_err(|error| Diagnostic::new(error.message.clone()))?;
    Ok(scenario)
}

/// The options that the page knows, too, as it would write them.
fn request_of(
    arguments: &ExploreArguments,
    scenario: &Scenario,
    known: &str,
) -> Result<Request, Diagnostic> {
    let mut request = Request::parse(scenario, known).map_err(Diagnostic::new)?;
    request.limits = arguments.limits();
    let mut set = |option: &str, value: &str| {
        let done = request.set(scenario, option, value);
        done.map_err(|error| Diagnostic::new(format!("--{error}")))
    };
    if let Some(budget) = &arguments.budget {
        set("budget", budget)?;
    }
    if arguments.ask_leaders {
        set("ask-leaders", "")?;
    }
    if arguments.only {
        set("only", "")?;
    }
    if arguments.drop_stale {
        set("drop-stale", "")?;
    }
    if let Some(wait) = &arguments.wait {
        set("wait", &wait.to_string())?;
    }
    for (option, values) in [
        ("silent", &arguments.silent),
        ("allow", &arguments.allow),
        ("no", &arguments.no),
        ("reduce", &arguments.reduce),
        ("goal", &arguments.goal),
        ("property", &arguments.property),
    ] {
        for value in values {
            set(option, value)?;
        }
    }
    Ok(request)
}
