//! Extracts from a run what the figure draws: each node's values over time, and each request's outcome.

use super::panel::{Held, Sent};
use super::recorder::{Value, index_in};
use super::run::Run;
use consensus_playground::history::OperationRecord;
use consensus_playground::model::operation::{Operation, Outcome};
use consensus_playground::model::staleness::staleness_of;
use consensus_playground::world::MessageInfo;

impl Run {
    /// For each node, the values that it holds, in time order.
    pub fn bands(&self) -> Vec<Vec<Held>> {
        let mut bands = vec![Vec::<Held>::new(); self.loaded.world.config().nodes.into()];
        for (world_ms, held) in &self.loaded.observer.holdings {
            let Some(from_ms) = self.shown(*world_ms) else { break };
            for (band, &value) in bands.iter_mut().zip(held) {
                match band.last_mut() {
                    Some(last) if last.value == value => continue,
                    Some(last) => last.to_ms = from_ms,
                    None => {}
                }
                band.push(Held { value, from_ms, to_ms: self.plan.end_ms });
            }
        }
        bands
    }

    /// The outcome of the request at index `call`. The caller fills in `waits` and `is_still_stale`, because
    /// each figure defines them differently.
    pub fn operation(&mut self, call: usize) -> Sent {
        let record = self.loaded.record(call);
        let done = record.and_then(|record| record.completion.as_ref());
        let answered_ms = done.and_then(|done| self.shown(done.return_ms));
        let text = match done.filter(|_| answered_ms.is_some()).map(|done| &done.outcome) {
            Some(found @ (Outcome::Found(_) | Outcome::Siblings(_))) => Some(found.to_string()),
            Some(Outcome::Absent) => Some("∅".to_owned()),
            _ => self.loaded.request(call).operation.brief_value().map(str::to_owned),
        };
        let served_ms = self.reply(call).and_then(|reply| self.shown(reply.sent_ms));
        let stale_ms = answered_ms.filter(|_| self.is_stale(call) == Some(true));
        Sent {
            sent_ms: record.and_then(|record| self.shown(record.call_ms)),
            answered_ms,
            stale_at_ms: stale_ms.map(|ms| served_ms.unwrap_or(ms)),
            value: text
                .map(|text| index_in(&mut self.loaded.observer.values, Value::Data { text })),
            ..Sent::default()
        }
    }

    /// The message that answered the request at index `call`, if one has been delivered.
    pub fn reply(&self, call: usize) -> Option<MessageInfo> {
        let step = self.loaded.record(call)?.completion.as_ref()?.return_step;
        self.loaded.observer.replies.iter().find(|reply| reply.0 == step).map(|reply| reply.1)
    }

    /// Whether the request at index `call` is a stale read. `None` unless it is an answered read whose result
    /// identifies the write that it saw.
    pub fn is_stale(&self, call: usize) -> Option<bool> {
        let read = self.loaded.record(call).filter(|record| record.operation.is_read())?;
        let (records, seen) = (self.loaded.world.history().records(), read.completion.as_ref()?);
        if let Some(is_stale) = lacks_an_append(read, records) {
            return Some(is_stale);
        }
        let mut sources = 0;
        for record in records {
            match &record.operation {
                Operation::Transfer { payee, .. } if payee == read.operation.key() => return None,
                Operation::Put { key, value } if key == read.operation.key() => {
                    sources += u32::from(seen.outcome == Outcome::Found(value.clone()));
                }
                _ => {}
            }
        }
        let found = staleness_of(records, &|other| other.id == read.id);
        // The result must match exactly one put. It may match none if the protocol adds, say, a timestamp.
        let is_known = sources == 1 || !matches!(seen.outcome, Outcome::Found(_));
        (found.reads > 0 && is_known).then_some(found.stale > 0)
    }
}

/// Whether `read` misses an append that was acknowledged before the read began. `None` unless the key is only
/// changed by `append`, and the result is a concatenation of appended values.
fn lacks_an_append(read: &OperationRecord, records: &[OperationRecord]) -> Option<bool> {
    let seen = match &read.completion.as_ref()?.outcome {
        Outcome::Found(text) => &**text,
        Outcome::Absent => "",
        _ => return None,
    };
    let (mut values, mut is_stale) = (Vec::new(), false);
    let writes = records.iter().filter(|record| !record.operation.is_read());
    for write in writes.filter(|record| record.operation.key() == read.operation.key()) {
        let Operation::Append { value, .. } = &write.operation else { return None };
        let done = write.completion.as_ref().filter(|done| done.return_step < read.call_step);
        let is_due =
            done.is_some_and(|it| !matches!(it.outcome, Outcome::Refused | Outcome::Aborted));
        is_stale |= is_due && !seen.contains(&**value);
        values.push(&**value);
    }
    let mut rest = seen;
    while !rest.is_empty() {
        let known = values.iter().filter(|value| !value.is_empty());
        rest = known.filter_map(|value| rest.strip_prefix(value)).min_by_key(|it| it.len())?;
    }
    (!values.is_empty()).then_some(is_stale)
}
