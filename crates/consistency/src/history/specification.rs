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
const LOST: u32 = u32::MAX;

/// The effect of one step on one key. Numbers are of texts, items, sequences or holders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Act {
    /// Finds this value.
    Read(u32),
    Write(u32),
    /// Finds the first value and writes the second.
    Swap(u32, u32),
    /// Finds any value but this.
    Differ(u32),
    /// Writes the second value where the first is there; nobody knows which happened.
    MaySwap(u32, u32),
    AppendText(u32),
    Add(u32),
    Remove(u32),
    Has(u32),
    Lacks(u32),
    /// Finds exactly this sequence.
    Items(u32),
    /// Finds a value of this sequence, and some moment before it each of the others.
    Among(u32),
    Push(u32),
    /// Takes this item.
    Pop(u32),
    PopNone,
    /// Takes the first item, if there is one; nobody knows which.
    PopAny,
    Take(u32),
    /// Finds it held by another.
    TakeRefused(u32),
    MayTake(u32),
    Release(u32),
    /// Finds it free or held by another.
    ReleaseRefused(u32),
    MayRelease(u32),
    /// Takes an amount away; impossible where there is less.
    Pay(u64),
    Receive(u64),
}

impl Act {
    /// True if it may change a state.
    pub fn mutates(self) -> bool {
        match self {
            Act::Read(_) | Act::Differ(_) | Act::Has(_) | Act::Lacks(_) | Act::Items(_) => false,
            Act::PopNone | Act::TakeRefused(_) | Act::ReleaseRefused(_) | Act::Among(_) => false,
            Act::Swap(expected, value) => expected != value,
            _ => true,
        }
    }

    /// The value that it may put in the place of another.
    pub fn written(self) -> Option<u32> {
        match self {
            Act::Write(value) | Act::MaySwap(_, value) => Some(value),
            Act::Swap(expected, value) if expected != value => Some(value),
            _ => None,
        }
    }

    /// True if it fits some states and not others.
    pub fn observes(self) -> bool {
        !matches!(
            self,
            Act::Write(_)
                | Act::MaySwap(..)
                | Act::AppendText(_)
                | Act::Add(_)
                | Act::Remove(_)
                | Act::Push(_)
                | Act::PopAny
                | Act::MayTake(_)
                | Act::MayRelease(_)
        )
    }
}

/// One step of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeyAct {
    pub key: u32,
    pub act: Act,
}

/// The end of a whole operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Whole {
    /// Every step took effect.
    Done,
    /// A step was impossible, and nothing changed.
    Refused,
    /// One or the other.
    Either,
}

