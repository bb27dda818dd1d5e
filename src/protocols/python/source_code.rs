//! The queries that worlds and searches make of a user-defined protocol's source code.

use std::any::Any;
use std::sync::Arc;

use language::{Graph, Handler, Object, Program, Value, Verdict};
use stdx::{Phrase, Say};

use super::changes::{Place, changed_parts};
use super::check::Checked;
use super::state::{Code, Disk, Message, Node, Setup};
use crate::model::budget::Budget;
use crate::model::ids::NodeId;
use crate::model::operation::Operation;
use crate::model::schedule::Schedule;
use crate::model::view::Field;
use crate::protocol::cluster::ClusterState;
use crate::protocol::source_code::{
    ChangedPart, GhostVariables, MapSymbolic, Notation, Piece, SourceCode,
};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::NodeStep;
use crate::protocol::{Cluster, Opaque, seen};
use stdx::stable_hash::hash_of;

impl Code {
    /// A field, a constant or a function's result at a node, as the one root of a graph.
    pub(super) fn value_at(
        &self,
        name: &str,
        id: NodeId,
        cluster: &Cluster<'_, super::Python>,
    ) -> Result<Graph, Phrase> {
        let (program, setup) = (&self.program, Setup::new(cluster.node_count(), cluster.settings));
        let states: Vec<_> = cluster.ids().map(|id| self.state(id, cluster.state)).collect();
        let nodes: Vec<&Graph> = states.iter().map(|state| &**state).collect();
        if let Some(place) = program.fields.iter().position(|field| *field.name == *name) {
            let Graph { roots, objects } = nodes[id.index()];
            return Ok(Graph { roots: vec![roots[place + 1].clone()], objects: objects.clone() });
        }
        let mut random = |least, _| least;
        let result = program.evaluate_shown(
            name,
            nodes[id.index()],
            &nodes,
            setup.surroundings(&mut random),
        );
        let graph = result.transpose().map_err(|problem| problem.said())?;
        graph.ok_or_else(|| stdx::phrase!("a node has no field or function “{0}”", name))
    }

    /// The present values of the ghost variables, if there are any.
    pub(super) fn ghost<'a>(&'a self, variables: &'a GhostVariables) -> Option<&'a Graph> {
        variables.as_ref().map(|it| seen(&*it.values)).or(self.program.design().ghost.as_ref())
    }
}

impl SourceCode for Code {
    #[cfg(target_arch = "wasm32")]
    fn words(&self, source: &str) -> Vec<String> {
        let Program {
            fields, messages, timers, commands, invariants, goals, rules, settings, ..
        } = &self.program;
        let mut words: Vec<&str> = fields.iter().map(|field| &*field.name).collect();
        for kind in messages {
            words.extend(kind.fields.iter().chain([&kind.name]).map(|name| &**name));
        }
        words.extend(
            [timers, commands, invariants, goals].into_iter().flatten().map(|it| &*it.name),
        );
        // A violation's message calls `eventually_always_quiet` just “quiet”, so include that form too.
        words.extend(goals.iter().filter_map(|it| it.name.strip_prefix("always_")));
        words.extend(rules.iter().chain(settings.iter().map(|it| &it.0)).map(|name| &**name));
        for quote in ['"', '\''] {
            // Splitting at quotes also yields the code between two strings. That is harmless, because no
            // translation table has an entry for it.
            words.extend(source.split(quote).filter(|piece| !piece.contains('\n')));
        }
        words.iter().flat_map(|word| [(*word).to_owned(), word.replace(['_', '-'], " ")]).collect()
    }

    fn program(&self) -> &Program {
        &self.program
    }

    fn faults(&self, text: &str) -> Vec<crate::protocol::Fault> {
        super::faults(text)
    }

    fn present_name<'a>(&'a self, name: &'a str) -> &'a str {
        self.program.present_name(name)
    }

    fn refusal(&self, nodes: u16, settings: &[u32]) -> Option<Phrase> {
        self.program.refusal(nodes, &Setup::new(nodes, settings).settings)
    }

    fn design(&self, nodes: u16, settings: &[u32]) -> &language::Design {
        self.program.design_for(nodes, settings)
    }

    fn budget(&self, nodes: u16, settings: &[u32]) -> Option<Budget> {
        let budget = super::read::budget(self.program.design_for(nodes, settings));
        budget.or_else(|_| super::read::budget(self.program.design())).ok()?
    }

    fn invalid_declaration(&self, nodes: u16, settings: &[u32]) -> Option<crate::protocol::Fault> {
        let problem = self.program.declaration_problem(nodes, settings).cloned();
        let budget = || super::read::budget(self.program.design_for(nodes, settings)).err();
        problem.map(super::read::fault_of).or_else(budget)
    }

