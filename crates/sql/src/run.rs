//! A run of a script, step by step, and the set of runs that a server's choices allow.

mod settling;

use std::collections::BTreeSet;
use std::sync::Arc;

use stdx::stable_hash::hash_of;
use stdx::{Phrase, phrase};

use self::settling::{Branch, Settling};
use crate::choice::{Choice, Latitude};
use crate::level::Isolation;
use crate::limits::OUTCOMES_MAX;
use crate::refusal::Refusal;
use crate::script::Script;
use crate::server::{Move, Server};

/// The steps so far, and the server after them.
#[derive(Clone, Debug)]
pub struct Run {
    pub(crate) start: Arc<Server>,
    pub(crate) server: Server,
    pub(crate) steps: Vec<Arc<Step>>,
}

/// One statement of a connection, with all that the server does until it waits for the user again.
#[derive(Debug)]
#[non_exhaustive]
pub struct Step {
    /// The position in [`Script::statements`].
    pub statement: usize,
    /// The position in [`Script::connections`].
    pub connection: usize,
    /// The index of the chosen outcome among the results of [`Run::step`].
    pub choice: usize,
    pub(crate) moves: Vec<Move>,
}

impl Run {
    /// The run after the setup, with `isolation` as the default of each connection.
    pub fn new(script: Arc<Script>, isolation: Isolation) -> Result<Run, Refusal> {
        let server = Server::new(script, isolation)?;
        Ok(Run { start: Arc::new(server.clone()), server, steps: Vec::new() })
    }

    /// The script that runs.
    pub fn script(&self) -> &Script {
        self.server.script()
    }

    /// The server after the last step.
    pub fn server(&self) -> &Server {
        &self.server
    }

    /// The steps so far.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = &Step> + ExactSizeIterator {
        self.steps.iter().map(|step| &**step)
    }

    /// The statement of a connection's next step.
    pub fn next_statement(&self, connection: usize) -> Option<usize> {
        let taken = self.steps().filter(|step| step.connection == connection).count();
        self.script().steps().filter(|&(_, own)| own == connection).nth(taken).map(|step| step.0)
    }

    /// The possible runs after a connection's next step, likeliest first; none if it has no step left. If
    /// there are more than [`crate::limits::STEP_OUTCOMES_MAX`], the list is cut off at one more than that.
    ///
    /// Shared links store an index into this list, so a wider latitude only appends to it.
    pub fn step(&self, connection: usize, latitude: Latitude) -> Result<Vec<Run>, Refusal> {
        let Some(statement) = self.next_statement(connection) else { return Ok(Vec::new()) };
        let has_step = |&other: &usize| {
            let next = self.next_statement(other);
            let is_later = |(number, own): (usize, usize)| own == other && number > statement;
            if other == connection { self.script().steps().any(is_later) } else { next.is_some() }
        };
        let senders = Vec::from_iter((0..self.script().connections.len()).filter(has_step));
        let ends = Settling { statement, connection, latitude, senders }.ends(&self.server)?;
        let run = |(choice, Branch { server, moves })| {
            let step = Arc::new(Step { statement, connection, choice, moves });
            let steps = self.steps.iter().cloned().chain([step]).collect();
            Run { start: Arc::clone(&self.start), server, steps }
        };
        Ok(ends.into_iter().enumerate().map(run).collect())
    }

    fn choices(&self) -> impl Iterator<Item = (usize, Choice)> {
        self.steps().flat_map(|step| &step.moves).filter_map(|made| match *made {
            Move::Choose(statement, choice) => Some((statement, choice)),
            _ => None,
        })
    }

    /// The unusual choices of the server in this run, as a clause that can follow "if".
    pub fn conditions(&self) -> Option<Phrase> {
        let mut clauses = Vec::new();
        for clause in self.choices().map(|(it, choice)| choice.clause(self.script(), it)) {
            if !clauses.contains(&clause) {
                clauses.push(clause);
            }
        }
        clauses.into_iter().reduce(|first, next| phrase!("{0}, and {1}", first, next))
    }

    /// A measure of complexity, for choosing among runs with the same result. The lower is the clearer
    /// example: it needs fewer server choices, and sends fewer statements to a connection that is still
    /// waiting.
    pub(crate) fn intricacy(&self) -> (usize, usize) {
        (self.choices().count(), self.queued_steps())
    }

    /// The number of steps up to the first deadlock.
    pub fn first_deadlock(&self) -> Option<usize> {
        let has_victim = |step: &Step| step.moves.iter().any(|it| matches!(it, Move::Abort(_)));
        self.steps().position(has_victim).map(|index| index + 1)
    }

    /// The number of steps whose connection was still waiting, so that the statement had to queue.
    pub(crate) fn queued_steps(&self) -> usize {
        self.steps().filter(|step| !step.moves.contains(&Move::Start(step.statement))).count()
    }

    /// The server after each step.
    pub fn servers(&self) -> impl Iterator<Item = Server> {
        self.steps().scan(Server::clone(&self.start), |server, step| {
            step.moves.iter().for_each(|&made| server.repeat(made));
            Some(server.clone())
        })
    }
}

/// All runs that one order of the steps can produce. They differ in the server's choices.
#[derive(Clone, Debug)]
pub struct Outcomes {
    runs: Vec<Run>,
    is_complete: bool,
    latitude: Latitude,
}

impl Outcomes {
    /// The outcomes of continuing a run with further steps, each given by its connection.
    pub fn of(
        run: Run,
        order: impl IntoIterator<Item = usize>,
        latitude: Latitude,
    ) -> Result<Outcomes, Refusal> {
        let first = Outcomes { runs: vec![run], is_complete: true, latitude };
        order.into_iter().try_fold(first, |outcomes, connection| outcomes.step(connection))
    }

    /// The outcomes after a connection's next step. Without such a step, they stay as they are.
    pub fn step(&self, connection: usize) -> Result<Outcomes, Refusal> {
        if self.likeliest().next_statement(connection).is_none() {
            return Ok(self.clone());
        }
        let (mut runs, mut is_complete) = (Vec::new(), self.is_complete);
        for run in &self.runs {
            runs.extend(run.step(connection, self.latitude)?);
        }
        runs.sort_by_cached_key(|run| run.choices().count());
        let mut known = BTreeSet::new();
        runs.retain(|run| known.insert(hash_of(&run.server)));
        is_complete &= runs.len() <= OUTCOMES_MAX;
        runs.truncate(OUTCOMES_MAX);
        Ok(Outcomes { runs, is_complete, latitude: self.latitude })
    }

    /// The run in which the server makes its likeliest choices.
    pub fn likeliest(&self) -> &Run {
        &self.runs[0]
    }

    /// All runs, from the likeliest. Some may differ only in their locks.
    pub fn runs(&self) -> &[Run] {
        &self.runs
    }

    /// The runs that differ in a reply, a wait or a table, from the likeliest.
    pub fn distinct(&self) -> Vec<&Run> {
        let mut distinct = Vec::<&Run>::new();
        for run in &self.runs {
            if !distinct.iter().any(|known| known.server.looks_like(&run.server)) {
                distinct.push(run);
            }
        }
        distinct
    }

    /// False if the choices led to more than [`OUTCOMES_MAX`] states, and some were dropped.
    pub fn is_complete(&self) -> bool {
        self.is_complete
    }
}
