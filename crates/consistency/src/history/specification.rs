//! The sequential specification of every type of object, on interned states.
//!
//! A key's state is an integer: the id of a string, the id of a sequence of items, or a lock's holder
//! plus one. Zero means nil, empty or unlocked. The state of several keys is the id of the sequence of
//! their states.
//!
//! Appends can produce very many states. But a value that is not a prefix of any value read in the
//! history can never be observed, so all such values share the state [`UNOBSERVABLE`]. Histories with
//! transfers skip this reduction, because a transfer depends on a balance without reporting it.

use super::intern::{Sequences, Texts};
use super::record::Text;
use super::semantics::{Cells, Deed, Told, perform};

/// The one state that stands for all appended values which no read in the history could return.
const UNOBSERVABLE: u32 = u32::MAX;

/// An operation on one key together with its recorded result. The integers are interned values, items,
/// sequences or lock holders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// A read that returned this value.
    Read(u32),
    Write(u32),
    /// A successful compare-and-set from the first value to the second.
    Cas(u32, u32),
    /// A failed compare-and-set: the key did not hold this expected value.
    FailedCas(u32),
    /// A compare-and-set from the first value to the second, whose outcome is unknown.
    MaybeCas(u32, u32),
    AppendText(u32),
    Add(u32),
    Remove(u32),
    Has(u32),
    Lacks(u32),
    /// A read of a whole set or list that returned this interned sequence.
    Items(u32),
    /// A read that returned several concurrent values, as an interned sequence. The key must hold one
    /// of them.
    ReadSiblings(u32),
    Push(u32),
    /// A dequeue that returned this item.
    Pop(u32),
    PopNone,
    /// A dequeue with unknown result, which removes the first item if there is one.
    PopAny,
    Acquire(u32),
    /// This client failed to acquire the lock, because another client held it.
    AcquireRefused(u32),
    MaybeAcquire(u32),
    Release(u32),
    /// This client failed to release the lock, because it was not the holder.
    ReleaseRefused(u32),
    MaybeRelease(u32),
    /// Withdraws this amount from an account, which requires a sufficient balance.
    Pay(u64),
    Receive(u64),
}

impl Effect {
    /// True if the effect may change the key's state.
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

    /// The new value that a write or compare-and-set may store; `None` for other effects.
    pub fn written(self) -> Option<u32> {
        match self {
            Effect::Write(value) | Effect::MaybeCas(_, value) => Some(value),
            Effect::Cas(expected, value) if expected != value => Some(value),
            _ => None,
        }
    }

    /// True if the effect has a result that is possible only in some states of the key.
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

/// One step of a compiled operation: an effect, and the key that it applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeyEffect {
    pub key: u32,
    pub effect: Effect,
}

/// Whether an operation or transaction succeeded as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// Every step of the operation took effect.
    Done,
    /// A transfer in the transaction was refused, so nothing changed.
    Refused,
    /// The transaction may have succeeded or been refused.
    Unknown,
}

/// The state machine that defines legal results, with the interned states reached so far.
#[derive(Clone, Debug)]
pub(crate) struct Specification {
    pub texts: Texts,
    pub sequences: Sequences,
    /// The number of keys that make up one state.
    pub keys: u32,
    /// The sorted strings that the history reads or compares. Appends that lead to none of them share
    /// one state.
    pub seen_texts: Vec<Text>,
    /// The sorted lists that the history reads; `None` for objects other than append-only lists.
    pub seen_lists: Option<Vec<Vec<u32>>>,
    /// True if the history has transfers, which depend on balances without reporting them.
    pub has_transfers: bool,
    /// True for an unordered queue, whose items are stored sorted by id.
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

    /// Combines the states of all keys into one state id.
    pub fn state(&mut self, key_states: &[u32]) -> u32 {
        if self.keys == 1 { key_states[0] } else { self.sequences.number(key_states) }
    }

    /// Extracts one key's state from the combined state of all keys.
    pub(crate) fn key_state(&self, state: u32, key: u32) -> u32 {
        if self.keys == 1 { state } else { self.sequences.items(state)[key as usize] }
    }

    /// The state after an operation; `None` if its recorded result is impossible in `state`.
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

    /// A key's state after one effect; `None` if the recorded result is impossible in `key_state`.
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
            // The shared `perform` function has no sets or multi-item reads, so these effects are
            // defined here.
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

    /// True if the set contains the item. Sets are stored sorted, which allows a binary search.
    fn has(&self, key_state: u32, item: u32) -> bool {
        self.sequences.items(key_state).binary_search(&item).is_ok()
    }

    /// Adds an item to a sorted multiset, and returns the new state.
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

/// The operations on interned values, which have no size limit.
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
