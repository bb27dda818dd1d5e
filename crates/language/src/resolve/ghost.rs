//! History variables. A handler sees them only in statements that can change nothing else.

use super::Scope;
use crate::problem::{Checked, Spot, perhaps, problem};
use crate::tree::{Callee, Expression, Field, Statement, Target};
use stdx::phrase;

/// The resolver's state before a statement, used to find the history variables, calls and `:=` that the
/// statement contains.
#[derive(Clone, Copy)]
pub(super) struct Position {
    ghosts: usize,
    calls: usize,
    walrus: Option<Spot>,
}

impl Scope<'_, '_> {
    pub(super) fn position(&self) -> Position {
        let mentions = &self.known.mentions;
        Position {
            ghosts: mentions.open_ghosts.len(),
            calls: mentions.open_calls.len(),
            walrus: self.walrus,
        }
    }

    /// True for the name `ghost`, unless the source uses it for something else.
    pub(super) fn is_ghost(&self, of: &Expression) -> bool {
        of.is_name("ghost") && self.local("ghost").is_none() && self.constant("ghost").is_none()
    }

    pub(super) fn ghost(&mut self, field: &mut Field) -> Checked<()> {
        let fields = &self.known.program.design().ghost_fields;
        let Some(place) = fields.iter().position(|it| *it == field.text) else {
            self.known.problems.unless_doubtful(&field.text)?;
            let text =
                phrase!("there is no history variable “{0}”: name it in “ghost(…)”", field.text);
            return problem(
                field.spot,
                perhaps(&field.text, fields.iter().map(|it| &**it)).after(text),
            );
        };
        field.number = place as u16;
        self.known.mentions.ghosts.push(field.text.clone());
        self.known.mentions.open_ghosts.push(field.spot);
        Ok(())
    }

    /// Wraps a statement in `Statement::Ghostly` if it uses history variables in a way that is allowed in a
    /// handler.
    pub(super) fn seal(&mut self, statement: &mut Statement, before: Position) -> Checked<()> {
        let mentions = &mut self.known.mentions;
        let Some(&spot) = mentions.open_ghosts.get(before.ghosts) else { return Ok(()) };
        let writes = match &*statement {
            Statement::Assign(target, ..)
            | Statement::Change(_, target, ..)
            | Statement::Delete(target, _) => {
                let leaves = target.leaves();
                let count = leaves.iter().filter(|it| is_ghost_target(it)).count();
                if (1..leaves.len()).contains(&count) {
                    return problem(spot, "write history variables in a statement of their own");
                }
                count > 0
            }
            Statement::Do(value) => is_in_ghost(value),
            _ => false,
        };
        if (writes || only_observes(statement)) && self.walrus == before.walrus {
            mentions.open_ghosts.truncate(before.ghosts);
            mentions.open_calls.truncate(before.calls);
            let inner = Box::new(std::mem::replace(statement, Statement::Pass));
            *statement = Statement::Ghostly { inner, writes, spot };
        }
        Ok(())
    }
}

/// True if it does no more than assert, and write history variables.
fn only_observes(statement: &Statement) -> bool {
    match statement {
        Statement::Assert(..) | Statement::Ghostly { .. } | Statement::Pass | Statement::Broken => {
            true
        }
        Statement::If(arms, other) => {
            arms.iter().flat_map(|arm| &arm.1).chain(other).all(|it| only_observes(&it.1))
        }
        _ => false,
    }
}

fn is_ghost_target(target: &Target) -> bool {
    match target {
        Target::Field(of, _) | Target::Item(of, ..) | Target::Slice(of, ..) => is_in_ghost(of),
        other => matches!(other, Target::Ghost(_)),
    }
}

fn is_in_ghost(expression: &Expression) -> bool {
    match expression {
        Expression::Call(call) if call.callee == Callee::Sort => is_in_ghost(&call.arguments[0]),
        Expression::Ghost(_) => true,
        other => other.head().is_some_and(is_in_ghost),
    }
}
