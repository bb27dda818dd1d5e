//! The page's form for a state-space search: its defaults, its values for known counterexamples, and the
//! searches to run for a filled form.
//!
//! The form is turned into a *request*: the text of a [`consensus_playground::explore::Request`], with one
//! option per line. That type's parser validates the values.

#[cfg(test)]
mod tests;

use serde::Serialize;
use stdx::{Phrase, Say};

use super::fields::Fields;
use consensus_playground::explore::{
    self, Budget, BudgetedEvent, Hunt, Ladder, SearchOptions, Strategy, kind_of_offer,
};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::budget::MOST;
use consensus_playground::model::ids::{NodeId, RuleSet};
use consensus_playground::scenario::{Pace, Scenario, Step, text};
use consensus_playground::timeline::{Moment, Timeline};

/// The value of `SearchForm::goal` that searches for a violation of any property that the protocol declares.
const VIOLATION: &str = "violation";
/// The value of `SearchForm::goal` that searches for the goals that the user typed into `goal_text`.
const EXPECT: &str = "expect";
/// The values of `SearchForm::goal` that are shorthands, each with the goal that it stands for.
const NAMED_GOALS: [(&str, &str); 2] = [("leaders", "leaders 2"), ("candidates", "candidates 2")];
/// The default limit on the states of a search. A web page has less memory than the command line.
const STATES: u32 = 1_000_000;

/// The values of the search form. Numbers typed by the user stay strings until the request is parsed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct SearchForm {
    /// What to search for: `violation`, `leaders`, `candidates`, `expect`, or `property NAME`.
    goal: String,
    /// The goals to search for if `goal` is `expect`, one per line.
    goal_text: String,
    /// For each kind of event, such as crashes or timeouts, the most that a run may contain.
    budget: Vec<(&'static str, u8)>,
    /// The client operations and other actions that the search may try, one per line.
    offers: String,
    /// The timers that never fire.
    silent: Vec<String>,
    /// The names of the state-space reductions that are disabled.
    off: Vec<String>,
    /// True if clients send requests to leaders only.
    asks_leaders: bool,
    /// True if stale messages are dropped.
    is_timely: bool,
    /// True if the protocol's other declared properties are not checked.
    is_only: bool,
    /// How much time a wait action lets pass, in milliseconds.
    wait_ms: String,
    /// The name of the search strategy, such as `depth`, `random` or `swarm`.
    search: String,
    /// The seed of a randomised strategy.
    seed: String,
    /// The maximum number of states that each search visits.
    states: String,
    /// The maximum number of actions in a run; empty for no limit.
    depth: String,
}

/// The searches to run for a filled search form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct SearchPlan {
    /// The searches, smallest budget first.
    levels: Vec<BudgetLevel>,
    /// The names of the state-space reductions that the form disables.
    off: Vec<&'static str>,
    /// True if the strategy takes a seed.
    is_seeded: bool,
    /// True if more than the goal and the budget differs from the defaults.
    has_details: bool,
}

/// One search with one event budget, which one web worker runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct BudgetLevel {
    /// For each kind of event, the most that a run of this search may contain.
    budget: Vec<(&'static str, u8)>,
    /// The search's own seed, if several workers run the same randomised search with different seeds.
    seed: Option<u32>,
    /// The options of the search, one per line.
    request: String,
    /// The indices in `SearchPlan::levels` of the searches whose runs this search includes, itself among
    /// them.
    covers: Vec<u32>,
}

/// A search that is known to find a counterexample when a certain protocol rule is disabled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct KnownCounterexample {
    /// The entry in the built-in table of known counterexamples.
    entry: Hunt<'static>,
    /// The values of the search form that reproduce this search.
    form: SearchForm,
    /// The scenario's lines after the `protocol` line, with all `without` lines merged into one.
    header: Vec<String>,
    /// The values of the search's `goal` options.
    goals: Vec<&'static str>,
    /// The client operations and other actions that the search may try; empty for the defaults.
    offers: Vec<&'static str>,
}

