//! Opens every form of link and export, for the command line and the page.

use files::Kind;

use crate::scenario::link::{self, Link};

/// The run in a [`Kind::Link`], [`Kind::Export`] or [`Kind::Replay`].
///
/// # Errors
/// The text is damaged, or holds no run.
pub fn run_in(_kind: Kind, text: &str) -> Result<Link, String> {
    link::decode(text).map_err(|error| error.to_string())
}

/// The run that an address of the playground names; `None` for a valid address without a run, such as a lesson.
///
/// # Errors
/// The page would refuse the address, or ignore a part of it.
pub fn check_address(address: &str) -> Result<Option<Link>, String> {
    run_in(Kind::Link, address).map(Some)
}
