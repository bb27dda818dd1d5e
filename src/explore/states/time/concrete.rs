//! Real times for a symbolic run.

use language::Value;

use crate::explore::states::moves::{Move, is_key_of};
use crate::explore::states::symmetry::InFlight;
use crate::explore::states::worlds::{Situation, Worlds};
use crate::model::action::ActionKind;

/// The values of the variables in each state of a run, from the solution of its last state.
pub(in crate::explore::states) fn solutions(run: &[Situation]) -> Vec<Vec<i128>> {
    let last = run.last().and_then(Situation::timing);
    let mut values = last.map_or_else(Vec::new, |timing| timing.constraints.solution().to_vec());
    let mut all = vec![Vec::new(); run.len()];
    for (state, solution) in run.iter().zip(&mut all).rev() {
        if let Some(timing) = state.timing()
            && let Some(now) = timing.now.as_variable()
        {
            timing.constraints.undo_delay(now, &mut values);
        }
        solution.clone_from(&values);
    }
    all
}

impl Worlds {
    /// The time of a transition at these values, and its move there. A wait needs no move.
    pub(in crate::explore::states) fn concrete(
        &self,
        [source, target]: [&Situation; 2],
        step: Option<Move>,
        values: &[i128],
    ) -> (u64, Option<Move>) {
        let (Some(before), Some(after)) = (source.timing(), target.timing()) else {
            return (0, step);
        };
        let hash = |message: &InFlight| {
            let mapped = self.origin().map_message(&message.envelope, &mut |term, _| {
                Value::Int(term.value(values) as i64)
            });
            mapped.map_or(message.hash, |it| it.hash)
        };
        // Messages with different terms may turn out equal, which changes the number of older copies.
        let key = |key: u64| {
            let copies =
                source.messages.iter().enumerate().filter(|(_, it)| is_key_of(key, it.hash));
            let (_, (index, own)) =
                (0..).zip(copies).find(|(older, (_, it))| it.hash.wrapping_add(*older) == key)?;
            let older =
                source.messages[..index].iter().filter(|it| it.is_ordered && hash(it) == hash(own));
            Some(hash(own).wrapping_add(older.count() as u64))
        };
        let step = step.and_then(|step| match step {
            Move::Wait => None,
            Move::Deliver(own) => key(own).map(Move::Deliver),
            Move::Drop(own) => key(own).map(Move::Drop),
            Move::Duplicate(own) => key(own).map(Move::Duplicate),
            Move::Act(ActionKind::JumpClock { node, .. }) => {
                let length = after.jumps[node.index()].minus(&before.jumps[node.index()]);
                Some(Move::Act(ActionKind::JumpClock {
                    node,
                    ahead_ms: length.value(values) as u32,
                }))
            }
            other => Some(other),
        });
        (after.now.value(values) as u64, step)
    }
}