/// The value of each line of the form `OPTION VALUE` whose option is `option`.
fn values<'a>(lines: &[&'a str], option: &str) -> Vec<&'a str> {
    lines.iter().filter_map(|line| line.strip_prefix(option)?.strip_prefix(' ')).collect()
}

/// The operations and actions that a search may try: the values of `allow` and of its alias `offer`.
fn allowed<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    [values(lines, "allow"), values(lines, "offer")].concat()
}

fn owned(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}

fn by_kind(budget: Budget) -> Vec<(&'static str, u8)> {
    Budget::words().zip(budget.numbers()).collect()
}

impl SearchForm {
    pub(crate) fn new(options: &SearchOptions) -> Self {
        SearchForm {
            goal: VIOLATION.to_owned(),
            goal_text: String::new(),
            budget: options.budget.clone(),
            offers: options.offers.join("\n"),
            silent: Vec::new(),
            off: Vec::new(),
            asks_leaders: false,
            is_timely: false,
            is_only: false,
            wait_ms: options.wait_ms.to_string(),
            search: options.searches[0].to_owned(),
            seed: options.seed.to_string(),
            states: STATES.to_string(),
            depth: String::new(),
        }
    }

    /// The form's defaults for a search from a run's initial state (see [`start_of`]). If the run comes from
    /// a cell of a table of designs, `cell` has that cell's search options; otherwise it is empty.
    pub(crate) fn from_start(scenario: &Scenario, cell: &str) -> Result<Self, Phrase> {
        if scenario.config.is_design() || !cell.is_empty() {
            let request = check_request(scenario, cell);
            let declared = Scenario { budget: None, ..scenario.clone() };
            let lines = Vec::from_iter(request.lines());
            return SearchForm::from_request(&lines, &explore::options(&declared));
        }
        let mut form = SearchForm::new(&explore::options(scenario));
        // A counterexample carries the smallest budget that found it, which may allow no commands. But a
        // user-defined protocol may do nothing without commands, so allow two.
        let budget = form.budget();
        let has_commands =
            scenario.config.source().is_some() && !scenario.descriptor().commands.is_empty();
        if has_commands && budget.of(BudgetedEvent::Command) == 0 {
            form.budget = by_kind(budget.with(BudgetedEvent::Command, 2));
        }
        Ok(form)
    }

    /// Reads the form from the fields that the page submits.
    pub(crate) fn from_fields(fields: Fields<'_>) -> Self {
        let text = |name| fields.get(name).to_owned();
        let mut budget = Budget::default();
        for (kind, number) in fields.pairs("budget") {
            if let (Some(kind), Ok(number)) = (BudgetedEvent::of_word(kind), number.parse()) {
                budget = budget.with(kind, number);
            }
        }
        SearchForm {
            goal: text("goal"),
            goal_text: text("goalText"),
            budget: by_kind(budget),
            offers: text("offers"),
            silent: owned(&fields.all("silent")),
            off: owned(&fields.all("off")),
            asks_leaders: fields.is_on("asksLeaders"),
            is_timely: fields.is_on("isTimely"),
            is_only: fields.is_on("isOnly"),
            wait_ms: text("waitMs"),
            search: text("search"),
            seed: text("seed"),
            states: text("states"),
            depth: text("depth"),
        }
    }

