//! The violation that is explained: which property a run violates, at which step, and whether another run
//! violates it too.

use consistency::{Model, Verdict};

use crate::explore::{LIVENESS, difference, expect_no_answer};
use crate::history::promise::judge_promise;
use crate::history::{judge_is_ready, judge_run};
use crate::model::action::ActionKind;
use crate::model::ids::ClientId;
use crate::model::operation::Operation;
use crate::scenario::{Expectation, Step};
use crate::timeline::Timeline;
use crate::world::repair::{PROGRESS_MS, progress_ms, repairs};
use crate::world::{Schedule, Violation, World};
use stdx::{Phrase, Say, phrase};

/// The time without progress, in milliseconds, that counts as a liveness violation. It is 5 % less than
/// `PROGRESS_MS`, because a run's last action may come a little before its time is up.
pub(super) const STALL_MS: u64 = PROGRESS_MS as u64 * 19 / 20;
/// A client that has given up on a request sends a new one within this many milliseconds.
const ASKING_MS: u64 = 100;
/// The maximum work units spent on continuing a run to see whether it makes progress by its deadline.
const DEADLINE_WORK_MAX: u64 = 20_000_000;

/// A violated property.
#[derive(Clone)]
pub(super) enum Failure {
    /// An invariant, given by its index in the protocol's descriptor and, for a failed handler, the source
    /// position from [`site`].
    Invariant(u8, Option<String>),
    /// A consistency model of the client history.
    Model(Model),
    /// A liveness violation: `goal` is never met. `is_repaired` is true if the run ends with all faults
    /// repaired.
    Liveness { goal: Goal, is_repaired: bool },
}

/// The condition that a liveness property requires to hold eventually.
#[derive(Clone)]
pub(super) enum Goal {
    /// An `eventually_` function becomes true.
    Property(language::Handler),
    /// A client gets an answer to this operation.
    Answer(ClientId, Operation),
    /// All copies of each key are equal.
    Convergence,
}

/// The id of the property that the timeline's current branch violates by its end: an invariant, the
/// protocol's consistency model, or `liveness`. `None` if there is no violation.
pub fn violated_property(timeline: &Timeline) -> Option<String> {
    let end = end_of(timeline);
    Some(Failure::first(timeline, &end)?.id(&end).to_owned())
}

/// The `eventually_` function that the current branch violates. `None` unless the cursor is at the step that
/// shows the violation: the end of the branch's loop, or else its last step.
pub fn violated_goal(timeline: &Timeline) -> Option<language::Handler> {
    let (branch, world) = (timeline.cursor().branch, timeline.world());
    let end = timeline.loop_of(branch).map_or(timeline.length(branch), |(_, end)| end);
    if world.step() != end || world.config().code()?.program().goals.is_empty() {
        return None;
    }
    match stall(timeline, world, false)? {
        Failure::Liveness { goal: Goal::Property(goal), .. } => Some(goal),
        _ => None,
    }
}

/// The source line and column at which a handler failed; `None` for other violations. It tells failures
/// apart, since all failed assertions are reported as one invariant, and so are all runtime errors.
fn site(violation: &Violation) -> Option<String> {
    let (Some("{0} failed: {1}."), [_, problem]) =
        (violation.why.template(), violation.why.values())
    else {
        return None;
    };
    Some(problem.as_str().split_once(':')?.0.to_owned())
}

/// Converts the name of an `always_` or `eventually_` function to its property's id. Other names are
/// unchanged.
fn id_of(name: &str, world: &World) -> String {
    let mut goals = world.config().code().into_iter().flat_map(|code| &code.program().goals);
    match name.strip_prefix("always_") {
        Some(invariant) => invariant.replace('_', "-"),
        None if goals.any(|it| name.strip_prefix("eventually_") == Some(&it.name)) => {
            LIVENESS.to_owned()
        }
        None => name.to_owned(),
    }
}

/// The client whose request must stay unanswered according to the scenario's last step, if there is one.
fn unanswered_client(steps: &[Step], end: &World) -> Option<ClientId> {
    let Step::Expect(Expectation::Reply(client, _)) = steps.last()? else { return None };
    (expect_no_answer(end, *client).as_ref() == steps.last()).then_some(*client)
}

pub(super) fn end_of(timeline: &Timeline) -> World {
    let branch = timeline.cursor().branch;
    timeline.world_at(branch, timeline.length(branch))
}

