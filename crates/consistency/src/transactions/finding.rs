//! Classifies a dependency cycle or other anomaly, and explains it in words.

use stdx::{Phrase, Say, phrase};

use super::anomaly::{Anomaly, NonCycleAnomaly};
use super::cycles::Hop;
use super::graph::Kind;
use super::inference::{NO_TRANSACTION, Observations, Read};
use super::isolation::{Base, Isolation, Reach};
use crate::history::label::client_phrase;
use crate::history::{History, Text, short};

/// Values in explanations are shortened to this many characters.
const VALUE_MAX: usize = 60;

/// An occurrence of an anomaly in a history, with the transactions involved and an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The general class of the anomaly, such as G2-item.
    pub anomaly: Anomaly,
    /// A more specific class, such as write skew, if one applies.
    pub also: Option<Anomaly>,
    /// The anomaly's name, with the suffix `-process` or `-realtime` if it depends on session order or
    /// real time.
    pub name: Phrase,
    /// The edges of the dependency cycle, in order; empty if the anomaly is not a cycle.
    pub circle: Vec<Dependency>,
    /// The record indices of the transactions involved, in call order.
    pub culprits: Vec<u32>,
    /// The key that was read or written wrongly; `None` for a cycle.
    pub key: Option<Text>,
    /// A sentence that explains the anomaly.
    pub explanation: Phrase,
    /// The isolation levels that the anomaly violates.
    pub excludes: Vec<Isolation>,
}

/// An edge of the dependency graph: one transaction must precede another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// The record index of the transaction that must come first.
    pub from: u32,
    /// The record index of the transaction that must come second.
    pub to: u32,
    /// The kind of dependency, such as write-read or real time.
    pub kind: Kind,
    /// The key whose read or write causes the dependency; `None` for session order and real time.
    pub key: Option<Text>,
    /// The reason for the dependency.
    pub why: Phrase,
}

/// Formats a key for a sentence. A numeric key gets the prefix "key", so that it is not mistaken for a
/// value or a client.
fn key_words(key: &str) -> Phrase {
    let is_number = key.parse::<i64>().is_ok();
    if is_number { phrase!("key {0}", key) } else { Phrase::Plain(key.to_owned()) }
}

/// Classifies a cycle by its kinds of edge, and says whether it relies on session order or real time.
pub(super) fn name(cycle: &[Hop]) -> (Anomaly, Reach) {
    let has = |kind: Kind| cycle.iter().any(|hop| hop.kind == kind);
    let anti: Vec<bool> = cycle.iter().map(|hop| hop.kind == Kind::Anti).collect();
    let follows = (0..anti.len()).any(|at| anti[at] && anti[(at + 1) % anti.len()]);
    let anomaly = match anti.iter().filter(|is_anti| **is_anti).count() {
        0 if has(Kind::Read) => Anomaly::G1c,
        0 => Anomaly::G0,
        1 => Anomaly::GSingle,
        _ if follows => Anomaly::G2Item,
        _ => Anomaly::GNonadjacent,
    };
    let reach = match (has(Kind::Time), has(Kind::Session)) {
        (true, _) => Reach::Time,
        (_, true) => Reach::Session,
        _ => Reach::Nothing,
    };
    (anomaly, reach)
}

/// The more specific anomaly that a short cycle matches, such as lost update or write skew.
fn also(cycle: &[Hop]) -> Option<Anomaly> {
    use Kind::{Anti, Read, Write};
    let kinds: Vec<Kind> = cycle.iter().map(|hop| hop.kind).collect();
    match (&kinds[..], cycle) {
        ([Anti, Write] | [Write, Anti], [one, other]) if one.key == other.key => {
            Some(Anomaly::LostUpdate)
        }
        ([Anti, Read] | [Read, Anti], _) => Some(Anomaly::FracturedRead),
        ([Anti, Anti], [one, other]) if one.key != other.key => Some(Anomaly::WriteSkew),
        ([Anti, Read, Anti, Read] | [Read, Anti, Read, Anti], _) => Some(Anomaly::LongFork),
        _ => None,
    }
}

