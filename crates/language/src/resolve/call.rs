//! Resolves the callee of a call, and matches the arguments with its parameters.

use std::sync::Arc;

use super::Scope;
use crate::problem::{Checked, perhaps, problem};
use crate::tree::{Builtin, Call, Callee, Expression, Name};
use crate::value::Value;
use stdx::{Phrase, phrase};

/// The types that `isinstance` knows beside the kinds of record.
const TYPES: [&str; 8] = ["bool", "dict", "frozenset", "int", "list", "set", "str", "tuple"];

impl Scope<'_, '_> {
    pub(super) fn call(&mut self, call: &mut Call) -> Checked<()> {
        if let (Callee::Builtin(Builtin::IsInstance), [_, types]) =
            (call.callee, &mut call.arguments[..])
        {
            self.types(types).map_err(|problem| problem.or_at(call.spot))?;
        }
        self.all(&mut call.arguments)?;
        call.named.iter_mut().try_for_each(|it| self.expression(&mut it.1))?;
        let (name, spot) = (&Arc::clone(&call.name), call.spot);
        if call.callee == Callee::Sort {
            return check_keywords(call, &["key", "reverse"]);
        }
        if let Callee::Builtin(builtin) = call.callee {
            call.callee = self.builtin(builtin, call)?;
            // The callee now holds the index of the rule or timer, so the argument that named it is dropped.
            if !matches!(call.callee, Callee::Builtin(_)) {
                call.arguments.remove(0);
            }
            return Ok(());
        }
        let program = self.known.program;
        if let Some((kind, ..)) = program.dataclasses().find(|it| *it.1 == **name)
            && let Some(signature) = self.known.functions.iter().rposition(|it| it.name == *name)
        {
            call.callee =
                if program.is_message(kind) { Callee::Message(kind) } else { Callee::Record(kind) };
            if program.is_message(kind) {
                self.known.mentions.messages |= 1_u64.unbounded_shl(u32::from(kind) - 1);
            }
            return self.bind(call, signature, 0);
        }
        let messages = &program.messages;
        if let Some(place) = messages.iter().position(|kind| kind.name == *name) {
            call.callee = Callee::Message(place as u16 + 1);
            self.known.mentions.messages |= 1_u64.unbounded_shl(place as u32);
            return self.bind(call, messages[place].function.into(), 1);
        }
        if let Some(place) = self.known.functions.iter().position(|it| it.name == *name) {
            if self.known.functions[place].takes_record {
                let text = "a handler that takes a whole record cannot be called: \
                    move its body to a function";
                return problem(spot, text);
            }
            call.callee = Callee::Function(place as u16);
            self.known.mentions.functions.push(place as u16);
            self.known.mentions.open_calls.push(place as u16);
            return self.bind(call, place, 0);
        }
        self.known.problems.unless_doubtful(name)?;
        self.known.problems.unless_doubtful(&format!("on_{name}"))?;
        if name.starts_with(|c: char| c.is_ascii_uppercase()) {
            return problem(spot, perhaps(name, self.record_names()).after(no_handler(name)));
        }
        let functions = self.known.functions.iter().map(|it| &*it.name);
        let near = perhaps(name, functions.chain(Builtin::WORDS.iter().copied()));
        problem(spot, near.after(phrase!("there is no function “{0}”", name)))
    }

    fn record_names(&self) -> impl Iterator<Item = &str> {
        let program = self.known.program;
        let others = program.dataclasses().filter(|it| !program.is_message(it.0));
        program.messages.iter().map(|kind| &*kind.name).chain(others.map(|it| it.1))
    }

    /// Binds each parameter of a function, from index `first` on, to its argument or its default.
    fn bind(&mut self, call: &mut Call, function: usize, first: usize) -> Checked<()> {
        let signature = &self.known.functions[function];
        let (inputs, spot) = (&signature.inputs[first..], call.spot);
        if call.arguments.iter().any(Expression::is_star) {
            // With `*arguments`, the number of arguments can be checked only when the call runs.
            return match call.named.is_empty() && signature.defaults.is_empty() {
                true => Ok(()),
                false => problem(spot, "say each argument by itself"),
            };
        }
        check_keywords(call, &inputs.iter().map(|it| &**it).collect::<Vec<_>>())?;
        let mut order: Vec<usize> = (0..call.arguments.len()).collect();
        for (name, value) in std::mem::take(&mut call.named) {
            let place = inputs.iter().position(|input| *input == name.text).unwrap_or_default();
            if order.contains(&place) {
                return problem(name.spot, phrase!("“{0}” stands there twice", name.text));
            }
            order.push(place);
            call.arguments.push(value);
        }
        let count = order.len();
        for (place, default) in (0..inputs.len()).rev().zip(signature.defaults.iter().rev()).rev() {
            if !order.contains(&place) {
                order.push(place);
                let mut default = default.clone();
                match &mut default {
                    Expression::Name(name) => {
                        (name.text, name.spot) = (Arc::clone(&inputs[place]), spot)
                    }
                    factory => self.expression(factory)?,
                }
                call.arguments.push(default);
            }
        }
        if order.len() != inputs.len() {
            return problem(
                spot,
                phrase!(
                    "expected “{0}({1})”, found {2|argument|arguments}",
                    Phrase::data(&call.name),
                    Phrase::data(&inputs.join(", ")),
                    count
                ),
            );
        }
        if !order.is_sorted() {
            call.order = order;
        }
        Ok(())
    }

