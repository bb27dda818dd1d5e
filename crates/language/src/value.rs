//! Values of programs. Lists, sets and dictionaries are objects with an identity, as in Python: two names may
//! stand for one list.
//!
//! While an event runs, objects lie on a [`Heap`]. Between events a node or a message is a [`Graph`]: the
//! objects that it reaches, numbered in the order in which they are reached, so that two equal
//! states are equal graphs, whatever was made and thrown away on the way. Graphs share objects that
//! did not change.

use std::cell::{Cell, RefCell};
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use crate::footprint::{Location, Read};
use crate::symbolic::Symbolic;

/// A value: a plain one, or an object by its number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Value {
    /// `None`.
    #[default]
    None,
    /// `True` or `False`. As in Python, it acts as 1 or 0 wherever a number is expected.
    Bool(bool),
    /// A whole number.
    Int(i64),
    /// A text.
    Text(Arc<str>),
    /// An object of the heap or graph.
    Object(u32),
    /// A number that depends on the clock. Only searches make one.
    // It comes last, because the hashes of the other variants are in stored links.
    Symbolic(Arc<Symbolic>),
}

/// A value that holds others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Object {
    /// A list.
    List(Vec<Value>),
    /// A tuple; it never changes.
    Tuple(Vec<Value>),
    /// A set, sorted: Python leaves its order open.
    Set(Vec<Value>),
    /// A dictionary, in the order of insertion.
    Dict(Vec<(Value, Value)>),
    /// A node, a message or an instance of a dataclass: the number of its kind, and its fields. A frozen set
    /// has this form too; see [`Object::is_set`].
    Record(u16, Vec<Value>),
    /// A range, as its start, its exclusive end and its step.
    Range(i64, i64, i64),
}

/// The kind of a record that is a frozen set. Stored links have the hashes of frozen sets in this form.
pub(crate) const FROZENSET: u16 = u16::MAX;

/// The objects that some values reach, in canonical order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Graph {
    /// The values.
    pub roots: Vec<Value>,
    /// The objects that they reach, in the order in which they are reached.
    pub objects: Vec<Arc<Object>>,
}

impl Graph {
    /// The graph with each symbolic number replaced; `None` if it has none.
    pub fn map_symbolic(
        &self,
        map: &mut dyn FnMut(&crate::symbolic::Term, i64) -> Value,
    ) -> Option<Graph> {
        let (mut graph, mut has_any) = (self.clone(), false);
        let mut replace = |value: &mut Value| {
            if let Some((term, number)) = value.as_symbolic() {
                (*value, has_any) = (map(&term, number), true);
            }
        };
        graph.each_mut(&mut replace);
        has_any.then_some(graph)
    }

    /// True if this graph equals an earlier one, except that some symbolic numbers are greater by `shift`.
    pub fn is_shifted(&self, earlier: &Graph, shift: i64) -> bool {
        let (mut numbers, mut graph) = (Vec::new(), self.clone());
        earlier.clone().each_mut(&mut |value| numbers.push(value.clone()));
        let mut numbers = numbers.into_iter();
        let number = |value: &Value| match value {
            Value::Int(number) => Some(*number),
            _ => value.as_symbolic().map(|(_, number)| number),
        };
        graph.each_mut(&mut |value| {
            if let Some(former) = numbers.next()
                && let (Some(before), Some(after)) = (number(&former), number(value))
                && (before == after
                    || value.is_symbolic() && before.checked_add(shift) == Some(after))
            {
                *value = former;
            }
        });
        graph == *earlier
    }

    fn each_mut(&mut self, mut visit: &mut dyn FnMut(&mut Value)) {
        self.roots.iter_mut().for_each(&mut visit);
        self.objects.iter_mut().for_each(|object| Arc::make_mut(object).each_mut(&mut visit));
    }

    /// The number of values in it.
    pub fn size(&self) -> usize {
        // Two long ranges would overflow 32 bits.
        self.objects.iter().fold(self.roots.len(), |size, object| size.saturating_add(object.len()))
    }

    /// The memory that it takes, in values. Long texts and objects count as several.
    pub fn weight(&self) -> u64 {
        /// The memory of an object without its values.
        const OBJECT: u64 = 3;
        let mut weight: u64 = self.roots.iter().map(Value::weight).sum();
        for object in &self.objects {
            weight += OBJECT;
            object.each(&mut |value| weight += value.weight());
        }
        weight
    }
}

