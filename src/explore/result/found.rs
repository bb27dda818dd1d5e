//! Converts the steps that a search found into a list of actions that reproduces the finding when it is
//! replayed.

use super::counterexample::FoundRun;
use super::minimise::{Named, fewer_steps, minimise};
use crate::explore::request::UNREPAIRED;
use crate::explore::request::liveness::is_liveness;
use crate::explore::search::{Finding, Search, Space};
use crate::explore::states::{END_OF_FAULTS, Move, SearchState, Worlds, loop_mark, violated_goal};
use crate::model::action::Action;
use crate::world::repair::repairs;
use crate::world::{Schedule, World};
use stdx::Phrase;

/// The maximum number of actions that are appended to a run to make its replay follow the schedule of the
/// search's liveness check.
const FOLLOWED_MAX: usize = 500;

/// The run to a search's violation or goal, with unnecessary steps removed; `None` if nothing was found.
///
/// # Errors
/// Fails if the run cannot be replayed. The cause is a bug, or a WebAssembly protocol whose digest (its own
/// hash of its state) is wrong.
pub fn run_of(search: &dyn Search<Worlds>) -> Result<Option<FoundRun>, Phrase> {
    repeated_run(search).map_err(|error| match search.space().origin().config().module() {
        Some(_) => search.space().evidence().digests.mismatch.unwrap_or_else(|| {
            "the found run cannot be repeated, so the module's digest omits some state".into()
        }),
        None => error,
    })
}

fn repeated_run(search: &dyn Search<Worlds>) -> Result<Option<FoundRun>, Phrase> {
    const UNREPEATABLE: &str = "a run that cannot be repeated; a bug";
    let (Some((initial, mut steps)), Some(finding)) = (search.run(), search.finding()) else {
        return Ok(None);
    };
    let worlds = search.space().of_finding();
    let mut finding = finding.clone();
    if worlds.is_design() && !steps.contains(&END_OF_FAULTS) {
        steps = fewer_steps(worlds, &initial, steps, &finding);
        if violated_goal(&finding).is_some()
            && let Some(last) = state_after(worlds, initial.clone(), &steps)
            && let Some(dead_end) = worlds.dead_end(&last)
        {
            finding = dead_end;
            steps.extend([END_OF_FAULTS, loop_mark()]);
        }
    }
    let mut actions = worlds.actions(&steps).ok_or(UNREPEATABLE)?;
    if steps.contains(&END_OF_FAULTS) {
        return Ok(Some(FoundRun { actions, finding, goal: Vec::new() }));
    }
    if let Finding::Violation { property, .. } = &finding
        && is_liveness(property)
    {
        let state = state_after(worlds, initial, &steps).ok_or(UNREPEATABLE)?;
        let followed = follow(worlds, &actions, state.world(), property != UNREPAIRED);
        actions.extend(followed.unwrap_or_default());
    }
    if !worlds.is_design() {
        actions = minimise(worlds, &actions);
    }
    // Recompute the finding, since its explanation names nodes and values that may differ in the minimised
    // run.
    let world = world_after(worlds, &actions).ok_or(UNREPEATABLE)?;
    // Do not fall back on the search's finding for a WebAssembly protocol: if its state hash is wrong, the
    // real run may violate nothing.
    let trusted = || world.config().module().is_none().then(|| finding.clone());
    let finding = worlds.finding_in(&world).or_else(trusted).ok_or(UNREPEATABLE)?;
    Ok(Some(FoundRun { actions, finding, goal: worlds.plan().goal.clone() }))
}

/// A run to a state in which nothing can happen any more, if a complete search has met one.
pub fn dead_end_run(worlds: &Worlds) -> Option<FoundRun> {
    let (worlds, steps) = worlds.way_to_dead_end()?;
    let steps = fewer_steps(&worlds, &worlds.initial().pop()?, steps, &Finding::Goal);
    let actions = worlds.actions(&steps)?;
    Some(FoundRun { actions, finding: Finding::Goal, goal: Vec::new() })
}

pub(super) fn world_after(worlds: &Worlds, actions: &[Action]) -> Option<World> {
    let mut world = worlds.origin().clone();
    actions.iter().try_for_each(|action| world.apply(action)).ok()?;
    Some(world)
}

fn state_after(worlds: &Worlds, initial: SearchState, steps: &[Move]) -> Option<SearchState> {
    steps.iter().try_fold(initial, |state, step| {
        Some(worlds.successor(&state, &mut |other, _| other == step)?.2)
    })
}

/// The actions to append to a run so that its replay violates liveness as the search's state did. A search
/// state has no due times of its own, so a replay may schedule the remaining events in another order. In that
/// case the replay follows the search's order until it shows the violation too.
fn follow(
    worlds: &Worlds,
    actions: &[Action],
    mut searched: World,
    is_repaired: bool,
) -> Option<Vec<Action>> {
    let (mut replayed, mut followed) = (world_after(worlds, actions)?, Vec::new());
    let mut repairs = if is_repaired { repairs(&searched) } else { Vec::new() }.into_iter();
    while worlds.finding_in(&replayed).is_none() {
        let repair = repairs.next().map(|kind| kind.at(searched.now_ms()));
        let next = repair.or_else(|| searched.next_action(Schedule::ByTime))?;
        let action = Named::new(&searched, &next).action_in(&replayed)?;
        searched.apply(&next).and_then(|()| replayed.apply(&action)).ok()?;
        followed.push(action);
        if followed.len() > FOLLOWED_MAX {
            return None;
        }
    }
    Some(followed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::{Request, worlds_after};
    use crate::model::action::ActionKind;
    use crate::scenario::text;

    #[test]
    fn a_replay_takes_the_order_of_the_search_until_it_fails_too() {
        let scenario = text::parse(
            "protocol written\nnodes 3\nprogram\nmemory(first = 0)\ndef on_start():\n    \
             if me != 0:\n        send(0, Hello())\n\
             def on_Hello(sender):\n    my.first = my.first or sender\n\
             def eventually_n2_wins(nodes):\n    return nodes[0].first == 1\n",
        )
        .unwrap();
        let worlds = worlds_after(&scenario, Request::usual(&scenario).plan).unwrap();
        let mut searched = worlds.origin().clone();
        assert!(worlds.finding_in(&searched).is_none());
        let Some(ActionKind::Deliver(message)) =
            searched.next_action(Schedule::ByTime).map(|it| it.kind)
        else {
            panic!("a message is due first");
        };
        searched.apply(&ActionKind::Delay { message, by_ms: 100 }.at(0)).unwrap();
        let followed = follow(&worlds, &[], searched, true).unwrap();
        assert_eq!(followed.len(), 1);
        assert!(worlds.finding_in(&world_after(&worlds, &followed).unwrap()).is_some());
    }
}
