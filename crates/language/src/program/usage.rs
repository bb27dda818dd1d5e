//! What a program's functions call and read, and so which of its parts can never have an effect.

use std::sync::Arc;

use super::{Handler, NODE, Program};
use crate::value::{Graph, Heap};

/// What one function names directly, by the numbers that the resolver gives.
#[derive(Debug, Default)]
pub(crate) struct Mentions {
    pub functions: Vec<u16>,
    pub constants: Vec<u16>,
    /// The fields that it reads of a value, as in `node.term`.
    pub fields: Vec<u16>,
}

impl Program {
    /// For each function, whether it is one of these or can be called by one.
    fn reached(&self, from: impl IntoIterator<Item = u16>) -> Vec<bool> {
        let mut is_reached = vec![false; self.functions.len()];
        let mut waiting: Vec<u16> = from.into_iter().collect();
        while let Some(function) = waiting.pop() {
            if !std::mem::replace(&mut is_reached[usize::from(function)], true) {
                waiting.extend(&self.mentions[usize::from(function)].functions);
            }
        }
        is_reached
    }

    /// The places in [`Program::fields`] of those that these functions read of nodes.
    fn fields_of(&self, functions: &[bool]) -> Vec<usize> {
        let is_read = |place: &usize| {
            let used = self.mentions.iter().zip(functions).filter(|(_, is_used)| **is_used);
            used.flat_map(|(mentions, _)| &mentions.fields).any(|field| {
                usize::from(self.places[usize::from(NODE)][usize::from(*field)]) == place + 1
            })
        };
        (0..self.fields.len()).filter(is_read).collect()
    }

    /// The places in [`Program::fields`] of those that a property reads, also through other functions.
    pub fn fields_read_by(&self, property: &Handler) -> Vec<usize> {
        self.fields_of(&self.reached([property.function]))
    }

    /// The functions that no handler and no property can call. Beside each name stands whether it has the
    /// form of a property: its one input is `nodes`, or it reads the fields of nodes.
    pub fn uncalled(&self) -> Vec<(Arc<str>, bool)> {
        let handlers =
            [&self.timers, &self.operations, &self.commands, &self.invariants, &self.goals];
        let handlers = handlers.into_iter().flatten().map(|handler| handler.function);
        let of_messages =
            self.messages.iter().flat_map(|kind| [Some(kind.function), kind.obsolete]);
        let others = of_messages.chain([self.start, self.lies]).flatten();
        let outside = self.mentions.last().into_iter().flat_map(|it| it.functions.iter().copied());
        let shown = (0..).zip(&self.functions).filter(|(_, it)| self.is_shown(&it.name));
        let others = others.chain(shown.map(|(number, _)| number));
        let is_called = self.reached(handlers.chain(others).chain(outside));
        let mut uncalled = Vec::new();
        for (number, function) in (0..).zip(&self.functions) {
            if !is_called[usize::from(number)] {
                let reads_nodes = || !self.fields_of(&self.reached([number])).is_empty();
                let is_property = match &function.inputs[..] {
                    [input] => *input.text == *"nodes" || reads_nodes(),
                    _ => false,
                };
                uncalled.push((Arc::clone(&function.name), is_property));
            }
        }
        uncalled
    }

    /// The constants that nothing reads, without the settings.
    pub fn unread_constants(&self) -> Vec<Arc<str>> {
        let is_read = |place| self.mentions.iter().any(|it| it.constants.contains(&place));
        let constants = (0..).zip(&self.constants).skip(self.settings.len());
        constants
            .filter(|(place, it)| !is_read(*place) && !self.is_shown(&it.0))
            .map(|(_, it)| Arc::clone(&it.0))
            .collect()
    }

    /// True if a function `obsolete_…` says which messages are not needed.
    pub fn has_obsolete(&self) -> bool {
        self.messages.iter().any(|kind| kind.obsolete.is_some())
    }

    /// A node with another node's values in some fields, given by their places in [`Program::fields`].
    pub fn with_fields(&self, node: &Graph, other: &Graph, fields: &[usize]) -> Graph {
        let mut heap = Heap::default();
        let (mut roots, others) = (heap.load(node), heap.load(other));
        for field in fields {
            roots[field + 1] = others[field + 1].clone();
        }
        heap.graph(&roots)
    }
}
