//! The released figure, made from a picture as its protocol has described it.

use super::CellState::{Bad, Gone, Missing, Now, Open, Settled};
use super::{Cell, CellState, Figure, Part, PartKind, Tile};
use crate::model::ids::{ClientId, Endpoint};
use crate::model::picture::{
    self as typed, Chip, MarkState, Picture, StepState, TableStyle, TraceKind,
};
use stdx::worded;

impl Figure {
    pub(crate) fn of(picture: Picture) -> Self {
        let mut figure = Figure {
            arrows: arrows(&picture),
            parts: parts(&picture.parts, &picture),
            ..Figure::default()
        };
        if picture.has_groups {
            let lowest_tier = picture.tiers.len().saturating_sub(1) as u64;
            add(&mut figure.parts, PartKind::Group, ["", ""], lowest_tier, Settled);
        }
        for own in &picture.tiles {
            figure.tiles.push(tile(own, &picture));
            if own.is_byzantine {
                figure.byzantine.push(own.node);
            }
        }
        let has_numbers = |part: &typed::Part| match part {
            typed::Part::Track(track) => track.steps.iter().any(|it| it.number.is_some()),
            _ => false,
        };
        for (kind, style) in (0..).zip(&picture.kinds) {
            if let Some((sender, receiver)) = style.sender_tier.zip(style.receiver_tier) {
                figure.routes.push(vec![sender, receiver]);
            } else if picture.parts.iter().any(has_numbers) {
                figure.routes.push(vec![0, 0, style.step.unwrap_or(0)]);
            }
            if style.is_background {
                figure.background.push(kind);
            }
        }
        for (index, client) in (0..).zip(&picture.clients) {
            figure.requests.push(longest(&client.request).to_owned());
            if client.is_bystander {
                figure.bystanders.push(index);
            }
        }
        let Picture { arrangement, tiers, summary, is_design, is_declared, commands, .. } = picture;
        Figure { arrangement, tiers, summary, is_design, is_declared, commands, ..figure }
    }
}

fn longest(texts: &[String]) -> &str {
    texts.first().map_or("", |text| text)
}

fn shortest(texts: &[String]) -> &str {
    texts.last().map_or("", |text| text)
}

/// A text behind the sign of its step: `❶ initialise`.
fn numbered(step: Option<u16>, text: &str) -> String {
    let sign = step.and_then(|step| char::from_u32(u32::from('❶') + u32::from(step) - 1));
    sign.map_or_else(|| text.to_owned(), |sign| format!("{sign} {text}"))
}

/// Adds an empty part, and returns its cells.
#[inline(never)]
fn add<'a>(
    parts: &'a mut Vec<Part>,
    kind: PartKind,
    [name, note]: [&str; 2],
    size: u64,
    state: CellState,
) -> &'a mut Vec<Cell> {
    let (name, note) = (name.to_owned(), note.to_owned());
    &mut parts.push_mut(Part { kind, name, note, size, state, cells: Vec::new() }).cells
}

#[inline(never)]
fn put(
    cells: &mut Vec<Cell>,
    [at, to]: [u64; 2],
    [text, note]: [&str; 2],
    colour: u64,
    state: CellState,
) {
    cells.push(Cell { at, to, text: text.to_owned(), note: note.to_owned(), colour, state });
}

fn tile(tile: &typed::Tile, picture: &Picture) -> Tile {
    let (chip, long_chip) = match &tile.chip {
        Chip::None => (Some(""), ""),
        Chip::Period { .. } => (None, ""),
        Chip::Text { texts, .. } => {
            (Some(shortest(texts)), if texts.len() > 1 { longest(texts) } else { "" })
        }
    };
    Tile {
        node: tile.node,
        tier: tile.tier.max(tile.is_hub.into()),
        status: tile.activity.clone(),
        chip: chip.map(str::to_owned),
        long_chip: long_chip.to_owned(),
        colour: tile.colour,
        leads: tile.leads,
        editor: tile.editor.clone(),
        parts: parts(&tile.parts, picture),
    }
}

