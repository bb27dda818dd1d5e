//! Tests the shortcuts that apply only to long histories, and the step limits of unrequested checks.

use std::collections::BTreeSet;

use consistency::checker::Checker;
use consistency::formats::{BYTES_MAX, HistoryFile, Reading, read, write};
use consistency::{Answer, Command, History, Limits, Model, Object, Record, Value, Verdict, judge};
use stdx::stable_hash::scramble;

fn apply(state: &Value, command: &Command) -> (Value, Answer) {
    match command {
        Command::Write(value) => (value.clone(), Answer::Done),
        Command::Cas(old, new) if old == state => (new.clone(), Answer::Done),
        Command::Cas(..) => (state.clone(), Answer::Refused),
        Command::Append(end) => {
            (Some([state.as_deref().unwrap_or(""), end].concat().into()), Answer::Done)
        }
        _ => (state.clone(), Answer::Found(state.clone())),
    }
}

/// A random history of one key. It is linearizable, except that operation number `fault` runs on an
/// outdated state.
fn history(seed: u64, count: u64, overlap: u64, fault: u64) -> History {
    let mut random = scramble(seed);
    let mut below = |bound: u64| {
        random = scramble(random.wrapping_add(1));
        random % bound
    };
    let (values, has_appends) = ([3, 5, 1000][seed as usize % 3], seed % 4 == 3);
    let (mut states, mut records) = (vec![None], Vec::new());
    for turn in 0..count {
        let [one, other] = [(); 2].map(|()| below(values).to_string());
        let command = match below(8) {
            0 | 1 => Command::Write(Some(one.into())),
            2 => Command::Cas(Some(one.into()), Some(other.into())),
            3 if has_appends => Command::Append(one.into()),
            _ => Command::Read,
        };
        let age = if turn == fault { 3 + below(20) } else { 0 };
        let (state, answer) = apply(&states[turn.saturating_sub(age) as usize], &command);
        states.push(state);
        let is_open = below(count) == 0;
        let moment = (turn + overlap) * 2;
        records.push(Record {
            client: (turn % (2 * overlap)) as u32,
            session: 0,
            key: "".into(),
            command,
            answer: if is_open { Answer::Unknown } else { answer },
            call: moment - 2 * below(overlap),
            returned: (!is_open).then(|| moment + 1 + 2 * below(overlap)),
        });
    }
    History { records, ..History::default() }
}

/// A brute-force linearizability check, which shares no code with the checker under test.
fn is_linearizable(records: &[Record]) -> bool {
    let (mut open, mut seen) = (vec![(0_u128, None)], BTreeSet::new());
    while let Some((placed, state)) = open.pop() {
        let left = || (0..).zip(records).filter(|(at, _): &(u32, _)| placed >> at & 1 == 0);
        let Some(limit) = left().filter_map(|(_, it)| it.returned).min() else { return true };
        for (at, record) in left().filter(|(_, it)| it.call < limit) {
            let (next, answer) = apply(&state, &record.command);
            let next = (placed | 1 << at, next);
            if [answer, Answer::Unknown].contains(&record.answer) && seen.insert(next.clone()) {
                open.push(next);
            }
        }
    }
    false
}

fn compare(seeds: std::ops::Range<u64>, overlap: u64) {
    let mut outcomes = BTreeSet::new();
    for seed in seeds {
        let history = history(seed, 100, overlap, 30 + seed % 60);
        let verdict = judge(&history, Object::Kv, Model::Linearizable, Limits::default());
        assert_eq!(verdict.holds(), Some(is_linearizable(&history.records)), "seed {seed}");
        outcomes.insert(verdict.holds());
        if let Verdict::Violated(violation) = verdict {
            let few = violation.culprits.iter().map(|at| history.records[*at as usize].clone());
            assert!(!is_linearizable(&few.collect::<Vec<_>>()), "seed {seed}");
            assert!(!violation.explanation.as_str().contains("nobody had written"), "seed {seed}");
        }
    }
    assert_eq!(outcomes.len(), 2);
}

#[test]
fn shortcuts_agree_with_trying_every_order() {
    compare(0..300, 3);
}

#[test]
#[ignore = "large"]
fn shortcuts_agree_with_trying_every_order_of_many_clients() {
    compare(300..1000, 7);
}

