//! `show(message = …)`: the words and the colour that a text gives to a kind of message.

use std::sync::Arc;

use super::show::{Call, unknown};
use super::{MessageKind, Program};
use crate::event::{Message, Surroundings};
use crate::problem::{Checked, Spot, problem};
use crate::run::Run;
use crate::tree::{Expression, Name};
use crate::value::{Graph, Value};
use stdx::worded;

const WORDS: [&str; 3] = ["message", "label", "colour"];

impl Program {
    /// Checks the words of a `show(…)` that names a message.
    pub(super) fn checked_label(&self, given: &[(Name, Expression)]) -> Checked<Call> {
        let mut texts = Vec::new();
        for (name, value) in given {
            let (word, spot) = (&*name.text, name.spot);
            if !WORDS.contains(&word) {
                return unknown(word, &WORDS, spot);
            }
            let Expression::Constant(Value::Text(text)) = value else {
                let text = worded!("expected a name in quotation marks for “{0}”", word);
                return problem(spot, text);
            };
            texts.push((name, text));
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
        let word = |(name, text): (&Name, &Arc<str>)| {
            (Arc::clone(&name.text), Value::Text(Arc::clone(text)))
        };
        Ok(texts.into_iter().map(word).collect())
    }

    /// Checks that the message has the fields that a word reads: by a function's inputs, or by their names.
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
            problem(spot, worded!("the message “{0}” has no field “{1}”", kind.name, name))
        })
    }

    /// The `label` or `colour` of a message, as the one root of a graph: the result of the function that it
    /// names, the field that a colour names, or else the text itself. `None` if there is none, or it fails.
    pub fn evaluate_label<'a>(
        &'a self,
        word: &str,
        message: &Message,
        surroundings: Surroundings<'a>,
    ) -> Option<Graph> {
        let kind = &self.messages[usize::from(message.kind)];
        let text_of = |call: &'a [(Arc<str>, Value)], word: &str| {
            call.iter().find_map(|(known, value)| match value {
                Value::Text(text) if **known == *word => Some(text),
                _ => None,
            })
        };
        let calls = self.show_calls().filter(|call| text_of(call, "message") == Some(&kind.name));
        let text = calls.filter_map(|call| text_of(call, word)).last()?;
        let mut run = Run::new(self, surroundings);
        run.may_act = false;
        let fields = run.heap.load(&message.fields);
        let field = |name: &Arc<str>| {
            Some(fields[kind.fields.iter().position(|field| field == name)?].clone())
        };
        let value = match self.functions.iter().position(|function| function.name == *text) {
            Some(number) => {
                let inputs = self.functions[number].inputs.iter().map(|input| field(&input.text));
                run.call(number as u16, inputs.collect::<Option<_>>()?).ok()?
            }
            None if word == "colour" => field(text)?,
            None => Value::Text(Arc::clone(text)),
        };
        Some(run.heap.graph(&[value]))
    }
}
