//! The checkers of consistency against their definitions, the map of models, and the anomalies that
//! each model is known for.

mod alphabet;
mod anomalies;
mod brute;
mod committed;
mod converging;
mod every;
mod exhaustive;
mod generate;
mod larger;
mod reasons;
mod witness;

use consistency::{
    Answer, Command, History, IMPLICATIONS, Limits, MODELS, Model, Object, Record, Step, Verdict,
    judge,
};
use generate::{Shape, begun, history, mutated, with_transactions};

fn check(history: &History, object: Object, model: Model) -> Verdict {
    judge(history, object, model, Limits::default())
}

/// Models that can be compared with their definitions.
fn compared(object: Object) -> impl Iterator<Item = Model> {
    let is_compared = move |model: &Model| match model {
        Model::SnapshotIsolation | Model::ReadCommitted => object == Object::Bank,
        // A decision is no update that one may have seen or not.
        Model::StrongEventual => object != Object::Consensus,
        // The holder of a lock does not tell which lock it was given by.
        Model::Causal | Model::WritesFollowReads => {
            !matches!(object, Object::Lock | Object::Consensus)
        }
        _ => true,
    };
    MODELS.iter().map(|info| info.model).filter(is_compared)
}

fn has_transfers(history: &History) -> bool {
    let is_transfer = |step: &Step| matches!(step, Step::Transfer(..));
    history.records.iter().any(|record| match &record.command {
        Command::Transaction(steps) => steps.iter().any(is_transfer),
        _ => false,
    })
}

/// Compares verdict and definition, and a violation's culprits with the definition too; returns how
/// many hold and how many do not.
fn compare(history: &History, object: Object, model: Model) -> Option<bool> {
    let verdict = check(history, object, model);
    if model == Model::Eventual {
        let expected = converging::agrees(history);
        assert_eq!(verdict.holds(), expected, "{object:?} {model:?}\n{history:#?}\n{verdict:?}");
    }
    let Some(holds) = verdict.holds() else {
        assert!(!matches!(verdict, Verdict::GaveUp(_)), "{model:?} gave up on {history:?}");
        return None;
    };
    // A transfer does not show whose balance it read, so only a stronger model can decide.
    if matches!(model, Model::Causal | Model::WritesFollowReads) && has_transfers(history) {
        assert!(holds, "{model:?}\n{history:#?}\n{verdict:?}");
        return None;
    }
    let defined = |history: &History| match model {
        Model::Eventual => converging::agrees(history) == Some(true),
        Model::StrongEventual => {
            converging::agrees(history) != Some(false) && converging::is_arbitrated(history, object)
        }
        _ => brute::satisfies(history, object, model),
    };
    let expected = defined(history);
    assert_eq!(holds, expected, "{object:?} {model:?}\n{history:#?}\n{verdict:?}");
    let is_cut = matches!(model, Model::Linearizable | Model::StrictSerializable);
    if let Verdict::Holds(orders) = &verdict
        && (is_cut || matches!(model, Model::Sequential | Model::Serializable))
    {
        let order = orders.first().map_or(&[][..], |order| &order.records);
        let is_one = orders.len() <= 1 && witness::is_witness(history, object, order, is_cut);
        assert!(is_one, "{object:?} {model:?}\n{history:#?}\n{verdict:?}");
    }
    if let Verdict::Violated(violation) = &verdict {
        assert!(violation.explanation.as_str().ends_with('.'), "{verdict:?}");
        let part = History {
            records: violation
                .culprits
                .iter()
                .map(|place| {
                    let mut record = history.records[*place as usize].clone();
                    if is_cut && record.returned.is_some_and(|moment| moment > violation.at) {
                        record.returned = None;
                        record.answer = Answer::Unknown;
                    }
                    record
                })
                .collect(),
            ..history.clone()
        };
        if model != Model::ReadCommitted {
            let still = defined(&part);
            assert!(
                !still,
                "{object:?} {model:?}: culprits can be ordered\n{history:#?}\n{verdict:?}"
            );
        }
    }
    Some(holds)
}

const OBJECTS: [Object; 9] = [
    Object::Register,
    Object::Kv,
    Object::Set,
    Object::Queue,
    Object::List,
    Object::Lock,
    Object::Bank,
    Object::Store,
    Object::Consensus,
];

fn shapes(object: Object) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for records in 1..=5 {
        for clients in [2, 3] {
            for (values, open) in [(0, false), (0, true), (2, false), (2, true)] {
                let keys = if object == Object::Register || object == Object::Bank { 1 } else { 2 };
                shapes.push(Shape { object, records, clients, keys, values, open });
                shapes.push(Shape { object, records, clients, keys: 1, values, open });
            }
        }
    }
    shapes
}

/// This history with its timestamps divided by `resolution`, so that some calls and returns fall together.
fn coarse(history: &History, resolution: u64) -> History {
    let mut history = history.clone();
    for record in &mut history.records {
        record.call /= resolution;
        record.returned = record.returned.map(|moment| moment / resolution);
    }
    history
}

