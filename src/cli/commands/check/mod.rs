//! `check`: documents that show runs, held to what they claim. Every scenario's text, link and element in
//! Markdown or HTML is run, and whatever no longer holds is told with its file and line.
//!
//! What is found: fenced blocks called `consensus`, HTML code blocks of that language, elements
//! `<consensus-playground …>`, links with `#v1.…`, and addresses with `?scenario=` or `?protocol=`.
//!
//! A document that begins with `chapter` is one of the course: its lessons are replayed, and its challenges
//! solved. So is a `.txt` file in which none of these is found, so that a chapter whose first word is
//! misspelled is not taken for prose that claims nothing.
//!
//! A task (docs/tasks.md), as a `.py` file, in a scenario or in a link, is graded. Each verdict is printed as
//! soon as it is known.

mod class;
mod find;
mod grading;
pub mod source;

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, value_parser};
use consensus_playground::course::{self, assignment};
use consensus_playground::input::check_address;
use consensus_playground::scenario::link::Link;
use consensus_playground::scenario::{Scenario, TextError, program, text, transcript};
use consensus_playground::timeline::Timeline;
use serde_json::json;

use self::find::{Claim, Found};
use self::grading::Graded;
pub(super) use self::grading::Verdict;
use crate::cli::{Diagnostic, Ending, child, input, output, say};

/// The longest document.
const DOCUMENT_BYTES_MAX: usize = 16 << 20;
/// The time for all searches of one task, unless another is given.
pub const TIME_LIMIT: Duration = Duration::from_secs(60);

/// The arguments of `check`.
#[derive(Args)]
pub struct CheckArguments {
    /// The files to check, or `-` for standard input.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// The teacher's task. The files are then answers to it: source code, or links, one on each line.
    #[arg(long, value_name = "FILE")]
    task: Option<PathBuf>,
    /// The time for one task, answer or source file (default: 60; with --task ten times that of the
    /// teacher's solution, and at least 10).
    #[arg(long, value_name = "SECONDS", value_parser = value_parser!(u32).range(1..))]
    time_limit: Option<u32>,
    /// Print one JSON object for each failure instead of text; with --task, for each answer and requirement.
    #[arg(long)]
    json: bool,
    /// With --task: print a CSV table with a row for each answer and requirement.
    #[arg(long, requires = "task", conflicts_with = "json")]
    csv: bool,
}

impl CheckArguments {
    fn time_limit(&self) -> Option<Duration> {
        self.time_limit.map(|seconds| Duration::from_secs(seconds.into()))
    }
}

/// A claim that does not hold.
struct Complaint {
    line: usize,
    message: String,
    /// True if it could not even be read.
    is_bad: bool,
}

/// The check of all documents, as far as it has come.
struct Report<'a> {
    arguments: &'a CheckArguments,
    /// The name of the present document.
    name: String,
    /// The number of scenarios and links.
    shown: usize,
    /// The number of lessons and challenges of chapters.
    items: usize,
    failed: usize,
    unreadable: usize,
    undecided: usize,
}

/// Checks documents; all of them, whatever is found in the first.
pub fn check(arguments: &CheckArguments) -> Result<Ending, Diagnostic> {
    if child::is_child() {
        return grading::serve();
    }
    if let Some(task) = &arguments.task {
        return class::check(task, arguments);
    }
    let name = String::new();
    let mut report =
        Report { arguments, name, shown: 0, items: 0, failed: 0, unreadable: 0, undecided: 0 };
    let mut unopened = None;
    for file in &arguments.files {
        report.name = file.display().to_string();
        let checked = match crate::cli::modules::is_module(file) {
            true => input::scenario(file).map(|scenario| report.module(&scenario)),
            false => input::read(file, DOCUMENT_BYTES_MAX, "a document")
                .map(|text| report.document(file, &text)),
        };
        if let Some(Diagnostic { message: earlier, .. }) =
            checked.err().and_then(|error| unopened.replace(error))
        {
            output::complain(&format!("error: {earlier}"));
        }
    }
    unopened.map_or_else(|| report.end(), Err)
}

