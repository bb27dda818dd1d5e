//! Parses the initial disks of a scenario, such as
//! `term 6 vote n2 commit 3 snapshot 2 log 1 1:x=5 4@n1,n2+n3`.

use std::sync::Arc;

use super::configuration::Configuration;
use super::log::{Command, Entry, Log};
use super::snapshot::Snapshot;
use super::state::Disk;
use crate::model::ids::{ClientId, NodeId, NodeSet};
use crate::model::operation::Operation;
use crate::protocol::{Request, SESSION_BEFORE_THE_RUN};
use crate::protocols::store::{Sessions, Store};
use stdx::Phrase;
use stdx::added::Added;

/// Parses a disk. Every part is optional, and `log` must come last. An entry is `TERM` for a no-op,
/// `TERM:KEY=VALUE` for a write, or `TERM@n1,n2+n3` for a configuration with the voters n1 and n2 and the
/// learner n3. `commit` gives the commit index, and `snapshot` the last included index.
///
/// # Errors
/// A description of the input that was expected.
pub fn disk_from(words: &[&str], nodes: u16) -> Result<Disk, Phrase> {
    const FORM: &str = "term NUMBER, vote NODE, commit NUMBER, snapshot NUMBER, and log TERM, TERM:KEY=VALUE \
                        or TERM@NODE,NODE+NODE …";
    let (mut disk, mut snapshot) = (Disk::default(), 0);
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        match *word {
            "term" => disk.term = number(rest.next(), "a term after `term`")?,
            "vote" => disk.voted_for = Some(node_name(rest.next(), nodes, "after `vote`")?),
            "commit" => disk.commit.0 = number(rest.next(), "a log index after `commit`")?,
            "snapshot" => snapshot = number(rest.next(), "a log index after `snapshot`")?,
            "log" => {
                for entry in rest.by_ref() {
                    disk.log.push(Arc::new(entry_from(entry, nodes)?));
                }
            }
            _ => return Err(FORM.into()),
        }
    }
    if disk.log.iter().zip(disk.log.iter().skip(1)).any(|((_, a), (_, b))| a.term > b.term) {
        return Err("terms that never fall along the log".into());
    }
    if disk.term < disk.log.last_term() {
        return Err("a term no lower than that of the last entry".into());
    }
    if snapshot.max(disk.commit.0) > disk.log.last_index() {
        return Err(
            "`commit` and `snapshot` to name no index after the last entry of the log".into()
        );
    }
    if snapshot > 0 {
        disk.commit.0 = disk.commit.0.max(snapshot);
        disk.whole = Added(disk.log.clone());
        disk.snapshot = snapshot_of(&disk.log, snapshot).map(Arc::new);
        disk.log.compact(snapshot);
    }
    Ok(disk)
}

/// The snapshot of a log up to an index.
fn snapshot_of(log: &Log, last_index: u64) -> Option<Snapshot> {
    let mut store = Store::default();
    for (_, entry) in log.iter().take_while(|(index, _)| *index <= last_index) {
        if let Command::Request(request) = &entry.command {
            store.execute(request.client, &request.operation);
        }
    }
    Some(Snapshot {
        last_index,
        last_term: log.term_at(last_index)?,
        chain: log.chain_at(last_index)?,
        store,
        sessions: Sessions::default(),
        configuration: log.configuration_up_to(last_index).map(|(_, latest)| Arc::clone(latest)),
    })
}

fn number(word: Option<&&str>, expected: &str) -> Result<u64, Phrase> {
    // Parsed as `u32`, so that incrementing a term or an index cannot overflow the `u64`.
    word.filter(|word| !word.starts_with('+'))
        .and_then(|word| word.parse::<u32>().ok())
        .map(u64::from)
        .ok_or_else(|| expected.into())
}

fn node_name(word: Option<&&str>, nodes: u16, location: &str) -> Result<NodeId, Phrase> {
    word.and_then(|word| NodeId::from_name(word, nodes))
        .ok_or_else(|| format!("a node from n1 to n{nodes} {location}").into())
}

fn entry_from(word: &str, nodes: u16) -> Result<Entry, Phrase> {
    const EXPECTED: &str = "an entry as TERM or TERM:KEY=VALUE";
    let term_end = word.find([':', '@']).unwrap_or(word.len());
    let (term, rest) = word.split_at(term_end);
    let term = number(Some(&term), EXPECTED)?;
    if term == 0 {
        return Err("an entry of term 1 or later".into());
    }
    let command = if let Some(write) = rest.strip_prefix(':') {
        let (key, value) = write.split_once('=').ok_or(EXPECTED)?;
        let operation = Operation::parse(&["put", key, value])?;
        let (client, session) = (ClientId(0), SESSION_BEFORE_THE_RUN);
        let context = Default::default();
        Command::Request(Request { client, session, sequence: 0, operation, context })
    } else if let Some(members) = rest.strip_prefix('@') {
        Command::Configuration(Arc::new(configuration_from(members, nodes)?))
    } else {
        Command::Blank
    };
    Ok(Entry { term, command })
}

/// Parses a configuration such as `n1,n2+n3`: the voters, then the learners after a plus sign.
fn configuration_from(text: &str, nodes: u16) -> Result<Configuration, Phrase> {
    let (voters, learners) = text.split_once('+').unwrap_or((text, ""));
    let names = |list: &str| -> Result<NodeSet, Phrase> {
        let mut set = NodeSet::default();
        for name in list.split(',').filter(|name| !name.is_empty()) {
            set.insert(node_name(Some(&name), nodes, "in a configuration")?);
        }
        Ok(set)
    };
    let configuration =
        Configuration { voters: names(voters)?, learners: names(learners)?, ..Default::default() };
    if configuration.voters.is_empty() {
        return Err("a configuration with a voting member, such as 2@n1,n2+n3".into());
    }
    if !configuration.voters.intersection(configuration.learners).is_empty() {
        return Err("a configuration in which nobody both votes and learns".into());
    }
    Ok(configuration)
}
