//! Builds the scenario and the search options for each cell of a table of designs. The ordinary parsers for
//! scenarios and search options validate every line.

use stdx::conclusion::Outcome;
use stdx::{Phrase, phrase};

use super::declaration::{Heading, Part, SEARCH_OPTIONS, Table, TableError, switches};
use crate::explore::{
    Budget, NO_DEFAULT_FAULTS, Plan, Properties, Request, kind_of_offer, searchable,
};
use crate::model::budget::BudgetedEvent;
use crate::protocols::python::examples;
use crate::scenario::line_reader::{Line, Parsed};
use crate::scenario::{Scenario, TextError, read_budget, text};

/// The search of one design in one circumstance.
pub(super) struct Cell {
    pub design: usize,
    pub circumstance: usize,
    pub scenario: Scenario,
    /// The options of the search, one per line, in the text format of a [`Request`].
    pub request: String,
    pub budget: Budget,
    /// The faults that the cell's circumstance adds to the budget.
    pub own_faults: Budget,
    /// True if search options such as `allow` or `silent` restrict which events may happen.
    pub is_narrowed: bool,
    /// True if a progress property is checked by following a single schedule from each state, rather than
    /// all.
    pub looks_ahead: bool,
    pub expected: Option<Outcome>,
}

impl Table {
    /// Builds all cells, row by row. Each cell's search is limited to at most `states_max` states.
    pub(super) fn cells(&self, states_max: u64) -> Result<Vec<Cell>, TableError> {
        let columns = self.circumstances.len();
        let cell = |index| self.cell(index / columns, index % columns, states_max);
        (0..self.designs.len() * columns)
            .map(cell)
            .collect::<Parsed<Vec<_>>>()
            .and_then(|cells| self.check_failures(&cells).map(|()| cells))
            .map_err(|error| TableError { error, is_in_source: self.is_in_source })
    }

    /// The search options of the cell whose counterexample has this title, with the total budget on one line.
    /// The title may have a prefix, which marks an edited run. `None` if no cell matches.
    pub fn request_of(&self, title: &str, states_max: u64) -> Option<String> {
        let columns = self.circumstances.len();
        let places = (0..self.designs.len() * columns).map(|it| (it / columns, it % columns));
        let named = places.filter_map(|(row, column)| {
            let [design, circumstance] = [&self.designs[row], &self.circumstances[column]];
            let mark =
                title.strip_suffix(&format!("{} · {}", design.title.en, circumstance.title.en))?;
            Some((mark.len(), row, column))
        });
        let (_, row, column) = named.min()?;
        let Cell { request, budget, .. } = self.cell(row, column, states_max).ok()?;
        let is_kept = |line: &&str| SEARCH_OPTIONS.iter().any(|option| line.starts_with(option));
        let others = request.split_inclusive('\n').filter(is_kept);
        Some(format!("{}budget {budget}\n", String::from_iter(others)))
    }

