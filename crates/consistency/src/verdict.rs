//! The limits, progress and result of a check. A check that stops early or does not apply says so, and
//! never reports that the model holds.

use stdx::Phrase;

/// The time and memory limits of one check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of search steps. Roughly ten million take a second.
    pub steps: u64,
    /// The maximum memory for the search's visited states, in bytes.
    pub memory_bytes: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Limits { steps: 50_000_000, memory_bytes: 256 << 20 }
    }
}

/// A sequence of operations that explains their results.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Order {
    /// The client and session that sees this order; `None` if the order is common to all.
    pub viewer: Option<(u32, u32)>,
    /// Indices into `History::records`. A pending operation that is not listed never took effect.
    pub records: Vec<u32>,
}

/// The result of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The model holds. The proof is one order of all operations, or one order for each session.
    Holds(Vec<Order>),
    /// The history violates the model.
    Violated(Violation),
    /// The check reached the named limit before it could decide.
    GaveUp(&'static str),
    /// The model does not apply to this history, or the history lacks the information to decide it.
    NotApplicable(&'static str),
}

/// The evidence that a history violates a model.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Violation {
    /// The record indices of the operations that together prove the violation, in call order. The set
    /// is minimised as far as the step limit allowed.
    pub culprits: Vec<u32>,
    /// The time of the return at which the violation shows. For a short history and a real-time model
    /// this is the earliest such return; otherwise it is the culprits' last.
    pub at: u64,
    /// One sentence that explains the violation.
    pub explanation: Phrase,
    /// The longest legal prefix that the search found before it failed.
    pub longest: Order,
    /// The number of partial orders that the search tried.
    pub tried: u64,
}

impl Verdict {
    /// Whether the model holds; `None` if the check was inconclusive.
    pub fn holds(&self) -> Option<bool> {
        match self {
            Verdict::Holds(_) => Some(true),
            Verdict::Violated(_) => Some(false),
            Verdict::GaveUp(_) | Verdict::NotApplicable(_) => None,
        }
    }
}

/// The progress of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The check has not finished yet.
    Running {
        /// The number of subproblems (keys or sessions) checked so far.
        done: u32,
        /// The total number of subproblems (keys or sessions) to check.
        parts: u32,
        /// The number of partial orders that the search has tried in the current subproblem.
        tried: u64,
    },
    /// The check has finished with this verdict.
    Done(Verdict),
}
