//! One module for each command.

pub(super) mod check;
pub(super) mod explore;
pub(super) mod history;
pub(super) mod manual;
pub(super) mod nodes;
pub(super) mod run;
pub(super) mod sweep;
pub(super) mod test;
pub(super) mod trace;
pub(super) mod why;