    fn marked_time(&self, ms: u64) -> Value {
        Value::symbolic(&language::symbolic::Term::variable(0), ms as i64)
    }

    fn is_shifted(&self, later: &[Piece<'_>], mut earlier: Vec<Piece<'_>>, shift: i64) -> bool {
        fn values(state: &dyn Any) -> (Option<u16>, &Graph) {
            match (state.downcast_ref::<Node>(), state.downcast_ref::<Message>()) {
                (Some(node), _) => (None, &node.state),
                (_, Some(Message { held, .. })) => (Some(held.kind), &held.fields),
                _ => (None, seen(state)),
            }
        }
        let is_shifted = |own: &Piece<'_>, former: &Piece<'_>| {
            own.0 == former.0
                && match [own.1, former.1].map(|it| it.map(|it| values(&**it))) {
                    [Some(own), Some(former)] => {
                        own.0 == former.0 && own.1.is_shifted(former.1, shift)
                    }
                    [own, former] => own.is_none() == former.is_none(),
                }
        };
        let all_match = later.iter().all(|own| {
            let former = earlier.iter().position(|former| is_shifted(own, former));
            former.map(|index| earlier.remove(index)).is_some()
        });
        all_match && earlier.is_empty()
    }

    fn tolerance(
        &self,
        fault: FaultKind,
        node: NodeId,
        cluster: ClusterState<'_>,
    ) -> Result<Tolerance, Phrase> {
        let value = match self.program.tolerated(fault.word()) {
            None => return Ok(Tolerance::Undeclared),
            Some(Value::Text(name)) => {
                self.value_at(name, node, &Cluster::new(cluster))?.roots.remove(0)
            }
            Some(value) => value.clone(),
        };
        match value {
            Value::Bool(true) => Ok(Tolerance::Any),
            Value::Bool(false) => Ok(Tolerance::UpTo(0)),
            Value::Int(most @ 0..) => Ok(Tolerance::UpTo(most as u64)),
            _ => {
                Err(format!("expected True, False or a number from 0 for “{}”", fault.word())
                    .into())
            }
        }
    }

    fn schedule(&self, cluster: ClusterState<'_>) -> Option<Result<Schedule, &'static str>> {
        super::figure::schedule::of(self, &Cluster::new(cluster))
    }

    fn sentence_failure(&self, step: &NodeStep<'_>) -> Option<crate::protocol::Fault> {
        super::figure::sentence::failure(step)
    }

    fn request_label(&self, operation: &Operation) -> Option<Phrase> {
        super::figure::label::of_request(&self.program, operation).map(Phrase::from)
    }

    fn is_true(&self, property: &Handler, cluster: ClusterState<'_>) -> Result<bool, Phrase> {
        let verdict = Checked::new(self, &Cluster::new(cluster), property).verdict();
        verdict.map(|verdict| verdict == Verdict::Holds).map_err(|problem| problem.said())
    }

    fn reason(&self, property: &Handler, cluster: ClusterState<'_>) -> Option<Phrase> {
        Checked::new(self, &Cluster::new(cluster), property).reason(true, None)
    }

    fn with_inputs(
        &self,
        property: &Handler,
        cluster: ClusterState<'_>,
        visit: &mut dyn FnMut(&language::Snapshot<'_>, language::Surroundings<'_>),
    ) {
        let checked = Checked::new(self, &Cluster::new(cluster), property);
        checked.with_inputs(&checked.states(), visit);
    }

    fn state(&self, id: NodeId, cluster: ClusterState<'_>) -> Arc<Graph> {
        let cluster = Cluster::<super::Python>::new(cluster);
        match cluster.node(id) {
            Some(node) => node.state.clone(),
            None => {
                let setup = Setup::new(cluster.node_count(), cluster.settings);
                setup.node(&self.program, id, cluster.disk(id)).into()
            }
        }
    }

    fn fields<'a>(&self, node: &'a Opaque) -> Option<&'a Graph> {
        let node: &Node = seen(&**node);
        (node.failure.is_none() && !node.is_liar).then_some(&node.state)
    }

    fn with_fields(&self, node: &Opaque, fields: Graph) -> Opaque {
        let Node { code, setup, .. } = seen(&**node);
        Arc::new(Node::new(Arc::clone(code), Arc::clone(setup), fields))
    }

