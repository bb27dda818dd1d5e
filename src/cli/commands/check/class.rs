//! `check --task`: the answers of a class to one task, with a record for each answer and requirement.

use std::path::Path;
use std::time::{Duration, Instant};

use consensus_playground::course::assignment::{self, Assignment, Refusal};
use serde_json::json;

use super::grading::{EMPTY_GAPS, Graded, Outcome, SAMPLED, Verdict};
use super::{CheckArguments, DOCUMENT_BYTES_MAX, TIME_LIMIT, claims, ending, is_source, source_in};
use crate::cli::{Diagnostic, Ending, input, output, say};

/// An answer gets so many times the time of the teacher's solution, and at least the second.
const TIME_FACTOR: u32 = 10;
const TIME_MIN: Duration = Duration::from_secs(10);
/// The most characters of a student's name.
const NAME_MAX: usize = 100;
const NOT_THE_TASK: &str = "this is not the teacher's task";
const COLUMNS: &str = "file,line,name,task,requirement,verdict,reason";

/// The task that all answers must be to.
struct Teacher {
    task: Assignment,
    outline: String,
    time_limit: Duration,
}

/// One answer of a file.
struct Submission {
    line: usize,
    /// The words before its link.
    name: String,
    /// Its source code, or why it has none.
    source: Result<String, String>,
}

pub(super) fn check(task: &Path, arguments: &CheckArguments) -> Result<Ending, Diagnostic> {
    let teacher = Teacher::read(task, arguments.time_limit())?;
    if arguments.csv {
        say!("{COLUMNS}");
    }
    let mut verdicts = Vec::new();
    for file in &arguments.files {
        for submission in submissions(file) {
            let graded = teacher.grade(&submission);
            tell(&file.display().to_string(), &submission, &teacher.task, &graded, arguments);
            verdicts.push(graded.verdict());
        }
    }
    let count = |verdict| verdicts.iter().filter(|other| **other == verdict).count();
    let (passed, undecided) = (count(Verdict::Passed), count(Verdict::Undecided));
    let failed = verdicts.len() - passed - undecided;
    if !arguments.json && !arguments.csv {
        say!("= answers: {passed} passed, {failed} failed, {undecided} undecided");
    }
    Ok(ending(failed, undecided))
}

impl Teacher {
    fn read(file: &Path, time_limit: Option<Duration>) -> Result<Self, Diagnostic> {
        let name = file.display();
        let source = match &submissions(file)[..] {
            [only] => only.source.clone().map_err(|why| format!("--task: {why}"))?,
            all => return Err(format!("{name}: expected one task, found {}", all.len()).into()),
        };
        let task = assignment::read(&source).map_err(|error| format!("{name}: {error}"))?;
        let outline = assignment::outline(&source).unwrap_or_default();
        let mut teacher = Teacher { task, outline, time_limit: time_limit.unwrap_or(TIME_LIMIT) };
        if teacher.task.handout.is_none() {
            return Ok(teacher);
        }
        let begun = Instant::now();
        let graded = Graded::of(&source, true, teacher.time_limit.max(TIME_LIMIT));
        teacher.time_limit = time_limit.unwrap_or((begun.elapsed() * TIME_FACTOR).max(TIME_MIN));
        for (line, message, verdict) in graded.messages() {
            let message = format!("{name}:{line}: {message}");
            match verdict {
                Verdict::Passed => {}
                // No pass of such a task would mean anything.
                Verdict::Failed if message.contains(EMPTY_GAPS) => return Err(message.into()),
                Verdict::Unreadable => return Err(message.into()),
                _ => output::complain(&format!(
                    "warning: the teacher's solution does not pass: {message}"
                )),
            }
        }
        Ok(teacher)
    }

    fn grade(&self, submission: &Submission) -> Graded {
        let mut graded = match &submission.source {
            Ok(source) => self.grade_source(source),
            Err(why) => Graded::refused(Verdict::Unreadable, why.clone()),
        };
        // A record's own line is that of the submission in its file.
        if let Graded::Refused(Outcome { line: line @ 1.., reason, .. }) = &mut graded {
            *reason = format!("line {line} of the source code: {reason}");
        }
        graded
    }

    fn grade_source(&self, source: &str) -> Graded {
        // The texts themselves are compared: a checksum can be forged.
        match assignment::outline(source) {
            Ok(outline) if outline == self.outline => Graded::of(source, false, self.time_limit),
            Ok(_) | Err(Refusal::Changed(_)) => self.changed(source),
            Err(refusal) if assignment::is_task(source) => refusal.into(),
            Err(_) => Graded::refused(Verdict::Changed, NOT_THE_TASK.to_owned()),
        }
    }

