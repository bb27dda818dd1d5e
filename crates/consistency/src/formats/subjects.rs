//! The object types and the workloads of Jepsen, Knossos and Elle that a user can name, each with its
//! rules for reading a history.

use crate::history::Object;
use crate::invariants::Invariant;

/// A named object type or workload, which determines how a history is parsed and checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Subject {
    /// The name that selects this object type or workload, such as `list-append`.
    pub name: &'static str,
    /// The data type that the workload operates on.
    pub object: Object,
    /// The workload's own invariant, which is checked instead of the consistency models.
    pub invariant: Option<Invariant>,
    /// True if a read of nil counts as an unknown result.
    pub nil_is_unknown: bool,
    /// Whether a transaction's `:r` step reads a list or a register; `None` infers this from the history.
    pub reads_lists: Option<bool>,
}

const fn object(name: &'static str, object: Object) -> Subject {
    Subject { name, object, invariant: None, nil_is_unknown: false, reads_lists: None }
}

const fn invariant(name: &'static str, of: Object, invariant: Invariant) -> Subject {
    Subject { invariant: Some(invariant), ..object(name, of) }
}

/// All object types and workloads that can be selected by name.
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
    /// True for the Maelstrom workloads in which a read may list an item twice.
    pub(super) fn allows_duplicates(&self) -> bool {
        matches!(self.name, "broadcast" | "g-set")
    }

    /// Looks up an object type or workload by name.
    pub fn of(name: &str) -> Option<&'static Subject> {
        SUBJECTS.iter().find(|subject| subject.name == name)
    }

    /// The entry for a plain type of object, without any workload's special rules.
    pub(crate) fn of_object(object: Object) -> &'static Subject {
        SUBJECTS.iter().find(|subject| subject.object == object).unwrap_or(&SUBJECTS[0])
    }
}
