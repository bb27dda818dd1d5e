//! Properties: functions that look at the whole cluster and change nothing.

use crate::event::{Message, Node, Surroundings, Verdict};
use crate::problem::Problem;
use crate::program::{Handler, Program};
use crate::run::{Observer, Run, Stop};
use crate::tree::Input;
use crate::value::{FROZENSET, Graph, Object, Value};
use stdx::{Say, phrase};

/// A state of the cluster. Parts that a property does not read may be left empty.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Snapshot<'a> {
    /// The running nodes.
    pub nodes: &'a [&'a Node],
    /// All nodes by number, and whether each is up. A crashed one is [`Program::node`] of its disk.
    pub everyone: &'a [(&'a Node, bool)],
    /// All nodes as in `everyone`, but one step earlier.
    pub before: &'a [(&'a Node, bool)],
    /// The messages in flight, each as (sender, receiver, message).
    pub messages: &'a [(u16, u16, &'a Message)],
    /// The history variables; `None` for their initial values.
    pub ghost: Option<&'a Graph>,
    /// The time.
    pub now_ms: i64,
    /// The result of `now()` in a search with symbolic time.
    pub symbolic_now: Option<&'a Value>,
}

/// A field of a node that a property has read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FieldRead {
    /// The number of the node.
    pub node: u16,
    /// The index of the field in [`Program::fields`].
    pub field: usize,
    /// True if it was read in [`Snapshot::before`].
    pub is_before: bool,
}

impl Handler {
    /// True if this property needs [`Snapshot::messages`].
    pub fn reads_messages(&self) -> bool {
        self.given.contains(&Input::Messages)
    }

    /// True if it needs [`Snapshot::before`].
    pub fn reads_before(&self) -> bool {
        self.given.contains(&Input::Before)
    }

    /// True if it needs [`Snapshot::everyone`], as an input or for `is_up`; of an action, if it needs
    /// [`crate::Environment::everyone`].
    pub fn reads_everyone(&self) -> bool {
        self.detects_failures || self.given.contains(&Input::Everyone)
    }
}

