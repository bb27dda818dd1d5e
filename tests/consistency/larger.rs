//! Larger histories: the direct methods against the general search, which takes over where an item
//! comes twice, and orders against the definition.

use std::collections::BTreeMap;
use std::sync::Arc;

use consistency::{
    Answer, Command, History, Limits, Model, Object, Record, Step, Value, Verdict, judge,
};

use super::generate::{Draws, text};
use super::witness::is_witness;

/// An object that serves one request at a time.
#[derive(Default)]
struct Served {
    items: Vec<Arc<str>>,
    value: Value,
}

impl Served {
    fn answer(&mut self, command: &Command) -> Answer {
        match command {
            Command::Enqueue(item) | Command::Add(item) | Command::Append(item) => {
                self.items.push(item.clone());
                Answer::Done
            }
            Command::Dequeue if self.items.is_empty() => Answer::Found(None),
            Command::Dequeue => Answer::Found(Some(self.items.remove(0))),
            Command::ReadAll => Answer::Items(self.items.clone()),
            Command::Contains(item) => Answer::Present(self.items.contains(item)),
            Command::Write(value) => {
                self.value.clone_from(value);
                Answer::Done
            }
            _ => Answer::Found(self.value.clone()),
        }
    }
}

fn command(object: Object, draws: &mut Draws, fresh: &mut u64) -> Command {
    let new = |fresh: &mut u64| {
        *fresh += 1;
        text(*fresh)
    };
    match (object, draws.below(4)) {
        (Object::Queue, 0 | 1) => Command::Enqueue(new(fresh)),
        (Object::Queue, _) => Command::Dequeue,
        (Object::Set, 0 | 1) => Command::Add(new(fresh)),
        (Object::Set, 2) => Command::Contains(text(1 + draws.below(*fresh + 1))),
        (Object::List, 0 | 1) => Command::Append(new(fresh)),
        (Object::Set | Object::List, _) => Command::ReadAll,
        (_, 0 | 1) => Command::Write(Some(new(fresh))),
        _ => Command::Read,
    }
}

/// A history that an object left which served one request at a time.
pub fn served(object: Object, records: usize, clients: u64, open: bool, seed: u64) -> History {
    let mut draws = Draws::new(seed);
    let (mut fresh, mut served) = (0, Served::default());
    let mut history = History::default();
    // Each client's open operation, and whether it took effect.
    let mut busy: Vec<Option<(usize, bool)>> = vec![None; clients as usize];
    let mut session = vec![0; clients as usize];
    let mut moment = 0;
    loop {
        moment += 1;
        let client = draws.below(clients) as usize;
        busy[client] = match busy[client] {
            None if history.records.len() < records => {
                let command = command(object, &mut draws, &mut fresh);
                history.records.push(Record {
                    client: client as u32,
                    session: session[client],
                    key: "".into(),
                    command,
                    answer: Answer::Unknown,
                    call: moment,
                    returned: None,
                });
                Some((history.records.len() - 1, false))
            }
            None if busy.iter().all(Option::is_none) => break,
            None => None,
            // A client that is not told gives up, before or after the operation took effect.
            Some(_) if open && draws.below(12) == 0 => {
                session[client] += 1;
                None
            }
            Some((place, false)) => {
                let record = &mut history.records[place];
                record.answer = served.answer(&record.command);
                Some((place, true))
            }
            Some((place, true)) => {
                history.records[place].returned = Some(moment);
                None
            }
        };
    }
    for record in history.records.iter_mut().filter(|record| record.returned.is_none()) {
        record.answer = Answer::Unknown;
    }
    history
}

/// Exchanges two answers of one kind.
fn exchanged(history: &History, seed: u64) -> History {
    let mut draws = Draws::new(seed ^ 0xE0);
    let mut history = history.clone();
    let told: Vec<usize> = (0..history.records.len())
        .filter(|place| {
            let record = &history.records[*place];
            record.returned.is_some()
                && matches!(record.answer, Answer::Found(_) | Answer::Items(_) | Answer::Present(_))
        })
        .collect();
    if told.len() < 2 {
        return history;
    }
    let mut one = || told[draws.below(told.len() as u64) as usize];
    let (first, second) = (one(), one());
    let of = |place: usize| history.records[place].answer.clone();
    let (first_answer, second_answer) = (of(first), of(second));
    if std::mem::discriminant(&first_answer) == std::mem::discriminant(&second_answer) {
        history.records[first].answer = second_answer;
        history.records[second].answer = first_answer;
    }
    history
}

