//! Shared memory: one writer and many readers on the words of one machine, step by step.
//!
//! **Problem.** A value takes several words, and a processor reads or writes one word at a time. A reader
//! that comes between two stores gets the front of one value and the back of another: a *torn* read. A read
//! that is answered from the reader's own copy is *stale*. Readers must get whole, current values.
//!
//! **Roles.** n1 is the *memory*: words, a lock, a counter. n2 is the *writer* thread, the others are
//! *reader* threads. Each access (a load, a store, a compare-and-swap) is a message to the memory and its
//! answer, so that one delivery is one step, and every interleaving can be played manually. A thread issues
//! an access when its last one is answered, which gives program order. The memory performs one access at a
//! time in one order for all, which gives sequential consistency.
//!
//! **Phases.** [`thread`], with the *lock* (a spin lock): a thread takes the lock by compare-and-swap from
//! free to its own name, loads or stores its words, and frees the lock; one that finds it taken tries again
//! later. With the *sequence lock*: the writer makes a counter odd, stores its words, and makes the counter
//! even again; a reader loads the counter, goes on if it is even, loads the words, loads the counter again,
//! and retries if it has changed. A reader of a sequence lock stores nothing, so that readers never wait for
//! each other nor the writer for them. [`memory`] performs the accesses. With the rules switched off, the
//! accesses are not synchronised at all.
//!
//! **Why it is safe.** With the lock, no other thread accesses the words between the first and the last one.
//! With the sequence lock another thread may, but every write changes the counter before its first word and
//! after its last one, so a reader that sees the same even number before and after had no write in between.
//! Each condition that this argument needs is one of [`rules::RULES`].
//!
//! **Faults.** A crash of n1 only pauses the machine's memory: its words are its disk and all survive. A
//! thread that crashes forgets what it was doing, but keeps, in memory that outlives it, how often it has
//! started and the writer's *journal*: the write it is in the middle of. The lock holds its owner's name. So
//! a restarted writer writes the interrupted value again before it releases, and a restarted reader releases
//! its own lock. Lost messages are handled as by a bus that retries: a timer issues the access again with the
//! same number, and the memory performs it only once. The first access after a restart cancels those from
//! before the crash. A put that a client repeats is recognised by its session. A thread that loses even its
//! count of starts is ignored from then on.
//!
//! **Left out.** Weak memory. Real processors and compilers reorder accesses to different words, and a real
//! sequence lock needs more than these steps: in the writer a release fence after the odd store and a release
//! store at the end; in the reader an acquire load first, and an acquire fence between the words and the
//! second load; and the words themselves as relaxed atomics, since a plain read that races is undefined in
//! C++ and Rust (Boehm 2012). Also left out are several writers, which need a lock among themselves, fair
//! locks, and the wait-free constructions of Lamport 1986.
//!
//! **Source.** Dijkstra, *Solution of a Problem in Concurrent Programming Control*, CACM 8(9), 1965; Lamport,
//! *Concurrent Reading and Writing*, CACM 20(11), 1977, the ancestor of the sequence lock with two version
//! numbers; Lamport, *On Interprocess Communication*, Distributed Computing 1, 1986 (safe, regular and atomic
//! registers); Herlihy, *Wait-Free Synchronization*, 1991, for compare-and-swap; Hemminger's sequence lock in
//! Linux (`Documentation/locking/seqlock.rst`); Boehm, *Can Seqlocks Get Along with Programming Language
//! Memory Models?*, MSPC 2012; Golab and Ramaraju, *Recoverable Mutual Exclusion*, PODC 2016, for locks whose
//! owners crash.

mod figure;
mod invariants;
mod memory;
mod message;
mod rules;
mod state;
mod thread;
mod view;
mod wording;

pub use invariants::Ghost;
pub use message::{Access, Message};
pub use state::{Disk, Node, Seen, Step, Task, Word, Work};

