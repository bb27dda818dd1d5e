//! Loops whose order follows from node numbers. Their iterations must commute.
//!
//! Two accesses to one location commute if both read, if both make the same commutative update, or if the
//! loop's variable selects the location of both. Different indices are taken to lead to different objects.

use std::ops::Range;

use super::types::{COLLECTION, DICT, Id, NODE_RECORD, Part, SEQUENCE, SHUFFLED, TEXT};
use super::walk::{ME, Usage, Walk};
use crate::problem::Spot;
use crate::tree::{Operator, Target};

/// The most pairs of accesses that are compared.
const PAIRS_MAX: usize = 5_000_000;

/// One step of the access path to a location: `key` selects a part of `of`.
#[derive(Clone, Copy)]
pub(super) struct Step {
    pub of: Id,
    pub by: Selector,
    pub key: Id,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Selector {
    /// The key is the object or the node itself.
    Identity,
    Index,
    /// As in `key in of`.
    Member,
    /// The key is the current element of a loop over `of`.
    Iteration,
}

#[derive(Clone, PartialEq)]
pub(super) enum Location {
    /// A local variable: the first id of its call frame, which identifies the frame, and the variable's
    /// index.
    Variable(Id, u16),
    /// A part of the objects of a type; [`Part::Item`] stands for all the content of a collection.
    Part(Id, Part),
    /// A value with all that it contains.
    Whole(Id),
    Timer(u8),
    Network,
    /// A pseudo-location that every `assert` writes.
    Failure,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Mode {
    Read,
    /// A write that commutes with nothing.
    Write,
    /// A write of the value with this hash in every iteration.
    Constant(u64),
    /// An augmented assignment such as `+=`, with its operand. `Add` stands for `-=` too.
    Operator(Operator, Id),
    Insert,
    /// An insertion that fails on a duplicate.
    InsertNew,
    Remove,
    /// A removal by index, which moves the later items of a list.
    Pop,
    Max,
    Min,
    /// An update of the form `subsets += [s | {m} for s in subsets]`, which builds all subsets.
    Subsets,
}

pub(super) struct Access {
    pub location: Location,
    pub mode: Mode,
    pub path: Vec<Step>,
    /// The id at which the accessed object was created, if known. Ids increase as the code is visited, so
    /// this tells whether it was created inside a loop.
    made: Option<Id>,
    /// Values that must be nodes other than `me` for the access to have an effect.
    pub others: Vec<Id>,
    spot: Spot,
}

/// A way out of a loop before its end.
#[derive(Clone)]
pub(super) struct Exit {
    /// Equal for exits that do the same; `None` if that depends on the iteration.
    pub effect: Option<u64>,
    /// The accesses of the statements just before the exit, which run at most once.
    pub accesses: Range<usize>,
    /// True if it reports a violation, after which no state matters.
    pub is_violation: bool,
    pub is_break: bool,
    pub spot: Spot,
}

#[derive(Default)]
pub(super) struct Loop {
    /// The collection that the loop iterates over; `None` for `while`.
    source: Option<Id>,
    /// The first value id allocated inside the loop.
    pub start: Id,
    /// The value that identifies an iteration: the loop's element, or its key in a loop over `items()` or
    /// `enumerate(…)`.
    key: Id,
    accesses: Range<usize>,
    pub exits: Vec<Exit>,
    /// The variables that it assigns, with their values at the start of an iteration and after the loop.
    variables: Vec<(Location, [Id; 2])>,
}

impl Walk<'_> {
    pub fn access(&mut self, location: Location, mode: Mode, path: Vec<Step>) {
        let made = match location {
            Location::Part(of, _) => self.facts(of).made,
            _ => None,
        };
        let is_local = made >= self.wording || matches!(location, Location::Variable(..));
        if self.wording.is_some() && mode != Mode::Read && !is_local {
            // Symmetry checks are suspended inside a string that only people read, so a write from there is
            // an error.
            self.checks.push((super::checks::Check::Effect, ME, self.spot));
        } else if self.wording.is_none() {
            let (others, spot) = (self.others.clone(), self.spot);
            self.accesses.push(Access { location, mode, path, made, others, spot });
        }
    }

    /// The path to a part of a value.
    pub fn path(&self, of: Id, key: Option<(Selector, Id)>) -> Vec<Step> {
        let steps = std::iter::once((Selector::Identity, of)).chain(key);
        let mut path = self.facts(of).path;
        path.extend(steps.map(|(by, key)| Step { of, by, key: self.identity(key) }));
        path
    }