/// The same, and at its end what the direct methods leave to the search, and what makes no
/// difference.
fn with_a_twin(object: Object, history: &History) -> History {
    let mut history = history.clone();
    let twin = || match object {
        Object::Queue => Command::Enqueue("twin".into()),
        Object::Set => Command::Remove("twin".into()),
        Object::List => Command::Append("twin".into()),
        _ => Command::Write(Some("twin".into())),
    };
    for number in 0..2 {
        history.records.push(Record {
            client: 1_000,
            session: 0,
            key: "".into(),
            command: twin(),
            answer: Answer::Done,
            call: 1_000_000 + 2 * number,
            returned: Some(1_000_001 + 2 * number),
        });
    }
    history
}

#[test]
fn direct_methods_and_the_search_agree() {
    const LIMITS: Limits = Limits { steps: 200_000, memory_bytes: 64 << 20 };
    for object in [Object::Register, Object::Queue, Object::Set, Object::List] {
        let mut counts = BTreeMap::new();
        for seed in 0..400 {
            let clients = 2 + seed % 4;
            let plain = served(object, 12 + seed as usize % 20, clients, seed % 3 == 0, seed);
            let changed = exchanged(&plain, seed);
            for history in [plain, changed] {
                let direct = judge(&history, object, Model::Linearizable, LIMITS);
                let twin = with_a_twin(object, &history);
                let searched = judge(&twin, object, Model::Linearizable, LIMITS).holds();
                if let Verdict::Holds(orders) = &direct {
                    assert!(is_witness(&history, object, &orders[0].records, true), "{history:#?}");
                }
                if let Some(searched) = searched {
                    assert_eq!(direct.holds(), Some(searched), "{history:#?}\n{direct:?}");
                    *counts.entry(searched).or_insert(0) += 1;
                }
            }
        }
        assert!(counts[&true] >= 300 && counts[&false] >= 100, "{object:?} {counts:?}");
    }
}

/// Sessions that read and write a few keys, each value written once, at a store where a read may be
/// answered late: by the value before the last.
pub fn lagging_store(records: usize, lags: u64, seed: u64) -> History {
    let mut draws = Draws::new(seed);
    let mut history = History::default();
    let mut values: Vec<Vec<Value>> = vec![vec![None]; 5];
    for number in 0..records as u64 {
        let key = draws.below(5);
        let written = &mut values[key as usize];
        let (command, answer) = if draws.below(2) == 0 {
            written.push(Some(text(number + 1)));
            (Command::Write(written.last().cloned().flatten()), Answer::Done)
        } else {
            let late = usize::from(written.len() > 1 && draws.below(lags) == 0);
            (Command::Read, Answer::Found(written[written.len() - 1 - late].clone()))
        };
        history.records.push(Record {
            client: draws.below(8) as u32,
            session: 0,
            key: text(key),
            command,
            answer,
            call: 2 * number + 1,
            returned: Some(2 * number + 2),
        });
    }
    history
}

#[test]
#[ignore = "large"]
fn sessions_of_hundreds_of_operations_are_decided() {
    const OF_SESSIONS: [Model; 8] = [
        Model::Causal,
        Model::Pram,
        Model::ReadYourWrites,
        Model::MonotonicReads,
        Model::MonotonicWrites,
        Model::WritesFollowReads,
        Model::Eventual,
        Model::StrongEventual,
    ];
    let mut broken = BTreeMap::new();
    for seed in 0..4 {
        for (records, lags) in [(200, 4), (500, 20), (900, 60)] {
            let history = lagging_store(records, lags, seed);
            for model in OF_SESSIONS {
                match judge(&history, Object::Kv, model, Limits::default()) {
                    Verdict::Violated(violation) => {
                        assert!(violation.culprits.len() < 12, "{model:?} {violation:?}");
                        *broken.entry(model).or_insert(0) += 1;
                    }
                    Verdict::GaveUp(why) => panic!("{model:?} of {records}: {why}"),
                    Verdict::Holds(_) | Verdict::NotApplicable(_) => {}
                }
            }
        }
    }
    let least = [
        (Model::Causal, 5),
        (Model::Pram, 5),
        (Model::ReadYourWrites, 1),
        (Model::MonotonicReads, 2),
        (Model::StrongEventual, 2),
    ];
    for (model, least) in least {
        assert!(broken.get(&model).is_some_and(|many| *many >= least), "{model:?} {broken:?}");
    }
}

#[test]
fn long_histories_of_items_are_ordered_or_explained() {
    for object in [Object::Register, Object::Queue, Object::Set] {
        let records = if object == Object::Set { 600 } else { 6_000 };
        let history = served(object, records, 50, false, 7);
        match judge(&history, object, Model::Linearizable, Limits::default()) {
            Verdict::Holds(orders) => {
                assert!(is_witness(&history, object, &orders[0].records, true), "{object:?}");
            }
            other => panic!("{object:?} {other:?}"),
        }
        let caught = (0..5).filter(|seed| {
            let changed = exchanged(&history, *seed);
            match judge(&changed, object, Model::Linearizable, Limits::default()) {
                Verdict::Violated(violation) => {
                    // A whole set that was read has as many culprits as items.
                    let is_small = object == Object::Set || violation.culprits.len() < 20;
                    assert!(is_small, "{object:?} {violation:?}");
                    true
                }
                Verdict::Holds(_) => false,
                other => panic!("{object:?} {other:?}"),
            }
        });
        assert!(caught.count() >= 2, "{object:?}");
    }
}

