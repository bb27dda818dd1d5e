//! The parts in which two values of a field differ, each with the expression that names it.

use std::sync::Arc;

use language::{Graph, NodeNumbers, Object, Program, Value};

use super::figure::datum::Datum;
use super::inspected;
use crate::protocol::source_code::{Change, ChangedPart, Notation};

/// A collection of at most this many scalar values is shown whole when its length changes.
const SHORT_LEN: usize = 3;
/// A collection with more changed parts than this is shown whole.
const PARTS_MAX: usize = 12;
/// The maximum nesting depth of a comparison. Limits are needed because values may be cyclic or share their
/// parts.
const DEPTH_MAX: u8 = 16;
const COMPARISONS_MAX: u32 = 100_000;

/// A field or a part of one: the expression that names it, and what is known about which of its numbers are
/// node ids.
#[derive(Clone, Default)]
pub(super) struct Place {
    path: String,
    nodes: NodeNumbers,
    /// True if the field's name or `show(…)` says that the members or keys here are nodes.
    is_nodes: bool,
}

impl Place {
    pub fn named(name: &str) -> Self {
        Place { path: name.to_owned(), ..Place::default() }
    }

    pub fn of_field(program: &Program, state: &Arc<Graph>, index: usize) -> Option<Self> {
        let name = &program.fields[index].name;
        let is_nodes = inspected::names_nodes(program, name, &Datum::field(program, state, index)?);
        Some(Place { path: name.to_string(), nodes: program.nodes_in_field(index), is_nodes })
    }

    /// The member that `selector` names, such as `[2]` or `.term`.
    fn member(&self, index: usize, selector: &str) -> Self {
        Place { nodes: self.nodes.member(index), ..Place::named(&(self.path.clone() + selector)) }
    }
}

/// The parts that differ between the values at the same root of two object graphs. Empty if the value is best
/// shown whole.
pub(super) fn changed_parts(
    program: &Program,
    notation: Notation,
    node_count: u16,
    place: &Place,
    graphs: [&Graph; 2],
    root: usize,
) -> Vec<ChangedPart> {
    let mut comparison =
        Comparison { program, notation, node_count, graphs, left: COMPARISONS_MAX };
    let parts = comparison.parts(place, graphs.map(|it| &it.roots[root]), DEPTH_MAX);
    parts.filter(|_| comparison.left > 0).unwrap_or_default()
}

const OLD: usize = 0;
const NEW: usize = 1;

struct Comparison<'a> {
    program: &'a Program,
    notation: Notation,
    node_count: u16,
    graphs: [&'a Graph; 2],
    left: u32,
}