/// True if a file is source code: by its name, or because it is a task and no document around one.
fn is_source(file: &Path, text: &str) -> bool {
    input::is_program(file)
        || assignment::is_task(text)
            && !is_prose(file)
            && !text.contains("```")
            && !is_chapter(text)
            && !files::opens_scenario(text)
            && find::claims(&file.to_string_lossy(), text).is_empty()
}

fn is_prose(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension != "txt")
}

/// The claims of a document; a scenario's text is one.
fn claims(file: &Path, text: &str) -> Vec<Found> {
    if is_prose(file) || !files::opens_scenario(text) {
        return find::claims(&file.to_string_lossy(), text);
    }
    vec![Found { line: 0, column: 1, claim: Claim::Text { text: text.to_owned(), is_block: true } }]
}

/// The source code in a link or a scenario's text, if it has any.
fn source_in(claim: &Claim) -> Result<Option<String>, String> {
    let scenario = match claim {
        Claim::Address(address) => match check_address(address)? {
            Some(link) => link.scenario,
            None => return Ok(None),
        },
        Claim::Text { text: source, .. } => {
            text::parse(source).map_err(|error| error.to_string())?
        }
        Claim::Mistake(_) => return Ok(None),
    };
    Ok(scenario
        .config
        .definition
        .filter(|it| it.design().is_some())
        .map(|it| it.source().to_string()))
}

impl Report<'_> {
    fn document(&mut self, file: &Path, text: &str) {
        if is_source(file, text) {
            self.shown += 1;
            let is_task = assignment::is_task(text);
            return match program::read(text) {
                Err(first) if !is_task || assignment::outline(text).is_ok() => {
                    self.complain(errors(text, first, 0))
                }
                Ok(scenario) if !is_task => self.program(&scenario),
                _ => self.task(text, None),
            };
        }
        let found = claims(file, text);
        let is_text = file.extension().is_some_and(|extension| extension == "txt");
        if is_chapter(text) || found.is_empty() && is_text {
            let (items, complaints) = chapter(text);
            self.items += items;
            return self.complain(complaints);
        }
        self.shown += found.len();
        for Found { line, claim, .. } in &found {
            match source_in(claim) {
                Ok(Some(source)) if assignment::is_task(&source) => self.task(&source, Some(*line)),
                _ => self.complain(complaints(*line, claim)),
            }
        }
    }

    fn module(&mut self, scenario: &Scenario) {
        self.shown += 1;
        self.program(scenario);
    }

    /// Checks source code that is no task.
    fn program(&mut self, scenario: &Scenario) {
        for (message, verdict) in source::check(scenario, self.time_limit()) {
            self.record(1, &message, verdict);
        }
    }

    fn time_limit(&self) -> Duration {
        self.arguments.time_limit().unwrap_or(TIME_LIMIT)
    }

    fn complain(&mut self, complaints: Vec<Complaint>) {
        for Complaint { line, message, is_bad } in complaints {
            self.record(line, &message, if is_bad { Verdict::Unreadable } else { Verdict::Failed });
        }
    }

    /// Counts and prints a finding.
    fn record(&mut self, line: usize, message: &str, verdict: Verdict) {
        match verdict {
            Verdict::Passed => {}
            Verdict::Undecided => self.undecided += 1,
            Verdict::Failed => self.failed += 1,
            Verdict::Changed | Verdict::Unreadable => self.unreadable += 1,
        }
        let (name, line) = (&self.name, line.max(1));
        if !self.arguments.json {
            say!("{name}:{line}: {message}");
        } else if verdict != Verdict::Passed {
            say!(
                "{}",
                json!({ "file": name, "line": line, "message": message, "verdict": verdict.word() })
            );
        }
    }

    /// Grades a task. Findings are told at the line of its link, or else at its own lines.
    fn task(&mut self, source: &str, link_line: Option<usize>) {
        for (line, message, verdict) in Graded::of(source, true, self.time_limit()).messages() {
            self.record(link_line.unwrap_or(line as usize), &message, verdict);
        }
    }

    fn end(&self) -> Result<Ending, Diagnostic> {
        let Report { shown, items, failed, unreadable, undecided, .. } = *self;
        if unreadable > 0 {
            let what = if unreadable == 1 { "place" } else { "places" };
            return Err(Diagnostic::new(format!("{unreadable} {what} cannot be read; see above")));
        }
        if !self.arguments.json {
            let part = |count: usize, what: &str| match count {
                0 => String::new(),
                _ => format!(", {count} {what}"),
            };
            let (lessons, open) =
                (part(items, "lessons and challenges"), part(undecided, "undecided"));
            say!("= {shown} scenarios and links{lessons} checked, {failed} failures{open}");
        }
        Ok(ending(failed, undecided))
    }
}