impl Failure {
    /// Finds the violation of `property`, or the run's first violation if that is `None`, and the step at
    /// which it occurs.
    pub fn find(timeline: &Timeline, property: Option<&str>) -> Result<(Failure, u64), Phrase> {
        let end = end_of(timeline);
        let invariants = end.descriptor().invariants;
        let property = property.map(|name| id_of(name, &end));
        let property = property.as_deref();
        let invariant = invariants.iter().position(|it| Some(it.id) == property);
        if invariant.is_none() && (property.is_some() || end.violations().is_empty()) {
            judge_is_ready()?;
        }
        let is_violated = |failure: &Failure| failure.reason(&end).is_some();
        let failure = match (property, invariant) {
            (None, _) => Failure::first(timeline, &end).or_else(|| {
                let expected = timeline.scenario().steps.iter().filter_map(|step| match step {
                    Step::Expect(Expectation::History(model, false)) => Some(*model),
                    _ => None,
                });
                expected.map(Failure::Model).find(is_violated)
            }),
            (_, Some(place)) => end
                .violations()
                .iter()
                .find(|it| usize::from(it.invariant) == place)
                .map(Failure::of),
            (Some(LIVENESS), _) => stall(timeline, &end, true),
            (Some(id), _) => {
                let model = Model::of_id(id).ok_or_else(|| {
                    let ids: Vec<&str> =
                        invariants.iter().map(|it| it.id).chain([LIVENESS]).collect();
                    let ids = ids.join(", ");
                    format!(
                        "there is no property “{id}”; expected a consistency model or one of: {ids}"
                    )
                })?;
                Some(Failure::Model(model)).filter(is_violated)
            }
        };
        let failure = failure.ok_or_else(|| match property {
            Some(id) => phrase!("this run does not violate “{0}”", id),
            None => {
                "this run has no violation; expected a failing run, as a sweep or a search finds"
                    .into()
            }
        })?;
        // Any early read would violate eventual consistency, so explain instead why the replicas do not
        // converge.
        let failure = match failure {
            Failure::Model(Model::Eventual) if difference(&end).is_some() => {
                Failure::Liveness { goal: Goal::Convergence, is_repaired: repairs(&end).is_empty() }
            }
            other => other,
        };
        let step = failure.step(timeline, &end);
        Ok((failure, step))
    }

    fn of(violation: &Violation) -> Failure {
        Failure::Invariant(violation.invariant, site(violation))
    }

    pub fn first(timeline: &Timeline, end: &World) -> Option<Failure> {
        // If one step violates several invariants, take the first in the descriptor, which is the main one.
        if let Some(violation) = end.violations().iter().min_by_key(|it| (it.step, it.invariant)) {
            return Some(Failure::of(violation));
        }
        // Check liveness before consistency, in the same order as a sweep does.
        stall(timeline, end, false).or_else(|| match judge_promise(end) {
            Ok((model, Verdict::Violated(_))) => Some(Failure::Model(model)),
            _ => None,
        })
    }

    fn step(&self, timeline: &Timeline, end: &World) -> u64 {
        let (mut low, mut high) = (0, end.step());
        // Liveness and eventual consistency are properties of the whole run, so their step is the last one.
        let is_at_end = matches!(self, Failure::Liveness { .. } | Failure::Model(Model::Eventual));
        while low < high && !is_at_end {
            let middle = (low + high) / 2;
            match self.reason(&timeline.world_at(timeline.cursor().branch, middle)) {
                Some(_) => high = middle,
                None => low = middle + 1,
            }
        }
        high
    }

    pub fn is_liveness(&self) -> bool {
        matches!(self, Failure::Liveness { .. })
    }

    pub fn id(&self, world: &World) -> &'static str {
        match self {
            Failure::Invariant(place, _) => world.descriptor().invariants[usize::from(*place)].id,
            Failure::Model(model) => model.info().id,
            Failure::Liveness { .. } => LIVENESS,
        }
    }

    /// The recorded violation of this invariant in `world`; always `None` for other kinds of property. This
    /// is cheap enough to call after every step.
    pub fn violation<'a>(&self, world: &'a World) -> Option<&'a Violation> {
        let Failure::Invariant(place, own) = self else { return None };
        world.violations().iter().find(|it| it.invariant == *place && site(it) == *own)
    }

    /// Explains why the property is false in `world`, or for liveness what has not happened yet. `None` if
    /// the property holds.
    pub fn reason(&self, world: &World) -> Option<Phrase> {
        match self {
            Failure::Invariant(..) => Some(self.violation(world)?.why.clone()),
            Failure::Model(model) => match judge_run(world, *model) {
                Ok(Verdict::Violated(violation)) => Some(violation.explanation.said()),
                _ => None,
            },
            Failure::Liveness { goal: Goal::Property(goal), .. } => world.reason_against(goal),
            Failure::Liveness { goal: Goal::Answer(client, _), .. } => {
                Some(phrase!("Client {0} gets no answer.", client))
            }
            Failure::Liveness { goal: Goal::Convergence, .. } => {
                Some(phrase!("The copies of {0} stay different.", difference(world)?.key))
            }
        }
    }
}

