//! Methods of lists, sets, dictionaries and texts.

use super::Run;
use std::sync::Arc;

use crate::problem::{Checked, Spot, problem};
use crate::tree::{Method, Operator};
use crate::value::{Object, Value};

impl Run<'_> {
    pub(super) fn method(
        &mut self,
        of: &Value,
        method: Method,
        mut given: Vec<Value>,
        spot: Spot,
    ) -> Checked<Value> {
        let unknown = |run: &Self| {
            problem(
                spot,
                format!(
                    "{} has no “.{}({})”",
                    run.kind(of),
                    method.word(),
                    if given.is_empty() { "" } else { "…" }
                ),
            )
        };
        if let Value::Text(text) = of {
            return match self.method_of_text(text, method, &given, spot)? {
                Some(value) => Ok(value),
                None => unknown(self),
            };
        }
        let Value::Object(number) = of else { return unknown(self) };
        let number = *number;
        let len = self.heap.object(number).len();
        let is_list = matches!(self.heap.object(number), Object::List(_));
        match (self.heap.object(number), method, given.len()) {
            (Object::List(_) | Object::Set(_) | Object::Dict(_), Method::Clear, 0) => {
                match self.heap.change(number) {
                    Object::List(all) | Object::Set(all) => all.clear(),
                    Object::Dict(all) => all.clear(),
                    _ => {}
                }
                Ok(Value::None)
            }
            (Object::List(_) | Object::Set(_) | Object::Dict(_), Method::Copy, 0) => {
                self.spend(len, spot)?;
                Ok(self.copy(number))
            }
            (Object::List(_), Method::Append, 1) => {
                self.spend(1, spot)?;
                if let Object::List(all) = self.heap.change(number) {
                    all.append(&mut given);
                }
                Ok(Value::None)
            }
            (Object::List(_), Method::Extend, 1) => {
                self.extend(number, &given[0], spot)?;
                Ok(Value::None)
            }
            (Object::List(_), Method::Insert, 2) => {
                self.spend(len / 8, spot)?;
                let Some(place) = given[0].number() else {
                    return problem(spot, "expected the number of a place");
                };
                let place = (if place < 0 { place.saturating_add(len as i64) } else { place })
                    .clamp(0, len as i64);
                if let Object::List(all) = self.heap.change(number) {
                    all.insert(place as usize, given.remove(1));
                }
                Ok(Value::None)
            }
            (Object::List(_), Method::Pop, 0 | 1) => {
                if len == 0 {
                    return problem(spot, "this list is empty");
                }
                let place = match given.first() {
                    Some(place) => self.place(number, place, spot)?,
                    None => len - 1,
                };
                self.taken(number, place, spot)
            }
            (Object::List(_), Method::Sort, 0) => {
                let all = (0..len).map(|place| self.heap.at(number, place)).collect();
                let all = self.sorted(all, false, spot)?;
                *self.heap.change(number) = Object::List(all);
                Ok(Value::None)
            }
            (
                Object::List(_) | Object::Tuple(_),
                Method::Count | Method::Index | Method::Remove,
                1,
            ) => {
                let mut count = 0;
                for place in 0..len {
                    self.spend(1, spot)?;
                    if !self.equals(&self.heap.at(number, place), &given[0], spot, 0)? {
                        continue;
                    }
                    match method {
                        Method::Index => return Ok(Value::Int(place as i64)),
                        Method::Remove if is_list => {
                            self.taken(number, place, spot)?;
                            return Ok(Value::None);
                        }
                        _ => count += 1,
                    }
                }
                if method == Method::Count {
                    return Ok(Value::Int(count));
                }
                let value = self.print(&given[0], spot)?;
                problem(spot, format!("{value} is not in it"))
            }
            (Object::Set(_), Method::Add, 1) => {
                if self.find(number, &given[0], spot)?.is_none() {
                    self.spend(1 + len / 8, spot)?;
                    let (mut place, mut high) = (0, len);
                    while place < high {
                        let middle = usize::midpoint(place, high);
                        match self.heap.order(&self.heap.at(number, middle), &given[0], 30) {
                            Some(std::cmp::Ordering::Greater) => high = middle,
                            _ => place = middle + 1,
                        }
                    }
                    if let Object::Set(all) = self.heap.change(number) {
                        all.insert(place, given.remove(0));
                    }
                }
                Ok(Value::None)
            }
            (Object::Set(_), Method::Discard | Method::Remove, 1) => {
                match self.find(number, &given[0], spot)? {
                    Some(place) => {
                        self.taken(number, place, spot)?;
                        Ok(Value::None)
                    }
                    None if method == Method::Discard => Ok(Value::None),
                    None => {
                        let value = self.print(&given[0], spot)?;
                        problem(spot, format!("{value} is not in it: “.discard(…)” minds it not"))
                    }
                }
            }
            (Object::Set(_), Method::Pop, 0) => match len {
                0 => problem(spot, "this set is empty"),
                _ => self.taken(number, 0, spot),
            },
            (Object::Set(_), Method::Union | Method::Update, 1) => {
                let mut cursor = self.cursor_of(&given[0], spot)?;
                let mut all: Vec<Value> =
                    (0..len).map(|place| self.heap.at(number, place)).collect();
                while let Some(value) = self.next(&mut cursor, spot)? {
                    all.push(value);
                }
                let union = self.set(all, spot)?;
                if method == Method::Union {
                    return Ok(union);
                }
                if let Value::Object(union) = union {
                    *self.heap.change(number) = self.heap.object(union).clone();
                }
                Ok(Value::None)
            }
            (Object::Dict(_), Method::Update, 1) => {
                let is_dict = match &given[0] {
                    Value::Object(other) => matches!(self.heap.object(*other), Object::Dict(_)),
                    _ => false,
                };
                if !is_dict {
                    return problem(spot, "expected a dictionary");
                }
                self.change_object(Operator::Or, number, &given[0], spot)?;
                Ok(Value::None)
            }
            (Object::Dict(_), Method::Get | Method::Pop | Method::SetDefault, 1 | 2) => {
                let found = self.find(number, &given[0], spot)?;
                let is_given = given.len() == 2;
                let other = if is_given { given.remove(1) } else { Value::None };
                match (found, method) {
                    (Some(place), Method::Pop) => {
                        let (_, value) = self.heap.pair(number, place);
                        self.taken(number, place, spot)?;
                        Ok(value)
                    }
                    (Some(place), _) => Ok(self.heap.pair(number, place).1),
                    (None, Method::Pop) if !is_given => {
                        let key = self.print(&given[0], spot)?;
                        problem(spot, format!("there is no key {key} in this dictionary"))
                    }
                    (None, Method::SetDefault) => {
                        self.put(number, given.remove(0), other.clone(), spot)?;
                        Ok(other)
                    }
                    (None, _) => Ok(other),
                }
            }
            _ => unknown(self),
        }
    }

    /// Takes what is at a place out of a list, set or dictionary; of a dictionary the key is returned.
    fn taken(&mut self, number: u32, place: usize, spot: Spot) -> Checked<Value> {
        self.spend(self.heap.object(number).len() / 8, spot)?;
        Ok(match self.heap.change(number) {
            Object::List(all) | Object::Set(all) => all.remove(place),
            Object::Dict(all) => all.remove(place).0,
            _ => Value::None,
        })
    }

    pub(super) fn method_of_text(
        &mut self,
        text: &Arc<str>,
        method: Method,
        given: &[Value],
        spot: Spot,
    ) -> Checked<Option<Value>> {
        self.spend(text.len() / 16, spot)?;
        Ok(Some(match (method, given) {
            (Method::StartsWith, [Value::Text(part)]) => Value::Bool(text.starts_with(&**part)),
            (Method::EndsWith, [Value::Text(part)]) => Value::Bool(text.ends_with(&**part)),
            (Method::Split, [Value::Text(part)]) if !part.is_empty() => {
                let all: Vec<Value> = text.split(&**part).map(Value::text).collect();
                self.spend(all.len(), spot)?;
                self.heap.make(Object::List(all))
            }
            (Method::Split, []) => {
                let all: Vec<Value> = text.split_whitespace().map(Value::text).collect();
                self.spend(all.len(), spot)?;
                self.heap.make(Object::List(all))
            }
            (Method::Join, [all]) => {
                let mut cursor = self.cursor_of(all, spot)?;
                let mut joined = String::new();
                let mut is_first = true;
                while let Some(part) = self.next(&mut cursor, spot)? {
                    let Value::Text(part) = &part else {
                        let text = format!(
                            "only texts can be joined, not {}: write “str(…)”",
                            self.kind(&part)
                        );
                        return problem(spot, text);
                    };
                    if !std::mem::take(&mut is_first) {
                        joined += text;
                    }
                    joined += part;
                    self.text(&[&joined], spot)?;
                }
                Value::text(&joined)
            }
            _ => return Ok(None),
        }))
    }
}
