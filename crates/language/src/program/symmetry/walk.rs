//! The state of the symmetry analysis as it visits the code, its entry points, and its handling of variables.

use std::collections::BTreeMap;
use std::mem::replace;

use super::checks::{Check, Rule};
use super::loops::{Access, Loop, Step};
use super::types::{
    Flags, IRREGULAR, Id, NODE, NODE_RECORD, Part, SEQUENCE, SHUFFLED, TEXT, Types,
};
use crate::problem::Spot;
use crate::program::{ABSENT, Program};
use crate::tree::{Input, Name, Place, Statement};

/// The value id that stands for the running node, that is, for `me` and `my`.
pub(super) const ME: Id = 0;
/// Inlining can multiply the code, so values, work and depth are bounded.
const VALUES_MAX: usize = 200_000;
const LOOKUPS_MAX: u64 = 100_000_000;
const DEPTH_MAX: u32 = 120;

/// What is known of one value beside its type.
#[derive(Clone, Default)]
pub(super) struct Facts {
    pub number: Option<i64>,
    /// If the value is a length, the collection whose length it is.
    pub length_of: Option<Id>,
    /// A value that stands for the same node, as `v` for `everyone[v]`.
    pub identity: Option<Id>,
    /// The fields and indices by which it was reached.
    pub path: Vec<Step>,
    /// The id at which this object was created. Ids increase as the code is visited.
    pub made: Option<Id>,
    /// The values of a tuple or a record that is written out.
    pub components: Vec<Id>,
    /// The collection whose `items()` or `enumerate(…)` it is.
    pub pairs_of: Option<Id>,
    /// The dictionary whose `values()` it is.
    pub values_of: Option<Id>,
    /// If the value is a field or a copy of one: the field's number, and the value that identifies the
    /// field's node.
    pub field: Option<(u16, Id)>,
    pub is_everyone: bool,
    /// True for a collection without `me`.
    pub excludes_me: bool,
}

/// A variable's value where paths of control meet. The sources get one type only if the value is used, so one
/// name can serve for a node here and for a term there.
#[derive(Default)]
pub(super) struct Merge {
    pub sources: Vec<Id>,
    pub usage: Usage,
}

#[derive(Clone, Copy, Default, PartialEq, PartialOrd)]
pub(super) enum Usage {
    #[default]
    None,
    /// The value is read only to update the same variable, as in `count += 1`.
    Updated,
    Read,
}

/// An inlined call.
#[derive(Default)]
pub(super) struct Frame {
    /// The first value id allocated in the call, which identifies this frame.
    pub start: Id,
    pub variables: Vec<Id>,
    /// The variable and the value of each assignment so far.
    pub assigned: Vec<(u16, Id)>,
    pub results: Vec<Id>,
    /// The indices of the open loops.
    pub loops: Vec<usize>,
    /// True if its result is that of a property.
    pub gives_verdict: bool,
}

pub(super) struct Walk<'a> {
    pub program: &'a Program,
    pub nodes: u16,
    pub settings: &'a [i64],
    pub has_ordered_links: bool,
    pub types: Types,
    /// The types of the node and of each kind of message, by kind of record.
    pub records: Vec<Id>,
    pub ghost: Id,
    facts: BTreeMap<Id, Facts>,
    pub merges: BTreeMap<Id, Merge>,
    pub rules: Vec<Rule>,
    pub checks: Vec<(Check, Id, Spot)>,
    pub loops: Vec<Loop>,
    pub accesses: Vec<Access>,
    /// The values of the variables that were read, in order.
    pub reads: Vec<Id>,
    pub frame: Frame,
    /// The open calls of recursive functions, each with its inputs and then its result.
    recursions: Vec<(u16, Vec<Id>)>,
    /// The values that are known at this point to be nodes other than `me`.
    pub others: Vec<Id>,
    /// While the analysis is inside a string that only people read, and which may therefore name nodes: the
    /// first value id allocated in that string.
    pub wording: Option<Id>,
    pub spot: Spot,
    depth: u32,
    has_given_up: bool,
}

