//! Writes the title and the notes of the example run that a row of the table of failures links to.

use stdx::{Phrase, Say, phrase};

use super::fault::{Fault, Prelude};
use super::plan::Plan;
use super::trial::Trial;
use super::words::{duration, gap, name, names, nodes_left};
use crate::model::operation::Operation;

fn listed(writes: &[Operation]) -> Phrase {
    Phrase::list(&writes.iter().map(Operation::brief).collect::<Vec<_>>())
}

/// The title of a trial's run, followed by its notes: at the lag or broken link if there is one, at the
/// fault, at the fault's end, at the repair, and after the reads.
pub(super) fn of(plan: &Plan, trial: &Trial) -> Vec<Phrase> {
    let fault = trial.fault;
    let (event, repair) = (
        name(plan, fault),
        match fault {
            Fault::Fails(site) => phrase!("{0} is back", plan.sites[site].name),
            _ => phrase!("The cut has healed"),
        },
    );
    let verdict = match (trial.gap, &trial.lost[..]) {
        (Some(why), _) => phrase!("Whether writes are lost is unknown: {0}.", gap(why)),
        (_, []) => phrase!("Reads return all {0} acknowledged writes.", trial.acknowledged),
        (_, lost @ [_]) => {
            phrase!(
                "{0}, but the acknowledged write {1} is lost: no read returns it.",
                repair,
                listed(lost)
            )
        }
        (_, lost) => {
            phrase!(
                "{0}, but the acknowledged writes {1} are lost: no read returns them.",
                repair,
                listed(lost)
            )
        }
    };
    let start = match plan.writes_once() {
        true => phrase!("{0} before any value is proposed.", event),
        false => phrase!("{0} just after a write is acknowledged.", event),
    };
    let site = |index: usize| &plan.sites[index].name;
    let prelude = trial.prelude.map(|prelude| match prelude {
        Prelude::Lag(from) => phrase!("Replication from {0} lags.", site(from)),
        Prelude::BrokenLink(one, other) => {
            phrase!("The link {0}–{1} breaks for a while.", site(one), site(other))
        }
    });
    let question = phrase!("{0}. Have the acknowledged writes survived?", repair);
    let notes = [start, headline(plan, fault, trial), question, verdict];
    [event.said()].into_iter().chain(prelude).chain(notes).collect()
}

fn headline(plan: &Plan, fault: Fault, trial: &Trial) -> Phrase {
    let (event, writers) = (name(plan, fault), trial.writers());
    let effect = match trial.recovery_ms {
        _ if writers.is_empty() => phrase!("all writes stop"),
        Some(ms) => phrase!("writes resume after {0}", duration(ms)),
        None => phrase!("writes go on without a pause"),
    };
    let sentence = match nodes_left(plan, fault) {
        _ if !writers.is_empty() && writers != plan.survivors(fault) => {
            phrase!("{0}, and {1}, but only in {2}.", event, effect, names(plan, &writers))
        }
        _ if trial.has_two_primaries() => phrase!("{0}, and two primaries accept writes.", event),
        Some(left) => phrase!("{0}, and {1}, with {2}.", event, effect, left),
        None if writers.is_empty() || !fault.splits(plan) => {
            phrase!("{0}, and {1}.", event, effect)
        }
        None => phrase!("{0}, and {1}. Both sides accept writes.", event, effect),
    };
    let sentence = match trial.cause.clone() {
        Some(cause) if writers.is_empty() => phrase!("{0} Cause: {1}.", sentence, cause),
        _ => sentence,
    };
    let sentence = match fault.spared(plan).and(plan.model.service) {
        Some(service) => {
            phrase!("{0} As a quorum over all sites, {1} goes on.", sentence, service.name())
        }
        None => sentence,
    };
    match &trial.at_risk[..] {
        [] => sentence,
        writes => {
            phrase!("{0} Acknowledged, but on no running node: {1}.", sentence, listed(writes))
        }
    }
}
