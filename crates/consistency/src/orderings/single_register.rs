//! Decides whether one register with uniquely written values has a legal order under given constraints,
//! ignoring real time.
//!
//! Source: the argument below. Cost: O(n log n) for n operations and constraints.
//!
//! A write and the reads of its value are contiguous in any legal order. So a constraint between two
//! operations orders their whole groups, and a legal order exists exactly if the groups can be sorted
//! topologically.

use crate::history::compile::Op;
use crate::history::specification::Effect;
use crate::search::backtracking::Problem;
use crate::search::fast_path::FastPath;
use crate::search::relation;

const NO_ID: u32 = u32::MAX;

/// Finds a legal order of one register's reads and writes that respects the problem's constraints.
pub(crate) fn order(problem: &Problem) -> FastPath {
    let Problem { ops, before, start, .. } = problem;
    let [initial] = start[..] else { return FastPath::NeedsSearch };
    let mut values = 0;
    for op in ops {
        match op.steps[..] {
            [] => {}
            [step] => match step.effect {
                Effect::Read(value) | Effect::Write(value) => values = values.max(value + 1),
                _ => return FastPath::NeedsSearch,
            },
            _ => return FastPath::NeedsSearch,
        }
    }
    // For each value: the operation that writes it, and whether any operation reads it.
    let mut found = vec![(NO_ID, false); values.max(initial + 1) as usize];
    for (index, op) in (0..).zip(ops) {
        match op.steps.first().map(|step| step.effect) {
            Some(Effect::Write(value)) => {
                let writer = &mut found[value as usize].0;
                if value == initial || *writer != NO_ID {
                    return FastPath::NeedsSearch;
                }
                *writer = index;
            }
            Some(Effect::Read(value)) => found[value as usize].1 = true,
            _ => {}
        }
    }
    if (0..).zip(&found).any(|(value, of)| of.0 == NO_ID && of.1 && value != initial) {
        return FastPath::Impossible;
    }
    // Operations are grouped by the value that they read or write. Each synthetic barrier operation is
    // a group of its own.
    let mut groups = found.len() as u32;
    let group = |(index, op): (u32, &Op)| match op.steps.first().map(|step| step.effect) {
        Some(Effect::Write(value)) if !op.required && !found[value as usize].1 => NO_ID,
        Some(Effect::Write(value) | Effect::Read(value)) => value,
        _ => found.len() as u32 + index,
    };
    let of: Vec<u32> = (0..).zip(ops).map(group).collect();
    groups += ops.len() as u32;
    let is_write =
        |index: u32| found.get(of[index as usize] as usize).is_some_and(|it| it.0 == index);
    let mut pairs = Vec::with_capacity(before.len() + found.len());
    for (first, second) in before {
        match (of[*first as usize], of[*second as usize]) {
            (NO_ID, _) | (_, NO_ID) => {}
            (one, other) if one != other => pairs.push((one, other)),
            // A read is ordered before the write of its value, or an operation before itself.
            _ if is_write(*second) || first == second => return FastPath::Impossible,
            _ => {}
        }
    }
    if found[initial as usize].1 {
        let others = (0..found.len() as u32).filter(|value| *value != initial);
        pairs.extend(others.map(|value| (initial, value)));
    }
    let sorted = relation::topological_order(groups as usize, &pairs);
    if sorted.len() < groups as usize {
        return FastPath::Impossible;
    }
    let mut rank = vec![0; groups as usize];
    (0..).zip(&sorted).for_each(|(at, group)| rank[*group as usize] = at);
    let mut order: Vec<(u64, u32)> = (0..ops.len() as u32)
        .filter(|index| of[*index as usize] != NO_ID && !ops[*index as usize].steps.is_empty())
        .map(|index| {
            let within = if is_write(index) { 0 } else { index + 1 };
            (stdx::compact_sort::pair(rank[of[index as usize] as usize], within), index)
        })
        .collect();
    stdx::compact_sort::sort(&mut order);
    FastPath::Order(order.iter().map(|(_, index)| ops[*index as usize].record).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Text;
    use crate::history::compile::PENDING;
    use crate::history::specification::{KeyEffect, Specification};
    use crate::search::backtracking::{Search, SearchStatus};
    use stdx::stable_hash::scramble;

    /// Six random reads and writes of one register, with each value written at most once, and random
    /// ordering constraints.
    fn random_problem(seed: u64, spec: &mut Specification) -> Problem {
        let mut state = scramble(seed);
        let mut below = |bound: u64| {
            state = scramble(state.wrapping_add(0x9E37_79B9));
            state % bound
        };
        let values = ["", "a", "b", "c"].map(|text| spec.texts.number(&Text::from(text)));
        let mut ops: Vec<Op> = Vec::new();
        for index in 0..6 {
            let value = values[below(4) as usize];
            let is_new =
                value != 0 && !ops.iter().any(|op| op.steps[0].effect == Effect::Write(value));
            let effect =
                if is_new && below(2) == 0 { Effect::Write(value) } else { Effect::Read(value) };
            let steps = vec![KeyEffect { key: 0, effect }];
            ops.push(Op { record: index as u32, steps, ..Op::barrier(index) });
        }
        for op in 0..ops.len() {
            let Effect::Write(value) = ops[op].steps[0].effect else { continue };
            let is_read = ops.iter().any(|op| op.steps[0].effect == Effect::Read(value));
            if !is_read && below(3) == 0 {
                (ops[op].required, ops[op].returned) = (false, PENDING);
            }
        }
        let mut before = Vec::new();
        for _ in 0..below(6) {
            let (first, second) = (below(6) as u32, below(6) as u32);
            if first < second && ops[first as usize].required {
                before.push((first, second));
            }
        }
        Problem { ops, before, real_time: false, write_sets: Vec::new(), start: vec![0] }
    }

    #[test]
    fn an_order_is_found_exactly_where_the_search_finds_one() {
        let (mut orders, mut none) = (0, 0);
        for seed in 0..20_000 {
            let mut spec = Specification::new();
            let problem = random_problem(seed, &mut spec);
            let found = order(&problem);
            let (ops, before) = (problem.ops.clone(), problem.before.clone());
            let mut search = Search::new(problem, &mut spec);
            let expected = search.advance(&mut spec, &mut 100_000, u64::MAX);
            match found {
                FastPath::Order(order) => {
                    assert_eq!(expected, SearchStatus::Order, "{seed}");
                    let index = |op: u32| order.iter().position(|other| *other == op);
                    assert!(ops.iter().all(|op| !op.required || index(op.record).is_some()));
                    let is_kept =
                        |pair: &(u32, u32)| index(pair.1).is_none_or(|it| index(pair.0) < Some(it));
                    assert!(before.iter().all(is_kept), "{seed}: {order:?} {before:?}");
                    let replayed = order.iter().try_fold(0, |value, op| {
                        match ops[*op as usize].steps[0].effect {
                            Effect::Write(next) => Some(next),
                            Effect::Read(found) => (found == value).then_some(value),
                            _ => None,
                        }
                    });
                    assert!(replayed.is_some(), "{seed}: {order:?}");
                    orders += 1;
                }
                FastPath::Impossible => {
                    assert_eq!(expected, SearchStatus::Exhausted, "{seed} {before:?}");
                    none += 1;
                }
                FastPath::NeedsSearch => panic!("{seed}"),
            }
        }
        assert!(orders > 2_000 && none > 2_000, "{orders} {none}");
    }
}
