//! The effect of each operation on an object: the sequential specification, with states as numbers.
//! can be asked is defined in [`super::deed`], which stores execute too.
//!
//! The state of one key is a number: of a text where it holds a value, of a sequence where it holds
//! items, one more than its holder where it is a lock; 0 is nil, empty and free. With one key that
//! number is the state; with several the state is the number of the sequence of them.
//!
//! Appending could make endless states. But a value that is not the beginning of any value ever
//! seen can never be seen, whatever is appended to it: all such values are one state, [`LOST`];
//! unless there are transfers, which see what an account holds without telling.

use super::intern::{Sequences, Texts};
use super::record::Text;
use super::semantics::{Cells, Deed, Told, perform};

/// A value that no answer of the history can ever show, until it is overwritten.
const UNOBSERVABLE: u32 = u32::MAX;

/// The effect of one step on one key. Numbers are of texts, items, sequences or holders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// Finds this value.
    Read(u32),
    Write(u32),
    /// Finds the first value and writes the second.
    Cas(u32, u32),
    /// Finds any value but this.
    FailedCas(u32),
    /// Writes the second value where the first is there; nobody knows which happened.
    MaybeCas(u32, u32),
    AppendText(u32),
    Add(u32),
    Remove(u32),
    Has(u32),
    Lacks(u32),
    /// Finds exactly this sequence.
    Items(u32),
    /// Finds a value of this sequence, and some moment before it each of the others.
    ReadSiblings(u32),
    Push(u32),
    /// Takes this item.
    Pop(u32),
    PopNone,
    /// Takes the first item, if there is one; nobody knows which.
    PopAny,
    Acquire(u32),
    /// Finds it held by another.
    AcquireRefused(u32),
    MaybeAcquire(u32),
    Release(u32),
    /// Finds it free or held by another.
    ReleaseRefused(u32),
    MaybeRelease(u32),
    /// Takes an amount away; impossible where there is less.
    Pay(u64),
    Receive(u64),
}

impl Effect {
    /// True if it may change a state.
    pub fn mutates(self) -> bool {
        match self {
            Effect::Read(_)
            | Effect::FailedCas(_)
            | Effect::Has(_)
            | Effect::Lacks(_)
            | Effect::Items(_) => false,
            Effect::PopNone
            | Effect::AcquireRefused(_)
            | Effect::ReleaseRefused(_)
            | Effect::ReadSiblings(_) => false,
            Effect::Cas(expected, value) => expected != value,
            _ => true,
        }
    }

    /// The value that it may put in the place of another.
    pub fn written(self) -> Option<u32> {
        match self {
            Effect::Write(value) | Effect::MaybeCas(_, value) => Some(value),
            Effect::Cas(expected, value) if expected != value => Some(value),
            _ => None,
        }
    }

    /// True if it fits some states and not others.
    pub fn observes(self) -> bool {
        !matches!(
            self,
            Effect::Write(_)
                | Effect::MaybeCas(..)
                | Effect::AppendText(_)
                | Effect::Add(_)
                | Effect::Remove(_)
                | Effect::Push(_)
                | Effect::PopAny
                | Effect::MaybeAcquire(_)
                | Effect::MaybeRelease(_)
        )
    }
}

/// One step of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeyEffect {
    pub key: u32,
    pub effect: Effect,
}

/// The end of a whole operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// Every step took effect.
    Done,
    /// A step was impossible, and nothing changed.
    Refused,
    /// One or the other.
    Unknown,
}

/// The specification, and all states that were met.
#[derive(Clone, Debug)]
pub(crate) struct Specification {
    pub texts: Texts,
    pub sequences: Sequences,
    /// The number of keys of a state.
    pub keys: u32,
    /// The values that were seen where texts are appended, in order.
    pub seen_texts: Vec<Text>,
    /// The sequences that were seen where items are appended to a list, in order; `None` where what
    /// is pushed is taken out again.
    pub seen_lists: Option<Vec<Vec<u32>>>,
    /// True if values are seen without being told.
    pub has_transfers: bool,
    /// True if items leave in any order: they are kept in that of their numbers.
    pub is_bag: bool,
    scratch: Vec<u32>,
    items: Vec<u32>,
}

