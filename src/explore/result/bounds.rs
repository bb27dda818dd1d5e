//! Builds the caveats that name the bounds which cut off runs of a search. The verdict line of the output
//! repeats them.

use stdx::conclusion::BOUND;
use stdx::{Phrase, phrase};

use crate::explore::request::budgeted_event_of;
use crate::explore::states::{Evidence, Verdict, Worlds};
use crate::model::action::{Action, ActionKind};
use crate::model::budget::BudgetedEvent;
use crate::model::caveat::Caveat;
use crate::model::cutoff::Cutoff;
use crate::world::bounds::SPAN_MS_MAX;

/// The kind of caveat for a default bound that cut off runs, if the search without that bound gave no proof.
pub(super) const DEFAULT_BUDGET: &str = "default-budget";

pub(super) fn caveats(worlds: &Worlds, evidence: &Evidence) -> Vec<Caveat> {
    let (cutoffs, mut caveats) = (evidence.cutoffs(), Vec::new());
    let mut omit = |text: Phrase| caveats.push(Caveat::note(BOUND, text));
    let declared = declared(worlds, evidence);
    if !declared.is_empty() {
        omit(phrase!("These declared bounds cut off runs: {0}.", declared.join(", ")));
    }
    if let Some(sentence) = longest_jump(worlds) {
        omit(sentence);
    }
    if cutoffs.contains(Cutoff::OldConnection) {
        let text = "No message of a stream's old connection arrived after one of its new connection; \
                    cluster(ordered=False) tries that order.";
        omit(text.into());
    }
    let goals = worlds.goals().iter().filter(|it| evidence.cycles.unfollowed.contains(&it.line));
    for goal in goals {
        omit(phrase!(
            "Beyond the budget, not all runs without faults were followed after eventually_{0} became true.",
            goal.name
        ));
    }
    let lines: Vec<String> = evidence.idle_choices().map(|line| line.to_string()).collect();
    if !lines.is_empty() && !worlds.goals().is_empty() {
        omit(phrase!(
            "No run repeats for ever an outcome of choose with which its action has no effect (lines: {0}).",
            lines.join(", ")
        ));
    }
    caveats.extend(defaults(worlds, evidence));
    caveats.extend(offers(worlds, evidence));
    caveats
}

/// The bound on the length of a clock's jump, if the search tries jumps of any length up to a bound.
pub(super) fn longest_jump(worlds: &Worlds) -> Option<Phrase> {
    let plan = worlds.plan();
    let has_jumps = worlds.origin().config().design().is_some_and(|it| it.reads_clock)
        && plan.budget.of(BudgetedEvent::Jump) > 0
        && !plan.is_narrowed(BudgetedEvent::Jump);
    let most =
        if worlds.defaults.has_default_jump { SPAN_MS_MAX } else { plan.wait_ms.min(SPAN_MS_MAX) };
    has_jumps.then(|| phrase!("A jump sets a clock ahead by up to {0} ms (--wait).", most))
}

/// The caveat for runs in which clients had used up the operations of some kind.
fn offers(worlds: &Worlds, evidence: &Evidence) -> Option<Caveat> {
    let is_default = worlds.has_default_offers();
    let is_covered = is_default && evidence.cycles.widened == Some(Verdict::Holds);
    // If the number of operations is a default too, the caveat on default bounds already names it.
    let is_named = is_default
        && evidence.lacks_widening()
        && worlds.defaults.budget.of(BudgetedEvent::Operation) > 0;
    if !evidence.cutoffs().contains(Cutoff::Offers) || is_covered || is_named {
        return None;
    }
    Some(match is_default && evidence.lacks_widening() {
        true => Caveat::gap(
            DEFAULT_BUDGET,
            "The default operations ran out, and a search with more did not end. Name them with \
             --allow."
                .into(),
        ),
        false => {
            Caveat::note(BOUND, "Each allowed operation was called at most once (--allow).".into())
        }
    })
}