impl<'a> Comparison<'a> {
    fn object(&self, side: usize, value: &Value) -> Option<&'a Object> {
        let Value::Object(index) = value else { return None };
        Some(&self.graphs[side].objects[*index as usize])
    }

    /// True if two values are equal. Values that exceed the limits on depth or number of comparisons count as
    /// different.
    fn is_equal(&mut self, old: &Value, new: &Value, depth: u8) -> bool {
        self.left = self.left.saturating_sub(1);
        let Some(objects) = self.object(OLD, old).zip(self.object(NEW, new)) else {
            return old == new;
        };
        if depth == 0 || self.left == 0 || objects.0.len() != objects.1.len() {
            return false;
        }
        let mut equal = |(old, new): (&Value, &Value)| self.is_equal(old, new, depth - 1);
        match objects {
            (Object::List(old), Object::List(new))
            | (Object::Tuple(old), Object::Tuple(new))
            | (Object::Set(old), Object::Set(new)) => old.iter().zip(new).all(equal),
            (Object::Record(kind, old), Object::Record(other, new)) => {
                kind == other && old.iter().zip(new).all(equal)
            }
            (Object::Dict(old), Object::Dict(new)) => old
                .iter()
                .zip(new)
                .all(|(old, new)| equal((&old.0, &new.0)) && equal((&old.1, &new.1))),
            (old, new) => old == new,
        }
    }

    fn printed(&self, side: usize, place: &Place, value: &Value, extra: Option<Object>) -> String {
        let mut objects = self.graphs[side].objects.clone();
        objects.extend(extra.map(Into::into));
        let graph = Graph { roots: vec![value.clone()], objects };
        match self.notation {
            Notation::Source => self.program.printed(&graph, 0),
            Notation::Words => {
                let datum = Datum::new(graph.into(), value.clone(), place.nodes.clone());
                inspected::worded(self.program, self.node_count, &datum, place.is_nodes)
            }
        }
    }

    /// The members that a collection has lost, and those that it has gained.
    fn membership(&self, place: &Place, members: [Object; 2]) -> Vec<ChangedPart> {
        let part = |(side, members): (usize, Object)| {
            let root = Value::Object(self.graphs[side].objects.len() as u32);
            let text = self.printed(side, place, &root, Some(members));
            let change = if side == OLD { Change::Removed(text) } else { Change::Added(text) };
            ChangedPart { path: place.path.clone(), change }
        };
        members.into_iter().enumerate().filter(|it| !it.1.is_empty()).map(part).collect()
    }

    /// The parts in which two different values differ; `None` if they are best shown whole.
    fn parts(
        &mut self,
        place: &Place,
        [old, new]: [&Value; 2],
        depth: u8,
    ) -> Option<Vec<ChangedPart>> {
        let depth = depth.checked_sub(1).filter(|_| self.left > 0)?;
        let is_short = |all: &[Value]| {
            all.len() <= SHORT_LEN && !all.iter().any(|it| matches!(it, Value::Object(_)))
        };
        let at_index = |_: &Self, index| Place {
            is_nodes: place.is_nodes,
            ..place.member(index, &format!("[{index}]"))
        };
        match (self.object(OLD, old)?, self.object(NEW, new)?) {
            (Object::List(old), Object::List(new)) if old.len() == new.len() => {
                self.members(old, new, &at_index, depth)
            }
            (
                Object::List(old) | Object::Tuple(old) | Object::Set(old),
                Object::List(new) | Object::Tuple(new) | Object::Set(new),
            ) if is_short(old) && is_short(new) => None,
            (Object::Tuple(old), Object::Tuple(new)) if old.len() == new.len() => {
                self.members(old, new, &at_index, depth)
            }
            (Object::List(old), Object::List(new)) => self.sequence(place, old, new, Object::List),
            (Object::Tuple(old), Object::Tuple(new)) => {
                self.sequence(place, old, new, Object::Tuple)
            }
            (Object::Set(old), Object::Set(new)) => self.set(place, old, new),
            (Object::Dict(old), Object::Dict(new)) => self.dictionary(place, old, new, depth),
            (object @ Object::Record(kind, old), Object::Record(other, new)) if kind == other => {
                if object.is_set() {
                    return self.set(place, old, new);
                }
                let (_, _, fields) = self.program.dataclasses().find(|class| class.0 == *kind)?;
                self.members(
                    old,
                    new,
                    &|_, index| place.member(index, &format!(".{}", fields[index])),
                    depth,
                )
            }
            _ => None,
        }
    }

    /// Compares the members at equal indices.
    fn members(
        &mut self,
        old: &[Value],
        new: &[Value],
        place_of: &dyn Fn(&Self, usize) -> Place,
        depth: u8,
    ) -> Option<Vec<ChangedPart>> {
        let mut parts = Vec::new();
        for (index, (old, new)) in old.iter().zip(new).enumerate() {
            if self.is_equal(old, new, DEPTH_MAX) {
                continue;
            }
            let mut place = place_of(self, index);
            // A field's name may imply that its members are node ids, but not that the numbers in nested
            // collections are.
            place.is_nodes &= self.object(NEW, new).is_none();
            parts.extend(self.parts(&place, [old, new], depth).unwrap_or_else(|| {
                let (old, new) =
                    (self.printed(OLD, &place, old, None), self.printed(NEW, &place, new, None));
                vec![ChangedPart {
                    path: place.path.clone(),
                    change: Change::Replaced { old, new },
                }]
            }));
            if parts.len() > PARTS_MAX || self.left == 0 {
                return None;
            }
        }
        Some(parts)
    }

    /// The changes between two sequences: the slice that lies between their common prefix and their common
    /// suffix.
    fn sequence(
        &mut self,
        place: &Place,
        old: &[Value],
        new: &[Value],
        make: fn(Vec<Value>) -> Object,
    ) -> Option<Vec<ChangedPart>> {
        let mut equal = |(old, new): &(&Value, &Value)| self.is_equal(old, new, DEPTH_MAX);
        let start = old.iter().zip(new).take_while(&mut equal).count();
        let end =
            old[start..].iter().rev().zip(new[start..].iter().rev()).take_while(equal).count();
        let slices = [old, new].map(|all| make(all[start..all.len() - end].to_vec()));
        // The position is shown only if members were inserted before the end.
        let path = match end > 0 && !slices[NEW].is_empty() {
            true => format!("{}[{start}:{}]", place.path, old.len() - end),
            false => place.path.clone(),
        };
        (start + end > 0).then(|| self.membership(&Place { path, ..place.clone() }, slices))
    }

    /// For each old key, its index among the new keys. Keys mostly keep their order.
    fn matches(&mut self, old: &[Value], new: &[Value]) -> Option<Vec<Option<usize>>> {
        let mut start = 0;
        let find = |key| {
            let mut indices = (start..new.len()).chain(0..start);
            let found = indices.find(|index| self.is_equal(key, &new[*index], DEPTH_MAX));
            start = found.unwrap_or(start);
            (self.left > 0).then_some(found)
        };
        let all: Vec<Option<usize>> = old.iter().map(find).collect::<Option<_>>()?;
        all.iter().any(Option::is_some).then_some(all)
    }

    fn set(&mut self, place: &Place, old: &[Value], new: &[Value]) -> Option<Vec<ChangedPart>> {
        let matches = self.matches(old, new)?;
        Some(self.membership(place, unmatched(old, new, &matches).map(Object::Set)))
    }

    fn dictionary(
        &mut self,
        place: &Place,
        old: &[(Value, Value)],
        new: &[(Value, Value)],
        depth: u8,
    ) -> Option<Vec<ChangedPart>> {
        let keys = [old, new].map(|all| Vec::from_iter(all.iter().map(|it| it.0.clone())));
        let matches = self.matches(&keys[OLD], &keys[NEW])?;
        let common: Vec<_> = old
            .iter()
            .zip(&matches)
            .filter_map(|(old, index)| Some([old, &new[(*index)?]]))
            .collect();
        let values =
            [OLD, NEW].map(|side| Vec::from_iter(common.iter().map(|it| it[side].1.clone())));
        let of_keys = Place { nodes: place.nodes.key(), ..place.clone() };
        let at_key = |this: &Self, index: usize| match &common[index][OLD].0 {
            Value::Text(key) => place.member(index, &format!("[\"{key}\"]")),
            key => place.member(index, &format!("[{}]", this.printed(OLD, &of_keys, key, None))),
        };
        let mut parts = self.members(&values[OLD], &values[NEW], &at_key, depth)?;
        parts.extend(self.membership(place, unmatched(old, new, &matches).map(Object::Dict)));
        // If no part differs, only the order of the keys changed, and the value is shown whole.
        Some(parts).filter(|parts| !parts.is_empty())
    }
}

/// The members that only the old collection has, and those that only the new one has.
fn unmatched<T: Clone>(old: &[T], new: &[T], matches: &[Option<usize>]) -> [Vec<T>; 2] {
    let mut gained: Vec<Option<&T>> = new.iter().map(Some).collect();
    matches.iter().flatten().for_each(|index| gained[*index] = None);
    let lost = old.iter().zip(matches).filter(|it| it.1.is_none()).map(|it| it.0.clone());
    [lost.collect(), gained.into_iter().flatten().cloned().collect()]
}
