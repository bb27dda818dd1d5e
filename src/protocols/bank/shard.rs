//! A shard: its accounts, and a record of each transaction that it was asked about. All of this is on disk;
//! the reads that wait for a lock are kept elsewhere, in memory.

use super::{Tx, accounts_of, amount_of, shard_of};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::{Operation, Outcome, Text};
use crate::protocol::Request;
use stdx::sorted_map::SortedMap;

/// The state of a transaction, as recorded on a node's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    /// The transaction has been given its number. Only n1 records this state.
    Begun,
    /// This node has voted yes and is uncertain: the decision may be either.
    Prepared,
    /// This node has been told that all participants voted yes (three-phase commit).
    PreCommitted,
    /// This node has agreed to move towards an abort (three-phase commit with quorums).
    PreAborted,
    /// The transaction has taken effect.
    Committed,
    /// The transaction will never take effect.
    Aborted,
}

impl State {
    /// True if the decision is known.
    pub fn is_decided(self) -> bool {
        matches!(self, State::Committed | State::Aborted)
    }

    /// The name of the state, for display.
    pub fn word(self) -> &'static str {
        match self {
            State::Begun => "begun",
            State::Prepared => "prepared",
            State::PreCommitted => "pre-committed",
            State::PreAborted => "pre-aborted",
            State::Committed => "committed",
            State::Aborted => "aborted",
        }
    }

    /// The final state for a decision to commit or to abort.
    pub fn of(commit: bool) -> Self {
        if commit { State::Committed } else { State::Aborted }
    }
}

/// Why a shard votes no.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Refusal {
    /// Another transaction has locked an account.
    Locked,
    /// The payer has too little money.
    TooLittle,
    /// The shard has already aborted the transaction.
    Aborted,
}

impl Refusal {
    /// The outcome that the client is told after this refusal.
    pub fn outcome(self) -> Outcome {
        match self {
            Refusal::TooLittle => Outcome::Refused,
            Refusal::Locked | Refusal::Aborted => Outcome::Aborted,
        }
    }

    /// The reason for the refusal, for display.
    pub fn words(self) -> &'static str {
        match self {
            Refusal::Locked => "no, locked",
            Refusal::TooLittle => "no, too little",
            Refusal::Aborted => "no, aborted",
        }
    }
}

/// A shard's vote: yes, or why not.
pub type Vote = Result<(), Refusal>;

/// A change of one account.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    /// The account.
    pub account: Text,
    /// Its balance before; `None` where there was no such account.
    pub before: Option<u64>,
    /// Its balance after.
    pub after: u64,
}

impl Write {
    /// The change in the account's balance, negative for a withdrawal.
    pub fn gain(&self) -> i64 {
        self.after as i64 - self.before.unwrap_or(0) as i64
    }
}

/// The record of a transaction on a node's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// The client's request; `None` if the node was told only the decision.
    pub request: Option<Request>,
    /// The participants.
    pub participants: NodeSet,
    /// The state of the transaction on this node.
    pub state: State,
    /// The changes to this shard's accounts if the transaction commits.
    pub writes: Vec<Write>,
    /// True if the changes were made before the decision, without a lock.
    pub early: bool,
}

/// A shard's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Shard {
    /// The balance of each account.
    pub accounts: SortedMap<Text, u64>,
    /// The records of all transactions.
    pub records: SortedMap<Tx, Record>,
}

impl Shard {
    /// The state of a transaction.
    pub fn state(&self, tx: Tx) -> Option<State> {
        self.records.get(&tx).map(|record| record.state)
    }

    /// The transactions that are not decided, as far as this node knows.
    pub fn undecided(&self) -> impl Iterator<Item = (Tx, &Record)> {
        let all = self.records.iter().map(|(tx, record)| (*tx, record));
        all.filter(|(_, record)| !record.state.is_decided())
    }

    /// The transaction that has locked an account.
    pub fn lock_on(&self, account: &str) -> Option<Tx> {
        let writes = |record: &Record| record.writes.iter().any(|write| &*write.account == account);
        self.undecided().find(|(_, record)| !record.early && writes(record)).map(|(tx, _)| tx)
    }

    /// Votes on a transaction that the node has no record of, and records the vote. `early` makes
    /// the changes at once instead of locking.
    pub fn vote(
        &mut self,
        (me, nodes): (NodeId, u16),
        tx: Tx,
        (request, participants): (&Request, NodeSet),
        early: bool,
    ) -> Vote {
        let found = self.changes(me, nodes, &request.operation);
        let (vote, writes) = match found {
            Ok(writes) => (Ok(()), writes),
            Err(refusal) => (Err(refusal), Vec::new()),
        };
        if early {
            self.apply(&writes);
        }
        let state = if vote.is_ok() { State::Prepared } else { State::Aborted };
        let request = Some(request.clone());
        self.records.insert(tx, Record { request, participants, state, writes, early });
        vote
    }

