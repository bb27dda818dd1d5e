//! Finds the closest *escape*: a variant of the failing run that avoids the violation, with as few steps
//! added or left out as could be found.

use super::futures::{Extent, Futures};
use super::report::Escape;
use super::script::{Entry, Matching, Replay, breaches, is_choice, scheduled, script};
use crate::model::action::{Action, ActionKind};
use crate::scenario::text;
use crate::sentence::Transition;
use crate::timeline::{BranchId, Moment, Timeline};
use crate::world::{Schedule, World};
use stdx::stable_hash::hash_of;
use stdx::{Phrase, phrase};

/// Pairs of (length in steps, number of tries) for the random detours that are inserted into the failing run.
const DETOURS: [(u64, u32); 6] = [(1, 32), (2, 24), (4, 16), (8, 16), (20, 16), (60, 16)];
/// The number of random continuations that test whether a candidate only postpones the violation. At least
/// one must avoid it.
const CHECKS: u32 = 20;
/// The maximum number of messages delivered at the end of a candidate run, to show its outcome.
const ENDING_STEPS: usize = 24;
/// The limits, in work units, for the search from one branching step and for the whole search.
const FORK_WORK_MAX: u64 = 5_000_000;
const WORK_MAX: u64 = 30_000_000;
/// Offsets for the ids of added steps, so that these do not collide with the ids of the original steps.
const DETOUR_IDS: u32 = 1 << 30;
const ENDING_IDS: u32 = 1 << 31;

struct Candidate {
    actions: Vec<Action>,
    /// True if the candidate leaves out the first step after the branching point and inserts no detour.
    is_omission: bool,
    /// Lower is better: the number of steps added or left out, plus two for each test continuation that
    /// failed.
    cost: usize,
    failed: u32,
}

/// The search for a run that branches off the failing run at one given step and avoids the violation.
struct Fork<'a> {
    futures: &'a Futures,
    world: World,
    /// The steps of the failing run after the branching point.
    rest: Vec<Entry>,
    /// For each step of a run driven by simulated time, whether the scheduler chose it. Empty for other runs.
    scheduled: &'a [bool],
    best: Option<Candidate>,
    work: u64,
}

/// Finds the most similar run that avoids the violation and diverges at `step`, or as shortly before as
/// possible. `lost_at` is the step from which the violation is known to be unavoidable.
pub(super) fn closest(
    timeline: &Timeline,
    futures: &Futures,
    lost_at: Option<u32>,
    step: u32,
    seed: u32,
) -> Option<Escape> {
    let actions = timeline.actions(BranchId(0), futures.length);
    let scheduled = scheduled(timeline.world_at(BranchId(0), 0), &actions);
    // Branch off no later than the start of the run's final loop, or the new run would inherit the loop.
    let latest = timeline.loop_of(BranchId(0)).map_or(u64::MAX, |(start, _)| start);
    let step = u64::from(step).max(1).min(futures.length).min(latest);
    let mut from =
        step.checked_sub(1)?.min(lost_at.map_or(u64::MAX, |it| it.saturating_sub(1).into()));
    let (mut work, mut stride) = (0, 0);
    loop {
        while is_choice(timeline, from) {
            from -= 1;
        }
        let world = timeline.world_at(BranchId(0), from);
        let rest = script(&world, &actions[from as usize..], 0);
        let mut fork = Fork { futures, world, rest, scheduled: &scheduled, best: None, work: 0 };
        fork.search(seed);
        if let Some(best) = fork.best {
            return told(timeline, from, step, &best);
        }
        (work, stride) = (work + fork.work, stride + 1 + stride / 2);
        if from == 0 || work > WORK_MAX {
            return None;
        }
        from = from.saturating_sub(1 + stride / 8);
    }
}

