//! Compares the isolation checker with a brute-force check of the definitions over all version orders,
//! and with the backtracking search.

mod registers;

use consistency::transactions::{BASES, Base, Isolation, Judged, Reach, Transactions};
use consistency::{Answer, Command, History, Limits, Model, Object, Record, Step, Text, judge};

/// A seeded linear congruential generator.
struct Rng(u64);

impl Rng {
    fn below(&mut self, most: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % most
    }
}

const KEYS: [&str; 2] = ["x", "y"];

fn item(transaction: usize, number: usize) -> Text {
    Text::from(format!("{transaction}{number}"))
}

/// Two to four random transactions that append to two lists and read arbitrary prefixes of them.
fn random_history(seed: u64) -> History {
    let mut rng = Rng(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15));
    let count = 2 + rng.below(3);
    let mut steps: Vec<Vec<Step>> = vec![Vec::new(); count];
    let mut orders = [Vec::new(), Vec::new()];
    for (at, steps) in steps.iter_mut().enumerate() {
        for number in 0..1 + rng.below(3) {
            let key = rng.below(2);
            if rng.below(2) == 0 {
                steps.push(Step::Append(KEYS[key].into(), item(at, number)));
                let place = rng.below(orders[key].len() + 1);
                // Usually the item goes at the end of the list; one in eight goes to a random position,
                // to provoke anomalies.
                let place = if rng.below(8) == 0 { place } else { orders[key].len() };
                orders[key].insert(place, item(at, number));
            } else {
                steps.push(Step::ReadList(KEYS[key].into(), None));
            }
        }
    }
    let mut moment = 0;
    let mut history = History::default();
    for (at, mut steps) in steps.into_iter().enumerate() {
        let answer = match rng.below(12) {
            0 => Answer::Aborted,
            1 => Answer::Unknown,
            _ => Answer::Done,
        };
        for place in 0..steps.len() {
            let (before, rest) = steps.split_at_mut(place);
            let Step::ReadList(key, found) = &mut rest[0] else { continue };
            let own: Vec<Text> = before
                .iter()
                .filter_map(|step| match step {
                    Step::Append(other, item) if other == key => Some(item.clone()),
                    _ => None,
                })
                .collect();
            let order = &orders[usize::from(&**key == "y")];
            let others: Vec<&Text> = order.iter().filter(|item| !own.contains(item)).collect();
            let seen = rng.below(others.len() + 1);
            let items = others[..seen].iter().map(|item| (*item).clone()).chain(own);
            *found = (answer == Answer::Done).then(|| items.collect());
        }
        let (client, session) = (rng.below(2) as u32, at as u32);
        moment += rng.below(3) as u64;
        // A client stays in its session if its last call has returned.
        let last = history.records.iter().rfind(|record| record.client == client);
        let last = last.filter(|record| record.returned.is_some_and(|end| end < moment));
        let session = last.map_or(session, |record| record.session);
        let returned = (answer != Answer::Unknown).then(|| moment + 1 + rng.below(6) as u64);
        let (key, command) = (Text::default(), Command::Transaction(steps));
        history.records.push(Record {
            client,
            session,
            key,
            command,
            answer,
            call: moment,
            returned,
        });
    }
    history
}

fn steps(record: &Record) -> &[Step] {
    match &record.command {
        Command::Transaction(steps) => steps,
        _ => &[],
    }
}

