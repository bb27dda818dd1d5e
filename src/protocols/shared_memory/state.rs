//! The state of a node. The memory node holds the words, the lock and the counter; a thread holds little more
//! than the operation that it is executing.

use super::message::{Access, AccessId, Content};
use crate::model::ids::NodeId;
use crate::model::operation::{Outcome, Text};
use crate::protocol::Request;
use crate::protocols::store::Sessions;
use stdx::sorted_map::SortedMap;

/// One word of a register.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Word {
    /// The number of the write that stored the word. Only the display and the invariant checks use it, no
    /// thread.
    pub write: u64,
    /// The word's part of the value. Each word holds the whole value, so that one can see which write it is
    /// from.
    pub value: Text,
}

/// The shared memory, which is the state of node n1.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memory {
    /// The words of each register. A register that was never written has none.
    pub registers: SortedMap<Text, Vec<Option<Word>>>,
    /// The holder of the lock.
    pub lock: Option<NodeId>,
    /// The sequence lock's counter.
    pub counter: u64,
    /// For each thread its last access and the answer, so that a repeated one is performed once.
    pub performed: SortedMap<NodeId, (AccessId, Content)>,
}

/// A client's put at the writer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    /// The sequence number of the write.
    pub number: u64,
    /// The client's request.
    pub request: Request,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The number of times the node has started, which keeps access identifiers unique across restarts.
    pub starts: u32,
    /// The shared memory; used only at n1.
    pub memory: Memory,
    /// At the writer: the number of writes that it has begun.
    pub writes: u64,
    /// At the writer: the write in progress, recorded so that it can be finished after a crash.
    pub journal: Option<Write>,
    /// The writer: the last put of each session, so that a repeated put is written once.
    pub sessions: Sessions,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// Its own id.
    pub me: NodeId,
    /// The state that survives a crash.
    pub disk: Disk,
    /// The number of accesses the thread has issued since its start.
    pub issued: u32,
    /// The access that has not been answered yet. A thread has at most one.
    pub pending: Option<(AccessId, Access)>,
    /// The thread's present task.
    pub task: Option<Task>,
    /// Requests that wait for their turn, at most one of each client.
    pub queue: Vec<Request>,
    /// The value that the thread last saw of each register.
    pub copies: SortedMap<Text, Seen>,
    /// Its last answer.
    pub answered: Option<Answered>,
    /// The number of its answers since its start.
    pub answers: u32,
    /// The number of times since its start that the thread had to retry a read because the counter had
    /// changed.
    pub retries: u32,
}

/// The task of a thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Task {
    /// The read, write or recovery that the thread is carrying out.
    pub work: Work,
    /// The purpose of its pending access.
    pub step: Step,
    /// The words loaded so far.
    pub loaded: Vec<Option<Word>>,
    /// The index of the word that is loaded or stored next.
    pub next: u32,
    /// True if the thread holds the lock: from the answer that grants it until the thread issues the release.
    pub holds: bool,
    /// True if a write has issued its release, which should happen only after its last word.
    pub is_released: bool,
    /// The sequence lock's counter as it was loaded before the words.
    pub counter: Option<u64>,
}

/// The kind of work that a thread is doing, with the client requests that it serves.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Work {
    /// A read of one register, for one or more clients.
    Read(Vec<Request>),
    /// A client's write.
    Write(Write),
    /// Recovery after a restart: the thread releases what it may still hold. No client is waiting.
    Mend,
}

/// The purpose of a thread's pending access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    /// Takes the lock by compare-and-swap.
    Acquire,
    /// The first half of taking the lock non-atomically: loads the lock.
    Test,
    /// The second half of taking the lock non-atomically: stores the thread's name in it.
    Set,
    /// It waits a while before it tries again.
    Spin,
    /// It loads the counter before the words.
    Before,
    /// It makes the counter odd.
    Odd,
    /// It loads or stores a word.
    Word,
    /// It loads the counter after the words.
    After,
    /// It releases the lock, or makes the counter even.
    Release,
}

/// The value that a read found.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Seen {
    /// The answer for the client.
    pub outcome: Outcome,
    /// The newest write among the words; `None` where the register was never written.
    pub write: Option<u64>,
    /// True for a torn read: the words come from several writes and hold different values.
    pub is_torn: bool,
}

/// An answer of a thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answered {
    /// The clients' requests.
    pub requests: Vec<Request>,
    /// The value that a read found, or a write left.
    pub seen: Seen,
}

impl Node {
    /// A node as it starts from its disk.
    pub fn starting(me: NodeId, mut disk: Disk) -> Self {
        disk.starts += 1;
        Node {
            me,
            disk,
            issued: 0,
            pending: None,
            task: None,
            queue: Vec::new(),
            copies: SortedMap::new(),
            answered: None,
            answers: 0,
            retries: 0,
        }
    }
}

impl Seen {
    /// The result of a read that loaded these words one after the other.
    pub fn of(words: &[Option<Word>]) -> Self {
        let value = |word: &Option<Word>| word.as_ref().map(|word| word.value.clone());
        let first = words.first().and_then(value);
        let is_torn = words.iter().any(|word| value(word) != first);
        let outcome = match first {
            _ if is_torn => Outcome::Found(Text::from(joined(words))),
            Some(value) => Outcome::Found(value),
            None => Outcome::Absent,
        };
        let write = words.iter().flatten().map(|word| word.write).max();
        Seen { outcome, write, is_torn }
    }
}

/// Formats the words' values side by side, or the value only once if all are the same.
pub fn joined(words: &[Option<Word>]) -> String {
    let value = |word: &Option<Word>| {
        word.as_ref().map_or_else(|| "-".to_owned(), |word| word.value.to_string())
    };
    let values: Vec<String> = words.iter().map(value).collect();
    match values.split_first() {
        Some((first, rest)) if rest.iter().all(|other| other == first) => first.clone(),
        _ => values.join("|"),
    }
}
