//! The names that people have for what a history is about: types of object, and the tests of Jepsen,
//! Knossos and Elle, each of which reads a history in its own way.

use crate::history::Object;
use crate::invariants::Invariant;

/// A subject of histories, by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Subject {
    /// Its name.
    pub name: &'static str,
    /// The type of the object.
    pub object: Object,
    /// The invariant of such a history, where consistency models do not cover it.
    pub invariant: Option<Invariant>,
    /// True if a read that found nil was told nothing.
    pub nil_is_unknown: bool,
    /// What a transaction's `:r` reads; `None` where that is seen from the others.
    pub reads_lists: Option<bool>,
}

const fn object(name: &'static str, object: Object) -> Subject {
    Subject { name, object, invariant: None, nil_is_unknown: false, reads_lists: None }
}

const fn invariant(name: &'static str, of: Object, invariant: Invariant) -> Subject {
    Subject { invariant: Some(invariant), ..object(name, of) }
}

/// All subjects.
pub const SUBJECTS: &[Subject] = &[
    object("register", Object::Register),
    object("kv", Object::Kv),
    object("set", Object::Set),
    object("queue", Object::Queue),
    object("list", Object::List),
    object("lock", Object::Lock),
    object("bank", Object::Bank),
    object("store", Object::Store),
    object("consensus", Object::Consensus),
    object("mutex", Object::Mutex),
    object("unordered-queue", Object::Bag),
    object("fifo-queue", Object::Queue),
    Subject { nil_is_unknown: true, ..object("cas-register", Object::Register) },
    Subject {
        nil_is_unknown: true,
        reads_lists: Some(false),
        ..object("multi-register", Object::Bank)
    },
    Subject { reads_lists: Some(true), ..object("list-append", Object::Bank) },
    Subject { reads_lists: Some(false), ..object("rw-register", Object::Bank) },
    invariant("counter", Object::Set, Invariant::Counter),
    invariant("set-full", Object::Set, Invariant::Lasting),
    invariant("broadcast", Object::Set, Invariant::Lasting),
    invariant("unique-ids", Object::Set, Invariant::Unique),
    invariant("long-fork", Object::Bank, Invariant::Unforked),
    invariant("sequential", Object::Set, Invariant::Gapless),
    invariant("comments", Object::Set, Invariant::Foregone),
    invariant("total-queue", Object::Bag, Invariant::Lasting),
    invariant("g-set", Object::Set, Invariant::Lasting),
];

impl Subject {
    /// True for Maelstrom's workloads, in which a node may list an item twice.
    pub(super) fn allows_duplicates(&self) -> bool {
        matches!(self.name, "broadcast" | "g-set")
    }

    /// The subject of this name.
    pub fn of(name: &str) -> Option<&'static Subject> {
        SUBJECTS.iter().find(|subject| subject.name == name)
    }

    /// The subject that is this type of object and nothing else.
    pub fn of_object(object: Object) -> &'static Subject {
        SUBJECTS.iter().find(|subject| subject.object == object).unwrap_or(&SUBJECTS[0])
    }
}
