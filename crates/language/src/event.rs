//! Runs the handler for an event: a node's start, a message, a timer, a client request or an operator's
//! command. Each event calls one function of the program on one node, and the handler's sends, timer changes
//! and replies are returned as effects. An event whose handler fails changes nothing.

use std::sync::Arc;

use crate::footprint::{Footprint, Patch};
use crate::problem::{Checked, Problem, Spot, perhaps, problem};
use crate::program::Program;
use crate::run::{Observer, Run, Stop};
use crate::value::{Graph, Object, Value};
use stdx::{Phrase, phrase};

/// The most values that a node may keep.
pub(crate) const NODE_VALUES_MAX: usize = 10_000;
/// A handler's read and write sets are recorded only if its work stays below this limit. The parts of a node
/// that it does not read also add to its work, but below this limit they cannot make it exceed `WORK_MAX` in
/// another state.
const FOOTPRINT_WORK_MAX: u64 = crate::WORK_MAX / 8;

/// A node, or its disk: the values of its fields in their order, the node's number first.
pub type Node = Graph;

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The index of the message's kind in [`Program::messages`].
    pub kind: u16,
    /// The values of its fields.
    pub fields: Graph,
}

/// An event at a node.
#[derive(Clone, Debug)]
pub enum Event<'a> {
    /// The node starts, for the first time or after a crash.
    Start,
    /// A message arrives.
    Message {
        /// The sender's number.
        from: u16,
        /// The message.
        message: &'a Message,
    },
    /// The timer with this index in [`Program::timers`] fires.
    Timer(usize),
    /// A client's request arrives.
    Request {
        /// The client, its session, its request number and the kind of operation. The reply may be sent in a
        /// later event, which knows the request only by these four numbers.
        client: [i64; 4],
        /// The index of the operation in [`Program::operations`].
        operation: usize,
        /// The arguments of the operation.
        arguments: &'a [Value],
    },
    /// An operator issues a command.
    Command {
        /// The index of the command in [`Program::commands`].
        command: usize,
        /// The node that the command is about.
        node: u16,
    },
}

/// An action that a handler asks the simulator to perform: send a message, set or stop a timer, or reply to a
/// client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A message to one node.
    Send {
        /// The number of the receiving node.
        to: u16,
        /// The message.
        message: Message,
    },
    /// A message to all other nodes.
    Broadcast {
        /// The message.
        message: Message,
    },
    /// Sets a timer to a duration between `least` and `most` milliseconds.
    SetTimer {
        /// The index of the timer in [`Program::timers`].
        timer: u8,
        /// The shortest duration, in milliseconds.
        least: u32,
        /// The longest duration, in milliseconds.
        most: u32,
    },
    /// A timer is stopped.
    StopTimer {
        /// The index of the timer in [`Program::timers`].
        timer: u8,
    },
    /// An answer to a client.
    Reply {
        /// The four numbers that identify the request, as its handler received them.
        client: [i64; 4],
        /// The answer, as the one root of a graph.
        answer: Graph,
    },
}

impl Effect {
    /// Marks a reply as a redirect when it replaces the kind of operation in `client`. The reply's answer is
    /// then the node that the client should contact.
    pub const REDIRECT: i64 = i64::MIN;
}

/// The inputs of a handler besides its node: the cluster size, the enabled rules, the settings and a source
/// of random numbers.
pub struct Surroundings<'a> {
    /// The number of nodes.
    pub nodes: u16,
    /// A bit for each rule of [`Program::rules`] that is enabled.
    pub rules: u64,
    /// The values of [`Program::settings`]. Settings beyond the end of this slice keep the program's
    /// defaults.
    pub settings: &'a [i64],
    /// Draws a number between two others, both included.
    pub random: &'a mut dyn FnMut(i64, i64) -> i64,
}

impl<'a> Surroundings<'a> {
    /// The surroundings for evaluating top-level expressions: one node, all rules enabled and default
    /// settings.
    pub(crate) fn outside(random: &'a mut dyn FnMut(i64, i64) -> i64) -> Self {
        Surroundings { nodes: 1, rules: u64::MAX, settings: &[], random }
    }
}

