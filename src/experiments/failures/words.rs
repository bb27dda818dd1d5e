//! The words of the table and of its runs. Their Chinese is in words/zh/failures.json.

use stdx::{Phrase, Say, phrase};

use super::plan::{Fault, Plan};
use super::table::{Cell, Measures, Mood, count, usual_writers};
use super::trial::{Gap, Trial};
use crate::model::ids::NodeId;
use crate::model::operation::{APPEND, Operation, PUT};

fn seconds(ms: u64) -> String {
    let tenths = (ms + 50) / 100;
    match (ms, tenths % 10) {
        (..1000, _) => format!("0.{:02}", ms / 10),
        (_, 0) => (tenths / 10).to_string(),
        (_, tenth) => format!("{}.{tenth}", tenths / 10),
    }
}

/// Both ends share one unit, so that the range fits a narrow column.
pub(super) fn range(low_ms: u64, high_ms: u64) -> Phrase {
    let span =
        |low: String, high: String| if low == high { low } else { format!("{low}–{high}") };
    match high_ms {
        ..1000 => phrase!("{0} ms", span(low_ms.to_string(), high_ms.to_string())),
        _ => phrase!("{0} s", span(seconds(low_ms), seconds(high_ms))),
    }
}

fn duration(ms: u64) -> Phrase {
    range(ms, ms)
}

fn names(plan: &Plan, sites: &[usize]) -> Phrase {
    Phrase::list(&sites.iter().map(|site| &plan.sites[*site].name).collect::<Vec<_>>())
}

fn listed(writes: &[Operation]) -> Phrase {
    Phrase::list(&writes.iter().map(Operation::brief).collect::<Vec<_>>())
}

/// The name of the site that has all these leaders.
fn leading_site<'a>(plan: &'a Plan, leaders: &[Option<NodeId>]) -> Option<&'a str> {
    let site = &plan.sites[plan.sites.locate(leaders[0]?.endpoint())?];
    leaders.iter().all(|it| it.is_some_and(|it| site.members.contains(it))).then_some(&site.name)
}

pub(super) fn no_write(plan: &Plan) -> Phrase {
    phrase!(
        "No write succeeds within {0}, even without a failure. Check that the timeouts of the protocol \
         and its clients are longer than the round trips.",
        duration(plan.patience_ms())
    )
}

pub(super) fn headings() -> Vec<Phrase> {
    vec![
        phrase!("What if…"),
        phrase!("Still writes?"),
        phrase!("Acknowledged writes lost?"),
        phrase!("Recovery time"),
    ]
}

pub(super) fn remarks(plan: &Plan, leaders: &[Option<NodeId>], unusable: u32) -> Vec<Phrase> {
    let mut remarks = vec![match leaders.len() {
        1 => phrase!("Each row is one run."),
        runs => phrase!("Each row sums up {0|run|runs} with different seeds and keys.", runs),
    }];
    let is_same = leaders.iter().all(|leader| *leader == leaders[0]);
    remarks.extend(match leading_site(plan, leaders) {
        _ if is_same => leaders[0].map(|node| phrase!("At first, {0} leads.", node)),
        Some(site) => Some(phrase!("At first, {0} leads.", site)),
        None => Some(phrase!("The first leader differs between runs.")),
    });
    if plan.writes_once() {
        remarks.push(phrase!("Only one value is ever chosen, so the failure precedes all writes."));
    } else if ![PUT, APPEND].contains(&plan.write_kind) {
        remarks.push(phrase!("The writes are “{0}” requests.", plan.write_kind.name));
    }
    if plan.has_short_election_timeout {
        remarks.push(phrase!(
            "The election timeout can be shorter than a round trip, so elections may fail. Try a longer \
             timeout."
        ));
    }
    if unusable > 0 {
        remarks.push(phrase!(
            "Runs left out, since no write succeeded before the failure: {0}.",
            unusable
        ));
    }
    remarks
}

pub(super) fn before(plan: &Plan, leaders: &[Option<NodeId>]) -> Phrase {
    match leading_site(plan, leaders) {
        Some(site) => phrase!("no failure: {0} leads", site),
        None => phrase!("no failure"),
    }
}

