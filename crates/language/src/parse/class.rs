//! Dataclasses: records with named fields and no methods.

use std::sync::Arc;

use super::{COPIES_MAX, Line, Parser};
use crate::problem::{Checked, problem};
use crate::resolve::unknown_keyword;
use crate::token::Token;
use crate::tree::{Builtin, Call, Callee, Expression, Function, Name, Place, Statement, Target};
use crate::value::Value;
use stdx::{Phrase, phrase};

/// Annotations with which Python declares something other than a field.
const PSEUDO_FIELDS: [&str; 3] = ["ClassVar", "InitVar", "KW_ONLY"];

/// A dataclass.
#[derive(Clone, Debug)]
pub(crate) struct Class {
    pub name: Name,
    pub fields: Vec<Arc<str>>,
    /// The default values, which belong to the last of `fields`.
    pub defaults: Vec<FieldDefault>,
    pub is_frozen: bool,
    pub is_ordered: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum FieldDefault {
    /// A default value that is computed once.
    Constant(Expression),
    /// A `default_factory`, which is called for each new instance.
    Factory(Call),
}

impl Parser<'_> {
    /// A class, after the `@` of its decorator.
    pub(super) fn class(&mut self, lines: &mut Vec<Line>) -> Checked<()> {
        let options = self.decorator();
        if options.is_err() {
            self.next = self.line_end();
        }
        // The definition below an invalid decorator is still parsed, so that its uses do not cause further
        // errors.
        let options = self.problems.note(options);
        self.next += usize::from(*self.peek() == Token::Line);
        if options.is_none() && !self.is_name("class") {
            return Ok(());
        }
        self.expect("class")?;
        let name = self.name("a name")?;
        if !name.text.starts_with(|c: char| c.is_ascii_uppercase()) {
            return problem(name.spot, "the name of a dataclass begins with a capital letter");
        }
        if self.has("(") && !self.has(")") {
            return problem(self.spot(), "a dataclass has no base class: list all its fields");
        }
        self.expect(":")?;
        let [is_frozen, is_ordered] = options.unwrap_or([true; 2]);
        let mut class =
            Class { name, fields: Vec::new(), defaults: Vec::new(), is_frozen, is_ordered };
        match self.class_body(&mut class, lines)? {
            true => lines.push(Line::Class(class)),
            false => {
                self.problems.doubtful.extend(class.fields.into_iter().chain([class.name.text]))
            }
        }
        Ok(())
    }

    /// Returns the options `frozen` and `order`.
    fn decorator(&mut self) -> Checked<[bool; 2]> {
        const OPTIONS: [&str; 4] = ["frozen", "order", "slots", "eq"];
        if !self.has_imported("dataclass")? {
            return problem(self.spot(), "the only decorator is “@dataclass”");
        }
        let mut values = [false; OPTIONS.len()];
        for (name, value) in if self.has("(") { self.keywords()? } else { Vec::new() } {
            let Some(index) = OPTIONS.iter().position(|it| **it == *name.text) else {
                return unknown_keyword("dataclass", &name, &OPTIONS);
            };
            let must_hold = *name.text == *"eq";
            match value {
                Expression::Constant(Value::Bool(value)) if value || !must_hold => {
                    values[index] = value
                }
                _ => {
                    let known = if must_hold { "True" } else { "True, False" };
                    return problem(
                        name.spot,
                        phrase!(
                            "“{0}” takes one of these: {1}",
                            name.text,
                            Phrase::choices(&known)
                        ),
                    );
                }
            }
        }
        Ok([values[0], values[1]])
    }

    /// Returns false if a line of the body has a problem.
    fn class_body(&mut self, class: &mut Class, lines: &mut Vec<Line>) -> Checked<bool> {
        if *self.peek() != Token::Line {
            while self.words[self.next - 1].0 != Token::Line {
                self.class_line(class, lines)?;
            }
            return Ok(true);
        }
        self.next += 1;
        if *self.peek() != Token::Indent {
            return self.unexpected("an indented line");
        }
        self.next += 1;
        let mut is_valid = true;
        while !matches!(self.peek(), Token::Dedent | Token::End) {
            is_valid &= self.recovering(|parser| parser.class_line(class, lines)).is_some();
        }
        self.next += usize::from(*self.peek() == Token::Dedent);
        Ok(is_valid)
    }