impl Object {
    /// The number of values in it.
    pub fn len(&self) -> usize {
        match self {
            Object::List(all) | Object::Tuple(all) | Object::Set(all) | Object::Record(_, all) => {
                all.len()
            }
            Object::Dict(all) => all.len(),
            Object::Range(from, to, step) => range_len(*from, *to, *step),
        }
    }

    /// True if nothing is in it.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// True for a set or a frozen set. The members of both are sorted.
    pub fn is_set(&self) -> bool {
        matches!(self, Object::Set(_) | Object::Record(FROZENSET, _))
    }

    /// True for a node, a message or an instance of a dataclass.
    pub fn is_record(&self) -> bool {
        matches!(self, Object::Record(kind, _) if *kind != FROZENSET)
    }

    pub(crate) fn each(&self, visit: &mut impl FnMut(&Value)) {
        match self {
            Object::List(all) | Object::Tuple(all) | Object::Set(all) | Object::Record(_, all) => {
                all.iter().for_each(visit);
            }
            Object::Dict(all) => all.iter().for_each(|(key, value)| {
                visit(key);
                visit(value);
            }),
            Object::Range(..) => {}
        }
    }

    /// Hashes the object with other numbers for the objects in it.
    pub(crate) fn hash_renumbered(
        &self,
        hasher: &mut impl Hasher,
        mut renumber: impl FnMut(u32) -> u32,
    ) {
        match self {
            Object::Range(..) => self.hash(hasher),
            Object::Record(kind, _) => kind.hash(hasher),
            _ => {}
        }
        (std::mem::discriminant(self), self.len()).hash(hasher);
        self.each(&mut |value| match value {
            Value::Object(number) => Value::Object(renumber(*number)).hash(hasher),
            plain => plain.hash(hasher),
        });
    }

    pub(crate) fn each_mut(&mut self, visit: &mut impl FnMut(&mut Value)) {
        match self {
            Object::List(all) | Object::Tuple(all) | Object::Set(all) | Object::Record(_, all) => {
                all.iter_mut().for_each(visit);
            }
            Object::Dict(all) => all.iter_mut().for_each(|(key, value)| {
                visit(key);
                visit(value);
            }),
            Object::Range(..) => {}
        }
    }
}

fn range_len(from: i64, to: i64, step: i64) -> usize {
    let span = if step > 0 {
        i128::from(to) - i128::from(from)
    } else {
        i128::from(from) - i128::from(to)
    };
    let step = i128::from(step).abs();
    ((span + step - 1) / step).clamp(0, i128::from(u32::MAX)) as usize
}

/// An object on the heap. The numbers of the objects in it count from `base`, so that a graph is
/// loaded without being copied.
#[derive(Clone, Debug)]
struct Held {
    base: u32,
    /// True if it is part of a constant.
    is_frozen: bool,
    /// True if the next access is to be logged.
    is_watched: Cell<bool>,
    object: Arc<Object>,
}

/// The objects of a running event.
#[derive(Clone, Debug, Default)]
pub struct Heap {
    held: Vec<Held>,
    /// The units of work of the event so far. It is kept here, because looking at values is work too.
    work: Cell<u64>,
    /// See [`crate::Footprint::reads`].
    reads: Option<RefCell<Vec<Read>>>,
}

impl Heap {
    /// Starts to log reads, among them the first access to each object that is on the heap now.
    pub fn watch(&mut self) {
        self.reads = Some(RefCell::new(Vec::with_capacity(16)));
        self.held.iter().for_each(|held| held.is_watched.set(true));
    }

    /// Logs a choice, or the first access to a cell or node.
    #[inline(never)]
    pub fn log(&self, read: Read) {
        if let Some(mut reads) = self.reads.as_ref().map(RefCell::borrow_mut)
            && (read == Read::Choice || !reads.contains(&read))
        {
            reads.push(read);
        }
    }

    /// Ends the log, and returns it.
    pub(crate) fn take_reads(&mut self) -> Option<Vec<Read>> {
        self.reads.take().map(RefCell::into_inner)
    }

    #[inline]
    fn read(&self, number: u32) -> &Held {
        let held = &self.held[number as usize];
        if held.is_watched.get() {
            held.is_watched.set(false);
            self.log(Read::Cell(Location::Object(number)));
        }
        held
    }

    /// Returns an object, and the base to add to the object numbers stored in it.
    pub fn shared(&self, number: u32) -> (&Arc<Object>, u32) {
        let held = self.read(number);
        (&held.object, held.base)
    }

    /// Counts units of work.
    pub fn charge(&self, work: u64) {
        self.work.set(self.work.get() + work);
    }

    /// The units of work so far.
    pub fn work(&self) -> u64 {
        self.work.get()
    }

