//! Events: a node starts, a message arrives, a timer fires, a client asks, an operator commands.
//! Each calls one function of the program on one node; what it asks of the world comes back as
//! effects. An event that fails changes nothing.

use std::sync::Arc;

use crate::footprint::{Footprint, Patch};
use crate::problem::{Checked, Problem, Spot, perhaps, problem};
use crate::program::Program;
use crate::run::{Observer, Run, Stop};
use crate::value::{Graph, Object, Value};
use stdx::{Phrase, phrase};

/// The most values that a node may keep.
pub(crate) const NODE_VALUES_MAX: usize = 10_000;
/// The parts of a node that a handler does not read add to its work. Below this, they cannot make it fail.
const FOOTPRINT_WORK_MAX: u64 = crate::WORK_MAX / 8;

/// A node, or its disk: the values of its fields in their order, the node's number first.
pub type Node = Graph;

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The place of its kind in [`Program::messages`].
    pub kind: u16,
    /// The values of its fields.
    pub fields: Graph,
}

/// An event at a node.
#[derive(Clone, Debug)]
pub enum Event<'a> {
    /// It starts, for the first time or after a crash.
    Start,
    /// A message arrives.
    Message {
        /// The sender's number.
        from: u16,
        /// The message.
        message: &'a Message,
    },
    /// A timer fires, by its place in [`Program::timers`].
    Timer(usize),
    /// A client asks.
    Request {
        /// The client, its session, the number of its request, and what kind of operation that is: an answer
        /// may be given in a later event, which knows nothing else of it.
        client: [i64; 4],
        /// The place in [`Program::operations`].
        operation: usize,
        /// The parts of the operation.
        arguments: &'a [Value],
    },
    /// An operator commands.
    Command {
        /// The place in [`Program::commands`].
        command: usize,
        /// The node that the command is about.
        node: u16,
    },
}

/// A handler's request to the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A message to one node.
    Send {
        /// Its number.
        to: u16,
        /// The message.
        message: Message,
    },
    /// A message to all other nodes.
    Broadcast {
        /// The message.
        message: Message,
    },
    /// A timer is set to a time within these milliseconds.
    SetTimer {
        /// Its place in [`Program::timers`].
        timer: u8,
        /// The least time.
        least: u32,
        /// The most time.
        most: u32,
    },
    /// A timer is stopped.
    StopTimer {
        /// Its place in [`Program::timers`].
        timer: u8,
    },
    /// An answer to a client.
    Reply {
        /// The client as the handler of its request was given it.
        client: [i64; 4],
        /// The answer, as the one root of a graph.
        answer: Graph,
    },
}

impl Effect {
    /// In the place of a reply's kind of operation: its answer is the node that the client should ask.
    pub const REDIRECT: i64 = i64::MIN;
}

/// The surroundings of a node: how many there are, which rules hold, the numbers that are set, and chance.
pub struct Surroundings<'a> {
    /// The number of nodes.
    pub nodes: u16,
    /// A bit for each rule of [`Program::rules`] that holds.
    pub rules: u64,
    /// The values of [`Program::settings`]; the program's own where it is shorter.
    pub settings: &'a [i64],
    /// Draws a number between two others, both included.
    pub random: &'a mut dyn FnMut(i64, i64) -> i64,
}

impl<'a> Surroundings<'a> {
    /// The surroundings of expressions outside the functions.
    pub(crate) fn outside(random: &'a mut dyn FnMut(i64, i64) -> i64) -> Self {
        Surroundings { nodes: 1, rules: u64::MAX, settings: &[], random }
    }
}

/// A node after an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Done {
    /// The node.
    pub node: Node,
    /// Its requests to the world, in order.
    pub effects: Vec<Effect>,
    /// A bit for each rule that was asked and holds.
    pub applied: u64,
    /// A bit for each rule that was asked and is off.
    pub missed: u64,
}

/// What a design's handlers can ask of the world beyond their [`Surroundings`].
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
    /// As [`crate::Snapshot::everyone`], for an action with that input.
    pub everyone: &'a [(&'a Node, bool)],
    /// Picks one of so many options, at least one. Without it, [`Surroundings::random`] does.
    pub choose: Option<&'a mut dyn FnMut(usize) -> usize>,
    /// Asks for [`Step::lines`].
    pub traces_lines: bool,
    /// Asks for [`Step::choices`].
    pub names_options: bool,
    traces_footprint: bool,
}

impl Environment<'_> {
    /// Asks for [`Step::take_footprint`].
    pub fn trace_footprint(&mut self) {
        self.traces_footprint = true;
    }
}

/// The outcome of an event, with what was seen on the way.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Step {
    /// The node and its effects, or why the handler failed.
    pub result: Result<Done, Problem>,
    /// True if the problem is the reason of an `assert`, or else its condition.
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

/// A value in a list or dictionary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// Its key, in a dictionary.
    pub key: Option<String>,
    /// The value.
    pub text: String,
    /// The number that it is, or that it begins with as a tuple.
    pub first: Option<i64>,
}

/// An invariant's verdict on a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It holds.
    Holds,
    /// It does not; in the program's own words, where it returns a text.
    Broken(Phrase),
}

impl Program {
    /// A node that starts from its disk, or for the first time, before its own handler has run.
    pub fn node(&self, number: u16, disk: Option<&Node>) -> Node {
        self.node_from(&self.initial, number, disk)
    }

    /// As [`Program::node`]. In a design, initial values follow the number of nodes and the settings.
    ///
    /// # Errors
    /// An initial value cannot be computed with these.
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

    /// Lets an event happen to a node.
    ///
    /// # Errors
    /// The handler failed; the node is as it was.
    pub fn happen<'a>(
        &'a self,
        node: &Node,
        event: &Event<'_>,
        surroundings: Surroundings<'a>,
    ) -> Result<Done, Problem> {
        self.step(node, event, surroundings, Environment::default()).result
    }

    /// As [`Program::happen`], for a design. An action that chooses among nothing changes nothing.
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

    /// True if the program says that a node will never need a message. If asking fails the message counts as
    /// needed, and the failure shows when it arrives.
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
    /// The text of a field, if it is one.
    pub fn text(&self, field: usize) -> Option<&Arc<str>> {
        match self.fields.roots.get(field) {
            Some(Value::Text(text)) => Some(text),
            _ => None,
        }
    }
}
