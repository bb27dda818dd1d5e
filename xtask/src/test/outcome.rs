//! The outcome of a step, read from its log. Rust and Node tests report in the format of Rust's harness.

use std::fmt;
use std::iter::Sum;

use super::step::Step;
use super::timing::{self, Timing};

/// Begins the explanation of a test that cannot run on this machine.
pub const SKIPPED: &str = "skipped: ";
const RESULT: &str = "test result: ";

/// The limits on an excerpt of a log.
const FAILURES_MAX: usize = 5;
const LINES_MAX: usize = 40;
const COLUMNS_MAX: usize = 500;

/// Numbers of tests.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counts {
    pub passed: usize,
    pub failed: usize,
    pub skipped: usize,
}

impl Counts {
    fn read(line: &str) -> Option<Counts> {
        let mut numbers = line.strip_prefix(RESULT)?.split(' ').flat_map(str::parse);
        Some(Counts { passed: numbers.next()?, failed: numbers.next()?, skipped: numbers.next()? })
    }

    /// As a line of a log.
    pub fn result_line(self) -> String {
        format!("{RESULT}{self}")
    }
}

impl Sum for Counts {
    fn sum<I: Iterator<Item = Counts>>(all: I) -> Counts {
        all.fold(Counts::default(), |sum, counts| Counts {
            passed: sum.passed + counts.passed,
            failed: sum.failed + counts.failed,
            skipped: sum.skipped + counts.skipped,
        })
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed, {} skipped", self.passed, self.failed, self.skipped)
    }
}

/// A step that has ended.
pub struct Outcome {
    pub step: Step,
    pub counts: Counts,
    /// The names and messages of the failed tests, or the error of a command.
    pub failure: Option<String>,
    /// The explanations of tests that cannot run on this machine.
    pub skips: Vec<String>,
    /// Of the step and of its parts.
    pub timings: Vec<Timing>,
}

impl Outcome {
    /// `is_success` is the exit status of the step's process.
    pub fn read(step: Step, is_success: bool, log: &str) -> Outcome {
        let mut counts: Counts = log.lines().filter_map(Counts::read).sum();
        // With one thread, Rust's harness has begun the line when a test writes.
        let skips = log.lines().filter_map(|line| line.rsplit(" ... ").next());
        let skips: Vec<String> =
            skips.filter(|line| line.starts_with(SKIPPED)).map(str::to_owned).collect();
        counts.passed += usize::from(is_success && !step.has_tests());
        let failure = if !is_success || counts.failed > 0 {
            Some(excerpt(&timing::last_part(log).collect::<Vec<_>>()))
        } else {
            (counts.passed == 0 && skips.is_empty()).then(|| "No test ran.".to_owned())
        };
        counts.failed = counts.failed.max(failure.is_some().into());
        let timings = log.lines().filter_map(Timing::read).collect();
        Outcome { step, counts, failure, skips, timings }
    }

    /// One word for the summary.
    pub fn verdict(&self) -> &'static str {
        match (&self.failure, self.counts.passed) {
            (Some(_), _) => "FAILED",
            (None, 0) => "SKIPPED",
            (None, _) => "passed",
        }
    }
}

/// The failed tests, or else the compiler's first errors, or else the last lines.
fn excerpt(lines: &[&str]) -> String {
    let is_heading = |line: &&str| line.starts_with("---- ") && line.ends_with(" ----");
    let is_error = |line: &&str| line.starts_with("error[") || line.starts_with("error: ");
    if let Some(first) = lines.iter().position(is_heading) {
        let is_end = |line: &&str| *line == "failures:" || line.starts_with(RESULT);
        let report = lines[first..].split(is_end).next().unwrap_or_default();
        let failures = report.chunk_by(|_, next| !is_heading(next)).take(FAILURES_MAX);
        return failures.map(failed_test).collect::<Vec<_>>().join("\n\n");
    }
    let first = lines.iter().position(is_error);
    shortened(&lines[first.unwrap_or(lines.len().saturating_sub(LINES_MAX))..])
}

