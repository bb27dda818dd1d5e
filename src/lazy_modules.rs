//! The WebAssembly modules that have been loaded. Native builds contain everything; in the page each
//! protocol's code is a module of its own, fetched when the first scenario asks for it, and so is the code
//! that judges histories, reads sites or checks symmetry.

#[cfg(target_arch = "wasm32")]
pub mod frozen;
#[cfg(target_arch = "wasm32")]
pub mod subjects;

use std::cell::Cell;
use std::sync::atomic::{AtomicU64, Ordering};

/// Code that was asked for and is not there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    /// That of the protocol at this place of the registry.
    Protocol(u8),
    /// The code that judges histories.
    Judge,
}

/// The message where nobody can fetch it.
pub const NO_JUDGE: &str = "the code that checks histories has not been fetched";

/// A bit for each protocol whose code is there.
static LOADED: AtomicU64 = AtomicU64::new(if cfg!(target_arch = "wasm32") { 0 } else { u64::MAX });
/// The module that was asked for last and is not loaded: a protocol as its place and one; zero for none.
static MISSING: AtomicU64 = AtomicU64::new(0);
const JUDGE: u64 = u64::MAX;

/// True if the code of the protocol at this place of the registry is there; if not, it is noted.
pub fn is_loaded(place: u8) -> bool {
    let is_there = LOADED.load(Ordering::Relaxed) & (1 << place) != 0;
    if !is_there {
        MISSING.store(u64::from(place) + 1, Ordering::Relaxed);
    }
    is_there
}

/// Notes that the code that judges histories was asked for; the message where nobody can fetch it.
pub fn ask_for_judge() -> &'static str {
    MISSING.store(JUDGE, Ordering::Relaxed);
    NO_JUDGE
}

/// From now on the code of the protocol at this place of the registry is there.
pub fn set_loaded(place: u8) {
    LOADED.fetch_or(1 << place, Ordering::Relaxed);
}

/// The code that was asked for since the last call and is not loaded.
pub fn take_missing() -> Option<Missing> {
    match MISSING.swap(0, Ordering::Relaxed) {
        0 => None,
        JUDGE => Some(Missing::Judge),
        place => Some(Missing::Protocol((place - 1) as u8)),
    }
}

thread_local! {
    static MISSING_FILE: Cell<Option<String>> = const { Cell::new(None) };
    static MISSING_PART: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Notes that the code of a part was asked for; the message where nobody can fetch it.
pub fn ask_for_part(id: &'static str) -> &'static str {
    MISSING_PART.set(Some(id));
    "this part of the core has not been fetched"
}

/// The id of that part, if one was asked for since the last call.
#[cfg(target_arch = "wasm32")]
pub fn take_missing_part() -> Option<&'static str> {
    MISSING_PART.take()
}

/// Notes that a scenario names a user's module whose file has not been added.
pub(crate) fn ask_for_file(reference: &str) {
    MISSING_FILE.set(Some(reference.to_owned()));
}

/// The name of that module, if one was asked for since the last call.
#[cfg(target_arch = "wasm32")]
pub fn take_missing_file() -> Option<String> {
    MISSING_FILE.take()
}
