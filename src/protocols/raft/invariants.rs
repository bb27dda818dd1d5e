//! Invariants of a whole Raft cluster: the five properties of the paper's figure 3, and further ones about
//! disks and clients. They are checked after every action against history variables that no handler can read.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use super::configuration::Configuration;
use super::log::{Command, Entry, Log, renamed_chain};
use super::{Node, Raft};
use crate::model::ids::NodeId;
use crate::protocol::symmetry::Renaming;
use crate::protocol::{Cluster, Invariant};
use crate::protocols::clients::{Executed, executed_again, stale_answers, validity_violation};
use stdx::added::Added;
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

const ELECTION_SAFETY: u8 = 0;
const LEADER_APPEND_ONLY: u8 = 1;
const LOG_MATCHING: u8 = 2;
const LEADER_COMPLETENESS: u8 = 3;
const STATE_MACHINE_SAFETY: u8 = 4;
const TERM_MONOTONE: u8 = 5;
const COMMIT_MONOTONE: u8 = 6;
const DURABLE_COMMITTED: u8 = 7;
const READS_ARE_CURRENT: u8 = 8;
const EXACTLY_ONCE: u8 = 9;
const VALIDITY: u8 = 10;

/// All invariants; constants such as `ELECTION_SAFETY` are indexes into this list.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "election-safety",
        source: "Raft figure 3",
        text: "A term has at most one leader.",
    },
    Invariant {
        id: "leader-append-only",
        source: "Raft figure 3",
        text: "A leader never overwrites or deletes an entry of its own log.",
    },
    Invariant {
        id: "log-matching",
        source: "Raft figure 3",
        text: "Two logs with an entry of the same index and term agree in all entries up to it.",
    },
    Invariant {
        id: "leader-completeness",
        source: "Raft figure 3",
        text: "An entry committed in one term is in the logs of the leaders of all later terms.",
    },
    Invariant {
        id: "state-machine-safety",
        source: "Raft figure 3",
        text: "No two nodes ever commit, and so execute, different entries at the same index.",
    },
    Invariant {
        id: "term-monotone",
        source: "Raft §5.1",
        text: "A node's term never decreases, even across a crash.",
    },
    Invariant {
        id: "commit-monotone",
        source: "Raft figure 2",
        text: "While a node runs, its commit index never decreases.",
    },
    Invariant {
        id: "durable-committed",
        source: "Raft §5.3",
        text: "Every committed entry is on the disks of a majority.",
    },
    Invariant {
        id: "reads-are-current",
        source: "Raft §8",
        text: "An answer reflects every entry that was acknowledged before the request was sent.",
    },
    Invariant {
        id: "exactly-once",
        source: "Raft §8",
        text: "A client's request takes effect at most once.",
    },
    Invariant {
        id: "validity",
        source: "Raft §2",
        text: "A request is committed only if a client sent it.",
    },
];

/// History variables: facts about the run so far that only the invariant checks and the figure read.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The first leader seen in each term.
    leaders: SortedMap<u64, NodeId>,
    /// For each current leader: its term, last index and hash of the whole log at the previous check.
    leader_logs: SortedMap<NodeId, (u64, u64, Option<u64>)>,
    /// For each index, the first entry that any node committed there.
    committed: Vec<Committed>,
    /// For each term, the highest index that was first committed in that term.
    committed_by: SortedMap<u64, u64>,
    /// The configuration whose quorum committed the last entry of `committed`.
    decided_by: Option<Arc<Configuration>>,
    /// For each node: its boot count, highest term and commit index at the previous check.
    seen: SortedMap<NodeId, (u32, u64, u64)>,
    /// The log index at which each client write was first executed, to detect a second execution.
    executed: Executed,
    /// How many disks each server has lost, for the servers that have lost any.
    disks: Added<SortedMap<NodeId, u32>>,
}

#[derive(Clone, Debug)]
struct Committed {
    /// The hash of the log up to and including this entry.
    chain: u64,
    entry: Arc<Entry>,
    /// The term of the first node that committed the entry.
    in_term: u64,
}

