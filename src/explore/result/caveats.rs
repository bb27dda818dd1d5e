//! What a search did not check, and what a found run assumes.

use super::bounds::exceeded_default;
use super::counterexample::FoundRun;
use super::undecided::{open_copies, open_liveness, slow_message};
use crate::explore::request::{Goal, LIVENESS, Plan, Properties, budgeted_event_of, hunts};
use crate::explore::search::Finding;
use crate::explore::states::{Evidence, Extent, STARTS_MAX, Worlds};
use crate::model::action::{ActionKind, OUTCOMES_MAX};
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::caveat::{Caveat, UNTESTED_RULES};
use crate::model::cutoff::Cutoff;
use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::protocol::choice::RANDOM_OUTCOMES_MAX;
use crate::scenario::{Expectation, Step, text};
use crate::world::{Status, World};
use stdx::{Phrase, Say, phrase};

/// The kind of caveat, and the verdict, for a `sometimes_` function that was never true.
pub(super) const UNREACHED: &str = "unreached";

/// The caveats of a search that has found nothing: what it assumed or did not check. `evidence` is merged
/// from all its workers.
pub fn search_caveats(worlds: &Worlds, evidence: &Evidence) -> Vec<Caveat> {
    let (origin, plan) = (worlds.origin(), worlds.plan());
    let mut caveats = unchecked(worlds);
    if plan.goal.is_empty() {
        caveats.extend(without_evidence(origin, plan.properties, evidence));
        caveats.extend(without_requests(origin, evidence));
        caveats.extend(unreached(origin, evidence));
        caveats.extend(untested_asserts(origin, evidence).filter(|_| plan.properties.invariants));
        caveats.extend(open_liveness(worlds, evidence));
    }
    let mut coverage = evidence.coverage;
    coverage.miss(RuleSet(evidence.outlook.missed));
    caveats.extend(coverage.caveats(
        origin.descriptor(),
        origin.config(),
        origin.rules_off_anywhere(),
    ));
    caveats.extend(known_violation(worlds).filter(|_| plan.goal.is_empty()));
    if let [Goal::Leaders(1) | Goal::Expect(Expectation::Leader(Some(_)))] = plan.goal[..] {
        // The search asks whether a leader can be elected, so “no election” is its answer, not a caveat.
        caveats.retain(|caveat| caveat.kind != "no-election");
    }
    if origin.step() > 0 && !evidence.has_transition {
        let text = "No event was possible after the steps of the scenario.";
        caveats.push(Caveat::gap("handlers", text.into()));
    }
    caveats.extend(missing_faults(origin, plan, evidence));
    caveats.extend(idle_offers(origin, plan, evidence.offers));
    caveats.extend(assumptions(origin, plan));
    caveats.extend(abstractions(origin, plan, evidence));
    caveats.extend(failed_constraint(origin, evidence));
    caveats.extend(super::bounds::caveats(worlds, evidence));
    if worlds.dead_end_steps.get().is_some() {
        let text = "Some runs come to an end. To check that the work is done by then, use an \
                    `eventually_` function.";
        caveats.push(Caveat::note("dead-end", text.into()));
    }
    caveats
}

/// A caveat that makes the verdict inconclusive if the search used the default budget, and a switched-off
/// rule has a known counterexample that the search did not find.
fn known_violation(worlds: &Worlds) -> Option<Caveat> {
    let (origin, plan) = (worlds.origin(), worlds.plan());
    let (descriptor, off) = (origin.descriptor(), origin.rules_off_anywhere());
    let is_default = !plan.budget.is_empty() && plan.budget == worlds.defaults.budget;
    if !is_default || off == RuleSet::default() || !plan.properties.invariants {
        return None;
    }
    hunts().ok()?.iter().filter(|hunt| hunt.is_about_config(descriptor, origin.config())).find_map(|hunt| {
        let property = descriptor.invariants.iter().find(|it| Some(it.id) == hunt.property)?;
        let text = phrase!(
            "Without the rule {0}, a known run beyond the default budget or on another cluster violates {1}. \
             Search for it with --counterexample {0}, or declare a budget.",
            hunt.rule,
            property.id
        );
        off.contains(descriptor.rule(hunt.rule)?).then(|| Caveat::gap(UNTESTED_RULES, text))
    })
}

