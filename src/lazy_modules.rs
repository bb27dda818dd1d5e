//! The WebAssembly modules that have been loaded. Native builds contain everything; in the page each
//! protocol's code is a module of its own, fetched when the first scenario asks for it, and so is the code
//! that judges histories, reads sites or checks symmetry.

#[cfg(target_arch = "wasm32")]
pub mod frozen;
#[cfg(target_arch = "wasm32")]
pub mod subjects;

use std::cell::Cell;
use std::sync::atomic::{AtomicU64, Ordering};

/// A code module that was needed but is not loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    /// The code of the protocol at this index of the registry.
    Protocol(u8),
    /// The code that judges histories.
    Judge,
}

/// The error message for a missing history checker, shown if the caller cannot fetch it.
pub const NO_JUDGE: &str = "the code that checks histories has not been fetched";

/// A bit for each protocol whose code is there.
static LOADED: AtomicU64 = AtomicU64::new(if cfg!(target_arch = "wasm32") { 0 } else { u64::MAX });
/// The module that was needed last and is not loaded. A protocol is stored as its registry index plus one;
/// zero means none.
static MISSING: AtomicU64 = AtomicU64::new(0);
const JUDGE: u64 = u64::MAX;

/// True if the code of the protocol at this registry index is loaded. If it is not, records it as missing.
pub fn is_loaded(place: u8) -> bool {
    let is_there = LOADED.load(Ordering::Relaxed) & (1 << place) != 0;
    if !is_there {
        MISSING.store(u64::from(place) + 1, Ordering::Relaxed);
    }
    is_there
}

/// Records that the history checker is needed, and returns the error message for callers that cannot fetch
/// it.
pub fn ask_for_judge() -> &'static str {
    MISSING.store(JUDGE, Ordering::Relaxed);
    NO_JUDGE
}

/// Marks the code of the protocol at this registry index as loaded.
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

/// Records that the lazily loaded module `id` is needed, and returns the error message for callers that
/// cannot fetch it.
pub fn ask_for_part(id: &'static str) -> &'static str {
    MISSING_PART.set(Some(id));
    "this part of the core has not been fetched"
}

/// The id that was passed to `ask_for_part` since the last call, if any.
#[cfg(target_arch = "wasm32")]
pub fn take_missing_part() -> Option<&'static str> {
    MISSING_PART.take()
}

/// Notes that a scenario names a user's module whose file has not been added.
pub(crate) fn ask_for_file(reference: &str) {
    MISSING_FILE.set(Some(reference.to_owned()));
}

/// The name of the user's module whose file was found missing since the last call, if any.
#[cfg(target_arch = "wasm32")]
pub fn take_missing_file() -> Option<String> {
    MISSING_FILE.take()
}
