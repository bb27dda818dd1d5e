//! `show(message = …)` and `show(request = …)`: the label and the colour of a kind of message.

use std::sync::Arc;

use super::show::{Call, unknown};
use super::{MessageKind, Program};
use crate::event::{Message, Surroundings};
use crate::problem::{Checked, Problem, Spot, problem};
use crate::run::Run;
use crate::tree::{Expression, Name};
use crate::value::{Graph, Value};
use stdx::phrase;

const WORDS: [&str; 3] = ["message", "label", "colour"];
const REQUEST_WORDS: [&str; 2] = ["request", "label"];

impl Program {
    /// Checks the keyword arguments of a `show(…)` that names a message.
    pub(super) fn checked_label(&self, given: &[(Name, Expression)]) -> Checked<Call> {
        let (mut call, mut texts) = (Call::new(), Vec::new());
        for (name, value) in given {
            let (word, spot) = (&*name.text, name.spot);
            if !WORDS.contains(&word) {
                return unknown(word, &WORDS, spot);
            }
            let value = match value {
                Expression::Constant(number @ Value::Int(_)) if word == "colour" => number,
                Expression::Constant(value @ Value::Text(text)) => {
                    texts.push((name, text));
                    value
                }
                _ => {
                    let text = phrase!("expected a name in quotation marks for “{0}”", word);
                    return problem(spot, text);
                }
            };
            call.push((Arc::clone(&name.text), value.clone()));
        }
        for (name, message) in texts.iter().filter(|(name, _)| *name.text == *"message") {
            let Some(kind) = self.messages.iter().find(|kind| kind.name == **message) else {
                let kinds: Vec<&str> = self.messages.iter().map(|kind| &*kind.name).collect();
                return unknown(message, &kinds, name.spot);
            };
            for (name, text) in &texts {
                self.check_fields(kind, &name.text, text, name.spot)?;
            }
        }
        Ok(call)
    }

    /// Checks the keyword arguments of a `show(…)` that names a client's operation.
    pub(super) fn checked_request_label(&self, given: &[(Name, Expression)]) -> Checked<Call> {
        let operations: Vec<&str> = self.operations.iter().map(|it| &*it.name).collect();
        let mut call = Call::new();
        for (name, value) in given {
            let (word, spot) = (&*name.text, name.spot);
            if !REQUEST_WORDS.contains(&word) {
                return unknown(word, &REQUEST_WORDS, spot);
            }
            let Expression::Constant(value @ Value::Text(text)) = value else {
                let text = phrase!("expected a name in quotation marks for “{0}”", word);
                return problem(spot, text);
            };
            if word == "request" && !operations.contains(&&**text) {
                return unknown(text, &operations, spot);
            }
            call.push((Arc::clone(&name.text), value.clone()));
        }
        Ok(call)
    }

    /// Checks that a message has every field that a `show(…)` argument reads: the parameters of the function
    /// that it names, or else the fields that it names directly.
    fn check_fields(&self, kind: &MessageKind, word: &str, text: &str, spot: Spot) -> Checked<()> {
        let function = self.functions.iter().find(|function| *function.name == *text);
        let read: Vec<&str> = match (word, function) {
            ("message", _) => Vec::new(),
            (_, Some(function)) => function.inputs.iter().map(|input| &*input.text).collect(),
            ("colour", None) => vec![text],
            _ => text.split('{').skip(1).filter_map(|it| Some(it.split_once('}')?.0)).collect(),
        };
        let fields: Vec<&str> = kind.fields.iter().map(|field| &**field).collect();
        let stranger = read.iter().find(|name| !fields.contains(name));
        stranger.map_or(Ok(()), |name| {
            problem(spot, phrase!("the message “{0}” has no field “{1}”", kind.name, name))
        })
    }

    /// The `label` or `colour` of a message, as the one root of a graph: the result of the function that it
    /// names, the field that a colour names, or else what is given. `None` if there is none.
    pub fn evaluate_label<'a>(
        &'a self,
        word: &str,
        message: &Message,
        surroundings: Surroundings<'a>,
    ) -> Option<Result<Graph, Box<Problem>>> {
        let kind = &self.messages[usize::from(message.kind)];
        let named = (Arc::from("message"), Value::Text(Arc::clone(&kind.name)));
        let words = self.show_calls().filter(|call| call.contains(&named)).flatten();
        let (_, given) = words.filter(|(known, _)| **known == *word).last()?;
        let Value::Text(text) = given else {
            return Some(Ok(Graph { roots: vec![given.clone()], objects: Vec::new() }));
        };
        let mut run = Run::new(self, surroundings);
        run.may_act = false;
        let fields = run.heap.load(&message.fields);
        let field = |name: &Arc<str>| {
            Some(fields[kind.fields.iter().position(|field| field == name)?].clone())
        };
        let value = match self.functions.iter().position(|function| function.name == *text) {
            Some(number) => {
                let inputs = self.functions[number].inputs.iter().map(|input| field(&input.text));
                run.call(number as u16, inputs.collect::<Option<_>>()?)
            }
            None if word == "colour" => Ok(field(text)?),
            None => Ok(given.clone()),
        };
        Some(value.map(|value| run.heap.graph(&[value])))
    }
}
