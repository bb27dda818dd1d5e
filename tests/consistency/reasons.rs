//! The reasons of verdicts: a value that nobody wrote is blamed, and nothing else, however long the history
//! and whatever else could be said of it.

use consistency::{
    Answer, Command, History, Limits, MODELS, Model, Object, Record, Verdict, judge,
};

use super::generate::{Draws, text};
use super::larger::served;

/// A history with so few values that it does not tell whose write was read.
fn with_few_values(history: &mut History) {
    let few = |value: &mut Option<std::sync::Arc<str>>| {
        if let Some(number) = value.as_ref().and_then(|value| value.parse::<u64>().ok()) {
            *value = Some(text(number % 5));
        }
    };
    for record in &mut history.records {
        match (&mut record.command, &mut record.answer) {
            (Command::Write(value), _) => few(value),
            (_, Answer::Found(value)) => few(value),
            _ => {}
        }
    }
}

/// Lets one operation find what nobody wrote; its place.
fn spoilt(history: &mut History, seed: u64) -> u32 {
    let mut draws = Draws::new(seed ^ 0xBAD);
    let told: Vec<usize> = (0..history.records.len())
        .filter(|place| match &history.records[*place].answer {
            Answer::Found(value) => value.is_some(),
            Answer::Items(items) => !items.is_empty(),
            _ => false,
        })
        .collect();
    let place = told[draws.below(told.len() as u64) as usize];
    match &mut history.records[place].answer {
        Answer::Found(value) => *value = Some("never".into()),
        Answer::Items(items) => items.push("never".into()),
        _ => {}
    }
    place as u32
}

#[test]
#[ignore = "large"]
fn what_nobody_wrote_is_blamed_and_nothing_else() {
    let mut blamed = std::collections::BTreeMap::new();
    for seed in 0..24 {
        for object in [Object::Register, Object::Queue, Object::Set, Object::List] {
            let records = match object {
                Object::Register => 800 + seed as usize * 250 / 24,
                _ => 100 + seed as usize * 10,
            };
            let mut history = served(object, records, 3 + seed % 8, seed % 3 == 0, seed);
            if object == Object::Register && seed % 2 == 0 {
                with_few_values(&mut history);
            }
            let reader = spoilt(&mut history, seed);
            for model in MODELS.iter().map(|info| info.model) {
                match judge(&history, object, model, Limits::default()) {
                    Verdict::Violated(violation) => {
                        assert_eq!(violation.culprits, [reader], "{object:?} {model:?} {seed}");
                        let why = violation.explanation;
                        assert!(
                            why.as_str().contains("never"),
                            "{object:?} {model:?} {seed}: {why}"
                        );
                        *blamed.entry((object, model)).or_insert(0) += 1;
                    }
                    Verdict::Holds(_) => {
                        // They say nothing of where values come from.
                        let is_of_agreement = matches!(model, Model::Eventual);
                        assert!(is_of_agreement, "{object:?} {model:?} {seed}");
                    }
                    Verdict::GaveUp(why) => panic!("{object:?} {model:?} {seed}: {why}"),
                    Verdict::NotApplicable(_) => {}
                }
            }
        }
    }
    for object in [Object::Register, Object::Queue, Object::Set, Object::List] {
        for model in [Model::Linearizable, Model::Sequential, Model::Pram, Model::Serializable] {
            assert_eq!(blamed.get(&(object, model)), Some(&24), "{object:?} {model:?}");
        }
    }
}

#[test]
fn two_operations_show_why_a_set_has_no_order() {
    let operation = |client, command, answer, [call, returned]: [u64; 2]| Record {
        client,
        session: 0,
        key: "".into(),
        command,
        answer,
        call,
        returned: Some(returned),
    };
    let add = |item, times| operation(item as u32, Command::Add(text(item)), Answer::Done, times);
    let read = |client, items: &[u64], times| {
        let items = items.iter().map(|item| text(*item)).collect();
        operation(client, Command::ReadAll, Answer::Items(items), times)
    };
    let added = || vec![add(1, [1, 10]), add(2, [2, 11]), add(3, [3, 40])];
    for (reads, culprits, why) in [
        (
            vec![read(8, &[2], [20, 21])],
            &[0, 3][..],
            "client 8 did not find 1, which client 1 had already added.",
        ),
        (
            vec![read(8, &[1, 2, 3], [20, 21]), read(9, &[1, 2], [22, 23])],
            &[3, 4],
            "client 9 did not find 3, which client 8 had already found.",
        ),
        (
            vec![read(8, &[1], [4, 12]), read(9, &[2], [5, 13])],
            &[3, 4],
            "client 8 found 1 and not 2, and client 9 the other way round.",
        ),
        (
            vec![read(8, &[4], [20, 21]), add(4, [30, 31])],
            &[3, 4],
            "client 8 found 4 before anybody began to add it.",
        ),
    ] {
        let records = added().into_iter().chain(reads).collect();
        let history = History { records, ..History::default() };
        match judge(&history, Object::Set, Model::Linearizable, Limits::default()) {
            Verdict::Violated(violation) => {
                assert_eq!((violation.explanation.as_str(), &*violation.culprits), (why, culprits));
            }
            other => panic!("{why}: {other:?}"),
        }
    }
}
