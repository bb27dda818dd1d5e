//! Where a figure gets its values: the fields and functions that `show(…)` names, at each node.

use std::sync::Arc;

use language::{Graph, Problem, Program, Surroundings, Value};

use super::super::state::Setup;
use super::super::{Python, view};
use super::datum::Datum;
use crate::model::ids::NodeId;
use crate::protocol::observation::Observation;

pub type Seen<'a> = Observation<'a, Python>;

/// How many of a node's most recently handled messages are passed to a table's function, in search of a
/// value.
const HANDLED_MAX: usize = 8;

/// The keyword arguments of one `show(…)` call.
#[derive(Clone, Copy, Default)]
pub(crate) struct Call<'a>(pub &'a [(Arc<str>, Value)]);

impl<'a> Call<'a> {
    pub fn texts(self, word: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.iter().filter_map(move |(known, value)| match value {
            Value::Text(text) if **known == *word => Some(&**text),
            _ => None,
        })
    }

    pub fn text(self, word: &'a str) -> Option<&'a str> {
        self.texts(word).next()
    }

    pub fn number(self, word: &str) -> Option<u64> {
        self.0.iter().find(|(known, _)| **known == *word)?.1.number()?.try_into().ok()
    }
}

/// The states of all nodes at one step, from which a figure gets its values. A crashed node is represented by
/// its disk.
pub struct Sources<'a> {
    pub seen: &'a Seen<'a>,
    pub program: &'a Program,
    pub(super) states: Vec<Arc<Graph>>,
    pub(super) setup: Setup,
}

impl<'a> Sources<'a> {
    /// A node's role as declared in `cluster(…)`. Nodes beyond the end of the list have the last role.
    pub fn declared_role(&self, node: usize) -> Option<&'a str> {
        let roles = &self.program.design_for(self.setup.nodes, self.seen.settings()).roles;
        roles.get(node).or(roles.last()).map(|role| &**role)
    }

    pub fn new(seen: &'a Seen<'a>, program: &'a Program) -> Self {
        let setup = Setup::new(seen.ids().count() as u16, seen.settings());
        let state = |id: NodeId| match seen.node(id) {
            Some(node) => Arc::clone(&node.state),
            None => Arc::new(setup.node(program, id, seen.disk(id))),
        };
        let states: Vec<_> = seen.ids().map(state).collect();
        Sources { seen, program, setup, states }
    }

    /// The fields of a node before it starts.
    pub fn initial(&self, id: NodeId) -> Graph {
        self.setup.node(self.program, id, &Default::default())
    }

    pub fn count(&self) -> usize {
        self.states.len()
    }

    /// The first four `show(…)` calls that have the keyword `word`, each with the name given for it.
    pub fn calls(&self, word: &'a str) -> impl Iterator<Item = (Call<'a>, &'a str)> + use<'a> {
        let calls = self.program.show_calls().map(Call);
        calls.filter_map(move |call| Some((call, call.text(word)?))).take(4)
    }

    /// The index of the field with this name.
    pub fn field(&self, name: &str) -> Option<usize> {
        self.program.fields.iter().position(|field| *field.name == *name)
    }

    /// A field, a function's result or a constant at a node; `None` if the function fails.
    pub fn value(&self, name: &str, id: NodeId) -> Option<Datum> {
        self.value_for(name, id, None)
    }

    /// The value of a field, function or constant at a node, where the function may take `message`, which is
    /// given with its sender.
    pub fn value_for(
        &self,
        name: &str,
        id: NodeId,
        message: Option<(NodeId, &language::Message)>,
    ) -> Option<Datum> {
        let state = self.states.get(usize::from(id.0))?;
        if let Some(place) = self.field(name) {
            return Datum::field(self.program, state, place);
        }
        Datum::root(Arc::new(self.evaluate(name, id, message)?.ok()?), 0)
    }

    /// The result of a function or a constant at a node, or why the function fails.
    pub fn evaluate(
        &self,
        name: &str,
        id: NodeId,
        message: Option<(NodeId, &language::Message)>,
    ) -> Option<Result<Graph, Box<Problem>>> {
        let state = self.states.get(usize::from(id.0))?;
        let mut random = |least, _| least;
        let rules = self.seen.rules(id).0;
        let surroundings = Surroundings { rules, ..self.setup.surroundings(&mut random) };
        let nodes: Vec<&Graph> = self.states.iter().map(|state| &**state).collect();
        match message.filter(|_| self.program.takes_message(name)) {
            Some((from, message)) => {
                self.program.evaluate_for(name, state, from.0, message, surroundings)
            }
            None => self.program.evaluate_shown(name, state, &nodes, surroundings),
        }
    }

    /// The value of a field, function or constant at a node. For a function that takes a message, this is its
    /// latest result other than `None` on the messages that the node has handled since it started. In a ring
    /// of nodes the result is part of a token's path, and so outlasts the node's crash.
    pub fn last_value(&self, name: &str, id: NodeId) -> Option<Datum> {
        if !self.program.takes_message(name) {
            return self.value(name, id);
        }
        let is_node_ring = self
            .calls("arrange")
            .any(|(call, word)| word == "ring" && call.text("ticks").is_none());
        let steps = self.since_all_down().take_while(|it| is_node_ring || it.node(id).is_some());
        let handled = steps.filter_map(|step| Some((step.received(id)?, step.before()?)));
        handled.take(HANDLED_MAX).find_map(|((from, message), before)| {
            let then = Sources::new(&before, self.program);
            then.value_for(name, id, Some((from, &message.held)))
                .filter(|it| it.value != Value::None)
        })
    }

    /// The steps since all nodes were last down at once, the latest first.
    pub fn since_all_down(&self) -> impl Iterator<Item = Seen<'a>> + use<'a> {
        self.seen.backwards().take_while(|step| step.ids().any(|id| step.node(id).is_some()))
    }

    /// False for a message that `show(main = …)` marks as unimportant.
    pub fn is_main(&self, from: NodeId, message: &language::Message) -> bool {
        let source = self.calls("main").next();
        let answer = source.and_then(|(_, it)| self.value_for(it, from, Some((from, message))));
        answer.is_none_or(|it| it.value != Value::Bool(false))
    }

    /// True if a node's role says that it leads.
    pub fn leads(&self, id: NodeId) -> bool {
        let role = view::role_field(self.program).and_then(|role| self.value(role, id));
        role.is_some_and(|role| view::LEADS.contains(&role.words(false).as_str()))
    }

    /// The leader of the highest term, ballot or view.
    pub fn leader(&self) -> Option<NodeId> {
        let period = view::period_field(self.program);
        let leads = |id: &NodeId| self.leads(*id);
        self.seen.ids().filter(leads).max_by_key(|id| self.value(period?, *id)?.number())
    }
}

/// A field of a node at any step.
pub fn field_at(seen: &Seen<'_>, id: NodeId, place: usize) -> Option<Datum> {
    let state = seen.node(id).map(|node| &node.state).or_else(|| seen.disk(id).state.as_ref())?;
    Datum::field(&super::super::code_of(seen.disk(id))?.program, state, place)
}
