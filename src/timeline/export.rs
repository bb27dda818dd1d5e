//! Converts a run back into a scenario, including the user's actions and branches, in a form that people can
//! read and links can carry.

use std::ops::Range;

use super::{BranchId, Moment, Timeline};
use crate::model::action::{Action, ActionKind};
use crate::scenario::bounds::STEP_ACTIONS_MAX;
use crate::scenario::bounds::{LINK_CHARS_MAX, STEPS_MAX};
use crate::scenario::link::{self, Link};
use crate::scenario::run::selector_of;
use crate::scenario::{MessageVerb, Scenario, Step};
use crate::world::{Schedule, World};
use stdx::{Phrase, phrase};

impl Timeline {
    /// The run up to a moment as a scenario that unfolds to exactly the same actions.
    ///
    /// The scenario's own steps are kept as far as the run follows them. Beyond, what happened by
    /// itself becomes `at` or `step`, and what somebody did stands as it is. The scenario's blocks are left
    /// out, because they were written for its own steps; see [`Scenario::with_blocks_of`].
    pub fn export(&self, moment: Moment) -> Scenario {
        let mut scenario = self.scenario.without_blocks();
        scenario.steps.clear();
        let mut index = 0;
        for (end, step) in self.steps_until(moment.branch, moment.index) {
            scenario.steps.push(step.clone());
            index = end;
        }
        self.write_actions(moment.branch, index..moment.index, &mut scenario.steps);
        scenario
    }

    /// The share link of `scenario`, which must unfold to this run up to `moment`. The link records the run,
    /// so that a later version can tell whether it replays the same; `work` limits the replay for that
    /// record.
    ///
    /// # Errors
    /// The run is longer than a link may be.
    pub fn link(&self, scenario: Scenario, moment: Moment, work: u64) -> Result<String, Phrase> {
        let steps = scenario.steps.len();
        if steps > STEPS_MAX {
            return Err(phrase!(
                "this run has {0} steps; a link holds at most {1}",
                steps,
                STEPS_MAX
            ));
        }
        let recorded = Some(self.record_within(moment, work));
        let link = link::encode(&Link { scenario, recorded });
        match link.len() {
            ..=LINK_CHARS_MAX => Ok(link),
            chars => Err(phrase!(
                "the link would have {0} characters; at most {1} are taken",
                chars,
                LINK_CHARS_MAX
            )),
        }
    }

    /// As [`Timeline::export`], with `notes` in the place of the scenario's own. They are sorted by index,
    /// and may include further expectations. A step with a note in its middle is split there.
    pub fn export_with_notes(&self, moment: Moment, notes: &[(u64, Step)]) -> Scenario {
        let mut steps = Vec::new();
        let mut notes = notes.iter().peekable();
        let mut index = 0;
        let own =
            self.steps_until(moment.branch, moment.index).map(|(end, step)| (end, Some(step)));
        // The empty first range puts the opening notes before all steps. The last range covers the actions
        // after the scenario's own steps.
        for (end, step) in [(0, None)].into_iter().chain(own).chain([(moment.index, None)]) {
            match step {
                Some(Step::Note(..)) => continue,
                Some(step) if notes.peek().is_none_or(|(at, _)| *at >= end) => {
                    steps.push(step.clone());
                    index = end;
                }
                _ => {}
            }
            while let Some((at, note)) = notes.next_if(|(at, _)| *at <= end) {
                self.write_actions(moment.branch, index..*at, &mut steps);
                steps.push(note.clone());
                index = *at;
            }
            self.write_actions(moment.branch, index..end, &mut steps);
            index = end;
        }
        Scenario { steps, ..self.scenario.without_blocks() }
    }

