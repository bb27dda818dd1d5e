//! What a search did not check, and what a found run assumes. A search that finds nothing is a pass only if
//! no caveat is inconclusive.

use super::counterexample::FoundRun;
use crate::explore::request::{LIVENESS, Plan, Properties};
use crate::explore::search::Finding;
use crate::explore::states::{Evidence, Worlds};
use crate::model::action::ActionKind;
use crate::model::budget::Budget;
use crate::model::caveat::Caveat;
use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::scenario::{Step, text};
use crate::world::{Status, World};
use stdx::worded;

/// The limits of a search that has found nothing, given the evidence of all its workers.
pub fn search_caveats(worlds: &Worlds, evidence: &Evidence) -> Vec<Caveat> {
    let (origin, plan) = (worlds.origin(), worlds.plan());
    let mut caveats = unchecked(worlds);
    if plan.goal.is_empty() {
        caveats.extend(without_evidence(origin, plan.properties, evidence));
    }
    let mut coverage = evidence.coverage;
    coverage.miss(RuleSet(evidence.outlook.missed));
    caveats.extend(coverage.caveats(origin.sheet(), origin.config(), origin.rules_off_anywhere()));
    caveats.extend(idle_offers(origin, plan, evidence.offers));
    caveats.extend(assumptions(origin, plan));
    caveats
}

/// The properties that were declared or asked for, and not looked at.
fn unchecked(worlds: &Worlds) -> Vec<Caveat> {
    let (origin, plan, mut caveats) = (worlds.origin(), worlds.plan(), Vec::new());
    let name = |invariant: u8| origin.sheet().invariants[usize::from(invariant)].id;
    let ignored: Vec<&str> = worlds.ignored().iter().map(|it| name(it.invariant)).collect();
    if !ignored.is_empty() {
        let text = worded!("Already violated at the start, so ignored: {0}.", ignored.join(", "));
        caveats.push(Caveat::gap("ignored", text));
    }
    let checked = plan.properties;
    let is_checked =
        |word: &&str| checked.contains(word) || (*word == LIVENESS && checked.converged);
    let left: Vec<&str> = match plan.goal.is_empty() {
        true => {
            Properties::declared(origin.config()).names().filter(|it| !is_checked(it)).collect()
        }
        // A search for a goal checks no property.
        false => checked.names().filter(|word| !Properties::USUAL.contains(word)).collect(),
    };
    if !left.is_empty() {
        let text = worded!("These properties were not checked: {0}.", left.join(", "));
        caveats.push(Caveat::gap("unchecked", text));
    }
    caveats
}

/// The properties that no state could have violated.
fn without_evidence(origin: &World, properties: Properties, evidence: &Evidence) -> Vec<Caveat> {
    let source = origin.config().source();
    let has_liveness = source.is_some_and(|source| source.declarations.has_liveness);
    let asks_answers = properties.answered || properties.unrepaired;
    let reasons = [
        (
            properties.has_models() && (evidence.judged() == 0 || !evidence.has_telling_history),
            "No read returned in a history of several operations, so consistency was not tested.",
        ),
        (asks_answers && !evidence.outlook.has_waited, "No client ever waited for an answer."),
        (
            properties.converged && !has_liveness && !evidence.outlook.has_compared,
            "No two nodes held a copy of one key, so convergence was not tested.",
        ),
        (properties.liveness && !has_liveness, "There is no eventually_ function."),
    ];
    let reasons = reasons.into_iter().filter(|(is_so, _)| *is_so);
    let mut caveats: Vec<Caveat> =
        reasons.map(|(_, why)| Caveat::gap("no-evidence", why.into())).collect();
    if let Some(why) = evidence.undecided().next() {
        let (undecided, all) = (evidence.undecided().count(), evidence.judged());
        let text = worded!("{0} of {1} histories stayed undecided: {2}.", undecided, all, why);
        caveats.push(Caveat::gap("undecided", text));
    }
    caveats
}

/// The allowed operations and actions that were possible in no state.
fn idle_offers(origin: &World, plan: &Plan, happened: u32) -> Option<Caveat> {
    let act = |kind: &ActionKind| text::print_step(origin.sheet(), &Step::Act(kind.clone()));
    let all = plan.offers.iter().map(ToString::to_string).chain(plan.acts.iter().map(act));
    // The default operations are on offer even where the budget has none.
    let are_unasked = plan.offers == Plan::usual(origin.sheet()).offers;
    let first = if are_unasked { plan.offers.len() } else { 0 };
    let idle = all.enumerate().skip(first).filter(|(place, _)| happened >> place & 1 == 0);
    let idle: Vec<String> = idle.map(|(_, line)| line).collect();
    let text = || worded!("These allowed events never happened: {0}.", idle.join("; "));
    (!idle.is_empty()).then(|| Caveat::note("allowed", text()))
}

