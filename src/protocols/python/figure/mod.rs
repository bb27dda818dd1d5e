//! The figure of a user-defined protocol: what `show(…)` asks for, or else each node's log and a table of its
//! fields. If a value has the wrong type or a function fails, that part is simply left out.

mod across;
mod arrows;
pub(super) mod datum;
pub(super) mod failure;
pub(super) mod label;
pub(super) mod lanes;
mod names;
mod panel;
pub(super) mod schedule;
pub(super) mod sentence;
mod sources;
mod summary;
mod tile;

use super::view;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{Arrangement, Chip, Group, Part, Picture, Tally, Tile};
pub use arrows::with_arrows;
use sources::{Call, Seen, Sources};
use stdx::Phrase;
use stdx::meter::Meter;

/// The maximum interpreter work for all functions of one figure, so that they cannot delay a frame.
const WORK_MAX: u64 = 400_000;

pub fn figure(seen: &Seen<'_>) -> Picture {
    let Some(code) = super::code_of(seen.disk(NodeId(0))) else { return Picture::default() };
    let _meter = Meter::start(WORK_MAX);
    let (program, design) = (&code.program, code.program.design());
    let form = |(place, handler): (usize, &language::Handler)| match handler.inputs.is_empty() {
        _ if place + design.actions >= program.commands.len() => "action",
        true => "plain",
        false => "about",
    };
    let sources = Sources::new(seen, program);
    Picture {
        names: names::names(&sources),
        is_design: design.actions > 0
            || design.has_choices
            || design.ghost.is_some()
            || program.show_calls().any(|call| Call(call).text("editor").is_some()),
        is_declared: design.is_declared,
        commands: program.commands.iter().enumerate().map(form).collect(),
        ..arranged(&sources)
    }
}

fn arranged(sources: &Sources<'_>) -> Picture {
    let seen = sources.seen;
    if seen.is_large() {
        let bare = |id| Tile { activity: computed_role(sources, id), ..Tile::of(id, Vec::new()) };
        let tiles: Vec<Tile> = seen.ids().map(bare).collect();
        return Picture { summary: summary::summary(sources, &tiles), ..Picture::default() };
    }
    let (call, word) = sources.calls("arrange").next().unwrap_or((Call::default(), "circle"));
    let word = if word == "rows" && tile::log_source(sources).is_none() { "circle" } else { word };
    let apart = seen.ids().find(|id| call.number("apart") == Some(id.0.into()));
    let arrangement = match word {
        "rows" => Arrangement::Rows,
        "tiers" => Arrangement::Tiers,
        "line" => Arrangement::Line,
        "lanes" => Arrangement::Lanes,
        "versions" => Arrangement::Versions,
        _ => Arrangement::Circle,
    };
    let mut figure =
        Picture { arrangement, tiers: vec![Phrase::default(); 2], ..Picture::default() };
    for id in seen.ids() {
        figure.tiles.push(tile(sources, id, word, apart == Some(id)));
    }
    // Where nodes may disagree, the figure shows the view of one authority: the node drawn apart, or else the
    // leader, or else n1.
    let leader = sources.leader();
    let authority = apart.or(leader).unwrap_or(NodeId(0));
    let order = match call.text("order") {
        Some(source) => members(sources, source, authority),
        None => seen.ids().filter(|id| Some(*id) != apart).map(|id| id.0).collect(),
    };
    let mut panel: Option<Part> = None;
    match word {
        "line" => figure.parts.push(across::line(sources, call, authority, &order)),
        "rows" => {
            figure.parts.extend(across::arcs(sources));
            for (id, tile) in seen.ids().zip(&mut figure.tiles) {
                let colour = call.text("colour").and_then(|it| sources.value(it, id)?.number());
                tile.colour = colour.unwrap_or(0).min(u32::MAX.into());
            }
        }
        "ring" if call.text("ticks").is_none() => {
            panel = Some(panel::node_ring(sources, &figure.tiles).into());
        }
        "ring" => panel = panel::ring(sources, call, authority, &order).map(Part::from),
        "lanes" => {
            for tile in &mut figure.tiles {
                let place = order.iter().position(|it| *it == tile.node);
                tile.tier = place.map_or(0, |place| place as u16 + 1);
            }
        }
        "circle" => {
            centre_hub(sources, &mut figure.tiles);
            let matrix = sources.calls("matrix").next();
            panel = matrix.map(|(call, source)| panel::matrix(sources, call, source).into());
        }
        _ => {}
    }
    // While keys move between nodes, the completed writes that stored them no longer matter, so their clients
    // count as bystanders.
    if matches!(&panel, Some(Part::Ring(ring)) if ring.ticks.iter().any(|it| it.former.is_some())) {
        figure.add_bystanders(
            seen.quiet_clients(|it| it.completion.is_some() && !it.operation.is_read()),
        );
    }
    if let Some(panel) = panel {
        panel::chips(sources, call, &panel, &mut figure.tiles);
        (figure.arrangement, figure.parts) = (Arrangement::Panel, vec![panel]);
    }
    for (call, source) in sources.calls("group") {
        let name = call.text("name").unwrap_or(source).to_owned();
        let nodes = members(sources, source, authority);
        figure.parts.push(Group { name: name.into(), nodes, ..Group::default() }.into());
    }
    for (call, source) in sources.calls("mark") {
        across::marks(sources, call.text("name").unwrap_or(source), source, leader, &mut figure);
    }
    figure.parts.extend(across::track(sources, authority));
    figure.summary = summary::summary(sources, &figure.tiles);
    figure
}

