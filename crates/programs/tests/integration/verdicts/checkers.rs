//! The checkers alone, on requests and answers that are written down.

use programs::message::Body;
use programs::workload::{Operation, Outcome, Workload};
use serde_json::{Value, json};

/// Fails unless operations have this result, in these words. Each is the node, the request and its answer:
/// fields, an error's code, or null for none. A `!` after the node marks a last read.
#[track_caller]
fn judged(workload: Workload, operations: Value, holds: Option<bool>, words: &str) {
    let operation = |(place, one): (u64, &Value)| {
        let node = one[0].as_str().unwrap();
        let outcome = match &one[2] {
            Value::Null => Outcome::Open,
            Value::Number(code) => Outcome::Failed(code.as_u64().unwrap()),
            fields => Outcome::Done(Body::new(fields.clone())),
        };
        Operation {
            client: node.trim_end_matches('!').replace('n', "c").into(),
            session: 0,
            node: node.trim_end_matches('!').into(),
            request: one[1].clone(),
            called: place * 10_000,
            returned: (outcome != Outcome::Open).then_some(place * 10_000 + 1_000),
            outcome,
            is_final: node.ends_with('!'),
        }
    };
    let operations: Vec<Operation> =
        (0..).zip(operations.as_array().unwrap()).map(operation).collect();
    let model = workload.request("txn").map(|_| "read-committed");
    let verdict = workload.judge(&operations, model).unwrap();
    assert!(verdict.holds == holds && verdict.sentences[0].contains(words), "{verdict:?}");
}

#[test]
fn no_workload_passes_without_requests() {
    for workload in Workload::ALL {
        judged(*workload, json!([]), None, "was sent");
    }
    judged(
        Workload::UniqueIds,
        json!([["n1", { "type": "generate" }, { "id": 1 }]]),
        None,
        "two ids",
    );
}

#[test]
fn a_set_keeps_what_was_acknowledged_or_read() {
    let add =
        |value: u64, answer: Value| json!(["n1", { "type": "add", "element": value }, answer]);
    let read = |node: &str, value: Value| json!([node, { "type": "read" }, { "value": value }]);
    let (one, both) = (json!([1]), json!([1, 2]));
    for (rest, holds, words) in [
        (
            vec![read("n2", Value::Null), read("n1!", json!([1.0])), read("n2!", one.clone())],
            Some(true),
            "within 19 ms",
        ),
        (
            vec![read("n1!", both.clone()), read("n2!", one.clone())],
            Some(false),
            "n2 never heard of 2, which a client",
        ),
        (
            vec![read("n1", both.clone()), read("n1!", one.clone())],
            Some(false),
            "n1 no longer holds 2",
        ),
        (
            vec![read("n1", json!([9])), read("n1!", one.clone())],
            Some(false),
            "holds 9 at 20 ms, which nobody sent",
        ),
        (
            vec![read("n1!", json!([])), read("n1!", one.clone())],
            Some(false),
            "n1 no longer holds 1",
        ),
        (vec![read("n1!", json!({}))], Some(false), "expected the form [1, 2]"),
        (vec![read("n1", one.clone())], None, "n1 has not said"),
    ] {
        judged(
            Workload::GSet,
            [vec![add(1, json!({})), add(2, Value::Null)], rest].concat().into(),
            holds,
            words,
        );
    }
}

#[test]
fn a_counter_that_stays_at_zero_shows_nothing() {
    let add = |delta: i64| json!(["n1", { "type": "add", "delta": delta }, {}]);
    let read = json!(["n1!", { "type": "read" }, { "value": 0 }]);
    judged(Workload::PnCounter, json!([add(2), add(-2), read]), None, "every read found 0");
}

#[test]
fn a_counter_may_be_stale_but_makes_nothing_up() {
    let add = |delta: i64, answer: Value| json!(["n1", { "type": "add", "delta": delta }, answer]);
    let read = |node: &str, value: i64| json!([node, { "type": "read" }, { "value": value }]);
    for (value, holds) in [(-2, false), (-1, true), (0, true), (3, true), (4, false)] {
        let adds = [add(3, json!({})), add(-1, Value::Null), add(5, json!(11))];
        let all = [&adds[..], &[read("n1", value), read("n1!", 3)]].concat();
        let words =
            if holds { "knows the sum of 1 addition," } else { "the additions make only -1 to 3" };
        judged(Workload::PnCounter, all.into(), Some(holds), words);
    }
}

