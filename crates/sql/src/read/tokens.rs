//! A cursor over one statement's tokens.
//!
//! `sqlparser` reads tokens, names, types and expressions. Its statements accept clauses of other databases
//! and drop some words, so the callers read the clauses themselves; any other token is then refused.

use sqlparser::ast::{DataType, Expr, Ident};
use sqlparser::dialect::{Dialect, MySqlDialect, PostgreSqlDialect, Precedence};
use sqlparser::parser::{Parser, ParserError};
use sqlparser::tokenizer::{Location, Token, TokenWithSpan, Tokenizer};
use stdx::{Phrase, phrase};

use super::split::Piece;
use super::unmodelled;
use crate::level::Database;
use crate::limits::{NESTING_MAX, OPERATORS_MAX};
use crate::refusal::{Position, Refusal};

/// The parser's depth for the deepest expression. Signs, `NOT` and `CASE` nest without parentheses.
const DEPTH_MAX: usize = 4 * NESTING_MAX;

pub(super) struct Tokens {
    parser: Parser<'static>,
    pub database: Database,
    pub start: Position,
    end: Position,
    /// The database that `USE` has selected.
    pub schema: Option<String>,
    /// The statement on one line.
    pub text: String,
}

fn dialect(database: Database) -> &'static dyn Dialect {
    if database.is_mysql() { &MySqlDialect {} } else { &PostgreSqlDialect {} }
}

pub(super) fn position(location: Location) -> Position {
    Position { line: location.line as u32, column: location.column as u32 }
}

fn is_word(token: &Token, word: &str) -> bool {
    match token {
        Token::Word(it) => it.quote_style.is_none() && it.value.eq_ignore_ascii_case(word),
        Token::LParen | Token::RParen | Token::Comma | Token::Eq | Token::Mul | Token::Period => {
            word.len() == 1 && token.to_string() == word
        }
        _ => false,
    }
}

impl Tokens {
    pub fn new(piece: &Piece, database: Database) -> Result<Tokens, Refusal> {
        let start = piece.position;
        let placed = |at: Location| {
            let indent = if at.line == 1 { start.column - 1 } else { 0 };
            Location::new(at.line + u64::from(start.line - 1), at.column + u64::from(indent))
        };
        let sql = piece.sql.trim_end();
        let tokenized = Tokenizer::new(dialect(database), sql).tokenize_with_location();
        let mut all = tokenized.map_err(|error| {
            position(placed(error.location)).refuse(phrase!(
                "{0} cannot read this: {1}",
                database,
                error.message
            ))
        })?;
        let text = on_one_line(sql, &all);
        all.retain(|it| !matches!(it.token, Token::Whitespace(_)));
        for TokenWithSpan { span, .. } in &mut all {
            (span.start, span.end) = (placed(span.start), placed(span.end));
        }
        let all = with_variables(all);
        check_size(&all)?;
        let end = all.last().map_or(start, |last| position(last.span.end));
        let parser = Parser::new(dialect(database)).with_recursion_limit(DEPTH_MAX);
        Ok(Tokens {
            parser: parser.with_tokens_with_locations(all),
            database,
            start,
            end,
            schema: None,
            text,
        })
    }

    pub fn peek(&self) -> &Token {
        &self.parser.peek_token_ref().token
    }

    pub fn is_at_end(&self) -> bool {
        *self.peek() == Token::EOF
    }

    pub fn position(&self) -> Position {
        if self.is_at_end() { self.end } else { position(self.parser.peek_token_ref().span.start) }
    }

    pub fn skip(&mut self) {
        self.parser.advance_token();
    }

    /// True if the next tokens are these space-separated keywords and punctuation marks.
    pub fn sees(&self, words: &str) -> bool {
        self.sees_at(0, words)
    }

    pub(crate) fn sees_at(&self, offset: usize, words: &str) -> bool {
        let mut words = words.split(' ').zip(offset..);
        words.all(|(word, offset)| is_word(&self.parser.peek_nth_token_ref(offset).token, word))
    }

    /// True if a name in parentheses is at this offset.
    pub(crate) fn names_column_at(&self, offset: usize) -> bool {
        self.sees_at(offset - 1, "(")
            && matches!(self.parser.peek_nth_token_ref(offset).token, Token::Word(_))
    }

    pub fn take(&mut self, words: &str) -> bool {
        let is_seen = self.sees(words);
        if is_seen {
            words.split(' ').for_each(|_| self.skip());
        }
        is_seen
    }

