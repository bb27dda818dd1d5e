//! `check --task`: the answers of a class to one task, with a record for each answer and requirement.

use std::path::Path;
use std::time::{Duration, Instant};

use files::Kind;
use serde_json::json;
use stdx::conclusion::{Conclusion, Outcome};
use stdx::wording::counted;

use super::grading::{EMPTY_GAPS, Graded, Mark, SAMPLED};
use super::{CheckArguments, TIME_LIMIT, folder, source_of};
use crate::cli::input::Argument;
use crate::cli::{Diagnostic, output, report, say};
use crate::course::assignment::{self, Assignment, Refusal};
use crate::input::check_address;
use crate::input::find::{self, Claim};
use crate::scenario::{Scenario, text};

/// An answer gets so many times the time of the teacher's solution, and at least the second.
const TIME_FACTOR: u32 = 10;
const TIME_MIN: Duration = Duration::from_secs(10);
/// The most characters of a student's name.
const NAME_MAX: usize = 100;
const NOT_THE_TASK: &str = "this is not the teacher's task";
const NO_CODE: &str = "expected a link with source code";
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

pub(super) fn grade_all(
    task: &Path,
    arguments: &CheckArguments,
    time_limit: Option<Duration>,
) -> Result<Conclusion, Diagnostic> {
    let files: Vec<_> =
        arguments.inputs.iter().flat_map(|input| folder::files(input)).collect::<Result<_, _>>()?;
    let teacher = Teacher::read(task, time_limit)?;
    if arguments.csv {
        say!("{COLUMNS}");
    }
    let mut answers = Vec::new();
    for file in &files {
        for submission in submissions(file) {
            let graded = teacher.grade(&submission);
            print(&file.display().to_string(), &submission, &teacher.task, &graded, arguments);
            answers.push(graded.conclusion());
        }
    }
    let count = |outcome| answers.iter().filter(|answer| answer.outcome() == outcome).count();
    Ok(Conclusion::of_all(&answers).with_summary(format!(
        "{}: {} passed, {} failed, {} inconclusive.",
        counted(answers.len(), "answer"),
        count(Outcome::Holds),
        count(Outcome::Violated),
        count(Outcome::Inconclusive)
    )))
}

impl Teacher {
    fn read(file: &Path, time_limit: Option<Duration>) -> Result<Self, Diagnostic> {
        let name = file.display();
        let source = match &submissions(file)[..] {
            [only] => only.source.clone().map_err(|why| format!("--task: {why}"))?,
            all => return Err(format!("{name}: expected one task, found {}", all.len()).into()),
        };
        let task = assignment::read(&source).map_err(|error| {
            Diagnostic::new(error.message).at(&name.to_string(), &source, error.line, error.column)
        })?;
        let outline = assignment::outline(&source).unwrap_or_default();
        let mut teacher = Teacher { task, outline, time_limit: time_limit.unwrap_or(TIME_LIMIT) };
        if teacher.task.handout.is_none() {
            return Ok(teacher);
        }
        let begun = Instant::now();
        let graded = Graded::of(&source, true, teacher.time_limit.max(TIME_LIMIT));
        teacher.time_limit = time_limit.unwrap_or((begun.elapsed() * TIME_FACTOR).max(TIME_MIN));
        for (message, mark) in graded.messages() {
            let error = Diagnostic::new(&message).at(&name.to_string(), &source, mark.line, 0);
            // If empty gaps pass, no pass of the task means anything.
            if mark.is_refusal() || mark.conclusion.is_violated() && message.contains(EMPTY_GAPS) {
                return Err(error);
            } else if !mark.conclusion.holds() {
                report::warning(&format!("the teacher's solution does not pass: {error}"));
            }
        }
        Ok(teacher)
    }

    fn grade(&self, submission: &Submission) -> Graded {
        let mut graded = match &submission.source {
            Ok(source) => self.grade_source(source),
            Err(why) => Graded::Refused(Mark::unreadable(0, why.clone())),
        };
        // A record's own line is that of the submission in its file.
        if let Graded::Refused(Mark { line: line @ 1.., conclusion }) = &mut graded {
            let reason = &conclusion.reasons()[0];
            *conclusion = Conclusion::violated(
                &reason.kind,
                format!("line {line} of the source code: {}", reason.text),
            );
        }
        graded
    }

