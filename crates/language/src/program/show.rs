//! The `show(…)` declaration, with which a source says how its nodes are drawn. Nothing here can change a
//! run.

use std::sync::Arc;

use super::Program;
use crate::event::{Message, Node, Surroundings};
use crate::problem::{Checked, Problem, Spot, perhaps, problem};
use crate::run::Run;
use crate::tree::{Expression, Name};
use crate::value::{Graph, Object, Value};
use stdx::{Phrase, phrase};

/// The keywords of `show(…)` that name a field to be displayed in a special way.
pub(crate) const SHOWN: [&str; 6] = ["role", "period", "log", "badge", "cut", "node"];
/// The keywords of `show(…)` that describe the drawing of the cluster.
const DRAWN: [&str; 21] = [
    "arrange", "apart", "order", "ticks", "place", "keys", "table", "rows", "tally", "need",
    "group", "mark", "matrix", "name", "first", "arcs", "ends", "track", "colour", "editor",
    "names",
];
/// The keywords of `show(…)` that annotate the lanes of a space-time diagram.
const ON_LANES: [&str; 10] =
    ["stamp", "vector", "note", "span", "band", "during", "phase", "quorums", "coins", "main"];
/// The keywords of `show(…)` for drawing transactions on a multi-version store.
const OF_VERSIONS: [&str; 6] = ["schedule", "titles", "gauge", "levels", "anomalies", "setting"];
const ARRANGEMENTS: [&str; 7] = ["circle", "rows", "tiers", "line", "ring", "lanes", "versions"];
/// Keywords of `show(…)` that cannot stand alone, each with the keywords of which the same call must have at
/// least one.
const COMPANIONS: [(&str, &[&str]); 18] = [
    ("titles", &["schedule"]),
    ("gauge", &["schedule"]),
    ("levels", &["setting"]),
    ("anomalies", &["setting"]),
    ("setting", &["levels", "anomalies"]),
    ("apart", &["arrange"]),
    ("order", &["arrange"]),
    ("ticks", &["arrange"]),
    ("place", &["arrange"]),
    ("keys", &["arrange"]),
    ("ends", &["arrange"]),
    ("colour", &["arrange", "message"]),
    ("first", &["log"]),
    ("rows", &["table"]),
    ("during", &["span"]),
    ("note", &["vector"]),
    ("need", &["tally", "quorums", "coins"]),
    ("name", &["log", "tally", "group", "mark", "matrix", "arcs", "stamp", "span", "coins"]),
];

/// The keyword arguments of one `show(…)` call, each with a string or a number. A list value is stored as one
/// entry per element, repeating the keyword.
pub(super) type Call = Vec<(Arc<str>, Value)>;

impl Program {
    /// Checks one `show(…)`, and keeps it.
    pub(super) fn take_show(&mut self, given: Vec<(Name, Expression)>) -> Checked<()> {
        let has = |word: &str| given.iter().any(|(name, _)| *name.text == *word);
        if has("message") {
            let call = self.checked_label(&given)?;
            self.show_calls.push(call);
            return Ok(());
        }
        if has("request") {
            let call = self.checked_request_label(&given)?;
            self.show_calls.push(call);
            return Ok(());
        }
        let mut call = Call::new();
        for (name, value) in &given {
            let values = match value {
                Expression::List(all) if *name.text == *"table" => &all[..],
                one => std::slice::from_ref(one),
            };
            for value in values {
                let value = self.checked_word(name, value)?;
                call.push((Arc::clone(&name.text), value));
            }
            let mut needed = Vec::new();
            needed.extend(COMPANIONS.iter().filter(|it| *it.0 == *name.text).map(|it| it.1));
            let is_ring = call.last().is_some_and(|it| it.1 == Value::text("ring"));
            let has_places = ["ticks", "place", "keys", "order"].into_iter().any(has);
            if *name.text == *"arrange" && is_ring && has_places {
                needed.extend([&["ticks"][..], &["place"]]);
            }
            if *name.text == *"arrange"
                && call.last().is_some_and(|it| it.1 == Value::text("versions"))
            {
                needed.push(&["schedule"]);
            }
            if let Some(words) = needed.iter().find(|words| !words.iter().any(|word| has(word))) {
                let text = phrase!(
                    "“{0}” needs another word in the same “show(…)”; expected one of: {1}",
                    name.text,
                    Phrase::choices(&words.join(", "))
                );
                return problem(name.spot, text);
            }
        }
        self.show_calls.push(call);
        Ok(())
    }

