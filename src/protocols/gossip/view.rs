//! The human-readable view of a node's state.

use super::message::hash_words;
use super::state::{Disk, Node, Version};
use super::{Gossip, merkle, rules};
use crate::model::view::{Field, Formula, Meter, NodeView, Shape};
use crate::protocol::Cluster;
use stdx::{Phrase, phrase};

/// The maximum number of items shown as badges on the node itself.
const BADGES_MAX: usize = 1;

/// Formats a version for display.
pub fn words(version: &Version) -> Phrase {
    match version.value() {
        Some(value) => phrase!("{0} ({1})", value, version.stamp),
        None => phrase!("death certificate ({0})", version.stamp),
    }
}

/// The view of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let mut view = disk_view(&node.disk);
    (view.role, view.shape) =
        if node.hot.is_empty() { ("replica", Shape::Plain) } else { ("infective", Shape::Dashed) };
    view.volatile.push(Field::new("role", view.role));
    if let Some(root) = node.tree.get(usize::from(merkle::ROOT)) {
        view.volatile.push(Field::new("root hash", hash_words(*root)));
    }
    view.volatile.extend(node.hot.iter().map(|(key, rumor)| {
        let words = phrase!("{0}, {1} had heard it", rumor.stamp, rumor.unnecessary);
        Field::new(phrase!("hot rumor {0}", key), words)
    }));
    view
}

/// The view of a crashed node, of which the disk is left.
pub fn disk_view(disk: &Disk) -> NodeView {
    let mut view = NodeView { role: "crashed", period: disk.clock, ..NodeView::default() };
    view.durable.push(Field::new("partners chosen", disk.choices));
    for (key, version) in &disk.items {
        let name = match version.value() {
            Some(value) => {
                view.data.push(Field::new(&**key, value));
                phrase!("version of {0}", key)
            }
            None => phrase!("death certificate of {0}", key),
        };
        view.durable.push(Field::new(name, version.stamp));
        if view.badges.len() < BADGES_MAX {
            view.badges.push(match version.value() {
                Some(value) => format!("{key}={value} {}", version.stamp).into(),
                None => format!("{key}† {}", version.stamp).into(),
            });
        }
    }
    view
}

/// The meters that show how far the cluster has converged, computed from the disks.
pub fn meters(cluster: &Cluster<'_, Gossip>) -> Vec<Meter> {
    let mut newest: stdx::sorted_map::SortedMap<_, &Version> = Default::default();
    for id in cluster.ids() {
        for (key, version) in &cluster.disk(id).items {
            let known = newest.entry(key).or_insert(version);
            if version.stamp > known.stamp {
                *known = version;
            }
        }
    }
    let certificates_expire = cluster.settings[usize::from(rules::CERTIFICATES_MS)] > 0;
    let has = |disk: &Disk, key, version: &Version| match disk.items.get(key) {
        Some(own) => own == version,
        // If certificates expire, a node that lacks a deleted key counts as up to date.
        None => certificates_expire && version.value().is_none(),
    };
    let count = |is_one: &dyn Fn(&Disk) -> bool| {
        cluster.ids().filter(|id| is_one(cluster.disk(*id))).count() as u64
    };
    let of = u64::from(cluster.node_count());
    let agree = count(&|disk| newest.iter().all(|(key, version)| has(disk, *key, version)));
    let mut meters =
        vec![Meter { name: "nodes that have the newest stored state", value: agree, of }];
    if let Some((key, version)) = newest.iter().max_by_key(|(_, version)| version.stamp) {
        let value = count(&|disk| has(disk, *key, version));
        meters.push(Meter { name: "nodes that have the newest stored write", value, of });
    }
    meters
}

/// The formulas for the time that an update takes to spread, and for what follows for death certificates and
/// hash trees.
pub fn formulas(nodes: u16, settings: &[u32]) -> Vec<Formula> {
    let value = |place: u8| settings.get(usize::from(place)).copied().unwrap_or_default();
    let fan_out = value(rules::FAN_OUT);
    let (most, stragglers) = rules::spread_rounds(nodes, fan_out);
    let rounds = most + stragglers;
    let mut formulas = vec![Formula {
        text: "rounds ≈ ⌈log n to the base f + 1⌉ + ⌈ln 2 · ⌈log₂ n⌉ / f⌉",
        filled: phrase!(
            "{0} + {1} = {2} for n = {3}, f = {4}",
            most,
            stragglers,
            rounds,
            nodes,
            fan_out
        ),
        holds: true,
        meaning: phrase!(
            "A push reaches all {0|node|nodes} in about {1|round|rounds}, {2} ms; push and pull together \
             are quicker. Twice as many nodes cost about two rounds more.",
            nodes,
            rounds,
            rounds * u64::from(rules::interval_ms(settings))
        ),
        quorums: Vec::new(),
        voters: 0,
    }];
    let kept_ms = u64::from(value(rules::CERTIFICATES_MS));
    let needed_ms = rules::certificates_min_ms(nodes, settings);
    let holds = kept_ms == 0 || kept_ms >= needed_ms;
    formulas.push(Formula {
        text: "certificates kept ≥ 2 · time to spread",
        filled: match kept_ms {
            0 => phrase!("for ever ≥ {0} ms", needed_ms),
            _ => phrase!("{0} ms ≥ {1} ms", kept_ms, needed_ms),
        },
        holds,
        meaning: (if kept_ms == 0 {
            "A deleted item never comes back, and every certificate costs its place for ever."
        } else if holds {
            "A deleted item stays away, unless a partition or a message lasts for longer than that."
        } else {
            "Without its rule a certificate is dropped before all have it, and the item comes back."
        })
        .into(),
        quorums: Vec::new(),
        voters: 0,
    });
    if value(rules::EXCHANGE) == rules::EXCHANGE_MERKLE {
        let depth = merkle::DEPTH;
        formulas.push(Formula {
            text: "steps = log₂ buckets",
            filled: format!("{depth} = log₂ {}", merkle::BUCKETS).into(),
            holds: true,
            meaning: phrase!(
                "One key that differs is found {0|step|steps} below the root, however many are equal.",
                depth
            ),
            quorums: Vec::new(),
            voters: 0,
        });
    }
    formulas
}