use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::operation::{GET, Operation, PUT, Text};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, Meter, NodeView, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{Cluster, Context, Descriptor, Protocol, Request, TimerKind};
use stdx::{Phrase, phrase};

/// The timer on which a thread issues an unanswered access again.
pub const REISSUE: TimerId = TimerId(0);
/// The timer on which a thread retries after it found the lock taken or the counter odd.
pub const SPIN: TimerId = TimerId(1);

/// The node that is the memory.
const MEMORY: NodeId = NodeId(0);
/// The node that is the writer thread.
const WRITER: NodeId = NodeId(1);
/// The minimum number of nodes: the memory, the writer and one reader.
const NODES_MIN: u16 = 3;

/// The shared-memory protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct SharedMemory;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "shared_memory",
    title: "Shared memory: locks and sequence locks",
    source: "Dijkstra 1965; Lamport 1977 and 1986; Linux seqlock; Boehm 2012",
    guarantee: "Linearizable: no read is torn or stale; a writer paused mid-write blocks all other \
                threads, and with the lock so does a paused reader.",
    period: "write",
    nodes_default: 4,
    nodes_range: (NODES_MIN, 9),
    messages: message::KINDS,
    timers: &[
        TimerKind {
            name: "reissue",
            text: "A thread reissues an unanswered memory access, with the same number.",
        },
        TimerKind {
            name: "spin",
            text: "A thread checks again a lock that was held or a counter that was odd.",
        },
    ],
    commands: &[],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: &[GET, PUT],
};

