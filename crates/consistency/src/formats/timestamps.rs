//! Turns the timestamps of calls and returns into one total order of events, and validates that order.

use std::collections::BTreeMap;

use stdx::compact_sort;

use super::error::FileError;
use super::recorded::{Recorded, client_name};
use crate::history::Record;

/// A flag bit on an operation's index that marks its return event, so that calls sort first among equal
/// timestamps.
const RETURN: u32 = 1 << 31;

/// Sorts the operations by call time, and replaces timestamps by positions in one total order of events.
pub(super) fn sort(found: &mut Recorded) {
    let records = std::mem::take(&mut found.history.records);
    let lines = std::mem::take(&mut found.lines);
    let mut both: Vec<(Record, u32)> = records.into_iter().zip(lines).collect();
    compact_sort::by_number(&mut both, |(record, _)| record.call);
    let mut timestamps = Vec::with_capacity(both.len() * 2);
    for (index, (record, _)) in (0..).zip(&both) {
        timestamps.push((record.call, index));
        timestamps.extend(record.returned.map(|returned| (returned, RETURN | index)));
    }
    compact_sort::sort(&mut timestamps);
    for (position, (_, index)) in (0..).zip(timestamps) {
        let record = &mut both[(index & !RETURN) as usize].0;
        if index & RETURN != 0 {
            record.returned = Some(position);
        } else {
            record.call = position;
        }
    }
    (found.history.records, found.lines) = both.into_iter().unzip();
}

/// Fails if two operations of the same session overlap in time.
pub(super) fn check_sessions(found: &Recorded) -> Result<(), FileError> {
    let mut last: BTreeMap<(u32, u32), usize> = BTreeMap::new();
    for (index, record) in found.history.records.iter().enumerate() {
        if let Some(before) = last.insert((record.client, record.session), index) {
            let returned = found.history.records[before].returned;
            if returned.is_none_or(|returned| returned > record.call) {
                let mut message = String::from("client ");
                message += &client_name(found, record.client);
                message += " calls while its operation of line ";
                message += &found.lines[before].to_string();
                message += if returned.is_some() {
                    " is open: that one's return must be before this call"
                } else {
                    " is open: after it, it goes on in another session"
                };
                return Err(FileError { line: found.lines[index], message: message.into() });
            }
        }
    }
    Ok(())
}
