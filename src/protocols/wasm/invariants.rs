//! The invariants of a module, checked on the facts that its nodes report.

use guest::Invariant as Declared;

use super::state::{Node, Records};
use super::{Wasm, raft_mapping};
use crate::model::ids::NodeId;
use crate::protocol::{Cluster, EVERY_INVARIANT, Invariant};
use crate::protocols::raft;
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

const ELECTION_SAFETY: Invariant =
    Invariant { id: "election-safety", source: "", text: "An epoch has at most one leader." };
const AGREEMENT: Invariant =
    Invariant { id: "agreement", source: "", text: "An index is never decided with two values." };
/// The invariant that no node traps. It is listed first, so that links stay valid when Raft gains an
/// invariant.
const NO_TRAP: Invariant = Invariant {
    id: "no-trap",
    source: "",
    text: "No step traps: the module never panics, and stays within its limits.",
};

/// History variables: facts about the run so far, recorded for the invariant checks.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Ghost {
    pub(super) raft: raft::Ghost,
    /// The first leader of each epoch.
    leaders: SortedMap<u64, NodeId>,
    /// The first value decided at each index.
    decided: Records,
}

pub fn listed(declared: &[Declared]) -> Result<Vec<Invariant>, Phrase> {
    let mut all = vec![NO_TRAP];
    all.extend(declared.contains(&Declared::ElectionSafety).then_some(ELECTION_SAFETY));
    all.extend(declared.contains(&Declared::Agreement).then_some(AGREEMENT));
    if declared.contains(&Declared::Raft) {
        if all.len() > 1 {
            return Err(phrase!("the invariant Raft includes the others; expected it alone"));
        }
        all.extend(raft::INVARIANTS.iter().map(|it| Invariant { ..*it }));
    }
    Ok(all)
}

/// A bit mask of the invariants for which this node has reported a relevant fact.
pub fn witnessed(node: &Node) -> u16 {
    if node.disk.raft().is_some_and(|it| it.is_leader() && it.disk.log.last_index() > 0) {
        return EVERY_INVARIANT;
    }
    let bit = |invariant: Invariant, facts: &Records| match facts.iter().len() {
        0 => 0,
        _ => 1 << index(node, &invariant),
    };
    1 | bit(ELECTION_SAFETY, &node.led) | bit(AGREEMENT, &node.decided)
}

fn index(node: &Node, invariant: &Invariant) -> u8 {
    node.disk.module().descriptor.invariant(invariant.id).expect("other facts are refused")
}

pub fn check(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Wasm>,
    id: NodeId,
    report: &mut dyn FnMut(u8, Phrase),
) {
    if let Some(why) = cluster.node(id).and_then(|node| node.trap.as_ref()) {
        report(0, phrase!("{0} trapped: {1}.", id, *why));
    }
    let disk = cluster.disk(id);
    if disk.raft.is_some() {
        return raft_mapping::check(&mut ghost.raft, cluster, id, &mut |it, why| {
            report(it + 1, why)
        });
    }
    // While a node's disk writes are held back, it has sent nothing, and a crash may undo what it has done.
    let is_effective = |node: &&Node| std::ptr::eq(&node.disk, disk) || node.disk.synced.is_some();
    let Some(node) = cluster.node(id).filter(is_effective) else { return };
    for (epoch, _) in node.led.iter() {
        let first = *ghost.leaders.entry(epoch).or_insert(id);
        if first != id {
            let why = phrase!("Both {0} and {1} became leader of epoch {2}.", first, id, epoch);
            report(index(node, &ELECTION_SAFETY), why);
        }
    }
    let again = node.redecided.iter().map(|(at, value)| (*at, value.as_bytes()));
    for (at, value) in node.decided.iter().chain(again) {
        match ghost.decided.get(at) {
            None => ghost.decided.set(at, Some(value)),
            Some(first) if first == value => {}
            Some(first) => {
                let [value, first] =
                    [value, first].map(|it| super::view::short(&String::from_utf8_lossy(it)));
                let why = phrase!(
                    "At index {0} {1} decides “{2}”, where “{3}” was decided before.",
                    at,
                    id,
                    value,
                    first
                );
                return report(index(node, &AGREEMENT), why);
            }
        }
    }
}
