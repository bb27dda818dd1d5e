//! Replays a run with one more rule switched on. The user's actions are repeated, and the scheduled events
//! follow from the new rule.

use super::{BranchId, Moment, Timeline};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{RuleId, RuleSet};
use crate::scenario::run::{self, Driver, matching, selector_of, verb_on};
use crate::scenario::{MessageVerb, Pace, Scenario, Selector, Step};
use crate::world::{Refusal, World};
use stdx::{Phrase, Say};

/// The maximum number of actions replayed to find the step from which a rule prevents a violation.
const ACTIONS_TRIED_MAX: u64 = 200_000;

/// The maximum units of work for finding the rules that prevent a violation, since the page waits for the
/// result.
const WORK_TRIED_MAX: u64 = 4_000_000;

/// The number of actions for which a trial continues past the recorded run, since a rule switched on late may
/// only postpone the violation.
const AFTERMATH: u32 = 200;

/// A world that refuses further actions beyond a work limit, since a run may be far more costly with one more
/// rule on.
struct Trial {
    world: World,
    work_max: u64,
}

impl Driver for Trial {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        if self.world.work() > self.work_max {
            return Err(Refusal::NothingToDo);
        }
        self.world.apply(action)
    }
}

/// A manual or scheduled action, in a form that can be repeated in a different run.
enum Deed {
    /// All events that are due by this time, in milliseconds.
    Due(u64),
    /// Something done to a message.
    Message(u64, MessageVerb, Selector),
    /// Anything else.
    Act(Action),
}

/// A rule that would have prevented the violation of an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Prevention {
    /// The rule.
    pub rule: RuleId,
    /// The latest known point, as a number of actions, at which switching the rule on prevents the violation.
    pub from: u64,
    /// The action, counted from one, at which it would have applied; `None` for a rule that decides what a
    /// crash leaves.
    pub at: Option<u64>,
}

impl Timeline {
    /// The actions up to a moment at which rules would have applied that were off, counted from one.
    pub fn missed(&self, moment: Moment) -> Vec<(u64, RuleSet)> {
        let (mut id, mut bound) = (moment.branch, moment.index);
        let mut found = Vec::new();
        loop {
            let holder = self.branch(id);
            let own = holder.missed.iter().filter(|(at, _)| *at <= bound);
            found.splice(0..0, own.copied());
            let Some((parent, at)) = holder.parent else { return found };
            (id, bound) = (parent, bound.min(at));
        }
    }

    /// The rules that are off or were, and may protect an invariant.
    pub fn suspected_rules(&self, invariant: u8) -> RuleSet {
        let descriptor = self.scenario.descriptor();
        let mut off = self.world.rules_off_anywhere();
        self.missed(self.cursor).iter().for_each(|(_, rules)| off.0 |= rules.0);
        // Source code does not say what its rules are there for.
        let is_untold = descriptor.rules.iter().all(|rule| rule.protects.is_empty());
        let (id, mut suspected) =
            (descriptor.invariants[usize::from(invariant)].id, RuleSet::default());
        for (place, rule) in (0..).map(RuleId).zip(descriptor.rules) {
            if off.contains(place) && (is_untold || rule.protects.contains(&id)) {
                suspected.insert(place);
            }
        }
        suspected
    }

    /// Returns those of `rules` that would have prevented the current run's violation of `invariant`, each
    /// with the step from which it must be on. The rule that can be switched on latest comes first; rules
    /// that only postpone the violation follow all others.
    pub fn preventions(&self, invariant: u8, rules: RuleSet) -> Vec<Prevention> {
        let broken = self.world.violations().iter().find(|one| one.invariant == invariant);
        let Some(broken) = broken.map(|violation| violation.step) else { return Vec::new() };
        let Moment { branch, .. } = self.cursor;
        let whole = self.world_at(branch, self.length(branch)).work();
        let Some(mut work_left) = WORK_TRIED_MAX.checked_sub(whole) else { return Vec::new() };
        let missed = self.missed(Moment { branch, index: broken });
        let crashes = self.status_changes(branch, broken);
        let deeds = self.deeds(branch, 0);
        let mut tries = (ACTIONS_TRIED_MAX / (deeds.len() as u64 + u64::from(AFTERMATH))).max(1);
        let (mut found, mut postponing) = (Vec::new(), Vec::new());
        for rule in rules.iter() {
            let applies = missed.iter().rev().filter(|(_, rules)| rules.contains(rule));
            let applies = applies.map(|(at, _)| (at - 1, Some(*at)));
            // The state that a crash leaves is decided when it happens.
            let mut moments: Vec<_> = applies.collect();
            let first = moments.last().map(|(_, at)| *at);
            if moments.is_empty() {
                moments.extend(crashes.iter().rev().map(|at| (at - 1, None)));
            }
            moments.push((0, first.flatten()));
            // Prefer a starting point that also prevents the violation after the end of the recorded run to
            // one that only postpones it.
            let mut postponement = None;
            for (from, at) in moments {
                if tries == 0 {
                    break;
                }
                tries -= 1;
                let mut world = self.world_at(branch, from);
                let on = ActionKind::SetRule { rule, on: true }.at(world.now_ms());
                if world.apply(&on).is_err() {
                    continue;
                }
                let mut trial = Trial { work_max: world.work() + work_left, world };
                perform(&mut trial, self.scenario.pace, rule, &deeds[from as usize..]);
                // A trial that was cut short shows nothing.
                if trial.world.work() > trial.work_max {
                    tries = 0;
                    break;
                }
                let holds =
                    |world: &World| world.violations().iter().all(|it| it.invariant != invariant);
                let saves_the_run = holds(&trial.world);
                let work_max = trial.work_max;
                if saves_the_run {
                    // Most of the work is kept for the rules that are still to be tried.
                    trial.work_max = work_max.min(trial.world.work() + work_left / 16);
                    let _ = run::step(&mut trial, Pace::ByTime, &Step::Steps(AFTERMATH));
                }
                work_left = work_max.saturating_sub(trial.world.work());
                if holds(&trial.world) {
                    found.push(Prevention { rule, from, at });
                    postponement = None;
                    break;
                }
                postponement =
                    postponement.or(saves_the_run.then_some(Prevention { rule, from, at }));
            }
            postponing.extend(postponement);
        }
        for list in [&mut found, &mut postponing] {
            list.sort_by_key(|one| std::cmp::Reverse(one.from));
        }
        [found, postponing].concat()
    }

