//! The human-readable view of a shard's state.

use super::{Register, Shard, State, Tx};
use crate::model::view::{Field, LOG_CELLS_MAX, LogCell, LogView, NodeView, WholeLog};
use stdx::{Phrase, phrase};

/// The maximum number of accounts shown as badges on the node itself.
const BADGES_MAX: usize = 2;

/// Short badges with the balances of the first accounts. That of a locked account names the transaction that
/// holds the lock.
fn account_badges(shard: &Shard) -> Vec<Phrase> {
    let badge = |(account, balance): (&crate::model::operation::Text, &u64)| {
        let mut text = format!("{account}={balance}");
        if let Some(tx) = shard.lock_on(account) {
            text.push_str(" \u{2297}");
            text.push_str(&tx.to_string());
        }
        text.into()
    };
    shard.accounts.iter().take(BADGES_MAX).map(badge).collect()
}

/// The view's fields for the balances, followed by those for the locks.
fn account_fields(shard: &Shard) -> Vec<Field> {
    let mut fields: Vec<Field> =
        shard.accounts.iter().map(|(account, balance)| Field::new(&**account, balance)).collect();
    for (tx, record) in shard.undecided().filter(|(_, record)| !record.early) {
        let lock = |write: &super::Write| Field::new(phrase!("lock {0}", write.account), tx);
        fields.extend(record.writes.iter().map(lock));
    }
    fields
}

/// The view's fields for each transaction and its state on this shard, such as `T1 prepared`.
fn record_fields(shard: &Shard) -> Vec<Field> {
    let skipped = shard.records.len().saturating_sub(LOG_CELLS_MAX);
    let records = shard.records.iter().skip(skipped);
    records.map(|(tx, record)| Field::new(tx.to_string(), record.state.word())).collect()
}

/// The state of a transaction here, by its name, however old it is. `last-change` is the newest transaction
/// whose change of an account this shard has voted for, such as `T2 aborted`. `last-state` is the state of
/// the newest transaction, even if that changes no account here.
pub fn fact(shard: &Shard, name: &str) -> Option<String> {
    if name == "last-change" {
        let (tx, record) = shard.records.iter().rfind(|(_, it)| !it.writes.is_empty())?;
        return Some(format!("{tx} {}", record.state.word()));
    }
    if name == "last-state" {
        return shard.records.values().next_back().map(|record| record.state.word().to_owned());
    }
    let number = name.strip_prefix('T')?.parse().ok()?;
    shard.records.get(&Tx(number)).map(|record| record.state.word().to_owned())
}

/// The shard's transactions as a log: the numbers of all of them, and the index of the last one that it
/// committed.
pub fn whole_log(shard: &Shard) -> WholeLog {
    let records = (1..).zip(shard.records.values());
    let committed = records.filter(|(_, record)| record.state == State::Committed).last();
    WholeLog {
        periods: shard.records.keys().map(|tx| tx.0.into()).collect(),
        committed: committed.map_or(0, |(place, _)| place),
    }
}

/// The transactions as a log.
fn record_log(shard: &Shard) -> LogView {
    let skipped = shard.records.len().saturating_sub(LOG_CELLS_MAX);
    let cell = |(place, (tx, record)): (usize, (&Tx, &super::Record))| {
        let mut text = record.state.word().into();
        for write in &record.writes {
            text = Phrase::field(&text, &format!("{}={}", write.account, write.after));
        }
        LogCell {
            index: place as u64 + 1,
            period: tx.0.into(),
            text,
            committed: record.state == State::Committed,
        }
    };
    let cells = shard.records.iter().enumerate().skip(skipped).map(cell).collect();
    LogView { title: "transactions", durable: true, cells, skipped: skipped as u64 }
}

/// Transactions in one line, or `none`.
pub fn tx_list(list: impl Iterator<Item = Tx>) -> String {
    let names: Vec<String> = list.map(|tx| tx.to_string()).collect();
    if names.is_empty() { "none".to_owned() } else { names.join(" ") }
}

/// The view of a disk: accounts, transaction records, and what only n1 keeps in its `Register`.
pub fn disk_view(shard: &Shard, register: &Register) -> NodeView {
    let mut durable = Vec::new();
    if register.last > 0 {
        durable.push(Field::new("last number given", register.last));
        durable.push(Field::new("sessions answered", register.answered.len()));
    }
    durable.extend(record_fields(shard));
    NodeView {
        role: "crashed",
        period: shard.records.keys().next_back().map_or(register.last, |tx| tx.0).into(),
        badges: account_badges(shard),
        durable,
        logs: vec![record_log(shard)],
        data: account_fields(shard),
        ..NodeView::default()
    }
}