impl Specification {
    pub fn new() -> Self {
        Specification {
            texts: Texts::new(),
            sequences: Sequences::new(),
            keys: 1,
            seen_texts: Vec::new(),
            seen_lists: None,
            has_transfers: false,
            is_bag: false,
            scratch: Vec::new(),
            items: Vec::new(),
        }
    }

    pub fn bytes(&self) -> u64 {
        self.sequences.bytes() + u64::from(self.texts.len()) * 64
    }

    /// The state in which keys hold these values.
    pub fn state(&mut self, key_states: &[u32]) -> u32 {
        if self.keys == 1 { key_states[0] } else { self.sequences.number(key_states) }
    }

    /// The value of a key.
    pub fn key_state(&self, state: u32, key: u32) -> u32 {
        if self.keys == 1 { state } else { self.sequences.items(state)[key as usize] }
    }

    /// The state after an operation; `None` where its answers do not fit.
    #[inline]
    pub fn apply(&mut self, state: u32, outcome: Outcome, steps: &[KeyEffect]) -> Option<u32> {
        if self.keys == 1
            && outcome == Outcome::Done
            && let [step] = steps
        {
            return self.apply_effect(state, step.effect);
        }
        self.apply_steps(state, outcome, steps)
    }

    fn apply_steps(&mut self, state: u32, outcome: Outcome, steps: &[KeyEffect]) -> Option<u32> {
        let mut key_states = std::mem::take(&mut self.scratch);
        key_states.clear();
        match self.keys {
            1 => key_states.push(state),
            _ => key_states.extend_from_slice(self.sequences.items(state)),
        }
        let mut fits = true;
        let mut is_transfer_refused = false;
        for step in steps {
            let key_state = &mut key_states[step.key as usize];
            match self.apply_effect(*key_state, step.effect) {
                Some(next) => *key_state = next,
                None => {
                    is_transfer_refused =
                        matches!(step.effect, Effect::Pay(_) | Effect::Receive(_));
                    fits = is_transfer_refused;
                    break;
                }
            }
        }
        let next = match (fits, is_transfer_refused, outcome) {
            (false, ..) | (true, true, Outcome::Done) | (true, false, Outcome::Refused) => None,
            (true, true, _) => Some(state),
            (true, false, _) => Some(self.state(&key_states)),
        };
        self.scratch = key_states;
        next
    }

    /// The contents of a key after a step; `None` where the step's answer does not fit. What a store can be
    /// asked is done again, and the answers are compared.
    #[inline]
    fn apply_effect(&mut self, key_state: u32, effect: Effect) -> Option<u32> {
        let (operation, recorded) = match effect {
            Effect::Push(item) if self.is_bag => return Some(self.put(key_state, item)),
            Effect::Pop(item) if self.is_bag => {
                return self.has(key_state, item).then(|| self.change(key_state, item, false));
            }
            Effect::Read(value) => (Deed::Read, Some(Told::Found(value))),
            Effect::Write(value) => (Deed::Write(value), None),
            Effect::Cas(expected, value) => (Deed::Cas(expected, value), Some(Told::Done)),
            Effect::FailedCas(expected) => (Deed::Cas(expected, expected), Some(Told::Refused)),
            Effect::MaybeCas(expected, value) => (Deed::Cas(expected, value), None),
            Effect::AppendText(text) => (Deed::Append(text), None),
            Effect::Push(item) => (Deed::Enqueue(item), None),
            Effect::Pop(item) => (Deed::Dequeue, Some(Told::Found(item))),
            Effect::PopNone => (Deed::Dequeue, Some(Told::Empty)),
            Effect::PopAny => (Deed::Dequeue, None),
            Effect::Acquire(holder) => (Deed::Lock(holder), Some(Told::Done)),
            Effect::AcquireRefused(holder) => (Deed::Lock(holder), Some(Told::Refused)),
            Effect::MaybeAcquire(holder) => (Deed::Lock(holder), None),
            Effect::Release(holder) => (Deed::Unlock(holder), Some(Told::Done)),
            Effect::ReleaseRefused(holder) => (Deed::Unlock(holder), Some(Told::Refused)),
            Effect::MaybeRelease(holder) => (Deed::Unlock(holder), None),
            Effect::Pay(amount) => (Deed::Pay(amount), Some(Told::Done)),
            Effect::Receive(amount) => (Deed::Receive(amount), Some(Told::Done)),
            // No store has sets, or tells all items at once.
            Effect::Items(items) => return (key_state == items).then_some(key_state),
            Effect::ReadSiblings(values) => {
                return self.sequences.items(values).contains(&key_state).then_some(key_state);
            }
            Effect::Has(item) => return self.has(key_state, item).then_some(key_state),
            Effect::Lacks(item) => return (!self.has(key_state, item)).then_some(key_state),
            Effect::Add(item) => return Some(self.change(key_state, item, true)),
            Effect::Remove(item) => return Some(self.change(key_state, item, false)),
        };
        let (next, found) = perform(self, key_state, operation);
        recorded.is_none_or(|recorded| recorded == found).then_some(next)
    }

