//! Invariants over all replicas, checked after every action against history variables that no handler can
//! read. Each violation comes with an explanation.
//!
//! The checks do not trust the version vectors. They record which versions a coordinator knew of when it
//! created another, and take a version to supersede exactly those and what those supersede. With timestamps
//! the greater one supersedes, which is all that the protocol guarantees.
//!
//! An operation is taken to last from the moment its coordinator gets the request to the moment its answer
//! leaves, which is within the time that the client waits.

use super::Quorum;
use super::ring::Sizes;
use super::state::{Answered, Disk, Made, Node, Phase};
use super::version::{Stamp, Version, stamps, value_words};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::{Answer, Cluster, Invariant};
use stdx::sorted_map::{SortedMap, SortedSet};
use stdx::{Phrase, phrase};

const READS_SEE_COMPLETED_PUTS: u8 = 0;
const DURABLE_ACKNOWLEDGED: u8 = 1;
const SIBLINGS_PRESERVED: u8 = 2;
const REPLICA_MONOTONE: u8 = 3;
const VERSIONS_GROW: u8 = 4;
const ONE_VALUE_PER_VERSION: u8 = 5;
const HINT_NEVER_LOST: u8 = 6;

/// All invariants; the constants above are indexes into this list.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "reads-see-completed-puts",
        source: "Gifford 1979",
        text: "A read that begins after a put was answered finds that put's version or one that \
               supersedes it; so does the read phase of a put. This needs R + W > N. Sloppy \
               quorums do not guarantee it, and are not checked.",
    },
    Invariant {
        id: "durable-acknowledged",
        source: "Dynamo §4.5, §4.6",
        text: "An acknowledged put, or one that supersedes it, is on the disks of W nodes, as a \
               replica or as a hint. With last-writer-wins the greater timestamp supersedes, even \
               if its put came earlier: the other put is lost by design.",
    },
    Invariant {
        id: "siblings-preserved",
        source: "Dynamo §4.4",
        text: "With version vectors, a replica replaces a version only with one that descends from \
               it: no put is overwritten by a concurrent one. Timestamps do not guarantee this.",
    },
    Invariant {
        id: "replica-monotone",
        source: "Gifford 1979; Dynamo §4.4",
        text: "A replica's version of a key never goes back, by its vector or timestamp. An \
               expired tombstone may be dropped.",
    },
    Invariant {
        id: "versions-grow",
        source: "Dynamo §4.4; Parker et al. 1983",
        text: "A new version's vector dominates those of all versions that it descends from, and \
               its coordinator's entry is greater than in any of them.",
    },
    Invariant {
        id: "one-value-per-version",
        source: "Dynamo §4.4",
        text: "Two replicas that hold the same version hold the same value.",
    },
    Invariant {
        id: "hint-never-lost",
        source: "Dynamo §4.6",
        text: "A stand-in keeps a hint until the intended replica has that version, or a newer one.",
    },
];

/// A number that identifies a version, assigned in the order in which the checks first saw the versions.
type Number = u32;

/// History variables: facts about the run so far, recorded for the invariant checks.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    /// The number assigned to each version of each key.
    numbers: SortedMap<(Text, Version), Number>,
    /// For each version, by number: the versions that its coordinator knew of, and all that those supersede.
    before: Vec<SortedSet<Number>>,
    /// The content of each disk at the previous check.
    disks: SortedMap<NodeId, Disk>,
    /// The first value seen on a disk for each stamp.
    values: SortedMap<(Text, Stamp), Option<Text>>,
    /// For each operation in progress, by coordinator and number: the writes that had completed when it
    /// began.
    begun: SortedMap<(NodeId, u32), Vec<Version>>,
    /// For each coordinator, the number of the operation for which it last created a version.
    made: SortedMap<NodeId, u32>,
    /// Answers that have not left their coordinator yet, because its disk writes are being held back.
    withheld: Vec<(NodeId, Answered)>,
    /// For each key the acknowledged puts that no other acknowledged one supersedes.
    completed: SortedMap<Text, Vec<Version>>,
}

impl Ghost {
    fn number(&mut self, key: &Text, version: &Version) -> Number {
        let next = self.before.len() as Number;
        let number = *self.numbers.entry((key.clone(), version.clone())).or_insert(next);
        if number == next {
            self.before.push(SortedSet::new());
        }
        number
    }