    fn grade_source(&self, source: &str) -> Graded {
        // The texts themselves are compared: a checksum can be forged.
        match assignment::outline(source) {
            Ok(outline) if outline == self.outline => Graded::of(source, false, self.time_limit),
            Ok(_) | Err(Refusal::Changed(_)) => self.changed(source),
            Err(refusal) if assignment::is_task(source) => refusal.into(),
            Err(_) => Graded::Refused(Mark::changed(0, NOT_THE_TASK.to_owned())),
        }
    }

    /// The refusal of a text that differs outside its gaps, with the first line that does.
    fn changed(&self, source: &str) -> Graded {
        let Some((line, expected)) = assignment::difference(source, &self.outline) else {
            return Graded::Refused(Mark::changed(
                0,
                format!("{NOT_THE_TASK}: its blank lines or its line “#: checksum” differ"),
            ));
        };
        let expected = expected.map_or("the end".to_owned(), |text| format!("“{}”", text.trim()));
        let reason = format!("{NOT_THE_TASK}: expected {expected}");
        Graded::Refused(Mark::changed(line, reason))
    }
}

/// The answers in a file; at least one, so that no file goes without a record.
fn submissions(file: &Path) -> Vec<Submission> {
    let whole = |source| vec![Submission { line: 1, name: String::new(), source }];
    let code_of = |scenario: &Scenario| source_of(scenario).ok_or_else(|| NO_CODE.to_owned());
    let input = match Argument::open(file).and_then(Argument::into_text) {
        Ok(input) => input,
        Err(error) => return whole(Err(error.to_string())),
    };
    let claims = find::claims(&input.name, &input.content);
    let is_bare_link = input.kind == Kind::Link && claims.is_empty();
    if matches!(input.kind, Kind::Source | Kind::Task) {
        return whole(Ok(input.content));
    } else if is_bare_link || matches!(input.kind, Kind::Scenario | Kind::Export | Kind::Replay) {
        let run = Argument::Text(input).parse().map_err(|errors| errors[0].to_string());
        return whole(run.and_then(|run| code_of(&run.scenario)));
    }
    let lines: Vec<&str> = input.content.lines().collect();
    let at = |line: usize, source| {
        let name = lines.get(line.wrapping_sub(1)).map_or(String::new(), |line| name_in(line));
        Submission { line: line.max(1), name, source }
    };
    let source_in = |claim: &Claim| match claim {
        Claim::Address(address) => code_of(&check_address(address)?.ok_or(NO_CODE)?.scenario),
        Claim::Text { text, .. } => code_of(&text::parse(text).map_err(|error| error.to_string())?),
        Claim::Mistake(message) => Err(message.clone()),
    };
    let mut found: Vec<Submission> =
        claims.iter().map(|found| at(found.line, source_in(&found.claim))).collect();
    // An address that lost its end is somebody's answer, too.
    for (line, content) in (1..).zip(&lines) {
        if content.contains("://") && claims.iter().all(|found| found.line != line) {
            found.push(at(line, Err(NO_CODE.to_owned())));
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

fn print(
    file: &str,
    submission: &Submission,
    task: &Assignment,
    graded: &Graded,
    arguments: &CheckArguments,
) {
    let Submission { line, name, .. } = submission;
    if !arguments.json && !arguments.csv {
        let name = if name.is_empty() { String::new() } else { format!("{name}: ") };
        for (message, mark) in graded.messages() {
            output::styled(
                report::style(mark.conclusion.outcome()),
                &format!("{file}:{line}"),
                &format!(": {name}{message}"),
            );
        }
        return;
    }
    let (marks, is_sampled) = match graded {
        Graded::Searched(task) => (task.requirements.clone(), task.is_sampled),
        Graded::Refused(mark) => {
            (task.requirements.iter().map(|one| (one.name(), mark.clone())).collect(), false)
        }
    };
    for (requirement, mark) in &marks {
        let reason = if mark.conclusion.holds() && is_sampled { SAMPLED } else { mark.reason() };
        let (task, verdict) = (&task.checksum, mark.word());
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
            report::json(record, Some(&mark.conclusion));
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