    /// Turns the second argument of `isinstance` into a tuple of texts.
    fn types(&self, types: &mut Expression) -> Checked<()> {
        if !matches!(types, Expression::Tuple(_)) {
            *types = Expression::Tuple(vec![types.clone()]);
        }
        let Expression::Tuple(all) = types else { return Ok(()) };
        let known: Vec<&str> = TYPES.into_iter().chain(self.record_names()).collect();
        for one in all {
            match one {
                Expression::Name(name) if known.contains(&&*name.text) => {
                    *one = Expression::Constant(Value::text(&name.text))
                }
                _ => {
                    return problem(
                        one.spot(),
                        phrase!(
                            "expected a type, or a tuple of types: {0}",
                            Phrase::data(&known.join(", "))
                        ),
                    );
                }
            }
        }
        Ok(())
    }

    /// Checks the number of arguments, and looks up the names of rules and timers.
    fn builtin(&mut self, builtin: Builtin, call: &mut Call) -> Checked<Callee> {
        use Builtin::{
            Abs, All, Any, Bool, Broadcast, Choose, Chr, Dict, DivMod, Enumerate, Int, IsInstance,
            IsUp, Iter, Len, List, Majority, Max, Min, Next, NodeCount, Now, Ord, Pow, Print,
            Random, Range, Reply, Repr, Reversed, Rule, Send, Set, SetTimer, Sorted, StopTimer,
            Str, Sum, Tuple, Zip,
        };
        let (least, most, form) = match builtin {
            Abs | Len | Any | All | Reversed | Sorted | Chr | Ord | Repr | Iter => (1, 1, "value"),
            Sum | Enumerate => (1, 2, "values, start"),
            Next => (1, 2, "values, default"),
            DivMod | Pow => (2, 2, "a, b"),
            IsInstance => (2, 2, "value, type"),
            Print => (0, 20, "a, b, …"),
            Choose => (1, 1, "[a, b, …]"),
            IsUp => (1, 1, "node"),
            Bool | Dict | Builtin::Frozenset | Int | List | Set | Str | Tuple => (0, 1, "value"),
            Max | Min => (1, 20, "a, b, …"),
            Range => (1, 3, "from, below, step"),
            Zip => (2, 20, "a, b, …"),
            Builtin::Combinations | Builtin::CombinationsWithReplacement => (2, 2, "values, r"),
            Builtin::Permutations => (1, 2, "values, r"),
            Builtin::Product => (0, 20, "a, b, …"),
            Builtin::Replace => (1, 1, "record, field=value"),
            Send => (2, 2, "node, message"),
            Broadcast => (1, 1, "message"),
            Reply => (2, 2, "client, answer"),
            SetTimer => (2, 3, "\"name\", least, most"),
            StopTimer => (1, 1, "\"name\""),
            Rule => (1, 1, "\"name\""),
            Builtin::Redirect => (2, 2, "client, node"),
            Majority | NodeCount | Now | Builtin::IsRestart | Builtin::Nonce => (0, 0, ""),
            Random => (2, 2, "least, most"),
        };
        match (builtin, call.arguments.len()) {
            (Dict | Builtin::Replace, _) => {}
            (Builtin::Product, _) => check_keywords(call, &["repeat"])?,
            (_, 1) if builtin.is_combinatoric() => {
                check_keywords(call, &["r"])?;
                call.arguments.extend(call.named.pop().map(|it| it.1));
            }
            (Sorted, _) => check_keywords(call, &["key", "reverse"])?,
            (Min | Max, 1) => check_keywords(call, &["key", "default"])?,
            (Min | Max, _) => check_keywords(call, &["key"])?,
            (Choose, _) => {
                check_keywords(call, &["fair"])?;
                self.known.mentions.has_fair_choice |= !call.named.is_empty();
            }
            (Print, _) => check_keywords(call, &["sep"])?,
            (Sum | Enumerate, 1) => {
                check_keywords(call, &["start"])?;
                call.arguments.extend(call.named.pop().map(|it| it.1));
            }
            _ => check_keywords(call, &[])?,
        }
        let Call { name, spot, arguments, .. } = &*call;
        if builtin.is_extension() && (self.local(name).is_some() || self.constant(name).is_some()) {
            return problem(
                *spot,
                phrase!(
                    "“{0}” is a variable here, which hides the function: rename the variable",
                    name
                ),
            );
        }
        let may_unpack = matches!(builtin, Print | Builtin::Product)
            || (matches!(builtin, Min | Max) && arguments.len() > 1);
        if !may_unpack && arguments.iter().any(Expression::is_star) {
            return problem(*spot, "say each argument by itself");
        }
        if !(least..=most).contains(&arguments.len()) {
            return problem(
                *spot,
                phrase!(
                    "expected “{0}({1})”, found {2|argument|arguments}",
                    Phrase::data(name),
                    Phrase::data(form),
                    arguments.len()
                ),
            );
        }
        let is_iterator =
            |it: &Expression| it.generator().is_some() || (it.is_iterator() && it.head().is_none());
        if builtin == Next && !is_iterator(&arguments[0]) {
            return problem(*spot, "expected “next(… for … in …)” or “next(iter(…))”");
        }
        if builtin == Len && is_iterator(&arguments[0]) {
            return problem(*spot, "an iterator has no length: write “list(…)” around it");
        }
        if let (Send | IsUp, [node, ..]) = (builtin, &arguments[..]) {
            self.check_node(node, *spot)?;
        }
        if let (Send | Broadcast, Some(Expression::Call(sent))) = (builtin, arguments.last())
            && matches!(sent.callee, Callee::Record(_))
        {
            self.known.problems.unless_doubtful(&format!("on_{}", sent.name))?;
            return problem(sent.spot, no_handler(&sent.name));
        }
        self.known.mentions.builtins |= 1 << builtin as u8;
        self.known.mentions.is_extended |= builtin.is_extension()
            || matches!((builtin, &arguments[..]), (Send, [Expression::Me, _]))
            || (matches!(builtin, Sum | Enumerate | Zip) && arguments.len() > least);
        if !matches!(builtin, SetTimer | StopTimer | Rule) {
            return Ok(Callee::Builtin(builtin));
        }
        let Expression::Constant(Value::Text(word)) = &arguments[0] else {
            return problem(
                *spot,
                phrase!(
                    "expected “{0}({1})” with the name in quotation marks",
                    Phrase::data(name),
                    Phrase::data(form)
                ),
            );
        };
        if builtin == Rule {
            let is_plain =
                word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
            if word.is_empty() || !is_plain {
                return problem(
                    *spot,
                    phrase!("a rule's name has small letters and hyphens, found “{0}”", word),
                );
            }
            let rules = &mut self.known.rules;
            let place = rules.iter().position(|rule| rule == word).unwrap_or_else(|| {
                rules.push(Arc::clone(word));
                rules.len() - 1
            });
            return Ok(Callee::Rule(place as u8));
        }
        match self.known.program.timers.iter().position(|timer| timer.name == *word) {
            Some(place) if builtin == SetTimer => Ok(Callee::SetTimer(place as u8)),
            Some(place) => Ok(Callee::StopTimer(place as u8)),
            None => {
                self.known.problems.unless_doubtful(&format!("timeout_{word}"))?;
                let near =
                    perhaps(word, self.known.program.timers.iter().map(|timer| &*timer.name));
                problem(
                    *spot,
                    near.after(phrase!(
                        "nothing would happen then: there is no “def timeout_{0}()”",
                        word
                    )),
                )
            }
        }
    }
}

pub(crate) fn no_handler(message: &str) -> Phrase {
    phrase!("no node would understand “{0}”: there is no “def on_{1}(sender, …)”", message, message)
}

fn check_keywords(call: &Call, known: &[&str]) -> Checked<()> {
    match call.named.iter().find(|(name, _)| !known.contains(&&*name.text)) {
        None => Ok(()),
        Some((name, _)) if known.is_empty() && matches!(call.callee, Callee::Builtin(_)) => {
            problem(name.spot, "arguments have no names here: give them in their order")
        }
        Some((name, _)) => unknown_keyword(&call.name, name, known),
    }
}

pub(crate) fn unknown_keyword<T>(callee: &str, name: &Name, known: &[&str]) -> Checked<T> {
    let text = phrase!(
        "“{0}({1})” has no input “{2}”",
        Phrase::data(callee),
        Phrase::data(&known.join(", ")),
        name.text
    );
    problem(name.spot, perhaps(&name.text, known.iter().copied()).after(text))
}
