//! Computes the fairness conditions that each transition of a user-defined model satisfies and requires.

use language::Fairness;

use super::graph::{Condition, Graph, Label};
use crate::explore::states::{Move, PROGRESS, Transition};
use crate::model::action::ActionKind;
use crate::protocol::TimerChange;
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::{hash_of, scramble};

/// Interns the fairness conditions and edge labels of a graph, giving each distinct one a number.
#[derive(Default)]
pub(super) struct Labeller {
    conditions: FingerprintTable<Condition>,
    labels: FingerprintTable<u32>,
}

impl Labeller {
    /// Returns the index of a transition's label in `graph.labels`, adding the label if it is new. `step` is
    /// the key of the transition's step, and `all` holds all transitions from the same state.
    pub fn label(
        &mut self,
        graph: &mut Graph,
        (transition, step): (&Transition, u64),
        all: &[Transition],
    ) -> u32 {
        let &Transition { event, fairness, takes_extra_copy, .. } = transition;
        let (satisfies, requires) = conditions(transition, all);
        let draw = transition.branch.draw;
        let draw = (draw != 0).then(|| hash_of(&(event, draw, takes_extra_copy)));
        let words = [event, draw.unwrap_or(0), satisfies.len() as u64];
        let words = words.iter().chain(&satisfies).chain(&requires);
        let key = words.fold(scramble(step), |key, word| scramble(key ^ word));
        if let Some(known) = self.labels.get(key) {
            return *known;
        }
        let mut number = |key: u64| {
            let next = self.conditions.len() as Condition;
            self.conditions.insert(key, next);
            self.conditions.get(key).copied().unwrap_or(next)
        };
        graph.labels.push(Label {
            step,
            event: number(event),
            fairness,
            satisfies: satisfies.into_iter().chain([event]).map(&mut number).collect(),
            requires: requires.into_iter().map(number).collect(),
            draw,
        });
        let label = graph.labels.len() as u32 - 1;
        self.labels.insert(key, label);
        label
    }
}

/// The keys of the fairness conditions that a transition satisfies besides its own event, and the keys of
/// those that a cycle containing it must satisfy.
fn conditions(transition: &Transition, all: &[Transition]) -> (Vec<u64>, Vec<u64>) {
    let (branch, mut satisfies, mut requires) = (&transition.branch, Vec::new(), Vec::new());
    for &(node, change) in &branch.timers {
        // Setting a timer again replaces the pending timeout, which releases it from its obligation to fire.
        if let TimerChange::Arm { timer, .. } = change {
            satisfies.push(Move::Act(ActionKind::Fire { node, timer }).key());
        }
    }

    satisfies.extend(transition.is_progress.then_some(PROGRESS));

    // In the counter abstraction, “one or more copies” of a message are still finitely many, so a cycle may
    // only consume extra copies if it also sends new ones.
    let new_copy = |message: u64| scramble(!message);
    satisfies.extend(transition.merged.iter().copied().map(new_copy));
    requires.extend(transition.takes_extra_copy.then(|| new_copy(transition.event)));

    for (node, choice) in &branch.fair_choices {
        let key = |outcome: u64| hash_of(&(node, branch.handler, outcome));
        satisfies.push(key(choice.taken()));
        let siblings = all.iter().filter(|it| it.event == transition.event);
        let effective: Vec<u64> =
            siblings.flat_map(|it| &it.branch.fair_choices).map(|it| it.1.taken()).collect();
        for outcome in choice.outcomes() {
            if effective.contains(outcome) {
                requires.push(key(*outcome));
            } else if transition.fairness != Fairness::Strong {
                // With this outcome the action has no effect, so it could have been taken here unnoticed.
                // Count it as taken.
                satisfies.push(key(*outcome));
            }
        }
    }
    (satisfies, requires)
}
