//! Checks the embedded runs and links of a document, and the lessons and challenges of a chapter.

use std::collections::BTreeMap;

use files::{Diagnostic, Kind};
use stdx::conclusion::{Conclusion, NOTHING_CHECKED};
use stdx::wording::counted;

use super::{Checker, stop_after, task_of};
use crate::input::{Text, warn_of_rounding};
use consensus_playground::check::Replay;
use consensus_playground::course::{self, Finding};
use consensus_playground::input::find::{self, Claim, Found, Survey, Unchecked};
use consensus_playground::input::{check_address, check_disks};
use consensus_playground::scenario::link::Link;
use consensus_playground::scenario::{TextError, program, text};

impl Checker<'_> {
    pub(super) fn document(&mut self, document: &Text) {
        let Survey { found, unchecked } = find::survey(&document.name, &document.content);
        // A document without runs is fine, but a file of unknown kind without runs may be a damaged input.
        if found.is_empty() && document.kind == Kind::Unknown {
            let text = "Nothing was checked: this is no document, scenario, source code, history or \
                recording.";
            self.tally.whole("other file", &Conclusion::inconclusive(NOTHING_CHECKED, text));
        }
        found.iter().for_each(|found| self.claim(document, found));
        let mut lines: BTreeMap<Unchecked, Vec<usize>> = BTreeMap::new();
        unchecked.into_iter().for_each(|(line, why)| lines.entry(why).or_default().push(line));
        lines.into_iter().for_each(|(why, lines)| self.tally.ignore(&omission(why, &lines)));
    }

    fn claim(&mut self, document: &Text, found: &Found) {
        let (first, indent) = (found.line as u32, found.column as u32);
        // A position within a scenario maps to a line of the document only if the scenario is in a code
        // block.
        let locate = |within: Option<(u32, u32)>, message: &str| {
            let (line, column) = match (within, &found.claim) {
                (Some((line, column)), Claim::Text { is_block: true, .. }) => {
                    (first + line, indent + column.saturating_sub(1))
                }
                _ => (first, indent),
            };
            Diagnostic::new(message).at(&document.name, &document.content, line, column)
        };
        let (Link { scenario, recorded }, lines) = match &found.claim {
            Claim::Mistake(message) => {
                return self.tally.unreadable(&locate(None, message.as_str()));
            }
            Claim::Address(address) => match check_address(address) {
                Ok(Some(link)) => (link, Vec::new()),
                Ok(None) => return self.tally.valid("link"),
                Err(why) => return self.tally.unreadable(&locate(None, why.as_str())),
            },
            Claim::Text { text: source, .. } => match text::parse_with_lines(source) {
                Ok((scenario, lines)) => {
                    if let Err(TextError { line, column, message }) = check_disks(&scenario, source)
                    {
                        return self
                            .tally
                            .unreadable(&locate(Some((line, column)), message.as_str()));
                    }
                    let place =
                        |line| locate(Some((line, 1)), "").position.map_or(first, |it| it.line);
                    warn_of_rounding(&document.name, source, place);
                    (Link { scenario, recorded: None }, lines)
                }
                Err(first) => {
                    for TextError { line, column, message } in program::all_errors(source, first) {
                        self.tally.unreadable(&locate(Some((line, column)), message.as_str()));
                    }
                    return;
                }
            },
        };
        if let Some(task) = task_of(&scenario) {
            return self.task(&task, Some(first));
        }
        // An embedded run may show an anomaly on purpose, or have no steps. It only has to replay as written.
        let replay = Replay::of(&scenario, recorded.as_ref());
        if replay.failures().next().is_none() {
            // Challenges behind a link are not checked: the author can only fix those written out in the
            // document.
            let is_address = matches!(found.claim, Claim::Address(_));
            if is_address || self.challenges(&scenario, |line, text| locate(Some((line, 1)), text))
            {
                self.tally.valid("run");
            }
            return;
        }
        self.failures("run", &replay, |step, text| {
            locate(step.and_then(|step| Some((*lines.get(step)?, 1))), text)
        });
    }

    pub(super) fn chapter(&mut self, Text { name, content, .. }: &Text) {
        let chapter = match course::parse(content) {
            Ok(chapter) => chapter,
            Err(TextError { line, column, message }) => {
                return self
                    .tally
                    .unreadable(&Diagnostic::new(message).at(name, content, line, column));
            }
        };
        for item in &chapter.items {
            self.tally.valid("course item");
            for Finding { line, conclusion } in
                course::verify_item(item, &stop_after(self.time_limit))
            {
                let message = Diagnostic::new(conclusion.summary()).at(name, content, line, 0);
                self.tally.located(&message, &conclusion);
            }
        }
    }
}

/// The message that says why the parts of the document at these lines were not checked.
fn omission(why: Unchecked, lines: &[usize]) -> String {
    let (noun, reason) = match why {
        Unchecked::ComputedElement => ("element", "with attributes from a template or a script"),
        Unchecked::OpenTag => ("element", "whose tag does not end"),
        Unchecked::Include => ("directive", "to include a file"),
        Unchecked::CodeCell => ("cell", "of code or its output"),
    };
    let from = if lines.len() == 1 { "line" } else { "from line" };
    format!("Not checked: {} {reason} ({from} {}).", counted(lines.len(), noun), lines[0])
}
