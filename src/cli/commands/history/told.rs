//! Words of the command about a history and its verdicts, and the same as JSON.

use consistency::history_files::{
    Answered, Format, Recorded, Subject, client_name, label, named, short,
};
use consistency::transactions::{Dependency, Finding, Isolation};
use consistency::{Answer, Command, Model, Object, Order, Step, Verdict, Violation};
use serde_json::{Value, json};

use super::{HistoryArguments, Judgement};
use crate::cli::say;

/// The most operations that cannot be ordered and are still printed.
const CULPRITS_MAX: usize = 12;
/// A sentence is cut to so many characters: values may be long.
const SENTENCE_MAX: usize = 500;
/// An operation is cut to so many characters.
const LABEL_MAX: usize = 100;

/// The verdict in a sentence, which goes on after the file's name.
pub(super) fn sentence(name: &str, verdict: &Verdict) -> String {
    // A guarantee's name is an adjective; a test's name is not.
    let is_test = Model::of_id(name).is_none() && Subject::of(name).is_some();
    match verdict {
        Verdict::Holds(_) if is_test => format!("passes the {name} test."),
        Verdict::Violated(violation) if is_test => {
            format!("fails the {name} test: {}", short(&violation.explanation, SENTENCE_MAX))
        }
        Verdict::Holds(_) => format!("{name}."),
        Verdict::Violated(violation) => {
            format!("not {name}: {}", short(&violation.explanation, SENTENCE_MAX))
        }
        Verdict::NotApplicable(why) if is_test => format!("the {name} test is undecided: {why}."),
        Verdict::GaveUp(limit) => {
            format!("undecided whether {name}: {limit} (--limit and --memory raise it).")
        }
        Verdict::NotApplicable(why) => format!("undecided whether {name}: {why}."),
    }
}

/// A number of something, in words.
fn many(count: usize, one: &str) -> String {
    format!("{count} {one}{}", if count == 1 { "" } else { "s" })
}

/// The sentences behind the verdicts: what does hold, what was read, and what was not checked.
pub(super) fn facts(judgement: &Judgement, arguments: &HistoryArguments) -> Vec<String> {
    let recorded = judgement.file.recorded();
    let records = &recorded.history.records;
    let open = records.iter().filter(|record| record.returned.is_none()).count();
    let guessed = match (arguments.format, arguments.model) {
        (Some(_), Some(_)) => "",
        (None, None) => " (both guessed)",
        (None, Some(_)) => " (the format guessed)",
        (Some(_), None) => " (the object guessed)",
    };
    let test = format!("a {} test", recorded.subject.name);
    let about = match recorded.object {
        _ if recorded.subject.invariant.is_some() => &test,
        Object::Register => "a register",
        Object::Kv => "a key-value store",
        Object::Set => "a set",
        Object::Queue => "a queue",
        Object::List => "a list",
        Object::Lock => "a lock",
        Object::Bank => "transactions",
        Object::Store => "a store of values, queues and locks",
        Object::Consensus => "a decision",
        Object::Mutex => "a mutex",
        Object::Bag => "an unordered queue",
    };
    let failed = match recorded.failed {
        0 => String::new(),
        failed => format!("; {} failed", many(failed as usize, "call")),
    };
    let open = match open {
        0 => String::new(),
        open => format!(", {open} never returned"),
    };
    let read = format!(
        "{} by {}{open}{failed}; read as {} about {about}{guessed}.",
        many(records.len(), "operation"),
        many(recorded.history.clients(), "client"),
        judgement.file.format().1,
    );
    let strongest = judgement.strongest.iter().map(|strongest| strongest.sentence());
    strongest.chain([read]).chain(judgement.file.remarks()).collect()
}

/// Prints the verdicts on a history, with their reasons.
pub(super) fn print(judgement: &Judgement, arguments: &HistoryArguments) {
    let Judgement { name, file, verdicts, .. } = judgement;
    let recorded = file.recorded();
    for (guarantee, Answered { verdict, finding, further, .. }) in verdicts {
        say!("{name}: {}", sentence(guarantee, verdict));
        if let Verdict::Violated(violation) = verdict {
            if finding.is_none() {
                explain(judgement, violation);
            }
            finding.iter().chain(further).for_each(|finding| explain_finding(judgement, finding));
            if let Some(hint) = hint(recorded, violation, arguments) {
                say!("  {hint}");
            }
            let snapshots = judgement.strongest.as_ref().zip(Isolation::of("snapshot-isolation"));
            if guarantee == "repeatable-read"
                && snapshots.is_some_and(|(all, level)| all.covers(level))
            {
                say!(
                    "  snapshot-isolation holds, which is what PostgreSQL means by repeatable read."
                );
            }
        }
    }
    facts(judgement, arguments).iter().for_each(|sentence| say!("  {sentence}"));
}

/// An option that may have been forgotten, where what was wrong may come of it.
fn hint(
    recorded: &Recorded,
    violation: &Violation,
    arguments: &HistoryArguments,
) -> Option<&'static str> {
    let culprits =
        violation.culprits.iter().map(|place| &recorded.history.records[*place as usize]);
    let found = |is_it: fn(&Option<consistency::Text>) -> bool| {
        culprits.clone().any(|record| match (&record.command, &record.answer) {
            (Command::Read, Answer::Found(value)) => is_it(value),
            (Command::Transaction(steps), _) => {
                steps.iter().any(|step| matches!(step, Step::Read(_, Some(value)) if is_it(value)))
            }
            _ => false,
        })
    };
    // In etcd's own operations all is said.
    if recorded.subject.invariant.is_some() || recorded.format == Format::Robustness {
        None
    } else if arguments.nil.is_none() && found(Option::is_none) {
        Some("A read of nil counts as no value; with --nil unknown its result is ignored.")
    } else if arguments.initial.is_none()
        && recorded.history.initial.is_empty()
        && found(Option::is_some)
        && violation.culprits.len() == 1
    {
        Some("All values start as nil; --initial VALUE changes that.")
    } else {
        None
    }
}

