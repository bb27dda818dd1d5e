//! Levels of isolation by name, and which anomalies each excludes.

use super::anomaly::Anomaly;
use crate::model::Model;

/// A level of isolation, from the weakest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Base {
    /// No G0 (Adya 1999, PL-1).
    ReadUncommitted,
    /// No G0, G1a, G1b or G1c (Adya 1999, PL-2).
    ReadCommitted,
    /// Read committed, and no lost update (Adya 1999, PL-CS, where every read keeps its place).
    CursorStability,
    /// Read committed, and whoever has seen a write of a transaction sees all from then on (Bailis 2013).
    MonotonicAtomicView,
    /// Read committed, and nobody sees a part of what a transaction wrote (Bailis 2014).
    ReadAtomic,
    /// Read committed, and no G-single (Sovran 2011; Cerone 2015).
    ParallelSnapshotIsolation,
    /// Read committed, and no G-nonadjacent (Berenson 1995; Cerone and Gotsman 2016).
    SnapshotIsolation,
    /// No circle among those that write, and at most one that reads (Adya 1999, PL-3U).
    UpdateSerializable,
    /// No G1 and no G2-item (Adya 1999, PL-2.99).
    RepeatableRead,
    /// No G1 and no G2 (Adya 1999, PL-3). Histories of reads by key show no difference to repeatable read.
    Serializable,
}

/// The order that a level keeps beside that of its dependencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// None.
    Nothing,
    /// That of each session.
    Session,
    /// Real time.
    Time,
}

/// A level of isolation with the order that it keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Isolation {
    /// The level.
    pub base: Base,
    /// The order.
    pub reach: Reach,
}

/// The levels by name.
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

    /// Its name.
    pub fn name(self) -> String {
        let name = BASES.iter().find(|(base, _)| *base == self.base).map_or("", |(_, name)| name);
        match self.reach {
            Reach::Nothing => name.to_owned(),
            Reach::Session => ["strong-session-", name].concat(),
            Reach::Time if self.base == Base::Serializable => "strict-serializable".to_owned(),
            Reach::Time => ["strong-", name].concat(),
        }
    }

    /// The level that a model is for transactions, where it is one.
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

    /// All levels, each before those that it implies.
    pub(crate) fn all() -> impl Iterator<Item = Isolation> {
        let reaches = |(base, _): &(Base, &str)| {
            [Reach::Time, Reach::Session, Reach::Nothing]
                .map(|reach| Isolation { base: *base, reach })
        };
        BASES.iter().rev().flat_map(reaches)
    }

    /// True if whatever satisfies this level satisfies the other, where sessions follow real time.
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

    /// The levels that an anomaly excludes, which takes this order. What is stronger than one of them is
    /// excluded, too.
    pub(super) fn excluded(anomaly: Anomaly, reach: Reach, readers: usize) -> Vec<Isolation> {
        let is_out = |base: &Base| anomaly.excludes(*base, readers);
        let out = BASES.iter().map(|(base, _)| *base).filter(is_out);
        out.map(|base| Isolation { base, reach }).collect()
    }
}

impl Anomaly {
    /// True if no history that satisfies a level has it.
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
