//! The entry point for checking a run's history. The page loads the checker's code on first use, so all
//! callers go through this module. Native builds always contain the checker.

use std::sync::OnceLock;

use super::judge::from_world;
use crate::lazy_modules::{NO_JUDGE, ask_for_judge};
use crate::world::World;
use consistency::{Limits, Model, Verdict, judge};

/// The limits of checking a run's history: the page waits for the result.
const RUN_LIMITS: Limits = Limits { steps: 5_000_000, memory_bytes: 64 << 20 };

/// The entry points of the lazily loaded history checker.
struct Judge {
    verdict: fn(&World, Model) -> Result<Verdict, &'static str>,
    lack: fn(&World) -> Option<&'static str>,
}

static JUDGE: OnceLock<&Judge> = OnceLock::new();

/// Judges what clients saw of a run up to the present moment.
///
/// # Errors
/// Why such a history cannot be judged.
pub fn judge_run(world: &World, model: Model) -> Result<Verdict, &'static str> {
    match judge_of_runs() {
        Some(judge) => (judge.verdict)(world, model),
        None => Err(NO_JUDGE),
    }
}

/// The reason why a run's client history is no evidence that a consistency model holds, by the rule for
/// recorded histories; `None` if it is evidence.
pub(crate) fn lack_of_evidence(world: &World) -> Option<&'static str> {
    judge_of_runs().map_or(Some(NO_JUDGE), |judge| (judge.lack)(world))
}

/// As [`judge_run`], by the rules for recorded histories: a model holds only on evidence, and one whose own
/// check does not apply holds if the history is linearizable.
pub(crate) fn earned_verdict(world: &World, model: Model) -> Result<Verdict, &'static str> {
    let mut verdict = judge_run(world, model)?;
    if matches!(verdict, Verdict::NotApplicable(_))
        && Model::Linearizable.implies(model)
        && let holds @ Verdict::Holds(_) = judge_run(world, Model::Linearizable)?
    {
        verdict = holds;
    }
    Ok(match verdict {
        Verdict::Holds(_) => lack_of_evidence(world).map_or(verdict, Verdict::NotApplicable),
        _ => verdict,
    })
}

/// True if the history checker's code is available.
pub fn can_judge() -> bool {
    judge_of_runs().is_some()
}

/// Checks that the history checker's code is loaded.
///
/// # Errors
/// A message that it is not loaded. The request for it is recorded, so that the page can fetch it.
pub fn judge_is_ready() -> Result<(), &'static str> {
    if can_judge() { Ok(()) } else { Err(ask_for_judge()) }
}

/// Registers the history checker as loaded. This is the only place in the page's core that refers to the
/// checker's code.
pub fn set_judge() {
    // Without `black_box`, the optimiser would call the checker directly, and every part would contain it.
    JUDGE.get_or_init(|| std::hint::black_box(&Judge { verdict: judged, lack }));
}

fn judge_of_runs() -> Option<&'static Judge> {
    #[cfg(not(target_arch = "wasm32"))]
    set_judge();
    JUDGE.get().copied()
}

fn judged(world: &World, model: Model) -> Result<Verdict, &'static str> {
    let (history, object) = from_world(world)?;
    Ok(judge(&history, object, model, RUN_LIMITS))
}

fn lack(world: &World) -> Option<&'static str> {
    from_world(world).map_or_else(Some, |(history, _)| history.lack_of_evidence())
}
