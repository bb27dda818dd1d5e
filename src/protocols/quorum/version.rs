//! Versions of a value and which supersedes which. Timestamps order any two versions, whereas version vectors
//! may leave two concurrent (Dynamo §4.4).
//!
//! A vector says for each coordinator how many of its puts a version covers, without gaps from the first on.
//! If one coordinator handles two puts concurrently, the second has the greater count but does not supersede
//! the first. So a vector may have *dots*: single puts beyond it, after a gap (Preguiça et al. 2010). Without
//! a gap it is a plain vector.

use std::fmt;

use super::{Quorum, rules};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::Context;

/// The timestamp or version vector by which versions are ordered.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stamp {
    /// Last writer wins: the coordinator's own clock, then its id.
    Time {
        /// The time on the coordinator's clock, or one more than its last timestamp if that is greater.
        at_ms: u64,
        /// The coordinator, which breaks ties.
        node: NodeId,
    },
    /// A version vector: for each coordinator, in order, how many of its puts came before, this one
    /// included. An entry that is missing is zero.
    Vector(Vec<(NodeId, u64)>),
    /// A version vector with dots.
    Dotted {
        /// The vector.
        vector: Vec<(NodeId, u64)>,
        /// The dots: single puts beyond the vector, sorted. None directly follows its coordinator's vector
        /// entry.
        dots: Vec<(NodeId, u64)>,
    },
}

impl Stamp {
    /// True if a version of this stamp supersedes one of the other, or is the same.
    pub fn covers(&self, other: &Stamp) -> bool {
        if let (Stamp::Time { .. }, _) | (_, Stamp::Time { .. }) = (self, other) {
            return self >= other;
        }
        let ([mine, _], [theirs, dots]) = (self.parts(), other.parts());
        theirs.iter().all(|(node, count)| entry(mine, *node) >= *count)
            && dots.iter().all(|dot| self.has(*dot))
    }

    /// The stamp's vector and its dots. Both are empty for a timestamp.
    fn parts(&self) -> [&[(NodeId, u64)]; 2] {
        match self {
            Stamp::Time { .. } => [&[], &[]],
            Stamp::Vector(vector) => [vector, &[]],
            Stamp::Dotted { vector, dots } => [vector, dots],
        }
    }

    /// True if the stamp covers put number `count` of the coordinator `node`.
    fn has(&self, (node, count): (NodeId, u64)) -> bool {
        let [vector, dots] = self.parts();
        entry(vector, node) >= count || dots.contains(&(node, count))
    }

    /// The greatest count that the stamp has for a coordinator, in its vector or its dots.
    pub fn greatest(&self, node: NodeId) -> u64 {
        let [vector, dots] = self.parts();
        let dots = dots.iter().filter(|(other, _)| *other == node).map(|(_, count)| *count);
        dots.fold(entry(vector, node), u64::max)
    }

    /// Parses a version vector with its dots, such as `[n1:2,n2:1]+n1:4`.
    pub fn read(words: &str, nodes: u16) -> Option<Stamp> {
        let (vector, dots) = words.strip_prefix('[')?.split_once(']')?;
        let read = |put: &str| {
            let (node, count) = put.split_once(':')?;
            Some((NodeId::from_name(node, nodes)?, count.parse().ok()?))
        };
        let puts = |words: &str, mark: char| -> Option<Vec<(NodeId, u64)>> {
            words.split(mark).filter(|put| !put.is_empty()).map(read).collect()
        };
        let (vector, dots) = (puts(vector, ',')?, puts(dots, '+')?);
        Some(if dots.is_empty() { Stamp::Vector(vector) } else { Stamp::Dotted { vector, dots } })
    }

    /// A single number that summarises the stamp for display, and grows with it: the time, or the number of
    /// puts covered.
    pub fn period(&self) -> u64 {
        let [vector, dots] = self.parts();
        match self {
            Stamp::Time { at_ms, .. } => *at_ms,
            _ => vector.iter().map(|(_, count)| *count).sum::<u64>() + dots.len() as u64,
        }
    }
}

/// A coordinator's entry in a vector.
fn entry(vector: &[(NodeId, u64)], node: NodeId) -> u64 {
    vector.iter().find(|(other, _)| *other == node).map_or(0, |(_, count)| *count)
}

/// A set of puts, each identified by its coordinator and count, from which a new version vector is built.
#[derive(Clone, Debug, Default)]
pub struct Puts {
    vector: Vec<(NodeId, u64)>,
    dots: Vec<(NodeId, u64)>,
}

impl Puts {
    /// Adds a version's put and all before it.
    pub fn add(&mut self, stamp: &Stamp) {
        let [vector, dots] = stamp.parts();
        vector.iter().for_each(|(node, count)| self.raise(*node, *count));
        dots.iter().for_each(|dot| self.insert(*dot));
    }

    /// Adds a single put.
    pub fn insert(&mut self, dot: (NodeId, u64)) {
        if let Err(place) = self.dots.binary_search(&dot) {
            self.dots.insert(place, dot);
        }
    }

    /// Raises a coordinator's entry to at least that count.
    fn raise(&mut self, node: NodeId, count: u64) {
        match self.vector.binary_search_by_key(&node, |(other, _)| *other) {
            Ok(place) => self.vector[place].1 = self.vector[place].1.max(count),
            Err(place) => self.vector.insert(place, (node, count)),
        }
    }

    /// Converts the set to a stamp, merging into the vector each dot that leaves no gap.
    pub fn stamp(mut self) -> Stamp {
        let mut dots = Vec::new();
        // The dots are sorted, so one that closes a gap is merged before the later ones are examined.
        for (node, count) in std::mem::take(&mut self.dots) {
            if count > entry(&self.vector, node) + 1 {
                dots.push((node, count));
            } else {
                self.raise(node, count);
            }
        }
        let vector = self.vector;
        if dots.is_empty() { Stamp::Vector(vector) } else { Stamp::Dotted { vector, dots } }
    }
}

impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Stamp::Time { at_ms, node } => write!(f, "{at_ms}.{node}"),
            _ => {
                let [vector, dots] = self.parts();
                let words = vector.iter().map(|(node, count)| format!("{node}:{count}"));
                write!(f, "[{}]", words.collect::<Vec<_>>().join(","))?;
                dots.iter().try_for_each(|(node, count)| write!(f, "+{node}:{count}"))
            }
        }
    }
}

stdx::said_as_printed!(Stamp);

/// A value with its stamp.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The stamp.
    pub stamp: Stamp,
    /// The value; none is a tombstone: the key was deleted.
    pub value: Option<Text>,
}

/// The value of a version as text for display.
pub fn value_words(value: Option<&Text>) -> &str {
    value.map_or("deleted", |value| value)
}

/// Values of siblings, joined by `|`.
pub fn values(versions: &[Version]) -> String {
    let words = versions.iter().map(|version| value_words(version.value.as_ref()));
    words.collect::<Vec<_>>().join("|")
}

/// Stamps of siblings, joined by `|`.
pub fn stamps(versions: &[Version]) -> String {
    if versions.is_empty() {
        return "none".to_owned();
    }
    versions.iter().map(|version| version.stamp.to_string()).collect::<Vec<_>>().join("|")
}

/// Adds a version to a set in which no version supersedes another, and preserves that property.
pub fn add(versions: &mut Vec<Version>, version: &Version) {
    if versions.iter().any(|own| own.stamp.covers(&version.stamp)) {
        return;
    }
    versions.retain(|own| !version.stamp.covers(&own.stamp));
    insert(versions, version);
}

/// True if every version in `found` is equal to or superseded by one in `told`.
pub fn has_all(told: &[Version], found: &[Version]) -> bool {
    found.iter().all(|version| told.iter().any(|own| own.stamp.covers(&version.stamp)))
}

/// Merges a version into those that a replica, or its stand-in, holds of a key.
pub fn keep(context: &mut Context<'_, Quorum>, held: &mut Vec<Version>, version: &Version) {
    if held.contains(version) {
        return;
    }
    let is_older = held.iter().any(|own| own.stamp.covers(&version.stamp));
    if is_older && context.enforces(rules::REFUSE_OLDER_VERSION) {
        return;
    }
    held.retain(|own| !own.stamp.covers(&version.stamp) && !version.stamp.covers(&own.stamp));
    if !held.is_empty() && !context.enforces(rules::SIBLINGS_KEPT) {
        held.clear();
    }
    if version.value.is_some() || context.enforces(rules::TOMBSTONES_KEPT) {
        insert(held, version);
    }
}

fn insert(versions: &mut Vec<Version>, version: &Version) {
    let place = versions.partition_point(|other| other < version);
    versions.insert(place, version.clone());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn vector(entries: &[(u16, u64)]) -> Stamp {
        Stamp::Vector(entries.iter().map(|(node, count)| (NodeId(*node), *count)).collect())
    }

    #[test]
    fn vectors_are_ordered_in_part_and_timestamps_altogether() {
        let (first, second) = (vector(&[(0, 1)]), vector(&[(0, 1), (1, 1)]));
        let third = vector(&[(0, 2)]);
        assert!(second.covers(&first) && !first.covers(&second));
        assert!(!second.covers(&third) && !third.covers(&second), "they are concurrent");
        assert!(first.covers(&vector(&[])));
        let time = |at_ms, node| Stamp::Time { at_ms, node: NodeId(node) };
        assert!(time(2, 0).covers(&time(1, 4)));
        assert!(time(2, 1).covers(&time(2, 0)) && !time(2, 0).covers(&time(2, 1)));
    }

    fn puts(stamps: &[&Stamp], dots: &[(u16, u64)]) -> Stamp {
        let mut puts = Puts::default();
        stamps.iter().for_each(|stamp| puts.add(stamp));
        dots.iter().for_each(|(node, count)| puts.insert((NodeId(*node), *count)));
        puts.stamp()
    }

    #[test]
    fn entries_are_raised_in_their_places() {
        let entries = puts(&[&vector(&[(0, 2), (3, 1)]), &vector(&[(0, 1), (1, 4)])], &[]);
        assert_eq!(entries.to_string(), "[n1:2,n2:4,n4:1]");
    }

    #[test]
    fn a_dot_tells_two_puts_of_one_coordinator_apart() {
        let first = vector(&[(0, 1)]);
        let second = puts(&[], &[(0, 2)]);
        assert_eq!(second.to_string(), "[]+n1:2");
        assert!(!second.covers(&first) && !first.covers(&second), "neither knew of the other");
        let both = puts(&[&first, &second], &[]);
        assert_eq!(both, vector(&[(0, 2)]), "together they leave no gap");
        assert!(both.covers(&first) && both.covers(&second));
        let third = puts(&[&second], &[(0, 3)]);
        assert_eq!(third.to_string(), "[]+n1:2+n1:3");
        assert!(third.covers(&second) && !third.covers(&first) && !third.covers(&both));
        assert_eq!((third.greatest(NodeId(0)), third.greatest(NodeId(1))), (3, 0));
        for stamp in [vector(&[]), first.clone(), both, third.clone()] {
            assert_eq!(Stamp::read(&stamp.to_string(), 1).as_ref(), Some(&stamp));
        }
        assert_eq!(Stamp::read("[n2:1]", 1), None);
        assert_eq!((first.period(), third.period()), (1, 2));
    }
}
