//! Grading one task within limits of time and memory.
//!
//! The searches run in a child process, so that no answer can stall or end the check of the others. The child
//! gets the source code as one line of JSON, and answers with a [`Message`] on each line.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use consensus_playground::course::assignment::{self, Grade, Refusal};
use consensus_playground::scenario::TextError;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::cli::memory::MemoryLimit;
use crate::cli::{Diagnostic, Ending, child, say};

/// The name of the requirement that a teacher's text has beside those of its task.
pub(super) const EMPTY_GAPS: &str = "with empty gaps";
pub(super) const SAMPLED: &str = "a random range was too large to try every outcome";
const NO_MEMORY: &str = "the search ran out of memory";
/// The stack of a search: as large as that of a main thread.
const STACK_BYTES: usize = 8 << 20;
/// How often a child looks at its memory.
const MEMORY_PERIOD: Duration = Duration::from_millis(50);

/// The verdict on a requirement or on a whole answer, from the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(in crate::cli) enum Verdict {
    Passed,
    Undecided,
    Failed,
    Changed,
    Unreadable,
}

impl Verdict {
    pub fn word(self) -> &'static str {
        match self {
            Verdict::Passed => "passed",
            Verdict::Undecided => "undecided",
            Verdict::Failed => "failed",
            Verdict::Changed => "changed",
            Verdict::Unreadable => "unreadable",
        }
    }
}

/// A verdict with its reason, and the line of the source code that it is about, or 0.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Outcome {
    pub line: u32,
    pub verdict: Verdict,
    pub reason: String,
}

/// The result of grading.
pub(super) enum Graded {
    /// No requirement was searched, for this reason.
    Refused(Outcome),
    Searched(Task),
}

/// A task that could be read.
#[derive(Serialize, Deserialize)]
pub(super) struct Task {
    pub checksum: String,
    /// True if a search met a random choice with too many outcomes to try.
    pub is_sampled: bool,
    /// Its requirements by name. One is undecided until its search has ended.
    pub requirements: Vec<(String, Outcome)>,
}

/// What a child tells: first the task, then the verdict and reason for each requirement by its index.
#[derive(Serialize, Deserialize)]
enum Message {
    Task(Task),
    Grade(usize, Verdict, String),
    Unreadable(u32, String),
    Sampled,
    NoMemory,
}

impl From<Refusal> for Graded {
    fn from(refusal: Refusal) -> Self {
        let verdict = match refusal {
            Refusal::Changed(_) => Verdict::Changed,
            Refusal::Forbidden(_) => Verdict::Failed,
            _ => Verdict::Unreadable,
        };
        let TextError { line, message, .. } = refusal.into();
        Graded::Refused(Outcome { line, verdict, reason: message })
    }
}

impl Graded {
    pub fn refused(verdict: Verdict, reason: String) -> Self {
        Graded::Refused(Outcome { line: 0, verdict, reason })
    }

    /// Grades source code. With `tries_empty_gaps` a teacher's text must also fail without its solution.
    pub fn of(source: &str, tries_empty_gaps: bool, limit: Duration) -> Self {
        if let Err(refusal) = assignment::outline(source) {
            return refusal.into();
        }
        in_child(&json!([source, tries_empty_gaps]).to_string(), limit).unwrap_or_else(|error| {
            Graded::refused(Verdict::Undecided, format!("the search could not be started: {error}"))
        })
    }

    /// The worst of its verdicts.
    pub fn verdict(&self) -> Verdict {
        match self {
            Graded::Refused(outcome) => outcome.verdict,
            Graded::Searched(task) => {
                let verdicts = task.requirements.iter().map(|(_, outcome)| outcome.verdict);
                verdicts.max().unwrap_or(Verdict::Undecided)
            }
        }
    }

    /// It in words, each with its line: that it passed, or each requirement that it did not.
    pub fn messages(&self) -> Vec<(u32, String, Verdict)> {
        let Task { checksum, is_sampled, requirements } = match self {
            Graded::Refused(Outcome { line, verdict, reason }) => {
                return vec![((*line).max(1), reason.clone(), *verdict)];
            }
            Graded::Searched(task) => task,
        };
        let limit = if *is_sampled { format!(" ({SAMPLED})") } else { String::new() };
        if self.verdict() == Verdict::Passed {
            return vec![(1, format!("task {checksum} passed{limit}"), Verdict::Passed)];
        }
        let message = |(name, Outcome { line, verdict, reason }): &(String, Outcome)| {
            let open = if *verdict == Verdict::Undecided { "undecided: " } else { "" };
            (*line, format!("task {checksum}: {name}: {open}{reason}{limit}"), *verdict)
        };
        requirements
            .iter()
            .map(message)
            .filter(|(.., verdict)| *verdict != Verdict::Passed)
            .collect()
    }
}

/// The reason why a check has no verdict after so much time.
pub(super) fn time_is_over(limit: Duration) -> String {
    format!("the limit of {} s was reached (--time-limit raises it)", limit.as_secs())
}

