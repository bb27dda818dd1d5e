//! Examines the protocol rules that were switched off in a failing run. A rule is blamed only if a replay of
//! the run with that rule on avoids the violation.

use serde::Serialize;
use stdx::{Phrase, compact_sort, phrase};

use super::failure::{Failure, Goal, end_of};
use super::futures::{Extent, Futures};
use super::report::{Events, MissingRule};
use super::run::sentence_of;
use super::script::kind_at;
use crate::model::action::ActionKind;
use crate::model::ids::{RuleId, RuleSet};
use crate::timeline::{BranchId, Prevention, Timeline};
use crate::world::World;

/// The maximum number of switched-off rules that a report names.
const RULES_MAX: usize = 3;
/// Replays switch a rule on at up to this many of the last steps where it would have applied, and then at the
/// first such step.
const LATEST_STEPS: usize = 6;
/// No further replay starts for a rule once its replays have used this many work units.
const RULE_WORK_MAX: u64 = 10_000_000;

/// A rule with which a replay of the run avoids the violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Remedy {
    /// The rule's id.
    pub rule: String,
    /// The rule's statement.
    pub text: Phrase,
    /// The number of steps after which the replay switches the rule on.
    pub from: u32,
    /// The step at which the rule would have applied; `None` if the run has no such step.
    pub step: Option<u32>,
    /// The result of the replay, in a sentence or two.
    pub outcome: Phrase,
}

/// Returns the best rule with which a replay avoids the violation, if any, and the switched-off rules to
/// report. The timeline's cursor must be at the violation.
pub(super) fn examine(
    timeline: &Timeline,
    futures: &Futures,
    events: &Events,
) -> (Option<Remedy>, Vec<MissingRule>) {
    let suspects = suspects(timeline, &futures.failure);
    let mut replays = Replays::new(timeline, futures, suspects);
    let proven = replays.as_mut().map_or_else(Vec::new, |it| it.preventions(suspects));
    let remedy = replays.zip(proven.first()).map(|(it, first)| it.remedy(*first));
    // A rule that applies at no particular step is reported at the last fault in the causal past, or else at
    // the violation.
    let fault = events.steps.iter().rposition(|it| it.is_cause && it.is_fault);
    let fallback = fault.map_or(u64::MAX, |index| index as u64 + 1);
    let mut found: Vec<_> =
        proven.iter().map(|(it, _)| (it.rule, step_of(it).unwrap_or(fallback))).collect();
    if found.is_empty() {
        found = consulted(timeline, &futures.failure, events, suspects);
    }
    let named = |(rule, step): (RuleId, u64)| {
        let rule = &timeline.world().descriptor().rules[usize::from(rule.0)];
        MissingRule {
            step: step.min(timeline.cursor().index) as u32,
            rule: rule.id.to_owned(),
            text: rule.text.into(),
        }
    };
    (remedy, found.into_iter().take(RULES_MAX).map(named).collect())
}

fn step_of(prevention: &Prevention) -> Option<u64> {
    prevention.at.or((prevention.from > 0).then_some(prevention.from + 1))
}

/// The rules that were off and may protect the property. An unrelated rule, such as Raft's pre-vote, can
/// change a run so much that the violation disappears by chance.
fn suspects(timeline: &Timeline, failure: &Failure) -> RuleSet {
    if let Failure::Invariant(invariant, _) = failure {
        return timeline.suspected_rules(*invariant);
    }
    let (world, missed) = (timeline.world(), timeline.missed(timeline.cursor()));
    let mut off = missed.iter().fold(world.rules_off_anywhere(), |all, it| RuleSet(all.0 | it.1.0));
    for rule in (0..world.descriptor().rules.len() as u8).map(RuleId) {
        if !failure.is_liveness() && !world.is_safety_rule(rule) {
            off.remove(rule);
        }
    }
    off
}

/// Replays the failing run with single rules switched on. Each replay is a branch in a copy of the timeline.
struct Replays<'a> {
    original: &'a Timeline,
    copy: Timeline,
    futures: &'a Futures,
}

