//! The moves that are on offer at a step. A move is tried on a copy of the world, so it never fails halfway.

use super::{Assignment, Block, Evaluator, Play, Words, filled, names};
use crate::model::action::{Action, ActionKind};
use crate::scenario::run::{self, Driver};
use crate::scenario::{MessageVerb, Scenario, Selector, Step, expect, text};
use crate::timeline::{Moment, Timeline};
use crate::world::{Refusal, World};
use stdx::{Phrase, Say, phrase};

/// The maximum units of work for trying one alternative of a move. It is limited because the page asks which
/// moves are possible at every step.
const TRIAL_WORK_MAX: u64 = 200_000;

/// The prefix of a step that is taken for every assignment of its own variables for which it is possible.
pub(super) const EACH: &str = "each ";

/// The state of a move's button.
pub struct Offer {
    pub title: Words,
    /// The line of the alternative that is offered; zero if there is none.
    pub line: u32,
    note: Words,
    /// Empty if the move is impossible now.
    pub actions: Vec<ActionKind>,
}

#[derive(Clone)]
struct Trial {
    world: World,
    actions: Vec<ActionKind>,
}

impl Trial {
    /// Carries out a line of a move; false if that fails.
    fn carry_out(&mut self, scenario: &Scenario, line: &str, assignment: &Assignment) -> bool {
        if let Some(step) = line.strip_prefix(EACH) {
            let work_max = self.world.work() + TRIAL_WORK_MAX;
            let Ok(all) = Evaluator::default().extensions(&self.world, assignment, step) else {
                return false;
            };
            return all.iter().all(|assignment| {
                let mut attempt = self.clone();
                if attempt.carry_out(scenario, step, assignment) {
                    *self = attempt;
                }
                self.world.work() <= work_max
            });
        }
        text::parse_steps(scenario, &assignment.fill(line)).is_ok_and(|steps| {
            steps.iter().all(|step| match step {
                Step::Expect(expectation) => expect::check(&self.world, expectation).is_ok(),
                Step::Message(MessageVerb::Deliver, selector) => self.deliver(selector),
                _ => run::step(self, scenario.pace, step).is_ok(),
            })
        })
    }

    /// Unlike a scenario's step, this leaves out the messages that are about to be lost. The figure and the
    /// situation treat them as gone, and a button must not contradict them.
    fn deliver(&mut self, selector: &Selector) -> bool {
        let mut ids = run::matching(&self.world, selector);
        ids.retain(|id| self.world.message(*id).is_some_and(|message| !message.lost));
        if selector.is_single() {
            ids = Vec::from_iter(ids.get(selector.nth as usize).copied());
        }
        let now_ms = self.world.now_ms();
        !ids.is_empty()
            && ids.iter().all(|id| self.apply(&ActionKind::Deliver(*id).at(now_ms)).is_ok())
    }
}

impl Driver for Trial {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        self.world.apply(action)?;
        self.actions.push(action.kind.clone());
        self.world.last().refused.as_ref().map_or(Ok(()), |_| Err(Refusal::NothingToDo))
    }
}

/// Replaces `$next` by the number of the next request or command, and `$(a|b|c)` by the option that this
/// number selects in rotation. A repeated move therefore writes a new value.
pub(super) fn with_turn(text: &str, earlier: usize) -> String {
    let mut text = text.replace("$next", &(earlier + 1).to_string());
    while let Some((before, rest)) = text.split_once("$(")
        && let Some((options, after)) = rest.split_once(')')
    {
        let options: Vec<&str> = options.split('|').collect();
        text = [before, options[earlier % options.len()], after].concat();
    }
    text
}

fn requests_and_commands(timeline: &Timeline) -> usize {
    let Moment { branch, index } = timeline.cursor();
    let actions = (0..index).filter_map(|at| timeline.action(branch, at));
    actions
        .filter(|it| {
            matches!(it.kind, ActionKind::Invoke { .. })
                || it.kind.command_call().is_some()
                || it.kind.is_about_site()
        })
        .count()
}

impl Block {
    fn offer(&self, timeline: &Timeline, turn: usize) -> Option<Offer> {
        let (assignment, actions) =
            self.first_possible(timeline.scenario(), timeline.world(), turn)?;
        let [title, note] = [&self.title, &self.note]
            .map(|it| filled(it, |text| assignment.fill(&with_turn(text, turn))));
        Some(Offer { title, line: self.line, note, actions })
    }

    /// The first assignment for which the conditions hold and the steps succeed, with the steps' actions.
    pub(super) fn first_possible(
        &self,
        scenario: &Scenario,
        world: &World,
        turn: usize,
    ) -> Option<(Assignment, Vec<ActionKind>)> {
        let conditions: Vec<String> =
            self.conditions.iter().map(|it| with_turn(it, turn)).collect();
        let lines: Vec<String> = self.steps.iter().map(|(_, it)| with_turn(it, turn)).collect();
        let shared: Vec<&str> =
            lines.iter().map(|it| &**it).filter(|it| !it.starts_with(EACH)).collect();
        let (mut evaluator, mut work) = (Evaluator::default(), 0);
        for partial in
            evaluator.solve((scenario, world), &conditions, &[Assignment::default()]).ok()?
        {
            for assignment in evaluator.extensions(world, &partial, &shared.join("\n")).ok()? {
                let mut trial = Trial { world: world.clone(), actions: Vec::new() };
                if lines.iter().all(|line| trial.carry_out(scenario, line, &assignment)) {
                    return Some((assignment, trial.actions));
                }
                work += trial.world.work() - world.work();
                if work > TRIAL_WORK_MAX {
                    return None;
                }
            }
        }
        None
    }
}

impl Play {
    /// The names of the moves, in the order of their buttons.
    pub fn move_ids(&self) -> Vec<&str> {
        names(&self.moves)
    }

    /// The first possible alternative of a move; if there is none, the title of the last alternative.
    pub fn offer(&self, timeline: &Timeline, id: &str) -> Option<Offer> {
        let turn = requests_and_commands(timeline);
        let mut alternatives = self.moves.iter().filter(|it| it.id == id);
        alternatives.clone().find_map(|it| it.offer(timeline, turn)).or_else(|| {
            let fill = |text: &str| Assignment::blank(text).fill(&with_turn(text, turn));
            Some(Offer {
                title: filled(&alternatives.next_back()?.title, fill),
                line: 0,
                note: Words::default(),
                actions: Vec::new(),
            })
        })
    }

    /// Makes a move at the present step, and returns its note, which may be empty.
    pub fn make_move(&self, timeline: &mut Timeline, id: &str) -> Result<Words, Phrase> {
        let offer = self.offer(timeline, id).filter(|offer| !offer.actions.is_empty());
        let offer =
            offer.ok_or_else(|| phrase!("the move “{0}” is impossible at this step", id))?;
        let mut actions = offer.actions.into_iter();
        actions.try_for_each(|action| timeline.act_now(action)).map_err(|why| why.said())?;
        Ok(offer.note)
    }
}
