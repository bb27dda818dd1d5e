//! The library's storage: kept in memory, and flushed to the disk after each step.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use guest::{Context, Disk, Request, decode, encode};
use omnipaxos::ballot_leader_election::Ballot;
use omnipaxos::storage::{Entry, NoSnapshot, StopSign, Storage, StorageOp, StorageResult};
use serde::{Deserialize, Serialize};

/// Entries have the keys from one on.
const HEADER: u64 = 0;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Command {
    /// The ballot in which it was proposed, for its colour.
    pub ballot: u64,
    pub request: Request,
}

impl Entry for Command {
    type Snapshot = NoSnapshot;
}

#[derive(Default, Serialize, Deserialize)]
struct Header {
    promise: Option<Ballot>,
    accepted_round: Option<Ballot>,
    decided: usize,
    length: usize,
}

#[derive(Default)]
struct Content {
    header: Header,
    log: Vec<Command>,
    /// The number of entries that the disk has in common with the log.
    flushed: usize,
    is_dirty: bool,
}

/// The library owns one handle, and the node another.
#[derive(Clone)]
pub struct SharedStorage(Rc<RefCell<Content>>);

impl SharedStorage {
    pub fn open(disk: &Disk, keeps_log: bool) -> Self {
        let mut header: Header = disk.get(&HEADER).map(|bytes| decode(bytes)).unwrap_or_default();
        if !keeps_log {
            header = Header { promise: header.promise, ..Header::default() };
        }
        let log = disk.values().skip(1).take(header.length).map(|bytes| decode(bytes)).collect();
        let content = Content { flushed: header.length, header, log, is_dirty: false };
        SharedStorage(Rc::new(RefCell::new(content)))
    }

    /// True if there was anything to write.
    pub fn flush(&self, context: &mut Context) -> bool {
        let Content { header, log, flushed, is_dirty } = &mut *self.0.borrow_mut();
        if *is_dirty {
            (*flushed..log.len()).for_each(|at| context.write(at as u64 + 1, encode(&log[at])));
            (header.length, *flushed) = (log.len(), log.len());
            context.write(HEADER, encode(header));
        }
        std::mem::take(is_dirty)
    }

    pub fn log(&self) -> Ref<'_, [Command]> {
        Ref::map(self.0.borrow(), |content| &content.log[..])
    }

    fn write(&self, operation: StorageOp<Command>) -> StorageResult<()> {
        let Content { header, log, flushed, is_dirty } = &mut *self.0.borrow_mut();
        *is_dirty = true;
        match operation {
            StorageOp::AppendEntry(entry) => log.push(entry),
            StorageOp::AppendEntries(entries) => log.extend(entries),
            StorageOp::AppendOnPrefix(length, entries) => {
                *flushed = length.min(*flushed);
                log.truncate(length);
                log.extend(entries);
            }
            StorageOp::SetPromise(ballot) => header.promise = Some(ballot),
            StorageOp::SetAcceptedRound(ballot) => header.accepted_round = Some(ballot),
            StorageOp::SetDecidedIndex(index) => header.decided = index,
            StorageOp::SetStopsign(None) => {}
            _ => return Err("this storage has no compaction and no reconfiguration".into()),
        }
        Ok(())
    }
}

impl Storage<Command> for SharedStorage {
    fn write_atomically(&mut self, operations: Vec<StorageOp<Command>>) -> StorageResult<()> {
        operations.into_iter().try_for_each(|operation| self.write(operation))
    }

    fn append_entry(&mut self, entry: Command) -> StorageResult<()> {
        self.write(StorageOp::AppendEntry(entry))
    }

    fn append_entries(&mut self, entries: Vec<Command>) -> StorageResult<()> {
        self.write(StorageOp::AppendEntries(entries))
    }

    fn append_on_prefix(&mut self, length: usize, entries: Vec<Command>) -> StorageResult<()> {
        self.write(StorageOp::AppendOnPrefix(length, entries))
    }

    fn set_promise(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.write(StorageOp::SetPromise(ballot))
    }

    fn set_accepted_round(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.write(StorageOp::SetAcceptedRound(ballot))
    }

    fn set_decided_idx(&mut self, index: usize) -> StorageResult<()> {
        self.write(StorageOp::SetDecidedIndex(index))
    }

    fn set_stopsign(&mut self, sign: Option<StopSign>) -> StorageResult<()> {
        self.write(StorageOp::SetStopsign(sign))
    }

    fn trim(&mut self, index: usize) -> StorageResult<()> {
        self.write(StorageOp::Trim(index))
    }

    fn set_compacted_idx(&mut self, index: usize) -> StorageResult<()> {
        self.write(StorageOp::SetCompactedIdx(index))
    }

    fn set_snapshot(&mut self, snapshot: Option<NoSnapshot>) -> StorageResult<()> {
        self.write(StorageOp::SetSnapshot(snapshot))
    }

    fn get_promise(&self) -> StorageResult<Option<Ballot>> {
        Ok(self.0.borrow().header.promise)
    }

    fn get_accepted_round(&self) -> StorageResult<Option<Ballot>> {
        Ok(self.0.borrow().header.accepted_round)
    }

    fn get_decided_idx(&self) -> StorageResult<usize> {
        Ok(self.0.borrow().header.decided)
    }

    fn get_entries(&self, from: usize, to: usize) -> StorageResult<Vec<Command>> {
        Ok(self.log().get(from..to).unwrap_or_default().to_vec())
    }

    fn get_suffix(&self, from: usize) -> StorageResult<Vec<Command>> {
        Ok(self.log().get(from..).unwrap_or_default().to_vec())
    }

    fn get_log_len(&self) -> StorageResult<usize> {
        Ok(self.log().len())
    }

    fn get_stopsign(&self) -> StorageResult<Option<StopSign>> {
        Ok(None)
    }

    fn get_compacted_idx(&self) -> StorageResult<usize> {
        Ok(0)
    }

    fn get_snapshot(&self) -> StorageResult<Option<NoSnapshot>> {
        Ok(None)
    }
}
