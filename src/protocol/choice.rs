//! The nondeterministic choices of a handler, and what else is recorded about its execution besides its
//! effects.
//!
//! An outcome is set by the run ([`crate::model::action::ActionKind::Choose`]) or else drawn from the seed. A
//! search takes the first outcome, and calls the handler again for each of the others.

use std::sync::Arc;

use super::{Context, Definition, Protocol, TimerChange};
use crate::model::action::OUTCOMES_MAX;
use crate::model::ids::NodeId;

/// The most outcomes of a random draw on which a search branches.
pub(crate) const RANDOM_OUTCOMES_MAX: u16 = 16;

/// A choice that a handler has made.
#[derive(Clone, Debug)]
pub struct ChoiceMade {
    /// The node that made it.
    pub node: NodeId,
    /// The number of its outcomes.
    pub count: u16,
    /// The one that was taken, from zero.
    pub outcome: u16,
    /// True if no action had set the outcome.
    pub is_drawn: bool,
    /// True for a random draw, false for `choose`.
    pub is_random: bool,
    /// The line of `choose`, or zero.
    pub line: u32,
    /// The outcome in words.
    pub value: String,
    /// The first outcomes of `choose` in words.
    pub options: Vec<String>,
}

/// What was recorded while the handlers of one action ran. It is not part of the state.
#[derive(Clone, Debug, Default)]
pub(crate) struct Record {
    /// In a search, the handler of source code that ran: 0 for `on_start`, then those of messages, timers,
    /// operations and commands.
    pub handler: Option<u16>,
    pub choices: Vec<ChoiceMade>,
    /// The calls of `choose(…, fair=True)`, in a search.
    pub fair_choices: Vec<(NodeId, language::FairChoice)>,
    /// True if a choice had too many outcomes to be listed in `fair_choices`.
    pub has_large_choice: bool,
    pub printed: Vec<String>,
    /// Set by a search before a handler of source code runs, to get its `footprint`.
    pub wants_footprint: bool,
    pub footprint: Option<language::Footprint>,
    /// The lines of source code that ran, in a search.
    pub lines: Vec<u32>,
    /// The timers that source code set and stopped, in a search.
    pub timers: Vec<(NodeId, TimerChange)>,
    /// The other nodes that an action on `everyone` has read or written, in the order of their first access.
    pub accessed: Vec<NodeId>,
    /// True if an action on `everyone` has changed the fields of its own node.
    pub has_written_own: bool,
    /// The new states of the other nodes that an action on `everyone` has changed, in ascending order of
    /// node.
    pub written: Vec<(NodeId, super::Opaque)>,
    /// The step of a WebAssembly module with its hash, in a search.
    pub module_step: Option<(u64, super::Opaque)>,
}

/// The information from outside its own node that the simulator gives a handler.
#[derive(Clone, Copy)]
pub(crate) struct Oracle<'a> {
    /// The outcomes that are set for the node's next choices.
    pub outcomes: &'a [u16],
    /// The crashed nodes, if the source code calls `is_up`.
    pub down: &'a [u16],
    pub is_searched: bool,
    pub symbolic_now: Option<&'a language::Value>,
    /// How often the node has restarted.
    pub restarts: u32,
    pub definition: &'a Option<Definition>,
}

/// Enumerates combinations of choices: returns the outcomes to set for the combination that follows `made`,
/// or `None` if that was the last.
pub(crate) fn next_outcomes(made: &[ChoiceMade]) -> Option<Vec<(NodeId, u16)>> {
    let last = made.iter().rposition(|choice| choice.outcome + 1 < choice.count)?;
    let mut next: Vec<_> =
        made[..=last].iter().map(|choice| (choice.node, choice.outcome)).collect();
    next[last].1 += 1;
    Some(next)
}

impl<P: Protocol> Context<'_, P> {
    pub(crate) fn record(&mut self) -> &mut Record {
        Arc::make_mut(self.effects.record.get_or_insert_default())
    }

    /// One of `count` outcomes, from zero. `draw` gives a random word, and `name` an outcome in words.
    pub(crate) fn choose(
        &mut self,
        (count, is_random): (u128, bool),
        draw: &mut dyn FnMut(&Self) -> u64,
        name: &dyn Fn(u16) -> String,
    ) -> u64 {
        let mut drawn = |context: &Self| match (draw(context), u64::try_from(count)) {
            (word, Ok(count)) => word % count,
            (word, Err(_)) => word,
        };
        if count > if is_random { RANDOM_OUTCOMES_MAX } else { OUTCOMES_MAX }.into() {
            if self.oracle.is_searched {
                self.record().has_large_choice = true;
            }
            return drawn(self);
        }
        let (count, set) = (count as u16, self.oracle.outcomes.get(self.effects.outcomes_used));
        self.effects.outcomes_used += usize::from(set.is_some());
        let outcome = match set {
            // An edit of the source code may have left fewer outcomes.
            Some(outcome) => outcome % count,
            None if self.oracle.is_searched => 0,
            None => drawn(self) as u16,
        };
        let (node, is_drawn, value, options) = (self.me, set.is_none(), name(outcome), Vec::new());
        let made =
            ChoiceMade { node, count, outcome, is_drawn, is_random, line: 0, value, options };
        self.record().choices.push(made);
        outcome.into()
    }
}
