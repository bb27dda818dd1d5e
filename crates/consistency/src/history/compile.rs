//! Compiles a history for the checkers: keys and values become integers, and operations that constrain
//! nothing are dropped.

use std::collections::BTreeMap;

use stdx::compact_sort;

use super::object::Object;
use super::record::{Answer, Command, Contents, History, Record, Step, Text, Value};
use super::specification::{Effect, KeyEffect, Outcome, Specification};

/// The return time of an operation that never returned.
pub(crate) const PENDING: u64 = u64::MAX;

/// The record index of a synthetic barrier operation, which is not in the history.
pub(crate) const NO_RECORD: u32 = u32::MAX;

/// A compiled operation, with its keys and values replaced by integers.
#[derive(Clone, Debug)]
pub(crate) struct Op {
    /// The operation's index in `History::records`.
    pub record: u32,
    /// The operation's client and session, as an index into `Compiled::processes`.
    pub process: u32,
    pub call: u64,
    /// The time of the return, or [`PENDING`] if the operation never returned.
    pub returned: u64,
    /// True if the operation certainly took effect: it returned, or it is the only writer of a value
    /// that was read.
    pub required: bool,
    pub outcome: Outcome,
    pub steps: Vec<KeyEffect>,
    /// True for the event that takes a writing transaction's snapshot. The search must not place it
    /// eagerly like other reads, because an early snapshot can cause write conflicts.
    pub is_snapshot: bool,
}

impl Op {
    /// A synthetic no-op. Ordering m operations before a barrier and n after it takes m + n constraints
    /// instead of m × n.
    pub fn barrier(call: u64) -> Self {
        Op {
            record: NO_RECORD,
            process: u32::MAX,
            call,
            returned: call,
            required: true,
            outcome: Outcome::Done,
            steps: Vec::new(),
            is_snapshot: false,
        }
    }

    /// True if the operation's result is possible in some states but not in others. A transfer with
    /// unknown outcome is possible in every state.
    pub fn observes(&self) -> bool {
        let constrains = |effect: Effect| {
            effect.observes()
                && (self.outcome != Outcome::Unknown
                    || !matches!(effect, Effect::Pay(_) | Effect::Receive(_)))
        };
        self.outcome == Outcome::Refused || self.steps.iter().any(|step| constrains(step.effect))
    }

    /// True if the operation may change the object's state.
    pub fn mutates(&self) -> bool {
        self.outcome != Outcome::Refused && self.steps.iter().any(|step| step.effect.mutates())
    }

    /// True if the search can place the operation without branching once its result matches the state: a
    /// completed read or refusal that is not the snapshot of a writing transaction.
    pub(crate) fn can_place_eagerly(&self) -> bool {
        self.required && !self.is_snapshot && !self.mutates()
    }
}

/// A history with its keys and values replaced by integers.
#[derive(Clone, Debug)]
pub(crate) struct Compiled {
    pub spec: Specification,
    /// The operations, sorted by call time.
    pub ops: Vec<Op>,
    /// The aborted transactions, kept to detect reads of their writes.
    pub aborted: Vec<Op>,
    /// The initial state of each key.
    pub start: Vec<u32>,
    /// The client and session that each process number stands for.
    pub processes: Vec<(u32, u32)>,
    /// True if an unordered queue has a dequeue with unknown result, and it matters which item was
    /// removed. The search tries only one item, so its failure then proves nothing.
    pub has_ambiguous_dequeue: bool,
}

impl Compiled {
    /// The cost of one search step on this history, relative to a step on a single register. It grows
    /// with the number of keys and the size of values, which a step copies and hashes.
    pub(crate) fn step_weight(&self) -> u64 {
        let size = |step: &KeyEffect| match step.effect {
            Effect::Read(value) => self.spec.texts.text(value).len() / 64,
            Effect::Items(items) => self.spec.sequences.items(items).len() / 8,
            _ => 0,
        };
        let largest = self.ops.iter().flat_map(|op| &op.steps).map(size).max().unwrap_or(0);
        (2 + self.spec.keys as usize / 8 + largest) as u64
    }
}

