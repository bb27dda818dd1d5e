//! Calls of functions and methods, with their arguments.

use std::sync::Arc;

use super::Parser;
use crate::problem::{Checked, Spot, perhaps, problem};
use crate::token::Token;
use crate::tree::{Builtin, Call, Callee, Expression, Method, Name, Shape};
use crate::value::Value;
use stdx::phrase;

/// Methods that the language lacks, and what to write in their place.
const REFUSED: [(&str, &str); 6] = [
    ("format", "write an f-string"),
    ("fromkeys", "write “{key: value for key in keys}”"),
    ("popleft", "write “.pop(0)”"),
    ("choice", "write “choose(…)”"),
    ("randint", "write “random(least, most)”"),
    ("deepcopy", "write “.copy()” at each level; messages are copies already"),
];

/// Python's built-in functions that the language lacks, each with advice on what to write instead.
const REFUSED_FUNCTIONS: [(&str, &str); 13] = [
    ("Counter", "write “counts[key] = counts.get(key, 0) + 1”"),
    ("defaultdict", "write “.setdefault(key, …)” or “.get(key, …)”"),
    ("deque", "write a list, and “.pop(0)”"),
    ("exec", "leave it out"),
    ("filter", "write “[… for … in … if …]”"),
    ("float", "there are whole numbers only; for infinity write None or a large number"),
    ("getattr", "write the field's name after a dot, or keep a dictionary"),
    ("hasattr", "test the message's “.kind”"),
    ("hash", "compute a number, as in “sum(ord(c) for c in key)”"),
    ("map", "write “[… for … in …]”"),
    ("open", "nodes have no files; “disk(…)” names what survives a crash"),
    ("round", "there are whole numbers only: write “//”"),
    ("type", "write “isinstance(…)”"),
];

/// What a call accepts beside plain values.
#[derive(Clone, Copy, PartialEq)]
enum Accepts {
    Values,
    Iterators,
    /// Generator expressions as well as iterators.
    Generators,
}

