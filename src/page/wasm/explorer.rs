//! The door to the explorer: what may be asked of a search, the search itself, and what an action would
//! lead to.

use stdx::{Phrase, Say};
use wasm_bindgen::prelude::*;

use super::{Playground, optional, plain, thrown};
use crate::course::assignment::{self, Grade};
use crate::explore::{self, Caption, Exploration};
use crate::page::fields::Fields;
use crate::page::search::{self, SearchForm};
use crate::page::session::{ActionRequest, SessionError};
use crate::scenario::Language;

#[wasm_bindgen]
impl Playground {
    /// The options of a search: budgets by kind of event, operations on offer, reductions.
    #[wasm_bindgen(js_name = searchOptions, unchecked_return_type = "SearchOptions")]
    pub fn search_options(&self) -> Result<JsValue, JsValue> {
        plain(&explore::options(self.session.timeline().scenario()))
    }

    /// The known counterexamples of the protocol, each with its filled form.
    #[wasm_bindgen(js_name = knownCounterexamples, unchecked_return_type = "KnownCounterexample[]")]
    pub fn known_counterexamples(&self) -> Result<JsValue, JsValue> {
        let known = search::known_counterexamples(self.session.timeline().scenario());
        plain(&known.map_err(|error| thrown(SessionError::text(error)))?)
    }

    /// The defaults of the page's search form. `cell` has the request of the open cell of a table.
    #[wasm_bindgen(js_name = searchForm, unchecked_return_type = "SearchForm")]
    pub fn search_form(&self, cell: Option<String>) -> Result<JsValue, JsValue> {
        let scenario = self.session.timeline().scenario();
        let form = SearchForm::from_start(scenario, &cell.unwrap_or_default());
        plain(&form.map_err(|error| thrown(SessionError::text(error)))?)
    }

    /// The searches that the fields of a `SearchForm` ask for, on so many workers.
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

    /// The text for a search from the start of the run, with the rules off that are off now, and `rule` too.
    #[wasm_bindgen(js_name = searchStart)]
    pub fn search_start(&self, rule: Option<String>) -> String {
        crate::scenario::text::print(&search::start_of(self.session.timeline(), rule.as_deref()))
    }

    /// The text for the editor's check, without the rules in `off`, between which are spaces.
    #[wasm_bindgen(js_name = checkStart)]
    pub fn check_start(&self, off: &str) -> String {
        crate::scenario::text::print(&search::check_start(self.session.timeline(), off))
    }

    /// The search of that check; `cell` is as for `searchForm`.
    #[wasm_bindgen(js_name = checkPlan, unchecked_return_type = "SearchPlan")]
    pub fn check_plan(&self, cell: Option<String>) -> Result<JsValue, JsValue> {
        let scenario = self.session.timeline().scenario();
        plain(&search::SearchPlan::of_check(scenario, &cell.unwrap_or_default()))
    }

    /// The text from which a search begins: the run up to this moment.
    #[wasm_bindgen(js_name = searchText)]
    pub fn search_text(&self) -> String {
        let timeline = self.session.timeline();
        crate::scenario::text::print(&search::prefix_of(timeline, timeline.cursor().index))
    }

    /// The result of an action that would happen now; nothing changes. Takes its word as in
    /// [`Playground::act`], the message, node or client that it is about, its timer or command, its
    /// operation. What belongs to a part takes no JavaScript object.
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
            // An operation is asked of whomever the client trusts.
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

/// A search for the shortest run to something. See [`Exploration`].
#[wasm_bindgen]
pub struct Explorer {
    exploration: Box<dyn Exploration>,
}

#[wasm_bindgen]
impl Explorer {
    /// A search from where the steps of a scenario end, for what the request's lines say.
    #[wasm_bindgen(js_name = fromText)]
    pub fn from_text(text: &str, request: &str) -> Result<Explorer, JsValue> {
        let wrong = |error: Phrase| thrown(SessionError::text(error));
        let scenario = crate::scenario::text::parse(text);
        let scenario = scenario.map_err(|error| wrong(error.said()))?;
        let exploration = explore::open(&scenario, request).map_err(wrong)?;
        Ok(Explorer { exploration })
    }

    /// Expands up to so many states; how far it is then, in a word.
    pub fn advance(&mut self, states: u32) -> String {
        self.exploration.advance(states.into()).word().to_owned()
    }

    /// True if the protocol makes random choices. The report says whether all outcomes were tried.
    #[wasm_bindgen(js_name = isRandomised)]
    pub fn is_randomised(&self) -> bool {
        self.exploration.scenario().is_randomised()
    }

    /// What the finished search means for a task's goal, or for a property that must always hold.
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

    /// Each property with its verdict, the assumptions, and how much of the source ran.
    #[wasm_bindgen(unchecked_return_type = "SearchReport | null")]
    pub fn report(&self) -> Result<JsValue, JsValue> {
        plain(&self.exploration.report())
    }

    /// What the found run assumes; without one, what was not checked.
    #[wasm_bindgen(unchecked_return_type = "Caveat[]")]
    pub fn caveats(&self) -> Result<JsValue, JsValue> {
        plain(&self.exploration.caveats())
    }

    /// The link of a run to a dead end, if the search has met one.
    #[wasm_bindgen(js_name = deadEndLink)]
    pub fn dead_end_link(&self) -> Option<String> {
        let run = self.exploration.dead_end()?;
        Some(explore::tell(self.exploration.scenario(), &run).ok()?.link)
    }

    /// The run to what was found, under a title and with a note at its end if both are given, in English or
    /// in the language of these letters; null where nothing was found.
    #[wasm_bindgen(unchecked_return_type = "Story | null")]
    pub fn story(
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
        plain(&explore::tell_with(scenario, &run, caption.as_ref()).map_err(wrong)?)
    }
}