#[test]
fn a_log_holds_what_was_sent_once_and_in_order() {
    let send =
        |msg: u64, answer: Value| json!(["n1", { "type": "send", "key": "k", "msg": msg }, answer]);
    let at = |offset: u64| json!({ "offset": offset });
    for (second, found, holds, words) in [
        (at(9), json!([[5, 1], [9, 2]]), Some(true), "found all 2 acknowledged"),
        (Value::Null, json!([[5, 1], [9, 2]]), Some(true), "1 poll found the acknowledged"),
        (at(9), json!([[5, 1]]), Some(false), "1 of 2 acknowledged messages was never seen"),
        (at(9), Value::Null, Some(false), "2 of 2 acknowledged messages were never seen"),
        (at(9), json!([[9, 2]]), Some(false), "found 9, but not 5, which holds 1"),
        (at(5), json!([[5, 1]]), Some(false), "offset 5 of k holds 1 for c1 and 2 for c1"),
        (at(4), json!([[4, 2], [5, 1]]), Some(false), "got the offset 4, though"),
        (at(9), json!([[5, 1], [5, 1], [9, 2]]), Some(false), "found 5 where 6 or a later"),
        (at(9), json!([[5, 1], [6, 1], [9, 2]]), Some(false), "more often than it was sent"),
        (
            at(9),
            json!([[5, 1], [6, 7], [9, 2]]),
            Some(false),
            "7 at offset 6 of k, where nobody sent",
        ),
        (json!(11), json!([[5, 1], [9, 2]]), Some(false), "though its `send` was refused"),
        (at(9), json!([1, 2]), Some(false), "expected the form"),
    ] {
        let poll =
            json!(["n2", { "type": "poll", "offsets": { "k": 0 } }, { "msgs": { "k": found } }]);
        judged(Workload::Kafka, json!([send(1, at(5)), send(2, second), poll]), holds, words);
    }
}

#[test]
fn logs_that_never_meet_show_nothing() {
    let both = |node: &str| {
        let send = json!([node, { "type": "send", "key": node, "msg": 1 }, { "offset": 0 }]);
        [
            send,
            json!([node, { "type": "poll", "offsets": { node: 0 } }, { "msgs": { node: [[0, 1]] } }]),
        ]
    };
    judged(Workload::Kafka, [both("n1"), both("n2")].concat().into(), None, "that they share logs");
    // A node may leave a log to another, but it may not pretend that the log is empty.
    for (answer, holds, words) in
        [(json!(11), Some(true), "found all 2"), (json!({ "msgs": {} }), None, "share logs")]
    {
        let poll = json!(["n2", { "type": "poll", "offsets": { "n1": 0 } }, answer]);
        let all = [both("n1").to_vec(), both("n2").to_vec(), vec![poll]].concat();
        judged(Workload::Kafka, all.into(), holds, words);
    }
}

#[test]
fn a_failed_transaction_names_client_key_and_value() {
    let first = json!([["append", 7, 1]]);
    let first = json!(["n1", { "type": "txn", "txn": first }, { "txn": first }]);
    let asked = json!({ "type": "txn", "txn": [["append", 7, 2], ["r", 7, null]] });
    let read = |found: Value| json!([["append", 7, 2], ["r", 7, found]]);
    for (told, holds, words) in [
        (read(json!([1, 2])), Some(true), "2 operations are read-committed"),
        (read(json!([2])), None, "no transaction read what another had written"),
        (read(json!([1, 3, 2])), Some(false), "c2 read 3 from key 7"),
        (
            read(json!([1])),
            Some(false),
            "c2 at n2 at 10 ms misses its own write: it wrote 2 to key 7",
        ),
        (read(json!([2, 1])), Some(false), "expected its own appends at the end"),
        (read(Value::Null), Some(false), "misses its own write"),
        (read(json!(2)), Some(false), "with a list or null in each read"),
        (json!([["r", 7, [1, 2]]]), Some(false), "expected the same steps"),
        (json!([["append", 7, 5], ["r", 7, [1, 2]]]), Some(false), "expected the same steps"),
        (json!([["append", 7, 2], ["r", 8, [1, 2]]]), Some(false), "expected the same steps"),
    ] {
        judged(
            Workload::TxnListAppend,
            json!([first, ["n2", asked, { "txn": told }]]),
            holds,
            words,
        );
    }
}

#[test]
fn a_store_tells_a_number_from_its_text() {
    let write = json!(["n1", { "type": "write", "key": 0, "value": 1 }, {}]);
    let read =
        |value: Value| json!([write, ["n1", { "type": "read", "key": 0 }, { "value": value }]]);
    judged(Workload::LinKv, read(json!(1.0)), Some(true), "are linearizable");
    judged(Workload::LinKv, read(json!("1")), Some(false), "not linearizable");
}

#[test]
fn a_store_that_never_found_a_value_shows_nothing() {
    let read = json!(["n1", { "type": "read", "key": 0 }, { "value": null }]);
    let write = json!(["n1", { "type": "write", "key": 0, "value": 1 }, {}]);
    judged(Workload::LinKv, json!([read, write]), None, "no read found a value");
}
