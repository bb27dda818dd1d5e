//! The types of object that a history can be about, such as registers, queues and locks.

/// The type of the object that a history is about: what its operations do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Object {
    /// One value: read, write, cas.
    Register,
    /// A value for each key: read, write, cas, append.
    Kv,
    /// A set for each key: add, remove, contains, read all.
    Set,
    /// A queue for each key: enqueue, dequeue.
    Queue,
    /// A list for each key: append, read all.
    List,
    /// A lock for each key: lock, unlock. A client that has it may take it again.
    Lock,
    /// Values and lists by key, in transactions; a key may name one of each.
    Bank,
    /// Values, queues and locks by key, and transactions over the values. A key may name one of
    /// each: they are objects of their own.
    Store,
    /// One value that the first proposal decides.
    Consensus,
    /// A lock for each key that nobody can take twice, and that anybody can give back.
    Mutex,
    /// A queue for each key that gives its items out in any order.
    Bag,
}

/// All types of object with their words.
pub const OBJECTS: &[(Object, &str)] = &[
    (Object::Register, "register"),
    (Object::Kv, "kv"),
    (Object::Set, "set"),
    (Object::Queue, "queue"),
    (Object::List, "list"),
    (Object::Lock, "lock"),
    (Object::Bank, "bank"),
    (Object::Store, "store"),
    (Object::Consensus, "consensus"),
    (Object::Mutex, "mutex"),
    (Object::Bag, "unordered-queue"),
];
