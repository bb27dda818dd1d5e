//! Finds where statements and conditions begin and end in the source. The syntax tree has only one position
//! for each, so the extent is derived from the surrounding tokens.

use crate::parse::is_reserved;
use crate::problem::Spot;
use crate::token::{Token, split, word_end};
use crate::tree::Expression;

/// The words that end a condition, outside its brackets.
const DELIMITERS: [&str; 9] =
    ["and", "assert", "elif", "else", "for", "if", "or", "return", "while"];

#[derive(Debug)]
pub(super) struct Layout {
    source: String,
    /// The first byte of each line.
    offsets: Vec<usize>,
    /// The source's tokens, without those for indentation, and with a single token for each f-string.
    tokens: Vec<(Token, Spot)>,
    logical_lines: Vec<LogicalLine>,
}

#[derive(Debug)]
struct LogicalLine {
    start: Spot,
    end_line: u32,
    tokens: std::ops::Range<usize>,
}

fn is_keyword(word: &str) -> bool {
    matches!(word, "class" | "from" | "import") || is_reserved(word) && !matches!(word, "me" | "my")
}

fn is_word(token: &Token, word: &str) -> bool {
    matches!(token, Token::Name(name) if **name == *word)
}

/// Counts the leading tokens that belong to a condition. `opening` lists the brackets that increase the
/// nesting depth in the direction of the scan.
fn extent(tokens: &mut dyn Iterator<Item = &(Token, Spot)>, opening: &str) -> usize {
    let mut depth = 0;
    let belongs = |(token, _): &&(Token, Spot)| match token {
        Token::Mark(mark @ ("(" | "[" | "{" | ")" | "]" | "}")) => {
            depth += if opening.contains(mark) { 1 } else { -1 };
            depth >= 0
        }
        _ if depth > 0 => true,
        Token::Mark("==" | "!=" | "<=" | ">=") => true,
        Token::Mark(mark) => !mark.ends_with(['=', ',', ':', ';']),
        Token::Name(name) => !DELIMITERS.contains(&&**name),
        other => *other != Token::Line,
    };
    tokens.take_while(belongs).count()
}

impl Layout {
    pub fn of(source: &str) -> Self {
        let (mut tokens, mut formats) = (split(source), 0);
        tokens.retain(|(token, _)| {
            let is_inside = formats > 0;
            formats +=
                i32::from(*token == Token::FormatStart) - i32::from(*token == Token::FormatEnd);
            !is_inside && !matches!(token, Token::Indent | Token::Dedent | Token::End)
        });
        let (mut logical_lines, mut first) = (Vec::new(), 0);
        for (index, (_, end)) in tokens.iter().enumerate().filter(|(_, it)| it.0 == Token::Line) {
            logical_lines.push(LogicalLine {
                start: tokens[first].1,
                end_line: end.line,
                tokens: first..index,
            });
            first = index + 1;
        }
        let offsets =
            std::iter::once(0).chain(source.match_indices('\n').map(|it| it.0 + 1)).collect();
        Layout { source: source.to_owned(), offsets, tokens, logical_lines }
    }

    /// The logical lines from the one that contains a line on.
    fn lines_from(&self, line: u32) -> &[LogicalLine] {
        &self.logical_lines[self.logical_lines.partition_point(|it| it.end_line < line)..]
    }

    pub fn end_line(&self, line: u32) -> u32 {
        self.lines_from(line).first().map_or(line, |it| it.end_line)
    }

    /// The last line of the block whose head is on a line.
    pub fn block_end(&self, line: u32) -> u32 {
        let [head, rest @ ..] = self.lines_from(line) else { return line };
        rest.iter()
            .take_while(|it| it.start.column > head.start.column)
            .last()
            .unwrap_or(head)
            .end_line
    }

    /// The line of the `elif` whose block begins on a line.
    pub(crate) fn elif_before(&self, line: u32) -> u32 {
        let before =
            &self.logical_lines[..self.logical_lines.partition_point(|it| it.start.line <= line)];
        let head = before.iter().rfind(|it| is_word(&self.tokens[it.tokens.start].0, "elif"));
        head.map_or(line, |it| it.start.line)
    }

    pub fn statement_at(&self, line: u32) -> Option<u32> {
        let (found, rest) =
            self.lines_from(line).split_first().filter(|it| it.0.start.line <= line)?;
        match &self.tokens[found.tokens.clone()] {
            [(Token::Text(_), _)] => None,
            [(word, _), _] if is_word(word, "else") => Some(rest.first()?.start.line),
            _ => Some(found.start.line),
        }
    }

    /// The start and the end of a condition. A literal has none, nor has one that consists of others.
    pub fn span(&self, condition: &Expression) -> Option<[Spot; 2]> {
        let (first, last) = self.tokens_of(condition)?;
        Some([self.tokens[first].1, self.token_end(self.tokens.get(last)?.1)?])
    }

    /// See [`super::Tracer::highlights`].
    pub fn highlights(&self) -> Vec<(&'static str, Spot, u32)> {
        let (mut found, mut tokens) = (Vec::new(), self.tokens.iter().peekable());
        // The end of the last keyword or string. After it, “#” can only begin a comment.
        let mut end = Spot::default();
        for (line, text) in (1..).zip(self.source.lines()) {
            let line_end = Spot { line, column: text.chars().count() as u32 + 1 };
            if end.line >= line {
                found.push(("string", Spot { line, column: 1 }, end.min(line_end).column));
            }
            while let Some((token, start)) = tokens.next_if(|it| it.1.line == line) {
                let kind = match token {
                    Token::Text(_) | Token::FormatStart => "string",
                    Token::Name(word) if is_keyword(word) => "keyword",
                    _ => continue,
                };
                end = self.token_end(*start).unwrap_or(*start);
                found.push((kind, *start, end.min(line_end).column));
            }
            let mut letters = (1..).map(|column| Spot { line, column }).zip(text.chars());
            let comment = letters.find(|(spot, letter)| *letter == '#' && *spot >= end);
            found.extend(comment.map(|(start, _)| ("comment", start, line_end.column)));
        }
        found
    }

    fn token_end(&self, spot: Spot) -> Option<Spot> {
        let mut rest = self.source[self.offsets[spot.line as usize - 1]..].chars();
        rest.by_ref().take(spot.column as usize - 1).for_each(drop);
        word_end(rest.as_str(), spot)
    }

    fn tokens_of(&self, condition: &Expression) -> Option<(usize, usize)> {
        use Expression as E;
        let anchor = match condition {
            E::Both(..) | E::Any(..) | E::If(_) | E::List(_) | E::Tuple(_) => return None,
            E::Not(inner) => {
                let (first, last) = self.tokens_of(inner)?;
                let not = self.tokens[..first].iter().rposition(|it| is_word(&it.0, "not"))?;
                let length = extent(&mut self.tokens[not..].iter(), "([{");
                return Some((not, last.max(not + length - 1)));
            }
            E::Comparisons(_, rest) => rest.first()?.2,
            other => other.spot(),
        };
        let index = self.tokens.binary_search_by_key(&anchor, |it| it.1).ok()?;
        let first = index - extent(&mut self.tokens[..index].iter().rev(), ")]}");
        let negations =
            self.tokens[first..index].iter().take_while(|it| is_word(&it.0, "not")).count();
        Some((
            first + negations,
            index + extent(&mut self.tokens[index..].iter(), "([{").checked_sub(1)?,
        ))
    }
}
