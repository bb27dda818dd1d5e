//! Workloads that the consistency checkers judge.

use consistency::transactions::{Isolation, Judged, Transactions};
use consistency::{
    Answer, Command, History, Limits, MODELS, Model, Object, Record, Step, Text, Verdict as Found,
    Violation, judge,
};
use serde_json::{Map, Value};
use stdx::{Phrase, wording};

use super::reads::Reads;
use super::{Datum, Judgement, NO_SUCH_KEY, Operation, Outcome, Workload};
use crate::sentence::{Sentence, sentence};

/// Converts a JSON value to the consistency checkers' form: `None` for nil, otherwise its text.
fn value_of(value: &Value) -> Option<Text> {
    (!value.is_null()).then(|| text_of(value))
}

fn text_of(value: &Value) -> Text {
    match (Datum::of(value), value.as_str()) {
        (Datum::Whole(number), _) => number.to_string().into(),
        // The text "1" is not the number 1.
        (_, Some(text)) if text.parse::<f64>().is_err() => text.into(),
        _ => value.to_string().into(),
    }
}

/// Builds a history from these operations. `read` converts each to a command and a response; an operation for
/// which it returns none is no constraint.
fn history_of(
    operations: &[Operation],
    read: impl Fn(&Operation) -> Option<(Text, Command, Answer)>,
) -> History {
    let mut history = History::default();
    for one in operations {
        let number = match history.names.iter().find(|(_, name)| **name == *one.client) {
            Some((number, _)) => *number,
            None => {
                let number = history.names.len() as u32;
                history.names.push((number, one.client.clone()));
                number
            }
        };
        let Some((key, command, answer)) = read(one) else { continue };
        let returned = if one.outcome == Outcome::Open { None } else { one.returned };
        history.records.push(Record {
            client: number,
            session: one.session,
            key,
            command,
            answer,
            call: one.called,
            returned,
        });
    }
    history
}

/// The history of a key-value store.
fn history_of_registers(operations: &[Operation]) -> History {
    history_of(operations, |one| {
        let request = &one.request;
        let command = match one.kind() {
            "read" => Command::Read,
            "write" => Command::Write(value_of(&request["value"])),
            "cas" => Command::Cas(value_of(&request["from"]), value_of(&request["to"])),
            _ => return None,
        };
        let answer = match (&command, &one.outcome) {
            (Command::Read, Outcome::Done(body)) => Answer::Found(value_of(body.field("value"))),
            (Command::Read, Outcome::Failed(NO_SUCH_KEY)) => Answer::Found(None),
            (Command::Read, _) => return None,
            (_, Outcome::Done(_)) => Answer::Done,
            (_, Outcome::Failed(_)) => Answer::Aborted,
            (_, Outcome::Open) => Answer::Unknown,
        };
        Some((text_of(&request["key"]), command, answer))
    })
}

/// Checks each consistency model in a list, and combines the results.
fn each_model(
    models: &str,
    check: impl Fn(&str) -> Result<Judgement, String>,
) -> Result<Judgement, String> {
    let (first, others) = models.split_once(',').unzip();
    let mut judgement = check(first.unwrap_or(models).trim())?;
    for name in others.into_iter().flat_map(|others| others.split(',')) {
        judgement.add(check(name.trim())?);
    }
    Ok(judgement)
}

/// Checks the history of a key-value store for linearizability, or for the requested models.
pub(super) fn registers(
    operations: &[Operation],
    models: Option<&str>,
) -> Result<Judgement, String> {
    let history = history_of_registers(operations);
    let mut all = each_model(models.unwrap_or("linearizable"), |name| {
        let Some(model) = Model::of_id(name) else {
            let names = MODELS.iter().map(|info| info.id).collect::<Vec<_>>().join(", ");
            return Err(format!("expected a consistency model ({names}), found “{name}”"));
        };
        let found = judge(&history, Object::Kv, model, Limits::default());
        Ok(judgement(found, name, history.records.len()))
    })?;
    let has_found = history.records.iter().any(|it| matches!(it.answer, Answer::Found(Some(_))));
    all.doubt((!has_found).then(|| {
        sentence!(
            "only-nil",
            "no read found a value, so the run does not show that the store keeps any."
        )
    }));
    Ok(all)
}

/// Converts one read or write of a transaction, with its result, to the checkers' form.
fn step_of(asked: &Value, told: Option<&Value>) -> Step {
    let key = text_of(&asked[1]);
    match asked[0].as_str() {
        Some("append") => Step::Append(key, text_of(&asked[2])),
        Some("w") => Step::Write(key, value_of(&asked[2])),
        _ => match told.map(|told| &told[2]) {
            Some(Value::Array(items)) => {
                Step::ReadList(key, Some(items.iter().map(text_of).collect()))
            }
            Some(value) => Step::Read(key, Some(value_of(value))),
            None => Step::Read(key, None),
        },
    }
}

