//! A program: what its text declares, checked as a whole.

mod assumptions;
mod classes;
mod counting;
mod declared;
mod design;
mod effects;
mod fairness;
mod handlers;
mod labels;
mod mutation;
mod node_numbers;
mod projection;
mod read;
pub(crate) mod sentence;
mod show;
mod symmetry;
mod unsent;
mod usage;

use std::sync::{Arc, OnceLock};

use crate::parse::Class;
use crate::problem::{Problem, Problems};
use crate::tree::{Function, Input};
use crate::value::{Graph, Value};
pub use design::Design;
pub use fairness::Fairness;
pub(crate) use mutation::Kinds;
pub use node_numbers::NodeNumbers;
pub(crate) use node_numbers::{Inferred, Typing};
pub use symmetry::Symmetry;
pub(crate) use usage::Mentions;

/// The version of the language. A text is read by the rules of the version with which it was stored.
pub const VERSION: u32 = 1;

/// The longest text, in bytes.
pub(crate) const SOURCE_BYTES_MAX: usize = 64 << 10;
/// The most rules, timers, and kinds of message.
pub const NAMES_MAX: usize = 60;
/// The most invariants, and the most commands: a byte names each.
const BYTE_NAMES_MAX: usize = 255;

/// The kind of a record that is a node; messages have the numbers after it.
pub(crate) const NODE: u16 = 0;
/// A field that a kind of record lacks. An `Option` would double the table of fields.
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
    /// The result of [`Program::setting_options`] for each setting.
    setting_options: Vec<Vec<Arc<str>>>,
    /// The fields that the text names as role, period, log, badge or cut, or as holding nodes.
    pub shown: Vec<(Arc<str>, Arc<str>)>,
    show_calls: Vec<show::Call>,
    designs: Option<(Arc<str>, u32)>,
    /// Inferred when first asked for: a search needs none of it.
    node_numbers: OnceLock<Inferred>,
    pub(crate) start: Option<u16>,
    pub(crate) lies: Option<u16>,
    pub(crate) functions: Vec<Function>,
    /// What each function names; after them, what the lines outside the functions do.
    mentions: Vec<Mentions>,
    pub(crate) names: Vec<Arc<str>>,
    /// For each kind of record its dataclass, if it has one.
    classes: Vec<Option<Class>>,
    /// For each kind of record the place of each field.
    pub(crate) places: Vec<Vec<u16>>,
    pub(crate) constants: Vec<(Arc<str>, Value)>,
    /// The node as it first starts.
    pub(crate) initial: Graph,
    /// For each constant, unless its value in `constants` is all there is to know.
    pub(crate) computed: Vec<Option<Computed>>,
    /// In a design, what computes the initial fields of a node and the history variables.
    pub(crate) initialisers: Option<[Function; 2]>,
    /// What `node_count()` is while the source is read.
    pub(crate) usual_nodes: u16,
    design: Design,
    /// The declarations, if a value is no literal and so may depend on the settings.
    declared: Option<declared::Declared>,
    variants: OnceLock<Box<declared::Variant>>,
    /// The functions that `cluster(constraint=…)` can name.
    constraints: Vec<Handler>,
    assumptions: assumptions::Assumptions,
    kinds_with_identity: OnceLock<Kinds>,
    projection: OnceLock<projection::Projection>,
}

/// A constant that is a collection, depends on the cluster, or has not been computed yet.
#[derive(Debug)]
pub(crate) struct Computed {
    pub function: Function,
    /// Its value with the source's own settings and number of nodes.
    pub usual: Option<Graph>,
    pub may_vary: bool,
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
    /// The names of its inputs, without the `everyone` of an action.
    pub inputs: Vec<Arc<str>>,
    /// The line on which it begins.
    pub line: u32,
    pub(crate) function: u16,
    /// What a property or an action is given for each input.
    pub(crate) given: Vec<Input>,
    /// True if a property can call `is_up`.
    pub(crate) detects_failures: bool,
}

/// Finds the problems of a program that declares symmetric nodes.
type SymmetryCheck = fn(&Program) -> Vec<Problem>;

impl Program {
    /// True if this entry of [`Program::commands`] is an `action_` function. Those come last.
    pub fn is_action(&self, command: usize) -> bool {
        command + self.design().actions >= self.commands.len()
    }

    /// The text of `designs(…)`, and the line on which that text begins. The language does not read it.
    pub fn designs(&self) -> Option<(&str, u32)> {
        self.designs.as_ref().map(|(text, line)| (&**text, *line))
    }

    /// Reads a text.
    ///
    /// # Errors
    /// The first thing that is wrong with it.
    pub fn read(source: &str) -> Result<Self, Problem> {
        Self::read_using(source, Self::asymmetries)
    }

    /// The same, with the caller's way to reach [`Program::asymmetries`]: a page fetches that code later.
    pub fn read_using(source: &str, symmetry: SymmetryCheck) -> Result<Self, Problem> {
        let mut problems = Problems::default();
        let program = read::read(source, symmetry, &mut problems);
        problems.all.into_iter().next().map_or(Ok(program), Err)
    }

    /// Everything that is wrong with a text, in order: at most one problem a line, and 50 in all.
    pub fn problems(source: &str) -> Vec<Problem> {
        Self::problems_with(source, &|_| Vec::new())
    }

    /// The same, with those that `check` finds in the declarations. Its program lacks what could not be read,
    /// and must not be run.
    pub(crate) fn problems_with(
        source: &str,
        check: &dyn Fn(&Program) -> Vec<Problem>,
    ) -> Vec<Problem> {
        Self::problems_using(source, Self::asymmetries, check)
    }

    /// See [`Program::read_using`].
    pub fn problems_using(
        source: &str,
        symmetry: SymmetryCheck,
        check: &dyn Fn(&Program) -> Vec<Problem>,
    ) -> Vec<Problem> {
        let mut problems = Problems::default();
        let program = read::read(source, symmetry, &mut problems);
        check(&program).into_iter().for_each(|problem| problems.add(problem));
        problems.all
    }

    /// What the text declares for a search, with its own settings; see [`Program::design_for`].
    pub fn design(&self) -> &Design {
        &self.design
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
                && !function.is_factory()
                && !self
                    .commands
                    .iter()
                    .chain(&self.design.sometimes)
                    .any(|it| it.line == function.spot.line)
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

    /// The names among which a setting chooses by index; empty if the setting is a number.
    pub fn setting_options(&self, place: usize) -> &[Arc<str>] {
        self.setting_options.get(place).map_or(&[], Vec::as_slice)
    }

    /// The place of a setting's value among the constants, which begin with the settings.
    pub fn setting(&self, name: &str) -> Option<usize> {
        self.settings.iter().position(|(setting, _)| **setting == *name)
    }
}
