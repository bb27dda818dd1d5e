//! Types as the classes of a union-find structure. A class describes all its values at once: it may have
//! numbers, lists and `None`, and says of the numbers whether they are nodes.

use std::cell::Cell;
use std::sync::Arc;

/// Identifies a value that the analysis has visited, and thereby its type. Later values have greater ids.
pub(super) type Id = usize;

/// What the values of a class may be, a bit for each of the following.
pub(super) type Flags = u16;
/// A list, a tuple or a range.
pub(super) const SEQUENCE: Flags = 1;
pub(super) const SET: Flags = 1 << 1;
pub(super) const DICT: Flags = 1 << 2;
pub(super) const COLLECTION: Flags = SEQUENCE | SET | DICT;
pub(super) const TEXT: Flags = 1 << 3;
/// The numbers in this class are node numbers.
pub(super) const NODE: Flags = 1 << 4;
/// A node with its fields.
pub(super) const NODE_RECORD: Flags = 1 << 5;
/// A sequence that need not have one item for each node, in the order of the nodes.
pub(super) const IRREGULAR: Flags = 1 << 6;
/// A sequence or a dictionary whose order follows from node numbers.
pub(super) const SHUFFLED: Flags = 1 << 7;
/// A negative literal, as for “no node”.
pub(super) const NEGATIVE: Flags = 1 << 8;

/// A part of a value that has a type of its own.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Part {
    /// The elements that a loop over the value yields, and that `in` searches.
    Member,
    /// The `i` of `value[i]`.
    Index,
    /// `value[i]` for an `i` that is not a literal. Using it unifies the types at all positions and keys.
    Item,
    /// `value[0]`.
    Position(usize),
    /// `value["term"]`.
    Key(Arc<str>),
    /// `value.term`, by the number of the name; for `ghost`, by the index of the variable.
    Field(u16),
}

#[derive(Default)]
struct Class {
    parent: Cell<Id>,
    flags: Flags,
    parts: Vec<(Part, Id)>,
}

#[derive(Default)]
pub(super) struct Types {
    classes: Vec<Class>,
    pub has_changed: bool,
    /// The number of lookups so far, by which the analysis bounds its work.
    pub lookups: Cell<u64>,
}

impl Types {
    pub fn next_id(&self) -> Id {
        self.classes.len()
    }

    pub fn fresh(&mut self, flags: Flags) -> Id {
        let id = self.next_id();
        self.classes.push(Class { parent: Cell::new(id), flags, parts: Vec::new() });
        id
    }

    /// The representative of a value's class.
    pub fn class(&self, mut id: Id) -> Id {
        self.lookups.set(self.lookups.get() + 1);
        while self.classes[id].parent.get() != id {
            let parent = &self.classes[id].parent;
            parent.set(self.classes[parent.get()].parent.get());
            id = parent.get();
        }
        id
    }

    pub fn flags(&self, id: Id) -> Flags {
        self.classes[self.class(id)].flags
    }

    pub fn has(&self, id: Id, any: Flags) -> bool {
        self.flags(id) & any != 0
    }

    pub fn mark(&mut self, id: Id, flags: Flags) {
        let class = self.class(id);
        self.has_changed |= flags & !self.classes[class].flags != 0;
        self.classes[class].flags |= flags;
    }

    pub fn parts(&self, id: Id) -> &[(Part, Id)] {
        &self.classes[self.class(id)].parts
    }

    pub(crate) fn known_part(&self, id: Id, part: &Part) -> Option<Id> {
        self.parts(id).iter().find(|(known, _)| known == part).map(|(_, id)| *id)
    }

    pub fn part(&mut self, id: Id, part: Part) -> Id {
        self.known_part(id, &part).unwrap_or_else(|| {
            let (class, new) = (self.class(id), self.fresh(0));
            self.classes[class].parts.push((part, new));
            self.has_changed = true;
            new
        })
    }

    /// Says that a part of `id` has the type of `value`.
    pub fn put(&mut self, id: Id, part: Part, value: Id) {
        let part = self.part(id, part);
        self.unify(part, value);
    }

    pub(crate) fn unify_parts(&mut self, one: (Id, Part), other: (Id, Part)) {
        let part = self.part(other.0, other.1);
        self.put(one.0, one.1, part);
    }

    pub fn unify(&mut self, one: Id, other: Id) {
        let mut waiting = vec![(one, other)];
        while let Some((one, other)) = waiting.pop() {
            let (one, other) = (self.class(one), self.class(other));
            let (kept, merged) = (one.min(other), one.max(other));
            if kept == merged {
                continue;
            }
            self.has_changed = true;
            self.classes[merged].parent.set(kept);
            self.classes[kept].flags |= self.classes[merged].flags;
            for (part, id) in std::mem::take(&mut self.classes[merged].parts) {
                match self.known_part(kept, &part) {
                    Some(known) => waiting.push((known, id)),
                    None => self.classes[kept].parts.push((part, id)),
                }
            }
        }
    }

    /// Unifies the parts that are the same for the kinds of value in a class.
    pub fn close(&mut self, id: Id) {
        let knows = |part| self.known_part(id, &part).is_some();
        if self.has(id, SEQUENCE)
            && (knows(Part::Member) || knows(Part::Item) || self.is_by_node(id))
        {
            self.unify_parts((id, Part::Member), (id, Part::Item));
        }
        if self.has(id, DICT) {
            self.unify_parts((id, Part::Member), (id, Part::Index));
        }
        let Some(item) = self.known_part(id, &Part::Item) else { return };
        for (part, value) in self.parts(id).to_vec() {
            if matches!(part, Part::Position(_) | Part::Key(_)) {
                self.unify(item, value);
            }
        }
    }

    /// Searches the class of `id` and the classes of its parts, breadth first, for one that satisfies `test`.
    /// It descends only into classes for which `enters` is true.
    pub fn find(
        &self,
        id: Id,
        enters: &dyn Fn(Id) -> bool,
        test: &dyn Fn(Id) -> bool,
    ) -> Option<Id> {
        let (mut seen, mut next) = (vec![self.class(id)], 0);
        while let Some(&class) = seen.get(next) {
            if test(class) {
                return Some(class);
            }
            for (_, part) in self.parts(class).iter().filter(|_| enters(class)) {
                let part = self.class(*part);
                if !seen.contains(&part) {
                    seen.push(part);
                }
            }
            next += 1;
        }
        None
    }

    /// True if a renaming of the nodes can change a value.
    pub fn varies(&self, id: Id) -> bool {
        self.find(id, &|_| true, &|it| self.has(it, NODE | SHUFFLED)).is_some()
    }

    pub(crate) fn has_varying_members(&self, id: Id) -> bool {
        self.known_part(id, &Part::Member).is_some_and(|member| self.varies(member))
    }

    /// True if its indices are nodes.
    pub(crate) fn is_by_node(&self, id: Id) -> bool {
        self.known_part(id, &Part::Index).is_some_and(|index| self.has(index, NODE))
    }

    /// True if a renaming can change the order of a loop over a value.
    pub(crate) fn is_unordered(&self, id: Id) -> bool {
        self.has(id, SHUFFLED)
            || self.is_by_node(id)
            || (self.has(id, SET | DICT) && self.has_varying_members(id))
    }

    /// True for a sequence that may be used only as a multiset: its positions mean nothing.
    pub fn is_bag(&self, id: Id) -> bool {
        self.has(id, SEQUENCE)
            && (self.has(id, SHUFFLED) || (self.has(id, IRREGULAR) && self.is_by_node(id)))
    }
}
