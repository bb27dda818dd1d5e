//! What a file does not tell, and what of it no checker looks at. Readers note it here, so that a verdict can
//! say so.

use stdx::{Phrase, Say, phrase, worded};

use super::error::FileError;
use super::recorded::Recorded;
use crate::history::{Answer, Command, Object, Record, Step};
use crate::invariants::Invariant;

/// The most names of ignored fields that are told.
const FIELDS_MAX: usize = 8;
/// The most numbers of skipped lines that are told.
const LINES_MAX: usize = 8;

/// The state of reading one file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coverage {
    /// The most operations that the file may have.
    pub operations_max: usize,
    /// True if it has no calls and no times, so that real time is not known.
    pub lacks_time: bool,
    /// True if it names no process, so that sessions are not known.
    pub lacks_sessions: bool,
    /// The events of the nemesis, and others that belong to no operation.
    pub events: u32,
    /// The requests of which no model speaks.
    pub requests: u32,
    /// The numbers of the lines that are no events.
    pub lines: Vec<u32>,
    /// The events that stand behind one with a later time.
    pub inversions: u32,
    /// The names of fields that mean nothing here.
    fields: Vec<String>,
}

impl Coverage {
    pub fn new(operations_max: usize) -> Self {
        Coverage { operations_max, ..Coverage::default() }
    }

    /// Refuses one more operation behind so many, where that is too many.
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

    /// All of it in sentences.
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

/// The number of additions to a test's set or counter that no read can have seen.
fn unread_writes(Recorded { history, object, subject, .. }: &Recorded) -> u32 {
    if *object != Object::Set || matches!(subject.invariant, None | Some(Invariant::Unique)) {
        return 0;
    }
    let is_write = |record: &&Record| matches!(record.command, Command::Add(_));
    let reads = history.records.iter().filter(|record| !is_write(record));
    let last = reads.filter_map(|record| record.returned).max();
    history.records.iter().filter(is_write).filter(|record| Some(record.call) > last).count() as u32
}