    /// Plays the present run again with a rule on from a moment on, as a branch that begins there, and
    /// goes to its beginning.
    ///
    /// # Errors
    /// The rule is on already, or a bound is reached; nothing changed.
    pub fn replay_with(&mut self, rule: RuleId, from: u64) -> Result<(), Refusal> {
        let Moment { branch, index } = self.cursor;
        let from = from.min(self.length(branch));
        let deeds = self.deeds(branch, from);
        self.seek(branch, from);
        let on = ActionKind::SetRule { rule, on: true }.at(self.world.now_ms());
        if let Err(refusal) = self.act(&on) {
            self.seek(branch, index);
            return Err(refusal);
        }
        let pace = self.scenario.pace;
        perform(self, pace, rule, &deeds);
        self.seek(self.cursor.branch, from);
        Ok(())
    }

    /// Adds the run of another scenario as a branch, and goes to its beginning. The first `from` actions of
    /// that run are those of the present branch.
    ///
    /// # Errors
    /// The scenario cannot be run, it begins in another way, or a bound is reached.
    pub fn branch_like(&mut self, other: Scenario, from: u64) -> Result<(), Phrase> {
        let other = Timeline::open(other).map_err(|error| error.said())?;
        let fork = self.world_at(self.cursor.branch, from);
        if fork.fingerprint() != other.world_at(BranchId(0), from).fingerprint() {
            return Err("the run has changed".into());
        }
        self.seek(self.cursor.branch, from);
        // The other run may be just a prefix of this one, so the new branch is started explicitly.
        self.start_branch().map_err(|refusal| refusal.said())?;
        let mut actions = (from..).map_while(|index| other.action(BranchId(0), index));
        let result = actions.try_for_each(|action| self.act(action));
        self.seek(self.cursor.branch, from);
        result.map_err(|refusal| refusal.said())
    }

    /// The actions, counted from one, that crashed or woke a node.
    fn status_changes(&self, branch: BranchId, until: u64) -> Vec<u64> {
        let changes = (1..=until).filter(|index| {
            let action = self.action(branch, index - 1).map(|action| &action.kind);
            action.is_some_and(super::changes_status)
        });
        changes.collect()
    }

    /// The actions of a branch after a moment.
    fn deeds(&self, branch: BranchId, from: u64) -> Vec<Deed> {
        let pace = self.scenario.pace;
        let mut world = self.world_at(branch, from);
        let mut deeds = Vec::new();
        for index in from..self.length(branch) {
            let Some(action) = self.action(branch, index) else { break };
            deeds.push(deed(&world, pace, action));
            if world.apply(action).is_err() {
                break;
            }
        }
        deeds
    }
}

/// An action of a world that is about to happen.
fn deed(world: &World, pace: Pace, action: &Action) -> Deed {
    let at_ms = action.at_ms;
    let passes = pace != Pace::ByHand || at_ms > world.now_ms();
    if passes && world.next_action(pace.schedule()).as_ref() == Some(action) {
        return Deed::Due(at_ms);
    }
    let (verb, message) = match &action.kind {
        ActionKind::Deliver(id) => (MessageVerb::Deliver, *id),
        ActionKind::Drop(id) => (MessageVerb::Drop, *id),
        ActionKind::Duplicate(id) => (MessageVerb::Duplicate, *id),
        ActionKind::Delay { message, by_ms } => (MessageVerb::Delay(*by_ms), *message),
        ActionKind::Wait => return Deed::Due(at_ms),
        _ => return Deed::Act(action.clone()),
    };
    match selector_of(world, message) {
        Some(selector) => Deed::Message(at_ms, verb, selector),
        None => Deed::Act(action.clone()),
    }
}

/// Repeats the actions in `deeds`, except those that switch `rule`. Actions that the rule has made impossible
/// are skipped.
fn perform(driver: &mut dyn Driver, pace: Pace, rule: RuleId, deeds: &[Deed]) {
    for deed in deeds {
        let now_ms = driver.world().now_ms();
        let action = match deed {
            Deed::Due(at_ms) => {
                let step = if pace == Pace::AtRandom { Step::Steps(1) } else { Step::At(*at_ms) };
                let _ = run::step(driver, pace, &step);
                continue;
            }
            Deed::Message(at_ms, verb, selector) => {
                let found = matching(driver.world(), selector);
                let Some(message) = found.get(selector.nth as usize) else { continue };
                verb_on(*verb, *message).at(now_ms.max(*at_ms))
            }
            Deed::Act(Action { kind: ActionKind::SetRule { rule: other, .. }, .. })
                if *other == rule =>
            {
                continue;
            }
            Deed::Act(Action { at_ms, kind }) => kind.clone().at(now_ms.max(*at_ms)),
        };
        // With the rule, other messages may be in flight when a site fails.
        for kind in driver.world().prelude(&action.kind) {
            let _ = driver.apply(&kind.at(action.at_ms));
        }
        let _ = driver.apply(&action);
    }
}
