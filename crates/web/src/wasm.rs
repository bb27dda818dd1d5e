//! The WebAssembly bindings: they only convert between [`crate::session`] and JavaScript values. Only this
//! file and those below `wasm/` use `wasm_bindgen`.
//!
//! Errors are thrown as plain objects shaped like [`SessionError`]. After a panic, the next call
//! reinitialises the module. Objects created earlier then report that they are stale, and the page rebuilds
//! them from their share link.

mod bands;
mod code;
mod course;
mod design;
mod design_table;
mod editing;
mod explorer;
mod failures;
mod input;
mod judging;
mod lanes;
mod links;
mod modules;
mod opening;
mod parts;
mod play;
mod render;
mod sentence;
mod sites;
mod sql;
mod steps;
mod texts;
mod why;
mod writing;

use std::sync::Once;

use js_sys::{Array, Int32Array, Reflect};
use serde::Serialize;
use stdx::{Phrase, Say, serialise_with_parts};
use wasm_bindgen::prelude::*;

use crate::qr;
use crate::session::{ActionRequest, Session, SessionError};
use consensus_playground::lazy_modules::{self, Missing};
use consensus_playground::protocols;
use consensus_playground::scenario::Pace;
use consensus_playground::timeline::BranchId;

/// The TypeScript types of the returned values, for the npm package. They add nothing to the module's size.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("../types/types.d.ts");

/// The TypeScript types of the history checker's results.
#[wasm_bindgen(typescript_custom_section)]
const TYPES_OF_HISTORIES: &str = consistency::TYPES;

#[wasm_bindgen(typescript_custom_section)]
const CONCLUSION: &str = r#"export type Conclusion = {
  verdict: "holds" | "violated" | "inconclusive";
  summary: Phrase;
  checked: number;
  reasons: { kind: string; text: Phrase }[];
  omitted?: { kind: string; text: Phrase }[];
};"#;

/// The JavaScript global that holds the last panic's message, since a panic discards the module's memory.
const PANIC_KEY: &str = "consensusPlaygroundPanic";

/// Runs once when the module is loaded.
#[wasm_bindgen(start)]
pub fn start() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        std::panic::set_hook(Box::new(|info| {
            console_error_panic_hook::hook(info);
            let message = JsValue::from_str(&info.to_string());
            // Ignore a failure: a panic hook has no other way to save the message.
            let _ = Reflect::set(&js_sys::global(), &JsValue::from_str(PANIC_KEY), &message);
            wasm_bindgen::handler::schedule_reinit();
        }));
    });
}

/// The message of the last panic, if there was one.
#[wasm_bindgen(js_name = lastPanic)]
pub fn last_panic() -> Option<String> {
    Reflect::get(&js_sys::global(), &JsValue::from_str(PANIC_KEY)).ok()?.as_string()
}

/// Panics, so that what the page does then can be seen and tested.
#[wasm_bindgen(js_name = panicOnPurpose)]
pub fn panic_on_purpose() {
    panic!("asked to panic");
}

/// The exports of this WebAssembly instance, which each lazily loaded protocol module imports. A panic
/// replaces the instance, and with it these exports.
#[wasm_bindgen(js_name = coreExports, unchecked_return_type = "WebAssembly.ModuleImports")]
pub fn core_exports() -> JsValue {
    wasm_bindgen::exports()
}

/// Records that the page has loaded the WebAssembly code of the protocol `id`.
#[wasm_bindgen(js_name = protocolLoaded)]
pub fn protocol_loaded(id: &str) {
    if let Some((place, _)) = protocols::find(id) {
        lazy_modules::set_loaded(place);
    }
}

/// Records that the page has loaded the WebAssembly code of the history checker.
#[wasm_bindgen(js_name = judgeLoaded)]
pub fn judge_loaded() {
    consensus_playground::history::set_judge();
}

/// The stub behind each export of a lazily loaded part that has not been fetched yet. It throws an error
/// whose `code` names the part, before any state has changed.
#[wasm_bindgen(js_name = partMissing)]
pub fn part_missing(part: u32) {
    let error = SessionError {
        kind: "part",
        code: parts::IDS.get(part as usize).copied().unwrap_or_default().to_owned(),
        message: "this part of the core has not been fetched".into(),
        line: None,
        column: None,
        sql: None,
    };
    wasm_bindgen::throw_val(plain(&error).unwrap_or(JsValue::UNDEFINED));
}

