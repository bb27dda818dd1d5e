//! Bindings for user-defined protocols: checking source code as it is typed, and rerunning with new code.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};
use crate::session::{self, SessionError};
use consensus_playground::course::assignment::TaskMarks;
use consensus_playground::model::ids::NodeId;
use consensus_playground::world::Refusal;

/// Parses a protocol's source code for the editor, and returns its error, if any, and the names for
/// autocompletion. See [`crate::session::protocol_text`].
///
/// # Errors
/// Lazily loaded code that the parser needs has not been fetched yet.
#[wasm_bindgen(js_name = protocolText, unchecked_return_type = "ProtocolText")]
pub fn protocol_text(source: &str) -> Result<JsValue, JsValue> {
    plain(&unless_missing(session::protocol_text(source))?)
}

/// Tells whether source code is a task, and where its gaps are.
#[wasm_bindgen(js_name = taskMarks, unchecked_return_type = "TaskMarks")]
pub fn task_marks(source: &str) -> Result<JsValue, JsValue> {
    plain(&TaskMarks::of(source))
}

/// All diagnostics for a protocol's source code, each with its line.
///
/// # Errors
/// Lazily loaded code that the parser needs has not been fetched yet.
#[wasm_bindgen(js_name = protocolProblems, unchecked_return_type = "TextProblem[]")]
pub fn protocol_problems(source: &str) -> Result<JsValue, JsValue> {
    plain(&unless_missing(session::protocol_problems(source))?)
}

/// Throws if the parser lacked a lazily loaded part, so that the page fetches the part and retries. The
/// parser itself reports this as if it were an error in the source code.
fn unless_missing<T>(answer: Result<T, SessionError>) -> Result<T, JsValue> {
    match consensus_playground::lazy_modules::take_missing_part() {
        Some(id) => Err(thrown(SessionError::text(
            consensus_playground::lazy_modules::ask_for_part(id).into(),
        ))),
        None => answer.map_err(thrown),
    }
}

/// Records that the page has loaded the code that checks the symmetry of Python models.
#[wasm_bindgen(js_name = symmetryLoaded, skip_typescript)]
pub fn symmetry_loaded() {
    consensus_playground::protocols::python::symmetry::provide();
}

/// Adds an entry of `pkg/subjects/NAME.json`, the data file of a built-in Python model. A call that lacks the
/// file throws an error of the kind `subject`, with NAME as its `code`.
#[wasm_bindgen(js_name = addSubjectFile, skip_typescript)]
pub fn add_subject_file(name: String, text: String) {
    consensus_playground::lazy_modules::subjects::add(name, text);
}

/// The name of the example that has this source code, or had it in a release.
#[wasm_bindgen(js_name = exampleOf, skip_typescript)]
pub fn example_of(source: &str) -> Option<String> {
    consensus_playground::protocols::python::examples::name_of(source).map(str::to_owned)
}

/// The source code of the built-in Python model called `name`.
///
/// # Errors
/// There is no model of that name, or it has not been fetched yet.
#[wasm_bindgen(js_name = shippedText)]
pub fn shipped_text(name: &str) -> Result<String, JsValue> {
    session::shipped_text(name).map_err(thrown)
}

#[wasm_bindgen]
impl Playground {
    /// The protocol's source code; undefined if the protocol is compiled into the simulator.
    pub fn program(&self) -> Option<String> {
        self.session.program().map(str::to_owned)
    }

    /// The first error that the Python model's drawing functions raise at the steps `from..to`, or null.
    #[wasm_bindgen(js_name = figureFailure, unchecked_return_type = "TextProblem | null")]
    pub fn figure_failure(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.figure_failures(from.into(), to.into()).first())
    }

    /// Like `figureFailure`, but returns the first error on each line of the source code.
    #[wasm_bindgen(js_name = figureFailures, unchecked_return_type = "TextProblem[]")]
    pub fn figure_failures(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.figure_failures(from.into(), to.into()))
    }

    /// The messages that a Byzantine node can forge now, one per line; undefined for an honest node.
    pub fn lies(&self, node: u16) -> Result<Option<String>, JsValue> {
        match self.session.timeline().world().lies(NodeId(node)) {
            Ok(lies) => Ok(Some(lies.iter().map(|lie| &**lie).collect::<Vec<_>>().join("\n"))),
            Err(Refusal::Honest(_)) => Ok(None),
            Err(refusal) => Err(thrown(SessionError::from(refusal))),
        }
    }

    /// For each node, the step at which it records its state for a distributed snapshot, or 0 if it does not.
    /// Empty unless the model declares `show(cut = …)`.
    #[wasm_bindgen(js_name = snapshotCut)]
    pub fn snapshot_cut(&self) -> Vec<u32> {
        self.session.snapshot_cut()
    }

    /// Replays this run with other source code for its protocol. Call `divergence` on the result to learn
    /// where the new run differs.
    pub fn rewritten(&self, source: &str) -> Result<Playground, JsValue> {
        self.session.rewritten(source).map(|session| Playground { session }).map_err(thrown)
    }
}