#[test]
fn open_dequeues_take_what_must_be_gone() {
    const FEW: Limits = Limits { steps: 50_000, memory_bytes: 16 << 20 };
    for seed in 0..20 {
        let mut history = served(Object::Queue, 1_000, 8, false, seed);
        let found = |record: &Record| matches!(record.answer, Answer::Found(Some(_)));
        let taking: Vec<usize> = (0..900).filter(|place| found(&history.records[*place])).collect();
        let open = [taking[taking.len() / 3], taking[taking.len() / 2]];
        for (number, place) in (0..).zip(open) {
            let record = &mut history.records[place];
            (record.client, record.answer, record.returned) = (100 + number, Answer::Unknown, None);
        }
        match judge(&history, Object::Queue, Model::Linearizable, FEW) {
            Verdict::Holds(orders) => {
                let order = &orders[0].records;
                assert!(is_witness(&history, Object::Queue, order, true), "{seed}");
            }
            other => panic!("{seed}: {other:?}"),
        }
        // One of them cannot have taken both items.
        history.records.remove(open[1]);
        let verdict = judge(&history, Object::Queue, Model::Linearizable, FEW);
        assert_eq!(verdict.holds(), Some(false), "{seed}: {verdict:?}");
    }
}

#[test]
fn few_operations_show_that_a_long_queue_lost_an_item() {
    for object in [Object::Queue, Object::Bag] {
        let mut history = served(Object::Queue, 1_000, 8, false, 1);
        let taking = history.records[500..].iter_mut();
        let taking = taking.filter(|record| matches!(record.answer, Answer::Found(Some(_))));
        taking.take(20).for_each(|record| record.answer = Answer::Found(None));
        match judge(&history, object, Model::Linearizable, Limits::default()) {
            Verdict::Violated(violation) => assert!(violation.culprits.len() < 12, "{violation:?}"),
            other => panic!("{other:?}"),
        }
    }
}

/// Transactions that took effect one after the other, but not in real time; most write without reading first.
fn blind(transactions: u64, seed: u64) -> History {
    let mut draws = Draws::new(seed);
    let (mut values, mut turns) = (vec![None; 10], [0; 10]);
    let records = (1..=transactions).map(|number| {
        let client = draws.below(10);
        let (read, written) = (draws.below(10), draws.below(10));
        let mut steps = vec![Step::Read(text(read), Some(values[read as usize].clone()))];
        if draws.below(2) == 0 {
            values[written as usize] = Some(text(number));
            steps.push(Step::Write(text(written), Some(text(number))));
        }
        let turn = &mut turns[client as usize];
        *turn += 1000;
        let call = *turn + client * 10;
        Record {
            client: client as u32,
            session: 0,
            key: "".into(),
            command: Command::Transaction(steps),
            answer: Answer::Done,
            call,
            returned: Some(call + 500),
        }
    });
    History { records: records.collect(), ..History::default() }
}

#[test]
fn blind_writes_that_sessions_order_are_decided() {
    for seed in 0..5 {
        let history = blind(400, seed);
        let holds = |model| judge(&history, Object::Bank, model, Limits::default()).holds();
        assert_eq!(holds(Model::StrictSerializable), Some(false), "{seed}");
        for model in [Model::Sequential, Model::Serializable, Model::SnapshotIsolation] {
            assert_eq!(holds(model), Some(true), "{model:?} {seed}");
        }
    }
}

/// In a short history, the general search would overrule a wrong refusal by the direct method.
#[test]
fn in_a_long_history_a_read_may_return_at_the_timestamp_of_its_write() {
    let record = |client, command, answer, call| Record {
        client,
        session: client,
        key: "x".into(),
        command,
        answer,
        call,
        returned: Some(call + 1),
    };
    let rounds = (0..30_000_u64).flat_map(|round| {
        let value: Value = Some(round.to_string().into());
        [
            record(0, Command::Read, Answer::Found(value.clone()), 3 * round),
            record(1, Command::Write(value), Answer::Done, 3 * round + 1),
        ]
    });
    let history = History { records: rounds.collect(), ..History::default() };
    let verdict = judge(&history, Object::Register, Model::Linearizable, Limits::default());
    assert_eq!(verdict.holds(), Some(true));
}
