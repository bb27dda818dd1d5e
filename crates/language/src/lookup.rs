//! Lookups in sets and dictionaries.

use std::cmp::Ordering;

use crate::problem::{Checked, Spot, problem};
use crate::run::{Observer, Run};
use crate::value::{FROZENSET, Object, Value};
use crate::work::DEPTH_MAX;

impl<O: Observer> Run<'_, O> {
    /// The index of a key in a dictionary, or of a value in a set.
    pub fn find(&mut self, number: u32, key: &Value, spot: Spot) -> Checked<Option<usize>> {
        let is_set = self.heap.object(number).is_set();
        // Python looks a set up as the equal frozenset.
        if !(is_set && matches!(self.object(key), Some(Object::Set(_)))) {
            self.hashable(key, spot)?;
        }
        let len = self.heap.object(number).len();
        self.spend(len / 8, spot)?;
        if is_set {
            let (mut low, mut high) = (0, len);
            while low < high {
                let middle = usize::midpoint(low, high);
                self.work(0, spot)?;
                match self.heap.order(&self.heap.at(number, middle), key, DEPTH_MAX) {
                    Some(Ordering::Less) => low = middle + 1,
                    Some(Ordering::Equal) => return Ok(Some(middle)),
                    _ => high = middle,
                }
            }
            return Ok(None);
        }
        if let (Object::Dict(entries), Value::Text(_)) = (self.heap.object(number), key) {
            // A fast path for string keys, because dictionaries often serve as records. It charges the same
            // work as the general loop below, but copies no key.
            for (place, (other, _)) in entries.iter().enumerate() {
                self.work(0, spot)?;
                self.heap.charge(other.weight());
                if other == key {
                    return Ok(Some(place));
                }
            }
            return Ok(None);
        }
        for place in 0..len {
            self.work(0, spot)?;
            if self.heap.order(&self.heap.at(number, place), key, DEPTH_MAX)
                == Some(Ordering::Equal)
            {
                return Ok(Some(place));
            }
        }
        Ok(None)
    }

    /// Refuses what Python cannot hash.
    pub(crate) fn hashable(&self, key: &Value, spot: Spot) -> Checked<()> {
        if self.is_hashable(key, spot, DEPTH_MAX)? {
            return Ok(());
        }
        let kind = self.kind(key);
        let instead = match (kind, self.class_of(key)) {
            ("a list", _) => ": write “tuple(…)” around it",
            ("a set", _) => ": write “frozenset(…)” around it",
            (_, Some(class)) if class.is_frozen => ": give its fields tuples and frozensets",
            (_, Some(_)) => ": write “@dataclass(frozen=True)”",
            _ => "",
        };
        problem(spot, format!("{kind} can be neither in a set nor a key{instead}"))
    }

    /// True if Python could hash the key. Nested tuples that share their parts can take exponential time to
    /// traverse, so the traversal is charged as work. No comparison of the key takes longer than this
    /// traversal.
    fn is_hashable(&self, key: &Value, spot: Spot, depth: u32) -> Checked<bool> {
        self.work(key.weight(), spot)?;
        let Value::Object(number) = key else { return Ok(true) };
        let all = match self.heap.object(*number) {
            Object::Tuple(all) | Object::Record(FROZENSET, all) => all,
            Object::Record(_, all) if self.class_of(key).is_some_and(|it| it.is_frozen) => all,
            _ => return Ok(false),
        };
        if depth == 0 {
            return Ok(false);
        }
        for place in 0..all.len() {
            if !self.is_hashable(&self.heap.at(*number, place), spot, depth - 1)? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
