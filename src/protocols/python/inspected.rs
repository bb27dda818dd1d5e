//! The values of nodes and messages as the inspector shows them: with names for nodes and requests, and
//! without the notation of the language.

use std::sync::Arc;

use language::{Graph, Object, Program, Value};

use super::figure::datum::Datum;
use super::node_names::holds_nodes;
use super::state::Message;
use super::view::DATA;
use crate::model::ids::{CLIENTS_MAX, ClientId, NodeId};
use crate::model::view::{Field, NodeView};

/// The maximum numbers of members of one collection, and of values in a whole field, that are formatted.
const MEMBERS_MAX: usize = 64;
const VALUES_MAX: usize = 512;
/// Collections nested deeper than this are left out, because a value may contain itself.
const DEPTH_MAX: u8 = 4;
/// The keywords of `show(…)` that name a collection of nodes, or a dictionary with nodes as its keys.
const OF_NODES: [&str; 5] = ["node", "tally", "group", "order", "matrix"];

/// Replaces the Python notation of the values in a node's view with the inspector's formatting.
pub fn put_in_words(view: &mut NodeView, program: &Program, state: &Arc<Graph>, nodes: u16) {
    let words = |datum: &Datum, is_nodes| worded(program, nodes, datum, is_nodes);
    for (place, field) in program.fields.iter().enumerate() {
        let Some(datum) = Datum::field(program, state, place) else { break };
        let is_nodes = names_nodes(program, &field.name, &datum);
        for row in view.durable.iter_mut().chain(&mut view.volatile) {
            if row.name == *field.name {
                row.value = words(&datum, is_nodes).into();
            }
        }
        for log in view.logs.iter_mut().filter(|log| *log.title == *field.name) {
            for cell in &mut log.cells {
                if let Some((_, entry)) = datum.pair(cell.index as usize - 1) {
                    cell.text = words(&entry, false).into();
                }
            }
        }
        if DATA.contains(&&*field.name) && datum.is_dictionary() {
            for (key, value) in (0..view.data.len()).map_while(|at| datum.pair(at)) {
                // The view's rows are named by the key as the program prints it, so a node id must be looked
                // up as a number.
                let number = key.number().filter(|_| key.is_node());
                let key = number.map_or_else(|| words(&key, false), |it| it.to_string());
                if let Some(row) = view.data.iter_mut().find(|row| row.name == key) {
                    row.value = words(&value, false).into();
                }
            }
        }
    }
}

/// Replaces the Python notation of a message's fields with the inspector's formatting.
pub fn put_fields_in_words(fields: &mut [Field], message: &Message, nodes: u16) {
    let program = &message.code.program;
    for (field, datum) in fields.iter_mut().zip(Datum::fields_of(message)) {
        field.value =
            worded(program, nodes, &datum, names_nodes(program, field.name.as_str(), &datum))
                .into();
    }
}

/// True if the numbers in a field are node ids. For a dictionary, a conventional field name is not enough:
/// `show(…)` must say so.
pub fn names_nodes(program: &Program, field: &str, datum: &Datum) -> bool {
    let is_field = |value: &Value| matches!(value, Value::Text(name) if **name == *field);
    let mut shown = program.show_calls().flatten();
    match datum.object() {
        Some(_) if shown.any(|it| OF_NODES.contains(&&*it.0) && is_field(&it.1)) => true,
        object => !datum.is_dictionary() && holds_nodes(program, field, object.is_some()),
    }
}

pub fn worded(program: &Program, nodes: u16, datum: &Datum, is_nodes: bool) -> String {
    let has_clients = !program.operations.is_empty();
    Wording { program, nodes, has_clients, left: VALUES_MAX }.words(datum, is_nodes, 0)
}

struct Wording<'a> {
    program: &'a Program,
    nodes: u16,
    has_clients: bool,
    /// How many more values may be formatted.
    left: usize,
}

impl<'a> Wording<'a> {
    /// Formats a value. With `is_nodes`, numbers are shown as node names; in a dictionary this applies to the
    /// keys.
    fn words(&mut self, datum: &Datum, is_nodes: bool, depth: u8) -> String {
        self.left = self.left.saturating_sub(1);
        if let Some(request) = self.request(datum, depth) {
            return request;
        }
        match &datum.value {
            Value::Int(number)
                if (is_nodes || datum.is_node()) && (0..self.nodes.into()).contains(number) =>
            {
                NodeId(*number as u16).to_string()
            }
            Value::Text(text) if !text.is_empty() => text.to_string(),
            Value::Int(_) | Value::Bool(_) => datum.words_within(false, 0),
            Value::Object(_) if depth == DEPTH_MAX => "…".to_owned(),
            Value::Object(_) if let Some(record) = self.record(datum, depth) => record,
            Value::Object(_) if datum.len() > 0 => self.members(datum, is_nodes, depth),
            Value::Text(_) => "“”".to_owned(),
            // Inside a collection a dash is used, because the word “none” could not be translated there.
            _ if depth > 0 => "–".to_owned(),
            _ => "none".to_owned(),
        }
    }

    /// The name and the fields of a value's dataclass.
    fn class_of(&self, datum: &Datum) -> Option<(&'a str, &'a [Arc<str>])> {
        let Object::Record(kind, _) = datum.object()? else { return None };
        self.program.dataclasses().find(|it| it.0 == *kind).map(|it| (it.1, it.2))
    }

    /// Formats a dataclass instance, such as `Vote(term 1 · by n2)`.
    fn record(&mut self, datum: &Datum, depth: u8) -> Option<String> {
        let (name, fields) = self.class_of(datum)?;
        if self.left == 0 {
            return Some(format!("{name}(…)"));
        }
        let values = fields.iter().zip(datum.first(fields.len()));
        let all = values
            .map(|(field, value)| format!("{field} {}", self.words(&value, false, depth + 1)));
        Some(format!("{name}({})", all.collect::<Vec<_>>().join(" · ")))
    }

    fn members(&mut self, datum: &Datum, is_nodes: bool, depth: u8) -> String {
        let mut all = Vec::new();
        while let Some((key, value)) = datum.pair(all.len()) {
            if all.len() == MEMBERS_MAX || self.left == 0 {
                break;
            }
            let is_node = is_nodes && !datum.is_dictionary() && value.object().is_none();
            let mut words = self.words(&value, is_node, depth + 1);
            // Without brackets, the members of two collections would run together.
            let is_alike =
                (datum.is_tuple() || !value.is_tuple()) && self.class_of(&value).is_none();
            if value.len() > 1 && is_alike && self.request(&value, depth + 1).is_none() {
                words = format!("({words})");
            }
            if datum.is_dictionary() {
                words = format!("{}: {words}", self.words(&key, is_nodes, depth + 1));
            }
            all.push(words);
        }
        all.extend((all.len() < datum.len()).then(|| "…".to_owned()));
        all.join(if datum.is_tuple() { " · " } else { ", " })
    }

    /// Formats a request id, which handlers get as four numbers: `A #2` is the second request of client A. In
    /// a cluster of four nodes a top-level field is not formatted like this, since it may hold one number per
    /// node.
    fn request(&self, datum: &Datum, depth: u8) -> Option<String> {
        if !(self.has_clients && (self.nodes != 4 || depth > 0) && datum.is_client()) {
            return None;
        }
        let number = |place| datum.pair(place)?.1.number();
        let client = u8::try_from(number(0)?).ok().filter(|client| *client < CLIENTS_MAX)?;
        let sequence = number(2).filter(|sequence| *sequence > 0)?;
        Some(format!("{} #{sequence}", ClientId(client)))
    }
}
