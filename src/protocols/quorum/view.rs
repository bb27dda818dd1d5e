//! What the page displays for each node, and measurements over the whole cluster.

use super::Quorum;
use super::ring::Sizes;
use super::state::{Disk, Node, Operation, Phase};
use super::version::{Version, add, has_all, stamps, values};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::model::view::{self, Field, Formula, Meter, NodeView, Shape};
use crate::protocol::Cluster;
use stdx::phrase;
use stdx::sorted_map::SortedSet;

/// The maximum number of keys shown as badges on a node. Hints may bring the total to twice this number.
const BADGES_MAX: usize = 1;

/// What the page shows of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let mut view = disk_fields(&node.disk);
    (view.role, view.shape) = if !node.operations.is_empty() {
        ("coordinator", Shape::Dashed)
    } else if !node.disk.hints.is_empty() {
        ("stand-in", Shape::Dotted)
    } else {
        ("replica", Shape::Plain)
    };
    view.volatile = vec![
        Field::new("role", view.role),
        Field::new("operations open", node.operations.len()),
        Field::new("rounds begun", node.rounds),
    ];
    view.volatile.extend(node.operations.iter().map(operation_field));
    if let Some(made) = &node.made {
        let words = phrase!("{0} follows {1}", made.version.stamp, stamps(&made.follows));
        view.volatile.push(Field::new("last version made", words));
    }
    if let Some(answered) = &node.answered {
        let words =
            phrase!("{0}: version {1}", answered.request.operation, stamps(&answered.versions));
        view.volatile.push(Field::new("last answer", words));
    }
    view
}

/// What the page shows of a crashed node: only the contents of its disk.
pub fn disk_view(disk: &Disk) -> NodeView {
    NodeView { role: "crashed", ..disk_fields(disk) }
}

fn disk_fields(disk: &Disk) -> NodeView {
    let mut durable = vec![Field::new("starts", disk.starts)];
    let mut badges = Vec::new();
    for (key, versions) in &disk.data {
        badges.push(phrase!("{0}={1}", key, values(versions)));
        durable.push(Field::new(phrase!("version of {0}", key), stamps(versions)));
    }
    badges.truncate(BADGES_MAX);
    for ((home, key), versions) in &disk.hints {
        if badges.len() < 2 * BADGES_MAX {
            badges.push(phrase!("{0}={1} for {2}", key, values(versions), home));
        }
        let words = phrase!("{0}@{1}", values(versions), stamps(versions));
        durable.push(Field::new(phrase!("hint of {0} for {1}", key, home), words));
    }
    let all = disk.data.values().flatten();
    NodeView {
        period: all.map(|version| version.stamp.period()).max().unwrap_or(0),
        badges,
        durable,
        data: (disk.data.iter())
            .map(|(key, versions)| Field::new(&**key, values(versions)))
            .collect(),
        ..NodeView::default()
    }
}

fn operation_field(operation: &Operation) -> Field {
    let names = |nodes: &mut dyn Iterator<Item = NodeId>| {
        nodes.map(|node| node.to_string()).collect::<Vec<_>>().join(" ")
    };
    let asked = &operation.request.operation;
    let state = match &operation.phase {
        Phase::Reading(replies) => {
            phrase!("{0}: reads, heard {1}", asked, names(&mut replies.iter().map(|it| it.0)))
        }
        Phase::Repairing(replies) => {
            let heard = names(&mut replies.iter().map(|it| it.0));
            phrase!("{0}: answered, repairs, heard {1}", asked, heard)
        }
        Phase::WritingBack { found, replies } => {
            let is_there = |(_, told): &&(NodeId, Vec<Version>)| has_all(told, found);
            let current = names(&mut replies.iter().filter(is_there).map(|it| it.0));
            phrase!("{0}: repairs, up to date {1}", asked, current)
        }
        Phase::Writing { version, holders, is_answered } => {
            let copies =
                phrase!("{0} on {1}", version.stamp, names(&mut holders.iter().map(|it| it.1)));
            match is_answered {
                true => phrase!("{0}: answered, writes {1}", asked, copies),
                false => phrase!("{0}: writes {1}", asked, copies),
            }
        }
    };
    Field::new(phrase!("operation {0}", operation.number), state)
}

/// The formulas R + W > N and 2W > N, with this cluster's numbers filled in.
pub fn formulas(sizes: Sizes) -> Vec<Formula> {
    let Sizes { n, r, w, is_sloppy, is_by_time, .. } = sizes;
    let quorum = |name: &'static str, size: u32| view::Quorum { name, size };
    let sloppy = |meaning: &str| {
        phrase!("{0}; but quorums are sloppy: stand-ins count, and need not meet anybody", meaning)
    };
    let formula = |text, filled, holds, meaning: &str, quorums| Formula {
        text,
        voters: n as u16,
        filled,
        holds,
        meaning: if is_sloppy { sloppy(meaning) } else { meaning.into() },
        quorums,
    };
    let mut formulas = vec![
        formula(
            "R + W > N",
            format!("{r} + {w} > {n}").into(),
            r + w > n,
            if r + w > n {
                "any R nodes of a key share one with any W: a read meets the last completed put"
            } else {
                "R nodes need not share one with W: a read can miss a completed put"
            },
            vec![quorum("read", r), quorum("write", w)],
        ),
        formula(
            "2W > N",
            format!("2 · {w} > {n}").into(),
            2 * w > n,
            match (2 * w > n, is_by_time) {
                (false, _) => "two puts at once can complete without any node that has met both",
                (true, true) => "two puts at once meet in a node, which keeps the later timestamp",
                (true, false) => "two puts at once meet in a node, which keeps both as siblings",
            },
            vec![quorum("write", w), quorum("write", w)],
        ),
    ];
    if sizes.repairs_first {
        formulas.push(formula(
            "2R > N",
            format!("2 · {r} > {n}").into(),
            2 * r > n,
            if 2 * r > n {
                "two reads meet in a node: the later one finds what the earlier one answered"
            } else {
                "a read can miss what an earlier one answered"
            },
            vec![quorum("read", r), quorum("read", r)],
        ));
    }
    formulas
}

/// The meters that show how far the replicas agree, and whether hints are waiting for handoff.
pub fn meters(cluster: &Cluster<'_, Quorum>) -> Vec<Meter> {
    let sizes = Sizes::of(cluster.node_count(), cluster.settings);
    let keys: SortedSet<&Text> =
        cluster.ids().flat_map(|id| cluster.disk(id).data.keys()).collect();
    let (mut agree, mut of) = (0, 0);
    for &key in keys.iter() {
        let homes = sizes.homes(key);
        let held = |home: &NodeId| cluster.disk(*home).data.get(key).map_or(&[][..], |it| it);
        let mut newest = Vec::new();
        for version in homes.iter().flat_map(held) {
            add(&mut newest, version);
        }
        agree += homes.iter().filter(|home| held(home) == newest).count() as u64;
        of += homes.len() as u64;
    }
    let mut meters = Vec::new();
    if of > 0 {
        meters.push(Meter { name: "replicas that agree", value: agree, of });
    }
    // Strict quorums make no hints.
    if sizes.is_sloppy || sizes.keeps_hints {
        let value = cluster.ids().filter(|id| cluster.disk(*id).hints.is_empty()).count() as u64;
        meters.push(Meter { name: "nodes without hints", value, of: cluster.node_count().into() });
    }
    meters
}
