//! Going through values one by one, as they are at each turn, and functions of all of them.

use super::Run;
use std::sync::Arc;

use crate::problem::{Checked, Spot, problem};
use crate::tree::{
    Builtin, Call, Callee, Clause, Comprehension, Expression, Method, Operator, Shape,
};
use crate::value::{Object, Value};

/// A place in values that are gone through one by one, as they are at each turn.
pub(super) enum Cursor {
    /// An object, the next place, and for sets and dictionaries the size that must stay.
    Object {
        number: u32,
        next: usize,
        size: Option<usize>,
        part: Part,
    },
    Text(Arc<str>, usize),
    Enumerate(i64, Box<Cursor>),
    Zip(Box<Cursor>, Box<Cursor>),
    Reversed(u32, usize),
}

/// The part of an entry that a dictionary's cursor gives.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Part {
    Key,
    Value,
    Pair,
}

impl Run<'_> {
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
                Ok(Cursor::Enumerate(0, Box::new(inner)))
            }
            Expression::Call(Call {
                callee: Callee::Builtin(Builtin::Zip),
                arguments,
                spot,
                ..
            }) => {
                let one = self.inside(|run| run.cursor(&arguments[0], *spot))?;
                let other = self.inside(|run| run.cursor(&arguments[1], *spot))?;
                Ok(Cursor::Zip(Box::new(one), Box::new(other)))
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
                    Object::Record(..) => {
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
                *count += 1;
                Ok(Some(self.heap.make(Object::Tuple(vec![Value::Int(*count - 1), value]))))
            }
            Cursor::Zip(one, other) => {
                let Some(one) = self.next(one, spot)? else { return Ok(None) };
                let Some(other) = self.next(other, spot)? else { return Ok(None) };
                Ok(Some(self.heap.make(Object::Tuple(vec![one, other]))))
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
        let Comprehension { shape, spot, .. } = comprehension;
        let mut found = Found { all: Vec::new(), dict: None, is_decided: false };
        if *shape == Shape::Dict {
            found.dict = Some(self.heap.make(Object::Dict(Vec::new())));
        }
        self.turns(comprehension, &comprehension.clauses, &mut found)?;
        match shape {
            Shape::List => Ok(self.heap.make(Object::List(found.all))),
            Shape::Set => self.set(found.all, *spot),
            Shape::Dict => Ok(found.dict.unwrap_or_default()),
            Shape::Into(Builtin::Any, _) => Ok(Value::Bool(found.is_decided)),
            Shape::Into(Builtin::All, _) => Ok(Value::Bool(!found.is_decided)),
            Shape::Into(builtin, is_reversed) => {
                self.fold(*builtin, found.all, *is_reversed, *spot)
            }
        }
    }

    fn turns(
        &mut self,
        comprehension: &Comprehension,
        clauses: &[Clause],
        found: &mut Found,
    ) -> Checked<()> {
        let Some((clause, rest)) = clauses.split_first() else {
            let value = self.value(&comprehension.value)?;
            match (comprehension.shape, &comprehension.second) {
                (Shape::Dict, Some(second)) => {
                    let second = self.value(second)?;
                    if let Some(Value::Object(number)) = found.dict {
                        self.put(number, value, second, comprehension.spot)?;
                    }
                }
                (Shape::Into(Builtin::Any, _), _) => found.is_decided = self.is_true(&value),
                (Shape::Into(Builtin::All, _), _) => found.is_decided = !self.is_true(&value),
                _ => found.all.push(value),
            }
            return Ok(());
        };
        let mut cursor = self.cursor(&clause.of, clause.spot)?;
        'values: while !found.is_decided {
            let Some(value) = self.next(&mut cursor, clause.spot)? else { break };
            self.assign(&clause.target, value, clause.spot)?;
            for test in &clause.only {
                let test = self.value(test)?;
                if !self.is_true(&test) {
                    continue 'values;
                }
            }
            self.inside(|run| run.turns(comprehension, rest, found))?;
        }
        Ok(())
    }

    /// All values of an argument that is gone through.
    pub(super) fn gathered(&mut self, of: &Expression, spot: Spot) -> Checked<Vec<Value>> {
        let mut cursor = self.cursor(of, spot)?;
        let mut all = Vec::new();
        while let Some(value) = self.next(&mut cursor, spot)? {
            all.push(value);
        }
        Ok(all)
    }

    /// A function of all these values.
    pub(super) fn fold(
        &mut self,
        builtin: Builtin,
        all: Vec<Value>,
        is_reversed: bool,
        spot: Spot,
    ) -> Checked<Value> {
        match builtin {
            Builtin::List => Ok(self.heap.make(Object::List(all))),
            Builtin::Tuple => Ok(self.heap.make(Object::Tuple(all))),
            Builtin::Set => self.set(all, spot),
            Builtin::Any => Ok(Value::Bool(all.iter().any(|value| self.is_true(value)))),
            Builtin::All => Ok(Value::Bool(all.iter().all(|value| self.is_true(value)))),
            Builtin::Sorted => {
                let all = self.sorted(all, is_reversed, spot)?;
                Ok(self.heap.make(Object::List(all)))
            }
            Builtin::Sum => {
                let mut sum = Value::Int(0);
                for value in all {
                    if value.number().is_none() {
                        return problem(
                            spot,
                            format!("only numbers can be added up, not {}", self.kind(&value)),
                        );
                    }
                    sum = self.binary(Operator::Add, &sum, &value, spot)?;
                }
                Ok(sum)
            }
            _ => {
                let mut all = all.into_iter();
                let Some(mut best) = all.next() else {
                    return problem(spot, "there is nothing to choose from");
                };
                for value in all {
                    let is_better = match builtin {
                        Builtin::Min => self.less(&value, &best, spot, 0, false)?,
                        _ => self.less(&best, &value, spot, 0, false)?,
                    };
                    if is_better {
                        best = value;
                    }
                }
                Ok(best)
            }
        }
    }

    /// Sorts by merging: equal values stay in their order, also from the greatest on.
    pub(super) fn sorted(
        &mut self,
        mut all: Vec<Value>,
        is_reversed: bool,
        spot: Spot,
    ) -> Checked<Vec<Value>> {
        if all.len() < 2 {
            return Ok(all);
        }
        let right = all.split_off(all.len() / 2);
        let left = self.sorted(all, is_reversed, spot)?;
        let right = self.sorted(right, is_reversed, spot)?;
        let (mut left, mut right) = (left.into_iter().peekable(), right.into_iter().peekable());
        let mut merged = Vec::new();
        while let (Some(one), Some(other)) = (left.peek(), right.peek()) {
            self.spend(1, spot)?;
            let takes_right = match is_reversed {
                false => self.less(other, one, spot, 0, true)?,
                true => self.less(one, other, spot, 0, true)?,
            };
            merged.extend(if takes_right { right.next() } else { left.next() });
        }
        merged.extend(left);
        merged.extend(right);
        Ok(merged)
    }
}

/// The values of a comprehension so far.
struct Found {
    all: Vec<Value>,
    dict: Option<Value>,
    /// True if `any` or `all` need no further value.
    is_decided: bool,
}
