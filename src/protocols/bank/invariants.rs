//! Invariants of the whole bank, for any commit protocol. They are checked after every action against history
//! variables that no handler sees. Only what is on a disk counts, because what never reached the disk was not
//! sent to anybody. Each violation comes with an explanation.

use super::{COORDINATOR, Reads, Shard, State, Tx};
use crate::model::ids::{ClientId, NodeId, NodeSet};
use crate::model::operation::{Operation, Outcome, Text};
use crate::protocol::{Answer, Invariant, Reply, Request};
use stdx::sorted_map::{SortedMap, SortedSet};
use stdx::{Phrase, phrase};

/// The invariants shared by the three commit protocols, in the order of their index constants.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "atomic-commitment",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3, AC1",
        text: "No two nodes decide differently about a transaction.",
    },
    Invariant {
        id: "commit-needs-every-yes",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3, AC3",
        text: "A transaction is committed only if every participant has voted yes.",
    },
    Invariant {
        id: "decisions-stable",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3, AC2",
        text: "A decision is never reversed and a yes vote never forgotten, even across a crash.",
    },
    Invariant {
        id: "money-conserved",
        source: "this playground: atomicity as a bank sees it",
        text: "The balances of all accounts add up to exactly what was paid in.",
    },
    Invariant {
        id: "no-dirty-read",
        source: "Gray 1978",
        text: "No read sees the effect of an undecided transaction.",
    },
    Invariant {
        id: "no-half-read",
        source: "Gray 1978",
        text: "A read reflects every transaction on its account that any node has committed.",
    },
    Invariant {
        id: "ids-unique",
        source: "Gray 1978",
        text: "A transaction id identifies one request of one client.",
    },
    Invariant {
        id: "exactly-once",
        source: "this playground; compare Raft §8",
        text: "A client's request is committed at most once.",
    },
];

const ATOMIC: u8 = 0;
const EVERY_YES: u8 = 1;
const STABLE: u8 = 2;
const MONEY: u8 = 3;
const DIRTY: u8 = 4;
const HALF: u8 = 5;
const UNIQUE: u8 = 6;
const ONCE: u8 = 7;

/// History variables.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    /// The sum of all balances at the start of the run.
    opening: Option<i64>,
    /// The last state of each transaction on each disk.
    seen: SortedMap<(NodeId, Tx), State>,
    /// The nodes that have ever had a transaction prepared on their disk.
    prepared: SortedSet<(Tx, NodeId)>,
    /// The participants of each transaction.
    participants: SortedMap<Tx, NodeSet>,
    /// The request of each transaction: session and number.
    requests: SortedMap<Tx, (u32, u32)>,
    /// The node that decided first, and its decision.
    outcomes: SortedMap<Tx, (NodeId, bool)>,
    /// The transaction that committed each request.
    committed: SortedMap<(u32, u32), Tx>,
    /// The money that each funding transaction (a `put` on an account) adds when it commits.
    funded: SortedMap<Tx, i64>,
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

impl Ghost {
    /// Updates the history variables and checks the invariants for the disk of `id`, which may have changed.
    /// `disks` are the disks of all nodes.
    pub fn look(&mut self, id: NodeId, disks: &[&Shard], report: Report<'_>) {
        if self.opening.is_none() {
            self.opening = Some(disks.iter().map(|shard| balances(shard)).sum());
        }
        let shard = disks[id.index()];
        let before = self.outcomes.len();
        self.check_forgotten(id, shard, report);
        let mut changed = false;
        for (tx, record) in &shard.records {
            if self.seen.insert((id, *tx), record.state) == Some(record.state) {
                continue;
            }
            changed = true;
            if let Some(request) = &record.request {
                self.begun(id, *tx, request, report);
                self.participants.insert(*tx, record.participants);
                if matches!(request.operation, Operation::Put { .. }) && !record.writes.is_empty() {
                    self.funded.insert(*tx, record.writes.iter().map(super::Write::gain).sum());
                }
            }
            if !matches!(record.state, State::Begun | State::Aborted) && record.request.is_some() {
                self.prepared.insert((*tx, id));
            }
            if record.state.is_decided() {
                self.decided(id, *tx, record.state == State::Committed, report);
            }
        }
        if changed || self.outcomes.len() != before {
            self.check_money(disks, report);
        }
    }

    /// Records that node `id` associates `tx` with this request, and reports a violation if `tx` already
    /// belongs to another request.
    pub fn begun(&mut self, id: NodeId, tx: Tx, request: &Request, report: Report<'_>) {
        let request_id = (request.session, request.sequence);
        let known = *self.requests.entry(tx).or_insert(request_id);
        if known != request_id {
            let what = &request.operation;
            report(
                UNIQUE,
                phrase!("{0} takes “{1}” for {2}, which was another request.", id, what, tx),
            );
        }
    }

