//! The view of a user-defined protocol's nodes and messages. A field with a conventional name, such as
//! `role`, is displayed accordingly; `show(role = "…")` and similar calls do the same for fields with other
//! names.

use language::{Graph, Item, Program};
use stdx::Phrase;

use super::figure::{self, datum::Datum};
use super::node_names::named;
use super::state::{Disk, Message, Node};
use crate::model::picture::{NodePicture, StoredValue};
use crate::model::view::{
    Field, LOG_CELLS_MAX, LogCell, LogView, MessageLabel, NodeView, Shape, WholeLog,
};
use crate::protocols::interned;

const ROLES: &[&str] = &["role", "state", "status", "mode"];
const PERIODS: &[&str] = &["term", "ballot", "view", "epoch", "round"];
const LOGS: &[&str] = &["log", "entries"];
const COMMITTED: &[&str] =
    &["committed", "commit", "commit_index", "high_watermark", "commit_number"];
pub const DATA: &[&str] = &["data", "store", "values", "registers"];
const BADGES: &[&str] = &["value", "total", "count", "leader", "holder"];
pub const LEADS: &[&str] = &["leader", "primary", "coordinator", "master", "holder"];
const TRIES: &[&str] = &["candidate", "proposer", "waiting", "preparing"];
/// The longest badge, in characters.
const BADGE_CHARS_MAX: usize = 14;
/// The maximum length of a field on a card, in characters, and the maximum number of such fields.
const CELL_CHARS_MAX: usize = 22;
const CELLS_MAX: usize = 3;
/// The printed forms of values that count as empty.
const EMPTY: [&str; 4] = ["None", "[]", "{}", "set()"];

/// The indexes of the fields that `show(…)` names for the keyword `word`, or else of the first field with one
/// of the `usual` names (for badges, all such fields).
fn places<'a>(program: &'a Program, word: &'a str, usual: &'a [&str]) -> Vec<usize> {
    let place = |name: &str| program.fields.iter().position(|field| *field.name == *name);
    let said = program.shown.iter().filter(|(shown, _)| **shown == *word);
    let said: Vec<usize> = said.filter_map(|(_, field)| place(field)).collect();
    if !said.is_empty() {
        return said;
    }
    let most = if word == BADGE { usual.len() } else { 1 };
    usual.iter().filter_map(|name| place(name)).take(most).collect()
}

const BADGE: &str = "badge";

/// The name of the field that counts terms, ballots or views.
pub fn period_field(program: &Program) -> Option<&str> {
    first_field(program, "period", PERIODS)
}

/// The name of the field that holds the role.
pub fn role_field(program: &Program) -> Option<&str> {
    first_field(program, "role", ROLES)
}

/// The name of the field that is a log.
pub fn log_field(program: &Program) -> Option<&str> {
    first_field(program, "log", LOGS)
}

/// The name of the field that counts the committed entries.
pub fn committed_field(program: &Program) -> Option<&str> {
    first_field(program, "", COMMITTED)
}

fn first_field<'a>(program: &'a Program, word: &str, usual: &[&str]) -> Option<&'a str> {
    Some(&program.fields[*places(program, word, usual).first()?].name)
}

/// A field's value for figures and step descriptions, with node names in place of numbers. A scenario's
/// `expect` uses the value as the program has it.
pub fn shown_value(program: &Program, state: &Graph, place: usize) -> String {
    named(program, &program.fields[place].name, program.printed(state, place + 1))
}

/// The name of a running node's role, and its outline.
pub fn role_and_shape(node: &Node) -> (&'static str, Shape) {
    if node.is_liar {
        return ("liar", Shape::Plain);
    }
    let (program, state) = (&node.code.program, &node.state);
    let role =
        places(program, "role", ROLES).first().map(|place| program.printed(state, place + 1));
    match role.and_then(|role| interned::role(&role)).unwrap_or("node") {
        role if LEADS.contains(&role) => (role, Shape::Double),
        role if TRIES.contains(&role) => (role, Shape::Dashed),
        role => (role, Shape::Plain),
    }
}