    /// The refusal of a text that differs outside its gaps, with the first line that does.
    fn changed(&self, source: &str) -> Graded {
        let Some((line, expected)) = assignment::difference(source, &self.outline) else {
            return Graded::refused(
                Verdict::Changed,
                format!("{NOT_THE_TASK}: its blank lines or its line “#: checksum” differ"),
            );
        };
        let expected = expected.map_or("the end".to_owned(), |text| format!("“{}”", text.trim()));
        let reason = format!("{NOT_THE_TASK}: expected {expected}");
        Graded::Refused(Outcome { line, verdict: Verdict::Changed, reason })
    }
}

/// The answers in a file; at least one, so that no file goes without a record.
fn submissions(file: &Path) -> Vec<Submission> {
    let whole = |source| vec![Submission { line: 1, name: String::new(), source }];
    let text = match input::read(file, DOCUMENT_BYTES_MAX, "a document") {
        Ok(text) if is_source(file, &text) => return whole(Ok(text)),
        Ok(text) => text,
        Err(Diagnostic { message: why, .. }) => return whole(Err(why)),
    };
    let (lines, claims): (Vec<&str>, _) = (text.lines().collect(), claims(file, &text));
    let at = |line: usize, source| {
        let name = lines.get(line.wrapping_sub(1)).map_or(String::new(), |line| name_in(line));
        Submission { line: line.max(1), name, source }
    };
    let no_code = || "expected a link with source code".to_owned();
    let mut found: Vec<Submission> = claims
        .iter()
        .map(|found| {
            at(found.line, source_in(&found.claim).and_then(|code| code.ok_or_else(no_code)))
        })
        .collect();
    // An address that lost its end is somebody's answer, too.
    for (line, content) in (1..).zip(&lines) {
        if content.contains("://") && claims.iter().all(|found| found.line != line) {
            found.push(at(line, Err(no_code())));
        }
    }
    found.sort_by_key(|submission| submission.line);
    if found.is_empty() {
        return whole(Err(format!("{}: expected source code or links", file.display())));
    }
    found
}

/// The words of a line before its link, without the signs of a list or a table around them.
fn name_in(line: &str) -> String {
    let link = line.find("://").or(line.find("#v")).unwrap_or(0);
    let before =
        line[..link].rsplit_once([' ', '\t', ',', ';', '|', '(', '<']).unwrap_or_default().0;
    let before = before.trim_start().trim_start_matches("- ").trim_start_matches("* ");
    before
        .trim_matches([' ', '\t', ',', ';', ':', '|', '[', ']', '"'])
        .chars()
        .take(NAME_MAX)
        .collect()
}

fn tell(
    file: &str,
    submission: &Submission,
    task: &Assignment,
    graded: &Graded,
    arguments: &CheckArguments,
) {
    let Submission { line, name, .. } = submission;
    if !arguments.json && !arguments.csv {
        let name = if name.is_empty() { String::new() } else { format!("{name}: ") };
        for (_, message, _) in graded.messages() {
            say!("{file}:{line}: {name}{message}");
        }
        return;
    }
    let (outcomes, is_sampled) = match graded {
        Graded::Searched(task) => (task.requirements.clone(), task.is_sampled),
        Graded::Refused(outcome) => {
            (task.requirements.iter().map(|one| (one.name(), outcome.clone())).collect(), false)
        }
    };
    for (requirement, Outcome { verdict, reason, .. }) in &outcomes {
        let reason = if reason.is_empty() && is_sampled { SAMPLED } else { reason };
        let (task, verdict) = (&task.checksum, verdict.word());
        if arguments.csv {
            let rest = [name, task, requirement, verdict, reason].map(cell).join(",");
            say!("{},{line},{rest}", cell(file));
        } else {
            let record = json!({
                "file": file,
                "line": line,
                "name": name,
                "task": task,
                "requirement": requirement,
                "verdict": verdict,
                "reason": reason,
            });
            say!("{record}");
        }
    }
}

/// A text as a cell of CSV. An apostrophe keeps a spreadsheet from reading a formula, number or date.
fn cell(text: &str) -> String {
    let start = text.trim_start();
    let is_formula = start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    let is_number = start.contains(|c: char| c.is_ascii_digit())
        && start.chars().all(|c| c.is_ascii_digit() || "eE.,:/-+% ".contains(c));
    let guard = if is_formula || is_number { "'" } else { "" };
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}
