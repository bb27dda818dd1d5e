//! A user's request for a search, as text. The command line's options and the web page's form fields become
//! the same lines, which the same code parses.
//!
//! Each line has one option, followed by its value: `budget timers=3,crashes=1`, `allow put x 1`, `allow
//! command n1 add-server n4`, `silent election`, `ask-leaders`, `drop-stale`, `wait 1000`, `goal leaders 2`,
//! `property linearizable`, `only`, `no equal`, `search deepening`, `seed 7`, `depth 20`, `states 100000`.
//! Options that are not given keep their defaults from [`Request::usual`].
//!
//! What an `allow` line names happens at most once in a run. It is either an operation, which some client may
//! call, or an action in scenario syntax (`timeout n1 election`, `crash n1 n2`, `command n1 add-server n4`),
//! which excludes all other events of its kind. The budget grows to cover it, unless the user has set the
//! budget for that kind.
//!
//! If only a default bounds a kind of event, a later search [lifts that bound](defaults). After a `budget`
//! line, `widen` makes the numbers that equal the default count as defaults again, as in a form that nobody
//! has changed.
//!
//! A search checks all properties that the protocol declares. `property` adds to them; together with `only`
//! it replaces them.

mod defaults;
mod known_counterexamples;
pub(super) mod liveness;
mod options;
mod plan;
mod properties;

pub(crate) use defaults::Defaults;
pub(super) use defaults::add_further_offers;
pub use known_counterexamples::all_known;
pub use known_counterexamples::{Hunt, hunt, hunts};
pub use options::{SearchOptions, options};
pub use plan::{Goal, OFFERS_MAX, Plan, Reductions};
pub use plan::{budgeted_event_of, leads};
pub use properties::LIVENESS;
pub use properties::{ANSWERED, CONVERGED, Properties, UNREPAIRED};
pub(super) use properties::{Judged, history_sum};

use crate::explore::search::{Limits, Strategy, Way};
use crate::explore::{Worlds, worlds_after};
use crate::history::judge_is_ready;
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::caveat::Caveat;
use crate::model::operation::Operation;
use crate::scenario::{Expectation, Scenario, Step, text};
use stdx::{Phrase, Say, phrase};

/// A request for a search: which events may happen, what to look for, the strategy and the limits.
#[derive(Clone, Debug)]
pub struct Request {
    /// The events that may happen, and the goals or properties to check.
    pub plan: Plan,
    /// The search strategy and its random seed.
    pub way: Way,
    /// The limits at which the search ends.
    pub limits: Limits,
    /// True until `allow` names an operation.
    offers_are_usual: bool,
    /// The budget before it is raised to cover the operations and actions named by `allow`.
    budget: Budget,
    /// Non-zero for each kind of event whose count was set explicitly rather than by default.
    chosen: Budget,
    /// The default count of each kind of event that the user has not bounded; zero for the other kinds.
    default_budget: Budget,
    /// True until an option bounds the length of a clock's jump.
    has_default_jump: bool,
    /// True if a later search may add to the usual operations. Unlike `offers_are_usual`, this is also false
    /// if a scenario or a program has set the budget.
    may_add_offers: bool,
    /// The properties that options name.
    named: Properties,
    /// True if the option `only` was given, so that the properties in `named` replace the declared ones.
    is_only: bool,
    /// The budget and properties that `derive_plan` last wrote into `plan`. If the plan's values differ, a
    /// library user has assigned them directly.
    derived: (Budget, Properties),
}

impl Request {
    /// The default request for a scenario, which applies if no option is given.
    pub fn usual(scenario: &Scenario) -> Self {
        let mut request = Request {
            plan: Plan {
                wait_ms: plan::usual_wait_ms(scenario),
                ..Plan::usual(scenario.descriptor())
            },
            way: Way::default(),
            limits: Limits::default(),
            offers_are_usual: true,
            budget: scenario.budget.unwrap_or_else(|| plan::usual_budget(scenario)),
            chosen: scenario.budget.unwrap_or_default(),
            default_budget: match scenario.budget {
                Some(_) => Budget::default(),
                None => defaults::undeclared_budget(scenario),
            },
            has_default_jump: true,
            may_add_offers: scenario.budget.is_none(),
            named: Properties::NONE,
            is_only: false,
            derived: (Budget::default(), Properties::NONE),
        };
        request.derive_plan(scenario);
        request
    }

