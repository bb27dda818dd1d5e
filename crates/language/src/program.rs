//! A program: what its text declares, checked as a whole.

mod labels;
mod node_numbers;
mod show;
mod usage;

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use crate::parse::{DECLARATIONS, Line, parse};
use crate::problem::{Checked, Problem, Spot, problem};
use crate::resolve::resolve;
use crate::run::Run;
use crate::tree::{Expression, Function, Name};
use crate::value::{Graph, Value};
pub use node_numbers::NodeNumbers;
pub use show::SHOWN;
use stdx::worded;
use usage::Mentions;

/// The version of the language. A text is read by the rules of the version with which it was stored.
pub const VERSION: u32 = 1;

/// The longest text, in bytes.
pub const SOURCE_BYTES_MAX: usize = 64 << 10;
/// The most rules, timers, and kinds of message.
pub const NAMES_MAX: usize = 60;
/// The most invariants, and the most commands: a byte names each.
const BYTE_NAMES_MAX: usize = 255;

/// The kind of a record that is a node; messages have the numbers after it.
pub(crate) const NODE: u16 = 0;
/// A field that a kind of record lacks.
pub(crate) const ABSENT: u16 = u16::MAX;

/// A protocol as its text says it.
#[derive(Debug)]
pub struct Program {
    /// The text before everything else: what the protocol is.
    pub about: Option<Arc<str>>,
    /// The fields of a node: first what survives a crash, then what does not.
    pub fields: Vec<NodeField>,
    /// The kinds of message.
    pub messages: Vec<MessageKind>,
    /// The timers, by the names in their handlers.
    pub timers: Vec<Handler>,
    /// The operations of clients.
    pub operations: Vec<Handler>,
    /// The commands of an operator.
    pub commands: Vec<Handler>,
    /// The invariants, which hold in every state.
    pub invariants: Vec<Handler>,
    /// The conditions that must hold in the end, once all is repaired.
    pub goals: Vec<Handler>,
    /// The rules that can be switched off, in the order in which the text names them.
    pub rules: Vec<Arc<str>>,
    /// True if a function calls `random`.
    pub is_randomised: bool,
    /// The numbers that can be set.
    pub settings: Vec<(Arc<str>, i64)>,
    /// The fields that the text names as role, period, log, badge or cut, or as holding nodes.
    pub shown: Vec<(Arc<str>, Arc<str>)>,
    show_calls: Vec<show::Call>,
    /// Inferred when first asked for: a search needs none of it.
    node_numbers: OnceLock<node_numbers::Inferred>,
    pub(crate) start: Option<u16>,
    pub(crate) lies: Option<u16>,
    pub(crate) functions: Vec<Function>,
    /// What each function names; after them, what the lines outside the functions do.
    mentions: Vec<Mentions>,
    pub(crate) names: Vec<Arc<str>>,
    /// For each kind of record the place of each field.
    pub(crate) places: Vec<Vec<u16>>,
    pub(crate) constants: Vec<(Arc<str>, Value)>,
    /// The node as it first starts.
    pub(crate) initial: Graph,
}

/// A field of a node.
#[derive(Clone, Debug)]
pub struct NodeField {
    /// Its name.
    pub name: Arc<str>,
    /// True if it survives a crash.
    pub is_durable: bool,
}

/// A kind of message.
#[derive(Clone, Debug)]
pub struct MessageKind {
    /// Its name, which begins with a capital letter.
    pub name: Arc<str>,
    /// Its fields, which are the inputs of its handler.
    pub fields: Vec<Arc<str>>,
    /// The line on which its handler begins.
    pub line: u32,
    /// The function that says whether a node will never need such a message.
    pub(crate) obsolete: Option<u16>,
    pub(crate) function: u16,
}

/// A function that the world calls.
#[derive(Clone, Debug)]
pub struct Handler {
    /// The part of its name after `timeout_`, `client_` and so on.
    pub name: Arc<str>,
    /// The words below its name.
    pub about: Option<Arc<str>>,
    /// The names of its inputs.
    pub inputs: Vec<Arc<str>>,
    /// The line on which it begins.
    pub line: u32,
    pub(crate) function: u16,
}

/// Names that the resolver looks up.
pub(crate) struct Known<'a> {
    pub functions: &'a [(Arc<str>, usize)],
    pub messages: &'a [MessageKind],
    pub constants: &'a [(Arc<str>, Value)],
    pub timers: &'a [Handler],
    /// The names of all fields, and which of them a node has.
    pub names: &'a [Arc<str>],
    pub node: &'a [u16],
    pub uses: &'a mut Uses,
}

