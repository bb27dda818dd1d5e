//! Splits pasted text into statements, and collects the labels and notes around each.
//!
//! Labels, prompts and comments become blanks, so that each character of a statement keeps its position.

use stdx::{Phrase, phrase};

use super::labels::{self, Prefix};
use super::transcripts::{self, Output};
use crate::level::Database;
use crate::refusal::{Position, Refusal};

/// The number of characters after a semicolon that are searched for a label or a remark.
const LOOKAHEAD: usize = 60;
/// The most trailing comments that are kept per statement. Without a limit, each statement on a long line
/// would copy them all.
const TRAILING_MAX: usize = 8;

/// The text of one statement.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Piece {
    pub position: Position,
    pub sql: String,
    pub prefix: Option<Prefix>,
    /// The letters and digits of the client prompt before the statement.
    pub prompt: Option<String>,
    /// The notes on lines of their own since the previous statement.
    pub above: Vec<Note>,
    /// The comments on the statement's last line.
    pub trailing: Vec<Note>,
    /// True for the content of MySQL's `/*! … */`.
    pub is_versioned: bool,
    /// The width of the blanks at the start of the statement's first line.
    pub indent: usize,
    last_line: u32,
}

/// A comment, or a line that is neither SQL nor a client's output.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Note {
    pub position: Position,
    pub text: String,
}

impl Piece {
    /// The first word, in lower case.
    pub fn verb(&self) -> String {
        labels::first_word(&self.sql)
    }
}

pub(super) fn executed_comment() -> Phrase {
    phrase!(
        "MySQL executes this comment, and the model does not; write its content as ordinary SQL"
    )
}

/// A quoted string or a block comment that has not been closed yet.
#[derive(Clone, Copy)]
enum Open {
    Quote { quote: char, is_curly: bool },
    Comment,
}

#[derive(Default)]
struct Splitter {
    is_mysql: bool,
    pieces: Vec<Piece>,
    pending: Option<Piece>,
    open: Option<(Open, Position)>,
    comment: String,
    depth: usize,
    /// The label before the statements of this line.
    prefix: Option<Prefix>,
    prompt: Option<String>,
    /// The notes since the last character of a statement.
    notes: Vec<Note>,
    output: Output,
    indent: usize,
    follows_prompt: bool,
    /// True inside the output of `SHOW CREATE TABLE`, which has no semicolon.
    is_framed: bool,
}

pub(super) fn split(text: &str, database: Database) -> Result<Vec<Piece>, Refusal> {
    let mut splitter = Splitter { is_mysql: database.is_mysql(), ..Splitter::default() };
    let text = text.replace("\r\n", "\n");
    let lines = Vec::from_iter(text.split(['\n', '\r']));
    for (index, line) in lines.iter().enumerate() {
        splitter.line(line, index as u32 + 1, &lines[index + 1..])?;
    }
    match splitter.open {
        Some((Open::Comment, at)) => {
            Err(at.refuse(phrase!("this comment has no end; expected */")))
        }
        Some((Open::Quote { quote, .. }, at)) => {
            Err(at.refuse(phrase!("this quotation has no end; expected {0}", quote)))
        }
        None => {
            splitter.finish();
            Ok(splitter.pieces)
        }
    }
}

/// The ASCII form of a full-width character or an unusual space character.
fn narrowed(character: char) -> char {
    match character {
        '！'..='～' => char::from((u32::from(character) - 0xFEE0) as u8),
        '\u{3000}' | '\u{A0}' | '\u{200B}' | '\u{FEFF}' => ' ',
        other => other,
    }
}

fn straightened(character: char) -> char {
    match narrowed(character) {
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        other => other,
    }
}

/// True for a `/*` that is no part of a path such as `logs/*.txt`.
fn opens_comment(line: &[char], column: usize) -> bool {
    line[column..].starts_with(&['/', '*'])
        && !line[..column].last().is_some_and(|it| it.is_alphanumeric())
}