    /// Recomputes the plan's budget and properties. Each depends on several options, which may come in any
    /// order.
    fn derive_plan(&mut self, scenario: &Scenario) {
        let plan = &mut self.plan;
        let operations = if self.offers_are_usual { 0 } else { plan.offers.len() };
        let acts = plan.acts.iter().filter_map(budgeted_event_of);
        let mut offered = Budget::default();
        plan.budget = self.budget;
        for kind in std::iter::repeat_n(BudgetedEvent::Operation, operations).chain(acts) {
            offered = offered.with(kind, offered.of(kind) + 1);
            if self.chosen.of(kind) == 0 {
                plan.budget = plan.budget.with(kind, offered.of(kind).max(self.budget.of(kind)));
            }
        }
        plan.properties = match (self.is_only, plan.goal.is_empty()) {
            (true, _) if self.named != Properties::NONE => self.named,
            (false, true) => Properties::declared(&scenario.config).union(self.named),
            _ => Properties::USUAL.union(self.named),
        };
        self.derived = (plan.budget, plan.properties);
    }

    fn set_budget(&mut self, text: &str) -> Result<(), Phrase> {
        self.budget = self.budget.changed_by(text)?;
        let kept = if Budget::is_addition(text) { self.chosen } else { Budget::default() };
        self.chosen = kept.with_named(text);
        let is_default = |kind| Budget::is_addition(text) && self.chosen.of(kind) == 0;
        self.default_budget = self.default_budget.retained(is_default);
        Ok(())
    }

    /// The bounds of the plan that are still defaults.
    fn defaults(&self, scenario: &Scenario) -> Defaults {
        let plan = &self.plan;
        let has_usual_offers = self.may_add_offers && plan.has_usual_offers(scenario.descriptor());
        let is_default = |kind| {
            plan.budget.of(kind) == self.default_budget.of(kind)
                && !plan.is_narrowed(kind)
                && (kind != BudgetedEvent::Operation || has_usual_offers)
        };
        Defaults {
            budget: self.default_budget.retained(is_default),
            has_default_jump: self.has_default_jump,
            has_usual_offers,
        }
    }

    /// The state space of the request, from the end of a scenario's steps.
    pub fn worlds(&self, scenario: &Scenario) -> Result<Worlds, Phrase> {
        let mut worlds = worlds_after(scenario, self.plan.clone())?;
        worlds.defaults = self.defaults(scenario);
        let is_walk = matches!(self.way.strategy, Strategy::Random | Strategy::Swarm);
        Ok(if is_walk { worlds.for_walks() } else { worlds })
    }

