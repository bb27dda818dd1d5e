//! The timeouts of a side, whether or not its protocol has settings for them.

use serde::Serialize;

use crate::bands::Run;
use consensus_playground::protocol::SettingRange;

/// The number of timeouts reported, longest first. Shorter ones do not decide how long a recovery takes.
const TIMEOUTS_MAX: usize = 3;

#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Timeout {
    /// The name of the timer, or the id of the setting, that defines the timeout.
    pub name: &'static str,
    /// The minimum and maximum duration, in milliseconds.
    pub ms: (u32, u32),
}

/// The longest timeouts of a run, in descending order. A node may also detect silence by reading its clock or
/// counting ticks, so a setting in milliseconds counts too if it is longer than every timer.
pub fn timeouts_of(run: &Run) -> Vec<Timeout> {
    let (descriptor, config) = (run.loaded.world.descriptor(), run.loaded.world.config());
    let timers = run.loaded.observer.timers().filter_map(|(most, least, timer)| {
        Some(Timeout { name: descriptor.timers.get(usize::from(timer.0))?.name, ms: (least, most) })
    });
    let mut timeouts: Vec<Timeout> = timers.collect();
    let longest_ms = timeouts.iter().map(|timeout| timeout.ms.1).max().unwrap_or(u32::MAX);
    for (setting, &ms) in descriptor.settings.iter().zip(&config.settings) {
        let is_time = matches!(setting.range, SettingRange::Number(..))
            && setting.text.contains("illisecond");
        if is_time && ms > longest_ms {
            timeouts.push(Timeout { name: setting.id, ms: (ms, ms) });
        }
    }
    stdx::compact_sort::by_number(&mut timeouts, |timeout| u64::from(u32::MAX - timeout.ms.1));
    timeouts.truncate(TIMEOUTS_MAX);
    timeouts
}
