//! Invariants about what clients observe, for any protocol that puts their requests into one total order.

use crate::model::ids::ClientId;
use crate::protocol::{Answer, Cluster, Execution, Protocol, Request, SESSION_BEFORE_THE_RUN};
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

/// The log index at which each request first took effect, keyed by its session and sequence number.
pub type Executed = SortedMap<(u32, u32), u64>;

/// Records the log indexes at which these requests took effect. For each one that had already taken effect at
/// another index, yields the first index and the new one. Writes from before the run are skipped, because
/// they all share one request number.
pub fn executed_again(
    executions: &[Execution],
    executed: &mut Executed,
) -> impl Iterator<Item = (u64, u64)> {
    let during = executions.iter().filter(|one| one.session != SESSION_BEFORE_THE_RUN);
    during.filter_map(|execution| {
        let request = (execution.session, execution.sequence);
        let first = *executed.entry(request).or_insert(execution.slot);
        (first != execution.slot).then_some((first, execution.slot))
    })
}

/// The stale replies of the last action: those that miss something that had been acknowledged before the
/// request was sent. Yields the client, the log index that the reply reflects, and the lowest index that it
/// should have reflected.
pub fn stale_answers<P: Protocol>(
    cluster: &Cluster<'_, P>,
) -> impl Iterator<Item = (ClientId, u64, u64)> {
    cluster.replies().iter().filter_map(|(client, reply)| {
        let Answer::Done { as_of, .. } = reply.answer else { return None };
        let floor = cluster.floor(*client, reply)?;
        (as_of < floor).then_some((*client, as_of, floor))
    })
}

/// Why committing this request violates validity, if it does. Logs from before the run have no clients.
pub(crate) fn validity_violation<P: Protocol>(
    cluster: &Cluster<'_, P>,
    request: &Request,
) -> Option<Phrase> {
    (request.session != SESSION_BEFORE_THE_RUN && cluster.state.members.is_invented(request))
        .then(|| phrase!("“{0}” is committed, but no client sent it.", request.operation))
}
