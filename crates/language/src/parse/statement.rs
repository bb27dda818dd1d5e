//! Blocks, statements and the targets of assignments.

use super::Parser;
use crate::problem::{Checked, Spot, problem};
use crate::token::Token;
use crate::tree::{Block, Expression, Operator, Statement, Target};
use crate::value::Value;
use stdx::phrase;

impl Parser<'_> {
    pub(super) fn block(&mut self) -> Checked<Block> {
        if *self.peek() != Token::Line {
            // The block is on the same line as its header, as in `if a: return b`.
            let mut all = Vec::new();
            while self.words[self.next - 1].0 != Token::Line {
                all.push((self.spot().line, self.simple()?));
            }
            return Ok(all);
        }
        self.next += 1;
        if *self.peek() != Token::Indent {
            return self.unexpected("an indented line");
        }
        self.indented()
    }

    pub(super) fn indented(&mut self) -> Checked<Block> {
        self.deeper(|parser| {
            parser.next += 1;
            let mut all = Vec::new();
            while !matches!(parser.peek(), Token::Dedent | Token::End) {
                let line = parser.spot().line;
                all.push((line, parser.recovering(Self::statement).unwrap_or(Statement::Broken)));
            }
            parser.next += usize::from(*parser.peek() == Token::Dedent);
            Ok(all)
        })
    }

    /// The body of a loop, and its `else`.
    fn loop_blocks(&mut self) -> Checked<[Block; 2]> {
        self.expect(":")?;
        self.loops += 1;
        let body = self.block()?;
        self.loops -= 1;
        if !self.has_extension("else") {
            return Ok([body, Vec::new()]);
        }
        self.expect(":")?;
        Ok([body, self.block()?])
    }

    fn statement(&mut self) -> Checked<Statement> {
        let spot = self.spot();
        if *self.peek() == Token::Indent {
            return problem(spot, "this line is indented, and nothing before it begins a block");
        }
        if self.has("if") {
            let mut arms = vec![self.arm()?];
            loop {
                if self.has("elif") {
                    arms.push(self.arm()?);
                } else if self.has("else") {
                    self.expect(":")?;
                    return Ok(Statement::If(arms, self.block()?));
                } else {
                    return Ok(Statement::If(arms, Vec::new()));
                }
            }
        }
        if self.has("for") {
            let target = self.loop_target()?;
            self.expect("in")?;
            return Ok(Statement::For(target, self.iterable()?, self.loop_blocks()?, spot));
        }
        if self.has("while") {
            return Ok(Statement::While(self.expression()?, self.loop_blocks()?, spot));
        }
        if self.is_name("match") && self.words[self.line_end() - 1].0 == Token::Mark(":") {
            return problem(
                spot,
                phrase!("there is no “{0}”: {1}", "match", "write “if” and “elif”"),
            );
        }
        if *self.peek() == Token::Mark("@") {
            return problem(spot, "a dataclass stands outside the functions");
        }
        if self.is_name("def") {
            return problem(spot, "functions stand outside others");
        }
        self.simple()
    }

    fn arm(&mut self) -> Checked<(Expression, Block)> {
        let test = self.expression()?;
        self.expect(":")?;
        Ok((test, self.block()?))
    }

    fn simple(&mut self) -> Checked<Statement> {
        let statement = self.plain()?;
        self.end_statement()?;
        Ok(statement)
    }

    fn assertion(&mut self, spot: Spot) -> Checked<Statement> {
        let from = self.spot();
        let test = self.expression()?;
        if matches!(test, Expression::Tuple(_)) {
            return problem(
                from,
                "a tuple is always true: write “assert condition, reason” without brackets",
            );
        }
        let reason = match self.has(",") {
            true => self.expression()?,
            false => Expression::Constant(Value::text(&self.source_since(from))),
        };
        Ok(Statement::Assert(test, reason, spot))
    }

    /// The source code from a place to the end of the statement, on one line and without comments.
    fn source_since(&self, from: Spot) -> String {
        let mut parts = Vec::new();
        let words = &self.words[..self.next];
        let count = words.iter().rev().take_while(|it| it.1 >= from).count();
        for line in words[words.len() - count..].chunk_by(|a, b| a.1.line == b.1.line) {
            let (first, (last, end)) = (line[0].1, &line[line.len() - 1]);
            let length = if let Token::Text(text) = last { text.chars().count() + 1 } else { 0 };
            let letters = self.source.get(first.line as usize - 1).unwrap_or(&"").chars();
            let code = (1..)
                .zip(letters)
                .take_while(|it| !matches!(it.1, '#' | ';') || it.0 < end.column as usize + length);
            let code: String = code.skip(first.column as usize - 1).map(|it| it.1).collect();
            parts.push(code.trim_end_matches([' ', '\\']).to_owned());
        }
        parts.join(" ")
    }

    pub(super) fn plain(&mut self) -> Checked<Statement> {
        let spot = self.spot();
        if self.has("assert") {
            return self.assertion(spot);
        }
        if self.has("del") {
            let places = self.several()?;
            let target = self.target(places)?;
            if !target
                .leaves()
                .iter()
                .all(|it| matches!(it, Target::Name(_) | Target::Item(..) | Target::Slice(..)))
            {
                return problem(spot, "a field cannot be deleted: set it to None");
            }
            return Ok(Statement::Delete(target, spot));
        }
        if self.has("pass") || self.has_extension("...") || self.has_import()? {
            return Ok(Statement::Pass);
        }
        if self.has("return") {
            let is_bare = matches!(self.peek(), Token::Line | Token::Mark(";"));
            return Ok(Statement::Return(if is_bare {
                Expression::Constant(Value::None)
            } else {
                self.several()?
            }));
        }
        for (word, statement) in [("break", Statement::Break), ("continue", Statement::Continue)] {
            if self.has(word) {
                return match self.loops {
                    0 => problem(spot, phrase!("“{0}” stands in no loop", word)),
                    _ => Ok(statement),
                };
            }
        }
        if self.is_before(":=") {
            self.next += 1;
            return self.unexpected("“=”");
        }
        let first = self.several()?;
        if self.annotation(":")? && *self.peek() != Token::Mark("=") {
            return self.target(first).map(|_| Statement::Pass);
        }
        let spot = self.spot();
        if self.has("=") {
            let mut targets = vec![self.target(first)?];
            let mut value = self.several()?;
            while self.has_extension("=") {
                targets.push(self.target(value)?);
                value = self.several()?;
            }
            let target = if targets.len() == 1 { targets.remove(0) } else { Target::Each(targets) };
            return Ok(Statement::Assign(target, value, spot));
        }
        if self.has("/=") {
            return problem(spot, "there are no fractions: write “//”");
        }
        const CHANGES: [(&str, Operator); 11] = [
            ("**=", Operator::Power),
            ("<<=", Operator::ShiftLeft),
            (">>=", Operator::ShiftRight),
            ("+=", Operator::Add),
            ("-=", Operator::Subtract),
            ("*=", Operator::Multiply),
            ("//=", Operator::Divide),
            ("%=", Operator::Remainder),
            ("|=", Operator::Or),
            ("&=", Operator::And),
            ("^=", Operator::Either),
        ];
        for (mark, operator) in CHANGES {
            if self.has(mark) {
                let target = self.target(first)?;
                if let Target::Many(_, spot) | Target::Slice(.., spot) = target {
                    return problem(spot, phrase!("expected one name before “{0}”", mark));
                }
                return Ok(Statement::Change(operator, target, self.expression()?, spot));
            }
        }
        Ok(Statement::Do(first))
    }

    fn target(&mut self, from: Expression) -> Checked<Target> {
        let spot = from.spot();
        match from {
            Expression::Name(name) => Ok(Target::Name(name)),
            Expression::Own(field) => Ok(Target::Own(field)),
            Expression::Item(of, place, spot) => Ok(Target::Item(*of, *place, spot)),
            Expression::Tuple(all) | Expression::List(all) if !all.is_empty() => {
                let all: Checked<Vec<Target>> =
                    all.into_iter().map(|one| self.target(one)).collect();
                many(all?, spot)
            }
            Expression::Slice(of, ends, spot) => {
                self.is_extended = true;
                Ok(Target::Slice(*of, ends, spot))
            }
            Expression::Star(rest, _) => match *rest {
                Expression::Name(name) => Ok(Target::Rest(name)),
                _ => problem(spot, "expected a name"),
            },
            Expression::Field(of, field) if of.is_name("ghost") => Ok(Target::Ghost(field)),
            Expression::Field(of, field) => Ok(Target::Field(*of, field)),
            Expression::My(_) => {
                problem(spot, "“my” is the node: write “my.” and the name of a field")
            }
            Expression::Me => problem(self.spot(), "“me” is the number of this node and stays so"),
            _ => problem(
                self.spot(),
                "only a name, a field of “my” or a place in brackets can get a value",
            ),
        }
    }

    pub(super) fn loop_target(&mut self) -> Checked<Target> {
        let spot = self.spot();
        let mut all = self.loop_names()?;
        let is_one = matches!(all[..], [Target::Name(_) | Target::Many(..)])
            && self.words[self.next - 1].0 != Token::Mark(",");
        self.is_extended |= !is_one && matches!(all[0], Target::Many(..));
        if is_one { Ok(all.remove(0)) } else { many(all, spot) }
    }

    fn loop_names(&mut self) -> Checked<Vec<Target>> {
        let mut all = Vec::new();
        loop {
            let spot = self.spot();
            if self.has("(") {
                all.push(many(self.deeper(Self::loop_names)?, spot)?);
                self.expect(")")?;
            } else {
                let make = if self.has_extension("*") { Target::Rest } else { Target::Name };
                all.push(make(self.name("a name for each value")?));
            }
            if !self.has(",") || self.is_name("in") || *self.peek() == Token::Mark(")") {
                return Ok(all);
            }
        }
    }
}

fn many(all: Vec<Target>, spot: Spot) -> Checked<Target> {
    match all.iter().filter(|it| matches!(it, Target::Rest(_))).count() {
        0 | 1 => Ok(Target::Many(all, spot)),
        _ => problem(spot, phrase!("“{0}” stands there twice", "*")),
    }
}
