//! A value of a user's program, and its formatting for display. Values may be huge or cyclic, so every
//! operation is bounded.

use std::sync::Arc;

use language::{Graph, NodeNumbers, Object, Program, Value};
use stdx::Phrase;

use super::super::state::Message;
use crate::model::ids::{NodeId, NodeSet};

/// The maximum numbers of a collection's members, and of a string's characters, that are formatted.
const WORDED_MAX: usize = 8;
const CHARS_MAX: usize = 40;
/// The most numbers that are taken from a range.
const RANGE_MAX: usize = 64;

#[derive(Clone)]
pub struct Datum {
    graph: Arc<Graph>,
    pub value: Value,
    nodes: NodeNumbers,
}

impl Datum {
    pub fn root(graph: Arc<Graph>, place: usize) -> Option<Self> {
        Some(Datum { value: graph.roots.get(place)?.clone(), graph, nodes: NodeNumbers::default() })
    }

    /// A field of a node's state.
    pub fn field(program: &Program, state: &Arc<Graph>, place: usize) -> Option<Self> {
        let nodes = program.nodes_in_field(place);
        Some(Datum { nodes, ..Datum::root(Arc::clone(state), place + 1)? })
    }

    /// Wraps a value together with the object graph that it refers to.
    pub fn new(graph: Arc<Graph>, value: Value, nodes: NodeNumbers) -> Self {
        Datum { graph, value, nodes }
    }

    /// The fields of a message.
    pub fn fields_of(message: &Message) -> impl Iterator<Item = Self> {
        let graph = Arc::new(message.held.fields.clone());
        (0..).map_while(move |place| {
            let nodes = message.code.program.nodes_in_message(message.held.kind.into(), place);
            Some(Datum { nodes, ..Datum::root(Arc::clone(&graph), place)? })
        })
    }

    fn with(&self, value: Value, nodes: NodeNumbers) -> Self {
        Datum { graph: Arc::clone(&self.graph), value, nodes }
    }

    /// True if the source code stores only node ids in this position.
    pub fn is_node(&self) -> bool {
        self.nodes.is_node()
    }

    pub fn object(&self) -> Option<&Object> {
        let Value::Object(number) = self.value else { return None };
        self.graph.objects.get(number as usize).map(|object| &**object)
    }

    pub fn len(&self) -> usize {
        self.object().map_or(0, Object::len)
    }

    pub fn number(&self) -> Option<u64> {
        self.value.number()?.try_into().ok()
    }

    pub fn is_tuple(&self) -> bool {
        matches!(self.object(), Some(Object::Tuple(_)))
    }

    /// True for a tuple or a record, whose members are the parts of one thing.
    pub fn has_parts(&self) -> bool {
        self.is_tuple() || self.object().is_some_and(Object::is_record)
    }

    pub fn is_dictionary(&self) -> bool {
        matches!(self.object(), Some(Object::Dict(_)))
    }

    /// The key and the value at an index of a collection. Except in a dictionary, the key is the index.
    pub fn pair(&self, place: usize) -> Option<(Datum, Datum)> {
        let key = Value::Int(place as i64);
        let (key, value) = match self.object()? {
            Object::List(all) | Object::Tuple(all) | Object::Set(all) | Object::Record(_, all) => {
                (key, all.get(place)?.clone())
            }
            Object::Dict(all) => all.get(place)?.clone(),
            Object::Range(from, _, step) if place < self.len().min(RANGE_MAX) => {
                (key, Value::Int(from.saturating_add(step.saturating_mul(place as i64))))
            }
            Object::Range(..) => return None,
        };
        let in_key = if self.is_dictionary() { self.nodes.key() } else { NodeNumbers::default() };
        Some((self.with(key, in_key), self.with(value, self.nodes.member(place))))
    }

    /// The first values of a collection.
    pub fn first(&self, most: usize) -> Vec<Datum> {
        (0..most).map_while(|place| Some(self.pair(place)?.1)).collect()
    }

    /// The nodes that a collection names, in its order; of a dictionary, its keys.
    pub fn nodes(&self, count: usize) -> Vec<NodeId> {
        let (mut nodes, mut seen) = (Vec::new(), NodeSet::default());
        for (key, value) in (0..RANGE_MAX).map_while(|place| self.pair(place)) {
            let number = if self.is_dictionary() { key } else { value }.number();
            if let Some(id) = number.filter(|it| *it < count as u64).map(|it| NodeId(it as u16))
                && !seen.contains(id)
            {
                seen.insert(id);
                nodes.push(id);
            }
        }
        nodes
    }

    /// Formats the value without brackets or quotation marks. The result is empty for `None` and for empty
    /// values.
    pub fn words(&self, is_nodes: bool) -> Phrase {
        super::label::phrase(self, &|_| None)
            .unwrap_or_else(|| self.words_within(is_nodes, 2).into())
    }

    /// Formats the value, leaving out collections that are nested deeper than `depth`.
    pub fn words_within(&self, is_nodes: bool, depth: u8) -> String {
        match &self.value {
            Value::None | Value::Symbolic(_) => String::new(),
            Value::Bool(is_so) => if *is_so { "yes" } else { "no" }.to_owned(),
            Value::Int(number @ 0..=255) if is_nodes || self.is_node() => {
                NodeId(*number as u16).to_string()
            }
            Value::Int(number) => number.to_string(),
            Value::Text(text) => text.chars().take(CHARS_MAX).collect(),
            Value::Object(_) if depth == 0 => "…".to_owned(),
            Value::Object(_) => {
                let mut all = Vec::new();
                for (key, value) in (0..WORDED_MAX).map_while(|place| self.pair(place)) {
                    let words = value.words_within(is_nodes, depth - 1);
                    if self.is_dictionary() {
                        all.push(format!("{}: {words}", key.words_within(false, 0)));
                    } else if !(words.is_empty() || self.has_parts() && value.is_client()) {
                        all.push(words);
                    }
                }
                all.extend((self.len() > WORDED_MAX).then(|| "…".to_owned()));
                all.join(if self.has_parts() { " · " } else { ", " })
            }
        }
    }

    /// True for a tuple of four numbers, the form in which handlers get the id of a client's request. It
    /// means nothing to a reader.
    pub fn is_client(&self) -> bool {
        self.is_tuple() && self.len() == 4 && self.first(4).iter().all(|it| it.number().is_some())
    }
}
