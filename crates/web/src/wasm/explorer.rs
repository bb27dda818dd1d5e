//! Bindings for state-space search: the available options, the search itself, and previews of single actions.

use stdx::{Phrase, Say};
use wasm_bindgen::prelude::*;

use super::{Playground, optional, plain, thrown};
use crate::fields::Fields;
use crate::search::{self, SearchForm};
use crate::session::{ActionRequest, SessionError};
use consensus_playground::course::assignment::{self, Grade};
use consensus_playground::explore::{self, Caption, Exploration};
use consensus_playground::scenario::Language;

#[wasm_bindgen]
impl Playground {
    /// The search options for this scenario: budgets per kind of event, client operations, and reductions.
    #[wasm_bindgen(js_name = searchOptions, unchecked_return_type = "SearchOptions")]
    pub fn search_options(&self) -> Result<JsValue, JsValue> {
        plain(&explore::options(self.session.timeline().scenario()))
    }

    /// The protocol's known counterexamples, each with the values of the search form that find it.
    #[wasm_bindgen(js_name = knownCounterexamples, unchecked_return_type = "KnownCounterexample[]")]
    pub fn known_counterexamples(&self) -> Result<JsValue, JsValue> {
        let known = search::known_counterexamples(self.session.timeline().scenario());
        plain(&known.map_err(|error| thrown(SessionError::text(error)))?)
    }

    /// The default values of the page's search form. If the run comes from a cell of a table of designs,
    /// `cell` has that cell's search options.
    #[wasm_bindgen(js_name = searchForm, unchecked_return_type = "SearchForm")]
    pub fn search_form(&self, cell: Option<String>) -> Result<JsValue, JsValue> {
        let scenario = self.session.timeline().scenario();
        let form = SearchForm::from_start(scenario, &cell.unwrap_or_default());
        plain(&form.map_err(|error| thrown(SessionError::text(error)))?)
    }

    /// Turns the fields of a `SearchForm` into the searches to run on `workers` web workers. `is_known` is
    /// true if the form is that of a known counterexample, which needs only one search.
    #[wasm_bindgen(js_name = searchPlan, unchecked_return_type = "SearchPlan")]
    pub fn search_plan(
        &self,
        fields: &str,
        is_known: bool,
        workers: u32,
    ) -> Result<JsValue, JsValue> {
        let options = explore::options(self.session.timeline().scenario());
        plain(&SearchForm::from_fields(Fields(fields)).plan(&options, is_known, workers))
    }

    /// The scenario text for a search from the run's initial state. The rules that are disabled at the
    /// current step stay disabled, and `rule` is disabled too.
    #[wasm_bindgen(js_name = searchStart)]
    pub fn search_start(&self, rule: Option<String>) -> String {
        consensus_playground::scenario::text::print(&search::start_of(
            self.session.timeline(),
            rule.as_deref(),
        ))
    }

    /// The scenario text from which the code editor's check searches. `off` lists the rules to disable,
    /// separated by spaces.
    #[wasm_bindgen(js_name = checkStart)]
    pub fn check_start(&self, off: &str) -> String {
        consensus_playground::scenario::text::print(&search::check_start(
            self.session.timeline(),
            off,
        ))
    }

    /// The search that the code editor's check runs. `cell` is as for `searchForm`.
    #[wasm_bindgen(js_name = checkPlan, unchecked_return_type = "SearchPlan")]
    pub fn check_plan(&self, cell: Option<String>) -> Result<JsValue, JsValue> {
        let scenario = self.session.timeline().scenario();
        plain(&search::SearchPlan::of_check(scenario, &cell.unwrap_or_default()))
    }

    /// The scenario text of the run up to the current step, for a search that continues from there.
    #[wasm_bindgen(js_name = searchText)]
    pub fn search_text(&self) -> String {
        let timeline = self.session.timeline();
        consensus_playground::scenario::text::print(&search::prefix_of(
            timeline,
            timeline.cursor().index,
        ))
    }

    /// Previews the result of an action without applying it. `word` is the action's `type`, as in
    /// [`Playground::act`]; `about` is its message, node or client; `timer` is its timer or command. These
    /// are separate parameters because a lazily loaded function cannot take a JavaScript object.
    #[wasm_bindgen(unchecked_return_type = "After")]
    pub fn after(
        &self,
        word: String,
        about: u32,
        timer: u32,
        operation: Option<String>,
    ) -> Result<JsValue, JsValue> {
        let world = self.session.timeline().world();
        let asked = ActionRequest {
            word,
            message: Some(about),
            // A client operation names no node, so the client chooses where to send it.
            node: operation.is_none().then_some(about),
            client: Some(about),
            timer: Some(timer),
            command: Some(timer),
            argument: Some(about),
            from: vec![about],
            operation,
            ..ActionRequest::default()
        };
        let kind = self.session.requested(&asked);
        let (kind, _) = kind.map_err(|error| thrown(SessionError::request(error)))?;
        let after = explore::after(world, kind);
        plain(&after.map_err(|refusal| thrown(SessionError::from(refusal)))?)
    }
}

