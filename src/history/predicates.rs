//! Turns a schedule with predicates into one of plain reads and writes, which the checkers understand.
//!
//! A query depends on a row that it did not return only through the writes that change whether the row
//! matches (Adya 1999, predicate dependencies). So each pair of a row and a predicate becomes a *derived
//! row*, such as `x ∈ {30, 42}`. Those writes also write the derived row, and a miss reads it.

use crate::model::schedule::{ScheduleStep, StepKind};

/// Separates a row from the matching values in the key of a derived row.
const MEMBER_OF: &str = " ∈ ";
const DELETED: &str = "∅";

/// The row from which a key is derived, if it is a derived one.
pub fn source_row(key: &str) -> Option<&str> {
    Some(key.split_once(MEMBER_OF)?.0)
}

/// The schedule without misses, in which the value of each read identifies a write.
///
/// A schedule whose reads do not name their writers stays as it is.
pub fn as_items(steps: &[ScheduleStep]) -> Vec<ScheduleStep> {
    if steps.iter().all(|step| step.writer.is_none()) {
        return steps.to_vec();
    }
    let mut derived: Vec<DerivedRow<'_>> = Vec::new();
    for step in steps {
        if let Some(matching @ [_, ..]) = step.matching.as_deref()
            && !derived.iter().any(|row| row.is_read_by(step))
        {
            derived.push(DerivedRow::of(steps, step.key.as_str(), matching));
        }
    }
    let mut items = Vec::new();
    for (at, step) in steps.iter().enumerate() {
        let with_value = |value| ScheduleStep { value, ..step.clone() };
        match (step.kind, source(steps, at)) {
            (StepKind::Write, _) => {
                items.push(with_value(unique_value(steps, at)));
                let changed = derived.iter().filter(|row| row.changes.contains(&at));
                items.extend(changed.map(|row| row.access(steps, step, at)));
            }
            (StepKind::Read, Some(write)) if step.matching.is_some() => {
                let row = derived.iter().find(|row| row.is_read_by(step));
                let is_own = steps[write].transaction == step.transaction;
                items.extend(row.filter(|_| !is_own).map(|row| row.access(steps, step, write)));
            }
            (StepKind::Read, Some(write)) => items.push(with_value(unique_value(steps, write))),
            _ => items.push(step.clone()),
        }
    }
    items
}

fn writes(step: &ScheduleStep, key: &str) -> bool {
    step.kind == StepKind::Write && step.key == key
}

/// The index of the write that a read saw.
fn source(steps: &[ScheduleStep], at: usize) -> Option<usize> {
    let ScheduleStep { key, value, writer, .. } = &steps[at];
    let writer = (*writer)?;
    steps[..at]
        .iter()
        .rposition(|it| writes(it, key.as_str()) && it.transaction == writer && it.value == *value)
}

/// The value of a write, with a prime for each earlier write of the same value to its row.
fn unique_value(steps: &[ScheduleStep], at: usize) -> String {
    let ScheduleStep { transaction, key, value, .. } = &steps[at];
    let earlier =
        steps[..at].iter().filter(|it| writes(it, key.as_str()) && it.value == *value).count();
    let value = if value.is_empty() && *transaction > 0 { DELETED } else { value.as_str() };
    value.to_owned() + &"′".repeat(earlier)
}

/// True if a write was rolled back before the step `at`.
fn is_undone(steps: &[ScheduleStep], write: usize, at: usize) -> bool {
    let mut own = steps[write..at].iter().filter(|it| it.transaction == steps[write].transaction);
    own.find(|it| matches!(it.kind, StepKind::Commit | StepKind::Abort))
        .is_some_and(|end| end.kind == StepKind::Abort)
}

struct DerivedRow<'a> {
    key: &'a str,
    matching: &'a [String],
    /// The indices of the row's first write, and of each write that changes whether the row matches.
    changes: Vec<usize>,
}

impl<'a> DerivedRow<'a> {
    fn of(steps: &[ScheduleStep], key: &'a str, matching: &'a [String]) -> Self {
        let mut row = DerivedRow { key, matching, changes: Vec::new() };
        for (at, step) in steps.iter().enumerate().filter(|(_, it)| writes(it, key)) {
            let matches = row.matches(step);
            match row.last_change(steps, at).map(|place| (place, &steps[row.changes[place]])) {
                Some((_, last)) if row.matches(last) == matches => {}
                // If a row matches only temporarily within one transaction, no other transaction's query is
                // affected.
                Some((place, last)) if !matches && last.transaction == step.transaction => {
                    row.changes.remove(place);
                }
                _ => row.changes.push(at),
            }
        }
        row
    }

    fn matches(&self, write: &ScheduleStep) -> bool {
        self.matching.contains(&write.value)
    }

    fn is_read_by(&self, step: &ScheduleStep) -> bool {
        step.key == self.key && step.matching.as_deref() == Some(self.matching)
    }

    /// The index in `changes` of the change that is in force at a step.
    fn last_change(&self, steps: &[ScheduleStep], at: usize) -> Option<usize> {
        self.changes.iter().rposition(|change| *change <= at && !is_undone(steps, *change, at))
    }

    /// A step's read or write of the derived row, for the version that the step `write` has made.
    fn access(&self, steps: &[ScheduleStep], step: &ScheduleStep, write: usize) -> ScheduleStep {
        let value = self.last_change(steps, write).map(|place| {
            let matches = |change: &usize| self.matches(&steps[*change]);
            let own = matches(&self.changes[place]);
            let earlier = self.changes[..place].iter().filter(|it| matches(it) == own).count();
            String::from(if own { "✓" } else { "✗" }) + &"′".repeat(earlier)
        });
        ScheduleStep {
            key: format!("{}{MEMBER_OF}{{{}}}", self.key, self.matching.join(", ")),
            value: value.unwrap_or_default(),
            matching: Some(self.matching.to_vec()),
            ..step.clone()
        }
    }
}