    /// True if `version` equals `older` or supersedes it, judged by the recorded history rather than by
    /// vectors.
    fn supersedes(&self, key: &Text, version: &Version, older: &Version) -> bool {
        if version == older {
            return true;
        }
        if matches!(version.stamp, Stamp::Time { .. }) {
            return version.stamp.covers(&older.stamp);
        }
        let number = |version: &Version| self.numbers.get(&(key.clone(), version.clone()));
        match (number(version), number(older)) {
            (Some(number), Some(older)) => self.before[*number as usize].contains(older),
            _ => false,
        }
    }

    /// The versions of `key` that a client's context covers, and that the client has therefore seen.
    fn seen_by(&self, key: &Text, context: &[Version]) -> Vec<Version> {
        let is_met = |stamp: &Stamp| context.iter().any(|context| context.stamp.covers(stamp));
        let all = self.values.iter().filter(|((of, stamp), _)| of == key && is_met(stamp));
        all.map(|((_, stamp), value)| Version { stamp: stamp.clone(), value: value.clone() })
            .collect()
    }

    fn is_followed(&self, key: &Text, older: &Version, among: &[Version]) -> bool {
        among.iter().any(|version| self.supersedes(key, version, older))
    }
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the history variables and checks the invariants after an event at node `touched`.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Quorum>,
    touched: NodeId,
    report: Report<'_>,
) {
    let sizes = Sizes::of(cluster.node_count(), cluster.settings);
    match cluster.node(touched) {
        Some(node) => check_operations(ghost, cluster, sizes, touched, node, report),
        None => {
            ghost.begun.retain(|(coordinator, _), _| *coordinator != touched);
            ghost.withheld.retain(|(coordinator, _)| *coordinator != touched);
            ghost.made.remove(&touched);
        }
    }
    check_disk(ghost, cluster, touched, report);
    check_durable(ghost, cluster, sizes, report);
}

fn check_operations(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Quorum>,
    sizes: Sizes,
    id: NodeId,
    node: &Node,
    report: Report<'_>,
) {
    for operation in &node.operations {
        let now = completed(ghost, operation.request.operation.key());
        ghost.begun.entry((id, operation.number)).or_insert(now);
    }
    if let Some(made) = &node.made
        && ghost.made.insert(id, made.number) != Some(made.number)
    {
        check_made(ghost, sizes, id, made, report);
    }
    let has_answered =
        cluster.replies().iter().any(|(_, reply)| matches!(reply.answer, Answer::Done { .. }));
    if let Some(answered) = node.answered.as_ref().filter(|_| has_answered) {
        let (operation, versions) = (&answered.request.operation, &answered.versions);
        if operation.is_read() {
            let floor = floor(ghost, id, answered.number, operation.key());
            let words = |missed, sizes| match versions.is_empty() {
                true => phrase!(
                    "{0} answers “{1}” with version none, but {2} had been acknowledged before it \
                     began ({3}).",
                    id,
                    operation,
                    missed,
                    sizes
                ),
                false => phrase!(
                    "{0} answers “{1}” with version {2}, but {3} had been acknowledged before it \
                     began ({4}).",
                    id,
                    operation,
                    stamps(versions),
                    missed,
                    sizes
                ),
            };
            check_floor(ghost, sizes, operation.key(), &floor, versions, &words, report);
        }
        ghost.withheld.push((id, answered.clone()));
    }
    release(ghost, cluster, id, node);
    // Once an operation is answered, the record of what had completed when it began is no longer needed.
    let is_open = |number: u32| {
        node.operations.iter().any(|open| {
            open.number == number
                && matches!(
                    open.phase,
                    Phase::Reading(_)
                        | Phase::WritingBack { .. }
                        | Phase::Writing { is_answered: false, .. }
                )
        })
    };
    ghost.begun.retain(|(coordinator, number), _| *coordinator != id || is_open(*number));
}

fn completed(ghost: &Ghost, key: &Text) -> Vec<Version> {
    ghost.completed.get(key).cloned().unwrap_or_default()
}

/// The writes of `key` that had completed when an operation began. An operation without a record needed no
/// other node and began in this action, so it gets the writes that have completed by now.
fn floor(ghost: &Ghost, id: NodeId, number: u32, key: &Text) -> Vec<Version> {
    let begun = ghost.begun.get(&(id, number)).cloned();
    begun.unwrap_or_else(|| completed(ghost, key))
}

/// True if `version` is a tombstone that replicas may have discarded.
fn is_reaped(sizes: Sizes, version: &Version) -> bool {
    sizes.reaps && version.value.is_none()
}