/// The result of a successful event: the node's new state and the handler's effects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Done {
    /// The node.
    pub node: Node,
    /// The effects that the handler requested, in order.
    pub effects: Vec<Effect>,
    /// A bit for each rule that the handler tested and found enabled.
    pub applied: u64,
    /// A bit for each rule that the handler tested and found disabled.
    pub missed: u64,
}

/// The inputs that handlers of a design (a protocol written for model checking) have beyond their
/// [`Surroundings`], and the options for tracing them.
#[derive(Default)]
#[non_exhaustive]
pub struct Environment<'a> {
    /// The history variables; `None` for their initial values.
    pub ghost: Option<&'a Graph>,
    /// The node's clock.
    pub now_ms: i64,
    /// The result of `now()` in a search with symbolic time.
    pub symbolic_now: Option<Value>,
    /// How often the node has restarted.
    pub restarts: u32,
    /// The nodes that have crashed.
    pub down: &'a [u16],
    /// The states of all nodes, as in [`crate::Snapshot::everyone`], for an action with the parameter
    /// `everyone`.
    pub everyone: &'a [(&'a Node, bool)],
    /// Picks an option for `choose`, given the number of options, which is at least one. If `None`,
    /// [`Surroundings::random`] picks.
    pub choose: Option<&'a mut dyn FnMut(usize) -> usize>,
    /// Whether to record the executed lines in [`Step::lines`].
    pub traces_lines: bool,
    /// Whether to record the calls of `choose` in [`Step::choices`].
    pub names_options: bool,
    traces_footprint: bool,
}

impl Environment<'_> {
    /// Turns on the recording of the handler's read and write sets, for [`Step::take_footprint`].
    pub fn trace_footprint(&mut self) {
        self.traces_footprint = true;
    }
}

/// The outcome of an event, with what was traced while its handler ran.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Step {
    /// The node and its effects, or why the handler failed.
    pub result: Result<Done, Problem>,
    /// True if the handler failed on an `assert`. The error's text is then the assertion's message, or its
    /// condition if it has no message.
    pub is_failed_assert: bool,
    /// The history variables, if they have changed.
    pub ghost: Option<Graph>,
    /// The other nodes whose fields an action accessed, in the order of their first access, each with its new
    /// state if that differs. The step depends on the fields of no further node. If the handler failed, these
    /// are the states at the failure.
    pub others: Vec<(u16, Option<Node>)>,
    /// A text for each `print`.
    pub printed: Vec<String>,
    /// The first lines of the statements that ran, ascending.
    pub lines: Vec<u32>,
    /// Each `choose`, in order.
    pub choices: Vec<Choice>,
    fair_choices: Vec<crate::FairChoice>,
    footprint: Option<Footprint>,
}

impl Step {
    /// Each `choose(…, fair=True)`, if lines are traced.
    pub fn fair_choices(&self) -> &[crate::FairChoice] {
        &self.fair_choices
    }

    /// What the handler read and wrote of its node, unless it failed or took very long.
    pub fn take_footprint(&mut self) -> Option<Footprint> {
        self.footprint.take().filter(|_| self.result.is_ok())
    }
}

/// One call of `choose`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Choice {
    /// Its line.
    pub line: u32,
    /// The option that was chosen.
    pub value: String,
    /// The first 64 options.
    pub options: Vec<String>,
}

/// One element of a list or dictionary, printed for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// Its key, in a dictionary.
    pub key: Option<String>,
    /// The value.
    pub text: String,
    /// The element itself if it is an integer, or its first component if it is a tuple or dataclass that
    /// begins with a number.
    pub first: Option<i64>,
}

/// An invariant's verdict on a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The invariant holds.
    Holds,
    /// The invariant is violated. If it returned a string, that string is the explanation.
    Broken(Phrase),
}

impl Program {
    /// A node that starts from its disk, or for the first time, before its own handler has run.
    pub fn node(&self, number: u16, disk: Option<&Node>) -> Node {
        self.node_from(&self.initial, number, disk)
    }