/// Builds the finding for `cycle`, or for `non_cycle` if the cycle is empty. `assumed` says whether
/// session order or real time was used to infer it.
pub(super) fn to_finding(
    history: &History,
    observed: &Observations,
    non_cycle: &NonCycleAnomaly,
    cycle: &[Hop],
    assumed: Reach,
) -> Finding {
    // A dirty update is detected through a read of the aborted write, so it is reported as a case of
    // G1a (aborted read).
    let dirty = Some(non_cycle.anomaly).filter(|anomaly| *anomaly == Anomaly::DirtyUpdate);
    let (anomaly, reach) = match cycle {
        [] if dirty.is_some() => (Anomaly::G1a, Reach::Nothing),
        [] => (non_cycle.anomaly, Reach::Nothing),
        cycle => name(cycle),
    };
    let reach = reach.max(assumed);
    let record = |by: u32| observed.transactions[by as usize].record;
    let who = |by: u32| client_phrase(history, history.records[record(by) as usize].client);
    let key = |key: u32| key_words(&observed.keys[key as usize].name);
    let mut by = non_cycle.by.clone();
    let describe = |hop: &Hop| {
        let (from, to, key) = (who(hop.from), who(hop.to), key(hop.key));
        let (reader, writer) =
            (&observed.transactions[hop.from as usize], &observed.transactions[hop.to as usize]);
        // If the write returned before the read began, say that the read missed it, not that the read
        // came first.
        let is_stale = writer.returned.is_some_and(|returned| returned < reader.call);
        let why = match hop.kind {
            Kind::Anti if is_stale && reader.client == writer.client => {
                phrase!("{0} read {1} and missed its own earlier write", from, key)
            }
            Kind::Anti if is_stale => {
                phrase!("{0} read {1} and missed the write of {2}", from, key, to)
            }
            Kind::Write => phrase!("{0} wrote {1} after {2}", to, key, from),
            Kind::Read => phrase!("{0} read {1} as {2} had written it", to, key, from),
            Kind::Anti => phrase!("{0} read {1} before {2} wrote it", from, key, to),
            Kind::Session => phrase!("{0} went on after this", to),
            Kind::Time | Kind::Through => phrase!("{0} had returned when {1} called", from, to),
        };
        Dependency {
            from: record(hop.from),
            to: record(hop.to),
            kind: hop.kind,
            key: matches!(hop.kind, Kind::Write | Kind::Read | Kind::Anti)
                .then(|| observed.keys[hop.key as usize].name.clone()),
            why,
        }
    };
    let dependencies: Vec<Dependency> = cycle.iter().map(describe).collect();
    for hop in cycle {
        by.extend([hop.from, hop.to]);
        // Include the transaction that read the list, because its read proves the order of the two appends.
        let about = &observed.keys[hop.key as usize];
        if hop.kind == Kind::Write && about.is_list {
            by.push(about.reader);
        }
    }
    by.retain(|by| *by != NO_TRANSACTION);
    stdx::compact_sort::numbers(&mut by);
    by.dedup();
    let name = match reach {
        Reach::Nothing => anomaly.name().into(),
        Reach::Session => phrase!("{0}-process", anomaly.name()),
        Reach::Time => phrase!("{0}-realtime", anomaly.name()),
    };
    let why = match &dependencies[..] {
        [] => describe_non_cycle(observed, non_cycle, &who),
        dependencies => {
            const DESCRIBED_MAX: usize = 4;
            let mut why: Vec<Phrase> =
                dependencies.iter().take(DESCRIBED_MAX).map(|one| one.why.clone()).collect();
            why.extend((dependencies.len() > DESCRIBED_MAX).then(|| "and so on".into()));
            Phrase::join(why, ", ")
        }
    };
    let readers =
        cycle.iter().filter(|hop| !observed.transactions[hop.from as usize].writes).count();
    let mut excludes = Isolation::excluded(anomaly, reach, readers);
    // A transaction that misses a write of its direct predecessor also violates read atomic, unless the
    // edge from that predecessor is write-write.
    if anomaly == Anomaly::GSingle
        && cycle.len() == 2
        && cycle.iter().all(|hop| hop.kind != Kind::Write)
    {
        excludes.insert(0, Isolation { base: Base::ReadAtomic, reach });
    }
    Finding {
        anomaly,
        also: dirty.or(also(cycle)),
        key: observed
            .keys
            .get(non_cycle.key as usize)
            .filter(|_| cycle.is_empty())
            .map(|it| it.name.clone()),
        explanation: phrase!("{0}: {1}.", name, why),
        name,
        circle: dependencies,
        culprits: by.iter().map(|by| record(*by)).collect(),
        excludes,
    }
}

