//! The lexer. It splits source code into tokens: names, numbers, strings, punctuation, and the beginnings and
//! ends of indented blocks.

use std::sync::Arc;

use crate::format::Format;
use crate::problem::{Checked, Problem, Spot, problem};
use stdx::{Phrase, phrase};

/// A token of source code.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Token {
    Name(Arc<str>),
    Int(i64),
    Text(Arc<str>),
    Mark(&'static str),
    /// An f-string begins. Values follow, each with its `Format`, and then `FormatEnd`.
    FormatStart,
    Format(Format),
    FormatEnd,
    /// Characters that form no valid token, with the error to report.
    Bad(Box<Problem>),
    /// The end of a line that contains code.
    Line,
    /// A block begins.
    Indent,
    /// A block ends.
    Dedent,
    End,
}

/// All operators and punctuation marks. Each comes before any of its prefixes, so that the longest matches
/// first.
const MARKS: [&str; 46] = [
    ";", "...", "~", "**=", "//=", "<<=", ">>=", "**", "//", "<<", ">>", "==", "!=", "<=", ">=",
    "+=", "-=", "*=", "/=", "%=", "|=", "&=", "^=", "->", ":=", "(", ")", "[", "]", "{", "}", ",",
    ":", ".", "=", "+", "-", "*", "/", "%", "<", ">", "|", "&", "^", "@",
];

/// The maximum nesting depth of f-strings.
const FORMATS_MAX: u32 = 4;

impl Token {
    /// The token as an error message names it.
    pub fn shown(&self) -> Phrase {
        match self {
            Token::Name(name) => phrase!("“{0}”", name),
            Token::Int(number) => phrase!("“{0}”", number),
            Token::Text(_) | Token::FormatStart => "a text".into(),
            Token::Format(_) | Token::FormatEnd => "“}”".into(),
            Token::Bad(problem) => problem.text.clone(),
            Token::Mark(mark) => phrase!("“{0}”", mark),
            Token::Line => "the end of the line".into(),
            Token::Indent => "an indented line".into(),
            Token::Dedent => "the end of the block".into(),
            Token::End => "the end of the source code".into(),
        }
    }
}

/// Splits source code into tokens, each with its position.
pub(crate) fn split(source: &str) -> Vec<(Token, Spot)> {
    let mut splitter = Splitter::new(source, Spot { line: 1, column: 1 });
    splitter.all();
    splitter.found
}

/// The position after the first token of `text`, which begins at `spot`.
pub(crate) fn word_end(text: &str, spot: Spot) -> Option<Spot> {
    let mut splitter = Splitter::new(text, spot);
    splitter.word(text.chars().next()?).ok()?;
    Some(splitter.spot)
}

struct Splitter<'a> {
    rest: &'a str,
    spot: Spot,
    found: Vec<(Token, Spot)>,
    indents: Vec<u32>,
    brackets: u32,
    formats: u32,
    is_misindented: bool,
}

impl<'a> Splitter<'a> {
    fn new(rest: &'a str, spot: Spot) -> Self {
        Splitter {
            rest,
            spot,
            found: Vec::new(),
            indents: vec![0],
            brackets: 0,
            formats: 0,
            is_misindented: false,
        }
    }

    fn all(&mut self) {
        self.indentation();
        while let Some(next) = self.rest.chars().next() {
            let (spot, rest, brackets) = (self.spot, self.rest, self.brackets);
            if next == '\n' {
                self.take(1);
                if self.brackets == 0 || self.begins_statement() {
                    self.brackets = 0;
                    self.end_line(spot);
                    self.indentation();
                }
            } else if let Err(problem) = self.word(next) {
                self.found.push((Token::Bad(problem), spot));
                // An unterminated string has consumed the closing brackets of its line, so no bracket counts
                // as open after it.
                self.brackets = if self.rest.starts_with('\n') { 0 } else { brackets };
                if self.rest.len() == rest.len() {
                    self.take(next.len_utf8());
                }
            }
        }
        self.end_line(self.spot);
        for _ in 1..self.indents.len() {
            self.found.push((Token::Dedent, self.spot));
        }
        self.found.push((Token::End, self.spot));
    }

