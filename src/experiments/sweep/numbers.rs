//! Varies a protocol's numeric settings in a sweep. Half of the seeds keep the defaults.

use super::NUMBERS;
use crate::protocol::{Descriptor, Setting, SettingRange};
use crate::protocols::Entry;
use crate::world::Config;
use stdx::stable_hash::{Purpose, draw};

/// A setting that is not a time is drawn from this many consecutive values, starting at its minimum.
const COUNTS: u32 = 6;
/// The factors by which time settings are scaled, in per cent.
const STRETCHES: [u32; 3] = [50, 100, 200];

/// Varies the numeric settings according to the seed. All times are scaled by the same factor, which
/// preserves their order. A setting keeps its value if the new one would be invalid or unsafe.
pub(super) fn vary(entry: Entry, descriptor: &Descriptor, config: &mut Config) {
    let seed = config.seed;
    let below = |key: u64, bound: u32| {
        draw(seed, Purpose::Workload, [key, 0, NUMBERS]) as u32 % bound.max(1)
    };
    if below(0, 2) == 0 {
        return;
    }
    let stretch = STRETCHES[below(1, STRETCHES.len() as u32) as usize];
    for (place, setting) in descriptor.settings.iter().enumerate() {
        let SettingRange::Number(low, high) = setting.range else { continue };
        let before = config.settings[place];
        config.settings[place] = if is_time(setting) {
            (before * stretch / 100).clamp(low, high)
        } else if below(2 + place as u64 * 2, 2) == 0 {
            before
        } else {
            low + below(3 + place as u64 * 2, COUNTS.min(high - low + 1))
        };
        if entry.refuses(config.nodes, &config.settings).is_some()
            || config.source_refusal().is_some()
            || !entry.is_sound(config.nodes, &config.settings)
        {
            config.settings[place] = before;
        }
    }
}

fn is_time(setting: &Setting) -> bool {
    setting.text.contains("in milliseconds")
}
