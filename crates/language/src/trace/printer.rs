//! Values as a trace shows them. Unlike `repr` in a program, this costs the run no work and cannot fail.

use std::cell::Cell;

use super::{Change, LineEffect, VALUE_CHARS_MAX, Variable};
use crate::print::print_plain;
use crate::program::NODE;
use crate::value::Heap;
use crate::{Effect, Graph, Message, NodeNumbers, Object, Program, Value};

/// The most bytes of a field that are compared: 25 for each value that a node may keep.
const FIELD_BYTES_MAX: usize = 25 * crate::NODE_VALUES_MAX;
/// The maximum bytes of printed values in one trace. Beyond it, the trace has only numbers and no conditions.
const TRACE_BYTES_MAX: usize = 4 << 20;
/// The maximum nesting depth that is printed, needed because a value may contain itself.
const DEPTH_MAX: u32 = 32;

/// A text cut to [`VALUE_CHARS_MAX`] characters.
pub fn abridged(text: &str) -> String {
    match text.char_indices().nth(VALUE_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

impl Change {
    /// Long values lose their common beginning, so that the difference shows.
    pub fn new(name: &str, old: &str, new: &str) -> Self {
        let common = old.chars().zip(new.chars()).take_while(|(a, b)| a == b);
        let common = &old[..common.map(|(letter, _)| letter.len_utf8()).sum()];
        let hidden = match old.len().max(new.len()) > VALUE_CHARS_MAX {
            true => common.floor_char_boundary(common.len().saturating_sub(VALUE_CHARS_MAX / 4)),
            false => 0,
        };
        let shown = |text: &str| match hidden {
            0 => abridged(text),
            _ => {
                format!("…{}", abridged(&text[hidden + common[hidden..].find(',').unwrap_or(0)..]))
            }
        };
        Change { name: name.into(), old: shown(old), new: shown(new) }
    }
}

pub(super) struct Printer<'a> {
    pub program: &'a Program,
    nodes: u16,
    bytes: Cell<usize>,
}

impl<'a> Printer<'a> {
    pub fn new(program: &'a Program, nodes: u16) -> Self {
        Printer { program, nodes, bytes: Cell::new(0) }
    }

    pub fn charge(&self, bytes: usize) {
        self.bytes.set(self.bytes.get() + bytes);
    }

    pub fn is_exhausted(&self) -> bool {
        self.bytes.get() > TRACE_BYTES_MAX
    }

    pub fn value(&self, heap: &Heap, value: &Value, numbers: &NodeNumbers) -> String {
        if self.is_exhausted() && matches!(value, Value::Text(_) | Value::Object(_)) {
            return "…".to_owned();
        }
        let mut text = String::new();
        self.print(heap, (value, numbers), &mut text, (VALUE_CHARS_MAX, DEPTH_MAX));
        self.charge(text.len());
        abridged(&text)
    }

    /// Prints a node's fields and the history variables. `roots` holds the node's values, and is empty if
    /// there is no node.
    pub fn fields(&self, heap: &Heap, roots: &[Value], ghost: Option<&Graph>) -> Vec<Variable> {
        let whole = |heap: &Heap, value: &Value, numbers: NodeNumbers| {
            let mut text = String::new();
            self.print(heap, (value, &numbers), &mut text, (FIELD_BYTES_MAX, DEPTH_MAX));
            text
        };
        let mut all = Vec::new();
        for (index, (field, value)) in
            self.program.fields.iter().zip(roots.iter().skip(1)).enumerate()
        {
            all.push((field.name.clone(), whole(heap, value, self.program.nodes_in_field(index))));
        }
        let mut heap = Heap::default();
        let roots = ghost.map(|ghost| heap.load(ghost)).unwrap_or_default();
        for (name, value) in self.program.design().ghost_fields.iter().zip(&roots) {
            all.push((format!("ghost.{name}").into(), whole(&heap, value, NodeNumbers::default())));
        }
        all
    }

    pub fn effect(&self, effect: &Effect) -> LineEffect {
        let mut heap = Heap::default();
        let mut printed = |message: &Message| {
            let fields = heap.load(&message.fields);
            let record = heap.make(Object::Record(message.kind + 1, fields));
            self.value(&heap, &record, &NodeNumbers::default())
        };
        let name = |timer: &u8| self.program.timers[usize::from(*timer)].name.to_string();
        let (kind, text, detail) = match effect {
            Effect::Send { to, message } => {
                ("send", printed(message), self.node(&Value::Int((*to).into())))
            }
            Effect::Broadcast { message } => ("broadcast", printed(message), None),
            Effect::SetTimer { timer, least, most } if least == most => {
                ("set-timer", name(timer), Some(format!("{least} ms")))
            }
            Effect::SetTimer { timer, least, most } => {
                ("set-timer", name(timer), Some(format!("{least}–{most} ms")))
            }
            Effect::StopTimer { timer } => ("stop-timer", name(timer), None),
            Effect::Reply { client: [client, .., operation], answer } => {
                let answer = heap.load(answer).swap_remove(0);
                let (kind, text) = match self.node(&answer) {
                    Some(node) if *operation == Effect::REDIRECT => ("redirect", node),
                    _ => ("reply", self.value(&heap, &answer, &NodeNumbers::default())),
                };
                return LineEffect { kind, text, detail: None, client: Some(*client) };
            }
        };
        LineEffect { kind, text, detail, client: None }
    }

    /// The name of the node with this number, if there is one.
    fn node(&self, value: &Value) -> Option<String> {
        let Value::Int(number) = value else { return None };
        (0..self.nodes.into()).contains(number).then(|| format!("n{}", number + 1))
    }

    /// Appends a value to `text`, leaving out the members beyond a limit on the length of `text` or on the
    /// nesting depth.
    fn print(
        &self,
        heap: &Heap,
        (value, numbers): (&Value, &NodeNumbers),
        text: &mut String,
        (bytes, levels): (usize, u32),
    ) {
        let number = match value {
            Value::Object(number) => *number,
            _ if numbers.is_node()
                && let Some(name) = self.node(value) =>
            {
                return *text += &name;
            }
            Value::Text(long) if long.len() > 4 * bytes => {
                return print_plain(
                    &Value::text(&long[..long.floor_char_boundary(4 * bytes)]),
                    text,
                );
            }
            _ => return print_plain(value, text),
        };
        let object = heap.object(number);
        if let Object::Record(NODE, _) = object
            && let Some(name) = self.node(&heap.at(number, 0))
        {
            return *text += &name;
        }
        let Some(end) = self.program.print_opening(object, text) else { return };
        for index in 0..object.len() {
            *text += if index > 0 { ", " } else { "" };
            if text.len() > bytes || levels == 0 {
                text.push('…');
                break;
            }
            let ((first, second), limits) = (heap.pair(number, index), (bytes, levels - 1));
            let inner = match object {
                Object::Record(kind, _) if self.program.is_message(*kind) => {
                    self.program.nodes_in_message(usize::from(kind - 1), index)
                }
                Object::Dict(_) => numbers.key(),
                _ => numbers.member(index),
            };
            self.program.print_field_name(object, index, text);
            self.print(heap, (&first, &inner), text, limits);
            if let Object::Dict(_) = object {
                *text += ": ";
                self.print(heap, (&second, &numbers.member(index)), text, limits);
            }
        }
        *text += end;
    }
}
