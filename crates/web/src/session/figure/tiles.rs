//! Completes a picture's tiles (the boxes that represent nodes): fills in what the protocol left unspecified
//! from the nodes' views, and assigns all ids.

use std::sync::Arc;

use consensus_playground::model::ids::NodeId;
use consensus_playground::model::picture::{
    CellState, Chip, NodePicture, Part, Picture, Tile, shorter,
};
use consensus_playground::model::view::Shape;
use consensus_playground::protocol::Opaque;
use consensus_playground::protocol::observation::Observed;
use consensus_playground::world::World;
use stdx::Phrase;

/// The default contents of a node's tiles. They are costly to compute, so they are cached until the node's
/// state changes.
#[derive(Default)]
pub(super) struct TileDefaults {
    state: Option<Opaque>,
    role: &'static str,
    shape: Shape,
    period: u64,
    picture: NodePicture,
}

impl TileDefaults {
    fn update(&mut self, world: &World, id: NodeId) {
        let state = Observed::node(world, id);
        if !state.zip(self.state.as_ref()).is_some_and(|(new, old)| Arc::ptr_eq(new, old)) {
            let view = world.node_view(id);
            (self.role, self.shape, self.period) = (view.role, view.shape, view.period);
            (self.state, self.picture) = (state.cloned(), world.node_picture(id));
        }
    }
}

/// Adds a default tile for each node that has none, and fills in each tile's id, status, epoch and role.
pub(super) fn resolve(picture: &mut Picture, world: &World, defaults: &mut Vec<TileDefaults>) {
    defaults.resize_with(world.config().nodes.into(), TileDefaults::default);
    for (id, own) in (0..).map(NodeId).zip(defaults.iter_mut()) {
        own.update(world, id);
        if picture.tiles.len() == id.index() {
            picture.tiles.push(Tile::of(id, own.picture.default_parts()));
        }
    }
    let twins: Vec<u16> = picture.tiles[defaults.len()..].iter().map(|tile| tile.node).collect();
    for (index, tile) in picture.tiles.iter_mut().enumerate() {
        let own = &defaults[usize::from(tile.node)];
        let is_running = own.state.is_some();
        tile.id = format!("tile{index}");
        tile.is_aside = tile.leads == Some(false);
        tile.is_leader = is_running && tile.leads.unwrap_or(own.shape == Shape::Double);
        tile.is_candidate = is_running
            && tile.leads.is_none()
            && matches!(own.shape, Shape::Dashed | Shape::Dotted);
        let activity = tile.activity.as_ref().unwrap_or(&own.picture.activity);
        // A node that appears in several tiers has several tiles, and its role would not describe each of
        // them.
        let has_role =
            !twins.contains(&tile.node) && !tile.activity.as_ref().is_some_and(Phrase::is_empty);
        let name = picture.names.get(usize::from(tile.node)).map_or("", Phrase::as_str);
        let activity = activity.part(without_role(activity.as_str(), name));
        if !activity.is_empty() {
            tile.status.insert(0, activity.clone());
        }
        if has_role && !without_role(own.role, name).is_empty() && activity != own.role {
            tile.status.push(own.role.into());
        }
        match &mut tile.chip {
            Chip::Period { .. } if world.descriptor().period.is_empty() => tile.chip = Chip::None,
            Chip::Period { period } => *period = own.period,
            _ => {}
        }
    }
}

/// Removes a role that the node's name already states: beside the name “app 2”, the status “app · waiting”
/// becomes “waiting”. The default role “node” is removed beside any name.
fn without_role<'a>(status: &'a str, name: &str) -> &'a str {
    let (role, rest) = status.split_once(" · ").unwrap_or((status, ""));
    match name.strip_prefix(role).map(str::as_bytes) {
        Some([] | [b' ', b'1'..=b'9', ..]) => rest,
        _ if role == "node" && !name.is_empty() => rest,
        _ => status,
    }
}

/// Assigns an id to each part of the picture, and resolves the nodes of each group to tile indexes.
pub(super) fn complete_parts(picture: &mut Picture) {
    for tile in &mut picture.tiles {
        complete(&mut tile.parts, &tile.id);
    }
    let mut parts = std::mem::take(&mut picture.parts);
    complete(&mut parts, "figure");
    for part in &mut parts {
        let Part::Group(group) = part else { continue };
        for &node in &group.nodes {
            let is_member = |it: &Tile| it.node == node && it.tier == group.tier && !it.is_unused;
            let tile = picture.tiles.iter().position(is_member);
            group.members.push(tile.map_or(picture.anchor(node), |index| index as u16));
        }
    }
    picture.parts = parts;
}

fn complete(parts: &mut [Part], owner: &str) {
    let mut earlier = Vec::new();
    for part in parts {
        // Groups appear and disappear, so a group's id is based on its colour to stay stable between steps.
        let colour = if let Part::Group(group) = part { group.colour } else { 0 };
        let (kind, id) = part.kind_and_id();
        let position = earlier.iter().filter(|other| **other == (kind, colour)).count();
        earlier.push((kind, colour));
        *id = format!("{owner}.{kind}{colour}.{position}");
        match part {
            Part::Tally(tally) => {
                tally.is_reached = tally.is_won || (1..=tally.count).contains(&tally.slots)
            }
            Part::Table(table) => {
                for (index, row) in table.rows.iter_mut().enumerate() {
                    row.id = format!("{}.{index}", table.id);
                }
            }
            Part::Log(log) => {
                for entry in &mut log.entries {
                    let suffix = if entry.state == CellState::Gone { ".gone" } else { "" };
                    entry.id = format!("{}.{}{suffix}", log.id, entry.first);
                    if !entry.note.is_empty() {
                        entry.note_lines = shorter::pieces(entry.note.as_str())
                            .into_iter()
                            .map(|it| entry.note.excerpt(it))
                            .collect();
                    }
                }
            }
            _ => {}
        }
    }
}
