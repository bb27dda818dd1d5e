//! Two queries for drawing the cluster: the value shown on a node that is drawn as a dot, and the next
//! action.

use super::{Newest, NextView, Session};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::picture::CellState;
use stdx::Phrase;

/// The maximum number of nodes that are drawn as cards. In a larger cluster, each node is a dot that shows
/// only its newest value.
pub(super) const CARDS_MAX: u16 = 24;

impl Session {
    /// The node's log entry or value with the highest term or ballot; `None` if the node shows none.
    pub(super) fn newest(&self, node: NodeId) -> Option<Newest> {
        let entries = self.world().node_picture(node).last_entries();
        let entry = entries.into_iter().max_by_key(|entry| entry.colour)?;
        let text = if entry.state == CellState::Missing { Phrase::default() } else { entry.text };
        Some(Newest { text, period: entry.colour })
    }

    /// The action that playback will apply next; `None` if no action is recorded or due.
    pub fn next(&self) -> Option<NextView> {
        let action = self.timeline().next()?;
        let (message, node) = match &action.kind {
            ActionKind::Deliver(id) => (Some(id.0), None),
            ActionKind::Fire { node, .. } => (None, Some(node.0)),
            _ => (None, None),
        };
        let text = self.timeline().world().describe(&action.kind);
        Some(NextView { at_ms: action.at_ms, text, message, node })
    }
}
