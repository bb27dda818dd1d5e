//! Iteration over values. Each iteration reads the collection in its current state.

use super::itertools::Tuples;
use super::{Observation, Observer, Run};
use std::sync::Arc;

use crate::problem::{Checked, Spot, problem};
use crate::tree::{Builtin, Call, Callee, Clause, Comprehension, Expression, Method, Shape};
use crate::value::{Object, Value};

/// An iterator's position in a collection, which is read in its current state at each iteration.
pub(super) enum Cursor {
    /// Iterates over an object. Holds the next index and, for sets and dictionaries, the size, which must not
    /// change meanwhile.
    Object {
        number: u32,
        next: usize,
        size: Option<usize>,
        part: Part,
    },
    Text(Arc<str>, usize),
    Enumerate(i64, Box<Cursor>),
    Zip(Vec<Cursor>),
    Reversed(u32, usize),
    Tuples(Box<Tuples>),
}

/// The part of an entry that a dictionary's cursor gives.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Part {
    Key,
    Value,
    Pair,
}

impl<O: Observer> Run<'_, O> {
    pub(super) fn cursor(&mut self, of: &Expression, spot: Spot) -> Checked<Cursor> {
        match of {
            Expression::Method(
                dict,
                method @ (Method::Keys | Method::Values | Method::Items),
                arguments,
                spot,
            ) => {
                let value = self.value(dict)?;
                let part = match method {
                    Method::Keys => Part::Key,
                    Method::Values => Part::Value,
                    _ => Part::Pair,
                };
                match &value {
                    Value::Object(number)
                        if arguments.is_empty()
                            && matches!(self.heap.object(*number), Object::Dict(_)) =>
                    {
                        let size = Some(self.heap.object(*number).len());
                        Ok(Cursor::Object { number: *number, next: 0, size, part })
                    }
                    _ => problem(
                        *spot,
                        format!("{} has no “.{}()”", self.kind(&value), method.word()),
                    ),
                }
            }
            Expression::Call(Call {
                callee: Callee::Builtin(Builtin::Enumerate),
                arguments,
                spot,
                ..
            }) => {
                let inner = self.inside(|run| run.cursor(&arguments[0], *spot))?;
                let start =
                    arguments.get(1).map_or(Ok(Value::Int(0)), |start| self.value(start))?;
                Ok(Cursor::Enumerate(self.number(&start, *spot)?, Box::new(inner)))
            }
            Expression::Call(call) if call.callee == Callee::Builtin(Builtin::Iter) => {
                self.inside(|run| run.cursor(&call.arguments[0], call.spot))
            }
            Expression::Call(Call {
                callee: Callee::Builtin(Builtin::Zip),
                arguments,
                spot,
                ..
            }) => {
                let all = arguments.iter().map(|it| self.inside(|run| run.cursor(it, *spot)));
                Ok(Cursor::Zip(all.collect::<Checked<_>>()?))
            }
            Expression::Call(Call {
                callee: Callee::Builtin(Builtin::Reversed),
                arguments,
                spot,
                ..
            }) => {
                let value = self.value(&arguments[0])?;
                match &value {
                    Value::Object(number)
                        if matches!(
                            self.heap.object(*number),
                            Object::List(_) | Object::Tuple(_) | Object::Range(..)
                        ) =>
                    {
                        Ok(Cursor::Reversed(*number, self.heap.object(*number).len()))
                    }
                    _ => problem(
                        *spot,
                        format!("{} cannot be gone through from its end", self.kind(&value)),
                    ),
                }
            }
            Expression::Call(call @ Call { callee: Callee::Builtin(it), .. })
                if it.is_combinatoric() =>
            {
                Ok(Cursor::Tuples(Box::new(self.inside(|run| run.tuples(*it, call))?)))
            }
            _ => {
                let value = self.value(of)?;
                self.cursor_of(&value, spot)
            }
        }
    }

    pub(super) fn cursor_of(&mut self, value: &Value, spot: Spot) -> Checked<Cursor> {
        match value {
            Value::Text(text) => Ok(Cursor::Text(Arc::clone(text), 0)),
            Value::Object(number) => {
                let object = self.heap.object(*number);
                let size = match object {
                    Object::Set(_) | Object::Dict(_) => Some(object.len()),
                    _ if object.is_record() => {
                        return problem(
                            spot,
                            format!("{} holds nothing to go through", self.kind(value)),
                        );
                    }
                    _ => None,
                };
                Ok(Cursor::Object { number: *number, next: 0, size, part: Part::Key })
            }
            _ => problem(spot, format!("{} holds nothing to go through", self.kind(value))),
        }
    }

    pub(super) fn next(&mut self, cursor: &mut Cursor, spot: Spot) -> Checked<Option<Value>> {
        self.spend(1, spot)?;
        match cursor {
            Cursor::Object { number, next, size, part } => {
                let len = self.heap.object(*number).len();
                if size.is_some_and(|size| size != len) {
                    let text =
                        "it was changed while it was gone through: go through “list(…)” of it";
                    return problem(spot, text);
                }
                if *next >= len {
                    return Ok(None);
                }
                *next += 1;
                let (key, value) = match part {
                    Part::Key => return Ok(Some(self.heap.at(*number, *next - 1))),
                    _ => self.heap.pair(*number, *next - 1),
                };
                Ok(Some(match part {
                    Part::Value => value,
                    _ => self.heap.make(Object::Tuple(vec![key, value])),
                }))
            }
            Cursor::Text(text, next) => {
                let letter = text[*next..].chars().next();
                *next += letter.map_or(0, char::len_utf8);
                Ok(letter.map(|letter| Value::text(&letter.to_string())))
            }
            Cursor::Enumerate(count, inner) => {
                let Some(value) = self.next(inner, spot)? else { return Ok(None) };
                let Some(next) = count.checked_add(1) else {
                    return problem(spot, "this number does not fit into 64 bits");
                };
                *count = next;
                Ok(Some(self.heap.make(Object::Tuple(vec![Value::Int(*count - 1), value]))))
            }
            Cursor::Tuples(tuples) => self.next_tuple(tuples, spot),
            Cursor::Zip(all) => {
                let mut values = Vec::with_capacity(all.len());
                for cursor in all {
                    let Some(value) = self.next(cursor, spot)? else { return Ok(None) };
                    values.push(value);
                }
                Ok(Some(self.heap.make(Object::Tuple(values))))
            }
            Cursor::Reversed(number, left) => {
                if *left == 0 || *left > self.heap.object(*number).len() {
                    *left = 0;
                    return Ok(None);
                }
                *left -= 1;
                Ok(Some(self.heap.at(*number, *left)))
            }
        }
    }

    pub(super) fn comprehension(&mut self, comprehension: &Comprehension) -> Checked<Value> {
        let Comprehension { shape, spot, clauses, .. } = comprehension;
        if let Shape::Into(builtin @ (Builtin::Any | Builtin::All)) = shape {
            let decisive = *builtin == Builtin::Any;
            let is_decided = self.turns(comprehension, clauses, &mut |run, value| {
                Ok(run.is_true(&value) == decisive)
            })?;
            return Ok(Value::Bool(is_decided == decisive));
        }
        if let Some(second) = &comprehension.second {
            let number = self.heap.end();
            let dict = self.heap.make(Object::Dict(Vec::new()));
            self.turns(comprehension, clauses, &mut |run, key| {
                let value = run.value(second)?;
                run.put(number, key, value, *spot).map(|()| false)
            })?;
            return Ok(dict);
        }
        let mut all = Vec::new();
        self.turns(comprehension, clauses, &mut |_, value| {
            all.push(value);
            Ok(false)
        })?;
        match shape {
            Shape::Set => self.set(all, *spot),
            Shape::Into(builtin) => self.fold(*builtin, all, *spot),
            _ => Ok(self.heap.make(Object::List(all))),
        }
    }

    /// Gives the values of a comprehension to `take` until that returns true, and says whether it did.
    pub(super) fn turns(
        &mut self,
        comprehension: &Comprehension,
        clauses: &[Clause],
        take: &mut dyn FnMut(&mut Self, Value) -> Checked<bool>,
    ) -> Checked<bool> {
        let Some((clause, rest)) = clauses.split_first() else {
            let value = self.value(&comprehension.value)?;
            self.note(Observation::Element(comprehension, &value));
            return take(self, value);
        };
        let mut cursor = self.cursor(&clause.of, clause.spot)?;
        self.note(Observation::ClauseStart);
        'values: while let Some(value) = self.next(&mut cursor, clause.spot)? {
            self.note(Observation::ClauseTurn);
            self.assign(&clause.target, value, clause.spot)?;
            for test in &clause.only {
                if !self.holds(test)? {
                    continue 'values;
                }
            }
            if self.inside(|run| run.turns(comprehension, rest, take))? {
                self.note(Observation::ClauseEnd);
                return Ok(true);
            }
        }
        self.note(Observation::ClauseEnd);
        Ok(false)
    }

    /// Evaluates an iterable argument, and collects all its elements.
    pub(super) fn gathered(&mut self, of: &Expression, spot: Spot) -> Checked<Vec<Value>> {
        let cursor = self.cursor(of, spot)?;
        self.rest(cursor, spot)
    }

    /// Collects all elements of an iterable value.
    pub(super) fn members(&mut self, of: &Value, spot: Spot) -> Checked<Vec<Value>> {
        let cursor = self.cursor_of(of, spot)?;
        self.rest(cursor, spot)
    }

    /// Evaluates an expression. If it is an iterator, collects its elements into a list.
    pub(super) fn listed(&mut self, of: &Expression, spot: Spot) -> Checked<Value> {
        if !of.is_iterator() {
            return self.value(of);
        }
        let all = self.gathered(of, spot)?;
        Ok(self.heap.make(Object::List(all)))
    }

    fn rest(&mut self, mut cursor: Cursor, spot: Spot) -> Checked<Vec<Value>> {
        let mut all = Vec::new();
        while let Some(value) = self.next(&mut cursor, spot)? {
            all.push(value);
        }
        Ok(all)
    }
}