    /// Like [`Program::node`], but a design's initial values are computed from the given number of nodes and
    /// settings.
    ///
    /// # Errors
    /// An initial value cannot be computed for this configuration.
    pub fn node_in(
        &self,
        number: u16,
        disk: Option<&Node>,
        nodes: u16,
        settings: &[i64],
    ) -> Result<Node, Problem> {
        match &self.initialisers {
            Some([fields, _]) if !self.is_usual(nodes, settings) => {
                let mut initial = self.members(fields, nodes, settings).map_err(|it| *it)?;
                initial.roots.insert(0, Value::None);
                Ok(self.node_from(&initial, number, disk))
            }
            _ => Ok(self.node(number, disk)),
        }
    }

    /// The initial history variables for this number of nodes and these settings.
    ///
    /// # Errors
    /// An initial value cannot be computed with these.
    pub fn ghost_in(&self, nodes: u16, settings: &[i64]) -> Result<Option<Graph>, Problem> {
        let initialisers = self.initialisers.as_ref().filter(|_| self.design().ghost.is_some());
        initialisers
            .map(|[_, ghost]| self.members(ghost, nodes, settings).map_err(|it| *it))
            .transpose()
    }

    fn node_from(&self, initial: &Graph, number: u16, disk: Option<&Node>) -> Node {
        let mut heap = crate::value::Heap::default();
        let mut roots = heap.load(initial);
        if let Some(disk) = disk {
            let kept = heap.load(disk);
            for (root, kept) in roots.iter_mut().zip(kept).take(self.durable()) {
                *root = kept;
            }
        }
        roots[0] = Value::Int(i64::from(number));
        heap.graph(&roots)
    }

    /// The disk of a node that never ran, with these values for some of its fields: `term = 3, log = [1]`.
    ///
    /// # Errors
    /// They cannot be read, or name no field that survives a crash.
    pub fn disk_with(&self, values: &str) -> Result<Node, Problem> {
        let source = format!("disk({values})\n{}", self.class_declarations());
        let given = Program::read_using(&source, |_| Vec::new())?;
        let mut heap = crate::value::Heap::default();
        let mut roots = heap.load(&self.initial);
        roots.truncate(self.durable());
        for (value, field) in heap.load(&given.initial).into_iter().skip(1).zip(&given.fields) {
            let durable = self.fields.iter().take(roots.len() - 1);
            match durable.clone().position(|known| *known.name == *self.present_name(&field.name)) {
                Some(place) => roots[place + 1] = value,
                None => {
                    let near = perhaps(&field.name, durable.map(|known| &*known.name));
                    let text = near.after(phrase!("a disk has no field “{0}”", field.name));
                    return Err(Problem { spot: Spot::default(), text });
                }
            }
        }
        Ok(heap.graph(&roots))
    }

    /// The part of a node that survives a crash.
    pub fn disk(&self, node: &Node) -> Node {
        let mut heap = crate::value::Heap::default();
        let roots = heap.load(node);
        heap.graph(&roots[..self.durable().min(roots.len())])
    }

