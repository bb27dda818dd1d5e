//! Checks comparisons. In a source written for model checking, a comparison that can never be true is
//! rejected, because a typo could otherwise make a property hold vacuously.

use super::{Scope, keys_as_set};
use crate::problem::{Checked, Spot, perhaps, problem};
use crate::tree::{Comparison, Expression};
use crate::value::Value;
use stdx::phrase;

impl Scope<'_, '_> {
    pub(super) fn comparison(
        &mut self,
        how: Comparison,
        one: &mut Expression,
        other: &mut Expression,
        spot: Spot,
    ) -> Checked<()> {
        self.expression(one)?;
        self.expression(other)?;
        if !matches!(how, Comparison::In | Comparison::NotIn) {
            keys_as_set(one);
            keys_as_set(other);
            self.check_value(one, other, spot)?;
            return self.check_value(other, one, spot);
        }
        match other {
            Expression::List(all) | Expression::Tuple(all) | Expression::Set(all, _) => {
                all.iter().try_for_each(|member| self.check_value(one, member, spot))
            }
            _ => Ok(()),
        }
    }

    /// Refuses a string that `subject` can never be.
    fn check_value(&self, subject: &Expression, value: &Expression, spot: Spot) -> Checked<()> {
        match (subject, value) {
            (Expression::Me, _) => self.check_node(value, spot),
            (Expression::Field(_, field), Expression::Constant(Value::Text(text)))
                if !self.is_declared(field) =>
            {
                match &*field.text {
                    "kind" => self.check_kind(text, spot),
                    "sender" | "receiver" => self.check_node(value, spot),
                    _ => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    fn check_kind(&self, name: &str, spot: Spot) -> Checked<()> {
        let kinds = || self.known.program.messages.iter().map(|kind| &*kind.name);
        if kinds().any(|kind| kind == name) {
            return Ok(());
        }
        self.known.problems.unless_doubtful(&format!("on_{name}"))?;
        problem(
            spot,
            perhaps(name, kinds()).after(phrase!("no message is of the kind “{0}”", name)),
        )
    }

    /// Refuses a role in place of a node's number.
    pub(super) fn check_node(&self, node: &Expression, spot: Spot) -> Checked<()> {
        match node {
            Expression::Constant(Value::Text(role)) if self.known.program.design().is_declared => {
                problem(
                    spot,
                    phrase!(
                        "expected a node's number, found “{0}”: name the numbers, as in “A, B = 0, 1”",
                        role
                    ),
                )
            }
            _ => Ok(()),
        }
    }
}