/// The resolver's findings about the functions that it has read.
#[derive(Default)]
pub(crate) struct Uses {
    pub rules: Vec<Arc<str>>,
    pub is_randomised: bool,
    pub mentions: Mentions,
}

impl Program {
    /// Reads a text.
    ///
    /// # Errors
    /// The first thing that is wrong with it.
    pub fn read(source: &str) -> Result<Self, Problem> {
        // All constants together have the limit of one function.
        let _meter = stdx::meter::Meter::start(crate::WORK_MAX);
        read(source).map_err(|problem| *problem)
    }

    /// The number of fields that survive a crash, the node's number included.
    pub(crate) fn durable(&self) -> usize {
        1 + self.fields.iter().filter(|field| field.is_durable).count()
    }

    /// The functions that the program has for itself, with the names of their inputs.
    pub fn functions(&self) -> impl Iterator<Item = (&str, Vec<&str>)> {
        const CALLED: [&str; 6] =
            ["on_", "timeout_", "client_", "command_", "always_", "eventually_"];
        let is_own = |function: &&Function| {
            !CALLED.iter().any(|beginning| function.name.starts_with(beginning))
        };
        let own = self.functions.iter().filter(is_own);
        own.map(|function| {
            (&*function.name, function.inputs.iter().map(|input| &*input.text).collect())
        })
    }

    /// The value of a constant that is a text.
    pub fn constant(&self, name: &str) -> Option<&str> {
        match self.constants.iter().find(|(constant, _)| **constant == *name) {
            Some((_, Value::Text(text))) => Some(text),
            _ => None,
        }
    }

    /// The place of a setting's value among the constants, which begin with the settings.
    pub fn setting(&self, name: &str) -> Option<usize> {
        self.settings.iter().position(|(setting, _)| **setting == *name)
    }
}

fn read(source: &str) -> Checked<Program> {
    if source.len() > SOURCE_BYTES_MAX {
        return problem(
            Spot { line: 1, column: 1 },
            format!("a protocol has at most {SOURCE_BYTES_MAX} bytes"),
        );
    }
    // The first field of a node is its number.
    let mut names: Vec<Arc<str>> = vec!["id".into()];
    let mut reading = Reading::default();
    for line in parse(source, &mut names)? {
        reading.take(line)?;
    }
    let Reading { about, fields, shown, settings, mut constants, functions, .. } = reading;
    let mut number_of = |name: &Arc<str>| {
        let known = names.iter().position(|other| other == name);
        known.unwrap_or_else(|| {
            names.push(Arc::clone(name));
            names.len() - 1
        }) as u16
    };
    let node: Vec<u16> =
        std::iter::once(0).chain(fields.iter().map(|(name, ..)| number_of(&name.text))).collect();
    let mut handlers = Handlers::default();
    for (number, function) in (0..).zip(&functions) {
        handlers.take(number, function)?;
    }
    for (number, function) in (0..).zip(&functions) {
        handlers.take_obsolete(number, function)?;
    }
    let of_messages: Vec<Vec<u16>> = handlers
        .messages
        .iter()
        .map(|kind| kind.fields.iter().map(&mut number_of).collect())
        .collect();
    let mut program = Program {
        about,
        fields: fields
            .iter()
            .map(|(name, _, is_durable)| NodeField {
                name: Arc::clone(&name.text),
                is_durable: *is_durable,
            })
            .collect(),
        places: std::iter::once(&node)
            .chain(&of_messages)
            .map(|kind| places(kind, names.len()))
            .collect(),
        messages: handlers.messages,
        timers: handlers.timers,
        operations: handlers.operations,
        commands: handlers.commands,
        invariants: handlers.invariants,
        goals: handlers.goals,
        rules: Vec::new(),
        is_randomised: false,
        settings,
        shown: Vec::new(),
        show_calls: Vec::new(),
        node_numbers: OnceLock::new(),
        start: handlers.start,
        lies: handlers.lies,
        functions: Vec::new(),
        mentions: Vec::new(),
        names,
        constants: Vec::new(),
        initial: Graph::default(),
    };
    let counts: Vec<(Arc<str>, usize)> = functions
        .iter()
        .map(|function| (Arc::clone(&function.name), function.inputs.len()))
        .collect();
    let mut functions = functions;
    // A constant may use those above it.
    let mut first = Vec::new();
    let mut unused = Uses::default();
    for (place, (name, value)) in constants.iter_mut().enumerate() {
        let mut function = Function::of(value.clone());
        resolve(&mut function, &mut program.known(&counts, &first, &node, &mut unused))?;
        program.constants.clone_from(&first);
        let value = Run::constant(&program, &function)?;
        let is_setting = place < program.settings.len();
        match (&value, is_setting) {
            (Value::Int(number), true) => program.settings[place].1 = *number,
            (_, true) => {
                return problem(
                    name.spot,
                    worded!("expected a whole number for the setting “{0}”", name.text),
                );
            }
            (Value::Object(_), false) => {
                return problem(
                    name.spot,
                    "a constant is a number, a text, True, False or None; a node keeps lists",
                );
            }
            _ => {}
        }
        first.push((Arc::clone(&name.text), value));
    }
    let mut uses = Uses::default();
    for function in &mut functions {
        resolve(function, &mut program.known(&counts, &first, &node, &mut uses))?;
        program.mentions.push(std::mem::take(&mut uses.mentions));
    }
    if uses.rules.len() > NAMES_MAX {
        return problem(
            Spot { line: 1, column: 1 },
            format!("a protocol has at most {NAMES_MAX} rules"),
        );
    }
    let mut initial =
        Function::of(Expression::Tuple(fields.into_iter().map(|(_, value, _)| value).collect()));
    resolve(&mut initial, &mut program.known(&counts, &first, &node, &mut unused))?;
    if let Some(rule) = unused.rules.first() {
        let text =
            format!("the rule “{rule}” is asked outside the functions, before any node runs");
        return problem(Spot { line: 1, column: 1 }, text);
    }
    program.mentions.push(unused.mentions);
    program.constants = first;
    program.rules = uses.rules;
    program.is_randomised = uses.is_randomised;
    program.functions = functions;
    program.initial = Run::initial(&program, &initial)?;
    shown.into_iter().try_for_each(|call| program.take_show(call))?;
    Ok(program)
}