const WRONG_OPERATION: &str = "an operation is not one of this type of object";
const WRONG_ANSWER: &str = "an answer does not match its request";
const WRONG_INITIAL_STATE: &str = "what a key holds at first is not of this type of object";

/// A key's namespace (value, queue or lock) and its name.
type Key = (Object, Text);

struct Compiler<'a> {
    object: Object,
    spec: &'a mut Specification,
    keys: &'a mut BTreeMap<Key, u32>,
}

/// Compiles a history of operations on the given type of object.
///
/// # Errors
/// An operation, a result or the initial state does not fit that type.
pub(crate) fn compile(history: &History, object: Object) -> Result<Compiled, &'static str> {
    let mut spec = Specification::new();
    let mut keys = BTreeMap::new();
    let mut processes = BTreeMap::new();
    let mut order: Vec<u32> = (0..history.records.len() as u32).collect();
    compact_sort::by_number(&mut order, |index| history.records[*index as usize].call);
    let (mut ops, mut aborted) = (Vec::new(), Vec::new());
    if object == Object::List || object == Object::Bank {
        spec.seen_lists = Some(Vec::new());
    }
    spec.is_bag = object == Object::Bag;
    let is_open =
        |record: &Record| record.command == Command::Dequeue && record.answer == Answer::Unknown;
    let is_empty = |record: &Record| {
        record.command == Command::Dequeue && record.answer == Answer::Found(None)
    };
    let has_ambiguous_dequeue = spec.is_bag
        && history.records.iter().any(is_open)
        && history
            .records
            .iter()
            .any(|record| is_empty(record) || is_open(record) && record.returned.is_some());
    for index in order {
        let record = &history.records[index as usize];
        let next = processes.len() as u32;
        let process = *processes.entry((record.client, record.session)).or_insert(next);
        let mut compiler = Compiler { object, spec: &mut spec, keys: &mut keys };
        let (outcome, steps) = compiler.record(record)?;
        let op = Op {
            record: index,
            process,
            call: record.call,
            returned: record.returned.unwrap_or(PENDING),
            required: record.returned.is_some(),
            outcome,
            steps,
            is_snapshot: false,
        };
        if record.answer == Answer::Aborted {
            aborted.push(op);
        } else if !op.steps.is_empty() {
            ops.push(op);
        }
    }
    let start = start(history, object, &mut spec, &keys)?;
    spec.keys = start.len() as u32;
    if let Some(seen) = &mut spec.seen_lists {
        compact_sort::by(seen, Ord::cmp);
        seen.dedup();
    }
    spec.seen_texts = seen_texts(&spec, &ops);
    let mut steps = ops.iter().flat_map(|op| &op.steps);
    spec.has_transfers = steps.any(|step| matches!(step.effect, Effect::Pay(_)));
    let mut names = vec![(0, 0); processes.len()];
    for (name, index) in processes {
        names[index as usize] = name;
    }
    Ok(Compiled { spec, ops, aborted, start, processes: names, has_ambiguous_dequeue })
}

/// The initial state of each key, indexed by key id.
fn start(
    history: &History,
    object: Object,
    spec: &mut Specification,
    keys: &BTreeMap<Key, u32>,
) -> Result<Vec<u32>, &'static str> {
    let mut start = vec![0; keys.len().max(1)];
    let mut put = |kind: Object, key: &Text, key_state: u32| {
        if let Some(key) = keys.get(&(kind, key.clone())) {
            start[*key as usize] = key_state;
        }
    };
    if !history.begins_as(object) {
        return Err(WRONG_INITIAL_STATE);
    }
    for (key, value) in &history.initial {
        put(Object::Kv, key, spec.texts.number(value));
    }
    for (key, contents) in &history.contents {
        match contents {
            Contents::Items(items) => put(Object::Queue, key, sequence(spec, object, items)),
            Contents::Holder(client) => {
                put(Object::Lock, key, client.checked_add(1).ok_or(WRONG_INITIAL_STATE)?);
            }
        }
    }
    Ok(start)
}

