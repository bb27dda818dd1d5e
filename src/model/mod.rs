//! Plain data types that all modules share: ids, actions, client operations, and descriptions of what to
//! draw.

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
