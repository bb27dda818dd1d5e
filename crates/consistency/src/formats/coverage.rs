//! Tracks the information that a file lacks and the input that was ignored, so that a verdict can
//! mention both.

use stdx::{Phrase, phrase};
use tables::{LISTED_MAX, listed};

use super::error::FileError;
use super::recorded::Recorded;
use crate::history::{Answer, Command, Object, Record, Step, short};
use crate::invariants::Invariant;

/// The input that a parser ignored, and the information that the file turned out to lack.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coverage {
    /// The maximum number of operations that the file may have.
    pub operations_max: usize,
    /// True if the file has no call events, so that the real-time order is unknown.
    pub lacks_time: bool,
    /// True if the file names no processes, so that the sessions are unknown.
    pub lacks_sessions: bool,
    /// The number of skipped events that belong to no client operation, such as fault injections.
    pub events: u32,
    /// The number of skipped requests that no model covers, such as etcd's compactions.
    pub requests: u32,
    /// The line numbers of log lines that were skipped because they are not events.
    pub lines: Vec<u32>,
    /// The number of events that appear in the file after an event with a later timestamp.
    pub inversions: u32,
    /// True if Jepsen's `:index` vouches for the order of the file.
    pub is_numbered: bool,
    /// The names of the fields that the user ignores.
    pub unwanted: Vec<String>,
    /// The names of the fields that the parser ignored.
    fields: Vec<String>,
}

impl Coverage {
    pub fn new(operations_max: usize) -> Self {
        Coverage { operations_max, ..Coverage::default() }
    }

    /// Fails if the `count` operations read so far leave no room for another under the limit.
    pub(crate) fn admit(&self, count: usize, line: u32) -> Result<(), FileError> {
        if count < self.operations_max {
            return Ok(());
        }
        Err(FileError {
            line,
            message: phrase!("a history has at most {0} operations", self.operations_max),
        })
    }

    pub(crate) fn ignore_field(&mut self, name: &str) {
        if self.fields.len() <= LISTED_MAX && !self.fields.iter().any(|known| known == name) {
            self.fields.push(name.to_owned());
        }
    }

    /// A sentence for each kind of input that was not checked, with the reason.
    pub fn omissions(&self, recorded: &Recorded) -> Vec<Phrase> {
        let lacks_result =
            |step: &Step| matches!(step, Step::Read(_, None) | Step::ReadList(_, None));
        let returned = recorded.history.records.iter().filter(|record| record.returned.is_some());
        let unknown = returned.filter(|record| match (&record.command, &record.answer) {
            (Command::Transaction(steps), Answer::Done) => steps.iter().any(lacks_result),
            (_, answer) => *answer == Answer::Unknown,
        });
        let (unknown, unread, lines) = (unknown.count(), unread_writes(recorded), self.lines.len());
        let numbers = || listed(self.lines.iter().map(u32::to_string));
        let (fields, unwanted) = (&self.fields, &self.unwanted);
        let sentences = [
            (unknown > 0)
                .then(|| phrase!("The result of {0|operation|operations} is unknown.", unknown)),
            (unread > 0).then(|| phrase!("Ignored {0|write|writes} after the last read.", unread)),
            (lines > 0).then(|| {
                phrase!("Ignored {0|line|lines} without an operation: {1}.", lines, numbers())
            }),
            (!fields.is_empty())
                .then(|| phrase!("Ignored fields that no check uses: {0}.", names(fields))),
            (!unwanted.is_empty())
                .then(|| phrase!("Ignored fields on request: {0}.", names(unwanted))),
            (self.requests > 0).then(|| {
                phrase!("Ignored {0|request|requests} that no model covers.", self.requests)
            }),
            (self.events > 0)
                .then(|| phrase!("Ignored {0|event|events} of no client.", self.events)),
        ];
        sentences.into_iter().flatten().collect()
    }

    /// Sentences on the order that the file tells, or does not tell.
    pub fn notes(&self) -> Vec<Phrase> {
        let notes = [
            (self.inversions > 0).then(|| match self.is_numbered {
                true => phrase!(
                    "Both the order of the file and its times count; events out of time order: {0}.",
                    self.inversions
                ),
                false => phrase!(
                    "The times count, not the order of the file; events out of time order: {0}.",
                    self.inversions
                ),
            }),
            self.lacks_time.then(|| phrase!("The file does not tell the real-time order.")),
            self.lacks_sessions.then(|| phrase!("Each transaction counts as a client of its own.")),
        ];
        notes.into_iter().flatten().collect()
    }
}

/// Lists the first names. Their quotes keep the page from translating them.
pub(super) fn names(names: &[impl AsRef<str>]) -> String {
    const NAME_MAX: usize = 60;
    listed(names.iter().map(|name| format!("`{}`", short(name.as_ref(), NAME_MAX))))
}

/// The number of additions to a set or counter that began after the last read had returned.
fn unread_writes(Recorded { history, object, subject, .. }: &Recorded) -> u32 {
    if *object != Object::Set || matches!(subject.invariant, None | Some(Invariant::Unique)) {
        return 0;
    }
    let is_write = |record: &&Record| matches!(record.command, Command::Add(_));
    let reads = history.records.iter().filter(|record| !is_write(record));
    let last = reads.filter_map(|record| record.returned).max();
    history.records.iter().filter(is_write).filter(|record| Some(record.call) > last).count() as u32
}
