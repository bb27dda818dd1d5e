//! Grades one task within limits of time and memory.
//!
//! The searches run in a child process, so that no answer can stall or end the check of the others. The child
//! gets the source code as one line of JSON, and answers with a [`Message`] on each line.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use serde_json::json;
use stdx::conclusion::{Conclusion, INTERRUPTED, LIMIT, Outcome};

use crate::memory::MemoryLimit;
use crate::{Diagnostic, Ending, child, say};
use consensus_playground::course::assignment::{self, Refusal};
use consensus_playground::scenario::TextError;

/// The name of the extra requirement on a teacher's file: the task must fail when its gaps are left empty.
pub(super) const EMPTY_GAPS: &str = "with empty gaps";
pub(super) const SAMPLED: &str = "a random range was too large to try every outcome";
/// The kinds of reason for an answer that is refused without a search.
const UNREADABLE: &str = "unreadable";
const CHANGED: &str = "changed";
/// The stack size of a search thread, which is as large as that of a main thread.
const STACK_BYTES: usize = 8 << 20;
/// The time between a child's checks of its memory use.
const MEMORY_PERIOD: Duration = Duration::from_millis(50);

/// A grading result: a conclusion, and the line of the source code that it is about (0 if none).
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Mark {
    pub line: u32,
    pub conclusion: Conclusion,
}

impl Mark {
    pub fn new(line: u32, conclusion: Conclusion) -> Self {
        Mark { line, conclusion }
    }

    pub fn unreadable(line: u32, reason: String) -> Self {
        Mark::new(line, Conclusion::violated(UNREADABLE, reason))
    }

    pub fn changed(line: u32, reason: String) -> Self {
        Mark::new(line, Conclusion::violated(CHANGED, reason))
    }

    pub fn is_refusal(&self) -> bool {
        [UNREADABLE, CHANGED].contains(&self.kind())
    }

    fn kind(&self) -> &str {
        &self.conclusion.reasons()[0].kind
    }

    /// The value of the field `verdict` in JSON and CSV output.
    pub fn word(&self) -> &str {
        match self.conclusion.outcome() {
            _ if self.is_refusal() => self.kind(),
            Outcome::Holds => "passed",
            Outcome::Violated => "failed",
            _ => "undecided",
        }
    }

    /// The reason why the answer did not pass; empty if it passed.
    pub fn reason(&self) -> &str {
        if self.conclusion.holds() { "" } else { self.conclusion.reasons()[0].text.as_str() }
    }
}

/// The result of grading.
pub(super) enum Graded {
    /// The answer was rejected before any requirement was searched.
    Refused(Mark),
    Searched(Task),
}

/// The grading results for a task whose source code could be read.
pub(super) struct Task {
    pub checksum: String,
    /// True if a search met a random choice with too many outcomes to try.
    pub is_sampled: bool,
    /// The name and result of each requirement.
    pub requirements: Vec<(String, Mark)>,
}

/// A message from the grading child process, which sends the task first and then the conclusions in any
/// order.
#[derive(Serialize, Deserialize)]
enum Message {
    /// The checksum, and the name and line of each requirement.
    Task(String, Vec<(String, u32)>),
    /// The index of a requirement, and its conclusion.
    Concluded(usize, Conclusion),
    Refused(Mark),
    Sampled,
    NoMemory,
}

impl From<Refusal> for Graded {
    fn from(refusal: Refusal) -> Self {
        let kind = match refusal {
            Refusal::Changed(_) => CHANGED,
            Refusal::Forbidden(_) => "forbidden",
            _ => UNREADABLE,
        };
        let TextError { line, message, .. } = refusal.into();
        Graded::Refused(Mark::new(line, Conclusion::violated(kind, message)))
    }
}

impl Graded {
    /// Grades source code. `tries_empty_gaps` is for a teacher's file, and also requires that the task fails
    /// without its solution.
    pub fn of(source: &str, tries_empty_gaps: bool, limit: Duration) -> Self {
        if let Err(refusal) = assignment::outline(source) {
            return refusal.into();
        }
        in_child(&json!([source, tries_empty_gaps]).to_string(), limit).unwrap_or_else(|error| {
            let reason = format!("the search could not be started: {error}");
            Graded::Refused(Mark::new(0, Conclusion::inconclusive(INTERRUPTED, reason)))
        })
    }

    pub fn conclusion(&self) -> Conclusion {
        match self {
            Graded::Refused(mark) => mark.conclusion.clone(),
            Graded::Searched(task) => {
                Conclusion::of_all(task.requirements.iter().map(|(_, mark)| &mark.conclusion))
            }
        }
    }

    /// One message for a pass or a refusal, or else one for each requirement that is not met.
    pub fn messages(&self) -> Vec<(String, Mark)> {
        let Task { checksum, is_sampled, requirements } = match self {
            Graded::Refused(mark) => return vec![(mark.reason().to_owned(), mark.clone())],
            Graded::Searched(task) => task,
        };
        let limit = if *is_sampled { format!(" ({SAMPLED})") } else { String::new() };
        if self.conclusion().holds() {
            return vec![(
                format!("task {checksum} passed{limit}"),
                Mark::new(1, self.conclusion()),
            )];
        }
        let message = |(name, mark): &(String, Mark)| {
            let open = if mark.conclusion.is_violated() { "" } else { "inconclusive: " };
            (format!("task {checksum}: {name}: {open}{}{limit}", mark.reason()), mark.clone())
        };
        requirements.iter().filter(|(_, mark)| !mark.conclusion.holds()).map(message).collect()
    }
}