    /// Records an access to the content of a collection.
    pub fn touch(&mut self, of: Id, mode: Mode, key: Option<(Selector, Id)>) {
        if mode != Mode::Read {
            let facts = self.facts_mut(of);
            (facts.excludes_me, facts.field) = (false, None);
        }
        self.access(Location::Part(of, Part::Item), mode, self.path(of, key));
    }

    pub fn read_whole(&mut self, value: Id) -> Id {
        self.access(Location::Whole(value), Mode::Read, self.path(value, None));
        value
    }

    /// Visits a loop that assigns these variables.
    pub(crate) fn in_loop(
        &mut self,
        head: Option<(&Target, Id)>,
        assigned: &[u16],
        body: &mut dyn FnMut(&mut Self),
    ) {
        if let Some((_, source)) = head {
            self.touch(source, Mode::Read, None);
        }
        let (index, start, first) = (self.loops.len(), self.types.next_id(), self.accesses.len());
        let (earlier, others) = (self.frame.assigned.len(), self.others.len());
        let source = head.map(|it| it.1).filter(|_| self.wording.is_none());
        self.loops.push(Loop { source, start, ..Loop::default() });
        self.frame.loops.push(index);
        let mut carried = Vec::new();
        for &variable in assigned {
            let value = self.merge(vec![self.frame.variables[usize::from(variable)]]);
            self.frame.variables[usize::from(variable)] = value;
            carried.push((variable, value));
        }
        if let Some((target, source)) = head {
            let (element, key) = self.element(source);
            self.loops[index].key = key;
            self.assign(target, element, Mode::Write);
        }
        body(self);
        for (variable, value) in carried {
            let assigned = self.frame.assigned[earlier..].iter().filter(|it| it.0 == variable);
            let sources = &mut self.merges.entry(value).or_default().sources;
            sources.extend(assigned.map(|it| it.1));
            let sources = sources.clone();
            let after = self.merge(sources);
            self.frame.variables[usize::from(variable)] = after;
            let location = Location::Variable(self.frame.start, variable);
            self.loops[index].variables.push((location, [value, after]));
        }
        self.frame.loops.pop();
        self.others.truncate(others);
        self.loops[index].accesses = first..self.accesses.len();
    }

    /// The value of one iteration, and its key.
    fn element(&mut self, source: Id) -> (Id, Id) {
        let (facts, element) = (self.facts(source), self.part_value(source, Part::Member));
        let Some(of) = facts.pairs_of else {
            self.others.extend(facts.excludes_me.then_some(element));
            self.touch(source, Mode::Read, Some((Selector::Iteration, element)));
            facts.values_of.into_iter().for_each(|of| self.touch(of, Mode::Read, None));
            return (element, element);
        };
        let [key, value] = [0, 1].map(|it| self.part_value(element, Part::Position(it)));
        self.touch(of, Mode::Read, Some((Selector::Index, key)));
        self.note_item(value, of, key);
        self.facts_mut(element).components = vec![key, value];
        (element, key)
    }

    fn unordered_loops(&self) -> impl Iterator<Item = &Loop> {
        self.loops
            .iter()
            .filter(|it| it.source.is_some_and(|source| self.types.is_unordered(source)))
    }

    /// The accesses that another iteration can notice.
    fn shared<'a>(&'a self, of: &'a Loop) -> impl Iterator<Item = &'a Access> {
        let repeats = |index: &usize| !of.exits.iter().any(|exit| exit.accesses.contains(index));
        let accesses = of.accesses.clone().filter(repeats).map(|index| &self.accesses[index]);
        accesses.filter(|it| match it.location {
            _ if it.made >= Some(of.start) => false,
            Location::Part(value, Part::Item) => self.types.has(value, COLLECTION),
            _ => true,
        })
    }

    /// Marks as `SHUFFLED` the lists and dictionaries that are filled by a loop whose order depends on node
    /// numbers.
    pub(crate) fn shuffle_what_loops_fill(&mut self) {
        let mut filled = Vec::new();
        for it in self.unordered_loops() {
            for access in self.shared(it) {
                let Location::Part(of, Part::Item | Part::Key(_) | Part::Position(_)) =
                    access.location
                else {
                    continue;
                };
                let owns = |step: &Step| {
                    step.key == it.key && (step.of != of || step.by == Selector::Identity)
                };
                let is_indexed = access.path.last().is_some_and(|step| step.by == Selector::Index);
                let grows = self.types.has(of, if is_indexed { DICT } else { DICT | SEQUENCE });
                if grows
                    && !matches!(access.mode, Mode::Read | Mode::Remove | Mode::Pop)
                    && !access.path.iter().any(owns)
                {
                    filled.push(of);
                }
            }
        }
        filled.into_iter().for_each(|it| self.types.mark(it, SHUFFLED));
    }

