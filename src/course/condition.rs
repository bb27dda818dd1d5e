//! Conditions on a state, for goals, moves and setbacks: the explorer's goals, extended by variables,
//! negation and comparisons.
//!
//! A variable such as `$a` stands for some node, and `$A` for some client. Variables are replaced in the text
//! of a condition, so the scenario's parser reads the result and words the errors.

use std::cmp::Ordering;

use crate::explore::{Goal, goal_of};
use crate::model::ids::{ClientId, NodeId};
use crate::scenario::line_reader::{client, node};
use crate::scenario::{Expectation, Scenario, Step, expect, text};
use crate::world::World;
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

/// The most assignments of variables that are tried for one list of conditions in one state.
const ASSIGNMENTS_MAX: usize = 10_000;
const FIRST_WORDS: &str = "leader, leaders, candidates, reply, violated, holds, all, message, no, applied, \
                           missed, refused, history, cut, byzantine, acted, compare, not, majority, \
                           every, live";
const IMPLIES: &str = " => ";
const OPERATORS: [&str; 7] = ["==", "!=", "<", "<=", ">", ">=", "contains"];

/// Maps each variable of a condition to the name of a node or client. Different variables stand for different
/// names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Assignment(Vec<(char, String)>);

impl Assignment {
    /// The text with each assigned variable replaced.
    pub fn fill(&self, text: &str) -> String {
        let mut filled = text.to_owned();
        for (at, variable) in variables(text).rev() {
            if let Some((_, name)) = self.0.iter().find(|(known, _)| *known == variable) {
                filled.replace_range(at..at + 2, name);
            }
        }
        filled
    }

    /// An assignment that replaces every variable of a text with an ellipsis.
    pub fn blank(text: &str) -> Self {
        Assignment(variables(text).map(|(_, it)| (it, "…".to_owned())).collect())
    }

    /// The first node or client for every variable of a text, for checking its syntax.
    pub fn sample(text: &str) -> Self {
        let name = |variable: char| if variable.is_ascii_uppercase() { "A" } else { "n1" };
        Assignment(variables(text).map(|(_, it)| (it, name(it).to_owned())).collect())
    }
}

/// Each `$` that is followed by a single letter, with its offset.
fn variables(text: &str) -> impl DoubleEndedIterator<Item = (usize, char)> {
    text.match_indices('$').filter_map(|(at, _)| {
        let mut letters = text[at + 1..].chars().take_while(char::is_ascii_alphabetic);
        let variable = letters.next()?;
        letters.next().is_none().then_some((at, variable))
    })
}

/// A condition without variables.
enum Test {
    Goal(Goal),
    Comparison(Operand, &'static str, Operand),
    Cut(NodeId, NodeId),
    Byzantine(NodeId),
    Acted(NodeId),
    /// All `eventually_` properties hold.
    Live,
}

enum Operand {
    Fact(NodeId, String),
    Reply(ClientId),
    Literal(String),
}

impl Operand {
    fn parse(words: &[&str], scenario: &Scenario) -> Result<Self, Phrase> {
        Ok(match words {
            [] => return Err("expected a value on both sides of the comparison".into()),
            ["reply", name] => {
                let known = client(name).filter(|it| it.0 < scenario.config.clients);
                Operand::Reply(known.ok_or_else(|| unexpected("a client such as A", name))?)
            }
            [name, fact @ ..] if node(name).is_some() && !fact.is_empty() => {
                Operand::Fact(existing_node(name, scenario)?, fact.join(" "))
            }
            _ => Operand::Literal(words.join(" ")),
        })
    }

