//! The interface for Rust programs. The [crate's first page](crate) has an example.
//!
//! | to | use |
//! |---|---|
//! | parse a scenario, step through it, make a link | [`Run`] |
//! | search all runs within a budget | [`Run::explore`] |
//! | test with random faults | [`Run::sweep`] |
//! | check a history against a consistency model | [`check_history`], [`Run::check_history`] |
//! | do all this with a protocol of your own | [`protocol`] |
//!
//! Scenarios, steps, search options and models are given as text, in the words of the command line. So a new
//! kind of fault or option changes no type here.

mod error;
mod history;
pub mod protocol;
mod run;
mod search;
mod sweep;

pub use crate::explore::{HandlerReport, PropertyReport, SearchReport};
pub use crate::model::caveat::Caveat;
pub use error::{Error, ErrorKind};
pub use history::{Verdict, check_history, history_conclusion};
pub use run::{Counterexample, Run, Violation};
pub use search::{Search, SearchEnd, SearchResult};
pub use stdx::conclusion::{Conclusion, Outcome, Reason};
pub use sweep::SweepResult;