    /// Puts the objects of a graph on the heap and returns its roots.
    pub fn load(&mut self, graph: &Graph) -> Vec<Value> {
        let base = self.held.len() as u32;
        self.charge((graph.roots.len() + graph.objects.len()) as u64);
        self.held.extend(graph.objects.iter().map(|object| Held {
            base,
            is_frozen: false,
            is_watched: Cell::new(false),
            object: Arc::clone(object),
        }));
        graph.roots.iter().map(|root| from_base(root, base)).collect()
    }

    /// The number of the next object.
    pub fn end(&self) -> u32 {
        self.held.len() as u32
    }

    /// Marks the objects from this one on as parts of a constant.
    pub fn freeze(&mut self, first: u32) {
        self.held[first as usize..].iter_mut().for_each(|held| held.is_frozen = true);
    }

    /// True if an object is part of a constant.
    pub(crate) fn is_frozen(&self, number: u32) -> bool {
        self.held[number as usize].is_frozen
    }

    /// Sets the units of work so far, and returns what they were.
    pub(crate) fn replace_work(&self, work: u64) -> u64 {
        self.work.replace(work)
    }

    /// All values in an object, in order.
    pub fn members(&self, number: u32) -> Vec<Value> {
        (0..self.object(number).len()).map(|place| self.at(number, place)).collect()
    }

    /// Makes an object.
    pub fn make(&mut self, object: Object) -> Value {
        self.held.push(Held {
            base: 0,
            is_frozen: false,
            is_watched: Cell::new(false),
            object: Arc::new(object),
        });
        Value::Object(self.held.len() as u32 - 1)
    }

    /// An object, to be looked at; values in it must be taken by [`Heap::at`] or [`Heap::pair`].
    pub fn object(&self, number: u32) -> &Object {
        &self.read(number).object
    }

    /// The element at a position of an object; for a dictionary, the key at that position.
    pub fn at(&self, number: u32, place: usize) -> Value {
        let held = self.read(number);
        match &*held.object {
            Object::List(all) | Object::Tuple(all) | Object::Set(all) | Object::Record(_, all) => {
                from_base(&all[place], held.base)
            }
            Object::Dict(all) => from_base(&all[place].0, held.base),
            Object::Range(from, _, step) => {
                Value::Int(from.wrapping_add(step.wrapping_mul(place as i64)))
            }
        }
    }

    /// The key and value at an index of a dictionary.
    pub fn pair(&self, number: u32, place: usize) -> (Value, Value) {
        let held = self.read(number);
        match &*held.object {
            Object::Dict(all) => {
                let (key, value) = &all[place];
                (from_base(key, held.base), from_base(value, held.base))
            }
            _ => (self.at(number, place), Value::None),
        }
    }

    /// Returns an object for mutation, with the object numbers in it converted to heap numbers.
    pub fn change(&mut self, number: u32) -> &mut Object {
        self.read(number);
        let held = &mut self.held[number as usize];
        let object = Arc::make_mut(&mut held.object);
        if held.base > 0 {
            let base = std::mem::take(&mut held.base);
            object.each_mut(&mut |value| *value = from_base(value, base));
        }
        object
    }

    /// The graph of some values: what they reach, in canonical order.
    pub fn graph(&self, roots: &[Value]) -> Graph {
        let mut numbers = vec![u32::MAX; self.held.len()];
        let mut reached: Vec<u32> = Vec::new();
        self.charge(self.held.len() as u64 / 64);
        let mut reach = |value: &Value, base: u32, reached: &mut Vec<u32>| {
            self.charge(value.weight());
            if let Value::Object(number) = value {
                let number = number + base;
                if numbers[number as usize] == u32::MAX {
                    numbers[number as usize] = reached.len() as u32;
                    reached.push(number);
                }
            }
        };
        roots.iter().for_each(|root| reach(root, 0, &mut reached));
        let mut next = 0;
        while next < reached.len() {
            let held = self.read(reached[next]);
            held.object.each(&mut |value| reach(value, held.base, &mut reached));
            next += 1;
        }
        let renumber = |value: &Value, base: u32| match value {
            Value::Object(number) => Value::Object(numbers[(number + base) as usize]),
            plain => plain.clone(),
        };
        let objects = reached.iter().map(|number| {
            let held = &self.held[*number as usize];
            let mut is_same = true;
            held.object.each(&mut |value| is_same &= renumber(value, held.base) == *value);
            if is_same {
                return Arc::clone(&held.object);
            }
            let mut object = (*held.object).clone();
            object.each_mut(&mut |value| *value = renumber(value, held.base));
            Arc::new(object)
        });
        let objects = objects.collect();
        Graph { roots: roots.iter().map(|root| renumber(root, 0)).collect(), objects }
    }

