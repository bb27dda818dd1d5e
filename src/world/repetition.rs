//! Whether a run has come back to an earlier state, as at the end of a scenario's `loop`.

use super::{Payload, World};
use crate::protocol::source_code::{Holder, Piece};

impl World {
    /// True if the cluster is as in an earlier world. In source code that reads the clock, numbers may have
    /// grown by the time that has passed, since they may be times.
    pub(crate) fn repeats(&self, earlier: &World) -> bool {
        let code = self.config.code().filter(|_| self.config.declares(|it| it.reads_clock));
        let shift = (self.now_ms - earlier.now_ms) as i64;
        self.cluster_fingerprint() == earlier.cluster_fingerprint()
            || code.is_some_and(|code| code.is_shifted(&self.pieces(), earlier.pieces(), shift))
    }

    fn pieces(&self) -> Vec<Piece<'_>> {
        let mut pieces = vec![(Holder::Ghost, self.variables.as_ref().map(|it| &it.values))];
        for (index, slot) in self.nodes.iter().enumerate() {
            pieces.push((Holder::Node(index, slot.outline()), slot.node.as_ref()));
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
