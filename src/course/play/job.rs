//! A scenario's `job` blocks. Each says what the system is for, how to test that, and which text to show on
//! success or failure.

use super::{Assignment, Evaluator, Play, Words, filled, names};
use crate::model::action::ActionKind;
use crate::world::World;

/// One try of a job.
pub struct Attempt {
    /// The steps of the block, which have not been applied yet.
    pub actions: Vec<ActionKind>,
    conditions: Vec<String>,
    goal: Vec<String>,
    /// The variables of the `if` lines and steps; once the goal is met, its own too.
    assignment: Assignment,
    works: Words,
    fails: Words,
    evaluator: Evaluator,
}

/// The `if` lines of a job block without a goal, with their variables filled in. They express as conditions
/// what the block's text claims.
#[derive(Clone, Debug, PartialEq)]
pub struct Statement(Vec<String>);

impl Statement {
    /// `None` if the conditions cannot be evaluated.
    pub fn holds(&self, play: &Play, world: &World) -> Option<bool> {
        let found =
            Evaluator::default().solve((&play.scenario, world), &self.0, &[Assignment::default()]);
        Some(!found.ok()?.is_empty())
    }
}

impl Attempt {
    pub fn statement(&self) -> Option<Statement> {
        let filled = self.conditions.iter().map(|condition| self.assignment.fill(condition));
        (!self.has_goal()).then(|| Statement(filled.collect()))
    }

    pub fn has_goal(&self) -> bool {
        !self.goal.is_empty()
    }

    /// Whether the job's goal holds in `world`; `None` if the goal cannot be evaluated. A block without a
    /// goal counts as failed if it has a failure text, and as met otherwise.
    pub fn is_met(&mut self, play: &Play, world: &World) -> Option<bool> {
        if !self.has_goal() {
            return Some(self.fails.en.is_empty());
        }
        let given = std::slice::from_ref(&self.assignment);
        let found = self.evaluator.solve((&play.scenario, world), &self.goal, given);
        let first = found.ok()?.into_iter().next();
        Some(first.map(|assignment| self.assignment = assignment).is_some())
    }

    pub fn words(&self, works: bool) -> Words {
        filled(if works { &self.works } else { &self.fails }, |text| self.assignment.fill(text))
    }
}

impl Play {
    pub fn job_ids(&self) -> Vec<&str> {
        names(&self.jobs)
    }

    pub fn job_has_block_without_steps(&self, id: &str) -> bool {
        self.jobs.iter().any(|block| block.id == id && block.steps.is_empty())
    }

    /// The first block of this name whose conditions hold and whose steps are possible.
    pub fn attempt(&self, world: &World, id: &str) -> Option<Attempt> {
        let turn = world.history().records().len();
        self.jobs.iter().filter(|block| block.id == id).find_map(|block| {
            let (assignment, actions) = block.first_possible(&self.scenario, world, turn)?;
            Some(Attempt {
                actions,
                conditions: block.conditions.clone(),
                goal: block.goal.clone(),
                assignment,
                works: block.title.clone(),
                fails: block.note.clone(),
                evaluator: Evaluator::default(),
            })
        })
    }
}
