//! The figure of shared memory: the memory word by word, and below it the threads with what they have loaded.

use super::state::joined;
use super::{MEMORY, Node, SharedMemory, Step, Task, WRITER, Work, rules, view};
use crate::model::figure::CellState::{Bad, Locked, Missing, Now, Open, Settled};
use crate::model::figure::{Cell, Figure, Part, PartKind, Tile};
use crate::model::ids::{ClientId, NodeId, NodeSet};
use crate::model::operation::{Operation, Outcome, Text};
use crate::protocol::observation::Observation;
use crate::protocols::parts::{self, row};
use crate::protocols::{arrows, copies};
use stdx::worded;

type Seen<'a> = Observation<'a, SharedMemory>;

/// The memory shows several registers only while they have at most so many words together.
const WORDS_MAX: u64 = 3;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let setting = |place: u8| seen.settings()[usize::from(place)];
    let has_counter = setting(rules::PROTOCOL) == rules::PROTOCOL_SEQUENCE_LOCK;
    let words = u64::from(setting(rules::WORDS));
    let count = seen.keys().min(WORDS_MAX / words).max(1);
    let memory = &seen.disk(MEMORY).memory;
    let keys = copies::shown_keys(seen.history(), &mut memory.registers.keys(), count);
    let mut figure = parts::tiers(&["Memory", "Threads"], &[]);
    let (guard, summary) = match (has_counter, memory.counter, memory.lock) {
        (true, count, _) if count % 2 == 1 => (
            row("counter", &worded!("{0}, odd", count), 0, Locked),
            "The counter is odd.".to_owned(),
        ),
        (true, count, _) => (
            row("counter", &worded!("{0}, even", count), 0, Settled),
            "The counter is even.".to_owned(),
        ),
        (false, _, Some(id)) => (
            row("lock", &worded!("held by {0}", id), 0, Locked),
            worded!("{0} holds the lock.", id),
        ),
        (false, _, None) => (row("lock", "free", 0, Settled), "The lock is free.".to_owned()),
    };
    let is_guarded = guard.state == Locked;
    let mut cells = Vec::new();
    let mut status = "memory".to_owned();
    for key in keys {
        let word = |place: usize| memory.registers.get(key)?.get(place)?.as_ref();
        let write = |place| word(place).map(|word| word.write);
        let is_whole = (1..words as usize).all(|place| write(place) == write(0));
        if !is_whole {
            status = worded!("{0} is half written", key);
        }
        // Half a write is harmless while the lock or the counter keeps readers away.
        let state = match (is_whole, is_guarded) {
            (true, _) => Settled,
            (false, true) => Open,
            (false, false) => Bad,
        };
        for place in 0..words as usize {
            let address = format!("{key}[{place}]");
            cells.push(match word(place) {
                // A bare value might be a word that the page translates.
                Some(word) => row(&format!("“{}”", word.value), &address, word.write, state),
                None => row("∅", &address, 0, Missing),
            });
        }
    }
    let contents = vec![parts::side_by_side(cells), parts::table(1, vec![guard])];
    figure.tiles.push(parts::tile(MEMORY, 0, &status, contents));
    figure.tiles.extend(seen.ids().skip(1).map(|id| thread(seen, id, has_counter, words)));
    let threads = || seen.ids().skip(1).filter_map(|id| Some((id, seen.node(id)?)));
    let holders: NodeSet =
        threads().filter(|(_, node)| view::holds(node)).map(|(id, _)| id).collect();
    if !holders.is_empty() {
        let mut group = Part::of_nodes(PartKind::Group, "critical section", 1, holders);
        if holders.len() > 1 {
            (group.state, group.note) = (Bad, "more than one thread".to_owned());
        }
        figure.parts.push(group);
    }
    for (id, node) in threads() {
        if node.task.as_ref().is_some_and(|task| task.step == Step::Spin) {
            let words = if has_counter || memory.lock.is_none() { "spins" } else { "locked out" };
            figure.arrows.push(arrows::trace(id, MEMORY, 0, words, Bad));
        }
        figure.arrows.extend(torn(seen, node));
    }
    // A thread's card has the operation for which its client waits.
    for task in threads().filter_map(|(_, node)| node.task.as_ref()) {
        figure.bystanders.extend(match &task.work {
            Work::Read(reads) => Some(u16::from(reads[0].client.0)),
            Work::Write(write) => Some(write.request.client.0.into()),
            Work::Mend => None,
        });
    }
    figure.summary = summary;
    figure
}

