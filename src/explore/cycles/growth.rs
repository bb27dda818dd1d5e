//! Detects values that seem to grow without bound, so that no state repeats and a search cannot end. This is
//! a guess from one long probe run. It is only used to explain why there is no verdict.

use crate::explore::states::{SearchState, Worlds};
use stdx::fingerprint_table::FingerprintTable;
use stdx::sorted_map::SortedMap;

/// The maximum length of the probe run in which growing values are looked for.
pub(super) const RUN_STEPS: usize = 1024;
/// The probe run ends early once more messages than this are in flight. The limit doubles whenever the bound
/// on equal messages in flight does.
const MESSAGES_MAX: usize = 128;
/// The maximum number of states that are expanded to find the probe run.
const STATES_MAX: usize = 4 * RUN_STEPS;
/// The probe run also ends after this many calls of the solver for time constraints, because symbolic times
/// make each step slow.
const SOLVER_CALLS_MAX: usize = 4 * RUN_STEPS;
/// The number of segments into which the probe run is divided. A value counts as growing if its maximum rises
/// from each segment to the next.
const PARTS: usize = 16;

/// The comma-separated names of the values that keep growing in a long run from `start`; `None` if there are
/// none. The run only passes through states that `is_followed` accepts.
pub(super) fn growing(
    worlds: &Worlds,
    start: &SearchState,
    is_followed: &dyn Fn(&SearchState) -> bool,
) -> Option<String> {
    let run = long_run(worlds, start, is_followed).filter(|run| run.len() >= PARTS)?;
    let mut peaks: SortedMap<String, [u64; PARTS]> = SortedMap::new();
    for (index, state) in run.iter().enumerate() {
        for (name, magnitude) in state.world().magnitudes() {
            let mut known = peaks.get(&name).copied().unwrap_or_default();
            let peak = &mut known[index * PARTS / run.len()];
            *peak = magnitude.max(*peak);
            peaks.insert(name, known);
        }
    }
    let rising = peaks.iter().filter(|(_, peaks)| peaks.is_sorted_by(|a, b| a < b));
    let mut names: Vec<&str> = rising.map(|(name, _)| name.as_str()).collect();
    // Growing message fields mostly copy a node's counter, so omit them if a node's own variable (`my.…`)
    // grows.
    if names.iter().any(|name| name.starts_with("my.")) {
        names.retain(|name| !name.starts_with(char::is_uppercase));
    }
    (!names.is_empty()).then(|| names.join(", "))
}

/// A run without a repeated state, found depth-first.
fn long_run(
    worlds: &Worlds,
    start: &SearchState,
    is_followed: &dyn Fn(&SearchState) -> bool,
) -> Option<Vec<SearchState>> {
    let (mut run, mut seen) = (vec![start.clone()], FingerprintTable::default());
    let solver_calls_max = worlds.solver_calls() + SOLVER_CALLS_MAX;
    for _ in 0..STATES_MAX {
        let last = run.last().filter(|it| !it.is_fair() || !worlds.has_time_stalled())?;
        if run.len() == RUN_STEPS
            || worlds.solver_calls() > solver_calls_max
            || last.message_count() > MESSAGES_MAX << worlds.variant.doublings
        {
            return Some(run);
        }
        let mut next = None;
        worlds.transitions(last, &mut |_, fingerprint, make| {
            next = seen
                .insert(fingerprint, ())
                .then(make)
                .filter(|it| is_followed(it) && worlds.is_within_constraint(it));
            next.is_none()
        });
        match next {
            Some(next) => run.push(next),
            None => drop(run.pop()),
        }
    }
    None
}
