//! How a module's nodes and messages are displayed: with Raft's views if it reports Raft's state, and
//! otherwise with the views that it supplies.

use guest::View;
use guest::wire::Value;

use super::state::{Disk, Message, Node};
use super::{Wasm, raft_mapping};
use crate::model::ids::{NodeId, RuleSet};
use crate::model::operation::Operation;
use crate::model::picture::{
    Arrangement, CellState, Entry, Log, Mark, NodePicture, Picture, Row, TableStyle, Tile, shorter,
};
use crate::model::view::{Field, LOG_CELLS_MAX, LogCell, LogView, MessageLabel, NodeView, Shape};
use crate::protocol::Protocol;
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::raft::Raft;
use crate::protocols::{interned, parts};
use stdx::{Phrase, Say, phrase};

const TRAPPED: &str = "trapped";
const TABLE_ROWS_MAX: usize = 4;
const SHORT_CHARS_MAX: usize = 120;

/// A module's text as one short line.
pub fn short(text: &str) -> String {
    let line = format!("{text:.SHORT_CHARS_MAX$}");
    line.replace(char::is_control, " ") + if line.len() < text.len() { "…" } else { "" }
}

fn fields(pairs: &[(String, String)]) -> Vec<Field> {
    pairs.iter().map(|(name, value)| Field::new(short(name), value)).collect()
}

fn shape(view: &View) -> Shape {
    match &*view.role {
        "leader" => Shape::Double,
        "candidate" => Shape::Dashed,
        _ => Shape::Plain,
    }
}

/// An operation is abbreviated as in the built-in protocols.
fn entry_text(text: &str) -> Phrase {
    let text = short(text);
    let operation = Operation::parse(&text.split(' ').collect::<Vec<_>>());
    operation.map_or_else(|_| text.said(), |operation| operation.brief())
}

/// The last entries of the log in a module's view, if it has one.
fn log(view: &View, most: usize) -> Option<LogView> {
    let log = view.log.as_ref()?;
    let hidden = log.entries.len().saturating_sub(most);
    let skipped = u64::from(log.skipped) + hidden as u64;
    let cell = |(index, (epoch, text)): (u64, &(u64, String))| LogCell {
        index,
        period: *epoch,
        text: entry_text(text),
        committed: index <= log.decided.into(),
    };
    let cells = (skipped + 1..).zip(&log.entries[hidden..]).map(cell).collect();
    Some(LogView { title: "log", durable: true, cells, skipped })
}

fn note_words(disk: &Disk) {
    if let Some(vocabulary) = disk.module.as_ref().and_then(|it| it.vocabulary.as_ref()) {
        vocabulary.note_view(&disk.view, LOG_CELLS_MAX.max(parts::LOG_CELLS_MAX as usize));
    }
}

pub fn node_view(node: &Node) -> NodeView {
    note_words(&node.disk);
    let own = &node.disk.view;
    let mut view = match node.disk.raft() {
        Some(raft) => Raft.view(raft),
        None => NodeView {
            role: interned::role(&short(&own.role)).unwrap_or("node"),
            shape: shape(own),
            period: own.epoch,
            logs: log(own, LOG_CELLS_MAX).into_iter().collect(),
            ..disk_view(&node.disk)
        },
    };
    view.volatile.extend(fields(&own.fields));
    view.data = fields(&own.data);
    if let Some(why) = &node.trap {
        (view.role, view.shape) = (TRAPPED, Shape::Dotted);
        view.volatile.insert(0, Field::new("trap", why));
    }
    view
}

pub fn disk_view(disk: &Disk) -> NodeView {
    match disk.raft() {
        Some(raft) => Raft.disk_view(&raft.disk),
        None => {
            let durable = vec![Field::new("records", disk.records.iter().len())];
            NodeView { role: "crashed", durable, ..NodeView::default() }
        }
    }
}

pub fn node_picture(local: &LocalState<'_, Wasm>) -> NodePicture {
    let LocalState { owner, rules: _, disk, node } = *local;
    let mut picture = match disk.raft() {
        // A library has no rules to switch off.
        Some(raft) => Raft.node_picture(&LocalState {
            owner,
            rules: RuleSet(!0),
            disk: &raft.disk,
            node: node.and_then(|node| node.disk.raft()),
        }),
        None => log(&disk.view, LOG_CELLS_MAX).map(NodePicture::of_log).unwrap_or_default(),
    };
    if node.is_some_and(|node| node.trap.is_some()) {
        picture.activity = TRAPPED.into();
    }
    picture
}