    fn node_projection(&self, id: NodeId, nodes: u16, state: &dyn Any) -> u64 {
        let program = &self.program;
        let fields =
            |node: &Graph| program.reads_node(id.0, nodes).then(|| program.node_projection(node));
        match state.downcast_ref::<Node>() {
            Some(node) => {
                let failure = (node.failure.is_some(), node.is_failed_assert);
                hash_of(&(id, fields(&node.state), failure, node.is_liar))
            }
            None => {
                let disk = seen::<Disk>(state).state.as_deref();
                hash_of(&(id, fields(&program.node(id.0, disk)), disk.is_some()))
            }
        }
    }

    fn message_projection(&self, from: NodeId, to: NodeId, message: &Opaque) -> u64 {
        self.program.message_projection(from.0, to.0, &seen::<Message>(&**message).held)
    }

    fn magnitudes(&self, state: &dyn Any) -> Vec<(String, u64)> {
        let program = &self.program;
        let (graph, names): (&Graph, Vec<String>) = if let Some(node) = state.downcast_ref::<Node>()
        {
            (&node.state, program.fields.iter().map(|field| format!("my.{}", field.name)).collect())
        } else if let Some(Message { held, .. }) = state.downcast_ref() {
            let kind = &program.messages[usize::from(held.kind)];
            (&held.fields, kind.fields.iter().map(|name| format!("{}.{name}", kind.name)).collect())
        } else {
            (
                seen(state),
                program.design().ghost_fields.iter().map(|name| format!("ghost.{name}")).collect(),
            )
        };
        // The first root of a node's graph is its number; the fields follow.
        let roots = &graph.roots[graph.roots.len() - names.len()..];
        names.into_iter().zip(roots.iter().map(|root| magnitude(graph, root))).collect()
    }

    fn changed_parts(
        &self,
        notation: Notation,
        node: Option<NodeId>,
        field: &str,
        states: [ClusterState<'_>; 2],
    ) -> Vec<ChangedPart> {
        let program = &self.program;
        let nodes = states[0].members.node_count();
        let of_node = |node| {
            let [old, new] = states.map(|state| self.state(node, state));
            let index = program.fields.iter().position(|it| *it.name == *field)?;
            let place = Place::of_field(program, &new, index)?;
            Some(changed_parts(program, notation, nodes, &place, [&old, &new], index + 1))
        };
        let of_ghost = || {
            let [old, new] = states.map(|state| self.ghost(state.variables));
            let index = program.design().ghost_fields.iter().position(|it| **it == *field)?;
            Some(changed_parts(program, notation, nodes, &Place::named(field), [old?, new?], index))
        };
        node.map_or_else(of_ghost, of_node).unwrap_or_default()
    }

    fn map_symbolic(&self, state: &Opaque, map: MapSymbolic<'_>) -> Option<Opaque> {
        let state: &dyn Any = &**state;
        if let Some(node) = state.downcast_ref::<Node>() {
            let state = Arc::new(node.state.map_symbolic(map)?);
            return Some(Arc::new(Node { state, disk: Default::default(), ..node.clone() }));
        }
        if let Some(disk) = state.downcast_ref::<Disk>() {
            let state = Some(Arc::new(disk.state.as_ref()?.map_symbolic(map)?));
            return Some(Arc::new(Disk { state, ..disk.clone() }));
        }
        let mut message = seen::<Message>(state).clone();
        message.held.fields = message.held.fields.map_symbolic(map)?;
        Some(Arc::new(message))
    }

    fn ghost_fields(&self, variables: &GhostVariables) -> Vec<Field> {
        let Some(ghost) = self.ghost(variables) else { return Vec::new() };
        let names = self.program.design().ghost_fields.iter().enumerate();
        names.map(|(place, name)| Field::new(&**name, self.program.printed(ghost, place))).collect()
    }
}

fn magnitude(graph: &Graph, root: &Value) -> u64 {
    let (mut sum, mut waiting, mut is_seen) = (0_u64, vec![root], vec![false; graph.objects.len()]);
    while let Some(value) = waiting.pop() {
        sum = sum.saturating_add(match value {
            Value::Int(number) => number.unsigned_abs(),
            Value::Text(text) => text.len() as u64,
            Value::Object(place) if !std::mem::replace(&mut is_seen[*place as usize], true) => {
                let object = &*graph.objects[*place as usize];
                match object {
                    Object::List(all)
                    | Object::Tuple(all)
                    | Object::Set(all)
                    | Object::Record(_, all) => {
                        waiting.extend(all);
                    }
                    Object::Dict(all) => {
                        waiting.extend(all.iter().flat_map(|(key, value)| [key, value]))
                    }
                    Object::Range(..) => {}
                }
                object.len() as u64
            }
            _ => 0,
        });
    }
    sum
}
