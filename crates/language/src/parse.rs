//! The parser, from tokens to a syntax tree. Every Python construct that the language lacks is rejected here
//! with a suggested replacement; none is given a different meaning.

mod call;
mod class;
mod expression;
mod import;
mod statement;

use std::sync::Arc;

use crate::problem::{Checked, Problems, Spot, perhaps, problem};
use crate::token::{Token, split};
use crate::tree::{Expression, Field, Function, Name, Statement, Target};
pub(crate) use class::{Class, FieldDefault};
pub use import::modules;
use stdx::phrase;

/// The deepest nesting of blocks and expressions: beyond it a hostile text would exhaust the stack.
const DEPTH_MAX: u32 = 50;
/// The longest chain of operators, fields, indices and `for`s. Each link makes the tree one level deeper.
const CHAIN_MAX: u32 = 500;

/// A top-level statement of a program.
pub(crate) enum Line {
    About(Arc<str>),
    /// A declaration such as `disk(term = 0)`: its keyword, and the declared names with their values.
    Declared(Arc<str>, Vec<(Name, Expression)>),
    /// A name, and a function that computes its value.
    Constant(Name, Function),
    /// An `assert`: its condition and its reason.
    Requirement([Function; 2]),
    Function(Function),
    Class(Class),
    /// The string argument of `designs(…)`, and the position at which that string begins.
    Designs(Arc<str>, Spot),
}

/// The keywords of the basic top-level declarations.
pub(crate) const DECLARATIONS: [&str; 4] = ["disk", "memory", "settings", "show"];

/// The keywords of the top-level declarations for model checking. A source may also use them as its own
/// names.
pub(crate) const DESIGN_DECLARATIONS: [&str; 4] = ["budget", "cluster", "fairness", "ghost"];
/// The keywords of further top-level declarations, which a source may also use as its own names. Using them
/// does not make the source a design (a protocol written for model checking).
const ASSUMPTIONS: [&str; 2] = ["aliases", "tolerates"];
/// The maximum number of constants defined on one line, and of default values in one function. The limit
/// exists because their code is copied for each.
const COPIES_MAX: usize = 32;

/// Keywords and operators that the first release of the language rejects in any position. A source that
/// contains one uses extended syntax.
const EXTENSIONS: [&str; 19] = [
    "while", "lambda", "assert", "del", "is", "match", "print", "open", "float", "exec", "from",
    "**", "<<", ">>", "**=", "<<=", ">>=", ":=", "~",
];

/// Python keywords that the language does not support, each with advice on what to write instead.
const REFUSED: [(&str, &str); 12] = [
    ("lambda", "write a function with “def”; only “key=” takes a lambda"),
    (
        "class",
        "write “@dataclass” above a class of fields, outside the functions; the node is “my”",
    ),
    ("import", "an import is a statement of its own"),
    ("from", "an import is a statement of its own"),
    ("try", "a handler that fails shows where; test before you act"),
    ("raise", "write “assert False, reason”"),
    ("with", "leave it out"),
    ("global", "what a node keeps are fields of “my”"),
    ("nonlocal", "what a node keeps are fields of “my”"),
    ("yield", "collect a list and return it"),
    ("async", "leave it out: messages answer later by themselves"),
    ("await", "leave it out: messages answer later by themselves"),
];

/// A source as the parser has read it.
pub(crate) struct Parsed {
    pub lines: Vec<Line>,
    /// True if the source uses syntax that the first release of the language rejects.
    pub is_extended: bool,
    pub largest_number: i64,
}

