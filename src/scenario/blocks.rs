//! The blocks of a scenario's text: its moves, challenges, setbacks and jobs.
//!
//! They change no run, and the released [`Scenario`] has no field for them. So they travel beside the
//! scenario as text, which `course::play` reads.

use super::line_reader::{Line, Lines};
use super::{Scenario, Step, print, program};
use stdx::text_file;

const KEYWORDS: [&str; 5] = ["move", "challenge", "setback", "start", "job"];

/// The blocks of a scenario. A block is a keyword's line with the further indented lines after it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Blocks {
    /// Lines outside blocks are blank, so that errors have the line numbers of the scenario.
    text: String,
}

/// Tells the lines of blocks from the other lines of a text.
#[derive(Default)]
pub(crate) struct BlockScanner {
    /// The indentation of the keyword of the open block.
    indent: Option<usize>,
}

/// The place of a line in a block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BlockLine {
    Heading,
    Body,
}

impl BlockScanner {
    /// Classifies the next line; `None` outside blocks, and for blank lines and comments.
    #[inline(never)]
    pub(crate) fn classify(&mut self, line: &Line<'_>) -> Option<BlockLine> {
        let (keyword, indent) = (line.peek()?, line.indent());
        if self.indent.is_some_and(|heading| indent > heading) {
            return Some(BlockLine::Body);
        }
        self.indent = KEYWORDS.contains(&keyword).then_some(indent);
        self.indent.map(|_| BlockLine::Heading)
    }
}

impl Blocks {
    /// The blocks in a scenario's text.
    pub fn of_text(scenario: &str) -> Self {
        let (plain, mut scanner) = (text_file::plain(scenario), BlockScanner::default());
        let mut text = String::new();
        for line in Lines::of(program::split(&plain).0) {
            if scanner.classify(&line).is_some() {
                text.push_str(line.text());
            }
            text.push('\n');
        }
        text.truncate(text.trim_end().len());
        Blocks { text }
    }

    /// True for a scenario without blocks.
    pub fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// The lines of all blocks.
    pub(crate) fn lines(&self) -> impl Iterator<Item = (BlockLine, Line<'_>)> {
        let mut scanner = BlockScanner::default();
        Lines::of(&self.text).filter_map(move |line| Some((scanner.classify(&line)?, line)))
    }

    /// The blocks at the left margin, each after a blank line.
    pub(super) fn printed(&self) -> String {
        let (mut printed, mut margin) = (String::new(), 0);
        for (place, line) in self.lines() {
            if place == BlockLine::Heading {
                margin = line.indent();
                printed.push('\n');
            }
            printed += &format!("{}{}\n", " ".repeat(line.indent() - margin), line.text().trim());
        }
        printed
    }

    /// The text of a scenario with these blocks.
    pub fn print_with(&self, scenario: &Scenario) -> String {
        let text = print::print(scenario);
        let end = program::split(&text).0.trim_end().len() + 1;
        [&text[..end], &self.printed(), &text[end..]].concat()
    }

    /// The blocks for a scenario that was derived from `original`. They were written for the original
    /// setup and steps, so a `start` block keeps those.
    pub fn carried_over(&self, original: &Scenario, derived: &Scenario) -> Blocks {
        let has = |keyword| {
            self.lines()
                .any(|(place, line)| place == BlockLine::Heading && line.peek() == Some(keyword))
        };
        if self.is_empty() || has("start") || start_block(original) == start_block(derived) {
            return self.clone();
        }
        Blocks { text: format!("{}\n{}", self.text, start_block(original)) }
    }
}

pub(super) fn start_block(scenario: &Scenario) -> String {
    let (title, about) = Default::default();
    let mut bare = Scenario { title, about, open_at: 0, ..scenario.clone() };
    bare.steps.retain(|step| !matches!(step, Step::Note(..) | Step::Expect(_)));
    let text = print::print(&bare);
    let lines = program::split(&text).0.lines().skip(1).filter(|line| !line.is_empty());
    lines.fold("start".to_owned(), |block, line| block + "\n  " + line)
}

/// A scenario's text with other lines between its `protocol` line and its source code.
pub(crate) fn with_lines(scenario: &Scenario, lines: &str) -> String {
    let text = print::print(scenario);
    let (protocol, source) = (text.lines().next(), &text[program::split(&text).0.len()..]);
    format!("{}\n{lines}\n{source}", protocol.unwrap_or_default())
}
