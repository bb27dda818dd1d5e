//! Describes each step of a run in one sentence, for the caption and the event log.

use serde::Serialize;

use super::Session;
use super::figure::key_count;
use super::opening::SLICE_WORK;
use consensus_playground::model::action::{Action, ActionKind};
use consensus_playground::model::ids::{RuleId, RuleSet};
use consensus_playground::sentence::difference::{Difference, differences};
use consensus_playground::sentence::{Transition, WordedStep, upcoming};
use consensus_playground::world::{Status, World};
use stdx::{Phrase, phrase};

/// The maximum number of steps that [`Session::last_significant`] examines.
const SEARCHED_MAX: u64 = 256;

/// The description of one step.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct StepSentence {
    /// The index of the step, which is the number of actions applied after it.
    pub index: u64,
    pub text: Phrase,
    /// The substring of `text` that describes the main change, for highlighting.
    pub marked: Option<Phrase>,
    /// The protocol rules that affected this step, preceded by the switched-off rules that would have.
    pub rules: Vec<CitedRule>,
    /// The cells of the figure that this step changed, the main change first. Empty unless the step is the
    /// current one.
    pub changes: Vec<CellChange>,
    /// False for routine steps, such as heartbeats and waits.
    pub is_significant: bool,
    /// True if only time passes in this step.
    pub is_wait: bool,
    /// The reason why an invariant became false in this step.
    pub violation: Option<Phrase>,
}

#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CitedRule {
    pub id: &'static str,
    /// True if the rule is switched off and would otherwise have affected the step.
    pub is_missed: bool,
}

#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct CellChange {
    /// The id of a row, entry, tally, track or tile of the picture; or `TILE.chip`, or `MATRIX.ROW.COLUMN`.
    pub id: String,
    /// The cell's text before the step; empty for a new cell.
    pub old: Phrase,
    pub new: Phrase,
}

impl Session {
    /// Describes the action that led to step `index` of the current branch; `None` for step 0 or past the
    /// end.
    pub(crate) fn sentence(&mut self, index: u64) -> Option<StepSentence> {
        let cursor = self.timeline.cursor();
        let action = self.timeline.action(cursor.branch, index.checked_sub(1)?)?;
        let before = &self.world_after(index - 1, None);
        let after = &self.world_after(index, Some(before));
        let transition = Transition { before, action: &action.kind, after };
        let worded = self.worded(transition);
        let rules = self.cited_rules(transition, action, worded.named_rules());
        let (sentence, is_significant) = (worded.sentence(), worded.is_significant());
        let is_wait = matches!(action.kind, ActionKind::Wait);
        let changes =
            (index == cursor.index).then(|| self.cell_changes(before, sentence.marked.as_ref()));
        Some(StepSentence {
            index,
            text: phrase!("{0}.", sentence.body),
            marked: sentence.marked,
            rules,
            changes: changes.flatten().unwrap_or_default(),
            is_significant,
            is_wait,
            violation: after
                .violations()
                .iter()
                .find(|it| it.step == index)
                .map(|it| it.why.clone()),
        })
    }

