//! What the figure shows of one run: the replicas' values, the operations, and whether the replicas converge.

use consistency::Model;
use serde::Serialize;
use stdx::{Phrase, Say};

use super::faults::Reach;
use super::recorder::{Holding, Value};
use super::run::Run;
use super::script::{END_MS, ORIGIN_MS, Script};
use crate::history::OperationRecord;
use crate::scenario::comparison::Plan;
use crate::scenario::link::{self, Link};
use crate::scenario::text;
use crate::world::Schedule;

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
    /// The node that answered. Only a comparison fills this field and the following ones.
    pub replica: Option<usize>,
    /// True for a refusal or an abort.
    pub is_refusal: bool,
    pub gave_up_ms: Option<u64>,
    /// True if it waits for the end of the faults.
    pub awaits_end: bool,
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
    pub fn of(id: &'static str, header: &str, script: &Script) -> Result<Panel, Phrase> {
        let header = text::parse(header).map_err(|error| error.said())?;
        let plan = script.plan();
        let faultless = Plan { faults: Vec::new(), ..plan.clone() };
        let play = |plan| {
            let values = script.values().into_iter().map(|text| Value::Data { text }).collect();
            // No client asks another replica than its own, so the partition need not name any.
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