/// The bounds of the model that was searched.
fn assumptions(origin: &World, plan: &Plan) -> Vec<Caveat> {
    let config = origin.config();
    let kinds = Budget::words().zip(plan.budget.numbers());
    let absent: Vec<&str> =
        kinds.filter(|(_, number)| *number == 0).map(|(word, _)| word).collect();
    let size = worded!(
        "One cluster was searched (nodes: {0}, clients: {1}).",
        config.nodes,
        config.clients
    );
    let mut caveats = vec![Caveat::note("cluster", size)];
    if !absent.is_empty() {
        caveats.push(Caveat::note("budget", worded!("The budget has no {0}.", absent.join(", "))));
    }
    if plan.goal.is_empty() && plan.properties.look_ahead() {
        let text = "Liveness was checked on one fair schedule from each state, and being true at one moment \
                    was enough. Cycles that go on for ever were not searched.";
        caveats.push(Caveat::note("liveness", text.to_owned()));
    }
    if plan.reductions.dead && config.source().is_some_and(|it| it.declarations.has_obsolete) {
        let text = "The obsolete_ functions were trusted to stay true. Switch the reduction “obsolete” off \
                    to search without that assumption.";
        caveats.push(Caveat::note("obsolete", text.to_owned()));
    }
    caveats
}

/// The reasons why a counterexample to source code may be a false alarm.
pub fn run_caveats(worlds: &Worlds, run: &FoundRun) -> Vec<Caveat> {
    let (mut world, mut caveats) = (worlds.origin().clone(), Vec::new());
    if world.config().source().is_none() {
        return caveats;
    }
    // The running timers, in the order in which they were started.
    let mut started: Vec<(NodeId, TimerId)> = Vec::new();
    for action in &run.actions {
        let nodes = (0..world.config().nodes).map(NodeId);
        let running: Vec<_> =
            nodes.flat_map(|node| world.timer_ids(node).map(move |timer| (node, timer))).collect();
        started.retain(|timer| running.contains(timer));
        for timer in running {
            if !started.contains(&timer) {
                started.push(timer);
            }
        }
        if let ActionKind::Fire { node, timer } = action.kind {
            if caveats.is_empty() {
                caveats.extend(overtaken_timer(&world, &started, (node, timer)));
            }
            started.retain(|other| *other != (node, timer));
        }
        if world.apply(action).is_err() {
            return caveats;
        }
    }
    let nodes = (0..world.config().nodes).map(NodeId);
    let down: Vec<String> = nodes
        .filter(|node| world.status(*node) == Status::Down)
        .map(|node| node.to_string())
        .collect();
    let own_invariants = world.sheet().invariants.split_last().map_or(&[][..], |(_, own)| own);
    if let Finding::Violation { property, .. } = &run.finding
        && own_invariants.iter().any(|invariant| invariant.id == property)
        && !down.is_empty()
    {
        let text = worded!(
            "An invariant sees only the running nodes, and nothing on the disk of a crashed one: {0}.",
            down.join(", ")
        );
        caveats.push(Caveat::note("crashed", text));
    }
    caveats
}

/// The note for a timer that fires before a shorter one that was started earlier.
fn overtaken_timer(
    world: &World,
    started: &[(NodeId, TimerId)],
    fired: (NodeId, TimerId),
) -> Option<Caveat> {
    let span_ms = |(node, timer): (NodeId, TimerId)| {
        world.timers(node).iter().find(|info| info.timer == timer).map_or(0, |info| info.span_ms)
    };
    let name = |timer: TimerId| world.sheet().timers[usize::from(timer.0)].name;
    // Timers of one name differ by chance alone.
    let is_overtaken =
        |other: &&(NodeId, TimerId)| other.1 != fired.1 && span_ms(**other) < span_ms(fired);
    let other = *started.iter().take_while(|other| **other != fired).find(is_overtaken)?;
    let text = worded!(
        "The timer “{0}” of {1} ({2} ms) fires before “{3}” of {4} ({5} ms), which was started earlier. A \
         search fires timers in any order; in real time this needs a pause or a wrong clock.",
        name(fired.1),
        fired.0,
        span_ms(fired),
        name(other.1),
        other.0,
        span_ms(other)
    );
    Some(Caveat::note("timer-order", text))
}