    fn checked_word(&mut self, name: &Name, value: &Expression) -> Checked<Value> {
        let (word, spot) = (&*name.text, name.spot);
        let words = || {
            SHOWN
                .into_iter()
                .chain(DRAWN)
                .chain(ON_LANES)
                .chain(OF_VERSIONS)
                .chain(["message", "request", "sentence"])
        };
        if !words().any(|known| known == word) {
            return unknown(word, &words().collect::<Vec<_>>(), spot);
        }
        let text = match (word, value) {
            ("apart", Expression::Constant(number @ Value::Int(0..=8)))
            | ("rows" | "need", Expression::Constant(number @ Value::Int(1..=9))) => {
                return Ok(number.clone());
            }
            ("first", Expression::Constant(number @ Value::Int(0..=1))) => {
                return Ok(number.clone());
            }
            ("first", _) => {
                return problem(
                    spot,
                    phrase!("expected a number from {0} to {1} for “{2}”", 0, 1, word),
                );
            }
            ("apart" | "rows", _) | ("need", Expression::Constant(Value::Int(_))) => {
                let least = u8::from(word != "apart");
                let text =
                    phrase!("expected a number from {0} to {1} for “{2}”", least, least + 8, word);
                return problem(spot, text);
            }
            (_, Expression::Constant(Value::Text(text))) => text,
            _ => {
                return problem(
                    spot,
                    phrase!("expected a name in quotation marks for “{0}”", word),
                );
            }
        };
        match word {
            "arrange" if !ARRANGEMENTS.contains(&&**text) => {
                return unknown(text, &ARRANGEMENTS, spot);
            }
            "arrange" | "name" => {}
            "sentence" => self.check_sentence(text, spot)?,
            "setting" if !self.settings.iter().any(|it| it.0 == *text) => {
                let names: Vec<&str> = self.settings.iter().map(|it| &*it.0).collect();
                return unknown(text, &names, spot);
            }
            "during" if self.timers.iter().any(|timer| timer.name == *text) => {}
            "during" => {
                let near = perhaps(text, self.timers.iter().map(|timer| &*timer.name));
                return problem(spot, near.after(phrase!("there is no timer “{0}”", text)));
            }
            _ => self.check_source(name, text)?,
        }
        Ok(Value::Text(Arc::clone(text)))
    }

    /// Checks the name of the field, function or constant from which a keyword of `show(…)` takes its value.
    pub(super) fn check_source(&mut self, name: &Name, source: &Arc<str>) -> Checked<()> {
        let word = &*name.text;
        let is_sent =
            word == "node" && self.messages.iter().any(|kind| kind.fields.contains(source));
        if is_sent || self.fields.iter().any(|field| field.name == *source) {
            if SHOWN.contains(&word) {
                self.shown.push((Arc::clone(&name.text), Arc::clone(source)));
            }
            return Ok(());
        }
        let fields = self.fields.iter().map(|field| &*field.name);
        if ["period", "badge", "cut", "node"].contains(&word) {
            let near = perhaps(source, fields);
            return problem(name.spot, near.after(phrase!("a node has no field “{0}”", source)));
        }
        if let Some(function) = self.functions.iter().find(|function| function.name == *source) {
            let text = match (word, &function.inputs[..]) {
                ("place", [_]) => return Ok(()),
                ("place", _) => {
                    phrase!("expected “def {0}({1}):”", Phrase::data(source), Phrase::data("node"))
                }
                ("stamp" | "span" | "phase" | "main" | "table", [input])
                    if *input.text == *"message" =>
                {
                    return Ok(());
                }
                ("phase" | "main", _) => {
                    phrase!(
                        "expected “def {0}({1}):”",
                        Phrase::data(source),
                        Phrase::data("message")
                    )
                }
                (_, []) => return Ok(()),
                (_, [input]) if *input.text == *"nodes" => return Ok(()),
                _ => phrase!("expected “def {0}():” or “def {0}(nodes):”", Phrase::data(source)),
            };
            return problem(name.spot, text);
        }
        if self.constants.iter().any(|(constant, _)| constant == source) {
            return Ok(());
        }
        let near = perhaps(source, fields.chain(self.functions.iter().map(|it| &*it.name)));
        problem(name.spot, near.after(phrase!("a node has no field or function “{0}”", source)))
    }