/// Runs a scenario's text and returns its transcript, as `consensus-playground run` prints it.
///
/// # Errors
/// The scenario's text is invalid, or code that it needs has not been fetched yet.
#[wasm_bindgen(js_name = transcriptOf)]
pub fn transcript_of(text: &str) -> Result<String, JsValue> {
    let scenario = consensus_playground::scenario::text::parse(text)
        .map_err(|error| thrown(SessionError::text(error.said())))?;
    judging::require_checker(&scenario)?;
    let report = consensus_playground::scenario::transcript::report(&scenario);
    Ok(report.lines.join("\n") + "\n")
}

/// For benchmarks: applies `count` actions of a scenario in time order, and returns the final state's hash.
///
/// # Errors
/// The scenario's text is invalid, or cannot be run.
#[wasm_bindgen(js_name = benchmarkActions)]
pub fn benchmark_actions(text: &str, count: u32) -> Result<String, JsValue> {
    let scenario = consensus_playground::scenario::text::parse(text)
        .map_err(|error| thrown(SessionError::text(error.said())))?;
    let fingerprint = consensus_playground::scenario::transcript::play(&scenario, count)
        .map_err(|error| thrown(SessionError::text(error)))?;
    Ok(format!("{fingerprint:016x}"))
}

fn plain<T: Serialize + ?Sized>(value: &T) -> Result<JsValue, JsValue> {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    value.serialize(&serializer).map_err(JsValue::from)
}

fn optional(text: Option<&Phrase>) -> Result<JsValue, JsValue> {
    text.map_or(Ok(JsValue::UNDEFINED), plain)
}

fn thrown(mut error: SessionError) -> JsValue {
    // If the call failed for lack of lazily loaded code or data, name it, so the page can fetch it and retry.
    match lazy_modules::take_missing() {
        Some(Missing::Protocol(place)) => {
            error.kind = "protocol";
            error.code = protocols::REGISTRY[usize::from(place)].id().to_owned();
        }
        Some(Missing::Judge) => {
            error.kind = "part";
            error.code = "judge".to_owned();
        }
        None => {}
    }
    if let Some(id) = lazy_modules::take_missing_part() {
        (error.kind, error.code) = ("part", id.to_owned());
    }
    if let Some(names) = lazy_modules::frozen::take_missing() {
        (error.kind, error.code) = ("frozen", names);
    }
    if let Some(name) = lazy_modules::subjects::take_missing() {
        (error.kind, error.code) = ("subject", name);
    }
    if let Some(reference) = lazy_modules::take_missing_file() {
        (error.kind, error.code) = ("module", reference);
    }
    // The message is always English, for logs; the page translates `phrase`.
    let was_with_parts = serialise_with_parts(false);
    let value = plain(&error).unwrap_or_else(|_| JsValue::from_str(error.message.as_str()));
    serialise_with_parts(true);
    // If `phrase` cannot be attached, the page shows the English message.
    let _ = plain(&error.message).and_then(|it| Reflect::set(&value, &"phrase".into(), &it));
    serialise_with_parts(was_with_parts);
    value
}

/// Reads an action from a JavaScript object. A field that is missing or has the wrong type stays empty, and
/// causes an error later only if the action needs it.
fn request(value: &JsValue) -> ActionRequest {
    let field = |name: &str| Reflect::get(value, &JsValue::from_str(name)).ok();
    let number = |name: &str| whole(&field(name)?);
    let text = |name: &str| field(name)?.as_string();
    let numbers = |name: &str| match field(name) {
        Some(list) if Array::is_array(&list) => {
            Array::from(&list).iter().filter_map(|item| whole(&item)).collect()
        }
        _ => Vec::new(),
    };
    let (from, side) = (numbers("from"), numbers("side"));
    ActionRequest {
        word: text("type").unwrap_or_default(),
        message: number("message"),
        node: number("node"),
        timer: number("timer"),
        client: number("client"),
        command: number("command"),
        argument: number("argument"),
        amount: ["byMs", "aheadMs", "permille", "ms"].into_iter().find_map(number),
        from: if from.is_empty() { side } else { from },
        to: numbers("to"),
        rule: text("rule"),
        on: field("on").is_some_and(|on| on.is_truthy()),
        operation: text("operation").or_else(|| text("claim")),
    }
}

