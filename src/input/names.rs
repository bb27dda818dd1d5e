//! Built-in names.

use language::perhaps;
use stdx::Phrase;

use crate::protocols::python::examples;
use crate::protocols::{self, wasm};
use crate::scenario::{Scenario, program, text};

/// The scenario without steps of a built-in protocol or example.
pub fn protocol(name: &str) -> Option<Scenario> {
    if let Some((index, entry)) = protocols::find(name) {
        return entry.ready().ok().map(|_| Scenario::new(index));
    }
    if name == wasm::BUILT_IN {
        return text::parse(&format!("protocol {} {name}", wasm::ID)).ok();
    }
    // The page gets the examples' names with the interpreter.
    protocols::find(protocols::PYTHON)?.1.ready().ok()?;
    program::read(examples::source(name)?).ok()
}

pub(super) fn no_such<'a>(
    what: &str,
    name: &str,
    known: impl IntoIterator<Item = &'a str>,
) -> Phrase {
    perhaps(name, known).after(format!("there is no {what} “{name}”").into())
}
