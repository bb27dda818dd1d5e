//! The read set and the write set of a handler. A handler is deterministic, so it does the same in every
//! state that agrees on what it read. A search can then apply its writes without running it.
//!
//! The unit of reading and writing is a *cell*: a field of the node, or one object without the objects in it.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use crate::event::{NODE_VALUES_MAX, Node};
use crate::program::{Kinds, Program};
use crate::value::{Heap, Object, Value};
use stdx::stable_hash::{StableHasher, hash_of};

/// The maximum number of values in a node that is patched, or whose shared objects are replaced by copies.
/// That copying could otherwise take exponential space.
const VALUES_MAX: usize = NODE_VALUES_MAX / 10;
/// The first number for objects that a patch creates. It is high enough not to collide with the object
/// numbers of any node.
const FIRST_NEW: u32 = 1 << 30;

/// The address of a cell in a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Location {
    /// A field, by its index.
    Field(u32),
    /// An object, by its number in the node's graph.
    Object(u32),
}

/// One of the inputs that decide what a handler does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Read {
    /// The first access to a cell of the handler's own node.
    Cell(Location),
    /// The first access to another node, by an action on `everyone`.
    Node(u16),
    /// A call of `random`, or of `choose` with several options.
    Choice,
}

/// The reads of one run of a handler, and its writes to its own node.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Footprint {
    /// The reads, in order.
    pub reads: Vec<Read>,
    /// The writes. Each cell that is written also counts as read.
    pub patch: Patch,
}

/// New contents for some cells of a node.
#[derive(Clone, Debug, Default)]
pub struct Patch {
    fields: Vec<(u32, Value)>,
    changed: Vec<(u32, ObjectCell)>,
    created: Vec<ObjectCell>,
}

#[derive(Clone, Debug)]
struct ObjectCell {
    object: Arc<Object>,
    /// The numbers of the objects that `object` refers to, in order. They override the numbers stored in
    /// `object`.
    children: Vec<u32>,
    /// The hash of everything but the numbers of the children.
    content: u64,
    /// The hash of the object including the numbers of its children.
    hash: u64,
    len: usize,
    kind: Kinds,
}

impl ObjectCell {
    fn new(object: &Arc<Object>, mut renumber: impl FnMut(u32) -> u32) -> Self {
        let (mut hasher, mut children) = (StableHasher::default(), Vec::new());
        object.hash_renumbered(&mut hasher, |child| {
            children.push(renumber(child));
            0
        });
        let (content, len, kind) = (hasher.finish(), object.len(), Kinds::of(object));
        let hash = children.iter().fold(content, |hash, child| hash_of(&(hash, child)));
        ObjectCell { object: Arc::clone(object), children, content, hash, len, kind }
    }

    /// The object with these numbers for its children.
    fn with_children(&self, children: &[u32]) -> Arc<Object> {
        let (mut is_same, mut rest) = (true, children.iter());
        self.object.each(&mut |value| {
            if let Value::Object(number) = value {
                is_same &= rest.next() == Some(number);
            }
        });
        let (mut object, mut rest) = (Arc::clone(&self.object), children.iter());
        if !is_same {
            Arc::make_mut(&mut object).each_mut(&mut |value| renumber(value, &mut rest));
        }
        object
    }
}

fn renumber(value: &mut Value, numbers: &mut std::slice::Iter<'_, u32>) {
    if let Value::Object(number) = value
        && let Some(next) = numbers.next()
    {
        *number = *next;
    }
}

impl Patch {
    /// Computes the patch from `node` to its state after a handler ran. `fields` are the final field values,
    /// and `heap` is the handler's heap, into which `node` was loaded first.
    pub(crate) fn between(node: &Node, fields: &[Value], heap: &Heap) -> Self {
        let (mut patch, mut created) = (Patch::default(), Vec::new());
        let number_of = |number: u32, created: &mut Vec<u32>| {
            if (number as usize) < node.objects.len() {
                return number;
            }
            let index = created.iter().position(|known| *known == number).unwrap_or_else(|| {
                created.push(number);
                created.len() - 1
            });
            FIRST_NEW + index as u32
        };
        let cell = |number, created: &mut Vec<u32>| {
            let (object, base) = heap.shared(number);
            ObjectCell::new(object, |child| number_of(child + base, created))
        };
        for (index, (old, new)) in (0..).zip(node.roots.iter().zip(fields)) {
            let value = match new {
                _ if new == old => continue,
                Value::Object(number) => Value::Object(number_of(*number, &mut created)),
                plain => plain.clone(),
            };
            patch.fields.push((index, value));
        }
        for (number, old) in (0..).zip(&node.objects) {
            if heap.shared(number).0 != old {
                patch.changed.push((number, cell(number, &mut created)));
            }
        }
        while let Some(&number) = created.get(patch.created.len()) {
            patch.created.push(cell(number, &mut created));
        }
        patch
    }

    /// True if nothing was written.
    pub fn is_empty(&self) -> bool {
        self.fields.is_empty() && self.changed.is_empty()
    }