pub(super) fn during(plan: &Plan, trial: &Trial) -> Phrase {
    match leading_site(plan, &[trial.leader]).filter(|_| !trial.writers().is_empty()) {
        Some(site) => phrase!("with failure: {0} leads", site),
        None => phrase!("with failure"),
    }
}

pub(super) fn latency(ms: Option<u64>, has_failed: bool) -> Phrase {
    match ms {
        Some(ms) => duration(ms),
        None if has_failed => phrase!("failed"),
        None => phrase!("cannot write"),
    }
}

pub(super) fn name(plan: &Plan, fault: Fault) -> Phrase {
    match fault {
        Fault::Fails(site) => phrase!("{0} fails", plan.sites[site].name),
        Fault::CutOff(site) => phrase!("{0} is cut off", plan.sites[site].name),
        Fault::LinkCut => phrase!("The link is cut"),
    }
}

/// Says so if only some runs agree.
fn share(runs: usize, trials: &[&Trial]) -> Option<Phrase> {
    (runs < trials.len()).then(|| phrase!("in {0} of {1|run|runs}", runs, trials.len()))
}

fn cell(mood: Mood, text: Phrase, details: [Option<Phrase>; 2]) -> Cell {
    Cell { text, details: details.into_iter().flatten().collect(), mood }
}

fn nodes_left(plan: &Plan, fault: Fault) -> Option<Phrase> {
    let Fault::Fails(site) = fault else { return None };
    let all = u32::from(plan.basis.config.nodes);
    Some(phrase!("{0} of {1|node|nodes} left", all - plan.sites[site].members.nodes().len(), all))
}

pub(super) fn cells(
    plan: &Plan,
    fault: Fault,
    trials: &[&Trial],
    measures: &Measures,
) -> Vec<Cell> {
    let mut loss = loss(plan, fault, trials, measures);
    loss.details.extend(measures.violated.map(|id| phrase!("a run violates {0}", id)));
    vec![availability(plan, fault, trials, measures), loss, recovery(plan, fault, trials, measures)]
}

fn availability(plan: &Plan, fault: Fault, trials: &[&Trial], measures: &Measures) -> Cell {
    let (writers, mut others) = (usual_writers(trials), plan.survivors(fault));
    if trials.iter().any(|trial| trial.writers() != writers) {
        let runs = |site: &usize| measures.writing_runs[*site];
        let details =
            match others.iter().all(|site| runs(site) == trials.len() - measures.stalled_runs) {
                true => vec![phrase!("yes in {0} of {1|run|runs}", runs(&others[0]), trials.len())],
                false => (others.iter())
                    .map(|it| {
                        phrase!(
                            "{0}: {1} of {2|run|runs}",
                            plan.sites[*it].name,
                            runs(it),
                            trials.len()
                        )
                    })
                    .collect(),
            };
        return Cell { text: phrase!("Varies"), details, mood: Mood::Mixed };
    }
    others.retain(|site| !writers.contains(site));
    let (mood, text) = match others[..] {
        _ if writers.is_empty() => (Mood::Bad, phrase!("No")),
        [] => (Mood::Good, phrase!("Yes")),
        [site] if fault == Fault::CutOff(site) => (Mood::Mixed, phrase!("Other sites")),
        _ => (Mood::Mixed, phrase!("{0} only", names(plan, &writers))),
    };
    let both_sides = (mood == Mood::Good).then(|| phrase!("on both sides"));
    cell(mood, text, [nodes_left(plan, fault).or(both_sides), None])
}

fn gap(gap: Gap) -> Phrase {
    match gap {
        Gap::NoReads => phrase!("no read returns a write"),
        Gap::Unanswered => phrase!("reads get no answer"),
    }
}