    /// The order in which sets and keys are kept: numbers, texts, tuples, `None`, sets, then records by kind.
    /// `None` where a value cannot be in a set, or lies too deep.
    pub fn order(&self, one: &Value, other: &Value, depth: u32) -> Option<Ordering> {
        let rank = |value: &Value| match value {
            Value::Bool(_) | Value::Int(_) | Value::Symbolic(_) => Some(0),
            Value::Text(_) => Some(1),
            Value::Object(number) => match self.object(*number) {
                Object::Tuple(_) => Some(2),
                set if set.is_set() => Some(4),
                Object::Record(kind, _) => Some(5 + u32::from(*kind)),
                _ => None,
            },
            Value::None => Some(3),
        };
        self.charge(one.weight());
        let by_rank = rank(one)?.cmp(&rank(other)?);
        if by_rank.is_ne() {
            return Some(by_rank);
        }
        match (one, other) {
            _ if crate::symbolic::is_either(one, other) => crate::symbolic::order(one, other),
            (Value::Text(one), Value::Text(other)) => Some(one.cmp(other)),
            (Value::Object(one), Value::Object(other)) => {
                if depth == 0 {
                    return None;
                }
                let (len, other_len) = (self.object(*one).len(), self.object(*other).len());
                for place in 0..len.min(other_len) {
                    let order =
                        self.order(&self.at(*one, place), &self.at(*other, place), depth - 1)?;
                    if order.is_ne() {
                        return Some(order);
                    }
                }
                Some(len.cmp(&other_len))
            }
            _ => Some(one.number().cmp(&other.number())),
        }
    }
}

impl Value {
    /// A text.
    pub fn text(text: &str) -> Self {
        Value::Text(text.into())
    }

    /// The memory that it takes and the work of looking at it: one, or more for a long text.
    pub(crate) fn weight(&self) -> u64 {
        match self {
            Value::Text(text) => 1 + text.len() as u64 / 32,
            _ => 1,
        }
    }

    /// The value as an integer, if it is a number. Booleans are 0 and 1, as in Python.
    pub fn number(&self) -> Option<i64> {
        match self {
            Value::Bool(value) => Some(i64::from(*value)),
            Value::Int(value) => Some(*value),
            Value::Symbolic(_) => self.exact(),
            _ => None,
        }
    }
}

fn from_base(value: &Value, base: u32) -> Value {
    match value {
        Value::Object(number) => Value::Object(number + base),
        plain => plain.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_graph_does_not_tell_how_it_was_made() {
        let mut heap = Heap::default();
        heap.make(Object::List(vec![]));
        let inner = heap.make(Object::List(vec![Value::Int(1)]));
        let outer = heap.make(Object::List(vec![inner.clone(), inner]));
        let graph = heap.graph(&[outer]);
        assert_eq!(graph.objects.len(), 2, "one list that is in the other twice");

        let mut other = Heap::default();
        let outer = other.make(Object::List(vec![]));
        let inner = other.make(Object::List(vec![Value::Int(1)]));
        let Value::Object(number) = outer else { panic!() };
        *other.change(number) = Object::List(vec![inner.clone(), inner]);
        assert_eq!(other.graph(&[outer]), graph);
        // Loaded behind others it is the same again.
        let mut third = Heap::default();
        third.make(Object::List(vec![]));
        let roots = third.load(&graph);
        assert_eq!(third.graph(&roots), graph);
    }

    #[test]
    fn what_is_loaded_and_changed_leaves_the_graph_as_it_was() {
        let mut heap = Heap::default();
        let list = heap.make(Object::List(vec![Value::Int(1)]));
        let graph = heap.graph(&[list]);
        let mut event = Heap::default();
        let Value::Object(number) = event.load(&graph).remove(0) else { panic!() };
        *event.change(number) = Object::List(vec![]);
        assert_eq!(*graph.objects[0], Object::List(vec![Value::Int(1)]));
    }

    #[test]
    fn a_range_has_as_many_numbers_as_in_python() {
        for (from, to, step, len) in [
            (0, 3, 1, 3),
            (3, 0, 1, 0),
            (0, 5, 2, 3),
            (5, 0, -2, 3),
            (i64::MIN, i64::MAX, 1, u32::MAX as usize),
        ] {
            assert_eq!(Object::Range(from, to, step).len(), len, "{from} {to} {step}");
        }
    }
}