/// Reads a program's lines, and leaves out those that have problems.
pub(crate) fn parse(source: &str, fields: &mut Vec<Arc<str>>, problems: &mut Problems) -> Parsed {
    let source = source.trim_start_matches('\u{feff}');
    let words = split(source);
    let (mut defined, mut is_extended, mut largest_number) = (Vec::new(), false, 0);
    let mut factor = 1;
    for pair in words.windows(2) {
        if !matches!(pair[0].0, Token::Int(_) | Token::Mark("*")) {
            factor = 1;
        }
        match (&pair[0].0, &pair[1].0) {
            (Token::Name(word), Token::Name(name)) if **word == *"def" => {
                defined.push(Arc::clone(name))
            }
            (Token::Name(word), _) => is_extended |= EXTENSIONS.contains(&&**word),
            (Token::Mark(mark), _) => is_extended |= EXTENSIONS.contains(mark),
            (Token::Int(number), next) => {
                // A duration is often written as `5 * 60 * 1000`.
                let product = number.saturating_mul(factor);
                largest_number = largest_number.max(product);
                factor = if *next == Token::Mark("*") { product.max(1) } else { 1 };
            }
            _ => {}
        }
    }
    let mut parser = Parser {
        words,
        next: 0,
        source: source.lines().collect(),
        fields,
        problems,
        defined,
        imports: Vec::new(),
        bound: Vec::new(),
        generator_at: 0,
        loops: 0,
        depth: 0,
        chain: 0,
        is_extended,
    };
    let mut lines = Vec::new();
    if let [(Token::Text(about), _), (Token::Line, _), ..] = &parser.words[..] {
        let about = Arc::clone(about);
        parser.next = 2;
        lines.push(Line::About(about));
    }
    while *parser.peek() != Token::End {
        parser.recovering(|parser| parser.line(&mut lines));
    }
    parser.match_handlers(&mut lines);
    Parsed { lines, is_extended: parser.is_extended, largest_number }
}

struct Parser<'a> {
    words: Vec<(Token, Spot)>,
    next: usize,
    fields: &'a mut Vec<Arc<str>>,
    loops: u32,
    depth: u32,
    /// The length of the longest chain of operators, field accesses or subscripts parsed since the current
    /// chain began, including the chains in its operands.
    chain: u32,
    source: Vec<&'a str>,
    problems: &'a mut Problems,
    /// The names of the source's functions.
    defined: Vec<Arc<str>>,
    imports: Vec<import::Import>,
    /// The names that `:=` assigns in the function being parsed.
    bound: Vec<Name>,
    /// The index of the token at which a generator expression in parentheses may begin.
    generator_at: usize,
    is_extended: bool,
}

