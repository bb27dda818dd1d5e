//! The result of a whole run.

use stdx::{Phrase, phrase};

use crate::anomaly::Anomaly;
use crate::reply::{Failure, Reply};
use crate::run::Run;
use crate::serial::Serial;
use crate::statement::{Command, Control};
use crate::wording::names;

/// The severity with which a result is presented.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mood {
    /// Nothing notable.
    Neutral,
    /// The transactions have ended with a result that a serial order gives.
    Good,
    /// A wait, or an error that protects the data.
    Warning,
    /// A deadlock, an error, or a result that no serial order gives.
    Bad,
}

/// The deadlocks, errors and serializability of a run so far.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Facts {
    /// True if a transaction was the victim of a deadlock.
    pub has_deadlock: bool,
    /// True if a statement has failed for another reason.
    pub has_error: bool,
    /// True if a transaction is still open.
    pub is_unfinished: bool,
    /// True if a committed statement has changed or locked a row.
    pub has_work: bool,
    /// The check of the committed transactions.
    pub serial: Serial,
}

/// The [`Facts`] of a run, with a label and a description.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Verdict {
    /// The findings that the label and the sentence describe.
    pub facts: Facts,
    /// Present if no serial order gives the result, and the reason has a name.
    pub anomaly: Option<Anomaly>,
    /// The most notable fact, in a few words.
    pub label: Phrase,
    /// The severity with which the label is presented.
    pub mood: Mood,
    /// The anomaly, the comparison with the serial orders, and the server's choices, in whole sentences.
    pub sentence: Phrase,
}

impl Run {
    /// Checks the run so far.
    pub fn facts(&self) -> Facts {
        let is_error = |failure| !matches!(failure, Failure::Deadlock | Failure::Aborted);
        let mut connections = 0..self.script().connections.len();
        Facts {
            has_deadlock: self.failures().any(|it| it.1 == Failure::Deadlock),
            has_error: self.failures().any(|it| is_error(it.1)),
            is_unfinished: connections.any(|it| self.server.is_in_transaction(it)),
            has_work: self.server.has_committed_work(),
            serial: self.serial(),
        }
    }

    /// Each statement that has failed, with its error.
    fn failures(&self) -> impl Iterator<Item = (usize, Failure)> {
        self.steps().filter_map(|step| match self.server.reply(step.statement) {
            Some(Reply::Failed(failure)) => Some((step.statement, failure)),
            _ => None,
        })
    }

    /// Checks and describes the run so far. Naming an anomaly replays the run, so a search asks only for
    /// [`Run::facts`].
    pub fn verdict(&self) -> Verdict {
        let (script, server, facts) = (self.script(), &self.server, self.facts());
        let (anomaly, cause) =
            (facts.serial == Serial::Impossible).then(|| self.anomaly()).flatten().unzip();
        let (label, mood) = match &facts.serial {
            _ if facts.has_deadlock => (phrase!("deadlock"), Mood::Bad),
            Serial::Impossible => {
                (anomaly.map_or(phrase!("not serializable"), Anomaly::name), Mood::Bad)
            }
            Serial::Undecided => (phrase!("undecided"), Mood::Neutral),
            Serial::Order(order) => self.ending(order),
        };
        // A run that changed or locked no row passes trivially, so it is shown as neutral rather than good.
        let mood = if mood == Mood::Good && !facts.has_work { Mood::Neutral } else { mood };
        let sentence = match &facts.serial {
            Serial::Order(order) if order.is_empty() => phrase!("No transaction has committed."),
            Serial::Order(order) => {
                let order =
                    Vec::from_iter(order.chunk_by(usize::eq).map(|it| names(script, &it[..1])));
                phrase!(
                    "The serial order {0} gives the same committed result.",
                    Phrase::list(&order)
                )
            }
            Serial::Impossible if server.has_carried_value() => phrase!(
                "No serial order gives this result, if a read and the use of its value count as one \
                 transaction."
            ),
            Serial::Impossible if cause.is_some() => phrase!("No serial order gives this result."),
            Serial::Impossible => {
                phrase!("No serial order of the committed transactions gives this result.")
            }
            Serial::Undecided => phrase!("There are too many serial orders to compare."),
        };
        let sentence = cause.map_or(sentence.clone(), |cause| phrase!("{0} {1}", cause, sentence));
        let sentence = match self.conditions() {
            Some(conditions) => phrase!("{0} This happens if {1}.", sentence, conditions),
            None => sentence,
        };
        Verdict { facts, anomaly, label, mood, sentence }
    }

    /// The label of a run whose committed transactions have a serial `order`.
    fn ending(&self, order: &[usize]) -> (Phrase, Mood) {
        let (script, server) = (self.script(), &self.server);
        let name = |connection| names(script, &[connection]);
        let first =
            |test: &dyn Fn(usize) -> bool| (0..script.connections.len()).find(|&it| test(it));
        let is_control = |statement: usize, wanted| {
            let command = &script.statements[statement].command;
            matches!(command, Command::Control(it) if *it == wanted)
        };
        let rollback = self.steps().find(|step| {
            is_control(step.statement, Control::Rollback)
                && server.reply(step.statement) == Some(Reply::Done)
                && server.owner(step.statement).is_some()
                && !order.contains(&step.connection)
        });
        if let Some((statement, failure)) = self.failures().next() {
            let name = name(server.connection_of(statement));
            let label = match failure {
                _ if is_control(statement, Control::Commit) => phrase!("{0}’s commit fails", name),
                Failure::ConcurrentUpdate | Failure::Dependencies => {
                    phrase!("{0} must retry", name)
                }
                Failure::Duplicate => phrase!("{0}: duplicate key", name),
                _ => phrase!("{0} gets an error", name),
            };
            return (label, Mood::Warning);
        }
        if let Some(waiter) = first(&|it| server.waiting(it).is_some()) {
            return (phrase!("{0} still waits", name(waiter)), Mood::Warning);
        }
        if let Some(open) = first(&|it| server.is_in_transaction(it)) {
            return (phrase!("{0} stays open", name(open)), Mood::Neutral);
        }
        let waiter = self.steps().find(|step| server.has_waited(step.statement));
        match (rollback, order, waiter) {
            (Some(step), ..) => (phrase!("{0} rolls back", name(step.connection)), Mood::Neutral),
            (_, [], _) => (phrase!("no transaction"), Mood::Neutral),
            (.., Some(step)) => (phrase!("{0} waits", name(step.connection)), Mood::Good),
            (_, [only, rest @ ..], _) if rest.iter().all(|it| it == only) => {
                (phrase!("{0} commits", name(*only)), Mood::Good)
            }
            (_, [_, _], _) => (phrase!("both commit"), Mood::Good),
            _ => (phrase!("all commit"), Mood::Good),
        }
    }
}
