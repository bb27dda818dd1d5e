//! What the figure shows of one run: the replicas' values, the operations, and whether the replicas converge.

use consistency::Model;
use serde::Serialize;
use stdx::{Phrase, Say};

use super::Reach;
use super::recorder::{Holding, Value};
use super::run::Run;
use super::script::{END_MS, ORIGIN_MS, Script};
use consensus_playground::history::OperationRecord;
use consensus_playground::scenario::comparison::Plan;
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::text;
use consensus_playground::world::Schedule;

/// One of the figure's three runs. Times are milliseconds since the start of the figure, and events after its
/// end are left out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsPanel"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Panel {
    /// `strong`, `weak` or `eventual`.
    pub id: &'static str,
    /// A share link that opens this run in the playground.
    pub link: String,
    /// For each replica, the values that it holds, in time order.
    pub bands: Vec<Vec<Held>>,
    /// The outcome of each request, in the order of the script.
    pub operations: Vec<Sent>,
    /// The times at which replicas that differed came to hold the same value.
    pub agreements: Vec<u64>,
    pub ending: Ending,
    /// If the replicas differ at the end, the index of one whose value differs from both others.
    pub odd_replica: Option<usize>,
}

/// An interval in which a replica holds one value. `value` is an index into the figure's list of values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsHeld"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Held {
    pub value: usize,
    pub from_ms: u64,
    pub to_ms: u64,
}

/// The outcome of one client request. Times are milliseconds since the start of the figure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsOperation"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Sent {
    /// When the client sent the request. This is later than planned if the client was still waiting for an
    /// earlier answer, and null if it was still waiting at the end of the figure.
    pub sent_ms: Option<u64>,
    pub answered_ms: Option<u64>,
    /// The value that the request writes or has read, as an index into the figure's list of values.
    pub value: Option<usize>,
    /// True if a fault delayed the request. In "Strong, weak, eventual", this means that it took longer than
    /// any request of the same script takes without the partition.
    pub waits: bool,
    /// If this is a stale read, the time at which the replica answered. A read is stale if it misses a write
    /// that was acknowledged before the read was sent.
    pub stale_at_ms: Option<u64>,
    /// True for a stale read sent after the partition has healed, by a client that already had a stale read.
    pub is_still_stale: bool,
    /// The index of the replica that answered. Only a comparison fills this field and the following ones.
    pub replica: Option<usize>,
    /// True if the request was refused or aborted.
    pub is_refusal: bool,
    pub gave_up_ms: Option<u64>,
    /// True if the request could not be answered, or not as soon, had the faults not ended.
    pub awaits_end: bool,
}

/// Whether the replicas hold the same value at the end of the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsEnding"))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Ending {
    /// The replicas never differed.
    Unchanged,
    /// The replicas differed for a while, and agree at the end.
    Converged,
    /// The replicas differ for good: the network has healed, and no message or timer is pending.
    Never,
    /// Like `Never`, but the protocol is linearizable, so no read can observe the difference.
    Masked,
    /// The replicas differ, but the run is still active, so they may yet converge.
    NotYet,
}

impl Panel {
    /// Runs `script` on the cluster that the scenario text `header` describes.
    pub fn of(id: &'static str, header: &str, script: &Script) -> Result<Panel, Phrase> {
        let header = text::parse(header).map_err(|error| error.said())?;
        let plan = script.plan();
        let faultless = Plan { faults: Vec::new(), ..plan.clone() };
        let play = |plan| {
            let values = script.values().into_iter().map(|text| Value::Data { text }).collect();
            // Each client only contacts its own replica, so the partition need not include any client.
            let mut run = Run::of(&header, plan, Reach::BothSides, values)?;
            run.drain().map(|()| run)
        };
        let mut run = play(&plan)?;
        let usual_ms = match script.partition {
            Some(_) => slowest_ms(&play(&faultless)?),
            None => u64::MAX,
        };
        let (holdings, world) = (&run.loaded.observer.holdings, &run.loaded.world);
        let shown = &holdings[..holdings.partition_point(|(ms, _)| run.shown(*ms).is_some())];
        let agreements: Vec<u64> = (shown.windows(2))
            .filter(|pair| odd_one(&pair[0]).is_some() && odd_one(&pair[1]).is_none())
            .map(|pair| pair[1].0 - ORIGIN_MS)
            .collect();
        let odd_replica = shown.last().and_then(odd_one);
        let is_final =
            world.next_action(Schedule::ByTime).is_none() && shown.len() == holdings.len();
        let ending = match odd_replica {
            None if agreements.is_empty() => Ending::Unchanged,
            None => Ending::Converged,
            Some(_) if !is_final => Ending::NotYet,
            Some(_) if world.promises() == Model::Linearizable => Ending::Masked,
            Some(_) => Ending::Never,
        };
        Ok(Panel {
            id,
            bands: run.bands(),
            operations: operations(&mut run, script, usual_ms),
            agreements,
            ending,
            odd_replica,
            link: link::encode(&Link { scenario: run.loaded.scenario, recorded: None }),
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
    run.loaded.world.history().records().iter().filter_map(latency).max().unwrap_or(0)
}

fn operations(run: &mut Run, script: &Script, usual_ms: u64) -> Vec<Sent> {
    let mut all: Vec<Sent> = (0..script.calls.len()).map(|call| run.operation(call)).collect();
    let mut misled = Vec::new();
    for index in script.in_order() {
        let (sent, client) = (&mut all[index], script.calls[index].client);
        let Some(sent_ms) = sent.sent_ms else { continue };
        sent.waits = sent.answered_ms.unwrap_or(END_MS) - sent_ms > usual_ms;
        if sent.stale_at_ms.is_some() {
            let is_healed = script.partition.is_some_and(|partition| partition.to_ms <= sent_ms);
            sent.is_still_stale = is_healed && misled.contains(&client);
            misled.push(client);
        }
    }
    all
}
