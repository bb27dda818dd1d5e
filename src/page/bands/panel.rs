//! What the figure shows of one run: the replicas' values, the operations, and whether the replicas converge.

use consistency::Model;
use serde::Serialize;

use super::run::{Holding, ORIGIN_MS, Run};
use super::script::{END_MS, REPLICAS, Script};
use crate::history::{OperationRecord, staleness};
use crate::model::operation::Outcome;
use crate::scenario::link::{self, Link};

/// One run in the figure. Times are milliseconds of the figure; what happens after its end is left out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsPanel"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Panel {
    /// `strong`, `weak` or `eventual`.
    pub id: &'static str,
    /// The same run as a link of the playground.
    pub link: String,
    /// For each replica, its values one after the other.
    pub bands: Vec<Vec<Held>>,
    /// One for each call of the script, in its order.
    pub operations: Vec<Sent>,
    /// The times at which replicas that differed came to hold the same value.
    pub agreements: Vec<u64>,
    pub ending: Ending,
    /// Where replicas differ at the end: the one that differs from both others.
    pub odd_replica: Option<usize>,
}

/// A replica holds a value for a while.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsHeld"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Held {
    pub value: usize,
    pub from_ms: u64,
    pub to_ms: u64,
}

/// What became of a call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsOperation"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Sent {
    /// Later than the script says if its client was still waiting; null if it waited to the end.
    pub sent_ms: Option<u64>,
    pub answered_ms: Option<u64>,
    /// The value that it writes, or that it has read.
    pub value: Option<usize>,
    /// True if it takes longer than any operation of the same script does without the partition.
    pub waits: bool,
    /// For a read that missed a write which was acknowledged before it was sent: when its replica answered.
    pub stale_at_ms: Option<u64>,
    /// True for a stale read after the partition has healed, by a client that had one before.
    pub is_still_stale: bool,
}

/// How the replicas stand at the end of the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsEnding"))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Ending {
    /// They never differed.
    Unchanged,
    /// They have held the same value since the last agreement.
    Converged,
    /// They differ, the network is whole, and no message or timer is left that could change it.
    Never,
    /// As `Never`, but in a linearizable protocol, where no read can show it.
    Masked,
    /// They differ, and the run goes on.
    NotYet,
}

impl Panel {
    /// Plays a script in the cluster of a scenario's header.
    pub fn of(id: &'static str, header: &str, script: &Script) -> Result<Panel, String> {
        let run = Run::of(header, script)?;
        let usual_ms = match script.partition {
            Some(_) => slowest_ms(&Run::of(header, &Script { partition: None, ..script.clone() })?),
            None => u64::MAX,
        };
        let shown = &run.holdings[..run.holdings.partition_point(|(at_ms, _)| *at_ms <= END_MS)];
        let agreements: Vec<u64> = (shown.windows(2))
            .filter(|pair| odd_one(&pair[0]).is_some() && odd_one(&pair[1]).is_none())
            .map(|pair| pair[1].0)
            .collect();
        let odd_replica = shown.last().and_then(odd_one);
        let is_final = run.is_at_rest() && shown.len() == run.holdings.len();
        let ending = match odd_replica {
            None if agreements.is_empty() => Ending::Unchanged,
            None => Ending::Converged,
            Some(_) if !is_final => Ending::NotYet,
            Some(_) if run.world.promises() == Model::Linearizable => Ending::Masked,
            Some(_) => Ending::Never,
        };
        Ok(Panel {
            id,
            bands: (0..REPLICAS.len()).map(|replica| band(shown, replica)).collect(),
            operations: operations(&run, script, usual_ms),
            agreements,
            ending,
            odd_replica,
            link: link::encode(&Link { scenario: run.scenario, recorded: None }),
        })
    }

    /// The time from which the replicas agree to the end, if they differed before.
    pub fn converged_ms(&self) -> Option<u64> {
        self.agreements.last().copied().filter(|_| self.ending == Ending::Converged)
    }

    /// When the last stale read was served.
    pub fn last_stale_ms(&self) -> Option<u64> {
        self.operations.iter().filter_map(|operation| operation.stale_at_ms).max()
    }
}

fn odd_one((_, held): &Holding) -> Option<usize> {
    held.iter().rposition(|value| held.iter().filter(|other| *other == value).count() == 1)
}

fn slowest_ms(run: &Run) -> u64 {
    let latency =
        |record: &OperationRecord| Some(record.completion.as_ref()?.return_ms - record.call_ms);
    run.world.history().records().iter().filter_map(latency).max().unwrap_or(0)
}

fn band(holdings: &[Holding], replica: usize) -> Vec<Held> {
    let mut band: Vec<Held> = Vec::new();
    for (from_ms, held) in holdings {
        match band.last_mut() {
            Some(last) if last.value == held[replica] => continue,
            Some(last) => last.to_ms = *from_ms,
            None => {}
        }
        band.push(Held { value: held[replica], from_ms: *from_ms, to_ms: END_MS });
    }
    band
}

fn operations(run: &Run, script: &Script, usual_ms: u64) -> Vec<Sent> {
    let shown = |ms: u64| Some(ms - ORIGIN_MS).filter(|ms| *ms <= END_MS);
    let delay_ms = u64::from(run.world.config().network.delay_max_ms);
    let mut all = vec![Sent::default(); script.calls.len()];
    let mut misled = Vec::new();
    for index in script.in_order() {
        let sent = &mut all[index];
        sent.value = script.written_by(index);
        let Some(record) = run.record(index) else { continue };
        sent.sent_ms = shown(record.call_ms);
        let Some(sent_ms) = sent.sent_ms else { continue };
        sent.answered_ms = record.completion.as_ref().and_then(|done| shown(done.return_ms));
        sent.waits = sent.answered_ms.unwrap_or(END_MS) - sent_ms > usual_ms;
        let (Some(answered_ms), Some(done)) = (sent.answered_ms, &record.completion) else {
            continue;
        };
        let Outcome::Found(value) = &done.outcome else { continue };
        sent.value = run.value(value);
        if is_stale(run, record) {
            sent.stale_at_ms = Some(answered_ms - delay_ms);
            let is_healed = script.partition.is_some_and(|partition| partition.to_ms <= sent_ms);
            sent.is_still_stale = is_healed && misled.contains(&record.client);
            misled.push(record.client);
        }
    }
    all
}

fn is_stale(run: &Run, read: &OperationRecord) -> bool {
    let records = run.world.history().records().iter();
    let with_writes = records.filter(|other| other.id == read.id || !other.operation.is_read());
    staleness(&with_writes.cloned().collect::<Vec<_>>()).stale > 0
}
