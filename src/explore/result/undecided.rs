//! Why the searches after the first one left a property undecided, and what would decide it.

use crate::explore::states::{Evidence, Verdict, Worlds};
use crate::model::caveat::Caveat;
use crate::world::bounds::RECEIVER_MESSAGES_MAX;
use stdx::{Phrase, phrase};

/// Caveats that explain why `eventually_` functions have no verdict, and a note if liveness was checked on
/// only one schedule.
pub(super) fn open_liveness(worlds: &Worlds, evidence: &Evidence) -> Vec<Caveat> {
    let mut caveats = Vec::new();
    for (index, goal) in worlds.goals().iter().enumerate() {
        let verdict = evidence.cycles.verdicts.get(index);
        let Some(mut text) = reason(&format!("eventually_{}", goal.name), verdict) else {
            continue;
        };
        let grows = matches!(verdict, Some(Verdict::Unbounded(_) | Verdict::GrowsWithDelay(_)));
        let may_fill_network = match verdict {
            Some(it @ Verdict::Unbounded(names)) => {
                names.contains("len(messages)") || it.blames_clock()
            }
            other => other != Some(&Verdict::Constrained),
        };
        if evidence.cycles.follows_complete_search
            && may_fill_network
            && may_assume_fast_messages(worlds)
        {
            text = phrase!(
                "{0} If messages outrun timers once faults have ended, declare \
                 cluster(messages_outrun_timers=True): the search for cycles then has fewer states.",
                text
            );
        }
        let kind = if grows { "unbounded" } else { "cycles" };
        caveats.push(Caveat::gap(kind, text));
    }
    let mut scheduled = worlds.plan().properties.scheduled(worlds.origin().config());
    scheduled.liveness &= !caveats.is_empty();
    if scheduled.look_ahead() {
        let text = "Liveness was checked on one fair schedule from each state, and being true at one moment \
                    was enough.";
        caveats.push(Caveat::note("liveness", text.into()));
    }
    caveats
}

fn reason(name: &str, verdict: Option<&Verdict>) -> Option<Phrase> {
    Some(match verdict {
        Some(Verdict::Holds | Verdict::Violated) => return None,
        Some(verdict) if verdict.blames_clock() => phrase!(
            "{0} is undecided: too few states repeat while now() grows. Raise --states, or compare only \
             differences of times with constants.",
            name
        ),
        Some(Verdict::Constrained) => {
            phrase!(
                "{0} is undecided: it was true in no state within the constraint. Widen the constraint.",
                name
            )
        }
        Some(Verdict::Unbounded(growing)) => phrase!(
            "{0} is undecided: no state repeats in some runs, since these seem to grow without \
             bound: {1}. Bound them, or declare cluster(constraint=…), to get a verdict.",
            name,
            growing
        ),
        Some(Verdict::GrowsWithDelay(growing)) => phrase!(
            "{0} is undecided: these seem to grow for as long as a message is delayed: {1}. Bound them, \
             or raise --states if they have a bound.",
            name,
            growing
        ),
        Some(Verdict::TooLarge(states)) => phrase!(
            "{0} is undecided: the search for cycles ended at {1|state|states}. --states widens it.",
            name,
            states
        ),
        Some(Verdict::FewCopies) => phrase!(
            "{0} is undecided: runs with many copies of a message in flight may violate it. \
             --states widens the search, and cluster(max_copies=2) assumes a bound.",
            name
        ),
        Some(Verdict::NetworkFull) => phrase!(
            "{0} is undecided: runs with more than {1|message|messages} in flight may violate it, \
             and no search \
             tries those. cluster(max_copies=2) assumes a bound.",
            name,
            RECEIVER_MESSAGES_MAX
        ),
        Some(Verdict::Blocked) => phrase!(
            "{0} is undecided: in some runs messages are always in flight, so the declared assumptions \
             block a timer or an action for ever.",
            name
        ),
        Some(Verdict::Incomplete) | None => {
            phrase!("{0} is undecided: no search for cycles was completed.", name)
        }
    })
}

/// A caveat that makes the verdict inconclusive if the bound on equal messages in flight may have hidden runs
/// within the budget.
pub(super) fn open_copies(evidence: &Evidence) -> Option<Caveat> {
    let text = match evidence.cycles.safety {
        Some(Verdict::NetworkFull) => phrase!(
            "An action can send without end, and runs with more than {0} messages in flight were not \
             tried. cluster(max_copies=2) assumes a bound.",
            RECEIVER_MESSAGES_MAX
        ),
        _ => "An action can send without end, and runs with many copies of its message in flight were not \
              tried. --states widens an exhaustive search, and cluster(max_copies=2) assumes a bound.".into(),
    };
    evidence.lacks_copies().then(|| Caveat::gap("copies", text))
}

/// The note for a counterexample in which a timer beyond the budget overtakes a message.
pub(super) fn slow_message(worlds: &Worlds) -> Option<Caveat> {
    let text = "In this run a timer fires before a message arrives, after the faults have ended. If your \
                network rules that out, declare cluster(messages_outrun_timers=True).";
    may_assume_fast_messages(worlds).then(|| Caveat::note("delay", text.into()))
}

fn may_assume_fast_messages(worlds: &Worlds) -> bool {
    let (descriptor, design) = (worlds.origin().descriptor(), worlds.origin().config().design());
    design.is_some_and(|it| it.is_declared && !it.messages_outrun_timers())
        && !descriptor.timers.is_empty()
        && !descriptor.messages.is_empty()
}
