//! Invariants of all registers together, checked after every action against history variables that no handler
//! sees; each violation comes with an explanation.
//!
//! *Atomicity by tags.* Tags order a register's operations: a write by the tag it gives, a read just after
//! the write whose tag it sees. Such an order makes the register atomic if no operation that begins after
//! another was answered has a lower tag, and a write has a higher one (LS). An operation is taken to last
//! from the moment its coordinator gets the request to the moment it answers. That is within the time that
//! the client waits, so operations that follow each other for clients follow each other here too: every
//! violation that a client could notice is detected. A retry that gives a put the tag it already has counts
//! as part of the operation that first assigned the tag, and is not checked again.

use super::Abd;
use super::state::{Answered, Node, Phase, Put, Tag, Version};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::{Answer, Cluster, Invariant, Request};
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

const ATOMICITY: u8 = 0;
const TAGS_MONOTONE: u8 = 1;
const ONE_VALUE_PER_TAG: u8 = 2;
const DURABLE_ACKNOWLEDGED: u8 = 3;
const ONE_TAG_PER_PUT: u8 = 4;

/// All invariants, in the order of their index constants.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "atomicity",
        source: "Attiya, Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997",
        text: "An operation that begins after another was answered never has a lower tag; if it is \
               a write, it has a higher one.",
    },
    Invariant {
        id: "tags-monotone",
        source: "Attiya, Bar-Noy & Dolev 1995",
        text: "A replica's tag for a register never decreases, even across a crash.",
    },
    Invariant {
        id: "one-value-per-tag",
        source: "Lynch & Shvartsman 1997",
        text: "Replicas that hold the same tag hold the same value.",
    },
    Invariant {
        id: "durable-acknowledged",
        source: "Attiya, Bar-Noy & Dolev 1995",
        text: "An acknowledged write, or a newer one, is on the disks of a majority, or of W nodes.",
    },
    Invariant {
        id: "one-tag-per-put",
        source: "this playground; compare Raft §8",
        text: "A put has one tag, however often and at whichever nodes its client retries it.",
    },
];

/// History variables.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    /// The highest tag that each disk has held for each register.
    held: SortedMap<(NodeId, Text), Tag>,
    /// The first value seen on a disk for each tag, as tags are compared.
    values: SortedMap<(Text, (u64, NodeId)), Text>,
    /// For each operation in progress, by coordinator and number: the tags that had been returned to clients
    /// when it began.
    begun: SortedMap<(NodeId, u32), Beginning>,
    /// The put to which each tag of each register was assigned.
    given: SortedMap<(Text, Tag), Put>,
    /// Replies that coordinators have produced while their disk writes are delayed. No client has received
    /// them yet.
    withheld: Vec<(NodeId, Answered)>,
    /// For each register, the highest tag of any completed operation.
    answered: SortedMap<Text, Tag>,
    /// The tag with which each put was first acknowledged, or first seen by a read.
    settled: SortedMap<Put, Tag>,
    /// The highest acknowledged write of each register, and on how many disks it must be.
    acknowledged: SortedMap<Text, (Tag, u32)>,
}