    fn class_line(&mut self, class: &mut Class, lines: &mut Vec<Line>) -> Checked<()> {
        if matches!(self.peek(), Token::Text(_) | Token::Mark("...")) || self.is_name("pass") {
            self.next += 1;
            return self.end_statement();
        }
        if self.is_name("def") || *self.peek() == Token::Mark("@") {
            return problem(
                self.spot(),
                "a dataclass has no methods: write a function that takes the record",
            );
        }
        let (field, first) = (self.name("the name of a field")?, self.next);
        let is_pseudo =
            |token: &Token| matches!(token, Token::Name(it) if PSEUDO_FIELDS.contains(&&**it));
        if !self.annotation(":")? || self.words[first..self.next].iter().any(|it| is_pseudo(&it.0))
        {
            let text = "expected a field with its type, as in “term: int”; constants stand outside the class";
            return problem(field.spot, text);
        }
        if class.fields.contains(&field.text) {
            return problem(field.spot, phrase!("“{0}” stands there twice", field.text));
        }
        if class.fields.len() == COPIES_MAX {
            return problem(field.spot, phrase!("a dataclass has at most {0} fields", COPIES_MAX));
        }
        if self.has("=") {
            let name = Name::new(format!("{}.{}", class.name.text, field.text).into(), field.spot);
            class.defaults.push(self.field_default(name, lines)?);
        } else if !class.defaults.is_empty() {
            return problem(field.spot, "fields without a default come before those with one");
        }
        class.fields.push(field.text);
        self.end_statement()
    }

    fn field_default(&mut self, name: Name, lines: &mut Vec<Line>) -> Checked<FieldDefault> {
        if !self.has_imported("field")? {
            return self.constant_default();
        }
        self.expect("(")?;
        let keyword = self.name("“default_factory”")?;
        self.expect("=")?;
        let default = match &*keyword.text {
            "default" => self.constant_default()?,
            "default_factory" => FieldDefault::Factory(self.factory(name, lines)?),
            _ => return unknown_keyword("field", &keyword, &["default", "default_factory"]),
        };
        if self.has(",") && self.is_before("=") {
            return problem(self.spot(), "“field(…)” takes only “default” or “default_factory”");
        }
        self.expect(")")?;
        Ok(default)
    }

    fn constant_default(&mut self) -> Checked<FieldDefault> {
        use Builtin::{Dict, List, Set};
        let spot = self.spot();
        match self.expression()? {
            Expression::List(_)
            | Expression::Set(..)
            | Expression::Dict(..)
            | Expression::Call(Call { callee: Callee::Builtin(Dict | List | Set), .. }) => problem(
                spot,
                "all records would share this default: write “field(default_factory=…)”",
            ),
            value => Ok(FieldDefault::Constant(value)),
        }
    }

    /// Unless the factory is a built-in type, it becomes a function called `name`, with a scope of its own.
    fn factory(&mut self, name: Name, lines: &mut Vec<Line>) -> Checked<Call> {
        let value = if self.has("lambda") {
            self.expect(":")?;
            self.expression()?
        } else {
            let Name { text, spot, .. } = self.name("the name of the function")?;
            let call = Call::new(Arc::clone(&text), spot, self.callee(&text), Vec::new());
            if Builtin::reserves(&text) {
                return Ok(call);
            }
            Expression::Call(call)
        };
        let mut function = Function::of(value);
        (function.name, function.spot) = (Arc::clone(&name.text), name.spot);
        function.body[0].0 = name.spot.line;
        lines.push(Line::Function(function));
        Ok(Call::new(name.text, name.spot, Callee::Unknown, Vec::new()))
    }

