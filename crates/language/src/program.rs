//! A parsed program with everything that its source code declares, checked as a whole.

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

/// The version of the language. Source code is parsed by the rules of the version with which it was stored.
pub const VERSION: u32 = 1;

/// The maximum length of source code, in bytes.
pub(crate) const SOURCE_BYTES_MAX: usize = 64 << 10;
/// The most rules, timers, and kinds of message.
pub const NAMES_MAX: usize = 60;
/// The maximum number of invariants, and of commands, since each is identified by one byte.
const BYTE_NAMES_MAX: usize = 255;

/// The record kind of a node. The kinds of message are numbered after it.
pub(crate) const NODE: u16 = 0;
/// Marks, in the table of field indices, a field that a kind of record lacks. An `Option` would double the
/// table's size.
pub(crate) const ABSENT: u16 = u16::MAX;

/// A user-defined protocol, parsed and checked from its source code.
#[derive(Debug)]
pub struct Program {
    /// The docstring at the top of the source, which describes the protocol.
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
    /// The liveness properties, which must eventually hold once all faults are repaired.
    pub goals: Vec<Handler>,
    /// The rules that can be switched off, in the order in which the text names them.
    pub rules: Vec<Arc<str>>,
    /// True if a function calls `random`.
    pub is_randomised: bool,
    /// The name and default value of each setting.
    pub settings: Vec<(Arc<str>, i64)>,
    /// The result of [`Program::setting_options`] for each setting.
    setting_options: Vec<Vec<Arc<str>>>,
    /// The fields that `show(…)` names with the keywords `role`, `period`, `log`, `badge`, `cut` or `node`,
    /// paired with the keyword.
    pub shown: Vec<(Arc<str>, Arc<str>)>,
    show_calls: Vec<show::Call>,
    designs: Option<(Arc<str>, u32)>,
    /// Which values are node numbers. This is inferred on first use, because a search does not need it.
    node_numbers: OnceLock<Inferred>,
    pub(crate) start: Option<u16>,
    pub(crate) lies: Option<u16>,
    pub(crate) functions: Vec<Function>,
    /// The names that each function refers to, followed by those that the top-level statements refer to.
    mentions: Vec<Mentions>,
    pub(crate) names: Vec<Arc<str>>,
    /// For each kind of record its dataclass, if it has one.
    classes: Vec<Option<Class>>,
    /// For each kind of record, the index of each field in it, by the number of the field's name.
    pub(crate) places: Vec<Vec<u16>>,
    pub(crate) constants: Vec<(Arc<str>, Value)>,
    /// The node as it first starts.
    pub(crate) initial: Graph,
    /// How to compute each constant; `None` if its value in `constants` is sufficient.
    pub(crate) computed: Vec<Option<Computed>>,
    /// The functions that compute a node's initial fields and the initial history variables. Only a design
    /// has them.
    pub(crate) initialisers: Option<[Function; 2]>,
    /// What `node_count()` is while the source is read.
    pub(crate) usual_nodes: u16,
    design: Design,
    /// The `cluster`, `budget` and `fairness` declarations. They are kept only if one of their values is not
    /// a literal, and so may depend on the settings.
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
    /// The line that declares it.
    pub line: u32,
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

/// A function of the program that the simulator calls, such as an event handler or a property.
#[derive(Clone, Debug)]
pub struct Handler {
    /// The part of its name after `timeout_`, `client_` and so on.
    pub name: Arc<str>,
    /// The function's docstring.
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

    /// The string argument of `designs(…)`, and the line on which it begins. This crate does not interpret
    /// the string.
    pub fn designs(&self) -> Option<(&str, u32)> {
        self.designs.as_ref().map(|(text, line)| (&**text, *line))
    }

    /// Parses and checks source code.
    ///
    /// # Errors
    /// The first error in the source.
    pub fn read(source: &str) -> Result<Self, Problem> {
        Self::read_using(source, Self::asymmetries)
    }

    /// Like `read`, but the caller supplies the function that runs [`Program::asymmetries`], because the web
    /// page loads that code lazily.
    pub fn read_using(source: &str, symmetry: SymmetryCheck) -> Result<Self, Problem> {
        let mut problems = Problems::default();
        let program = read::read(source, symmetry, &mut problems);
        problems.all.into_iter().next().map_or(Ok(program), Err)
    }

    /// All errors in the source code, in order: at most one per line, and 50 in all.
    pub fn problems(source: &str) -> Vec<Problem> {
        Self::problems_with(source, &|_| Vec::new())
    }

    /// All errors in the source code, including those that `check` finds in the declarations. The program
    /// passed to `check` lacks whatever could not be parsed, and must not be run.
    pub(crate) fn problems_with(
        source: &str,
        check: &dyn Fn(&Program) -> Vec<Problem>,
    ) -> Vec<Problem> {
        Self::problems_using(source, Self::asymmetries, check)
    }

    /// Like `problems_with`, but the caller supplies the symmetry check; see [`Program::read_using`].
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

    /// The source's declarations for model checking, evaluated with its default settings; see
    /// [`Program::design_for`].
    pub fn design(&self) -> &Design {
        &self.design
    }

    /// The number of fields that survive a crash, the node's number included.
    pub(crate) fn durable(&self) -> usize {
        1 + self.fields.iter().filter(|field| field.is_durable).count()
    }

    /// The program's helper functions, each with the names of its parameters.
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

    /// The value of the constant with this name, if it is a string.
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

    /// The index of a setting in the list of constants, which begins with the settings.
    pub fn setting(&self, name: &str) -> Option<usize> {
        self.settings.iter().position(|(setting, _)| **setting == *name)
    }
}
