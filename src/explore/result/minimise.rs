//! Minimises a run: removes actions one at a time, as long as the run still ends in the same finding.
//!
//! A breadth-first search does not need this, but a random walk or a depth-first search finds long runs.
//! Removing an action changes the ids of all later messages, so actions identify their messages by content
//! instead: each takes the oldest message with the same sender, receiver and payload.
//!
//! A shorter run must be one that the search could have found. No message may overtake another on an ordered
//! link, and a message that was lost to a crash or a cut link may not be lost once that fault is removed.

use std::ops::Range;

use crate::explore::search::{Finding, Space};
use crate::explore::states::{
    Move, SearchState, Worlds, key_of, message_of as find, violated_goal,
};
use crate::model::action::{Action, ActionKind};
use crate::world::World;
use stdx::delta_debugging::Chunks;

/// An action that identifies its message by content rather than by id, so that it can be replayed in another
/// run.
#[derive(Clone)]
pub(super) struct Named {
    action: Action,
    /// The content key of the action's message, if it has one.
    content: Option<u64>,
    /// True if the action drops a message that could not have been delivered.
    is_forced_loss: bool,
}

impl Named {
    /// Wraps an action that is about to be applied to `world`, looking up the content of its message there.
    pub fn new(world: &World, action: &Action) -> Self {
        let message = action.kind.message();
        let content = message.and_then(|message| key_of(world, message));
        Named {
            action: action.clone(),
            content,
            is_forced_loss: is_forced_loss(world, &action.kind),
        }
    }

    /// The same action in another world; `None` where its message is not in flight.
    pub fn action_in(&self, world: &World) -> Option<Action> {
        let mut action = self.action.clone();
        if let Some(content) = self.content {
            action.kind.set_message(find(world, content)?);
        }
        Some(action)
    }
}

/// Removes single actions from a run until none can be removed without losing the run's finding.
pub fn minimise(worlds: &Worlds, actions: &[Action]) -> Vec<Action> {
    let Some((mut named, finding)) = name(worlds, actions) else { return actions.to_vec() };
    let mut best = actions.to_vec();
    // Later actions depend on earlier ones, so the last ones are tried first; each success may
    // make others possible.
    let mut chunks = Chunks::backward(1);
    while let Some(chunk) = chunks.next(named.len()) {
        let mut fewer = named.clone();
        fewer.drain(chunk);
        let Some(shorter) = replay(worlds, &fewer, &finding) else { continue };
        let Some((renamed, _)) = name(worlds, &shorter) else { continue };
        (best, named) = (shorter, renamed);
        chunks = Chunks::backward(1);
    }
    best
}

/// Minimises a run that is given as search steps, by removing one step at a time. It replays them in the
/// state space, because only that enforces all assumptions of a user-defined model, such as the order of its
/// timers.
pub(super) fn fewer_steps(
    worlds: &Worlds,
    initial: &SearchState,
    mut steps: Vec<Move>,
    finding: &Finding,
) -> Vec<Move> {
    /// The maximum number of attempts to remove a step. Each attempt replays the whole run.
    const ATTEMPTS_MAX: usize = 400;
    // The first step selects the initial state and cannot be removed. Take it only once, since finding it
    // among many initial states is slow.
    if initial.is_unstarted()
        && let Some((first, _, started)) =
            worlds.successor(initial, &mut |it, _| Some(it) == steps.first())
    {
        return [vec![first], fewer_steps(worlds, &started, steps.split_off(1), finding)].concat();
    }
    let without = |steps: &[Move], chunk: Range<usize>| {
        let (mut state, mut taken) = (initial.clone(), Vec::new());
        for step in steps[..chunk.start].iter().chain(&steps[chunk.end..]) {
            let Some((step, _, next)) = worlds.successor(&state, &mut |other, _| other == step)
            else {
                continue;
            };
            state = next;
            taken.push(step);
            if let Some(found) = worlds.finding(&state) {
                return is_same(&found, finding).then_some(taken);
            }
        }
        None
    };
    let mut chunks = Chunks::backward(1);
    for _ in 0..ATTEMPTS_MAX {
        let Some(chunk) = chunks.next(steps.len()) else { break };
        steps = without(&steps, chunk).unwrap_or(steps);
    }
    steps
}

/// Replays a run, and returns its actions with their messages identified by content, and its finding.
/// Duplicating a message on an ordered link and delivering the copy count as one action.
fn name(worlds: &Worlds, actions: &[Action]) -> Option<(Vec<Named>, Finding)> {
    let mut world = worlds.origin().clone();
    let (mut named, mut arrival) = (Vec::new(), None);
    for action in actions {
        if arrival.as_ref() != Some(&action.kind) {
            named.push(Named::new(&world, action));
        }
        world.apply(action).ok()?;
        arrival = arrival_of_copy(&world, &action.kind);
    }
    Some((named, worlds.finding_in(&world)?))
}

/// If the action `done` duplicated a message on an ordered link, returns the delivery of the copy, which must
/// follow at once.
fn arrival_of_copy(world: &World, done: &ActionKind) -> Option<ActionKind> {
    let copy = *world.last().sent.first().filter(|_| matches!(done, ActionKind::Duplicate(_)))?;
    world.is_ordered(world.envelope(copy)?).then_some(ActionKind::Deliver(copy))
}

fn is_forced_loss(world: &World, kind: &ActionKind) -> bool {
    let ActionKind::Drop(message) = kind else { return false };
    world.envelope(*message).is_some_and(|envelope| world.is_undeliverable(envelope))
}

/// Replays the actions, skipping those that are no longer possible. Returns the run up to the point where it
/// reaches the same finding, or `None` if it never does.
fn replay(worlds: &Worlds, named: &[Named], finding: &Finding) -> Option<Vec<Action>> {
    let mut world = worlds.origin().clone();
    let mut done = Vec::new();
    for step in named {
        let Some(mut action) = step.action_in(&world) else { continue };
        // Only waits advance the time, so removing a wait moves the later actions earlier.
        if action.kind != ActionKind::Wait {
            action.at_ms = world.now_ms();
        }
        let is_allowed = match action.kind {
            ActionKind::Deliver(message) | ActionKind::Duplicate(message) => {
                world.ahead_of(message).is_none()
            }
            _ => !step.is_forced_loss || is_forced_loss(&world, &action.kind),
        };
        if !is_allowed || world.apply(&action).is_err() {
            continue;
        }
        let arrival = arrival_of_copy(&world, &action.kind).map(|kind| kind.at(world.now_ms()));
        done.push(action);
        if let Some(arrival) = arrival {
            world.apply(&arrival).ok()?;
            done.push(arrival);
        }
        if worlds.finding_in(&world).is_some_and(|found| is_same(&found, finding)) {
            return Some(done);
        }
    }
    None
}

fn is_same(one: &Finding, other: &Finding) -> bool {
    let is_same_goal = violated_goal(one) == violated_goal(other);
    match (one, other) {
        (Finding::Goal, Finding::Goal) => true,
        (Finding::Violation { property: one, .. }, Finding::Violation { property: other, .. }) => {
            one == other && is_same_goal
        }
        _ => false,
    }
}
