//! The indented blocks of a scenario's text: those for interactive play (`move`, `challenge`, `setback`,
//! `job`), and those of its table of designs.
//!
//! A [`Scenario`] holds them as text. Only `course::play` and `design_table` parse that text, so their
//! parsers are not in the page's initial download.

use super::line_reader::{Line, Lines, Parsed};
use super::{Scenario, Step, TextError, parse, print, program};
use stdx::text_file;

/// The purpose of a block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BlockKind {
    /// The setup and steps for which the other blocks were written.
    Start,
    Play,
    Table,
}

impl BlockKind {
    /// The kind of block that a line begins.
    pub(crate) fn of(heading: &Line<'_>) -> Option<Self> {
        match heading.peek()? {
            "start" => Some(BlockKind::Start),
            "move" | "challenge" | "setback" | "job" => Some(BlockKind::Play),
            "table" | "design" | "circumstance" => Some(BlockKind::Table),
            _ => None,
        }
    }
}

/// A block's heading and its body.
pub(crate) type BlockLines<'a> = (Line<'a>, Vec<Line<'a>>);

/// The blocks of a scenario. A block is a keyword's line with the further indented lines after it.
#[derive(Clone, Debug, Default, Eq)]
pub struct Blocks {
    /// The scenario's text with all lines outside blocks blanked, so that errors keep their line numbers.
    text: String,
    /// A bit for each [`BlockKind`] in the text.
    kinds: u8,
}

/// Equality ignores the position of the blocks in their scenarios' texts.
impl PartialEq for Blocks {
    fn eq(&self, other: &Self) -> bool {
        self.printed() == other.printed()
    }
}

/// Tells the lines of blocks from the other lines of a text.
#[derive(Default)]
pub(crate) struct BlockScanner {
    /// The indentation of the keyword of the open block.
    indent: Option<usize>,
}

/// Whether a line is the heading of a block or part of its body.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BlockLine {
    Heading,
    Body,
}

impl BlockScanner {
    /// Classifies the next line; `None` outside blocks, and for blank lines and comments.
    #[inline(never)]
    pub(crate) fn classify(&mut self, line: &Line<'_>) -> Option<BlockLine> {
        let indent = line.peek().map(|_| line.indent())?;
        if self.indent.is_some_and(|heading| indent > heading) {
            return Some(BlockLine::Body);
        }
        self.indent = BlockKind::of(line).map(|_| indent);
        self.indent.map(|_| BlockLine::Heading)
    }
}

impl Blocks {
    /// The blocks in a scenario's text.
    pub(crate) fn of_text(scenario: &str) -> Self {
        let (plain, mut scanner) = (text_file::plain(scenario), BlockScanner::default());
        let (mut text, mut kinds) = (String::new(), 0);
        for line in Lines::of(program::split(&plain).0) {
            if let Some(place) = scanner.classify(&line) {
                let kind = BlockKind::of(&line).filter(|_| place == BlockLine::Heading);
                kinds |= kind.map_or(0, |kind| 1 << kind as u8);
                text.push_str(line.text());
            }
            text.push('\n');
        }
        text.truncate(text.trim_end().len());
        Blocks { text, kinds }
    }

    pub fn has(&self, kind: BlockKind) -> bool {
        self.kinds >> kind as u8 & 1 == 1
    }

    /// True if there is a `start` block but no block for interactive play, as in the run behind a cell of a
    /// table of designs.
    pub fn are_of_cell(&self) -> bool {
        self.has(BlockKind::Start) && !self.has(BlockKind::Play)
    }

    /// True for a scenario without blocks.
    pub fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// The lines of all blocks.
    fn lines(&self) -> impl Iterator<Item = (BlockLine, Line<'_>)> {
        let mut scanner = BlockScanner::default();
        Lines::of(&self.text).filter_map(move |line| Some((scanner.classify(&line)?, line)))
    }