fn check_floor(
    ghost: &Ghost,
    sizes: Sizes,
    key: &Text,
    floor: &[Version],
    found: &[Version],
    words: &dyn Fn(Phrase, Phrase) -> Phrase,
    report: Report<'_>,
) {
    if sizes.is_sloppy {
        return;
    }
    // Missing a discarded tombstone is not a violation, as long as no older version was found instead.
    let is_over = |missed: &Version| {
        is_reaped(sizes, missed) && !found.iter().any(|it| ghost.supersedes(key, missed, it))
    };
    let is_missed = |it: &&Version| !ghost.is_followed(key, it, found) && !is_over(it);
    if let Some(missed) = floor.iter().find(is_missed) {
        let Sizes { n, r, w, .. } = sizes;
        let value = value_words(missed.value.as_ref());
        let missed = phrase!("{0} = {1} with version {2}", key, value, missed.stamp);
        let sizes = phrase!("the settings give R + W = {0} and N = {1}", r + w, n);
        report(READS_SEE_COMPLETED_PUTS, words(missed, sizes));
    }
}

/// Checks the version just created for a put. With version vectors, it must supersede all versions that the
/// coordinator knew of and all completed writes.
fn check_made(ghost: &mut Ghost, sizes: Sizes, id: NodeId, made: &Made, report: Report<'_>) {
    let Made { key, version, follows, .. } = made;
    let number = ghost.number(key, version);
    if matches!(version.stamp, Stamp::Time { .. }) {
        return;
    }
    let mut before = SortedSet::new();
    let handed = sizes.is_handed_back.then(|| ghost.seen_by(key, follows));
    for earlier in handed.as_ref().unwrap_or(follows) {
        let earlier = ghost.number(key, earlier);
        before.insert(earlier);
        before.extend(ghost.before[earlier as usize].iter().copied());
    }
    before.remove(&number);
    ghost.before[number as usize] = before;
    let own = version.stamp.greatest(id);
    let is_below = |earlier: &&Version| {
        !version.stamp.covers(&earlier.stamp) || own <= earlier.stamp.greatest(id)
    };
    if own == 0 {
        report(
            VERSIONS_GROW,
            phrase!("{0} makes version {1} without an own entry.", id, version.stamp),
        );
    }
    if let Some(earlier) = follows.iter().find(is_below) {
        report(
            VERSIONS_GROW,
            phrase!(
                "{0} makes version {1} of {2} knowing of {3}, which it does not go beyond.",
                id,
                version.stamp,
                key,
                earlier.stamp
            ),
        );
    }
    // A client's context may come from an arbitrarily old read, so it need not cover the completed writes.
    if sizes.is_handed_back {
        return;
    }
    let floor = floor(ghost, id, made.number, key);
    let stamp = &version.stamp;
    let words = |missed, sizes| match follows.is_empty() {
        true => phrase!(
            "{0} makes version {1} of {2}, which follows none, but {3} had been acknowledged before it \
             began ({4}).",
            id,
            stamp,
            key,
            missed,
            sizes
        ),
        false => phrase!(
            "{0} makes version {1} of {2}, which follows {3}, but {4} had been acknowledged before it \
             began ({5}).",
            id,
            stamp,
            key,
            stamps(follows),
            missed,
            sizes
        ),
    };
    check_floor(ghost, sizes, key, &floor, follows, &words, report);
}

/// Counts the writes that a node has answered as completed, once its earlier writes are on disk. Only then do
/// its answers leave the node.
fn release(ghost: &mut Ghost, cluster: &Cluster<'_, Quorum>, id: NodeId, node: &Node) {
    let (withheld, others): (Vec<_>, Vec<_>) =
        std::mem::take(&mut ghost.withheld).into_iter().partition(|(coordinator, _)| {
            // A node's disk differs from its state in memory only while its writes are being held back.
            *coordinator == id && *cluster.disk(id) == node.disk
        });
    ghost.withheld = others;
    for (_, Answered { request, versions, .. }) in withheld {
        let key = request.operation.key();
        for version in versions.iter().filter(|_| !request.operation.is_read()) {
            let mut completed = completed(ghost, key);
            if !ghost.is_followed(key, version, &completed) {
                completed.retain(|other| !ghost.supersedes(key, version, other));
                completed.push(version.clone());
                ghost.completed.insert(key.clone(), completed);
            }
        }
    }
}

