//! Whether a run has come back to an earlier state, as at the end of a scenario's `loop`.

use super::{Payload, World};
use crate::model::action::Action;
use crate::protocol::source_code::{Holder, Piece};

impl World {
    /// True if the actions from index `start` on, which lead from `first` to `last`, can repeat for ever.
    /// `self` is the world before all actions.
    pub(crate) fn is_loop(
        &self,
        actions: &[Action],
        start: usize,
        [first, last]: [&World; 2],
    ) -> bool {
        first.cluster_fingerprint() == last.cluster_fingerprint()
            || self.repeats_shifted(actions, start)
    }

    /// True if the loop ends in the state in which it begins, apart from a shift of the times that source
    /// code has read from its clock.
    fn repeats_shifted(&self, actions: &[Action], start: usize) -> bool {
        let Some(code) = self.config.code().filter(|_| self.config.declares(|it| it.reads_clock))
        else {
            return false;
        };
        let (mut world, mut earlier) = (self.clone(), None);
        for (index, action) in actions.iter().enumerate() {
            if index == start {
                earlier = Some(world.clone());
            }
            // A counter may grow as fast as the clock, so mark clock readings to tell times from other
            // numbers.
            world.mark_readings(code, action.at_ms);
            if world.apply(action).is_err() {
                return false;
            }
        }
        earlier.is_some_and(|earlier| {
            code.is_shifted(
                &world.pieces(),
                earlier.pieces(),
                (world.now_ms - earlier.now_ms) as i64,
            )
        })
    }

    fn pieces(&self) -> Vec<Piece<'_>> {
        let mut pieces = vec![(Holder::Ghost, self.variables.as_ref().map(|it| &it.values))];
        for (index, slot) in self.nodes.iter().enumerate() {
            pieces.push((Holder::Node(index, slot.guard_key()), slot.node.as_ref()));
        }
        for envelope in self.envelopes() {
            pieces.push(match &envelope.payload {
                Payload::Protocol(content) => {
                    (Holder::Link(envelope.from, envelope.to), Some(content))
                }
                _ => (Holder::Client(envelope.hash), None),
            });
        }
        pieces
    }
}