/// All permutations of the items.
fn orders(items: &[(usize, Text)]) -> Vec<Vec<(usize, Text)>> {
    if items.is_empty() {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for at in 0..items.len() {
        let mut rest = items.to_vec();
        let first = rest.remove(at);
        for mut order in orders(&rest) {
            order.insert(0, first.clone());
            all.push(order);
        }
    }
    all
}

type Relation = Vec<Vec<bool>>;

fn closed(mut relation: Relation) -> Relation {
    let count = relation.len();
    for middle in 0..count {
        for from in 0..count {
            for to in 0..count {
                relation[from][to] |= relation[from][middle] && relation[middle][to];
            }
        }
    }
    relation
}

fn has_cycle(relation: &Relation) -> bool {
    let closed = closed(relation.clone());
    (0..closed.len()).any(|one| closed[one][one])
}

fn union(one: &Relation, other: &Relation) -> Relation {
    let rows = one.iter().zip(other);
    rows.map(|(a, b)| a.iter().zip(b).map(|(a, b)| *a || *b).collect()).collect()
}

fn after(one: &Relation, other: &Relation) -> Relation {
    let count = one.len();
    let mut both = vec![vec![false; count]; count];
    for (from, row) in both.iter_mut().enumerate() {
        for (to, cell) in row.iter_mut().enumerate() {
            *cell = (0..count).any(|middle| one[from][middle] && other[middle][to]);
        }
    }
    both
}

/// True if the committed transactions `all` satisfy the level's definition under the given version
/// order of each key.
fn satisfies(
    history: &History,
    all: &[usize],
    versions: [&[(usize, Text)]; 2],
    level: Isolation,
) -> bool {
    let count = history.records.len();
    let nothing = || vec![vec![false; count]; count];
    let (mut ww, mut wr, mut rw, mut time) = (nothing(), nothing(), nothing(), nothing());
    // Each read is (reader, key, number of other transactions' items seen, writer of the last such item).
    let mut reads: Vec<(usize, usize, usize, Option<usize>)> = Vec::new();
    let mut before_writing: Vec<(usize, usize, usize)> = Vec::new();
    for order in versions {
        for (at, (first, _)) in order.iter().enumerate() {
            order[at..]
                .iter()
                .filter(|(next, _)| next != first)
                .for_each(|(next, _)| ww[*first][*next] = true);
        }
    }
    for one in all {
        let record = &history.records[*one];
        for (at, step) in steps(record).iter().enumerate() {
            let Step::ReadList(key, Some(found)) = step else { continue };
            let own: Vec<&Text> = steps(record)[..at]
                .iter()
                .filter_map(|step| match step {
                    Step::Append(other, item) if other == key => Some(item),
                    _ => None,
                })
                .collect();
            let number = usize::from(&**key == "y");
            let order = versions[number];
            let Some(length) = found.len().checked_sub(own.len()) else { return false };
            let is_own = found[length..].iter().zip(&own).all(|(one, other)| one == *other);
            let is_prefix = found.len() <= order.len()
                && found.iter().zip(order).all(|(item, (_, other))| item == other);
            let rest = order.get(length..).unwrap_or_default();
            let last = length.checked_sub(1).and_then(|last| order.get(last)).map(|last| last.0);
            // A read must not end partway through another transaction's appends.
            let is_whole =
                last.is_none_or(|last| last != *one && rest.iter().all(|(by, _)| *by != last));
            let is_weakest = level.base == Base::ReadUncommitted;
            if !(is_own && is_prefix && (is_whole || is_weakest)) {
                return false;
            }
            if let Some(last) = last {
                wr[last][*one] = true;
            }
            rest.iter()
                .filter(|(next, _)| next != one)
                .for_each(|(next, _)| rw[*one][*next] = true);
            reads.push((*one, number, length, last));
            if own.is_empty() {
                before_writing.push((*one, number, length));
            }
        }
    }
    for one in all {
        for other in all {
            let (one_record, other_record) = (&history.records[*one], &history.records[*other]);
            let returned = one_record.returned.is_some_and(|end| end < other_record.call);
            let is_session = (one_record.client, one_record.session)
                == (other_record.client, other_record.session);
            time[*one][*other] = match level.reach {
                Reach::Nothing => false,
                Reach::Session => returned && is_session,
                Reach::Time => returned,
            };
        }
    }
    let depends = union(&union(&ww, &wr), &time);
    if has_cycle(&union(&ww, &time)) {
        return false;
    }
    if level.base == Base::ReadUncommitted {
        return true;
    }
    if has_cycle(&depends) {
        return false;
    }
    let writes = |one: usize| {
        steps(&history.records[one]).iter().any(|step| matches!(step, Step::Append(..)))
    };
    match level.base {
        Base::ReadUncommitted | Base::ReadCommitted => true,
        Base::CursorStability => {
            before_writing.iter().enumerate().all(|(at, (one, key, length))| {
                let mut others = before_writing[at + 1..].iter();
                let later = others.any(|(other, k, _)| other == one && k == key);
                let order = versions[*key];
                later
                    || order[*length..].iter().all(|(by, _)| by != one)
                    || order[*length].0 == *one
            })
        }
        Base::ReadAtomic
            if reads.iter().any(|(one, key, length, _)| {
                versions[*key][*length..].iter().any(|(by, _)| time[*by][*one])
            }) =>
        {
            false
        }
        Base::MonotonicAtomicView | Base::ReadAtomic => (0..reads.len()).all(|at| {
            let (one, _, _, Some(from)) = reads[at] else { return true };
            (0..reads.len()).all(|then| {
                let (other, key, length, _) = reads[then];
                let counts = other == one && (level.base == Base::ReadAtomic || then > at);
                !counts || versions[key][length..].iter().all(|(by, _)| *by != from)
            })
        }),
        Base::ParallelSnapshotIsolation => {
            let cycles = after(&closed(depends), &rw);
            (0..count).all(|one| !cycles[one][one])
        }
        Base::SnapshotIsolation => !has_cycle(&union(&depends, &after(&depends, &rw))),
        Base::UpdateSerializable => {
            let whole = union(&depends, &rw);
            let without = |reader: Option<usize>| {
                let is_in = |one: usize| writes(one) || Some(one) == reader;
                let mut part = whole.clone();
                for (from, row) in part.iter_mut().enumerate() {
                    for (to, cell) in row.iter_mut().enumerate() {
                        *cell &= is_in(from) && is_in(to);
                    }
                }
                !has_cycle(&part)
            };
            without(None) && (0..count).all(|reader| writes(reader) || without(Some(reader)))
        }
        Base::RepeatableRead | Base::Serializable => !has_cycle(&union(&depends, &rw)),
    }
}

/// Brute force: true if the level is satisfied for some version order and some choice of which pending
/// transactions committed.
fn is_allowed(history: &History, level: Isolation) -> bool {
    let open: Vec<usize> =
        (0..history.records.len()).filter(|one| history.records[*one].returned.is_none()).collect();
    (0..1 << open.len()).any(|choice: usize| {
        let is_there = |one: &usize| match open.iter().position(|other| other == one) {
            Some(bit) => choice >> bit & 1 == 1,
            None => history.records[*one].answer != Answer::Aborted,
        };
        let all: Vec<usize> = (0..history.records.len()).filter(is_there).collect();
        let of_key = |key: &str| {
            let items = all.iter().flat_map(|one| {
                steps(&history.records[*one]).iter().filter_map(move |step| match step {
                    Step::Append(other, item) | Step::Write(other, Some(item))
                        if &**other == key =>
                    {
                        Some((*one, item.clone()))
                    }
                    _ => None,
                })
            });
            let items: Vec<(usize, Text)> = items.collect();
            // Keep only the permutations in which each transaction's appends stay in their original order.
            let keeps = |order: &Vec<(usize, Text)>| {
                order.iter().enumerate().all(|(at, (by, item))| {
                    order[at..].iter().all(|(other, later)| other != by || later >= item)
                })
            };
            orders(&items).into_iter().filter(keeps).collect::<Vec<_>>()
        };
        let (xs, ys) = (of_key("x"), of_key("y"));
        xs.iter().any(|x| {
            ys.iter().any(|y| satisfies(&registers::as_lists(history, [x, y]), &all, [x, y], level))
        })
    })
}

#[test]
fn levels_are_judged_as_defined() {
    let mut counts = std::collections::BTreeMap::new();
    for seed in 0..1_500 {
        let history = random_history(seed);
        let transactions = Transactions::new(&history).unwrap();
        let mut excluded = std::collections::BTreeSet::<Isolation>::new();
        for (base, name) in BASES {
            for reach in [Reach::Nothing, Reach::Session, Reach::Time] {
                let level = Isolation { base: *base, reach };
                let expected = is_allowed(&history, level);
                let judged = transactions.judge(level);
                let found = match &judged {
                    Judged::Holds(_) => Some(true),
                    Judged::Broken(_) => Some(false),
                    Judged::Unclear(_) => None,
                };
                assert!(
                    found.is_none_or(|found| found == expected),
                    "{seed} {}: expected {expected}\n{history:#?}\n{judged:#?}",
                    level.name()
                );
                if let Judged::Broken(finding) = &judged {
                    excluded.extend(&finding.excludes);
                    assert!(
                        finding.excludes.contains(&level)
                            || finding
                                .excludes
                                .iter()
                                .any(|one| { one.base == level.base && one.reach <= level.reach }),
                        "{} {finding:#?}",
                        level.name()
                    );
                }
                *counts.entry((*name, found)).or_insert(0) += 1;
            }
        }
        for level in excluded {
            let judged = transactions.judge(level);
            assert!(matches!(judged, Judged::Broken(_)), "{seed} {}: {judged:?}", level.name());
        }
    }
    for (_, name) in BASES {
        let count = |found| counts.get(&(*name, found)).copied().unwrap_or(0);
        assert!(count(Some(true)) > 100 && count(Some(false)) > 5, "{counts:#?}");
        // Read uncommitted is often undecided, because contradictory reads leave no version order to check.
        assert!(count(None) < if *name == "read-uncommitted" { 1_500 } else { 50 }, "{counts:#?}");
    }
}

#[test]
fn snapshots_that_follow_sessions_are_causal() {
    let level = Isolation::of("strong-session-snapshot-isolation").unwrap();
    let mut count = 0;
    for history in (0..1_500).map(random_history) {
        if matches!(Transactions::new(&history).unwrap().judge(level), Judged::Holds(_)) {
            let causal = judge(&history, Object::Bank, Model::Causal, Limits::default());
            assert_ne!(causal.holds(), Some(false), "{history:#?}");
            count += usize::from(causal.holds().is_some());
        }
    }
    assert!(count > 100, "{count}");
}

/// Adds a transfer of zero, which the dependency graph does not support, so that the checker must use
/// the backtracking search.
fn forcing_search(history: &History) -> History {
    let mut history = history.clone();
    let nothing = Step::Transfer("a".into(), "b".into(), 0);
    let last =
        history.records.iter().filter_map(|record| record.returned).max().unwrap_or_default();
    let call =
        last.max(history.records.iter().map(|record| record.call).max().unwrap_or_default()) + 1;
    history.records.push(Record {
        client: 99,
        session: 0,
        key: Text::default(),
        command: Command::Transaction(vec![nothing]),
        answer: Answer::Done,
        call,
        returned: Some(call + 1),
    });
    history
}

#[test]
fn the_graph_says_what_the_search_says() {
    const MODELS: [Model; 5] = [
        Model::StrictSerializable,
        Model::Sequential,
        Model::Serializable,
        Model::SnapshotIsolation,
        Model::ReadCommitted,
    ];
    let mut counts = [0, 0];
    for seed in 5_000..6_500 {
        let history = random_history(seed);
        for model in MODELS {
            let holds = |history| judge(history, Object::Bank, model, Limits::default()).holds();
            if let (Some(found), Some(expected)) =
                (holds(&history), holds(&forcing_search(&history)))
            {
                assert_eq!(found, expected, "{seed} {model:?}\n{history:#?}");
                counts[usize::from(found)] += 1;
            }
        }
    }
    assert!(counts.iter().all(|count| *count > 1_000), "{counts:?}");
}
