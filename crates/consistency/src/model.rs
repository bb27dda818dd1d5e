//! The consistency models: their definitions, their implications, and their availability during a
//! network partition.
//!
//! The weaker models are defined by per-session views (Ahamad et al. 1995; Terry et al. 1994): each
//! session needs an order of operations that respects certain pairs. A model that requires more pairs
//! implies one that requires fewer.

/// A consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Model {
    /// One order of all operations explains every result and respects real time.
    Linearizable,
    /// One order of all operations explains every result and respects each session's order.
    Sequential,
    /// Each session sees the writes in some order that puts causes before their effects.
    Causal,
    /// Each session sees the writes in some order that respects every session's own order.
    Pram,
    /// A session's reads reflect its own earlier writes.
    ReadYourWrites,
    /// A session never reads an older state than it has read before.
    MonotonicReads,
    /// Everyone sees each session's writes in the order in which it issued them.
    MonotonicWrites,
    /// Everyone sees a write after the writes that its session had read before.
    WritesFollowReads,
    /// Once writes stop, the final reads of all sessions agree.
    Eventual,
    /// Replicas that received the same updates agree.
    StrongEventual,
    /// One serial order of transactions explains every result and respects real time.
    StrictSerializable,
    /// One serial order of transactions explains every result.
    Serializable,
    /// Each transaction reads from one snapshot, and concurrent transactions cannot both commit writes
    /// to the same key.
    SnapshotIsolation,
    /// Transactions read only committed writes.
    ReadCommitted,
}

/// The names, definition and source of a consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ModelInfo {
    /// The model that this entry describes.
    pub model: Model,
    /// The model's identifier in options and files, such as `read-your-writes`.
    pub id: &'static str,
    /// The model's display name.
    pub title: &'static str,
    /// The model's definition, in one sentence.
    pub definition: &'static str,
    /// The publication that defines the model.
    pub source: &'static str,
    /// How available a system with this model can be during a network partition.
    pub availability: Availability,
}

/// How available a system can be during a network partition while it keeps a consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Availability {
    /// During a partition, some live nodes must stop answering.
    Unavailable,
    /// During a partition, clients are served as long as each stays with the same node.
    Sticky,
    /// During a partition, every live node can serve every client.
    Total,
}

macro_rules! models {
    ($($model:ident $id:literal $title:literal $availability:ident
        $source:literal $definition:literal;)*) => {
        /// All models. Saved links store indices into this list, so new models must go at the end.
        pub const MODELS: &[ModelInfo] = &[$(ModelInfo {
            model: Model::$model,
            id: $id,
            title: $title,
            definition: $definition,
            source: $source,
            availability: Availability::$availability,
        }),*];
    };
}

models! {
    Linearizable "linearizable" "Linearizable" Unavailable "Herlihy and Wing 1990"
        "All operations fit into one order in which each answer is right and none comes before an \
         operation that had returned when it was called.";
    Sequential "sequential" "Sequential" Unavailable "Lamport 1979"
        "All operations fit into one order in which each answer is right and every session's \
         operations stay in their order.";
    Causal "causal" "Causal" Sticky "Ahamad et al. 1995"
        "Each session sees all writes in an order of its own that explains its answers and puts \
         causes before effects.";
    Pram "pram" "PRAM" Sticky "Lipton and Sandberg 1988"
        "Each session sees all writes in an order of its own that explains its answers and keeps \
         every session's operations in their order.";
    ReadYourWrites "read-your-writes" "Read your writes" Sticky "Terry et al. 1994"
        "Each session sees all writes in an order of its own, in which its reads come after what it \
         wrote before.";
    MonotonicReads "monotonic-reads" "Monotonic reads" Total "Terry et al. 1994"
        "Each session sees all writes in an order of its own, along which its reads never go back.";
    MonotonicWrites "monotonic-writes" "Monotonic writes" Total "Terry et al. 1994"
        "Each session sees all writes in an order of its own that keeps every session's writes in \
         their order.";
    WritesFollowReads "writes-follow-reads" "Writes follow reads" Total "Terry et al. 1994"
        "Each session sees all writes in an order of its own, in which a write comes after those \
         that its writer had read.";
    Eventual "eventual" "Eventual" Total "Vogels 2009"
        "Once no write is under way, the last reads of all sessions find the same value.";
    StrongEventual "strong-eventual" "Strong eventual" Total "Shapiro et al. 2011"
        "All updates fit into one order in which each answer is what some of those made before it \
         give, and the last reads of all sessions agree.";
    StrictSerializable "strict-serializable" "Strict serializable" Unavailable "Papadimitriou 1979"
        "All transactions fit into one order in which each answer is right and none comes before a \
         transaction that had returned when it was called.";
    Serializable "serializable" "Serializable" Unavailable "Papadimitriou 1979"
        "All transactions fit into one order in which each answer is right.";
    SnapshotIsolation "snapshot-isolation" "Snapshot isolation" Unavailable "Berenson et al. 1995"
        "Each transaction reads from one committed snapshot, and no other that writes one of its \
         keys commits between that snapshot and its own commit.";
    ReadCommitted "read-committed" "Read committed" Total "Adya 1999, PL-2"
        "Transactions read only final writes of committed transactions, and none depends on itself.";
}

/// Direct implications between models: a history that satisfies the first satisfies the second.
pub const IMPLICATIONS: &[(Model, Model)] = &[
    (Model::StrictSerializable, Model::Linearizable),
    (Model::StrictSerializable, Model::Serializable),
    (Model::Linearizable, Model::Sequential),
    (Model::Sequential, Model::Causal),
    (Model::Causal, Model::Pram),
    (Model::Causal, Model::WritesFollowReads),
    (Model::Pram, Model::MonotonicReads),
    (Model::Pram, Model::MonotonicWrites),
    (Model::Pram, Model::ReadYourWrites),
    (Model::Linearizable, Model::StrongEventual),
    (Model::StrongEventual, Model::Eventual),
    (Model::Serializable, Model::SnapshotIsolation),
    (Model::SnapshotIsolation, Model::ReadCommitted),
];

impl Model {
    /// The model's names, definition and source.
    pub fn info(self) -> &'static ModelInfo {
        &MODELS[self as usize]
    }

    /// The model with this identifier, such as `linearizable`.
    pub fn of_id(id: &str) -> Option<Model> {
        MODELS.iter().find(|info| info.id == id).map(|info| info.model)
    }

    /// True if every history that satisfies this model also satisfies `other`.
    pub fn implies(self, other: Model) -> bool {
        self == other || IMPLICATIONS.iter().any(|(from, to)| *from == self && to.implies(other))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::OBJECTS;

    #[test]
    fn models_stand_in_the_order_of_their_numbers() {
        for info in MODELS {
            assert_eq!(info.model.info().id, info.id);
            assert_eq!(Model::of_id(info.id), Some(info.model));
        }
        assert!(OBJECTS.iter().enumerate().all(|(place, (object, _))| *object as usize == place));
    }

    #[test]
    fn what_is_implied_is_at_least_as_available() {
        for (from, to) in IMPLICATIONS {
            assert!(from.info().availability <= to.info().availability, "{from:?} {to:?}");
            assert!(from.implies(*to) && !to.implies(*from));
        }
        assert!(Model::StrictSerializable.implies(Model::ReadYourWrites));
    }
}