    /// The blocks of one kind.
    pub(crate) fn of_kind(&self, kind: BlockKind) -> Vec<BlockLines<'_>> {
        let mut all: Vec<BlockLines<'_>> = Vec::new();
        for (place, line) in self.lines() {
            match (place, all.last_mut()) {
                (BlockLine::Body, Some((_, body))) => body.push(line),
                _ => all.push((line, Vec::new())),
            }
        }
        all.retain(|(heading, _)| BlockKind::of(heading) == Some(kind));
        all
    }

    /// Builds the blocks for the run behind one cell of a table of designs: the table's blocks, and a `start`
    /// block that holds the table's scenario. `protocol` is that scenario's first line, given if the cell's
    /// run uses a different protocol.
    pub fn for_cell(&self, start: &Scenario, protocol: Option<&str>) -> Blocks {
        let mut text = String::new();
        for (heading, body) in self.of_kind(BlockKind::Table) {
            for line in [&heading].into_iter().chain(&body) {
                let indent = " ".repeat(line.indent() - heading.indent());
                text += &format!("{indent}{}\n", line.text().trim());
            }
        }
        let heading = protocol.map_or("start".to_owned(), |line| format!("start\n  {line}"));
        Blocks::of_text(&(text + &start_block(start).replacen("start", &heading, 1)))
    }

    /// Prints the blocks with their headings unindented, each after a blank line.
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
}

impl Scenario {
    /// The run for which the blocks were written: that of the `start` block, or else the scenario's own.
    pub fn start(&self) -> Parsed<Scenario> {
        let mut starts = self.blocks.of_kind(BlockKind::Start).into_iter();
        let Some((mut heading, mut body)) = starts.next() else { return Ok(self.without_blocks()) };
        if let Some((second, _)) = starts.next() {
            return second.error_here("a scenario has at most one `start`");
        }
        heading.accept("start");
        heading.end()?;
        // The `start` block of a table cell's run may name a different protocol. Blocks for interactive play
        // need the run's own protocol.
        let has_protocol = !self.blocks.has(BlockKind::Play)
            && body.first().is_some_and(|line| line.peek() == Some("protocol"));
        let lines = body.iter().map(Line::text).collect::<Vec<_>>().join("\n");
        let text = if has_protocol { lines } else { with_lines(self, &lines) };
        if !has_protocol {
            body.insert(0, heading.clone());
        }
        parse::parse(&text).map_err(|error| {
            let line = (error.line as usize).checked_sub(1).and_then(|index| body.get(index));
            TextError { line: line.unwrap_or(&heading).number_of_line(), column: 1, ..error }
        })
    }

    /// The same run without moves, challenges or a table.
    pub fn without_blocks(&self) -> Scenario {
        Scenario { blocks: Blocks::default(), ..self.clone() }
    }

    /// This scenario with the blocks of the one that it was derived from. They were written for the
    /// original setup and steps, so a `start` block keeps those.
    pub fn with_blocks_of(mut self, original: &Scenario) -> Scenario {
        let blocks = &original.blocks;
        let still_fit = blocks.is_empty()
            || blocks.has(BlockKind::Start)
            || start_block(original) == start_block(&self);
        self.blocks = match still_fit {
            true => blocks.clone(),
            false => Blocks::of_text(&format!("{}\n{}", blocks.text, start_block(original))),
        };
        self
    }
}

pub(super) fn start_block(scenario: &Scenario) -> String {
    let (title, about, blocks) = Default::default();
    let mut bare = Scenario { title, about, blocks, open_at: 0, ..scenario.clone() };
    bare.steps.retain(|step| !matches!(step, Step::Note(..) | Step::Expect(_)));
    let text = print::print(&bare);
    let lines = program::split(&text).0.lines().skip(1).filter(|line| !line.is_empty());
    lines.fold("start".to_owned(), |block, line| block + "\n  " + line)
}

/// Prints a scenario with `lines` in place of everything between its `protocol` line and its source code.
pub fn with_lines(scenario: &Scenario, lines: &str) -> String {
    let text = print::print(scenario);
    let (protocol, source) = (text.lines().next(), &text[program::split(&text).0.len()..]);
    format!("{}\n{lines}\n{source}", protocol.unwrap_or_default())
}