    /// Fills the form from search options, one per line. Omitted options get the command line's defaults.
    fn from_request(lines: &[&str], options: &SearchOptions) -> Result<Self, Phrase> {
        let mut form =
            SearchForm { states: options.states.to_string(), ..SearchForm::new(options) };
        for line in lines {
            let (option, value) = line.split_once(' ').unwrap_or((line, ""));
            let value = value.to_owned();
            match option {
                "budget" => form.budget = by_kind(Budget::parse(&value)?),
                "allow" | "offer" => form.offers = allowed(lines).join("\n"),
                "silent" => form.silent.push(value),
                "no" => form.off.push(value),
                "ask-leaders" => form.asks_leaders = true,
                "drop-stale" | "timely" => form.is_timely = true,
                "only" => form.is_only = true,
                "wait" => form.wait_ms = value,
                "search" => form.search = value,
                "seed" => form.seed = value,
                "states" => form.states = value,
                "depth" => form.depth = value,
                "goal" | "property" | "widen" => {}
                _ => return Err(format!("the form has no field for “{line}”").into()),
            }
        }
        let goals = values(lines, "goal").join("\n");
        if let Some((name, _)) = NAMED_GOALS.iter().find(|(_, goal)| *goal == goals) {
            form.goal = (*name).to_owned();
        } else if !goals.is_empty() {
            (form.goal, form.goal_text) = (EXPECT.to_owned(), goals);
        } else if let Some(word) = values(lines, "property").first()
            && *word != options.properties[0]
        {
            form.goal = format!("property {word}");
        }
        Ok(form)
    }

    fn budget(&self) -> Budget {
        Budget::of_numbers(&self.budget.iter().map(|(_, number)| *number).collect::<Vec<_>>())
    }

    /// The event budget, raised so that each action in `offers` can occur if its kind had a budget of 0. A
    /// budget of 0 client operations is kept, because the form always lists operations.
    fn budget_with_offers(&self) -> Budget {
        let own = self.budget();
        let kinds = self.offers.lines().map(kind_of_offer);
        let lacking = kinds.filter(|kind| *kind != BudgetedEvent::Operation && own.of(*kind) == 0);
        lacking.fold(own, |budget, kind| budget.with(kind, (budget.of(kind) + 1).min(MOST)))
    }

    fn is_seeded(&self) -> bool {
        matches!(Strategy::of_word(&self.search), Some(Strategy::Random | Strategy::Swarm))
    }

    /// The request's lines that say what to look for.
    fn goal_lines(&self) -> Vec<String> {
        match NAMED_GOALS.iter().find(|(name, _)| *name == self.goal) {
            Some((_, goal)) => vec![format!("goal {goal}")],
            None if self.goal == VIOLATION => Vec::new(),
            // Pass on an empty goal, so that the parser's error tells the user what a goal looks like.
            None if self.goal == EXPECT && self.goal_text.trim().is_empty() => {
                vec!["goal ".to_owned()]
            }
            None if self.goal == EXPECT => prefixed("goal", &self.goal_text),
            None => vec![self.goal.clone()],
        }
    }

