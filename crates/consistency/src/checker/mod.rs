//! The entry points, which choose the algorithms for a model and run them within limits.
//!
//! - [`judge`] checks a history and explains a violation; [`decide`] skips the minimisation.
//! - [`Judge`] does the same a bounded number of steps at a time.
//! - [`Checker`] checks a parsed file, and passes it only if the file could have shown a violation.

mod conclusion;
mod file_checker;
mod incremental;
mod model_check;
pub(crate) mod options;
pub(crate) mod question;

pub use file_checker::{Answered, Checker, Strongest};
pub use incremental::{Judge, decide, judge};
