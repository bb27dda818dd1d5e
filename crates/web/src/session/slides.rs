//! Chooses the steps to show as still pictures: one for each slide, and the one that best fits the run's
//! title.

use serde::Serialize;

use super::Session;
use super::annotations::is_departure;
use super::figure::callouts;
use consensus_playground::explore::leads;
use consensus_playground::model::action::ActionKind;
use consensus_playground::sentence::Transition;

/// The maximum number of slides for a run without notes.
const KEY_STEPS_MAX: usize = 12;
/// The limits on steps and work of the replay that finds the important steps. Of a longer or costlier run,
/// only the end is examined.
const REPLAYED_STEPS_MAX: u64 = 2_000;
const REPLAYED_WORK_MAX: u64 = 2_000_000;

/// The points that a note scores in [`Session::title_step`]: for each word that it shares with the title, for
/// having a callout, and for being the end of the run.
const SHARED_WORD_POINTS: usize = 2;
const CALLOUT_POINTS: usize = 3;
const ENDING_POINTS: usize = 3;

/// Words are compared by this many initial letters, so that "commits" matches "committed". Shorter words,
/// mostly articles and prepositions, are ignored.
const STEM_LETTERS: usize = 4;

#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Slide {
    /// The index of the note that serves as the slide's headline; `None` in a run without notes.
    pub note_index: Option<usize>,
    /// The step that the slide shows.
    pub step: u64,
}

#[derive(Clone, Copy, PartialEq)]
enum Importance {
    /// A violation, or the last significant step.
    Outcome,
    /// A fault, a repair or a new leader.
    Turn,
    /// A client sends a request or receives the response.
    Operation,
    Change,
}

impl Session {
    /// One slide for each note, or for each important step if the run has no notes. A slide shows the note's
    /// own step, because the note may be untrue of later steps.
    pub(crate) fn slides(&self) -> Vec<Slide> {
        let notes = self.notes();
        if notes.is_empty() {
            let steps = self.key_steps().into_iter();
            return steps.map(|step| Slide { note_index: None, step }).collect();
        }
        let numbered = notes.iter().enumerate();
        numbered.map(|(at, note)| Slide { note_index: Some(at), step: note.index }).collect()
    }

    /// The step that best illustrates the run's title, usually that of the best-matching note. If the run has
    /// a violation, the result is at or after the violation.
    pub(crate) fn title_step(&self) -> u64 {
        let end = self.branch_end();
        let world = self.timeline.world_at(end.branch, end.index);
        let violation = world.violations().iter().map(|it| it.step).min();
        let mut notes = self.notes();
        // Ignore the notes up to the point where the user changed the run: they describe the original run.
        let departure = self.notes_of(end.branch).iter().rposition(is_departure);
        notes.drain(..departure.map_or(0, |at| at + 1));
        // A note at step 0 only introduces the run.
        notes.retain(|note| note.index >= violation.unwrap_or(1));
        let Some(last) = notes.last() else { return violation.unwrap_or_else(|| self.ending()) };

        let mut later =
            (last.index..end.index).filter_map(|at| self.timeline.action(end.branch, at));
        // A few steps after the last note only check the outcome. The run counts as continuing only if that
        // tail is longer than the rest, or the scenario is interactive.
        let has_sequel = self.has_play() || end.index > 2 * last.index;
        let goes_on =
            violation.is_none() && has_sequel && later.any(|it| is_intervention(&it.kind));
        let title = self.about().title;
        let title = stems(title.en.as_ref().or(title.zh.as_ref()));
        let scored = notes.iter().map(|note| {
            let words = [stems(note.en.as_ref()), stems(note.zh.as_ref())].concat();
            let has_callout = !callouts::parse(note, world.config().nodes).is_empty();
            let points = SHARED_WORD_POINTS * title.iter().filter(|it| words.contains(it)).count()
                + CALLOUT_POINTS * usize::from(has_callout)
                + ENDING_POINTS * usize::from(!goes_on && note.index == last.index);
            (points, note.index)
        });
        let ending = goes_on.then(|| (ENDING_POINTS, self.ending()));
        scored.chain(ending).max().map_or(end.index, |(_, step)| step)
    }

    /// The last significant step of the branch, or its end if all steps are routine.
    fn ending(&self) -> u64 {
        self.significant_steps().last().map_or(self.branch_end().index, |(step, _)| *step)
    }

    /// Up to [`KEY_STEPS_MAX`] of the most important steps, in order. If there are too many of equal
    /// importance, evenly spaced ones are picked.
    fn key_steps(&self) -> Vec<u64> {
        use Importance::{Change, Operation, Outcome, Turn};
        let mut steps = self.significant_steps();
        let Some((_, last)) = steps.last_mut() else { return vec![self.branch_end().index] };
        *last = Outcome;
        let mut chosen = Vec::new();
        for importance in [Outcome, Turn, Operation, Change] {
            let equals: Vec<_> = steps.iter().filter(|(_, it)| *it == importance).collect();
            let count = equals.len().min(KEY_STEPS_MAX - chosen.len());
            chosen.extend((1..=count).map(|nth| equals[nth * equals.len() / count - 1].0));
        }
        steps.iter().map(|(step, _)| *step).filter(|step| chosen.contains(step)).collect()
    }