fn against_brute_force(object: Object) {
    let mut counts = std::collections::BTreeMap::new();
    for (number, shape) in (0..).zip(shapes(object)) {
        for seed in 0..30 {
            let plain = history(shape, seed * 1_000 + number);
            let changed = mutated(&plain, seed);
            let begun = (seed % 3 == 0).then(|| begun(&plain, object, seed));
            for history in [plain, changed].into_iter().chain(begun) {
                compare(&coarse(&history, 2), object, Model::Linearizable);
                for model in compared(object) {
                    if let Some(holds) = compare(&history, object, model) {
                        *counts.entry((model, holds)).or_insert(0) += 1;
                    }
                }
            }
        }
    }
    // Both answers occur, so the comparison says something.
    // Of queues and locks nothing is read.
    let is_read = !matches!(object, Object::Queue | Object::Lock);
    for model in compared(object).filter(|model| is_read || *model != Model::Eventual) {
        let count = |holds| counts.get(&(model, holds)).copied().unwrap_or(0);
        assert!(count(true) >= 5 && count(false) >= 5, "{object:?} {model:?}: {counts:?}");
    }
}

macro_rules! objects_against_brute_force {
    ($($name:ident $object:ident;)*) => {
        $(#[test]
        fn $name() {
            against_brute_force(Object::$object);
        })*
    };
}

objects_against_brute_force! {
    registers_are_judged_as_defined Register;
    stores_are_judged_as_defined Kv;
    sets_are_judged_as_defined Set;
    queues_are_judged_as_defined Queue;
    lists_are_judged_as_defined List;
    locks_are_judged_as_defined Lock;
    transactions_are_judged_as_defined Bank;
    mixed_operations_are_judged_as_defined Store;
    proposals_are_judged_as_defined Consensus;
}

#[test]
fn mutexes_and_unordered_queues_are_judged_as_defined() {
    const COMPARED: [Model; 3] = [Model::Linearizable, Model::Sequential, Model::Serializable];
    for object in [Object::Mutex, Object::Bag] {
        let mut counts = [0, 0];
        for (number, shape) in (0..).zip(shapes(object)) {
            // An open dequeue may take any item, which no definition by one state after the other says.
            let shape = Shape { open: shape.open && object == Object::Mutex, ..shape };
            for seed in 0..60 {
                let history = history(shape, seed * 1_000 + number);
                for model in COMPARED {
                    let holds = compare(&history, object, model).expect("orders are searched");
                    counts[usize::from(holds)] += 1;
                }
            }
        }
        assert!(counts.iter().all(|count| *count > 500), "{object:?} {counts:?}");
    }
}

#[test]
fn transactions_among_other_operations_are_judged_as_defined() {
    const COMPARED: [Model; 4] =
        [Model::Linearizable, Model::StrictSerializable, Model::Sequential, Model::Serializable];
    let mut counts = [0, 0];
    for (number, shape) in (0..).zip(shapes(Object::Store)) {
        for seed in 0..60 {
            let plain = begun(&history(shape, seed * 1_000 + number), Object::Store, seed);
            let history = with_transactions(&plain, seed);
            for model in COMPARED {
                let holds = compare(&history, Object::Store, model).expect("orders are searched");
                counts[usize::from(holds)] += 1;
            }
        }
    }
    assert!(counts.iter().all(|count| *count > 1000), "{counts:?}");
}

#[test]
fn what_satisfies_a_model_satisfies_those_it_implies() {
    for object in OBJECTS {
        for (number, shape) in (0..).zip(shapes(object)) {
            let shape = Shape { records: shape.records + 2, ..shape };
            for seed in 0..12 {
                let history = history(shape, seed * 7_000 + number);
                for (from, to) in IMPLICATIONS {
                    let holds = |model| check(&history, object, model).holds();
                    if holds(*from) == Some(true) {
                        assert_ne!(holds(*to), Some(false), "{from:?} {to:?}\n{history:#?}");
                    }
                }
            }
        }
    }
}

/// True if the open dequeues can be given items, or be left out, so that the history is linearizable.
fn has_completion(history: &History, object: Object) -> bool {
    let is_open = |record: &Record| record.command == Command::Dequeue && record.returned.is_none();
    let Some(open) = history.records.iter().position(is_open) else {
        return check(history, object, Model::Linearizable).holds().expect("all dequeues returned");
    };
    let mut completed = history.clone();
    completed.records[open].returned = Some(1_000_000);
    let items = history.records.iter().filter_map(|record| match &record.command {
        Command::Enqueue(item) => Some(Answer::Found(Some(item.clone()))),
        _ => None,
    });
    items.chain([Answer::Aborted]).any(|answer| {
        completed.records[open].answer = answer;
        has_completion(&completed, object)
    })
}

#[test]
fn open_dequeues_may_have_taken_any_item() {
    for object in [Object::Queue, Object::Bag] {
        let mut counts = [0, 0];
        for seed in 0..3_000 {
            let history = history(
                Shape { object, records: 8, clients: 3, keys: 1, values: 0, open: true },
                seed,
            );
            let expected = has_completion(&history, object);
            assert_eq!(
                check(&history, object, Model::Linearizable).holds(),
                Some(expected),
                "{history:?}"
            );
            counts[usize::from(expected)] += 1;
        }
        assert!(counts.iter().all(|count| *count > 100), "{object:?} {counts:?}");
    }
}