/// A state-space search for a run that violates a property or reaches a goal. See [`Exploration`].
#[wasm_bindgen]
pub struct Explorer {
    exploration: Box<dyn Exploration>,
}

#[wasm_bindgen]
impl Explorer {
    /// Starts a search from the state after a scenario's last step. `request` has one option per line.
    #[wasm_bindgen(js_name = fromText)]
    pub fn from_text(text: &str, request: &str) -> Result<Explorer, JsValue> {
        let wrong = |error: Phrase| thrown(SessionError::text(error));
        let scenario = consensus_playground::scenario::text::parse(text);
        let scenario = scenario.map_err(|error| wrong(error.said()))?;
        let exploration = explore::open(&scenario, request).map_err(wrong)?;
        Ok(Explorer { exploration })
    }

    /// Expands about `states` more states, and returns a keyword that says whether and how the search ended.
    pub fn advance(&mut self, states: u32) -> String {
        self.exploration.advance(states.into()).word().to_owned()
    }

    /// True if the protocol makes random choices. The report says whether all outcomes were tried.
    #[wasm_bindgen(js_name = isRandomised)]
    pub fn is_randomised(&self) -> bool {
        self.exploration.scenario().is_randomised()
    }

    /// Grades a task's requirement by this finished search. `is_goal` is true for a state that must be
    /// reachable, and false for a property that must always hold.
    #[wasm_bindgen(unchecked_return_type = "\"met\" | \"failed\" | \"undecided\"")]
    pub fn grade(&self, is_goal: bool) -> Result<JsValue, JsValue> {
        plain(match Grade::of(&*self.exploration, is_goal).0 {
            Grade::Met => "met",
            Grade::Failed(_) => "failed",
            Grade::Undecided => "undecided",
        })
    }

    /// Why `grade` is undecided although the search is complete.
    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn doubt(&self, is_goal: bool) -> Result<JsValue, JsValue> {
        optional(Grade::of(&*self.exploration, is_goal).1.as_ref())
    }

    /// The verdict with its reasons, as the field `conclusion` of the command line's JSON. With `is_goal`,
    /// the verdict on a task's requirement, as for `grade`.
    #[wasm_bindgen(unchecked_return_type = "Conclusion")]
    pub fn conclusion(&self, is_goal: Option<bool>) -> Result<JsValue, JsValue> {
        plain(&match is_goal {
            Some(is_goal) => assignment::conclusion(&*self.exploration, is_goal),
            None => explore::SearchFacts::of(&*self.exploration).conclusion(),
        })
    }

    /// The progress so far.
    #[wasm_bindgen(unchecked_return_type = "ExplorationView")]
    pub fn view(&self) -> Result<JsValue, JsValue> {
        plain(&self.exploration.view())
    }

    /// The verdict on each property, the search's assumptions, and its coverage of the source code.
    #[wasm_bindgen(unchecked_return_type = "SearchReport | null")]
    pub fn report(&self) -> Result<JsValue, JsValue> {
        plain(&self.exploration.report())
    }

    /// The assumptions of the run that was found or, if none was found, what the search did not check.
    #[wasm_bindgen(unchecked_return_type = "Caveat[]")]
    pub fn caveats(&self) -> Result<JsValue, JsValue> {
        plain(&self.exploration.caveats())
    }

    /// A share link to a run that ends in a dead-end state, if the search has found one.
    #[wasm_bindgen(js_name = deadEndLink)]
    pub fn dead_end_link(&self) -> Option<String> {
        let run = self.exploration.dead_end()?;
        Some(explore::counterexample_of(self.exploration.scenario(), &run).ok()?.link)
    }

    /// The run that the search found; null if it found nothing. If both `title` and `note` are given, the run
    /// gets that title and that closing note. They count as Chinese if `language` is `zh`, else as English.
    #[wasm_bindgen(unchecked_return_type = "Counterexample | null")]
    pub fn counterexample(
        &self,
        language: Option<String>,
        title: Option<String>,
        note: Option<String>,
    ) -> Result<JsValue, JsValue> {
        let wrong = |error: Phrase| thrown(SessionError::text(error));
        let Some(run) = self.exploration.run().map_err(wrong)? else { return Ok(JsValue::NULL) };
        let scenario = self.exploration.scenario();
        let language = if language.as_deref() == Some("zh") { Language::Zh } else { Language::En };
        let caption = title.zip(note).map(|(title, note)| Caption { language, title, note });
        plain(
            &explore::captioned_counterexample_of(scenario, &run, caption.as_ref())
                .map_err(wrong)?,
        )
    }
}