    /// Describes a step in the terms of the figure. The figure shows stored data only if a client has sent a
    /// request or the scenario uses keys, so the description is told whether that is the case.
    pub(super) fn worded<'a>(&self, transition: Transition<'a>) -> WordedStep<'a> {
        let has_requests = !transition.after.history().records().is_empty();
        transition.worded_for_figure(has_requests || key_count(self.timeline.scenario()) > 0)
    }

    /// The latest significant step with `from < index <= to`. Only the end of a long range is searched.
    pub(crate) fn last_significant(&self, from: u64, to: u64) -> Option<u64> {
        let branch = self.timeline.cursor().branch;
        let to = to.min(self.timeline.length(branch));
        // Examine fewer steps if actions are costly, because replaying them would delay the animation frame.
        let affordable = SLICE_WORK * self.world().step().max(1) / self.world().work().max(1);
        let mut worlds = Vec::new();
        for index in from.max(to.saturating_sub(affordable.clamp(1, SEARCHED_MAX)))..=to {
            worlds.push(self.world_after(index, worlds.last()));
        }
        worlds.windows(2).rev().find_map(|pair| {
            let (before, after) = (&pair[0], &pair[1]);
            let action = &self.timeline.action(branch, before.step())?.kind;
            let is_significant = !self.is_in_prelude(before.step())
                && self.worded(Transition { before, action, after }).is_significant();
            is_significant.then_some(after.step())
        })
    }

    /// True if the action at `index` is part of a site's failure or recovery. Such an event is recorded as
    /// crashes, restarts, abandoned requests and drops at one instant, followed by the action on the site.
    pub(super) fn is_in_prelude(&self, index: u64) -> bool {
        use ActionKind::{Crash, Drop, GiveUp, Restart};
        let action = |at| self.timeline.action(self.timeline.cursor().branch, at);
        let is_part = |it: &&Action| matches!(it.kind, Crash(_) | Restart(_) | GiveUp(_) | Drop(_));
        let Some(first) = action(index).filter(is_part) else { return false };
        let mut instant = (index..).map_while(action).take_while(|it| it.at_ms == first.at_ms);
        instant.find(|it| !is_part(it)).is_some_and(|it| it.kind.is_about_site())
    }

    /// A short description of the next action; empty if no action is recorded or due.
    pub(crate) fn upcoming(&self) -> Phrase {
        let next = self.timeline.next();
        next.map(|it| upcoming::upcoming(self.world(), &it.kind)).unwrap_or_default()
    }

    fn world_after(&self, index: u64, earlier: Option<&World>) -> World {
        let branch = self.timeline.cursor().branch;
        let cached = self.recent_worlds().iter().rfind(|it| it.step() <= index);
        match cached.into_iter().chain(earlier).max_by_key(|it| it.step()) {
            Some(nearest) => self.timeline.world_from(nearest, branch, index),
            None => self.timeline.world_at(branch, index),
        }
    }

    /// The rules to cite for a step: first the switched-off rules that would have affected it, then the rules
    /// that its sentence names (`named`) or else those that did affect it. A rule that is off from the start
    /// and not needed for safety is not cited, since a scenario may omit an optimisation for simplicity.
    fn cited_rules(
        &self,
        transition: Transition<'_>,
        action: &Action,
        named: Option<RuleSet>,
    ) -> Vec<CitedRule> {
        let world = transition.after;
        let at_start = self.timeline.scenario().config.rules;
        let cite = |rule: RuleId, is_missed: bool| {
            let id = world.descriptor().rules.get(usize::from(rule.0))?.id;
            let is_named = named.is_some() && !is_missed;
            (is_named || world.depends_on(rule, transition.before, action))
                .then_some(CitedRule { id, is_missed })
        };
        let missed = world
            .last()
            .missed
            .iter()
            .filter(|it| at_start.contains(*it) || world.is_safety_rule(*it));
        let applied =
            named.unwrap_or(world.last().applied).iter().filter_map(|rule| cite(rule, false));
        missed.filter_map(|rule| cite(rule, true)).chain(applied).collect()
    }

    /// The cells of the figure that the current step changed, with the best match for the highlighted clause
    /// `marked` first. `None` if no running node changed, if the figure has no tiles, or if several cells
    /// changed and the clause mentions none of them.
    fn cell_changes(&mut self, before: &World, marked: Option<&Phrase>) -> Option<Vec<CellChange>> {
        let after = self.world();
        let change = |it: Difference| CellChange { id: it.id, old: it.old, new: it.new };
        if after.changed_others().next().is_some() {
            let nodes = Vec::from_iter(after.touched_nodes());
            let [old, new] = self.last_two_pictures()?;
            return Some(
                nodes.iter().flat_map(|it| differences(&old, &new, *it)).map(change).collect(),
            );
        }
        let node = after.last().touched.filter(|node| {
            [before, after].iter().all(|world| world.status(*node) == Status::Up)
                && before.fields_hash(*node) != after.fields_hash(*node)
        })?;
        let [old, new] = self.last_two_pictures()?;
        let mut found = differences(&old, &new, node);
        if let Some(marked) = marked.map(Phrase::as_str).filter(|_| found.len() > 1) {
            let score = |it: &Difference| {
                shared_letters(&format!("{} {}", it.name, it.new.as_str()), marked)
            };
            let best = found.iter().map(score).max().filter(|best| *best > 0)?;
            let main = found.iter().position(|it| score(it) == best)?;
            found.swap(0, main);
        }
        Some(found.into_iter().map(change).collect())
    }
}

/// Scores how well a cell's text matches a clause: the total length of the words that occur in both.
fn shared_letters(cell: &str, clause: &str) -> usize {
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric();
    cell.split(is_separator)
        .filter(|word| clause.split(is_separator).any(|it| it == *word))
        .map(str::len)
        .sum()
}
