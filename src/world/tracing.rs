//! Execution traces of user-defined source code. A step is traced on demand, by applying it to a copy of its
//! world, so ordinary runs record no traces.

use std::sync::{Arc, Mutex};

use language::trace::{Trace, Tracer, Variable};
use language::{Environment, Event, Graph, Step, Surroundings};
use stdx::meter::Meter;

use super::World;
use super::bounds::ACTION_WORK_MAX;
use crate::model::action::Action;
use crate::model::ids::NodeId;
use crate::protocol::source_code::{Debugger, SourceCode};

/// Traces the worlds of one user-defined protocol.
#[derive(Clone)]
pub struct Tracing {
    code: Arc<dyn SourceCode>,
    pub tracer: Arc<Tracer>,
}

struct Recording {
    tracing: Tracing,
    has_values: bool,
    traces: Mutex<Vec<(NodeId, Trace)>>,
    /// The values that the latest handler has read.
    inputs: Mutex<Vec<Variable>>,
}

impl Debugger for Recording {
    fn step(
        &self,
        id: NodeId,
        call: (&Graph, &Event<'_>),
        surroundings: Surroundings<'_>,
        environment: Environment<'_>,
    ) -> Step {
        let Tracing { code, tracer } = &self.tracing;
        let (step, trace, inputs) = tracer.step_with_inputs(
            code.program(),
            call,
            surroundings,
            environment,
            self.has_values,
        );
        if !trace.lines.is_empty()
            && let (Ok(mut traces), Ok(mut latest)) = (self.traces.lock(), self.inputs.lock())
        {
            traces.push((id, trace));
            *latest = inputs;
        }
        step
    }
}

/// The copy of a world whose handlers are traced.
pub struct TracedWorld {
    pub world: World,
    recording: Arc<Recording>,
}

impl TracedWorld {
    /// Applies an action, or else starts the cluster anew, and returns the traces of the handlers. `None` if
    /// the action is refused.
    pub fn step(&mut self, action: Option<&Action>) -> Option<Vec<(NodeId, Trace)>> {
        let _meter = Meter::start(ACTION_WORK_MAX);
        match action {
            Some(action) => self.world.apply(action).ok()?,
            None => self.world.start_anew(&[]),
        }
        Some(std::mem::take(&mut *self.recording.traces.lock().ok()?))
    }

    /// The values that the latest handler has read; see [`Tracer::step_with_inputs`].
    pub fn inputs(&self) -> Vec<Variable> {
        self.recording.inputs.lock().map(|it| it.clone()).unwrap_or_default()
    }
}

impl Tracing {
    /// Creates a tracer for the world's protocol; `None` for a protocol without source code.
    pub fn of(world: &World) -> Option<Self> {
        let definition = world.config.definition.as_ref()?;
        let code = definition.declarations.code.clone()?;
        Some(Tracing { tracer: Arc::new(Tracer::new(code.program(), definition.source())), code })
    }

    pub fn program(&self) -> &language::Program {
        self.code.program()
    }

    /// Returns a copy of `world` whose handlers are traced. For `has_values`, see [`Tracer::step`].
    pub fn attach(&self, world: &World, has_values: bool) -> TracedWorld {
        let (traces, inputs) = Default::default();
        let recording = Arc::new(Recording { tracing: self.clone(), has_values, traces, inputs });
        let mut world = world.clone();
        if let Some(definition) = &mut Arc::make_mut(&mut world.config).definition {
            Arc::make_mut(&mut definition.declarations).debugger = Some(recording.clone());
        }
        TracedWorld { world, recording }
    }

    /// The traces of the invariants that the last action made false, and of a liveness property.
    pub fn violations(&self, world: &World, goal: Option<&language::Handler>) -> Vec<Trace> {
        let (program, members, mut traces) = (self.program(), world.members(), Vec::new());
        let _meter = Meter::start(ACTION_WORK_MAX);
        let new = world.violations.iter().filter(|violation| violation.step == world.step);
        let invariants = new.filter_map(|it| program.invariants.get(usize::from(it.invariant)));
        for property in invariants.chain(goal) {
            let cluster = world.cluster(&members, &[], &[]);
            self.code.with_inputs(property, cluster, &mut |snapshot, surroundings| {
                traces.push(self.tracer.property(program, property, snapshot, surroundings));
            });
        }
        traces
    }

    /// True if a line is in a function that a handler can call.
    pub fn is_in_handler(&self, line: u32) -> bool {
        let functions = self.tracer.functions(self.program());
        let function = functions.iter().find(|(_, lines)| lines.contains(&line));
        function.is_some_and(|(_, lines)| {
            self.code.program().handler_lines().iter().any(|it| lines.contains(it))
        })
    }
}

impl World {
    /// The fields that source code gives a node, and the ghost variables.
    pub fn source_fields(&self, node: NodeId) -> Option<Vec<Variable>> {
        let code = self.config.code()?;
        let state = code.state(node, self.cluster(&self.members(), &[], &[]));
        let ghost = self.variables.as_ref().map(|it| crate::protocol::seen(&*it.values));
        Some(language::trace::fields(code.program(), self.config.nodes, &state, ghost))
    }
}