    fn switched_off(&self, options: &SearchOptions) -> Vec<&'static str> {
        let is_off = |name: &&str| self.off.iter().any(|off| off == name);
        options.reductions.iter().copied().filter(is_off).collect()
    }

    /// The request's lines other than goals and budget.
    fn detail_lines(&self, options: &SearchOptions) -> Vec<String> {
        let usual = SearchForm::new(options);
        let changed = |option, value: &str, usual: &str| {
            prefixed(option, if value == usual { "" } else { value })
        };
        let flag =
            |option: &str, is_on: bool| if is_on { vec![option.to_owned()] } else { Vec::new() };
        [
            changed("search", &self.search, &usual.search),
            changed("seed", if self.is_seeded() { &self.seed } else { "" }, &usual.seed),
            prefixed("allow", &self.offers),
            prefixed("silent", &self.silent.join("\n")),
            prefixed("no", &self.switched_off(options).join("\n")),
            flag("ask-leaders", self.asks_leaders),
            flag("drop-stale", self.is_timely),
            flag("only", self.is_only),
            changed("wait", &self.wait_ms, &usual.wait_ms),
            prefixed("states", &self.states),
            prefixed("depth", &self.depth),
        ]
        .concat()
    }

    /// The searches to run for this form. A known counterexample (`is_known`) gets exactly one. Otherwise a
    /// breadth-first search tries smaller budgets first, and a randomised one gives each worker its own seed.
    pub(crate) fn plan(&self, options: &SearchOptions, is_known: bool, workers: u32) -> SearchPlan {
        let details = self.detail_lines(options);
        let has_details = details != SearchForm::new(options).detail_lines(options);
        let lines = [self.goal_lines(), details].concat();
        let budget = self.budget_with_offers();
        let searches: Vec<(Budget, Option<u32>)> = match self.seed.parse::<u32>() {
            _ if is_known => vec![(budget, None)],
            Ok(seed) if self.is_seeded() => (0..workers.max(1))
                .map(|worker| (budget, Some(seed.wrapping_add(worker))))
                .collect(),
            _ if self.search != options.searches[0] => vec![(budget, None)],
            _ => {
                Ladder::new(budget).up_to_target().into_iter().map(|level| (level, None)).collect()
            }
        };
        let whole = budget;
        let level = |(budget, seed): &(Budget, Option<u32>)| {
            let widen = if *budget == whole && !is_known { "\nwiden" } else { "" };
            let seed_line = seed.map_or(String::new(), |seed| format!("seed {seed}\n"));
            // An `allow` line would raise the budget for its kind of event, so drop it if that budget is 0.
            let is_kept = |line: &&str| {
                line.strip_prefix("allow ").is_none_or(|offer| budget.of(kind_of_offer(offer)) > 0)
            };
            let lines =
                lines.iter().map(String::as_str).filter(is_kept).collect::<Vec<_>>().join("\n");
            let covered =
                (0..).zip(&searches).filter(|(_, (other, _))| Ladder::covers(*budget, *other));
            BudgetLevel {
                budget: by_kind(*budget),
                seed: *seed,
                request: format!("{lines}\n{seed_line}budget {budget}{widen}"),
                covers: covered.map(|(index, _)| index).collect(),
            }
        };
        SearchPlan {
            levels: searches.iter().map(level).collect(),
            off: self.switched_off(options),
            is_seeded: self.is_seeded(),
            has_details,
        }
    }
}

impl SearchPlan {
    /// The single search that the code editor's check runs.
    pub(crate) fn of_check(scenario: &Scenario, cell: &str) -> Self {
        let request = check_request(scenario, cell);
        let level = BudgetLevel { budget: Vec::new(), seed: None, request, covers: vec![0] };
        SearchPlan { levels: vec![level], off: Vec::new(), is_seeded: false, has_details: false }
    }
}

/// The search options for the code editor's check: those of the open table cell (`cell`), or else the command
/// line's defaults. The event budget is raised to at least that of the open run. Otherwise the check could
/// pass while the page shows a violation that needs a larger budget.
fn check_request(scenario: &Scenario, cell: &str) -> String {
    let declared = Scenario { budget: None, ..scenario.clone() };
    let of_cell = cell.lines().find_map(|line| Budget::parse(line.strip_prefix("budget ")?).ok());
    let asked = of_cell.unwrap_or_else(|| explore::Request::usual(&declared).plan.budget);
    let own = scenario.budget.unwrap_or_default();
    let budget = BudgetedEvent::all()
        .fold(asked, |budget, kind| budget.with(kind, budget.of(kind).max(own.of(kind))));
    match cell.is_empty() && budget == asked {
        true => format!("states {STATES}"),
        false => format!("states {STATES}\n{cell}budget {budget}\nwiden"),
    }
}

/// The line `OPTION LINE` for each non-blank line of `text`.
#[inline(never)]
fn prefixed(option: &str, text: &str) -> Vec<String> {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.map(|line| format!("{option} {line}")).collect()
}

