//! The figure of shared memory: the memory word by word, and below it the threads with what they have loaded.

use super::state::{Disk, joined};
use super::{MEMORY, Node, SharedMemory, Step, Task, WRITER, Work, rules, view};
use crate::model::ids::{ClientId, NodeId, NodeSet};
use crate::model::operation::{Operation, Outcome, Text};
use crate::model::picture::CellState::{Bad, Locked, Missing, Open, Settled};
use crate::model::picture::StepState::{Current, Done, Pending, Stuck};
use crate::model::picture::{
    Chip, Group, NodePicture, Part, Picture, Row, StoredValue, TableStyle, Tile, TraceKind,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::parts::{self, row};
use crate::protocols::role_names::role_names;
use crate::protocols::{arrows, copies};
use stdx::phrase;

type Seen<'a> = Observation<'a, SharedMemory>;

/// The figure shows several registers only if they have at most this many words in total.
const WORDS_MAX: u64 = 3;

pub fn node_picture(local: &LocalState<'_, SharedMemory>) -> NodePicture {
    if local.owner.node == MEMORY {
        return NodePicture::new("memory", local.node.map_or("", |_| "holds the data"))
            .with_values(words(local.disk));
    }
    let Some(node) = local.node else { return NodePicture::new("idle", "") };
    let mut thread = match node.task.as_ref().map(|task| (task.step, &task.work)) {
        None => NodePicture::new("idle", "is idle"),
        Some((Step::Spin, _)) => NodePicture::new("spins", "waits its turn"),
        Some((_, Work::Read(reads))) => {
            let read = &reads[0].operation;
            NodePicture::new(read, phrase!("reads {0}", read.key()))
        }
        Some((_, Work::Write(write))) => {
            let write = &write.request.operation;
            NodePicture::new(write, phrase!("writes {0}", write.key()))
        }
        Some((_, Work::Mend)) => NodePicture::new("recovers", "tidies up"),
    };
    for (index, (key, copy)) in (1..).zip(&node.copies) {
        let value =
            StoredValue::new(index, key, &copy.outcome.to_string(), copy.write.unwrap_or(0));
        thread.values.push(StoredValue { is_committed: !copy.is_torn, ..value });
    }
    thread
}

/// The memory's words by address. The words of a register are committed if all are from one write.
pub fn words(disk: &Disk) -> Vec<StoredValue> {
    let mut words = Vec::new();
    for (key, register) in &disk.memory.registers {
        let write = |index: usize| register[index].as_ref().map(|word| word.write);
        let is_committed = (1..register.len()).all(|index| write(index) == write(0));
        for (index, word) in register.iter().enumerate() {
            let (text, colour) = word.as_ref().map_or(("-", 0), |word| (&word.value, word.write));
            let value =
                StoredValue::new(words.len() as u64 + 1, &address(key, index), text, colour);
            words.push(StoredValue { is_committed, is_absent: word.is_none(), ..value });
        }
    }
    words
}

fn address(key: &str, word: usize) -> String {
    format!("{key}[{word}]")
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let setting = |place: u8| seen.settings()[usize::from(place)];
    let has_counter = setting(rules::PROTOCOL) == rules::PROTOCOL_SEQUENCE_LOCK;
    let words = u64::from(setting(rules::WORDS));
    let count = seen.keys().min(WORDS_MAX / words).max(1);
    let memory = &seen.disk(MEMORY).memory;
    let keys = copies::shown_keys(seen.history(), &mut memory.registers.keys(), count);
    let mut figure = parts::tiers(&["", "Threads"], &[]);
    let roles = seen.ids().map(|id| match id {
        MEMORY => "memory",
        WRITER => "writer",
        _ => "reader",
    });
    figure.names = role_names(&Vec::from_iter(roles), seen.history(), &[]);
    let (guard, summary) = match (has_counter, memory.counter, memory.lock) {
        (true, count, _) if count % 2 == 1 => {
            (row("counter", &phrase!("{0}, odd", count), 0, Locked), "The counter is odd.".into())
        }
        (true, count, _) => (
            row("counter", &phrase!("{0}, even", count), 0, Settled),
            "The counter is even.".into(),
        ),
        (false, _, Some(id)) => (
            row("lock", &phrase!("held by {0}", id), 0, Locked),
            phrase!("{0} holds the lock.", id),
        ),
        (false, _, None) => (row("lock", "free", 0, Settled), "The lock is free.".into()),
    };
    let is_guarded = guard.state == Locked;
    let mut cells = Vec::new();
    let own = node_picture(&seen.local(MEMORY));
    let mut status = own.activity.clone();
    for key in keys {
        let is_whole = own.value(&address(key, 0)).is_none_or(|word| word.is_committed);
        if !is_whole {
            status = phrase!("{0} is half written", key);
        }
        // A half-written register is harmless while the lock or the counter keeps readers away.
        let state = match (is_whole, is_guarded) {
            (true, _) => Settled,
            (false, true) => Open,
            (false, false) => Bad,
        };
        for place in 0..words as usize {
            let address = address(key, place);
            cells.push(match own.value(&address).filter(|word| !word.is_absent) {
                // Quote the value, or the page might take it for a word to translate.
                Some(word) => row(format!("“{}”", word.text), &address, word.colour, state),
                None => row("∅", &address, 0, Missing),
            });
        }
    }
    let contents =
        vec![parts::styled_table(TableStyle::Columns, 2, cells), parts::table(1, vec![guard])];
    figure.tiles.push(parts::tile(MEMORY, 0, &status, contents));
    figure.tiles.extend(seen.ids().skip(1).map(|id| thread(seen, id, has_counter, words)));
    let threads = || seen.ids().skip(1).filter_map(|id| Some((id, seen.node(id)?)));
    let holders: NodeSet =
        threads().filter(|(_, node)| view::holds(node)).map(|(id, _)| id).collect();
    if !holders.is_empty() {
        let mut group = Group { tier: 1, ..Group::new("critical section", holders) };
        if holders.len() > 1 {
            (group.is_bad, group.note) = (true, "more than one thread".into());
        }
        figure.parts.push(group.into());
    }
    for (id, node) in threads() {
        if is_guarded && node.task.as_ref().is_some_and(|task| task.step == Step::Spin) {
            let words = if has_counter { "spins" } else { "locked out" };
            figure.traces.push(arrows::trace(id, MEMORY, 0, words, TraceKind::Blocked));
        }
        for client in torn(seen, node) {
            figure.client(client.0).warning = "torn".into();
        }
    }
    // The thread's card already shows the operation that its client is waiting for.
    for task in threads().filter_map(|(_, node)| node.task.as_ref()) {
        let client = match &task.work {
            Work::Read(reads) => reads[0].client,
            Work::Write(write) => write.request.client,
            Work::Mend => continue,
        };
        figure.client(client.0).is_bystander = true;
    }
    figure.summary = summary;
    figure
}

/// The clients whose last answer is this thread's torn read.
fn torn(seen: &Seen<'_>, node: &Node) -> Vec<ClientId> {
    let Some(answered) = node.answered.as_ref().filter(|it| it.seen.is_torn) else {
        return Vec::new();
    };
    let has_it = |client: &ClientId| {
        let last = arrows::latest(seen.history(), *client).and_then(|it| it.completion.as_ref());
        last.is_some_and(|done| done.outcome == answered.seen.outcome)
    };
    answered.requests.iter().map(|it| it.client).filter(has_it).collect()
}

fn thread(seen: &Seen<'_>, id: NodeId, has_counter: bool, words: u64) -> Tile {
    let node = seen.node(id);
    let task = node.and_then(|node| node.task.as_ref());
    let status = node_picture(&seen.local(id)).status;
    let rows = node.and_then(|node| value(node, words)).into_iter().collect();
    let mut parts = vec![track(seen, id, task, has_counter, words), parts::table(1, rows)];
    // Once the run has several operations, a reader that has had none is drawn without details.
    let is_unused = task.is_none() && node.is_some_and(|node| node.answered.is_none());
    if is_unused && seen.history().records().len() > 1 && id != WRITER {
        parts.clear();
    }
    Tile { chip: Chip::None, leads: Some(false), ..parts::tile(id, 1, &status, parts) }
}

/// The progress track of a thread, in three stages: entering (such as taking the lock), accessing the words,
/// and leaving. A thread skips the first stage if the rule that requires it is off.
fn track(seen: &Seen<'_>, id: NodeId, task: Option<&Task>, has_counter: bool, words: u64) -> Part {
    let writes = task.map_or(id == WRITER, |task| !matches!(task.work, Work::Read(_)));
    let [enter, access, leave] = match (has_counter, writes) {
        (false, false) => ["lock", "load", "unlock"],
        (false, true) => ["lock", "store", "unlock"],
        (true, false) => ["check", "load", "recheck"],
        (true, true) => ["odd", "store", "even"],
    };
    let is_odd = seen.disk(MEMORY).memory.counter % 2 == 1;
    let states = task.map_or([Pending; 3], |task| {
        let has_entered = task.holds || task.counter.is_some() || (has_counter && writes && is_odd);
        match task.step {
            Step::Spin => [Stuck, Pending, Pending],
            Step::Acquire | Step::Test | Step::Set | Step::Before | Step::Odd => {
                [Current, Pending, Pending]
            }
            Step::Word => [if has_entered { Done } else { Pending }, Current, Pending],
            _ if matches!(task.work, Work::Mend) => [Pending, Pending, Current],
            Step::After | Step::Release if u64::from(task.next) < words => [Done, Stuck, Current],
            Step::After | Step::Release => [Done, Done, Current],
        }
    });
    parts::track(&[(enter, states[0]), (access, states[1]), (leave, states[2])])
}

/// The row that shows a thread's value: what its write will store, the words that its read has loaded so far,
/// or else its last result.
fn value(node: &Node, words: u64) -> Option<Row> {
    let cell = |key: &Text, text: &str, found: &super::Seen, note, state| {
        let (note, state) = if found.is_torn { ("torn", Bad) } else { (note, state) };
        row(format!("{key} = {text}"), note, found.write.unwrap_or(0), state)
    };
    if let Some(task) = &node.task {
        let reads = match &task.work {
            Work::Read(reads) => reads,
            Work::Write(write) => {
                let Operation::Put { key, value } = &write.request.operation else { return None };
                let note = match task.step {
                    Step::Word => "being stored",
                    Step::Release => "stored",
                    _ => "to be stored",
                };
                return Some(row(format!("{key} = {value}"), note, 0, Open));
            }
            Work::Mend => return None,
        };
        let key = reads[0].operation.key();
        if task.loaded.is_empty() {
            return Some(row(format!("{key} = ?"), "not loaded", 0, Missing));
        }
        let (rest, note) =
            if (task.loaded.len() as u64) < words { ("|…", "loading") } else { ("", "loaded") };
        let (text, found) = (joined(&task.loaded) + rest, super::Seen::of(&task.loaded));
        return Some(cell(key, &text, &found, note, Open));
    }
    let answered = node.answered.as_ref()?;
    let operation = &answered.requests.last()?.operation;
    let note = if operation.is_read() { "returned" } else { "written" };
    let text = match (&answered.seen.outcome, operation) {
        (_, Operation::Put { value, .. }) | (Outcome::Found(value), _) => &**value,
        _ => "∅",
    };
    Some(cell(operation.key(), text, &answered.seen, note, Settled))
}
