//! Combinations, permutations and products. As in Python, the inputs are read at once, and the tuples are
//! made on demand, in the lexicographic order of their indices.

use super::{Observer, Run, STEPS_MAX};
use crate::problem::{Checked, Spot, problem};
use crate::tree::{Builtin, Call, Expression};
use crate::value::{Object, Value};
use stdx::phrase;

/// The tuples that a function of `itertools` has yet to give.
#[derive(Clone)]
pub(super) struct Tuples {
    function: Builtin,
    /// The values for each position of a tuple. The positions cycle through the pools.
    pools: Vec<Vec<Value>>,
    /// The next tuple, as indices into the pools; `None` after the last.
    indices: Option<Vec<usize>>,
}

impl Tuples {
    fn pool(&self, position: usize) -> &[Value] {
        &self.pools[position % self.pools.len()]
    }

    /// The least index from `least` on that may follow `prefix` in a tuple of this length.
    fn next_index(&self, prefix: &[usize], least: usize, length: usize) -> Option<usize> {
        let (size, last) = (self.pool(prefix.len()).len(), prefix.last().copied());
        match self.function {
            Builtin::Combinations => {
                let end = size.saturating_sub(length - prefix.len() - 1);
                (least.max(last.map_or(0, |last| last + 1))..end).next()
            }
            Builtin::CombinationsWithReplacement => (least.max(last.unwrap_or(0))..size).next(),
            Builtin::Permutations => (least..size).find(|index| !prefix.contains(index)),
            _ => (least..size).next(),
        }
    }

    /// The first tuple that begins with `prefix`.
    fn completed(&self, mut prefix: Vec<usize>, length: usize) -> Option<Vec<usize>> {
        while prefix.len() < length {
            prefix.push(self.next_index(&prefix, 0, length)?);
        }
        Some(prefix)
    }

    fn successor(&self, mut indices: Vec<usize>) -> Option<Vec<usize>> {
        let length = indices.len();
        loop {
            let last = indices.pop()?;
            if let Some(index) = self.next_index(&indices, last + 1, length) {
                indices.push(index);
                return self.completed(indices, length);
            }
        }
    }
}

impl<O: Observer> Run<'_, O> {
    pub(super) fn tuples(&mut self, function: Builtin, call: &Call) -> Checked<Tuples> {
        let (inputs, count) = match function {
            Builtin::Product => (&call.arguments[..], call.keyword("repeat")),
            _ => (&call.arguments[..1], call.arguments.get(1)),
        };
        let mut pools = Vec::new();
        for input in inputs {
            if let Expression::Star(all, spot) = input {
                for one in self.gathered(all, *spot)? {
                    pools.push(self.members(&one, *spot)?);
                }
            } else {
                pools.push(self.gathered(input, call.spot)?);
            }
        }
        let count = match (function, count.map(|it| self.value(it)).transpose()?) {
            (Builtin::Permutations, None | Some(Value::None)) => pools[0].len() as i64,
            (_, None) => 1,
            (_, Some(count)) => self.number(&count, call.spot)?,
        };
        if count < 0 {
            return problem(call.spot, phrase!("expected {0}, found {1}", "0, 1, 2, …", count));
        }
        let length = count.saturating_mul(pools.len() as i64).min(STEPS_MAX + 1) as usize;
        self.spend(length, call.spot)?;
        if function == Builtin::Permutations {
            // The search for unused indices is cubic for the first tuple, and shorter for each later one.
            self.work((length.min(pools[0].len()) as u64).pow(3) / 64, call.spot)?;
        }
        let mut tuples = Tuples { function, pools, indices: None };
        tuples.indices = tuples.completed(Vec::new(), length);
        Ok(tuples)
    }

    pub(super) fn next_tuple(&mut self, tuples: &mut Tuples, spot: Spot) -> Checked<Option<Value>> {
        let Some(indices) = tuples.indices.take() else { return Ok(None) };
        self.spend(indices.len(), spot)?;
        let members =
            indices.iter().enumerate().map(|(position, it)| tuples.pool(position)[*it].clone());
        let tuple = self.heap.make(Object::Tuple(members.collect()));
        tuples.indices = tuples.successor(indices);
        Ok(Some(tuple))
    }
}