/// The tags of the operations that had completed when an operation began.
#[derive(Clone, Copy, Debug, Hash)]
struct Beginning {
    /// The highest tag of any completed operation on the same register.
    floor: Option<Tag>,
    /// The tag that the same put had at an earlier attempt.
    settled: Option<Tag>,
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the history variables and checks the invariants after the node `touched` has changed.
pub fn observe(ghost: &mut Ghost, cluster: &Cluster<'_, Abd>, touched: NodeId, report: Report<'_>) {
    check_disk(ghost, cluster, touched, report);
    match cluster.node(touched) {
        Some(node) => check_operations(ghost, cluster, touched, node, report),
        None => {
            ghost.begun.retain(|(coordinator, _), _| *coordinator != touched);
            ghost.withheld.retain(|(coordinator, _)| *coordinator != touched);
        }
    }
    check_durable(ghost, cluster, report);
}

fn check_disk(ghost: &mut Ghost, cluster: &Cluster<'_, Abd>, id: NodeId, report: Report<'_>) {
    // Only the disk counts: a tag that never reached the disk was not sent to anybody.
    let registers = &cluster.disk(id).registers;
    for ((_, key), before) in ghost.held.iter().filter(|((node, _), _)| *node == id) {
        let now = registers.get(key).map(|version| version.tag);
        if now.map(|tag| tag.compared(cluster.rules)) < Some(before.compared(cluster.rules)) {
            report(
                TAGS_MONOTONE,
                match now {
                    None => {
                        phrase!("{0} held tag {1} for {2} and now holds no tag.", id, before, key)
                    }
                    Some(now) => {
                        phrase!(
                            "{0} held tag {1} for {2} and now holds {3}.",
                            id,
                            before,
                            key,
                            tag_words(now)
                        )
                    }
                },
            );
        }
    }
    for (key, version) in registers {
        let held = ghost.held.entry((id, key.clone())).or_insert(version.tag);
        *held = version.tag.max(*held);
        let compared = (key.clone(), version.tag.compared(cluster.rules));
        let first = ghost.values.entry(compared).or_insert_with(|| version.value.clone());
        if *first != version.value {
            report(
                ONE_VALUE_PER_TAG,
                phrase!(
                    "{0} holds {1} = {2} with tag {3}, which nodes cannot tell from the tag of {4} = {5}.",
                    id,
                    key,
                    version.value,
                    version.tag,
                    key,
                    first
                ),
            );
        }
    }
}

fn check_operations(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Abd>,
    id: NodeId,
    node: &Node,
    report: Report<'_>,
) {
    for operation in &node.operations {
        let now = beginning(ghost, &operation.request);
        let beginning = *ghost.begun.entry((id, operation.number)).or_insert(now);
        if let Phase::Store { version, .. } = &operation.phase
            && !operation.request.operation.is_read()
        {
            check_write(ghost, cluster, id, &operation.request, version, beginning, report);
        }
    }
    let has_answered =
        cluster.replies().iter().any(|(_, reply)| matches!(reply.answer, Answer::Done { .. }));
    if let Some(answered) = node.answered.as_ref().filter(|_| has_answered) {
        check_answer(ghost, cluster, id, answered, report);
    }
    release(ghost, cluster, id, node);
    let is_open = |number: u32| node.operations.iter().any(|open| open.number == number);
    ghost.begun.retain(|(coordinator, number), _| *coordinator != id || is_open(*number));
}

fn beginning(ghost: &Ghost, request: &Request) -> Beginning {
    Beginning {
        floor: ghost.answered.get(request.operation.key()).copied(),
        settled: ghost.settled.get(&Put::of(request)).copied(),
    }
}

/// Checks the tag of a write: a new tag must be higher than those of all operations that completed before the
/// write began.
fn check_write(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Abd>,
    id: NodeId,
    request: &Request,
    version: &Version,
    beginning: Beginning,
    report: Report<'_>,
) {
    let (key, tag, put) = (request.operation.key(), version.tag, Put::of(request));
    if ghost.given.insert((key.clone(), tag), put) == Some(put) {
        return;
    }
    if let Some(floor) = beginning.floor
        && tag.compared(cluster.rules) <= floor.compared(cluster.rules)
    {
        report(
            ATOMICITY,
            phrase!(
                "{0} gives “{1}” the tag {2}, but tag {3} had been answered before it began.",
                id,
                request.operation,
                tag,
                floor
            ),
        );
    }
    if let Some(settled) = beginning.settled
        && settled != tag
    {
        report(
            ONE_TAG_PER_PUT,
            phrase!(
                "{0} gives “{1}” the tag {2}, but it had been answered or read with tag {3} \
                 before: it takes effect twice.",
                id,
                request.operation,
                tag,
                settled
            ),
        );
    }
    let other = |holder: NodeId| {
        let disk = cluster.disk(holder);
        let remembered = disk.puts.get(&put.session).filter(|known| known.sequence == put.sequence);
        let found = remembered.map(|known| known.tag).filter(|found| *found != tag)?;
        Some((holder, found))
    };
    if let Some((holder, found)) = cluster.ids().find_map(other) {
        report(
            ONE_TAG_PER_PUT,
            phrase!(
                "{0} gives “{1}” the tag {2}, but {3} has it with tag {4}: it can take effect twice.",
                id,
                request.operation,
                tag,
                holder,
                found
            ),
        );
    }
}

fn check_answer(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Abd>,
    id: NodeId,
    answered: &Answered,
    report: Report<'_>,
) {
    let request = &answered.request;
    // An operation that needs no other node's reply begins and ends in one action.
    let begun = ghost.begun.get(&(id, answered.number)).copied();
    let beginning = begun.unwrap_or_else(|| beginning(ghost, request));
    let tag = answered.version.as_ref().map(|version| version.tag);
    let compared = |tag: Option<Tag>| tag.map(|tag| tag.compared(cluster.rules));
    if request.operation.is_read() {
        if let Some(floor) = beginning.floor
            && compared(tag) < compared(Some(floor))
        {
            report(
                ATOMICITY,
                phrase!(
                    "{0} answers “{1}” with “{2}” of {3}, but tag {4} had been answered before \
                     the read began.",
                    id,
                    request.operation,
                    answered.outcome,
                    words(tag),
                    floor
                ),
            );
        }
    } else if let Some(version) = &answered.version {
        check_write(ghost, cluster, id, request, version, beginning, report);
    }
    ghost.withheld.push((id, answered.clone()));
}

/// Counts a node's withheld replies as delivered once its earlier writes are on its disk, since only then do
/// they leave the node.
fn release(ghost: &mut Ghost, cluster: &Cluster<'_, Abd>, id: NodeId, node: &Node) {
    let (withheld, others): (Vec<_>, Vec<_>) =
        std::mem::take(&mut ghost.withheld).into_iter().partition(|(coordinator, _)| {
            // A node's disk lags behind its memory only while its disk writes are delayed.
            *coordinator == id && *cluster.disk(id) == node.disk
        });
    ghost.withheld = others;
    for (_, answered) in withheld {
        acknowledge(ghost, cluster, &answered);
    }
}

fn acknowledge(ghost: &mut Ghost, cluster: &Cluster<'_, Abd>, answered: &Answered) {
    let Some(version) = &answered.version else { return };
    let key = answered.request.operation.key();
    if !answered.request.operation.is_read() {
        let needed = (version.tag, answered.stored_on);
        let acknowledged = ghost.acknowledged.entry(key.clone()).or_insert(needed);
        if version.tag.compared(cluster.rules) > acknowledged.0.compared(cluster.rules) {
            *acknowledged = needed;
        }
    }
    ghost.settled.entry(version.put).or_insert(version.tag);
    let highest = ghost.answered.entry(key.clone()).or_insert(version.tag);
    *highest = version.tag.max(*highest);
}

fn check_durable(ghost: &Ghost, cluster: &Cluster<'_, Abd>, report: Report<'_>) {
    for (key, (tag, needed)) in &ghost.acknowledged {
        let holds = |id: &NodeId| {
            cluster.disk(*id).registers.get(key).is_some_and(|version| {
                version.tag.compared(cluster.rules) >= tag.compared(cluster.rules)
            })
        };
        let holders = cluster.ids().filter(holds).count();
        if holders < *needed as usize {
            report(
                DURABLE_ACKNOWLEDGED,
                phrase!(
                    "The write of {0} with tag {1} was acknowledged, but only {2} of {3|disk|disks} \
                     hold it or a newer one; {4} should.",
                    key,
                    tag,
                    holders,
                    cluster.node_count(),
                    needed
                ),
            );
        }
    }
}

fn words(tag: Option<Tag>) -> Phrase {
    tag.map_or(phrase!("no tag"), tag_words)
}

fn tag_words(tag: Tag) -> Phrase {
    phrase!("tag {0}", tag)
}
