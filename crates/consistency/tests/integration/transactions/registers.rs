//! Compares the isolation checker with the definitions on registers, whose reads do not reveal the
//! version order.

use super::*;

/// Converts a history of registers into one of lists, given the version order: each read returns all
/// versions up to the one that it saw.
pub fn as_lists(history: &History, versions: [&[(usize, Text)]; 2]) -> History {
    let mut history = history.clone();
    for record in &mut history.records {
        let Command::Transaction(steps) = &mut record.command else { continue };
        for step in steps {
            *step = match &*step {
                Step::Write(key, Some(value)) => Step::Append(key.clone(), value.clone()),
                Step::Read(key, Some(found)) => {
                    let values =
                        versions[usize::from(&**key == "y")].iter().map(|(_, value)| value);
                    let earlier =
                        values.take_while(|value| found.as_ref().is_some_and(|it| it != *value));
                    Step::ReadList(key.clone(), Some(earlier.chain(found).cloned().collect()))
                }
                _ => continue,
            };
        }
    }
    history
}

fn committed(client: usize, (call, returned): (usize, usize), steps: Vec<Step>) -> Record {
    Record {
        client: client as u32,
        session: 0,
        key: Text::default(),
        command: Command::Transaction(steps),
        answer: Answer::Done,
        call: call as u64,
        returned: Some(returned as u64),
    }
}

/// Builds `count` overlapping transactions of two alternating clients. `choose(n)` picks one of n
/// alternatives for each write and read.
fn chosen(count: usize, choose: &mut dyn FnMut(usize) -> usize) -> History {
    let writes: Vec<[bool; 2]> = (0..count).map(|_| KEYS.map(|_| choose(2) == 1)).collect();
    let records = (0..count).map(|at| {
        let mut steps = Vec::new();
        for (key, name) in KEYS.into_iter().enumerate() {
            let writers = (0..count).filter(|other| *other != at && writes[*other][key]);
            let values: Vec<_> =
                writers.map(|other| Some(item(other, key))).chain([None]).collect();
            let found = values.get(choose(values.len() + 1));
            steps.extend(found.map(|value| Step::Read(name.into(), Some(value.clone()))));
        }
        let written = (0..2).filter(|key| writes[at][*key]);
        steps.extend(written.map(|key| Step::Write(KEYS[key].into(), Some(item(at, key)))));
        committed(at % 2, (2 * at, 2 * at + 3), steps)
    });
    History { records: records.collect(), ..History::default() }
}

/// Asserts that the checker agrees with the definition of each level. Returns true if some verdict
/// needed the search over version orders.
fn compare(history: &History) -> bool {
    let transactions = Transactions::new(history).unwrap();
    let reaches = [Reach::Nothing, Reach::Session, Reach::Time];
    // Skip read uncommitted, which does not order a write after the version that its transaction read.
    let levels = BASES[1..]
        .iter()
        .flat_map(|(base, _)| reaches.map(|reach| Isolation { base: *base, reach }));
    let allowed: Vec<Isolation> =
        levels.clone().filter(|level| is_allowed(history, *level)).collect();
    let mut is_searched = false;
    for level in levels {
        let judged = transactions.judge(level);
        let is_right = match &judged {
            Judged::Holds(_) => allowed.contains(&level),
            Judged::Broken(finding) => {
                is_searched |= finding.explanation.as_str().contains("Every other order");
                let is_broken = |level| matches!(transactions.judge(level), Judged::Broken(_));
                let mut excluded = finding.excludes.iter().chain([&level]);
                excluded.all(|level| !allowed.contains(level) && is_broken(*level))
            }
            Judged::Unclear(_) => matches!(
                level.base,
                Base::CursorStability | Base::ParallelSnapshotIsolation | Base::UpdateSerializable
            ),
        };
        assert!(is_right, "{}: {judged:?}\n{history:?}", level.name());
    }
    for model in [Model::StrictSerializable, Model::Serializable, Model::SnapshotIsolation] {
        let found = judge(&forcing_search(history), Object::Bank, model, Limits::default()).holds();
        assert_eq!(
            found,
            Isolation::of_model(model).map(|level| allowed.contains(&level)),
            "{history:?}"
        );
    }
    is_searched
}

