//! The title and the notes that the user adds to a run.
//!
//! They are stored outside the timeline, so editing them changes no branch. [`Session::about`] and
//! [`Session::notes`] return them, and every exported scenario text and link contains them.

use stdx::{Phrase, phrase};

use super::{Session, SessionError};
use consensus_playground::scenario::bounds::WORDS_BYTES_MAX;
use consensus_playground::scenario::{DEPARTURE, Expectation, Language, Scenario, Step, Words};
use consensus_playground::timeline::{BranchId, Moment, Note, Timeline};

/// The English and Chinese prefix for the title of a run that the user has changed. Unlike a suffix, it stays
/// visible when a narrow page truncates the title.
const CHANGED: [&str; 2] = ["Changed: ", "已改动："];

#[derive(Default)]
pub(super) struct Annotations {
    /// The title that the user has entered in place of the scenario's; `None` until the user edits the title.
    pub(super) title: Option<Words>,
    /// The notes and the branches that own them, sorted by step; `None` while the scenario's own notes apply.
    /// A deleted note stays as an empty tombstone that hides the earlier notes of its step, so that undoing
    /// the deletion restores them all, on the same branches.
    notes: Option<Vec<(BranchId, Note)>>,
    /// The moment after each action by which a person changed the run, oldest first.
    interventions: Vec<Moment>,
    pub(super) expectations: Vec<CarriedExpectation>,
}

/// An `expect` line of the scenario, copied to the branch that an edit of the steps created and checked
/// there.
pub(super) struct CarriedExpectation {
    pub at: Moment,
    pub expectation: Expectation,
    pub failure: Option<Phrase>,
}

impl Annotations {
    /// Removes the notes and expectations of all branches except the first `count`.
    pub(super) fn discard_branches(&mut self, count: usize) {
        self.expectations.retain(|it| (it.at.branch.0 as usize) < count);
        if let Some(notes) = &mut self.notes {
            notes.retain(|(owner, _)| (owner.0 as usize) < count);
        }
    }

    fn notes_mut(&mut self, timeline: &Timeline) -> &mut Vec<(BranchId, Note)> {
        self.notes.get_or_insert_with(|| {
            timeline.notes(BranchId(0)).into_iter().map(|note| (BranchId(0), note)).collect()
        })
    }
}

impl Session {
    /// Sets the run's English and Chinese title. Either text may be empty.
    pub(crate) fn set_title(&mut self, en: &str, zh: &str) -> Result<(), SessionError> {
        self.annotations.title = Some(words([en, zh])?);
        Ok(())
    }

    /// Sets the note that a branch shows at a step. If the step has several notes, the last one is replaced.
    /// Two empty texts delete the note.
    pub(crate) fn set_note(&mut self, at: Moment, en: &str, zh: &str) -> Result<(), SessionError> {
        let note = Note { index: at.index, words: words([en, zh])? };
        let timeline = &self.timeline;
        let branch = BranchId(at.branch.0.min(timeline.branches().len() as u32 - 1));
        let notes = self.annotations.notes_mut(timeline);
        let is_shown = |(owner, old): &(BranchId, Note)| {
            old.index == at.index
                && timeline.passes(branch, Moment { branch: *owner, index: old.index })
        };
        match notes.iter().rposition(is_shown) {
            Some(shown) => notes[shown].1 = note,
            None => notes
                .insert(notes.partition_point(|(_, old)| old.index <= at.index), (branch, note)),
        }
        Ok(())
    }

    /// Replaces all notes of a step, for a branch and its descendants.
    pub(super) fn replace_notes(&mut self, Moment { branch, index }: Moment, mut all: Vec<Words>) {
        let notes = self.annotations.notes_mut(&self.timeline);
        notes.retain(|(owner, note)| (note.index, *owner) != (index, branch));
        all.retain(|words| !words.is_empty());
        // Store nothing if the branch already inherits these notes: a copy would not follow an Undo of the
        // originals.
        if self.notes_of(branch).iter().filter(|it| it.index == index).map(|it| &it.words).eq(&all)
        {
            return;
        }
        let notes = self.annotations.notes_mut(&self.timeline);
        let position =
            notes.partition_point(|(owner, note)| (note.index, *owner) < (index, branch));
        for words in all.into_iter().rev().chain([Words::new()]) {
            notes.insert(position, (branch, Note { index, words }));
        }
    }

