//! Validation of the settings, and the formulas that show how many crashes they tolerate.

use super::rules;
use crate::model::view::Formula;
use stdx::{Phrase, phrase};

fn setting(settings: &[u32], id: u8) -> u32 {
    settings[usize::from(id)]
}

/// The reason why a cluster cannot run with these settings, if any.
pub fn refuses(nodes: u16, settings: &[u32]) -> Option<Phrase> {
    let setting = |id: u8| setting(settings, id);
    let most = u32::from(nodes).saturating_sub(2);
    if setting(rules::BACKUPS).max(setting(rules::LEAST_BACKUPS)) > most {
        return Some(phrase!(
            "at most {0|backup|backups}: of {1|node|nodes} n1 is the view service and one is primary",
            most,
            nodes
        ));
    }
    if setting(rules::SYNCHRONY) == rules::SEMI_SYNCHRONOUS && most == 0 {
        return Some("semi-synchronous waits for one backup, and 2 nodes have none".into());
    }
    if setting(rules::BACKUPS) > 0 && setting(rules::LEAST_BACKUPS) > setting(rules::BACKUPS) {
        return Some(
            "`least-backups` no larger than `backups`, or nothing is ever answered".into(),
        );
    }
    (setting(rules::DEAD_MS) <= setting(rules::PING_MS)).then(|| {
        "`dead-after` must be longer than `ping`, or every server is dead between two pings".into()
    })
}

/// The formulas for how many crashes the service survives, and how many an answered write survives.
pub fn formulas(nodes: u16, settings: &[u32]) -> Vec<Formula> {
    let servers = u32::from(nodes).saturating_sub(1);
    let f = match setting(settings, rules::BACKUPS) {
        0 => servers.saturating_sub(1),
        wanted => wanted,
    };
    let falls_back = setting(settings, rules::FALL_BACK_MS) > 0;
    let awaited = rules::needed(settings, f, falls_back);
    let least = setting(settings, rules::LEAST_BACKUPS);
    let serves = match least {
        0 => phrase!(
            "while {0|backup is|backups are} in the view, one server is left to serve after \
             {0|crash|crashes}",
            f
        ),
        _ => phrase!(
            "while {0|backup is|backups are} in the view, the service outlives {1|crash|crashes}: \
             {2|backup|backups} must be \
             left to acknowledge",
            f,
            f - least.min(f),
            least
        ),
    };
    vec![
        Formula {
            text: "servers ≥ f + 1",
            filled: format!("{servers} ≥ {f} + 1").into(),
            holds: servers > f,
            meaning: serves,
            quorums: Vec::new(),
            voters: 0,
        },
        Formula {
            text: "acknowledgements ≥ f",
            filled: format!("{awaited} ≥ {f}").into(),
            holds: awaited >= f,
            meaning: durability(settings, f, awaited),
            quorums: Vec::new(),
            voters: 0,
        },
    ]
}

/// Explains how many servers hold an answered write, and when it can be lost.
fn durability(settings: &[u32], f: u32, awaited: u32) -> Phrase {
    let (least, all) = (setting(settings, rules::LEAST_BACKUPS), f + 1);
    if awaited < f {
        let some = awaited + 1;
        let takes_most = setting(settings, rules::HEIR) == rules::MOST_ADVANCED;
        return if takes_most && awaited > 0 {
            phrase!(
                "what a client was told may be on {0} of the view's {1|server|servers} alone: it is lost if \
                 none of these can take over",
                some,
                all
            )
        } else {
            phrase!(
                "what a client was told may be on {0} of the view's {1|server|servers} alone: it is lost if \
                 another takes over",
                some,
                all
            )
        };
    }
    match least {
        0 if f == 0 => {
            phrase!("there is no backup: what a client was told is on the primary alone")
        }
        0 => phrase!(
            "what a client was told is on every server of the view: on {0} while none has left it, on \
             the primary alone when all backups have",
            all
        ),
        _ => phrase!(
            "what a client was told is on {0|server|servers} at least, and outlives {1|crash|crashes}",
            least + 1,
            least
        ),
    }
}