impl<'a> Walk<'a> {
    pub fn new(
        program: &'a Program,
        nodes: u16,
        settings: &'a [i64],
        has_ordered_links: bool,
    ) -> Self {
        let mut types = Types::default();
        let (me, node) = (types.fresh(NODE), types.fresh(NODE_RECORD));
        types.put(node, Part::Field(0), me);
        let messages = program.messages.iter().map(|_| types.fresh(0));
        Walk {
            program,
            nodes,
            settings,
            has_ordered_links,
            records: std::iter::once(node).chain(messages).collect(),
            ghost: types.fresh(0),
            types,
            facts: BTreeMap::new(),
            merges: BTreeMap::new(),
            rules: Vec::new(),
            checks: Vec::new(),
            loops: Vec::new(),
            accesses: Vec::new(),
            reads: Vec::new(),
            frame: Frame::default(),
            recursions: Vec::new(),
            others: Vec::new(),
            wording: None,
            spot: Spot::default(),
            depth: 0,
            has_given_up: false,
        }
    }

    /// Visits all code that a search runs.
    pub fn program(&mut self) {
        let program = self.program;
        self.initial_values();
        for function in program.timers.iter().map(|it| it.function).chain(program.start) {
            self.inline(function, Vec::new(), false);
        }
        for (kind, message) in (1..).zip(&program.messages) {
            let record = self.records[usize::from(kind)];
            let mut inputs: Vec<Id> =
                self.fields_of(kind).into_iter().map(|it| self.part_value(record, it)).collect();
            if let Some(function) = message.obsolete {
                self.inline(function, inputs.clone(), true);
            }
            inputs.insert(0, self.types.fresh(NODE));
            self.inline(message.function, inputs, false);
        }
        for handler in &program.operations {
            self.spot = Spot { line: handler.line, column: 1 };
            let inputs = handler.inputs.iter().map(|_| self.of_client()).collect();
            self.inline(handler.function, inputs, false);
        }
        for handler in &program.commands {
            let mut inputs: Vec<Id> = handler.given.iter().map(|it| self.input(*it)).collect();
            inputs.extend(handler.inputs.iter().map(|_| self.types.fresh(NODE)));
            self.inline(handler.function, inputs, false);
        }
        for property in program.properties() {
            let inputs = property.given.iter().map(|it| self.input(*it)).collect();
            self.inline(property.function, inputs, true);
        }
    }

    fn of_client(&mut self) -> Id {
        let value = self.types.fresh(TEXT | SEQUENCE | IRREGULAR);
        self.check(Check::Client, value)
    }

    fn input(&mut self, input: Input) -> Id {
        let is_everyone = matches!(input, Input::Everyone | Input::Before);
        let list = self.types.fresh(if is_everyone { SEQUENCE } else { SEQUENCE | SHUFFLED });
        let member = self.types.part(list, Part::Member);
        if is_everyone {
            let index = self.types.part(list, Part::Index);
            self.types.mark(index, NODE);
            self.facts_mut(list).is_everyone = true;
        }
        if input != Input::Messages {
            self.types.unify(member, self.records[0]);
            return list;
        }
        self.records[1..].iter().for_each(|kind| self.types.unify(member, *kind));
        for (number, name) in (0..).zip(&self.program.names) {
            if matches!(&**name, "sender" | "receiver") {
                self.types.put(member, Part::Field(number), ME);
            }
        }
        list
    }

    /// The fields of a kind of record, in order.
    pub fn fields_of(&self, kind: u16) -> Vec<Part> {
        let places = &self.program.places[usize::from(kind)];
        let name_at = |index| places.iter().position(|it| *it == index);
        (0..ABSENT).map_while(name_at).map(|name| Part::Field(name as u16)).collect()
    }

    /// Visits a call by inlining the function, and returns its result. Each call gets its own types, so one
    /// helper can be used both for node numbers and for other numbers.
    pub fn inline(&mut self, function: u16, mut inputs: Vec<Id>, gives_verdict: bool) -> Id {
        let callees = &self.program.mentions[usize::from(function)].functions;
        if !self.program.reached(callees.iter().copied())[usize::from(function)] {
            return self.body(function, inputs, gives_verdict);
        }
        // The function is recursive, so what is known about the arguments of one call need not hold for the
        // next. It is inlined twice, to find what a recursive call within a loop accesses.
        inputs = inputs.into_iter().map(|it| self.alias(it)).collect();
        let result = self.types.fresh(0);
        let signature = [&inputs[..], &[result]].concat();
        if let Some((_, outer)) = self.recursions.iter().filter(|it| it.0 == function).nth(1) {
            outer.iter().zip(signature).for_each(|(one, other)| self.types.unify(*one, other));
            return result;
        }
        self.recursions.push((function, signature));
        let returned = self.body(function, inputs, false);
        self.recursions.pop();
        self.types.unify(result, returned);
        if gives_verdict { self.check(Check::Truth, result) } else { result }
    }

