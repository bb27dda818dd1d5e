//! Finds the nodes that take no part in a run.

use super::model::SpaceTime;
use crate::session::Session;

/// The nodes that take no part in the run. The result is empty unless the diagram covers the whole run, so
/// that a node's lane never appears or disappears from one step to the next.
pub(super) fn nodes(session: &Session, diagram: &SpaceTime) -> Vec<u16> {
    let SpaceTime { steps, messages, bars, stamps, .. } = diagram;
    let is_whole = diagram.first == 0 && steps.len() as u64 > session.cursor().length;
    // Phase columns, causal cones, snapshot cuts and partitions are drawn across all lanes, so all must stay.
    let spans_all_lanes = diagram.phases.is_some()
        || diagram.cone.is_some()
        || diagram.sum.is_some()
        || steps.iter().any(|it| it.is_partitioned);
    if !is_whole || spans_all_lanes || messages.is_empty() {
        return Vec::new();
    }
    let mut busy = session.nodes_with_callouts();
    busy.extend(steps.iter().filter_map(|it| it.lane));
    busy.extend(messages.iter().flat_map(|it| [it.from, it.to]));
    busy.extend(bars.iter().map(|it| it.node));
    busy.extend(stamps.iter().map(|it| it.node));
    (0..session.timeline().world().config().nodes).filter(|node| !busy.contains(node)).collect()
}
