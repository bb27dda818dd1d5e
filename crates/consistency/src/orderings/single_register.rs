//! The order of one register without real time, where each value was written once: in time that grows with
//! the operations.
//!
//! Method: between the write of a value and its last read no other value is written, so that the operations
//! on a value stand together. If one of them has to come before one of another value, all do. There is an
//! order exactly if values can be put in one that keeps these pairs.

use crate::history::compile::Op;
use crate::history::specification::Act;
use crate::search::backtracking::Problem;
use crate::search::fast_path::Direct;
use crate::search::relation;

const NOBODY: u32 = u32::MAX;

/// The records of a problem in order.
pub(crate) fn order(problem: &Problem) -> Direct {
    let Problem { ops, before, start, .. } = problem;
    let [initial] = start[..] else { return Direct::General };
    let mut values = 0;
    for op in ops {
        match op.steps[..] {
            [] => {}
            [step] => match step.act {
                Act::Read(value) | Act::Write(value) => values = values.max(value + 1),
                _ => return Direct::General,
            },
            _ => return Direct::General,
        }
    }
    // By value who writes it, and whether somebody reads it.
    let mut found = vec![(NOBODY, false); values.max(initial + 1) as usize];
    for (place, op) in (0..).zip(ops) {
        match op.steps.first().map(|step| step.act) {
            Some(Act::Write(value)) => {
                let writer = &mut found[value as usize].0;
                if value == initial || *writer != NOBODY {
                    return Direct::General;
                }
                *writer = place;
            }
            Some(Act::Read(value)) => found[value as usize].1 = true,
            _ => {}
        }
    }
    if (0..).zip(&found).any(|(value, of)| of.0 == NOBODY && of.1 && value != initial) {
        return Direct::Impossible;
    }
    // The group of each operation: its value, or itself where it only stands between others.
    let mut groups = found.len() as u32;
    let group = |(place, op): (u32, &Op)| match op.steps.first().map(|step| step.act) {
        Some(Act::Write(value)) if !op.required && !found[value as usize].1 => NOBODY,
        Some(Act::Write(value) | Act::Read(value)) => value,
        _ => found.len() as u32 + place,
    };
    let of: Vec<u32> = (0..).zip(ops).map(group).collect();
    groups += ops.len() as u32;
    let is_write =
        |place: u32| found.get(of[place as usize] as usize).is_some_and(|it| it.0 == place);
    let mut pairs = Vec::with_capacity(before.len() + found.len());
    for (first, second) in before {
        match (of[*first as usize], of[*second as usize]) {
            (NOBODY, _) | (_, NOBODY) => {}
            (one, other) if one != other => pairs.push((one, other)),
            // It is read before it is written, or something comes before itself.
            _ if is_write(*second) || first == second => return Direct::Impossible,
            _ => {}
        }
    }
    if found[initial as usize].1 {
        let others = (0..found.len() as u32).filter(|value| *value != initial);
        pairs.extend(others.map(|value| (initial, value)));
    }
    let sorted = relation::sorted(groups as usize, &pairs);
    if sorted.len() < groups as usize {
        return Direct::Impossible;
    }
    let mut rank = vec![0; groups as usize];
    (0..).zip(&sorted).for_each(|(at, group)| rank[*group as usize] = at);
    let mut order: Vec<(u64, u32)> = (0..ops.len() as u32)
        .filter(|place| of[*place as usize] != NOBODY && !ops[*place as usize].steps.is_empty())
        .map(|place| {
            let within = if is_write(place) { 0 } else { place + 1 };
            (stdx::compact_sort::pair(rank[of[place as usize] as usize], within), place)
        })
        .collect();
    stdx::compact_sort::sort(&mut order);
    Direct::Order(order.iter().map(|(_, place)| ops[*place as usize].record).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Text;
    use crate::history::compile::OPEN;
    use crate::history::specification::{KeyAct, Machine};
    use crate::search::backtracking::{Found, Search};
    use stdx::stable_hash::scramble;

    /// Four values, of which each is written at most once, read in any way, with pairs drawn at random.
    fn drawn(seed: u64, machine: &mut Machine) -> Problem {
        let mut state = scramble(seed);
        let mut below = |bound: u64| {
            state = scramble(state.wrapping_add(0x9E37_79B9));
            state % bound
        };
        let values = ["", "a", "b", "c"].map(|text| machine.texts.number(&Text::from(text)));
        let mut ops: Vec<Op> = Vec::new();
        for place in 0..6 {
            let value = values[below(4) as usize];
            let is_new = value != 0 && !ops.iter().any(|op| op.steps[0].act == Act::Write(value));
            let act = if is_new && below(2) == 0 { Act::Write(value) } else { Act::Read(value) };
            let steps = vec![KeyAct { key: 0, act }];
            ops.push(Op { record: place as u32, steps, ..Op::between(place) });
        }
        for op in 0..ops.len() {
            let Act::Write(value) = ops[op].steps[0].act else { continue };
            let is_read = ops.iter().any(|op| op.steps[0].act == Act::Read(value));
            if !is_read && below(3) == 0 {
                (ops[op].required, ops[op].returned) = (false, OPEN);
            }
        }
        let mut before = Vec::new();
        for _ in 0..below(6) {
            let (first, second) = (below(6) as u32, below(6) as u32);
            if first < second && ops[first as usize].required {
                before.push((first, second));
            }
        }
        Problem { ops, before, real_time: false, claims: Vec::new(), start: vec![0] }
    }

    #[test]
    fn an_order_is_found_exactly_where_the_search_finds_one() {
        let (mut orders, mut none) = (0, 0);
        for seed in 0..20_000 {
            let mut machine = Machine::new();
            let problem = drawn(seed, &mut machine);
            let found = order(&problem);
            let (ops, before) = (problem.ops.clone(), problem.before.clone());
            let mut search = Search::new(problem, &mut machine);
            let expected = search.advance(&mut machine, &mut 100_000, u64::MAX);
            match found {
                Direct::Order(order) => {
                    assert_eq!(expected, Found::Order, "{seed}");
                    let place = |op: u32| order.iter().position(|other| *other == op);
                    assert!(ops.iter().all(|op| !op.required || place(op.record).is_some()));
                    let is_kept =
                        |pair: &(u32, u32)| place(pair.1).is_none_or(|it| place(pair.0) < Some(it));
                    assert!(before.iter().all(is_kept), "{seed}: {order:?} {before:?}");
                    let told = order.iter().try_fold(0, |value, op| {
                        match ops[*op as usize].steps[0].act {
                            Act::Write(next) => Some(next),
                            Act::Read(found) => (found == value).then_some(value),
                            _ => None,
                        }
                    });
                    assert!(told.is_some(), "{seed}: {order:?}");
                    orders += 1;
                }
                Direct::Impossible => {
                    assert_eq!(expected, Found::None, "{seed} {before:?}");
                    none += 1;
                }
                Direct::General => panic!("{seed}"),
            }
        }
        assert!(orders > 2_000 && none > 2_000, "{orders} {none}");
    }
}
