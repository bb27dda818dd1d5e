//! The modules that scenarios can name: the built-in one by its name, and added files as `NAME@SHA256`.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use guest::wire::{Call, VERSION, encode, try_decode};
use guest::{Descriptor as Declaration, Invariant};
use sandbox::State;

use super::state::Disk;
use super::vocabulary::Vocabulary;
use super::{ID, descriptor, digests, raft_mapping};
use crate::protocol::definition::Declarations;
use crate::protocol::node_module::{DigestCheck, NodeModule};
use crate::protocol::{Definition, Descriptor, Opaque, Source};
use crate::{lazy_modules, protocols};
use stdx::{Phrase, phrase};

/// The name of the built-in module. Its links have no hash, so that they outlive a rebuild.
pub const BUILT_IN: &str = "raft-rs";
static BUILT_IN_FILE: &[u8] = include_bytes!(concat!(env!("PKG_FOLDER"), "/modules/raft-rs.wasm"));

/// Prefixes of the `NAME@SHA256` references of the example modules, whose texts have translations.
const EXAMPLES: [&str; 2] = ["election@0f8f4b6f47e36111", "omnipaxos@dff4df76e90a251d"];

/// The modules that have been added, oldest first.
static ADDED: Mutex<Vec<Definition>> = Mutex::new(Vec::new());

/// A loaded module.
pub(crate) struct Module {
    pub declaration: Declaration,
    pub descriptor: &'static Descriptor,
    /// The state in which each boot begins.
    pub initial: State,
    /// The module's own words, which the page must not translate. `None` for the modules that come with the
    /// playground, and in native builds, which translate nothing.
    pub vocabulary: Option<Vocabulary>,
}

impl std::fmt::Debug for Module {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.declaration.name)
    }
}

impl NodeModule for Module {
    fn is_raft(&self) -> bool {
        self.declaration.invariants.contains(&Invariant::Raft)
    }

    fn check_digests(&self, steps: &mut dyn Iterator<Item = &Opaque>) -> DigestCheck {
        digests::check(self.descriptor, steps)
    }

    fn add_other(&self, file: &[u8]) -> Result<Definition, Phrase> {
        let definition = load(file)?;
        let mut added = ADDED.lock().unwrap_or_else(PoisonError::into_inner);
        added.retain(|known| *known != definition);
        added.push(definition.clone());
        Ok(definition)
    }

    fn words(&self, known: usize) -> Vec<String> {
        self.vocabulary.as_ref().map(|it| it.without_first(known)).unwrap_or_default()
    }
}

/// Registers the module in this file, so that scenarios and links can name it. The returned definition's
/// source is that name.
///
/// # Errors
/// The reason why the file is not a usable module.
pub fn add_module(file: &[u8]) -> Result<Definition, Phrase> {
    // Go through the registry, so that in the page only this protocol's code contains the interpreter.
    let (_, entry) = protocols::find(std::hint::black_box(ID)).expect("it is in the registry");
    entry.ready().map_err(|missing| missing.to_string())?;
    let built_in = entry.usual().and_then(|usual| usual.declarations.module.clone());
    built_in.expect("the built-in module loads").add_other(file)
}

pub fn find(source: Source<'_>) -> Result<Definition, Phrase> {
    static USUAL: OnceLock<Result<Definition, Phrase>> = OnceLock::new();
    let reference = match source {
        Source::Usual => BUILT_IN,
        Source::Named(reference) | Source::Text(reference, _) | Source::New(reference) => reference,
    };
    if reference == BUILT_IN {
        return USUAL.get_or_init(|| load(BUILT_IN_FILE)).clone();
    }
    let (name, hash) = split(reference);
    let is_hash = |hash: &str| hash.len() == 64 && hash.bytes().all(|it| it.is_ascii_hexdigit());
    if !descriptor::is_name(name) || !hash.is_none_or(is_hash) {
        return Err(phrase!(
            "expected {0}, or another module as NAME or NAME@SHA256",
            Phrase::choices(&BUILT_IN)
        ));
    }
    let added = ADDED.lock().unwrap_or_else(PoisonError::into_inner);
    let mut builds = added.iter().rev().filter(|it| split(it.source()).0 == name).peekable();
    let has_other_build = builds.peek().is_some();
    if let Some(found) = builds.find(|it| hash.is_none() || **it.source() == *reference) {
        return Ok(found.clone());
    }
    lazy_modules::ask_for_file(reference);
    Err(match (has_other_build, cfg!(target_arch = "wasm32")) {
        (true, _) => phrase!("the given file is another build; expected {0}", reference),
        (_, true) => phrase!("the module {0} is not built in; its file is needed", reference),
        (_, false) => Phrase::Plain(format!(
            "the module {reference} is not built in; give its file with --module FILE"
        )),
    })
}

fn split(reference: &str) -> (&str, Option<&str>) {
    reference.split_once('@').map_or((reference, None), |(name, hash)| (name, Some(hash)))
}

fn load(file: &[u8]) -> Result<Definition, Phrase> {
    let (initial, output) = State::load(file, VERSION, &encode(&Call::Describe))?;
    let declaration: Declaration =
        try_decode(&output).ok_or_else(|| phrase!("the module's first output is no descriptor"))?;
    let (descriptor, promised) =
        descriptor::of(&declaration).map_err(|why| phrase!("the module's descriptor: {0}", why))?;
    let mut reference = declaration.name.clone();
    if file != BUILT_IN_FILE {
        reference.push('@');
        reference.extend(hmac_sha256::Hash::hash(file).map(|byte| format!("{byte:02x}")));
    }
    let is_shipped = reference == BUILT_IN || EXAMPLES.iter().any(|it| reference.starts_with(it));
    let has_user_words = cfg!(target_arch = "wasm32") && !is_shipped;
    let vocabulary = has_user_words.then(|| Vocabulary::of(&declaration));
    let module = Arc::new(Module { declaration, descriptor, initial, vocabulary });
    let raft = module.is_raft().then(|| raft_mapping::stopped(Default::default()));
    let declarations = Arc::new(Declarations {
        reads_clock: module.declaration.reads_clock,
        module: Some(module.clone()),
        ..Declarations::default()
    });
    let disk = Arc::new(Disk { module: Some(module), raft, ..Disk::default() });
    let source = reference.into();
    Ok(Definition {
        source,
        version: VERSION,
        promised,
        declarations,
        ..Definition::new(descriptor, disk)
    })
}
