//! Experiments that simulate whole runs to answer one question: whether random faults break a protocol, what
//! the failure of a site costs, and how slow and stale reads are.

pub mod actions;
pub mod failures;
pub mod load;
pub mod register;
pub mod survey;
pub mod sweep;