/// One operation, by its line and client.
fn say_operation(judgement: &Judgement, place: u32) {
    let (content, recorded) = (&judgement.content, judgement.file.recorded());
    let record = &recorded.history.records[place as usize];
    let line = content.line(recorded.lines[place as usize]);
    let (client, what) = (client_name(recorded, record.client), short(&label(record), LABEL_MAX));
    let open = if record.returned.is_none() { ", never returned" } else { "" };
    say!("    {line}: client {client}: {what}{open}");
}

/// The circle of dependencies, with the reason for each, and what it excludes.
fn explain_finding(judgement: &Judgement, finding: &Finding) {
    match &finding.circle[..] {
        [] => {
            say!("  These cannot be together:");
            finding.culprits.iter().for_each(|place| say_operation(judgement, *place));
        }
        circle => {
            say!("  Each depends on the one before, and the first on the last:");
            for dependency in circle.iter().take(CULPRITS_MAX) {
                say_operation(judgement, dependency.from);
                say!("      {} ({})", dependency.why, dependency.kind.name());
            }
            if circle.len() > CULPRITS_MAX {
                say!("    … and {} more", circle.len() - CULPRITS_MAX);
            }
        }
    }
    let excluded: Vec<String> = finding.excludes.iter().map(|level| level.name()).collect();
    let also = finding.also.map_or(String::new(), |also| format!(" ({})", also.name()));
    say!("  {}{also} excludes {}.", finding.name, excluded.join(", "));
}

/// The operations that cannot be ordered, and how far an order went.
fn explain(judgement: &Judgement, violation: &Violation) {
    let culprits = &violation.culprits;
    match judgement.file.recorded().subject.invariant {
        _ if culprits.is_empty() => {}
        Some(_) => say!("  These cannot be together:"),
        None => say!("  These cannot be ordered:"),
    }
    culprits.iter().take(CULPRITS_MAX).for_each(|place| say_operation(judgement, *place));
    if culprits.len() > CULPRITS_MAX {
        say!("    … and {} more", culprits.len() - CULPRITS_MAX);
    }
    let longest = violation.longest.records.len();
    if longest > 0 {
        let (longest, tried) = (many(longest, "operation"), violation.tried);
        say!(
            "  The longest order has {longest}; {tried} {} tried.",
            if tried == 1 { "was" } else { "were" }
        );
    }
}

/// A file's verdicts as JSON. Operations are named by their place in the order of calls, from 0.
pub(super) fn object_of(judgement: &Judgement) -> Value {
    let Judgement { name, content, file, verdicts, strongest } = judgement;
    let recorded = file.recorded();
    let records = &recorded.history.records;
    let operation = |place: &u32| {
        let record = &records[*place as usize];
        let (part, line) = content.place(recorded.lines[*place as usize]);
        let mut value = json!({
            "operation": place,
            "line": line,
            "client": client_name(recorded, record.client),
            "text": label(record),
        });
        if let Some(part) = part {
            value["file"] = part.into();
        }
        value
    };
    let one = |(guarantee, Answered { verdict, finding, further, .. }): &(String, Answered)| {
        let mut value = json!({
            "guarantee": guarantee,
            "holds": verdict.holds(),
            "sentence": sentence(guarantee, verdict),
        });
        match verdict {
            Verdict::Holds(orders) => {
                let order = |order: &Order| {
                    let viewer = order.viewer.map(|(viewer, session)| {
                        json!({ "client": client_name(recorded, viewer), "session": session })
                    });
                    json!({ "viewer": viewer, "operations": order.records })
                };
                value["orders"] = orders.iter().map(order).collect();
            }
            Verdict::Violated(violation) => {
                value["explanation"] = violation.explanation.clone().into();
                value["culprits"] = violation.culprits.iter().map(operation).collect();
                value["longest"] = violation.longest.records.clone().into();
                value["tried"] = violation.tried.into();
            }
            Verdict::GaveUp(why) | Verdict::NotApplicable(why) => value["why"] = (*why).into(),
        }
        if let Some(finding) = finding {
            add_finding(&mut value, finding);
        }
        if let Some(further) = further {
            add_finding(&mut value["further"], further);
        }
        value
    };
    let strongest =
        strongest.as_ref().map(|one| json!({ "hold": one.holding, "undecided": one.undecided }));
    let (format, object) = (file.format().0, named(recorded).1);
    json!({
        "file": name,
        "format": format,
        "object": object,
        "operations": records.len(),
        "clients": recorded.history.clients(),
        "open": records.iter().filter(|record| record.returned.is_none()).count(),
        "failed": recorded.failed,
        "verdicts": verdicts.iter().map(one).collect::<Vec<_>>(),
        "strongest": strongest,
        "remarks": file.remarks(),
    })
}

fn add_finding(value: &mut Value, finding: &Finding) {
    value["anomaly"] = finding.name.clone().into();
    value["also"] = finding.also.map(|also| also.name()).into();
    value["excludes"] = finding.excludes.iter().map(|level| level.name()).collect();
    let dependency = |one: &Dependency| {
        let kind = one.kind.name();
        json!({ "from": one.from, "to": one.to, "kind": kind, "why": one.why })
    };
    value["circle"] = finding.circle.iter().map(dependency).collect();
}