    /// Adds steps that unfold to exactly these actions of a branch.
    fn write_actions(&self, branch: BranchId, actions: Range<u64>, steps: &mut Vec<Step>) {
        if actions.is_empty() {
            return;
        }
        let mut writer = Writer {
            world: self.world_at(branch, actions.start),
            steps,
            automatic: 0,
            schedule: self.scenario.pace.schedule(),
        };
        let mut index = actions.start;
        while index < actions.end {
            let owner = self.branch(self.owner(branch, index));
            let place = (index - owner.start()) as usize;
            match owner.scheduled.get(place) {
                Some(true) => writer.automatic += 1,
                Some(false) => {
                    writer.world = self.world_from(&writer.world, branch, index);
                    index += self.prelude_length(&writer.world, branch, index..actions.end);
                    self.action(branch, index).into_iter().for_each(|action| writer.write(action));
                }
                None => break,
            }
            index += 1;
        }
        writer.world = self.world_from(&writer.world, branch, actions.end);
        writer.end_automatic();
    }

    /// The number of leading actions that are implied by the `fail` or `recover` action that follows them.
    pub(super) fn prelude_length(
        &self,
        world: &World,
        branch: BranchId,
        actions: Range<u64>,
    ) -> u64 {
        let commands = (0..world.sites().len() as u8)
            .flat_map(|site| [ActionKind::FailSite(site), ActionKind::RecoverSite(site)]);
        let mut lengths = commands.filter_map(|last| {
            let prelude = world.prelude(&last);
            let length = prelude.len();
            let expected = prelude.into_iter().chain([last]).map(|kind| kind.at(world.now_ms()));
            let recorded = actions.clone().map_while(|index| self.action(branch, index).cloned());
            expected.eq(recorded.take(length + 1)).then_some(length as u64)
        });
        lengths.next().unwrap_or(0)
    }
}

/// Turns actions into steps.
struct Writer<'a> {
    /// The world before the action that is written.
    world: World,
    steps: &'a mut Vec<Step>,
    /// The number of the last actions that would have happened by themselves.
    automatic: u32,
    schedule: Schedule,
}

impl Writer<'_> {
    /// Writes an action that the schedule would not have picked.
    fn write(&mut self, action: &Action) {
        let is_by_time = self.schedule == Schedule::ByTime;
        let next = self.world.next_action(self.schedule);
        let nothing_due = next.is_none_or(|next| next.at_ms > action.at_ms);
        if action.kind == ActionKind::Wait && is_by_time && nothing_due {
            // `at T` means: all that is due by T, and then the clock shows T.
            self.automatic = 0;
            self.steps.push(Step::At(action.at_ms));
        } else {
            self.end_automatic();
            self.write_by_hand(action);
        }
    }

    /// Writes out the pending sequence of actions that the scheduler would have chosen by itself.
    fn end_automatic(&mut self) {
        if self.automatic == 0 {
            return;
        }
        let now_ms = self.world.now_ms();
        let next = self.world.next_action(self.schedule);
        let is_exact =
            self.schedule == Schedule::ByTime && next.is_none_or(|next| next.at_ms > now_ms);
        if is_exact {
            self.automatic = 0;
            return self.steps.push(Step::At(now_ms));
        }
        while self.automatic > 0 {
            let count = self.automatic.min(STEP_ACTIONS_MAX);
            self.steps.push(Step::Steps(count));
            self.automatic -= count;
        }
    }

    fn write_by_hand(&mut self, action: &Action) {
        let now_ms = self.world.now_ms();
        let step = match &action.kind {
            ActionKind::Wait => Some(Step::Wait(action.at_ms.saturating_sub(now_ms).max(1) as u32)),
            ActionKind::Deliver(id) => self.message(MessageVerb::Deliver, *id),
            ActionKind::Drop(id) => self.message(MessageVerb::Drop, *id),
            ActionKind::Duplicate(id) => self.message(MessageVerb::Duplicate, *id),
            ActionKind::Delay { message, by_ms } => {
                self.message(MessageVerb::Delay(*by_ms), *message)
            }
            kind => Some(Step::Act(kind.clone())),
        };
        self.steps.extend(step);
    }

    fn message(&self, verb: MessageVerb, id: crate::model::ids::MessageId) -> Option<Step> {
        selector_of(&self.world, id).map(|selector| Step::Message(verb, selector))
    }
}