impl Fork<'_> {
    fn search(&mut self, seed: u32) {
        self.attempt(&[], 1);
        let mut tried = Vec::new();
        for (length, tries) in DETOURS {
            for count in 0..tries {
                let is_best = self.best.as_ref().is_some_and(|best| best.cost as u64 <= length);
                if is_best || self.work > FORK_WORK_MAX {
                    return;
                }
                let fork = self.world.fork(hash_of(&(seed, length, count)));
                let (mut actions, is_randomised) =
                    (Vec::new(), fork.is_randomised() || fork.config().is_design());
                self.futures.play(fork.clone(), Extent::Steps(length), &mut self.work, &mut |it| {
                    actions.push(it)
                });
                let key = hash_of(&actions);
                if !actions.is_empty() && (is_randomised || !tried.contains(&key)) {
                    tried.push(key);
                    self.attempt(&script(&fork, &actions, DETOUR_IDS), 0);
                }
            }
        }
    }

    /// Plays `detour` and then the rest of the run without its first `skipped` steps. Keeps the result if it
    /// avoids the violation and costs less than the best candidate so far.
    fn attempt(&mut self, detour: &[Entry], skipped: usize) {
        let mut replay = Replay::new(self.world.clone());
        let mut cost =
            detour.iter().filter_map(|entry| replay.take(entry, Matching::Strict)).count()
                + skipped;
        for entry in self.rest.iter().skip(skipped) {
            if self.scheduled.get(entry.id as usize - 1) != Some(&true) {
                cost += usize::from(replay.take(entry, Matching::Loose).is_none());
                continue;
            }
            // The scheduler chose this step. After a change other events may be due, so take those instead.
            while replay.actions.len() as u64 <= self.futures.horizon(self.world.step())
                && let Some(due) = replay.world.next_action(Schedule::ByTime)
                && due.at_ms <= entry.action.at_ms
                && replay.record(entry.id, &due).is_some()
            {}
        }
        let is_closer =
            |cost, best: &Option<Candidate>| best.as_ref().is_none_or(|best| cost < best.cost);
        let escapes = is_closer(cost, &self.best) && self.ends_well(&mut replay);
        self.work += replay.world.work() - self.world.work();
        if !escapes {
            return;
        }
        let fails = |seed: &u32| self.futures.fails(&replay.world, (*seed).into(), &mut self.work);
        let failed = (0..CHECKS).filter(fails).count();
        cost += 2 * failed;
        if failed < CHECKS as usize && is_closer(cost, &self.best) {
            let is_omission = detour.is_empty()
                && self.rest.first().is_some_and(|it| it.action.kind != ActionKind::Wait);
            let (actions, failed) = (replay.actions, failed as u32);
            self.best = Some(Candidate { actions, is_omission, cost, failed });
        }
    }

    /// Appends the steps that show a candidate's outcome: pending deliveries, or for liveness the steps until
    /// progress. Returns true if the result is free of the violation.
    fn ends_well(&mut self, replay: &mut Replay) -> bool {
        let is_safe = |world: &World| world.violations().len() == self.world.violations().len();
        if self.futures.failure.is_liveness() {
            let (fork, mut actions) = (replay.world.fork(replay.world.config().seed), Vec::new());
            return !self.futures.play(
                fork.clone(),
                Extent::UntilProgress,
                &mut self.work,
                &mut |it| actions.push(it),
            ) && script(&fork, &actions, ENDING_IDS)
                .iter()
                .all(|it| replay.take(it, Matching::Strict).is_some())
                && is_safe(&replay.world);
        }
        for _ in 0..ENDING_STEPS {
            let world = &replay.world;
            let arrivals = world.envelopes().map(|it| ActionKind::Deliver(it.id).at(0));
            let next =
                { arrivals }.find(|it| world.check(&it.kind).is_ok() && breaches(world, it) == 0);
            let Some(next) = next.filter(|_| is_safe(world)) else { break };
            replay.record(ENDING_IDS, &next);
        }
        is_safe(&replay.world) && !self.futures.is_violated(&replay.world, &mut self.work)
    }
}

