//! The text that `sql` prints.

use sql::{LockStatus, Outcomes, Run, Server, Tally, row_text};
use stdx::wording::counted;

use super::Linker;
use crate::modules::replay_command;
use crate::{report, say};

/// The maximum number of rows listed per table, and of locks listed. `--json` prints them all.
const LISTED_MAX: usize = 20;
/// The most outcomes that are printed.
const OUTCOMES_MAX: usize = 4;
const INDENT: &str = "        ";

pub fn outcomes(outcomes: &Outcomes, has_locks: bool, linker: &Linker) {
    let all = outcomes.distinct();
    let count = format!("{}{}", if outcomes.is_complete() { "" } else { "at least " }, all.len());
    for (number, one) in (1..).zip(&all).take(OUTCOMES_MAX) {
        if all.len() > 1 {
            let likeliest = if number == 1 { ", the likeliest" } else { "" };
            report::transcript(&[format!("# Outcome {number} of {count}{likeliest}")]);
        }
        run(one, has_locks, linker);
    }
    if all.len() > 1 || !outcomes.is_complete() {
        report::note(
            "a real server chooses its plans, the victim of a deadlock, and the order in which waiters wake",
        );
    }
    if all.len() > OUTCOMES_MAX {
        report::note("--json has the other outcomes");
    }
}

pub fn orders(tally: &Tally, has_locks: bool, linker: &Linker) {
    let faults = [("deadlocks", &tally.deadlock), ("is not serializable", &tally.not_serializable)];
    for (fault, class) in faults {
        if let Some(example) = &class.example {
            report::transcript(&[format!("# An order that {fault}")]);
            run(example, has_locks, linker);
        }
    }
    if tally.error.count > 0 {
        let (count, orders) = (tally.error.count, counted(tally.orders, "order"));
        report::note(&format!(
            "in {count} of {orders} a statement gets an error that the client must handle"
        ));
    }
}

fn run(run: &Run, has_locks: bool, linker: &Linker) {
    let (script, entries) = (run.script(), run.transcript().entries);
    for (number, ((step, entry), server)) in (1..).zip(run.steps().zip(entries).zip(run.servers()))
    {
        let name = &script.connections()[step.connection];
        say!("{number:>2}  {name}: {}", script.statements()[step.statement].text());
        let scan = run.server().access(step.statement).map(|it| format!(" [{}]", it.description()));
        say!("{INDENT}{}{}", entry.result, scan.unwrap_or_default());
        if has_locks {
            locks(&server);
        }
    }
    say!("");
    for (name, rows) in run.server().tables() {
        let listed =
            Vec::from_iter(rows.iter().take(LISTED_MAX).map(|row| row_text(row))).join(", ");
        match rows.len() {
            0 => say!("{name}: no rows"),
            1..=LISTED_MAX => say!("{name}: {listed}"),
            count => say!("{name}: {listed}, and {} more", count - LISTED_MAX),
        }
    }
    let verdict = run.verdict();
    match verdict.anomaly.filter(|_| !verdict.facts.has_deadlock) {
        Some(_) => say!("{}", verdict.sentence),
        None => say!("Result: {}. {}", verdict.label, verdict.sentence),
    }
    if let Some(link) = linker.link(run) {
        say!("{}", replay_command(link));
    }
    say!("");
}

fn locks(server: &Server) {
    let locks = server.locks();
    for (connection, lock) in locks.iter().take(LISTED_MAX) {
        let verb = if lock.status == LockStatus::Waiting { "waits for" } else { "holds" };
        let name = &server.script().connections()[*connection];
        say!("{INDENT}| {name} {verb} {}", lock.description());
    }
    if locks.len() > LISTED_MAX {
        say!("{INDENT}| and {} more", locks.len() - LISTED_MAX);
    }
}
