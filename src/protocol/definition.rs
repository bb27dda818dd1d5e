//! The definition of a user-defined protocol: what a world needs to know about it, besides the interpreter
//! that runs all such protocols.

use std::fmt;
use std::sync::Arc;

use serde::Serialize;
use stdx::{Phrase, Say, phrase};

use crate::model::operation::Text;
use crate::protocol::machine::Machine;
use crate::protocol::node_module::NodeModule;
use crate::protocol::source_code::{Debugger, SourceCode};
use crate::protocol::{Descriptor, Opaque};
#[cfg(not(target_arch = "wasm32"))]
use crate::protocol::{Protocol, machine::Typed};
use consistency::Model;

/// The parsed source code of a protocol. Two definitions are equal if their source code is.
#[derive(Clone)]
pub struct Definition {
    pub(crate) source: Text,
    pub(crate) version: u32,
    pub(crate) descriptor: &'static Descriptor,
    pub(crate) promised: Option<Model>,
    /// True if the source code declares which messages a Byzantine node can forge.
    pub(crate) has_lies: bool,
    /// True if the text calls `random` or `choose`.
    pub(crate) is_randomised: bool,
    /// The field that is `None` until a node has recorded its part of a snapshot.
    pub cut: Option<Text>,
    pub(crate) names: Arc<[Name]>,
    pub(crate) declarations: Arc<Declarations>,
    /// The initial disk of a node that has never run. It carries a reference to the protocol's code.
    pub(crate) disk: Opaque,
    /// The machine of a native protocol: one that a Rust program brings through [`crate::api`]. It has no
    /// text.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) machine: Option<&'static dyn Machine>,
}

/// What a checker must know of a text beside its descriptor.
#[derive(Clone, Default)]
pub(crate) struct Declarations {
    pub code: Option<Arc<dyn SourceCode>>,
    /// The WebAssembly module that is run instead of source code, if any. The definition's source text is
    /// then the module's name.
    pub module: Option<Arc<dyn NodeModule>>,
    /// If the text lists its own steps, its run for each value of the first setting.
    pub scripted: Option<Vec<ScriptedRun>>,
    /// The debugger. It is set only in the copy of a world in which a step is traced.
    pub debugger: Option<Arc<dyn Debugger>>,
    /// True if a property has the input `messages`.
    pub reads_messages: bool,
    /// True if a property has the input `before`.
    pub reads_before: bool,
    /// True if it calls `now`.
    pub reads_clock: bool,
    /// True if it calls `nonce`.
    pub has_nonces: bool,
    /// True if it calls `is_up`.
    pub detects_failures: bool,
    /// True if an action has the input `everyone`.
    pub has_shared_actions: bool,
    /// True if it has an `eventually_` function.
    pub has_liveness: bool,
    /// True if it has an `obsolete_` function.
    pub has_obsolete: bool,
    /// The functions that nothing calls, other than `misnamed` ones.
    pub uncalled: Vec<Text>,
    /// The unused functions and constants that have the form of a property or a promise, but not the name.
    pub misnamed: Vec<Text>,
    /// The `eventually_` properties whose names suggest `eventually_always_`.
    pub lasting: Vec<Text>,
}

/// The indices of a text's actions in their written order, or the reason why it cannot run.
pub(crate) type ScriptedRun = Result<Vec<u8>, Fault>;

impl Definition {
    /// Creates a definition without source code or declarations.
    pub(crate) fn new(descriptor: &'static Descriptor, disk: Opaque) -> Self {
        Definition {
            source: "".into(),
            version: 0,
            descriptor,
            promised: None,
            has_lies: false,
            is_randomised: false,
            cut: None,
            names: Arc::new([]),
            declarations: Arc::default(),
            disk,
            #[cfg(not(target_arch = "wasm32"))]
            machine: None,
        }
    }

    /// The definition by which a scenario carries a protocol that is not in the registry.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn native<P: Protocol>() -> Self {
        Definition {
            machine: Some(&Typed::<P>(std::marker::PhantomData)),
            ..Definition::new(P::descriptor(), Arc::new(P::Disk::default()))
        }
    }

    /// The machine of a native protocol; `None` for a text.
    pub(crate) fn machine(&self) -> Option<&'static dyn Machine> {
        cfg_select! {
            target_arch = "wasm32" => None,
            _ => self.machine,
        }
    }

    /// The text; it ends with a line break. Of a WebAssembly module, its name.
    pub fn source(&self) -> &Text {
        &self.source
    }

    /// The version of the language in which it is written.
    pub fn version(&self) -> u32 {
        self.version
    }

    /// The protocol's description, made from the text.
    pub fn descriptor(&self) -> &'static Descriptor {
        self.descriptor
    }

    /// The declarations of the source code with its own settings; `None` for a protocol in Rust.
    pub fn design(&self) -> Option<&language::Design> {
        Some(self.declarations.code.as_ref()?.program().design())
    }

    /// Returns all errors in `text`, which is other source code in the same language as this definition.
    pub fn faults(&self, text: &str) -> Vec<Fault> {
        self.declarations.code.as_ref().map_or_else(Vec::new, |code| code.faults(text))
    }

    /// The names in the text, and those that its language has.
    pub fn names(&self) -> &[Name] {
        &self.names
    }

    /// The consistency that it promises to clients, where it promises any.
    pub fn promised(&self) -> Option<Model> {
        self.promised
    }
}

impl PartialEq for Definition {
    fn eq(&self, other: &Self) -> bool {
        (self.version, &self.source) == (other.version, &other.source)
    }
}

impl Eq for Definition {}

impl fmt::Debug for Definition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Definition").field(&self.source).finish()
    }
}

/// A name that a text may use, as an editor offers it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Name {
    /// The name.
    pub text: String,
    /// `field`, `message`, `timer`, `rule`, `number`, `function`, or `member` for a field of a dataclass; of
    /// the language `builtin`, `method`, `module` or `word`; in SQL, `connection`.
    pub kind: &'static str,
    /// Its usage: `Vote(term, granted)`.
    pub form: String,
}

/// The origin of a definition.
#[derive(Clone, Copy, Debug)]
pub enum Source<'a> {
    /// A text, and the version of the language in which it is written.
    Text(&'a str, u32),
    /// A text that a user has just written, and that is in the latest version of its language.
    New(&'a str),
    /// The name of source code that is built into the playground.
    Named(&'a str),
    /// The default source code, for a scenario that includes none.
    Usual,
}

/// An error in a protocol's source code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The line, from one.
    pub line: u32,
    /// The column, from one, in characters.
    pub column: u32,
    /// The fault and its remedy.
    pub message: Phrase,
}

impl Say for Fault {
    fn said(&self) -> Phrase {
        phrase!("line {0}, column {1}: {2}", self.line, self.column, self.message)
    }
}

stdx::printed_as_said!(Fault);