/// The view of a running node.
pub fn node_view(node: &Node) -> NodeView {
    let (role, shape) = role_and_shape(node);
    if node.is_liar {
        return NodeView { role, shape, ..NodeView::default() };
    }
    let mut view = NodeView { role, shape, ..fields_view(&node.code.program, &node.state) };
    if let Some(failure) = &node.failure {
        view.volatile.push(Field::new("failed", failure));
    }
    view
}

/// The picture of a running node, or of the disk that a crashed one has left.
pub fn node_picture(disk: &Disk, node: Option<&Node>) -> NodePicture {
    let mut picture = contents(disk, node);
    if node.is_some_and(|node| !node.is_liar && role_field(&node.code.program).is_none()) {
        // Otherwise the stage would show the role, which is only “node”.
        picture.activity = "running".into();
    }
    picture
}

/// What a node's picture shows: its log, or else the fields whose values are short and not empty.
fn contents(disk: &Disk, node: Option<&Node>) -> NodePicture {
    let (program, state) = match (node, &disk.code, &disk.state) {
        _ if disk.is_liar => return NodePicture::default(),
        (Some(node), ..) => (&node.code.program, &node.state),
        (None, Some(code), Some(state)) => (&code.program, state),
        _ => return NodePicture::default(),
    };
    let there = state.roots.len() - 1;
    if let Some(mut log) = log(program, state) {
        let field =
            places(program, "log", LOGS).first().and_then(|it| Datum::field(program, state, *it));
        for cell in &mut log.cells {
            let entry = field.as_ref().and_then(|field| field.pair(cell.index as usize - 1));
            if let Some(text) =
                entry.and_then(|(_, entry)| brief(program, &entry, cell.text.as_str()))
            {
                cell.text = text.into();
            }
        }
        return NodePicture::of_log(log);
    }
    let said = places(program, "role", ROLES).into_iter().chain(places(program, "period", PERIODS));
    let said: Vec<usize> = said.collect();
    let badges = places(program, BADGE, &[]);
    let is_shown = |place: &usize| match badges.is_empty() {
        true => !said.contains(place),
        false => badges.contains(place),
    };
    let cell = |place: usize| {
        let value = shown_value(program, state, place);
        let text = format!("{} {value}", program.fields[place].name);
        let is_told = !EMPTY.contains(&&*value) && text.chars().count() <= CELL_CHARS_MAX;
        is_told.then_some(StoredValue::new(place as u64, "", &text, 0))
    };
    let cells = (0..there).filter(is_shown).filter_map(cell).take(CELLS_MAX);
    NodePicture::default().with_values(cells.collect())
}

/// A shorter form of a printed log entry, since a long one would not be drawn at all.
fn brief(program: &Program, entry: &Datum, printed: &str) -> Option<String> {
    if !entry.is_dictionary() && printed.chars().count() <= CELL_CHARS_MAX {
        return None;
    }
    match entry.is_tuple() && !program.operations.is_empty() {
        // The last string in a client's request is usually the value that was written.
        true => printed.rsplit('\'').nth(1).map(str::to_owned),
        false => entry.object().map(|_| entry.words_within(false, 2)),
    }
}

/// The view of a crashed node, which shows only its disk.
pub fn disk_view(disk: &Disk) -> NodeView {
    let view = match (&disk.code, &disk.state) {
        (Some(code), Some(state)) => fields_view(&code.program, state),
        _ => NodeView::default(),
    };
    NodeView { role: "crashed", ..view }
}

