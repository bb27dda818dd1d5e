//! Sets of nodes, and sets of nodes and clients.

use std::fmt;
use std::hash::{Hash, Hasher};

use super::ids::{CLIENTS_MAX, Endpoint, NODES_MAX, NodeId};

const WORDS: usize = (NODES_MAX as usize + CLIENTS_MAX as usize).div_ceil(64);

/// A bit for each [`Endpoint::code`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Bits([u64; WORDS]);

// Methods that loop over all words are not inlined, because each use would add an unrolled loop to the page's
// initial download.
impl Bits {
    #[inline(never)]
    fn of(code: u16) -> Self {
        let mut bits = Bits::default();
        bits.insert(code);
        bits
    }

    fn contains(&self, code: u16) -> bool {
        self.0[usize::from(code / 64)] & (1 << (code % 64)) != 0
    }

    fn insert(&mut self, code: u16) {
        self.0[usize::from(code / 64)] |= 1 << (code % 64);
    }

    fn remove(&mut self, code: u16) {
        self.0[usize::from(code / 64)] &= !(1 << (code % 64));
    }

    #[inline(never)]
    fn union(self, other: Self) -> Self {
        Bits(std::array::from_fn(|word| self.0[word] | other.0[word]))
    }

    #[inline(never)]
    fn intersection(self, other: Self) -> Self {
        Bits(std::array::from_fn(|word| self.0[word] & other.0[word]))
    }

    #[inline(never)]
    fn without(self, other: Self) -> Self {
        Bits(std::array::from_fn(|word| self.0[word] & !other.0[word]))
    }

    #[inline(never)]
    fn len(self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    #[inline(never)]
    fn pop_first(&mut self) -> Option<u16> {
        let word = self.0.iter().position(|word| *word != 0)?;
        let first = 64 * word as u16 + self.0[word].trailing_zeros() as u16;
        self.remove(first);
        Some(first)
    }

    fn lowest(&self) -> u128 {
        u128::from(self.0[0]) | u128::from(self.0[1]) << 64
    }
}

// Hashes only the words that hold a member, because most clusters are small.
impl Hash for Bits {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u128(self.lowest());
        let used = self.0.iter().rposition(|word| *word != 0).map_or(0, |last| last + 1);
        for word in self.0.iter().take(used).skip(2) {
            state.write_u64(*word);
        }
    }
}

/// Defines a set. `$given` is the type in which its methods take a member.
macro_rules! set {
    ($(#[$doc:meta])* $set:ident of $member:ty, $given:ty, $code:expr, $decode:expr) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $set(Bits);

        impl $set {
            /// The set with this one member.
            pub fn of(member: $given) -> Self {
                $set(Bits::of($code(member.into())))
            }

            /// True if this is a member.
            pub fn contains(self, member: $given) -> bool {
                self.0.contains($code(member.into()))
            }

            /// Adds a member.
            pub fn insert(&mut self, member: $given) {
                self.0.insert($code(member.into()));
            }

            /// Removes a member.
            pub fn remove(&mut self, member: $given) {
                self.0.remove($code(member.into()));
            }

            /// The members of either set.
            pub fn union(self, other: Self) -> Self {
                $set(self.0.union(other.0))
            }

            /// The members of both sets.
            pub fn intersection(self, other: Self) -> Self {
                $set(self.0.intersection(other.0))
            }

            /// The members that the other set lacks.
            pub fn without(self, other: Self) -> Self {
                $set(self.0.without(other.0))
            }

            /// The number of members.
            pub fn len(self) -> u32 {
                self.0.len()
            }

            /// True if there is no member.
            pub fn is_empty(self) -> bool {
                self.0 == Bits::default()
            }

            /// The members in ascending order.
            pub fn iter(mut self) -> impl Iterator<Item = $member> {
                std::iter::from_fn(move || self.0.pop_first().and_then($decode))
            }
        }

        impl FromIterator<$member> for $set {
            fn from_iter<I: IntoIterator<Item = $member>>(members: I) -> Self {
                let mut set = $set::default();
                for member in members {
                    set.insert(member);
                }
                set
            }
        }
    };
}

set! {
    /// A set of nodes.
    NodeSet of NodeId, NodeId, |node: NodeId| node.0, |code| Some(NodeId(code))
}

set! {
    /// A set of nodes and clients, such as a site or one side of a partition. Nodes come before clients.
    EndpointSet of Endpoint, impl Into<Endpoint>, Endpoint::code, Endpoint::from_code
}

impl NodeSet {
    /// The first `count` nodes.
    #[inline(never)]
    pub fn all(count: u16) -> Self {
        (0..count).map(NodeId).collect()
    }

    /// Builds a set from a bit mask of the first 128 nodes.
    pub fn from_bits(bits: u128) -> Self {
        let mut words = [0; WORDS];
        (words[0], words[1]) = (bits as u64, (bits >> 64) as u64);
        NodeSet(Bits(words))
    }

    /// A bit for each member among the first 128 nodes.
    pub fn bits(self) -> u128 {
        self.0.lowest()
    }
}

impl EndpointSet {
    /// The members that are nodes.
    #[inline(never)]
    pub fn nodes(self) -> NodeSet {
        let (mut words, last) = (self.0.0, usize::from(NODES_MAX / 64));
        words[last] &= (1 << (NODES_MAX % 64)) - 1;
        words[last + 1..].fill(0);
        NodeSet(Bits(words))
    }

    /// True if a member is a client.
    #[inline(never)]
    pub fn has_clients(self) -> bool {
        self != self.nodes().into()
    }
}

impl From<NodeSet> for EndpointSet {
    fn from(nodes: NodeSet) -> Self {
        EndpointSet(nodes.0)
    }
}

impl From<NodeSet> for Box<EndpointSet> {
    fn from(nodes: NodeSet) -> Self {
        Box::new(nodes.into())
    }
}

impl fmt::Display for EndpointSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, member) in self.iter().enumerate() {
            if index > 0 {
                f.write_str(" ")?;
            }
            member.fmt(f)?;
        }
        Ok(())
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        EndpointSet::from(*self).fmt(f)
    }
}

stdx::said_as_printed!(NodeSet);
