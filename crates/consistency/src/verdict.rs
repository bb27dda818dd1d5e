//! A checker's answer. It never answers "holds" by default: a check that stops early says which
//! limit stopped it, and one that cannot be made says why.

/// The limits of one check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Steps of search; some ten million take a second.
    pub steps: u64,
    /// Bytes of memory for what the search remembers.
    pub memory_bytes: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Limits { steps: 50_000_000, memory_bytes: 256 << 20 }
    }
}

/// Records in an order, by their places in the history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Order {
    /// The client and session whose view it is; `None` where one order is everybody's.
    pub viewer: Option<(u32, u32)>,
    /// The records. One that is open and missing never took effect.
    pub records: Vec<u32>,
}

/// The result of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The model holds, because of these orders: one for all, or one for each session.
    Holds(Vec<Order>),
    /// The model is broken.
    Violated(Violation),
    /// The check stopped at a limit, which is named, and found nothing so far.
    GaveUp(&'static str),
    /// The model does not say anything about this history, or the history not enough for the model.
    NotApplicable(&'static str),
}

/// Why a model is broken.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Violation {
    /// The operations that cannot be ordered, in the order of their calls: none of them can be
    /// left out, as far as the check could afford to try.
    pub culprits: Vec<u32>,
    /// The position of the return at which it shows: the first such return where the model respects
    /// real time and the history is short, otherwise the last of the culprits.
    pub at: u64,
    /// Why, in one sentence.
    pub explanation: String,
    /// The longest order that the search could make of the history.
    pub longest: Order,
    /// The number of partial orders tried.
    pub tried: u64,
}

impl Verdict {
    /// True if the model holds; `None` where that is not known.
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
    /// It goes on: the parts that are done, of how many, and the orders tried in the present one.
    Running {
        /// Parts done.
        done: u32,
        /// Parts in all.
        parts: u32,
        /// Orders tried in the present part.
        tried: u64,
    },
    /// It is over.
    Done(Verdict),
}
