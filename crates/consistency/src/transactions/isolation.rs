//! The isolation levels, their implications, and the anomalies that each forbids.

use super::anomaly::Anomaly;
use crate::model::Model;

/// An isolation level without session or real-time guarantees, listed roughly from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Base {
    /// Forbids write cycles (G0). This is PL-1 in Adya (1999).
    ReadUncommitted,
    /// Forbids reads of aborted or intermediate writes, and cycles of write and read dependencies. This
    /// is PL-2 in Adya (1999).
    ReadCommitted,
    /// Read committed without lost updates. This is PL-CS in Adya (1999), with every read holding a cursor.
    CursorStability,
    /// Read committed, and once a reader has seen one write of a transaction, its later reads see all
    /// of them (Bailis et al. 2013).
    MonotonicAtomicView,
    /// Read committed, and a reader sees all of a transaction's writes or none (Bailis et al. 2014).
    ReadAtomic,
    /// Read committed, and no cycle has exactly one anti-dependency (Sovran et al. 2011; Cerone et al.
    /// 2015).
    ParallelSnapshotIsolation,
    /// Read committed, and every dependency cycle has two adjacent anti-dependencies (Berenson et al.
    /// 1995; Cerone and Gotsman 2016).
    SnapshotIsolation,
    /// Forbids dependency cycles with at most one read-only transaction. This is PL-3U in Adya (1999).
    UpdateSerializable,
    /// Read committed, and no dependency cycle over individual keys. This is PL-2.99 in Adya (1999).
    RepeatableRead,
    /// Read committed, and no dependency cycle at all: PL-3 in Adya (1999). Without predicate reads it
    /// equals repeatable read.
    Serializable,
}

/// The order that an isolation level must respect in addition to data dependencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// Only data dependencies order the transactions.
    Nothing,
    /// The transactions of each session must keep their order.
    Session,
    /// A transaction must precede every transaction that is called after it returns.
    Time,
}

/// An isolation level, optionally strengthened with session order or real time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Isolation {
    /// The underlying level, such as snapshot isolation.
    pub base: Base,
    /// Whether session order or real time must be respected too.
    pub reach: Reach,
}

/// All base isolation levels, with their names.
pub const BASES: &[(Base, &str)] = &[
    (Base::ReadUncommitted, "read-uncommitted"),
    (Base::ReadCommitted, "read-committed"),
    (Base::CursorStability, "cursor-stability"),
    (Base::MonotonicAtomicView, "monotonic-atomic-view"),
    (Base::ReadAtomic, "read-atomic"),
    (Base::ParallelSnapshotIsolation, "parallel-snapshot-isolation"),
    (Base::SnapshotIsolation, "snapshot-isolation"),
    (Base::UpdateSerializable, "update-serializable"),
    (Base::RepeatableRead, "repeatable-read"),
    (Base::Serializable, "serializable"),
];

impl Isolation {
    /// The level of this name, such as `strong-session-snapshot-isolation`.
    pub fn of(name: &str) -> Option<Isolation> {
        if name == "strict-serializable" {
            return Some(Isolation { base: Base::Serializable, reach: Reach::Time });
        }
        let (reach, name) =
            match (name.strip_prefix("strong-session-"), name.strip_prefix("strong-")) {
                (Some(rest), _) => (Reach::Session, rest),
                (None, Some(rest)) => (Reach::Time, rest),
                (None, None) => (Reach::Nothing, name),
            };
        let found = BASES.iter().find(|(_, word)| *word == name);
        found.map(|(base, _)| Isolation { base: *base, reach })
    }

    /// The level's full name, such as `strong-session-serializable`.
    pub fn name(self) -> String {
        let name = BASES.iter().find(|(base, _)| *base == self.base).map_or("", |(_, name)| name);
        match self.reach {
            Reach::Nothing => name.to_owned(),
            Reach::Session => ["strong-session-", name].concat(),
            Reach::Time if self.base == Base::Serializable => "strict-serializable".to_owned(),
            Reach::Time => ["strong-", name].concat(),
        }
    }

