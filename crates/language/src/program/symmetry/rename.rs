//! Applies a renaming of the nodes to values. The result is normalised, so that it does not depend on any
//! ordering caused by node numbers.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::types::{Id, NODE, Part};
use super::walk::Walk;
use crate::event::{Message, Node};
use crate::value::{FROZENSET, Graph, Heap, Object, Value};
use stdx::stable_hash::hash_of;

/// Deeper values are not renamed, and their states equal no renamed state.
const DEPTH_MAX: u32 = 100;

/// Where the states of a symmetric design have node numbers.
///
/// Its methods take the new number of each node; several nodes may get one number. Their results are for
/// hashing, and must not be run.
#[derive(Debug)]
pub struct Symmetry {
    nodes: u16,
    /// The class of each value.
    classes: Vec<Id>,
    /// The classes that a renaming can change.
    layouts: BTreeMap<Id, Layout>,
    /// The fields of each kind of record.
    fields: Vec<Vec<Part>>,
    records: Vec<Id>,
    ghost: Id,
}

#[derive(Debug)]
struct Layout {
    is_node: bool,
    is_unordered: bool,
    is_bag: bool,
    is_by_node: bool,
    parts: Vec<(Part, Id)>,
}

impl Symmetry {
    pub(super) fn new(walk: &Walk<'_>) -> Self {
        let (types, mut layouts) = (&walk.types, BTreeMap::new());
        for id in (0..types.next_id()).filter(|id| types.class(*id) == *id && types.varies(*id)) {
            let layout = Layout {
                is_node: types.has(id, NODE),
                is_unordered: types.is_unordered(id),
                is_bag: types.is_bag(id),
                is_by_node: types.is_by_node(id),
                parts: types.parts(id).to_vec(),
            };
            layouts.insert(id, layout);
        }
        Symmetry {
            nodes: walk.nodes,
            classes: (0..types.next_id()).map(|id| types.class(id)).collect(),
            layouts,
            fields: (0..walk.program.places.len() as u16)
                .map(|kind| walk.fields_of(kind))
                .collect(),
            records: walk.records.clone(),
            ghost: walk.ghost,
        }
    }

    /// Renames the nodes in a node's state or disk. `names` holds the new number of each node.
    pub fn node(&self, node: &Node, names: &[u16]) -> Graph {
        self.renamed(node, &|index| self.part(self.records[0], &self.fields[0][index]), names).0
    }

    /// Renames the nodes in the fields of a message.
    pub fn message(&self, message: &Message, names: &[u16]) -> Graph {
        let kind = usize::from(message.kind) + 1;
        let field = |index: usize| self.part(self.records[kind], &self.fields[kind][index]);
        self.renamed(&message.fields, &field, names).0
    }

    /// Renames the nodes in the history variables.
    pub fn ghost(&self, ghost: &Graph, names: &[u16]) -> Graph {
        self.renamed(ghost, &|index| self.part(self.ghost, &Part::Field(index as u16)), names).0
    }

    /// True if no renaming changes a value. A swap and a rotation generate all renamings.
    pub(super) fn keeps(&self, graph: &Graph, value: Id) -> bool {
        if self.nodes < 2 || !self.layouts.contains_key(&self.classes[value]) {
            return true;
        }
        let hash = |name: &dyn Fn(u16) -> u16| {
            self.renamed(graph, &|_| Some(value), &Vec::from_iter((0..self.nodes).map(name))).1
        };
        let same = hash(&|it| it);
        hash(&|it| if it < 2 { 1 - it } else { it }) == same
            && hash(&|it| (it + 1) % self.nodes) == same
    }

    fn part(&self, of: Id, part: &Part) -> Option<Id> {
        let parts = &self.layouts.get(&self.classes[of])?.parts;
        let is_item = matches!(part, Part::Position(_) | Part::Key(_));
        let found = parts.iter().find(|(it, _)| it == part || (is_item && *it == Part::Item));
        found.map(|(_, id)| *id)
    }

    /// Also returns a hash that ignores which objects are shared.
    fn renamed(
        &self,
        graph: &Graph,
        type_of: &dyn Fn(usize) -> Option<Id>,
        names: &[u16],
    ) -> (Graph, u64) {
        let (objects, copies) = (graph.objects.clone(), BTreeMap::new());
        let mut renamer = Renamer { symmetry: self, names, objects, copies, is_cut_off: false };
        let roots =
            graph.roots.iter().enumerate().map(|(index, it)| renamer.value(it, type_of(index), 0));
        let (mut roots, mut hashes): (Vec<_>, Vec<_>) = roots.unzip();
        if renamer.is_cut_off {
            roots.extend(names.iter().map(|it| Value::Int((*it).into())));
            hashes.push(hash_of(names));
        }
        let mut heap = Heap::default();
        let roots = heap.load(&Graph { roots, objects: renamer.objects });
        (heap.graph(&roots), hash_of(&hashes))
    }
}