/// Builds the scenario and the summary for a candidate that shares `from` steps with the failing run. `step`
/// is the step that the user asked about.
fn told(run: &Timeline, from: u64, step: u64, candidate: &Candidate) -> Option<Escape> {
    let mut timeline =
        Timeline::open(run.export(Moment { branch: BranchId(0), index: from })).ok()?;
    timeline.seek(BranchId(0), from);
    let schedule = timeline.scenario().pace.schedule();
    for (place, action) in candidate.actions.iter().enumerate() {
        // In a scenario, an action at a later time needs an explicit wait, unless the scheduler picks it
        // anyway.
        let world = timeline.world();
        let is_due = |action: &Action| world.next_action(schedule).as_ref() == Some(action);
        if action.kind == ActionKind::Wait {
            if candidate.actions.get(place + 1).is_some_and(is_due)
                && !world.config().declares(|it| it.reads_clock)
            {
                continue;
            }
        } else if action.at_ms > world.now_ms() && !is_due(action) {
            timeline.act(&ActionKind::Wait.at(action.at_ms)).ok()?;
        }
        timeline.act(action).ok()?;
    }
    let end = timeline.cursor();
    let differs =
        |index: &u64| timeline.action(end.branch, *index) != run.action(BranchId(0), *index);
    let from = (from..end.index).find(differs).unwrap_or(end.index);
    let mut others = sentences(&timeline, from);
    let pairs = sentences(run, from).map(|own| (own, others.next()));
    // Code that reads the clock may handle the same event differently at another time.
    let reads_clock = run.world().config().declares(|it| it.reads_clock);
    let difference = pairs.enumerate().find(|(_, (own, other))| {
        other.as_ref().is_none_or(|it| it.text != own.text || reads_clock && it.at_ms != own.at_ms)
    });
    let changed = difference.as_ref().map_or(from + 1, |(_, (own, _))| own.step);
    let change = match difference {
        Some((_, (own, Some(other)))) if own.text == other.text => phrase!(
            "Step {0} happens at {1} ms instead of {2} ms: {3}.",
            changed,
            other.at_ms,
            own.at_ms,
            own.text
        ),
        // If the omitted action still comes next, with another random outcome, describe it as replaced.
        Some((place, (own, Some(other))))
            if !candidate.is_omission || place > 0 || own.kind == other.kind =>
        {
            phrase!("In place of step {0}, {1}.", changed, other.text)
        }
        Some((_, (own, _))) => match own.kind {
            ActionKind::Deliver(_) | ActionKind::Fire { .. } => {
                phrase!("Step {0} is postponed: {1}.", changed, own.text)
            }
            _ => phrase!("Step {0} is left out: {1}.", changed, own.text),
        },
        None if run.loop_of(BranchId(0)).is_some() => {
            "The run leaves its loop after one round.".into()
        }
        None => phrase!("The timing differs from step {0} on.", changed),
    };
    let escaped = CHECKS - candidate.failed;
    let mut summary = phrase!(
        "{0} This run escapes, and so do {1} of {2|future|futures} after it.",
        change,
        escaped,
        CHECKS
    );
    if changed < step {
        summary = phrase!("No escape was found as late as step {0}. {1}", step, summary);
    }
    Some(Escape { from: from as u32, summary, text: text::print(&timeline.export(end)) })
}

/// A step with its description, for comparing two runs.
struct Sentence {
    step: u64,
    at_ms: u64,
    kind: ActionKind,
    text: Phrase,
}

/// Describes each step after step `from`, except waits and steps that only fix the outcome of a choice.
fn sentences(timeline: &Timeline, from: u64) -> impl Iterator<Item = Sentence> {
    let mut replay = Replay::new(timeline.world_at(BranchId(0), from));
    (from..).map_while(|index| timeline.action(BranchId(0), index)).filter_map(move |action| {
        let before = replay.world.clone();
        replay.record(0, action).filter(|_| action.kind != ActionKind::Wait)?;
        let text =
            Transition { before: &before, action: &action.kind, after: &replay.world }.event();
        let (step, at_ms) = (replay.world.step(), replay.world.now_ms());
        Some(Sentence { step, at_ms, kind: action.kind.clone(), text })
    })
}
