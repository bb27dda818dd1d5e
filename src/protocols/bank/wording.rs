//! The step descriptions that the three commit protocols share, for requests, votes and decisions.

use super::{Record, Register, Shard, State, Tx, accounts_of, is_sound};
use crate::model::ids::NodeSet;
use crate::protocol::Request;
use crate::protocol::wording::{
    Event, NodeStep, Wording, does, does_all, ignores, listed, refuses,
};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

/// Describes a crash or a restart; `None` for a node that has recorded no transaction.
pub fn fault(step: &NodeStep<'_>, old: &Shard, new: &Shard) -> Option<Wording> {
    let latest = || old.records.iter().next_back().map(|(tx, record)| (*tx, record));
    let (tx, record) = old.undecided().next().or_else(latest)?;
    Some(does(match new.state(tx) {
        _ if matches!(step.event, Event::Restart) && !record.state.is_decided() => {
            phrase!("finds {0} undecided on its disk", tx)
        }
        Some(state) if state == record.state => {
            phrase!("keeps {0} on its disk as “{1}”", tx, state.word())
        }
        _ => phrase!("forgets that {0} was “{1}”", tx, record.state.word()),
    }))
}

pub fn on_request(
    step: &NodeStep<'_>,
    request: &Request,
    shard: &Shard,
    [old, new]: [&Register; 2],
) -> Wording {
    let account = request.operation.key();
    if request.operation.is_read() {
        let redirected = redirection(step, phrase!("it does not hold account {0}", account));
        return redirected.unwrap_or_else(|| {
            match shard.lock_on(account).filter(|_| step.is_silent()) {
                Some(tx) => {
                    does(phrase!("must wait, because {0} has locked account {1}", tx, account))
                }
                None => does(phrase!("reads account {0}", account)),
            }
        });
    }
    match redirection(step, phrase!("it cannot begin transactions")) {
        Some(redirected) => redirected,
        None if new.last != old.last => does(phrase!("begins transaction {0}", Tx(new.last))),
        None if step.is_silent() => request_in_progress(),
        None if !is_sound(&request.operation) => {
            refuses(phrase!("the value is not a valid amount"))
        }
        None => repeated_request(),
    }
}

pub fn on_prepare(old: &Shard, new: &Shard, tx: Tx, request: &Request) -> Option<Wording> {
    if old.state(tx).is_some() {
        return status(old, tx).map(does);
    }
    let record = new.records.get(&tx)?;
    if record.state == State::Aborted {
        let lock =
            accounts_of(&request.operation).into_iter().find_map(|it| Some((it, old.lock_on(it)?)));
        let payer = request.operation.key();
        return Some(
            refuses(match lock {
                Some((account, holder)) => {
                    phrase!("{0} has locked account {1}, so it votes no", holder, account)
                }
                None => phrase!(
                    "account {0} holds only {1}, so it votes no",
                    payer,
                    old.accounts.get(payer).unwrap_or(&0)
                ),
            })
            .citing_rules_if(lock.is_some()),
        );
    }
    Some(
        does(match &record.writes[..] {
            [] => phrase!("has no account to lock"),
            _ if record.early => phrase!("writes {0} without a lock", balances(record)),
            [only] => phrase!("locks account {0}", only.account),
            several => phrase!("locks accounts {0}", listed(several.iter().map(|it| &it.account))),
        })
        .citing_rules_if(!record.writes.is_empty()),
    )
}

fn balances(record: &Record) -> Phrase {
    listed(record.writes.iter().map(|write| format!("{} = {}", write.account, write.after)))
}

/// Describes the transactions whose state has changed; `None` if there are none.
pub fn transitions(old: &Shard, new: &Shard) -> Option<Wording> {
    let changed = new.records.iter().filter(|(tx, record)| old.state(**tx) != Some(record.state));
    let clause = |(tx, record): (&Tx, &Record)| match record.state {
        State::Committed if record.writes.is_empty() || record.early => phrase!("commits {0}", tx),
        State::Committed => phrase!("commits {0} with {1}", tx, balances(record)),
        State::Aborted if old.state(*tx).is_none() => {
            phrase!("aborts {0} without having voted", tx)
        }
        State::Aborted if record.writes.is_empty() || record.early => phrase!("aborts {0}", tx),
        State::Aborted => phrase!("releases its lock by aborting {0}", tx),
        state => phrase!("records {0} as “{1}”", tx, state.word()),
    };
    let clauses: Vec<Phrase> = changed.take(2).map(clause).collect();
    (!clauses.is_empty()).then(|| does_all(clauses))
}

/// Describes what a node knows of a transaction that the step has not changed.
pub fn status(shard: &Shard, tx: Tx) -> Option<Phrase> {
    Some(match shard.state(tx)? {
        State::Committed => phrase!("has already committed {0}", tx),
        State::Aborted => phrase!("has already aborted {0}", tx),
        _ => phrase!("knows of no decision on {0}", tx),
    })
}

/// Describes a message that arrives too late to have any effect.
pub fn too_late(step: &NodeStep<'_>, shard: &Shard, tx: Tx) -> Wording {
    let clause = status(shard, tx).unwrap_or_else(|| phrase!("has no record of {0}", tx));
    match shard.state(tx) {
        _ if !step.is_silent() => does(clause),
        Some(state) if !state.is_decided() => late_answer(),
        _ => ignores(phrase!("it {0}", clause)),
    }
}

pub fn waits_for(nodes: NodeSet) -> Wording {
    does(phrase!("still waits for {0}", listed(nodes.iter())))
}

/// Describes an abort because the coordinator timed out waiting for the votes of `silent`.
pub fn vote_timeout(tx: Tx, silent: NodeSet) -> Wording {
    does(phrase!("aborts {0} for lack of a vote from {1}", tx, listed(silent.iter())))
}