pub(super) fn time_is_over(limit: Duration) -> String {
    format!("the limit of {} s was reached (--time-limit raises it)", limit.as_secs())
}

/// Grades a request in a child process, and kills the child when the time limit is reached.
fn in_child(request: &str, limit: Duration) -> std::io::Result<Graded> {
    let deadline = Instant::now() + limit;
    let mut command = child::command()?;
    command.args(["check", "-"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = command.spawn()?;
    let (sender, messages) = mpsc::channel();
    if let (Some(input), Some(output)) = (child.stdin.as_mut(), child.stdout.take()) {
        // A write error can be ignored: if the child has died, this shows as the end of its messages.
        let _ = writeln!(input, "{request}");
        std::thread::spawn(move || {
            let mut lines = BufReader::new(output).lines().map_while(Result::ok);
            lines
                .try_for_each(|line| sender.send(serde_json::from_str::<Message>(&line).ok()?).ok())
        });
    }
    let graded = collect(
        || messages.recv_timeout(deadline.saturating_duration_since(Instant::now())),
        limit,
    );
    let _ = child.kill();
    child.wait()?;
    Ok(graded)
}

/// Reads a child's messages. If they stop early, each requirement that has no conclusion yet gets the reason
/// why they stopped.
fn collect(receive: impl Fn() -> Result<Message, RecvTimeoutError>, limit: Duration) -> Graded {
    let (mut task, mut concluded, mut is_sampled) = (None, BTreeMap::new(), false);
    let (kind, reason) = loop {
        match receive() {
            Ok(Message::Task(checksum, requirements)) => task = Some((checksum, requirements)),
            Ok(Message::Concluded(index, conclusion)) => drop(concluded.insert(index, conclusion)),
            Ok(Message::Refused(mark)) => return Graded::Refused(mark),
            Ok(Message::Sampled) => is_sampled = true,
            Ok(Message::NoMemory) => break (LIMIT, "the search ran out of memory".to_owned()),
            Err(RecvTimeoutError::Timeout) => break (LIMIT, time_is_over(limit)),
            Err(_) => {
                break (
                    INTERRUPTED,
                    "the search broke off; it may have run out of memory".to_owned(),
                );
            }
        }
    };
    let unfinished = Conclusion::inconclusive(kind, reason);
    let Some((checksum, requirements)) = task else {
        return Graded::Refused(Mark::new(0, unfinished));
    };
    let mark = |(index, (name, line))| {
        (name, Mark::new(line, concluded.get(&index).unwrap_or(&unfinished).clone()))
    };
    let requirements = requirements.into_iter().enumerate().map(mark).collect();
    Graded::Searched(Task { checksum, is_sampled, requirements })
}

fn send(message: &Message) {
    say!("{}", json!(message));
}

/// The entry point of the child process, which reads a request and grades it.
pub(super) fn serve() -> Result<Ending, Diagnostic> {
    let request = std::io::stdin().lines().next().and_then(Result::ok).unwrap_or_default();
    let (source, tries_empty_gaps): (String, bool) = serde_json::from_str(&request)
        .map_err(|error| format!("expected a task to grade: {error}"))?;
    std::thread::spawn(|| {
        let limit = MemoryLimit::new(None);
        while !limit.is_reached() {
            std::thread::sleep(MEMORY_PERIOD);
        }
        send(&Message::NoMemory);
    });
    search(&source, tries_empty_gaps).unwrap_or_else(refuse);
    Ok(Ending::Done)
}

fn refuse(TextError { line, message, .. }: TextError) {
    send(&Message::Refused(Mark::unreadable(line, message.to_string())));
}

fn search(source: &str, tries_empty_gaps: bool) -> Result<(), TextError> {
    let mut task = assignment::read(source)?;
    task.handout = task.handout.filter(|_| tries_empty_gaps);
    let names = task.requirements.iter().map(|requirement| (requirement.name(), requirement.line));
    let names = names.chain(task.handout.as_ref().map(|_| (EMPTY_GAPS.to_owned(), 1)));
    send(&Message::Task(task.checksum.clone(), names.collect()));
    let grade = |index: usize| {
        let conclusion = match task.requirements.get(index) {
            Some(requirement) => assignment::search(&task, requirement).map(|search| {
                if search.report().is_some_and(|report| report.is_sampled) {
                    send(&Message::Sampled);
                }
                Some(assignment::conclusion(&*search, requirement.is_goal))
            }),
            None => Ok(assignment::handout_conclusion(&task)),
        };
        match conclusion {
            Ok(Some(conclusion)) => send(&Message::Concluded(index, conclusion)),
            Ok(None) => {}
            Err(error) => refuse(error),
        }
    };
    // Search concurrently, so that an endless search does not hide what a short one finds.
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
