//! Repairs all faults in a world. Every check that demands progress after faults, here and in the search,
//! uses these same repairs.

use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::world::{Config, Status, World};

/// The time that a healed cluster has to answer every client, in milliseconds.
pub const PROGRESS_MS: u32 = 10_000;

/// The time that a repaired cluster of this protocol has to answer every client, in milliseconds. A
/// user-defined design gets more than `PROGRESS_MS`, so that its longest timeout can expire a few times.
pub(crate) fn progress_ms(config: &Config) -> u64 {
    const MOST_MS: i64 = 100_000;
    let design = config.design().filter(|design| design.is_declared);
    let longest_ms = design.map_or(0, |design| design.largest_number.clamp(0, MOST_MS) as u64);
    u64::from(PROGRESS_MS) + 3 * longest_ms / 1000 * 1000
}

/// The actions that repair all that is broken in a world: links, nodes, disks and clocks that run wrong.
pub fn repairs(world: &World) -> Vec<ActionKind> {
    let is_needed = |kind: &ActionKind| match kind {
        ActionKind::HealAll => world.check(kind).is_ok(),
        ActionKind::SetClockRate { node, rate_permille } => world.clock(*node).1 != *rate_permille,
        _ => true,
    };
    let all = repairs_of_all(world).into_iter();
    all.filter(is_needed).collect()
}

/// Like [`repairs`], but also repairs links and clocks that are already healthy.
pub fn repairs_of_all(world: &World) -> Vec<ActionKind> {
    let mut repairs = vec![ActionKind::HealAll];
    for node in (0..world.config().nodes).map(NodeId) {
        repairs.push(ActionKind::SetClockRate { node, rate_permille: 1000 });
        match world.status(node) {
            Status::Down if !world.config().restarts() => {}
            Status::Down => repairs.push(ActionKind::Restart(node)),
            Status::Paused => repairs.push(ActionKind::Resume(node)),
            Status::Up => {}
        }
        if world.is_disk_held(node) {
            repairs.push(ActionKind::SyncDisk(node));
        }
    }
    if world.config().restarts() {
        let failed = (0..world.sites().len()).filter(|site| world.has_failed(*site));
        repairs.extend(failed.map(|site| ActionKind::RecoverSite(site as u8)));
    }
    repairs
}
