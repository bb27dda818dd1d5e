//! The part of the symmetry analysis that visits expressions.

use std::mem::replace;

use super::checks::{Check, Rule};
use super::idioms;
use super::literals::part_at;
use super::loops::{Exit, Location, Mode, Selector};
use super::statements::add_bound;
use super::types::{DICT, Flags, IRREGULAR, Id, NODE, Part, SEQUENCE, SET, TEXT};
use super::walk::{ME, Usage, Walk};
use crate::program::ABSENT;
use crate::tree::{
    Builtin, Callee, Clause, Comparison, Comprehension, Ends, Expression, Field, Operator, Shape,
    Target,
};
use Expression as E;

/// The values known to be nodes other than `me`: at index 0 if a condition is false, and at index 1 if it is
/// true.
type Guards = [Vec<Id>; 2];

impl Walk<'_> {
    pub fn value(&mut self, expression: &E) -> Id {
        self.nested(expression.spot(), |walk| match walk.evaluate(expression) {
            Some(graph) => walk.literal(graph),
            None => walk.computed(expression),
        })
    }

    /// Visits an expression, and records a read of its value's whole content.
    pub fn operand(&mut self, expression: &E) -> Id {
        let value = self.value(expression);
        self.read_whole(value)
    }

    pub fn checked(&mut self, check: Check, expression: &E) -> Id {
        let value = self.operand(expression);
        self.check(check, value)
    }

    fn computed(&mut self, expression: &E) -> Id {
        match expression {
            E::Name(name) => self.variable(name, Usage::Read),
            E::Me => self.node_number(ME),
            E::My(_) => self.my(),
            E::Own(field) => {
                let my = self.my();
                self.field(my, field, Mode::Read)
            }
            E::Field(of, field) => {
                let of = self.value(of);
                self.field(of, field, Mode::Read)
            }
            E::Ghost(field) => self.ghost_variable(field, Mode::Read),
            E::Item(of, index, _) => {
                let of = self.value(of);
                self.item(of, index, Mode::Read)
            }
            E::Slice(of, ends, _) => {
                let of = self.sliced(of, ends);
                if ends.iter().all(Option::is_none) {
                    self.copy(of)
                } else {
                    self.combined(&[of], IRREGULAR)
                }
            }
            E::List(all) | E::Tuple(all) => self.sequence(all, matches!(expression, E::Tuple(_))),
            E::Set(all, _) => {
                let members = self.sequence(all, false);
                self.set_of(members)
            }
            E::Dict(entries, _) => self.dictionary(entries),
            E::Minus(operand, _) => {
                self.checked(Check::Arithmetic, operand);
                self.number()
            }
            E::Not(_) | E::Compare(..) | E::Comparisons(..) => {
                self.test(expression);
                self.number()
            }
            E::Binary(operator, left, right, _) => self.operation(*operator, left, right),
            E::Both(left, right) | E::Any(left, right) => {
                let both = [self.checked(Check::Truth, left), self.perhaps(|it| it.value(right))];
                self.either(&both)
            }
            E::If(parts) => {
                self.test(&parts[0]);
                let both = [1, 2].map(|index| self.perhaps(|it| it.value(&parts[index])));
                self.either(&both)
            }
            E::Call(call) => self.call(call),
            E::Method(of, method, arguments, _) => self.method(of, *method, arguments),
            E::Comprehension(comprehension) => self.comprehension(comprehension),
            E::Format(pieces, _) => {
                pieces.iter().for_each(|it| _ = self.checked(Check::Printed, &it.0));
                self.types.fresh(TEXT)
            }
            E::Walrus(name, value) => {
                let value = self.value(value);
                self.assign(&Target::Name(name.clone()), value, Mode::Write);
                value
            }
            E::Star(of, _) => {
                let of = self.checked(Check::InOrder, of);
                self.part_value(of, Part::Member)
            }
            E::Constant(_) | E::Lambda(..) => unreachable!("visited with their values and calls"),
        }
    }

    // ---- conditions

    pub fn test(&mut self, condition: &E) -> Guards {
        self.nested(condition.spot(), |walk| {
            let mut guards = Guards::default();
            match condition {
                E::Not(inner) => [guards[1], guards[0]] = walk.test(inner),
                E::Both(..) | E::Any(..) => {
                    let (goes_on, others) = (matches!(condition, E::Both(..)), walk.others.len());
                    for (index, term) in idioms::terms(condition, goes_on).into_iter().enumerate() {
                        let found = if index == 0 {
                            walk.test(term)
                        } else {
                            walk.perhaps(|it| it.test(term))
                        };
                        walk.others.extend(&found[usize::from(goes_on)]);
                    }
                    guards[usize::from(goes_on)] = walk.others.split_off(others);
                }
                E::Compare(how, left, right, _) => {
                    let sides = [walk.value(left), walk.value(right)];
                    walk.compare(*how, sides, right);
                    let sides = sides.map(|it| walk.identity(it));
                    if sides.contains(&ME)
                        && matches!(how, Comparison::Equal | Comparison::Different)
                    {
                        guards[usize::from(*how == Comparison::Different)]
                            .push(sides[0].max(sides[1]));
                    }
                }
                E::Comparisons(first, rest) => {
                    let mut left = walk.value(first);
                    for (how, side, _) in rest {
                        let right = walk.perhaps(|it| it.value(side));
                        walk.compare(*how, [replace(&mut left, right), right], side);
                    }
                }
                other => _ = walk.checked(Check::Truth, other),
            }
            guards
        })
    }

    fn compare(&mut self, how: Comparison, [left, right]: [Id; 2], right_side: &E) {
        match how {
            Comparison::Is | Comparison::IsNot => return,
            Comparison::In | Comparison::NotIn => return self.look_up(right, left, Mode::Read),
            Comparison::Equal | Comparison::Different => {}
            _ => _ = self.check(Check::Ordered, left),
        }
        let sides = [left, right].map(|it| self.read_whole(it));
        if !matches!(right_side, E::List(all) if all.is_empty()) {
            let both = self.either(&sides);
            self.check(Check::Equality, both);
        }
    }

    /// An access to a collection at the members that equal a value.
    pub(crate) fn look_up(&mut self, of: Id, member: Id, mode: Mode) {
        self.read_whole(member);
        self.check(Check::Equality, member);
        self.types.put(of, Part::Member, member);
        self.touch(of, mode, Some((Selector::Member, member)));
    }

    /// Visits an expression that a property returns as its verdict.
    pub fn verdict(&mut self, result: &E) {
        self.nested(result.spot(), |walk| match result {
            _ if idioms::is_reason(result) => walk.wording(result),
            E::If(parts) => {
                walk.test(&parts[0]);
                parts[1..].iter().for_each(|part| walk.perhaps(|it| it.verdict(part)));
            }
            E::Both(left, right) | E::Any(left, right) => {
                walk.test(left);
                walk.verdict(right);
            }
            E::Call(call) if let Callee::Function(function) = call.callee => {
                walk.function_call(function, call, true);
            }
            _ => _ = walk.test(result),
        });
    }

    /// Visits a string that only people read, such as a violation message. It may distinguish nodes as long
    /// as it has no side effects.
    pub fn wording(&mut self, text: &E) {
        if idioms::contains(text, &mut |it| matches!(it, E::Walrus(..))) {
            self.value(text);
        } else if idioms::contains(text, &mut |it| matches!(it, E::Call(_) | E::Method(..))) {
            let outer = self.wording.replace(self.types.next_id());
            self.value(text);
            self.wording = outer;
        }
    }

    // ---- fields and items

    fn node_number(&mut self, identity: Id) -> Id {
        let number = self.types.fresh(NODE);
        self.facts_mut(number).identity = Some(identity);
        number
    }

    pub fn my(&mut self) -> Id {
        let my = self.alias(self.records[0]);
        self.facts_mut(my).identity = Some(ME);
        my
    }

    pub fn field(&mut self, of: Id, field: &Field, mode: Mode) -> Id {
        let (part, identity) = (Part::Field(field.number), self.identity(of));
        let has_field = |places: &Vec<u16>| places[usize::from(field.number)] != ABSENT;
        let is_of_node = has_field(&self.program.places[0]);
        let is_of_record = self.program.places[1..].iter().any(has_field);
        match &*field.text {
            "id" if !is_of_record => return self.node_number(identity),
            "up" if !is_of_record && !is_of_node => return self.number(),
            _ => {}
        }
        let (value, mut path) = (self.part_value(of, part.clone()), self.path(of, None));
        if is_of_node {
            // Several collections may hold the same node, so the access path that led to the node does not
            // prove two accesses distinct.
            path.drain(..path.len() - 1);
        }
        self.access(Location::Part(of, part), mode, path.clone());
        let facts = self.facts_mut(value);
        (facts.path, facts.field) = (path, Some((field.number, identity)));
        value
    }

    pub(crate) fn ghost_variable(&mut self, field: &Field, mode: Mode) -> Id {
        self.access(Location::Part(self.ghost, Part::Field(field.number)), mode, Vec::new());
        self.part_value(self.ghost, Part::Field(field.number))
    }

    /// Visits the subscript `of[index]`, and returns the item's value.
    pub fn item(&mut self, of: Id, index: &E, mode: Mode) -> Id {
        let part = self.evaluate(index).map_or(Part::Item, |it| part_at(&it.roots[0]));
        let (key, value) =
            (self.checked(Check::Equality, index), self.part_value(of, part.clone()));
        self.types.put(of, Part::Index, key);
        self.check(Check::Indexed, of);
        self.note_item(value, of, key);
        self.access(Location::Part(of, part), mode, self.facts(value).path);
        value
    }

    pub(crate) fn note_item(&mut self, item: Id, of: Id, key: Id) {
        self.facts_mut(item).path = self.path(of, Some((Selector::Index, key)));
        self.facts_mut(item).identity = self.facts(of).is_everyone.then(|| self.identity(key));
    }

    /// The collection of which a slice is taken.
    pub fn sliced(&mut self, of: &E, ends: &Ends) -> Id {
        let of = self.operand(of);
        for end in ends.iter().flatten() {
            self.checked(Check::Arithmetic, end);
            self.check(Check::InOrder, of);
        }
        of
    }

    // ---- operators

    fn operation(&mut self, operator: Operator, left: &E, right: &E) -> Id {
        let (one, other) = (self.operand(left), self.operand(right));
        let is_single = |it: &E| match it {
            E::List(all) | E::Tuple(all) => all.len() == 1 && !all[0].is_star(),
            _ => false,
        };
        for (side, list, count) in [(left, one, other), (right, other, one)] {
            if operator == Operator::Multiply && is_single(side) {
                let (range, member) = (self.range(count), self.part_value(list, Part::Member));
                return self.aligned(range, member);
            }
        }
        let result = self.binary(operator, one, other);
        if operator == Operator::Subtract {
            let numbers = self.facts(one).number.zip(self.facts(other).number);
            let facts = self.facts_mut(result);
            facts.number = numbers.and_then(|(one, other)| one.checked_sub(other));
            facts.excludes_me =
                matches!(right, E::Set(all, _) if all.iter().any(|it| matches!(it, E::Me)));
        }
        result
    }

    pub fn binary(&mut self, operator: Operator, one: Id, other: Id) -> Id {
        let operands = [one, other].map(|it| self.check(Check::Arithmetic, it));
        let result = match operator {
            Operator::Remainder => {
                self.check(Check::Printed, other);
                self.combined(&[one], 0)
            }
            Operator::Add | Operator::Multiply => self.combined(&operands, IRREGULAR),
            _ => self.combined(&operands, 0),
        };
        self.check(Check::Computed, result)
    }

    /// A new value with the collection kinds and the members of `operands`, such as the result of a
    /// concatenation or union.
    pub fn combined(&mut self, operands: &[Id], flags: Flags) -> Id {
        let to = self.object(flags);
        self.rules.extend(operands.iter().map(|&from| Rule::Operand { from, to }));
        to
    }

    // ---- collections

    pub fn collection(&mut self, flags: Flags, member: Id) -> Id {
        let collection = self.object(flags);
        self.types.put(collection, Part::Member, member);
        collection
    }

    /// A new list with one item of the type of `member` for each member of the collection `from`.
    pub fn aligned(&mut self, from: Id, member: Id) -> Id {
        let to = self.collection(SEQUENCE, member);
        self.rules.push(Rule::Aligned { from, to });
        to
    }

    /// A list of some members of a collection, in an order that follows from theirs.
    pub fn listing(&mut self, from: Id) -> Id {
        let member = self.types.part(from, Part::Member);
        let to = self.collection(SEQUENCE | IRREGULAR, member);
        self.rules.push(Rule::Follows { from, to });
        to
    }

    pub fn set_of(&mut self, members: Id) -> Id {
        let member = self.types.part(members, Part::Member);
        self.check(Check::Equality, member);
        let set = self.collection(SET, member);
        self.copy_facts(members, set)
    }

    pub fn copy(&mut self, of: Id) -> Id {
        let copy = self.object(0);
        self.types.unify(of, copy);
        self.copy_facts(of, copy)
    }

    pub(crate) fn copy_facts(&mut self, original: Id, copy: Id) -> Id {
        let (known, facts) = (self.facts(original), self.facts_mut(copy));
        (facts.field, facts.excludes_me, facts.pairs_of) =
            (known.field, known.excludes_me, known.pairs_of);
        copy
    }

    pub fn tuple(&mut self, members: &[Id]) -> Id {
        let tuple = self.object(SEQUENCE | IRREGULAR);
        (0..)
            .zip(members)
            .for_each(|(index, it)| self.types.put(tuple, Part::Position(index), *it));
        tuple
    }

    pub fn sequence(&mut self, all: &[E], is_tuple: bool) -> Id {
        let members: Vec<Id> =
            all.iter().filter(|it| !it.is_star()).map(|it| self.value(it)).collect();
        let sequence = self.tuple(&members);
        for member in all {
            if let E::Star(of, _) = member {
                let of = self.operand(of);
                self.extend(sequence, of, Mode::Insert);
            }
        }
        if is_tuple && members.len() == all.len() {
            self.facts_mut(sequence).components = members;
        }
        sequence
    }

    fn dictionary(&mut self, entries: &[(E, E)]) -> Id {
        let dictionary = self.object(DICT);
        for (key, value) in entries {
            let place =
                if key.is_star() { dictionary } else { self.item(dictionary, key, Mode::Write) };
            let value = self.operand(value);
            self.types.unify(place, value);
        }
        dictionary
    }

    /// Visits the collection that a loop iterates over. If the loop's variables are used only in conditions,
    /// `tests` holds those conditions.
    pub(crate) fn loop_source(&mut self, target: &Target, of: &E, tests: Option<Vec<&E>>) -> Id {
        match of {
            E::Call(call) if tests.is_some_and(|it| idioms::is_symmetric_pair(target, of, &it)) => {
                self.tuples(Builtin::Permutations, call)
            }
            _ => self.source(of),
        }
    }

    fn comprehension(&mut self, comprehension: &Comprehension) -> Id {
        let list = self.object(SEQUENCE);
        self.clauses(comprehension, &comprehension.clauses, list);
        match comprehension.shape {
            Shape::List | Shape::Generator => list,
            Shape::Set => self.set_of(list),
            Shape::Dict => self.dictionary_of(list),
            Shape::Into(builtin) => self.fold(builtin, list, None),
        }
    }

    /// Visits the last clauses of a comprehension, whose values go to a list.
    fn clauses(&mut self, whole: &Comprehension, clauses: &[Clause], to: Id) {
        let is_quantifier = matches!(whole.shape, Shape::Into(Builtin::All | Builtin::Any));
        let [clause, rest @ ..] = clauses else {
            return if is_quantifier {
                drop(self.test(&whole.value))
            } else {
                self.add_element(whole, to)
            };
        };
        let later = rest.iter().flat_map(|it| it.only.iter().chain([&it.of]));
        let uses: Vec<&E> =
            clause.only.iter().chain(later).chain([&whole.value]).chain(&whole.second).collect();
        let mut bound = Vec::new();
        uses.iter().for_each(|it| add_bound(it, &mut bound));
        let from = self.loop_source(
            &clause.target,
            &clause.of,
            (is_quantifier && rest.is_empty()).then_some(uses),
        );
        if whole.clauses.len() == 1 && clause.only.is_empty() {
            self.rules.push(Rule::Aligned { from, to });
        } else {
            self.types.mark(to, IRREGULAR);
            self.rules.push(Rule::Follows { from, to });
        }
        let index = self.loops.len();
        self.in_loop(Some((&clause.target, from)), &bound, &mut |walk| {
            for test in &clause.only {
                let [_, if_true] = walk.test(test);
                walk.others.extend(if_true);
            }
            walk.nested(walk.spot, |it| it.clauses(whole, rest, to));
        });
        if is_quantifier {
            let exit = Exit {
                effect: Some(0),
                accesses: 0..0,
                is_violation: false,
                is_break: true,
                spot: whole.spot,
            };
            self.loops[index].exits.push(exit);
        }
    }

    fn add_element(&mut self, of: &Comprehension, list: Id) {
        let mut element = self.value(&of.value);
        self.facts_mut(list).excludes_me = self.others.contains(&self.identity(element));
        if let Some(second) = &of.second {
            // Of two entries with one key the later one wins.
            let mode = idioms::mode_of(std::slice::from_ref(second));
            let path = self.path(list, Some((Selector::Index, element)));
            self.access(Location::Part(list, Part::Index), mode, path);
            let pair = [element, self.value(second)];
            element = self.tuple(&pair);
        }
        self.types.put(list, Part::Member, element);
    }

    /// The dictionary of these pairs.
    pub(crate) fn dictionary_of(&mut self, from: Id) -> Id {
        let (to, pair) = (self.object(DICT), self.types.part(from, Part::Member));
        let key = self.types.part(pair, Part::Position(0));
        self.check(Check::Equality, key);
        self.rules.push(Rule::Entries { from, to });
        to
    }
}
