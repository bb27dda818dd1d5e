//! Checks the client history of a run: against the protocol's guarantee, against any consistency model, and
//! for staleness. Nothing else of the run is read.

pub mod dependencies;
mod judge;
mod lazy_judge;
pub mod predicates;
pub mod promise;
mod schedule;
mod version_order;

pub use crate::model::history::{Completion, History, OperationRecord};
pub use crate::model::staleness::{Staleness, staleness};
pub use judge::{from_run, from_world};
pub use lazy_judge::{can_judge, judge_is_ready, judge_run, set_judge};
pub(crate) use lazy_judge::{earned_verdict, lack_of_evidence};
pub use schedule::from_schedule;
