//! The language in which people write protocols: a small part of Python, read and run with exact bounds.
//!
//! Every text is valid Python, and means the same there: lists have an identity, sets have no order
//! that counts, numbers are whole. What Python would do differently is refused, while reading where
//! that can be seen. Time and chance come only from [`Surroundings`] and [`Environment`], so a
//! run is the same on every machine.
//!
//! ```
//! use language::{Event, Program, Surroundings};
//!
//! let text = "disk(count = 0)\n\ndef client_add(client):\n    my.count += 1\n    reply(client, my.count)\n";
//! let program = Program::read(text)?;
//! let node = program.node(0, None);
//! let random = &mut |least, _| least;
//! let surroundings = Surroundings { nodes: 1, rules: u64::MAX, settings: &[], random };
//! let event = Event::Request { client: [0, 1, 1, 0], operation: 0, arguments: &[] };
//! let done = program.happen(&node, &event, surroundings)?;
//! assert_eq!(program.printed(&done.node, 1), "1");
//! assert_eq!(done.effects.len(), 1);
//! # Ok::<(), language::Problem>(())
//! ```

mod event;
mod footprint;
mod format;
mod lies;
mod lookup;
mod parse;
mod print;
mod problem;
mod program;
mod property;
mod resolve;
mod run;
pub mod symbolic;
mod token;
pub mod trace;
mod tree;
mod value;
mod work;

pub(crate) use event::NODE_VALUES_MAX;
pub use event::{
    Choice, Done, Effect, Environment, Event, Item, Message, Node, Step, Surroundings, Verdict,
};
pub use footprint::{Cells, Footprint, Location, Patch, Read};
pub use parse::modules;
pub use problem::{Problem, Spot, Suggestion, perhaps};
pub use program::sentence::{EventFields, SentenceInputs};
pub use program::{
    Design, Fairness, Handler, MessageKind, NAMES_MAX, NodeField, NodeNumbers, Program, Symmetry,
    VERSION,
};
pub use property::{FieldRead, Snapshot};
pub use run::fair_choice::FairChoice;
pub use run::{STEPS_MAX, WORK_MAX};
pub use value::{Graph, Object, Value};

/// The names of the language's built-in functions.
pub const BUILTINS: &[&str] = tree::Builtin::WORDS;
/// The methods of lists, sets, dictionaries and texts.
pub const METHODS: &[&str] = tree::Method::WORDS;
/// The language's keywords, and the names of its top-level declarations such as `disk` and `memory`.
pub const WORDS: &[&str] = &[
    "aliases",
    "and",
    "assert",
    "break",
    "budget",
    "class",
    "cluster",
    "continue",
    "dataclass",
    "def",
    "del",
    "designs",
    "disk",
    "elif",
    "else",
    "fairness",
    "False",
    "field",
    "for",
    "from",
    "ghost",
    "if",
    "import",
    "in",
    "is",
    "lambda",
    "me",
    "memory",
    "my",
    "None",
    "not",
    "or",
    "pass",
    "return",
    "settings",
    "show",
    "tolerates",
    "True",
    "while",
];
pub use work::TEXT_BYTES_MAX;
