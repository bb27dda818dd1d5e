//! Whole runs made to learn one thing: whether random faults break a protocol, what a site's failure costs,
//! and how slow and stale reads are.

pub mod actions;
pub mod failures;
pub(crate) mod load;
pub(crate) mod register;
pub mod survey;
pub mod sweep;