impl Goal {
    /// True for an `eventually_always_` function, which must stay true once it has become true.
    pub fn is_lasting(&self) -> bool {
        matches!(self, Goal::Property(goal) if goal.name.starts_with("always_"))
    }

    /// True if the goal holds in `world`. A reply to a client counts only if it came after the step `since`.
    pub fn is_met(&self, world: &World, since: u64) -> bool {
        match self {
            Goal::Property(goal) => world.is_true(goal),
            Goal::Answer(client, _) => {
                let last = world.history().records().iter().rfind(|it| it.client == *client);
                last.and_then(|it| it.completion.as_ref()).is_some_and(|it| it.return_step > since)
            }
            Goal::Convergence => difference(world).is_none(),
        }
    }
}

/// Finds the liveness violation of a run that ends in a loop, or that makes no progress for long enough after
/// its last fault. Protocols need not converge, nor make progress while a fault lasts. Those cases count only
/// if `is_asked` (the user asked about liveness), or if the scenario ends by expecting them, as the
/// counterexamples of a search do.
fn stall(timeline: &Timeline, end: &World, is_asked: bool) -> Option<Failure> {
    let branch = timeline.cursor().branch;
    let is_repaired = repairs(end).is_empty();
    if let Some((start, last)) = timeline.loop_of(branch) {
        let goal = Goal::Property(timeline.failing_goal(start, last)?.clone());
        return Some(Failure::Liveness { goal, is_repaired });
    }
    let steps = &timeline.scenario().steps;
    let unanswered = unanswered_client(steps, end);
    let diverges = difference(end).is_some_and(|found| steps.ends_with(&found.expectations()));
    let counts = is_asked || diverges || unanswered.is_some() || (is_repaired && end.step() > 0);
    // The final state lasts until the next scheduled event, or for ever if nothing can happen any more.
    let may_act =
        !end.obligatory_actions().is_empty() || end.config().declares(|it| it.reads_clock);
    let due_ms = end.next_action(Schedule::ByTime).map_or(u64::MAX, |next| next.at_ms);
    let until_ms = if may_act { end.now_ms() } else { due_ms };
    let since_ms = until_ms.checked_sub(STALL_MS).filter(|_| counts)?;
    let actions = || (0..end.step()).rev().filter_map(|index| timeline.action(branch, index));
    let last_fault =
        (1..=end.step()).rev().zip(actions()).find(|(_, it)| is_fault_or_repair(&it.kind));
    let (last_fault_step, last_fault_ms) = last_fault.map_or((0, 0), |(step, it)| (step, it.at_ms));
    if last_fault_ms > since_ms {
        return None;
    }
    let recent: Vec<_> = actions().take_while(|action| action.at_ms > since_ms).collect();
    let mut world = timeline.world_at(branch, end.step() - recent.len() as u64);
    let goals = end.config().code().into_iter().flat_map(|code| &code.program().goals);
    let mut left: Vec<Goal> = goals.cloned().map(Goal::Property).collect();
    let open = end.history().records().iter().filter(|it| {
        let first = if unanswered == Some(it.client) { last_fault_step } else { world.step() };
        it.call_ms <= since_ms + ASKING_MS
            && it.completion.is_none()
            && it.gave_up_step.is_none_or(|step| step > first)
    });
    left.extend(open.map(|record| Goal::Answer(record.client, record.operation.clone())));
    left.extend((is_asked || diverges).then_some(Goal::Convergence));
    let since = world.step();
    left.retain(|goal| !goal.is_met(end, since));
    // If the run ends before the deadline that a sweep allows for progress, continue it to that deadline.
    let deadline_ms = last_fault_ms + progress_ms(end.config());
    let later = |world: &World| {
        let next = world.next_action(Schedule::ByTime).filter(|it| it.at_ms < deadline_ms)?;
        (world.work() - end.work() < DEADLINE_WORK_MAX).then_some(next)
    };
    let mut recent = recent.into_iter().rev().cloned();
    while !left.is_empty()
        && let Some(action) = recent.next().or_else(|| later(&world))
        && world.apply(&action).is_ok()
    {
        left.retain(|goal| !goal.is_met(&world, since));
    }
    Some(Failure::Liveness { goal: left.into_iter().next()?, is_repaired })
}

/// True for a fault of a node, a link, a disk or a clock, and for its repair.
pub(super) fn is_fault_or_repair(kind: &ActionKind) -> bool {
    use ActionKind::*;
    matches!(
        kind,
        Crash(_)
            | Restart(_)
            | Pause(_)
            | Resume(_)
            | LoseDisk(_)
            | HoldDisk(_)
            | SyncDisk(_)
            | Cut { .. }
            | Partition(_)
            | Heal { .. }
            | HealAll
            | SetClockRate { .. }
            | JumpClock { .. }
            | Corrupt(_)
    )
}