impl Splitter {
    fn line(&mut self, line: &str, number: u32, later: &[&str]) -> Result<(), Refusal> {
        let characters = Vec::from_iter(line.chars());
        (self.prefix, self.prompt) = (None, None);
        let blanks = line.chars().take_while(|it| it.is_whitespace());
        self.indent = blanks.map(|it| if it == '\t' { 4 } else { 1 }).sum();
        let mut column = match self.open {
            Some(_) => 0,
            None => self.margin(
                &characters.iter().copied().map(narrowed).collect::<String>(),
                number,
                later,
            ),
        };
        self.blank(column);
        while column < characters.len() {
            let at = Position { line: number, column: column as u32 + 1 };
            column += match self.open {
                Some((Open::Quote { quote, is_curly }, _)) => {
                    self.quoted(&characters[column..], quote, is_curly, at)
                }
                Some((Open::Comment, start)) if opens_comment(&characters, column) => {
                    return Err(start
                        .refuse(phrase!("this comment contains another /*; expected */ first")));
                }
                Some((Open::Comment, start)) => self.commented(&characters[column..], start),
                None => self.plain(&characters[column..], at)?,
            };
        }
        if let Some(piece) = &mut self.pending {
            piece.sql.push('\n');
            if self.is_framed && self.depth == 0 {
                piece.sql.truncate(piece.sql.trim_end_matches(['|', ' ', '\n']).len());
                self.finish();
            }
        }
        Ok(())
    }

    /// Handles the start of a line, and returns the number of leading characters that are not SQL.
    fn margin(&mut self, line: &str, number: u32, later: &[&str]) -> usize {
        let (at, whole) = (Position { line: number, column: 1 }, line.chars().count());
        let output = std::mem::take(&mut self.output);
        if let Some(length) = labels::frame(line) {
            self.finish();
            self.is_framed = true;
            return length;
        }
        let (prefix, mut length) =
            labels::prefix(line).map_or((None, 0), |(it, length)| (Some(it), length));
        let rest: String = line.chars().skip(length).collect();
        let prompt =
            labels::prompt(&rest).filter(|it| !it.is_continuation || self.pending.is_some());
        if prefix.is_none() && prompt.is_none() && self.pending.is_none() && !line.trim().is_empty()
        {
            let is_comment =
                ["--", "#", "/*", "//"].iter().any(|start| line.trim().starts_with(start));
            let kind =
                output.after(line, later).filter(|_| !is_comment || output == Output::Aligned);
            if kind.is_some() || self.follows_prompt && self.is_tag(line) {
                self.output = kind.unwrap_or_default();
                return whole;
            }
            let is_sql =
                is_comment || labels::starts_statement(line) || line.trim_end().ends_with(';');
            if self.follows_prompt && !is_sql || line.trim().starts_with("```") {
                self.notes.push(Note { position: at, text: line.to_owned() });
                return whole;
            }
            self.follows_prompt &= is_comment;
        }
        if labels::is_bare_heading(line) && (prefix.is_some() || self.is_complete(later)) {
            self.finish();
            self.notes.push(Note { position: at, text: line.to_owned() });
            return whole;
        }
        let starts = prompt.filter(|it| !it.is_continuation);
        if prefix.is_some() || starts.is_some() || self.lacks_semicolon(line) {
            self.finish();
        }
        if prefix.is_some() || prompt.is_some() {
            self.follows_prompt = prompt.is_some();
        }
        self.prompt = starts
            .map(|it| rest.chars().take(it.length).filter(|it| it.is_alphanumeric()).collect());
        self.prompt.take_if(|it| it.is_empty());
        length += prompt.map_or(0, |prompt| prompt.length);
        match prefix {
            // A label with no statement after it, such as `T1> ` or `T1: -- waits`, is a heading.
            Some(Prefix { name, is_numbered: true })
                if rest.trim().is_empty() || rest.trim().starts_with("--") =>
            {
                self.notes.push(Note { position: at, text: labels::heading_for(&name) });
            }
            prefix => self.prefix = prefix,
        }
        length
    }