    pub(crate) fn take_any(&mut self, alternatives: &[&str]) -> bool {
        alternatives.iter().any(|words| self.take(words))
    }

    /// Like `take`, but the words are valid only for `database`, and are refused in the other dialect.
    pub(crate) fn take_for(&mut self, database: Database, words: &str) -> Result<bool, Refusal> {
        if self.sees(words) && database != self.database {
            let message =
                phrase!("{0} is the syntax of {1}, not of {2}", words, database, self.database);
            return Err(self.position().refuse(message));
        }
        Ok(self.take(words))
    }

    pub fn expect(&mut self, words: &str) -> Result<(), Refusal> {
        if self.take(words) {
            Ok(())
        } else {
            Err(self.expected(Phrase::Plain(format!("“{words}”"))))
        }
    }

    pub(crate) fn expect_end(&self) -> Result<(), Refusal> {
        if self.is_at_end() {
            Ok(())
        } else {
            Err(self.expected(phrase!("the end of the statement")))
        }
    }

    /// The error for an unexpected next token, which says what was expected instead.
    pub fn expected(&self, expected: Phrase) -> Refusal {
        self.position().refuse(match (unmodelled::advice(self), self.peek()) {
            (Some(advice), _) => advice,
            (None, Token::EOF) => {
                phrase!("the statement ends here; expected {0}", Phrase::choices(&expected))
            }
            (None, token) => {
                let found: String = token.to_string().chars().take(40).collect();
                phrase!(
                    "“{0}” is unknown or not modelled here; expected {1}",
                    found,
                    Phrase::choices(&expected)
                )
            }
        })
    }

    /// Parses a comma-separated list.
    pub fn list<T>(
        &mut self,
        mut item: impl FnMut(&mut Tokens) -> Result<T, Refusal>,
    ) -> Result<Vec<T>, Refusal> {
        let mut items = vec![item(self)?];
        while self.take(",") {
            items.push(item(self)?);
        }
        Ok(items)
    }

    pub(crate) fn parenthesized<T>(
        &mut self,
        item: impl FnMut(&mut Tokens) -> Result<T, Refusal>,
    ) -> Result<Vec<T>, Refusal> {
        self.expect("(")?;
        let items = self.list(item)?;
        if self.take(")") { Ok(items) } else { Err(self.expected(phrase!("a comma or “)”"))) }
    }

    pub fn name(&mut self) -> Result<String, Refusal> {
        if !matches!(self.peek(), Token::Word(_)) {
            return Err(self.expected(phrase!("a name")));
        }
        let database = self.database;
        self.parse(Parser::parse_identifier).map(|name| folded(&name, database))
    }

    /// A name such as `public.orders`, with its schema if it has one.
    pub(crate) fn qualified_name(&mut self) -> Result<(Option<String>, String), Refusal> {
        let name = self.name()?;
        Ok(if self.take(".") { (Some(name), self.name()?) } else { (self.schema.clone(), name) })
    }

    /// A word, number or quoted text, as the value of a setting.
    pub fn setting(&mut self) -> Result<String, Refusal> {
        let value = match self.peek() {
            Token::Word(word) => word.value.clone(),
            Token::Number(text, _)
            | Token::SingleQuotedString(text)
            | Token::DoubleQuotedString(text) => text.clone(),
            _ => return Err(self.expected(phrase!("a value"))),
        };
        self.skip();
        Ok(value)
    }

    pub fn count(&mut self) -> Result<usize, Refusal> {
        let count = if let Token::Number(digits, _) = self.peek() {
            digits.parse::<u64>().ok()
        } else {
            None
        };
        let count = count.ok_or_else(|| self.expected(phrase!("a whole number")))?;
        self.skip();
        Ok(usize::try_from(count).unwrap_or(usize::MAX))
    }

    pub fn expression(&mut self) -> Result<Expr, Refusal> {
        if self.is_at_end() || ["FROM", "WHERE", ",", ")"].iter().any(|word| self.sees(word)) {
            return Err(self.expected(phrase!("an expression")));
        }
        self.parse(Parser::parse_expr)
    }

    /// An expression that ends before `NOT NULL`.
    pub fn operand(&mut self) -> Result<Expr, Refusal> {
        let precedence = dialect(self.database).prec_value(Precedence::PlusMinus);
        self.parse(|parser| parser.parse_subexpr(precedence))
    }

    pub(crate) fn data_type(&mut self) -> Result<DataType, Refusal> {
        self.parse(Parser::parse_data_type)
    }