    /// The same request within another budget, which counts as declared.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn within(&self, budget: Budget) -> Self {
        let mut request = self.clone();
        (request.plan.budget, request.default_budget) = (budget, Budget::default());
        request.may_add_offers = false;
        request
    }

    /// A note on the kinds of event that a scenario or its source code budgets for, and that the option
    /// `budget` has removed without naming them.
    pub fn dropped_budget(&self, scenario: &Scenario) -> Option<Caveat> {
        let declared = scenario.budget.or_else(|| scenario.config.declared_budget())?;
        let kept = BudgetedEvent::all()
            .filter(|it| self.plan.budget.of(*it) > 0 || self.chosen.of(*it) > 0);
        let dropped = kept.fold(declared, |rest, kind| rest.with(kind, 0));
        let text = format!(
            "--budget replaced the declared budget, and dropped {}. To add to the declared budget, begin \
             with a plus, as in --budget +crashes=1.",
            dropped.in_words()
        );
        (!dropped.is_empty()).then(|| Caveat::note("dropped-budget", text.into()))
    }

    /// Reads options, one a line.
    ///
    /// # Errors
    /// The option, with what was expected and what was found.
    pub fn parse(scenario: &Scenario, lines: &str) -> Result<Self, Phrase> {
        let mut request = Request::usual(scenario);
        for line in lines.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let (option, value) = line.split_once(' ').unwrap_or((line, ""));
            // Saved tasks and the tables of counterexamples use these aliases.
            let option = match option {
                "offer" => "allow",
                "timely" => "drop-stale",
                option => option,
            };
            request.set(scenario, option, value.trim())?;
        }
        if request.plan.properties.has_models() {
            judge_is_there()?;
        }
        Ok(request)
    }

    /// Sets one option. Allowed operations and actions, goals, properties, silent timers and disabled
    /// reductions accumulate if their option is repeated.
    ///
    /// # Errors
    /// Names the invalid option, with what was expected and what was found.
    pub fn set(&mut self, scenario: &Scenario, option: &str, value: &str) -> Result<(), Phrase> {
        let plan = &mut self.plan;
        if plan.budget != self.derived.0 {
            (self.budget, self.chosen) = (plan.budget, plan.budget);
        }
        if plan.properties != self.derived.1 {
            (self.named, self.is_only) = (plan.properties, true);
        }
        let done = match option {
            "budget" => self
                .set_budget(value)
                .map_err(|expected| phrase!("expected {0}", Phrase::choices(&expected))),
            "allow" if kind_of_offer(value) != BudgetedEvent::Operation => {
                add_acts(plan, scenario, value)
            }
            "allow" => {
                if std::mem::take(&mut self.offers_are_usual) {
                    plan.offers.clear();
                    self.may_add_offers = false;
                }
                add_offer(plan, scenario, value)
            }
            "silent" => silence(plan, scenario, value),
            "ask-leaders" => {
                plan.asks_leaders = true;
                Ok(())
            }
            "drop-stale" => {
                plan.is_timely = true;
                Ok(())
            }
            "widen" => {
                self.default_budget = defaults::undeclared_budget(scenario);
                self.may_add_offers = true;
                Ok(())
            }
            NO_DEFAULT_FAULTS => {
                let is_kept = |kind: BudgetedEvent| !kind.is_fault();
                self.budget = self.budget.retained(is_kept);
                self.default_budget = self.default_budget.retained(is_kept);
                Ok(())
            }
            "wait" => {
                self.has_default_jump = false;
                number(value, "milliseconds").map(|wait_ms| plan.wait_ms = wait_ms)
            }
            "goal" => goal_in(value, scenario).map(|goal| plan.goal.push(goal)),
            "property" => add_property(&mut self.named, value),
            "only" => {
                self.is_only = true;
                Ok(())
            }
            "no" => match plan.reductions.switch(value) {
                Some(switch) => {
                    *switch = false;
                    Ok(())
                }
                None => Err(unknown("a reduction", &Reductions::NAMES, value)),
            },
            "search" => match Strategy::of_word(value) {
                Some(strategy) => {
                    self.way.strategy = strategy;
                    Ok(())
                }
                None => Err(unknown("a strategy", &Strategy::WORDS.map(|(_, word)| word), value)),
            },
            "seed" => number(value, "a number").map(|seed| self.way.seed = seed.into()),
            "depth" => number(value, "a number").map(|depth| self.limits.depth = depth),
            "states" => number(value, "a number").map(|states| self.limits.states = states.into()),
            _ => return Err(unknown("an option", &OPTIONS, option)),
        };
        self.derive_plan(scenario);
        done.map_err(|expected| phrase!("{0}: {1}", option, expected))
    }
}

/// The option that removes all faults from the default budget, used by the counterexample tables of
/// user-defined models. Unlike with `budget`, the remaining numbers still count as defaults.
pub const NO_DEFAULT_FAULTS: &str = "no-default-faults";

/// The options that an error message lists for users.
const OPTIONS: [&str; 15] = [
    "budget",
    "widen",
    "allow",
    "silent",
    "ask-leaders",
    "drop-stale",
    "wait",
    "goal",
    "property",
    "only",
    "no",
    "search",
    "seed",
    "depth",
    "states",
];

fn unknown(what: &str, known: &[&str], found: &str) -> Phrase {
    phrase!("expected {0} ({1}), found “{2}”", what, Phrase::choices(&known.join(", ")), found)
}

fn number(word: &str, what: &str) -> Result<u32, Phrase> {
    word.parse().map_err(|_| phrase!("expected {0}, found “{1}”", what, word))
}

fn add_offer(plan: &mut Plan, scenario: &Scenario, value: &str) -> Result<(), Phrase> {
    let words: Vec<&str> = value.split_whitespace().collect();
    let operation = Operation::parse(&words).map_err(|expected| {
        phrase!("expected {0}, found “{1}”", Phrase::choices(&expected), value)
    })?;
    let known = scenario.descriptor().operations;
    if !known.contains(&operation.kind()) {
        let names: Vec<&str> = known.iter().map(|kind| kind.name).collect();
        return Err(match names.is_empty() {
            true => {
                phrase!("expected an action, as the protocol has no operations; found “{0}”", value)
            }
            false => unknown("an operation of this protocol", &names, value),
        });
    }
    plan.offers.push(operation);
    has_room(plan)
}

