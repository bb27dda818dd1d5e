//! The declaration `fairness(…)`: which actions a run must take.

use super::{Design, Program};
use crate::problem::{Checked, perhaps, problem};
use crate::tree::Name;
use crate::value::{Graph, Value};
use stdx::phrase;

/// The fairness of an action, which holds for each node separately.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Fairness {
    /// The action need not happen.
    None,
    /// The action is taken if it stays possible.
    #[default]
    Weak,
    /// The action is taken if it is possible again and again.
    Strong,
}

impl Design {
    /// The fairness of the action at this index of [`Program::commands`].
    pub fn fairness(&self, action: usize) -> Fairness {
        self.fairness.iter().find(|it| it.0 == action).map(|it| it.1).unwrap_or_default()
    }
}

impl Program {
    /// The index of the action that a keyword of `fairness(…)` names, and its fairness.
    pub(super) fn fairness_of(
        &self,
        name: &Name,
        value: &dyn Fn() -> Checked<Graph>,
    ) -> Checked<(usize, Fairness)> {
        let first = self.commands.len() - self.design.actions;
        let mut actions = self.commands[first..].iter().map(|it| &*it.name);
        let near = perhaps(name.text.trim_start_matches("action_"), actions.clone());
        let Some(index) = actions.position(|action| *action == *name.text) else {
            let text = phrase!(
                "“fairness” takes the names of actions, and there is no “def action_{0}()”",
                name.text
            );
            return problem(name.spot, near.after(text));
        };
        let fairness = match &value()?.roots[0] {
            Value::Text(word) if **word == *"none" => Fairness::None,
            Value::Text(word) if **word == *"weak" => Fairness::Weak,
            Value::Text(word) if **word == *"strong" => Fairness::Strong,
            _ => return super::design::expected(name, "\"none\", \"weak\", \"strong\""),
        };
        Ok((first + index, fairness))
    }
}