    /// Runs a node's handler for an event, and returns the node's new state and the effects.
    ///
    /// # Errors
    /// The handler failed; the node is unchanged.
    pub fn happen<'a>(
        &'a self,
        node: &Node,
        event: &Event<'_>,
        surroundings: Surroundings<'a>,
    ) -> Result<Done, Problem> {
        self.step(node, event, surroundings, Environment::default()).result
    }

    /// Like [`Program::happen`], but with the `Environment` that a design needs. An action that calls
    /// `choose` with no options changes nothing.
    pub fn step(
        &self,
        node: &Node,
        event: &Event<'_>,
        surroundings: Surroundings<'_>,
        environment: Environment<'_>,
    ) -> Step {
        self.observed_step(node, event, surroundings, environment, ())
    }

    pub(crate) fn observed_step(
        &self,
        node: &Node,
        event: &Event<'_>,
        surroundings: Surroundings<'_>,
        environment: Environment<'_>,
        observer: impl Observer,
    ) -> Step {
        // The run needs an environment with a shorter lifetime. The `&mut dyn` in `choose` prevents an
        // implicit conversion, so the struct is rebuilt.
        let Environment {
            ghost,
            now_ms,
            symbolic_now,
            restarts,
            down,
            everyone,
            choose,
            traces_lines,
            names_options,
            traces_footprint,
        } = environment;
        let ghost = ghost.or(self.design().ghost.as_ref());
        let choose = choose.map(|choose| choose as &mut dyn FnMut(usize) -> usize);
        let mut run = Run::observed(self, surroundings, observer);
        run.environment = Environment {
            ghost,
            now_ms,
            symbolic_now,
            restarts,
            down,
            everyone,
            choose,
            traces_lines,
            names_options,
            traces_footprint,
        };
        let mut others = Vec::new();
        let result = self.handle(&mut run, node, event, &mut others).map_err(|problem| *problem);
        let trace = std::mem::take(&mut run.trace);
        Step {
            is_failed_assert: run.stop == Some(Stop::Assert),
            ghost: run.ghost.written.take().filter(|new| result.is_ok() && Some(new) != ghost),
            result,
            others,
            printed: trace.printed,
            lines: trace.lines,
            choices: trace.choices,
            fair_choices: trace.fair_choices,
            footprint: trace.footprint,
        }
    }

    fn handle(
        &self,
        run: &mut Run<'_, impl Observer>,
        node: &Node,
        event: &Event<'_>,
        others: &mut Vec<(u16, Option<Node>)>,
    ) -> Checked<Done> {
        run.my = run.heap.load(node);
        if run.environment.traces_footprint {
            run.heap.watch();
        }
        let numbers = |numbers: &[i64]| numbers.iter().copied().map(Value::Int).collect::<Vec<_>>();
        let unchanged = || Done { node: node.clone(), effects: Vec::new(), applied: 0, missed: 0 };
        let (function, inputs) = match event {
            Event::Start => match self.start {
                Some(function) => (function, Vec::new()),
                None => return Ok(unchanged()),
            },
            Event::Message { from, message } => {
                if self.ask_obsolete(run, message)? {
                    return Ok(unchanged());
                }
                let mut inputs = vec![Value::Int(i64::from(*from))];
                inputs.extend(run.heap.load(&message.fields));
                (self.messages[usize::from(message.kind)].function, inputs)
            }
            Event::Timer(timer) => (self.timers[*timer].function, Vec::new()),
            Event::Request { client, operation, arguments } => {
                let client = run.heap.make(Object::Tuple(numbers(client)));
                let inputs = std::iter::once(client).chain(arguments.iter().cloned()).collect();
                (self.operations[*operation].function, inputs)
            }
            Event::Command { command, .. } if self.commands[*command].reads_everyone() => {
                (self.commands[*command].function, vec![run.everyone()])
            }
            Event::Command { command, node } => {
                let command = &self.commands[*command];
                (command.function, numbers(&[i64::from(*node)][..command.inputs.len()]))
            }
        };
        run.sees_world = true;
        run.is_starting = matches!(event, Event::Start);
        let result = run.call(function, inputs);
        if let Some(reads) = run.heap.take_reads().filter(|_| run.heap.work() < FOOTPRINT_WORK_MAX)
        {
            let patch = result.is_ok().then(|| Patch::between(node, &run.my, &run.heap));
            run.trace.footprint = Some(Footprint { reads, patch: patch.unwrap_or_default() });
        }
        *others = run.accessed_nodes();
        let first_action = self.commands.len() - self.design().actions;
        if run.stop == Some(Stop::NoOption)
            && matches!(event, Event::Command { command, .. } if *command >= first_action)
        {
            others.iter_mut().for_each(|(_, changed)| *changed = None);
            run.ghost.written = None;
            run.trace.printed.clear();
            return Ok(unchanged());
        }
        result?;
        let node = run.heap.graph(&run.my);
        let changed = others.iter().filter_map(|(_, changed)| changed.as_ref());
        if changed.chain([&node]).any(|node| node.size() > NODE_VALUES_MAX) {
            let function = &self.functions[usize::from(function)];
            let text = format!(
                "after “{}” the node keeps more than {NODE_VALUES_MAX} values",
                function.name
            );
            return problem(function.spot, text);
        }
        let effects = std::mem::take(&mut run.effects);
        Ok(Done { node, effects, applied: run.applied, missed: run.missed })
    }

    /// True if the program's `obsolete_…` function says that the node will never need this message. If that
    /// function fails, the message counts as needed, and the failure is reported when it is delivered.
    pub fn is_obsolete<'a>(
        &'a self,
        node: &Node,
        message: &Message,
        surroundings: Surroundings<'a>,
    ) -> bool {
        self.messages[usize::from(message.kind)].obsolete.is_some() && stdx::meter::left() > 0 && {
            let mut run = Run::new(self, surroundings);
            run.my = run.heap.load(node);
            self.ask_obsolete(&mut run, message).unwrap_or(false)
        }
    }

    fn ask_obsolete(&self, run: &mut Run<'_, impl Observer>, message: &Message) -> Checked<bool> {
        let Some(function) = self.messages[usize::from(message.kind)].obsolete else {
            return Ok(false);
        };
        let inputs = run.heap.load(&message.fields);
        run.may_act = false;
        let answer = run.call(function, inputs)?;
        run.may_act = true;
        Ok(run.is_true(&answer))
    }

    /// The values in a list, tuple or dictionary of a node, as the program would print them; `None` where the
    /// field holds something else.
    pub fn items(&self, node: &Node, field: usize) -> Option<Vec<Item>> {
        let mut random = |least, _| least;
        let mut run = Run::new(self, Surroundings::outside(&mut random));
        let roots = run.heap.load(node);
        let Some(Value::Object(number)) = roots.get(field) else { return None };
        let places = 0..run.heap.object(*number).len();
        let pairs: Vec<(Option<Value>, Value)> = match run.heap.object(*number) {
            Object::List(_) | Object::Tuple(_) => {
                places.map(|place| (None, run.heap.at(*number, place))).collect()
            }
            Object::Dict(_) => {
                let pair = |(key, value)| (Some(key), value);
                places.map(|place| pair(run.heap.pair(*number, place))).collect()
            }
            _ => return None,
        };
        let mut print =
            |value: &Value| run.print(value, Spot::default()).unwrap_or_else(|_| "…".to_owned());
        let mut items = Vec::with_capacity(pairs.len());
        for (key, value) in pairs {
            items.push((key.as_ref().map(&mut print), print(&value), value));
        }
        let is_entry = |it: &Value| {
            matches!(run.object(it), Some(Object::Tuple(_))) || run.class_of(it).is_some()
        };
        let first = |value: &Value| match value {
            Value::Object(of) if is_entry(value) && !run.heap.object(*of).is_empty() => {
                run.heap.at(*of, 0).number()
            }
            Value::Int(number) => Some(*number),
            _ => None,
        };
        Some(
            items
                .iter()
                .map(|(key, text, value)| Item {
                    key: key.clone(),
                    text: text.clone(),
                    first: first(value),
                })
                .collect(),
        )
    }

    /// A value of a node as the program would print it.
    pub fn printed(&self, node: &Node, field: usize) -> String {
        let mut random = |least, _| least;
        if stdx::meter::left() == 0 {
            return "…".to_owned();
        }
        let mut run = Run::new(self, Surroundings::outside(&mut random));
        let roots = run.heap.load(node);
        let printed = roots.get(field).map(|value| run.print(value, Spot::default()));
        printed.and_then(Result::ok).unwrap_or_else(|| "…".to_owned())
    }
}

impl Message {
    /// The value of the message's field at this index, if it is a string.
    pub fn text(&self, field: usize) -> Option<&Arc<str>> {
        match self.fields.roots.get(field) {
            Some(Value::Text(text)) => Some(text),
            _ => None,
        }
    }
}
