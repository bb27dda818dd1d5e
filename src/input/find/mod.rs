//! Finds scenarios, embedded runs and links in Markdown, HTML, reStructuredText, notebooks and plain text.
//!
//! All of these formats can hold HTML, so elements and links are searched everywhere. Links that scripts
//! compute are not found.

mod element;
mod html;
#[cfg(not(target_arch = "wasm32"))]
mod links;
pub mod live;
mod markdown;
#[cfg(not(target_arch = "wasm32"))]
mod notebook;
mod rst;
#[cfg(test)]
mod tests;

use std::ops::Range;

use files::Kind;
use stdx::Phrase;

/// A checkable part of a document, such as a scenario or a link, and its position.
pub struct Found {
    /// The line number, from 1. For a code block, the line before its text.
    pub line: usize,
    /// The column, from 1. For a code block, the column where the lines of its text start.
    pub column: usize,
    /// What is to be checked.
    pub claim: Claim,
    /// `None` for a link, and for code that only looks like a scenario.
    markup: Option<Markup>,
}

/// The markup that makes a run live in a page, by its offsets in the document.
enum Markup {
    Fence(Range<usize>),
    HtmlCode(Range<usize>),
    Element(html::Tag),
}

/// A part of a document that can be checked.
#[derive(Debug, PartialEq, Eq)]
pub enum Claim {
    /// A scenario's text. Line `n` of a block is line `Found::line + n` of the document.
    Text {
        /// The scenario, without the indentation or `>` markers of an enclosing list or block quote.
        text: String,
        /// False for the value of an attribute.
        is_block: bool,
    },
    /// An address for `input::check_address`.
    Address(String),
    /// The message about an invalid attribute.
    Mistake(Phrase),
}

/// A part of a document that may hold a run, and that cannot be checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unchecked {
    /// An element of which a template or a script gives the run, or another attribute.
    ComputedElement,
    /// An element whose start tag does not end.
    OpenTag,
    /// A directive that includes another file.
    Include,
    #[cfg(not(target_arch = "wasm32"))]
    CodeCell,
}

/// The checkable parts of a document, and the parts that cannot be checked, each with its line number.
#[derive(Default)]
pub struct Survey {
    pub found: Vec<Found>,
    pub unchecked: Vec<(usize, Unchecked)>,
}

/// The starts of the directives of Sphinx, MyST, mdBook and MkDocs that include a file.
const INCLUDES: [&str; 6] = [
    ".. literalinclude::",
    ".. include::",
    "```{literalinclude}",
    "```{include}",
    "{{#include ",
    "--8<--",
];
const LANGUAGE: &str = "consensus";
/// Sphinx's names for a code block.
const CODE_DIRECTIVES: [&str; 3] = ["code-block", "code", "sourcecode"];

/// A scenario in a code block.
struct Block {
    /// The line before the text.
    opening: usize,
    last: usize,
    text: String,
    /// The position of the opening fence, if the fence labels the block as a scenario.
    fence: Option<Point>,
}

/// A position that stays valid when a margin is taken from its line.
#[derive(Clone, Copy)]
struct Point {
    line: usize,
    bytes_to_end: usize,
}

/// The claims of a document, in its order. The name may be empty.
pub fn claims(name: &str, document: &str) -> Vec<Found> {
    survey(name, document).found
}

/// Like [`claims`], with the parts that cannot be checked.
pub fn survey(name: &str, document: &str) -> Survey {
    #[cfg(not(target_arch = "wasm32"))]
    if notebook::is_notebook(name, document) {
        return notebook::survey(document);
    }
    survey_text(name, document)
}

