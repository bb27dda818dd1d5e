//! A protocol that a text defines: what a world needs of it beside the machine that runs all such texts.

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

/// A protocol's text that has been read. Two are equal where their texts are.
#[derive(Clone)]
pub struct Definition {
    pub(crate) source: Text,
    pub(crate) version: u32,
    pub(crate) descriptor: &'static Descriptor,
    pub(crate) promised: Option<Model>,
    /// True if the text says which messages a liar can make.
    pub(crate) has_lies: bool,
    /// True if the text calls `random` or `choose`.
    pub(crate) is_randomised: bool,
    /// The field that is `None` until a node has recorded its part of a snapshot.
    pub cut: Option<Text>,
    pub(crate) names: Arc<[Name]>,
    pub(crate) declarations: Arc<Declarations>,
    /// The disk of a node that never ran; it knows the text.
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
    /// In place of source code. The text is then its name.
    pub module: Option<Arc<dyn NodeModule>>,
    /// If the text lists its own steps, its run for each value of the first setting.
    pub scripted: Option<Vec<ScriptedRun>>,
    /// Only in the copy of a world in which a step is traced.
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
    /// One without a text, which declares nothing.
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

    /// All that is wrong with other source code in the same language.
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
    /// A text that ships with the playground.
    Named(&'a str),
    /// The text of a scenario that brings none.
    Usual,
}

/// Something wrong with a protocol's text.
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
