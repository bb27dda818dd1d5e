//! Generates the writes for a run of the table of failures, and recognises them in a read's answer or in a
//! node's state.

use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::{APPEND, GET, Operation, OperationKind, Outcome, PUT};
use crate::model::view::NodeView;
use crate::protocol::Descriptor;
use crate::world::{Status, World};
use stdx::Phrase;

/// The first letters of the generated keys. They spread over all shards, and avoid the letters with which a
/// node's displayed state names nodes, terms or ballots.
const INITIALS: &[u8] = b"xyzwfghacdmj";
/// A bound on the number of keys that are tried when looking for keys with the same replicas.
const KEYS_MAX: u32 = 1000;

/// The operation that the table uses as a write: put, else append, else the first that is not a get.
pub(super) fn kind_for(descriptor: &Descriptor) -> Option<OperationKind> {
    let mut kinds = [PUT, APPEND].into_iter().chain(descriptor.operations.iter().copied());
    kinds.find(|kind| *kind != GET && descriptor.operations.contains(kind))
}

/// The nodes that store a replica of `key`.
pub(super) fn replicas_of(world: &World, key: &str) -> NodeSet {
    (0..world.config().nodes).map(NodeId).filter(|node| world.keeps_copy(*node, key)).collect()
}

/// The number of variants of [`series`] needed to cover every set of replicas that any variant uses.
pub(super) fn variants_for_all_shards(world: &World) -> u32 {
    let shards = INITIALS.iter().map(|it| replicas_of(world, &format!("{}1", char::from(*it))));
    let shards: Vec<NodeSet> = shards.collect();
    // If the protocol reports no replicas for a key, assume that each key may be on a different shard.
    let is_new = |it: &usize| shards[*it].is_empty() || !shards[..*it].contains(&shards[*it]);
    (1..shards.len()).rfind(is_new).unwrap_or(0) as u32 + 1
}

/// Generates `count` writes that do not overwrite each other. Their keys have the same replicas, so that all
/// sites of a run use one shard; `variant` selects the shard.
pub(super) fn series(
    world: &World,
    kind: OperationKind,
    variant: u32,
    count: usize,
) -> Result<Vec<Operation>, Phrase> {
    let initial = char::from(INITIALS[variant as usize % INITIALS.len()]);
    let key = |number| format!("{initial}{number}");
    let replicas = replicas_of(world, &key(1));
    let is_colocated = |key: &String| replicas_of(world, key) == replicas;
    let keys = (1..KEYS_MAX).map(key).filter(is_colocated).chain((KEYS_MAX..).map(key));
    let write = |(number, key): (usize, String)| {
        let value = if kind == APPEND { format!("{key}.") } else { number.to_string() };
        let parts = kind.parts.iter().map(|part| match *part {
            "value" | "amount" => value.as_str(),
            _ if kind == APPEND => &key[..1],
            _ => &key,
        });
        Operation::parse(&[kind.name].into_iter().chain(parts).collect::<Vec<_>>())
    };
    (1..=count).zip(keys).map(write).collect()
}

/// The read that would return a write, if the protocol has one.
pub(super) fn read_of(descriptor: &Descriptor, write: &Operation) -> Option<Operation> {
    descriptor.operations.contains(&GET).then(|| Operation::Get { key: write.key().clone() })
}

/// True if a read's answer contains a write. `blank` is the answer for a key that nobody wrote.
pub(super) fn is_in_answer(write: &Operation, answer: &Outcome, blank: &Outcome) -> bool {
    match write {
        Operation::Append { value, .. } => answer.to_string().contains(&**value),
        _ => answer != blank && *answer != Outcome::Absent,
    }
}

/// True if the data, logs or fields of some running node show a write.
pub(super) fn is_held(world: &World, write: &Operation) -> bool {
    let mut nodes =
        (0..world.config().nodes).map(NodeId).filter(|node| world.status(*node) == Status::Up);
    nodes.any(|node| shows(&world.node_view(node), write))
}

/// True if a node has the write in its data, its logs or its disk, and not merely as a pending request.
pub(super) fn has_stored(world: &World, node: NodeId, write: &Operation) -> bool {
    shows(&NodeView { volatile: Vec::new(), ..world.node_view(node) }, write)
}

fn shows(view: &NodeView, write: &Operation) -> bool {
    let name = match write {
        Operation::Append { value, .. } => value.trim_end_matches('.'),
        _ => write.key(),
    };
    let fields = [&view.data, &view.durable, &view.volatile].into_iter().flatten();
    let cells = view.logs.iter().flat_map(|log| &log.cells).map(|cell| &cell.text);
    let texts = fields.flat_map(|field| [&field.name, &field.value]).chain(cells);
    texts
        .flat_map(|text| text.as_str().split(|it: char| !it.is_alphanumeric()))
        .any(|word| word == name)
}
