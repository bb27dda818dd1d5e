//! Shows the history checker the order of versions of a schedule.
//!
//! Reads do not reveal where a blind write belongs, so the checker may choose an order that hides a cycle.
//! Such a row becomes a list, as in Elle's list-append workload: a write appends a version, a read returns
//! the versions up to its own, and a final read returns them all.

use consistency::{Answer, Command, History, Record, Step, Text};

use super::dependencies::{Dependencies, owner};
use super::from_schedule;
use crate::model::schedule::{ScheduleStep, StepKind};

/// The client of the final read. T0 only writes the initial values, so it has no other record.
const OBSERVER: u32 = 0;

/// The history of a schedule. Rows stay registers unless the schedule has a cycle that they could hide.
pub(super) fn history_of(steps: &[ScheduleStep]) -> History {
    let mut history = from_schedule(steps);
    if Dependencies::of(&history, steps).serial_order().is_some() {
        return history;
    }
    let mut final_reads = Vec::new();
    for (at, step) in steps.iter().enumerate() {
        if steps[..at].iter().any(|earlier| earlier.key == step.key) {
            continue;
        }
        let row = Row::of(&history, steps, step.key.as_str());
        if row.has_hidden_order(&history) {
            row.turn_into_list(&mut history);
            let committed = row.versions.iter().filter(|it| it.is_committed);
            let values = committed.map(|it| it.value.clone()).collect();
            final_reads.push(Step::ReadList(row.key, Some(values)));
        }
    }
    if !final_reads.is_empty() {
        let call = 2 * steps.len() as u64;
        history.names.push((OBSERVER, "T∞".into()));
        history.records.push(Record {
            client: OBSERVER,
            session: 0,
            key: Text::default(),
            command: Command::Transaction(final_reads),
            answer: Answer::Done,
            call,
            returned: Some(call + 1),
        });
    }
    history
}

struct Version {
    /// The index of the writer's record.
    writer: usize,
    is_committed: bool,
    value: Text,
}

struct Row {
    key: Text,
    initial: Option<Text>,
    /// The row's versions in the order in which they were written, without the initial value.
    versions: Vec<Version>,
}

impl Row {
    fn of(history: &History, steps: &[ScheduleStep], key: &str) -> Self {
        let writes = (0..steps.len())
            .filter(|at| steps[*at].kind == StepKind::Write && steps[*at].key == key);
        let versions = writes.filter_map(|at| {
            let writer = owner(history, steps, at)?;
            let is_committed = history.records[writer].answer == Answer::Done;
            Some(Version { writer, is_committed, value: Text::from(&*steps[at].value) })
        });
        let initial = history.initial.iter().rfind(|it| &*it.0 == key).map(|it| it.1.clone());
        Row { key: key.into(), initial, versions: versions.collect() }
    }

    /// True if several transactions have committed a write, not all after a read, and the values identify
    /// the versions.
    fn has_hidden_order(&self, history: &History) -> bool {
        let committed = || self.versions.iter().filter(|it| it.is_committed);
        let is_blind = |version: &Version| {
            let Command::Transaction(steps) = &history.records[version.writer].command else {
                return false;
            };
            matches!(steps.iter().find(|step| self.is_accessed_by(step)), Some(Step::Write(..)))
        };
        let is_unique = |Version { value, .. }: &Version| {
            **value != *self.initial.as_deref().unwrap_or_default()
                && self.versions.iter().filter(|it| it.value == *value).count() == 1
        };
        committed().any(|one| is_blind(one) && committed().any(|other| other.writer != one.writer))
            && self.versions.iter().all(is_unique)
    }

    fn is_accessed_by(&self, step: &Step) -> bool {
        matches!(step, Step::Read(key, _) | Step::Write(key, _) if *key == self.key)
    }

    fn turn_into_list(&self, history: &mut History) {
        history.initial.retain(|(key, _)| *key != self.key);
        for record in &mut history.records {
            let Command::Transaction(steps) = &mut record.command else { continue };
            for step in steps.iter_mut().filter(|step| self.is_accessed_by(step)) {
                *step = match step.clone() {
                    Step::Write(key, value) => Step::Append(key, value.unwrap_or_default()),
                    Step::Read(key, found) => Step::ReadList(key, found.map(|it| self.up_to(it))),
                    other => other,
                };
            }
        }
    }

    /// The list that a read of this value stands for.
    fn up_to(&self, value: Option<Text>) -> Vec<Text> {
        if value == self.initial {
            return Vec::new();
        }
        let value = value.unwrap_or_default();
        let Some(last) = self.versions.iter().position(|it| it.value == value) else {
            return vec![value];
        };
        let is_seen = |it: &&Version| it.is_committed || it.writer == self.versions[last].writer;
        self.versions[..=last].iter().filter(is_seen).map(|it| it.value.clone()).collect()
    }
}