impl Parser<'_> {
    fn peek(&self) -> &Token {
        &self.words[self.next].0
    }

    /// True if the token after the next one is this punctuation mark.
    fn is_before(&self, mark: &'static str) -> bool {
        self.words.get(self.next + 1).is_some_and(|(token, _)| *token == Token::Mark(mark))
    }

    /// Consumes a token like [`Parser::has`], and if it was there, records that the source uses syntax that
    /// the language's first release rejects.
    fn has_extension(&mut self, word: &str) -> bool {
        let has = self.has(word);
        self.is_extended |= has;
        has
    }

    /// The index of the token that ends the current line.
    fn line_end(&self) -> usize {
        let rest = self.words[self.next..].iter();
        self.next + rest.take_while(|it| !matches!(it.0, Token::Line | Token::End)).count()
    }

    /// Parses a statement with error recovery. After an error, parsing resumes after that statement, whose
    /// nested blocks are parsed only to report their own syntax errors.
    fn recovering<T>(&mut self, read: impl FnOnce(&mut Self) -> Checked<T>) -> Option<T> {
        let (first, loops) = (self.next, self.loops);
        let result = read(self);
        if let Some(found) = self.problems.note(result) {
            return Some(found);
        }
        let is_opaque = ["class", "match"]
            .iter()
            .any(|word| self.words[first].0 == Token::Name((*word).into()));
        (self.chain, self.loops) = (0, loops + 1);
        // If the error was a missing block, the parser is already at the start of the next line, which must
        // not be skipped.
        let mut is_in_line = self.next == first || self.words[self.next - 1].0 != Token::Line;
        loop {
            if is_in_line && *self.peek() != Token::Indent {
                self.next = (self.line_end() + 1).min(self.words.len() - 1);
            }
            if *self.peek() == Token::Indent && (is_opaque || self.indented().is_err()) {
                self.skip_block();
            }
            is_in_line =
                ["elif", "else", "except", "finally"].iter().any(|word| self.is_name(word));
            if !is_in_line {
                break;
            }
        }
        self.loops = loops;
        for (token, _) in &self.words[first..self.next] {
            if let Token::Name(name) = token
                && !self.problems.doubtful.contains(name)
            {
                self.problems.doubtful.push(Arc::clone(name));
            }
        }
        None
    }

    fn skip_block(&mut self) {
        let mut depth = 0;
        while *self.peek() != Token::End {
            depth +=
                i32::from(*self.peek() == Token::Indent) - i32::from(*self.peek() == Token::Dedent);
            self.next += 1;
            if depth == 0 {
                break;
            }
        }
    }

    /// Skips the annotation after this mark, if there is one: it has no effect.
    fn annotation(&mut self, mark: &str) -> Checked<bool> {
        if !self.has_extension(mark) {
            return Ok(false);
        }
        let (mut depth, mut is_complete) = (0, false);
        loop {
            match self.peek() {
                Token::Name(_) | Token::Text(_) | Token::Int(_) | Token::Mark("...")
                    if !is_complete =>
                {
                    is_complete = true
                }
                Token::Mark("[") => (depth, is_complete) = (depth + 1, false),
                Token::Mark("]") if depth > 0 => (depth, is_complete) = (depth - 1, true),
                Token::Mark(",") if depth > 0 => is_complete = false,
                Token::Mark("|" | ".") if is_complete => is_complete = false,
                _ if is_complete && depth == 0 => return Ok(true),
                _ => return self.unexpected("a type"),
            }
            self.next += 1;
        }
    }

    fn spot(&self) -> Spot {
        self.words[self.next].1
    }

    /// Consumes the next token if it is this punctuation mark or keyword, and returns whether it did.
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
        problem(
            self.spot(),
            phrase!(
                "expected {0}, found {1}",
                stdx::Phrase::choices(&expected),
                self.peek().shown()
            ),
        )
    }

    /// Fails if the next token is a Python keyword that the language does not support.
    fn refused(&self) -> Checked<()> {
        if let Token::Bad(problem) = self.peek() {
            return Err(problem.clone());
        }
        let Token::Name(name) = self.peek() else { return Ok(()) };
        match REFUSED.iter().find(|(word, _)| **word == **name) {
            Some((word, instead)) => {
                problem(self.spot(), phrase!("there is no “{0}”: {1}", word, instead))
            }
            None => Ok(()),
        }
    }

    /// Consumes the end of a simple statement: a line end or a semicolon.
    fn end_statement(&mut self) -> Checked<()> {
        let has_semicolon = self.has_extension(";");
        if *self.peek() == Token::Line {
            self.next += 1;
            return Ok(());
        }
        let is_compound = ["def", "for", "if", "while"].iter().any(|word| self.is_name(word));
        if has_semicolon && !is_compound { Ok(()) } else { self.unexpected("the end of the line") }
    }

    fn name(&mut self, expected: &str) -> Checked<Name> {
        self.refused()?;
        let spot = self.spot();
        match self.peek().clone() {
            Token::Name(text) if !is_reserved(&text) => {
                self.next += 1;
                Ok(Name::new(text, spot))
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
            return problem(self.spot(), phrase!("more than {0} things in one another", DEPTH_MAX));
        }
        self.depth += 1;
        let read = read(self);
        self.depth -= 1;
        read
    }

    /// Counts one more operator, field access or subscript in the current chain, and fails if the chain
    /// exceeds `CHAIN_MAX`.
    fn link(&mut self, spot: Spot) -> Checked<()> {
        self.chain += 1;
        if self.chain > CHAIN_MAX {
            let text =
                phrase!("a chain of more than {0} operators: split the expression", CHAIN_MAX);
            return problem(spot, text);
        }
        Ok(())
    }

    /// Ends a chain of operators, keeping the greater of its length and `outer`, the length counted before it
    /// began.
    fn end_chain(&mut self, outer: u32, chain: Expression) -> Checked<Expression> {
        self.chain = self.chain.max(outer);
        Ok(chain)
    }

    // ---- lines

    fn line(&mut self, lines: &mut Vec<Line>) -> Checked<()> {
        let (spot, first) = (self.spot(), self.next);
        if self.has("def") {
            lines.push(Line::Function(self.function()?));
            return Ok(());
        }
        if self.is_name("assert")
            && let Statement::Assert(condition, reason, _) = self.plain()?
        {
            lines.push(Line::Requirement([condition, reason].map(Function::of)));
            return self.end_statement();
        }
        if self.has_import()? {
            return self.end_statement();
        }
        if self.has_extension("@") {
            return self.class(lines);
        }
        let name = self.name("“def”, “disk(…)”, “memory(…)” or a constant")?;
        if *name.text == *"designs" && self.has("(") {
            let (Token::Text(text), spot) = self.words[self.next].clone() else {
                return self.unexpected("the lines of a table, in triple quotation marks");
            };
            self.next += 1;
            self.expect(")")?;
            lines.push(Line::Designs(text, spot));
            return self.end_statement();
        }
        let words = || DECLARATIONS.into_iter().chain(DESIGN_DECLARATIONS).chain(ASSUMPTIONS);
        if words().any(|word| *word == *name.text) && self.has("(") {
            let all = self.keywords()?;
            self.end_statement()?;
            lines.push(Line::Declared(name.text, all));
            return Ok(());
        }
        let expected = "expected “def”, “disk(…)”, “memory(…)” or a constant outside the functions";
        if !matches!(self.peek(), Token::Mark("=" | "," | ":")) {
            return problem(spot, perhaps(&name.text, words()).after(expected.into()));
        }
        self.next = first;
        let Statement::Assign(target, value, at) = self.plain()? else {
            return problem(spot, expected);
        };
        self.end_statement()?;
        // `wait = settings(wait=100)` means the same as `settings(wait=100)`, but also lets a Python editor
        // see that `wait` is defined.
        if let Expression::Call(call) = &value
            && *call.name == *"settings"
        {
            let names = target.leaves().into_iter().map(|it| it.name().map(|it| &it.text));
            if !call.arguments.is_empty() || !names.eq(call.named.iter().map(|it| Some(&it.0.text)))
            {
                return problem(
                    spot,
                    "expected the same names on both sides: “a, b = settings(a=1, b=2)”",
                );
            }
            lines.push(Line::Declared(Arc::clone(&call.name), call.named.clone()));
            return Ok(());
        }
        if let Target::Name(name) = target {
            lines.push(Line::Constant(name, Function::of(value)));
            return Ok(());
        }
        self.is_extended = true;
        let leaves = target.leaves();
        if leaves.len() > COPIES_MAX {
            return problem(spot, format!("a line defines at most {COPIES_MAX} constants"));
        }
        for leaf in leaves {
            let Some(name) = leaf.name() else { return problem(spot, expected) };
            let mut function = Function::of(Expression::Name(name.clone()));
            function.body.insert(0, (0, Statement::Assign(target.clone(), value.clone(), at)));
            lines.push(Line::Constant(name.clone(), function));
        }
        Ok(())
    }

    /// Parses `name=value` arguments, up to and including the closing parenthesis.
    fn keywords(&mut self) -> Checked<Vec<(Name, Expression)>> {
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
        Ok(all)
    }

    fn function(&mut self) -> Checked<Function> {
        let Name { text: name, spot, .. } = self.name("the name of the function")?;
        self.expect("(")?;
        let mut inputs: Vec<Name> = Vec::new();
        let mut defaults = Vec::new();
        while !self.has(")") {
            if matches!(self.peek(), Token::Mark("*" | "**")) {
                return problem(self.spot(), "name each input, or take a list");
            }
            let input = self.name("the name of an input")?;
            if inputs.iter().any(|other| other.text == input.text) {
                return problem(input.spot, phrase!("“{0}” stands there twice", input.text));
            }
            self.annotation(":")?;
            if self.has_extension("=") {
                defaults.push(self.expression()?);
            } else if !defaults.is_empty() {
                return problem(input.spot, "inputs without a default come before those with one");
            }
            inputs.push(input);
            if !self.has(",") {
                self.expect(")")?;
                break;
            }
        }
        if defaults.len() > COPIES_MAX {
            return problem(spot, format!("a function has at most {COPIES_MAX} defaults"));
        }
        self.annotation("->")?;
        self.expect(":")?;
        let about = match (&self.words[self.next..], self.peek()) {
            (
                [_, (Token::Indent, _), (Token::Text(about), _), (Token::Line, _), ..],
                Token::Line,
            ) => {
                let about = Arc::clone(about);
                // Only the docstring's tokens are removed, so that the rest of the block, if any, is parsed
                // as usual.
                self.words.drain(self.next + 2..self.next + 4);
                Some(about)
            }
            _ => None,
        };
        self.bound.clear();
        let is_only_about = about.is_some() && self.words[self.next + 2].0 == Token::Dedent;
        let body = if is_only_about {
            self.next += 3;
            Vec::new()
        } else {
            self.block()?
        };
        let bound = std::mem::take(&mut self.bound);
        Ok(Function { name, spot, inputs, defaults, bound, about, body, variables: 0 })
    }
}

/// True for keywords that cannot be names, as in Python, and for `me` and `my`, which refer to the running
/// node.
pub(crate) fn is_reserved(word: &str) -> bool {
    const WORDS: [&str; 22] = [
        "assert", "del", "is", "while", "and", "break", "continue", "def", "elif", "else", "False",
        "for", "if", "in", "me", "my", "None", "not", "or", "pass", "return", "True",
    ];
    WORDS.contains(&word)
}