    pub(crate) fn can_compare_accesses(&self) -> bool {
        let writes = |it| self.shared(it).filter(|access| access.mode != Mode::Read).count();
        let pairs = self.unordered_loops().map(|it| writes(it).saturating_mul(it.accesses.len()));
        pairs.fold(0, usize::saturating_add) <= PAIRS_MAX
    }

    pub(crate) fn loop_problems(&self) -> impl Iterator<Item = (Spot, &'static str)> {
        self.unordered_loops().filter_map(|it| {
            let accesses: Vec<&Access> = self.shared(it).collect();
            let conflicts = |write: &&&Access| match write.location {
                Location::Variable(..) => self.is_carried(it, write, &accesses),
                _ => accesses.iter().any(|other| !self.commute(it, write, other)),
            };
            let mut writes = accesses.iter().filter(|it| it.mode != Mode::Read);
            let lasts = writes.clone().any(|it| !matches!(it.location, Location::Variable(..)));
            let is_selective = |exit: &&Exit| {
                exit.effect.is_none()
                    || exit.effect != it.exits[0].effect
                    || (lasts && !exit.is_violation)
            };
            if let Some(exit) = it.exits.iter().find(is_selective) {
                let why = "the loop ends here at the first node that fits; \
                    use “choose(…)”, “all(…)” or “any(…)”";
                return Some((exit.spot, why));
            }
            let why = "the effect of this line depends on the order of a loop over nodes; \
                    collect the values first";
            writes.find(conflicts).map(|write| (write.spot, why))
        })
    }

    /// True if an assignment to a variable makes the result depend on the order of the iterations.
    fn is_carried(&self, of: &Loop, write: &Access, all: &[&Access]) -> bool {
        let Some((_, values)) = of.variables.iter().find(|it| it.0 == write.location) else {
            return false;
        };
        let [in_loop, after] = values.map(|it| self.merges[&it].usage == Usage::Read);
        let mut others = all.iter().filter(|it| it.location == write.location);
        let breaks = of.exits.iter().any(|exit| exit.is_break);
        in_loop
            || (after && (breaks || others.any(|it| !self.updates_commute(write.mode, it.mode))))
    }

    fn commute(&self, of: &Loop, write: &Access, other: &Access) -> bool {
        let is_apart_from_me =
            |one: &Access, key, other| key == of.key && other == ME && one.others.contains(&key);
        let are_apart = |one: &Step, two: &Step| {
            let is_keyed = [one.by, two.by].iter().all(|by| *by != Selector::Identity);
            let moves_items = write.mode == Mode::Pop
                && is_keyed
                && self.types.has(one.of, SEQUENCE)
                && matches!(write.location, Location::Part(list, _) if list == one.of);
            !moves_items
                && self.types.class(one.of) == self.types.class(two.of)
                && (one.by == two.by || (is_keyed && !self.types.has(one.of, SEQUENCE)))
                && ([one.key, two.key] == [of.key; 2]
                    || is_apart_from_me(write, one.key, two.key)
                    || is_apart_from_me(other, two.key, one.key))
        };
        !self.overlap(&write.location, &other.location)
            || self.updates_commute(write.mode, other.mode)
            || write.path.iter().any(|one| other.path.iter().any(|two| are_apart(one, two)))
    }

    fn updates_commute(&self, one: Mode, other: Mode) -> bool {
        match (one, other) {
            (Mode::Operator(one, operand), Mode::Operator(other, _)) => {
                one == other && !self.types.has(operand, TEXT | DICT)
            }
            _ => one == other && !matches!(one, Mode::Write | Mode::Pop),
        }
    }

    fn overlap(&self, written: &Location, other: &Location) -> bool {
        let types = &self.types;
        match (written, other) {
            (Location::Part(one, part), Location::Part(two, other)) => {
                types.class(*one) == types.class(*two)
                    && (part == other || [part, other].contains(&&Part::Item))
            }
            // In a handler, a node is a reference to its fields.
            (Location::Part(one, _), Location::Whole(value)) => {
                let is_value = |it| !types.has(it, NODE_RECORD);
                types
                    .find(*value, &is_value, &|it| it == types.class(*one) && is_value(it))
                    .is_some()
            }
            _ => written == other,
        }
    }
}
