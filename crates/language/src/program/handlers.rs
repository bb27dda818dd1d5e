//! Decides, from their names and parameters, which functions of a program are handlers or properties that the
//! simulator calls.

use std::sync::Arc;

use super::{BYTE_NAMES_MAX, Handler, MessageKind, NAMES_MAX, Program};
use crate::problem::{Checked, Problems, Spot, problem};
use crate::resolve::unknown_keyword;
use crate::tree::{Builtin, Function, Input};
use stdx::Phrase;
use stdx::phrase;

impl Program {
    /// Registers a function such as `def obsolete_Vote(term):`. All kinds of message must already be known.
    pub(super) fn take_obsolete(&mut self, number: u16, function: &Function) -> Checked<()> {
        let Function { name, spot, inputs, .. } = function;
        let is_kind = |rest: &&str| rest.starts_with(|c: char| c.is_ascii_uppercase());
        let Some(of) = name.strip_prefix("obsolete_").filter(is_kind) else { return Ok(()) };
        let Some(kind) = self.messages.iter_mut().find(|kind| *kind.name == *of) else {
            return problem(*spot, format!("“{name}” needs a handler “on_{of}”"));
        };
        if inputs.len() != kind.fields.len() {
            return problem(
                *spot,
                phrase!("expected “def {0}({1}):”", name, Phrase::data(&kind.fields.join(", "))),
            );
        }
        kind.obsolete = Some(number);
        Ok(())
    }

    /// Registers a function as a handler or property if its name makes it one. Other functions are helpers.
    pub(super) fn take_handler(&mut self, number: u16, function: &Function) -> Checked<()> {
        let Function { name, spot, inputs, .. } = function;
        let input_names = || inputs.iter().map(|input| Arc::clone(&input.text)).collect::<Vec<_>>();
        let needs = |count: usize, form: &str| match inputs.len() {
            found if found == count => Ok(()),
            _ => problem(*spot, phrase!("expected “def {0}({1}):”", name, Phrase::data(form))),
        };
        if **name == *"on_start" {
            needs(0, "")?;
            self.start = Some(number);
            return Ok(());
        }
        if **name == *"lies" {
            needs(1, "nodes")?;
            self.lies = Some(number);
            return Ok(());
        }
        if let Some(kind) = name.strip_prefix("on_") {
            if !kind.starts_with(|c: char| c.is_ascii_uppercase()) {
                let text = phrase!(
                    "a message's name begins with a capital letter: “on_Vote”, not “{0}”",
                    name
                );
                return problem(*spot, text);
            }
            if inputs.is_empty() {
                return problem(*spot, phrase!("expected “def {0}(sender, …):”", name));
            }
            let fields = input_names().split_off(1);
            let line = spot.line;
            self.messages.push(MessageKind {
                name: kind.into(),
                fields,
                line,
                obsolete: None,
                function: number,
            });
            return within(self.messages.len(), NAMES_MAX, "kinds of message", *spot);
        }
        let handler = |prefix| Handler::of(prefix, number, function);
        if let Some(timer) = handler("timeout_") {
            self.timers.push(timer);
            needs(0, "")?;
            return within(self.timers.len(), NAMES_MAX, "timers", *spot);
        }
        if let Some(operation) = handler("client_") {
            if inputs.is_empty() {
                return problem(*spot, phrase!("expected “def {0}(client, …):”", name));
            }
            self.operations.push(operation);
        } else if let Some(command) = handler("command_") {
            if !inputs.is_empty() {
                needs(1, "node")?;
            }
            self.commands.push(command);
            within(self.commands.len(), BYTE_NAMES_MAX, "commands", *spot)?;
        } else if let Some(invariant) = handler("always_") {
            self.invariants.push(invariant.into_property(function)?);
            within(self.invariants.len(), BYTE_NAMES_MAX, "invariants", *spot)?;
        } else if let Some(goal) = handler("eventually_") {
            self.goals.push(goal.into_property(function)?);
        }
        Ok(())
    }