/// The scenario keywords with which an action in an `allow` option may begin, each with the kind of budget
/// that the action spends.
const ACTS: [(&str, BudgetedEvent); 11] = [
    ("timeout", BudgetedEvent::Timer),
    ("crash", BudgetedEvent::Crash),
    ("partition", BudgetedEvent::Cut),
    ("cut", BudgetedEvent::Cut),
    ("retry", BudgetedEvent::Retry),
    ("give-up", BudgetedEvent::GiveUp),
    ("command", BudgetedEvent::Command),
    ("hold-disk", BudgetedEvent::Hold),
    ("lose-disk", BudgetedEvent::Disk),
    ("clock", BudgetedEvent::Jump),
    ("corrupt", BudgetedEvent::Liar),
];

/// The kind of event that the value of `allow` is.
pub fn kind_of_offer(value: &str) -> BudgetedEvent {
    let first = value.split_whitespace().next();
    let act = ACTS.iter().find(|(word, _)| Some(*word) == first);
    act.map_or(BudgetedEvent::Operation, |(_, kind)| *kind)
}

/// Adds the actions of a scenario's line.
fn add_acts(plan: &mut Plan, scenario: &Scenario, line: &str) -> Result<(), Phrase> {
    for step in steps_of(line, scenario)? {
        match step {
            Step::Act(kind) if budgeted_event_of(&kind).is_some() => plan.acts.push(kind),
            _ => return Err(phrase!("expected what a budget can allow, found “{0}”", line)),
        }
    }
    has_room(plan)
}

/// Fails if the plan allows more than `OFFERS_MAX` operations and actions, since a search state has one bit
/// for each.
fn has_room(plan: &Plan) -> Result<(), Phrase> {
    match plan.offers.len() + plan.acts.len() > OFFERS_MAX {
        true => Err(phrase!("expected at most {0} operations and actions", OFFERS_MAX)),
        false => Ok(()),
    }
}

/// The steps that a line stands for in a scenario.
fn steps_of(line: &str, scenario: &Scenario) -> Result<Vec<Step>, Phrase> {
    text::parse_steps(scenario, line).map_err(|error| error.message)
}

fn silence(plan: &mut Plan, scenario: &Scenario, name: &str) -> Result<(), Phrase> {
    let descriptor = scenario.descriptor();
    let timer = descriptor.timer(name).ok_or_else(|| {
        let names: Vec<&str> = descriptor.timers.iter().map(|timer| timer.name).collect();
        unknown("a timer", &names, name)
    })?;
    plan.silent_timers |= 1 << timer.0;
    Ok(())
}

fn add_property(properties: &mut Properties, word: &str) -> Result<(), Phrase> {
    if !properties.add(word) {
        return Err(unknown("a property", &Properties::words().collect::<Vec<_>>(), word));
    }
    if !properties.has_models() {
        return Ok(());
    }
    judge_is_there()
}

/// Fails if the consistency checker is not available. Without it no history could be checked, and the search
/// would never find what it looks for.
fn judge_is_there() -> Result<(), Phrase> {
    if !crate::history::can_judge() {
        judge_is_ready().map_err(|why| why.said())?;
    }
    Ok(())
}

/// Parses a goal: either what may follow `expect` in a scenario, or `leaders N` or `candidates N`.
///
/// # Errors
/// Says what was expected and what was found.
pub fn goal_of(goal: &str, scenario: &Scenario) -> Result<Goal, Phrase> {
    goal_in(goal, scenario)
}