fn arrows(picture: &Picture) -> Vec<Cell> {
    let mut cells = Vec::new();
    let put_labels = |cells: &mut Vec<Cell>, state| {
        for it in picture.link_labels.iter().filter(|it| it.is_muted == (state == Missing)) {
            put(cells, [it.from.0.into(), it.to.0.into()], [&it.text, ""], it.kind.into(), state);
        }
    };
    put_labels(&mut cells, Open);
    for trace in &picture.traces {
        let state = match trace.kind {
            TraceKind::Delivered | TraceKind::Counted => Settled,
            TraceKind::Current => Now,
            TraceKind::Lost => Gone,
            TraceKind::Blocked => Bad,
            TraceKind::Waiting => Open,
        };
        let (text, kind) =
            (numbered(trace.step, trace.label.text()), trace.message_kind.unwrap_or(0));
        put(&mut cells, [trace.from.into(), trace.to.into()], [&text, ""], kind.into(), state);
    }
    for (client, id) in picture.clients.iter().zip(0..).filter(|(it, _)| !it.warning.is_empty()) {
        let endpoint = Endpoint::Client(ClientId(id)).code();
        put(&mut cells, [endpoint.into(); 2], [&client.warning, ""], 0, Bad);
    }
    put_labels(&mut cells, Missing);
    cells
}

fn parts(all: &[typed::Part], picture: &Picture) -> Vec<Part> {
    let mut parts = Vec::new();
    for part in all {
        match part {
            typed::Part::Table(it) => table(&mut parts, it),
            typed::Part::Track(it) => track(&mut parts, it),
            typed::Part::Group(it) => group(&mut parts, it),
            typed::Part::Race(it) => race(&mut parts, it),
            typed::Part::Mark(it) => mark(&mut parts, it),
            typed::Part::Tree(it) => tree(&mut parts, it),
            typed::Part::Ring(it) => ring(&mut parts, it),
            typed::Part::Matrix(it) => matrix(&mut parts, it),
            typed::Part::Log(log) => {
                let cells =
                    add(&mut parts, PartKind::Log, [&log.name, &log.summary], log.offset, Settled);
                for it in &log.entries {
                    put(cells, [it.first, it.last], [&it.text, &it.note], it.colour, it.state);
                }
            }
            typed::Part::Tally(tally) => {
                let (slots, state) = (tally.slots.into(), if tally.is_won { Now } else { Settled });
                let cells =
                    add(&mut parts, PartKind::Tally, [&tally.name, tally.answer], slots, state);
                for voter in &tally.voters {
                    put(cells, [(*voter).into(), 0], ["", ""], tally.colour, Settled);
                }
            }
            typed::Part::Headings(headings) => {
                let cells = add(&mut parts, PartKind::Log, [&headings.name, ""], 0, Settled);
                for (index, it) in (1..).zip(&headings.columns) {
                    put(cells, [index; 2], [it.text(), shortest(&it.texts)], 0, Settled);
                }
            }
            typed::Part::Arcs(arcs) => {
                let cells =
                    add(&mut parts, PartKind::Arcs, [&arcs.name, ""], arcs.node.into(), Settled);
                for it in &arcs.links {
                    put(cells, [it.from, it.to], ["", ""], 0, Settled);
                }
            }
            typed::Part::Order(order) => {
                let cells = add(&mut parts, PartKind::Order, ["", ""], 0, Settled);
                for it in &order.members {
                    put(cells, [it.node.into(), 0], [&it.text, &it.note], 0, Settled);
                }
            }
            typed::Part::NodeRing(_) => {
                let cells = add(&mut parts, PartKind::Order, ["", ""], 0, Settled);
                for it in &picture.tiles {
                    put(cells, [it.node.into(), 0], ["", ""], 0, Settled);
                }
            }
        }
    }
    parts
}

fn table(parts: &mut Vec<Part>, table: &typed::Table) {
    let state = match table.style {
        TableStyle::Remarks => Settled,
        TableStyle::Values => Now,
        TableStyle::Columns => Open,
    };
    let cells = add(parts, PartKind::Table, ["", ""], table.capacity, state);
    for row in &table.rows {
        let separator = if row.version.is_empty() { "" } else { ": " };
        let text = format!("{}{separator}{}", row.version, row.text);
        put(
            cells,
            [0; 2],
            [row.given.as_ref().unwrap_or(&text), &numbered(row.step, &row.note)],
            row.colour,
            row.state,
        );
    }
}

fn track(parts: &mut Vec<Part>, track: &typed::Track) {
    let cells = add(parts, PartKind::Track, ["", ""], 0, Settled);
    for step in &track.steps {
        let state = match step.state {
            StepState::Done | StepState::Failed => Settled,
            StepState::Current => Now,
            StepState::Stuck => Bad,
            StepState::Pending => Missing,
            StepState::Lost => Gone,
        };
        let (state, colour) = step.given.unwrap_or((state, 0));
        put(cells, [0; 2], [&numbered(step.number, &step.text), &step.note], colour, state);
    }
}

