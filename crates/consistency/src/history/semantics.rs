//! The effect of each operation on one key. Simulated stores and the checkers share this definition.
//!
//! A store holds strings, while the checkers hold interned integers. Each implements [`Cells`] for its
//! representation and calls [`perform`]. A checker validates a result by repeating the operation.

/// An operation on one key. `H` is the representation of values, items and client ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed<H> {
    /// Returns the key's value.
    Read,
    /// Replaces the key's value; writing the default value deletes the key.
    Write(H),
    /// Adds text to the end of the value.
    Append(H),
    /// Compare-and-set: writes the second value if the key holds the first.
    Cas(H, H),
    /// Adds an item at the back of a queue.
    Enqueue(H),
    /// Removes and returns the item at the front of a queue.
    Dequeue,
    /// Acquires the lock for this client, unless another client holds it.
    Lock(H),
    /// Releases the lock if this client holds it.
    Unlock(H),
    /// Withdraws this amount from an account, unless the balance is too low.
    Pay(u64),
    /// Adds an amount to an account.
    Receive(u64),
}

/// The result that an operation returns to its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Told<H> {
    /// The operation took effect.
    Done,
    /// The key's state did not allow the operation, and nothing changed.
    Refused,
    /// The value that was read, or the item that was dequeued.
    Found(H),
    /// A dequeue found the queue empty.
    Empty,
}

/// A representation of keys' contents, with the primitives that [`perform`] needs.
pub trait Cells {
    /// The contents of one key: a value, a queue or a lock's holder. The default means nil, empty or
    /// unlocked.
    type Held: Clone + Default + PartialEq;

    /// Concatenates two strings; `None` if the result would exceed the store's size limit.
    fn joined(&mut self, text: &Self::Held, end: &Self::Held) -> Option<Self::Held>;

    /// Appends an item to a queue; `None` if the queue is full.
    fn pushed(&mut self, items: &Self::Held, item: &Self::Held) -> Option<Self::Held>;

    /// Splits a non-empty queue into its first item and the rest.
    fn popped(&mut self, items: &Self::Held) -> (Self::Held, Self::Held);

    /// Parses a value as an account balance; `None` if it is not a non-negative integer.
    fn balance(&self, value: &Self::Held) -> Option<u64>;

    /// Converts an account balance into a stored value.
    fn amount(&mut self, balance: u64) -> Self::Held;
}

/// Applies an operation to a key's contents. Returns the new contents and the client's result.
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

/// The balance of an account. A key that was never written has balance 0.
fn balance<C: Cells>(cells: &C, held: &C::Held) -> Option<u64> {
    if *held == C::Held::default() { Some(0) } else { cells.balance(held) }
}
