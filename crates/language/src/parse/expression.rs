//! Expressions, from the loosest operator to the tightest.

use super::{Parser, is_reserved};
use std::mem::take;
use std::sync::Arc;

use crate::format::Format;
use crate::problem::{Checked, Spot, problem};
use crate::token::Token;
use crate::tree::{
    Builtin, Callee, Clause, Comparison, Comprehension, Expression, Name, Operator, Shape,
};
use crate::value::Value;
use stdx::phrase;

impl Parser<'_> {
    /// One expression, or a tuple without brackets.
    pub(super) fn several(&mut self) -> Checked<Expression> {
        let first = self.member()?;
        if *self.peek() != Token::Mark(",") {
            return alone(first);
        }
        let mut all = vec![first];
        while self.has(",") {
            if matches!(self.peek(), Token::Line | Token::Mark("=" | ";")) {
                break;
            }
            all.push(self.member()?);
        }
        Ok(Expression::Tuple(all))
    }

    /// An expression, or `*values`.
    pub(super) fn member(&mut self) -> Checked<Expression> {
        let spot = self.spot();
        match self.has_extension("*") {
            true => Ok(Expression::Star(Box::new(self.iterable()?), spot)),
            false => self.expression(),
        }
    }

    /// Parses an expression, and rejects an iterator. Iterators are allowed only where they are consumed
    /// immediately; see [`Parser::iterable`].
    pub fn expression(&mut self) -> Checked<Expression> {
        let spot = self.spot();
        let found = self.deeper(Self::choice)?;
        if let Some(word) = iterator_word(&found) {
            let text = phrase!("“{0}(…)” gives no list: write “list(…)” around it", word);
            return problem(spot, text);
        }
        Ok(found)
    }

    /// Parses an expression that is iterated over immediately, and may therefore be an iterator.
    pub(super) fn iterable(&mut self) -> Checked<Expression> {
        self.deeper(Self::choice)
    }

    fn choice(&mut self) -> Checked<Expression> {
        if self.is_before(":=") {
            return self.walrus();
        }
        let value = self.any()?;
        if !self.has("if") {
            return Ok(value);
        }
        let test = self.any()?;
        self.expect("else")?;
        let other = self.deeper(Self::choice)?;
        Ok(Expression::If(Box::new([test, value, other])))
    }

    fn walrus(&mut self) -> Checked<Expression> {
        let name = self.name("a name")?;
        self.next += 1;
        self.bound.push(name.clone());
        Ok(Expression::Walrus(name, Box::new(self.expression()?)))
    }

    fn any(&mut self) -> Checked<Expression> {
        let outer = take(&mut self.chain);
        let mut left = self.both()?;
        while self.has("or") {
            let spot = self.spot();
            left = Expression::Any(Box::new(left), Box::new(self.both()?));
            self.link(spot)?;
        }
        self.end_chain(outer, left)
    }

    fn both(&mut self) -> Checked<Expression> {
        let outer = take(&mut self.chain);
        let mut left = self.not()?;
        while self.has("and") {
            let spot = self.spot();
            left = Expression::Both(Box::new(left), Box::new(self.not()?));
            self.link(spot)?;
        }
        self.end_chain(outer, left)
    }

    fn not(&mut self) -> Checked<Expression> {
        if self.has("not") {
            return Ok(Expression::Not(Box::new(self.deeper(Self::not)?)));
        }
        let left = self.binary(0)?;
        self.comparisons(left)
    }

    fn comparisons(&mut self, left: Expression) -> Checked<Expression> {
        let mut rest = Vec::new();
        loop {
            let spot = self.spot();
            let Some(how) = self.comparison()? else { break };
            let right = self.binary(0)?;
            if matches!(how, Comparison::Is | Comparison::IsNot)
                && !matches!(right, Expression::Constant(Value::None | Value::Bool(_)))
            {
                return problem(spot, "“is” goes with None, True and False: write “==” or “!=”");
            }
            rest.push((how, right, spot));
        }
        if rest.len() > 1 {
            self.is_extended = true;
            return Ok(Expression::Comparisons(Box::new(left), rest));
        }
        Ok(match rest.pop() {
            Some((how, right, spot)) => {
                Expression::Compare(how, Box::new(left), Box::new(right), spot)
            }
            None => left,
        })
    }

    fn comparison(&mut self) -> Checked<Option<Comparison>> {
        let found = match self.peek() {
            Token::Mark("==") => Comparison::Equal,
            Token::Mark("!=") => Comparison::Different,
            Token::Mark("<") => Comparison::Less,
            Token::Mark("<=") => Comparison::LessOrEqual,
            Token::Mark(">") => Comparison::Greater,
            Token::Mark(">=") => Comparison::GreaterOrEqual,
            Token::Name(word) if **word == *"in" => Comparison::In,
            Token::Name(word) if **word == *"not" => {
                self.next += 1;
                self.expect("in")?;
                return Ok(Some(Comparison::NotIn));
            }
            Token::Name(word) if **word == *"is" => {
                self.next += 1;
                return Ok(Some(if self.has("not") { Comparison::IsNot } else { Comparison::Is }));
            }
            _ => return Ok(None),
        };
        self.next += 1;
        Ok(Some(found))
    }

    fn binary(&mut self, level: usize) -> Checked<Expression> {
        const LEVELS: [&[(&str, Operator)]; 6] = [
            &[("|", Operator::Or)],
            &[("^", Operator::Either)],
            &[("&", Operator::And)],
            &[("<<", Operator::ShiftLeft), (">>", Operator::ShiftRight)],
            &[("+", Operator::Add), ("-", Operator::Subtract)],
            &[("*", Operator::Multiply), ("//", Operator::Divide), ("%", Operator::Remainder)],
        ];
        let Some(operators) = LEVELS.get(level) else { return self.unary() };
        let outer = take(&mut self.chain);
        let mut left = self.binary(level + 1)?;
        loop {
            let spot = self.spot();
            let Some((_, operator)) =
                operators.iter().find(|(mark, _)| *self.peek() == Token::Mark(mark))
            else {
                return match self.peek() {
                    Token::Mark("/") => problem(spot, "there are no fractions: write “//”"),
                    _ => self.end_chain(outer, left),
                };
            };
            self.next += 1;
            let right = self.binary(level + 1)?;
            left = Expression::Binary(*operator, Box::new(left), Box::new(right), spot);
            self.link(spot)?;
        }
    }

    fn unary(&mut self) -> Checked<Expression> {
        let spot = self.spot();
        if self.has("-") {
            return Ok(match self.deeper(Self::unary)? {
                Expression::Constant(Value::Int(number)) => {
                    Expression::Constant(Value::Int(-number))
                }
                value => Expression::Minus(Box::new(value), spot),
            });
        }
        if self.has("~") {
            let ones = Box::new(Expression::Constant(Value::Int(-1)));
            return Ok(Expression::Binary(
                Operator::Either,
                Box::new(self.deeper(Self::unary)?),
                ones,
                spot,
            ));
        }
        if *self.peek() == Token::Mark("+") {
            return problem(spot, "leave the “+” out");
        }
        let outer = take(&mut self.chain);
        let mut value = self.atom()?;
        loop {
            let spot = self.spot();
            if self.has(".") {
                value = match self.is_before("(") {
                    true => self.method(value)?,
                    false => Expression::Field(Box::new(value), self.field()?),
                };
            } else if self.has("**") {
                let exponent = Box::new(self.deeper(Self::unary)?);
                value = Expression::Binary(Operator::Power, Box::new(value), exponent, spot);
            } else if self.has("[") {
                value = self.brackets(value, spot)?;
            } else if *self.peek() == Token::Mark("(") {
                return problem(spot, "only functions that have a name can be called");
            } else {
                return self.end_chain(outer, value);
            }
            self.link(spot)?;
        }
    }

    fn brackets(&mut self, of: Expression, spot: Spot) -> Checked<Expression> {
        let mut ends = [None, None, None];
        if *self.peek() != Token::Mark(":") {
            let place = self.several_in_brackets()?;
            if self.has("]") {
                return Ok(Expression::Item(Box::new(of), Box::new(place), spot));
            }
            ends[0] = Some(Box::new(place));
        }
        self.expect(":")?;
        if !matches!(self.peek(), Token::Mark("]" | ":")) {
            ends[1] = Some(Box::new(self.expression()?));
        }
        if self.has_extension(":") && *self.peek() != Token::Mark("]") {
            ends[2] = Some(Box::new(self.expression()?));
        }
        self.expect("]")?;
        Ok(Expression::Slice(Box::new(of), ends, spot))
    }

    /// `a[1, 2]` has a tuple as its key.
    fn several_in_brackets(&mut self) -> Checked<Expression> {
        let first = self.expression()?;
        if *self.peek() != Token::Mark(",") {
            return Ok(first);
        }
        let mut all = vec![first];
        while self.has(",") && *self.peek() != Token::Mark("]") {
            all.push(self.member()?);
        }
        Ok(Expression::Tuple(all))
    }

    /// Parses adjacent string literals and f-strings, which are concatenated.
    fn texts(&mut self, spot: Spot) -> Checked<Expression> {
        let (first, mut pieces) = (self.next, Vec::new());
        loop {
            match self.peek().clone() {
                Token::Text(text) => {
                    pieces.push((Expression::Constant(Value::Text(text)), Format::default()))
                }
                Token::FormatStart => {
                    self.next += 1;
                    while *self.peek() != Token::FormatEnd {
                        let value = self.several()?;
                        let Token::Format(format) = *self.peek() else {
                            return self.unexpected("“}”");
                        };
                        self.next += 1;
                        pieces.push((value, format));
                    }
                }
                _ if self.next == first + 1 => return Ok(pieces.remove(0).0),
                _ => break,
            }
            self.next += 1;
        }
        self.is_extended = true;
        Ok(Expression::Format(pieces, spot))
    }

    fn atom(&mut self) -> Checked<Expression> {
        let spot = self.spot();
        let token = self.peek().clone();
        match token {
            Token::Int(number) => {
                self.next += 1;
                Ok(Expression::Constant(Value::Int(number)))
            }
            Token::Text(_) | Token::FormatStart => self.texts(spot),
            Token::Mark("(") => {
                self.next += 1;
                self.in_round()
            }
            Token::Mark("[") => {
                self.next += 1;
                self.collection("]", Shape::List, spot)
            }
            Token::Mark("{") => {
                self.next += 1;
                self.collection("}", Shape::Set, spot)
            }
            Token::Name(name) => self.word(&name, spot),
            _ => self.unexpected("a value"),
        }
    }

    fn word(&mut self, name: &Arc<str>, spot: Spot) -> Checked<Expression> {
        self.refused()?;
        let constant = match &**name {
            "None" => Some(Expression::Constant(Value::None)),
            "True" => Some(Expression::Constant(Value::Bool(true))),
            "False" => Some(Expression::Constant(Value::Bool(false))),
            "me" => Some(Expression::Me),
            _ => None,
        };
        if let Some(constant) = constant {
            self.next += 1;
            return Ok(constant);
        }
        if **name == *"my" {
            self.next += 1;
            if !self.has(".") {
                return Ok(Expression::My(spot));
            }
            return Ok(Expression::Own(self.field()?));
        }
        if is_reserved(name) {
            return self.unexpected("a value");
        }
        if let Some(member) = self.imported(true)? {
            self.expect("(")?;
            let callee = Builtin::of(&member).map_or(Callee::Unknown, Callee::Builtin);
            return self.call(member, callee, spot);
        }
        self.next += 1;
        if !self.has("(") {
            return Ok(Expression::Name(Name::new(Arc::clone(name), spot)));
        }
        self.call(Arc::clone(name), self.callee(name), spot)
    }

    fn in_round(&mut self) -> Checked<Expression> {
        if self.has(")") {
            return Ok(Expression::Tuple(Vec::new()));
        }
        let may_generate = self.generator_at == self.next - 1;
        let first = self.member()?;
        if self.is_name("for") {
            let spot = self.spot();
            let generator = self.comprehension(Shape::Generator, first, None, spot)?;
            self.expect(")")?;
            self.is_extended = true;
            return match may_generate && matches!(self.peek(), Token::Mark("," | ")")) {
                true => Ok(generator),
                false => problem(spot, "write square brackets around it: “[… for … in …]”"),
            };
        }
        if self.has(")") {
            return alone(first);
        }
        let mut all = vec![first];
        while self.has(",") {
            if *self.peek() == Token::Mark(")") {
                break;
            }
            all.push(self.member()?);
        }
        self.expect(")")?;
        Ok(Expression::Tuple(all))
    }

    /// The contents of square or curly brackets.
    fn collection(&mut self, end: &str, shape: Shape, spot: Spot) -> Checked<Expression> {
        if self.has(end) {
            return Ok(if shape == Shape::List {
                Expression::List(Vec::new())
            } else {
                Expression::Dict(Vec::new(), spot)
            });
        }
        if shape == Shape::Set && *self.peek() == Token::Mark("**") {
            return self.entries(Vec::new(), spot);
        }
        let value = self.member()?;
        let second = match shape == Shape::Set && !value.is_star() && self.has(":") {
            true => Some(self.expression()?),
            false => None,
        };
        if self.is_name("for") {
            let shape = if second.is_some() { Shape::Dict } else { shape };
            let comprehension = self.comprehension(shape, value, second, spot)?;
            self.expect(end)?;
            return Ok(comprehension);
        }
        if let Some(second) = second {
            return self.entries(vec![(value, second)], spot);
        }
        let mut all = vec![value];
        while self.has(",")
            && *self.peek() != Token::Mark(if shape == Shape::List { "]" } else { "}" })
        {
            all.push(self.member()?);
        }
        self.expect(end)?;
        Ok(if shape == Shape::List { Expression::List(all) } else { Expression::Set(all, spot) })
    }

    /// The rest of a dictionary. `**other` is an entry whose key has a star.
    fn entries(
        &mut self,
        mut all: Vec<(Expression, Expression)>,
        spot: Spot,
    ) -> Checked<Expression> {
        while (all.is_empty() || self.has(",")) && *self.peek() != Token::Mark("}") {
            let key = if self.has("**") {
                Expression::Star(Box::new(Expression::Constant(Value::None)), spot)
            } else {
                let key = self.expression()?;
                self.expect(":")?;
                key
            };
            all.push((key, self.expression()?));
        }
        self.expect("}")?;
        Ok(Expression::Dict(all, spot))
    }

    pub(super) fn comprehension(
        &mut self,
        shape: Shape,
        value: Expression,
        second: Option<Expression>,
        spot: Spot,
    ) -> Checked<Expression> {
        let (value, clauses) = (alone(value)?, self.clauses()?);
        Ok(Expression::Comprehension(Box::new(Comprehension {
            shape,
            spot,
            value,
            second,
            clauses,
        })))
    }

    fn clauses(&mut self) -> Checked<Vec<Clause>> {
        let mut clauses = Vec::new();
        loop {
            let spot = self.spot();
            if !self.has("for") {
                return Ok(clauses);
            }
            let target = self.loop_target()?;
            self.expect("in")?;
            // A conditional expression is not allowed here, because an `if` that follows belongs to the
            // comprehension.
            let of = self.deeper(Self::any)?;
            let mut only = Vec::new();
            while self.has("if") {
                only.push(self.deeper(Self::any)?);
            }
            clauses.push(Clause { target, of, only, spot });
            self.link(spot)?;
        }
    }
}

fn alone(value: Expression) -> Checked<Expression> {
    match value {
        Expression::Star(_, spot) => {
            problem(spot, "“*” unpacks only into a list, tuple, set or call")
        }
        value => Ok(value),
    }
}

fn iterator_word(expression: &Expression) -> Option<&str> {
    match expression {
        Expression::Call(call) if expression.is_iterator() => Some(&call.name),
        Expression::Method(_, method, ..) if expression.is_iterator() => Some(method.word()),
        _ => None,
    }
}