/// The view of the fields in a state: all fields for a running node, or the durable ones for a disk.
fn fields_view(program: &Program, state: &Graph) -> NodeView {
    let there = state.roots.len() - 1;
    let fields = program.fields.iter().enumerate().take(there);
    let (mut durable, mut volatile) = (Vec::new(), Vec::new());
    for (place, field) in fields {
        let list = if field.is_durable { &mut durable } else { &mut volatile };
        list.push(Field::new(&*field.name, program.printed(state, place + 1)));
    }
    let first = |word: &str, usual: &[&str]| {
        let place = places(program, word, usual).first().copied();
        place.filter(|place| *place < there)
    };
    let number =
        |place: usize| state.roots[place + 1].number().and_then(|it| u64::try_from(it).ok());
    let badge = |place: usize| {
        let value = shown_value(program, state, place);
        let text = Phrase::field(&program.fields[place].name, &value);
        let fits = text.as_str().chars().count() <= BADGE_CHARS_MAX;
        (place < there && fits && !EMPTY.contains(&&*value)).then_some(text)
    };
    let items = first("", DATA).and_then(|place| program.items(state, place + 1));
    let data =
        items.into_iter().flatten().filter_map(|item| Some(Field::new(item.key?, item.text)));
    NodeView {
        period: first("period", PERIODS).and_then(number).unwrap_or(0),
        badges: places(program, BADGE, BADGES).into_iter().filter_map(badge).collect(),
        durable,
        volatile,
        logs: log(program, state).into_iter().collect(),
        data: data.collect(),
        ..NodeView::default()
    }
}

/// The index of the field that is a log, its entries, and how many of them are committed.
fn entries(program: &Program, state: &Graph) -> Option<(usize, Vec<Item>, u64)> {
    let there = state.roots.len() - 1;
    let place = *places(program, "log", LOGS).first().filter(|place| **place < there)?;
    let committed = places(program, "", COMMITTED).first().copied().filter(|place| *place < there);
    let committed = committed.and_then(|place| state.roots[place + 1].number()).unwrap_or(0);
    Some((place, program.items(state, place + 1)?, u64::try_from(committed).unwrap_or(0)))
}

/// The epoch (term, ballot or view) of a log entry: the number that it begins with.
fn period(item: &Item) -> u64 {
    item.first.and_then(|first| u64::try_from(first).ok()).unwrap_or(0)
}

fn log(program: &Program, state: &Graph) -> Option<LogView> {
    let (place, items, committed) = entries(program, state)?;
    let skipped = items.len().saturating_sub(LOG_CELLS_MAX);
    let cell = |(index, item): (u64, &Item)| LogCell {
        index,
        period: period(item),
        text: item.text.clone().into(),
        committed: index <= committed,
    };
    let field = &program.fields[place];
    Some(LogView {
        title: interned::word(&field.name),
        durable: field.is_durable,
        cells: (1..).zip(&items).skip(skipped).map(cell).collect(),
        skipped: skipped as u64,
    })
}

/// The whole log, however much of it is drawn.
pub fn whole_log(disk: &Disk, node: Option<&Node>) -> Option<WholeLog> {
    let (program, state) = match node {
        Some(node) => (&node.code.program, &node.state),
        None => (&disk.code.as_ref()?.program, disk.state.as_ref()?),
    };
    let (_, items, committed) = entries(program, state)?;
    Some(WholeLog { periods: items.iter().map(period).collect(), committed })
}

/// The term, ballot or view of a message: the value of its field that has the same name as the nodes' field
/// for it.
pub fn period_of(message: &Message) -> u64 {
    let program = &message.code.program;
    let period = period_field(program).and_then(|period| {
        let fields = &program.messages[usize::from(message.held.kind)].fields;
        let place = fields.iter().position(|field| **field == *period)?;
        u64::try_from(message.held.fields.roots[place].number()?).ok()
    });
    period.unwrap_or(0)
}

/// A message's label, and its fields as the program prints them.
pub fn label(message: &Message) -> MessageLabel {
    let Message { code, held, .. } = message;
    let kind = &code.program.messages[usize::from(held.kind)];
    let names = &kind.fields;
    let field = |(place, name): (usize, &std::sync::Arc<str>)| {
        Field::new(&**name, code.program.printed(&held.fields, place))
    };
    let fields: Vec<Field> = names.iter().enumerate().map(field).collect();
    MessageLabel { short: figure::label::words(message), fields }
}
