//! Chooses the claims of the figure's headline from the results of its strong, weak and eventual runs. The
//! page has a sentence for each claim.

use serde::Serialize;

use super::panel::{Ending, Panel};
use super::script::{END_MS, Script};

/// A sentence of the headline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsClaim"))]
#[serde(tag = "claim", rename_all = "camelCase")]
pub(crate) enum Claim {
    NoOperations,
    NoWrites,
    /// In the strong run, the partition delays an operation of this client.
    StrongWaits {
        client: usize,
    },
    /// In the strong run, the partition delays no operation, and the slowest answer takes `ms` milliseconds.
    StrongTakes {
        ms: u64,
    },
    StrongUnanswered {
        ms: u64,
    },
    WeakStale,
    /// No read of the weak run is stale, but its replicas differ for ever.
    WeakDiverges,
    WeakFresh,
    /// Neither the weak nor the eventual run has a stale read. Their slowest answer takes `ms` milliseconds.
    OthersFresh {
        ms: u64,
    },
    /// Like `OthersFresh`, but only because the script contains no read.
    OthersUnread {
        ms: u64,
    },
    /// The eventual run has a stale read. `too` is true if the weak run has one as well. `until` is true if
    /// the replicas converge and no stale read follows.
    EventualStale {
        too: bool,
        until: bool,
    },
    EventualConverges {
        ms: u64,
    },
    EventualNotYet {
        ms: u64,
    },
}

pub fn headline(script: &Script, [strong, weak, eventual]: &[Panel; 3]) -> Vec<Claim> {
    if script.calls.is_empty() {
        return vec![Claim::NoOperations];
    }
    let waiting = strong.operations.iter().position(|operation| operation.waits);
    let mut claims = vec![match (waiting, slowest_ms(strong)) {
        (Some(index), _) => Claim::StrongWaits { client: script.calls[index].client },
        (None, Some(ms)) => Claim::StrongTakes { ms },
        (None, None) => Claim::StrongUnanswered { ms: END_MS },
    }];
    let is_weak_stale = weak.last_stale_ms().is_some();
    if script.writes() == 0 {
        claims.push(Claim::NoWrites);
    } else if is_weak_stale || weak.ending == Ending::Never || eventual.last_stale_ms().is_some() {
        claims.push(match weak.ending {
            _ if is_weak_stale => Claim::WeakStale,
            Ending::Never => Claim::WeakDiverges,
            _ => Claim::WeakFresh,
        });
        claims.extend(of_eventual(eventual, is_weak_stale));
    } else {
        let ms = slowest_ms(weak).max(slowest_ms(eventual)).unwrap_or(0);
        let is_read = script.calls.len() > script.writes();
        claims.push(if is_read { Claim::OthersFresh { ms } } else { Claim::OthersUnread { ms } });
    }
    claims
}

fn of_eventual(eventual: &Panel, too: bool) -> Option<Claim> {
    Some(match (eventual.last_stale_ms(), eventual.converged_ms()) {
        (Some(stale_ms), converged) => {
            Claim::EventualStale { too, until: converged.is_some_and(|ms| stale_ms <= ms) }
        }
        (None, Some(ms)) => Claim::EventualConverges { ms },
        (None, None) => eventual.odd_replica.map(|_| Claim::EventualNotYet { ms: END_MS })?,
    })
}

fn slowest_ms(panel: &Panel) -> Option<u64> {
    panel.operations.iter().filter_map(|sent| Some(sent.answered_ms? - sent.sent_ms?)).max()
}
