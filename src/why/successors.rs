//! Helpers for searching over simulation states: a key for deduplication, and the successors of a state for
//! every outcome of an action's random choices.

use super::failure::Failure;
use super::futures::COPY_WORK;
use super::script::outcomes;
use crate::model::action::{Action, ActionKind};
use crate::protocol::choice::next_outcomes;
use crate::world::World;
use stdx::stable_hash::hash_of;

/// The maximum number of combinations of random outcomes that are enumerated for one action.
const VARIANTS_MAX: usize = 20_000;

/// A hash for deduplicating states. Two states have the same hash if, apart from time, the same events have
/// the same effects in both.
pub(super) fn state_key(world: &World, failure: &Failure) -> u64 {
    let history = matches!(failure, Failure::Model(_)).then(|| world.history().records());
    // The cluster's fingerprint treats messages as a multiset, so add their order and whether they are lost.
    let mut queues = 0_u64;
    for (index, own) in world.envelopes().enumerate() {
        let earlier = world.envelopes().take(if world.is_ordered(own) { index } else { 0 });
        let position = earlier.filter(|it| (it.from, it.to) == (own.from, own.to)).count();
        queues = queues.wrapping_add(hash_of(&(own.hash, position, own.lost, own.is_severed)));
    }
    let is_violated = failure.violation(world).is_some();
    hash_of(&(world.cluster_fingerprint(), history, queues, world.broken_links(), is_violated))
}

/// The state after applying `actions` to a copy of `world`; `None` if one of them is refused.
pub(super) fn after(world: &World, actions: &[Action], work: &mut u64) -> Option<World> {
    let mut next = world.clone();
    actions.iter().try_for_each(|action| next.apply(action)).ok()?;
    *work += COPY_WORK + next.work() - world.work();
    Some(next)
}

/// For each combination of outcomes of an action's random choices, the actions that produce it and the
/// resulting state. `None` if the action is refused or has too many combinations.
pub(super) fn variants(
    world: &World,
    action: &Action,
    work: &mut u64,
) -> Option<Vec<(Vec<Action>, World)>> {
    let with = |outcomes: &[(_, u16)]| -> Vec<Action> {
        let choices = outcomes
            .iter()
            .map(|(node, outcome)| ActionKind::Choose { node: *node, outcome: *outcome });
        choices.map(|kind| kind.at(world.now_ms())).chain([action.clone()]).collect()
    };
    let drawn = after(world, &with(&[]), work)?;
    let is_initial = matches!(action.kind, ActionKind::ChooseAtStart { .. });
    if is_initial || drawn.choices().first().is_none_or(|choice| !choice.is_drawn) {
        return Some(vec![(with(&[]), drawn)]);
    }
    let (searched, mut variants, mut next) =
        (world.clone().searched(), Vec::new(), Some(Vec::new()));
    while let Some(set) = next {
        let probe =
            after(&searched, &with(&set), work).filter(|_| variants.len() < VARIANTS_MAX)?;
        let actions = with(&outcomes(&probe));
        let after = after(world, &actions, work)?;
        variants.push((actions, after));
        next = next_outcomes(probe.choices());
    }
    Some(variants)
}
