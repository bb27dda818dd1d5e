//! The anomalies of transactions, by their names in the literature.

use crate::history::Text;

/// A kind of isolation anomaly, as named by Adya (1999) and by Kingsbury and Alvaro (2020).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Anomaly {
    /// Write cycle: transactions overwrite each other's writes in a cycle.
    G0,
    /// A write of an aborted transaction was read.
    G1a,
    /// Intermediate read: a transaction read a value that was not its writer's final write to the key.
    G1b,
    /// Circular information flow: a cycle of write and read dependencies.
    G1c,
    /// A dependency cycle with exactly one anti-dependency.
    GSingle,
    /// A dependency cycle with several anti-dependencies, no two of them adjacent.
    GNonadjacent,
    /// A dependency cycle with two adjacent anti-dependencies.
    G2Item,
    /// A transaction read a key and then wrote it, missing another transaction's write in between.
    LostUpdate,
    /// Two transactions each read a key that the other wrote, and neither saw the other's write.
    WriteSkew,
    /// Two writes that two readers saw in different orders.
    LongFork,
    /// A reader saw some of a transaction's writes but missed others.
    FracturedRead,
    /// A reader saw one write of a transaction, and in a later read missed a write of the same transaction.
    Vanishing,
    /// A transaction's read contradicts its own earlier write.
    Internal,
    /// A value that nobody wrote was read.
    GarbageRead,
    /// A transaction read a value that it wrote itself only later.
    FutureRead,
    /// A list contains an item twice, although the item was appended only once.
    DuplicateElements,
    /// Two reads of a list disagree on its order: neither is a prefix of the other.
    IncompatibleOrder,
    /// A committed write built on a write of an aborted transaction.
    DirtyUpdate,
}

impl Anomaly {
    /// The anomaly's name in the literature, such as `G-single`.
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

/// An anomaly that shows without a dependency cycle, such as a read of an aborted write.
#[derive(Clone)]
pub(super) struct NonCycleAnomaly {
    pub anomaly: Anomaly,
    pub key: u32,
    /// The transactions involved, with the writer first and the reader last.
    pub by: Vec<u32>,
    /// The offending value; empty if it is nil, or if no single value is at fault.
    pub value: Text,
}

impl NonCycleAnomaly {
    pub fn new(anomaly: Anomaly, key: u32, by: &[u32]) -> Self {
        NonCycleAnomaly { anomaly, key, by: by.to_vec(), value: Text::default() }
    }
}
