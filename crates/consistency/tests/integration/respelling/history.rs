//! Small random histories of registers, a set or transactions. About half are not linearizable.

use std::collections::BTreeMap;

use super::Random;

#[derive(Clone, PartialEq)]
pub enum Datum {
    Nil,
    Number(i64),
    Text(String),
    /// One of the reader's words.
    Keyword(&'static str),
    Boolean(bool),
    Time(usize),
    List(Vec<Datum>),
}

#[derive(Clone)]
pub struct Operation {
    pub client: usize,
    pub call: usize,
    pub end: usize,
    pub name: &'static str,
    pub key: Datum,
    /// The fields of the arguments.
    pub arguments: Vec<(&'static str, Datum)>,
    /// The field of the result, if the operation has one and succeeded.
    pub found: Option<(&'static str, Datum)>,
    /// `ok`, `aborted` or `open`.
    pub outcome: &'static str,
}

pub fn random(random: &mut Random) -> Vec<Operation> {
    let names: &[&str] = random.pick(&[
        &["read", "write"][..],
        &["read", "write", "cas"],
        &["add", "read-all"],
        &["add", "contains", "read-all"],
        &["transaction"],
    ]);
    let keys = if names[0] == "add" { 0 } else { random.below(3) };
    let (count, stem) = (2 + random.below(7), random.pick(&["", "", "v", "a b", "值", "q\"\\"]));
    let value = |number: usize| match stem {
        "" => Datum::Number(number as i64 + 1),
        stem => Datum::Text(format!("{stem}{number}")),
    };
    let mut state = BTreeMap::<usize, Vec<Datum>>::new();
    let mut operations = timed(count, random);
    for (index, operation) in operations.iter_mut().enumerate() {
        let key = random.below(keys.max(1));
        let written = state.entry(key).or_default();
        // A wrong read misses the last write.
        let seen = written[..written.len().saturating_sub(usize::from(random.one_in(3)))].to_vec();
        let last = |values: &[Datum]| values.last().cloned().unwrap_or(Datum::Nil);
        let key = Datum::Text(["x", "y"][key].to_owned());
        operation.name =
            if index == 0 { names[usize::from(names[0] == "read")] } else { random.pick(names) };
        operation.outcome = random.pick(&["ok", "ok", "ok", "ok", "ok", "ok", "aborted", "open"]);
        let is_ok = operation.outcome == "ok";
        let step = |name, value| Datum::List(vec![Datum::Keyword(name), key.clone(), value]);
        let is_write = operation.name == "transaction" && random.one_in(2);
        let (arguments, found) = match operation.name {
            "read" => (vec![], Some(("found", last(&seen)))),
            "read-all" => (vec![], Some(("items", Datum::List(seen)))),
            "contains" => (
                vec![("value", last(written))],
                Some(("present", Datum::Boolean(seen == *written))),
            ),
            "cas" => (vec![("expected", last(&seen)), ("value", value(index))], None),
            "transaction" if is_write || !is_ok => {
                (vec![("steps", Datum::List(vec![step("write", value(index))]))], None)
            }
            "transaction" => (vec![("steps", Datum::List(vec![step("read", last(&seen))]))], None),
            _ => (vec![("value", value(index))], None),
        };
        let writes = found.is_none() && (operation.name != "transaction" || is_write || !is_ok);
        // Some writes take effect although they failed.
        written.extend((writes && (is_ok || !random.one_in(3))).then(|| value(index)));
        (operation.arguments, operation.found) = (arguments, found.filter(|_| is_ok));
        operation.key = if keys == 0 || operation.name == "transaction" { Datum::Nil } else { key };
    }
    operations.retain(|it| it.name != "contains" || it.arguments[0].1 != Datum::Nil);
    operations
}

/// Operations with distinct times, in the order of their returns. Each client has one open at most.
fn timed(count: usize, random: &mut Random) -> Vec<Operation> {
    let (mut calls, mut operations) = (vec![None; 1 + random.below(3)], Vec::new());
    for time in 1.. {
        let client = random.below(calls.len());
        let Some(call) = calls[client].take() else {
            calls[client] = Some(time);
            continue;
        };
        let (key, arguments) = (Datum::Nil, Vec::new());
        operations.push(Operation {
            client,
            call,
            end: time,
            name: "",
            key,
            arguments,
            found: None,
            outcome: "",
        });
        if operations.len() == count {
            break;
        }
    }
    operations
}
