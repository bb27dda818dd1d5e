//! Serving clients: writes go through the leader's log, and any node reads by `read_index`.

use guest::{Context, Disk, NodeId, Request, Store, View, decode, encode};
use raft::{GetEntriesContext, ReadState};

use crate::descriptor::APPLY_BEFORE_READING;
use crate::storage::READ_COUNT;
use crate::transport::read_name;
use crate::{RawNode, is_leader, node_id};

/// A restart applies the whole log in one step, which must stay within its fuel.
const ENTRIES_MAX: u64 = 1000;
/// The queue of a leader that is cut off grows with every retry.
const READS_SHOWN: usize = 2;

/// The context of a read: its node, its number there, and the request.
pub type ReadContext = (NodeId, u64, Request);

pub struct Service {
    store: Store,
    /// Durable, because the library needs a context that was never used before.
    read_count: u64,
    /// The reads that have their read index.
    pub reads: Vec<(Request, u64)>,
    /// The applied index and the start of the read queue, as the view has them.
    shown: (u64, Vec<Vec<u8>>),
}

impl Service {
    pub fn new(disk: &Disk) -> Self {
        let read_count = disk.get(&READ_COUNT).map_or(0, |bytes| decode(bytes));
        Service { store: Store::default(), read_count, reads: Vec::new(), shown: (0, Vec::new()) }
    }

    pub fn write(&mut self, context: &mut Context, raw: &mut RawNode, request: &Request) {
        let log = &raw.raft.raft_log;
        if !is_leader(raw) {
            return context.redirect(request, node_id(raw.raft.leader_id));
        }
        if self.store.has_applied(request) {
            return self.apply(context, log.applied, request, true);
        }
        let data = encode(request);
        let unapplied = log.entries(log.applied + 1, None, GetEntriesContext::empty(false));
        let is_retry = unapplied.is_ok_and(|entries| entries.iter().any(|it| it.data == data));
        if !is_retry && (log.last_index() >= ENTRIES_MAX || raw.propose(Vec::new(), data).is_err())
        {
            context.redirect(request, None);
        }
    }

    pub fn apply(&mut self, context: &mut Context, index: u64, request: &Request, replies: bool) {
        if !self.store.has_applied(request) {
            context.executes(index, request);
        }
        if let Some(outcome) = self.store.apply(request).filter(|_| replies) {
            context.reply(request, outcome, index);
        }
    }

    /// Shows the data, and the reads that wait for a majority, if either has changed.
    pub fn show(&mut self, context: &mut Context, raw: &RawNode) {
        let queue = raw.raft.read_only.read_index_queue.iter().take(READS_SHOWN + 1);
        if self.shown.0 == raw.raft.raft_log.applied && queue.clone().eq(&self.shown.1) {
            return;
        }
        self.shown = (raw.raft.raft_log.applied, queue.clone().cloned().collect());
        let mut names: Vec<String> = queue.map(|read| read_name(read)).collect();
        if let Some(rest) = names.get_mut(READS_SHOWN) {
            "…".clone_into(rest);
        }
        let view = View::default().data(self.store.data());
        context.show(if names.is_empty() { view } else { view.field("queue", names.join(" ")) });
    }

    /// The library may drop the read without a word; the client then retries.
    pub fn read(&mut self, context: &mut Context, raw: &mut RawNode, request: &Request) {
        if node_id(raw.raft.leader_id).is_none() {
            return context.redirect(request, None);
        }
        self.read_count += 1;
        context.write(READ_COUNT, encode(&self.read_count));
        raw.read_index(encode::<ReadContext>(&(context.me(), self.read_count, request.clone())));
    }

    pub fn on_read_state(&mut self, state: &ReadState) {
        let (_, _, request): ReadContext = decode(&state.request_ctx);
        if self.reads.iter().all(|(waiting, _)| *waiting != request) {
            self.reads.push((request, state.index));
        }
    }

    pub fn answer_reads(&mut self, context: &mut Context, applied: u64) {
        self.reads.retain(|(request, index)| {
            let waits = applied < *index && context.enforces(APPLY_BEFORE_READING);
            if !waits {
                context.reply(request, self.store.get(request.words()[1]), applied);
            }
            waits
        });
    }
}
