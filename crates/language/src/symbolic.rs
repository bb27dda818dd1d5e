//! Symbolic numbers, with which a search runs code for all lengths of its waits at once (concolic execution;
//! Godefroid, Klarlund and Sen 2005).
//!
//! A symbolic number is a [`Term`] together with its value for one solution of the [`Constraints`]. Code
//! behaves as it would with that value, and [`record`] tells what the behaviour depended on.
//!
//! The record belongs to the thread, because [`Value::number`] has no other place for it.

mod constraints;
mod moments;
mod solver;
mod term;

use std::cell::RefCell;
use std::cmp::Ordering;
use std::sync::Arc;

use crate::tree::{Callee, Expression, Operator};
use crate::value::Value;
pub use constraints::Constraints;
pub use moments::{Horizon, solution_of};
pub use solver::TooHard;
pub use term::Term;

/// A term, and its value for the present solution.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Symbolic {
    term: Term,
    value: i64,
}

thread_local! {
    static RECORD: RefCell<Option<Dependencies>> = const { RefCell::new(None) };
}

/// The ways in which the behaviour of some code has depended on symbolic numbers.
#[derive(Default)]
#[non_exhaustive]
pub struct Dependencies {
    /// The code has tested `term >= 0` for each of these.
    pub guards: Vec<Term>,
    /// The terms whose exact values the code has used: in a string, as an index, or in a product of two
    /// symbolic numbers.
    pub exact: Vec<Term>,
    /// The least and the greatest delay of each call of `set_timer`.
    pub delays: Vec<[Term; 2]>,
}

/// The dependencies of all code that `run` calls.
pub fn record(run: &mut dyn FnMut()) -> Dependencies {
    RECORD.set(Some(Dependencies::default()));
    run();
    RECORD.take().unwrap_or_default()
}

fn note(add: impl FnOnce(&mut Dependencies)) {
    RECORD.with_borrow_mut(|record| record.as_mut().map(add));
}

impl Value {
    /// A term with its present value; a plain number if the term has no variable.
    pub fn symbolic(term: &Term, value: i64) -> Self {
        if term.as_constant().is_some() {
            return Value::Int(value);
        }
        Value::Symbolic(Arc::new(Symbolic { term: term.clone(), value }))
    }

    #[inline]
    pub(crate) fn is_symbolic(&self) -> bool {
        matches!(self, Value::Symbolic(_))
    }

    /// The term and the present value of a symbolic number.
    pub(crate) fn as_symbolic(&self) -> Option<(Term, i64)> {
        let Value::Symbolic(number) = self else { return None };
        Some((number.term.clone(), number.value))
    }

    /// The term and the current value of any number, symbolic or plain.
    fn as_term(&self) -> Option<(Term, i64)> {
        self.as_symbolic().or_else(|| self.number().map(|number| (Term::constant(number), number)))
    }

    /// The current value of a symbolic number. Records that the code depends on this exact value.
    #[cold]
    pub(crate) fn exact(&self) -> Option<i64> {
        let (term, value) = self.as_symbolic()?;
        note(|record| record.exact.push(term));
        Some(value)
    }

    /// The value with a plain number in place of a symbolic one.
    pub(crate) fn concrete(&self) -> Value {
        self.exact().map_or_else(|| self.clone(), Value::Int)
    }
}

#[inline]
pub(crate) fn is_either(one: &Value, other: &Value) -> bool {
    one.is_symbolic() || other.is_symbolic()
}

/// `one < other`, if both are numbers.
#[cold]
pub(crate) fn less(one: &Value, other: &Value) -> Option<bool> {
    let (one, other) = (one.as_term()?, other.as_term()?);
    note(|record| record.guards.push(one.0.minus(&other.0)));
    Some(one.1 < other.1)
}

/// The order of two numbers.
#[cold]
pub(crate) fn order(one: &Value, other: &Value) -> Option<Ordering> {
    Some(less(other, one)?.cmp(&less(one, other)?))
}

/// The result of an operator, if a small term can express it. Otherwise it needs the exact operands.
#[cold]
pub(crate) fn binary(operator: Operator, one: &Value, other: &Value) -> Option<Value> {
    let ((one, one_value), (other, other_value)) = (one.as_term()?, other.as_term()?);
    let value =
        apply(operator, &Term::constant(one_value), &Term::constant(other_value))?.as_constant()?;
    let term = apply(operator, &one, &other).filter(Term::is_small)?;
    Some(Value::symbolic(&term, value.try_into().ok()?))
}

fn apply(operator: Operator, one: &Term, other: &Term) -> Option<Term> {
    Some(match (operator, other.as_constant()) {
        (Operator::Add, _) => one.plus(other),
        (Operator::Subtract, _) => one.minus(other),
        (Operator::Multiply, Some(factor)) => one.times(factor),
        (Operator::Multiply, None) => other.times(one.as_constant()?),
        (Operator::Divide | Operator::Remainder, Some(0)) => return None,
        (Operator::Divide, Some(divisor)) => one.divided(divisor),
        (Operator::Remainder, Some(divisor)) => one.minus(&one.divided(divisor).times(divisor)),
        (Operator::ShiftLeft, Some(bits @ 0..63)) => one.times(1 << bits),
        (Operator::ShiftRight, Some(bits @ 0..63)) => one.divided(1 << bits),
        _ => return None,
    })
}

/// Records the delays of a timer, whose validity is a guard, and replaces them by their present values.
#[cold]
pub(crate) fn take_delays(delays: &mut [Value], longest: i64) -> Option<()> {
    let (least, most) = (delays.first()?.as_term()?.0, delays.last()?.as_term()?.0);
    note(|record| {
        record.guards.extend([
            least.offset(-1),
            most.minus(&least),
            Term::constant(longest).minus(&most),
        ]);
        record.delays.push([least, most]);
    });
    for delay in delays {
        *delay = Value::Int(delay.as_term()?.1);
    }
    Some(())
}

/// Runs a call of `print`. No state depends on the digits that it prints, unless an argument has an effect.
pub(crate) fn printing<T>(arguments: &[Expression], print: impl FnOnce() -> T) -> T {
    let mut known = 0;
    note(|record| known = record.exact.len());
    let result = print();
    note(|record| {
        if !arguments.iter().any(may_have_effect) {
            record.exact.truncate(known);
        }
    });
    result
}

fn may_have_effect(expression: &Expression) -> bool {
    match expression {
        Expression::Call(call) if !matches!(call.callee, Callee::Builtin(_)) => true,
        Expression::Method(..) | Expression::Walrus(..) => true,
        _ => expression.operands().into_iter().any(may_have_effect),
    }
}