impl Program {
    /// Evaluates an invariant or a liveness property on the running nodes.
    ///
    /// # Errors
    /// The function failed.
    pub fn check<'a>(
        &'a self,
        property: &Handler,
        nodes: &[&Node],
        surroundings: Surroundings<'a>,
    ) -> Result<Verdict, Problem> {
        let is_needed = property.reads_everyone() || property.reads_before();
        let everyone: Vec<_> =
            nodes.iter().filter(|_| is_needed).map(|node| (*node, true)).collect();
        let snapshot =
            Snapshot { nodes, everyone: &everyone, before: &everyone, ..Snapshot::default() };
        self.evaluate(property, &snapshot, surroundings)
    }

    /// Evaluates a property on a state. An `assert` that fails in it is a violation.
    ///
    /// # Errors
    /// The function failed.
    pub fn evaluate(
        &self,
        property: &Handler,
        snapshot: &Snapshot<'_>,
        surroundings: Surroundings<'_>,
    ) -> Result<Verdict, Problem> {
        self.observed_verdict(property, snapshot, surroundings, ())
    }

    /// The fields that a property reads in this state until it returns or fails, each once.
    pub fn reads_of(
        &self,
        property: &Handler,
        snapshot: &Snapshot<'_>,
        surroundings: Surroundings<'_>,
    ) -> Vec<FieldRead> {
        let down = detected_failures(property, snapshot);
        let mut run = Run::new(self, surroundings);
        run.environment.down = &down;
        let inputs = self.load_snapshot(&mut run, property, snapshot);
        // For each object that is a node: its number, and whether it is in `before`.
        let mut owners = vec![None; run.heap.end() as usize];
        for (input, list) in property.given.iter().zip(&inputs) {
            let (Value::Object(list), false) = (list, *input == Input::Messages) else { continue };
            for node in run.heap.members(*list) {
                if let Value::Object(node) = node {
                    let number = run.heap.at(node, 0).number().unwrap_or_default() as u16;
                    owners[node as usize] = Some((number, *input == Input::Before));
                }
            }
        }
        run.fields_read = Some(Vec::new());
        _ = run.call(property.function, inputs);
        let mut reads = Vec::new();
        for (object, index) in run.fields_read.take().unwrap_or_default() {
            // A node's number comes before its fields.
            if let Some(&Some((node, is_before))) = owners.get(object as usize)
                && let Some(field) = usize::from(index).checked_sub(1)
                && let read = (FieldRead { node, field, is_before })
                && !reads.contains(&read)
            {
                reads.push(read);
            }
        }
        reads
    }

    /// The function `why_NAME` that explains the property `always_NAME`. Both have the same inputs.
    pub(crate) fn explainer(&self, property: &Handler) -> Option<u16> {
        let explained = &self.functions[usize::from(property.function)];
        let name = explained.name.strip_prefix("always_")?;
        let index = self.functions.iter().position(|function| {
            function.name.strip_prefix("why_") == Some(name)
                && function.inputs.len() == explained.inputs.len()
        });
        index.map(|index| index as u16)
    }

    /// The result of an invariant's `why_…` function at a node, as the one root of a graph. `None` if there
    /// is no such function, or if the function fails.
    pub fn explain(
        &self,
        property: &Handler,
        node: &Node,
        snapshot: &Snapshot<'_>,
        surroundings: Surroundings<'_>,
    ) -> Option<Graph> {
        let (function, down) = (self.explainer(property)?, detected_failures(property, snapshot));
        let mut run = Run::new(self, surroundings);
        run.environment.down = &down;
        run.my = run.heap.load(node);
        let inputs = self.load_snapshot(&mut run, property, snapshot);
        let value = run.call(function, inputs).ok()?;
        Some(run.heap.graph(&[value]))
    }

    /// Makes a snapshot available to the interpreter, and returns the property's arguments.
    fn load_snapshot(
        &self,
        run: &mut Run<'_, impl Observer>,
        property: &Handler,
        snapshot: &Snapshot<'_>,
    ) -> Vec<Value> {
        (run.may_act, run.sees_world, run.environment.now_ms) = (false, true, snapshot.now_ms);
        run.environment.symbolic_now = snapshot.symbolic_now.cloned();
        if let Some(ghost) = snapshot.ghost.or(self.design().ghost.as_ref()) {
            run.ghost.roots = run.heap.load(ghost);
        }
        let input = |input: &Input| match input {
            Input::Nodes => run.nodes(snapshot.nodes.iter().map(|node| (*node, true))),
            Input::Everyone => run.nodes(snapshot.everyone.iter().copied()),
            Input::Before => run.nodes(snapshot.before.iter().copied()),
            Input::Messages => run.messages(snapshot.messages),
        };
        property.given.iter().map(input).collect()
    }

    pub(crate) fn observed_verdict(
        &self,
        property: &Handler,
        snapshot: &Snapshot<'_>,
        surroundings: Surroundings<'_>,
        observer: impl Observer,
    ) -> Result<Verdict, Problem> {
        let down = detected_failures(property, snapshot);
        let mut run = Run::observed(self, surroundings, observer);
        run.environment.down = &down;
        let inputs = self.load_snapshot(&mut run, property, snapshot);
        let answer = match run.call(property.function, inputs) {
            Err(problem) if run.stop == Some(Stop::Assert) => {
                return Ok(Verdict::Broken(problem.text));
            }
            answer => answer.map_err(|problem| *problem)?,
        };
        Ok(match &answer {
            // A returned string describes a violation, so an empty string means that the property holds.
            Value::Text(text) if text.is_empty() => Verdict::Holds,
            Value::Text(text) => Verdict::Broken(text.said()),
            // Python treats a non-empty collection as true, but one that contains `False` is most likely a
            // forgotten `all`, or a pair of a verdict and its reason.
            Value::Object(number) if contains_false(run.heap.object(*number)) => {
                Verdict::Broken(phrase!(
                    "The function on line {0} returned a collection that contains False; expected True, \
                     False or a reason.",
                    property.line
                ))
            }
            Value::None => Verdict::Broken(phrase!(
                "The function on line {0} returned None; a property that holds returns True.",
                property.line
            )),
            value if run.is_true(value) => Verdict::Holds,
            _ => Verdict::Broken(property.about.as_deref().unwrap_or(&property.name).into()),
        })
    }
}

/// The crashed nodes, if the property asks for them.
fn detected_failures(property: &Handler, snapshot: &Snapshot<'_>) -> Vec<u16> {
    let down = (0..).zip(snapshot.everyone).filter(|(_, it)| property.detects_failures && !it.1);
    down.map(|(number, _)| number).collect()
}

fn contains_false(object: &Object) -> bool {
    let is_false = |value: &Value| matches!(value, Value::Bool(false));
    match object {
        Object::List(all)
        | Object::Tuple(all)
        | Object::Set(all)
        | Object::Record(FROZENSET, all) => all.iter().any(is_false),
        Object::Dict(all) => all.iter().any(|(_, value)| is_false(value)),
        Object::Record(..) | Object::Range(..) => false,
    }
}
