//! The types of object that a history can be about, such as registers, queues and locks.

/// The data type that a history operates on, which determines the legal operations and results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Object {
    /// A single value, with read, write and compare-and-set.
    Register,
    /// A key-value store, with read, write, compare-and-set and string append.
    Kv,
    /// A set for each key: add, remove, contains, read all.
    Set,
    /// A queue for each key: enqueue, dequeue.
    Queue,
    /// A list for each key: append, read all.
    List,
    /// A re-entrant lock for each key, which only its holder can release.
    Lock,
    /// A transactional store of values and lists. A value and a list with the same key are separate objects.
    Bank,
    /// Values, queues and locks in separate key namespaces, with transactions over the values.
    Store,
    /// A single value, decided by the first proposal that takes effect.
    Consensus,
    /// A non-re-entrant lock for each key, which any client can release.
    Mutex,
    /// A queue for each key that may return its items in any order.
    Bag,
}

/// All types of object, with their names in files and options.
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
