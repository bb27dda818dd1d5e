//! What a program's functions call and read, and so which of its parts can never have an effect.

use std::sync::Arc;

use super::{Handler, NODE, Program};
use crate::problem::{Problems, Spot, distance, problem};
use crate::tree::{Builtin, Input};
use crate::value::{Graph, Heap};

/// What one function names directly, by the numbers that the resolver gives.
#[derive(Debug, Default)]
pub(crate) struct Mentions {
    pub functions: Vec<u16>,
    pub constants: Vec<u16>,
    /// Its own variables, once for each expression that reads one.
    pub variables: Vec<u16>,
    /// The fields that it reads of a value, as in `node.term`.
    pub fields: Vec<u16>,
    /// The names of the history variables that the function mentions.
    pub ghosts: Vec<Arc<str>>,
    /// A bit for each built-in function.
    pub builtins: u64,
    /// A bit for each kind of message that it builds.
    pub messages: u64,
    pub has_fair_choice: bool,
    /// The first lines of its statements.
    pub lines: Vec<u32>,
    /// The source positions at which the function uses history variables outside `Ghostly` statements.
    /// `open_calls` holds the functions that it calls outside them.
    pub open_ghosts: Vec<Spot>,
    pub open_calls: Vec<u16>,
    /// The line of each `assert`, and whether it is `assert False`.
    pub asserts: Vec<(u32, bool)>,
    pub has_me: bool,
    /// True if it reads a field such as `up` that the source does not declare.
    pub has_implied_field: bool,
    /// True if the function contains a call that the first release of the language rejects.
    pub is_extended: bool,
}

impl Mentions {
    pub fn calls(&self, builtin: Builtin) -> bool {
        self.builtins >> builtin as u8 & 1 == 1
    }
}

impl Program {
    /// For each function, whether it is one of these or can be called by one.
    pub(super) fn reached(&self, from: impl IntoIterator<Item = u16>) -> Vec<bool> {
        self.reached_by(from.into_iter().collect(), |it| &it.functions)
    }

    fn reached_by(&self, mut waiting: Vec<u16>, calls: fn(&Mentions) -> &[u16]) -> Vec<bool> {
        let mut is_reached = vec![false; self.functions.len()];
        while let Some(function) = waiting.pop() {
            if !std::mem::replace(&mut is_reached[usize::from(function)], true) {
                waiting.extend(calls(&self.mentions[usize::from(function)]));
            }
        }
        is_reached
    }

    /// The `Mentions` of these functions and of all functions that they can call.
    pub(super) fn mentions_from(
        &self,
        from: impl IntoIterator<Item = u16>,
    ) -> impl Iterator<Item = &Mentions> {
        self.mentions.iter().zip(self.reached(from)).filter(|it| it.1).map(|it| it.0)
    }

    /// The functions that events call.
    pub(super) fn handlers(&self) -> impl Iterator<Item = u16> {
        let named = self.timers.iter().chain(&self.operations).chain(&self.commands);
        named
            .map(|it| it.function)
            .chain(self.messages.iter().map(|it| it.function))
            .chain(self.start)
    }

    /// The handlers, and the other functions that decide what can happen.
    fn behaviour(&self) -> impl Iterator<Item = u16> {
        self.handlers().chain(self.messages.iter().filter_map(|it| it.obsolete)).chain(self.lies)
    }

    /// The first lines of all statements in handlers and in the functions that they can call, ascending.
    pub fn handler_lines(&self) -> Vec<u32> {
        let mut lines: Vec<u32> =
            self.mentions_from(self.handlers()).flat_map(|it| &it.lines).copied().collect();
        lines.dedup();
        lines
    }

    /// The lines of all asserts if none was tested by runs that executed the lines `ran`; otherwise an empty
    /// list. An assert in a property always counts as tested. So does `assert False` in a handler, because it
    /// claims that its line is never reached.
    pub fn untested_asserts(&self, ran: &[u32]) -> Vec<u32> {
        let mut in_handlers = self.mentions_from(self.handlers()).flat_map(|it| &it.asserts);
        let mut properties = self.mentions_from(self.properties().map(|it| it.function));
        if in_handlers.any(|(line, is_false)| *is_false || ran.contains(line))
            || properties.any(|it| !it.asserts.is_empty())
        {
            return Vec::new();
        }
        self.mentions.iter().flat_map(|it| &it.asserts).map(|(line, _)| *line).collect()
    }