/// Compares a node's disk with its content at the previous check. Only data on disk counts, because nothing
/// else has been revealed to other nodes or clients.
fn check_disk(ghost: &mut Ghost, cluster: &Cluster<'_, Quorum>, id: NodeId, report: Report<'_>) {
    let sizes = Sizes::of(cluster.node_count(), cluster.settings);
    let now = cluster.disk(id);
    let was = ghost.disks.get(&id);
    if was == Some(now) {
        return;
    }
    let was = was.cloned().unwrap_or_default();
    for (key, versions) in now.data.iter().chain(now.hints.iter().map(|((_, key), it)| (key, it))) {
        for Version { stamp, value } in versions {
            let place = (key.clone(), stamp.clone());
            let first = ghost.values.entry(place).or_insert_with(|| value.clone());
            if first != value {
                let (one, other) = (value_words(value.as_ref()), value_words(first.as_ref()));
                report(
                    ONE_VALUE_PER_VERSION,
                    phrase!(
                        "{0} holds {1} = {2} as version {3}, which is also {4}.",
                        id,
                        key,
                        one,
                        stamp,
                        other
                    ),
                );
            }
        }
    }
    let empty = Vec::new();
    for (key, versions) in &was.data {
        let holds = now.data.get(key).unwrap_or(&empty);
        for version in versions.iter().filter(|version| !is_reaped(sizes, version)) {
            let (value, stamp) = (value_words(version.value.as_ref()), &version.stamp);
            let holds_none = || {
                phrase!(
                    "{0} held {1} = {2} as version {3} and now holds none.",
                    id,
                    key,
                    value,
                    stamp
                )
            };
            if !holds.iter().any(|own| own.stamp.covers(&version.stamp)) {
                let why = match holds.is_empty() {
                    true => holds_none(),
                    false => phrase!(
                        "{0} held {1} = {2} as version {3} and now holds {4}.",
                        id,
                        key,
                        value,
                        stamp,
                        stamps(holds)
                    ),
                };
                report(REPLICA_MONOTONE, why);
            }
            let is_vector = !matches!(version.stamp, Stamp::Time { .. });
            if is_vector && !ghost.is_followed(key, version, holds) {
                let why = match holds.is_empty() {
                    true => holds_none(),
                    false => phrase!(
                        "{0} held {1} = {2} as version {3} and now holds {4}, whose coordinator did not \
                         know of it.",
                        id,
                        key,
                        value,
                        stamp,
                        stamps(holds)
                    ),
                };
                report(SIBLINGS_PRESERVED, why);
            }
        }
    }
    for ((home, key), versions) in &was.hints {
        let kept = now.hints.get(&(*home, key.clone())).unwrap_or(&empty);
        let at_home = cluster.disk(*home).data.get(key).unwrap_or(&empty);
        for version in versions.iter().filter(|version| !is_reaped(sizes, version)) {
            let is_there = |held: &[Version]| ghost.is_followed(key, version, held);
            if !is_there(kept) && !is_there(at_home) {
                let (value, stamp) = (value_words(version.value.as_ref()), &version.stamp);
                let why = match at_home.is_empty() {
                    true => phrase!(
                        "{0} kept {1} = {2} as version {3} for {4} and keeps it no more, but {5} holds none.",
                        id,
                        key,
                        value,
                        stamp,
                        home,
                        home
                    ),
                    false => phrase!(
                        "{0} kept {1} = {2} as version {3} for {4} and keeps it no more, but {5} holds {6}.",
                        id,
                        key,
                        value,
                        stamp,
                        home,
                        home,
                        stamps(at_home)
                    ),
                };
                report(HINT_NEVER_LOST, why);
            }
        }
    }
    ghost.disks.insert(id, now.clone());
}

fn check_durable(ghost: &Ghost, cluster: &Cluster<'_, Quorum>, sizes: Sizes, report: Report<'_>) {
    for (key, versions) in &ghost.completed {
        for version in versions.iter().filter(|version| !is_reaped(sizes, version)) {
            let holds = |id: &NodeId| {
                let Disk { data, hints, .. } = cluster.disk(*id);
                let hints = hints.iter().filter(|((_, of), _)| of == key).map(|(_, kept)| kept);
                data.get(key).into_iter().chain(hints).any(|it| ghost.is_followed(key, version, it))
            };
            let holders = cluster.ids().filter(holds).count();
            if holders < sizes.w as usize {
                report(
                    DURABLE_ACKNOWLEDGED,
                    phrase!(
                        "{0} = {1} with version {2} was acknowledged, but it or what supersedes \
                         it is on {3|disk|disks}; W = {4} should have it.",
                        key,
                        value_words(version.value.as_ref()),
                        version.stamp,
                        holders,
                        sizes.w
                    ),
                );
            }
        }
    }
}
