//! A model of the concurrency control of PostgreSQL and of MySQL's InnoDB, which runs pasted SQL.
//!
//! [`Script::read`] turns text into tables and the statements of up to four connections. A [`Run`] sends
//! them to a [`Server`], one step at a time. Where a real server may choose, a step has several results, and
//! [`Outcomes`] follows them all. [`OrderSearch`] tries every order of the steps.

mod anomaly;
mod choice;
mod client;
mod clock;
mod collation;
mod expression;
mod innodb;
mod journal;
mod level;
pub mod limits;
mod lock;
mod lock_lines;
mod orders;
mod plan;
mod postgres;
mod ranges;
mod read;
mod refusal;
mod reply;
mod run;
mod schema;
mod script;
mod serial;
mod server;
mod session;
mod statement;
mod store;
mod transcript;
mod types;
mod value;
mod verdict;
mod wording;

pub use crate::anomaly::Anomaly;
pub use crate::choice::Latitude;
pub use crate::level::{Database, Isolation};
pub use crate::lock::{Extent, Lock, LockMode, LockStatus};
pub use crate::lock_lines::{LockLine, LockSpan};
pub use crate::orders::{Class, OrderSearch, Tally};
pub use crate::refusal::Refusal;
pub use crate::reply::{Failure, Reply};
pub use crate::run::{Outcomes, Run, Step};
pub use crate::script::{Edition, Script, Statement};
pub use crate::serial::Serial;
pub use crate::server::{Access, Server};
pub use crate::transcript::{Entry, Transcript};
pub use crate::value::{Number, Row, Time, Value};
pub use crate::verdict::{Facts, Mood, Verdict};
pub use crate::wording::row_text;