fn goal_in(goal: &str, scenario: &Scenario) -> Result<Goal, Phrase> {
    let words: Vec<&str> = goal.split_whitespace().collect();
    let count =
        |word: &str| number(word, "a number").map(|count| count.min(u16::MAX.into()) as u16);
    match words[..] {
        ["leaders", number] => return count(number).map(Goal::Leaders),
        ["candidates", number] => return count(number).map(Goal::Candidates),
        _ => {}
    }
    match steps_of(&format!("expect {goal}"), scenario)?.into_iter().next() {
        // A goal must describe a state, and a state does not record which rule the last action applied.
        Some(Step::Expect(Expectation::Rule(..))) => Err(phrase!(
            "expected what can be so in a state, found “{0}”, which is about the last action",
            goal
        )),
        Some(Step::Expect(expectation)) => {
            if matches!(expectation, Expectation::History(..)) {
                judge_is_there()?;
            }
            Ok(Goal::Expect(expectation))
        }
        _ => Err(phrase!("expected what a scenario may expect, found “{0}”", goal)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::BudgetedEvent;

    fn raft() -> Scenario {
        text::parse("protocol raft\nnodes 3\n").unwrap()
    }

    #[test]
    fn options_are_read_one_a_line() {
        let lines = "budget timers=3,crashes=1\noffer put x 1\n\n offer get x\nsilent heartbeat\n\
                     ask-leaders\nwait 500\ngoal leaders 2\ngoal leader n1\nno equal\ndepth 9\nstates 77\n\
                     search swarm\nseed 7\nproperty answered\nproperty linearizable\n";
        let Request { plan, way, limits, .. } = Request::parse(&raft(), lines).unwrap();
        assert_eq!(plan.budget.of(BudgetedEvent::Timer), 3);
        let offers: Vec<String> = plan.offers.iter().map(ToString::to_string).collect();
        assert_eq!(offers, ["put x 1", "get x"]);
        assert_eq!(plan.silent_timers, 1 << raft().descriptor().timer("heartbeat").unwrap().0);
        assert!(plan.asks_leaders && !plan.reductions.equal && plan.reductions.dead);
        assert!(plan.reductions.symmetry);
        assert_eq!((plan.wait_ms, plan.goal.len()), (500, 2));
        assert_eq!(plan.goal[0], Goal::Leaders(2));
        assert_eq!(limits, Limits { states: 77, depth: 9 });
        assert_eq!(way, Way { strategy: Strategy::Swarm, seed: 7 });
        let Properties { invariants, answered, .. } = plan.properties;
        assert!(invariants && answered && plan.properties.has_models());
    }

    #[test]
    fn what_a_program_assigns_to_the_plan_outlasts_other_options() {
        let (mut request, budget) = (Request::usual(&raft()), Budget::parse("cuts=1").unwrap());
        request.plan.budget = budget;
        (request.plan.properties.invariants, request.plan.properties.answered) = (false, true);
        request.set(&raft(), "depth", "3").unwrap();
        assert_eq!(request.plan.budget, budget);
        assert_eq!(request.plan.properties.names().collect::<Vec<_>>(), ["answered"]);
    }

    #[test]
    fn actions_are_offered_as_a_scenario_writes_them() {
        let lines = "offer crash n1 n3\noffer timeout n2 election\noffer command n1 add-server n3\n\
                     offer cut n1 -> n2\n";
        let Request { plan, .. } = Request::parse(&raft(), lines).unwrap();
        assert_eq!(plan.acts.len(), 5);
        assert!(plan.is_narrowed(BudgetedEvent::Crash) && plan.is_narrowed(BudgetedEvent::Cut));
        assert!(!plan.is_narrowed(BudgetedEvent::Retry));
        assert_eq!(plan.offers, Request::usual(&raft()).plan.offers, "the usual ones stay");
    }

    #[test]
    fn an_error_says_which_option_and_what_was_expected() {
        for (line, words) in [
            ("budget wonders=1", "budget: expected a kind of event ("),
            ("offer dance", "allow: expected "),
            ("silent alarm", "silent: expected a timer (election"),
            ("wait long", "wait: expected milliseconds, found “long”"),
            ("goal leaders many", "goal: expected a number, found “many”"),
            ("goal luck", "goal: "),
            (
                "no luck",
                "no: expected a reduction (obsolete, idle, equal, clients, prompt, symmetry, values), \
                 found “luck”",
            ),
            ("depth -1", "depth: expected a number, found “-1”"),
            ("states", "states: expected a number, found “”"),
            ("search wide", "search: expected a strategy (breadth, depth, "),
            (
                "property pretty",
                "property: expected a property (invariants, answered, answered-unrepaired, converged, li",
            ),
            ("speed 9", "expected an option (budget, "),
        ] {
            let error = Request::parse(&raft(), line).unwrap_err();
            assert!(error.as_str().starts_with(words), "{line}: {error}");
        }
        for (line, words) in [
            ("offer crash n9", "allow: "),
            ("offer command n1 dance n2", "allow: expected transfer-leadership or "),
            ("offer clock n1 rate 500", "allow: expected what a budget can allow, found “clock n1"),
        ] {
            let error = Request::parse(&raft(), line).unwrap_err();
            assert!(error.as_str().starts_with(words), "{line}: {error}");
        }
        let many = "offer crash n1 n2\n".repeat(OFFERS_MAX / 2);
        assert!(
            Request::parse(&raft(), &many)
                .unwrap_err()
                .as_str()
                .starts_with("allow: expected at most")
        );
        let many = "offer get x\n".repeat(OFFERS_MAX + 1);
        assert!(
            Request::parse(&raft(), &many)
                .unwrap_err()
                .as_str()
                .starts_with("allow: expected at most")
        );
    }
}