/// Interns a list of items and returns its id. Sets and unordered queues are sorted first, so that
/// equal contents get equal ids.
fn sequence(spec: &mut Specification, object: Object, items: &[Text]) -> u32 {
    let mut numbers: Vec<u32> = items.iter().map(|text| spec.texts.number(text)).collect();
    if object == Object::Set || object == Object::Bag {
        compact_sort::numbers(&mut numbers);
    }
    if object == Object::Set {
        numbers.dedup();
    }
    let number = spec.sequences.number(&numbers);
    if let Some(seen) = spec.seen_lists.as_mut().filter(|_| object != Object::Set) {
        seen.push(numbers);
    }
    number
}

/// The sorted values that some operation reads, or expects in a compare-and-set.
fn seen_texts(spec: &Specification, ops: &[Op]) -> Vec<Text> {
    let texts = &spec.texts;
    let mut seen: Vec<Text> = Vec::new();
    for step in ops.iter().flat_map(|op| &op.steps) {
        match step.effect {
            Effect::ReadSiblings(values) => {
                let values = spec.sequences.items(values).iter();
                seen.extend(values.map(|value| texts.text(*value).clone()));
            }
            Effect::Read(value) | Effect::Cas(value, _) => seen.push(texts.text(value).clone()),
            Effect::FailedCas(value) | Effect::MaybeCas(value, _) => {
                seen.push(texts.text(value).clone())
            }
            _ => {}
        }
    }
    compact_sort::by(&mut seen, Ord::cmp);
    seen.dedup();
    seen
}

