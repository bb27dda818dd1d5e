//! What a call of a function can do besides returning a value.

use super::Program;
use super::unsent::statements;
use crate::tree::{Builtin, Callee, Expression, Function, Method, Place, Statement, Target};

impl Program {
    /// The kinds of message that the handler of one kind can build, as a bit for each index in
    /// [`Program::messages`].
    pub fn kinds_sent_by(&self, kind: usize) -> u64 {
        let mentions = self.mentions_from([self.messages[kind].function]);
        mentions.fold(0, |kinds, it| kinds | it.messages)
    }

    /// False only if neither a function nor any that it calls changes a value that outlasts its own call.
    pub(super) fn has_side_effects(&self, function: u16) -> bool {
        let reached = self.functions.iter().zip(self.reached([function])).filter(|it| it.1);
        reached.into_iter().any(|(function, _)| {
            statements(function).into_iter().any(|it| changes_shared_value(function, it))
        })
    }
}

/// The values that an expression changes in place, without those in the functions that it calls.
pub(super) fn changed_in(expression: &Expression) -> Vec<&Expression> {
    let (mut waiting, mut changed) = (vec![expression], Vec::new());
    while let Some(expression) = waiting.pop() {
        match expression {
            Expression::Method(of, method, ..) if changes_in_place(*method) => changed.push(&**of),
            Expression::Call(call)
                if matches!(call.callee, Callee::Sort | Callee::Builtin(Builtin::Next)) =>
            {
                let first = call.arguments.first();
                changed.extend(first.filter(|it| !it.is_iterator() && it.generator().is_none()));
            }
            _ => {}
        }
        waiting.extend(expression.operands());
    }
    changed
}

fn changes_shared_value(function: &Function, statement: &Statement) -> bool {
    let (target, values): (_, Vec<&Expression>) = match statement {
        Statement::Assign(target, value, _)
        | Statement::Change(_, target, value, _)
        | Statement::For(target, value, ..) => (Some(target), vec![value]),
        Statement::Delete(target, _) => (Some(target), Vec::new()),
        Statement::If(arms, _) => (None, arms.iter().map(|it| &it.0).collect()),
        Statement::Assert(condition, reason, _) => (None, vec![condition, reason]),
        Statement::While(value, ..) | Statement::Return(value) | Statement::Do(value) => {
            (None, vec![value])
        }
        Statement::Ghostly { inner, .. } => return changes_shared_value(function, inner),
        Statement::Broken | Statement::Break | Statement::Continue | Statement::Pass => {
            (None, Vec::new())
        }
    };
    let is_shared = |value: &Expression| match value {
        Expression::Name(name) => !holds_new_value(function, name.place),
        _ => true,
    };
    let changes_shared = |target: &Target| match target {
        Target::Field(of, _) | Target::Item(of, ..) | Target::Slice(of, ..) => is_shared(of),
        // `+=` extends a list in place.
        Target::Name(name) | Target::Rest(name) => {
            matches!(statement, Statement::Change(..)) && !holds_new_value(function, name.place)
        }
        _ => true,
    };
    values.into_iter().flat_map(changed_in).any(is_shared)
        || target.into_iter().flat_map(Target::leaves).any(changes_shared)
}

/// True if a variable only ever holds values that the present call has made.
fn holds_new_value(function: &Function, variable: Place) -> bool {
    use Builtin::{Dict, List, Set, Sorted};
    use Expression as E;
    let is_new = |value: &Expression| match value {
        E::Constant(_) | E::List(_) | E::Set(..) | E::Dict(..) | E::Comprehension(_) => true,
        E::Call(call) => matches!(call.callee, Callee::Builtin(Dict | List | Set | Sorted)),
        _ => false,
    };
    let binds = |target: &Target| {
        target.leaves().into_iter().filter_map(Target::name).any(|it| it.place == variable)
    };
    let mut assignments = (statements(function).into_iter())
        .filter_map(|statement| match statement {
            Statement::Assign(target, value, _) if binds(target) => {
                Some(target.name().is_some() && is_new(value))
            }
            Statement::For(target, ..) if binds(target) => Some(false),
            _ => None,
        })
        .peekable();
    matches!(variable, Place::Local(index) if usize::from(index) >= function.inputs.len())
        && function.bound.is_empty()
        && assignments.peek().is_some()
        && assignments.all(|is_new| is_new)
}

fn changes_in_place(method: Method) -> bool {
    use Method as M;
    let adds = [M::Add, M::Append, M::Extend, M::Insert, M::SetDefault, M::Update];
    let removes = [M::Clear, M::Discard, M::Pop, M::PopItem, M::Remove];
    let others = [M::DifferenceUpdate, M::IntersectionUpdate, M::Reverse, M::Sort];
    adds.contains(&method) || removes.contains(&method) || others.contains(&method)
}
