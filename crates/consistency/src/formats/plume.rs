//! Parses the text format of the Plume checker, which PolySI, AWDIT and IsoVista share: one line
//! `r(KEY,VALUE,SESSION,TRANSACTION)` or `w(…)` per step.
//!
//! Keys start at 0, and transaction -1 stands for all aborted ones. The format has session order but no
//! real time, so transactions get consecutive times in order of first appearance.

use std::collections::BTreeMap;

use super::coverage::Coverage;
use super::error::FileError;
use super::recorded::{Format, Recorded};
use super::subjects::Subject;
use crate::history::{Answer, Command, Object, Record, Step, Text};

/// The value of each key before the first transaction.
pub(super) const INITIAL: &str = "0";
const ABORTED: &str = "-1";

/// True if a text starts with a read or write in Plume's format.
pub(super) fn is_plume(text: &str) -> bool {
    ["r(", "w("].iter().any(|step| text.trim_start().starts_with(step))
}

/// Parses a line into a read or write, its session and its transaction id.
fn step(line: &str) -> Option<(Step, u32, &str)> {
    let (name, parts) = line.strip_suffix(')')?.split_once('(')?;
    let parts: Vec<&str> = parts.split(',').map(str::trim).collect();
    let [key, value, session, transaction] = parts[..] else { return None };
    let (key, value) = (Text::from(key), Some(Text::from(value)));
    let step = match name {
        _ if parts.contains(&"") => return None,
        "r" => Step::Read(key, Some(value)),
        "w" => Step::Write(key, value),
        _ => return None,
    };
    Some((step, session.parse().ok()?, transaction))
}

pub(super) fn read(
    text: &str,
    subject: Option<Subject>,
    coverage: &mut Coverage,
) -> Result<Recorded, FileError> {
    let transactions = *Subject::of_object(Object::Bank);
    let subject = subject.unwrap_or(transactions);
    if subject.object != transactions.object || subject.invariant.is_some() {
        return Err(FileError::instead(1, "rw-register as the model", subject.name));
    }
    coverage.lacks_time = true;
    let mut found = Recorded::new(Format::Log, subject);
    let mut indices = BTreeMap::new();
    for (line, content) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
        let Some((step, client, transaction)) = step(content.trim()) else {
            return Err(FileError::instead(
                line,
                "r(KEY,VALUE,SESSION,TRANSACTION) or w(…)",
                content,
            ));
        };
        let records = &mut found.history.records;
        let index = match transaction {
            ABORTED => records.len(),
            _ => *indices.entry((client, transaction)).or_insert(records.len()),
        };
        if index == records.len() {
            coverage.admit(index, line)?;
            records.push(Record {
                client,
                session: 0,
                key: Text::default(),
                command: Command::Transaction(Vec::new()),
                answer: if transaction == ABORTED { Answer::Aborted } else { Answer::Done },
                call: 2 * index as u64,
                returned: Some(2 * index as u64 + 1),
            });
            found.failed += u32::from(transaction == ABORTED);
            found.lines.push(line);
        }
        if let Command::Transaction(steps) = &mut records[index].command {
            steps.push(step);
        }
    }
    // Some files start with a transaction that only writes the initial values. Drop it, since those are
    // implicit.
    let is_initial =
        |step: &Step| matches!(step, Step::Write(_, Some(value)) if &**value == INITIAL);
    if let Some(Command::Transaction(steps)) = found.history.records.first().map(|one| &one.command)
        && steps.iter().all(is_initial)
    {
        found.history.records.remove(0);
        found.lines.remove(0);
    }
    Ok(found)
}
