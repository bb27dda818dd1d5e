//! The anomalies of transactions, by their names in the literature.

use crate::history::Text;

/// An anomaly (Adya 1999; Kingsbury and Alvaro 2020).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Anomaly {
    /// Transactions overwrite each other in a circle.
    G0,
    /// A write of an aborted transaction was read.
    G1a,
    /// A value that its own transaction overwrote was read.
    G1b,
    /// Transactions saw what the others wrote, in a circle.
    G1c,
    /// A circle with one anti-dependency.
    GSingle,
    /// A circle whose anti-dependencies do not follow each other.
    GNonadjacent,
    /// Any other circle.
    G2Item,
    /// Of two that read a version and wrote the next, one did not see the other.
    LostUpdate,
    /// Two transactions each read what the other then wrote.
    WriteSkew,
    /// Two writes that two readers saw in different orders.
    LongFork,
    /// Of what a transaction wrote, a part was read.
    FracturedRead,
    /// A transaction's write was seen, and then not.
    Vanishing,
    /// A transaction did not find what it had written itself.
    Internal,
    /// A value that nobody wrote was read.
    GarbageRead,
    /// A transaction read what it wrote only later.
    FutureRead,
    /// An item is twice in a list to which it was appended once.
    DuplicateElements,
    /// Two lists of one key of which none is the beginning of the other.
    IncompatibleOrder,
    /// A write on top of an aborted transaction's write committed.
    DirtyUpdate,
}

impl Anomaly {
    /// Its name.
    pub fn name(self) -> &'static str {
        match self {
            Anomaly::G0 => "G0",
            Anomaly::G1a => "G1a",
            Anomaly::G1b => "G1b",
            Anomaly::G1c => "G1c",
            Anomaly::GSingle => "G-single",
            Anomaly::GNonadjacent => "G-nonadjacent",
            Anomaly::G2Item => "G2-item",
            Anomaly::LostUpdate => "lost update",
            Anomaly::WriteSkew => "write skew",
            Anomaly::LongFork => "long fork",
            Anomaly::FracturedRead => "fractured read",
            Anomaly::Vanishing => "observed transaction vanishes",
            Anomaly::Internal => "internal",
            Anomaly::GarbageRead => "garbage read",
            Anomaly::FutureRead => "future read",
            Anomaly::DuplicateElements => "duplicate elements",
            Anomaly::IncompatibleOrder => "incompatible order",
            Anomaly::DirtyUpdate => "dirty update",
        }
    }
}

/// Something that no order of versions can explain.
#[derive(Clone)]
pub(super) struct NonCycleAnomaly {
    pub anomaly: Anomaly,
    pub key: u32,
    /// The transactions that it takes: the writer first and the reader last, where it has both.
    pub by: Vec<u32>,
    /// The value that shows it; empty for nil, and where no single value does.
    pub value: Text,
}

impl NonCycleAnomaly {
    pub fn new(anomaly: Anomaly, key: u32, by: &[u32]) -> Self {
        NonCycleAnomaly { anomaly, key, by: by.to_vec(), value: Text::default() }
    }
}