    /// True if the next line cannot be a continuation inside brackets. This limits how much code an unclosed
    /// bracket swallows.
    fn begins_statement(&self) -> bool {
        let line = self.rest.trim_start_matches(' ');
        // No name can follow a value, unless it is one of these words.
        let name =
            line.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or("");
        let joins = |word: &str| {
            ["and", "else", "for", "if", "in", "is", "lambda", "not", "or"].contains(&word)
        };
        let is_after_value = match self.found.last() {
            Some((Token::Name(word), _)) => !joins(word),
            last => matches!(last, Some((Token::Int(_) | Token::Mark(")" | "]" | "}"), _))),
        };
        let is_outdented = self.indents.last() >= Some(&((self.rest.len() - line.len()) as u32));
        (is_after_value && is_outdented && !name.is_empty() && !joins(name))
            || ["def ", "return ", "elif ", "while ", "assert "]
                .iter()
                .any(|word| line.starts_with(word))
    }

    fn word(&mut self, next: char) -> Checked<()> {
        let spot = self.spot;
        match next {
            ' ' | '\r' | '\t' => drop(self.take(1)),
            '#' => drop(self.take_while(|c| c != '\n')),
            '\\' if self.rest[1..].trim_start_matches('\r').starts_with('\n') => {
                self.take_while(|c| c != '\n');
                self.take(1);
            }
            '0'..='9' => {
                let number = self.number(spot)?;
                self.found.push((Token::Int(number), spot));
            }
            '"' | '\'' => {
                let text = self.text(spot, None)?;
                self.found.push((Token::Text(text), spot));
            }
            _ if next.is_ascii_alphabetic() || next == '_' => {
                let name = self.take_while(|c| c.is_ascii_alphanumeric() || c == '_');
                if self.rest.starts_with(['"', '\'']) {
                    return self.f_string(name, spot);
                }
                self.found.push((Token::Name(name.into()), spot));
            }

            _ => self.mark(next, spot)?,
        }
        Ok(())
    }

    fn f_string(&mut self, prefix: &str, spot: Spot) -> Checked<()> {
        if !prefix.eq_ignore_ascii_case("f") {
            return problem(
                spot,
                format!("there are no texts with “{prefix}” before them: write a plain one"),
            );
        }
        if self.formats == FORMATS_MAX {
            return problem(spot, phrase!("more than {0} things in one another", FORMATS_MAX));
        }
        self.found.push((Token::FormatStart, spot));
        self.formats += 1;
        let last = self.text(spot, Some(['{', '}']));
        self.formats -= 1;
        self.literal(&last?);
        self.found.push((Token::FormatEnd, self.spot));
        Ok(())
    }

    /// Adds the text between two values of an f-string.
    fn literal(&mut self, text: &str) {
        if !text.is_empty() {
            self.found.push((Token::Text(text.into()), self.spot));
            self.found.push((Token::Format(Format::default()), self.spot));
        }
    }

