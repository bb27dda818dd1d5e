//! What a run shows to an observer. The interpreter is compiled once for each type of observer, so a run
//! without one pays nothing.

use super::Run;
use crate::problem::Spot;
use crate::tree::{Block, Builtin, Comprehension, Expression, Name, Place, Statement, Target};
use crate::value::Value;

/// A point in the execution.
#[derive(Clone, Copy)]
pub(crate) enum Observation<'a> {
    /// A function of the program is called with these arguments.
    Call(u16, &'a [Value]),
    /// A function of the program ends.
    Exit {
        has_failed: bool,
    },
    /// A statement begins on this line.
    Statement(u32, &'a Statement),
    /// A statement has run to its end.
    Completion(&'a Statement),
    /// The condition before this block is about to be tested.
    Elif(&'a Block),
    /// A loop is back at its first line.
    LoopHead(u32),
    /// A `for` statement has set its variables.
    Turn(&'a Target),
    /// Whether a branch is taken, a loop goes on, or an assertion holds.
    Decision(bool),
    /// The value that is assigned to a target or else returned, and its expression.
    Result(Option<&'a Target>, Option<&'a Expression>, &'a Value),
    /// An expression has been computed.
    Value(&'a Expression, &'a Value),
    /// An expression's value is used as a condition.
    Test(&'a Expression, &'a Value),
    /// The two sides of the comparison operator at this place.
    Operands(Spot, [&'a Value; 2]),
    /// A built-in function is about to iterate over this argument.
    Fold(Builtin, &'a Expression),
    /// A loop within an expression begins. The next two variants report each of its iterations and its end.
    ClauseStart,
    ClauseTurn,
    ClauseEnd,
    /// A comprehension gives a value.
    Element(&'a Comprehension, &'a Value),
    /// The field at an index is read: of the acting node, or else of the node behind a handle.
    Read(Option<u32>, u16),
    /// A field, a history variable or an object may change.
    Write,
}

/// Watches a run, and cannot change it.
pub(crate) trait Observer: Sized {
    fn observe(&self, run: &Run<'_, Self>, observation: Observation<'_>);
}

impl Observer for () {
    #[inline(always)]
    fn observe(&self, _: &Run<'_>, _: Observation<'_>) {}
}

impl<O: Observer> Run<'_, O> {
    #[inline(always)]
    pub(super) fn note(&self, observation: Observation<'_>) {
        self.observer.observe(self, observation);
    }

    /// True while a constant is computed, which Python does before any handler runs.
    pub(crate) fn is_in_constant(&self) -> bool {
        !self.computing.is_empty()
    }

    /// The index and the value of a variable of the running function.
    pub fn local(&self, name: &Name) -> Option<(usize, &Value)> {
        let Place::Local(index) = name.place else { return None };
        Some((index.into(), self.variables[self.first + usize::from(index)].as_ref()?))
    }
}