fn group(parts: &mut Vec<Part>, group: &typed::Group) {
    let state = match (group.is_bad, group.is_open) {
        (true, _) => Bad,
        (false, true) => Open,
        (false, false) => Settled,
    };
    let size = group.index.unwrap_or(group.tier.into());
    let cells = add(parts, PartKind::Group, [&group.name, &group.note], size, state);
    let reason =
        group.overlap.as_ref().map(|it| worded!("{0} {1}", it.title, it.text)).unwrap_or_default();
    for node in &group.nodes {
        put(cells, [(*node).into(), 0], ["", &reason], group.colour, Settled);
    }
}

fn race(parts: &mut Vec<Part>, race: &typed::Race) {
    let cells =
        add(parts, PartKind::Race, [&race.name, &race.note], race.frozen_ms.unwrap_or(0), Settled);
    for timer in &race.timers {
        let state = match (timer.is_winner, timer.due_ms) {
            (true, _) => Now,
            (false, 0) => Missing,
            (false, _) => Open,
        };
        put(cells, [timer.armed_ms, timer.due_ms], [&timer.text, &timer.note], 0, state);
    }
    for mark in &race.marks {
        put(cells, [mark.node.into(), mark.ms], [&mark.text, ""], 0, Settled);
    }
}

fn mark(parts: &mut Vec<Part>, mark: &typed::Mark) {
    let state = match mark.state {
        MarkState::Settled => Settled,
        MarkState::Open => Open,
        MarkState::Bad => Bad,
    };
    let cells = add(parts, PartKind::Mark, [&mark.name, ""], mark.index, state);
    if !mark.legend_before.is_empty() {
        put(cells, [0; 2], [&mark.legend_before, ""], 0, Open);
    }
    for legend in &mark.legend_after {
        put(cells, [1; 2], [legend, ""], 0, Open);
    }
}

fn tree(parts: &mut Vec<Part>, tree: &typed::Tree) {
    let cells = add(parts, PartKind::Log, ["", ""], 0, Settled);
    for (level, text) in (1..).zip(&tree.levels) {
        put(cells, [level; 2], [text, ""], level, Settled);
    }
    let cells = add(parts, PartKind::Arcs, [&tree.root_label, ""], 0, Settled);
    for edge in &tree.edges {
        put(cells, [edge.from.into(), edge.to.into()], ["", ""], edge.level, Settled);
    }
}

fn ring(parts: &mut Vec<Part>, ring: &typed::Ring) {
    let cells = add(parts, PartKind::Ring, ["", ""], 0, Settled);
    for (index, tick) in (0..).zip(&ring.ticks) {
        put(cells, [index; 2], [&tick.text, ""], tick.colour, Settled);
    }
    let cells = add(parts, PartKind::Ring, ["", ""], 0, Settled);
    for (index, tick) in (0..).zip(&ring.ticks) {
        if let Some(former) = &tick.former {
            put(cells, [index; 2], [&former.text, ""], former.colour, Gone);
        }
    }
    let cells = add(parts, PartKind::Keys, [&ring.title, &ring.note], 0, Settled);
    for key in &ring.keys {
        put(cells, [key.tick; 2], [&key.text, ""], key.colour, Settled);
    }
    let cells = add(parts, PartKind::Order, ["", ""], 0, Settled);
    for member in &ring.members {
        put(cells, [member.node.into(), member.tick], ["", ""], member.colour, Settled);
    }
}

fn matrix(parts: &mut Vec<Part>, matrix: &typed::Matrix) {
    let count = matrix.rows.len() as u64;
    let cells = add(parts, PartKind::Matrix, [&matrix.name, ""], count, Settled);
    let put_cell = |cells: &mut Vec<Cell>, position, it: &typed::MatrixCell| {
        put(cells, position, [longest(&it.texts), shortest(&it.notes)], it.colour, it.state);
    };
    put_cell(cells, [count + 1, 0], &matrix.truth.heading);
    for ((index, row), truth) in (1..).zip(&matrix.rows).zip(&matrix.truth.cells) {
        put(cells, [0, index], [longest(&row.heading.texts), "about"], 0, Settled);
        put_cell(cells, [index, 0], &row.heading);
        put_cell(cells, [count + 1, index], truth);
        for (column, belief) in (1..).zip(&row.cells) {
            put_cell(cells, [index, column], belief);
        }
    }
}
