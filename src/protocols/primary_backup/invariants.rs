//! Invariants of a whole primary-backup cluster. They are checked after every action against history
//! variables that no handler can read.
//!
//! The synchrony decides which later primaries must have an answered write:
//!
//! - Synchronous: every later primary.
//! - Semi-synchronous: every later primary that had the write on disk when it was answered.
//! - Asynchronous: only the server that answered, if it becomes primary again.
//!
//! A write that is lost within these limits is no violation. A backup's read reflects a prefix of its
//! primary's history. In synchronous mode that prefix includes every write answered in the backup's view or
//! an earlier one.

use super::state::{Disk, Node, Role, View};
use super::{PrimaryBackup, VIEW_SERVICE, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::wording::listed;
use crate::protocol::{Answer, Cluster, Invariant};
use stdx::added::Added;
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

const ONE_PRIMARY_PER_VIEW: u8 = 0;
const VIEW_MONOTONE: u8 = 1;
const PROMOTED_IS_INITIALISED: u8 = 2;
const ACKNOWLEDGED_SURVIVES: u8 = 3;
const ACKNOWLEDGED_IS_ON_BACKUPS: u8 = 4;
const BACKUP_IS_A_PREFIX: u8 = 5;
const EXACTLY_ONCE: u8 = 6;
const READS_ARE_CURRENT: u8 = 7;
const BACKUP_READS_ARE_BOUNDED: u8 = 8;

/// All invariants; constants such as `VIEW_MONOTONE` are indexes into this list.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "one-primary-per-view",
        source: "after BMST, property Pb1",
        text: "A view number identifies one primary and one set of backups.",
    },
    Invariant {
        id: "view-monotone",
        source: "the view service",
        text: "A server's view number never decreases, even across a crash.",
    },
    Invariant {
        id: "promoted-is-initialised",
        source: "after GS",
        text: "A new primary was an initialised backup in the previous view.",
    },
    Invariant {
        id: "acknowledged-survives",
        source: "AD; GS",
        text: "An acknowledged write is in the history of every later primary, as far as the \
               synchrony setting guarantees it.",
    },
    Invariant {
        id: "acknowledged-is-on-backups",
        source: "AD; GS",
        text: "A write is answered only when it is on the disks of as many backups as the \
               synchrony setting requires.",
    },
    Invariant {
        id: "backup-is-a-prefix",
        source: "GS",
        text: "The history of an initialised backup is a prefix of that of its view's primary.",
    },
    Invariant {
        id: "exactly-once",
        source: "after AD",
        text: "A client's request appears at most once in a primary's history.",
    },
    Invariant {
        id: "reads-are-current",
        source: "this playground",
        text: "In synchronous mode, a primary's answer reflects everything acknowledged before the \
               request was sent.",
    },
    Invariant {
        id: "backup-reads-are-bounded",
        source: "this playground",
        text: "In synchronous mode, a backup's read reflects every write acknowledged in its view \
               or an earlier one.",
    },
];

/// How many acknowledged writes the checks remember. The hashes of the latest ones also cover the older ones.
const ANSWERED_MAX: usize = 64;

/// History variables: facts about the run so far that only the invariant checks read.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    /// The first view seen under each number.
    views: SortedMap<u64, View>,
    /// The highest view that each server's disk has held.
    seen: SortedMap<NodeId, u64>,
    /// The answers that wait for their primary's disk, and so have not been sent to a client yet.
    withheld: Vec<(NodeId, Answered)>,
    /// The updates whose clients were answered, by index and hash of the history up to that index.
    answered: SortedMap<(u64, u64), Answered>,
    /// True if an operator's `stop-waiting` command ever made a primary answer without a backup.
    is_cut_short: Added<bool, 0>,
}

/// An update whose client was answered.
#[derive(Clone, Copy, Debug, Hash)]
struct Answered {
    /// The update's index.
    index: u64,
    /// The hash of the history up to and including the update.
    chain: u64,
    /// The view of the primary that answered.
    view: u64,
    /// The primary that answered.
    by: NodeId,
    /// The servers that must have the update whenever they are primary.
    required_on: NodeSet,
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);
type World<'a> = Cluster<'a, PrimaryBackup>;

/// Updates the record of the run in `ghost`, and checks the invariants after an event at node `touched`.
pub fn observe(ghost: &mut Ghost, cluster: &World<'_>, touched: NodeId, report: Report<'_>) {
    check_view(ghost, cluster, touched, report);
    if touched == VIEW_SERVICE {
        return;
    }
    check_prefix(cluster, touched, report);
    if let Some(node) = cluster.node(touched) {
        match &node.role {
            Role::Primary(_) => {
                check_answers(ghost, cluster, touched, node, report);
                check_once(node, touched, report);
            }
            Role::Backup => check_backup_read(ghost, cluster, touched, node, report),
            Role::Service(_) | Role::Idle => {}
        }
    }
    release(ghost, cluster, touched);
    check_survives(ghost, cluster, touched, report);
}

