//! Patterns in the syntax that are symmetric although their parts are not, such as keeping a maximum.

use super::loops::Mode;
use crate::tree::{
    Block, Builtin, Callee, Comparison, Expression, Method, Name, Operator, Place, Shape,
    Statement, Target,
};
use crate::value::Value;
use Expression as E;
use stdx::stable_hash::hash_of;

/// Two variables that are to be treated as swapped, if any.
type Swap = Option<[Place; 2]>;

/// True if `test` is true of an expression or of any expression in it.
pub(super) fn contains(expression: &E, test: &mut dyn FnMut(&E) -> bool) -> bool {
    let mut waiting = vec![expression];
    while let Some(next) = waiting.pop() {
        if test(next) {
            return true;
        }
        waiting.extend(next.operands());
    }
    false
}

/// True if an expression has one value all through a run.
pub(super) fn is_constant(expression: &E) -> bool {
    !contains(expression, &mut may_vary)
}

fn may_vary(expression: &E) -> bool {
    use Builtin::{Dict, Frozenset, Len, List, Majority, NodeCount, Range, Set, Tuple};
    match expression {
        E::Name(name) => !matches!(name.place, Place::Constant(_)),
        E::Call(call) => !matches!(
            call.callee,
            Callee::Builtin(
                Dict | Frozenset | Len | List | Majority | NodeCount | Range | Set | Tuple
            )
        ),
        E::Constant(_)
        | E::List(_)
        | E::Tuple(_)
        | E::Set(..)
        | E::Dict(..)
        | E::Minus(..)
        | E::Binary(..) => false,
        _ => true,
    }
}

/// The access mode for writing these expressions: `Mode::Constant` if they are the same in every loop
/// iteration, and `Mode::Write` otherwise.
pub(super) fn mode_of(values: &[E]) -> Mode {
    match values.iter().any(|it| contains(it, &mut |it| may_vary(it) && !matches!(it, E::Me))) {
        true => Mode::Write,
        false => Mode::Constant(hash_of(&Vec::from_iter(values.iter().map(|it| form(it, None))))),
    }
}

/// A hash of an expression's syntax, in which the operands of commutative operators have no order.
pub(super) fn form(expression: &E, swap: Swap) -> u64 {
    let mut operands = expression.operands();
    let (tag, is_commutative) = match expression {
        E::Constant(value) => (hash_of(value), false),
        E::Name(name) => (name_form(name, swap), false),
        E::Own(field) | E::Ghost(field) | E::Field(_, field) => (field.number.into(), false),
        E::Both(..) | E::Any(..) => {
            operands = terms(expression, matches!(expression, E::Both(..)));
            (0, true)
        }
        E::Compare(how, ..) => {
            (*how as u64, matches!(how, Comparison::Equal | Comparison::Different))
        }
        E::Binary(operator, ..) => {
            (*operator as u64, matches!(operator, Operator::And | Operator::Either))
        }
        E::Method(_, method, ..) => {
            (*method as u64, matches!(method, Method::IsDisjoint | Method::Intersection))
        }
        E::Call(call) if call.named.is_empty() && is_pure(call.callee) => {
            (hash_of(&(&call.name, &call.order)), false)
        }
        E::Slice(_, ends, _) => (hash_of(&ends.each_ref().map(Option::is_some)), false),
        E::Me | E::My(_) | E::Item(..) | E::List(_) | E::Tuple(_) | E::Not(_) | E::Minus(..) => {
            (0, false)
        }
        // Any other expression is hashed by its source position, so it equals only itself.
        other => (hash_of(&other.spot()), false),
    };
    let forms = operands.into_iter().map(|it| form(it, swap));
    let operands = if is_commutative {
        forms.fold(0, u64::wrapping_add)
    } else {
        hash_of(&Vec::from_iter(forms))
    };
    hash_of(&(std::mem::discriminant(expression), tag, operands))
}

/// Effects of the program's own functions are left to the check of loops.
fn is_pure(callee: Callee) -> bool {
    !matches!(callee, Callee::Rule(_) | Callee::Builtin(Builtin::Choose | Builtin::Random))
}

fn name_form(name: &Name, swap: Swap) -> u64 {
    let swapped =
        swap.and_then(|pair| Some(pair[1 - pair.iter().position(|it| *it == name.place)?]));
    match swapped.unwrap_or(name.place) {
        Place::Local(index) => index.into(),
        Place::Constant(index) => !u64::from(index),
        Place::Unknown => hash_of(&name.text),
    }
}

fn is_same(one: &E, other: &E) -> bool {
    form(one, None) == form(other, None)
}

/// The operands of a chain of `and`, or else of `or`.
pub(super) fn terms(expression: &E, is_conjunction: bool) -> Vec<&E> {
    let (mut waiting, mut found) = (vec![expression], Vec::new());
    while let Some(next) = waiting.pop() {
        match (next, is_conjunction) {
            (E::Both(one, other), true) | (E::Any(one, other), false) => {
                waiting.extend([&**other, one])
            }
            _ => found.push(next),
        }
    }
    found
}

/// True for a text that cannot be empty, by which a property reports a violation.
pub(super) fn is_reason(expression: &E) -> bool {
    match expression {
        E::Constant(Value::Text(text)) => !text.is_empty(),
        E::Format(pieces, _) => pieces.iter().any(|it| is_reason(&it.0)),
        E::Binary(Operator::Add, one, other, _) => is_reason(other) || is_reason(one),
        E::Binary(Operator::Remainder, text, ..) => is_reason(text),
        _ => false,
    }
}