/// Caveats for the properties that were declared or requested but not checked.
fn unchecked(worlds: &Worlds) -> Vec<Caveat> {
    let (origin, plan, mut caveats) = (worlds.origin(), worlds.plan(), Vec::new());
    let name = |invariant: u8| origin.descriptor().invariants[usize::from(invariant)].id;
    let ignored: Vec<&str> = worlds.ignored().iter().map(|it| name(it.invariant)).collect();
    if !ignored.is_empty() {
        let text = phrase!("Already violated at the start, so ignored: {0}.", ignored.join(", "));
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
        let text = phrase!("These properties were not checked: {0}.", left.join(", "));
        caveats.push(Caveat::gap("unchecked", text));
    }
    caveats
}

/// Caveats for properties that held only vacuously, because no state could have violated them, and for
/// histories whose consistency check stayed undecided.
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
        let text =
            phrase!("{0} of {1|history|histories} stayed undecided: {2}.", undecided, all, why);
        caveats.push(Caveat::gap("undecided", text));
    }
    caveats
}

fn untested_asserts(origin: &World, evidence: &Evidence) -> Option<Caveat> {
    let lines = origin.config().code()?.program().untested_asserts(&evidence.lines);
    let lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
    let text = || phrase!("No assert ran (lines: {0}).", lines.join(", "));
    (!lines.is_empty()).then(|| Caveat::gap("assertions", text()))
}

/// The caveat for a search in which no client sent a request, so that only elections and view changes were
/// tested. It makes the verdict inconclusive for a built-in protocol that has neither.
fn without_requests(origin: &World, evidence: &Evidence) -> Option<Caveat> {
    let (descriptor, config) = (origin.descriptor(), origin.config());
    if descriptor.operations.is_empty()
        || evidence.coverage.has_requests()
        || !config.disks.is_empty()
    {
        return None;
    }
    // A protocol that counts terms, ballots, views or epochs has leader changes that can be tested.
    let has_leaders = ["term", "ballot", "view", "epoch"].contains(&descriptor.period);
    let text =
        "No client sent a request, so the properties of the data were not tested.".to_owned();
    let inconclusive = config.definition.is_none() && !has_leaders && origin.step() == 0;
    Some(Caveat { kind: "no-requests", text: text.into(), inconclusive })
}

/// The caveat for faults that the budget allows but that were possible in no state.
fn missing_faults(origin: &World, plan: &Plan, evidence: &Evidence) -> Option<Caveat> {
    // In a model with `action_` functions, `retries` only bounds the copies of a message, so it need not be
    // spent.
    let has_actions = origin.config().design().is_some_and(|design| design.actions > 0);
    let missing: Vec<&str> = BudgetedEvent::all()
        .filter(|kind| kind.is_fault() && !(has_actions && *kind == BudgetedEvent::Retry))
        .filter(|kind| plan.budget.of(*kind) > 0 && evidence.events >> *kind as u8 & 1 == 0)
        .map(BudgetedEvent::name)
        .collect();
    let text = match missing[..] {
        [] => return None,
        ["disks"] if plan.budget.of(BudgetedEvent::Crash) == 0 => {
            "No disk was lost, because only a crashed node can lose one; add crashes=1 to the \
                budget."
                .into()
        }
        _ => phrase!("These declared faults happened in no run: {0}.", missing.join(", ")),
    };
    Some(Caveat::gap("missing-fault", text))
}

/// The caveat for allowed operations and actions that were possible in no state. `happened` has a bit for
/// each one that some run used.
fn idle_offers(origin: &World, plan: &Plan, happened: u32) -> Option<Caveat> {
    let act = |kind: &ActionKind| text::print_step(origin.descriptor(), &Step::Act(kind.clone()));
    let all = plan.offers.iter().map(Say::said).chain(plan.acts.iter().map(act));
    // Skip the default operations, since the plan lists them even if the budget allows no operation.
    let first = if plan.has_usual_offers(origin.descriptor()) { plan.offers.len() } else { 0 };
    let idle = all.enumerate().skip(first).filter(|(place, _)| happened >> place & 1 == 0);
    let idle: Vec<Phrase> = idle.map(|(_, line)| line).collect();
    let text =
        || phrase!("These allowed events never happened: {0}.", Phrase::join(idle.clone(), "; "));
    let inconclusive = (plan.offers.len()..).zip(&plan.acts).any(|(place, act)| {
        happened >> place & 1 == 0 && budgeted_event_of(act).is_some_and(BudgetedEvent::is_fault)
    });
    (!idle.is_empty()).then(|| Caveat { kind: "allowed", text: text(), inconclusive })
}

