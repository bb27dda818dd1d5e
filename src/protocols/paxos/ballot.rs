//! Ballots and proposals.

use std::fmt;

use crate::model::ids::NodeId;
use crate::model::operation::Text;

/// A proposal number, ordered by round and then by node. Including the node gives each proposer its own set
/// of numbers (§2.5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The round. A new attempt uses one more than the highest round that its proposer knows.
    pub round: u64,
    /// The proposer that owns the ballot; `None` in `Ballot::NONE`, or if `ballots-are-not-shared` is off.
    pub node: Option<NodeId>,
}

impl Ballot {
    /// The initial value, lower than every ballot in use.
    pub const NONE: Ballot = Ballot { round: 0, node: None };

    /// The ballot as one number whose last digit is the node: 23 is round 2 of n3, and 20 is round 2 without
    /// an owner. One digit suffices because there are at most nine nodes.
    pub fn number(self) -> u64 {
        self.round * 10 + self.node.map_or(0, |node| u64::from(node.0) + 1)
    }

    /// The inverse of [`Ballot::number`]; `None` if the round is 0 or the last digit names none of the nodes.
    pub fn from_number(number: u32, nodes: u16) -> Option<Self> {
        let (round, digit) = (u64::from(number / 10), (number % 10) as u16);
        let is_known = round > 0 && (1..=nodes).contains(&digit);
        is_known.then(|| Ballot { round, node: Some(NodeId(digit - 1)) })
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.number().fmt(f)
    }
}

stdx::said_as_printed!(Ballot);

/// A proposal: a value and the ballot in which it is proposed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    /// The proposal's number.
    pub ballot: Ballot,
    /// The proposed value.
    pub value: Text,
}

impl fmt::Display for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.ballot, self.value)
    }
}

stdx::said_as_printed!(Proposal);