    fn fields<'a>(&'a self, old: &'a [Value]) -> impl Iterator<Item = &'a Value> {
        (0..).zip(old).map(|(index, old)| {
            self.fields.iter().find(|it| it.0 == index).map_or(old, |(_, new)| new)
        })
    }

    fn object<'a>(&'a self, number: u32, old: &'a [ObjectCell]) -> &'a ObjectCell {
        if let Some(index) = number.checked_sub(FIRST_NEW) {
            return &self.created[index as usize];
        }
        self.changed.iter().find(|it| it.0 == number).map_or(&old[number as usize], |(_, new)| new)
    }
}

/// A node as hashed cells, to be compared with read sets and patched.
#[derive(Debug, Default)]
pub struct Cells {
    fields: Vec<Value>,
    objects: Vec<ObjectCell>,
    numbering: Numbering,
}

/// The canonical numbers of the objects of a patched node. The lists are kept to save allocations.
#[derive(Debug, Default)]
struct Numbering {
    /// The kinds of object whose sharing is preserved. An object of any other kind is copied for each
    /// reference to it.
    with_identity: Kinds,
    /// The old number for each new number.
    order: Vec<u32>,
    /// The new number in each reference: first those in fields, then those in objects.
    references: Vec<u32>,
}

impl Numbering {
    fn reach(&mut self, number: u32, cell: &ObjectCell) -> u32 {
        let known = match self.with_identity.overlaps(cell.kind) {
            true => self.order.iter().position(|known| *known == number),
            false => None,
        };
        let new = known.unwrap_or_else(|| {
            self.order.push(number);
            self.order.len() - 1
        }) as u32;
        self.references.push(new);
        new
    }
}

impl Cells {
    /// Loads a node and hashes its cells. Objects that it shares with the previously loaded node are not
    /// hashed again.
    pub fn load(&mut self, program: &Program, node: &Node) {
        self.numbering.with_identity = program.kinds_with_identity();
        self.fields.clone_from(&node.roots);
        self.objects.truncate(node.objects.len());
        for (index, object) in node.objects.iter().enumerate() {
            match self.objects.get_mut(index) {
                Some(cell) if Arc::ptr_eq(&cell.object, object) => {}
                Some(cell) => *cell = ObjectCell::new(object, |child| child),
                None => self.objects.push(ObjectCell::new(object, |child| child)),
            }
        }
    }

    /// The hash of a cell.
    ///
    /// # Panics
    /// The node lacks the cell. A node that agrees with a footprint's earlier reads has the next cell.
    #[inline]
    pub fn read(&self, location: Location) -> u64 {
        match location {
            Location::Field(index) => hash_of(&self.fields[index as usize]),
            Location::Object(number) => self.objects[number as usize].hash,
        }
    }

    /// A hash of the result of [`Cells::patched`], without building that node.
    pub fn hash_after(&mut self, patch: &Patch) -> Option<u64> {
        let (numbering, mut hasher) = (&mut self.numbering, StableHasher::default());
        let cell = |number| patch.object(number, &self.objects);
        numbering.order.clear();
        numbering.references.clear();
        for field in patch.fields(&self.fields) {
            match *field {
                Value::Object(number) => {
                    Value::Object(numbering.reach(number, cell(number))).hash(&mut hasher)
                }
                _ => field.hash(&mut hasher),
            }
        }
        let (mut next, mut size) = (0, self.fields.len());
        while let Some(object) = numbering.order.get(next).copied().map(cell) {
            (next, size) = (next + 1, size.saturating_add(object.len));
            if size > VALUES_MAX {
                return None;
            }
            hasher.write_u64(object.content);
            for &child in &object.children {
                hasher.write_u32(numbering.reach(child, cell(child)));
            }
        }
        Some(hasher.finish())
    }

    /// The node after a patch, as [`Program::unshared`] would leave it; `None` beyond 1,000 values.
    pub fn patched(&mut self, patch: &Patch) -> Option<Node> {
        self.hash_after(patch)?;
        let mut references = self.numbering.references.iter();
        let mut roots: Vec<Value> = patch.fields(&self.fields).cloned().collect();
        roots.iter_mut().for_each(|root| renumber(root, &mut references));
        let mut references = references.as_slice();
        let objects = self.numbering.order.iter().map(|number| {
            let (cell, children);
            cell = patch.object(*number, &self.objects);
            (children, references) = references.split_at(cell.children.len());
            cell.with_children(children)
        });
        Some(Node { roots, objects: objects.collect() })
    }
}

impl Program {
    /// The node with a copy of an object for each reference to it, where the program cannot tell a copy from
    /// the original. So states that differ only in such sharing become equal. `None` means no change.
    pub fn unshared(&self, node: &Node) -> Option<Node> {
        if self.kinds_with_identity() == Kinds::ALL {
            return None;
        }
        let mut references = 0;
        let mut count =
            |value: &Value| references += usize::from(matches!(value, Value::Object(_)));
        node.roots.iter().for_each(&mut count);
        node.objects.iter().for_each(|object| object.each(&mut count));
        if references == node.objects.len() {
            return None;
        }
        let mut cells = Cells::default();
        cells.load(self, node);
        cells.patched(&Patch::default())
    }
}