impl Hash for Ghost {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // The last committed entry's hash covers all earlier ones, so those need no hashing.
        let committed = self.committed.last().map(|last| (last.chain, last.in_term));
        (committed, self.committed.len() as u64).hash(state);
        (&self.leaders, &self.seen, &self.executed, &self.committed_by).hash(state);
        (&self.decided_by, &self.disks).hash(state);
    }
}

impl Ghost {
    /// The highest index that any node has ever committed; 0 if `log` lacks that entry.
    pub(super) fn committed_in(&self, log: &super::log::Log) -> u64 {
        let index = self.committed.len() as u64;
        if log.chain_at(index) == self.committed.last().map(|it| it.chain) { index } else { 0 }
    }

    /// A copy with servers and written values renamed, for symmetry reduction.
    pub(super) fn renamed(&self, names: &Renaming) -> Ghost {
        let mut renamed = self.clone();
        let node = |id: &NodeId| names.node(*id);
        renamed.leaders.values_mut().for_each(|leader| *leader = names.node(*leader));
        renamed.leader_logs = self.leader_logs.iter().map(|(id, log)| (node(id), *log)).collect();
        renamed.disks.0 = self.disks.0.iter().map(|(id, serial)| (node(id), *serial)).collect();
        renamed.seen = self.seen.iter().map(|(id, seen)| (node(id), *seen)).collect();
        let entries = self.committed.iter().map(|committed| &committed.entry);
        if let Some(last) = renamed.committed.last_mut().filter(|_| !names.texts().is_empty()) {
            last.chain = renamed_chain(0, entries, names).last().copied().unwrap_or_default();
        }
        renamed
    }
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the record of the run in `ghost`, and checks the invariants after an event at node `touched`.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Raft>,
    touched: NodeId,
    report: Report<'_>,
) {
    check_term(ghost, cluster, touched, report);
    check_log_matching(cluster, touched, report);
    if let Some(node) = cluster.node(touched) {
        let known = ghost.leader_logs.get(&touched);
        let known = known.filter(|(term, ..)| *term == node.disk.term);
        let last_index_before = known.map_or(u64::MAX, |(_, length, _)| *length);
        check_leader(ghost, touched, node, report);
        let grew = check_committed(ghost, cluster, touched, last_index_before, report);
        if grew {
            for id in cluster.ids() {
                check_completeness(ghost, id, cluster.node(id), report);
            }
        } else {
            check_completeness(ghost, touched, Some(node), report);
        }
        check_exactly_once(ghost, cluster, touched, report);
        check_reads(cluster, touched, report);
    }
    check_durable(ghost, cluster, report);
}

fn check_term(ghost: &mut Ghost, cluster: &Cluster<'_, Raft>, id: NodeId, report: Report<'_>) {
    let boots = cluster.boots(id);
    // Use the term on disk: a term that was never written was never sent, so a crash may lose it.
    let term = cluster.disk(id).term;
    let commit = cluster.node(id).map_or(0, |node| node.commit);
    let (boots_before, mut term_before, commit_before) =
        ghost.seen.get(&id).copied().unwrap_or((boots, 0, 0));
    let Added(serial) = cluster.disk(id).serial;
    if serial > ghost.disks.0.get(&id).copied().unwrap_or(0) {
        // Losing the disk resets the term, which is not a violation.
        ghost.disks.0.insert(id, serial);
        term_before = 0;
    }
    if term < term_before {
        report(
            TERM_MONOTONE,
            phrase!("{0} was in term {1} and is now in term {2}.", id, term_before, term),
        );
    }
    let is_running = cluster.node(id).is_some() && boots == boots_before;
    if is_running && commit < commit_before {
        report(
            COMMIT_MONOTONE,
            phrase!(
                "{0} had committed up to {1} and now only up to {2}.",
                id,
                commit_before,
                commit
            ),
        );
    }
    ghost.seen.insert(id, (boots, term.max(term_before), commit));
}

