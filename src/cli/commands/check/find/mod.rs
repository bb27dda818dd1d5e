//! Finds scenarios, embedded runs and links in Markdown, HTML, reStructuredText and plain text.
//!
//! All of these formats can hold HTML, so elements and links are searched everywhere. Links that scripts
//! compute are not found.

mod element;
mod html;
mod links;
mod markdown;
mod rst;
#[cfg(test)]
mod tests;

use files::Kind;

/// A claim and its position.
pub(super) struct Found {
    /// From 1; for a block, the line before its text.
    pub(super) line: usize,
    /// From 1; for a block, the column where the lines of its text start.
    pub(super) column: usize,
    pub(super) claim: Claim,
}

/// A part of a document that can be checked.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Claim {
    /// A scenario's text. Line `n` of a block is line `Found::line + n` of the document.
    Text { text: String, is_block: bool },
    /// An address for `input::check_address`.
    Address(String),
    /// The message about an invalid attribute.
    Mistake(String),
}

const LANGUAGE: &str = "consensus";
/// Sphinx's names for a code block.
const CODE_DIRECTIVES: [&str; 3] = ["code-block", "code", "sourcecode"];

/// A scenario in a code block.
struct Block {
    /// The line before the text.
    opening: usize,
    last: usize,
    text: String,
}

/// The claims of a document, in its order. The name may be empty.
pub(super) fn claims(name: &str, document: &str) -> Vec<Found> {
    let lines = Lines::of(document);
    let is_markup = files::classify(name, b"") == Kind::Document;
    let name = name.to_ascii_lowercase();
    let blocks = match name.trim_end_matches(".gz").rsplit('.').next() {
        _ if is_html(document) => Vec::new(),
        Some("rst" | "rest") => rst::blocks(document, 0),
        _ if !is_markup && rst::is_rst(document) => rst::blocks(document, 0),
        _ => markdown::blocks(document),
    };
    let mut rest = document.to_owned();
    let mut found = Vec::new();
    for Block { opening, last, text } in blocks {
        blank(&mut rest, lines.start(opening + 1)..lines.start(last + 1));
        found.push(lines.block_after(opening, text));
    }
    html::take_code(&mut rest, &lines, &mut found);
    html::take_elements(&mut rest, &lines, &mut found);
    found.extend(links::addresses(&rest, &lines, !is_markup));
    found.sort_by_key(|one| (one.line, one.column));
    found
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

    fn found_at(&self, offset: usize, claim: Claim) -> Found {
        let line = self.at(offset);
        Found { line, column: self.text[self.start(line)..offset].chars().count() + 1, claim }
    }

    fn block_after(&self, line: usize, text: String) -> Found {
        // The last line gives the margin, because in HTML the first one follows the tags.
        let pairs = text.trim_end().lines().zip(self.text[self.start(line + 1)..].lines());
        let margin = pairs.last().and_then(|(own, whole)| whole.split_once(own));
        let column = margin.map_or(0, |(margin, _)| margin.chars().count()) + 1;
        Found { line, column, claim: Claim::Text { text, is_block: true } }
    }
}

/// Makes a range of the text blank; offsets and lines stay.
fn blank(document: &mut String, range: std::ops::Range<usize>) {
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