/// The history of transactions.
fn history_of_transactions(operations: &[Operation]) -> History {
    let has_lists = operations.iter().any(|one| {
        let steps = one.request["txn"].as_array();
        steps.is_some_and(|steps| steps.iter().any(|step| step[0] == "append"))
    });
    history_of(operations, |one| {
        let asked = one.request["txn"].as_array()?;
        let told = one.answer().and_then(|body| body.field("txn").as_array());
        let step = |(place, asked): (usize, &Value)| match step_of(
            asked,
            told.and_then(|told| told.get(place)),
        ) {
            Step::Read(key, found) if has_lists => Step::ReadList(key, found.map(|_| Vec::new())),
            step => step,
        };
        let answer = match one.outcome {
            Outcome::Done(_) => Answer::Done,
            Outcome::Failed(_) => Answer::Aborted,
            Outcome::Open => Answer::Unknown,
        };
        let steps = asked.iter().enumerate().map(step).collect();
        Some((Text::default(), Command::Transaction(steps), answer))
    })
}

/// The history as JSON lines, or `None` if no consistency model applies to the workload.
pub(super) fn written(workload: Workload, operations: &[Operation]) -> Option<String> {
    let (history, object) = match workload {
        Workload::LinKv => (history_of_registers(operations), Object::Kv),
        Workload::TxnListAppend | Workload::TxnRwRegister => {
            (history_of_transactions(operations), Object::Bank)
        }
        _ => return None,
    };
    Some(consistency::formats::write(&history, object))
}

/// Checks a history of transactions for strict serializability, or for the requested models.
pub(super) fn transactions(
    workload: Workload,
    operations: &[Operation],
    models: Option<&str>,
) -> Result<Judgement, String> {
    let Reads { wrong, has_dependency, has_crossed } = Reads::of(workload, operations);
    if let Some(failure) = Judgement::failure(wrong) {
        return Ok(failure);
    }
    let history = history_of_transactions(operations);
    let mut all = each_model(models.unwrap_or("strict-serializable"), |name| {
        let Some(isolation) = Isolation::of(name) else {
            return Err(format!(
                "expected a level of isolation such as strict-serializable, snapshot-isolation or \
                 read-committed, found “{name}”"
            ));
        };
        let judged = Transactions::new(&history).map(|transactions| transactions.judge(isolation));
        let found = match judged {
            Ok(Judged::Holds(_)) => Found::Holds(Vec::new()),
            Ok(Judged::Broken(finding)) => Found::Violated(finding.violation(&history)),
            Ok(Judged::Unclear(why)) | Err(why) => match Model::of_id(name) {
                Some(model) => judge(&history, Object::Bank, model, Limits::default()),
                None => Found::NotApplicable(why),
            },
        };
        let culprits = match &found {
            Found::Violated(violation) => culprits(violation, &history, operations),
            _ => Vec::new(),
        };
        let mut judgement = judgement(found, name, history.records.len());
        judgement
            .sentences
            .extend(Judgement::failure(culprits).into_iter().flat_map(|it| it.sentences));
        Ok(judgement)
    })?;
    all.doubt((!has_dependency).then(|| {
        sentence!(
            "no-dependency",
            "no transaction read what another had written, so the run shows nothing about their order."
        )
    }));
    let mut served = operations.iter().filter(|one| one.answer().is_some()).map(|one| &one.node);
    let has_nodes = served.next().is_some_and(|first| served.any(|node| node != first));
    // Weak isolation levels allow nodes never to see each other's writes, and Maelstrom passes such a run, so
    // this is only a note.
    all.notes.extend((has_nodes && !has_crossed).then(|| {
        sentence!(
            "own-values",
            "No transaction read what was written at another node: the nodes may share nothing."
        )
    }));
    Ok(all)
}

/// The transactions of an anomaly, each with its keys and values.
fn culprits(violation: &Violation, history: &History, operations: &[Operation]) -> Vec<Sentence> {
    let sentence = |culprit: &u32| {
        let call = history.records.get(*culprit as usize)?.call;
        let one = operations.iter().find(|one| one.called == call)?;
        let steps = one.answer().map_or(&one.request["txn"], |answer| answer.field("txn"));
        Some(one.named_in(sentence!(
            "culprit",
            "it involves the transaction of {client} at {node} at {at} ms: {steps}",
            steps
        )))
    };
    violation.culprits.iter().filter_map(sentence).collect()
}

fn judgement(found: Found, model: &str, count: usize) -> Judgement {
    let holds = found.holds();
    let sentence = match found {
        Found::Holds(_) => {
            sentence!("consistent", "{count|1 operation is|# operations are} {model}")
        }
        Found::Violated(violation) => {
            explained(sentence!("inconsistent", "not {model}: {why}"), &violation.explanation)
        }
        Found::GaveUp(why) | Found::NotApplicable(why) => explained(
            sentence!(
                "unclear",
                "it is unknown whether {count|1 operation is|# operations are} {model}: {why}."
            ),
            &why.into(),
        ),
    };
    Judgement::new(holds, sentence.with("count", &count).with("model", &model))
}

/// Adds a checker's explanation to a sentence: its text as the value `why`, and the templates of its parts as
/// `wordings`.
fn explained(sentence: Sentence, why: &Phrase) -> Sentence {
    let (mut wordings, mut parts) = (Map::new(), vec![why]);
    while let Some(part) = parts.pop() {
        if let Some(template) = part.template().map(wording::plural) {
            let values = part.values().iter().map(Phrase::as_str);
            wordings.insert(part.to_string(), std::iter::once(&*template).chain(values).collect());
        }
        parts.extend(part.values());
    }
    sentence.with("why", why).with("wordings", &Value::Object(wordings))
}