/// Has a child grade a request, and ends it when the time is over.
fn in_child(request: &str, limit: Duration) -> std::io::Result<Graded> {
    let deadline = Instant::now() + limit;
    let mut command = child::command()?;
    command.args(["check", "-"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = command.spawn()?;
    let (sender, messages) = mpsc::channel();
    if let (Some(input), Some(output)) = (child.stdin.as_mut(), child.stdout.take()) {
        // If the child is gone, its messages end.
        let _ = writeln!(input, "{request}");
        std::thread::spawn(move || {
            let mut lines = BufReader::new(output).lines().map_while(Result::ok);
            lines
                .try_for_each(|line| sender.send(serde_json::from_str::<Message>(&line).ok()?).ok())
        });
    }
    let mut graded = Graded::refused(Verdict::Undecided, String::new());
    let why = loop {
        match (
            messages.recv_timeout(deadline.saturating_duration_since(Instant::now())),
            &mut graded,
        ) {
            (Ok(Message::Task(task)), _) => graded = Graded::Searched(task),
            (Ok(Message::Grade(index, verdict, reason)), Graded::Searched(task)) => {
                if let Some((_, outcome)) = task.requirements.get_mut(index) {
                    *outcome = Outcome { line: outcome.line, verdict, reason };
                }
            }
            (Ok(Message::Unreadable(line, reason)), _) => {
                graded = Graded::Refused(Outcome { line, verdict: Verdict::Unreadable, reason });
                break String::new();
            }
            (Ok(Message::Sampled), Graded::Searched(task)) => task.is_sampled = true,
            (Ok(Message::NoMemory), _) => break NO_MEMORY.to_owned(),
            (Err(RecvTimeoutError::Timeout), _) => break time_is_over(limit),
            _ => break "the search broke off; it may have run out of memory".to_owned(),
        }
    };
    let _ = child.kill();
    child.wait()?;
    let explain = |outcome: &mut Outcome| {
        if outcome.verdict == Verdict::Undecided && outcome.reason.is_empty() {
            outcome.reason = why.clone();
        }
    };
    match &mut graded {
        Graded::Refused(outcome) => explain(outcome),
        Graded::Searched(task) => task.requirements.iter_mut().for_each(|(_, one)| explain(one)),
    }
    Ok(graded)
}

fn send(message: &Message) {
    say!("{}", json!(message));
}

/// The work of a child.
pub(super) fn serve() -> Result<Ending, Diagnostic> {
    let request = std::io::stdin().lines().next().and_then(Result::ok).unwrap_or_default();
    let (source, tries_empty_gaps): (String, bool) = serde_json::from_str(&request)
        .map_err(|error| format!("expected a task to grade: {error}"))?;
    // The input ends when the parent does.
    std::thread::spawn(|| {
        let _ = std::io::stdin().lines().next();
        std::process::exit(3);
    });
    std::thread::spawn(|| {
        let limit = MemoryLimit::new(None);
        while !limit.is_reached() {
            std::thread::sleep(MEMORY_PERIOD);
        }
        send(&Message::NoMemory);
    });
    search(&source, tries_empty_gaps).unwrap_or_else(unreadable);
    Ok(Ending::Held)
}

fn unreadable(TextError { line, message, .. }: TextError) {
    send(&Message::Unreadable(line, message));
}

fn search(source: &str, tries_empty_gaps: bool) -> Result<(), TextError> {
    let mut task = assignment::read(source)?;
    task.handout = task.handout.filter(|_| tries_empty_gaps);
    let names = task.requirements.iter().map(|requirement| (requirement.name(), requirement.line));
    let names = names.chain(task.handout.as_ref().map(|_| (EMPTY_GAPS.to_owned(), 1)));
    let open = |line| Outcome { line, verdict: Verdict::Undecided, reason: String::new() };
    send(&Message::Task(Task {
        checksum: task.checksum.clone(),
        is_sampled: false,
        requirements: names.map(|(name, line)| (name, open(line))).collect(),
    }));
    let grade = |index: usize| {
        let grade = match task.requirements.get(index) {
            Some(requirement) => assignment::search(&task, requirement).map(|search| {
                if search.report().is_some_and(|report| report.is_sampled) {
                    send(&Message::Sampled);
                }
                Some(Grade::of(&*search, requirement.is_goal))
            }),
            None => Ok(assignment::grade_handout(&task).map(|grade| (grade, None))),
        };
        let (verdict, reason) = match grade {
            Ok(Some((Grade::Met, _))) => (Verdict::Passed, String::new()),
            Ok(Some((Grade::Failed(why), _))) => (Verdict::Failed, why),
            Ok(Some((Grade::Undecided, doubt))) => (
                Verdict::Undecided,
                doubt.unwrap_or_else(|| "the search reached a limit".to_owned()),
            ),
            Ok(None) => return,
            Err(error) => return unreadable(error),
        };
        send(&Message::Grade(index, verdict, reason));
    };
    // Side by side, so that an endless search does not hide what a short one finds.
    std::thread::scope(|scope| {
        for index in 0..=task.requirements.len() {
            let thread = std::thread::Builder::new().stack_size(STACK_BYTES);
            if thread.spawn_scoped(scope, move || grade(index)).is_err() {
                grade(index);
            }
        }
    });
    Ok(())
}