fn check_log_matching(cluster: &Cluster<'_, Raft>, id: NodeId, report: Report<'_>) {
    let log = current_log(cluster, id);
    for other in cluster.ids().filter(|other| *other != id) {
        let other_log = current_log(cluster, other);
        let shorter = log.last_index().min(other_log.last_index());
        // Compacted entries are committed, so `check_committed` compares them instead.
        let first = log.base().max(other_log.base()).max(1);
        // Checking the highest index with equal terms suffices: the hash there covers all earlier entries.
        let same =
            (first..=shorter).rev().find(|index| log.term_at(*index) == other_log.term_at(*index));
        let Some(index) = same else { continue };
        if log.chain_at(index) != other_log.chain_at(index) {
            let first = first_difference(log, other_log, first, index);
            report(
                LOG_MATCHING,
                phrase!(
                    "{0} and {1} both have an entry of term {2} at index {3}, but differ at index {4}.",
                    id,
                    other,
                    log.term_at(index).unwrap_or(0),
                    index,
                    first
                ),
            );
        }
    }
}

fn current_log<'a>(cluster: &Cluster<'a, Raft>, id: NodeId) -> &'a Log {
    cluster.node(id).map_or(&cluster.disk(id).log, |node| &node.disk.log)
}

fn first_difference(log: &Log, other: &Log, from: u64, up_to: u64) -> u64 {
    (from..=up_to).find(|index| log.chain_at(*index) != other.chain_at(*index)).unwrap_or(up_to)
}

fn check_leader(ghost: &mut Ghost, id: NodeId, node: &Node, report: Report<'_>) {
    if !node.is_leader() {
        ghost.leader_logs.remove(&id);
        return;
    }
    let term = node.disk.term;
    let first = *ghost.leaders.entry(term).or_insert(id);
    if first != id {
        report(
            ELECTION_SAFETY,
            phrase!("Both {0} and {1} became leader of term {2}.", first, id, term),
        );
    }
    let log = &node.disk.log;
    if let Some((term_before, length, chain)) = ghost.leader_logs.get(&id)
        && *term_before == term
        && log.chain_at(*length) != *chain
    {
        report(
            LEADER_APPEND_ONLY,
            phrase!(
                "{0}, leader of term {1}, changed its log within its first {2|entry|entries}.",
                id,
                term,
                length
            ),
        );
    }
    let length = log.last_index();
    ghost.leader_logs.insert(id, (term, length, log.chain_at(length)));
}

/// Checks State Machine Safety for a node's committed entries, and records the ones that it is first to
/// commit. Returns true if there are any such entries.
fn check_committed(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Raft>,
    id: NodeId,
    last_index_before: u64,
    report: Report<'_>,
) -> bool {
    let Some(node) = cluster.node(id) else { return false };
    let log = &node.disk.log;
    let up_to = node.commit.min(log.last_index());
    let known = up_to.min(ghost.committed.len() as u64);
    if known > 0 && log.chain_at(known) != Some(ghost.committed[known as usize - 1].chain) {
        let differs =
            |index: &u64| log.chain_at(*index) != Some(ghost.committed[*index as usize - 1].chain);
        let index = (log.base().max(1)..=known).find(differs).unwrap_or(known);
        // Entries may differ in their terms alone.
        let named = |entry: &Entry| phrase!("“{0}” of term {1}", entry.command, entry.term);
        let snapshot = || phrase!("a snapshot of something else");
        let mine = log.get(index).map_or_else(snapshot, |entry| named(entry));
        report(
            STATE_MACHINE_SAFETY,
            phrase!(
                "At index {0} {1} commits {2}, where {3} was committed before.",
                index,
                id,
                mine,
                named(&ghost.committed[index as usize - 1].entry)
            ),
        );
    }
    let grows = up_to > ghost.committed.len() as u64;
    for index in ghost.committed.len() as u64 + 1..=up_to {
        // If the scenario starts with a snapshot, read the entries that it covers from the uncompacted log.
        let log = if index <= log.base() { node.disk.whole_log() } else { log };
        let (Some(entry), Some(chain)) = (log.get(index), log.chain_at(index)) else { break };
        if let Command::Request(request) = &entry.command
            && let Some(why) = validity_violation(cluster, request)
        {
            report(VALIDITY, why);
        }
        let entry = Arc::clone(entry);
        ghost.committed.push(Committed { chain, entry, in_term: node.disk.term });
        ghost.committed_by.insert(node.disk.term, index);
    }
    if grows {
        let decided_by = committing_configuration(ghost, cluster, node, last_index_before);
        ghost.decided_by = Some(decided_by);
    }
    grows
}