/// Converts a JavaScript number to `u32`; `None` unless it is an integer in that range.
fn whole(value: &JsValue) -> Option<u32> {
    let number = value.as_f64()?;
    (number >= 0.0 && number <= f64::from(u32::MAX) && number.fract() == 0.0)
        .then_some(number as u32)
}

/// An open scenario and its run; see [`Session`]. A step's `index` is the number of actions applied so far.
#[wasm_bindgen]
pub struct Playground {
    session: Session,
}

/// Converts a JavaScript number to a count; negative numbers become 0. Our counts stay far below 2^53.
fn count(value: f64) -> u64 {
    value.max(0.0) as u64
}

#[wasm_bindgen]
impl Playground {
    /// Opens a scenario's text.
    #[wasm_bindgen(js_name = fromText)]
    pub fn from_text(text: &str) -> Result<Playground, JsValue> {
        Session::from_text(text).map(|session| Playground { session }).map_err(thrown)
    }

    /// Opens the run that a share link encodes.
    #[wasm_bindgen(js_name = fromLink)]
    pub fn from_link(link: &str) -> Result<Playground, JsValue> {
        Session::from_link(link).map(|session| Playground { session }).map_err(thrown)
    }

    /// Opens a URL query such as `?protocol=raft&nodes=5`; undefined if the query names no protocol.
    #[wasm_bindgen(js_name = fromQuery)]
    pub fn from_query(query: &str) -> Result<Option<Playground>, JsValue> {
        let session = Session::from_query(query).map_err(thrown)?;
        Ok(session.map(|session| Playground { session }))
    }

    /// Sets the scheduling mode: messages and timers are automatic (`by-time`) or manual (`by-hand`).
    #[wasm_bindgen(js_name = setPace)]
    pub fn set_pace(&mut self, word: &str) {
        if let Some(pace) = Pace::ALL.into_iter().find(|pace| pace.word() == word) {
            self.session.timeline_mut().set_pace(pace);
        }
    }

    /// The protocol's descriptor, which lists its rules, invariants and settings.
    #[wasm_bindgen(unchecked_return_type = "Descriptor")]
    pub fn descriptor(&self) -> Result<JsValue, JsValue> {
        plain(self.session.timeline().scenario().descriptor())
    }

