//! Slices: reading, replacing and deleting them.

use super::{Observer, Run};
use crate::problem::{Checked, Spot, problem};
use crate::tree::{Ends, Expression};
use crate::value::{Object, Value};

/// The indices that a slice selects.
#[derive(Clone, Copy)]
struct Places {
    first: i64,
    step: i64,
    count: usize,
}

impl Places {
    fn all(self) -> impl Iterator<Item = usize> {
        (0..self.count as i64).map(move |turn| (self.first + turn * self.step) as usize)
    }
}

impl<O: Observer> Run<'_, O> {
    fn places(&mut self, of: &Value, ends: &Ends, spot: Spot) -> Checked<Places> {
        let mut numbers = [None; 3];
        for (end, number) in ends.iter().zip(&mut numbers) {
            let Some(end) = end else { continue };
            let end = self.value(end)?;
            *number = end.number();
            if number.is_none() && end != Value::None {
                return problem(
                    spot,
                    format!("expected the number of a place, found {}", self.kind(&end)),
                );
            }
        }
        let (len, step) = (self.len_of(of) as i64, numbers[2].unwrap_or(1));
        if step == 0 {
            return problem(spot, "a slice cannot go on by steps of 0");
        }
        let (start, end) = if step > 0 { (0, len) } else { (len - 1, -1) };
        let place =
            |it: i64| (if it < 0 { it + len } else { it }).clamp(start.min(end), start.max(end));
        let first = numbers[0].map_or(start, place);
        let count = Object::Range(first, numbers[1].map_or(end, place), step).len();
        self.spend(count, spot)?;
        Ok(Places { first, step, count })
    }

    pub(super) fn slice(&mut self, of: &Value, ends: &Ends, spot: Spot) -> Checked<Value> {
        let places = self.places(of, ends, spot)?;
        let (number, make): (u32, fn(_) -> _) = match (of, self.object(of)) {
            (Value::Text(text), _) => {
                let letters = text.chars();
                let step = places.step.unsigned_abs().min(u32::MAX.into()) as usize;
                let part: String = match places.step > 0 {
                    true => letters
                        .skip(places.first as usize)
                        .step_by(step)
                        .take(places.count)
                        .collect(),
                    false => letters
                        .rev()
                        .skip(self.len_of(of) - (places.first + 1) as usize)
                        .step_by(step)
                        .take(places.count)
                        .collect(),
                };
                return Ok(Value::text(&part));
            }
            (Value::Object(number), Some(Object::List(_))) => (*number, Object::List),
            (Value::Object(number), Some(Object::Tuple(_))) => (*number, Object::Tuple),
            _ => return problem(spot, format!("no part can be taken of {}", self.kind(of))),
        };
        let all = places.all().map(|place| self.heap.at(number, place)).collect();
        Ok(self.heap.make(make(all)))
    }

    /// Replaces a part of a list, or deletes it.
    pub(super) fn set_slice(
        &mut self,
        of: &Expression,
        ends: &Ends,
        value: Option<Value>,
        spot: Spot,
    ) -> Checked<()> {
        let of = self.value(of)?;
        let places = self.places(&of, ends, spot)?;
        let new = value.map(|value| self.members(&value, spot)).transpose()?;
        self.spend(self.len_of(&of) / 8, spot)?;
        let Value::Object(number) = of else { return self.unchangeable(&of, spot) };
        let Object::List(all) = self.mutable(number, spot)? else {
            return self.unchangeable(&of, spot);
        };
        match new {
            None => {
                let mut is_kept = vec![true; all.len()];
                places.all().for_each(|place| is_kept[place] = false);
                let mut is_kept = is_kept.into_iter();
                all.retain(|_| is_kept.next() == Some(true));
            }
            Some(new) if places.step == 1 => {
                let first = places.first as usize;
                all.splice(first..first + places.count, new);
            }
            Some(new) if new.len() == places.count => {
                places.all().zip(new).for_each(|(place, value)| all[place] = value)
            }
            Some(new) => {
                return problem(
                    spot,
                    format!("expected {} values, found {}", places.count, new.len()),
                );
            }
        }
        Ok(())
    }
}