    /// Sets are kept in order.
    fn has(&self, key_state: u32, item: u32) -> bool {
        self.sequences.items(key_state).binary_search(&item).is_ok()
    }

    /// Adds an item, also one that is there.
    fn put(&mut self, key_state: u32, item: u32) -> u32 {
        let mut items = self.sequences.items(key_state).to_vec();
        items.insert(items.partition_point(|other| *other < item), item);
        self.sequences.number(&items)
    }

    fn change(&mut self, key_state: u32, item: u32, add: bool) -> u32 {
        let index = self.sequences.items(key_state).binary_search(&item);
        if index.is_ok() == add {
            return key_state;
        }
        let mut items = std::mem::take(&mut self.items);
        items.clear();
        items.extend_from_slice(self.sequences.items(key_state));
        match index {
            Ok(index) => {
                items.remove(index);
            }
            Err(index) => items.insert(index, item),
        }
        let next = self.sequences.number(&items);
        self.items = items;
        next
    }
}

/// Numbers of texts, of sequences and of holders, without bounds.
impl Cells for Specification {
    type Held = u32;

    fn joined(&mut self, text: &u32, end: &u32) -> Option<u32> {
        if *text == UNOBSERVABLE {
            return Some(UNOBSERVABLE);
        }
        let mut joined = self.texts.text(*text).to_string();
        joined.push_str(self.texts.text(*end));
        let index = self.seen_texts.partition_point(|seen| **seen < *joined);
        Some(match self.seen_texts.get(index) {
            Some(seen) if seen.starts_with(&joined) => self.texts.number(&Text::from(joined)),
            _ if self.has_transfers => self.texts.number(&Text::from(joined)),
            _ => UNOBSERVABLE,
        })
    }

    fn pushed(&mut self, items: &u32, item: &u32) -> Option<u32> {
        if *items == UNOBSERVABLE {
            return Some(UNOBSERVABLE);
        }
        let mut all = std::mem::take(&mut self.items);
        all.clear();
        all.extend_from_slice(self.sequences.items(*items));
        all.push(*item);
        let is_seen = self.seen_lists.as_ref().is_none_or(|seen| {
            let index = seen.partition_point(|list| *list < all);
            seen.get(index).is_some_and(|list| list.starts_with(&all))
        });
        let next = if is_seen { self.sequences.number(&all) } else { UNOBSERVABLE };
        self.items = all;
        Some(next)
    }

    fn popped(&mut self, items: &u32) -> (u32, u32) {
        let mut others = std::mem::take(&mut self.items);
        others.clear();
        let all = self.sequences.items(*items);
        let first = all[0];
        others.extend_from_slice(&all[1..]);
        let next = self.sequences.number(&others);
        self.items = others;
        (first, next)
    }

    fn balance(&self, value: &u32) -> Option<u64> {
        if *value < self.texts.len() { self.texts.text(*value).parse().ok() } else { None }
    }

    fn amount(&mut self, balance: u64) -> u32 {
        self.texts.number(&Text::from(balance.to_string()))
    }
}
