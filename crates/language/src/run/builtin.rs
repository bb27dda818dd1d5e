//! Python's functions that take keyword arguments, or order or sum up many values.

use super::{Observation, Observer, Run};
use crate::problem::{Checked, Spot, problem};
use crate::tree::{Builtin, Call, Expression, Operator};
use crate::value::{Object, Value};

impl<O: Observer> Run<'_, O> {
    /// Applies a built-in function that consumes a whole sequence, such as `list` or `set`, to these values.
    pub(super) fn fold(&mut self, builtin: Builtin, all: Vec<Value>, spot: Spot) -> Checked<Value> {
        match builtin {
            Builtin::List => Ok(self.heap.make(Object::List(all))),
            Builtin::Tuple => Ok(self.heap.make(Object::Tuple(all))),
            Builtin::Set => self.set(all, spot),
            Builtin::Frozenset => self.set(all, spot).map(|set| self.frozen(set)),
            Builtin::Any => Ok(Value::Bool(all.iter().any(|value| self.is_true(value)))),
            Builtin::All => Ok(Value::Bool(all.iter().all(|value| self.is_true(value)))),
            Builtin::Sum => {
                let mut sum = Value::Int(0);
                for value in all {
                    if !value.is_symbolic() && value.number().is_none() {
                        return problem(
                            spot,
                            format!("only numbers can be added up, not {}", self.kind(&value)),
                        );
                    }
                    sum = self.binary(Operator::Add, &sum, &value, spot)?;
                }
                Ok(sum)
            }
            _ => self.ordered(builtin, &all, &all, false, spot),
        }
    }

    /// `sorted`, `min` or `max` of values that have these keys.
    fn ordered(
        &mut self,
        builtin: Builtin,
        all: &[Value],
        keys: &[Value],
        is_reversed: bool,
        spot: Spot,
    ) -> Checked<Value> {
        if builtin == Builtin::Sorted {
            let all = self.sorted(all, keys, is_reversed, spot)?;
            return Ok(self.heap.make(Object::List(all)));
        }
        let mut best = 0;
        for place in 1..keys.len() {
            let (one, other) = if builtin == Builtin::Min { (place, best) } else { (best, place) };
            if self.less(&keys[one], &keys[other], spot, 0, false)? {
                best = place;
            }
        }
        all.get(best).cloned().map_or_else(|| problem(spot, "there is nothing to choose from"), Ok)
    }

    /// Computes `sorted`, `min` or `max` with the keyword arguments of a call.
    pub(super) fn ordered_by(
        &mut self,
        builtin: Builtin,
        all: &[Value],
        call: &Call,
    ) -> Checked<Value> {
        let is_reversed =
            self.keyword(call, "reverse")?.map_or(Ok(0), |it| self.number(&it, call.spot))? != 0;
        if let (Some(default), []) = (self.keyword(call, "default")?, all) {
            return Ok(default);
        }
        let Some(Expression::Lambda(input, body)) = call.keyword("key") else {
            return self.ordered(builtin, all, all, is_reversed, call.spot);
        };
        let mut keys = Vec::with_capacity(all.len());
        self.note(Observation::ClauseStart);
        for value in all {
            self.spend(1, call.spot)?;
            self.set_variable(input, Some(value.clone()));
            keys.push(self.value(body)?);
        }
        self.note(Observation::ClauseEnd);
        self.ordered(builtin, all, &keys, is_reversed, call.spot)
    }

    /// The value of a keyword argument. A literal costs no work.
    pub(super) fn keyword(&mut self, call: &Call, word: &str) -> Checked<Option<Value>> {
        match call.keyword(word) {
            Some(Expression::Constant(value)) => Ok(Some(value.clone())),
            other => other.map(|value| self.value(value)).transpose(),
        }
    }

    /// `list.sort(…)` with keyword arguments.
    pub(super) fn sort(&mut self, call: &Call) -> Checked<Value> {
        let list = self.value(&call.arguments[0])?;
        let (Value::Object(number), Some(Object::List(_))) = (&list, self.object(&list)) else {
            return problem(call.spot, format!("{} has no “.sort(…)”", self.kind(&list)));
        };
        let all = self.members(&list, call.spot)?;
        if let Value::Object(sorted) = self.ordered_by(Builtin::Sorted, &all, call)? {
            *self.mutable(*number, call.spot)? = self.heap.object(sorted).clone();
        }
        Ok(Value::None)
    }

    /// `sum(values, start)`, which also joins lists.
    pub(super) fn sum_from(&mut self, call: &Call) -> Checked<Value> {
        let all = self.gathered(&call.arguments[0], call.spot)?;
        match self.value(&call.arguments[1])? {
            Value::Text(_) => problem(call.spot, "texts are not added up: write “\"\".join(…)”"),
            start => all
                .iter()
                .try_fold(start, |sum, it| self.binary(Operator::Add, &sum, it, call.spot)),
        }
    }

    /// `next(…)`.
    pub(super) fn first(&mut self, call: &Call) -> Checked<Value> {
        let mut found = self.values(&call.arguments[1..])?.pop();
        if let Some(generator) = call.arguments[0].generator() {
            self.turns(generator, &generator.clauses, &mut |_, value| {
                found = Some(value);
                Ok(true)
            })?;
        } else {
            let mut cursor = self.cursor(&call.arguments[0], call.spot)?;
            found = self.next(&mut cursor, call.spot)?.or(found);
        }
        found.map_or_else(
            || problem(call.spot, "there is no next value: give “next(…)” a default"),
            Ok,
        )
    }

    /// `print(…)`.
    pub(super) fn print_line(&mut self, values: &[Value], call: &Call) -> Checked<Value> {
        let separator = match self.keyword(call, "sep")? {
            None | Some(Value::None) => " ".into(),
            Some(Value::Text(text)) => text,
            Some(other) => {
                return problem(call.spot, format!("expected a text, found {}", self.kind(&other)));
            }
        };
        let mut line = String::new();
        for (place, value) in values.iter().enumerate() {
            line += if place == 0 { "" } else { &separator };
            line += &self.print(value, call.spot)?;
            self.text(&[&line], call.spot)?;
        }
        self.trace.printed.push(line);
        Ok(Value::None)
    }

    pub(super) fn sorted(
        &mut self,
        all: &[Value],
        keys: &[Value],
        is_reversed: bool,
        spot: Spot,
    ) -> Checked<Vec<Value>> {
        let places = self.merged((0..all.len()).collect(), keys, is_reversed, spot)?;
        Ok(places.into_iter().map(|place| all[place].clone()).collect())
    }

    /// Merge-sorts indices by their keys. The sort is stable, also in reverse order.
    fn merged(
        &mut self,
        mut all: Vec<usize>,
        keys: &[Value],
        is_reversed: bool,
        spot: Spot,
    ) -> Checked<Vec<usize>> {
        if all.len() < 2 {
            return Ok(all);
        }
        let right = all.split_off(all.len() / 2);
        let left = self.merged(all, keys, is_reversed, spot)?;
        let right = self.merged(right, keys, is_reversed, spot)?;
        let (mut left, mut right) = (left.into_iter().peekable(), right.into_iter().peekable());
        let mut merged = Vec::new();
        while let (Some(one), Some(other)) = (left.peek(), right.peek()) {
            self.spend(1, spot)?;
            let (one, other) = (&keys[*one], &keys[*other]);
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