fn loss(plan: &Plan, fault: Fault, trials: &[&Trial], measures: &Measures) -> Cell {
    let amount = |most: usize, of: fn(&Trial) -> usize| {
        let least = trials.iter().map(|it| of(it)).filter(|it| *it > 0).fold(most, usize::min);
        let number = if least < most { format!("{least}–{most}") } else { most.to_string() };
        (number, share(count(trials, |trial| of(trial) > 0), trials))
    };
    let unchecked = trials.iter().find_map(|trial| trial.gap).map(gap);
    if measures.lost > 0 {
        let (number, runs) = amount(measures.lost, |trial| trial.lost.len());
        cell(Mood::Bad, phrase!("{0} lost", number), [runs, None])
    } else if let (1.., Fault::Fails(site)) = (measures.at_risk, fault) {
        let (number, runs) = amount(measures.at_risk, |trial| trial.at_risk.len());
        let place = phrase!("stored only in {0}", plan.sites[site].name);
        let mut cell = cell(Mood::Bad, phrase!("{0} at risk", number), [runs, Some(place)]);
        cell.details.extend(unchecked);
        cell
    } else if unchecked.is_some() {
        cell(Mood::Mixed, phrase!("Unknown"), [unchecked, share(measures.unchecked_runs, trials)])
    } else {
        cell(Mood::Plain, phrase!("None"), [None, None])
    }
}

/// The sites that cannot write while others can: always, or else in some runs.
fn waiting(plan: &Plan, fault: Fault, trials: &[&Trial], measures: &Measures) -> Option<Phrase> {
    let (mut sites, runs) = (plan.survivors(fault), &measures.writing_runs);
    // The first answer has already said that a site that is cut off waits.
    sites.retain(|it| {
        runs[*it] + measures.stalled_runs < trials.len() && fault != Fault::CutOff(*it)
    });
    Some(match sites.iter().map(|site| runs[*site]).max()? {
        0 => phrase!("{0}: stalled", names(plan, &sites)),
        _ => phrase!("{0}: may stall", names(plan, &sites)),
    })
}

fn recovery(plan: &Plan, fault: Fault, trials: &[&Trial], measures: &Measures) -> Cell {
    let (stalls, waiting) = (measures.stalled_runs, waiting(plan, fault, trials, measures));
    if let Some(times) = measures.recovery_ms {
        let median = duration(times.median);
        let range = Some(range(times.min, times.max)).filter(|range| *range != median);
        let mut cell = cell(Mood::Mixed, median, [range, share(measures.paused_runs, trials)]);
        cell.details
            .extend((stalls > 0).then(|| phrase!("stalled in {0} of {1}", stalls, trials.len())));
        cell.details.extend(waiting);
        return cell;
    }
    if stalls == 0 {
        return cell(Mood::Plain, phrase!("No pause"), [waiting, None]);
    }
    let end = match (count(trials, |it| it.writers().is_empty() && !it.resumes), fault) {
        (0, Fault::Fails(site)) => phrase!("until {0} is back", plan.sites[site].name),
        (0, _) => phrase!("until the cut heals"),
        (stuck, _) if stuck == stalls => phrase!("even after the repair"),
        _ => phrase!("sometimes even after the repair"),
    };
    cell(Mood::Bad, phrase!("Stalled"), [share(stalls, trials), Some(end)])
}

/// A run's title, and its notes: at the fault, at the fault's end, at the repair and after the reads.
pub(super) fn narration(plan: &Plan, fault: Fault, trial: &Trial) -> Vec<Phrase> {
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
    vec![
        event.said(),
        match plan.writes_once() {
            true => phrase!("{0} before any value is proposed.", event),
            false => phrase!("{0} just after a write is acknowledged.", event),
        },
        headline(plan, fault, trial),
        phrase!("{0}. Have the acknowledged writes survived?", repair),
        verdict,
    ]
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
        Some(left) => phrase!("{0}, and {1}, with {2}.", event, effect, left),
        None if writers.is_empty() => phrase!("{0}, and {1}.", event, effect),
        None => phrase!("{0}, and {1}. Both sides accept writes.", event, effect),
    };
    match &trial.at_risk[..] {
        [] => sentence,
        writes => {
            phrase!("{0} Acknowledged, but on no running node: {1}.", sentence, listed(writes))
        }
    }
}