impl Program {
    fn known<'a>(
        &'a self,
        functions: &'a [(Arc<str>, usize)],
        constants: &'a [(Arc<str>, Value)],
        node: &'a [u16],
        uses: &'a mut Uses,
    ) -> Known<'a> {
        Known {
            functions,
            messages: &self.messages,
            constants,
            timers: &self.timers,
            names: &self.names,
            node,
            uses,
        }
    }
}

fn places(kind: &[u16], names: usize) -> Vec<u16> {
    let mut places = vec![ABSENT; names];
    for (place, name) in (0..).zip(kind) {
        places[usize::from(*name)] = place;
    }
    places
}

/// The lines outside the functions, as they come.
#[derive(Default)]
struct Reading {
    about: Option<Arc<str>>,
    /// Name, initial value, and whether it survives a crash.
    fields: Vec<(Name, Expression, bool)>,
    shown: Vec<Vec<(Name, Expression)>>,
    settings: Vec<(Arc<str>, i64)>,
    /// Settings first, then the other constants.
    constants: Vec<(Name, Expression)>,
    functions: Vec<Function>,
    /// The place at which each name outside the functions was defined.
    taken: BTreeMap<Arc<str>, Spot>,
}

impl Reading {
    fn take(&mut self, line: Line) -> Checked<()> {
        match line {
            Line::About(about) => self.about = Some(about),
            Line::Constant(name, value) => {
                self.claim(&name.text, name.spot)?;
                self.constants.push((name, value));
            }
            Line::Function(function) => {
                self.claim(&function.name, function.spot)?;
                self.functions.push(function);
            }
            Line::Declared(word, all, spot) => match &*word {
                "disk" | "memory" => {
                    let is_durable = *word == *"disk";
                    if is_durable && self.fields.iter().any(|(.., is_durable)| !is_durable) {
                        return problem(spot, "“disk(…)” comes before “memory(…)”");
                    }
                    for (name, value) in all {
                        if *name.text == *"id"
                            || self.fields.iter().any(|(other, ..)| other.text == name.text)
                        {
                            return problem(
                                name.spot,
                                worded!("a node has a field “{0}” already", name.text),
                            );
                        }
                        self.fields.push((name, value, is_durable));
                    }
                }
                "settings" => {
                    if self.constants.len() > self.settings.len() || !self.functions.is_empty() {
                        return problem(spot, "“settings(…)” comes before constants and functions");
                    }
                    for (name, value) in all {
                        self.claim(&name.text, name.spot)?;
                        self.settings.push((Arc::clone(&name.text), 0));
                        self.constants.push((name, value));
                    }
                }
                _ => self.shown.push(all),
            },
        }
        Ok(())
    }

