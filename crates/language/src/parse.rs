//! From words to a tree. Every construct of Python that the language lacks is refused here, with
//! what to write in its place; nothing is read as something else.

mod expression;

use std::sync::Arc;

use crate::problem::{Checked, Spot, problem};
use crate::token::{Token, split};
use crate::tree::{Expression, Field, Function, Name, Operator, Place, Statement, Target};
use crate::value::Value;
use stdx::worded;

/// The deepest nesting of blocks and expressions: beyond it a hostile text would exhaust the stack.
const DEPTH_MAX: u32 = 50;
/// The longest chain of operators, fields, indices and `for`s. Each link makes the tree one level deeper.
const CHAIN_MAX: u32 = 500;

/// A line outside the functions.
pub(crate) enum Line {
    About(Arc<str>),
    /// `disk(term = 0)` and its kin: the word, and the names with their values.
    Declared(Arc<str>, Vec<(Name, Expression)>, Spot),
    Constant(Name, Expression),
    Function(Function),
}

/// The words that declare something outside the functions.
pub(crate) const DECLARATIONS: [&str; 4] = ["disk", "memory", "settings", "show"];

/// Words of Python that mean nothing here, and what to write in their place.
const REFUSED: [(&str, &str); 21] = [
    ("while", "write “for … in range(…)”, which always ends"),
    ("lambda", "write a function with “def”"),
    ("class", "write functions; the node is “my”"),
    ("import", "everything that there is, is there already"),
    ("from", "everything that there is, is there already"),
    ("try", "a handler that fails shows where; test before you act"),
    ("raise", "write an “always_…” function for what must hold"),
    ("assert", "write an “always_…” function for what must hold"),
    ("with", "leave it out"),
    ("global", "what a node keeps are fields of “my”"),
    ("nonlocal", "what a node keeps are fields of “my”"),
    ("yield", "collect a list and return it"),
    ("async", "leave it out: messages answer later by themselves"),
    ("await", "leave it out: messages answer later by themselves"),
    ("del", "write “.pop(…)” or “.remove(…)”"),
    ("is", "write “==”"),
    ("match", "write “if” and “elif”"),
    ("print", "what a node knows is shown beside it"),
    ("open", "nodes have no files; “disk(…)” names what survives a crash"),
    ("float", "there are whole numbers only"),
    ("exec", "leave it out"),
];

/// Reads a program's lines.
pub(crate) fn parse(source: &str, fields: &mut Vec<Arc<str>>) -> Checked<Vec<Line>> {
    let mut parser = Parser {
        words: split(source)?,
        next: 0,
        fields,
        loops: 0,
        depth: 0,
        chain: 0,
        is_in_function: false,
    };
    let mut lines = Vec::new();
    if let [(Token::Text(about), _), (Token::Line, _), ..] = &parser.words[..] {
        let about = Arc::clone(about);
        parser.next = 2;
        lines.push(Line::About(about));
    }
    while *parser.peek() != Token::End {
        lines.push(parser.line()?);
    }
    Ok(lines)
}

struct Parser<'a> {
    words: Vec<(Token, Spot)>,
    next: usize,
    fields: &'a mut Vec<Arc<str>>,
    loops: u32,
    depth: u32,
    /// The longest chain that was read since the present one began, with the chains in its operands.
    chain: u32,
    is_in_function: bool,
}