/// True if every answer so far has waited for all backups: the settings say so, and no operator ended a wait.
fn is_synchronous(ghost: &Ghost, cluster: &World<'_>) -> bool {
    let setting = |id: u8| cluster.settings[usize::from(id)];
    let waits =
        setting(rules::SYNCHRONY) == rules::SYNCHRONOUS && setting(rules::FALL_BACK_MS) == 0;
    waits && !ghost.is_cut_short.0
}

/// True if the node has lost its disk and tells the view service so; its earlier state is then not expected.
fn is_excused(cluster: &World<'_>, disk: &Disk) -> bool {
    disk.is_new.0 && cluster.rules.contains(rules::STEP_ASIDE_WHEN_EMPTY)
}

/// Checks the invariants about views. Uses the view on disk: one that was never written was never announced.
fn check_view(ghost: &mut Ghost, cluster: &World<'_>, id: NodeId, report: Report<'_>) {
    let disk = cluster.disk(id);
    let view = disk.view;
    if is_excused(cluster, disk) {
        ghost.seen.insert(id, view.number);
    }
    let before = ghost.seen.insert(id, view.number).unwrap_or(0);
    if view.number < before {
        report(
            VIEW_MONOTONE,
            phrase!("{0} was in view {1} and is now in view {2}.", id, before, view.number),
        );
        ghost.seen.insert(id, before);
    }
    let Some(primary) = view.primary else { return };
    if let Some(first) = ghost.views.get(&view.number) {
        if *first != view {
            report(
                ONE_PRIMARY_PER_VIEW,
                phrase!(
                    "For {3}, view {0} has the primary {1}, backed up by {2}, but it had the \
                     primary {4}, backed up by {5}.",
                    view.number,
                    primary,
                    listed(view.backups.iter()),
                    id,
                    first.primary.unwrap_or(primary),
                    listed(first.backups.iter())
                ),
            );
        }
        return;
    }
    ghost.views.insert(view.number, view);
    let Some(last) = view.number.checked_sub(1).and_then(|number| ghost.views.get(&number)) else {
        return;
    };
    let successor = cluster.disk(primary);
    // If the primary lost its disk before acknowledging its view, its successor only needs to have been
    // initialised in the last acknowledged view.
    let acknowledged = last.number.min(cluster.disk(VIEW_SERVICE).acknowledged);
    // Exempt a successor that has lost its disk: the view service may not know yet, and will replace it.
    if last.primary != Some(primary)
        && successor.acknowledged < acknowledged
        && !is_excused(cluster, successor)
    {
        report(
            PROMOTED_IS_INITIALISED,
            phrase!(
                "{0} becomes primary of view {1}, but it was not initialised in view {2}: it \
                 holds {3|update|updates}.",
                primary,
                view.number,
                last.number,
                successor.history.last()
            ),
        );
    }
}

/// A server's persistent state, including the writes that have not reached its disk yet.
fn current<'a>(cluster: &World<'a>, id: NodeId) -> &'a Disk {
    cluster.node(id).map_or(cluster.disk(id), |node| &node.disk)
}

fn check_prefix(cluster: &World<'_>, touched: NodeId, report: Report<'_>) {
    let view = current(cluster, touched).view;
    let Some(primary) = view.primary else { return };
    let first = current(cluster, primary);
    if first.view.number != view.number {
        return;
    }
    for backup in view.backups.iter().filter(|backup| [primary, *backup].contains(&touched)) {
        let copy = current(cluster, backup);
        if copy.view.number != view.number || copy.acknowledged != view.number {
            continue;
        }
        let last = copy.history.last();
        if copy.history.chain_at(last) != first.history.chain_at(last) {
            let shared = last - copy.history.beyond(&first.history);
            report(
                BACKUP_IS_A_PREFIX,
                phrase!(
                    "{0} is a backup of {1} in view {2} and holds {3|update|updates}, but they agree \
                     only up to index {4}.",
                    backup,
                    primary,
                    view.number,
                    last,
                    shared
                ),
            );
        }
    }
}