    /// Reads `value!r:>4}`.
    fn replacement(&mut self, spot: Spot) -> Checked<()> {
        let unclosed = || problem(spot, "this “{” has no “}”: for the brace itself write “{{”");
        let (brackets, source, first) = (self.brackets, self.rest, self.found.len());
        while self.brackets > brackets
            || !self.rest.starts_with(['}', ':', '!', '='])
            || self.rest.starts_with("!=")
            || self.rest.starts_with("==")
        {
            match self.rest.chars().next() {
                None | Some('\n') => return unclosed(),
                Some(next) => self.word(next)?,
            }
        }
        let is_echoed = self.rest.starts_with('=');
        if is_echoed {
            self.take(1);
            self.take_while(|c| c == ' ');
            self.literal(&source[..source.len() - self.rest.len()]);
            self.found[first..].rotate_right(2);
        }
        let end = self.spot;
        let suffix = self.take_while(|c| c != '}' && c != '\n');
        if !self.rest.starts_with('}') {
            return unclosed();
        }
        self.take(1);
        let format = Format::read(if is_echoed && suffix.is_empty() { "!r" } else { suffix }, end)?;
        self.found.push((Token::Format(format), end));
        Ok(())
    }

    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        for c in taken.chars() {
            match c {
                '\n' => self.spot = Spot { line: self.spot.line + 1, column: 1 },
                _ => self.spot.column += 1,
            }
        }
        taken
    }

    fn take_while(&mut self, is_in: impl Fn(char) -> bool) -> &'a str {
        let bytes = self.rest.find(|c| !is_in(c)).unwrap_or(self.rest.len());
        self.take(bytes)
    }

    fn end_line(&mut self, spot: Spot) {
        let is_open = |(token, _): &(Token, Spot)| {
            !matches!(token, Token::Line | Token::Indent | Token::Dedent)
        };
        if self.found.last().is_some_and(is_open) {
            self.found.push((Token::Line, spot));
        }
    }

    /// Reads the indentation before the first token of a line. Lines without a token are ignored.
    fn indentation(&mut self) {
        loop {
            let blanks = self.take_while(|c| c == ' ').len() as u32;
            let rest = self.rest.trim_start_matches(['\r', '\t', ' ']);
            if rest.starts_with(['\n', '#']) || rest.is_empty() {
                self.take_while(|c| c != '\n');
                if self.rest.is_empty() {
                    return;
                }
                self.take(1);
                continue;
            }
            let spot = self.spot;
            if self.rest.starts_with('\t') {
                return self.misindented("expected blanks at the beginning of a line, found a tab");
            }
            if blanks > self.indents.last().copied().unwrap_or(0) {
                self.indents.push(blanks);
                self.found.push((Token::Indent, spot));
            }
            while matches!(self.indents[..], [.., outer, _] if blanks <= outer) {
                self.indents.pop();
                self.found.push((Token::Dedent, spot));
            }
            if self.indents.last() != Some(&blanks) {
                self.misindented(
                    "this line begins between two others: give it the indentation of one above",
                );
            }
            return;
        }
    }

    /// Reports an indentation error. Only the first is reported, because later lines usually repeat the same
    /// mistake.
    fn misindented(&mut self, text: &str) {
        let text = if std::mem::replace(&mut self.is_misindented, true) { "" } else { text }.into();
        self.found.push((Token::Bad(Box::new(Problem { spot: self.spot, text })), self.spot));
    }

    fn number(&mut self, spot: Spot) -> Checked<i64> {
        let word = self.take_while(|c| c.is_ascii_alphanumeric() || c == '_');
        if self.rest.starts_with('.') {
            return problem(spot, "there are whole numbers only: count in a smaller unit");
        }
        let digits = word.replace('_', "");
        let (radix, digits) = match digits.split_at_checked(2).filter(|_| !word.starts_with("0_")) {
            Some(("0x" | "0X", rest)) => (16, rest),
            Some(("0o" | "0O", rest)) => (8, rest),
            Some(("0b" | "0B", rest)) => (2, rest),
            _ => (10, &*digits),
        };
        let is_octal = radix == 10 && digits.starts_with('0') && digits.chars().any(|c| c != '0');
        match i64::from_str_radix(digits, radix) {
            Ok(number) if !is_octal && !word.ends_with('_') && !word.contains("__") => Ok(number),
            _ => problem(
                spot,
                phrase!("expected a whole number of at most 64 bits, found “{0}”", word),
            ),
        }
    }

    /// Reads a string literal, starting at its quotation mark. For an f-string, which has `braces`, returns
    /// only the text after the last replacement field.
    fn text(&mut self, spot: Spot, braces: Option<[char; 2]>) -> Checked<Arc<str>> {
        let long = self.rest[..1].repeat(3);
        // The string is read to its end even after an error, or the rest of it would be parsed as code.
        let mut outcome = Ok(());
        let end = if self.rest.starts_with(&long) { long.as_str() } else { &long[..1] };
        self.take(end.len());
        let mut text = String::new();
        loop {
            if self.rest.starts_with(end) {
                self.take(end.len());
                return outcome.map(|()| text.into());
            }
            let Some(next) = self.rest.chars().next() else {
                return problem(spot, "this text has no closing quotation mark");
            };
            if next == '\n' && end.len() == 1 {
                return outcome
                    .and(problem(spot, "this text has no closing quotation mark on its line"));
            }
            let here = self.spot;
            self.take(next.len_utf8());
            if braces.is_some_and(|braces| braces.contains(&next)) && outcome.is_ok() {
                if self.rest.starts_with(next) {
                    text += self.take(1);
                } else if next == '{' {
                    self.literal(&std::mem::take(&mut text));
                    outcome = self.replacement(here);
                } else {
                    outcome = problem(here, "this “}” has no “{”: for the brace itself write “}}”");
                }
                continue;
            }
            if next != '\\' {
                // Python reads a Windows line end as a plain one.
                if next != '\r' || !self.rest.starts_with('\n') {
                    text.push(next);
                }
                continue;
            }
            let Some(letter) = self.rest.chars().next() else { continue };
            self.take(letter.len_utf8());
            match letter {
                'n' => text.push('\n'),
                't' => text.push('\t'),
                '\\' | '\'' | '"' => text.push(letter),
                '\n' => {}
                _ => {
                    let known = "expected \\n, \\t, \\\\, \\' or \\\"";
                    outcome = outcome.and(problem(here, format!("{known}, found “\\{letter}”")));
                }
            }
        }
    }

    fn mark(&mut self, next: char, spot: Spot) -> Checked<()> {
        let Some(mark) = MARKS.iter().find(|mark| self.rest.starts_with(**mark)) else {
            return problem(spot, phrase!("“{0}” has no meaning here", next));
        };
        match *mark {
            "(" | "[" | "{" => self.brackets += 1,
            ")" | "]" | "}" => self.brackets = self.brackets.saturating_sub(1),
            _ => {}
        }
        self.take(mark.len());
        self.found.push((Token::Mark(mark), spot));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(source: &str) -> Vec<Token> {
        split(source).into_iter().map(|(token, _)| token).collect()
    }

    #[test]
    fn blocks_lines_and_brackets_are_as_in_python() {
        use Token::{Dedent, End, Indent, Int, Line, Mark};
        let name = |name: &str| Token::Name(name.into());
        assert_eq!(
            words("if a:\r\n  b\n\n # note\n  c(1,\n2)\nd"),
            vec![
                name("if"),
                name("a"),
                Mark(":"),
                Line,
                Indent,
                name("b"),
                Line,
                name("c"),
                Mark("("),
                Int(1),
                Mark(","),
                Int(2),
                Mark(")"),
                Line,
                Dedent,
                name("d"),
                Line,
                End
            ]
        );
        assert_eq!(
            words("'a\\n\"' \"\"\"x\ny\"\"\"")[..2],
            [Token::Text("a\n\"".into()), Token::Text("x\ny".into())]
        );
    }

    #[test]
    fn what_cannot_be_read_is_named_with_its_place() {
        for (source, line, column, text) in [
            ("a = 1.5", 1, 5, "whole numbers"),
            ("a\n\tb", 2, 1, "tab"),
            ("if a:\n    b\n  c", 3, 3, "between two others"),
            ("x = 'ab", 1, 5, "closing"),
            ("x = 007", 1, 5, "007"),
            ("x = 99999999999999999999", 1, 5, "64 bits"),
            ("x = b'a'", 1, 5, "plain"),
            ("x = a ? b", 1, 7, "no meaning"),
        ] {
            let bad = words(source).into_iter().find(|it| matches!(it, Token::Bad(_)));
            let Some(Token::Bad(found)) = bad else { panic!("{source:?}") };
            assert_eq!((found.spot.line, found.spot.column), (line, column), "{source:?}: {found}");
            assert!(found.text.as_str().contains(text), "{source:?}: {found}");
        }
    }
}
