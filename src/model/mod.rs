//! Plain data that all rooms share: names of things, what can happen, what clients ask for, how things look.

pub mod action;
pub mod budget;
pub mod caveat;
pub(crate) mod cutoff;
pub mod history;
pub mod ids;
pub mod initial_data;
pub mod lanes;
pub mod operation;
pub mod picture;
pub mod request;
pub mod schedule;
mod sets;
pub mod sites;
pub mod staleness;
pub mod text;
pub mod view;