    fn claim(&mut self, name: &Arc<str>, spot: Spot) -> Checked<()> {
        if DECLARATIONS.contains(&&**name) || crate::tree::Builtin::of(name).is_some() {
            return problem(spot, worded!("“{0}” has a meaning already: take another name", name));
        }
        match self.taken.insert(Arc::clone(name), spot) {
            Some(other) => {
                problem(spot, worded!("“{0}” is there already, on line {1}", name, other.line))
            }
            None => Ok(()),
        }
    }
}

#[derive(Default)]
struct Handlers {
    start: Option<u16>,
    lies: Option<u16>,
    messages: Vec<MessageKind>,
    timers: Vec<Handler>,
    operations: Vec<Handler>,
    commands: Vec<Handler>,
    invariants: Vec<Handler>,
    goals: Vec<Handler>,
}

impl Handlers {
    /// Takes `def obsolete_Vote(term):`, once all kinds of message are known.
    fn take_obsolete(&mut self, number: u16, function: &Function) -> Checked<()> {
        let Function { name, spot, inputs, .. } = function;
        let is_kind = |rest: &&str| rest.starts_with(|c: char| c.is_ascii_uppercase());
        let Some(of) = name.strip_prefix("obsolete_").filter(is_kind) else { return Ok(()) };
        let Some(kind) = self.messages.iter_mut().find(|kind| *kind.name == *of) else {
            return problem(*spot, format!("“{name}” needs a handler “on_{of}”"));
        };
        if inputs.len() != kind.fields.len() {
            return problem(
                *spot,
                worded!("expected “def {0}({1}):”", name, kind.fields.join(", ")),
            );
        }
        kind.obsolete = Some(number);
        Ok(())
    }

    /// Takes a function that the world calls; others are for the program itself.
    fn take(&mut self, number: u16, function: &Function) -> Checked<()> {
        let Function { name, spot, inputs, .. } = function;
        let input_names = || inputs.iter().map(|input| Arc::clone(&input.text)).collect::<Vec<_>>();
        let needs = |count: usize, form: &str| match inputs.len() {
            found if found == count => Ok(()),
            _ => problem(*spot, worded!("expected “def {0}({1}):”", name, form)),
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
                let text = worded!(
                    "a message's name begins with a capital letter: “on_Vote”, not “{0}”",
                    name
                );
                return problem(*spot, text);
            }
            if inputs.is_empty() {
                return problem(*spot, worded!("expected “def {0}(sender, …):”", name));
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
        let handler = |prefix: &str| {
            let name = name.strip_prefix(prefix).filter(|rest| !rest.is_empty())?;
            let about = function.about.clone();
            Some(Handler {
                name: name.into(),
                about,
                inputs: input_names(),
                line: spot.line,
                function: number,
            })
        };
        if let Some(timer) = handler("timeout_") {
            needs(0, "")?;
            self.timers.push(timer);
            return within(self.timers.len(), NAMES_MAX, "timers", *spot);
        }
        if let Some(operation) = handler("client_") {
            if inputs.is_empty() {
                return problem(*spot, worded!("expected “def {0}(client, …):”", name));
            }
            self.operations.push(operation);
        } else if let Some(command) = handler("command_") {
            needs(1, "node")?;
            self.commands.push(command);
            within(self.commands.len(), BYTE_NAMES_MAX, "commands", *spot)?;
        } else if let Some(invariant) = handler("always_") {
            needs(1, "nodes")?;
            self.invariants.push(invariant);
            within(self.invariants.len(), BYTE_NAMES_MAX, "invariants", *spot)?;
        } else if let Some(goal) = handler("eventually_") {
            needs(1, "nodes")?;
            self.goals.push(goal);
        }
        Ok(())
    }
}

fn within(count: usize, most: usize, what: &str, spot: Spot) -> Checked<()> {
    match count > most {
        true => problem(spot, format!("a protocol has at most {most} {what}")),
        false => Ok(()),
    }
}