/// A caveat for each `sometimes_` function that was never true.
fn unreached(origin: &World, evidence: &Evidence) -> Vec<Caveat> {
    let all = origin.config().design().into_iter().flat_map(|design| &design.sometimes);
    let caveat = |property: &language::Handler| {
        let name = format!("sometimes_{}", property.name);
        Caveat::gap(
            UNREACHED,
            match evidence.failures.iter().find(|(line, _)| *line == property.line) {
                Some((_, why)) => {
                    phrase!("{0} was true in no state, and failed in some: {1}.", name, why)
                }
                None => phrase!("{0} was true in no state.", name),
            },
        )
    };
    all.filter(|property| !evidence.reached.contains(&property.line)).map(caveat).collect()
}

/// The caveat for a state constraint whose function raised an error. That counts as false, and so may cut off
/// runs that the user wanted.
fn failed_constraint(origin: &World, evidence: &Evidence) -> Option<Caveat> {
    let constraint = origin.config().constraint()?;
    let (_, why) = evidence.failures.iter().find(|(line, _)| *line == constraint.line)?;
    let text = phrase!("The constraint {0} failed in some states: {1}.", constraint.name, why);
    Some(Caveat::gap("constraint", text))
}

/// Caveats for the cases in which the search tried only a finite sample of infinitely many, or too many,
/// possibilities.
fn abstractions(origin: &World, plan: &Plan, evidence: &Evidence) -> Vec<Caveat> {
    let mut caveats = Vec::new();
    caveats.extend(origin.config().module().map(|_| evidence.digests.caveat()));
    if let Some(growing) = &evidence.cycles.growing {
        let text = phrase!(
            "The search cannot end: no state repeats in some runs, since these seem to grow without bound: \
             {0}. Bound them, or declare cluster(constraint=…), to get a verdict.",
            growing
        );
        caveats.push(Caveat::gap("unbounded", text));
    }
    if evidence.cutoffs().contains(Cutoff::Outcomes) {
        let text = phrase!(
            "A range was too large to try every outcome. The limits are {0} outcomes of a random draw, \
             {1} of all choices in one step, and {2} initial states. Choose in several steps.",
            RANDOM_OUTCOMES_MAX,
            OUTCOMES_MAX,
            STARTS_MAX
        );
        caveats.push(Caveat {
            kind: "sampled",
            text,
            inconclusive: evidence.lacks_outcomes(origin),
        });
    }
    caveats.extend(open_copies(evidence));
    caveats.extend(clock(origin, plan, evidence));
    caveats
}

/// Caveats for the points in time that the search did not try, if the protocol reads the clock.
fn clock(origin: &World, plan: &Plan, evidence: &Evidence) -> Vec<Caveat> {
    let config = origin.config();
    if !config.declares(|it| it.reads_clock) {
        return Vec::new();
    }
    if !evidence.has_time_passed {
        let text = "now() never advanced. Give the budget timers, waits or jumps.";
        return vec![Caveat::gap("clock", text.into())];
    }
    if config.code().is_none() {
        let text = phrase!(
            "The clock advanced only to the due times of timers, or by {0} ms with a wait or a jump.",
            plan.wait_ms
        );
        return vec![Caveat::note("clock", text)];
    }
    let text = |gap: Cutoff| match gap {
        Cutoff::ExactTime => phrase!(
            "The code needs the exact value of a time, as in a text, a reply, an index or a product of \
             times. Only the earliest moment and one {0} ms later were tried; --wait tries another.",
            plan.wait_ms
        ),
        Cutoff::ComplexTime => phrase!(
            "The comparisons with now() have too many cases, so some times were not tried. Bound the loops \
             that depend on a time, or give the budget fewer than {0} waits.",
            plan.budget.of(BudgetedEvent::Wait).max(1)
        ),
        _ => phrase!(
            "A comparison with now() changes only after {0} ms, where the clock ends. Use shorter times, or \
             None for “never”.",
            crate::world::bounds::CLOCK_MS_MAX
        ),
    };
    let gaps = [Cutoff::ExactTime, Cutoff::ComplexTime, Cutoff::LateTime].into_iter();
    let gaps = gaps.filter(|gap| evidence.cutoffs().contains(*gap));
    gaps.map(|gap| Caveat::gap("clock", text(gap))).collect()
}

pub(super) fn cluster_size(origin: &World) -> Phrase {
    let config = origin.config();
    let clients = if origin.descriptor().operations.is_empty() { 0 } else { config.clients };
    phrase!("One cluster was searched (nodes: {0}, clients: {1}).", config.nodes, clients)
}