fn survey_text(name: &str, document: &str) -> Survey {
    let lines = Lines::of(document);
    let is_markup = files::classify(name, b"") == Kind::Document;
    let name = name.to_ascii_lowercase();
    let blocks = match name.trim_end_matches(".gz").rsplit('.').next() {
        _ if is_html(document) => Vec::new(),
        Some("rst" | "rest") => rst::blocks(document, 0),
        _ if !is_markup && rst::is_rst(document) => rst::blocks(document, 0),
        _ => markdown::code(document).blocks,
    };
    let mut rest = document.to_owned();
    let mut found = Vec::new();
    for Block { opening, last, text, fence } in blocks {
        blank(&mut rest, lines.start(opening + 1)..lines.start(last + 1));
        let markup = fence.map(|start| Markup::Fence(lines.offset(start)..lines.end(last)));
        found.push(Found { markup, ..lines.block_after(opening, text) });
    }
    html::take_code(&mut rest, &lines, &mut found);
    let mut unchecked = html::take_elements(&mut rest, &lines, &mut found);
    let is_include = |line: &str| INCLUDES.iter().any(|start| line.trim_start().starts_with(start));
    let includes = (1..).zip(rest.lines()).filter(|(_, line)| is_include(line));
    unchecked.extend(includes.map(|(number, _)| (number, Unchecked::Include)));
    // Recognising links takes the built-in lessons, which WebAssembly lacks.
    #[cfg(not(target_arch = "wasm32"))]
    found.extend(links::addresses(&rest, &lines, !is_markup));
    found.sort_by_key(|one| (one.line, one.column));
    Survey { found, unchecked }
}

/// A document with the offsets of its lines.
struct Lines<'a> {
    text: &'a str,
    starts: Vec<usize>,
}

impl Lines<'_> {
    fn of(text: &str) -> Lines<'_> {
        let ends = text.match_indices('\n').map(|(offset, _)| offset + 1);
        Lines { text, starts: std::iter::once(0).chain(ends).collect() }
    }

    /// The line of an offset, from 1.
    fn at(&self, offset: usize) -> usize {
        self.starts.partition_point(|start| *start <= offset)
    }

    /// The offset of a line, or the end of the document.
    fn start(&self, line: usize) -> usize {
        self.starts.get(line.saturating_sub(1)).copied().unwrap_or(self.text.len())
    }

    /// The offset of a line's break.
    fn end(&self, line: usize) -> usize {
        let start = self.start(line);
        start + self.text[start..self.start(line + 1)].trim_end_matches(['\r', '\n']).len()
    }

    fn point(&self, offset: usize, lines_before: usize) -> Point {
        let line = self.at(offset);
        Point { line: lines_before + line, bytes_to_end: self.end(line).saturating_sub(offset) }
    }

    fn offset(&self, Point { line, bytes_to_end }: Point) -> usize {
        self.text
            .floor_char_boundary(self.end(line).saturating_sub(bytes_to_end).max(self.start(line)))
    }

    fn found_at(&self, offset: usize, claim: Claim) -> Found {
        let line = self.at(offset);
        Found {
            line,
            column: self.text[self.start(line)..offset].chars().count() + 1,
            claim,
            markup: None,
        }
    }

    fn block_after(&self, line: usize, text: String) -> Found {
        // The last line gives the margin, because in HTML the first one follows the tags.
        let pairs = text.trim_end().lines().zip(self.text[self.start(line + 1)..].lines());
        let margin = pairs.last().and_then(|(own, whole)| whole.split_once(own));
        let column = margin.map_or(0, |(margin, _)| margin.chars().count()) + 1;
        Found { line, column, claim: Claim::Text { text, is_block: true }, markup: None }
    }
}

/// Makes a range of the text blank; offsets and lines stay.
fn blank(document: &mut String, range: Range<usize>) {
    let blanks: String = document[range.clone()]
        .bytes()
        .map(|byte| if byte == b'\n' { '\n' } else { ' ' })
        .collect();
    document.replace_range(range, &blanks);
}

/// True if a document is HTML alone, in which indentation means nothing.
fn is_html(document: &str) -> bool {
    let start: String = document.trim_start().chars().take(9).collect();
    let start = start.to_ascii_lowercase();
    start.starts_with("<!doctype") || start.starts_with("<html")
}