    fn changes(
        &self,
        me: NodeId,
        nodes: u16,
        operation: &Operation,
    ) -> Result<Vec<Write>, Refusal> {
        let here: Vec<&Text> = accounts_of(operation)
            .into_iter()
            .filter(|account| shard_of(account, nodes) == me)
            .collect();
        // A transaction that finds an account locked is refused at once. No transaction waits, so there is no
        // deadlock.
        if here.iter().any(|account| self.lock_on(account).is_some()) {
            return Err(Refusal::Locked);
        }
        let balance = |account: &Text| self.accounts.get(account).copied();
        let mut writes = Vec::new();
        match operation {
            Operation::Put { key, value } if here.contains(&key) => {
                let after = amount_of(value).ok_or(Refusal::TooLittle)?;
                writes.push(Write { account: key.clone(), before: balance(key), after });
            }
            Operation::Transfer { payer, payee, amount } => {
                let amount = u64::from(*amount);
                if here.contains(&payer) {
                    let before = balance(payer);
                    let after = before.unwrap_or(0).checked_sub(amount);
                    let after = after.ok_or(Refusal::TooLittle)?;
                    // In a transfer from an account to itself, the balance must cover the amount but does not
                    // change.
                    let after = if payer == payee { after + amount } else { after };
                    writes.push(Write { account: payer.clone(), before, after });
                }
                if here.contains(&payee) && payer != payee {
                    let before = balance(payee);
                    let after = before.unwrap_or(0).saturating_add(amount);
                    writes.push(Write { account: payee.clone(), before, after });
                }
            }
            _ => {}
        }
        Ok(writes)
    }

    fn apply(&mut self, writes: &[Write]) {
        for write in writes {
            self.accounts.insert(write.account.clone(), write.after);
        }
    }

    /// Applies a decision, unless the node has already decided the transaction. Returns true if the decision
    /// was new.
    pub fn decide(&mut self, tx: Tx, commit: bool) -> bool {
        let Some(record) = self.records.get_mut(&tx) else {
            // The node never voted on this transaction, so it only has to record the decision.
            self.note(tx, None, NodeSet::default(), State::of(commit));
            return true;
        };
        if record.state.is_decided() {
            return false;
        }
        record.state = State::of(commit);
        let (writes, early) = (record.writes.clone(), record.early);
        match (commit, early) {
            (true, false) => self.apply(&writes),
            (false, true) => {
                for write in &writes {
                    match write.before {
                        Some(before) => self.accounts.insert(write.account.clone(), before),
                        None => self.accounts.remove(&write.account),
                    };
                }
            }
            _ => {}
        }
        true
    }

    /// Writes a record without any change of accounts.
    pub fn note(&mut self, tx: Tx, request: Option<Request>, participants: NodeSet, state: State) {
        let record = Record { request, participants, state, writes: Vec::new(), early: false };
        self.records.insert(tx, record);
    }

    /// True if a transaction has been started for this request.
    pub fn has_begun(&self, request: &Request) -> bool {
        self.record_of(request).is_some()
    }

    /// The outcome of a request, where it is decided.
    pub fn outcome_of(&self, request: &Request) -> Option<Outcome> {
        match self.record_of(request)?.state {
            State::Committed => Some(Outcome::Done),
            State::Aborted => Some(Outcome::Aborted),
            _ => None,
        }
    }

    fn record_of(&self, request: &Request) -> Option<&Record> {
        let is_it = |record: &&Record| {
            record.request.as_ref().is_some_and(|other| super::is_same(other, request))
        };
        self.records.values().rev().find(is_it)
    }

    /// The balance that a read of an account finds.
    pub fn read(&self, account: &Text) -> Outcome {
        match self.accounts.get(account) {
            Some(balance) => Outcome::Found(Text::from(balance.to_string())),
            None => Outcome::Absent,
        }
    }

    /// Resets pre-committed and pre-aborted transactions to prepared, as a crash does if those states were
    /// not written to disk.
    pub fn step_back(&mut self) {
        for record in self.records.values_mut() {
            if matches!(record.state, State::PreCommitted | State::PreAborted) {
                record.state = State::Prepared;
            }
        }
    }

    /// Forgets the records in these states, as a crash does where they were not on the disk.
    pub fn forget(&mut self, states: &[State]) {
        self.records.retain(|_, record| !states.contains(&record.state));
    }
}
