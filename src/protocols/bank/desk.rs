//! The bank's client-facing state: n1's transaction counter and record of replies to clients, and each
//! shard's queue of reads.

use super::{COORDINATOR, Shard, Tx, shard_of};
use crate::model::ids::NodeId;
use crate::model::operation::Outcome;
use crate::protocol::{Answer, Context, Protocol, Request};
use crate::protocols::store::Sessions;

/// What n1 keeps on disk besides transaction records: the transaction counter and its replies to clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Register {
    /// The last number given to a transaction.
    pub last: u32,
    /// The answers to clients.
    pub answered: Sessions,
}

impl Register {
    /// The state after n1 has lost its disk. The replies to clients are gone, but transaction numbering
    /// continues, as if the numbers included the new disk's serial number. Otherwise shards would mistake a
    /// new transaction for an old one.
    pub fn replaced(&self) -> Self {
        Register { last: self.last, ..Register::default() }
    }

    /// Allocates the next transaction number.
    pub fn new_number(&mut self) -> Tx {
        self.last += 1;
        Tx(self.last)
    }

    /// The outcome of a request, where that is known.
    pub fn outcome_of(&self, shard: &Shard, request: &Request) -> Option<Outcome> {
        self.answered.earlier(request).cloned().or_else(|| shard.outcome_of(request))
    }

    /// Records the outcome of a request for its client. Returns true if none was recorded before.
    pub fn settle(&mut self, request: &Request, outcome: &Outcome) -> bool {
        let is_new = self.answered.earlier(request).is_none();
        if is_new {
            self.answered.remember(request, outcome.clone());
        }
        is_new
    }
}

/// The reads at a shard; a crash forgets them, and clients ask again.
#[derive(Clone, Debug, Default, Hash)]
pub struct Reads {
    /// The reads that wait for a lock to be released.
    pub waiting: Vec<Request>,
    /// The reads that were answered most recently.
    pub last: Vec<Request>,
}

impl Reads {
    /// Handles a read of an account: queues it if `waits`, or else returns its reply.
    pub fn ask(&mut self, shard: &Shard, request: &Request, waits: bool) -> Vec<(Request, Answer)> {
        if !waits {
            return self.answer(shard, vec![request.clone()]);
        }
        if !self.waiting.contains(request) {
            self.waiting.push(request.clone());
        }
        Vec::new()
    }

    /// Answers the reads that no lock holds up any more.
    pub fn freed(&mut self, shard: &Shard) -> Vec<(Request, Answer)> {
        let is_free = |read: &Request| shard.lock_on(read.operation.key()).is_none();
        let (free, rest) = std::mem::take(&mut self.waiting).into_iter().partition(is_free);
        self.waiting = rest;
        self.answer(shard, free)
    }

    fn answer(&mut self, shard: &Shard, reads: Vec<Request>) -> Vec<(Request, Answer)> {
        if reads.is_empty() {
            return Vec::new();
        }
        self.last.clone_from(&reads);
        let found = |read: Request| {
            let outcome = shard.read(read.operation.key());
            (read, Answer::Done { outcome, as_of: 0 })
        };
        reads.into_iter().map(found).collect()
    }
}

/// Sends answers to clients.
pub fn reply_all<P: Protocol>(context: &mut Context<'_, P>, answers: Vec<(Request, Answer)>) {
    for (request, answer) in answers {
        context.reply(&request, answer);
    }
}

/// The node that takes a request: the account's shard for a read, n1 for a transaction.
pub fn place_of(request: &Request, nodes: u16) -> NodeId {
    if request.operation.is_read() { shard_of(request.operation.key(), nodes) } else { COORDINATOR }
}
