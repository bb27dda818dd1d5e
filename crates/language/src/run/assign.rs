//! Assignments, deletions and changes in place.

use super::{Observation, Observer, Run};
use crate::problem::{Checked, Spot, problem};
use crate::program::NODE;
use crate::tree::{Expression, Method, Name, Operator, Place, Target};
use crate::value::{Object, Value};

impl<O: Observer> Run<'_, O> {
    /// An object that the program changes.
    pub fn mutable(&mut self, number: u32, spot: Spot) -> Checked<&mut Object> {
        if self.heap.is_frozen(number) {
            return problem(
                spot,
                "a constant or a default cannot change: take a “.copy()” of it first",
            );
        }
        if number < self.ghost.floor {
            self.acting(spot)?;
        }
        self.note(Observation::Write);
        Ok(self.heap.change(number))
    }

    pub(super) fn assign(&mut self, target: &Target, value: Value, spot: Spot) -> Checked<()> {
        match target {
            Target::Name(name) | Target::Rest(name) => self.set_variable(name, Some(value)),
            Target::Ghost(field) => *self.ghost(field)? = value,
            Target::Slice(of, ends, spot) => self.set_slice(of, ends, Some(value), *spot)?,
            Target::Each(all) => {
                for target in all {
                    self.spend(1, spot)?;
                    self.assign(target, value.clone(), spot)?;
                }
            }
            Target::Own(field) => {
                self.acting(field.spot)?;
                let place = self.program.places[usize::from(NODE)][usize::from(field.number)];
                *self.own_mut(place) = value;
                self.note(Observation::Write);
            }
            Target::Field(of, field) => {
                let of = self.value(of)?;
                self.set_field(&of, field, value)?;
            }
            Target::Item(of, place, spot) => {
                let of = self.value(of)?;
                let place = self.value(place)?;
                self.set_item(&of, place, value, *spot)?;
            }
            Target::Many(all, _) => {
                let mut values = self.members(&value, spot)?;
                if let Some(place) = all.iter().position(|it| matches!(it, Target::Rest(_)))
                    && let Some(count) = (values.len() + 1).checked_sub(all.len())
                {
                    let rest = values.drain(place..place + count).collect();
                    values.insert(place, self.heap.make(Object::List(rest)));
                }
                if values.len() != all.len() {
                    return problem(
                        spot,
                        format!("expected {} values, found {}", all.len(), values.len()),
                    );
                }
                for (target, value) in all.iter().zip(values) {
                    self.inside(|run| run.assign(target, value, spot))?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn set_variable(&mut self, name: &Name, value: Option<Value>) {
        if let Place::Local(place) = name.place {
            self.variables[self.first + usize::from(place)] = value;
        }
    }

    pub(super) fn delete(&mut self, target: &Target, spot: Spot) -> Checked<()> {
        for target in target.leaves() {
            self.spend(1, spot)?;
            match target {
                Target::Name(name) => {
                    self.variable(name)?;
                    self.set_variable(name, None);
                }
                Target::Slice(of, ends, spot) => self.set_slice(of, ends, None, *spot)?,
                Target::Item(of, place, spot) => {
                    let (of, place) = (self.value(of)?, self.value(place)?);
                    if !matches!(self.object(&of), Some(Object::List(_) | Object::Dict(_))) {
                        return self.unchangeable(&of, *spot);
                    }
                    self.method(&of, Method::Pop, vec![place], *spot)?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    pub(super) fn unchangeable(&self, of: &Value, spot: Spot) -> Checked<()> {
        problem(spot, format!("there are no places to change in {}", self.kind(of)))
    }

    pub(super) fn set_item(
        &mut self,
        of: &Value,
        place: Value,
        value: Value,
        spot: Spot,
    ) -> Checked<()> {
        let Value::Object(number) = of else {
            return self.unchangeable(of, spot);
        };
        match self.heap.object(*number) {
            Object::List(_) => {
                let place = self.place(*number, &place, spot)?;
                if let Object::List(all) = self.mutable(*number, spot)? {
                    all[place] = value;
                }
                Ok(())
            }
            Object::Dict(_) => self.put(*number, place, value, spot),
            _ => self.unchangeable(of, spot),
        }
    }

    /// Performs an augmented assignment such as `a += b`. Lists, sets and dictionaries are changed in place,
    /// so that all their aliases see the change.
    pub(super) fn change(
        &mut self,
        operator: Operator,
        target: &Target,
        value: &Expression,
        spot: Spot,
    ) -> Checked<()> {
        let (old, item) = match target {
            Target::Name(name) => (self.variable(name)?, None),
            Target::Own(field) => (self.own(field), None),
            Target::Item(of, place, spot) => {
                let of = self.value(of)?;
                let place = self.value(place)?;
                (self.item(&of, &place, *spot)?, Some((of, place)))
            }
            Target::Field(of, field) => {
                let of = self.value(of)?;
                (self.field(&of, field)?, Some((of, Value::None)))
            }
            Target::Ghost(field) => (self.ghost(field)?.clone(), None),
            _ => (Value::None, None),
        };
        let value = self.value(value)?;
        let new = match &old {
            Value::Object(number) => self.change_object(operator, *number, &value, spot)?,
            _ => None,
        };
        let new = match new {
            Some(new) => new,
            None => self.binary(operator, &old, &value, spot)?,
        };
        self.note(Observation::Result(Some(target), None, &new));
        match item {
            Some((of, _)) if let Target::Field(_, field) = target => {
                self.set_field(&of, field, new)
            }
            Some((of, place)) => self.set_item(&of, place, new, spot),
            None => self.assign(target, new, spot),
        }
    }

    pub(super) fn change_object(
        &mut self,
        operator: Operator,
        number: u32,
        value: &Value,
        spot: Spot,
    ) -> Checked<Option<Value>> {
        match (operator, self.heap.object(number)) {
            (Operator::Add, Object::List(_)) => self.extend(number, value, spot)?,
            (
                Operator::Or | Operator::And | Operator::Subtract | Operator::Either,
                Object::Set(_),
            )
            | (Operator::Or, Object::Dict(_)) => {
                let Value::Object(new) =
                    self.binary(operator, &Value::Object(number), value, spot)?
                else {
                    return Ok(None);
                };
                let new = self.heap.change(new).clone();
                *self.mutable(number, spot)? = new;
            }
            _ => return Ok(None),
        }
        Ok(Some(Value::Object(number)))
    }

    pub(super) fn extend(&mut self, number: u32, value: &Value, spot: Spot) -> Checked<()> {
        let mut cursor = self.cursor_of(value, spot)?;
        // The length is taken first, so that a list that is extended by itself adds only its original items.
        let most = self.len_of(value);
        let mut all = Vec::new();
        while all.len() < most {
            let Some(value) = self.next(&mut cursor, spot)? else { break };
            all.push(value);
        }
        if let Object::List(list) = self.mutable(number, spot)? {
            list.extend(all);
        }
        Ok(())
    }
}