impl<'a> Replays<'a> {
    /// Returns `None` if replays could prove nothing: no rule is suspected, or the violation is a livelock
    /// that random continuations leave even without a rule.
    fn new(original: &'a Timeline, futures: &'a Futures, suspects: RuleSet) -> Option<Self> {
        if suspects.0 == 0 || !futures.is_violated(original.world(), &mut 0) {
            return None;
        }
        Some(Replays { original, futures, copy: Timeline::open(original.scenario().clone()).ok()? })
    }

    /// For each suspected rule, a replay with that rule that avoids the violation, if there is one. The best
    /// comes first.
    fn preventions(&mut self, suspects: RuleSet) -> Vec<(Prevention, BranchId)> {
        // The page's notice of a violation offers these replays, so try them first to name the same step.
        let known = match self.futures.failure {
            Failure::Invariant(invariant, _) => self.original.preventions(invariant, suspects),
            _ => Vec::new(),
        };
        let mut found = Vec::new();
        for rule in suspects.iter() {
            let own = known.iter().copied().filter(|it| it.rule == rule);
            let (mut candidates, mut work) = (own.chain(self.candidates(rule)), 0);
            found.extend(candidates.find_map(|it| Some((it, self.attempt(it, &mut work)?))));
        }
        compact_sort::by_number(&mut found, |(it, _)| !it.from);
        // The timeline's first choice beats a rule that applies later, which may only delay the violation.
        if let Some(place) = found.iter().position(|(it, _)| Some(it) == known.first()) {
            found[..=place].rotate_right(1);
        }
        found
    }

    /// The steps at which to try switching `rule` on, the most informative first.
    fn candidates(&mut self, rule: RuleId) -> Vec<Prevention> {
        let run = self.original;
        let missed = run.missed(run.cursor()).into_iter().filter(|it| it.1.contains(rule));
        let mut steps: Vec<u64> = missed.map(|(step, _)| step).collect();
        if steps.is_empty() {
            // No handler consulted the rule. It may govern what survives a crash, so try it at the crashes.
            let is_crash = |step: &u64| matches!(kind_at(run, *step), ActionKind::Crash(_));
            steps.extend((1..=run.cursor().index).filter(is_crash));
        }
        let latest = match self.futures.failure.is_liveness() {
            true => Vec::from_iter(self.decisive_in_stall(rule, &steps)),
            false => steps.iter().skip(1).rev().take(LATEST_STEPS).copied().collect(),
        };
        let chosen = latest.iter().chain(steps.first());
        let at_steps = chosen.map(|step| Prevention { rule, from: step - 1, at: Some(*step) });
        at_steps.chain([Prevention { rule, from: 0, at: None }]).collect()
    }

    /// The last of `steps` at which switching `rule` on still prevents the liveness violation. If the rule
    /// would restore progress at any time, the first of `steps` after progress stopped, or else the last one.
    fn decisive_in_stall(&mut self, rule: RuleId, steps: &[u64]) -> Option<u64> {
        let (run, mut work) = (self.original, 0);
        let mut end = run.world().clone();
        let is_on = end.apply(&ActionKind::SetRule { rule, on: true }.at(0)).is_ok();
        if is_on && self.holds(end, &mut work) {
            let start = stall_start(run, &self.futures.failure);
            return steps.iter().find(|step| **step >= start).or(steps.last()).copied();
        }
        let prevents = |step: &u64| {
            self.attempt(Prevention { rule, from: step - 1, at: Some(*step) }, &mut work).is_some()
        };
        Some(steps[steps.get(1..)?.partition_point(prevents)])
    }

