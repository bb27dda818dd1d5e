//! Whether a run has come back to an earlier state, as at the end of a scenario's `loop`.

use super::{Payload, World};
use crate::protocol::Opaque;

impl World {
    /// True if the cluster is as in an earlier world. In source code that reads the clock, numbers may have
    /// grown by the time that has passed, since they may be times.
    pub(crate) fn repeats(&self, earlier: &World) -> bool {
        if self.cluster_fingerprint() == earlier.cluster_fingerprint() {
            return true;
        }
        let Some(code) = self.config.code().filter(|_| self.config.declares(|it| it.reads_clock))
        else {
            return false;
        };
        let shift = (self.now_ms - earlier.now_ms) as i64;
        let is_shifted = |own: Option<&Opaque>, former: Option<&Opaque>| match (own, former) {
            (Some(own), Some(former)) => code.is_shifted(own, former, shift),
            _ => own.is_none() == former.is_none(),
        };
        let nodes_repeat = self.nodes.iter().zip(&earlier.nodes).all(|(own, former)| {
            own.outline() == former.outline() && is_shifted(own.node.as_ref(), former.node.as_ref())
        });
        let mut unmatched = Vec::from_iter(earlier.envelopes());
        let messages_repeat = self.envelopes().all(|own| {
            let former = unmatched.iter().position(|it| match (&own.payload, &it.payload) {
                (Payload::Protocol(later), Payload::Protocol(former)) => {
                    own.link() == it.link() && code.is_shifted(later, former, shift)
                }
                _ => own.hash == it.hash,
            });
            former.map(|index| unmatched.remove(index)).is_some()
        });
        let [ghost, former] = [self, earlier].map(|it| it.variables.as_ref().map(|it| &it.values));
        nodes_repeat && messages_repeat && unmatched.is_empty() && is_shifted(ghost, former)
    }
}