    fn cell(&self, design: usize, circumstance: usize, states_max: u64) -> Parsed<Cell> {
        let headings = [&self.shared, &self.designs[design], &self.circumstances[circumstance]];
        check_independent(headings)?;
        let (options, header): (Vec<&Part>, Vec<&Part>) =
            headings.iter().flat_map(|it| &it.parts).partition(|part| is_option(part));
        let scenario = searchable(&self.scenario_with(&header, headings)?);
        let (mut request, mut lines) = (Request::usual(&scenario), String::new());
        let mut set = |request: &mut Request, option: &str, value: &str| {
            lines += &format!("{option} {value}\n");
            request.set(&scenario, option, value)
        };
        let of_cell = |message| in_cell(headings, message);
        let is_off_here =
            |rule| self.start.config.rules.contains(rule) && !scenario.config.rules.contains(rule);
        if let Some((rule, _)) =
            switches(&scenario).find(|(rule, is_on)| *is_on && is_off_here(*rule))
        {
            let id = scenario.descriptor().rules[usize::from(rule.0)].id;
            return Err(of_cell(phrase!("the step `rule {0} on` would undo its `without`", id)));
        }
        // If the table names faults itself, drop the default budget's crash, or a column “No faults” would
        // have it.
        if scenario.budget.or(scenario.config.declared_budget()).is_none() && self.names_a_fault() {
            set(&mut request, NO_DEFAULT_FAULTS, "").map_err(of_cell)?;
        }
        for (option, value) in &self.options {
            set(&mut request, option, value).map_err(|why| of_cell(format!("--{why}").into()))?;
        }
        for part in options {
            let result = match part.split() {
                ("budget", _) => set(&mut request, "budget", &format!("+{}", added_budget(part)?)),
                (option @ ("ask-leaders" | "drop-stale"), value) if !value.is_empty() => {
                    Err(phrase!("expected nothing after `{0}`, found “{1}”", option, value))
                }
                (option, value) => set(&mut request, option, value),
            };
            result.map_err(|message| part.error(message))?;
        }
        let is_limited =
            headings.iter().flat_map(|it| &it.parts).any(|it| it.split().0 == "states");
        let states = if is_limited { request.limits.states.min(states_max) } else { states_max };
        lines += &format!("states {}\n", states.min(u32::MAX.into()));
        let expected = headings[1].expected.get(circumstance).copied().flatten();
        let Plan { budget, properties, acts, silent_timers, asks_leaders, is_timely, .. } =
            &request.plan;
        Ok(Cell {
            design,
            circumstance,
            request: lines,
            budget: *budget,
            own_faults: faults_of(headings[2], *budget),
            is_narrowed: !acts.is_empty()
                || *silent_timers != 0
                || *asks_leaders
                || *is_timely
                || !request.plan.has_usual_offers(scenario.descriptor()),
            looks_ahead: properties.answered || properties.unrepaired || properties.converged,
            scenario,
            expected,
        })
    }

    /// The table's starting scenario, with the header lines `parts` appended to its header.
    fn scenario_with(&self, parts: &[&Part], headings: [&Heading; 3]) -> Parsed<Scenario> {
        let (printed, config) = (text::print(&self.start), &self.start.config);
        let (header, mut rest) = printed.split_once("\n\n").unwrap_or((printed.trim_end(), ""));
        let mut lines: Vec<(&str, Option<&Part>)> = header.lines().map(|it| (it, None)).collect();
        let sizes = [format!("nodes {}", config.nodes), format!("clients {}", config.clients)];
        let (protocols, others): (Vec<&Part>, Vec<&Part>) =
            parts.iter().partition(|part| part.split().0 == "protocol");
        if let Some(part) = protocols.last() {
            if self.protocol_line().is_none() {
                return Err(part.error(phrase!(
                    "a table with its own source code cannot name another protocol"
                )));
            }
            lines[0] = (&part.text, Some(part));
            // State the numbers of nodes and clients, which the printed header omits if they are the
            // defaults.
            lines.extend(sizes.iter().map(|line| (line.as_str(), None)));
            let steps = rest.split_once("\n\n").map_or(rest, |(steps, _program)| steps);
            rest = if self.start.steps.is_empty() { "" } else { steps };
        }
        lines.extend(others.iter().map(|part| (part.text.as_str(), Some(*part))));
        let whole = lines.iter().map(|(line, _)| format!("{line}\n")).collect::<String>() + rest;
        text::parse(&whole).map_err(|error| {
            let index = (error.line as usize).saturating_sub(1);
            match lines.get(index).and_then(|(_, part)| *part) {
                Some(part) => part.placed(error),
                None => {
                    let line = whole.lines().nth(index).unwrap_or_default();
                    in_cell(headings, phrase!("“{0}”: {1}", line, error.message))
                }
            }
        })
    }

    /// The `protocol` line of the table's scenario; `None` if the protocol is the user's own source code.
    pub(super) fn protocol_line(&self) -> Option<String> {
        let line = text::print(&self.start).lines().next()?.to_owned();
        match self.start.config.source() {
            Some(definition) => Some(format!("{line} {}", examples::name_of(definition.source())?)),
            None => Some(line),
        }
    }

    fn names_a_fault(&self) -> bool {
        let mut headings = self.designs.iter().chain(&self.circumstances).chain([&self.shared]);
        headings.any(|it| !faults_of(it, Budget::default()).is_empty())
    }