    pub(super) fn carried_expectations(
        &self,
        branch: BranchId,
    ) -> impl Iterator<Item = &CarriedExpectation> {
        self.annotations.expectations.iter().filter(move |it| self.timeline.passes(branch, it.at))
    }

    /// Records which actions the user took, each identified by the moment after it, oldest first. Exported
    /// texts and links then mark the step from which the scenario's notes stop describing the run.
    pub(crate) fn set_interventions(&mut self, moments: Vec<Moment>) {
        self.annotations.interventions = moments;
    }

    /// The notes that are visible on a branch, including the user's edits, ordered by step.
    pub(super) fn notes_of(&self, branch: BranchId) -> Vec<Note> {
        let Some(notes) = &self.annotations.notes else { return self.timeline.notes(branch) };
        let mut shown: Vec<Note> = Vec::new();
        for (owner, note) in notes {
            if !self.timeline.passes(branch, Moment { branch: *owner, index: note.index }) {
                continue;
            }
            if note.words.is_empty() {
                shown.retain(|earlier| earlier.index != note.index);
            } else {
                shown.push(note.clone());
            }
        }
        shown
    }

    /// Converts the run up to `until` to a scenario that includes the title, the notes and the expectations.
    pub(super) fn export(&self, until: Moment) -> Scenario {
        let mut notes = self.notes_of(until.branch);
        // Warn that the notes describe another run, unless the user has edited the notes and so is their
        // author. A scenario with moves is meant to be changed.
        let is_narrated = self.annotations.notes.is_none() && !self.has_play();
        if let Some(first) = self.first_change(until).filter(|_| is_narrated) {
            add_departure(&mut notes, first.index);
        }
        let mut lines = Vec::new();
        for Note { index, words } in &notes {
            lines.extend(
                words.iter().map(|(language, text)| (*index, Step::Note(*language, text.clone()))),
            );
        }
        for CarriedExpectation { at, expectation, .. } in self.carried_expectations(until.branch) {
            let position = lines.partition_point(|(index, _)| *index <= at.index);
            lines.insert(position, (at.index, Step::Expect(expectation.clone())));
        }
        let is_annotated = notes != self.timeline.notes(until.branch)
            || self.carried_expectations(until.branch).next().is_some();
        let mut scenario = match is_annotated {
            true => self.timeline.export_with_notes(until, &lines),
            false => self.timeline.export(until),
        };
        scenario.title = self.title(until);
        scenario
    }

    /// The moment after the user's first action on the path to `until`.
    pub(super) fn first_change(&self, until: Moment) -> Option<Moment> {
        let is_passed =
            |at: &Moment| at.index <= until.index && self.timeline.passes(until.branch, *at);
        self.annotations.interventions.iter().copied().find(is_passed)
    }

    /// True if the scenario has moves and expects no outcome, so that its title holds whatever the user does.
    fn is_free_play(&self) -> bool {
        let steps = &self.timeline.scenario().steps;
        self.has_play() && !steps.iter().any(|step| matches!(step, Step::Expect(_)))
    }

    /// The title that the user entered, or else the scenario's title. An inherited title may be untrue once
    /// the user has changed the run, so it then gets the prefix [`CHANGED`].
    pub(super) fn title(&self, until: Moment) -> Words {
        let own = self.annotations.title.as_ref();
        let mut title = own.unwrap_or(&self.timeline.scenario().title).clone();
        if self.has_inherited_title() && !self.is_free_play() && self.first_change(until).is_some()
        {
            for (language, mark) in Language::ALL.into_iter().zip(CHANGED) {
                if let Some(text) = title.get(&language).map(|text| marked(text, mark)) {
                    title.insert(language, text);
                }
            }
        }
        title
    }

    /// True if the title comes from a published scenario rather than from the user. A scenario counts as
    /// published if it has a description, as the built-in ones do.
    pub(super) fn has_inherited_title(&self) -> bool {
        self.annotations.title.is_none() && !self.timeline.scenario().about.is_empty()
    }

    /// Adds the prefix [`CHANGED`] to an inherited title in `text`, which is this scenario with other
    /// settings.
    pub(super) fn with_changed_title(&self, text: &str) -> String {
        let titles = without_changed_mark(self.timeline.scenario().title.clone());
        let mut text = text.to_owned();
        for ((language, keyword), mark) in
            Language::ALL.into_iter().zip(["title", "title.zh"]).zip(CHANGED)
        {
            if let Some(old) = titles.get(&language).filter(|_| self.has_inherited_title()) {
                let line = |title: &str| format!("\n{keyword} {title}\n");
                text = text.replacen(&line(old), &line(&marked(old, mark)), 1);
            }
        }
        text
    }
}