/// The specification, and all states that were met.
#[derive(Clone, Debug)]
pub(crate) struct Machine {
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

impl Machine {
    pub fn new() -> Self {
        Machine {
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
    pub fn state(&mut self, subs: &[u32]) -> u32 {
        if self.keys == 1 { subs[0] } else { self.sequences.number(subs) }
    }

    /// The value of a key.
    pub fn sub(&self, state: u32, key: u32) -> u32 {
        if self.keys == 1 { state } else { self.sequences.items(state)[key as usize] }
    }

    /// The state after an operation; `None` where its answers do not fit.
    #[inline]
    pub fn apply(&mut self, state: u32, whole: Whole, steps: &[KeyAct]) -> Option<u32> {
        if self.keys == 1
            && whole == Whole::Done
            && let [step] = steps
        {
            return self.act(state, step.act);
        }
        self.apply_steps(state, whole, steps)
    }

    fn apply_steps(&mut self, state: u32, whole: Whole, steps: &[KeyAct]) -> Option<u32> {
        let mut subs = std::mem::take(&mut self.scratch);
        subs.clear();
        match self.keys {
            1 => subs.push(state),
            _ => subs.extend_from_slice(self.sequences.items(state)),
        }
        let mut fits = true;
        let mut poor = false;
        for step in steps {
            let sub = &mut subs[step.key as usize];
            match self.act(*sub, step.act) {
                Some(next) => *sub = next,
                None => {
                    poor = matches!(step.act, Act::Pay(_) | Act::Receive(_));
                    fits = poor;
                    break;
                }
            }
        }
        let next = match (fits, poor, whole) {
            (false, ..) | (true, true, Whole::Done) | (true, false, Whole::Refused) => None,
            (true, true, _) => Some(state),
            (true, false, _) => Some(self.state(&subs)),
        };
        self.scratch = subs;
        next
    }

    /// The contents of a key after a step; `None` where the step's answer does not fit. What a store can be
    /// asked is done again, and the answers are compared.
    #[inline]
    fn act(&mut self, sub: u32, act: Act) -> Option<u32> {
        let (deed, told) = match act {
            Act::Push(item) if self.is_bag => return Some(self.put(sub, item)),
            Act::Pop(item) if self.is_bag => {
                return self.has(sub, item).then(|| self.change(sub, item, false));
            }
            Act::Read(value) => (Deed::Read, Some(Told::Found(value))),
            Act::Write(value) => (Deed::Write(value), None),
            Act::Swap(expected, value) => (Deed::Cas(expected, value), Some(Told::Done)),
            Act::Differ(expected) => (Deed::Cas(expected, expected), Some(Told::Refused)),
            Act::MaySwap(expected, value) => (Deed::Cas(expected, value), None),
            Act::AppendText(text) => (Deed::Append(text), None),
            Act::Push(item) => (Deed::Enqueue(item), None),
            Act::Pop(item) => (Deed::Dequeue, Some(Told::Found(item))),
            Act::PopNone => (Deed::Dequeue, Some(Told::Empty)),
            Act::PopAny => (Deed::Dequeue, None),
            Act::Take(holder) => (Deed::Lock(holder), Some(Told::Done)),
            Act::TakeRefused(holder) => (Deed::Lock(holder), Some(Told::Refused)),
            Act::MayTake(holder) => (Deed::Lock(holder), None),
            Act::Release(holder) => (Deed::Unlock(holder), Some(Told::Done)),
            Act::ReleaseRefused(holder) => (Deed::Unlock(holder), Some(Told::Refused)),
            Act::MayRelease(holder) => (Deed::Unlock(holder), None),
            Act::Pay(amount) => (Deed::Pay(amount), Some(Told::Done)),
            Act::Receive(amount) => (Deed::Receive(amount), Some(Told::Done)),
            // No store has sets, or tells all items at once.
            Act::Items(items) => return (sub == items).then_some(sub),
            Act::Among(values) => {
                return self.sequences.items(values).contains(&sub).then_some(sub);
            }
            Act::Has(item) => return self.has(sub, item).then_some(sub),
            Act::Lacks(item) => return (!self.has(sub, item)).then_some(sub),
            Act::Add(item) => return Some(self.change(sub, item, true)),
            Act::Remove(item) => return Some(self.change(sub, item, false)),
        };
        let (next, found) = perform(self, sub, deed);
        told.is_none_or(|told| told == found).then_some(next)
    }

    /// Sets are kept in order.
    fn has(&self, sub: u32, item: u32) -> bool {
        self.sequences.items(sub).binary_search(&item).is_ok()
    }

    /// Adds an item, also one that is there.
    fn put(&mut self, sub: u32, item: u32) -> u32 {
        let mut items = self.sequences.items(sub).to_vec();
        items.insert(items.partition_point(|other| *other < item), item);
        self.sequences.number(&items)
    }

    fn change(&mut self, sub: u32, item: u32, add: bool) -> u32 {
        let place = self.sequences.items(sub).binary_search(&item);
        if place.is_ok() == add {
            return sub;
        }
        let mut items = std::mem::take(&mut self.items);
        items.clear();
        items.extend_from_slice(self.sequences.items(sub));
        match place {
            Ok(place) => {
                items.remove(place);
            }
            Err(place) => items.insert(place, item),
        }
        let next = self.sequences.number(&items);
        self.items = items;
        next
    }
}

/// Numbers of texts, of sequences and of holders, without bounds.
impl Cells for Machine {
    type Held = u32;

    fn joined(&mut self, text: &u32, end: &u32) -> Option<u32> {
        if *text == LOST {
            return Some(LOST);
        }
        let mut whole = self.texts.text(*text).to_string();
        whole.push_str(self.texts.text(*end));
        let place = self.seen_texts.partition_point(|seen| **seen < *whole);
        Some(match self.seen_texts.get(place) {
            Some(seen) if seen.starts_with(&whole) => self.texts.number(&Text::from(whole)),
            _ if self.has_transfers => self.texts.number(&Text::from(whole)),
            _ => LOST,
        })
    }

    fn pushed(&mut self, items: &u32, item: &u32) -> Option<u32> {
        if *items == LOST {
            return Some(LOST);
        }
        let mut all = std::mem::take(&mut self.items);
        all.clear();
        all.extend_from_slice(self.sequences.items(*items));
        all.push(*item);
        let is_seen = self.seen_lists.as_ref().is_none_or(|seen| {
            let place = seen.partition_point(|list| *list < all);
            seen.get(place).is_some_and(|list| list.starts_with(&all))
        });
        let next = if is_seen { self.sequences.number(&all) } else { LOST };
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