impl Parser<'_> {
    pub(super) fn callee(&self, name: &Arc<str>) -> Callee {
        let builtin =
            Builtin::of(name).filter(|it| !(it.is_extension() && self.defined.contains(name)));
        builtin.map_or(Callee::Unknown, Callee::Builtin)
    }

    /// A call, after its opening bracket.
    pub(super) fn call(
        &mut self,
        name: Arc<str>,
        callee: Callee,
        spot: Spot,
    ) -> Checked<Expression> {
        use Builtin::{
            All, Any, Choose, Dict, Enumerate, Frozenset, Iter, Len, List, Max, Min, Next, Set,
            Sorted, Sum, Tuple, Zip,
        };
        if let Some((word, instead)) = REFUSED_FUNCTIONS.iter().find(|it| *it.0 == *name)
            && !self.defined.iter().any(|it| it.strip_prefix("on_").unwrap_or(it) == *word)
        {
            return problem(spot, phrase!("there is no “{0}”: {1}", word, instead));
        }
        let mut call = Call::new(name, spot, callee, Vec::new());
        let (accepts, fold) = match callee {
            Callee::Builtin(
                it @ (All | Any | Frozenset | List | Max | Min | Set | Sorted | Sum | Tuple),
            ) => (Accepts::Generators, Some(it)),
            Callee::Builtin(Choose | Dict | Next) => (Accepts::Generators, None),
            Callee::Builtin(it) if it.is_combinatoric() => (Accepts::Generators, None),
            Callee::Builtin(Enumerate | Iter | Len | Zip) => (Accepts::Iterators, None),
            _ => (Accepts::Values, None),
        };
        self.arguments(&mut call, accepts)?;
        if let (Some(fold), [Expression::Comprehension(only)], []) =
            (fold, &mut call.arguments[..], &call.named[..])
            && only.shape == Shape::Generator
        {
            self.is_extended |= fold.is_extension();
            only.shape = Shape::Into(fold);
            return Ok(call.arguments.remove(0));
        }
        self.is_extended |= call.arguments.first().is_some_and(|it| {
            it.generator().is_some() || (callee == Callee::Builtin(Len) && it.is_iterator())
        });
        Ok(Expression::Call(call))
    }

    /// A call of a method, after the dot.
    pub(super) fn method(&mut self, of: Expression) -> Checked<Expression> {
        use Method::{
            Difference, DifferenceUpdate, Extend, Intersection, IntersectionUpdate, IsDisjoint,
            IsSubset, IsSuperset, Join, Sort, SymmetricDifference, Union, Update,
        };
        let spot = self.spot();
        let Token::Name(word) = self.peek().clone() else {
            return self.unexpected("the name of a field");
        };
        self.next += 2;
        let method = method_named(&word, spot)?;
        let accepts = match method {
            Difference | DifferenceUpdate | Extend | Intersection | IntersectionUpdate
            | IsDisjoint | IsSubset | IsSuperset | Join | SymmetricDifference | Union | Update => {
                Accepts::Generators
            }
            _ => Accepts::Values,
        };
        let callee = if method == Sort { Callee::Sort } else { Callee::Unknown };
        let mut call = Call::new(word, spot, callee, Vec::new());
        self.arguments(&mut call, accepts)?;
        self.is_extended |=
            method.is_extension() || call.arguments.iter().any(|it| it.generator().is_some());
        match call.named.first() {
            None => Ok(Expression::Method(Box::new(of), method, call.arguments, spot)),
            Some(_) if method == Sort && call.arguments.is_empty() => {
                call.arguments.push(of);
                Ok(Expression::Call(call))
            }
            Some(_) if method == Update => {
                Ok(Expression::Method(Box::new(of), method, vec![as_dictionary(call)], spot))
            }
            Some((name, _)) => {
                problem(name.spot, "arguments have no names here: give them in their order")
            }
        }
    }

    fn arguments(&mut self, call: &mut Call, accepts: Accepts) -> Checked<()> {
        if accepts == Accepts::Generators {
            self.generator_at = self.next;
        }
        while !self.has(")") {
            if *self.peek() == Token::Mark("**") {
                return problem(self.spot(), "say each argument by itself");
            }
            if self.is_before("=") {
                self.keyword(call)?;
            } else if !call.named.is_empty() {
                return self.unexpected("“name=value” or “)”");
            } else {
                let is_plain = accepts == Accepts::Values || *self.peek() == Token::Mark("*");
                let mut value = if is_plain { self.member()? } else { self.iterable()? };
                if self.is_name("for") {
                    let spot = self.spot();
                    value = self.comprehension(Shape::Generator, value, None, call.spot)?;
                    if accepts != Accepts::Generators
                        || !call.arguments.is_empty()
                        || *self.peek() == Token::Mark(",")
                    {
                        return problem(
                            spot,
                            "write brackets around what goes with “for”: “[… for … in …]”",
                        );
                    }
                }
                call.arguments.push(value);
            }
            if !self.has(",") {
                return self.expect(")");
            }
        }
        Ok(())
    }

    fn keyword(&mut self, call: &mut Call) -> Checked<()> {
        let name = self.name("a name")?;
        self.next += 1;
        if call.keyword(&name.text).is_some() {
            return problem(name.spot, phrase!("“{0}” stands there twice", name.text));
        }
        let orders = matches!(
            call.callee,
            Callee::Sort | Callee::Builtin(Builtin::Sorted | Builtin::Min | Builtin::Max)
        );
        let value = if orders && *name.text == *"key" { self.key()? } else { self.expression()? };
        self.is_extended |= call.callee != Callee::Builtin(Builtin::Sorted)
            || !matches!(value, Expression::Constant(_));
        call.named.push((name, value));
        Ok(())
    }

    /// Parses a `key=` argument. It is a lambda, or the name of a function or method, which is converted to a
    /// lambda that calls it.
    fn key(&mut self) -> Checked<Expression> {
        let spot = self.spot();
        if self.has("lambda") {
            let input = self.name("the name of an input")?;
            self.expect(":")?;
            let (bound, body) = (self.bound.len(), self.expression()?);
            return match self.bound.get(bound) {
                Some(name) => {
                    problem(name.spot, "a lambda has no “:=”: write a function with “def”")
                }
                None => Ok(Expression::Lambda(input, Box::new(body))),
            };
        }
        let input = Name::new("(key)".into(), spot);
        let arguments = vec![Expression::Name(input.clone())];
        let body = match self.expression()? {
            Expression::Name(Name { text, .. }) => {
                let callee = self.callee(&text);
                Expression::Call(Call::new(text, spot, callee, arguments))
            }
            Expression::Field(of, field) => {
                Expression::Method(of, method_named(&field.text, field.spot)?, arguments, spot)
            }
            _ => return problem(spot, "expected a lambda or the name of a function"),
        };
        Ok(Expression::Lambda(input, Box::new(body)))
    }
}

/// The arguments of `.update(other, key=value)` as `{**dict(other), "key": value}`, at the method's position.
fn as_dictionary(Call { spot, arguments, named, .. }: Call) -> Expression {
    let mut entries = Vec::new();
    if !arguments.is_empty() {
        let star = Expression::Star(Box::new(Expression::Constant(Value::None)), spot);
        let other = Call::new("update".into(), spot, Callee::Builtin(Builtin::Dict), arguments);
        entries.push((star, Expression::Call(other)));
    }
    entries.extend(
        named.into_iter().map(|(key, value)| (Expression::Constant(Value::text(&key.text)), value)),
    );
    Expression::Dict(entries, spot)
}

fn method_named(word: &str, spot: Spot) -> Checked<Method> {
    match (Method::of(word), REFUSED.iter().find(|it| it.0 == word)) {
        (Some(method), _) => Ok(method),
        (_, Some((_, instead))) => problem(spot, phrase!("there is no “{0}”: {1}", word, instead)),
        _ => {
            let near = perhaps(word, Method::WORDS.iter().copied());
            problem(spot, near.after(phrase!("nothing has “.{0}(…)”", word)))
        }
    }
}
