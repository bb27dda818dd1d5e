//! The rules that a failover needs in order to lose no write, each with its source and what goes wrong when
//! it is switched off, and the settings.

use super::PrimaryBackup;
use crate::protocol::descriptor_macros::{rules, settings};
use crate::protocol::{Context, SettingRange};

rules! {
    0 WAIT_FOR_ACKNOWLEDGED_VIEW "wait-for-acknowledged-view" "the view service; after BMST"
        "Until the primary has acknowledged its view, the view service only removes dead backups, \
         unless the primary lost its disk."
        without "A primary that has not yet transferred its state is replaced by an empty backup."
        protects ["promoted-is-initialised", "acknowledged-survives", "reads-are-current"];
    1 ACKNOWLEDGE_AFTER_INITIALISATION "acknowledge-after-initialisation" "GS"
        "A primary acknowledges its view only when every backup in it holds the whole state."
        without "The view service promotes a backup that is not initialised."
        protects ["promoted-is-initialised", "acknowledged-survives", "reads-are-current"];
    2 PROMOTE_ONLY_A_BACKUP "promote-only-a-backup" "after GS"
        "Only a backup of the acknowledged view becomes primary, never an idle server."
        without "An idle server without any state takes over, and all data is lost."
        protects ["promoted-is-initialised", "acknowledged-survives", "reads-are-current"];
    3 AWAIT_ACKNOWLEDGEMENTS "await-acknowledgements" "AD; GS"
        "A primary answers a write only when as many backups as the synchrony setting requires \
         have acknowledged it."
        without "A write is answered that no backup has; the next primary knows nothing of it."
        protects ["acknowledged-is-on-backups", "acknowledged-survives", "reads-are-current",
                  "backup-reads-are-bounded"];
    4 CONFIRM_READS "confirm-reads" "this playground; compare Raft §8"
        "A primary answers a read only when its backups have confirmed that they are in its view."
        without "A primary that does not know it is deposed answers with stale data."
        protects ["reads-are-current"];
    5 REFUSE_OLDER_VIEW "refuse-older-view" "after BMST, property Pb1"
        "A server neither applies nor acknowledges what a primary of an older view sends."
        without "The new primary acknowledges a deposed primary's updates, and both answer clients."
        protects ["acknowledged-survives", "acknowledged-is-on-backups", "backup-is-a-prefix",
                  "reads-are-current", "exactly-once"];
    6 HIGHER_VIEW_ONLY "higher-view-only" "the view service; after BMST"
        "A server adopts a view only if its number is higher than that of its current view."
        without "A late message puts a server back into an old view."
        protects ["view-monotone"];
    7 IN_ORDER "in-order" "AD; GS"
        "A backup applies an update only when it has applied all earlier ones."
        without "One update overtakes another, and the backup reaches a state that the primary \
                 never had."
        protects ["backup-is-a-prefix", "acknowledged-survives", "acknowledged-is-on-backups",
            "backup-reads-are-bounded"];
    8 APPLY_THE_RESULT "apply-the-result" "GS"
        "A backup applies the state update that the primary computed; it does not execute the request."
        without "A non-deterministic operation gives each server a different result."
        protects ["backup-is-a-prefix", "acknowledged-is-on-backups", "acknowledged-survives",
            "backup-reads-are-bounded"];
    9 SESSION_DEDUP "session-dedup" "after AD"
        "A request that a client retries takes effect once, whichever primary it reaches."
        without "A retry after a failover is executed a second time."
        protects ["exactly-once", "acknowledged-is-on-backups"];
    10 DURABLE_STATE "durable-state" "this playground; in BMST a crashed server stays so"
        "A server writes its view and state to its disk before it sends anything that depends on them."
        without "A server that restarts has forgotten what it acknowledged."
        protects ["acknowledged-survives", "acknowledged-is-on-backups", "view-monotone",
            "backup-is-a-prefix", "reads-are-current", "promoted-is-initialised",
            "backup-reads-are-bounded"];
    11 DURABLE_VIEW "durable-view" "the view service is assumed not to fail"
        "The view service writes a view to its disk before it announces it."
        without "After a restart the view service reuses view numbers, and one view has two primaries."
        protects ["one-primary-per-view", "view-monotone"];
    12 REMOVE_DEAD_BACKUPS "remove-dead-backups" "AD; GS"
        "The view service removes a backup from the view when its pings stop."
        without "The primary waits for ever for a dead backup, and so do its clients."
        protects [];
    13 STEP_ASIDE_WHEN_EMPTY "step-aside-when-empty" "this playground; in BMST a crashed server stays so"
        "A server that lost its disk reports this and leaves its view; it counts again only once \
         it is initialised."
        without "A primary that lost its disk stays primary, and overwrites its backups' good copies."
        protects ["acknowledged-survives", "reads-are-current", "view-monotone",
            "backup-is-a-prefix", "one-primary-per-view"];
}