/// The configuration whose quorum committed the last committed entry: the latest one in the log, or possibly
/// the previous one if the latest was appended while handling this same event.
fn committing_configuration(
    ghost: &Ghost,
    cluster: &Cluster<'_, Raft>,
    node: &Node,
    last_index_before: u64,
) -> Arc<Configuration> {
    let (config_index, latest) = node.configuration_up_to(u64::MAX);
    let Some(last) = ghost.committed.last().filter(|_| config_index > last_index_before) else {
        return Arc::clone(latest);
    };
    if let Command::Configuration(joint) = &last.entry.command
        && joint.is_joint()
    {
        return Arc::clone(joint); // C_new follows as soon as C_old,new is committed.
    }
    let before = node.configuration_up_to(last_index_before).1;
    let index = ghost.committed.len() as u64;
    let holds = |id: &NodeId| cluster.disk(*id).log.chain_at(index) == Some(last.chain);
    let is_before = before.is_quorum(cluster.ids().filter(holds).collect());
    Arc::clone(if is_before { before } else { latest })
}

fn check_completeness(ghost: &Ghost, id: NodeId, node: Option<&Node>, report: Report<'_>) {
    let Some(node) = node.filter(|node| node.is_leader()) else { return };
    let term = node.disk.term;
    let earlier = ghost.committed_by.range(..term).map(|(_, count)| *count).max();
    let Some(offset) = earlier.map(|count| count as usize - 1) else { return };
    let log = &node.disk.log;
    // A compacted entry cannot be compared, so compare the log's hash at the snapshot's last index instead.
    let covered = (log.base() as usize).saturating_sub(1);
    let lacks = |offset: &usize| {
        let offset = (*offset).max(covered);
        let committed = ghost.committed.get(offset).map(|committed| committed.chain);
        log.chain_at(offset as u64 + 1) != committed
    };
    if lacks(&offset) {
        let first = (covered.min(offset)..=offset).find(lacks).unwrap_or(offset);
        let committed = &ghost.committed[first];
        report(
            LEADER_COMPLETENESS,
            phrase!(
                "{0} leads term {1} without “{2}”, which was committed at index {3} in term {4}.",
                id,
                term,
                committed.entry.command,
                first + 1,
                committed.in_term
            ),
        );
    }
}

fn check_durable(ghost: &Ghost, cluster: &Cluster<'_, Raft>, report: Report<'_>) {
    let index = ghost.committed.len() as u64;
    let Some(last) = ghost.committed.last() else { return };
    let Some(decided_by) = &ghost.decided_by else { return };
    let holds = |id: &NodeId| cluster.disk(*id).log.chain_at(index) == Some(last.chain);
    // A joint configuration needs the entry on a majority of both C_old and C_new.
    for part in decided_by.parts() {
        let holders = part.iter().filter(holds).count();
        let count = part.len() as usize;
        if holders < count / 2 + 1 {
            report(
                DURABLE_COMMITTED,
                phrase!(
                    "“{0}” is committed at index {1}, but only {2} of {3|disk holds|disks hold} it.",
                    last.entry.command,
                    index,
                    holders,
                    count
                ),
            );
        }
    }
}

fn check_exactly_once(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Raft>,
    id: NodeId,
    report: Report<'_>,
) {
    for (first, again) in executed_again(cluster.executions(), &mut ghost.executed) {
        report(
            EXACTLY_ONCE,
            phrase!(
                "{0} executes the same request at index {1} and again at index {2}.",
                id,
                first,
                again
            ),
        );
    }
}

fn check_reads(cluster: &Cluster<'_, Raft>, id: NodeId, report: Report<'_>) {
    for (client, as_of, floor) in stale_answers(cluster) {
        report(
            READS_ARE_CURRENT,
            phrase!(
                "{0} answers client {1} from index {2} of the log, but index {3} had been \
                 acknowledged before the request was sent.",
                id,
                client,
                as_of,
                floor
            ),
        );
    }
}