/// The names of the kinds of event that apply to the protocol but have a budget of zero.
pub(super) fn absent_kinds(origin: &World, plan: &Plan) -> Vec<&'static str> {
    let (descriptor, config) = (origin.descriptor(), origin.config());
    let applies = |word: &&str| match (config.design().filter(|design| design.is_declared), *word) {
        (Some(_), "operations" | "retries" | "give-ups") => !descriptor.operations.is_empty(),
        (Some(_), "timers") => !descriptor.timers.is_empty(),
        (Some(design), "commands") => descriptor.commands.len() > design.actions,
        (Some(design), "waits") => design.reads_clock,
        (Some(design), "jumps") => design.reads_clock || design.has_ordered_timers,
        (Some(_), "liars") => config.has_lies(),
        _ => true,
    };
    let kinds = Budget::words().zip(plan.budget.numbers());

    kinds.filter(|(_, number)| *number == 0).map(|(word, _)| word).filter(applies).collect()
}

pub(super) fn absent_in_words(absent: &[&str]) -> Option<Phrase> {
    let names: Vec<&str> =
        absent.iter().filter_map(|word| Some(BudgetedEvent::of_word(word)?.name())).collect();
    (!names.is_empty()).then(|| phrase!("The budget has no {0}.", names.join(", ")))
}

/// Notes on what the search assumed: the cluster size, the kinds of event without budget, and that the
/// `obsolete_` functions can be trusted.
fn assumptions(origin: &World, plan: &Plan) -> Vec<Caveat> {
    let config = origin.config();
    let mut caveats = vec![Caveat::note("cluster", cluster_size(origin))];
    caveats.extend(
        absent_in_words(&absent_kinds(origin, plan)).map(|text| Caveat::note("budget", text)),
    );
    if plan.reductions.dead && config.source().is_some_and(|it| it.declarations.has_obsolete) {
        let text = "The obsolete_ functions were trusted to stay true. Switch the reduction “obsolete” off \
                    to search without that assumption.";
        caveats.push(Caveat::note("obsolete", text.into()));
    }
    caveats
}

/// The reasons why a counterexample to a user-defined protocol may be a false alarm.
pub fn run_caveats(worlds: &Worlds, run: &FoundRun) -> Vec<Caveat> {
    let (mut world, mut caveats) = (worlds.origin().clone(), Vec::new());
    let Some(program) = worlds.origin().config().code().map(|code| code.program()) else {
        return caveats;
    };
    caveats.extend(world.config().ignored_directives());
    let (mut left, mut has_slow_message) = (Some(worlds.plan().budget), false);
    let is_widened = worlds.of_finding().variant.extent == Extent::Widened;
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
            left = left.and_then(|left| left.less(BudgetedEvent::Timer));
            has_slow_message |= left.is_none() && !is_widened && world.envelopes().next().is_some();
            if caveats.is_empty() && !program.design().has_ordered_timers {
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
    let beyond = match worlds.of_finding().variant.extent {
        Extent::Widened => exceeded_default(worlds, &run.actions),
        Extent::WholeGraph => Some(
            "This run goes beyond the budget: after the faults, timers and waits cost nothing, and an \
             eventually_ function must become true again and again.".into(),
        ),
        _ => (left.is_none() && worlds.is_design() && run.loop_start().is_none()).then(|| {
            "This run has more timers than the budget: the check of liveness came upon it.".into()
        }),
    };
    caveats.extend(beyond.map(|text| Caveat::note("beyond-budget", text)));
    let heals = run.actions.iter().any(|action| action.kind == ActionKind::HealAll);
    if heals
        && world.config().has_streams()
        && !worlds.origin().has_cuts()
        && worlds.plan().budget.of(BudgetedEvent::Cut) == 0
    {
        let text = "At “heal” a broken stream reconnects, which costs nothing, like every repair.";
        caveats.push(Caveat::note("beyond-budget", text.into()));
    }
    caveats.extend(slow_message(worlds).filter(|_| has_slow_message));
    let sees_running_alone = |it: &language::Handler| {
        !(it.inputs.is_empty() || it.reads_everyone() || it.reads_messages() || it.reads_before())
    };
    let mut own = world.descriptor().invariants.iter().zip(&program.invariants);
    if let Finding::Violation { property, .. } = &run.finding
        && own.any(|(invariant, function)| invariant.id == property && sees_running_alone(function))
        && !down.is_empty()
    {
        let text = phrase!(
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
    let name = |timer: TimerId| world.descriptor().timers[usize::from(timer.0)].name;
    // Timers with the same name differ in duration only by random variation, so they may overtake each other.
    let is_overtaken =
        |other: &&(NodeId, TimerId)| other.1 != fired.1 && span_ms(**other) < span_ms(fired);
    let other = *started.iter().take_while(|other| **other != fired).find(is_overtaken)?;
    let text = phrase!(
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