    /// Notes that the disk of `id` holds a decision.
    pub fn decided(&mut self, id: NodeId, tx: Tx, commit: bool, report: Report<'_>) {
        let (first, was) = *self.outcomes.entry(tx).or_insert((id, commit));
        if was != commit {
            let (committer, aborter) = if commit { (id, first) } else { (first, id) };
            let why =
                phrase!("{0} is committed at {1} and aborted at {2}.", tx, committer, aborter);
            report(ATOMIC, why);
        }
        if !commit {
            return;
        }
        let participants = self.participants.get(&tx).copied().unwrap_or_default();
        let silent = participants.iter().find(|node| !self.prepared.contains(&(tx, *node)));
        if let Some(silent) = silent {
            report(
                EVERY_YES,
                phrase!("{0} commits {1}, but {2} has not voted yes.", id, tx, silent),
            );
        }
        if let Some(request) = self.requests.get(&tx) {
            let earlier = *self.committed.entry(*request).or_insert(tx);
            if earlier != tx {
                let why =
                    phrase!("One request is committed twice, as {0} and as {1}.", earlier, tx);
                report(ONCE, why);
            }
        }
    }

    /// The participants of a transaction, as far as they have been recorded on any disk.
    pub fn participants(&self, tx: Tx) -> NodeSet {
        self.participants.get(&tx).copied().unwrap_or_default()
    }

    /// Checks that the disk of `id` has not reversed a decision, or lost a record that was past the `Begun`
    /// state.
    fn check_forgotten(&mut self, id: NodeId, shard: &Shard, report: Report<'_>) {
        let all = (id, Tx(0))..=(id, Tx(u32::MAX));
        for ((_, tx), was) in self.seen.range(all) {
            let now = shard.state(*tx);
            let is_reversed = was.is_decided() && now != Some(*was);
            if !is_reversed && (now.is_some() || *was == State::Begun) {
                continue;
            }
            let is = now.map_or("knows nothing of it", State::word);
            report(STABLE, phrase!("{0} had {1} {2} and now: {3}.", id, tx, was.word(), is));
        }
        let is_gone = |tx: Tx| shard.state(tx).is_none();
        self.seen.retain(|(node, tx), _| *node != id || !is_gone(*tx));
    }

    /// Checks that money is conserved: the sum of all accounts equals what was paid in. A transaction that
    /// any node has committed is counted on all shards, and no other transaction is counted.
    fn check_money(&self, disks: &[&Shard], report: Report<'_>) {
        let is_committed = |tx: &Tx| matches!(self.outcomes.get(tx), Some((_, true)));
        let mut found: i64 = 0;
        for shard in disks {
            found += balances(shard);
            for (tx, record) in shard.undecided() {
                let gain: i64 = record.writes.iter().map(super::Write::gain).sum();
                match (record.early, is_committed(&tx)) {
                    (false, true) => found += gain,
                    (true, false) => found -= gain,
                    _ => {}
                }
            }
        }
        let funded: i64 =
            self.funded.iter().filter(|(tx, _)| is_committed(tx)).map(|it| it.1).sum();
        let due = self.opening.unwrap_or(0) + funded;
        if found != due {
            report(
                MONEY,
                phrase!("The accounts hold {0} together, but {1} was paid in.", found, due),
            );
        }
    }

    /// Checks the reads that the last action answered. `shard` is the in-memory state of node `id`.
    pub fn look_at_reads(
        &self,
        id: NodeId,
        (shard, reads): (&Shard, &Reads),
        replies: &[(ClientId, Reply)],
        report: Report<'_>,
    ) {
        if has_read(replies) {
            for read in &reads.last {
                self.check_read(id, shard, read.operation.key(), report);
            }
        }
    }

    fn check_read(&self, id: NodeId, shard: &Shard, account: &Text, report: Report<'_>) {
        for (tx, record) in shard.undecided() {
            if !record.writes.iter().any(|write| write.account == *account) {
                continue;
            }
            if record.early {
                let why = phrase!(
                    "{0} answers a read of {1} with {2}, not decided yet.",
                    id,
                    account,
                    tx
                );
                report(DIRTY, why);
            } else if let Some((node, true)) = self.outcomes.get(&tx) {
                let why = phrase!(
                    "{0} answers a read of {1} without {2}, which {3} has committed.",
                    id,
                    account,
                    tx,
                    node
                );
                report(HALF, why);
            }
        }
    }

    /// Called when the coordinator has no record of a committed transaction. Reports a violation if some
    /// participant has not heard of any decision yet, and so may still ask.
    pub fn forgot(&self, tx: Tx, has_heard: impl Fn(NodeId) -> bool, report: Report<'_>) {
        let waits = |node: &NodeId| !has_heard(*node);
        if let Some(node) = self.participants(tx).iter().find(waits) {
            let why = phrase!(
                "{0} has forgotten that {1} is committed, which {2} does not know yet.",
                COORDINATOR,
                tx,
                node
            );
            report(STABLE, why);
        }
    }
}

/// True if one of these replies answers a read.
fn has_read(replies: &[(ClientId, Reply)]) -> bool {
    replies.iter().any(|(_, reply)| {
        matches!(reply.answer, Answer::Done { outcome: Outcome::Found(_) | Outcome::Absent, .. })
    })
}

fn balances(shard: &Shard) -> i64 {
    shard.accounts.values().map(|balance| *balance as i64).sum()
}
