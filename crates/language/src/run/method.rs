//! Methods of lists, sets, dictionaries and texts.

use super::{Observer, Run};
use std::sync::Arc;

use crate::problem::{Checked, Spot, problem};
use crate::tree::{Expression, Method, Operator};
use crate::value::{FROZENSET, Object, Value};

impl<O: Observer> Run<'_, O> {
    pub(super) fn method_call(
        &mut self,
        of: &Value,
        method: Method,
        arguments: &[Expression],
        spot: Spot,
    ) -> Checked<Value> {
        if let [only] = arguments
            && let Some(generator) = only.generator()
            && let (Method::Extend, Some(Object::List(_))) | (Method::Update, Some(Object::Set(_))) =
                (method, self.object(of))
        {
            // The generator sees what has been added so far, as in `a.extend(x for x in b if x not in a)`.
            let add = if method == Method::Extend { Method::Append } else { Method::Add };
            self.turns(generator, &generator.clauses, &mut |run, value| {
                run.method(of, add, vec![value], spot).map(|_| false)
            })?;
            return Ok(Value::None);
        }
        let given = match arguments {
            // Keyword arguments, which the parser has made a dictionary.
            [Expression::Dict(_, at)]
                if *at == spot && !matches!(self.object(of), Some(Object::Dict(_))) =>
            {
                return problem(spot, "arguments have no names here: give them in their order");
            }
            [only] if only.is_iterator() => vec![self.listed(only, spot)?],
            _ => self.values(arguments)?,
        };
        self.method(of, method, given, spot)
    }

    /// The methods of sets that do what an operator does, with any collections.
    fn method_of_set(
        &mut self,
        number: u32,
        method: Method,
        given: &[Value],
        spot: Spot,
    ) -> Checked<Option<Value>> {
        let operator = match (method, given.len()) {
            (Method::Difference | Method::DifferenceUpdate, _) => Operator::Subtract,
            (Method::Intersection | Method::IntersectionUpdate, _)
            | (Method::IsDisjoint | Method::IsSubset, 1) => Operator::And,
            (Method::IsSuperset, 1) => Operator::Or,
            (Method::SymmetricDifference, 1) => Operator::Either,
            _ => return Ok(None),
        };
        let len = self.heap.object(number).len();
        self.spend(len, spot)?;
        let is_in_place = matches!(method, Method::DifferenceUpdate | Method::IntersectionUpdate);
        let Value::Object(result) =
            (if is_in_place { Value::Object(number) } else { self.copy(number) })
        else {
            return Ok(None);
        };
        for other in given {
            let other = self.members(other, spot)?;
            let other = self.set(other, spot)?;
            self.change_object(operator, result, &other, spot)?;
        }
        Ok(Some(match method {
            _ if is_in_place => Value::None,
            Method::IsDisjoint => Value::Bool(self.heap.object(result).is_empty()),
            Method::IsSubset | Method::IsSuperset => {
                Value::Bool(self.heap.object(result).len() == len)
            }
            _ => Value::Object(result),
        }))
    }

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
                match self.mutable(number, spot)? {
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
                if let Object::List(all) = self.mutable(number, spot)? {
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
                if let Object::List(all) = self.mutable(number, spot)? {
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
                let all = self.heap.members(number);
                let all = self.sorted(&all, &all, false, spot)?;
                *self.mutable(number, spot)? = Object::List(all);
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
                // The lookup with `find` accepts a set as its key, but a set cannot be a member of a set.
                if let Some(Object::Set(_)) = self.object(&given[0]) {
                    self.hashable(&given[0], spot)?;
                }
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
                    if let Object::Set(all) = self.mutable(number, spot)? {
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
            (Object::Set(_), Method::Union | Method::Update, _) => {
                let mut all = self.heap.members(number);
                for other in &given {
                    all.extend(self.members(other, spot)?);
                }
                let union = self.set(all, spot)?;
                if method == Method::Union {
                    return Ok(union);
                }
                if let Value::Object(union) = union {
                    *self.mutable(number, spot)? = self.heap.object(union).clone();
                }
                Ok(Value::None)
            }
            (Object::Dict(_), Method::Update, 1) => {
                let is_dict = match &given[0] {
                    Value::Object(other) => matches!(self.heap.object(*other), Object::Dict(_)),
                    _ => false,
                };
                if !is_dict {
                    return problem(spot, "expected a dictionary: write “dict(…)” around pairs");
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
            (Object::List(_), Method::Reverse, 0) => {
                self.spend(len / 8, spot)?;
                if let Object::List(all) = self.mutable(number, spot)? {
                    all.reverse();
                }
                Ok(Value::None)
            }
            (Object::Dict(_), Method::PopItem, 0) if len == 0 => {
                problem(spot, "this dictionary is empty")
            }
            (Object::Dict(_), Method::PopItem, 0) => {
                let (key, value) = self.heap.pair(number, len - 1);
                self.taken(number, len - 1, spot)?;
                Ok(self.heap.make(Object::Tuple(vec![key, value])))
            }
            (Object::Dict(_), Method::Keys | Method::Values | Method::Items, 0) => {
                problem(spot, format!("write “list(…)” or “set(…)” around “.{}()”", method.word()))
            }
            (Object::Record(FROZENSET, _), ..) => {
                self.method_of_frozenset(number, method, given, spot)
            }
            (Object::Set(_), ..) => {
                self.method_of_set(number, method, &given, spot)?.map_or_else(|| unknown(self), Ok)
            }
            _ => unknown(self),
        }
    }

    /// Removes and returns the element at an index of a list, set or dictionary. For a dictionary it returns
    /// the key.
    fn taken(&mut self, number: u32, place: usize, spot: Spot) -> Checked<Value> {
        self.spend(self.heap.object(number).len() / 8, spot)?;
        Ok(match self.mutable(number, spot)? {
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
            (Method::Split, [Value::Text(part)] | [Value::Text(part), Value::Int(_)])
                if !part.is_empty() =>
            {
                let most = given.get(1).and_then(|most| u16::try_from(most.number()?).ok());
                let count = most.map_or(usize::MAX, |most| usize::from(most) + 1);
                let all: Vec<Value> = text.splitn(count, &**part).map(Value::text).collect();
                self.spend(all.len(), spot)?;
                self.heap.make(Object::List(all))
            }
            (Method::Lower | Method::Upper, []) if !text.is_ascii() => {
                return problem(spot, "only texts in ASCII change their case");
            }
            (Method::Lower, []) => self.text(&[&text.to_ascii_lowercase()], spot)?,
            (Method::Upper, []) => self.text(&[&text.to_ascii_uppercase()], spot)?,
            (Method::Strip, []) => self.text(&[text.trim()], spot)?,
            (Method::Strip, [Value::Text(any)]) => {
                self.work(text.len() as u64 * any.len() as u64 / 64, spot)?;
                self.text(&[text.trim_matches(|it| any.contains(it))], spot)?
            }
            (Method::RemovePrefix, [Value::Text(part)]) => {
                self.text(&[text.strip_prefix(&**part).unwrap_or(text)], spot)?
            }
            (Method::Count, [Value::Text(part)]) => {
                Value::Int(text.matches(&**part).count() as i64)
            }
            (Method::Find, [Value::Text(part)]) => Value::Int(
                text.find(&**part).map_or(-1, |place| text[..place].chars().count() as i64),
            ),
            (Method::Replace, [Value::Text(old), Value::Text(new)]) => {
                let parts: Vec<&str> = text.split(&**old).flat_map(|part| [&**new, part]).collect();
                self.spend(parts.len() / 2, spot)?;
                self.text(&parts[1..], spot)?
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