    fn body(&mut self, function: u16, mut variables: Vec<Id>, gives_verdict: bool) -> Id {
        let (function, start) =
            (&self.program.functions[usize::from(function)], self.types.fresh(0));
        variables.resize_with(function.variables.into(), || self.types.fresh(0));
        let outer =
            replace(&mut self.frame, Frame { start, variables, gives_verdict, ..Frame::default() });
        let spot = self.spot;
        self.block(&function.body);
        self.spot = spot;
        match &replace(&mut self.frame, outer).results[..] {
            [only] if matches!(function.body.last(), Some((_, Statement::Return(_)))) => *only,
            results => self.either(results),
        }
    }

    pub fn is_exhausted(&self) -> bool {
        self.has_given_up
            || self.types.next_id() + self.accesses.len() + self.reads.len() > VALUES_MAX
            || self.types.lookups.get() > LOOKUPS_MAX
    }

    pub fn give_up(&mut self) {
        self.has_given_up = true;
    }

    /// Calls `visit` one nesting level deeper, with `spot` as the current source position. Returns a default
    /// value if the analysis has exceeded its limits.
    pub fn nested<T: Default>(&mut self, spot: Spot, visit: impl FnOnce(&mut Self) -> T) -> T {
        self.has_given_up |= self.depth == DEPTH_MAX;
        if self.is_exhausted() {
            return T::default();
        }
        let outer = self.spot;
        (self.spot, self.depth) = (if spot.line > 0 { spot } else { outer }, self.depth + 1);
        let result = visit(self);
        (self.spot, self.depth) = (outer, self.depth - 1);
        result
    }

    // ---- values

    pub fn facts(&self, value: Id) -> Facts {
        self.facts.get(&value).cloned().unwrap_or_default()
    }

    pub(crate) fn facts_mut(&mut self, value: Id) -> &mut Facts {
        self.facts.entry(value).or_default()
    }

    pub fn identity(&self, value: Id) -> Id {
        self.facts.get(&value).and_then(|it| it.identity).unwrap_or(value)
    }

    /// A value of the same type, of which nothing else is known.
    pub fn alias(&mut self, value: Id) -> Id {
        self.either(&[value])
    }

    pub fn either(&mut self, values: &[Id]) -> Id {
        let result = self.types.fresh(0);
        values.iter().for_each(|value| self.types.unify(result, *value));
        result
    }

    pub(crate) fn part_value(&mut self, of: Id, part: Part) -> Id {
        let part = self.types.part(of, part);
        self.alias(part)
    }

    pub fn object(&mut self, flags: Flags) -> Id {
        let object = self.types.fresh(flags);
        self.facts_mut(object).made = Some(object);
        object
    }

    /// A number or a truth value that the code has computed.
    pub fn number(&mut self) -> Id {
        let number = self.types.fresh(0);
        self.check(Check::Computed, number)
    }

    pub fn check(&mut self, check: Check, value: Id) -> Id {
        if self.wording.is_none() {
            self.checks.push((check, value, self.spot));
        }
        value
    }

    // ---- variables

    pub fn variable(&mut self, name: &Name, usage: Usage) -> Id {
        let Place::Local(index) = name.place else {
            // A constant that could not be computed.
            self.give_up();
            return ME;
        };
        let value = self.frame.variables[usize::from(index)];
        if self.wording.is_none() {
            self.reads.push(value);
            if let Some(merge) = self.merges.get_mut(&value).filter(|it| it.usage < usage) {
                merge.usage = usage;
            }
        }
        value
    }

    pub fn merge(&mut self, sources: Vec<Id>) -> Id {
        let value = self.types.fresh(0);
        self.merges.insert(value, Merge { sources, usage: Usage::None });
        value
    }

    /// Gives each merge that is used the type of its sources, which are then used too.
    pub(crate) fn resolve_merges(&mut self) {
        let used = self.merges.iter().filter(|(_, it)| it.usage > Usage::None);
        let mut waiting: Vec<Id> = used.map(|(value, _)| *value).collect();
        while let Some(value) = waiting.pop() {
            let usage = self.merges[&value].usage;
            for source in self.merges[&value].sources.clone() {
                self.types.unify(value, source);
                if let Some(merge) = self.merges.get_mut(&source).filter(|it| it.usage < usage) {
                    merge.usage = usage;
                    waiting.push(source);
                }
            }
        }
    }
}
