//! The operations that etcd's robustness tests store.

use consistency::formats::{Format, Recorded};
use consistency::{Answer, Command, Limits, Model, Object, Step, judge};

use super::{complaint, held, reads, text};

/// One operation of a client, as Go writes it: what it asked, and what it was told.
fn operation(client: u32, [call, returned]: [u32; 2], input: &str, output: &str) -> String {
    format!(
        "{{\"ClientId\":{client},\"Input\":{{{input},\"Defragment\":null}},\"Call\":{call},\
         \"Output\":{{{output}}},\"Return\":{returned}}}\n"
    )
}

fn pairs(found: &[(&str, &str, u32)]) -> String {
    let pair = |(key, value, revision): &(&str, &str, u32)| {
        format!(
            "{{\"Key\":\"{key}\",\"Value\":{{\"Value\":\"{value}\"}},\"ModRevision\":{revision}}}"
        )
    };
    let found: Vec<String> = found.iter().map(pair).collect();
    format!("\"KVs\":[{}],\"Count\":{}", found.join(","), found.len())
}

/// A read of a key, or of all keys up to a second one.
fn range(client: u32, times: [u32; 2], keys: [&str; 2], found: &[(&str, &str, u32)]) -> String {
    let asked = format!(
        "\"Type\":\"range\",\"Range\":{{\"Start\":\"{}\",\"End\":\"{}\",\"Limit\":0,\"Revision\":0}}",
        keys[0], keys[1]
    );
    let told = format!("\"Range\":{{{}}},\"Revision\":9,\"Error\":\"\"", pairs(found));
    operation(client, times, &asked, &told)
}

fn put(key: &str, value: &str, lease: u32) -> String {
    format!(
        "{{\"Type\":\"put-operation\",\
         \"Put\":{{\"Key\":\"{key}\",\"Value\":{{\"Value\":\"{value}\"}},\"LeaseID\":{lease}}}}}"
    )
}

/// Puts under a condition; `told` is the revision, or an error.
fn change(
    client: u32,
    times: [u32; 2],
    condition: &str,
    steps: &[String],
    told: Result<u32, &str>,
) -> String {
    let asked = format!(
        "\"Type\":\"txn\",\"Txn\":{{\"Conditions\":[{condition}],\"OperationsOnSuccess\":[{}],\
         \"OperationsOnFailure\":null}}",
        steps.join(",")
    );
    let told = match told {
        Ok(revision) => format!(
            "\"Txn\":{{\"Failure\":false,\"Results\":[{{}}]}},\"Revision\":{revision},\"Error\":\"\""
        ),
        Err(error) => format!("\"Txn\":null,\"Revision\":0,\"Error\":\"{error}\""),
    };
    operation(client, times, &asked, &told)
}

fn holds(found: &Recorded) -> Option<bool> {
    judge(&found.history, found.object, Model::Linearizable, Limits::default()).holds()
}

#[test]
fn requests_of_one_key_are_those_of_a_store() {
    let is_second = "{\"Key\":\"x\",\"ExpectedRevision\":2}";
    let run = |last: &str| {
        [
            change(0, [10, 20], "", &[put("x", "a", 0)], Ok(2)),
            change(1, [25, 40], is_second, &[put("x", "b", 0)], Ok(3)),
            change(0, [50, 60], "", &[put("x", "c", 0)], Err("timeout")),
            range(1, [70, 80], ["x", ""], &[("x", last, 3)]),
            range(2, [70, 80], ["y", ""], &[]),
        ]
        .concat()
    };
    let found = reads(&run("b"));
    assert_eq!((found.format, found.object), (Format::Robustness, Object::Kv));
    let told = |place: usize| {
        let record = &found.history.records[place];
        (&*record.key, record.command.clone(), record.answer.clone())
    };
    assert_eq!(told(1), ("x", Command::Cas(held("a"), held("b")), Answer::Done));
    assert_eq!(told(2), ("x", Command::Write(held("c")), Answer::Unknown));
    assert_eq!(told(4), ("y", Command::Read, Answer::Found(None)));
    assert_eq!((found.history.records[2].returned, found.lines[4]), (None, 5));
    for (last, expected) in [("b", true), ("c", true), ("a", false)] {
        assert_eq!(holds(&reads(&run(last))), Some(expected), "{last}");
    }
}

#[test]
fn a_range_finds_what_is_there_and_nothing_else() {
    let run = |found: &[(&str, &str, u32)]| {
        let first = change(0, [10, 20], "", &[put("a", "1", 0), put("b", "2", 0)], Ok(2));
        reads(&(first + &range(1, [30, 40], ["a", "c"], found)))
    };
    let found = run(&[("b", "2", 2)]);
    assert_eq!(found.object, Object::Bank);
    let steps = vec![Step::Read(text("a"), Some(None)), Step::Read(text("b"), Some(held("2")))];
    assert_eq!(found.history.records[1].command, Command::Transaction(steps));
    assert_eq!(holds(&found), Some(false), "one of two keys that were written together");
    assert_eq!(holds(&run(&[("a", "1", 2), ("b", "2", 2)])), Some(true));
}

#[test]
fn a_revoked_lease_may_take_its_keys_away() {
    let revoke = operation(
        0,
        [30, 40],
        "\"Type\":\"leaseRevoke\",\"LeaseRevoke\":{\"LeaseID\":7}",
        "\"Revision\":3,\"Error\":\"\"",
    );
    for (lease, expected) in [(7, true), (8, false)] {
        let first = change(0, [10, 20], "", &[put("x", "a", lease)], Ok(2));
        let run = first + &revoke + &range(1, [50, 60], ["x", ""], &[]);
        assert_eq!(holds(&reads(&run)), Some(expected), "lease {lease}");
    }
}

#[test]
fn what_is_wrong_is_said_with_its_line() {
    let first = range(0, [1, 2], ["x", ""], &[]);
    for (line, expected) in [
        (first.replace("\"range\"", "\"watch\""), "line 2: expected a request of the type range"),
        (first.replace("\"Call\"", "\"Called\""), "line 2: expected the field Call"),
        (first.replace("\"Return\":2", "\"Return\":0"), "line 2: expected a Return that is not"),
        (first.clone(), "line 2: client 0 calls while its operation of line 1 is open"),
        (first[..60].to_owned(), "line 2: expected the end of a"),
    ] {
        let found = complaint(&(first.clone() + &line), None, None);
        assert!(found.starts_with(expected), "{found}");
    }
    assert!(complaint(&first, None, Some(Object::Queue)).contains("bank as the model, or kv"));
}