#[test]
fn a_search_that_is_stuck_for_a_while_refutes_no_correct_history() {
    for seed in 0..60 {
        let history = history(seed, 300, 20, u64::MAX);
        let verdict = judge(&history, Object::Kv, Model::Linearizable, Limits::default());
        assert_eq!(verdict.holds(), Some(true), "seed {seed}");
    }
}

#[test]
fn a_late_violation_is_explained_without_trying_all_earlier_orders() {
    let (limits, mut violated) = (Limits { steps: 400_000, ..Limits::default() }, 0);
    for seed in (0..60).filter(|seed| seed % 4 != 3) {
        match judge(&history(seed, 3000, 6, 2900), Object::Kv, Model::Linearizable, limits) {
            Verdict::Violated(violation) => {
                assert!(violation.culprits.len() < 30, "seed {seed}");
                violated += 1;
            }
            verdict => assert_eq!(verdict.holds(), Some(true), "seed {seed}"),
        }
    }
    assert!(violated > 5, "{violated}");
}

#[test]
fn the_models_that_are_found_to_hold_do_hold_when_requested() {
    let mut found = 0;
    for seed in 0..40 {
        let mut history = history(seed, 16, 1, 10);
        history.records.retain(|record| record.returned.is_some());
        let text = write(&history, Object::Kv);
        let file = HistoryFile::read(&text, &Reading::default(), BYTES_MAX).unwrap();
        let checker = || Checker::new(&file, Limits::default());
        for name in checker().strongest_briefly().into_iter().flat_map(|it| it.holding) {
            let verdict = checker().model(Model::of_id(&name).unwrap()).verdict;
            assert_eq!(verdict.holds(), Some(true), "seed {seed}: {name}");
            found += usize::from(name != "linearizable");
        }
    }
    assert!(found > 10, "{found}");
}

#[test]
fn a_level_that_the_brief_search_misses_is_undecided() {
    let mut missed = 0;
    for seed in 0..12 {
        // A serial history in which one transaction's timestamp is shifted later, out of its true order.
        let (mut state, mut text) = (vec!["null".to_owned(); 12], String::new());
        for turn in 0..400 {
            let [from, to] = [0, 1].map(|it| scramble(seed << 20 | turn << 1 | it) as usize % 12);
            let time = 2 * turn + if turn == 200 { 9 } else { 0 };
            let steps = format!(r#"["read","{from}",{}],["write","{to}",{turn}]"#, state[from]);
            let client = turn % 5;
            text += &format!(
                r#"{{"client":{client},"call":{time},"return":{time},"do":"transaction","#
            );
            text += &format!("\"steps\":[{steps}]}}\n");
            state[to] = turn.to_string();
        }
        let file = HistoryFile::read(&text, &Reading::default(), BYTES_MAX).unwrap();
        let checker = || Checker::new(&file, Limits::default());
        let brief = checker().strongest_briefly().unwrap();
        if brief.holding != checker().strongest().unwrap().holding {
            assert!(!brief.undecided.is_empty(), "seed {seed}");
            missed += 1;
        }
    }
    assert!(missed > 0);
}

/// Checks causal consistency of `count` operations that cycle through these CSV rows, so that each read
/// has several possible writers.
fn causal(rows: &[&str], count: usize, steps: u64) -> Option<bool> {
    let rows = rows.iter().cycle().take(count).enumerate();
    let rows: String = rows.map(|(turn, row)| format!("{turn},{turn},{row}\n")).collect();
    let history =
        read(&format!("call,return,client,do,value,found\n{rows}"), None, None).unwrap().history;
    judge(&history, Object::Register, Model::Causal, Limits { steps, ..Limits::default() }).holds()
}

#[test]
fn each_choice_of_writers_costs_the_steps_of_its_relation() {
    // Each client's first read needs a later write of the other, so all 3^6 assignments of writers to
    // reads have a causal cycle.
    let rows = ["A,read,,1", "B,read,,2", "A,write,2,", "B,write,1,"];
    assert_eq!([20_000, 200_000].map(|steps| causal(&rows, 12, steps)), [None, Some(false)]);
}

#[test]
fn a_violation_that_all_choices_share_is_found_without_trying_them() {
    assert_eq!(causal(&["A,read,,1", "A,write,1,"], 70, 200_000), Some(false));
}