impl Protocol for SharedMemory {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        let mut node = Node::starting(context.me, disk);
        if context.me == MEMORY {
            memory::spread(&mut node.disk.memory, context.setting(rules::WORDS) as usize);
        } else if node.disk.starts > 1 {
            thread::recover(context, &mut node);
        }
        node
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        _: NodeId,
        message: &Message,
    ) {
        match message {
            Message::Access { id, access } => memory::on_access(context, node, *id, access),
            Message::Answer { id, content } => thread::on_answer(context, node, *id, content),
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        match timer {
            REISSUE => thread::on_reissue_timeout(context, node),
            _ => thread::on_spin_timeout(context, node),
        }
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        thread::on_request(context, node, request);
    }

    /// There are no commands.
    fn on_command(&self, _: &mut Context<'_, Self>, _: &mut Node, _: u8, _: NodeId) {}

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, _: RuleSet) -> Disk {
        disk.clone()
    }

    fn waits_for_disk(&self, message: &Message, _: RuleSet) -> bool {
        // A load changes nothing. A store must wait until the writer's journal is durable, and an answer must
        // not reveal what the memory could still lose in a crash.
        !matches!(message, Message::Access { access: Access::Load(_), .. })
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        match message {
            // Access identifiers are never reused, so an answer to an access that is no longer pending has no
            // effect.
            Message::Answer { id, .. } => {
                node.pending.as_ref().is_none_or(|(pending, _)| pending != id)
            }
            Message::Access { id, .. } => memory::is_over(&node.disk.memory, *id, rules),
        }
    }

    fn hashes_all(&self) -> bool {
        true
    }

    fn check_invariants(
        &self,
        ghost: &mut Ghost,
        cluster: &Cluster<'_, Self>,
        touched: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    ) {
        invariants::observe(ghost, cluster, touched, report);
    }

    fn view(&self, node: &Node) -> NodeView {
        view::node_view(node)
    }

    fn disk_view(&self, disk: &Disk) -> NodeView {
        view::disk_view(disk)
    }

    fn whole_log(&self, disk: &Disk, _node: Option<&Node>) -> Option<WholeLog> {
        Some(view::whole_log(disk))
    }

    fn keeps_copy(&self, _node: &Node, _key: &str, owner: &Owner<'_>) -> bool {
        owner.node == MEMORY
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        figure::node_picture(local)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        // Draw no arrows for delivered messages: the nodes' cards already show the effect of each access.
        super::arrows::with_chosen(figure::figure(seen), seen, |_, _, has_arrived| !has_arrived)
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        wording::wording(step)
    }

    fn period_of(&self, message: &Message) -> u64 {
        message.period()
    }

    fn label(&self, message: &Message) -> MessageLabel {
        message.label()
    }

    fn message_kind(&self, message: &Message) -> u8 {
        message.kind()
    }

    fn tolerance(&self, fault: FaultKind, _: NodeId, _: &Cluster<'_, Self>) -> Tolerance {
        Tolerance::asynchronous(fault)
    }

    fn refuses(&self, nodes: u16, _: &[u32]) -> Option<Phrase> {
        (nodes < NODES_MIN).then(|| {
            phrase!(
                "n1 is the memory and n2 the writer: with {0|node|nodes} there is no reader.",
                nodes
            )
        })
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        let setting = |place: u8| settings.get(usize::from(place)).copied().unwrap_or_default();
        let words = setting(rules::WORDS);
        let is_one = words == 1;
        let tearing = if is_one {
            "A value is read and written in one step: no read can be torn, even without a protocol."
        } else {
            "A value is read and written in several steps: without a protocol a write can come \
             between two of them, and the read is torn."
        };
        let cost = if setting(rules::PROTOCOL) == rules::PROTOCOL_SEQUENCE_LOCK {
            "A read loads the counter, the words, and the counter again. It stores nothing, so nobody \
             waits for a reader; a reader waits while a write is under way, however long that takes, and \
             begins again when one came between."
        } else {
            "A read takes the lock, loads the words, and frees the lock. It stores twice: all \
             threads wait for each other."
        };
        let threads = nodes.saturating_sub(1);
        vec![
            Formula {
                text: "words = 1",
                filled: format!("{words} = 1").into(),
                holds: is_one,
                meaning: tearing.into(),
                quorums: Vec::new(),
                voters: 0,
            },
            Formula {
                text: "accesses of a read = words + 2",
                filled: format!("{} = {words} + 2", words + 2).into(),
                holds: true,
                meaning: phrase!("{0} {1|thread shares|threads share} the memory.", cost, threads),
                quorums: Vec::new(),
                voters: 0,
            },
        ]
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        let registers = cluster.disk(MEMORY).memory.registers.values();
        let (mut whole, mut count) = (0, 0);
        for register in registers {
            count += 1;
            whole += u64::from(!Seen::of(register).is_torn);
        }
        let threads = || cluster.ids().filter_map(|id| cluster.node(id));
        let at_words = |node: &&Node| matches!(&node.task, Some(task) if task.step == Step::Word);
        vec![
            Meter { name: "registers that are whole", value: whole, of: count },
            Meter {
                name: "threads reading or writing",
                value: threads().filter(at_words).count() as u64,
                of: u64::from(cluster.node_count()) - 1,
            },
            Meter {
                name: "holders of the lock",
                value: threads().filter(|node| view::holds(node)).count() as u64,
                of: 1,
            },
        ]
    }

    /// Parses an initial disk such as `x=old …`: for n1, the initial value of each register. Other nodes have
    /// none.
    fn parse_disk(&self, words: &[&str], _: u16) -> Result<Disk, Phrase> {
        let mut disk = Disk::default();
        for word in words {
            let (key, value) = word.split_once('=').ok_or("KEY=VALUE …, such as x=old")?;
            Operation::parse(&["put", key, value])?;
            let word = Word { write: 0, value: Text::from(value) };
            disk.memory.registers.insert(Text::from(key), vec![Some(word)]);
        }
        Ok(disk)
    }

    fn remembers(&self, disk: &Disk, owner: &Owner<'_>) -> Option<Vec<Remembered>> {
        if owner.node != MEMORY {
            return None;
        }
        let word = |(key, words): (&Text, &Vec<Option<Word>>)| {
            Some(Remembered::alone(key, words.first()?.as_ref()?.value.clone()))
        };
        Some(disk.memory.registers.iter().filter_map(word).collect())
    }
}