pub fn figure(seen: &Observation<'_, Wasm>) -> Picture {
    seen.ids().for_each(|id| note_words(seen.disk(id)));
    let mut figure = match seen.disk(NodeId(0)).raft {
        Some(_) => raft_mapping::figure(seen),
        None if seen.ids().any(|id| seen.disk(id).view.log.is_some()) => rows(seen),
        None => tables(seen),
    };
    for tile in &mut figure.tiles {
        let Some(Node { trap, disk, .. }) = seen.node(NodeId(tile.node)) else { continue };
        if trap.is_some() {
            tile.activity = Some(TRAPPED.into());
        } else if let Some((name, value)) = disk.raft().and(disk.view.fields.first()) {
            tile.activity = Some(phrase!("{0}: {1}", short(name), short(value)));
        }
    }
    figure
}

fn rows(seen: &Observation<'_, Wasm>) -> Picture {
    let (mut figure, mut decided) = (Picture::new(Arrangement::Rows), 0);
    let mut own = Vec::new();
    for id in seen.ids() {
        let (view, mut cells, mut known) = (&seen.disk(id).view, Vec::new(), 0);
        for entry in log(view, parts::LOG_CELLS_MAX as usize).into_iter().flat_map(|log| log.cells)
        {
            known = known.max(if entry.committed { entry.index } else { 0 });
            let state = if entry.committed { CellState::Settled } else { CellState::Open };
            shorter::parse_entry(cells.push_mut(Entry::new(
                entry.index,
                entry.text,
                entry.period,
                state,
            )));
        }
        decided = decided.max(known);
        own.push(seen.node(id).map(|_| known));
        let is_hub = seen.node(id).is_some() && shape(view) != Shape::Plain;
        let parts = vec![parts::no_tally(), Log::new("index", cells).into()];
        figure.tiles.push(Tile { is_hub, ..Tile::of(id, parts) });
    }
    let mark = phrase!("decided up to {0}", decided);
    figure.parts.push(Mark::new(mark, decided, own, &["dashed: not known to be decided"]).into());
    figure
}

fn tables(seen: &Observation<'_, Wasm>) -> Picture {
    let tile = |id| {
        let view = &seen.disk(id).view;
        let pairs = view.fields.iter().chain(&view.data).take(TABLE_ROWS_MAX);
        let row = |(name, value): &(String, String)| match seen.node(id) {
            Some(_) => parts::row(short(name), short(value), 0, CellState::Settled),
            None => parts::row(short(name), "", 0, CellState::Missing),
        };
        // Reserve rows for data that comes later, so that the nodes do not move when it arrives.
        let size = (view.fields.len() as u64 + seen.keys()).min(TABLE_ROWS_MAX as u64);
        let rows: Vec<Row> = pairs.map(row).collect();
        let capacity = size.max(rows.len() as u64);
        let table = parts::styled_table(TableStyle::Values, capacity, rows);
        Tile::of(id, if capacity > 0 { vec![table] } else { Vec::new() })
    };
    Picture { tiles: seen.ids().map(tile).collect(), ..Picture::default() }
}

pub fn label(message: &Message) -> MessageLabel {
    let sent = &message.sent;
    let kind = &message.module.declaration.messages[usize::from(sent.kind)];
    let text = |value: &Value| match value {
        Value::Number(number) => number.to_string(),
        Value::Text(text) => short(text),
        _ => String::new(),
    };
    let values: Vec<String> = sent.values.iter().map(text).collect();
    let named = kind.fields.iter().zip(&values).filter(|(_, value)| !value.is_empty());
    let fields = named.map(|(name, value)| Field::new(short(name), value)).collect();
    let template = if sent.label.is_empty() { &kind.name } else { &sent.label };
    if let Some(vocabulary) = &message.module.vocabulary {
        vocabulary.note(template);
        values.iter().for_each(|value| vocabulary.note_value(value));
    }
    MessageLabel {
        short: Phrase::filled(short(template).into(), values.iter().map(Phrase::from).collect()),
        fields,
    }
}
