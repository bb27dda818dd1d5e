//! A search as somebody waits for it at a terminal: how far it is, once a second, and Ctrl-C.
//!
//! The first Ctrl-C ends the search between two states, so that what was counted is printed as a partial
//! result; a second one ends the program, as anywhere. So does the limit on memory. Where nobody looks, since
//! errors go to a file, nothing is told on the way.

use std::io::{IsTerminal, Write, stderr};
use std::process::exit;
use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use consensus_playground::explore::Counts;
use serde::{Deserialize, Serialize};
use tokio::runtime::Builder;
use tokio::signal::ctrl_c;

use crate::cli::memory::{self, MemoryLimit};

/// Between two looks at the clock and at Ctrl-C.
const SLICE: Duration = Duration::from_millis(50);
const SLICE_STATES_MAX: u64 = 1 << 16;
const TELL_EVERY: Duration = Duration::from_secs(1);
/// The exit code of a program that Ctrl-C ended.
const INTERRUPTED: i32 = 130;

/// The end of a search that was waited for.
pub(super) struct Waited {
    /// The time that it took.
    pub seconds: f64,
    /// The interruption that ended it, if it came neither to an end nor to a limit of its own.
    pub ended_by: Option<Interruption>,
    /// The most memory that it might use, in bytes, where there was a limit.
    pub memory_most: Option<u64>,
}

/// An interruption, which can end any search.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Interruption {
    CtrlC,
    Memory,
    /// Another process of the same search is gone.
    ProcessLost,
    Time,
}

/// The limits of a search that is waited for.
pub(super) struct Watch {
    /// The most states.
    pub states: u64,
    /// True if states are counted as often as a walk goes through them.
    pub is_walk: bool,
    pub memory: MemoryLimit,
    pub deadline: Option<Instant>,
}

impl Watch {
    /// Searches to the end, or until an interruption. `advance` goes on for about so many states, and returns
    /// the counts while there is more to do.
    pub fn wait_for(&self, advance: &mut dyn FnMut(u64) -> Option<Counts>) -> Waited {
        let Watch { states: most, is_walk, memory, deadline } = self;
        let (mut told, interrupted) = (ProgressLine::new(), listen());
        let mut states = 64;
        let ended_by = loop {
            let begun = Instant::now();
            let Some(counts) = advance(states) else { break None };
            if interrupted.load(Ordering::Relaxed) {
                break Some(Interruption::CtrlC);
            }
            if memory.is_reached() {
                break Some(Interruption::Memory);
            }
            if deadline.is_some_and(|deadline| Instant::now() >= deadline) {
                break Some(Interruption::Time);
            }
            states = if begun.elapsed() < SLICE { states * 2 } else { states / 2 };
            states = states.clamp(1, SLICE_STATES_MAX);
            told.tell(|seconds| {
                let seen = if *is_walk { counts.generated } else { counts.distinct };
                let rate = seen as f64 / seconds;
                let megabytes = |bytes: Option<u64>| bytes.map(|bytes| bytes / 1_000_000);
                let used = match (megabytes(memory::most_used()), megabytes(memory.bytes())) {
                    (Some(used), Some(most)) => format!(", {used} of {most} MB"),
                    _ => String::new(),
                };
                let depth = counts.depth;
                format!("{seen} of at most {most} states, depth {depth}, {rate:.0} a second{used}")
            });
        };
        told.wipe();
        Waited { seconds: told.seconds(), ended_by, memory_most: memory.bytes() }
    }
}

/// Tells how far something is, once a second, where somebody looks.
pub(super) struct ProgressLine {
    is_watched: bool,
    start: Instant,
    last: Instant,
}

impl ProgressLine {
    pub(super) fn new() -> Self {
        let start = Instant::now();
        ProgressLine { is_watched: stderr().is_terminal(), start, last: start }
    }

    /// Tells `words`, which are given the seconds since the start, if it is time.
    pub(super) fn tell(&mut self, words: impl FnOnce(f64) -> String) {
        if self.is_watched && self.last.elapsed() >= TELL_EVERY {
            self.last = Instant::now();
            let _ = write!(stderr(), "\r{}; Ctrl-C ends it\x1b[K", words(self.seconds()));
        }
    }

    /// The seconds since the start.
    pub(super) fn seconds(&self) -> f64 {
        self.start.elapsed().as_secs_f64()
    }

    /// Wipes what was told away, for the result.
    pub(super) fn wipe(&self) {
        if self.last != self.start {
            let _ = write!(stderr(), "\r\x1b[K");
        }
    }
}

/// Hears of Ctrl-C, on one thread for all who ask.
pub(super) fn listen() -> &'static AtomicBool {
    static HEARD: AtomicBool = AtomicBool::new(false);
    static STARTED: Once = Once::new();
    let hear = || {
        let Ok(runtime) = Builder::new_current_thread().enable_io().build() else { return };
        runtime.block_on(async {
            while ctrl_c().await.is_ok() {
                if HEARD.swap(true, Ordering::Relaxed) {
                    exit(INTERRUPTED);
                }
            }
        });
    };
    // Without memory for a thread, Ctrl-C ends the program as anywhere.
    STARTED.call_once(|| drop(thread::Builder::new().spawn(hear)));
    &HEARD
}