    /// The scenario's title, description and configuration, for display.
    #[wasm_bindgen(unchecked_return_type = "About")]
    pub fn about(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.about())
    }

    /// The formulas on which the protocol's safety rests, with this cluster's numbers filled in.
    #[wasm_bindgen(unchecked_return_type = "Formula[]")]
    pub fn formulas(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.formulas())
    }

    /// Measurements of the whole cluster at the current step.
    #[wasm_bindgen(unchecked_return_type = "Meter[]")]
    pub fn meters(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.meters())
    }

    /// The costs and results of the run so far.
    #[wasm_bindgen(unchecked_return_type = "MetricsView")]
    pub fn metrics(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.metrics())
    }

    /// The scenario's text with one header line, such as `nodes 5`, added or replaced.
    pub fn changed(&self, line: &str) -> Result<String, JsValue> {
        self.session.changed(line).map_err(thrown)
    }

    /// The current branch of the run, as scenario text.
    pub fn text(&self) -> String {
        self.session.text()
    }

    /// A share link to the current branch: all of it if `whole`, otherwise up to the current step.
    pub fn link(&self, whole: bool) -> Result<String, JsValue> {
        self.session.link(whole).map_err(thrown)
    }

    /// The run as a URL query such as `?protocol=raft&nodes=5`; undefined if a query cannot express it.
    pub fn query(&self) -> Option<String> {
        self.session.query()
    }

    /// A text's QR code, row by row, with 1 for each dark square; undefined if the text is too long.
    #[wasm_bindgen(js_name = qrModules)]
    pub fn qr_modules(text: &str) -> Option<Vec<u8>> {
        qr::modules(text)
    }

    /// Describes where the replay differed from the recorded run; undefined if it did not.
    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn divergence(&mut self) -> Result<JsValue, JsValue> {
        self.session.compare_with_link();
        optional(self.session.divergence())
    }

    /// The current position in the run: its branch and step.
    #[wasm_bindgen(unchecked_return_type = "CursorView")]
    pub fn cursor(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.cursor())
    }

    /// All branches of the run. A branch starts when the user rewinds and takes a different action.
    #[wasm_bindgen(unchecked_return_type = "BranchView[]")]
    pub fn branches(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.branches())
    }

    /// Moves to the state after the first `index` actions of `branch`.
    pub fn seek(&mut self, branch: u32, index: f64) {
        self.session.timeline_mut().seek(BranchId(branch), count(index));
    }

    /// Applies the next action. Returns false if there is none, or if it cannot be applied.
    pub fn forward(&mut self) -> bool {
        self.session.timeline_mut().forward()
    }

    /// When the next action would happen, in milliseconds.
    #[wasm_bindgen(js_name = nextMs)]
    pub fn next_ms(&self) -> Option<f64> {
        self.session.timeline().next().map(|next| next.at_ms as f64)
    }

    /// The next action that is recorded or due; null if there is none.
    #[wasm_bindgen(unchecked_return_type = "NextView | null")]
    pub fn next(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.next())
    }

    /// Plays on until a time in milliseconds; returns how many actions were applied.
    #[wasm_bindgen(js_name = runUntil)]
    pub fn run_until(&mut self, ms: f64) -> f64 {
        self.session.timeline_mut().run_until(count(ms)) as f64
    }

    /// True if the current branch has no recorded action after the current step.
    #[wasm_bindgen(js_name = atEnd)]
    pub fn at_end(&self) -> bool {
        self.session.timeline().is_at_end()
    }

    /// Applies an action now.
    pub fn act(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "{type: string, [name: string]: unknown}")]
        action: &JsValue,
    ) -> Result<(), JsValue> {
        self.session.act(&request(action)).map_err(thrown)
    }

    /// Why an action is impossible now; null where it is possible.
    #[wasm_bindgen(unchecked_return_type = "SessionError | null")]
    pub fn can(
        &self,
        #[wasm_bindgen(unchecked_param_type = "{type: string, [name: string]: unknown}")]
        action: &JsValue,
    ) -> Result<JsValue, JsValue> {
        match self.session.refusal(&request(action)) {
            Some(refusal) => plain(&refusal),
            None => Ok(JsValue::NULL),
        }
    }

    /// Sets the time, in milliseconds, that playback has reached between the last action and the next.
    #[wasm_bindgen(js_name = setNow)]
    pub fn set_now(&mut self, ms: f64) {
        self.session.timeline_mut().set_moment(count(ms));
    }

    /// The hash of the current simulation state, as 16 hexadecimal digits.
    pub fn fingerprint(&self) -> String {
        format!("{:016x}", self.session.timeline().world().fingerprint())
    }

    /// The messages in flight, as a flat array with nine numbers each; see [`Session::messages`].
    pub fn messages(&self) -> Int32Array {
        Int32Array::from(&self.session.messages()[..])
    }

    /// The label of the message `id`, which is in flight now or, if `at` is given, at that step of this
    /// branch. With `in_words`, Python values are formatted for readers.
    #[wasm_bindgen(unchecked_return_type = "LabelView | null")]
    pub fn label(
        &self,
        id: u32,
        in_words: Option<bool>,
        at: Option<u32>,
    ) -> Result<JsValue, JsValue> {
        let label = self.session.label(id, at.map(u64::from), in_words == Some(true));
        plain(&label)
    }

    /// The state of each node at the current step, for display.
    #[wasm_bindgen(unchecked_return_type = "NodeFrame[]")]
    pub fn nodes(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.nodes())
    }

    /// The protocol's figure at the current step, as data for the page to draw. See `picture.d.ts`.
    #[wasm_bindgen(skip_typescript)]
    pub fn picture(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.picture())
    }

    /// The state of each client at the current step, for display.
    #[wasm_bindgen(unchecked_return_type = "ClientFrame[]")]
    pub fn clients(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.clients())
    }

    /// For each node the nodes that it cannot reach.
    #[wasm_bindgen(unchecked_return_type = "number[][]")]
    pub fn cuts(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.cuts())
    }

    /// The last action and its effects.
    #[wasm_bindgen(unchecked_return_type = "LastView")]
    pub fn last(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.last())
    }

    /// The disabled protocol rules that would have taken effect so far, had they been enabled.
    #[wasm_bindgen(unchecked_return_type = "MissedView[]")]
    pub fn missed(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.missed())
    }

    /// The disabled rules that, if enabled, would have kept this run from violating `invariant`.
    #[wasm_bindgen(unchecked_return_type = "PreventionView[]")]
    pub fn preventions(&self, invariant: &str) -> Result<JsValue, JsValue> {
        plain(&self.session.preventions(invariant))
    }

    /// Replays the run as a new branch with `rule` enabled from step `from`, and moves to the branch's start.
    #[wasm_bindgen(js_name = replayWith)]
    pub fn replay_with(&mut self, rule: &str, from: f64) -> Result<(), JsValue> {
        self.session.replay_with(rule, count(from)).map_err(thrown)
    }

    /// The protocol's rules, and whether each is enabled at the current step.
    #[wasm_bindgen(unchecked_return_type = "RuleState[]")]
    pub fn rules(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.rules())
    }

    /// The invariants and whether they hold.
    #[wasm_bindgen(unchecked_return_type = "CheckState[]")]
    pub fn checks(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.checks())
    }

    /// The results of the scenario's `expect` lines. `work` limits the effort; a later call checks the rest.
    #[wasm_bindgen(unchecked_return_type = "ExpectationView[]")]
    pub fn expectations(&self, work: Option<u32>) -> Result<JsValue, JsValue> {
        if work != Some(0) {
            judging::require_checker(self.session.timeline().scenario())?;
        }
        plain(&self.session.expectations_within(work.map_or(u64::MAX, u64::from)))
    }

    /// The scenario's explanatory note for the current step, or null.
    #[wasm_bindgen(unchecked_return_type = "NoteView | null")]
    pub fn note(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.note())
    }

    /// All explanatory notes of the current branch.
    #[wasm_bindgen(unchecked_return_type = "NoteView[]")]
    pub fn notes(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.notes())
    }

    /// A node's state now and before the last action. With `in_words`, Python values are formatted as prose.
    #[wasm_bindgen(unchecked_return_type = "Inspection | null")]
    pub fn inspect(&self, node: u16, in_words: Option<bool>) -> Result<JsValue, JsValue> {
        use consensus_playground::world::World;
        let view = if in_words == Some(true) { World::node_in_words } else { World::node_view };
        plain(&self.session.inspect_by(node, view))
    }

    /// A description of each limit that the run has reached, such as the maximum number of actions.
    #[wasm_bindgen(unchecked_return_type = "string[]")]
    pub fn bounds(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.bounds())
    }

    /// What the invariants of this run leave unchecked.
    #[wasm_bindgen(unchecked_return_type = "Caveat[]")]
    pub fn caveats(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.timeline().world().config().single_run_caveats())
    }

    /// Why the absence of a violation does not show that the invariants hold; undefined if it does.
    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn doubt(&self) -> Result<JsValue, JsValue> {
        optional(self.session.timeline().world().config().single_run_doubt().as_ref())
    }

    /// The verdict on the invariants, up to the present step.
    #[wasm_bindgen(js_name = invariantsConclusion, unchecked_return_type = "Conclusion")]
    pub fn invariants_conclusion(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.timeline().world().invariants_conclusion())
    }

    /// The number of disabled rules that an invariant needs, or that were disabled during the run.
    #[wasm_bindgen(js_name = notableRulesOff)]
    pub fn notable_rules_off(&self) -> usize {
        self.session.notable_rules_off()
    }

    /// The actions `from..to` of a branch, as a flat array with nine numbers each; see [`Session::diagram`].
    pub fn diagram(&self, branch: u32, from: f64, to: f64) -> Int32Array {
        Int32Array::from(&self.session.diagram(branch, count(from), count(to))[..])
    }

    /// The status of each node after `index` actions of a branch: 0 up, 1 paused, 2 crashed.
    pub fn statuses(&self, branch: u32, index: f64) -> Vec<u8> {
        self.session.statuses(branch, count(index))
    }

    /// The client operations along a branch.
    #[wasm_bindgen(unchecked_return_type = "OperationView[]")]
    pub fn operations(&self, branch: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.operations(branch))
    }

    /// The history of client operations up to the current step, with one JSON value per line.
    pub fn history(&self) -> Result<String, JsValue> {
        self.session.history().map_err(thrown)
    }

    /// A one-line description of the action that leads from step `index` of a branch to the next step.
    #[wasm_bindgen(unchecked_return_type = "string")]
    pub fn describe(&self, branch: u32, index: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.describe(branch, count(index)))
    }

    /// The time and a one-line description of each of the actions `from..to` of the current branch.
    #[wasm_bindgen(unchecked_return_type = "string[]")]
    pub fn transcript(&self, from: f64, to: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.transcript(count(from), count(to)))
    }
}