    /// The line on which `on_start` begins.
    pub fn start_line(&self) -> Option<u32> {
        Some(self.functions[usize::from(self.start?)].spot.line)
    }

    /// Refuses each reading of a history variable that could change what a node does.
    pub(super) fn check_ghosts(&self, problems: &mut Problems) {
        let is_reached = self.reached_by(self.behaviour().collect(), |it| &it.open_calls);
        for (mentions, _) in self.mentions.iter().zip(is_reached).filter(|it| it.1) {
            for spot in &mentions.open_ghosts {
                problems.note::<()>(problem(*spot, crate::run::GHOST_IS_HIDDEN));
            }
        }
    }

    /// The indices in [`Program::fields`] of the node fields that these functions read.
    fn fields_of(&self, functions: &[bool]) -> Vec<usize> {
        let is_read = |place: &usize| {
            let used = self.mentions.iter().zip(functions).filter(|(_, is_used)| **is_used);
            used.flat_map(|(mentions, _)| &mentions.fields).any(|field| {
                usize::from(self.places[usize::from(NODE)][usize::from(*field)]) == place + 1
            })
        };
        (0..self.fields.len()).filter(is_read).collect()
    }

    /// The indices in [`Program::fields`] of the fields that a property reads, directly or through other
    /// functions.
    pub fn fields_read_by(&self, property: &Handler) -> Vec<usize> {
        self.fields_of(&self.reached([property.function]))
    }

    /// The history variables that a property reads, each with its value in `ghost`.
    pub fn ghosts_read_by(&self, property: &Handler, ghost: &Graph) -> Vec<(Arc<str>, String)> {
        let is_read =
            |name| self.mentions_from([property.function]).any(|it| it.ghosts.contains(name));
        let read = self.design.ghost_fields.iter().enumerate().filter(|(_, name)| is_read(*name));
        read.map(|(index, name)| (Arc::clone(name), self.printed(ghost, index))).collect()
    }

    /// The functions that no handler or property can call, each with a flag that says whether it looks like a
    /// property: it has the parameters of one, or reads the fields of nodes. In a design, the flag is also
    /// set for an `action_…` or `sometimes_…` whose parameters do not fit, and for a name with a typo in its
    /// prefix.
    pub fn uncalled(&self) -> Vec<(Arc<str>, bool)> {
        let handlers = self.behaviour().chain(self.properties().map(|it| it.function));
        let outside = self.mentions.last().into_iter().flat_map(|it| it.functions.iter().copied());
        let shown = (0..).zip(&self.functions).filter(|(_, it)| self.is_shown(&it.name));
        let explainers = self.invariants.iter().filter_map(|it| self.explainer(it));
        let others = shown.map(|(number, _)| number).chain(explainers);
        let is_called = self.reached(handlers.chain(others).chain(outside));
        let mut uncalled = Vec::new();
        for (number, function) in (0..).zip(&self.functions) {
            if !is_called[usize::from(number)] && !function.is_factory() {
                let reads_nodes = || !self.fields_of(&self.reached([number])).is_empty();
                let is_property = match &function.inputs[..] {
                    [input] if *input.text == *"nodes" || reads_nodes() => true,
                    _ if !self.design.is_declared => false,
                    _ if resembles_prefix(&function.name) => true,
                    [] => !self.mentions[usize::from(number)].open_ghosts.is_empty(),
                    inputs => inputs.iter().all(|input| Input::of(&input.text).is_some()),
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
            .filter(|(place, it)| !is_read(*place) && !it.0.is_empty() && !self.is_shown(&it.0))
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

/// True if a name begins like that of an action or a property, perhaps with a typo.
fn resembles_prefix(name: &str) -> bool {
    const PREFIXES: [&str; 4] = ["action", "always", "eventually", "sometimes"];
    // With an edit distance of two, `active` and `allows` would count as typos too.
    let is_near = |word| PREFIXES.iter().any(|prefix| distance(word, prefix) <= 1);
    name.split_once('_').is_some_and(|(word, _)| is_near(word))
}