    fn is_tag(&self, line: &str) -> bool {
        self.notes.is_empty()
            && self.pieces.last().is_some_and(|it| transcripts::is_tag(line, &it.verb()))
    }

    /// True between statements, and after a statement without a semicolon if `later` begins the next one.
    fn is_complete(&self, later: &[&str]) -> bool {
        self.pending.as_ref().is_none_or(|piece| {
            let last =
                piece.sql.split_whitespace().next_back().unwrap_or_default().to_ascii_lowercase();
            let next = later.iter().find(|it| !it.trim().is_empty());
            !["from", "update", "into", "table", "as"].contains(&&*last)
                && next.is_some_and(|it| self.lacks_semicolon(it))
        })
    }

    /// True if this line begins a statement although the previous one has no semicolon.
    fn lacks_semicolon(&self, line: &str) -> bool {
        let Some(Piece { sql, .. }) = self.pending.as_ref().filter(|_| self.depth == 0) else {
            return false;
        };
        let last = sql.split_whitespace().next_back().unwrap_or_default().to_ascii_lowercase();
        let expects_verb =
            ["then", "for", "key", "do", "on", "union", "all", "as"].contains(&last.as_str());
        match labels::first_word(line).as_str() {
            "select" => !expects_verb && labels::first_word(sql) != "insert",
            "begin" | "start" | "commit" | "rollback" | "insert" | "update" | "delete"
            | "create" => !expects_verb,
            _ => false,
        }
    }

    /// Reads text outside quoted strings and comments. Returns the number of characters consumed.
    fn plain(&mut self, rest: &[char], at: Position) -> Result<usize, Refusal> {
        let ahead = |offset: usize| rest.get(offset).map_or(' ', |&it| straightened(it));
        // In MySQL, `1--1` and `a--b` are subtractions.
        let is_operand = ahead(2).is_ascii_alphabetic() || "(@:".contains(ahead(2));
        let is_minus = self.pending.as_ref().filter(|_| self.is_mysql).is_some_and(|piece| {
            let follows_operand = !piece.sql.ends_with([' ', '\t', '\n', ',']);
            piece.last_line == at.line
                && (ahead(2).is_ascii_digit() || is_operand && follows_operand)
        });
        match (ahead(0), ahead(1)) {
            ('-', '-') if is_minus => self.push('-', at),
            // Within a PostgreSQL statement, `#` is an operator and does not start a comment.
            ('#', _) if !self.is_mysql && self.pending.is_some() => self.push('#', at),
            ('#', _)
                if self.pending.as_ref().is_some_and(|it| it.last_line == at.line)
                    && rest.contains(&';') =>
            {
                return Err(at.refuse(phrase!(
                    "MySQL takes the rest of this line as a comment, with its semicolon; put the semicolon \
                     before the #"
                )));
            }
            ('-', '-') | ('#', _) | ('/', '/') => {
                self.note(rest.iter().copied().map(narrowed).collect(), at);
                return Ok(rest.len());
            }
            ('/', '*') if self.is_mysql && self.pending.is_some() && "+!".contains(ahead(2)) => {
                return Err(at.refuse(executed_comment()));
            }
            ('/', '*') => {
                self.open = Some((Open::Comment, at));
                return Ok(self.blank(2));
            }
            (';', _) => {
                self.finish();
                let is_aside = rest.len() <= LOOKAHEAD
                    && labels::is_aside(&String::from_iter(
                        rest[1..].iter().copied().map(narrowed),
                    ));
                return Ok(if is_aside { rest.len() } else { 1 + self.further_label(&rest[1..]) });
            }
            ('\\', 'G' | 'g') => {
                self.finish();
                return Ok(2);
            }
            ('\\', _) if self.pending.is_none() => {
                return Err(at.refuse(phrase!(
                    "the client’s own commands are not modelled; remove this one, and use BEGIN to start a \
                     transaction"
                )));
            }
            (quote @ ('\'' | '"' | '`'), _) => {
                self.push(quote, at);
                self.open = Some((Open::Quote { quote, is_curly: rest[0] != quote }, at));
            }
            (character, _) => {
                self.push(character, at);
                self.depth = (self.depth + usize::from(character == '('))
                    .saturating_sub(usize::from(character == ')'));
            }
        }
        Ok(1)
    }

