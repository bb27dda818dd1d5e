//! Computes the budget that a failing run needs: how many crashes, drops and other limited events remain
//! after the run is reduced.

use super::script::is_chosen_loss;
use super::{Analysis, Options, setup};
use crate::explore::budgeted_event_of;
use crate::model::action::ActionKind;
use crate::model::budget::{Budget, BudgetedEvent};
use crate::scenario::Scenario;
use crate::timeline::Timeline;
use crate::world::{Status, World};

/// The limit on the reduction, in work units. It is low because a sweep may reduce a run for every seed.
const WORK_MAX: u64 = 10_000_000;

/// Reduces a failing run and counts its events as a search counts them against its budget; `None` if the run
/// cannot be reduced within the limit. If `has_cuts` is false, a partition counts as the messages that it
/// loses.
pub(crate) fn needed_budget(scenario: &Scenario, has_cuts: bool) -> Option<Budget> {
    let mut reduction = Analysis::new(scenario, None, Options::default()).ok()?.reduction?;
    while reduction.advance() {
        if reduction.work > WORK_MAX {
            return None;
        }
    }
    let mut world = Timeline::open(setup(scenario)).ok()?.world().clone();
    let mut needed = Budget::default();
    for action in &reduction.best().actions {
        if let Some(kind) = cost(&world, &action.kind, has_cuts) {
            needed = needed.with(kind, needed.of(kind).saturating_add(1));
        }
        world.apply(action).ok()?;
    }
    Some(needed)
}

fn cost(world: &World, kind: &ActionKind, has_cuts: bool) -> Option<BudgetedEvent> {
    match kind {
        ActionKind::Drop(message) => {
            let envelope = world.envelope(*message)?;
            let is_down = envelope.to.node().is_some_and(|node| world.status(node) == Status::Down);
            let is_cut = world.is_undeliverable(envelope) && !is_down;
            (is_chosen_loss(world, envelope) || is_cut && !has_cuts).then_some(BudgetedEvent::Drop)
        }
        ActionKind::Duplicate(_) => Some(BudgetedEvent::Duplicate),
        ActionKind::Invoke { .. } => Some(BudgetedEvent::Operation),
        _ => budgeted_event_of(kind).filter(|kind| has_cuts || *kind != BudgetedEvent::Cut),
    }
}
