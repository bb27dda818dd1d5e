//! Free play: the moves, challenges, setbacks and jobs that a scenario declares in its blocks.
//!
//! docs/moves-and-goals.md has the syntax. A challenge's goal is tracked as in the course, by [`Tracker`].

pub(crate) mod job;
mod late;
mod moves;
mod parse;
#[cfg(test)]
mod tests;

use super::Words;
use super::condition::{Assignment, Evaluator};
pub use super::goal::Tracker;
use super::goal::{Stop, switches_rule};
use super::parse::at_line;
use crate::scenario::run::Unfolding;
use crate::scenario::{Scenario, TextError, text};
use crate::timeline::{BranchId, Moment, Timeline};
use stdx::{Phrase, Say, phrase};

/// The maximum number of actions in a challenge's start and solution together. The page replays them while
/// the user waits.
const SOLUTION_ACTIONS_MAX: u64 = 5_000;
/// The maximum units of work for replaying a challenge's start and solution.
const SOLUTION_WORK_MAX: u64 = 10_000_000;

/// The parsed blocks of a scenario.
pub struct Play {
    /// The scenario of the run, whose names the conditions and steps of jobs use.
    scenario: Scenario,
    /// The scenario from whose end the solutions begin.
    start: Scenario,
    /// Moves of one name are alternatives, and share a button.
    moves: Vec<Block>,
    pub challenges: Vec<Block>,
    setbacks: Vec<Block>,
    /// The job blocks. Blocks with the same name are alternatives.
    jobs: Vec<Block>,
}

/// A move, a challenge, a setback or a job.
#[derive(Default)]
pub struct Block {
    pub id: String,
    line: u32,
    /// The title of a move or challenge, the text of a setback, or the success text of a job.
    pub title: Words,
    pub hint: Words,
    /// The caption of a move, shown instead of the captions of its steps; or the failure text of a job.
    note: Words,
    /// The `if` lines, or the `goal` and `then` lines of a challenge.
    conditions: Vec<String>,
    /// The `goal` lines of a job.
    goal: Vec<String>,
    /// The steps of a move, a job or a solution, with their line numbers.
    steps: Vec<(u32, String)>,
}

impl Block {
    /// A tracker of a challenge's goal.
    ///
    /// # Errors
    /// The goal names a node or client that the scenario lacks.
    pub fn tracker(&self, scenario: &Scenario) -> Result<Tracker, TextError> {
        Tracker::new(scenario, &self.conditions.join("\n"), 0).map_err(|why| self.error(why))
    }

    /// The rules that a challenge's solution switches off.
    pub fn rules_off(&self) -> Vec<String> {
        let rule = |step: &str| match step.split_whitespace().collect::<Vec<_>>()[..] {
            ["rule", id, "off", ..] => Some(id.to_owned()),
            _ => None,
        };
        self.steps.iter().filter_map(|(_, step)| rule(step)).collect()
    }

    /// True if the challenge's solution switches a rule off. If the goal has been reached, this is true only
    /// if that rule was off at the start, or some rule was switched before the goal.
    pub fn needs_rule_off(&self, timeline: &Timeline, reached_at: Option<u64>) -> bool {
        let (descriptor, at_start) =
            (timeline.world().descriptor(), timeline.scenario().config.rules);
        self.rules_off().iter().any(|id| {
            descriptor.rule(id).is_some_and(|rule| !at_start.contains(rule))
                || reached_at.is_none_or(|at| switches_rule(timeline, 0..at))
        })
    }

    pub fn error(&self, message: impl Say) -> TextError {
        at_line(self.line, &[phrase!("{0}: {1}", self.id, message).as_str()])
    }
}

/// The names of some blocks, each once, in the order of their first use.
fn names(blocks: &[Block]) -> Vec<&str> {
    let mut names = Vec::new();
    for block in blocks {
        if !names.contains(&&*block.id) {
            names.push(&*block.id);
        }
    }
    names
}

fn filled(words: &Words, fill: impl Fn(&str) -> String) -> Words {
    Words { en: fill(&words.en), zh: fill(&words.zh) }
}

impl Play {
    /// The text of the first setback whose conditions hold at the present step.
    pub fn setback(&self, timeline: &Timeline) -> Option<Words> {
        let (state, mut evaluator) =
            ((timeline.scenario(), timeline.world()), Evaluator::default());
        self.setbacks.iter().find_map(|setback| {
            let found =
                evaluator.solve(state, &setback.conditions, &[Assignment::default()]).ok()?;
            let assignment = found.first()?;
            Some(filled(&setback.title, |text| assignment.fill(text)))
        })
    }

    /// In each language, the longest text of a setback, with its variables unfilled.
    pub fn longest_setback(&self) -> Words {
        let longest = |text: fn(&Words) -> &String| {
            let texts = self.setbacks.iter().map(|setback| text(&setback.title));
            texts.max_by_key(|text| text.len()).cloned().unwrap_or_default()
        };
        Words { en: longest(|words| &words.en), zh: longest(|words| &words.zh) }
    }

    /// Runs the scenario from which solutions begin, and returns its timeline at the last step.
    pub(super) fn started(&self, challenge: &Block) -> Result<Timeline, TextError> {
        let mut timeline =
            Timeline::begin(self.start.clone()).map_err(|why| challenge.error(why))?;
        if !timeline.unfold(SOLUTION_WORK_MAX).map_err(|why| challenge.error(why))? {
            return Err(challenge.error(too_long()));
        }
        timeline.seek(BranchId(0), timeline.own_length());
        Ok(timeline)
    }

    /// The run of a challenge's solution up to its goal. The scenario opens where the solution begins.
    ///
    /// # Errors
    /// A step is impossible, or the goal is not reached.
    pub fn solution(&self, challenge: &Block, stop: Stop<'_>) -> Result<Scenario, TextError> {
        let mut timeline = self.started(challenge)?;
        for (line, step) in &challenge.steps {
            let done = stop().map_or_else(|| self.carry_out(&mut timeline, step), Err);
            done.map_err(|why| at_line(*line, &[why.as_str()]))?;
        }
        let index = challenge
            .tracker(&self.start)?
            .solved_at(&timeline, stop)
            .map_err(|why| challenge.error(why))?;
        let scenario = timeline.export(Moment { branch: BranchId(0), index });
        Ok(Scenario { open_at: timeline.own_length().min(index), ..scenario })
    }

    fn carry_out(&self, timeline: &mut Timeline, line: &str) -> Result<(), Phrase> {
        if let Some(id) = line.strip_prefix("move ") {
            return self.make_move(timeline, id).map(drop);
        }
        for step in text::parse_steps(&self.start, line).map_err(|error| error.message)? {
            let mut rest = Unfolding::of(timeline.world(), &step).map_err(|why| why.said())?;
            while rest.advance(timeline, self.start.pace).map_err(|why| why.said())? {
                let world = timeline.world();
                if world.step() > SOLUTION_ACTIONS_MAX || world.work() > SOLUTION_WORK_MAX {
                    return Err(too_long());
                }
            }
        }
        Ok(())
    }
}

fn too_long() -> Phrase {
    phrase!(
        "a solution with its start has at most {0} actions and {1} units of work",
        SOLUTION_ACTIONS_MAX,
        SOLUTION_WORK_MAX
    )
}