    fn parse<T>(
        &mut self,
        read: impl FnOnce(&mut Parser<'static>) -> Result<T, ParserError>,
    ) -> Result<T, Refusal> {
        let start = self.position();
        read(&mut self.parser).map_err(|error| {
            let ParserError::ParserError(message) = error else { return start.refuse(too_deep()) };
            let (message, place) = message.rsplit_once(" at Line: ").unwrap_or((&message, ""));
            let at = place.split_once(", Column: ").and_then(|(line, column)| {
                Some(Position { line: line.parse().ok()?, column: column.parse().ok()? })
            });
            let message: String = message.chars().take(200).collect();
            at.unwrap_or(self.end).refuse(phrase!(
                "{0} cannot read this: {1}",
                self.database,
                message
            ))
        })
    }
}

/// PostgreSQL folds unquoted names to lower case.
pub(super) fn folded(name: &Ident, database: Database) -> String {
    let is_folded = !database.is_mysql() && name.quote_style.is_none();
    if is_folded { name.value.to_ascii_lowercase() } else { name.value.clone() }
}

pub(super) fn is_same_name(left: &str, right: &str, database: Database) -> bool {
    left == right || database.is_mysql() && left.eq_ignore_ascii_case(right)
}

/// The statement's text, with each run of whitespace outside quotes collapsed to one space.
fn on_one_line(sql: &str, tokens: &[TokenWithSpan]) -> String {
    let (mut text, mut tokens) = (String::new(), tokens.iter().peekable());
    for (line, number) in sql.split_inclusive('\n').zip(1..) {
        for (character, column) in line.chars().zip(1..) {
            while tokens.next_if(|it| it.span.end <= Location::new(number, column)).is_some() {}
            let is_quoted =
                tokens.peek().is_some_and(|it| !matches!(it.token, Token::Whitespace(_)));
            if !character.is_whitespace() {
                text.push(character);
            } else if is_quoted || !text.ends_with(' ') {
                text.push(' ');
            }
        }
    }
    text
}

/// Makes one token of each `:name` and `@name`, which the dialects read in different ways.
fn with_variables(tokens: Vec<TokenWithSpan>) -> Vec<TokenWithSpan> {
    let mut merged: Vec<TokenWithSpan> = Vec::new();
    for mut next in tokens {
        if let Token::Word(word) = &next.token {
            let is_sign = |last: &mut TokenWithSpan| {
                matches!(last.token, Token::Colon | Token::AtSign)
                    && last.span.end == next.span.start
            };
            if let Some(sign) = merged.pop_if(is_sign) {
                next = TokenWithSpan::new(
                    Token::Placeholder(format!("{}{}", sign.token, word.value)),
                    sign.span.union(&next.span),
                );
            } else if word.quote_style.is_none()
                && word.value.starts_with('@')
                && !word.value.starts_with("@@")
            {
                next.token = Token::Placeholder(word.value.clone());
            }
        }
        merged.push(next);
    }
    merged
}

fn too_deep() -> Phrase {
    phrase!("this is nested more than {0} deep", NESTING_MAX)
}

/// Refuses a statement that is too large or too deeply nested, to bound the parser's time and stack use.
fn check_size(tokens: &[TokenWithSpan]) -> Result<(), Refusal> {
    let (mut depth, mut operators) = (0_usize, 0);
    let has_items = tokens
        .first()
        .is_some_and(|it| is_word(&it.token, "CREATE") || is_word(&it.token, "INSERT"));
    for (index, TokenWithSpan { token, span }) in tokens.iter().enumerate() {
        let at = position(span.start);
        match token {
            Token::LParen => depth += 1,
            Token::RParen => depth = depth.saturating_sub(1),
            Token::Comma if has_items && depth <= 1 => operators = 0,
            Token::Comma | Token::Number(..) | Token::SingleQuotedString(_) => {}
            _ if is_word(token, "CASE") => depth += 1,
            _ if is_word(token, "END") => depth = depth.saturating_sub(1),
            _ if is_word(token, "SELECT")
                && index > 0
                && tokens[index - 1].token == Token::LParen =>
            {
                return Err(at.refuse(unmodelled::subquery()));
            }
            _ => operators += 1,
        }
        if depth > NESTING_MAX {
            return Err(at.refuse(too_deep()));
        }
        if operators > OPERATORS_MAX {
            return Err(at.refuse(phrase!(
                "a statement has at most {0} words and operators",
                OPERATORS_MAX
            )));
        }
    }
    Ok(())
}