/// The known counterexamples of a scenario's protocol.
///
/// # Errors
/// An entry of the built-in table of known counterexamples is invalid.
pub(crate) fn known_counterexamples(
    scenario: &Scenario,
) -> Result<Vec<KnownCounterexample>, Phrase> {
    let mut known = Vec::new();
    for entry in explore::all_known()?.into_iter().filter(|entry| entry.is_about(scenario)) {
        let start = text::parse(&entry.text).map_err(|error| error.said())?;
        let form = SearchForm::from_request(&entry.request, &explore::options(&start))?;
        let mut lines: Vec<&str> = entry.text.lines().skip(1).collect();
        let off = format!("without {}", values(&lines, "without").join(" "));
        if let Some(last) = lines.iter().rposition(|line| line.starts_with("without ")) {
            lines[last] = &off;
            lines.retain(|line| !line.starts_with("without ") || *line == off);
        }
        let (goals, offers) = (values(&entry.request, "goal"), allowed(&entry.request));
        known.push(KnownCounterexample { form, header: owned(&lines), goals, offers, entry });
    }
    Ok(known)
}

/// The first `index` steps of the current branch, as a scenario from which a search continues. The
/// description and the opening notes are left out, since they say how the original run goes on.
pub(crate) fn prefix_of(timeline: &Timeline, index: u64) -> Scenario {
    let mut prefix = timeline.export(Moment { index, ..timeline.cursor() });
    let opening = prefix.steps.iter().take_while(|it| matches!(it, Step::Note(..))).count();
    prefix.steps.drain(..opening);
    prefix.about.clear();
    prefix
}

/// The run's initial state, as a scenario to search from. The rules that are disabled at the current step
/// stay disabled, and `rule` is disabled too.
pub(crate) fn start_of(timeline: &Timeline, rule: Option<&str>) -> Scenario {
    let mut rules = timeline.world().rules();
    if let Some(rule) = rule.and_then(|id| timeline.world().descriptor().rule(id)) {
        rules.remove(rule);
    }
    start_with(timeline, rules)
}

/// The run's initial state, for the code editor's check. `off` lists the rules to disable on all nodes,
/// separated by spaces.
pub(crate) fn check_start(timeline: &Timeline, off: &str) -> Scenario {
    let descriptor = timeline.world().descriptor();
    let mut rules = descriptor.all_rules();
    for rule in off.split(' ').filter_map(|id| descriptor.rule(id)) {
        rules.remove(rule);
    }
    Scenario { budget: None, ..start_with(timeline, rules) }
}

fn start_with(timeline: &Timeline, rules: RuleSet) -> Scenario {
    let (world, run) = (timeline.world(), timeline.scenario());
    let mut start = Scenario { pace: Pace::ByHand, steps: Vec::new(), ..prefix_of(timeline, 0) };
    start.config.rules = rules;
    start.config.rules_off_at.clear();
    for node in (0..start.config.nodes).map(NodeId) {
        let is_off_here =
            |it: &_| world.rules().contains(*it) && !world.rules_of(node).contains(*it);
        for rule in rules.iter().filter(is_off_here) {
            start.config.rules_off_at.entry(node).or_default().insert(rule);
        }
    }
    match run.blocks.are_of_cell().then(|| run.start().ok()).flatten() {
        Some(table) => begin_as_cell(&mut start, run, &table),
        None => explore::add_second_client(&mut start),
    }
    start
}

/// Makes `start` begin as the search of a cell in a table of designs does: after the table's own steps. The
/// run's blocks are copied so that a counterexample still belongs to that cell.
fn begin_as_cell(start: &mut Scenario, run: &Scenario, table: &Scenario) {
    start.blocks = run.blocks.clone();
    for step in &table.steps {
        // Print and reparse the step: the cell may use another protocol than the table, in which the same
        // names have other indices.
        let Ok(steps) = text::parse_steps(start, table.step_text(step).as_str()) else { return };
        // A step may not switch a rule to the state that it already has, so start with the rule's original
        // state.
        if let [Step::Act(ActionKind::SetRule { rule, .. })] = steps[..] {
            match run.config.rules.contains(rule) {
                true => start.config.rules.insert(rule),
                false => start.config.rules.remove(rule),
            }
        }
        start.steps.extend(steps);
        start.pace = run.pace;
    }
}
