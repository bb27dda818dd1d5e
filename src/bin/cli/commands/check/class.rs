//! `check --task`: grades the answers of a class of students to one task, with a record for each answer and
//! requirement.

use std::path::Path;
use std::time::{Duration, Instant};

use serde_json::json;
use stdx::conclusion::{Conclusion, IGNORED, Outcome};
use stdx::wording::counted;

use super::folder::{self, Entry};
use super::grading::{EMPTY_GAPS, Graded, Mark, SAMPLED};
use super::submissions::{self, Submission, Submissions};
use super::{CheckArguments, TIME_LIMIT};
use crate::{Diagnostic, output, report, say};
use consensus_playground::course::assignment::{self, Assignment, Refusal};

/// The default time limit for an answer, as a multiple of the time that grading the teacher's solution took.
/// The limit is at least `TIME_MIN`.
const TIME_FACTOR: u32 = 10;
const TIME_MIN: Duration = Duration::from_secs(10);
const NOT_THE_TASK: &str = "this is not the teacher's task";
const COLUMNS: &str = "file,line,name,task,requirement,verdict,reason";

/// The teacher's task, against which all answers are graded.
struct Teacher {
    task: Assignment,
    outline: String,
    time_limit: Duration,
}

pub(super) fn grade_all(
    task: &Path,
    arguments: &CheckArguments,
    time_limit: Option<Duration>,
) -> Result<Conclusion, Diagnostic> {
    let (mut files, mut omitted) = (Vec::new(), Vec::new());
    for entry in arguments.inputs.iter().flat_map(|input| folder::entries(input)) {
        match entry? {
            Entry::File(path) => files.push(path),
            Entry::Skipped(path, why) => omitted.push(format!("{}: {why}", path.display())),
        }
    }
    // The JSON output has no record for a skipped file, so warn about it instead.
    omitted.iter().filter(|_| output::mode().is_json).for_each(|skipped| report::warning(skipped));
    let mapping = arguments.mapping.read()?;
    submissions::check_mapping(&mapping)?;
    let teacher = Teacher::read(task, time_limit)?;
    if arguments.csv {
        say!("{COLUMNS}");
    }
    let mut answers = Vec::new();
    for file in &files {
        let Submissions { all, omissions } = submissions::read(file, Some(&mapping))?;
        let file = file.display().to_string();
        for submission in all {
            let graded = teacher.grade(&submission);
            print(&file, &omissions, &submission, &teacher.task, &graded, arguments);
            answers.push(graded.conclusion());
        }
        omitted.extend(omissions.iter().map(|omission| format!("{file}: {omission}")));
    }
    // The CSV output has no verdict line that could list the omissions, so warn about them instead.
    omitted.iter().filter(|_| arguments.csv).for_each(|omission| report::warning(omission));
    let count = |outcome| answers.iter().filter(|answer| answer.outcome() == outcome).count();
    Ok(Conclusion::of_all(&answers).omitting(IGNORED, omitted).with_summary(format!(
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
        let source = match &submissions::read(file, None)?.all[..] {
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
            // If the task passes with its gaps left empty, a passing answer would prove nothing.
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
        // The record's line field is the submission's line in its file, so the source line goes into the
        // text.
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
        // Compare the text outside the gaps itself, because a checksum can be forged.
        match assignment::outline(source) {
            Ok(outline) if outline == self.outline => Graded::of(source, false, self.time_limit),
            Ok(_) | Err(Refusal::Changed(_)) => self.changed(source),
            Err(refusal) if assignment::is_task(source) => refusal.into(),
            Err(_) => Graded::Refused(Mark::changed(0, NOT_THE_TASK.to_owned())),
        }
    }

    /// Rejects an answer that differs from the task outside the gaps to be filled in, naming the first line
    /// that differs.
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

fn print(
    file: &str,
    omissions: &[String],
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
            let conclusion = mark.conclusion.clone().omitting(IGNORED, omissions.to_vec());
            report::json(record, Some(&conclusion));
        }
    }
}

/// Formats text as a CSV cell. An apostrophe keeps a spreadsheet from reading it as a formula, number or
/// date.
fn cell(text: &str) -> String {
    let start = text.trim_start();
    let is_formula = start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    let is_number = start.contains(|c: char| c.is_ascii_digit())
        && start.chars().all(|c| c.is_ascii_digit() || "eE.,:/-+% ".contains(c));
    let guard = if is_formula || is_number { "'" } else { "" };
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}
