//! Tracks the information that a file lacks and the input that was ignored, so that a verdict can
//! mention both.

use stdx::{Phrase, Say, phrase, worded};

use super::error::FileError;
use super::recorded::Recorded;
use crate::history::{Answer, Command, Object, Record, Step};
use crate::invariants::Invariant;

/// The maximum number of ignored fields that a remark names.
const FIELDS_MAX: usize = 8;
/// The maximum number of skipped lines that a remark lists.
const LINES_MAX: usize = 8;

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
    /// The names of the fields that the parser ignored.
    fields: Vec<String>,
}

impl Coverage {
    pub fn new(operations_max: usize) -> Self {
        Coverage { operations_max, ..Coverage::default() }
    }

    /// Fails if the `count` operations read so far leave no room for another under the limit.
    pub fn admit(&self, count: usize, line: u32) -> Result<(), FileError> {
        if count < self.operations_max {
            return Ok(());
        }
        Err(FileError {
            line,
            message: worded!("a history has at most {0} operations", self.operations_max),
        })
    }

    pub fn ignore_field(&mut self, name: &str) {
        if self.fields.len() <= FIELDS_MAX && !self.fields.iter().any(|known| known == name) {
            self.fields.push(if self.fields.len() < FIELDS_MAX { name } else { "…" }.to_owned());
        }
    }

    fn skipped_lines(&self) -> Option<Phrase> {
        let mut numbers: Vec<String> =
            self.lines.iter().take(LINES_MAX).map(u32::to_string).collect();
        numbers.extend((self.lines.len() > LINES_MAX).then(|| "…".to_owned()));
        (!numbers.is_empty())
            .then(|| phrase!("other lines ({0}: line {1})", self.lines.len(), numbers.join(" ")))
    }

    /// Sentences that tell the user which input was not checked, and which information the file lacks.
    pub fn remarks(&self, recorded: &Recorded) -> Vec<String> {
        let lacks_result =
            |step: &Step| matches!(step, Step::Read(_, None) | Step::ReadList(_, None));
        let returned = recorded.history.records.iter().filter(|record| record.returned.is_some());
        let unknown = returned.filter(|record| match (&record.command, &record.answer) {
            (Command::Transaction(steps), Answer::Done) => steps.iter().any(lacks_result),
            (_, answer) => *answer == Answer::Unknown,
        });
        let count = |what: &str, count: u32| (count > 0).then(|| phrase!("{0} ({1})", what, count));
        let fields = Some(self.fields.join(" ")).filter(|names| !names.is_empty());
        let parts = [
            count("operations with an unknown result", unknown.count() as u32),
            count("events of no client", self.events),
            count("writes after the last read", unread_writes(recorded)),
            count("other requests", self.requests),
            self.skipped_lines(),
            fields.map(|names| phrase!("{0} ({1})", "other fields", names.said())),
        ];
        let parts: Vec<Phrase> = parts.into_iter().flatten().collect();
        let remarks = [
            (!parts.is_empty()).then(|| phrase!("Not checked: {0}.", Phrase::list(&parts))),
            (self.inversions > 0).then(|| {
                phrase!(
                    "Both the order of the file and its times count; events out of time order: {0}.",
                    self.inversions
                )
            }),
            self.lacks_time.then(|| phrase!("The file does not tell the real-time order.")),
            self.lacks_sessions.then(|| phrase!("Each transaction counts as a client of its own.")),
        ];
        remarks.iter().flatten().map(Phrase::english).collect()
    }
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
