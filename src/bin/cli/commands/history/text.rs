//! The results for a history as text.

use consistency::checker::Answered;
use consistency::formats::{Format, Recorded, client_name};
use consistency::history::{label, short};
use consistency::transactions::{Finding, Isolation};
use consistency::{Answer, Command, Object, Step, Verdict, Violation};
use stdx::wording::counted;

use super::{Check, Checked, Content, HistoryArguments};
use crate::output::{self, say};
use crate::report;

/// The maximum number of conflicting operations that are printed.
const CULPRITS_MAX: usize = 12;
/// The maximum length of a printed sentence in characters, needed because values may be long.
const SENTENCE_MAX: usize = 500;
/// The maximum length of a printed operation, in characters.
const LABEL_MAX: usize = 100;

/// The verdict as a sentence that is printed after the file's name.
pub(super) fn sentence(content: &Content, check: &Check) -> String {
    let (name, verdict) = (&check.name, &check.answered.verdict);
    let is_test = content.file.recorded().subject.invariant.is_some();
    match verdict {
        Verdict::Holds(_) if is_test => format!("passes the {name} test."),
        Verdict::Violated(violation) if is_test => {
            format!(
                "fails the {name} test: {}",
                short(violation.explanation.as_str(), SENTENCE_MAX)
            )
        }
        Verdict::Holds(_) => format!("{name}."),
        Verdict::Violated(violation) => {
            format!("not {name}: {}", short(violation.explanation.as_str(), SENTENCE_MAX))
        }
        Verdict::NotApplicable(why) if is_test => format!("the {name} test is undecided: {why}."),
        Verdict::GaveUp(limit) => {
            format!("undecided whether {name}: {limit} (--limit and --memory-limit raise it).")
        }
        Verdict::NotApplicable(why) => format!("undecided whether {name}: {why}."),
    }
}

/// The sentences after the verdicts: the models that hold, the size and format, and notes on order.
pub(super) fn facts(checked: &Checked, arguments: &HistoryArguments) -> Vec<String> {
    let content = &checked.content;
    let recorded = content.file.recorded();
    let records = &recorded.history.records;
    let open = records.iter().filter(|record| record.returned.is_none()).count();
    let guessed = match (arguments.format, arguments.reading().subject) {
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
        failed => format!("; {} failed", counted(failed, "call")),
    };
    let open = match open {
        0 => String::new(),
        open => format!(", {open} never returned"),
    };
    let read = format!(
        "{} by {}{open}{failed}; read as {} about {about}{guessed}.",
        counted(records.len(), "operation"),
        counted(recorded.history.clients(), "client"),
        content.file.format().1,
    );
    let strongest = checked.strongest.iter().map(|strongest| match &strongest.holding[..] {
        _ if strongest.undecided.is_empty() || output::mode().is_verbose => strongest.sentence(),
        [] => "Other models may hold; --verbose searches longer for them.".into(),
        holding => {
            format!("These hold: {}; --verbose searches longer for others.", holding.join(", "))
                .into()
        }
    });
    strongest.chain([read.into()]).chain(content.file.notes()).map(|it| it.to_string()).collect()
}

/// Prints one verdict with its explanation.
pub(super) fn print_check(content: &Content, check: &Check, arguments: &HistoryArguments) {
    let style = report::style(check.conclusion.outcome());
    output::styled(style, &content.name, &format!(": {}", sentence(content, check)));
    if let Answered { verdict: Verdict::Violated(violation), finding, further, .. } =
        &check.answered
    {
        if finding.is_none() {
            explain(content, violation);
        }
        finding.iter().chain(further).for_each(|finding| explain_finding(content, finding));
        if let Some(hint) = hint(content.file.recorded(), violation, arguments) {
            say!("  {hint}");
        }
    }
}

pub(super) fn print_facts(checked: &Checked, arguments: &HistoryArguments) {
    let is_surprising =
        |check: &Check| check.name == "repeatable-read" && check.conclusion.is_violated();
    let snapshots = checked.strongest.as_ref().zip(Isolation::of("snapshot-isolation"));
    if checked.checks.iter().any(is_surprising)
        && snapshots.is_some_and(|(all, level)| all.covers(level))
    {
        say!("  snapshot-isolation holds, which is what PostgreSQL means by repeatable read.");
    }
    facts(checked, arguments).iter().for_each(|sentence| say!("  {sentence}"));
}

/// A hint about an option whose absence may have caused the violation.
fn hint(
    recorded: &Recorded,
    violation: &Violation,
    arguments: &HistoryArguments,
) -> Option<&'static str> {
    let culprits =
        violation.culprits.iter().map(|place| &recorded.history.records[*place as usize]);
    let found = |matches: fn(&Option<consistency::Text>) -> bool| {
        culprits.clone().any(|record| match (&record.command, &record.answer) {
            (Command::Read, Answer::Found(value)) => matches(value),
            (Command::Transaction(steps), _) => steps
                .iter()
                .any(|step| matches!(step, Step::Read(_, Some(value)) if matches(value))),
            _ => false,
        })
    };
    // etcd's operations leave no doubt about nil or initial values.
    if recorded.subject.invariant.is_some() || recorded.format == Format::Robustness {
        None
    } else if violation.culprits.len() == 1
        && found(|value| value.as_ref().is_some_and(|it| it.starts_with('"')))
    {
        Some("A string differs from a number of the same spelling.")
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

/// Prints one operation with its line and client.
fn print_operation(content: &Content, place: u32) {
    let recorded = content.file.recorded();
    let record = &recorded.history.records[place as usize];
    let line = content.line(recorded.lines[place as usize]);
    let (client, what) = (client_name(recorded, record.client), short(&label(record), LABEL_MAX));
    let open = if record.returned.is_none() { ", never returned" } else { "" };
    say!("    {line}: client {client}: {what}{open}");
}

/// Prints a dependency cycle, the reason for each dependency, and the isolation levels that it rules out.
fn explain_finding(content: &Content, finding: &Finding) {
    match &finding.circle[..] {
        [] => {
            say!("  These cannot be together:");
            finding.culprits.iter().for_each(|place| print_operation(content, *place));
        }
        circle => {
            say!("  Each depends on the one before, and the first on the last:");
            for dependency in circle.iter().take(CULPRITS_MAX) {
                print_operation(content, dependency.from);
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

/// Prints the operations that cannot be ordered, and how far the longest valid order got.
fn explain(content: &Content, violation: &Violation) {
    let culprits = &violation.culprits;
    match content.file.recorded().subject.invariant {
        _ if culprits.is_empty() => {}
        Some(_) => say!("  These cannot be together:"),
        None => say!("  These cannot be ordered:"),
    }
    culprits.iter().take(CULPRITS_MAX).for_each(|place| print_operation(content, *place));
    if culprits.len() > CULPRITS_MAX {
        say!("    … and {} more", culprits.len() - CULPRITS_MAX);
    }
    let longest = violation.longest.records.len();
    if longest > 0 && output::mode().is_verbose {
        let (longest, tried) = (counted(longest, "operation"), violation.tried);
        say!(
            "  The longest order has {longest}; {tried} {} tried.",
            if tried == 1 { "was" } else { "were" }
        );
    }
}