fn marked(title: &str, mark: &str) -> String {
    let gets_mark = !title.starts_with(mark) && title.len() + mark.len() <= WORDS_BYTES_MAX;
    [if gets_mark { mark } else { "" }, title].concat()
}

pub(super) fn without_changed_mark(mut title: Words) -> Words {
    for (language, mark) in Language::ALL.into_iter().zip(CHANGED) {
        if let Some(text) = title.get(&language).and_then(|text| text.strip_prefix(mark)) {
            title.insert(language, text.to_owned());
        }
    }
    title
}

pub(super) fn is_departure(note: &Note) -> bool {
    note.words.get(&Language::En).is_some_and(|en| en == DEPARTURE[0])
}

/// Inserts the note [`DEPARTURE`], which tells readers that the run leaves its narration, before the action
/// that leads to step `index`. Does nothing if there is no earlier note, or the latest one already says so.
fn add_departure(notes: &mut Vec<Note>, index: u64) {
    let before = notes.partition_point(|note| note.index < index);
    let is_needed = notes[..before].last().is_some_and(|last| !is_departure(last));
    if is_needed {
        notes
            .insert(before, Note { index: index - 1, words: words(DEPARTURE).unwrap_or_default() });
    }
}

/// Builds a bilingual text from English and Chinese input. Blank input is omitted, and whitespace is
/// collapsed to fit one line of a scenario. Fails if a text is longer than `WORDS_BYTES_MAX`.
pub(super) fn words(texts: [&str; 2]) -> Result<Words, SessionError> {
    let mut words = Words::new();
    for (language, text) in Language::ALL.into_iter().zip(texts) {
        let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
        if line.len() > WORDS_BYTES_MAX {
            return Err(SessionError::text(phrase!("at most {0} bytes of words", WORDS_BYTES_MAX)));
        }
        if !line.is_empty() {
            words.insert(language, line);
        }
    }
    Ok(words)
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_playground::model::action::ActionKind;
    use consensus_playground::model::ids::NodeId;
    use consensus_playground::scenario::presets;

    const RUN: &str =
        "protocol raft\ntitle Old\nnodes 3\n\nnote First\nrun 400\nnote Second\nrun 100\n";

    fn at(branch: u32, index: u64) -> Moment {
        Moment { branch: BranchId(branch), index }
    }

    fn notes(session: &Session) -> Vec<(u64, String)> {
        session.notes().into_iter().map(|note| (note.index, note.en.unwrap_or_default())).collect()
    }

    fn end(session: &Session) -> (u64, u64) {
        let Moment { branch, index } = session.branch_end();
        (index, session.timeline.world_at(branch, index).fingerprint())
    }

    /// Simulates a user who crashes n1 after `index` actions of the first branch.
    fn intervene(session: &mut Session, index: u64) {
        session.timeline.seek(BranchId(0), index);
        session.timeline.act_now(ActionKind::Crash(NodeId(0))).unwrap();
        session.set_interventions(vec![session.timeline.cursor()]);
    }

    #[test]
    #[ignore = "large"]
    fn a_note_at_any_moment_of_any_built_in_scenario_travels_with_the_same_run() {
        for preset in presets::all() {
            let mut session = Session::from_text(preset.text).unwrap();
            let length = session.branch_end().index;
            for index in [0, length / 7, length / 3, length / 2, length.saturating_sub(1), length] {
                session.set_note(at(0, index), &format!("At {index}"), "这里").unwrap();
            }
            let copy = Session::from_text(&session.text()).unwrap();
            assert_eq!(end(&copy), end(&session), "{}", preset.id);
            assert_eq!(copy.notes(), session.notes(), "{}", preset.id);
            assert_eq!(copy.expectations().len(), session.expectations().len(), "{}", preset.id);
        }
    }

    #[test]
    fn a_link_has_the_title_and_the_notes_up_to_its_end() {
        let mut session = Session::from_text(RUN).unwrap();
        session.set_title(" My\n election ", "").unwrap();
        session.set_note(at(0, 0), "", " ").unwrap();
        session.set_note(at(0, 3), "Three", "").unwrap();
        session.timeline.seek(BranchId(0), 4);
        assert_eq!(session.note().unwrap().en.unwrap(), "Three");
        let whole = Session::from_link(&session.link(true).unwrap()).unwrap();
        assert_eq!(whole.about().title.en.unwrap(), "My election");
        assert_eq!((whole.about().title, whole.divergence()), (session.about().title, None));
        assert_eq!((notes(&whole), end(&whole)), (notes(&session), end(&session)));
        let part = Session::from_link(&session.link(false).unwrap()).unwrap();
        assert_eq!(notes(&part), [(3, "Three".to_owned())]);
    }

    #[test]
    fn a_note_stays_on_the_branches_that_showed_it() {
        let mut session = Session::from_text(RUN).unwrap();
        intervene(&mut session, 3);
        session.set_note(at(1, 2), "Only here", "").unwrap();
        session.set_note(at(1, 0), "", "").unwrap();
        session.set_note(at(1, 0), "Everywhere", "").unwrap();
        assert_eq!(notes(&session), [(0, "Everywhere".to_owned()), (2, "Only here".to_owned())]);
        session.timeline.seek(BranchId(0), 0);
        let texts: Vec<String> = notes(&session).into_iter().map(|(_, text)| text).collect();
        assert_eq!(texts, ["Everywhere", "Second"]);
    }

    #[test]
    fn an_edit_of_one_of_several_notes_at_a_step_can_be_undone() {
        let text = "protocol raft\n\nnote First\nnote Second\nrun 100\n";
        let mut session = Session::from_text(text).unwrap();
        let before = notes(&session);
        assert_eq!(before, [(0, "First".to_owned()), (0, "Second".to_owned())]);
        session.set_note(at(0, 0), "Edited", "").unwrap();
        assert_eq!(notes(&session), [(0, "First".to_owned()), (0, "Edited".to_owned())]);
        session.set_note(at(0, 0), "", "").unwrap();
        assert_eq!(notes(&session), []);
        session.set_note(at(0, 0), "Second", "").unwrap();
        assert_eq!(notes(&session), before);
    }

    #[test]
    fn readers_are_told_once_where_a_changed_run_leaves_its_notes() {
        let mut session = Session::from_text(RUN).unwrap();
        intervene(&mut session, 3);
        assert_eq!(notes(&session), [(0, "First".to_owned())]);
        let mut copy = Session::from_text(&session.text()).unwrap();
        assert_eq!(notes(&copy), [(0, "First".to_owned()), (3, DEPARTURE[0].to_owned())]);
        copy.timeline.seek(BranchId(0), 4);
        copy.timeline.act_now(ActionKind::Restart(NodeId(0))).unwrap();
        copy.set_interventions(vec![copy.timeline.cursor()]);
        assert_eq!(copy.text().matches(DEPARTURE[0]).count(), 1);
        session.timeline.seek(BranchId(0), 0);
        assert_eq!(session.text(), RUN, "the first branch is unchanged");
    }

    #[test]
    fn a_changed_run_says_so_in_its_title_until_the_user_names_it() {
        let title = |session: &Session| session.about().title.en.unwrap();
        let mut draft = Session::from_text(RUN).unwrap();
        intervene(&mut draft, 3);
        assert_eq!(title(&draft), "Old");
        let mut session = Session::from_text(&RUN.replace("nodes", "about A run.\nnodes")).unwrap();
        let resized = Session::from_text(&session.with_setup("nodes", "5").unwrap()).unwrap();
        assert_eq!(title(&resized), "Changed: Old");
        assert!(resized.with_setup("nodes", "4").unwrap().contains("\ntitle Changed: Old\n"));
        intervene(&mut session, 3);
        assert_eq!(title(&session), "Changed: Old");
        let mut copy = Session::from_link(&session.link(true).unwrap()).unwrap();
        assert_eq!(title(&copy), "Changed: Old");
        intervene(&mut copy, 1);
        assert_eq!(title(&copy), "Changed: Old");
        session.timeline.seek(BranchId(1), 2);
        assert_eq!(title(&Session::from_link(&session.link(false).unwrap()).unwrap()), "Old");
        session.set_title("Mine", "").unwrap();
        assert_eq!(title(&Session::from_link(&session.link(true).unwrap()).unwrap()), "Mine");
    }

    #[test]
    fn words_that_no_scenario_could_hold_are_refused() {
        let mut session = Session::from_text(RUN).unwrap();
        let error = session.set_note(at(0, 0), &"a".repeat(WORDS_BYTES_MAX + 1), "").unwrap_err();
        assert_eq!(error.message, "at most 2000 bytes of words");
        assert_eq!(session.text(), RUN);
    }
}
