//! The page's door to the core: converts between [`crate::page::session`] and JavaScript, and nothing
//! else. Only this file and those below `wasm/` name `wasm_bindgen`.
//!
//! Errors are thrown as plain objects of the shape of [`SessionError`]. After a panic the module
//! starts afresh at the next call; objects of before answer that they are stale, and the page
//! rebuilds them from their link.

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

use crate::lazy_modules::{self, Missing};
use crate::page::qr;
use crate::page::session::{ActionRequest, Session, SessionError};
use crate::protocols;
use crate::scenario::Pace;
use crate::timeline::BranchId;

/// The types of the answers, for the package's own declarations; they take no room in the module.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

/// The types of what is told of recorded histories.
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

/// The key of the last panic's message in a place outside the module's memory, which is lost.
const PANIC_KEY: &str = "consensusPlaygroundPanic";

/// Runs once when the module is loaded.
#[wasm_bindgen(start)]
pub fn start() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        std::panic::set_hook(Box::new(|info| {
            console_error_panic_hook::hook(info);
            let message = JsValue::from_str(&info.to_string());
            // Nothing more can be done where even this fails.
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

/// The exports of this instance for other modules: a protocol's own module is instantiated
/// with it. After a panic it is another.
#[wasm_bindgen(js_name = coreExports, unchecked_return_type = "WebAssembly.ModuleImports")]
pub fn core_exports() -> JsValue {
    wasm_bindgen::exports()
}

/// Tells that the code of a protocol is there from now on.
#[wasm_bindgen(js_name = protocolLoaded)]
pub fn protocol_loaded(id: &str) {
    if let Some((place, _)) = protocols::find(id) {
        lazy_modules::set_loaded(place);
    }
}

/// Tells that the code that judges histories is there from now on.
#[wasm_bindgen(js_name = judgeLoaded)]
pub fn judge_loaded() {
    crate::history::set_judge();
}

/// Called in place of what belongs to a part that is not there: throws which one, before anything
/// else has happened.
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

/// Runs a scenario's text and prints its transcript, as `consensus-playground run` does.
///
/// # Errors
/// The fault in the text.
#[wasm_bindgen(js_name = transcriptOf)]
pub fn transcript_of(text: &str) -> Result<String, JsValue> {
    let scenario = crate::scenario::text::parse(text)
        .map_err(|error| thrown(SessionError::text(error.said())))?;
    judging::require_checker(&scenario)?;
    let report = crate::scenario::transcript::report(&scenario);
    Ok(report.lines.join("\n") + "\n")
}

/// Applies `count` actions of a scenario's run by time, for measuring; returns the fingerprint.
///
/// # Errors
/// The fault in the text.
#[wasm_bindgen(js_name = benchmarkActions)]
pub fn benchmark_actions(text: &str, count: u32) -> Result<String, JsValue> {
    let scenario = crate::scenario::text::parse(text)
        .map_err(|error| thrown(SessionError::text(error.said())))?;
    let fingerprint = crate::scenario::transcript::play(&scenario, count)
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
    // The page fetches the protocol's code and asks again.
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
    // A message without its phrase is shown in English.
    let _ = plain(&error.message).and_then(|it| Reflect::set(&value, &"phrase".into(), &it));
    serialise_with_parts(was_with_parts);
    value
}

/// Reads an action from the object that the page sends; what is missing or of another type is left
/// out and noticed where it is needed.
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

/// A JavaScript number that is a whole one and fits.
fn whole(value: &JsValue) -> Option<u32> {
    let number = value.as_f64()?;
    (number >= 0.0 && number <= f64::from(u32::MAX) && number.fract() == 0.0)
        .then_some(number as u32)
}

/// A session with a scenario. See [`Session`]; moments are numbers of actions.
#[wasm_bindgen]
pub struct Playground {
    session: Session,
}

/// Counts from JavaScript are numbers; ours never come near their exactness.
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

    /// Opens a link.
    #[wasm_bindgen(js_name = fromLink)]
    pub fn from_link(link: &str) -> Result<Playground, JsValue> {
        Session::from_link(link).map(|session| Playground { session }).map_err(thrown)
    }

    /// Opens the readable form; undefined where no protocol is named.
    #[wasm_bindgen(js_name = fromQuery)]
    pub fn from_query(query: &str) -> Result<Option<Playground>, JsValue> {
        let session = Session::from_query(query).map_err(thrown)?;
        Ok(session.map(|session| Playground { session }))
    }

    /// Lets things happen by themselves from now on (`by-time`), or not (`by-hand`).
    #[wasm_bindgen(js_name = setPace)]
    pub fn set_pace(&mut self, word: &str) {
        if let Some(pace) = Pace::ALL.into_iter().find(|pace| pace.word() == word) {
            self.session.timeline_mut().set_pace(pace);
        }
    }

    /// The protocol's description.
    #[wasm_bindgen(unchecked_return_type = "Sheet")]
    pub fn sheet(&self) -> Result<JsValue, JsValue> {
        plain(self.session.timeline().scenario().sheet())
    }

    /// The scenario as the page shows it.
    #[wasm_bindgen(unchecked_return_type = "About")]
    pub fn about(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.about())
    }

    /// The arithmetic that safety rests on.
    #[wasm_bindgen(unchecked_return_type = "Formula[]")]
    pub fn formulas(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.formulas())
    }

    /// Measurements over the whole cluster now.
    #[wasm_bindgen(unchecked_return_type = "Meter[]")]
    pub fn meters(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.meters())
    }

    /// The costs and results of the run so far.
    #[wasm_bindgen(unchecked_return_type = "MetricsView")]
    pub fn metrics(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.metrics())
    }

    /// The scenario's text with one line of its header changed.
    pub fn changed(&self, line: &str) -> Result<String, JsValue> {
        self.session.changed(line).map_err(thrown)
    }

    /// The present branch as text.
    pub fn text(&self) -> String {
        self.session.text()
    }

    /// A link to the present branch, or only up to this moment.
    pub fn link(&self, whole: bool) -> Result<String, JsValue> {
        self.session.link(whole).map_err(thrown)
    }

    /// The readable form, where it loses nothing.
    pub fn query(&self) -> Option<String> {
        self.session.query()
    }

    /// The modules of a text's QR code, a square row by row; undefined where it is too long for one.
    #[wasm_bindgen(js_name = qrModules)]
    pub fn qr_modules(text: &str) -> Option<Vec<u8>> {
        qr::modules(text)
    }

    /// The place where the replay of a link differed from the recorded run.
    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn divergence(&mut self) -> Result<JsValue, JsValue> {
        self.session.compare_with_link();
        optional(self.session.divergence())
    }

    /// The present moment.
    #[wasm_bindgen(unchecked_return_type = "CursorView")]
    pub fn cursor(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.cursor())
    }

    /// All branches.
    #[wasm_bindgen(unchecked_return_type = "BranchView[]")]
    pub fn branches(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.branches())
    }

    /// Goes to a moment.
    pub fn seek(&mut self, branch: u32, index: f64) {
        self.session.timeline_mut().seek(BranchId(branch), count(index));
    }

    /// One action forward; false where nothing is left.
    pub fn forward(&mut self) -> bool {
        self.session.timeline_mut().forward()
    }

    /// When the next action would happen, in milliseconds.
    #[wasm_bindgen(js_name = nextMs)]
    pub fn next_ms(&self) -> Option<f64> {
        self.session.timeline().next().map(|next| next.at_ms as f64)
    }

    /// The next action; null where nothing happens by itself.
    #[wasm_bindgen(unchecked_return_type = "NextView | null")]
    pub fn next(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.next())
    }

    /// Plays on until a time in milliseconds; returns how many actions were applied.
    #[wasm_bindgen(js_name = runUntil)]
    pub fn run_until(&mut self, ms: f64) -> f64 {
        self.session.timeline_mut().run_until(count(ms)) as f64
    }

    /// True if nothing is recorded ahead.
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

    /// Tells where the page's clock stands between two actions.
    #[wasm_bindgen(js_name = setNow)]
    pub fn set_now(&mut self, ms: f64) {
        self.session.timeline_mut().set_moment(count(ms));
    }

    /// The run as 16 hexadecimal digits.
    pub fn fingerprint(&self) -> String {
        format!("{:016x}", self.session.timeline().world().fingerprint())
    }

    /// The messages in flight, nine numbers each.
    pub fn messages(&self) -> Int32Array {
        Int32Array::from(&self.session.messages()[..])
    }

    /// A message in flight; with `in_words`, a source's values are worded for a reader.
    #[wasm_bindgen(unchecked_return_type = "LabelView | null")]
    pub fn label(&self, id: u32, in_words: Option<bool>) -> Result<JsValue, JsValue> {
        let mut label = self.session.label(id);
        if let (Some(label), Some(true)) = (&mut label, in_words) {
            let id = crate::model::ids::MessageId(id);
            self.session.timeline().world().put_fields_in_words(id, &mut label.fields);
        }
        plain(&label)
    }

    /// The nodes.
    #[wasm_bindgen(unchecked_return_type = "NodeFrame[]")]
    pub fn nodes(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.nodes())
    }

    /// The typed figure that the page draws, as in `picture.d.ts`.
    #[wasm_bindgen(skip_typescript)]
    pub fn picture(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.picture())
    }

    /// The clients.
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

    /// The rules that would have applied so far, had they been on.
    #[wasm_bindgen(unchecked_return_type = "MissedView[]")]
    pub fn missed(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.missed())
    }

    /// The rules with which the same run keeps an invariant that it has broken.
    #[wasm_bindgen(unchecked_return_type = "PreventionView[]")]
    pub fn preventions(&self, invariant: &str) -> Result<JsValue, JsValue> {
        plain(&self.session.preventions(invariant))
    }

    /// Plays the run again with a rule on from a moment on, as a branch, and goes to its beginning.
    #[wasm_bindgen(js_name = replayWith)]
    pub fn replay_with(&mut self, rule: &str, from: f64) -> Result<(), JsValue> {
        self.session.replay_with(rule, count(from)).map_err(thrown)
    }

    /// The rules that hold now.
    #[wasm_bindgen(unchecked_return_type = "RuleState[]")]
    pub fn rules(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.rules())
    }

    /// The invariants and whether they hold.
    #[wasm_bindgen(unchecked_return_type = "CheckState[]")]
    pub fn checks(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.checks())
    }

    /// The scenario's expectations. With a bound on `work`, some may stay open until a later call.
    #[wasm_bindgen(unchecked_return_type = "ExpectationView[]")]
    pub fn expectations(&self, work: Option<u32>) -> Result<JsValue, JsValue> {
        if work != Some(0) {
            judging::require_checker(self.session.timeline().scenario())?;
        }
        plain(&self.session.expectations_within(work.map_or(u64::MAX, u64::from)))
    }

    /// The narration at this moment, or null.
    #[wasm_bindgen(unchecked_return_type = "NoteView | null")]
    pub fn note(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.note())
    }

    /// All narration of the present branch.
    #[wasm_bindgen(unchecked_return_type = "NoteView[]")]
    pub fn notes(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.notes())
    }

    /// A node now and before the last action; with `in_words`, a source's values are worded for a reader.
    #[wasm_bindgen(unchecked_return_type = "Inspection | null")]
    pub fn inspect(&self, node: u16, in_words: Option<bool>) -> Result<JsValue, JsValue> {
        use crate::world::World;
        let view = if in_words == Some(true) { World::node_in_words } else { World::node_view };
        plain(&self.session.inspect_by(node, view))
    }

    /// The bounds that were reached, in words.
    #[wasm_bindgen(unchecked_return_type = "string[]")]
    pub fn bounds(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.bounds())
    }

    /// What the invariants of this run leave unchecked.
    #[wasm_bindgen(unchecked_return_type = "Caveat[]")]
    pub fn caveats(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.timeline().world().config().single_run_caveats())
    }

    /// Why it would be wrong to say of this run without a violation that its invariants hold, if it would.
    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn doubt(&self) -> Result<JsValue, JsValue> {
        optional(self.session.timeline().world().config().single_run_doubt().as_ref())
    }

    /// The verdict on the invariants, up to the present step.
    #[wasm_bindgen(js_name = invariantsConclusion, unchecked_return_type = "Conclusion")]
    pub fn invariants_conclusion(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.timeline().world().invariants_conclusion())
    }

    /// How many rules are off that an invariant needs, or that were switched off during the run.
    #[wasm_bindgen(js_name = notableRulesOff)]
    pub fn notable_rules_off(&self) -> usize {
        self.session.notable_rules_off()
    }

    /// The diagram's records of the actions `from..to`, nine numbers each.
    pub fn diagram(&self, branch: u32, from: f64, to: f64) -> Int32Array {
        Int32Array::from(&self.session.diagram(branch, count(from), count(to))[..])
    }

    /// The status of each node at a moment: 0 up, 1 paused, 2 crashed.
    pub fn statuses(&self, branch: u32, index: f64) -> Vec<u8> {
        self.session.statuses(branch, count(index))
    }

    /// The client operations along a branch.
    #[wasm_bindgen(unchecked_return_type = "OperationView[]")]
    pub fn operations(&self, branch: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.operations(branch))
    }

    /// The history up to the present moment, as lines of JSON.
    pub fn history(&self) -> Result<String, JsValue> {
        self.session.history().map_err(thrown)
    }

    /// The action that leads from a moment to the next, in one line.
    #[wasm_bindgen(unchecked_return_type = "string")]
    pub fn describe(&self, branch: u32, index: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.describe(branch, count(index)))
    }

    /// Actions of the present branch, a line each.
    #[wasm_bindgen(unchecked_return_type = "string[]")]
    pub fn transcript(&self, from: f64, to: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.transcript(count(from), count(to)))
    }
}
