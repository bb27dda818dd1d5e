//! The part of the symmetry analysis that visits statements.

use std::mem::replace;

use super::checks::{Check, Rule};
use super::idioms::{self, Update};
use super::loops::{Exit, Location, Mode, Selector};
use super::types::{IRREGULAR, Id, Part};
use super::walk::{ME, Usage, Walk};
use crate::problem::Spot;
use crate::tree::{Block, Expression, Name, Operator, Place, Statement, Target};
use crate::value::Value;

/// A position in the analysis, given by the next value id and the numbers of accesses and variable reads
/// recorded so far.
#[derive(Clone, Copy)]
struct Moment {
    id: Id,
    access: usize,
    read: usize,
}

/// Adds the variables that a target assigns.
pub(super) fn add_variables(target: &Target, found: &mut Vec<u16>) {
    target.leaves().into_iter().filter_map(Target::name).for_each(|name| add_variable(name, found));
}

fn add_variable(name: &Name, found: &mut Vec<u16>) {
    if let Place::Local(index) = name.place
        && !found.contains(&index)
    {
        found.push(index);
    }
}

/// Adds the variables that `:=` assigns in an expression.
pub(super) fn add_bound(expression: &Expression, found: &mut Vec<u16>) {
    idioms::contains(expression, &mut |it| {
        if let Expression::Walrus(name, _) = it {
            add_variable(name, found);
        }
        false
    });
}

/// Adds the variables that a statement assigns.
fn add_assigned(statement: &Statement, found: &mut Vec<u16>) {
    let (target, values, blocks): (_, Vec<&Expression>, Vec<&Block>) = match statement {
        Statement::Assign(target, value, _) | Statement::Change(_, target, value, _) => {
            (Some(target), vec![value], Vec::new())
        }
        Statement::For(target, of, blocks, _) => (Some(target), vec![of], blocks.iter().collect()),
        Statement::While(test, blocks, _) => (None, vec![test], blocks.iter().collect()),
        Statement::If(arms, other) => (
            None,
            arms.iter().map(|it| &it.0).collect(),
            arms.iter().map(|it| &it.1).chain([other]).collect(),
        ),
        Statement::Do(value) | Statement::Assert(value, ..) => (None, vec![value], Vec::new()),
        _ => return,
    };
    target.into_iter().for_each(|it| add_variables(it, found));
    values.into_iter().for_each(|it| add_bound(it, found));
    blocks.into_iter().flatten().for_each(|(_, it)| add_assigned(it, found));
}

fn leaves(block: &Block) -> bool {
    matches!(block.last(), Some((_, Statement::Return(_) | Statement::Break | Statement::Continue)))
}