/// True for `a, b in combinations(…, 2)` if swapping `a` and `b` changes none of the tests.
pub(super) fn is_symmetric_pair(target: &Target, of: &E, tests: &[&E]) -> bool {
    let (Target::Many(names, _), E::Call(call)) = (target, of) else { return false };
    let [Target::Name(one), Target::Name(other)] = &names[..] else { return false };
    call.callee == Callee::Builtin(Builtin::Combinations)
        && tests.iter().all(|it| form(it, None) == form(it, Some([one.place, other.place])))
}

/// The conditions in a block that consists only of `if`, `assert`, `return`, `continue` and `pass`; `None`
/// for any other block.
pub(super) fn tests_of(block: &Block) -> Option<Vec<&E>> {
    let mut tests = Vec::new();
    for (_, statement) in block {
        match statement {
            Statement::If(arms, other) => {
                tests.extend(tests_of(other)?);
                for (test, body) in arms {
                    tests.push(test);
                    tests.extend(tests_of(body)?);
                }
            }
            Statement::Assert(test, ..) => tests.push(test),
            Statement::Return(_) | Statement::Continue | Statement::Pass => {}
            _ => return None,
        }
    }
    Some(tests)
}

/// True if an expression reads what a target writes.
fn is_target(target: &Target, expression: &E) -> bool {
    match (target, expression) {
        (Target::Name(one), E::Name(other)) => one.place == other.place,
        (Target::Own(one), E::Own(other)) | (Target::Ghost(one), E::Ghost(other)) => {
            one.number == other.number
        }
        (Target::Field(of, one), E::Field(same, other)) => {
            one.number == other.number && is_same(of, same)
        }
        (Target::Item(of, one, _), E::Item(same, other, _)) => {
            is_same(of, same) && is_same(one, other)
        }
        _ => false,
    }
}

/// How a statement combines a location's value with an operand.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Update {
    Operator(Operator),
    Max,
    Min,
}

/// Recognises `x = max(x, e)`, `if e > x: x = e`, `x = x + e` and `d[k] = d.get(k, 0) + e`, beside `x += e`.
pub(super) fn update(statement: &Statement) -> Option<(&Target, Update, &E)> {
    match statement {
        Statement::Change(operator, target, operand, _) => {
            Some((target, Update::Operator(*operator), operand))
        }
        Statement::Assign(target, E::Binary(operator, old, operand, _), _) => {
            let counts = *operator == Operator::Add && is_count(target, old);
            (counts || is_target(target, old)).then_some((
                target,
                Update::Operator(*operator),
                &**operand,
            ))
        }
        Statement::Assign(target, E::Call(call), _) if call.named.is_empty() => {
            let [one, other] = &call.arguments[..] else { return None };
            let update = match call.callee {
                Callee::Builtin(Builtin::Max) => Update::Max,
                Callee::Builtin(Builtin::Min) => Update::Min,
                _ => return None,
            };
            let (_, operand) =
                [(one, other), (other, one)].into_iter().find(|it| is_target(target, it.0))?;
            (!operand.is_star()).then_some((target, update, operand))
        }
        Statement::If(arms, other) if other.is_empty() => {
            let [(E::Compare(how, left, right, _), body)] = &arms[..] else { return None };
            let [(_, Statement::Assign(target, value, _))] = &body[..] else { return None };
            let (less, greater) = match how {
                Comparison::Less | Comparison::LessOrEqual => (left, right),
                Comparison::Greater | Comparison::GreaterOrEqual => (right, left),
                _ => return None,
            };
            let mut both = [(less, greater, Update::Max), (greater, less, Update::Min)].into_iter();
            both.find(|it| is_target(target, it.0) && is_same(value, it.1))
                .map(|it| (target, it.2, value))
        }
        _ => None,
    }
}

fn is_count(target: &Target, old: &E) -> bool {
    let (Target::Item(of, key, _), E::Method(same, Method::Get, given, _)) = (target, old) else {
        return false;
    };
    is_same(of, same)
        && matches!(&given[..], [other, E::Constant(Value::Int(0))] if is_same(key, other))
}

/// The `{m}` of `subsets += [s | {m} for s in subsets]`.
pub(super) fn added_to_subsets<'a>(target: &Target, operand: &'a E) -> Option<&'a E> {
    let E::Comprehension(list) = operand else { return None };
    let ([clause], E::Binary(Operator::Or, subset, added, _)) = (&list.clauses[..], &list.value)
    else {
        return None;
    };
    let is_idiom = list.shape == Shape::List
        && clause.only.is_empty()
        && is_target(target, &clause.of)
        && is_target(&clause.target, subset)
        && matches!(**added, E::Set(..))
        && !contains(added, &mut |it| is_target(&clause.target, it));
    is_idiom.then_some(added)
}

/// True for `if k in seen: return …` or `assert k not in seen`, followed by adding `k` to `seen`.
pub(super) fn is_test_for_duplicate(first: &Statement, second: &Statement) -> bool {
    let (key, seen) = match first {
        Statement::Assert(E::Compare(Comparison::NotIn, key, seen, _), ..) => (key, seen),
        Statement::If(arms, other) if other.is_empty() => match &arms[..] {
            [(E::Compare(Comparison::In, key, seen, _), body)]
                if matches!(body[..], [(_, Statement::Return(_))]) =>
            {
                (key, seen)
            }
            _ => return false,
        },
        _ => return false,
    };
    match second {
        Statement::Do(E::Method(of, Method::Add | Method::Append, added, _)) => {
            is_same(of, seen) && added.iter().all(|it| is_same(it, key))
        }
        Statement::Assign(Target::Item(of, added, _), ..) => {
            is_same(of, seen) && is_same(added, key)
        }
        _ => false,
    }
}
