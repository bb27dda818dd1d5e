//! The queries and requests from which the experiments are made.

use super::lab::{Lab, Undecided};
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, Endpoint, NodeId};
use crate::model::operation::{Operation, Outcome, Text};
use crate::world::{Status, World};
use stdx::Phrase;

/// The most clients whose requests are tried, where clients differ by their place in the network.
const CLIENTS_MAX: u8 = 6;

/// True if an outcome counts as successful service. Refusing a lock that is taken does; refusing a write does
/// not.
pub(super) fn is_served(operation: &Operation, outcome: &Outcome) -> bool {
    match outcome {
        Outcome::Aborted => false,
        Outcome::Refused => matches!(operation, Operation::Lock { .. } | Operation::Unlock { .. }),
        _ => true,
    }
}

/// The value with which proposals have been answered; `None` if none was, or if the answers differ.
pub(super) fn chosen(world: &World) -> Option<&Text> {
    let mut values = world.history().records().iter().filter_map(|record| {
        match (&record.operation, &record.completion.as_ref()?.outcome) {
            (Operation::Propose { .. }, Outcome::Found(value)) => Some(value),
            _ => None,
        }
    });
    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}

pub(super) fn nodes_where(world: &World, test: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
    (0..world.config().nodes).map(NodeId).filter(|node| test(*node)).collect()
}

pub(super) fn running(world: &World) -> Vec<NodeId> {
    nodes_where(world, |node| world.status(node) == Status::Up)
}

pub(super) fn act(world: &mut World, action: ActionKind) -> Result<(), Undecided> {
    world.apply(&action.at(world.now_ms())).map_err(|_| Undecided)
}

/// Makes a request, and runs the world until it is answered or the client gives up.
pub(super) async fn ask(
    lab: &Lab,
    world: &mut World,
    (client, node): (ClientId, Option<NodeId>),
    operation: &Operation,
) -> Result<Option<Outcome>, Undecided> {
    let waits = |world: &World| world.client(client).is_some_and(|it| it.open.is_some());
    if waits(world) {
        act(world, ActionKind::GiveUp(client))?;
    }
    let index = world.history().records().len();
    act(world, ActionKind::Invoke { client, node, operation: operation.clone() })?;
    while waits(world) && lab.step(world, u64::MAX).await? {}
    Ok(world.history().records()[index].completion.as_ref().map(|it| it.outcome.clone()))
}

/// The clients whose requests are tried. One client represents all, unless clients differ in their sites or
/// links.
pub(super) fn askers(world: &World) -> impl Iterator<Item = ClientId> {
    let clients = (0..world.config().clients).map(ClientId);
    let running = clients.filter(|client| !world.is_stopped(Endpoint::Client(*client)));
    running.take(if world.locates_clients() { CLIENTS_MAX.into() } else { 1 })
}

/// The running nodes that keep a key, each with its value.
pub(super) fn copies(world: &World, key: &str) -> impl Iterator<Item = (NodeId, Option<Phrase>)> {
    let keepers = nodes_where(world, |node| {
        world.status(node) != Status::Down && world.keeps_copy(node, key)
    });
    keepers.into_iter().map(move |node| {
        let data = world.node_view(node).data;
        (node, data.into_iter().find(|field| field.name == key).map(|field| field.value))
    })
}