    /// Reads the second label of `T1: BEGIN; T2: BEGIN;`, and returns its length.
    fn further_label(&mut self, rest: &[char]) -> usize {
        let ahead = String::from_iter(rest.iter().take(LOOKAHEAD).copied().map(narrowed));
        let Some((prefix, length)) = labels::prefix(&ahead) else { return 0 };
        self.prefix = Some(prefix);
        length
    }

    fn quoted(&mut self, rest: &[char], quote: char, is_curly: bool, at: Position) -> usize {
        if let ['\\', escaped, ..] = *rest
            && self.is_mysql
            && quote != '`'
        {
            self.push('\\', at);
            self.push(escaped, at);
            return 2;
        }
        let is_end = rest[0] == quote || is_curly && straightened(rest[0]) == quote;
        self.push(if is_end { quote } else { rest[0] }, at);
        self.open.take_if(|_| is_end);
        1
    }

    fn commented(&mut self, rest: &[char], start: Position) -> usize {
        if !rest.starts_with(&['*', '/']) {
            self.comment.push(narrowed(rest[0]));
            return self.blank(1);
        }
        let comment = std::mem::take(&mut self.comment);
        self.open = None;
        match comment
            .strip_prefix('!')
            .filter(|it| self.is_mysql || it.starts_with(char::is_numeric))
        {
            Some(content) => {
                let sql = content.trim_start_matches(char::is_numeric).to_owned();
                let piece = Piece { sql, is_versioned: true, ..self.new_piece(start) };
                self.pieces.push(piece);
            }
            None => self.note(comment, start),
        }
        self.blank(2)
    }

    /// A comment belongs to the statements before it on its line, or else to the next statement.
    fn note(&mut self, text: String, position: Position) {
        let note = Note { position, text };
        let pieces = self.pending.iter_mut().chain(self.pieces.iter_mut().rev());
        let mut on_line = pieces.take_while(|piece| piece.last_line == position.line).peekable();
        match on_line.peek() {
            Some(_) => on_line
                .filter(|it| it.trailing.len() < TRAILING_MAX)
                .for_each(|it| it.trailing.push(note.clone())),
            None => self.notes.push(note),
        }
    }

    fn new_piece(&mut self, position: Position) -> Piece {
        Piece {
            position,
            sql: String::new(),
            prefix: self.prefix.clone(),
            prompt: self.prompt.clone(),
            above: std::mem::take(&mut self.notes),
            trailing: Vec::new(),
            is_versioned: false,
            indent: self.indent,
            last_line: position.line,
        }
    }

    fn blank(&mut self, count: usize) -> usize {
        if let Some(piece) = &mut self.pending {
            piece.sql.extend(std::iter::repeat_n(' ', count));
        }
        count
    }

    fn push(&mut self, character: char, position: Position) {
        if character.is_whitespace() {
            self.pending.iter_mut().for_each(|piece| piece.sql.push(character));
            return;
        }
        if self.pending.is_none() {
            self.pending = Some(self.new_piece(position));
        }
        if let Some(piece) = &mut self.pending {
            piece.sql.push(character);
            piece.last_line = position.line;
        }
        // A comment within a statement is no heading.
        self.notes.clear();
    }

    fn finish(&mut self) {
        self.pieces.extend(self.pending.take());
        (self.depth, self.is_framed) = (0, false);
    }
}
