//! Byzantine messages (*lies*): every message that a Byzantine node (a *liar*) can forge, sent to every
//! honest node that it can reach.
//!
//! A lie is delivered in the step in which it is sent, since delaying it equals sending it later. So lies
//! never accumulate in the network. They need no budget either: a lie that changes nothing leads to no new
//! state.

use std::sync::Arc;

use super::moves::Move;
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::world::{Envelope, Status, World};
use stdx::{Phrase, Say};

/// Each Byzantine node with the messages that it can forge (none unless it is up), or the error of `lies()`.
pub(super) type Claims = Result<Vec<(NodeId, Vec<Text>)>, Phrase>;

/// The move that sends a forged message, and that message.
pub(super) struct Lie {
    pub step: Move,
    pub envelope: Arc<Envelope>,
}

pub(super) fn claims(world: &World) -> Claims {
    let nodes = (0..world.config().nodes).map(NodeId);
    let liars = nodes.filter(|node| world.is_liar(*node));
    let of = |liar| match world.status(liar) {
        Status::Up => world.lies(liar).map_err(|refusal| refusal.said()),
        Status::Paused | Status::Down => Ok(Vec::new()),
    };
    liars.map(|liar| Ok((liar, of(liar)?))).collect()
}

/// All forged messages that can be sent in a world. The world must have no messages in flight.
pub(super) fn lies(world: &World, claims: &Claims) -> Box<[Lie]> {
    let (mut lies, mut scratch) = (Vec::new(), world.clone());
    for (node, claims) in claims.iter().flatten() {
        for to in (0..world.config().nodes).map(NodeId).filter(|to| !world.is_liar(*to)) {
            for claim in claims {
                let kind = ActionKind::Lie { node: *node, to, claim: claim.clone() };
                if scratch.apply_checked(&kind.clone().at(world.now_ms())).is_ok() {
                    let sent = scratch.take_messages().pop();
                    lies.extend(sent.map(|envelope| Lie { step: Move::Act(kind), envelope }));
                }
            }
        }
    }
    lies.into()
}
