//! Invariants of every read and of the memory, checked after every action against history variables that no
//! handler can read. Each violation comes with an explanation.
//!
//! An operation is taken to last from the moment its thread gets the request to the moment the thread
//! answers. That is within the time that the client waits, so operations that follow each other for clients
//! follow each other here too. The three invariants about reads correspond to Lamport's three kinds of
//! register: without torn reads it is as good as *safe* for readers, without stale reads *regular*, and
//! without new-old inversion *atomic*.

use super::state::{Answered, Node, Seen, Word, Work, joined};
use super::{MEMORY, SharedMemory, WRITER};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::{Cluster, Invariant, Request};
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

const NO_TORN_READ: u8 = 0;
const NO_STALE_READ: u8 = 1;
const NO_INVERSION: u8 = 2;
const MUTUAL_EXCLUSION: u8 = 3;
const LAST_WRITE: u8 = 4;

/// All invariants; the constants above are indexes into this list.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "no-torn-read",
        source: "Lamport 1977; Lamport 1986",
        text: "Every read returns the value of a single write, or no value.",
    },
    Invariant {
        id: "no-stale-read",
        source: "Lamport 1986, regular registers",
        text: "No read returns a value older than the last write completed before the read began.",
    },
    Invariant {
        id: "no-new-old-inversion",
        source: "Lamport 1986, atomic registers",
        text: "No read returns an older value than a read that was answered before it began.",
    },
    Invariant {
        id: "mutual-exclusion",
        source: "Dijkstra 1965",
        text: "At most one thread holds the lock.",
    },
    Invariant {
        id: "last-write-in-memory",
        source: "Lamport 1977",
        text: "While nobody writes, all words of a register are those of its last write.",
    },
];

/// History variables for the invariant checks. A write is identified by its number, and `None` stands for a
/// register that was never written.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    /// For each read in progress, by thread, session and sequence number: the latest writes that had been
    /// completed or read when it began.
    begun: SortedMap<(NodeId, u32, u32), Floor>,
    /// For each thread: its start count, and how many of its answers since that start have been checked.
    heard: SortedMap<NodeId, (u32, u32)>,
    /// For each register, the number of the last completed write.
    done: SortedMap<Text, u64>,
    /// The newest write that a read of each register has seen.
    read: SortedMap<Text, u64>,
}

/// The oldest version that a read may return.
#[derive(Clone, Copy, Debug, Hash)]
struct Floor {
    done: Option<u64>,
    read: Option<u64>,
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the history variables and checks the invariants after an event at node `touched`.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, SharedMemory>,
    touched: NodeId,
    report: Report<'_>,
) {
    match cluster.node(touched) {
        Some(node) => check_thread(ghost, touched, node, report),
        None => ghost.begun.retain(|(thread, ..), _| *thread != touched),
    }
    check_lock(cluster, report);
    check_words(ghost, cluster, report);
}

fn check_thread(ghost: &mut Ghost, id: NodeId, node: &Node, report: Report<'_>) {
    let name = |request: &Request| (id, request.session, request.sequence);
    let answers = (node.disk.starts, node.answers);
    let has_answered = node.answers > 0 && ghost.heard.insert(id, answers) != Some(answers);
    if let Some(answered) = node.answered.as_ref().filter(|_| has_answered) {
        for request in &answered.requests {
            let key = request.operation.key();
            if request.operation.is_read() {
                // A read without a record needed no other node, so it began and ended in this action.
                let begun = ghost.begun.get(&name(request)).copied();
                let floor = begun.unwrap_or_else(|| floor(ghost, key));
                check_read(id, key, &answered.seen, floor, report);
            }
        }
        take_down(ghost, answered);
    }
    let current = match node.task.as_ref().map(|task| &task.work) {
        Some(Work::Read(reads)) => reads.as_slice(),
        _ => &[],
    };
    let open = || node.queue.iter().chain(current).filter(|request| request.operation.is_read());
    ghost.begun.retain(|read, _| read.0 != id || open().any(|request| name(request) == *read));
    for request in open() {
        let floor = floor(ghost, request.operation.key());
        ghost.begun.entry(name(request)).or_insert(floor);
    }
}

fn check_read(id: NodeId, key: &Text, seen: &Seen, floor: Floor, report: Report<'_>) {
    let question = format!("get {key}");
    if seen.is_torn {
        report(
            NO_TORN_READ,
            phrase!(
                "{0} answers “{1}” with {2}: words of several writes.",
                id,
                question,
                seen.outcome
            ),
        );
    }
    let (outcome, found) = (&seen.outcome, words(seen.write));
    if let Some(least) = floor.done.filter(|least| seen.write < Some(*least)) {
        report(
            NO_STALE_READ,
            phrase!(
                "{0} answers “{1}” with {2} of {3}, but write {4} was done before the read began.",
                id,
                question,
                outcome,
                found,
                least
            ),
        );
    }
    if let Some(least) = floor.read.filter(|least| seen.write < Some(*least)) {
        report(
            NO_INVERSION,
            phrase!(
                "{0} answers “{1}” with {2} of {3}, but write {4} had been read before the read began.",
                id,
                question,
                outcome,
                found,
                least
            ),
        );
    }
}

/// Records an answered operation, which sets a lower bound for the reads that begin later.
fn take_down(ghost: &mut Ghost, answered: &Answered) {
    let (Some(request), Some(write)) = (answered.requests.first(), answered.seen.write) else {
        return;
    };
    let key = request.operation.key().clone();
    if !request.operation.is_read() {
        ghost.done.insert(key, write);
    } else if !answered.seen.is_torn {
        let newest = ghost.read.entry(key).or_insert(write);
        *newest = write.max(*newest);
    }
}

fn floor(ghost: &Ghost, key: &Text) -> Floor {
    Floor { done: ghost.done.get(key).copied(), read: ghost.read.get(key).copied() }
}

fn words(write: Option<u64>) -> Phrase {
    match write {
        None => phrase!("no write"),
        Some(0) => phrase!("the beginning"),
        Some(write) => phrase!("write {0}", write),
    }
}

fn check_lock(cluster: &Cluster<'_, SharedMemory>, report: Report<'_>) {
    let mut holders = cluster.ids().filter(|id| {
        let task = cluster.node(*id).and_then(|node| node.task.as_ref());
        task.is_some_and(|task| task.holds)
    });
    if let (Some(one), Some(other)) = (holders.next(), holders.next()) {
        report(MUTUAL_EXCLUSION, phrase!("{0} and {1} both hold the lock.", one, other));
    }
}

fn check_words(ghost: &Ghost, cluster: &Cluster<'_, SharedMemory>, report: Report<'_>) {
    let journal = match cluster.node(WRITER) {
        Some(node) => &node.disk.journal,
        None => &cluster.disk(WRITER).journal,
    };
    if journal.is_some() {
        return;
    }
    for (key, register) in &cluster.disk(MEMORY).memory.registers {
        let last = ghost.done.get(key).copied().unwrap_or_default();
        let is_last = |word: &Option<Word>| word.as_ref().is_some_and(|word| word.write == last);
        if !register.iter().all(is_last) {
            let words = joined(register);
            let why = match last {
                0 => phrase!(
                    "Nobody writes, and {0} is {1}, but no write of it is done.",
                    key,
                    words
                ),
                last => {
                    phrase!(
                        "Nobody writes, and {0} is {1}, but its last write is {2}.",
                        key,
                        words,
                        last
                    )
                }
            };
            report(LAST_WRITE, why);
        }
    }
}