/// The heading and the message, without the output before a panic.
fn failed_test(lines: &[&str]) -> String {
    let message = lines.iter().rposition(|line| line.contains(" panicked at "));
    // A test's own panic may only say that a thread has failed, so short output is kept whole.
    let first = message.filter(|_| lines.len() > LINES_MAX).unwrap_or(1);
    format!("{}\n{}", lines[0], shortened(&lines[first..]))
}

fn shortened(lines: &[&str]) -> String {
    let mut text = String::new();
    for line in lines.iter().take(LINES_MAX).filter(|line| !line.contains("`RUST_BACKTRACE=")) {
        text += &match line.char_indices().nth(COLUMNS_MAX) {
            Some((end, _)) => format!("{}…\n", &line[..end]),
            None => format!("{line}\n"),
        };
    }
    text.extend((lines.len() > LINES_MAX).then_some('…'));
    text.trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::Project;
    use crate::test::REPORTER;
    use xshell::cmd;

    const PASSED: &str = "test result: ok. 2 passed; 0 failed; 1 ignored; 0 measured\n";

    fn node(source: &str) -> Outcome {
        let Project { shell, .. } = Project::open().unwrap();
        let folder = shell.create_temp_dir().unwrap();
        let file = folder.path().join("one.test.mjs");
        shell.write_file(&file, format!("import {{ test }} from 'node:test';\n{source}")).unwrap();
        let output = cmd!(shell, "node --test {REPORTER} {file}").ignore_status().output().unwrap();
        Outcome::read(Step::Wasm, output.status.success(), &String::from_utf8_lossy(&output.stdout))
    }

    #[test]
    fn a_failed_rust_test_is_named_with_its_message() {
        let (heading, message) = ("---- a::b stdout ----", "thread 'a::b' panicked at a.rs:\nwhy");
        let noise = "noise\n".repeat(100);
        let log = format!(
            "{PASSED}failures:\n\n{heading}\n{noise}{message}\n\nfailures:\n    a::b\n\n\
             test result: FAILED. 3 passed; 1 failed; 4 ignored; 0 measured\n"
        );
        let outcome = Outcome::read(Step::Native, false, &log);
        assert_eq!(outcome.counts.to_string(), "5 passed, 1 failed, 5 skipped");
        assert_eq!(outcome.failure.unwrap(), format!("{heading}\n{message}"));
    }

    #[test]
    fn a_failed_command_counts_and_shows_its_error() {
        let error = "error[E0425]: cannot find value `x`\n --> a.rs:1:1";
        let log = format!("error: expected\n{PASSED}xtask begins: building\nCompiling\n{error}\n");
        let outcome = Outcome::read(Step::Native, false, &log);
        assert_eq!((outcome.counts.failed, outcome.failure.as_deref()), (1, Some(error)));
        let stale = Outcome::read(Step::Pkg, false, &("noise\n".repeat(100) + "pkg/a differs\n"));
        assert!(stale.failure.unwrap().ends_with("pkg/a differs"));
    }

    #[test]
    fn a_step_that_ran_no_test_is_no_pass() {
        assert_eq!(Outcome::read(Step::Fmt, true, "").verdict(), "passed");
        assert_eq!(Outcome::read(Step::Native, true, "").verdict(), "FAILED");
        assert_eq!(node("").verdict(), "FAILED");
        assert_eq!(node("test('a', { skip: 'needs Firefox' }, () => {})").verdict(), "SKIPPED");
    }

    #[test]
    fn node_names_a_failed_test_and_a_file_that_does_not_load() {
        let outcome = node(
            "test('a', () => {}); test('b', { skip: 'large' }, () => {});
             test('adds', () => { throw new Error('why') });",
        );
        assert_eq!(outcome.counts.to_string(), "1 passed, 1 failed, 1 skipped");
        assert!(outcome.skips.is_empty());
        let failure = outcome.failure.unwrap();
        assert!(failure.contains("one.test.mjs: adds ----\nError: why"), "{failure}");
        let failure = node("missing()").failure.unwrap();
        assert!(failure.contains("missing is not defined"), "{failure}");
    }
}
