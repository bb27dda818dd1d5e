//! Prints and counts the results of `check`, and joins them into one conclusion.

use std::collections::BTreeMap;
use std::path::Path;

use files::Diagnostic;
use serde_json::json;
use stdx::conclusion::{Conclusion, Findings, NOTHING_CHECKED, Outcome};
use stdx::wording::counted;

use super::grading::Mark;
use crate::cli::{output, report, say};

#[derive(Default)]
pub struct Tally {
    /// The name of the present input.
    name: String,
    findings: Findings,
    /// The number of checked items, by their noun.
    items: BTreeMap<&'static str, usize>,
    skipped: usize,
    errors: usize,
    /// The last input that could not be opened.
    unopened: Option<Diagnostic>,
}

impl Tally {
    pub fn begin(&mut self, name: &str) {
        name.clone_into(&mut self.name);
    }

    pub fn count(&mut self, noun: &'static str) {
        *self.items.entry(noun).or_default() += 1;
    }

    /// Records an item that opens and plays as it is written.
    pub fn valid(&mut self, noun: &'static str) {
        self.count(noun);
        self.findings.evidence(1, format!("{}: a {noun} is valid.", self.name));
    }

    /// Records the conclusion on a whole input.
    pub fn whole(&mut self, noun: &'static str, conclusion: &Conclusion) {
        self.count(noun);
        self.findings.include(conclusion);
        let (mark, word) = (Mark::new(1, conclusion.clone()), conclusion.outcome().word());
        if conclusion.holds() {
            return self.print(&conclusion.to_string().into(), &mark);
        }
        for reason in conclusion.reasons() {
            let text = if reason.text.starts_with(word) {
                reason.text.clone()
            } else {
                format!("{word}: {}", reason.text)
            };
            self.print(&text.into(), &mark);
        }
    }

    pub fn located(&mut self, message: &Diagnostic, conclusion: &Conclusion) {
        self.record(message, &Mark::new(1, conclusion.clone()));
    }

    pub fn unreadable(&mut self, error: &Diagnostic) {
        self.record(error, &Mark::unreadable(1, error.message.clone()));
    }

    /// Records a result of grading this source code.
    pub fn mark(&mut self, message: &str, mark: Mark, link_line: Option<u32>, source: &str) {
        let message = match link_line {
            None if mark.is_refusal() => {
                Diagnostic::new(message).at(&self.name, source, mark.line, 0)
            }
            _ => Diagnostic::new(message),
        };
        self.record(&message, &Mark { line: link_line.unwrap_or(mark.line), ..mark });
    }

    pub fn note(&self, text: &str) {
        if !output::mode().is_json {
            say!("{}:1: note: {text}", self.name);
        }
    }

    pub fn skip(&mut self, file: &Path) {
        self.skipped += 1;
        if output::mode().is_verbose && !output::mode().is_json {
            report::note(&format!("skipped {}", file.display()));
        }
    }

    pub fn unopened(&mut self, error: Diagnostic) {
        self.unopened.replace(error).iter().for_each(report::error);
    }

    fn record(&mut self, message: &Diagnostic, mark: &Mark) {
        self.errors += usize::from(mark.is_refusal());
        self.findings.include(&mark.conclusion);
        self.print(message, mark);
    }

    fn print(&self, diagnostic: &Diagnostic, mark: &Mark) {
        let (name, position) = (&self.name, diagnostic.position.as_deref());
        let message =
            diagnostic.message.strip_prefix(&format!("{name}: ")).unwrap_or(&diagnostic.message);
        let line = position.map_or(mark.line.max(1), |it| it.line);
        if output::mode().is_json {
            if !mark.conclusion.holds() {
                let object = json!({
                    "file": name, "line": line, "column": position.map(|it| it.column),
                    "message": message, "verdict": mark.word(),
                });
                report::json(object, Some(&mark.conclusion));
            }
            return;
        }
        match (mark.is_refusal(), position) {
            (true, Some(_)) => report::error(diagnostic),
            (true, None) => report::error(&format!("{name}:{line}: {message}").into()),
            (false, Some(_)) => report::failure(diagnostic),
            (false, None) => output::styled(
                report::style(mark.conclusion.outcome()),
                &format!("{name}:{line}"),
                &format!(": {message}"),
            ),
        }
    }

    pub fn finish(self) -> Result<Conclusion, Diagnostic> {
        if let Some(error) = self.unopened {
            return Err(error);
        }
        if self.errors > 0 {
            return Err(format!("the input has {}", counted(self.errors, "error")).into());
        }
        if self.skipped > 0 && !output::mode().is_json && !output::mode().is_verbose {
            report::note(&format!(
                "Skipped {} of other kinds (--verbose names them).",
                counted(self.skipped, "file")
            ));
        }
        let items: Vec<String> =
            self.items.iter().map(|(noun, count)| counted(count, noun)).collect();
        if items.is_empty() {
            return Ok(Conclusion::inconclusive(
                NOTHING_CHECKED,
                "There was no scenario, link or protocol to check.",
            ));
        }
        let (conclusion, items) = (self.findings.conclude(), items.join(", "));
        let reasons = conclusion.reasons().len();
        let summary = match conclusion.outcome() {
            Outcome::Holds => format!("No failure in {items}."),
            Outcome::Violated => format!("{} in {items}.", counted(reasons, "failure")),
            _ if reasons == 1 => return Ok(conclusion),
            _ => format!("No failure in {items}, but {} in the check.", counted(reasons, "gap")),
        };
        Ok(conclusion.with_summary(summary))
    }
}
