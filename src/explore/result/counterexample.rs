//! Converts a run that a search found into a scenario: an ordinary list of actions on a timeline, followed by
//! `expect` steps that assert the finding.

use serde::Serialize;
use stdx::{Phrase, Say};

use crate::explore::request::liveness::{Difference, difference, expect_no_answer, is_liveness};
use crate::explore::request::{CONVERGED, Goal, LIVENESS, UNREPAIRED};
use crate::explore::search::Finding;
use crate::model::action::{Action, ActionKind};
use crate::model::ids::ClientId;
use crate::scenario::bounds::WORDS_BYTES_MAX;
use crate::scenario::link::{self, Link};
use crate::scenario::{Expectation, Language, Pace, Scenario, Step, run, text};
use crate::timeline::{BranchId, Moment, Timeline};
use crate::world::repair::{PROGRESS_MS, repairs};
use consistency::Model;

/// A run that ends in a violation or in a goal state.
#[derive(Clone, Debug)]
pub struct FoundRun {
    /// The actions of the run, starting from the state in which the search began.
    pub actions: Vec<Action>,
    /// The violation or goal that the actions lead to.
    pub finding: Finding,
    /// The goals that the run reaches at its end; empty unless the search looked for goals.
    pub goal: Vec<Goal>,
}

impl FoundRun {
    /// The index of the `loop` action, if the rest of the run repeats for ever.
    pub fn loop_start(&self) -> Option<usize> {
        self.actions.iter().position(|action| action.kind == ActionKind::Loop)
    }
}

/// A found run in all its output formats: as a scenario, as text, as a link and as a list of actions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Counterexample {
    /// The run as a scenario whose final steps assert the finding.
    #[serde(skip)]
    pub scenario: Scenario,
    /// The text of the scenario.
    pub text: String,
    /// The scenario, encoded as a shareable link.
    pub link: String,
    /// The actions of the run, each as a line of the scenario.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub lines: Vec<Phrase>,
}

/// The title and closing note with which a run is shared.
#[derive(Clone, Debug)]
pub struct Caption {
    /// The language of the title and the note.
    pub language: Language,
    /// A title that says what the run shows. It is used only if the scenario has none.
    pub title: String,
    /// A note at the end of the run: why it is worth seeing.
    pub note: String,
}

/// Converts a found run into a counterexample. The run begins where the scenario's own steps end.
///
/// # Errors
/// Fails if the timeline refuses an action. Then the search and the timeline disagree, which is a bug.
pub fn counterexample_of(scenario: &Scenario, run: &FoundRun) -> Result<Counterexample, Phrase> {
    captioned_counterexample_of(scenario, run, None)
}

/// As [`counterexample_of`], but also adds the caption's title and note to the scenario.
///
/// # Errors
/// As [`counterexample_of`].
pub fn captioned_counterexample_of(
    scenario: &Scenario,
    run: &FoundRun,
    caption: Option<&Caption>,
) -> Result<Counterexample, Phrase> {
    let FoundRun { actions, finding, goal } = run;
    let mut timeline = Timeline::open(scenario.clone()).map_err(|error| error.said())?;
    let begun = timeline.length(BranchId(0));
    timeline.seek(BranchId(0), begun);
    let own_steps = scenario.steps.len();
    for action in actions {
        timeline.act(action).map_err(|refusal| refusal.said())?;
    }
    let end = timeline.cursor();
    let end = Moment { branch: end.branch, index: timeline.length(end.branch) };
    let mut told = timeline.export(end);
    if scenario.blocks.are_of_cell() {
        told.blocks = scenario.blocks.clone();
    }
    // Open the scenario after the initial choices: before them, the cluster is in the state that the seed
    // would have chosen.
    let is_initial = |it: &&Action| matches!(it.kind, ActionKind::ChooseAtStart { .. });
    told.open_at = actions.iter().take_while(is_initial).count() as _;
    let lines = (told.steps.iter().skip(own_steps)).map(|step| scenario.step_text(step)).collect();
    if let Some(Caption { language, title, note }) = caption {
        let (title, note) = (one_line(title), note_of(run, note));
        if told.title.is_empty() && !title.is_empty() {
            told.title.insert(*language, title);
        }
        if !note.is_empty() {
            told.steps.push(Step::Note(*language, note));
        }
    }
    if let Finding::Violation { .. } = finding {
        // One action can violate several invariants at once, so assert all of them. Violations in the initial
        // state count as findings too.
        let origin = timeline.world_at(end.branch, begun);
        let before = if begun == 0 { 0 } else { origin.violations().len() };
        let after = timeline.world_at(end.branch, end.index);
        let broken = after.violations().iter().skip(before);
        let expected = |place| Step::Expect(Expectation::Invariant(place, true));
        told.steps.extend(broken.map(|violation| expected(violation.invariant)));
    }
    // Scenarios have no `expect` step for a number of leaders or candidates.
    told.steps.extend(goal.iter().filter_map(|goal| match goal {
        Goal::Expect(expectation) => Some(Step::Expect(expectation.clone())),
        Goal::Leaders(_) | Goal::Candidates(_) => None,
    }));
    match finding {
        Finding::Violation { why, .. } if run.loop_start().is_some() => told.steps.extend(
            caption.is_none().then(|| Step::Note(Language::En, note_of(run, why.as_str()))),
        ),
        Finding::Violation { property, .. } => {
            told.steps.extend(afterwards(&timeline, end, property, caption.is_some()))
        }
        Finding::Goal => {}
    }
    // The scenario's steps may expand to more actions than the found run has, so replay them to record the
    // run for the link.
    let recorded = Timeline::open(told.clone())
        .ok()
        .map(|told| told.record(Moment { branch: BranchId(0), index: told.length(BranchId(0)) }));
    let link = link::encode(&Link { scenario: told.clone(), recorded });
    Ok(Counterexample { text: text::print(&told), link, lines, scenario: told })
}

