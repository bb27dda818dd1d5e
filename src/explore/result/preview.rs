//! Previews the effect of a single action, so that a user can step through the state graph manually.

use serde::Serialize;
use stdx::Phrase;

use crate::model::action::ActionKind;
use crate::world::{Refusal, World};

/// The state that an action leads to.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct After {
    /// The action, as a line of a scenario.
    pub text: Phrase,
    /// The state, as 16 hexadecimal digits: the cluster's fingerprint, without clocks.
    pub state: String,
    /// True if the action leaves the cluster's fingerprint unchanged.
    pub same: bool,
    /// The number of messages sent.
    pub sent: usize,
    /// The invariants that the action violates.
    pub violated: Vec<&'static str>,
}

/// Returns the result of an action that would happen now. Nothing changes.
///
/// # Errors
/// Why it is impossible.
pub fn after(world: &World, kind: ActionKind) -> Result<After, Refusal> {
    world.check(&kind)?;
    let text = world.describe(&kind);
    let mut next = world.clone();
    next.apply(&kind.at(world.now_ms()))?;
    let before = world.violations().len();
    let broken = next.violations().iter().skip(before);
    let invariants = next.descriptor().invariants;
    let violated =
        broken.map(|violation| invariants[usize::from(violation.invariant)].id).collect();
    let (here, there) = (world.cluster_fingerprint(), next.cluster_fingerprint());
    let sent = next.last().sent.len();
    Ok(After { text, state: format!("{there:016x}"), same: here == there, sent, violated })
}
