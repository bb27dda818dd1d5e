//! Prints and counts the results of `check`, and joins them into one conclusion.

use std::collections::BTreeMap;
use std::path::Path;

use files::Diagnostic;
use serde_json::json;
use stdx::conclusion::{Conclusion, Findings, IGNORED, LIMIT, NOTHING_CHECKED, Outcome};
use stdx::wording::counted;

use super::grading::Mark;
use super::omissions::Omissions;
use crate::{output, report, say};

#[derive(Default)]
pub struct Tally {
    /// The name of the input that is being checked.
    name: String,
    findings: Findings,
    /// The number of checked items of each kind, keyed by the noun that the summary uses for the kind.
    items: BTreeMap<&'static str, usize>,
    /// True if there is only one input and it is not a folder, so that omissions need no file name.
    is_single: bool,
    /// The omissions within checked files, which the verdict's line states first.
    omitted: Omissions,
    skipped: Omissions,
    errors: usize,
    /// The last input that could not be opened.
    unopened: Option<Diagnostic>,
}

impl Tally {
    pub fn new(is_single: bool) -> Self {
        Tally { is_single, ..Tally::default() }
    }

    pub fn begin(&mut self, name: &str) {
        name.clone_into(&mut self.name);
    }

    pub fn count(&mut self, noun: &'static str) {
        *self.items.entry(noun).or_default() += 1;
    }

    /// Records an item that could be parsed and replays as written.
    pub fn valid(&mut self, noun: &'static str) {
        self.count(noun);
        self.findings.evidence(1, format!("{}: a {noun} is valid.", self.name));
    }

    /// Records the conclusion on a whole input.
    pub fn whole(&mut self, noun: &'static str, conclusion: &Conclusion) {
        self.count(noun);
        let (mark, word) = (Mark::new(1, conclusion.clone()), conclusion.outcome().word());
        if conclusion.holds() {
            self.print(&conclusion.clone().split_omissions().0.to_string().into(), &mark);
        }
        for reason in conclusion.reasons().iter().filter(|_| !conclusion.holds()) {
            let text = if reason.text.as_str().starts_with(word) {
                reason.text.clone()
            } else {
                format!("{word}: {}", reason.text).into()
            };
            self.print(&text.into(), &mark);
        }
        self.include(conclusion);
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

    /// Records a part of the current input that was not checked.
    pub fn ignore(&mut self, text: &str) {
        self.omit(IGNORED, text);
    }

    /// Records an entry of a folder that was not checked.
    pub fn skip(&mut self, path: &Path, why: &str) {
        let name = path.display().to_string();
        self.skipped.add(&name, IGNORED, why);
        if output::mode().is_verbose && !output::mode().is_json {
            report::note(&format!("{name}: {why}"));
        }
    }

    pub fn unopened(&mut self, error: Diagnostic) {
        self.unopened.replace(error).iter().for_each(report::error);
    }

    fn record(&mut self, message: &Diagnostic, mark: &Mark) {
        self.errors += usize::from(mark.is_refusal());
        self.print(message, mark);
        self.include(&mark.conclusion);
    }

    fn include(&mut self, part: &Conclusion) {
        let (part, omitted) = part.clone().split_omissions();
        self.findings.include(&part);
        omitted.iter().for_each(|omission| self.omit(&omission.kind, omission.text.as_str()));
    }

    /// Records an omission. With several inputs it also prints a note, as the verdict line cannot list them
    /// all.
    fn omit(&mut self, kind: &str, text: &str) {
        if self.omitted.add(&self.name, kind, text) && !self.is_single {
            self.note(text);
        }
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
        let is_unchecked = mark.conclusion.reasons()[0].kind == LIMIT;
        match (mark.is_refusal(), position) {
            (true, Some(_)) => report::error(diagnostic),
            (true, None) => report::error(&format!("{name}:{line}: {message}").into()),
            (false, Some(_)) if !is_unchecked => report::failure(diagnostic),
            (false, _) => output::styled(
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
        let add = match output::mode().is_json {
            _ if self.is_single => Omissions::of_one_input,
            true => Omissions::by_file,
            false => Omissions::summarised,
        };
        let conclusion = add(&self.skipped, add(&self.omitted, self.conclusion()));
        // Programs treat each JSON object on standard output as a failure, so omissions are warnings instead.
        if output::mode().is_json {
            conclusion
                .omitted()
                .iter()
                .for_each(|omission| report::warning(omission.text.as_str()));
        }
        Ok(conclusion)
    }

    fn conclusion(&self) -> Conclusion {
        let items: Vec<String> =
            self.items.iter().map(|(noun, count)| counted(count, noun)).collect();
        if items.is_empty() {
            return Conclusion::inconclusive(
                NOTHING_CHECKED,
                "There was no scenario, link or protocol to check.",
            );
        }
        let (conclusion, items) = (self.findings.conclude(), items.join(", "));
        let reasons = conclusion.reasons().len();
        let summary = match conclusion.outcome() {
            Outcome::Holds => format!("No failure in {items}."),
            Outcome::Violated => format!("{} in {items}.", counted(reasons, "failure")),
            _ if reasons == 1 => return conclusion,
            _ => format!("No failure in {items}, but {} in the check.", counted(reasons, "gap")),
        };
        conclusion.with_summary(summary)
    }
}
