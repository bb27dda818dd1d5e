//! The door to protocols' texts: read while they are typed, and run in the place of others.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};
use crate::model::ids::NodeId;
use crate::page::session::{self, SessionError};
use crate::world::Refusal;

/// Reads a protocol's text while it is typed: its problem, and the names for completion. See
/// [`crate::page::session::protocol_text`].
///
/// # Errors
/// The code for it has to be fetched first.
#[wasm_bindgen(js_name = protocolText, unchecked_return_type = "ProtocolText")]
pub fn protocol_text(source: &str) -> Result<JsValue, JsValue> {
    plain(&unless_missing(session::protocol_text(source))?)
}

/// All that is wrong with a protocol's text, by line.
///
/// # Errors
/// The code for it has to be fetched first.
#[wasm_bindgen(js_name = protocolProblems, unchecked_return_type = "TextProblem[]")]
pub fn protocol_problems(source: &str) -> Result<JsValue, JsValue> {
    plain(&unless_missing(session::protocol_problems(source))?)
}

/// A missing part is no problem of the text, although the reader reports it as one.
fn unless_missing<T>(answer: Result<T, SessionError>) -> Result<T, JsValue> {
    match crate::lazy_modules::take_missing_part() {
        Some(id) => Err(thrown(SessionError::text(crate::lazy_modules::ask_for_part(id).into()))),
        None => answer.map_err(thrown),
    }
}

/// Tells that the code that checks symmetric designs is there from now on.
#[wasm_bindgen(js_name = symmetryLoaded, skip_typescript)]
pub fn symmetry_loaded() {
    crate::protocols::written::symmetry::provide();
}

/// Adds an entry of `pkg/subjects/NAME.json`. An error of the kind `subject` has that name as its `code`.
#[wasm_bindgen(js_name = addSubjectFile, skip_typescript)]
pub fn add_subject_file(name: String, text: String) {
    crate::lazy_modules::subjects::add(name, text);
}

/// The name of the example that has this source code, or had it in a release.
#[wasm_bindgen(js_name = exampleOf, skip_typescript)]
pub fn example_of(source: &str) -> Option<String> {
    crate::protocols::written::examples::name_of(source).map(str::to_owned)
}

/// A shipped protocol's text by its name.
///
/// # Errors
/// There is none of that name, or the code with them has to be fetched first.
#[wasm_bindgen(js_name = shippedText)]
pub fn shipped_text(name: &str) -> Result<String, JsValue> {
    session::shipped_text(name).map_err(thrown)
}

#[wasm_bindgen]
impl Playground {
    /// The text that defines the protocol; undefined where the protocol is built in.
    pub fn program(&self) -> Option<String> {
        self.session.program().map(str::to_owned)
    }

    /// The first function of the source's figure that fails at the steps `from..to`.
    #[wasm_bindgen(js_name = figureFailure, unchecked_return_type = "TextProblem | null")]
    pub fn figure_failure(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.figure_failures(from.into(), to.into()).first())
    }

    /// All of them, one for each line.
    #[wasm_bindgen(js_name = figureFailures, unchecked_return_type = "TextProblem[]")]
    pub fn figure_failures(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.figure_failures(from.into(), to.into()))
    }

    /// The messages that a liar can make now, one a line; undefined for an honest node.
    pub fn lies(&self, node: u16) -> Result<Option<String>, JsValue> {
        match self.session.timeline().world().lies(NodeId(node)) {
            Ok(lies) => Ok(Some(lies.iter().map(|lie| &**lie).collect::<Vec<_>>().join("\n"))),
            Err(Refusal::Honest(_)) => Ok(None),
            Err(refusal) => Err(thrown(SessionError::from(refusal))),
        }
    }

    /// For each node the moment at which it records its part of a snapshot, or 0; empty without snapshots.
    #[wasm_bindgen(js_name = snapshotCut)]
    pub fn snapshot_cut(&self) -> Vec<u32> {
        self.session.snapshot_cut()
    }

    /// This run with another text for its protocol; `divergence` of what is returned says where it goes
    /// another way.
    pub fn rewritten(&self, source: &str) -> Result<Playground, JsValue> {
        self.session.rewritten(source).map(|session| Playground { session }).map_err(thrown)
    }
}
