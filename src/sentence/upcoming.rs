//! An action that has not happened yet, in a few words.

use super::{Transition, environment, handler};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::NodeId;
use crate::protocol::wording::quoted;
use crate::world::World;
use stdx::{Phrase, phrase};

pub fn upcoming(world: &World, action: &ActionKind) -> Phrase {
    match action {
        ActionKind::Wait => phrase!("time passes"),
        ActionKind::Fire { node, timer } => {
            phrase!(
                "{0}’s {1} timer fires",
                node,
                world.descriptor().timers[usize::from(timer.0)].words()
            )
        }
        ActionKind::Crash(node) => phrase!("{0} crashes", node),
        ActionKind::Restart(node) => phrase!("{0} restarts", node),
        ActionKind::Invoke { client, node, operation } => {
            let to = node.or(world.client(*client).map(|client| client.contact));
            let request = quoted(world.request_label(operation));
            phrase!("{0} sends {1} to {2}", client, request, to.unwrap_or(NodeId(0)))
        }
        ActionKind::Lie { node, to, claim } => {
            phrase!("{0} sends {1} to {2}", node, quoted(claim), to)
        }
        ActionKind::Retry(client) => phrase!("{0} retries", client),
        ActionKind::GiveUp(client) => phrase!("{0} gives up", client),
        _ if let Some(call) = action.command_call() => handler::command_opening(
            world,
            call.node,
            call.command,
            call.argument,
            has_target(world, action),
        ),
        _ => environment::event(world, action),
    }
}

/// True if a command's argument is its target. Only the protocol's wording of the completed step tells this.
fn has_target(before: &World, action: &ActionKind) -> bool {
    let mut after = before.clone();
    if after.apply(&Action { at_ms: before.now_ms(), kind: action.clone() }).is_err() {
        return false;
    }
    let step = Transition { before, action, after: &after }.worded();
    step.wording.is_none_or(|wording| wording.has_event_details)
}