fn check_answers(
    ghost: &mut Ghost,
    cluster: &World<'_>,
    id: NodeId,
    node: &Node,
    report: Report<'_>,
) {
    let Role::Primary(primary) = &node.role else { return };
    ghost.is_cut_short.0 |= primary.unawaited.0 > 0;
    let is_confirmed = cluster.settings[usize::from(rules::PRIMARY_READS)] != rules::LOCAL
        && is_synchronous(ghost, cluster);
    for (client, reply) in cluster.replies() {
        let Answer::Done { as_of, .. } = &reply.answer else { continue };
        if is_confirmed
            && let Some(floor) = cluster.floor(*client, reply)
            && *as_of < floor
        {
            report(
                READS_ARE_CURRENT,
                phrase!(
                    "{0} answers {1} as of index {2} in view {3}, but index {4} had been told to \
                     someone before {5} sent its request.",
                    id,
                    client,
                    as_of,
                    node.disk.view.number,
                    floor,
                    client
                ),
            );
        }
        let history = &node.disk.history;
        let is_answered = |request: &crate::protocol::Request| {
            (request.session, request.sequence) == (reply.session, reply.sequence)
        };
        let found = history.iter().rev().find(|(_, update)| is_answered(&update.request));
        let Some((index, update)) = found else { continue };
        let chain = history.chain_at(index).unwrap_or(0);
        let view = node.disk.view;
        let has = |backup: &NodeId| cluster.disk(*backup).history.chain_at(index) == Some(chain);
        // A backup that is in a later view or has lost its disk may have dropped the update legitimately.
        let counts = |backup: &NodeId| {
            let disk = cluster.disk(*backup);
            has(backup) || disk.view.number > view.number || is_excused(cluster, disk)
        };
        let count = view.backups.iter().filter(counts).count() as u32;
        let is_cut_short = index <= primary.unawaited.0;
        let needed = rules::needed(cluster.settings, view.backups.len(), primary.is_alone.0);
        if count < needed && !is_cut_short {
            report(
                ACKNOWLEDGED_IS_ON_BACKUPS,
                phrase!(
                    "{0} answers “{1}” at index {2}, but in view {4} only \
                     {3|backup has|backups have} it; {5} should.",
                    id,
                    update.request.operation,
                    index,
                    count,
                    view.number,
                    needed
                ),
            );
        }
        let required_on = match needed {
            _ if is_synchronous(ghost, cluster) => NodeSet::all(cluster.node_count()),
            0 => NodeSet::default(),
            _ => view.backups.iter().filter(has).collect(),
        };
        let required_on = required_on.union(NodeSet::of(id));
        let answered = Answered { index, chain, view: view.number, by: id, required_on };
        ghost.withheld.push((id, answered));
    }
}

/// Records the writes of primary `id` as answered once they are on its disk, which is when the replies leave.
/// A crash drops the replies that still wait.
fn release(ghost: &mut Ghost, cluster: &World<'_>, id: NodeId) {
    if cluster.node(id).is_none() {
        return ghost.withheld.retain(|(by, _)| *by != id);
    }
    let waits = cluster.rules.contains(rules::DURABLE_STATE);
    let history = &cluster.disk(id).history;
    let answered = &mut ghost.answered;
    ghost.withheld.retain(|(by, it)| {
        let is_out = *by == id && (!waits || history.chain_at(it.index) == Some(it.chain));
        if is_out {
            answered.entry((it.index, it.chain)).or_insert(*it);
        }
        !is_out
    });
    while answered.len() > ANSWERED_MAX {
        answered.pop_first();
    }
}

/// Checks that a primary has each write answered in its view or earlier, unless the replication mode
/// (asynchronous or semi-synchronous) allows this server to lack it.
fn check_survives(ghost: &mut Ghost, cluster: &World<'_>, id: NodeId, report: Report<'_>) {
    let Some(node) = cluster.node(id) else { return };
    if !matches!(node.role, Role::Primary(_)) {
        return;
    }
    let number = node.disk.view.number;
    ghost.answered.retain(|_, it| {
        if it.view > number || node.disk.history.chain_at(it.index) == Some(it.chain) {
            return true;
        }
        if it.required_on.contains(id) {
            report(
                ACKNOWLEDGED_SURVIVES,
                phrase!(
                    "{0} answered the update at index {1} in view {2}, but {3}, the primary of \
                     view {4}, does not have it.",
                    it.by,
                    it.index,
                    it.view,
                    id,
                    number
                ),
            );
        }
        false
    });
}

fn check_once(node: &Node, id: NodeId, report: Report<'_>) {
    let history = &node.disk.history;
    let Some(last) = history.last_update() else { return };
    let key = (last.request.session, last.request.sequence);
    if key.0 == crate::protocol::SESSION_BEFORE_THE_RUN {
        return;
    }
    let same =
        history.iter().find(|(_, update)| (update.request.session, update.request.sequence) == key);
    if let Some((index, update)) = same.filter(|(index, _)| *index < history.last()) {
        report(
            EXACTLY_ONCE,
            phrase!(
                "{0} executes “{1}” of {2} at index {3}, but it took effect at index {4} already.",
                id,
                update.request.operation,
                update.request.client,
                history.last(),
                index
            ),
        );
    }
}

fn check_backup_read(
    ghost: &Ghost,
    cluster: &World<'_>,
    id: NodeId,
    node: &Node,
    report: Report<'_>,
) {
    let reads = cluster.replies().iter().any(|(_, it)| matches!(it.answer, Answer::Done { .. }));
    if !reads || !is_synchronous(ghost, cluster) {
        return;
    }
    let number = node.disk.view.number;
    let has = |it: &&Answered| node.disk.history.chain_at(it.index) == Some(it.chain);
    let missing = ghost.answered.values().find(|it| it.view <= number && !has(it));
    if let Some(it) = missing {
        report(
            BACKUP_READS_ARE_BOUNDED,
            phrase!(
                "{0} answers a read in view {1} from {2|update|updates}, but the one at index {3} had \
                 been answered in view {4}.",
                id,
                number,
                node.disk.history.last(),
                it.index,
                it.view
            ),
        );
    }
}