    /// The keyword arguments of each `show(…)` call. Each value is a string or a number.
    pub fn show_calls(&self) -> impl Iterator<Item = &[(Arc<str>, Value)]> {
        self.show_calls.iter().map(|call| &call[..])
    }

    /// True if `show(…)` or `tolerates(…)` takes a value from this name.
    pub(super) fn is_shown(&self, name: &str) -> bool {
        self.show_calls.iter().flatten().chain(&self.assumptions.tolerated).any(|(word, value)| {
            !["arrange", "name", "during", "request"].contains(&&**word)
                && matches!(value, Value::Text(text) if **text == *name)
        })
    }

    /// The value at a node of a function or constant that `show(…)` names, as the one root of a graph. A
    /// function is given all nodes or the node's number, as its input asks. `None` for another name.
    pub fn evaluate_shown<'a>(
        &'a self,
        name: &str,
        node: &Node,
        nodes: &[&Node],
        surroundings: Surroundings<'a>,
    ) -> Option<Result<Graph, Box<Problem>>> {
        let Some(number) = self.functions.iter().position(|function| *function.name == *name)
        else {
            let place = self.constants.iter().position(|(constant, _)| **constant == *name)?;
            let mut run = Run::new(self, surroundings);
            return Some(run.constant(place, Spot::default()).map(|value| run.graph_of(value)));
        };
        let mut run = Run::new(self, surroundings);
        (run.may_act, run.is_drawing) = (false, true);
        run.my = run.heap.load(node);
        let input = match self.functions[number].inputs.first() {
            Some(input) if *input.text == *"nodes" => {
                Some(run.nodes(nodes.iter().map(|node| (*node, true))))
            }
            Some(_) => node.roots.first().cloned(),
            None => None,
        };
        let value = run.call(number as u16, input.into_iter().collect());
        Some(value.map(|value| run.heap.graph(&[value])))
    }

    /// True for a function whose one input is called `message`.
    pub fn takes_message(&self, name: &str) -> bool {
        self.functions.iter().any(|function| {
            *function.name == *name
                && matches!(&function.inputs[..], [input] if *input.text == *"message")
        })
    }

    /// Evaluates, at a node, a function whose one parameter is `message`. The message is passed as a
    /// dictionary of its kind, its sender and its fields.
    pub fn evaluate_for<'a>(
        &'a self,
        name: &str,
        node: &Node,
        sender: u16,
        message: &Message,
        surroundings: Surroundings<'a>,
    ) -> Option<Result<Graph, Box<Problem>>> {
        let number = self.functions.iter().position(|function| *function.name == *name)?;
        let kind = self.messages.get(usize::from(message.kind))?;
        let mut run = Run::new(self, surroundings);
        (run.may_act, run.is_drawing) = (false, true);
        run.my = run.heap.load(node);
        let names = kind.fields.iter().map(|field| Value::Text(Arc::clone(field)));
        let mut pairs: Vec<_> = names.zip(run.heap.load(&message.fields)).collect();
        for (key, value) in
            [("kind", Value::Text(Arc::clone(&kind.name))), ("sender", Value::Int(sender.into()))]
        {
            if !kind.fields.iter().any(|field| **field == *key) {
                pairs.push((Value::text(key), value));
            }
        }
        let input = run.heap.make(Object::Dict(pairs));
        let value = run.call(number as u16, vec![input]);
        Some(value.map(|value| run.heap.graph(&[value])))
    }
}

pub(super) fn unknown<T>(word: &str, known: &[&str], spot: Spot) -> Checked<T> {
    let text = phrase!(
        "“show(…)” does not know “{0}”; expected one of: {1}",
        word,
        Phrase::choices(&known.join(", "))
    );
    problem(spot, perhaps(word, known.iter().copied()).after(text))
}