    /// Matches the functions `on_…` and `obsolete_…` with the dataclasses that declare their messages.
    pub(super) fn match_handlers(&mut self, lines: &mut [Line]) {
        let (mut classes, mut functions) = (Vec::new(), Vec::new());
        for line in lines {
            match line {
                Line::Class(class) => classes.push(&*class),
                Line::Function(function) => functions.push(function),
                _ => {}
            }
        }
        for function in functions {
            for (prefix, first) in [("on_", 1), ("obsolete_", 0)] {
                let kind =
                    function.name.strip_prefix(prefix).filter(|_| function.inputs.len() >= first);
                if let Some(class) = classes.iter().find(|it| Some(&*it.name.text) == kind) {
                    let result = self.match_handler(function, first, class);
                    self.problems.note(result);
                }
            }
        }
    }

    /// Matches a handler's parameters with its message's dataclass. From index `first` on, they must be the
    /// message's fields, or one parameter for the whole record.
    fn match_handler(&self, function: &mut Function, first: usize, class: &Class) -> Checked<()> {
        match &function.inputs[first..] {
            inputs if inputs.iter().map(|it| &it.text).eq(&class.fields) => Ok(()),
            [input] if self.is_record(input, class) => {
                take_record(function, class);
                Ok(())
            }
            _ => {
                let form = |inputs: &[Arc<str>]| {
                    let sender = function.inputs[..first].iter().map(|it| &*it.text);
                    let all: Vec<&str> = sender.chain(inputs.iter().map(|it| &**it)).collect();
                    format!("def {}({}):", function.name, all.join(", "))
                };
                let whole = format!("message: {}", class.name.text).into();
                let text = phrase!(
                    "expected “{0}” or “{1}”, to match the dataclass on line {2}",
                    form(&class.fields),
                    form(&[whole]),
                    class.name.spot.line
                );
                problem(function.spot, text)
            }
        }
    }

    /// True if a handler's parameter stands for the whole message record. If the class has one field, the
    /// parameter could also be that field under another name, so the function must annotate the parameter or
    /// read the field.
    fn is_record(&self, input: &Name, class: &Class) -> bool {
        let [field] = &class.fields[..] else { return !class.fields.contains(&input.text) };
        let name = |text: &Arc<str>| Token::Name(Arc::clone(text));
        let signs = [(":", &class.name.text), (".", field)]
            .map(|(mark, word)| [name(&input.text), Token::Mark(mark), name(word)]);
        let rest = self.words.windows(3).skip_while(|it| it[0].1 < input.spot);
        rest.take_while(|it| !matches!(&it[0].0, Token::Name(word) if **word == *"def"))
            .any(|words| signs.iter().any(|sign| words.iter().map(|it| &it.0).eq(sign)))
    }
}

/// Replaces a handler's last parameter with one parameter per field, and prepends a statement that builds the
/// record from them, so that all handlers are called the same way. The new parameters are already resolved to
/// variable slots, which hides their names from the body.
fn take_record(function: &mut Function, class: &Class) {
    let Some(record) = function.inputs.pop() else { return };
    let spot = record.spot;
    let mut call = Call::new(Arc::clone(&class.name.text), spot, Callee::Unknown, Vec::new());
    for field in &class.fields {
        let input = Name {
            text: Arc::clone(field),
            spot,
            place: Place::Local(function.inputs.len() as u16),
        };
        call.arguments.push(Expression::Name(input.clone()));
        function.inputs.push(input);
    }
    function.defaults.clear();
    let statement = Statement::Assign(Target::Name(record), Expression::Call(call), function.spot);
    function.body.insert(0, (function.spot.line, statement));
}

impl Function {
    /// True for the `default_factory` of a field, which no code can name.
    pub(crate) fn is_factory(&self) -> bool {
        self.name.contains('.')
    }

    /// True if the source gives this handler one input for its whole message.
    pub(crate) fn takes_record(&self) -> bool {
        matches!(self.body.first(), Some((_, Statement::Assign(.., spot))) if *spot == self.spot)
    }
}