pub fn ending(failed: usize, undecided: usize) -> Ending {
    match (failed, undecided) {
        (0, 0) => Ending::Held,
        (0, _) => Ending::Limited,
        _ => Ending::Failed,
    }
}

/// True if the first line that says something begins a chapter.
fn is_chapter(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim);
    let first = lines.find(|line| !line.is_empty() && !line.starts_with('#'));
    first.is_some_and(|line| line.split_whitespace().next() == Some("chapter"))
}

/// Holds a chapter to what it says, as the tests hold those that ship; the number of its items, and what
/// is wrong.
fn chapter(text: &str) -> (usize, Vec<Complaint>) {
    let of = |line: u32, message, is_bad| Complaint { line: line as usize, message, is_bad };
    match course::parse(text) {
        Ok(chapter) => {
            let complaints = course::verify(&chapter).into_iter();
            let complaints = complaints.map(|found| of(found.line, found.message, false));
            (chapter.items.len(), complaints.collect())
        }
        Err(TextError { line, column, message }) => {
            (0, vec![of(line, format!("column {column}: {message}"), true)])
        }
    }
}

/// All errors of a text that follows so many lines of its document.
fn errors(text: &str, first: TextError, before: usize) -> Vec<Complaint> {
    let complaint = |TextError { line, column, message }| Complaint {
        line: before + line as usize,
        message: format!("column {column}: {message}"),
        is_bad: true,
    };
    program::all_errors(text, first).into_iter().map(complaint).collect()
}

fn complaints(line: usize, claim: &Claim) -> Vec<Complaint> {
    let bad = |line: usize, message: String| vec![Complaint { line, message, is_bad: true }];
    match claim {
        Claim::Text { text: source, is_block } => match text::parse(source) {
            Ok(scenario) => failures(&scenario, |failure| match is_block {
                true => line + line_of(source, failure),
                false => line,
            }),
            Err(first) if *is_block => errors(source, first, line),
            Err(error) => bad(line, error.to_string()),
        },
        Claim::Mistake(message) => bad(line, message.clone()),
        Claim::Address(address) => match check_address(address) {
            Ok(Some(Link { scenario, recorded })) => {
                let (report, end) = transcript::report_with_end(&scenario);
                let complaint = |message| Complaint { line, message, is_bad: false };
                let mut found: Vec<Complaint> =
                    report.failures.into_iter().map(complaint).collect();
                // A run that ended early would take as long again, and differ anyway.
                if let (Some(recorded), None) = (&recorded, end)
                    && let Ok(timeline) = Timeline::open(scenario)
                {
                    let differs = timeline.divergence(recorded).into_iter();
                    found.extend(differs.map(complaint));
                }
                found
            }
            Ok(None) => Vec::new(),
            Err(error) => bad(line, error),
        },
    }
}

/// The claims that a scenario's run breaks.
fn failures(scenario: &Scenario, line_of: impl Fn(&str) -> usize) -> Vec<Complaint> {
    let failures = transcript::report(scenario).failures.into_iter();
    failures.map(|message| Complaint { line: line_of(&message), message, is_bad: false }).collect()
}

/// The line in a scenario's text that a failure is about, from one; 0, which is the line that opens the
/// block, where none is.
fn line_of(source: &str, failure: &str) -> usize {
    let is_it = |line: &str| {
        let line = line.trim();
        !line.is_empty() && failure.strip_prefix(line).is_some_and(|rest| rest.starts_with(':'))
    };
    source.lines().position(is_it).map_or(0, |place| place + 1)
}