impl Parser<'_> {
    fn peek(&self) -> &Token {
        &self.words[self.next].0
    }

    fn spot(&self) -> Spot {
        self.words[self.next].1
    }

    /// Takes a mark or word, if it is the next.
    fn has(&mut self, word: &str) -> bool {
        let is_next = match self.peek() {
            Token::Mark(mark) => *mark == word,
            Token::Name(name) => **name == *word,
            _ => false,
        };
        self.next += usize::from(is_next);
        is_next
    }

    fn is_name(&self, word: &str) -> bool {
        matches!(self.peek(), Token::Name(name) if **name == *word)
    }

    fn expect(&mut self, word: &str) -> Checked<()> {
        if self.has(word) {
            return Ok(());
        }
        self.unexpected(&format!("“{word}”"))
    }

    fn unexpected<T>(&self, expected: &str) -> Checked<T> {
        self.refused()?;
        problem(self.spot(), worded!("expected {0}, found {1}", expected, self.peek().shown()))
    }

    /// Refuses a word of Python that the language lacks.
    fn refused(&self) -> Checked<()> {
        let Token::Name(name) = self.peek() else { return Ok(()) };
        match REFUSED.iter().find(|(word, _)| **word == **name) {
            Some((word, instead)) => {
                problem(self.spot(), worded!("there is no “{0}”: {1}", word, instead))
            }
            None => Ok(()),
        }
    }

    fn end_line(&mut self) -> Checked<()> {
        if *self.peek() == Token::Line {
            self.next += 1;
            return Ok(());
        }
        self.unexpected("the end of the line")
    }

    fn name(&mut self, expected: &str) -> Checked<Name> {
        self.refused()?;
        let spot = self.spot();
        match self.peek().clone() {
            Token::Name(text) if !is_reserved(&text) => {
                self.next += 1;
                Ok(Name { text, spot, place: Place::Unknown })
            }
            _ => self.unexpected(expected),
        }
    }

    fn field(&mut self) -> Checked<Field> {
        let Name { text, spot, .. } = self.name("the name of a field")?;
        Ok(Field { number: self.number_of(&text), text, spot })
    }

    fn number_of(&mut self, text: &Arc<str>) -> u16 {
        let known = self.fields.iter().position(|field| field == text);
        known.unwrap_or_else(|| {
            self.fields.push(Arc::clone(text));
            self.fields.len() - 1
        }) as u16
    }

    fn deeper<T>(&mut self, read: impl FnOnce(&mut Self) -> Checked<T>) -> Checked<T> {
        if self.depth == DEPTH_MAX {
            return problem(self.spot(), worded!("more than {0} things in one another", DEPTH_MAX));
        }
        self.depth += 1;
        let read = read(self);
        self.depth -= 1;
        read
    }

    /// Counts one more link of the present chain.
    fn link(&mut self, spot: Spot) -> Checked<()> {
        self.chain += 1;
        if self.chain > CHAIN_MAX {
            let text =
                worded!("a chain of more than {0} operators: split the expression", CHAIN_MAX);
            return problem(spot, text);
        }
        Ok(())
    }

    /// Ends a chain. `outer` is what was counted before it began.
    fn end_chain(&mut self, outer: u32, chain: Expression) -> Checked<Expression> {
        self.chain = self.chain.max(outer);
        Ok(chain)
    }

    // ---- lines

    fn line(&mut self) -> Checked<Line> {
        let spot = self.spot();
        if self.has("@") {
            return problem(spot, "there is nothing to put before a function");
        }
        if self.has("def") {
            return Ok(Line::Function(self.function()?));
        }
        let name = self.name("“def”, “disk(…)”, “memory(…)” or a constant")?;
        if DECLARATIONS.contains(&&*name.text) && self.has("(") {
            let mut all = Vec::new();
            while !self.has(")") {
                let name = self.name("a name")?;
                self.expect("=")?;
                all.push((name, self.expression()?));
                if !self.has(",") {
                    self.expect(")")?;
                    break;
                }
            }
            self.end_line()?;
            return Ok(Line::Declared(name.text, all, spot));
        }
        if !self.has("=") {
            return problem(
                spot,
                "expected “def”, “disk(…)”, “memory(…)” or a constant outside the functions",
            );
        }
        let value = self.expression()?;
        self.end_line()?;
        Ok(Line::Constant(name, value))
    }

    fn function(&mut self) -> Checked<Function> {
        let Name { text: name, spot, .. } = self.name("the name of the function")?;
        self.expect("(")?;
        let mut inputs: Vec<Name> = Vec::new();
        while !self.has(")") {
            let input = self.name("the name of an input")?;
            if inputs.iter().any(|other| other.text == input.text) {
                return problem(input.spot, worded!("“{0}” stands there twice", input.text));
            }
            if matches!(self.peek(), Token::Mark("=" | ":")) {
                return problem(self.spot(), "inputs have a name only");
            }
            inputs.push(input);
            if !self.has(",") {
                self.expect(")")?;
                break;
            }
        }
        self.expect(":")?;
        let about = match (&self.words[self.next..], self.peek()) {
            (
                [_, (Token::Indent, _), (Token::Text(about), _), (Token::Line, _), ..],
                Token::Line,
            ) => {
                let about = Arc::clone(about);
                // Only the text is taken: the block goes on, or holds nothing else.
                self.words.drain(self.next + 2..self.next + 4);
                Some(about)
            }
            _ => None,
        };
        self.is_in_function = true;
        let is_only_about = about.is_some() && self.words[self.next + 2].0 == Token::Dedent;
        let body = if is_only_about {
            self.next += 3;
            Vec::new()
        } else {
            self.block()?
        };
        self.is_in_function = false;
        Ok(Function { name, spot, inputs, about, body, variables: 0 })
    }

    fn block(&mut self) -> Checked<Vec<Statement>> {
        if *self.peek() != Token::Line {
            // `if a: return b`
            return Ok(vec![self.simple()?]);
        }
        self.next += 1;
        if *self.peek() != Token::Indent {
            return self.unexpected("an indented line");
        }
        self.next += 1;
        self.deeper(|parser| {
            let mut all = Vec::new();
            while *parser.peek() != Token::Dedent {
                all.push(parser.statement()?);
            }
            parser.next += 1;
            Ok(all)
        })
    }

    // ---- statements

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
            let of = self.iterable()?;
            self.expect(":")?;
            self.loops += 1;
            let body = self.block()?;
            self.loops -= 1;
            if self.is_name("else") {
                return problem(
                    self.spot(),
                    "there is no “else” behind a loop: note in a variable how it ended",
                );
            }
            return Ok(Statement::For(target, of, body, spot));
        }
        if self.is_name("def") {
            return problem(spot, "functions stand outside others");
        }
        self.simple()
    }

    fn arm(&mut self) -> Checked<(Expression, Vec<Statement>)> {
        let test = self.expression()?;
        self.expect(":")?;
        Ok((test, self.block()?))
    }

    fn simple(&mut self) -> Checked<Statement> {
        let statement = self.plain()?;
        self.end_line()?;
        Ok(statement)
    }

    fn plain(&mut self) -> Checked<Statement> {
        let spot = self.spot();
        if self.has("pass") {
            return Ok(Statement::Pass);
        }
        if self.has("return") {
            let is_bare = *self.peek() == Token::Line;
            return Ok(Statement::Return(if is_bare {
                Expression::Constant(Value::None)
            } else {
                self.several()?
            }));
        }
        for (word, statement) in [("break", Statement::Break), ("continue", Statement::Continue)] {
            if self.has(word) {
                return match self.loops {
                    0 => problem(spot, worded!("“{0}” stands in no loop", word)),
                    _ => Ok(statement),
                };
            }
        }
        let first = self.several()?;
        let spot = self.spot();
        if self.has("=") {
            let target = self.target(first)?;
            let value = self.several()?;
            if *self.peek() == Token::Mark("=") {
                return problem(self.spot(), "one “=” a line");
            }
            return Ok(Statement::Assign(target, value, spot));
        }
        if matches!(self.peek(), Token::Mark("/=" | "**=" | "<<=" | ">>=" | ":=" | ":")) {
            return self.unexpected("“=”, “+=”, “-=”, “*=”, “//=”, “%=”, “|=”, “&=” or “^=”");
        }
        const CHANGES: [(&str, Operator); 8] = [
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
                if let Target::Many(_, spot) = target {
                    return problem(spot, worded!("expected one name before “{0}”", mark));
                }
                return Ok(Statement::Change(operator, target, self.expression()?, spot));
            }
        }
        Ok(Statement::Do(first))
    }

    fn target(&self, from: Expression) -> Checked<Target> {
        let spot = from.spot();
        match from {
            Expression::Name(name) => Ok(Target::Name(name)),
            Expression::Own(field) => Ok(Target::Own(field)),
            Expression::Item(of, place, spot) => Ok(Target::Item(*of, *place, spot)),
            Expression::Tuple(all) | Expression::List(all) if !all.is_empty() => {
                let all: Checked<Vec<Target>> =
                    all.into_iter().map(|one| self.target(one)).collect();
                Ok(Target::Many(all?, spot))
            }
            Expression::Field(_, field) => {
                problem(field.spot, "a node changes its own fields only, which are those of “my”")
            }
            Expression::Me => problem(self.spot(), "“me” is the number of this node and stays so"),
            _ => problem(
                self.spot(),
                "only a name, a field of “my” or a place in brackets can get a value",
            ),
        }
    }

    fn loop_target(&mut self) -> Checked<Target> {
        let spot = self.spot();
        let is_in_brackets = self.has("(");
        let mut all = Vec::new();
        loop {
            let is_inner = matches!(self.peek(), Token::Mark("("));
            let one = match is_inner {
                true => self.deeper(Self::loop_target)?,
                false => Target::Name(self.name("a name for each value")?),
            };
            all.push(one);
            if !self.has(",") || self.is_name("in") || matches!(self.peek(), Token::Mark(")")) {
                break;
            }
        }
        if is_in_brackets {
            self.expect(")")?;
        }
        let is_one =
            all.len() == 1 && !is_in_brackets && self.words[self.next - 1].0 != Token::Mark(",");
        Ok(if is_one { all.remove(0) } else { Target::Many(all, spot) })
    }
}

/// True for words that cannot be names, as in Python, and for the two names of the node.
pub(crate) fn is_reserved(word: &str) -> bool {
    const WORDS: [&str; 18] = [
        "and", "break", "continue", "def", "elif", "else", "False", "for", "if", "in", "me", "my",
        "None", "not", "or", "pass", "return", "True",
    ];
    WORDS.contains(&word)
}