impl Walk<'_> {
    fn now(&self) -> Moment {
        Moment { id: self.types.next_id(), access: self.accesses.len(), read: self.reads.len() }
    }

    pub fn block(&mut self, block: &Block) {
        // `tail` marks the start of the straight-line code that leads to the current statement.
        let (others, mut tail) = (self.others.len(), self.now());
        let mut previous: Option<(&Statement, usize)> = None;
        for (line, statement) in block {
            let start = self.accesses.len();
            self.nested(Spot { line: *line, column: 1 }, |walk| {
                walk.statement(statement);
                walk.note_exit(statement, tail, previous.is_none());
            });
            if let Some((test, first)) = previous.replace((statement, start))
                && idioms::is_test_for_duplicate(test, statement)
            {
                self.join_test_and_insertion(first..start);
            }
            if matches!(statement, Statement::If(..) | Statement::For(..) | Statement::While(..)) {
                tail = self.now();
            }
        }
        self.others.truncate(others);
    }

    /// Treats a test for a duplicate and the insertion just after it as one operation, by giving both
    /// accesses the mode `InsertNew`.
    fn join_test_and_insertion(&mut self, test: std::ops::Range<usize>) {
        let is_lookup = |index: &usize| {
            self.accesses[*index].path.last().is_some_and(|it| it.by == Selector::Member)
        };
        if let Some(lookup) = test.rev().find(is_lookup) {
            for index in [lookup, self.accesses.len() - 1] {
                self.accesses[index].mode = Mode::InsertNew;
            }
        }
    }

    fn note_exit(&mut self, statement: &Statement, tail: Moment, is_alone: bool) {
        let (count, result) = match statement {
            Statement::Break => (1, None),
            Statement::Return(result) => (usize::MAX, Some(result)),
            _ => return,
        };
        let is_false =
            |it| idioms::is_reason(it) || matches!(it, &Expression::Constant(Value::Bool(false)));
        let is_violation = self.frame.gives_verdict && result.is_some_and(is_false);
        let effect = match result {
            _ if is_violation => 0,
            Some(result) if is_alone => idioms::form(result, None),
            _ => self.spot.line.into(),
        };
        for index in self.frame.loops.iter().rev().take(count) {
            let iteration = self.loops[*index].start..tail.id;
            let depends =
                !is_violation && self.reads[tail.read..].iter().any(|it| iteration.contains(it));
            self.loops[*index].exits.push(Exit {
                effect: (!depends).then_some(effect),
                accesses: tail.access..self.accesses.len(),
                is_violation,
                is_break: result.is_none(),
                spot: self.spot,
            });
        }
    }

    fn statement(&mut self, statement: &Statement) {
        if let Some((target, update, operand)) = idioms::update(statement) {
            return self.update(target, update, operand);
        }
        match statement {
            Statement::Assign(target, source, spot) => {
                self.spot = *spot;
                let value = self.value(source);
                self.assign(target, value, idioms::mode_of(std::slice::from_ref(source)));
            }
            Statement::If(arms, other) => self.branches(arms, other),
            Statement::For(.., blocks, _) | Statement::While(_, blocks, _) => {
                self.repetition(statement, &blocks[0]);
                self.perhaps(|walk| walk.block(&blocks[1]));
            }
            Statement::Delete(target, _) => {
                target.leaves().into_iter().for_each(|it| self.delete(it))
            }
            Statement::Assert(test, reason, _) => {
                self.test(test);
                self.wording(reason);
                self.access(Location::Failure, Mode::Insert, Vec::new());
            }
            Statement::Ghostly { inner, .. } => self.statement(inner),
            Statement::Return(result) if self.frame.gives_verdict => self.verdict(result),
            Statement::Return(result) => {
                let result = self.value(result);
                self.frame.results.push(result);
            }
            Statement::Do(value) => _ = self.value(value),
            Statement::Change(..)
            | Statement::Break
            | Statement::Continue
            | Statement::Pass
            | Statement::Broken => {}
        }
    }

    fn repetition(&mut self, statement: &Statement, body: &Block) {
        let (mut assigned, mut head) = (Vec::new(), None);
        add_assigned(statement, &mut assigned);
        if let Statement::For(target, of, ..) = statement {
            head = Some((target, self.loop_source(target, of, idioms::tests_of(body))));
        }
        self.in_loop(head, &assigned, &mut |walk| {
            if let Statement::While(test, ..) = statement {
                walk.test(test);
            }
            walk.block(body);
        });
    }

    fn branches(&mut self, arms: &[(Expression, Block)], other: &Block) {
        let (mut ends, mut lasting) = (Vec::new(), self.others.len());
        for (test, body) in arms {
            let [if_false, if_true] = self.test(test);
            let (variables, others) = (self.frame.variables.clone(), self.others.len());
            self.others.extend(if_true);
            self.block(body);
            self.others.splice(others.., if_false);
            let end = replace(&mut self.frame.variables, variables);
            if !leaves(body) {
                ends.push(end);
            } else if ends.is_empty() {
                lasting = self.others.len();
            }
        }
        self.block(other);
        self.others.truncate(lasting);
        ends.iter().for_each(|end| self.meet(end));
    }

    /// Visits code that may be skipped.
    pub fn perhaps<T>(&mut self, visit: impl FnOnce(&mut Self) -> T) -> T {
        let before = self.frame.variables.clone();
        let result = visit(self);
        self.meet(&before);
        result
    }

    /// Merges the current variables with their values on another control-flow path.
    fn meet(&mut self, variables: &[Id]) {
        for (index, other) in variables.iter().enumerate() {
            if self.frame.variables[index] != *other {
                self.frame.variables[index] = self.merge(vec![self.frame.variables[index], *other]);
            }
        }
    }

    pub fn assign(&mut self, target: &Target, value: Id, mode: Mode) {
        match target {
            Target::Name(name) | Target::Rest(name) => {
                if let Some(index) = self.set_variable(name, value, mode) {
                    self.frame.assigned.push((index, value));
                }
            }
            Target::Each(all) => all.iter().for_each(|it| self.assign(it, value, mode)),
            Target::Many(all, _) => self.unpack(all, value, mode),
            Target::Slice(of, ends, _) => {
                let list = self.sliced(of, ends);
                self.extend(list, value, Mode::Write);
            }
            _ => {
                let place = self.place(target, mode);
                self.types.unify(place, value);
                self.spare_me(self.accesses.len().saturating_sub(1), [place, value]);
            }
        }
    }

    fn set_variable(&mut self, name: &Name, value: Id, mode: Mode) -> Option<u16> {
        let Place::Local(index) = name.place else { return None };
        self.frame.variables[usize::from(index)] = value;
        self.access(Location::Variable(self.frame.start, index), mode, Vec::new());
        Some(index)
    }

    fn unpack(&mut self, targets: &[Target], value: Id, mode: Mode) {
        self.check(Check::InOrder, value);
        self.touch(value, Mode::Read, None);
        self.rules.push(Rule::Unpacked(value));
        let (components, has_rest) =
            (self.facts(value).components, targets.iter().any(|it| matches!(it, Target::Rest(_))));
        for (index, target) in targets.iter().enumerate() {
            let part = match (target, components.get(index)) {
                (Target::Rest(_), _) => self.listing(value),
                _ if has_rest => self.part_value(value, Part::Member),
                (_, Some(component)) => *component,
                _ => self.part_value(value, Part::Position(index)),
            };
            let mode = match mode {
                Mode::Constant(hash) => Mode::Constant(stdx::stable_hash::hash_of(&(hash, index))),
                other => other,
            };
            self.assign(target, part, mode);
        }
    }

    /// Records an update of a target, and returns the value there.
    fn place(&mut self, target: &Target, mode: Mode) -> Id {
        match target {
            Target::Own(field) => {
                let my = self.my();
                self.field(my, field, mode)
            }
            Target::Field(of, field) => {
                let of = self.value(of);
                self.field(of, field, mode)
            }
            Target::Ghost(field) => self.ghost_variable(field, mode),
            Target::Item(of, index, _) => {
                let of = self.value(of);
                self.item(of, index, mode)
            }
            Target::Name(name) => {
                let old = self.variable(name, Usage::Updated);
                let new = self.merge(vec![old]);
                self.types.unify(old, new);
                self.set_variable(name, new, mode);
                (self.facts_mut(new).made, self.facts_mut(new).path) =
                    (self.facts(old).made, self.facts(old).path);
                self.facts_mut(old).excludes_me = false;
                new
            }
            _ => {
                self.give_up();
                ME
            }
        }
    }

    fn update(&mut self, target: &Target, update: Update, operand: &Expression) {
        use Operator::{Add, And, Either, Multiply, Or, Subtract};
        if let (Update::Operator(Add), Some(added)) =
            (update, idioms::added_to_subsets(target, operand))
        {
            let (added, subsets) = (self.operand(added), self.place(target, Mode::Subsets));
            self.types.put(subsets, Part::Member, added);
            self.types.mark(subsets, IRREGULAR);
            return self.touch(subsets, Mode::Subsets, None);
        }
        let (start, operand) = (self.accesses.len(), self.operand(operand));
        let mode = match update {
            Update::Max => Mode::Max,
            Update::Min => Mode::Min,
            Update::Operator(Subtract) => Mode::Operator(Add, operand),
            Update::Operator(it @ (Add | And | Either | Multiply | Or)) => {
                Mode::Operator(it, operand)
            }
            Update::Operator(_) => Mode::Write,
        };
        let place = self.place(target, mode);
        let field = self.facts(place).field;
        let result = match update {
            Update::Operator(operator) => {
                self.touch(place, mode, None);
                if operator == Add {
                    // `+=` on a list accepts any collection, and appends its members in that collection's
                    // order.
                    self.rules.push(Rule::Follows { from: operand, to: place });
                }
                self.binary(operator, place, operand)
            }
            _ => self.check(Check::Extreme, operand),
        };
        self.types.unify(place, result);
        if matches!(update, Update::Max | Update::Min | Update::Operator(And | Or)) {
            self.facts_mut(place).field = field;
            self.spare_me(start, [place, operand]);
        }
    }

    /// `n.term = my.term` and `my.seen |= n.seen` do nothing if `n` is `my`. If `values` are the same field
    /// of `my` and of another node, this records on the accesses from index `start` on that they take effect
    /// only when that node is not `me`.
    fn spare_me(&mut self, start: usize, values: [Id; 2]) {
        let [Some((field, one)), Some((same, other))] = values.map(|it| self.facts(it).field)
        else {
            return;
        };
        let since = self.frame.loops.last().map_or(self.frame.start, |it| self.loops[*it].start);
        if field == same && (one == ME || other == ME) && values[1] >= since {
            self.accesses[start..].iter_mut().for_each(|it| it.others.push(one.max(other)));
        }
    }

    fn delete(&mut self, target: &Target) {
        match target {
            Target::Item(of, index, _) => {
                let of = self.value(of);
                self.take_out(of, Some(index));
            }
            Target::Slice(of, ends, _) => {
                let list = self.sliced(of, ends);
                self.rearrange(list, Mode::Write, None);
            }
            _ => {}
        }
    }
}
