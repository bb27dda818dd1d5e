//! Turns the moves of a counterexample into the actions that replay it in an ordinary [`World`].

use super::expand::Transition;
use super::moves::Move;
use super::worlds::{SearchState, Worlds};
use crate::explore::search::Space;
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{MessageId, NodeId};
use crate::world::{Envelope, SplitWorld, World};

/// The marker after which a run has no more faults and timers cost nothing. It is not a real action.
pub(in crate::explore) const END_OF_FAULTS: Move = Move::Act(ActionKind::Wait);

/// The marker at which the loop of a liveness counterexample begins.
pub(in crate::explore) fn loop_mark() -> Move {
    Move::Act(ActionKind::Loop)
}

/// A world with the actions that led to it.
struct Replay {
    world: World,
    actions: Vec<Action>,
}

impl Replay {
    fn apply(&mut self, action: Action) -> Option<()> {
        self.world.apply(&action).ok().map(|()| self.actions.push(action))
    }

    fn drop_all(&mut self, messages: Vec<MessageId>) -> Option<()> {
        messages
            .into_iter()
            .try_for_each(|it| self.apply(ActionKind::Drop(it).at(self.world.now_ms())))
    }
}

impl Worlds {
    /// The first successor whose label and fingerprint satisfy `is_wanted`, with that label and its
    /// transition.
    pub(in crate::explore) fn successor(
        &self,
        state: &SearchState,
        is_wanted: &mut dyn FnMut(&Move, u64) -> bool,
    ) -> Option<(Move, Transition, SearchState)> {
        let mut found = None;
        let mut transitions = self.transitions(state, &mut |step, fingerprint, make| {
            found = is_wanted(step, fingerprint).then(|| (step.clone(), make()));
            found.is_none()
        });
        let (step, next) = found?;
        Some((step, transitions.pop()?, next))
    }

    /// The transitions and states of a run, recovered from its labels by expanding each state again. No
    /// states are returned if the protocol has no choices and the states have no `extension`.
    fn path(&self, steps: &[Move]) -> (Vec<Transition>, Vec<SearchState>) {
        let (mut transitions, mut states) = (Vec::new(), self.initial());
        states.retain(|state| self.origin().is_randomised() || state.extension.is_some());
        for (index, step) in steps.iter().enumerate() {
            let mut transition = Transition { step: Some(step.clone()), ..Transition::default() };
            let next = states.get(index).and_then(|state| match step {
                _ if *step == END_OF_FAULTS => Some(state.clone().without_faults()),
                _ if *step == loop_mark() => Some(state.clone()),
                _ => {
                    let next;
                    (_, transition, next) = self.successor(state, &mut |other, _| other == step)?;
                    Some(next)
                }
            });
            states.extend(next);
            transitions.push(transition);
        }
        (transitions, states)
    }

    /// The actions that replay these steps from the search's initial world; `None` if the replay fails.
    pub fn actions(&self, steps: &[Move]) -> Option<Vec<Action>> {
        self.of_finding().own_actions(steps)
    }

    pub(in crate::explore) fn own_actions(&self, steps: &[Move]) -> Option<Vec<Action>> {
        let (transitions, states) = self.path(steps);
        let loop_start = steps.iter().position(|step| *step == loop_mark());
        let (solutions, mut is_fair) = (self.solutions(&states, loop_start)?, false);
        let mut replay = Replay { world: self.origin().clone(), actions: Vec::new() };
        replay.drop_all(self.origin().severed_messages())?;
        for (index, Transition { mut step, branch, .. }) in transitions.into_iter().enumerate() {
            let is_start = step.is_none();
            let choice = |&(node, outcome): &(NodeId, u16)| match is_start {
                true => Move::Act(ActionKind::ChooseAtStart { node, outcome }),
                false => Move::Act(ActionKind::Choose { node, outcome }),
            };
            if step == Some(END_OF_FAULTS) {
                is_fair = true;
                step = (!replay.world.broken_links().is_empty())
                    .then_some(Move::Act(ActionKind::HealAll));
            }
            let target = states.get(index + 1);
            if let Some(target) = target {
                let values = [&*solutions[index], &solutions[index + 1]];
                let at_ms;
                (at_ms, step) = self.concrete([&states[index], target], step, values);
                if at_ms > replay.world.now_ms() {
                    replay.apply(ActionKind::Wait.at(at_ms))?;
                }
            }
            let first_new = MessageId(replay.world.messages_sent());
            let choices = branch.outcomes.iter().map(choice);
            for step in choices.chain(step) {
                step.apply(&mut replay.world, self.plan(), &mut |action| {
                    replay.actions.push(action)
                })?;
            }
            if let Some(extension) = target.and_then(|target| target.extension.as_ref()) {
                let lost = replay
                    .world
                    .envelopes()
                    .filter(|it| it.id >= first_new && extension.broken_links.lose(it));
                replay.drop_all(lost.map(|it| it.id).collect())?;
            }
            // A loop must end with the messages that it began with, so remove those that the search
            // discarded.
            while is_fair && let Some(action) = self.removal(&replay.world) {
                replay.apply(action)?;
            }
        }
        Some(replay.actions)
    }

    /// Replays a counterexample: false if the simulator does not accept that its loop can repeat for ever;
    /// `None` if the replay fails.
    pub(in crate::explore) fn closes_loop(&self, steps: &[Move]) -> Option<bool> {
        let (mut world, mut start) = (self.origin().clone(), None);
        let actions = self.own_actions(steps)?;
        for (index, action) in actions.iter().enumerate() {
            world.apply(action).ok()?;
            if action.kind == ActionKind::Loop {
                start = Some((index + 1, world.clone()));
            }
        }
        Some(
            start.is_none_or(|(index, first)| {
                self.origin().is_loop(&actions, index, [&first, &world])
            }),
        )
    }

    /// An action that delivers or drops a message which the search discarded as obsolete or stale, if any.
    fn removal(&self, world: &World) -> Option<Action> {
        let split = SplitWorld::of(world.clone(), Default::default(), None);
        let is_left_out =
            |it: &&Envelope| self.plan().loses(&split, it) && world.ahead_of(it.id).is_none();
        let message = world.envelopes().find(is_left_out)?;
        let arrives = !self.plan().is_timely && split.could_arrive(message);
        Some(
            if arrives { ActionKind::Deliver } else { ActionKind::Drop }(message.id)
                .at(world.now_ms()),
        )
    }
}