/// Remarks for the clients whose last answer is this thread's torn read.
fn torn(seen: &Seen<'_>, node: &Node) -> Vec<Cell> {
    let Some(answered) = node.answered.as_ref().filter(|it| it.seen.is_torn) else {
        return Vec::new();
    };
    let has_it = |client: &ClientId| {
        let last = arrows::latest(seen.history(), *client).and_then(|it| it.completion.as_ref());
        last.is_some_and(|done| done.outcome == answered.seen.outcome)
    };
    answered
        .requests
        .iter()
        .map(|it| it.client)
        .filter(has_it)
        .map(|it| arrows::remark(it, "torn"))
        .collect()
}

fn thread(seen: &Seen<'_>, id: NodeId, has_counter: bool, words: u64) -> Tile {
    let node = seen.node(id);
    let task = node.and_then(|node| node.task.as_ref());
    let status = match task.map(|task| (task.step, &task.work)) {
        None => "idle".to_owned(),
        Some((Step::Spin, _)) => "spins".to_owned(),
        Some((_, Work::Read(reads))) => reads[0].operation.to_string(),
        Some((_, Work::Write(write))) => write.request.operation.to_string(),
        Some((_, Work::Mend)) => "recovers".to_owned(),
    };
    let rows = node.and_then(|node| value(node, words)).into_iter().collect();
    let mut parts = vec![track(seen, id, task, has_counter, words), parts::table(1, rows)];
    // While others are at work, a thread that has had none stays small.
    let is_unused = task.is_none() && node.is_some_and(|node| node.answered.is_none());
    if is_unused && seen.history().records().len() > 1 && id != WRITER {
        parts.clear();
    }
    let role = if id == WRITER { "writer" } else { "reader" };
    Tile { chip: Some(role.to_owned()), leads: Some(false), ..parts::tile(id, 1, &status, parts) }
}

/// A thread's way in, through the words, and out. Without its rule, a thread skips the way in.
fn track(seen: &Seen<'_>, id: NodeId, task: Option<&Task>, has_counter: bool, words: u64) -> Part {
    let writes = task.map_or(id == WRITER, |task| !matches!(task.work, Work::Read(_)));
    let [enter, access, leave] = match (has_counter, writes) {
        (false, false) => ["lock", "load", "unlock"],
        (false, true) => ["lock", "store", "unlock"],
        (true, false) => ["check", "load", "recheck"],
        (true, true) => ["odd", "store", "even"],
    };
    let is_odd = seen.disk(MEMORY).memory.counter % 2 == 1;
    let states = task.map_or([Missing; 3], |task| {
        let has_entered = task.holds || task.counter.is_some() || (has_counter && writes && is_odd);
        match task.step {
            Step::Spin => [Bad, Missing, Missing],
            Step::Acquire | Step::Test | Step::Set | Step::Before | Step::Odd => {
                [Now, Missing, Missing]
            }
            Step::Word => [if has_entered { Settled } else { Missing }, Now, Missing],
            _ if matches!(task.work, Work::Mend) => [Missing, Missing, Now],
            Step::After | Step::Release if u64::from(task.next) < words => [Settled, Bad, Now],
            Step::After | Step::Release => [Settled, Settled, Now],
        }
    });
    parts::track(&[(enter, states[0]), (access, states[1]), (leave, states[2])])
}

/// What a write is to store, the words that a read has loaded so far, or else the thread's last result.
fn value(node: &Node, words: u64) -> Option<Cell> {
    let cell = |key: &Text, text: &str, found: &super::Seen, note, state| {
        let (note, state) = if found.is_torn { ("torn", Bad) } else { (note, state) };
        row(&format!("{key} = {text}"), note, found.write.unwrap_or(0), state)
    };
    if let Some(task) = &node.task {
        let reads = match &task.work {
            Work::Read(reads) => reads,
            Work::Write(write) => {
                let Operation::Put { key, value } = &write.request.operation else { return None };
                return Some(row(&format!("{key} = {value}"), "to be stored", 0, Open));
            }
            Work::Mend => return None,
        };
        let key = reads[0].operation.key();
        if task.loaded.is_empty() {
            return Some(row(&format!("{key} = ?"), "not loaded", 0, Missing));
        }
        let rest = if (task.loaded.len() as u64) < words { "|…" } else { "" };
        let (text, found) = (joined(&task.loaded) + rest, super::Seen::of(&task.loaded));
        return Some(cell(key, &text, &found, "loaded", Open));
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
