//! The staleness of the values that clients read, judged from the history alone.

use crate::model::history::OperationRecord;
use crate::model::operation::{Operation, Outcome};
use stdx::sorted_map::{SortedMap, SortedSet};

/// The staleness of a history's reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Staleness {
    /// Reads that were answered and can be judged.
    pub reads: u32,
    /// The number of reads that missed a write which had been acknowledged before the read was called.
    pub stale: u32,
    /// The largest number of writes that a single read missed.
    pub behind_most: u32,
}

/// A write that took effect as far as its client knows, or that may have.
struct Write<'a> {
    value: &'a str,
    call_step: u64,
    return_step: Option<u64>,
}

/// Measures the staleness of the reads among `records`. Only keys that are used with `get` and `put` alone
/// are considered: for those, each value is written once, so a read's result identifies the write that it
/// saw.
pub fn staleness(records: &[OperationRecord]) -> Staleness {
    staleness_of(records, &|_| true)
}

/// Like `staleness`, but measures only the reads for which `counts` returns true.
pub fn staleness_of(
    records: &[OperationRecord],
    counts: &dyn Fn(&OperationRecord) -> bool,
) -> Staleness {
    let mut writes: SortedMap<&str, Vec<Write<'_>>> = SortedMap::new();
    let mut unclear: SortedSet<&str> = SortedSet::new();
    for record in records {
        let done = record.completion.as_ref();
        let return_step = done.map(|done| done.return_step);
        let has_failed =
            done.is_some_and(|done| matches!(done.outcome, Outcome::Refused | Outcome::Aborted));
        match &record.operation {
            Operation::Get { .. } => {}
            // A failed write changed nothing, so no read can miss it.
            Operation::Put { .. } if has_failed => {}
            Operation::Put { key, value } => {
                let write = Write { value, call_step: record.call_step, return_step };
                writes.entry(key).or_default().push(write);
            }
            other => {
                unclear.insert(other.key());
            }
        }
    }
    let mut found = Staleness::default();
    for record in records {
        let (Operation::Get { key }, Some(done)) = (&record.operation, &record.completion) else {
            continue;
        };
        if unclear.contains(&**key) || !counts(record) {
            continue;
        }
        let of_key = writes.get(&**key).map_or(&[][..], |writes| writes);
        let behind = match &done.outcome {
            Outcome::Absent => behind(of_key, None, record.call_step),
            Outcome::Found(value) => behind(of_key, Some(value), record.call_step),
            // A read of concurrent versions is as fresh as the freshest of them.
            Outcome::Siblings(values) => (values.iter())
                .map(|value| behind(of_key, Some(value), record.call_step))
                .min()
                .unwrap_or(0),
            _ => continue,
        };
        found.reads += 1;
        found.stale += u32::from(behind > 0);
        found.behind_most = found.behind_most.max(behind);
    }
    found
}

/// The number of writes that were acknowledged before the read was called and called after the write that it
/// saw had returned.
fn behind(writes: &[Write<'_>], seen: Option<&str>, call_step: u64) -> u32 {
    let seen_until = match seen {
        None => Some(0),
        Some(value) => match writes.iter().find(|write| write.value == value) {
            // A write that was never acknowledged may take effect arbitrarily late, so reading it is not
            // stale.
            Some(write) => write.return_step,
            // A value from before the run.
            None => Some(0),
        },
    };
    let Some(seen_until) = seen_until else { return 0 };
    let is_missed = |write: &&Write<'_>| {
        seen != Some(write.value)
            && write.return_step.is_some_and(|returned| returned < call_step)
            && (write.call_step > seen_until || seen_until == 0)
    };
    writes.iter().filter(is_missed).count() as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::history::{Completion, History};
    use crate::model::ids::ClientId;

    /// A call: the operation, its step, and the step and value of its return.
    type Call = (&'static str, u64, Option<(u64, &'static str)>);

    fn judge(operations: &[Call]) -> Staleness {
        let mut history = History::default();
        for (text, call_step, returned) in operations {
            let words: Vec<&str> = text.split(' ').collect();
            let operation = Operation::parse(&words).unwrap();
            let is_read = operation.is_read();
            let id = history.call(ClientId(0), 1, operation, 0, *call_step);
            if let Some((return_step, value)) = returned {
                let outcome = match (is_read, *value) {
                    (true, "absent") => Outcome::Absent,
                    (true, "1|2") => Outcome::Siblings(vec!["1".into(), "2".into()]),
                    (true, value) => Outcome::Found(value.into()),
                    (false, "refused") => Outcome::Refused,
                    (false, "aborted") => Outcome::Aborted,
                    (false, _) => Outcome::Done,
                };
                let done = Completion { outcome, return_ms: 0, return_step: *return_step, hops: 4 };
                history.complete(id, done);
            }
        }
        staleness(history.records())
    }

    #[test]
    fn a_read_of_the_last_acknowledged_write_is_fresh() {
        let found = judge(&[("put x 1", 1, Some((2, "ok"))), ("get x", 3, Some((4, "1")))]);
        assert_eq!((found.reads, found.stale), (1, 0));
    }

    #[test]
    fn a_read_that_misses_two_writes_is_two_behind() {
        let found = judge(&[
            ("put x 1", 1, Some((2, "ok"))),
            ("put x 2", 3, Some((4, "ok"))),
            ("put x 3", 5, Some((6, "ok"))),
            ("get x", 7, Some((8, "1"))),
            ("get x", 9, Some((10, "absent"))),
        ]);
        assert_eq!(found, Staleness { reads: 2, stale: 2, behind_most: 3 });
    }

    #[test]
    fn a_refused_or_aborted_write_makes_no_read_stale() {
        let found = judge(&[
            ("put x 1", 1, Some((2, "refused"))),
            ("put x 2", 3, Some((4, "aborted"))),
            ("get x", 5, Some((6, "absent"))),
        ]);
        assert_eq!(found, Staleness { reads: 1, stale: 0, behind_most: 0 });
    }

    #[test]
    fn a_write_under_way_may_be_seen_or_not() {
        let old = judge(&[
            ("put x 1", 1, Some((2, "ok"))),
            ("put x 2", 3, Some((9, "ok"))),
            ("get x", 4, Some((5, "1"))),
            ("get x", 6, Some((7, "2"))),
        ]);
        assert_eq!((old.reads, old.stale), (2, 0));
        let open = judge(&[
            ("put x 1", 1, None),
            ("put x 2", 3, Some((4, "ok"))),
            ("get x", 6, Some((7, "1"))),
        ]);
        assert_eq!((open.reads, open.stale), (1, 0), "it may have taken effect after the other");
    }

    #[test]
    fn concurrent_versions_are_as_fresh_as_the_freshest() {
        let found = judge(&[
            ("put x 1", 1, Some((2, "ok"))),
            ("put x 2", 3, Some((4, "ok"))),
            ("get x", 7, Some((8, "1|2"))),
        ]);
        assert_eq!((found.reads, found.stale), (1, 0));
    }

    #[test]
    fn keys_that_are_appended_to_are_not_judged() {
        let found = judge(&[("append x 1", 1, Some((2, "ok"))), ("get x", 3, Some((4, "absent")))]);
        assert_eq!(found.reads, 0);
    }
}