/// Shortens the explanation of a violation to a one-line scenario note. For a run with a loop, only the
/// clause before the colon is kept, since the web page and the transcript show the failing property anyway.
fn note_of(run: &FoundRun, why: &str) -> String {
    let is_end =
        |(_, letter): &(usize, char)| run.loop_start().is_some() && [':', '：'].contains(letter);
    match why.char_indices().find(is_end) {
        Some((end, ':')) => one_line(&format!("{}.", &why[..end])),
        Some((end, _)) => one_line(&format!("{}。", &why[..end])),
        None => one_line(why),
    }
}

/// Joins the words of a text with single spaces, and truncates it to the length that a scenario line can
/// hold.
fn one_line(words: &str) -> String {
    let mut line = String::new();
    for word in words.split_whitespace() {
        if line.len() + 1 + word.len() > WORDS_BYTES_MAX {
            break;
        }
        if !line.is_empty() {
            line.push(' ');
        }
        line.push_str(word);
    }
    line
}

/// The scenario steps to append to a run to demonstrate a violation of a property that is not an invariant.
/// For a consistency model, they assert that the history violates it. For liveness, they let the cluster run
/// on, and assert which clients are unanswered or which replicas differ.
fn afterwards(timeline: &Timeline, end: Moment, property: &str, has_note: bool) -> Vec<Step> {
    if let Some(model) = Model::of_id(property) {
        return vec![Step::Expect(Expectation::History(model, false))];
    }
    if !is_liveness(property) {
        return Vec::new();
    }
    let world = timeline.world_at(end.branch, end.index);
    let repairs = if property == UNREPAIRED { Vec::new() } else { repairs(&world) };
    let mut steps: Vec<Step> = repairs.into_iter().map(Step::Act).collect();
    steps.push(Step::Run(PROGRESS_MS));
    let mut after = world.clone();
    let done = steps.iter().all(|step| run::step(&mut after, Pace::ByHand, step).is_ok());
    let broken = after.violations().iter().skip(world.violations().len());
    steps.extend(broken.map(|it| Step::Expect(Expectation::Invariant(it.invariant, true))));
    if [CONVERGED, LIVENESS].contains(&property) {
        // Scenarios have no `expect` step for an `eventually_` function, so add a note instead.
        let awaited = after.awaited().filter(|_| !has_note);
        steps.extend(awaited.map(|why| Step::Note(Language::En, one_line(why.as_str()))));
        let found = difference(&after).filter(|_| property == CONVERGED);
        steps.extend(found.into_iter().flat_map(Difference::expectations));
        return steps;
    }
    let clients = (0..world.config().clients).map(ClientId);
    let waits = clients.filter(|client| done && !world.is_idle(*client));
    steps.extend(waits.filter_map(|client| expect_no_answer(&after, client)));
    steps
}

/// Ensures that a user-defined protocol with client operations has at least two clients. It starts with one,
/// but a conflict needs two.
pub fn add_second_client(scenario: &mut Scenario) {
    if scenario.config.definition.is_some() && !scenario.descriptor().operations.is_empty() {
        scenario.config.clients = scenario.config.clients.max(2);
    }
}

/// Prepares a scenario for a search. If it has no steps, scheduling becomes manual and the network stops
/// losing and duplicating messages at random, because the search makes those choices.
pub fn searchable(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.open_at = 0;
    if scenario.steps.is_empty() {
        scenario.pace = Pace::ByHand;
        scenario.config.make_reliable();
    }
    scenario
}
