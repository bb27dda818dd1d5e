//! The stage's questions beside the state: cards, and what happens next.

use super::{NextView, Session};
use crate::model::action::ActionKind;
use crate::model::card::Card;
use crate::model::ids::NodeId;

/// With more nodes than this a card is a dot, which shows the newest of what it holds.
pub(super) const CARDS_MAX: u16 = 24;

impl Session {
    /// A node's card.
    pub(super) fn card(&self, node: NodeId) -> Card {
        let world = self.timeline().world();
        let mut card = world.node_card(node);
        if world.config().nodes > CARDS_MAX {
            card.keep_newest(1);
        }
        card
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
