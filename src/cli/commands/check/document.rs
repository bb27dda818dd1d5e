//! Checks the embedded runs and links of a document, and the lessons and challenges of a chapter.

use files::{Diagnostic, Kind};
use stdx::conclusion::{Conclusion, NOTHING_CHECKED};

use super::{Checker, task_of};
use crate::check::Replay;
use crate::cli::input::Text;
use crate::course;
use crate::input::check_address;
use crate::input::find::{self, Claim, Found};
use crate::scenario::blocks::Blocks;
use crate::scenario::link::Link;
use crate::scenario::{TextError, program, text};

impl Checker<'_> {
    pub(super) fn document(&mut self, document: &Text) {
        let found = find::claims(&document.name, &document.content);
        // A document may lack runs. Other content may be a damaged input.
        if found.is_empty() && document.kind == Kind::Unknown {
            let text = "Nothing was checked: this is no document, scenario, source code, history or \
                recording.";
            self.tally.whole("other file", &Conclusion::inconclusive(NOTHING_CHECKED, text));
        }
        found.iter().for_each(|found| self.claim(document, found));
    }

    fn claim(&mut self, document: &Text, found: &Found) {
        let (first, indent) = (found.line as u32, found.column as u32);
        // Only the lines of a block are lines of the document.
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
            Claim::Mistake(message) => return self.tally.unreadable(&locate(None, message)),
            Claim::Address(address) => match check_address(address) {
                Ok(Some(link)) => (link, Vec::new()),
                Ok(None) => return self.tally.valid("link"),
                Err(why) => return self.tally.unreadable(&locate(None, &why)),
            },
            Claim::Text { text: source, .. } => match text::parse_with_lines(source) {
                Ok((scenario, lines)) => (Link { scenario, recorded: None }, lines),
                Err(first) => {
                    for TextError { line, column, message } in program::all_errors(source, first) {
                        self.tally.unreadable(&locate(Some((line, column)), &message));
                    }
                    return;
                }
            },
        };
        if let Some(task) = task_of(&scenario) {
            return self.task(&task, Some(first));
        }
        // A figure may show an anomaly, or have no steps at all. It only has to play as it is written.
        let replay = Replay::of(&scenario, recorded.as_ref());
        if replay.failures().next().is_none() {
            let blocks = match &found.claim {
                Claim::Text { text, .. } => Blocks::of_text(text),
                _ => Blocks::default(),
            };
            if self.challenges(&scenario, &blocks, |line, text| locate(Some((line, 1)), text)) {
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
        chapter.items.iter().for_each(|_| self.tally.valid("course item"));
        for complaint in course::verify(&chapter) {
            let failure = Conclusion::violated("expectation", &complaint.message);
            self.tally.located(
                &Diagnostic::new(complaint.message).at(name, content, complaint.line, 0),
                &failure,
            );
        }
    }
}
