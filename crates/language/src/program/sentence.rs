//! Calls the function named by `show(sentence = …)`, which writes the caption of a step.

use std::sync::Arc;

use super::{NODE, Program};
use crate::event::{Message, Node, Surroundings};
use crate::problem::{Checked, Problem, Spot, problem};
use crate::run::Run;
use crate::value::{Graph, Object, Value};
use stdx::{Phrase, phrase};

/// The parameters that the function named by `show(sentence = …)` may have, in any order.
const INPUTS: [&str; 4] = ["event", "before", "sent", "nodes"];

/// An event or a message, which the function gets as a dictionary.
pub struct EventFields<'a> {
    entries: Vec<(&'a str, Value)>,
    /// A message whose kind and fields are added to the dictionary. A field whose name is already taken gets
    /// a trailing underscore.
    message: Option<&'a Message>,
}

/// The step that a sentence describes.
pub struct SentenceInputs<'a> {
    event: EventFields<'a>,
    before: &'a Node,
    after: &'a Node,
    sent: Vec<EventFields<'a>>,
    nodes: &'a [Arc<Node>],
}

impl<'a> EventFields<'a> {
    /// The dictionary has the `entries` first, and then the kind and the fields of the `message`.
    pub fn new(entries: Vec<(&'a str, Value)>, message: Option<&'a Message>) -> Self {
        EventFields { entries, message }
    }
}

impl<'a> SentenceInputs<'a> {
    /// `before` and `after` are the states of the acting node, and `sent` the messages that it sent.
    pub fn new(
        event: EventFields<'a>,
        [before, after]: [&'a Node; 2],
        sent: Vec<EventFields<'a>>,
        nodes: &'a [Arc<Node>],
    ) -> Self {
        SentenceInputs { event, before, after, sent, nodes }
    }
}

impl Program {
    pub(super) fn check_sentence(&self, name: &str, spot: Spot) -> Checked<()> {
        let function = self.functions.iter().find(|function| *function.name == *name);
        if function.is_some_and(|it| it.inputs.iter().all(|input| INPUTS.contains(&&*input.text))) {
            return Ok(());
        }
        problem(spot, phrase!("expected “def {0}({1}):”", name, Phrase::data(&INPUTS.join(", "))))
    }

    /// The function's result as the one root of a graph; `None` if there is no such function.
    pub fn evaluate_sentence<'a>(
        &'a self,
        name: &str,
        step: &SentenceInputs<'_>,
        surroundings: Surroundings<'a>,
    ) -> Option<Result<Graph, Box<Problem>>> {
        let number = self.functions.iter().position(|function| *function.name == *name)?;
        let mut run = Run::new(self, surroundings);
        (run.may_act, run.is_drawing) = (false, true);
        run.my = run.heap.load(step.after);
        let mut inputs = Vec::new();
        for input in &self.functions[number].inputs {
            inputs.push(match &*input.text {
                "event" => self.dictionary(&mut run, &step.event),
                "before" => {
                    let fields = run.heap.load(step.before);
                    run.heap.make(Object::Record(NODE, fields))
                }
                "sent" => {
                    let all = step.sent.iter().map(|it| self.dictionary(&mut run, it)).collect();
                    run.heap.make(Object::List(all))
                }
                _ => run.nodes(step.nodes.iter().map(|node| (&**node, true))),
            });
        }
        let value = run.call(number as u16, inputs);
        Some(value.map(|value| run.heap.graph(&[value])))
    }

    fn dictionary(&self, run: &mut Run<'_>, fields: &EventFields<'_>) -> Value {
        let mut pairs: Vec<_> =
            fields.entries.iter().map(|(key, value)| (Value::text(key), value.clone())).collect();
        if let Some(message) = fields.message {
            let kind = &self.messages[usize::from(message.kind)];
            pairs.push((Value::text("kind"), Value::text(&kind.name)));
            for (name, value) in kind.fields.iter().zip(run.heap.load(&message.fields)) {
                let mut key = name.to_string();
                while pairs.iter().any(|(taken, _)| *taken == Value::text(&key)) {
                    key.push('_');
                }
                pairs.push((Value::text(&key), value));
            }
        }
        run.heap.make(Object::Dict(pairs))
    }
}
