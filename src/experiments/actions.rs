//! Seeded runs of a Python model with `action_` functions. The scheduler never calls those by itself, so
//! these runs call them at random.

use crate::model::action::ActionKind;
use crate::scenario::{Scenario, Step};
use crate::timeline::Timeline;
use crate::world::{Config, Schedule, World};
use stdx::stable_hash::{Purpose, draw};

/// The default time between two calls of `action_` functions, in milliseconds: about the delay of a message.
pub(super) const PERIOD_MS: u64 = 20;
/// The length of a protocol's sample run, in milliseconds.
const SAMPLE_MS: u32 = 2_000;

fn has_actions(config: &Config) -> bool {
    config.design().is_some_and(|design| design.actions > 0)
}

/// Extends a scenario that has no steps with two simulated seconds of activity.
pub fn sample_run(scenario: Scenario) -> Scenario {
    played_for(scenario, SAMPLE_MS)
}

/// Extends a scenario that has no steps with `span_ms` simulated milliseconds of activity.
pub fn played_for(mut scenario: Scenario, span_ms: u32) -> Scenario {
    if has_actions(&scenario.config)
        && let Ok(mut timeline) = Timeline::open(scenario.clone())
    {
        run_until(&mut timeline, span_ms.into(), PERIOD_MS);
        scenario.steps = timeline.export(timeline.cursor()).steps;
        scenario.steps.push(Step::At(span_ms.into()));
    } else {
        scenario.steps.push(Step::Run(span_ms));
    }
    scenario
}

/// Runs the simulation until `until_ms`, and calls one enabled `action_` function every `period_ms`. The
/// choice is uniformly random, so an action that stays enabled is eventually taken.
pub(super) fn run_until(timeline: &mut Timeline, until_ms: u64, period_ms: u64) {
    run_with(timeline, until_ms, period_ms, World::possible_actions);
}

/// As [`run_until`], with only the actions that `enabled` lists.
pub(super) fn run_with(
    timeline: &mut Timeline,
    until_ms: u64,
    period_ms: u64,
    enabled: fn(&World) -> Vec<ActionKind>,
) {
    let config = timeline.world().config();
    let (seed, has_actions) = (config.seed, has_actions(config));
    let reads_clock = config.design().is_some_and(|design| design.reads_clock);
    let mut now_ms = timeline.moment_ms();
    while has_actions && timeline.world().violations().is_empty() {
        now_ms = (now_ms + 1).next_multiple_of(period_ms);
        if now_ms > until_ms {
            break;
        }
        timeline.run_until(now_ms);
        // An action may be waiting for the clock, which does not advance without events, so advance it.
        if reads_clock {
            let _ = timeline.act(&ActionKind::Wait.at(timeline.moment_ms()));
        }
        let mut possible = enabled(timeline.world());
        if !possible.is_empty() {
            let pick = draw(seed, Purpose::Schedule, [now_ms, 1, 0]) % possible.len() as u64;
            // The action is enabled, so it is refused only if the run has reached a size limit.
            let _ = timeline.act_now(possible.swap_remove(pick as usize));
        } else if !reads_clock && timeline.world().next_action(Schedule::ByTime).is_none() {
            break;
        }
    }
    timeline.run_until(until_ms);
}