    /// Checks that each `fails` line names a property that exists in at least one cell.
    fn check_failures(&self, cells: &[Cell]) -> Parsed<()> {
        let mut known: Vec<String> = Vec::new();
        let own = cells.iter().flat_map(|cell| property_names(&cell.scenario));
        for name in own.chain(Properties::words().skip(1).map(str::to_owned)) {
            known.extend((!known.contains(&name)).then_some(name));
        }
        match self.failures.iter().find(|it| !known.contains(&it.property.text)) {
            Some(failure) => Err(failure.property.error(phrase!(
                "there is no property “{0}”; expected one of: {1}",
                failure.property.text,
                Phrase::choices(&known.join(", "))
            ))),
            None => Ok(()),
        }
    }
}

/// The faults that the lines of a row or column add. `total` is the budget of one of its cells, which says
/// how often a fault may happen that only an `allow` line names.
fn faults_of(heading: &Heading, total: Budget) -> Budget {
    let lines = |keyword| heading.parts.iter().filter(move |part| part.split().0 == keyword);
    let count = |kind| {
        let budgets = lines("budget").filter_map(|part| added_budget(part).ok());
        match budgets.map(|it| it.of(kind)).fold(0, u8::saturating_add) {
            0 if lines("allow").any(|part| kind_of_offer(part.split().1) == kind) => {
                total.of(kind).max(1)
            }
            sum => sum,
        }
    };
    let faults = BudgetedEvent::all().filter(|kind| kind.is_fault());
    faults.fold(Budget::default(), |all, kind| all.with(kind, count(kind)))
}

/// The ids of a protocol's invariants and `eventually_` functions.
fn property_names(scenario: &Scenario) -> impl Iterator<Item = String> {
    let goals = scenario.config.code().into_iter().flat_map(|code| &code.program().goals);
    let invariants = scenario.descriptor().invariants.iter().map(|it| it.id.to_owned());
    invariants.chain(goals.map(|goal| goal.name.replace('_', "-")))
}

/// Returns an error if a circumstance (column) would override a line of a design (row). The cell would
/// otherwise show a verdict for a design that was not the one searched.
fn check_independent([_, design, circumstance]: [&Heading; 3]) -> Parsed<()> {
    for (later, earlier) in
        circumstance.parts.iter().flat_map(|it| design.parts.iter().map(move |own| (it, own)))
    {
        if replaces(later, earlier) {
            return Err(later.error(phrase!(
                "`{0}` would replace `{1}` of the design “{2}” in line {3}; set this in the designs or in \
                 the circumstances, but not in both",
                later.text,
                earlier.text,
                design.title.en,
                earlier.place.line
            )));
        }
    }
    Ok(())
}

/// True if the line `later` gives a different value to something that `earlier` sets, such as the same
/// setting. Lines such as `budget` add up instead.
fn replaces(later: &Part, earlier: &Part) -> bool {
    let [new, old] = [later, earlier].map(|it| Vec::from_iter(it.text.split_whitespace()));
    let subject_words = match later.split().0 {
        "protocol" | "nodes" | "clients" | "seed" | "network" | "workload" | "wait" => 1,
        "set" | "disk" | "start-clock" | "link" => 2,
        "waiting" => {
            let differs = |one: &[&str]| old[1..].chunks(2).any(|it| it[0] == one[0] && it != one);
            return old[0] == new[0] && new[1..].chunks(2).any(differs);
        }
        _ => return false,
    };
    new.get(..subject_words) == old.get(..subject_words) && new != old
}

/// True if the line is a search option or a budget, rather than a line of the scenario's header.
fn is_option(part: &Part) -> bool {
    part.split().0 == "budget" || SEARCH_OPTIONS.contains(&part.split().0)
}

fn added_budget(part: &Part) -> Parsed<Budget> {
    let mut line = Line::new(1, &part.text);
    line.accept("budget");
    read_budget(&mut line).map_err(|error| part.placed(error))
}

/// Makes an error about a cell as a whole, for problems that cannot be traced to one of its lines.
fn in_cell([_, design, circumstance]: [&Heading; 3], why: Phrase) -> TextError {
    let message =
        phrase!("in the cell “{0}”, “{1}”: {2}", design.title.en, circumstance.title.en, why);
    let line = if design.line > 0 { design.line } else { circumstance.line };
    TextError { line, column: 1, message }
}