    /// `None` for a fact that the node lacks, and for a client whose last request has no answer.
    fn value(&self, world: &World) -> Option<String> {
        match self {
            Operand::Fact(node, fact) => expect::fact(world, *node, fact),
            Operand::Reply(client) => {
                let last = world.history().records().iter().rfind(|it| it.client == *client)?;
                Some(last.completion.as_ref()?.outcome.to_string())
            }
            Operand::Literal(text) => Some(text.clone()),
        }
    }
}

fn unexpected(expected: &str, found: &str) -> Phrase {
    phrase!("expected {0}, found “{1}”", Phrase::choices(&expected), found)
}

fn existing_node(name: &str, scenario: &Scenario) -> Result<NodeId, Phrase> {
    let known = node(name).filter(|it| it.0 < scenario.config.nodes);
    known.ok_or_else(|| unexpected("a node such as n1", name))
}

impl Test {
    fn parse(line: &str, scenario: &Scenario) -> Result<Self, Phrase> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let node = |name| existing_node(name, scenario);
        // The keyword keeps comparisons apart from expected values that contain an operator.
        if let ["compare", sides @ ..] = &words[..] {
            let find =
                |operator| Some((sides.iter().position(|word| *word == operator)?, operator));
            let found = OPERATORS.into_iter().find_map(find);
            let (at, operator) = found.ok_or_else(|| unexpected(&OPERATORS.join(", "), line))?;
            let left = Operand::parse(&sides[..at], scenario)?;
            return Ok(Test::Comparison(
                left,
                operator,
                Operand::parse(&sides[at + 1..], scenario)?,
            ));
        }
        Ok(match words[..] {
            ["cut", link] => {
                let (from, to) = link.split_once("->").ok_or_else(|| unexpected("n1->n2", link))?;
                Test::Cut(node(from)?, node(to)?)
            }
            ["byzantine", name] => Test::Byzantine(node(name)?),
            ["live"] => Test::Live,
            ["live", word, ..] => return Err(unexpected("the end of the line", word)),
            ["acted", name] => Test::Acted(node(name)?),
            // The explorer judges states, and refuses these conditions on the last action.
            ["applied" | "missed", ..] => {
                let steps = text::parse_steps(scenario, &format!("expect {line}"));
                match steps.map_err(|error| error.message)?.pop() {
                    Some(Step::Expect(expectation)) => Test::Goal(Goal::Expect(expectation)),
                    _ => unreachable!("an `expect` line is one expectation"),
                }
            }
            [first, ..]
                if !FIRST_WORDS.split(", ").any(|it| it == first)
                    && self::node(first).is_none() =>
            {
                return Err(phrase!(
                    "a condition begins with a node or with {0}; found “{1}”",
                    format!("`{}`", FIRST_WORDS.replace(", ", "`, `")),
                    first
                ));
            }
            _ => Test::Goal(goal_of(line, scenario)?),
        })
    }

    fn holds(&self, world: &World) -> bool {
        match self {
            Test::Goal(goal) => goal.is_reached(world),
            Test::Comparison(left, operator, right) => (left.value(world).zip(right.value(world)))
                .is_some_and(|(left, right)| compare(&left, operator, &right)),
            Test::Cut(from, to) => {
                world.cuts().get(from.index()).is_some_and(|it| it.contains(*to))
            }
            Test::Byzantine(node) => world.is_liar(*node),
            Test::Live => !world.is_awaiting(),
            Test::Acted(node) => world.last().touched == Some(*node),
        }
    }

    /// A number that changes along a run whenever the result may. Checking a history is costly, and most
    /// steps leave the history alone.
    fn revision(&self, world: &World) -> u64 {
        let records = world.history().records();
        if !matches!(self, Test::Goal(Goal::Expect(Expectation::History(..)))) {
            return world.step();
        }
        let last_steps = records.iter().map(|record| {
            let returned = record.completion.as_ref().map(|done| done.return_step);
            returned.or(record.gave_up_step).unwrap_or(record.call_step)
        });
        last_steps.max().unwrap_or(world.step())
    }
}

fn compare(left: &str, operator: &str, right: &str) -> bool {
    let numbers = left.parse::<i64>().ok().zip(right.parse::<i64>().ok());
    let order = numbers.map(|(left, right)| left.cmp(&right));
    match operator {
        "==" => left == right,
        "!=" => left != right,
        "contains" => left.contains(right),
        "<" => order.is_some_and(Ordering::is_lt),
        "<=" => order.is_some_and(Ordering::is_le),
        ">" => order.is_some_and(Ordering::is_gt),
        _ => order.is_some_and(Ordering::is_ge),
    }
}

/// The word `not`, `majority` or `every` at the start of a condition, and the rest.
fn quantifier(condition: &str) -> (&str, &str) {
    let split = condition.trim().split_once(' ');
    split
        .filter(|(word, _)| matches!(*word, "not" | "majority" | "every"))
        .unwrap_or(("", condition))
}

