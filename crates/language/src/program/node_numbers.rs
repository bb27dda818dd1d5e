//! Which numbers in a value stand for nodes. The language has one type of number, so this is inferred.

mod inference;

use std::sync::Arc;

use super::Program;
use crate::problem::Spot;
pub(crate) use inference::{Inferred, Typing};

/// Where a value has numbers that stand for nodes. By default it has none.
#[derive(Clone, Debug, Default)]
pub struct NodeNumbers(Type);

impl NodeNumbers {
    /// True if the value, where it is a number, is that of a node.
    pub fn is_node(&self) -> bool {
        self.0 == Type::Node
    }

    /// The positions of node numbers in a list or set whose members are described by `self`.
    pub(crate) fn collected(&self) -> Self {
        NodeNumbers(Type::collection(self.0.clone()))
    }

    /// Returns `self` if it contains a node number, and `other` otherwise.
    pub(crate) fn or(&self, other: &Self) -> Self {
        if self.0.has_node() { self.clone() } else { other.clone() }
    }

    /// The positions of node numbers in the keys of a dictionary.
    #[must_use]
    pub fn key(&self) -> Self {
        NodeNumbers(self.0.element())
    }

    /// The positions of node numbers in a collection's member at this index or, for a dictionary, in its
    /// values.
    #[must_use]
    pub fn member(&self, place: usize) -> Self {
        NodeNumbers(self.0.member(Some(place)))
    }
}

impl Program {
    /// The positions of node numbers in the field at this index of [`Program::fields`].
    pub fn nodes_in_field(&self, place: usize) -> NodeNumbers {
        NodeNumbers(self.inferred().field(place))
    }

    /// The node numbers in a field of a kind of message.
    pub fn nodes_in_message(&self, kind: usize, place: usize) -> NodeNumbers {
        let handler = self.messages.get(kind).map(|kind| kind.function);
        NodeNumbers(handler.map(|it| self.inferred().input(it, place + 1)).unwrap_or_default())
    }

    /// True if the options of the `choose` at this place are nodes.
    pub(crate) fn chooses_node(&self, spot: Spot) -> bool {
        self.inferred().node_choices.contains(&spot)
    }

    fn inferred(&self) -> &Inferred {
        self.node_numbers.get_or_init(|| Inferred::of(self, false))
    }
}

/// A lattice with `Neutral` at the bottom and `Any` at the top.
#[derive(Clone, Debug, Default, PartialEq)]
enum Type {
    /// No evidence for or against a node number: the value is not a number, or is one that stands for “the
    /// first” or “none”.
    #[default]
    Neutral,
    Node,
    /// A list or a set.
    Collection(Arc<Type>),
    /// Its keys and its values.
    Dictionary(Arc<[Type; 2]>),
    Tuple(Arc<[Type]>),
    Any,
}

/// A value may contain itself, so types are cut off at this depth.
const DEPTH_MAX: u8 = 3;
/// A longer tuple has one type for all its members.
const TUPLE_MAX: usize = 6;

impl Type {
    fn collection(member: Type) -> Type {
        Type::Collection(Arc::new(member))
    }

    fn dictionary(key: Type, value: Type) -> Type {
        Type::Dictionary(Arc::new([key, value]))
    }

    fn tuple(members: Vec<Type>) -> Type {
        match members.len() > TUPLE_MAX {
            true => Type::collection(Type::join_all(&members)),
            false => Type::Tuple(members.into()),
        }
    }

    fn has_node(&self) -> bool {
        match self {
            Type::Node => true,
            Type::Collection(member) => member.has_node(),
            Type::Dictionary(pair) => pair.iter().any(Type::has_node),
            Type::Tuple(all) => all.iter().any(Type::has_node),
            Type::Neutral | Type::Any => false,
        }
    }

    /// The type of `value[i]`. `place` is the index `i`, if it is known.
    fn member(&self, place: Option<usize>) -> Type {
        match (self, place) {
            (Type::Collection(member), _) => (**member).clone(),
            (Type::Dictionary(pair), _) => pair[1].clone(),
            (Type::Tuple(all), Some(place)) => all.get(place).cloned().unwrap_or_default(),
            (Type::Tuple(all), None) => Type::join_all(all),
            (Type::Neutral, _) => Type::Neutral,
            _ => Type::Any,
        }
    }

    /// The type of the loop variable in a loop over a value of this type.
    fn element(&self) -> Type {
        match self {
            Type::Dictionary(pair) => pair[0].clone(),
            _ => self.member(None),
        }
    }

    fn join_all(all: &[Type]) -> Type {
        all.iter().fold(Type::Neutral, |joined, one| joined.join(one))
    }

    /// The least type that covers both.
    fn join(&self, other: &Type) -> Type {
        self.join_within(other, DEPTH_MAX)
    }

    fn join_within(&self, other: &Type, depth: u8) -> Type {
        let inner = |one: &Type, other: &Type| one.join_within(other, depth - 1);
        match (self, other) {
            (Type::Neutral, Type::Neutral) | (Type::Node, Type::Node) => self.clone(),
            (Type::Neutral, one) | (one, Type::Neutral) => one.join_within(one, depth),
            _ if depth == 0 => Type::Any,
            (Type::Collection(one), Type::Collection(other)) => Type::collection(inner(one, other)),
            (Type::Dictionary(one), Type::Dictionary(other)) => {
                Type::dictionary(inner(&one[0], &other[0]), inner(&one[1], &other[1]))
            }
            (Type::Tuple(one), Type::Tuple(other)) if one.len() == other.len() => {
                Type::tuple(one.iter().zip(&**other).map(|(a, b)| inner(a, b)).collect())
            }
            _ => Type::Any,
        }
    }
}
