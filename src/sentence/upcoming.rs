//! An action that has not happened yet, in a few words.

use super::{environment, handler};
use crate::model::action::ActionKind;
use crate::model::command::Command;
use crate::model::ids::NodeId;
use crate::protocol::wording::quoted;
use crate::world::World;
use stdx::{Phrase, phrase};

pub(crate) fn upcoming(world: &World, action: &ActionKind) -> Phrase {
    match action {
        ActionKind::Wait => phrase!("time passes"),
        ActionKind::Fire { node, timer } => {
            phrase!("{0}’s {1} timer fires", node, world.sheet().timers[usize::from(timer.0)].name)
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
        ActionKind::Command { node, command, argument }
            if Command::new(*command, *argument).place().is_some() =>
        {
            // Only the wording of the finished step knows whether the argument is the command's target.
            handler::command_opening(world, *node, *command, *argument, false)
        }
        _ => environment::event(world, action),
    }
}
