//! The form of a search: its defaults, known counterexamples as filled forms, and the searches that a filled
//! form asks for.
//!
//! The form becomes the lines of a [`crate::explore::Request`], whose parser checks them.

#[cfg(test)]
mod tests;

use serde::Serialize;
use stdx::{Phrase, Say};

use super::fields::Fields;
use crate::explore::{
    self, Budget, BudgetedEvent, Hunt, Ladder, SearchOptions, Strategy, kind_of_offer,
};
use crate::model::action::ActionKind;
use crate::model::budget::MOST;
use crate::model::ids::{NodeId, RuleSet};
use crate::scenario::{Pace, Scenario, Step, text};
use crate::timeline::{Moment, Timeline};

/// The choice of any violation of what the protocol declares.
const VIOLATION: &str = "violation";
/// The choice of goals that are typed.
const EXPECT: &str = "expect";
/// Choices that stand for one goal.
const NAMED_GOALS: [(&str, &str); 2] = [("leaders", "leaders 2"), ("candidates", "candidates 2")];
/// The default limit. A page has less memory than the command line.
const STATES: u32 = 1_000_000;

/// The fields of the form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct SearchForm {
    /// `violation`, `leaders`, `candidates`, `expect`, or `property` and a property's word.
    goal: String,
    /// The goals of `expect`, one a line.
    goal_text: String,
    /// The number of events of each kind.
    budget: Vec<(&'static str, u8)>,
    /// The allowed operations and actions, one a line.
    offers: String,
    /// The timers that never fire.
    silent: Vec<String>,
    /// The reductions that are off.
    off: Vec<String>,
    /// True if clients send requests to leaders only.
    asks_leaders: bool,
    /// True if stale messages are dropped.
    is_timely: bool,
    /// True if the protocol's other declared properties are not checked.
    is_only: bool,
    /// The length of a wait, in milliseconds.
    wait_ms: String,
    /// The strategy's word.
    search: String,
    /// The seed of a randomised strategy.
    seed: String,
    /// The most states of each search.
    states: String,
    /// The most actions of a run; empty for no limit.
    depth: String,
}

/// The searches that a form asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct SearchPlan {
    /// The searches, smallest budget first.
    levels: Vec<BudgetLevel>,
    /// The reductions that were switched off.
    off: Vec<&'static str>,
    /// True if the strategy takes a seed.
    is_seeded: bool,
    /// True if more than the goal and the budget differs from the defaults.
    has_details: bool,
}

/// One search, for one worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct BudgetLevel {
    /// The number of events of each kind.
    budget: Vec<(&'static str, u8)>,
    /// Its seed, if workers run the same random search with a seed each.
    seed: Option<u32>,
    /// The request's lines.
    request: String,
    /// The indices of the levels whose runs are all runs of this one, itself included.
    covers: Vec<u32>,
}

/// A search that is known to find what a rule prevents.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct KnownCounterexample {
    /// The entry of the table.
    entry: Hunt<'static>,
    /// Its request as a filled form.
    form: SearchForm,
    /// Its scenario's lines without the protocol; the rules that are off share one.
    header: Vec<String>,
    /// The goals of its request.
    goals: Vec<&'static str>,
    /// The operations and actions that its request allows; empty for the defaults.
    offers: Vec<&'static str>,
}

/// The values of an option in a request's lines.
fn values<'a>(lines: &[&'a str], option: &str) -> Vec<&'a str> {
    lines.iter().filter_map(|line| line.strip_prefix(option)?.strip_prefix(' ')).collect()
}

/// The operations and actions that a request allows, under either name of the option.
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

    /// The defaults for a search from [`start_of`] a run. `cell` has the request of the open cell, if any.
    pub(crate) fn from_start(scenario: &Scenario, cell: &str) -> Result<Self, Phrase> {
        if scenario.config.is_design() || !cell.is_empty() {
            let request = check_request(scenario, cell);
            let declared = Scenario { budget: None, ..scenario.clone() };
            let lines = Vec::from_iter(request.lines());
            return SearchForm::from_request(&lines, &explore::options(&declared));
        }
        let mut form = SearchForm::new(&explore::options(scenario));
        // A found run brings the smallest budget that found it, and source code may do nothing without
        // commands.
        let budget = form.budget();
        let has_commands =
            scenario.config.source().is_some() && !scenario.sheet().commands.is_empty();
        if has_commands && budget.of(BudgetedEvent::Command) == 0 {
            form.budget = by_kind(budget.with(BudgetedEvent::Command, 2));
        }
        Ok(form)
    }

    /// The form as the page sends it back.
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

    /// The form of a request; what it does not name is as on the command line.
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

    /// The budget, raised for allowed actions of a kind that it lacks. The form always lists operations, so
    /// their zero is meant.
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
            // The request's parser answers an empty goal with what it expects.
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

    /// The searches to run. A known counterexample is searched as it is. Otherwise a breadth-first search
    /// tries smaller budgets first, and a randomised one gives each of the workers another seed.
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
            // An offer would bring its budget to a level that has none of its kind.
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
    /// The one search of the editor's check.
    pub(crate) fn of_check(scenario: &Scenario, cell: &str) -> Self {
        let request = check_request(scenario, cell);
        let level = BudgetLevel { budget: Vec::new(), seed: None, request, covers: vec![0] };
        SearchPlan { levels: vec![level], off: Vec::new(), is_seeded: false, has_details: false }
    }
}

/// The request of the open cell, or else no options, as the command line searches a source. The budget grows
/// to that of the open run, or a pass could stand beside a violation that the search may not repeat.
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

/// An option once for each line of a text that is not blank.
#[inline(never)]
fn prefixed(option: &str, text: &str) -> Vec<String> {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.map(|line| format!("{option} {line}")).collect()
}

/// The known counterexamples of a scenario's protocol.
///
/// # Errors
/// A mistake in the table.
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

/// The first steps of a run, for a search to continue. The description and the opening note foretell the
/// original run, and so are left out.
pub(crate) fn prefix_of(timeline: &Timeline, index: u64) -> Scenario {
    let mut prefix = timeline.export(Moment { index, ..timeline.cursor() });
    let opening = prefix.steps.iter().take_while(|it| matches!(it, Step::Note(..))).count();
    prefix.steps.drain(..opening);
    prefix.about.clear();
    prefix
}

/// The start of a run, to search from, with the rules off that are off now, and `rule` too.
pub(crate) fn start_of(timeline: &Timeline, rule: Option<&str>) -> Scenario {
    let mut rules = timeline.world().rules();
    if let Some(rule) = rule.and_then(|id| timeline.world().sheet().rule(id)) {
        rules.remove(rule);
    }
    start_with(timeline, rules)
}

/// The start of a run for the editor's check, without exactly these rules.
pub(crate) fn check_start(timeline: &Timeline, off: &str) -> Scenario {
    let sheet = timeline.world().sheet();
    let mut rules = sheet.all_rules();
    for rule in off.split(' ').filter_map(|id| sheet.rule(id)) {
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

/// A cell's search begins after the steps of its table. The blocks keep a found run in that cell.
fn begin_as_cell(start: &mut Scenario, run: &Scenario, table: &Scenario) {
    start.blocks = run.blocks.clone();
    for step in &table.steps {
        // The cell may have another protocol than its table, and so other numbers for the same names.
        let Ok(steps) = text::parse_steps(start, table.step_text(step).as_str()) else { return };
        // A step may not switch a rule to the state that it has.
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
