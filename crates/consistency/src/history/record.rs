//! Clients' operations, with their calls, returns and results.
//!
//! Times are positions in one total order of events. An operation without a return is *pending*: it may
//! take effect at any time after its call, or never. An unknown result constrains nothing.

use stdx::compact_sort;

use super::object::Object;

/// The value of a register or key. `None` is nil, the value before any write; the empty string counts
/// as nil too.
pub type Value = Option<Text>;

/// A reference-counted string, used for keys and values.
pub type Text = std::sync::Arc<str>;

/// The recorded operations of all clients, and the initial state of the object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// The operations, in any order. Verdicts refer to them by their index in this list.
    pub records: Vec<Record>,
    /// The initial value of each key that does not start as nil.
    pub initial: Vec<(Text, Text)>,
    /// The initial contents of each collection that does not start empty, and of each lock that starts held.
    pub contents: Vec<(Text, Contents)>,
    /// Display names by client number. A client without an entry is shown as its number.
    pub names: Vec<(u32, Text)>,
}

impl History {
    /// A copy of the initial state and the client names, with no operations.
    pub(crate) fn without_records(&self) -> History {
        History {
            records: Vec::new(),
            initial: self.initial.clone(),
            contents: self.contents.clone(),
            names: self.names.clone(),
        }
    }

    /// True if the history's initial state is valid for this type of object.
    pub fn begins_as(&self, object: Object) -> bool {
        use Object::{Bag, Bank, List, Lock, Mutex, Queue, Set, Store};
        let has_values = !matches!(object, Set | Queue | Bag | List | Lock | Mutex);
        (has_values || self.initial.is_empty())
            && self.contents.iter().all(|(_, contents)| match contents {
                Contents::Items(_) => matches!(object, Set | Queue | Bag | List | Bank | Store),
                Contents::Holder(_) => matches!(object, Lock | Store),
            })
    }

    /// The display name of a client, if it has one.
    pub fn name(&self, client: u32) -> Option<&Text> {
        self.names.iter().find(|(number, _)| *number == client).map(|(_, name)| name)
    }

    /// The number of clients.
    pub fn clients(&self) -> usize {
        let mut clients: Vec<u32> = self.records.iter().map(|record| record.client).collect();
        compact_sort::numbers(&mut clients);
        clients.dedup();
        clients.len()
    }
}

/// The initial state of a collection or a lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Contents {
    /// The items of a queue or list in order, or of a set in any order.
    Items(Vec<Text>),
    /// The client that holds a lock.
    Holder(u32),
}

/// One operation of one client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The number of the client that issued the operation.
    pub client: u32,
    /// The client's session number. Operations within a session do not overlap, so a client starts a
    /// new session after an operation that never returned.
    pub session: u32,
    /// The name of the object operated on. It is empty if the history has only one object, and for a
    /// transaction, whose steps have their own keys.
    pub key: Text,
    /// The request that the client made.
    pub command: Command,
    /// The result that the client received.
    pub answer: Answer,
    /// The position of the call in the order of all events.
    pub call: u64,
    /// The position of the return in the order of all events; `None` if the operation never returned.
    pub returned: Option<u64>,
}

/// A client's request, with its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Reads a register or key.
    Read,
    /// Writes a register or key; writing nil deletes the value.
    Write(Value),
    /// Compare-and-set: writes the second value if the key holds the first.
    Cas(Value, Value),
    /// Adds text to the end of a key's value, or an item to the end of a list.
    Append(Text),
    /// Puts an item into a set.
    Add(Text),
    /// Removes an item from a set; succeeds even if the item is absent.
    Remove(Text),
    /// Asks whether an item is in a set.
    Contains(Text),
    /// Reads all items of a set or list.
    ReadAll,
    /// Adds an item at the end of a queue.
    Enqueue(Text),
    /// Takes the first item of a queue.
    Dequeue,
    /// Acquires a lock, unless another client holds it.
    Lock,
    /// Releases a lock.
    Unlock,
    /// Runs several steps atomically.
    Transaction(Vec<Step>),
    /// Proposes a value for consensus, and returns the decided value.
    Propose(Text),
}

/// One step of a transaction, including the result if the step is a read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Reads a key. The second field is the result, or `None` if the result is unknown.
    Read(Text, Option<Value>),
    /// Writes a key.
    Write(Text, Value),
    /// Adds an item to the end of the list at a key.
    Append(Text, Text),
    /// Reads the list at a key. The second field is the result, or `None` if the result is unknown.
    ReadList(Text, Option<Vec<Text>>),
    /// Moves an amount from the first account to the second. If the balance is too low, the whole
    /// transaction is refused. An account is a key with an integer value, where nil counts as 0.
    Transfer(Text, Text, u64),
}

/// The result of an operation, as its client saw it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The result is unknown, for example because the operation never returned.
    Unknown,
    /// The operation succeeded and returned no data, like a write or a committed transaction.
    Done,
    /// The object's state did not allow the operation, as with a failed compare-and-set or a held lock.
    /// Nothing changed.
    Refused,
    /// The operation had no effect and reveals nothing about the state, like an aborted transaction.
    Aborted,
    /// The value that a read, dequeue or proposal returned; nil for an empty queue.
    Found(Value),
    /// The items of a list in order, or of a set in any order.
    Items(Vec<Text>),
    /// The result of a membership test: true if the set contained the item.
    Present(bool),
}
