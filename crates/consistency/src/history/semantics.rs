//! The effects of operations on the contents of a key: the one definition that a store executes and the judge
//! goes by.
//!
//! Who executes has texts, and who judges has numbers that stand for them. Both say how what they have is put
//! together ([`Cells`]); [`perform`] does the rest. To judge an answer is to do the operation again and to
//! compare.

/// One step of an operation, about what one key holds. Values, items and clients are written as what is held.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed<H> {
    /// Finds the value.
    Read,
    /// Replaces the value; by nothing where it deletes it.
    Write(H),
    /// Adds text to the end of the value.
    Append(H),
    /// Writes the second value where it finds the first.
    Cas(H, H),
    /// Adds an item at the end.
    Enqueue(H),
    /// Takes the first item.
    Dequeue,
    /// Gives the lock to this client, unless another has it.
    Lock(H),
    /// Takes the lock from this client, if it has it.
    Unlock(H),
    /// Takes an amount out of an account that holds as much.
    Pay(u64),
    /// Adds an amount to an account.
    Receive(u64),
}

/// The answer for the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Told<H> {
    /// It took effect.
    Done,
    /// The contents do not allow it: nothing changed.
    Refused,
    /// It found this, a value or an item.
    Found(H),
    /// It found no item.
    Empty,
}

/// The contents of keys, and how they are put together.
pub trait Cells {
    /// A value, items in their order, or the client that has a lock. The default is nothing: no value, no
    /// items, a free lock.
    type Held: Clone + Default + PartialEq;

    /// A text with another one at its end; `None` where there is no room for it.
    fn joined(&mut self, text: &Self::Held, end: &Self::Held) -> Option<Self::Held>;

    /// Items with another one at their end; `None` where there is no room for it.
    fn pushed(&mut self, items: &Self::Held, item: &Self::Held) -> Option<Self::Held>;

    /// The first of some items, and the others.
    fn popped(&mut self, items: &Self::Held) -> (Self::Held, Self::Held);

    /// The whole number that a value is, if it is one.
    fn balance(&self, value: &Self::Held) -> Option<u64>;

    /// A whole number as a value.
    fn amount(&mut self, balance: u64) -> Self::Held;
}

/// Does it: what the key holds then, and what the client is told.
#[inline]
pub fn perform<C: Cells>(
    cells: &mut C,
    held: C::Held,
    deed: Deed<C::Held>,
) -> (C::Held, Told<C::Held>) {
    let nothing = C::Held::default();
    let next = match deed {
        Deed::Read => return (held.clone(), Told::Found(held)),
        Deed::Dequeue if held == nothing => return (held, Told::Empty),
        Deed::Dequeue => {
            let (first, others) = cells.popped(&held);
            return (others, Told::Found(first));
        }
        Deed::Write(value) => Some(value),
        Deed::Append(end) => cells.joined(&held, &end),
        Deed::Cas(expected, value) => (held == expected).then_some(value),
        Deed::Enqueue(item) => cells.pushed(&held, &item),
        Deed::Lock(client) => (held == nothing || held == client).then_some(client),
        Deed::Unlock(client) => (held == client).then_some(nothing),
        Deed::Pay(amount) => {
            let left = balance(cells, &held).and_then(|balance| balance.checked_sub(amount));
            left.map(|left| cells.amount(left))
        }
        Deed::Receive(amount) => {
            balance(cells, &held).map(|balance| cells.amount(balance.saturating_add(amount)))
        }
    };
    match next {
        Some(next) => (next, Told::Done),
        None => (held, Told::Refused),
    }
}

/// An account is a key whose value is a whole number; one never written holds nothing.
fn balance<C: Cells>(cells: &C, held: &C::Held) -> Option<u64> {
    if *held == C::Held::default() { Some(0) } else { cells.balance(held) }
}