/// Compares checker and definitions on every generated history with this many transactions, and returns
/// the number of histories.
fn compare_all(transactions: usize) -> usize {
    // Enumerate all sequences of choices like an odometer; each digit is (current choice, number of
    // alternatives).
    let (mut choices, mut count) = (Vec::new(), 0);
    loop {
        let mut at = 0;
        compare(&chosen(transactions, &mut |most| {
            choices.extend((at == choices.len()).then_some((0, most)));
            at += 1;
            choices[at - 1].0
        }));
        count += 1;
        while choices.pop_if(|(choice, most)| *choice + 1 == *most).is_some() {}
        let Some((choice, _)) = choices.last_mut() else { return count };
        *choice += 1;
    }
}

#[test]
fn every_history_of_two_transactions_is_judged_as_defined() {
    assert_eq!(compare_all(2), 625);
}

mod long {
    #[test]
    #[ignore = "takes a minute"]
    fn every_history_of_three_transactions_is_judged_as_defined() {
        assert_eq!(super::compare_all(3), 54_756);
    }
}

#[test]
fn drawn_histories_are_judged_as_defined() {
    let mut rng = Rng(1);
    // Omit reads more often, so that fewer histories fail before the search for a version order is needed.
    let mut choose =
        |most: usize| if most > 2 && rng.below(3) == 0 { most - 1 } else { rng.below(most) };
    let searched = (0..500).filter(|number| compare(&chosen(3 + number % 2, &mut choose))).count();
    assert!(searched >= 5, "{searched}");
}

/// A random history of a store with snapshot isolation, whose snapshots are up to `lag` commits old.
/// About ten transactions overlap.
fn snapshots(count: usize, lag: usize, seed: u64) -> History {
    let (mut rng, mut history) = (Rng(seed), History::default());
    let mut writers = vec![Vec::new(); 8];
    for at in 0..count {
        let (snapshot, first) = (at.saturating_sub(rng.below(lag + 1)), rng.below(8));
        let steps = (first..first + 3).map(|key| {
            let (name, writers) = (item(key % 8, 0), &mut writers[key % 8]);
            let seen = writers.iter().rfind(|writer| **writer < snapshot);
            if seen != writers.last() || rng.below(2) == 0 {
                return Step::Read(name, Some(seen.map(|writer| item(*writer, 0))));
            }
            writers.push(at);
            Step::Write(name, Some(item(at, 0)))
        });
        let steps = steps.collect();
        history.records.push(committed(at % 20, (at + rng.below(9), at + 9 + rng.below(9)), steps));
    }
    history
}

#[test]
fn long_histories_of_unread_writes_are_decided() {
    let judged = |history: &History, level| {
        Transactions::new(history).unwrap().judge(Isolation::of(level).unwrap())
    };
    for seed in 0..3 {
        assert!(matches!(
            judged(&snapshots(5_000, 0, seed), "strict-serializable"),
            Judged::Holds(_)
        ));
        let stale = snapshots(5_000, 10, seed);
        for level in ["snapshot-isolation", "strong-session-snapshot-isolation", "read-atomic"] {
            assert!(matches!(judged(&stale, level), Judged::Holds(_)), "{level} {seed}");
        }
        for level in ["serializable", "strong-snapshot-isolation"] {
            let Judged::Broken(finding) = judged(&stale, level) else { panic!("{level} {seed}") };
            assert!(finding.culprits.len() < 20, "{finding:?}");
        }
    }
}

#[test]
fn a_reader_between_two_transactions_does_not_hide_the_order_of_their_session() {
    let read = |key: &str| Step::Read(key.into(), Some(None));
    let steps = [Step::Write("x".into(), Some("1".into())), read("y"), read("x")];
    let records = (0..).zip(steps).map(|(at, step)| committed(0, (2 * at, 2 * at + 1), vec![step]));
    let history = History { records: records.collect(), ..History::default() };
    let level = Isolation::of("strong-session-update-serializable").unwrap();
    let Judged::Broken(finding) = Transactions::new(&history).unwrap().judge(level) else {
        panic!()
    };
    assert_eq!((finding.name.as_str(), &*finding.culprits), ("G-single-process", &[0, 2][..]));
}
