//! The history of a run: operations invoked by clients, then returned, or open for ever.

use std::sync::Arc;

use crate::model::ids::{ClientId, OperationId};
use crate::model::operation::{Operation, Outcome};

/// One operation of one client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OperationRecord {
    /// Its number, in the order of invocation.
    pub id: OperationId,
    /// The caller.
    pub client: ClientId,
    /// The client's session. A client that gave up goes on in a new one, because the operation it
    /// no longer waits for may still take effect beside the next.
    pub session: u32,
    /// The operation.
    pub operation: Operation,
    /// When it was called, in milliseconds.
    pub call_ms: u64,
    /// The number of the action that called it.
    pub call_step: u64,
    /// When it returned and what; `None` while open.
    pub completion: Option<Completion>,
    /// The number of the action at which the client stopped waiting, if it did.
    pub gave_up_step: Option<u64>,
}

/// The end of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Completion {
    /// The result.
    pub outcome: Outcome,
    /// When, in milliseconds.
    pub return_ms: u64,
    /// The number of the action that returned it.
    pub return_step: u64,
    /// The length of the causal chain of messages from the call to the reply; two hops are one round trip. If
    /// a timer had to fire on the way, the count starts at the last such timer.
    pub hops: u32,
}

/// All operations of a run, in the order of invocation. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct History {
    records: Arc<Vec<OperationRecord>>,
}

impl History {
    /// The operations, in the order of invocation.
    pub fn records(&self) -> &[OperationRecord] {
        &self.records
    }

    /// The latest record of each client with its index, newest first.
    pub fn latest_records(&self) -> impl Iterator<Item = (usize, &OperationRecord)> {
        let mut met = Vec::new();
        self.records().iter().enumerate().rev().filter(move |(_, record)| {
            let is_latest = !met.contains(&record.client);
            met.extend(is_latest.then_some(record.client));
            is_latest
        })
    }

    /// True if both histories share the same allocation of records (pointer equality).
    pub(crate) fn is_same(&self, other: &History) -> bool {
        Arc::ptr_eq(&self.records, &other.records)
    }

    /// True if the records differ. Worlds from different checkpoints have equal records without sharing them.
    pub fn differs_from(&self, other: &History) -> bool {
        // Compare from the end, where differences are most likely.
        !self.is_same(other) && self.records.iter().rev().ne(other.records.iter().rev())
    }

    /// Adds a call; the id is the next one.
    pub(crate) fn call(
        &mut self,
        client: ClientId,
        session: u32,
        operation: Operation,
        call_ms: u64,
        call_step: u64,
    ) -> OperationId {
        let records = Arc::make_mut(&mut self.records);
        let id = OperationId(records.len() as u32);
        records.push(OperationRecord {
            id,
            client,
            session,
            operation,
            call_ms,
            call_step,
            completion: None,
            gave_up_step: None,
        });
        id
    }

    /// Records a return.
    pub(crate) fn complete(&mut self, id: OperationId, completion: Completion) {
        Arc::make_mut(&mut self.records)[id.0 as usize].completion = Some(completion);
    }

    /// Records that the client stopped waiting.
    pub(crate) fn give_up(&mut self, id: OperationId, step: u64) {
        Arc::make_mut(&mut self.records)[id.0 as usize].gave_up_step = Some(step);
    }
}