    fn significant_steps(&self) -> Vec<(u64, Importance)> {
        let (timeline, end) = (&self.timeline, self.branch_end());
        let work = timeline.world_at(end.branch, end.index).work();
        let count = (REPLAYED_WORK_MAX * end.index / work.max(1)).clamp(1, REPLAYED_STEPS_MAX);
        let first = end.index.saturating_sub(count);
        let mut before = timeline.world_at(end.branch, first);
        let mut steps: Vec<_> =
            before.violations().iter().take(1).map(|it| (it.step, Importance::Outcome)).collect();
        for index in first..end.index {
            let Some(action) = timeline.action(end.branch, index) else { break };
            let after = timeline.world_from(&before, end.branch, index + 1);
            let transition = Transition { before: &before, action: &action.kind, after: &after };
            if !self.is_in_prelude(index) && self.worded(transition).is_significant() {
                steps.push((index + 1, importance(transition)));
            }
            before = after;
        }
        steps
    }
}

fn importance(Transition { before, action, after }: Transition<'_>) -> Importance {
    let is_new_leader = |node| leads(after, node) && !leads(before, node);
    if after.violations().len() > before.violations().len() {
        Importance::Outcome
    } else if after.history().differs_from(before.history()) {
        Importance::Operation
    } else if is_intervention(action) || after.last().touched.is_some_and(is_new_leader) {
        Importance::Turn
    } else {
        Importance::Change
    }
}

/// True for an external action, such as a crash or a request; false for waits, timers and actions on
/// messages.
fn is_intervention(action: &ActionKind) -> bool {
    action.message().is_none() && !matches!(action, ActionKind::Wait | ActionKind::Fire { .. })
}

/// The distinct word stems of a text. Chinese has no spaces, so each pair of adjacent characters is a stem.
fn stems(text: Option<&String>) -> Vec<Vec<char>> {
    let letters: Vec<char> =
        text.iter().flat_map(|it| it.chars()).map(|it| it.to_ascii_lowercase()).collect();
    let words =
        letters.split(|it| !it.is_ascii_alphabetic()).filter_map(|it| it.get(..STEM_LETTERS));
    let is_chinese = |pair: &&[char]| pair.iter().all(|it| ('\u{4e00}'..='\u{9fff}').contains(it));
    let mut stems = Vec::new();
    for stem in words.chain(letters.windows(2).filter(is_chinese)).map(<[char]>::to_vec) {
        if !stems.contains(&stem) {
            stems.push(stem);
        }
    }
    stems
}

#[cfg(test)]
mod tests {
    use super::*;

    fn open(header: &str, steps: &str) -> Session {
        Session::from_text(&format!("protocol raft\nnodes 3\n{header}\n\n{steps}\n")).unwrap()
    }

    #[test]
    fn each_note_has_a_slide_of_its_own_step() {
        let session = open("pace manual", "note A\ncrash n1\ncrash n2\nnote B\nnote C\nrestart n1");
        let expected = [(0, 0), (1, 2), (2, 2)];
        assert_eq!(
            session.slides(),
            expected.map(|(at, step)| Slide { note_index: Some(at), step })
        );
    }

    #[test]
    fn a_run_without_notes_has_slides_of_its_faults_and_ends_before_its_heartbeats() {
        let before = "timeout n1 election\nrun 500\ncrash n1";
        let crash = open("", before).branch_end().index;
        let session = open("", &format!("{before}\nrun 3000"));
        let steps: Vec<u64> = session.slides().iter().map(|it| it.step).collect();
        assert!(steps.len() == KEY_STEPS_MAX && steps.is_sorted() && steps.contains(&crash));
        assert_eq!(steps.last(), Some(&session.title_step()));
        assert!(
            crash < session.title_step() && session.title_step() < session.branch_end().index / 2
        );
    }

    #[test]
    fn an_empty_run_has_one_slide() {
        let session = open("", "");
        assert_eq!(session.slides(), [Slide { note_index: None, step: 0 }]);
        assert_eq!(session.title_step(), 0);
    }

    #[test]
    fn the_title_chooses_among_the_notes_in_either_language() {
        let steps =
            "crash n1\nnote Followers crash\ncrash n2\nnote 失去多数\nrestart n1\nnote Over";
        for (title, step) in [("A follower has crashed", 1), ("集群失去多数", 2), ("Other", 3)]
        {
            assert_eq!(open(&format!("title {title}"), steps).title_step(), step, "{title}");
        }
    }

    #[test]
    fn a_run_that_leaves_its_notes_far_behind_is_shown_at_its_end() {
        assert_eq!(open("", "crash n1\nnote One\nrestart n1").title_step(), 1);
        assert_eq!(open("", "crash n1\nnote One\nrestart n1\ncrash n2\ncrash n3").title_step(), 4);
    }
}
