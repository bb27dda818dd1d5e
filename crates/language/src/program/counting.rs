//! Whether a property can count the copies of a message. If it cannot, a search may let one copy stand for
//! many. The analysis knows the usual ways to ask whether a message exists; any other use counts.

use super::effects::changed_in;
use super::{Handler, Program};
use crate::tree::{
    Block, Builtin, Callee, Comparison, Expression, Input, Place, Shape, Statement, Target,
};
use crate::value::Value;

/// The maximum nesting depth analysed. A deeper expression is assumed to count copies of messages.
const NESTING_MAX: u32 = 60;

impl Program {
    /// False only if further copies of the messages in flight cannot change a property's verdict.
    pub fn counts_messages(&self, property: &Handler) -> bool {
        let input = property.given.iter().position(|it| *it == Input::Messages);
        let body = &self.functions[usize::from(property.function)].body;
        input.is_some_and(|input| Messages(self, Place::Local(input as u16)).is_counted_in(body))
    }
}

/// The variable that holds the messages.
#[derive(Clone, Copy)]
struct Messages<'a>(&'a Program, Place);

impl Messages<'_> {
    fn is_counted_in(self, block: &Block) -> bool {
        block.iter().any(|(_, statement)| match statement {
            Statement::Return(value) => self.is_counted(value, true, 0),
            Statement::Assign(target, value, _) => {
                target.leaves().into_iter().any(|it| Target::name(it).is_none())
                    || self.is_counted(value, false, 0)
            }
            Statement::If(arms, other) => {
                arms.iter().any(|it| self.is_counted(&it.0, true, 0) || self.is_counted_in(&it.1))
                    || self.is_counted_in(other)
            }
            Statement::For(_, items, blocks, _) => {
                self.is_counted(items, only_tests(&blocks[0]), 0)
                    || blocks.iter().any(|it| self.is_counted_in(it))
            }
            Statement::Pass | Statement::Continue => false,
            _ => true,
        })
    }

    /// `ignores_repeats` is true if repeated members of the expression's value make no difference.
    fn is_counted(self, expression: &Expression, ignores_repeats: bool, nesting: u32) -> bool {
        use Expression as E;
        let counts = |inner, ignores| self.is_counted(inner, ignores, nesting + 1);
        let operands = |ignores| expression.operands().into_iter().any(|it| counts(it, ignores));
        match expression {
            _ if nesting == NESTING_MAX => true,
            E::Name(name) => name.place == self.1 && !ignores_repeats,
            // A side effect can carry a count from one message to the next.
            E::Walrus(..) => true,
            _ if nesting == 0 && !changed_in(expression).is_empty() => true,
            E::Call(call) if matches!(call.callee, Callee::Function(it) if self.0.has_side_effects(it)) => {
                true
            }
            E::Not(_) => operands(true),
            E::Both(..) | E::Any(..) => operands(ignores_repeats),
            E::Compare(Comparison::In | Comparison::NotIn, item, items, _) => {
                counts(item, false) || counts(items, true)
            }
            E::Compare(_, left, right, _)
                if let (E::Call(call), E::Constant(Value::Int(0))) = (&**left, &**right)
                    && call.callee == Callee::Builtin(Builtin::Len) =>
            {
                counts(&call.arguments[0], true)
            }
            E::Call(call) => operands(
                call.arguments.len() == 1
                    && call.named.is_empty()
                    && matches!(call.callee, Callee::Builtin(it) if is_idempotent(it)),
            ),
            E::Comprehension(it) => {
                let ignores = match it.shape {
                    Shape::Set => true,
                    Shape::Into(builtin) => is_idempotent(builtin),
                    Shape::List | Shape::Generator => ignores_repeats,
                    Shape::Dict => false,
                };
                it.clauses.iter().any(|clause| {
                    counts(&clause.of, ignores) || clause.only.iter().any(|it| counts(it, true))
                }) || it.second.iter().chain([&it.value]).any(|it| counts(it, false))
            }
            _ => operands(false),
        }
    }
}

fn is_idempotent(builtin: Builtin) -> bool {
    use Builtin::{All, Any, Bool, Max, Min, Set};
    matches!(builtin, All | Any | Bool | Max | Min | Set)
}

/// True if a loop's body carries no state from one iteration to the next.
fn only_tests(block: &Block) -> bool {
    block.iter().all(|(_, statement)| match statement {
        Statement::If(arms, other) => arms.iter().all(|it| only_tests(&it.1)) && only_tests(other),
        Statement::For(_, _, blocks, _) => blocks.iter().all(only_tests),
        _ => matches!(statement, Statement::Return(_) | Statement::Pass | Statement::Continue),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_questions_of_existence_ignore_copies() {
        for (body, counts) in [
            ("return not messages", false),
            ("return len(messages) == 0", false),
            ("return all(m.n < 3 for m in messages)", false),
            ("return len({m.n for m in messages}) < 2", false),
            ("return 1 not in [m.n for m in messages]", false),
            ("for m in messages:\n    if m.n: return False\n  return True", false),
            ("return len(messages) < 4", true),
            ("return sum(m.n for m in messages) < 4", true),
            ("return not messages[3:]", true),
            ("others = messages or []\n  return len(others) < 2", true),
            ("n = 0\n  for m in messages: n = n + 1\n  return n < 4", true),
            ("return all(messages.count(m) < 3 for m in messages)", true),
            (
                "seen = []\n  return not any(seen.append(1) or len(seen) > 5 for m in messages)",
                true,
            ),
            ("seen = []\n  return all(appends(seen) for m in messages)", true),
            ("seen = []\n  return all(extends(seen) for m in messages)", true),
            (
                "s = [0]\n  for m in messages:\n    if not adds(s): return False\n  return True",
                true,
            ),
            ("return all(is_pure(m.n) for m in messages)", false),
        ] {
            let helpers = "def appends(seen):\n  seen.append(1)\n  return len(seen) < 5
def extends(seen):\n  alias = seen\n  alias += [1]\n  return len(seen) < 5
def adds(seen): return add(seen)\ndef add(seen):\n  seen[0] += 1\n  return seen[0] < 5
def is_pure(n):\n  own = []\n  own.append(n)\n  return own != [3]";
            let source = format!(
                "cluster(nodes=1)\n{helpers}\ndef on_Job(sender, n): pass
def always_x(nodes, messages):\n  {body}"
            );
            let program = Program::read(&source).unwrap();
            assert_eq!(program.counts_messages(&program.invariants[0]), counts, "{body}");
        }
    }
}
