//! Python's operations on values: equality, order, arithmetic.

use std::cmp::Ordering;

use crate::problem::{Checked, Spot, problem};
use crate::run::{Observer, Run};
use crate::symbolic;
use crate::tree::{Comparison, Operator};
use crate::value::{FROZENSET, Object, Value};

/// The longest text that a program may make, in bytes.
pub const TEXT_BYTES_MAX: usize = 10_000;
/// The units of work of making a text, however short: it takes memory of its own.
const TEXT_WORK: u64 = 8;
/// The units of work of an operator, beside those of its values.
const OPERATOR_WORK: u64 = 1;
/// The deepest nesting of values that are compared or printed.
pub(crate) const DEPTH_MAX: u32 = 30;

impl<O: Observer> Run<'_, O> {
    /// The name of a value's type, for error messages.
    pub fn kind(&self, value: &Value) -> &'static str {
        match value {
            Value::None => "None",
            Value::Bool(_) => "a truth value",
            Value::Int(_) => "a number",
            Value::Symbolic(_) => "a number",
            Value::Text(_) => "a text",
            Value::Object(number) => match self.heap.object(*number) {
                Object::List(_) => "a list",
                Object::Tuple(_) => "a tuple",
                Object::Set(_) => "a set",
                Object::Dict(_) => "a dictionary",
                Object::Record(0, _) => "a node",
                Object::Record(FROZENSET, _) => "a frozenset",
                Object::Record(kind, _) if self.program.is_message(*kind) => "a message",
                Object::Record(..) => "a record",
                Object::Range(..) => "a range",
            },
        }
    }

    /// The object that a value is, if it is one.
    pub fn object(&self, value: &Value) -> Option<&Object> {
        if let Value::Object(number) = value { Some(self.heap.object(*number)) } else { None }
    }

    pub fn is_true(&self, value: &Value) -> bool {
        match value {
            Value::None => false,
            Value::Bool(value) => *value,
            Value::Int(number) => *number != 0,
            Value::Symbolic(_) => symbolic::order(value, &Value::Int(0)) != Some(Ordering::Equal),
            Value::Text(text) => !text.is_empty(),
            Value::Object(number) => {
                let object = self.heap.object(*number);
                object.is_record() || !object.is_empty()
            }
        }
    }

    /// `==`.
    pub fn equals(&mut self, one: &Value, other: &Value, spot: Spot, depth: u32) -> Checked<bool> {
        self.work(one.weight(), spot)?;
        let (one, other) = match (one, other) {
            (Value::Object(one), Value::Object(other)) => (*one, *other),
            _ if symbolic::is_either(one, other) => {
                return Ok(symbolic::order(one, other) == Some(Ordering::Equal));
            }
            (Value::Text(one), Value::Text(other)) => return Ok(one == other),
            (Value::None, Value::None) => return Ok(true),
            _ => return Ok(one.number().is_some() && one.number() == other.number()),
        };
        if one == other {
            return Ok(true);
        }
        self.nested(depth, spot)?;
        let (len, other_len) = (self.heap.object(one).len(), self.heap.object(other).len());
        let is_like = match (self.heap.object(one), self.heap.object(other)) {
            (Object::List(_), Object::List(_)) | (Object::Tuple(_), Object::Tuple(_)) => true,
            (Object::Set(_), Object::Set(_)) | (Object::Dict(_), Object::Dict(_)) => true,
            (Object::Record(kind, _), Object::Record(other, _)) => kind == other,
            (Object::Range(..), Object::Range(..)) => true,
            (one, other) => one.is_set() && other.is_set(),
        };
        if !is_like || len != other_len {
            return Ok(false);
        }
        self.spend(len, spot)?;
        let is_dict = matches!(self.heap.object(one), Object::Dict(_));
        for place in 0..len {
            if is_dict {
                let (key, value) = self.heap.pair(one, place);
                let Some(found) = self.find(other, &key, spot)? else { return Ok(false) };
                let (_, found) = self.heap.pair(other, found);
                if !self.equals(&value, &found, spot, depth + 1)? {
                    return Ok(false);
                }
                continue;
            }
            let (left, right) = (self.heap.at(one, place), self.heap.at(other, place));
            if !self.equals(&left, &right, spot, depth + 1)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Python's `<`. For sets it tests for a proper subset. That is only a partial order, so sets are
    /// rejected if `sorts` is true.
    pub fn less(
        &mut self,
        one: &Value,
        other: &Value,
        spot: Spot,
        depth: u32,
        sorts: bool,
    ) -> Checked<bool> {
        self.work(one.weight(), spot)?;
        if symbolic::is_either(one, other) {
            return match symbolic::less(one, other) {
                Some(is_less) => Ok(is_less),
                None => self.unordered(one, other, spot),
            };
        }
        if let (Some(one), Some(other)) = (one.number(), other.number()) {
            return Ok(one < other);
        }
        match (one, other) {
            (Value::Text(one), Value::Text(other)) => return Ok(one < other),
            (Value::Object(left), Value::Object(right)) => {
                let (left, right) = (*left, *right);
                match (self.heap.object(left), self.heap.object(right)) {
                    (one, other) if self.are_sequences(one, other) => {
                        self.nested(depth, spot)?;
                        let (len, other_len) =
                            (self.heap.object(left).len(), self.heap.object(right).len());
                        for place in 0..len.min(other_len) {
                            self.spend(1, spot)?;
                            let (left, right) =
                                (self.heap.at(left, place), self.heap.at(right, place));
                            if !self.equals(&left, &right, spot, depth + 1)? {
                                return self.less(&left, &right, spot, depth + 1, sorts);
                            }
                        }
                        return Ok(len < other_len);
                    }
                    (one, other) if one.is_set() && other.is_set() && !sorts => {
                        let is_smaller =
                            self.heap.object(left).len() < self.heap.object(right).len();
                        return Ok(is_smaller && self.is_part(left, right, spot)?);
                    }
                    _ => {}
                }
            }
            _ => {}
        }
        self.unordered(one, other, spot)
    }

    fn unordered(&self, one: &Value, other: &Value, spot: Spot) -> Checked<bool> {
        let is_unordered =
            [one, other].iter().all(|it| self.class_of(it).is_some_and(|it| !it.is_ordered));
        let instead = if is_unordered { ": write “@dataclass(order=True)”" } else { "" };
        problem(
            spot,
            format!(
                "there is no order between {} and {}{instead}",
                self.kind(one),
                self.kind(other)
            ),
        )
    }

    /// True if `<` compares two objects member by member.
    fn are_sequences(&self, one: &Object, other: &Object) -> bool {
        match (one, other) {
            (Object::List(_), Object::List(_)) | (Object::Tuple(_), Object::Tuple(_)) => true,
            (Object::Record(kind, _), Object::Record(other, _)) => {
                kind == other && self.program.class(*kind).is_some_and(|it| it.is_ordered)
            }
            _ => false,
        }
    }

    /// True if all that is in one set is in the other.
    fn is_part(&mut self, one: u32, other: u32, spot: Spot) -> Checked<bool> {
        for place in 0..self.heap.object(one).len() {
            let value = self.heap.at(one, place);
            if self.find(other, &value, spot)?.is_none() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    pub fn compare(
        &mut self,
        how: Comparison,
        one: &Value,
        other: &Value,
        spot: Spot,
    ) -> Checked<bool> {
        Ok(match how {
            Comparison::Equal => self.equals(one, other, spot, 0)?,
            Comparison::Different => !self.equals(one, other, spot, 0)?,
            Comparison::Less => self.less(one, other, spot, 0, false)?,
            Comparison::Greater => self.less(other, one, spot, 0, false)?,
            // For symbolic numbers, `a <= b` is computed as `not b < a`, because a separate test for equality
            // would record a second guard.
            Comparison::LessOrEqual if symbolic::is_either(one, other) => {
                !self.less(other, one, spot, 0, false)?
            }
            Comparison::GreaterOrEqual if symbolic::is_either(one, other) => {
                !self.less(one, other, spot, 0, false)?
            }
            Comparison::LessOrEqual => {
                self.less(one, other, spot, 0, false)? || self.equals(one, other, spot, 0)?
            }
            Comparison::GreaterOrEqual => {
                self.less(other, one, spot, 0, false)? || self.equals(one, other, spot, 0)?
            }
            Comparison::In => self.contains(other, one, spot)?,
            Comparison::Is => one == other,
            Comparison::IsNot => one != other,
            Comparison::NotIn => !self.contains(other, one, spot)?,
        })
    }

    fn contains(&mut self, all: &Value, value: &Value, spot: Spot) -> Checked<bool> {
        match all {
            Value::Text(text) => match value {
                Value::Text(part) => Ok(text.contains(&**part)),
                _ => problem(spot, format!("a text holds texts only, not {}", self.kind(value))),
            },
            Value::Object(number) if !self.heap.object(*number).is_record() => {
                let number = *number;
                if matches!(
                    self.heap.object(number),
                    Object::Set(_) | Object::Record(FROZENSET, _) | Object::Dict(_)
                ) {
                    return Ok(self.find(number, value, spot)?.is_some());
                }
                if let (&Object::Range(from, to, 1), true) =
                    (self.heap.object(number), value.is_symbolic())
                {
                    let is_below = |end| symbolic::less(value, &Value::Int(end)) == Some(true);
                    return Ok(!is_below(from) && is_below(to));
                }
                if let Object::Range(from, to, step) = self.heap.object(number)
                    && let Some(value) = value.number()
                {
                    let is_within = if *step > 0 {
                        value >= *from && value < *to
                    } else {
                        value <= *from && value > *to
                    };
                    return Ok(is_within
                        && (i128::from(value) - i128::from(*from)) % i128::from(*step) == 0);
                }
                for place in 0..self.heap.object(number).len() {
                    self.spend(1, spot)?;
                    if self.equals(&self.heap.at(number, place), value, spot, 1)? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            _ => problem(spot, format!("nothing is in {}", self.kind(all))),
        }
    }

    /// Applies a binary operator, without changing its operands.
    pub fn binary(
        &mut self,
        operator: Operator,
        one: &Value,
        other: &Value,
        spot: Spot,
    ) -> Checked<Value> {
        self.heap.charge(OPERATOR_WORK);
        if symbolic::is_either(one, other) {
            if let Some(result) = symbolic::binary(operator, one, other) {
                return Ok(result);
            }
            let (one, other) = (one.concrete(), other.concrete());
            if !symbolic::is_either(&one, &other) {
                return self.binary(operator, &one, &other, spot);
            }
        }
        if let (Some(left), Some(right)) = (one.number(), other.number()) {
            return self.arithmetic(operator, left, right, (one, other), spot);
        }
        let (kind, other_kind) = (self.kind(one), self.kind(other));
        match (operator, one, other) {
            (Operator::Add, Value::Text(one), Value::Text(other)) => {
                return self.text(&[one, other], spot);
            }
            (Operator::Remainder, Value::Text(form), _) => {
                let text = self.format(form, other, spot)?;
                return self.text(&[&text], spot);
            }
            (Operator::Multiply, Value::Text(text), times)
            | (Operator::Multiply, times, Value::Text(text)) => {
                if let Some(times) = times.number() {
                    let times = times.clamp(0, TEXT_BYTES_MAX as i64 + 1) as usize;
                    if text.len().saturating_mul(times) > TEXT_BYTES_MAX {
                        return self.too_long(spot);
                    }
                    return self.text(&[&text.repeat(times)], spot);
                }
            }
            (Operator::Multiply, Value::Object(number), times)
            | (Operator::Multiply, times, Value::Object(number)) => {
                if let (Some(times), true) = (
                    times.number(),
                    matches!(kind, "a list" | "a tuple")
                        || matches!(other_kind, "a list" | "a tuple"),
                ) {
                    let number = *number;
                    let is_list = matches!(self.heap.object(number), Object::List(_));
                    let len = self.heap.object(number).len();
                    let times = if len == 0 { 0 } else { times.clamp(0, 1 << 20) as usize };
                    self.spend(len.saturating_mul(times), spot)?;
                    let all = (0..times)
                        .flat_map(|_| 0..len)
                        .map(|place| self.heap.at(number, place))
                        .collect();
                    return Ok(self.heap.make(if is_list {
                        Object::List(all)
                    } else {
                        Object::Tuple(all)
                    }));
                }
            }
            (_, Value::Object(one), Value::Object(other)) => {
                let (one, other) = (*one, *other);
                if let Some(value) = self.of_objects(operator, one, other, spot)? {
                    return Ok(value);
                }
            }
            _ => {}
        }
        let word = match operator {
            Operator::Add => "+",
            Operator::Subtract => "-",
            Operator::Multiply => "*",
            Operator::Divide => "//",
            Operator::Remainder => "%",
            Operator::Or => "|",
            Operator::And => "&",
            Operator::Either => "^",
            Operator::Power => "**",
            Operator::ShiftLeft => "<<",
            Operator::ShiftRight => ">>",
        };
        let instead = match (operator, kind, other_kind) {
            (Operator::Add, "a text", _) | (Operator::Add, _, "a text") => {
                ": write “str(…)” around what is no text"
            }
            _ => "",
        };
        problem(spot, format!("“{word}” does not work between {kind} and {other_kind}{instead}"))
    }

    fn arithmetic(
        &mut self,
        operator: Operator,
        one: i64,
        other: i64,
        values: (&Value, &Value),
        spot: Spot,
    ) -> Checked<Value> {
        let are_truths = matches!(values, (Value::Bool(_), Value::Bool(_)));
        let result = match operator {
            Operator::Add => one.checked_add(other),
            Operator::Subtract => one.checked_sub(other),
            Operator::Multiply => one.checked_mul(other),
            Operator::Divide | Operator::Remainder if other == 0 => {
                return problem(spot, "division by zero");
            }
            // Python rounds down, and the remainder has the sign of the divisor.
            Operator::Divide => one.checked_div(other).map(|quotient| {
                quotient - i64::from(one.wrapping_rem(other) != 0 && (one < 0) != (other < 0))
            }),
            Operator::Remainder => {
                let rest = one.wrapping_rem(other);
                Some(if rest != 0 && (rest < 0) != (other < 0) { rest + other } else { rest })
            }
            Operator::Or => Some(one | other),
            Operator::And => Some(one & other),
            Operator::Either => Some(one ^ other),
            Operator::Power | Operator::ShiftLeft | Operator::ShiftRight if other < 0 => {
                return problem(
                    spot,
                    format!("expected an exponent or shift of at least 0, found {other}"),
                );
            }
            // An exponent above 64 overflows unless the base is 0, 1 or -1, and then only its parity matters.
            Operator::Power => one.checked_pow(other.min(64 + other % 2) as u32),
            Operator::ShiftLeft => (i128::from(one) << other.min(64)).try_into().ok(),
            Operator::ShiftRight => Some(one >> other.min(63)),
        };
        match result {
            Some(bits)
                if are_truths
                    && matches!(operator, Operator::Or | Operator::And | Operator::Either) =>
            {
                Ok(Value::Bool(bits != 0))
            }
            Some(number) => Ok(Value::Int(number)),
            None => problem(spot, "this number does not fit into 64 bits"),
        }
    }

    fn of_objects(
        &mut self,
        operator: Operator,
        one: u32,
        other: u32,
        spot: Spot,
    ) -> Checked<Option<Value>> {
        let (len, other_len) = (self.heap.object(one).len(), self.heap.object(other).len());
        self.spend(len.saturating_add(other_len), spot)?;
        let object = match (operator, self.heap.object(one), self.heap.object(other)) {
            (Operator::Add, Object::List(_), Object::List(_)) => {
                Object::List([self.heap.members(one), self.heap.members(other)].concat())
            }
            (Operator::Add, Object::Tuple(_), Object::Tuple(_)) => {
                Object::Tuple([self.heap.members(one), self.heap.members(other)].concat())
            }
            (Operator::Or, Object::Dict(_), Object::Dict(_)) => {
                let copy = self.copy(one);
                let Value::Object(copied) = copy else { return Ok(None) };
                for place in 0..self.heap.object(other).len() {
                    let (key, value) = self.heap.pair(other, place);
                    self.put(copied, key, value, spot)?;
                }
                return Ok(Some(copy));
            }
            (Operator::Subtract | Operator::Or | Operator::And | Operator::Either, left, right)
                if left.is_set() && right.is_set() =>
            {
                let is_frozen = matches!(left, Object::Record(..));
                let mut kept = Vec::new();
                for value in self.heap.members(one) {
                    let is_in_both = self.find(other, &value, spot)?.is_some();
                    if operator == Operator::Or || is_in_both == (operator == Operator::And) {
                        kept.push(value);
                    }
                }
                if matches!(operator, Operator::Or | Operator::Either) {
                    for value in self.heap.members(other) {
                        if self.find(one, &value, spot)?.is_none() {
                            kept.push(value);
                        }
                    }
                }
                let set = self.set(kept, spot)?;
                return Ok(Some(if is_frozen { self.frozen(set) } else { set }));
            }
            _ => return Ok(None),
        };
        Ok(Some(self.heap.make(object)))
    }

    /// A copy of an object, but not of those in it.
    pub fn copy(&mut self, number: u32) -> Value {
        // `change` converts the object numbers in the object to heap numbers, which the copy needs.
        let object = self.heap.change(number).clone();
        self.heap.make(object)
    }

    /// A set of these values.
    pub fn set(&mut self, mut all: Vec<Value>, spot: Spot) -> Checked<Value> {
        all.iter().try_for_each(|value| self.hashable(value, spot))?;
        self.spend(all.len(), spot)?;
        let order = |one: &Value, other: &Value| {
            self.heap.order(one, other, DEPTH_MAX).unwrap_or(Ordering::Equal)
        };
        all.sort_by(order);
        all.dedup_by(|one, other| order(one, other).is_eq());
        Ok(self.heap.make(Object::Set(all)))
    }

    /// Puts an entry into a dictionary.
    pub fn put(&mut self, number: u32, key: Value, value: Value, spot: Spot) -> Checked<()> {
        let place = self.find(number, &key, spot)?;
        if let Object::Dict(all) = self.mutable(number, spot)? {
            match place {
                Some(place) => all[place].1 = value,
                None => all.push((key, value)),
            }
        }
        Ok(())
    }

    pub fn too_long<T>(&self, spot: Spot) -> Checked<T> {
        problem(spot, format!("a text has at most {TEXT_BYTES_MAX} bytes"))
    }

    /// A text of these parts.
    pub fn text(&mut self, parts: &[&str], spot: Spot) -> Checked<Value> {
        let len: usize = parts.iter().map(|part| part.len()).sum();
        if len > TEXT_BYTES_MAX {
            return self.too_long(spot);
        }
        self.heap.charge(TEXT_WORK);
        self.spend(len / 16, spot)?;
        Ok(Value::Text(parts.concat().into()))
    }

    pub fn nested(&self, depth: u32, spot: Spot) -> Checked<()> {
        match depth > DEPTH_MAX {
            true => problem(spot, format!("more than {DEPTH_MAX} values in one another")),
            false => Ok(()),
        }
    }
}