    /// Replays the run with a rule switched on. Returns the replay's branch if it avoids the violation.
    fn attempt(&mut self, prevention: Prevention, work: &mut u64) -> Option<BranchId> {
        if *work > RULE_WORK_MAX {
            return None;
        }
        self.copy.seek(BranchId(0), prevention.from);
        self.copy.replay_with(prevention.rule, prevention.from).ok()?;
        let end = end_of(&self.copy);
        *work += end.work() - self.copy.world().work();
        self.holds(end, work).then_some(self.copy.cursor().branch)
    }

    fn holds(&self, end: World, work: &mut u64) -> bool {
        match self.futures.failure {
            Failure::Invariant(invariant, _) => {
                end.violations().iter().all(|it| it.invariant != invariant)
            }
            Failure::Model(model) => {
                crate::history::judge_run(&end, model).is_ok_and(|it| it.holds() == Some(true))
            }
            Failure::Liveness { .. } => {
                !self.futures.play(end, Extent::UntilProgress, work, &mut drop)
            }
        }
    }

    fn remedy(&self, (prevention, branch): (Prevention, BranchId)) -> Remedy {
        let (world, failure) = (self.original.world(), &self.futures.failure);
        let rule = &world.descriptor().rules[usize::from(prevention.rule.0)];
        let length = self.futures.length;
        let step = step_of(&prevention).or((length == 1).then_some(1)).filter(|it| *it <= length);
        let instead = step
            .filter(|step| *step == prevention.from + 1)
            .and_then(|step| self.changed_step(branch, step));
        let result = match failure.is_liveness() {
            true => phrase!("progress is possible again"),
            false => phrase!("“{0}” is not violated", failure.id(world)),
        };
        Remedy {
            rule: rule.id.to_owned(),
            text: rule.text.into(),
            from: prevention.from as u32,
            step: step.map(|step| step as u32),
            outcome: match instead {
                Some(text) => phrase!("With the rule, {0}. In that replay, {1}.", text, result),
                None => phrase!("In a replay with the rule, {0}.", result),
            },
        }
    }

    /// The description of `step` in the replay `branch`, if the same action has a different effect there. In
    /// the replay the step comes one later, because switching the rule on is a step too.
    fn changed_step(&self, branch: BranchId, step: u64) -> Option<Phrase> {
        if self.copy.action(branch, step)?.kind != self.original.action(BranchId(0), step - 1)?.kind
        {
            return None;
        }
        let original = sentence_of(self.original, BranchId(0), step)?;
        sentence_of(&self.copy, branch, step + 1).filter(|text| *text != original)
    }
}

/// The step from which an `eventually_` function is false for the rest of a run; zero for other failures.
fn stall_start(timeline: &Timeline, failure: &Failure) -> u64 {
    let Failure::Liveness { goal: Goal::Property(goal), .. } = failure else { return 0 };
    let (mut world, mut start) = (timeline.world_at(BranchId(0), 0), 0);
    while world.step() < timeline.cursor().index {
        if world.is_true(goal) {
            start = world.step() + 1;
        }
        world = timeline.world_from(&world, BranchId(0), world.step() + 1);
    }
    start
}

/// The switched-off rules that would have applied at a step of the causal past, each with the last such step.
/// For liveness, each has its first step after progress stopped, or else its last step before that.
fn consulted(
    timeline: &Timeline,
    failure: &Failure,
    events: &Events,
    mut left: RuleSet,
) -> Vec<(RuleId, u64)> {
    let mut missed = timeline.missed(timeline.cursor());
    if !failure.is_liveness() {
        missed.retain(|(step, _)| events.steps[*step as usize - 1].is_cause);
        missed.reverse();
    } else if !missed.is_empty() {
        let start = stall_start(timeline, failure);
        let earlier = missed.partition_point(|(step, _)| *step < start);
        missed[..earlier].reverse();
        missed.rotate_left(earlier);
    }
    missed.push((0, timeline.world_at(BranchId(0), 0).coverage().missed()));
    let mut found = Vec::new();
    for (step, rules) in missed {
        found.extend(RuleSet(rules.0 & left.0).iter().map(|rule| (rule, step)));
        left.0 &= !rules.0;
    }
    found
}
