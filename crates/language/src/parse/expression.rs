//! Expressions, from the loosest operator to the tightest.

use super::{Parser, is_reserved};
use std::mem::take;
use std::sync::Arc;

use crate::problem::{Checked, Spot, problem};
use crate::token::Token;
use crate::tree::{
    Builtin, Call, Callee, Clause, Comparison, Comprehension, Expression, Method, Name, Operator,
    Place, Shape,
};
use crate::value::Value;
use stdx::worded;

impl Parser<'_> {
    /// One expression, or a tuple without brackets.
    pub(super) fn several(&mut self) -> Checked<Expression> {
        let first = self.expression()?;
        if *self.peek() != Token::Mark(",") {
            return Ok(first);
        }
        let mut all = vec![first];
        while self.has(",") {
            if matches!(self.peek(), Token::Line | Token::Mark("=")) {
                break;
            }
            all.push(self.expression()?);
        }
        Ok(Expression::Tuple(all))
    }

    /// An expression; an iterator is one only where it is gone through at once, see [`Parser::iterable`].
    pub fn expression(&mut self) -> Checked<Expression> {
        let spot = self.spot();
        let found = self.deeper(Self::choice)?;
        if let Some(word) = iterator_word(&found) {
            let text = worded!("“{0}(…)” gives no list: write “list(…)” around it", word);
            return problem(spot, text);
        }
        Ok(found)
    }

    /// An expression whose values are gone through at once.
    pub(super) fn iterable(&mut self) -> Checked<Expression> {
        self.deeper(Self::choice)
    }

    fn choice(&mut self) -> Checked<Expression> {
        let value = self.any()?;
        if !self.has("if") {
            return Ok(value);
        }
        let test = self.any()?;
        self.expect("else")?;
        let other = self.deeper(Self::choice)?;
        Ok(Expression::If(Box::new([test, value, other])))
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
        let spot = self.spot();
        let Some(comparison) = self.comparison()? else { return Ok(left) };
        let right = self.binary(0)?;
        let again = self.spot();
        if self.comparison()?.is_some() {
            return problem(again, "one comparison at a time: write “a < b and b < c”");
        }
        Ok(Expression::Compare(comparison, Box::new(left), Box::new(right), spot))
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
                self.refused()?;
                return Ok(None);
            }
            _ => return Ok(None),
        };
        self.next += 1;
        Ok(Some(found))
    }

    fn binary(&mut self, level: usize) -> Checked<Expression> {
        const LEVELS: [&[(&str, Operator)]; 5] = [
            &[("|", Operator::Or)],
            &[("^", Operator::Either)],
            &[("&", Operator::And)],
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
                    Token::Mark("**" | "<<" | ">>") => problem(spot, "write it with “*” or “//”"),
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
        if *self.peek() == Token::Mark("+") {
            return problem(spot, "leave the “+” out");
        }
        let outer = take(&mut self.chain);
        let mut value = self.atom()?;
        loop {
            let spot = self.spot();
            if self.has(".") {
                let name_spot = self.spot();
                let Token::Name(word) = self.peek().clone() else {
                    return self.unexpected("the name of a field");
                };
                if self.words[self.next + 1].0 != Token::Mark("(") {
                    value = Expression::Field(Box::new(value), self.field()?);
                    self.link(spot)?;
                    continue;
                }
                self.next += 2;
                let Some(method) = Method::of(&word) else {
                    let near = crate::problem::perhaps(&word, Method::WORDS.iter().copied());
                    return problem(name_spot, near.after(worded!("nothing has “.{0}(…)”", word)));
                };
                let takes_any = matches!(
                    method,
                    Method::Extend | Method::Join | Method::Union | Method::Update
                );
                let arguments = self.arguments(takes_any)?;
                value = Expression::Method(Box::new(value), method, arguments, name_spot);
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
        let mut ends = [None, None];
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
        if *self.peek() == Token::Mark(":") {
            return problem(self.spot(), "there are no steps: write “[a:b]”");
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
            all.push(self.expression()?);
        }
        Ok(Expression::Tuple(all))
    }

    fn arguments(&mut self, takes_iterators: bool) -> Checked<Vec<Expression>> {
        let mut all = Vec::new();
        while !self.has(")") {
            if matches!(self.peek(), Token::Mark("*" | "**")) {
                return problem(self.spot(), "say each argument by itself");
            }
            all.push(if takes_iterators { self.iterable()? } else { self.expression()? });
            if *self.peek() == Token::Mark("=") {
                return problem(
                    self.spot(),
                    "arguments have no names here: give them in their order",
                );
            }
            if !self.has(",") {
                self.expect(")")?;
                break;
            }
        }
        Ok(all)
    }

    fn atom(&mut self) -> Checked<Expression> {
        let spot = self.spot();
        let token = self.peek().clone();
        match token {
            Token::Int(number) => {
                self.next += 1;
                Ok(Expression::Constant(Value::Int(number)))
            }
            Token::Text(text) => {
                self.next += 1;
                if matches!(self.peek(), Token::Text(_)) {
                    return problem(self.spot(), "write “+” between two texts");
                }
                Ok(Expression::Constant(Value::Text(text)))
            }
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
                return problem(spot, "“my” is the node: write “my.” and the name of a field");
            }
            return Ok(Expression::Own(self.field()?));
        }
        if is_reserved(name) {
            return self.unexpected("a value");
        }
        self.next += 1;
        if !self.has("(") {
            return Ok(Expression::Name(Name {
                text: Arc::clone(name),
                spot,
                place: Place::Unknown,
            }));
        }
        self.call(Arc::clone(name), spot)
    }

    fn call(&mut self, name: Arc<str>, spot: Spot) -> Checked<Expression> {
        let builtin = Builtin::of(&name);
        let goes_through = builtin.is_some_and(Builtin::goes_through);
        let mut call =
            Call { name, spot, callee: Callee::Unknown, arguments: Vec::new(), is_reversed: false };
        if let Some(builtin) = builtin {
            call.callee = Callee::Builtin(builtin);
        }
        while !self.has(")") {
            if matches!(self.peek(), Token::Mark("*" | "**")) {
                return problem(self.spot(), "say each argument by itself");
            }
            let is_named = matches!(self.words[self.next + 1].0, Token::Mark("="));
            if is_named && builtin == Some(Builtin::Sorted) && self.is_name("reverse") {
                self.next += 2;
                match self.expression()? {
                    Expression::Constant(Value::Bool(value)) => call.is_reversed = value,
                    _ => return problem(self.spot(), "expected True or False"),
                }
            } else if is_named {
                return problem(
                    self.spot(),
                    "arguments have no names here: give them in their order",
                );
            } else {
                let value = if goes_through { self.iterable()? } else { self.expression()? };
                if self.is_name("for") {
                    return self.gathering_call(call, value);
                }
                call.arguments.push(value);
            }
            if !self.has(",") {
                self.expect(")")?;
                break;
            }
        }
        Ok(Expression::Call(call))
    }

    /// `any(a for b in c)`.
    fn gathering_call(&mut self, call: Call, value: Expression) -> Checked<Expression> {
        let builtin = match call.callee {
            Callee::Builtin(builtin) if builtin.takes_each() && call.arguments.is_empty() => {
                builtin
            }
            _ => {
                return problem(
                    self.spot(),
                    "write brackets around what goes with “for”: “[… for … in …]”",
                );
            }
        };
        let clauses = self.clauses()?;
        let mut is_reversed = false;
        if self.has(",") && builtin == Builtin::Sorted {
            // Python wants brackets around the whole then.
            return problem(self.spot(), "write “sorted([… for … in …], reverse = True)”");
        }
        self.expect(")")?;
        is_reversed |= call.is_reversed;
        let shape = Shape::Into(builtin, is_reversed);
        Ok(Expression::Comprehension(Box::new(Comprehension {
            shape,
            spot: call.spot,
            value,
            second: None,
            clauses,
        })))
    }

    fn in_round(&mut self) -> Checked<Expression> {
        if self.has(")") {
            return Ok(Expression::Tuple(Vec::new()));
        }
        let first = self.expression()?;
        if self.is_name("for") {
            return problem(self.spot(), "write square brackets around it: “[… for … in …]”");
        }
        if self.has(")") {
            return Ok(first);
        }
        let mut all = vec![first];
        while self.has(",") {
            if *self.peek() == Token::Mark(")") {
                break;
            }
            all.push(self.expression()?);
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
        let value = self.expression()?;
        let second = match shape == Shape::Set && self.has(":") {
            true => Some(self.expression()?),
            false => None,
        };
        if self.is_name("for") {
            let clauses = self.clauses()?;
            self.expect(end)?;
            let shape = if second.is_some() { Shape::Dict } else { shape };
            return Ok(Expression::Comprehension(Box::new(Comprehension {
                shape,
                spot,
                value,
                second,
                clauses,
            })));
        }
        if let Some(second) = second {
            let mut all = vec![(value, second)];
            while self.has(",") && *self.peek() != Token::Mark("}") {
                let key = self.expression()?;
                self.expect(":")?;
                all.push((key, self.expression()?));
            }
            self.expect(end)?;
            return Ok(Expression::Dict(all, spot));
        }
        let mut all = vec![value];
        while self.has(",")
            && *self.peek() != Token::Mark(if shape == Shape::List { "]" } else { "}" })
        {
            all.push(self.expression()?);
        }
        self.expect(end)?;
        Ok(if shape == Shape::List { Expression::List(all) } else { Expression::Set(all, spot) })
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
            // Not a choice: an “if” that follows belongs to the comprehension.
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

impl Builtin {
    /// True if its arguments are gone through at once, so that they may be iterators.
    fn goes_through(self) -> bool {
        use Builtin::{All, Any, Dict, Enumerate, List, Max, Min, Set, Sorted, Sum, Tuple, Zip};
        matches!(
            self,
            All | Any | Dict | Enumerate | List | Max | Min | Set | Sorted | Sum | Tuple | Zip
        )
    }

    /// True if a comprehension may stand in its brackets.
    fn takes_each(self) -> bool {
        self.goes_through() && !matches!(self, Builtin::Dict | Builtin::Enumerate | Builtin::Zip)
    }
}

fn iterator_word(expression: &Expression) -> Option<&str> {
    match expression {
        Expression::Call(call) if expression.is_iterator() => Some(&call.name),
        Expression::Method(_, method, ..) if expression.is_iterator() => Some(method.word()),
        _ => None,
    }
}
