//! Bindings for the analysis that explains why a property was violated. Each web worker holds one analysis.
//! All requests share one export, because each export enlarges the initial download.

use std::cell::RefCell;

use stdx::conclusion::Conclusion;
use stdx::{Phrase, Say, phrase};
use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};
use crate::fields::Fields;
use crate::session::{Session, SessionError};
use consensus_playground::scenario::text::{parse, print};
use consensus_playground::timeline::Timeline;
use consensus_playground::why::picture::diagram::WhyDiagram;
use consensus_playground::why::{self, Analysis, Options, ShownViolation, picture};

thread_local! {
    static ANALYSIS: RefCell<Option<Analysis>> = const { RefCell::new(None) };
}

/// Records that the page has loaded the code that traces the execution of a protocol's handlers.
#[wasm_bindgen(js_name = tracerLoaded, skip_typescript)]
pub fn tracer_loaded() {
    why::cause::code::provide();
}

fn refused(message: impl Say) -> JsValue {
    thrown(SessionError::text(message.said()))
}

fn number(fields: Fields<'_>, name: &str) -> Option<u32> {
    fields.get(name).parse().ok()
}

/// Handles the request that the field `request` names. `violated`, `failure` and `start` take a scenario's
/// `text`. `advance`, `explain`, `scenario`, `escape`, `picture` and `diagram` refer to the analysis that was
/// started last.
///
/// # Errors
/// The text is invalid or shows no violation, or there is no such request or run.
#[wasm_bindgen(js_name = whyAnswer)]
pub fn why_answer(fields: &str, text: &str) -> Result<JsValue, JsValue> {
    let fields = Fields(fields);
    match fields.get("request") {
        request @ ("violated" | "failure") => {
            consensus_playground::history::judge_is_ready().map_err(refused)?;
            let session = Session::from_text(text).map_err(thrown)?;
            match request {
                "violated" => plain(&why::violated_property(session.timeline())),
                _ => plain(&failure(session.timeline())),
            }
        }
        "start" => {
            let mut options = Options::default();
            options.futures = number(fields, "futures").unwrap_or(options.futures);
            options.seed = number(fields, "seed").unwrap_or(options.seed);
            let property = Some(fields.get("property")).filter(|id| !id.is_empty());
            let scenario = parse(text).map_err(refused)?;
            super::judging::require_checker(&scenario)?;
            let has_source = scenario.config.code().is_some();
            if has_source && !why::cause::code::is_provided() {
                return Err(refused(consensus_playground::lazy_modules::ask_for_part("code")));
            }
            let analysis = Analysis::new(&scenario, property, options).map_err(refused)?;
            ANALYSIS.with_borrow_mut(|slot| plain(&slot.insert(analysis).report()))
        }
        _ => ANALYSIS.with_borrow_mut(|slot| {
            answer(slot.as_mut().ok_or_else(|| refused("no analysis has been started"))?, fields)
        }),
    }
}

/// The conclusion on a run that fails an expectation or shows a violation; `None` if it does neither.
fn failure(timeline: &Timeline) -> Option<Conclusion> {
    match timeline.expectations().iter().find(|it| it.failure.is_some()) {
        Some(unmet) => Some(
            Conclusion::violated(
                "expectation",
                phrase!("“{0}” is false at step {1}.", unmet.text, unmet.index),
            )
            .with_summary("The run does not meet its expectations."),
        ),
        None => Some(ShownViolation::of(timeline)?.conclusion()),
    }
}

fn answer(analysis: &mut Analysis, fields: Fields<'_>) -> Result<JsValue, JsValue> {
    let number = |name| number(fields, name).unwrap_or(0);
    if fields.get("request") == "advance" {
        analysis.advance(number("work").into());
        return plain(&analysis.report());
    }
    if fields.get("request") == "explain" {
        let is_done = analysis.explain(usize::MAX, number("work").into());
        return plain(&(analysis.report(), is_done));
    }
    let run = number("run") as usize;
    match (fields.get("request"), analysis.report().runs.get(run)) {
        ("scenario", Some(_)) => plain(&print(analysis.scenario(run))),
        ("escape", Some(_)) => plain(&analysis.escape(run, number("step"))),
        (request @ ("picture" | "diagram"), Some(report)) => {
            let (english, translated) = (fields.all("english"), fields.all("translated"));
            let untranslated = RefCell::new(Vec::new());
            let translate = |text: &Phrase| {
                let known = english.iter().zip(&translated).find(|pair| text == *pair.0);
                if known.is_none() {
                    untranslated.borrow_mut().push(text.clone());
                }
                known.map_or(text.as_str(), |pair| pair.1).to_owned()
            };
            let events = analysis.events(run);
            if request == "diagram" {
                let epochs = analysis.epochs(run);
                let report = if fields.is_on("chart") { report } else { &report.without_sample() };
                let diagram = WhyDiagram::new(report, events, &epochs, number("width"), &translate);
                return plain(&(diagram, untranslated.take()));
            }
            let picture = picture::svg(report, events, &translate);
            plain(&(picture, untranslated.take()))
        }
        _ => Err(refused("there is no such request or run")),
    }
}

#[wasm_bindgen]
impl Playground {
    /// Adds the scenario `text`, whose first `from` steps equal those of the current branch, as a new branch,
    /// and moves to the step where the two fork.
    #[wasm_bindgen(js_name = branchLike)]
    pub fn branch_like(&mut self, text: &str, from: u32) -> Result<(), JsValue> {
        self.session.branch_like(parse(text).map_err(refused)?, from.into()).map_err(refused)
    }
}