    /// The isolation level that is equivalent to a consistency model on transactions, if there is one.
    pub fn of_model(model: Model) -> Option<Isolation> {
        let (base, reach) = match model {
            Model::Linearizable | Model::StrictSerializable => (Base::Serializable, Reach::Time),
            Model::Sequential => (Base::Serializable, Reach::Session),
            Model::Serializable => (Base::Serializable, Reach::Nothing),
            Model::SnapshotIsolation => (Base::SnapshotIsolation, Reach::Nothing),
            Model::ReadCommitted => (Base::ReadCommitted, Reach::Nothing),
            _ => return None,
        };
        Some(Isolation { base, reach })
    }

    /// All isolation levels, strongest first.
    pub(crate) fn all() -> impl Iterator<Item = Isolation> {
        let reaches = |(base, _): &(Base, &str)| {
            [Reach::Time, Reach::Session, Reach::Nothing]
                .map(|reach| Isolation { base: *base, reach })
        };
        BASES.iter().rev().flat_map(reaches)
    }

    /// True if every history that satisfies this level satisfies `other`, assuming that session order
    /// agrees with real time.
    pub(crate) fn implies(self, other: Isolation) -> bool {
        self.reach >= other.reach
            && match (self.base, other.base) {
                (Base::RepeatableRead, Base::Serializable) => true,
                (Base::MonotonicAtomicView | Base::ReadAtomic, Base::CursorStability) => false,
                (Base::UpdateSerializable, weaker) if weaker != self.base => {
                    weaker <= Base::CursorStability
                }
                (stronger, weaker) => stronger >= weaker,
            }
    }

    /// The levels that an anomaly violates. `reach` is the order that it relies on, and `readers`
    /// counts the read-only transactions on its cycle.
    pub(super) fn excluded(anomaly: Anomaly, reach: Reach, readers: usize) -> Vec<Isolation> {
        let is_out = |base: &Base| anomaly.excludes(*base, readers);
        let out = BASES.iter().map(|(base, _)| *base).filter(is_out);
        out.map(|base| Isolation { base, reach }).collect()
    }
}

impl Anomaly {
    /// True if the isolation level `base` forbids this anomaly. `readers` is the number of read-only
    /// transactions on its cycle.
    pub(super) fn excludes(self, base: Base, readers: usize) -> bool {
        use Base::{
            CursorStability, MonotonicAtomicView, ReadAtomic, ReadCommitted, ReadUncommitted,
            RepeatableRead, Serializable, SnapshotIsolation, UpdateSerializable,
        };
        match self {
            Anomaly::G0 | Anomaly::DuplicateElements => true,
            Anomaly::FracturedRead => !matches!(
                base,
                ReadUncommitted | ReadCommitted | CursorStability | MonotonicAtomicView
            ),
            Anomaly::Vanishing => {
                !matches!(base, ReadUncommitted | ReadCommitted | CursorStability)
            }
            Anomaly::LostUpdate => {
                !matches!(base, ReadUncommitted | ReadCommitted | MonotonicAtomicView | ReadAtomic)
            }
            Anomaly::GSingle if base == UpdateSerializable => readers < 2,
            Anomaly::GSingle => !matches!(
                base,
                ReadUncommitted
                    | ReadCommitted
                    | CursorStability
                    | MonotonicAtomicView
                    | ReadAtomic
            ),
            Anomaly::GNonadjacent | Anomaly::LongFork if base == SnapshotIsolation => true,
            Anomaly::GNonadjacent | Anomaly::LongFork | Anomaly::G2Item | Anomaly::WriteSkew => {
                matches!(base, RepeatableRead | Serializable)
                    || base == UpdateSerializable && readers < 2
            }
            _ => base != ReadUncommitted,
        }
    }
}