/// A renamed value, and a hash of its content by which collections are sorted.
type Hashed = (Value, u64);

struct Renamer<'a> {
    symmetry: &'a Symmetry,
    names: &'a [u16],
    /// The original objects, and then their copies.
    objects: Vec<Arc<Object>>,
    /// The renamed copies, keyed by object number and type class, so that an object reached through two
    /// references stays shared.
    copies: BTreeMap<(u32, Option<Id>), Hashed>,
    is_cut_off: bool,
}

impl Renamer<'_> {
    fn value(&mut self, value: &Value, of_type: Option<Id>, depth: u32) -> Hashed {
        let Symmetry { classes, layouts, .. } = self.symmetry;
        let class = of_type.map(|id| classes[id]).filter(|class| layouts.contains_key(class));
        let Value::Object(number) = value else {
            let node = value.number().filter(|_| class.is_some_and(|it| layouts[&it].is_node));
            let name = node.and_then(|it| self.names.get(usize::try_from(it).ok()?));
            let value = name.map_or_else(|| value.clone(), |it| Value::Int((*it).into()));
            let hash = hash_of(&value);
            return (value, hash);
        };
        if let Some(known) = self.copies.get(&(*number, class)) {
            return known.clone();
        }
        if depth == DEPTH_MAX {
            self.is_cut_off = true;
            return (value.clone(), 0);
        }
        // An object may contain itself, so the copy gets its number first.
        let (index, original) = (self.objects.len(), Arc::clone(&self.objects[*number as usize]));
        let copy = Value::Object(index as u32);
        self.objects.push(Arc::clone(&original));
        self.copies.insert((*number, class), (copy.clone(), 0));
        let (object, hash) = self.object(&original, class, depth + 1);
        self.objects[index] = Arc::new(object);
        self.copies.insert((*number, class), (copy.clone(), hash));
        (copy, hash)
    }

    fn object(&mut self, object: &Object, class: Option<Id>, depth: u32) -> (Object, u64) {
        let (symmetry, names) = (self.symmetry, self.names);
        let layout = class.map(|it| &symmetry.layouts[&it]);
        let mut renamed = |value, part: &Part| {
            self.value(value, class.and_then(|it| symmetry.part(it, part)), depth)
        };
        match object {
            // A range of node numbers always covers all nodes, so no renaming changes it.
            Object::Range(..) => (object.clone(), hash_of(object)),
            Object::List(all) | Object::Tuple(all) => {
                let is_bag = layout.is_some_and(|it| it.is_bag);
                let is_by_node =
                    !is_bag && layout.is_some_and(|it| it.is_by_node) && all.len() == names.len();
                let items = all.iter().enumerate().map(|(index, it)| {
                    let (value, hash) = renamed(it, &Part::Position(index));
                    (value, if is_by_node { hash_of(&(names[index], hash)) } else { hash })
                });
                let (mut all, hash) = arranged(items.collect(), is_bag || is_by_node);
                if is_by_node {
                    // Sorting by hash has lost which node each item belongs to. Only the hashes record that,
                    // so their combined hash is appended.
                    all.push(Value::Int(hash as i64));
                }
                match object {
                    Object::List(_) => (Object::List(all), hash),
                    _ => (Object::Tuple(all), !hash),
                }
            }
            Object::Set(all) | Object::Record(FROZENSET, all) => {
                let (all, hash) =
                    arranged(all.iter().map(|it| renamed(it, &Part::Member)).collect(), true);
                match object {
                    Object::Set(_) => (Object::Set(all), hash_of(&("set", hash))),
                    _ => (Object::Record(FROZENSET, all), hash_of(&(FROZENSET, hash))),
                }
            }
            Object::Dict(all) => {
                let entries = all.iter().map(|(key, value)| {
                    let value = renamed(value, &super::literals::part_at(key));
                    let key = renamed(key, &Part::Member);
                    ((key.0, value.0), hash_of(&(key.1, value.1)))
                });
                let (all, hash) =
                    arranged(entries.collect(), layout.is_some_and(|it| it.is_unordered));
                (Object::Dict(all), hash_of(&("dict", hash)))
            }
            Object::Record(kind, all) => {
                let fields = all.iter().zip(&symmetry.fields[usize::from(*kind)]);
                let (all, hash) =
                    arranged(fields.map(|(it, part)| renamed(it, part)).collect(), false);
                (Object::Record(*kind, all), hash_of(&(kind, hash)))
            }
        }
    }
}

/// The values, sorted by their hashes if their order means nothing, and the hash of them all.
fn arranged<T>(mut all: Vec<(T, u64)>, is_unordered: bool) -> (Vec<T>, u64) {
    if is_unordered {
        stdx::compact_sort::by_number(&mut all, |(_, hash)| *hash);
    }
    let (values, hashes): (Vec<T>, Vec<u64>) = all.into_iter().unzip();
    (values, hash_of(&hashes))
}
