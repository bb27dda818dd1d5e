//! The stage's questions beside the state: what a dot shows, and what happens next.

use super::{Newest, NextView, Session};
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::model::picture::CellState;
use stdx::Phrase;

/// With more nodes than this a card is a dot, which shows the newest of what it holds.
pub(super) const CARDS_MAX: u16 = 24;

impl Session {
    /// The entry or value of a node's latest period.
    pub(super) fn newest(&self, node: NodeId) -> Option<Newest> {
        let entries = self.world().node_picture(node).last_entries();
        let entry = entries.into_iter().max_by_key(|entry| entry.colour)?;
        let text = if entry.state == CellState::Missing { Phrase::default() } else { entry.text };
        Some(Newest { text, period: entry.colour })
    }

    /// The next action, if one is due or recorded.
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