/// The value of the `synchrony` setting with which a primary waits for all its backups before it answers.
pub const SYNCHRONOUS: u32 = 0;
/// The value of the `synchrony` setting with which a primary waits for one backup before it answers.
pub const SEMI_SYNCHRONOUS: u32 = 1;
/// The value of the `backup-reads` setting with which backups answer reads.
pub const BACKUPS_READ: u32 = 1;
/// The value of the `heir` setting with which the backup with the most updates succeeds a dead primary.
pub const MOST_ADVANCED: u32 = 1;
/// The value of the `primary-reads` setting with which a primary answers reads without asking its backups.
pub const LOCAL: u32 = 1;

settings! {
    0 SYNCHRONY "synchrony" 0
        SettingRange::Choice(&["synchronous", "semi-synchronous", "asynchronous"]),
        "Whose acknowledgements a primary waits for before it answers: all backups of the view, \
         one, or none.";
    1 BACKUP_READS "backup-reads" 0 SettingRange::Choice(&["no", "yes"]),
        "Whether backups answer reads, from the updates that they have applied.";
    2 BACKUPS "backups" 0 SettingRange::Number(0, 98),
        "f, how many backups the view service wants in a view; 0 is every server but the primary.";
    3 PING_MS "ping" 50 SettingRange::Number(1, 100_000),
        "Time between a server's pings, and between the view service's checks, in milliseconds.";
    4 DEAD_MS "dead-after" 250 SettingRange::Number(1, 100_000),
        "Time without a ping after which the view service declares a server dead, in milliseconds.";
    5 RESEND_MS "resend" 60 SettingRange::Number(1, 100_000),
        "Time after which a primary resends what a backup has not acknowledged, in milliseconds.";
    6 HEIR "heir" 0 SettingRange::Choice(&["first", "most-advanced"]),
        "Which backup takes over from a dead primary: the first by name, or the most up-to-date one.";
    7 LEAST_BACKUPS "least-backups" 0 SettingRange::Number(0, 98),
        "The minimum number of backups that must acknowledge before a primary answers, however few \
         are in its view.";
    8 FALL_BACK_MS "fall-back" 0 SettingRange::Number(0, 100_000),
        "Time after which a primary stops waiting for backups that do not acknowledge, in \
         milliseconds; 0 is never.";
    9 PRIMARY_READS "primary-reads" 0 SettingRange::Choice(&["confirmed", "local"]),
        "Whether a primary has its backups confirm a read, or answers at once, leaving out the \
         writes that still await acknowledgement.";
}

/// How many of `backups` a primary waits for: all if synchronous, one if semi-synchronous, else none.
pub fn awaited(synchrony: u32, backups: u32) -> u32 {
    match synchrony {
        SYNCHRONOUS => backups,
        SEMI_SYNCHRONOUS => backups.min(1),
        _ => 0,
    }
}

/// How many backups must acknowledge before a primary answers: all, one or none by the `synchrony` setting,
/// or none if it timed out waiting for them (`is_alone`); but never fewer than the `least-backups` setting.
pub fn needed(settings: &[u32], backups: u32, is_alone: bool) -> u32 {
    let awaited = if is_alone { 0 } else { awaited(settings[usize::from(SYNCHRONY)], backups) };
    awaited.max(settings[usize::from(LEAST_BACKUPS)])
}

/// The value of a setting that is a duration, in milliseconds.
pub fn span_ms(context: &Context<'_, PrimaryBackup>, setting: u8) -> u64 {
    u64::from(context.setting(setting))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_indexes() {
        let last = usize::from(STEP_ASIDE_WHEN_EMPTY.0);
        assert_eq!(RULES[last].id, "step-aside-when-empty");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(PRIMARY_READS)].id, "primary-reads");
        assert_eq!(SETTINGS.len(), usize::from(PRIMARY_READS) + 1);
    }

    #[test]
    fn what_each_synchrony_waits_for() {
        assert_eq!([0, 1, 2].map(|synchrony| awaited(synchrony, 3)), [3, 1, 0]);
        assert_eq!([0, 1, 2].map(|synchrony| awaited(synchrony, 0)), [0, 0, 0]);
    }
}
