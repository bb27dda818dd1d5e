//! Chains of operators, fields, indices and methods, such as `a.b[c] + d + e`.

use super::{Observation, Observer, Run};
use crate::problem::{Checked, Spot, problem};
use crate::program::ABSENT;
use crate::tree::{Expression, Field};
use crate::value::{FROZENSET, Object, Value};

/// The longest chain that is evaluated by recursion, which avoids allocating a list of its links.
const SHORT_MAX: usize = 16;

/// Logs the read of a field. Only the explanation of a violation needs the log, so this is kept out of the
/// hot path of searches.
#[cold]
#[inline(never)]
fn log_field(reads: &mut Vec<(u32, u16)>, read: (u32, u16)) {
    reads.push(read);
}

impl<O: Observer> Run<'_, O> {
    /// The value of an expression with operands. The length of a chain costs no stack.
    pub(super) fn chain(&mut self, expression: &Expression) -> Checked<Value> {
        let Some(head) = expression.head() else { return self.composed(expression) };
        let heads = std::iter::successors(Some(head), |link| link.head());
        let value = match heads.clone().nth(SHORT_MAX) {
            None => self.short_chain(head)?,
            Some(_) => self.long_chain(heads.collect())?,
        };
        self.link(value, expression)
    }

    /// As [`Run::value`], without measuring the chain again at each link.
    fn short_chain(&mut self, link: &Expression) -> Checked<Value> {
        let Some(head) = link.head() else { return self.value(link) };
        let value = self.deeper(
            || link.spot(),
            |run| {
                let of = run.short_chain(head)?;
                run.link(of, link)
            },
        )?;
        self.heap.charge(value.weight());
        Ok(value)
    }

    /// Evaluates a long chain without recursion. The last element of `links` is the chain's first operand.
    fn long_chain(&mut self, mut links: Vec<&Expression>) -> Checked<Value> {
        let Some(first) = links.pop() else { return Ok(Value::None) };
        let mut value = self.value(first)?;
        for link in links.into_iter().rev() {
            self.heap.charge(value.weight());
            value = self.link(value, link)?;
        }
        Ok(value)
    }

    /// Evaluates one operator, field access, subscript or method call of a chain, given the value `of` of its
    /// left operand.
    fn link(&mut self, of: Value, link: &Expression) -> Checked<Value> {
        if let Expression::Both(head, _) | Expression::Any(head, _) = link {
            self.note(Observation::Test(head, &of));
        }
        match link {
            Expression::Field(_, field) => self.field(&of, field),
            Expression::Item(_, place, spot) => {
                let place = self.value(place)?;
                self.item(&of, &place, *spot)
            }
            Expression::Slice(_, ends, spot) => self.slice(&of, ends, *spot),
            Expression::Method(_, method, arguments, spot) => {
                self.method_call(&of, *method, arguments, *spot)
            }
            Expression::Binary(operator, _, other, spot) => {
                let other = self.value(other)?;
                self.binary(*operator, &of, &other, *spot)
            }
            Expression::Both(_, other) if self.is_true(&of) => self.last_operand(other),
            Expression::Any(_, other) if !self.is_true(&of) => self.last_operand(other),
            _ => Ok(of),
        }
    }

    /// The right side of `and` or `or`.
    #[inline(always)]
    fn last_operand(&mut self, operand: &Expression) -> Checked<Value> {
        self.value(operand).inspect(|value| self.note(Observation::Test(operand, value)))
    }

    pub(super) fn field(&mut self, of: &Value, field: &Field) -> Checked<Value> {
        if let Value::Object(number) = of
            && let Object::Record(kind, fields) = self.heap.object(*number)
            && *kind != FROZENSET
        {
            let place = self.program.places[usize::from(*kind)][usize::from(field.number)];
            if usize::from(place) < fields.len() {
                if let Some(reads) = &mut self.fields_read {
                    log_field(reads, (*number, place));
                }
                return Ok(self.heap.at(*number, usize::from(place)));
            }
            if place != ABSENT {
                self.note(Observation::Read(Some(*number), place));
                return self.member_field(*number, place, field.spot).cloned();
            }
            if let Some(value) = self.implied(*number, *kind, &field.text) {
                return Ok(value);
            }
        }
        problem(field.spot, format!("{} has no field “{}”", self.kind(of), field.text))
    }

    /// Converts a Python index into a position in a list, tuple or range. Negative indices count from the
    /// end.
    pub(super) fn place(&self, number: u32, place: &Value, spot: Spot) -> Checked<usize> {
        let len = self.heap.object(number).len() as i64;
        let Some(place) = place.number() else {
            return problem(
                spot,
                format!("expected the number of a place, found {}", self.kind(place)),
            );
        };
        let counted = if place < 0 { place + len } else { place };
        match (0..len).contains(&counted) {
            true => Ok(counted as usize),
            false => problem(spot, format!("there is no place {place} where there are {len}")),
        }
    }

    pub(super) fn item(&mut self, of: &Value, place: &Value, spot: Spot) -> Checked<Value> {
        match of {
            Value::Text(text) => {
                let letters: Vec<char> = text.chars().collect();
                self.spend(letters.len() / 8, spot)?;
                let len = letters.len() as i64;
                let found = place.number().map(|place| if place < 0 { place + len } else { place });
                match found.and_then(|place| letters.get(usize::try_from(place).ok()?)) {
                    Some(letter) => Ok(Value::text(&letter.to_string())),
                    None => problem(spot, format!("there is no such letter in a text of {len}")),
                }
            }
            Value::Object(number) => match self.heap.object(*number) {
                Object::Dict(_) => match self.find(*number, place, spot)? {
                    Some(found) => Ok(self.heap.pair(*number, found).1),
                    None => {
                        let key = self.print(place, spot)?;
                        problem(spot, format!("there is no key {key} in this dictionary"))
                    }
                },
                Object::List(_) | Object::Tuple(_) | Object::Range(..) => {
                    let place = self.place(*number, place, spot)?;
                    Ok(self.heap.at(*number, place))
                }
                _ => problem(spot, format!("there are no places in {}", self.kind(of))),
            },
            _ => problem(spot, format!("there are no places in {}", self.kind(of))),
        }
    }
}