/// Names the clients' latest operations as `show(request = …)` asks.
fn label_requests(figure: &mut Picture, seen: &Seen<'_>) {
    let Some(code) = super::code_of(seen.disk(NodeId(0))) else { return };
    for (_, record) in seen.history().latest_records() {
        if let Some(text) = label::of_request(&code.program, &record.operation) {
            figure.client(record.client.0).request = vec![text];
        }
    }
}

/// If one node has a different role from all the others, gives it the middle lane, so that its messages cross
/// fewer others.
fn centre_hub(sources: &Sources<'_>, tiles: &mut [Tile]) {
    let (count, role) = (tiles.len(), |node| sources.declared_role(node));
    let odd: Vec<usize> = (0..count).filter(|node| role(*node) != role(count / 2)).collect();
    let (&[hub], 3..) = (&odd[..], count) else { return };
    if (1..count - 1).contains(&hub) {
        return;
    }
    // Lanes are sorted by tier, and within a tier by node.
    for (node, tile) in tiles.iter_mut().enumerate() {
        let is_early = if hub == 0 { node <= count / 2 } else { node < count / 2 };
        tile.tier = (is_early == (node == hub)).into();
    }
}

fn tile(sources: &Sources<'_>, id: NodeId, arrangement: &str, is_apart: bool) -> Tile {
    let is_row = arrangement == "rows";
    let log = tile::log(sources, id).filter(|_| !(is_row && is_apart));
    let has_table = !is_row || is_apart || sources.calls("table").next().is_some();
    let table = has_table.then(|| tile::table(sources, id)).flatten();
    // If the protocol asks for a table but not for a log, the default log is left out, since the table shows
    // its content.
    let has_log =
        is_row || sources.calls("log").next().is_some() || sources.calls("table").next().is_none();
    let parts =
        [table, log.filter(|_| has_log).map(Part::from), tile::tally(sources, id).map(Part::from)];
    let mut tile = Tile::of(id, parts.into_iter().flatten().collect());
    tile.tier = (!is_row && !is_apart).into();
    tile.is_hub = is_row && sources.leads(id);
    tile.activity = computed_role(sources, id);
    tile.editor = tile::editor(sources, id);
    if let Some(declared) = sources.declared_role(id.index()) {
        let field = || Some(sources.value(view::role_field(sources.program)?, id)?.words(false));
        tile.activity = Some(match tile.activity.take().or_else(field) {
            Some(own) if !own.is_empty() && own != declared => {
                Phrase::join(vec![declared.into(), own], " · ")
            }
            _ => declared.into(),
        });
    }
    if sources.seen.node(id).is_some_and(|node| node.failure.is_some()) {
        tile.activity = Some("handler failed".into());
    }
    let period = view::period_field(sources.program).and_then(|name| sources.field(name));
    let is_volatile = period.is_some_and(|place| !sources.program.fields[place].is_durable);
    if is_volatile && sources.seen.node(id).is_none() {
        tile.chip = Chip::None;
    }
    if sources.seen.disk(id).is_liar {
        // A Byzantine node's fields mean nothing, so its parts are emptied. They stay in place to keep the
        // layout.
        for part in &mut tile.parts {
            match part {
                Part::Table(table) => table.rows.clear(),
                Part::Log(log) => log.entries.clear(),
                Part::Tally(tally) => *tally = Tally::new(&tally.name, 0, NodeSet::default()),
                _ => {}
            }
        }
        (tile.activity, tile.chip) = (Some("Byzantine".into()), Chip::None);
    }
    tile
}

/// A node's role, where a function gives it and not a field.
fn computed_role(sources: &Sources<'_>, id: NodeId) -> Option<Phrase> {
    let (_, source) = sources.calls("role").find(|(_, source)| sources.field(source).is_none())?;
    Some(sources.value(source, id)?.words(false))
}

/// The nodes that a field or function names at a node.
fn members(sources: &Sources<'_>, source: &str, id: NodeId) -> Vec<u16> {
    let nodes = sources.value(source, id).map(|nodes| nodes.nodes(sources.count()));
    nodes.into_iter().flatten().map(|id| id.0).collect()
}
