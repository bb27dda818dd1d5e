//! A helper is a node that serves the replicas without being one, such as a controller or a view service. A
//! protocol has at most one helper, which is always node n1.

use super::text::word_and_rest;
use crate::model::ids::{Endpoint, EndpointSet, NodeId};
use crate::model::view::Shape;
use crate::scenario::{Scenario, text};
use crate::world::World;

/// The number of helpers in a cluster that has just started.
pub fn helpers_of(world: &World) -> u16 {
    let first = NodeId(0);
    let is_helper = match world.config().code() {
        Some(code) => (code.program().show_calls().flatten())
            .any(|(word, node)| **word == *"apart" && node.number() == Some(0)),
        None => !world.keeps_copy(first, "") && world.node_view(first).shape == Shape::Dotted,
    };
    u16::from(is_helper && world.config().nodes > 1)
}

/// Builds the scenario of one side of a comparison with a helper node inserted as n1, before the cluster's
/// nodes, and located in the site with index `site`. `None` if the side's protocol has no helper.
pub fn with_helper(cluster: &str, side: &str, site: usize) -> Option<Scenario> {
    let (protocol, own) = side.split_once('\n').unwrap_or((side, ""));
    let (mut source, mut sites) = (format!("{protocol}\n"), 0..);
    for line in cluster.lines() {
        source += &match word_and_rest(line) {
            ("nodes", count) => {
                format!("nodes {}", count.trim().parse::<u32>().ok()?.checked_add(1)?)
            }
            ("site", _) if sites.next() == Some(site) => renumbered(line, 1) + " n1",
            _ => renumbered(line, 1),
        };
        source.push('\n');
    }
    let header = text::parse(&(source + own)).ok()?;
    (helpers_of(&header.entry().world(header.config.clone()).ok()?) > 0).then_some(header)
}

/// Removes the helper from the node count and sites of a scenario made by [`with_helper`], so that they match
/// the comparison's. The result only describes the side, and may not be runnable.
pub(super) fn without_helper(mut header: Scenario) -> Scenario {
    let mut sites = header.config.sites.clone();
    for site in &mut sites.0 {
        site.members = moved(site.members, -1);
    }
    header.config.sites = sites;
    header.config.nodes -= 1;
    header
}

/// Shifts the id of each node in the set by `by`. Clients stay unchanged.
pub fn moved(set: EndpointSet, by: i16) -> EndpointSet {
    let nodes = set.nodes().iter().filter_map(|node| node.0.checked_add_signed(by).map(NodeId));
    set.without(set.nodes().into()).union(nodes.map(Endpoint::Node).collect())
}

/// Shifts the number of each node name in the line, such as `n2`, by `by`.
pub fn renumbered(line: &str, by: i32) -> String {
    let is_gap = |it: char| !it.is_alphanumeric() && it != '_';
    let mut text = String::new();
    for piece in line.split_inclusive(is_gap) {
        let word = piece.trim_end_matches(is_gap);
        match NodeId::from_name(word, u16::MAX) {
            Some(node) => {
                text += &format!("n{}{}", i32::from(node.0) + 1 + by, &piece[word.len()..])
            }
            None => text += piece,
        }
    }
    text
}