/// The user's own bounds that cut off a run, each in the syntax in which it is declared.
fn declared(worlds: &Worlds, evidence: &Evidence) -> Vec<String> {
    let (plan, cutoffs) = (worlds.plan(), evidence.cutoffs());
    let kinds = BudgetedEvent::all().filter(|kind| worlds.defaults.budget.of(*kind) == 0);
    let mut all = refused(worlds, evidence, kinds);
    if let Some(design) = worlds.origin().config().design() {
        let copies = design.max_copies().filter(|_| cutoffs.contains(Cutoff::Copies));
        all.extend(copies.map(|copies| format!("max_copies={copies}")));
        let constraint = design.constraint().filter(|_| cutoffs.contains(Cutoff::Constraint));
        all.extend(constraint.map(|name| format!("constraint=\"{name}\"")));
    }
    let options = [
        ("--allow", plan.acts.iter().any(|act| budgeted_event_of(act).is_some())),
        ("--silent", plan.silent_timers != 0),
        ("--ask-leaders", plan.asks_leaders),
        ("--drop-stale", plan.is_timely),
    ];
    all.extend(options.iter().filter(|it| it.1).map(|it| it.0.to_owned()));
    all
}

/// Those of `kinds` for which some run ran out of budget, each formatted as `name=count`. A fault with a
/// budget of zero is omitted: it is not part of the model, and the report lists it as not tried.
fn refused(
    worlds: &Worlds,
    evidence: &Evidence,
    kinds: impl Iterator<Item = BudgetedEvent>,
) -> Vec<String> {
    let number = |kind: &BudgetedEvent| worlds.plan().budget.of(*kind);
    let kinds = kinds.filter(|kind| evidence.cutoffs().has_refused(*kind));
    let kinds = kinds.filter(|kind| match kind {
        BudgetedEvent::Operation => !worlds.plan().offers.is_empty(),
        _ => number(kind) > 0 || !kind.is_fault(),
    });
    kinds.map(|kind| format!("{}={}", kind.name(), number(&kind))).collect()
}

/// The caveats for the default bounds that cut off a run, and for those that a later search lifted
/// successfully.
fn defaults(worlds: &Worlds, evidence: &Evidence) -> Vec<Caveat> {
    let widened: Vec<BudgetedEvent> = worlds.defaults.widened().collect();
    let verdict = evidence.cycles.widened.as_ref();
    let is_covered =
        |kind: &BudgetedEvent| verdict == Some(&Verdict::Holds) && widened.contains(kind);
    let kinds = || BudgetedEvent::all().filter(|kind| worlds.defaults.budget.of(*kind) > 0);
    let covered: Vec<&str> = kinds().filter(is_covered).map(BudgetedEvent::name).collect();
    let open = refused(worlds, evidence, kinds().filter(|kind| !is_covered(kind))).join(", ");
    let mut caveats = Vec::new();
    if !covered.is_empty() {
        let text = phrase!(
            "No bound is declared for these events, so a further search covered any number of them: {0}.",
            covered.join(", ")
        );
        caveats.push(Caveat::note("widened", text));
    }
    if evidence.lacks_widening() && !open.is_empty() {
        let text = phrase!(
            "These default bounds cut off runs, and a search without them did not end: {0}. Declare them in \
             budget(…) or with --budget, or raise --states.",
            open
        );
        caveats.push(Caveat::gap(DEFAULT_BUDGET, text));
    } else if !open.is_empty() {
        let text = phrase!("These default bounds cut off runs: {0} (--budget sets others).", open);
        caveats.push(Caveat::note(BOUND, text));
    }
    caveats
}

/// A note that names the default operations or default budget which kept the main search from finding the run
/// with these actions.
pub(super) fn exceeded_default(worlds: &Worlds, actions: &[Action]) -> Option<Phrase> {
    let (offers, budget) = (&worlds.plan().offers, worlds.defaults.budget);
    let calls = actions.iter().filter_map(|action| match &action.kind {
        ActionKind::Invoke { operation, .. } => Some(operation),
        _ => None,
    });
    let exceeds_offers = calls.clone().any(|call| {
        calls.clone().filter(|it| *it == call).count()
            > offers.iter().filter(|it| *it == call).count()
    });
    if exceeds_offers {
        let offers: Vec<String> = offers.iter().map(ToString::to_string).collect();
        return Some(phrase!(
            "This run needs more than the default operations ({0}). To assume such a bound, name the \
             operations with --allow.",
            offers.join("; ")
        ));
    }
    (!budget.is_empty()).then(|| {
        phrase!(
            "This run was found only without the default budget ({0}). To assume such a bound, declare it \
             in budget(…) or with --budget.",
            budget.in_words()
        )
    })
}