/// Checks that a condition is well formed, and names only what the scenario has.
pub(super) fn validate(condition: &str, scenario: &Scenario) -> Result<(), Phrase> {
    let (word, test) = quantifier(condition);
    if word == "majority" && !variables(test).any(|(_, it)| it.is_ascii_lowercase()) {
        return Err(unexpected("majority $a …", condition));
    }
    if word == "every" {
        let (premise, claim) =
            test.split_once(IMPLIES).ok_or_else(|| unexpected("every … => …", condition))?;
        Test::parse(&Assignment::sample(premise).fill(premise), scenario)?;
        return match quantifier(claim).0 {
            "every" => Err(unexpected("a condition without `every`", claim)),
            _ => validate(claim, scenario),
        };
    }
    Test::parse(&Assignment::sample(test).fill(test), scenario).map(drop)
}

/// Evaluates conditions in successive states of one run.
#[derive(Default)]
pub(super) struct Evaluator {
    /// The cached tests, keyed by their text.
    tests: SortedMap<String, CachedTest>,
    tried: usize,
}

struct CachedTest {
    test: Test,
    revision: Option<u64>,
    holds: bool,
}

impl Evaluator {
    /// All extensions of the given assignments under which every condition holds.
    ///
    /// # Errors
    /// A condition is not valid in this scenario, or there are too many assignments.
    pub fn solve(
        &mut self,
        (scenario, world): (&Scenario, &World),
        conditions: &[String],
        given: &[Assignment],
    ) -> Result<Vec<Assignment>, Phrase> {
        self.tried = 0;
        let mut solutions = given.to_vec();
        for condition in conditions {
            for assignment in std::mem::take(&mut solutions) {
                solutions.append(&mut self.satisfy((scenario, world), condition, assignment)?);
            }
        }
        Ok(solutions)
    }

    /// The extensions of one assignment under which one condition holds.
    fn satisfy(
        &mut self,
        (scenario, world): (&Scenario, &World),
        condition: &str,
        assignment: Assignment,
    ) -> Result<Vec<Assignment>, Phrase> {
        let (word, test) = quantifier(condition);
        let (test, claim) =
            test.split_once(IMPLIES).filter(|_| word == "every").unwrap_or((test, ""));
        let mut found = Vec::new();
        for candidate in self.extensions(world, &assignment, test)? {
            if self.holds(scenario, world, candidate.fill(test))? {
                found.push(candidate);
            }
        }
        let holds = match word {
            "not" => found.is_empty(),
            "majority" => {
                // Only the first new variable is counted.
                found.dedup_by_key(|it| it.0.get(assignment.0.len()).cloned());
                2 * found.len() > world.config().nodes.into()
            }
            "every" => found.into_iter().try_fold(true, |all, case| {
                Ok::<_, Phrase>(all && !self.satisfy((scenario, world), claim, case)?.is_empty())
            })?,
            _ => return Ok(found),
        };
        Ok(Vec::from_iter(holds.then_some(assignment)))
    }

    /// All ways to assign the remaining variables of a text, the lowest names first.
    pub fn extensions(
        &mut self,
        world: &World,
        given: &Assignment,
        text: &str,
    ) -> Result<Vec<Assignment>, Phrase> {
        let Some((_, variable)) = variables(&given.fill(text)).next() else {
            return Ok(vec![given.clone()]);
        };
        let names: Vec<String> = match variable.is_ascii_uppercase() {
            true => (0..world.config().clients).map(|id| ClientId(id).to_string()).collect(),
            false => (0..world.config().nodes).map(|id| NodeId(id).to_string()).collect(),
        };
        self.tried += names.len();
        if self.tried > ASSIGNMENTS_MAX {
            return Err(phrase!("the variables have more than {0} combinations", ASSIGNMENTS_MAX));
        }
        let mut all = Vec::new();
        for name in names.into_iter().filter(|name| given.0.iter().all(|(_, used)| used != name)) {
            let mut extended = given.clone();
            extended.0.push((variable, name));
            all.append(&mut self.extensions(world, &extended, text)?);
        }
        Ok(all)
    }

    fn holds(&mut self, scenario: &Scenario, world: &World, line: String) -> Result<bool, Phrase> {
        if !self.tests.contains_key(&line) {
            let test = Test::parse(&line, scenario)?;
            self.tests.insert(line.clone(), CachedTest { test, revision: None, holds: false });
        }
        Ok(self.tests.get_mut(&line).is_some_and(|cached| {
            let revision = Some(cached.test.revision(world));
            if cached.revision != revision {
                (cached.revision, cached.holds) = (revision, cached.test.holds(world));
            }
            cached.holds
        }))
    }
}