impl Compiler<'_> {
    fn record(&mut self, record: &Record) -> Result<(Outcome, Vec<KeyEffect>), &'static str> {
        if let Command::Transaction(steps) = &record.command {
            return self.transaction(steps, &record.answer);
        }
        let known = match (&record.answer, record.returned) {
            (Answer::Aborted, _) => return Ok((Outcome::Done, Vec::new())),
            (_, None) => &Answer::Unknown,
            (answer, Some(_)) => answer,
        };
        let kind = match (self.object, &record.command) {
            (Object::Store, Command::Lock | Command::Unlock) => Object::Lock,
            (Object::Store, Command::Enqueue(_) | Command::Dequeue) => Object::Queue,
            (Object::Store, _) => Object::Kv,
            (Object::Bank, Command::Append(_) | Command::Cas(..)) => return Err(WRONG_OPERATION),
            (kind, _) => kind,
        };
        let effect = match kind {
            Object::Lock => {
                let holder = record.client.checked_add(1).ok_or(WRONG_OPERATION)?;
                lock(&record.command, known, holder)?
            }
            Object::Mutex => self.mutex(&record.command, known)?,
            Object::Set | Object::Queue | Object::Bag | Object::List => {
                self.items(kind, &record.command, known)?
            }
            Object::Consensus => self.proposal(&record.command, known)?,
            _ => self.value(&record.command, known)?,
        };
        let key = self.key(namespace(kind), &record.key);
        Ok((Outcome::Done, effect.map(|effect| KeyEffect { key, effect }).into_iter().collect()))
    }

    fn key(&mut self, namespace: Object, key: &Text) -> u32 {
        let next = self.keys.len() as u32;
        *self.keys.entry((namespace, key.clone())).or_insert(next)
    }

    fn number(&mut self, value: &Value) -> u32 {
        value.as_ref().map_or(0, |text| self.spec.texts.number(text))
    }

    fn value(
        &mut self,
        command: &Command,
        answer: &Answer,
    ) -> Result<Option<Effect>, &'static str> {
        Ok(Some(match (command, answer) {
            (Command::Read, Answer::Unknown) => return Ok(None),
            (Command::Read, Answer::Found(value)) => Effect::Read(self.number(value)),
            (Command::Read, Answer::Items(values)) if !values.is_empty() => {
                Effect::ReadSiblings(sequence(self.spec, Object::Set, values))
            }
            (Command::Write(value), Answer::Done | Answer::Unknown) => {
                Effect::Write(self.number(value))
            }
            (Command::Append(text), Answer::Done | Answer::Unknown) => {
                Effect::AppendText(self.spec.texts.number(text))
            }
            (Command::Cas(expected, value), answer) => {
                let (expected, value) = (self.number(expected), self.number(value));
                match answer {
                    Answer::Done => Effect::Cas(expected, value),
                    Answer::Refused => Effect::FailedCas(expected),
                    Answer::Unknown => Effect::MaybeCas(expected, value),
                    _ => return Err(WRONG_ANSWER),
                }
            }
            (Command::Read | Command::Write(_) | Command::Append(_), _) => {
                return Err(WRONG_ANSWER);
            }
            _ => return Err(WRONG_OPERATION),
        }))
    }

    /// Models consensus as a re-entrant lock that is never released: a winning proposal acquires the
    /// lock for its value, and a losing one reads the holder.
    fn proposal(
        &mut self,
        command: &Command,
        answer: &Answer,
    ) -> Result<Option<Effect>, &'static str> {
        let Command::Propose(proposed) = command else { return Err(WRONG_OPERATION) };
        let number = self.spec.texts.number(proposed);
        Ok(Some(match answer {
            Answer::Unknown => Effect::MaybeAcquire(number),
            Answer::Found(Some(decided)) if decided == proposed => Effect::Acquire(number),
            Answer::Found(Some(decided)) => Effect::Read(self.spec.texts.number(decided)),
            _ => return Err(WRONG_ANSWER),
        }))
    }

    /// Models a mutex without an owner as a register: lock and unlock are compare-and-set operations
    /// between nil and "held".
    fn mutex(
        &mut self,
        command: &Command,
        answer: &Answer,
    ) -> Result<Option<Effect>, &'static str> {
        let held = self.spec.texts.number(&Text::from("held"));
        let (expected, value) = match command {
            Command::Lock => (0, held),
            Command::Unlock => (held, 0),
            _ => return Err(WRONG_OPERATION),
        };
        Ok(Some(match answer {
            Answer::Done => Effect::Cas(expected, value),
            Answer::Refused => Effect::FailedCas(expected),
            Answer::Unknown => Effect::MaybeCas(expected, value),
            _ => return Err(WRONG_ANSWER),
        }))
    }

    fn items(
        &mut self,
        kind: Object,
        command: &Command,
        answer: &Answer,
    ) -> Result<Option<Effect>, &'static str> {
        let item = |compiler: &mut Self, text| compiler.spec.texts.number(text);
        let kind = if kind == Object::Bag { Object::Queue } else { kind };
        Ok(Some(match (kind, command, answer) {
            (Object::Set, Command::Add(text), Answer::Done | Answer::Unknown) => {
                Effect::Add(item(self, text))
            }
            (Object::Set, Command::Remove(text), Answer::Done | Answer::Unknown) => {
                Effect::Remove(item(self, text))
            }
            (Object::Set, Command::Contains(text), Answer::Present(true)) => {
                Effect::Has(item(self, text))
            }
            (Object::Set, Command::Contains(text), Answer::Present(false)) => {
                Effect::Lacks(item(self, text))
            }
            (Object::Set, Command::Contains(_) | Command::ReadAll, Answer::Unknown) => {
                return Ok(None);
            }
            (Object::List, Command::ReadAll, Answer::Unknown) => return Ok(None),
            (Object::Set | Object::List, Command::ReadAll, Answer::Items(items)) => {
                Effect::Items(sequence(self.spec, self.object, items))
            }
            (Object::List, Command::Append(text), Answer::Done | Answer::Unknown)
            | (Object::Queue, Command::Enqueue(text), Answer::Done | Answer::Unknown) => {
                Effect::Push(item(self, text))
            }
            (Object::Queue, Command::Dequeue, Answer::Unknown) => Effect::PopAny,
            (Object::Queue, Command::Dequeue, Answer::Found(None)) => Effect::PopNone,
            (Object::Queue, Command::Dequeue, Answer::Found(Some(text))) => {
                Effect::Pop(item(self, text))
            }
            (Object::Set, Command::Add(_) | Command::Remove(_) | Command::Contains(_), _)
            | (Object::Set | Object::List, Command::ReadAll, _)
            | (Object::List, Command::Append(_), _)
            | (Object::Queue, Command::Enqueue(_) | Command::Dequeue, _) => {
                return Err(WRONG_ANSWER);
            }
            _ => return Err(WRONG_OPERATION),
        }))
    }

    fn transaction(
        &mut self,
        steps: &[Step],
        answer: &Answer,
    ) -> Result<(Outcome, Vec<KeyEffect>), &'static str> {
        if self.object != Object::Bank && self.object != Object::Store {
            return Err(WRONG_OPERATION);
        }
        let outcome = match answer {
            Answer::Done | Answer::Aborted => Outcome::Done,
            Answer::Refused => Outcome::Refused,
            Answer::Unknown => Outcome::Unknown,
            _ => return Err(WRONG_ANSWER),
        };
        let mut effects = Vec::new();
        for step in steps {
            let (namespace, key, effect) = match step {
                Step::Read(_, None) | Step::ReadList(_, None) => continue,
                Step::Read(key, Some(value)) => (Object::Kv, key, Effect::Read(self.number(value))),
                Step::Write(key, value) => (Object::Kv, key, Effect::Write(self.number(value))),
                // The `Store` object type does not support lists.
                Step::Append(..) | Step::ReadList(..) if self.object == Object::Store => {
                    return Err(WRONG_OPERATION);
                }
                Step::Append(key, text) => {
                    (Object::Queue, key, Effect::Push(self.spec.texts.number(text)))
                }
                Step::ReadList(key, Some(items)) => {
                    (Object::Queue, key, Effect::Items(sequence(self.spec, self.object, items)))
                }
                Step::Transfer(payer, payee, amount) => {
                    let key = self.key(Object::Kv, payer);
                    effects.push(KeyEffect { key, effect: Effect::Pay(*amount) });
                    (Object::Kv, payee, Effect::Receive(*amount))
                }
            };
            let key = self.key(namespace, key);
            effects.push(KeyEffect { key, effect });
        }
        Ok((outcome, effects))
    }
}

/// The namespace of an object's keys. The same name may denote one value, one collection and one lock.
fn namespace(kind: Object) -> Object {
    match kind {
        Object::Set | Object::Queue | Object::Bag | Object::List => Object::Queue,
        Object::Lock => Object::Lock,
        _ => Object::Kv,
    }
}

fn lock(command: &Command, answer: &Answer, holder: u32) -> Result<Option<Effect>, &'static str> {
    Ok(Some(match (command, answer) {
        (Command::Lock, Answer::Done) => Effect::Acquire(holder),
        (Command::Lock, Answer::Refused) => Effect::AcquireRefused(holder),
        (Command::Lock, Answer::Unknown) => Effect::MaybeAcquire(holder),
        (Command::Unlock, Answer::Done) => Effect::Release(holder),
        (Command::Unlock, Answer::Refused) => Effect::ReleaseRefused(holder),
        (Command::Unlock, Answer::Unknown) => Effect::MaybeRelease(holder),
        (Command::Lock | Command::Unlock, _) => return Err(WRONG_ANSWER),
        _ => return Err(WRONG_OPERATION),
    }))
}