/// Explains an anomaly that has no dependency cycle. `who` names the client of a transaction.
fn describe_non_cycle(
    observed: &Observations,
    non_cycle: &NonCycleAnomaly,
    who: &dyn Fn(u32) -> Phrase,
) -> Phrase {
    let by: Vec<u32> = non_cycle.by.iter().copied().filter(|by| *by != NO_TRANSACTION).collect();
    let (first, last) = (who(by[0]), who(by[by.len() - 1]));
    let key = key_words(&observed.keys[non_cycle.key as usize].name);
    let value =
        if non_cycle.value.is_empty() { "nil".into() } else { short(&non_cycle.value, VALUE_MAX) };
    let read = phrase!("{0} read {1} in {2}", last, value, key);
    let client = |by: u32| observed.transactions[by as usize].client;
    let is_unrepeatable = || {
        let own = |read: &&Read| (read.by, read.key) == (by[by.len() - 1], non_cycle.key);
        let mut versions = observed.reads.iter().filter(own).map(|read| read.version);
        versions.next().is_some_and(|first| versions.any(|other| other != first))
    };
    match non_cycle.anomaly {
        Anomaly::G1a | Anomaly::DirtyUpdate => {
            phrase!("{0}, which {1} had written in a transaction that aborted", read, first)
        }
        Anomaly::G1b => {
            phrase!("{0}, which was not the last write of the transaction of {1}", read, first)
        }
        Anomaly::Internal => phrase!("{0}, against what its own transaction had written", read),
        Anomaly::GarbageRead => phrase!("{0}, which nobody had written", read),
        Anomaly::FutureRead => phrase!("{0}, which its own transaction wrote only later", read),
        Anomaly::DuplicateElements => phrase!("{0} twice, though it was appended once", read),
        Anomaly::IncompatibleOrder if !non_cycle.value.is_empty() => {
            phrase!("{0} without what {1} had appended before it", read, first)
        }
        Anomaly::IncompatibleOrder if client(by[0]) == client(by[1]) => {
            phrase!("{0} read {1} twice, in orders that exclude each other", first, key)
        }
        Anomaly::IncompatibleOrder => {
            phrase!("{0} and {1} read {2} in orders that exclude each other", first, last, key)
        }
        Anomaly::LostUpdate => {
            let claim = |by: u32| {
                let mut reads = observed.reads.iter().filter(|read| read.precedes_write);
                reads
                    .find(|read| (read.by, read.key) == (by, non_cycle.key))
                    .map(|read| read.version)
            };
            let other = who(by[1]);
            if claim(by[0]) == claim(by[1]) {
                phrase!(
                    "{0} and {1} read {2} and wrote it without seeing each other",
                    first,
                    other,
                    key
                )
            } else {
                phrase!(
                    "{0} read {1} and wrote it, and missed the write of {2} in between",
                    first,
                    key,
                    other
                )
            }
        }
        Anomaly::FracturedRead if is_unrepeatable() => {
            phrase!("{0} read two versions of {1} in one transaction", last, key)
        }
        Anomaly::FracturedRead if by.len() == 2 => {
            phrase!(
                "{0} read from the transaction of {1}, but missed its write of {2}",
                last,
                first,
                key
            )
        }
        Anomaly::Vanishing if by.len() == 2 => {
            phrase!(
                "{0} read from the transaction of {1}, and then missed its write of {2}",
                last,
                first,
                key
            )
        }
        Anomaly::FracturedRead => "a transaction saw a part of what another wrote".said(),
        _ => "a transaction saw a write of another, and then not what came with it".said(),
    }
}