    /// Registers the `action_…` and `sometimes_…` functions. The language's first release gave those prefixes
    /// no meaning, so for compatibility a function stays a helper if its parameters do not fit, or if a
    /// source without model-checking declarations calls it.
    pub(super) fn take_new_kinds(&mut self, problems: &mut Problems) {
        let (shared, mut functions): (Vec<_>, Vec<_>) =
            (0..).zip(&self.functions).partition(|(_, it)| is_shared_action(it));
        // For compatibility with stored sources, actions that take `everyone` come last, so that the other
        // actions keep their indices. They stay helpers if another kind of function calls them.
        let is_helper = self.reached(functions.iter().map(|(number, _)| *number));
        functions.extend(shared.into_iter().filter(|(number, _)| !is_helper[usize::from(*number)]));
        for (number, function) in functions {
            let is_free = |_: &Handler| {
                !self.is_shown(&function.name)
                    && (self.design.is_declared
                        || !self.mentions.iter().any(|it| it.functions.contains(&number)))
            };
            let handler = |prefix| Handler::of(prefix, number, function).filter(is_free);
            let (mut action, sometimes) = (handler("action_"), handler("sometimes_"));
            if let Some(action) = action.as_mut().filter(|_| is_shared_action(function)) {
                (action.inputs, action.given) = (Vec::new(), vec![Input::Everyone]);
            }
            self.design.sometimes.extend(sometimes.and_then(|it| it.into_property(function).ok()));
            if let Some(action) = action
                && action.inputs.is_empty()
                && self.commands.iter().all(|it| it.name != action.name)
            {
                self.commands.push(action);
                self.design.actions += 1;
                problems.note(within(
                    self.commands.len(),
                    BYTE_NAMES_MAX,
                    "commands and actions",
                    function.spot,
                ));
            }
        }
    }

    /// True if an action has the input `everyone`.
    pub fn has_shared_actions(&self) -> bool {
        self.commands.iter().any(Handler::reads_everyone)
    }

    /// All `always_`, `eventually_` and `sometimes_` functions, and the constraints.
    pub fn properties(&self) -> impl Iterator<Item = &Handler> {
        self.invariants
            .iter()
            .chain(&self.goals)
            .chain(&self.design.sometimes)
            .chain(&self.constraints)
    }

    /// Decides what each property receives as arguments. In sources from stored links and files, a property's
    /// single parameter is the list of running nodes, whatever its name. That rule applies to every source
    /// that uses no extended syntax or model-checking feature, unless a property's parameter is named
    /// `messages` and the property reads no field of a node.
    pub(super) fn settle_inputs(&mut self, is_extended: bool) {
        let takes_nodes = !is_extended
            && !self.design.is_declared
            && self.properties().all(|it| match it.given[..] {
                [Input::Messages] => {
                    !self.fields_read_by(it).is_empty()
                        || self.mentions_from([it.function]).any(|it| it.fields.contains(&0))
                }
                _ => it.given.len() == 1,
            });
        let detects = |it: &Handler| {
            self.design.detects_failures
                && self.mentions_from([it.function]).any(|it| it.calls(Builtin::IsUp))
        };
        let detecting: Vec<bool> = self.properties().map(detects).collect();
        let properties =
            self.invariants.iter_mut().chain(&mut self.goals).chain(&mut self.design.sometimes);
        for (property, detects_failures) in properties.chain(&mut self.constraints).zip(detecting) {
            property.detects_failures = detects_failures;
            if takes_nodes {
                property.given = vec![Input::Nodes];
            }
            self.design.is_declared |= property.given != [Input::Nodes];
        }
    }
}

impl Handler {
    fn of(prefix: &str, number: u16, function: &Function) -> Option<Self> {
        Some(Handler {
            name: function.name.strip_prefix(prefix).filter(|rest| !rest.is_empty())?.into(),
            about: function.about.clone(),
            inputs: function.inputs.iter().map(|input| Arc::clone(&input.text)).collect(),
            line: function.spot.line,
            function: number,
            given: Vec::new(),
            detects_failures: false,
        })
    }

    /// Makes a property of a function, keeping its full name. Returns `None` if its parameters are not those
    /// of a property.
    pub(super) fn property(number: u16, function: &Function) -> Option<Self> {
        Self::of("", number, function)?.into_property(function).ok()
    }

    fn into_property(mut self, function: &Function) -> Checked<Self> {
        for input in &function.inputs {
            self.given.push(match Input::of(&input.text) {
                Some(given) => given,
                None if function.inputs.len() == 1 => Input::Nodes,
                None => return unknown_keyword(&function.name, input, Input::WORDS),
            });
        }
        Ok(self)
    }
}

fn is_shared_action(function: &Function) -> bool {
    function.name.starts_with("action_")
        && matches!(&function.inputs[..], [input] if *input.text == *"everyone")
}

fn within(count: usize, most: usize, what: &str, spot: Spot) -> Checked<()> {
    match count == most + 1 {
        true => problem(spot, format!("a protocol has at most {most} {what}")),
        false => Ok(()),
    }
}
