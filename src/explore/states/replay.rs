//! From the steps of a search to the actions that repeat them in a whole world.

use super::branch::Branch;
use super::expand::Transition;
use super::moves::Move;
use super::worlds::{Situation, Worlds};
use crate::explore::search::Space;
use crate::model::action::{Action, ActionKind};
use crate::model::command::Command;
use crate::model::ids::NodeId;
use crate::world::{Envelope, SplitWorld, World};

/// The step after which a run has no more faults, and timers cost nothing. It is no action.
pub(in crate::explore) const END_OF_FAULTS: Move = Move::Act(ActionKind::Wait);

/// The step that marks the beginning of a loop.
pub(in crate::explore) fn loop_mark() -> Move {
    Move::Act(Command::Loop.at(NodeId(0)))
}

impl Worlds {
    /// The first successor whose step and fingerprint are wanted, with that step and its meaning.
    pub(in crate::explore) fn successor(
        &self,
        state: &Situation,
        is_wanted: &mut dyn FnMut(&Move, u64) -> bool,
    ) -> Option<(Move, Transition, Situation)> {
        let mut found = None;
        let mut transitions = self.transitions(state, &mut |step, fingerprint, make| {
            found = is_wanted(step, fingerprint).then(|| (step.clone(), make()));
            found.is_none()
        });
        let (step, next) = found?;
        Some((step, transitions.pop()?, next))
    }

    /// A run as the actions that repeat it in the world that it begins in.
    pub fn actions(&self, steps: &[Move]) -> Option<Vec<Action>> {
        let (mut world, mut actions) = (self.origin().clone(), Vec::new());
        // Only a state knows which outcomes a step stands for.
        let mut state = self.initial().pop().filter(|_| world.is_randomised());
        let mut is_fair = false;
        for step in steps {
            let (mut plain, mut branch) = (Some(step.clone()), Branch::default());
            if *step == END_OF_FAULTS {
                (state, plain, is_fair) = (state.map(Situation::without_faults), None, true);
            } else if let Some(before) = state.as_ref().filter(|_| *step != loop_mark()) {
                let next = self.successor(before, &mut |other, _| other == step);
                state = next.map(|(_, transition, next)| {
                    (plain, branch) = (transition.step, transition.branch);
                    next
                });
            }
            let choice = if plain.is_some() { Command::Choice } else { Command::InitialChoice };
            let choices = branch.outcomes.iter().map(|&(node, it)| Move::Act(choice(it).at(node)));
            for step in choices.chain(plain) {
                step.carry_out(&mut world, self.plan(), &mut |action| actions.push(action))?;
            }
            // A loop must end with the very messages with which it began.
            while is_fair && let Some(action) = self.removal(&world) {
                world.apply(&action).ok()?;
                actions.push(action);
            }
        }
        Some(actions)
    }

    /// The action that removes a message which the search has left out, if there is one.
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
