//! The progress line at a terminal, and the interruptions of a long search.
//!
//! The first Ctrl-C ends a search between two states, so that a partial result is printed. A second one ends
//! the program.

use std::io::{IsTerminal, Write, stderr};
use std::process::exit;
use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use tokio::runtime::Builder;
use tokio::signal::ctrl_c;

use crate::memory::{self, MemoryLimit};
use consensus_playground::explore::Counts;

/// The time between two checks for an interruption.
const SLICE: Duration = Duration::from_millis(50);
const SLICE_STATES_MAX: u64 = 1 << 16;
const UPDATE_INTERVAL: Duration = Duration::from_secs(1);
/// The exit code of a program that Ctrl-C ended.
const INTERRUPTED: i32 = 130;

/// How a search ended.
pub(super) struct Waited {
    pub seconds: f64,
    /// The interruption that ended the search; `None` if it finished or reached its limit of states or depth.
    pub ended_by: Option<Interruption>,
    /// The memory limit in bytes, if there was one.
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

/// The limits that are checked while a search runs.
pub(super) struct Watch {
    /// The maximum number of states.
    pub states: u64,
    /// True for random walks, which count a state again each time they pass through it.
    pub is_walk: bool,
    pub memory: MemoryLimit,
    pub deadline: Option<Instant>,
}

impl Watch {
    /// Searches to the end, or until an interruption. `advance` searches about as many states as its argument
    /// says, and returns the counts while there is more to do.
    pub fn wait_for(&self, advance: &mut dyn FnMut(u64) -> Option<Counts>) -> Waited {
        let Watch { states: most, is_walk, memory, deadline } = self;
        let (mut line, interrupted) = (ProgressLine::new(), interrupt_flag());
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
            line.update(|seconds| {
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
        line.clear();
        Waited { seconds: line.seconds(), ended_by, memory_most: memory.bytes() }
    }
}

/// A line on standard error that is updated once a second, at a terminal and without `--quiet`.
pub(super) struct ProgressLine {
    is_shown: bool,
    start: Instant,
    last: Instant,
}

impl ProgressLine {
    pub(super) fn new() -> Self {
        let start = Instant::now();
        ProgressLine {
            is_shown: stderr().is_terminal() && !super::output::mode().is_quiet,
            start,
            last: start,
        }
    }

    /// `text` gets the seconds since the start, and is called only when an update is due.
    pub(super) fn update(&mut self, text: impl FnOnce(f64) -> String) {
        if self.is_shown && self.last.elapsed() >= UPDATE_INTERVAL {
            self.last = Instant::now();
            let _ = write!(stderr(), "\r{}; Ctrl-C ends it\x1b[K", text(self.seconds()));
        }
    }

    /// The seconds since the start.
    pub(super) fn seconds(&self) -> f64 {
        self.start.elapsed().as_secs_f64()
    }

    pub(super) fn clear(&self) {
        if self.last != self.start {
            let _ = write!(stderr(), "\r\x1b[K");
        }
    }
}

/// The flag that Ctrl-C sets. The first call installs the handler.
pub(super) fn interrupt_flag() -> &'static AtomicBool {
    static FLAG: AtomicBool = AtomicBool::new(false);
    static STARTED: Once = Once::new();
    let handle = || {
        let Ok(runtime) = Builder::new_current_thread().enable_io().build() else { return };
        runtime.block_on(async {
            while ctrl_c().await.is_ok() {
                if FLAG.swap(true, Ordering::Relaxed) {
                    exit(INTERRUPTED);
                }
            }
        });
    };
    // Without memory for a thread, Ctrl-C keeps its default effect.
    STARTED.call_once(|| drop(thread::Builder::new().spawn(handle)));
    &FLAG
}
