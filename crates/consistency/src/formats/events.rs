//! Calls and returns, put together into operations.
//!
//! All formats but our own tell events in the order in which they happened: a process calls, and
//! later the same process returns. A process does one thing at a time. Where a call ends in `:info`
//! (nobody knows what became of it) its operation stays open; a process that calls again does so in
//! another session.
//!
//! Elle's short forms are read too: transactions that return without any call in the file, and that name no
//! process. An operation precedes another by the order of the file, and also by its time; a file whose order
//! the times rule out is refused.

use std::borrow::Cow;
use std::collections::BTreeMap;

use stdx::{compact_sort, worded};

use super::coverage::Coverage;
use super::edn_json::{Timestamp, Value};
use super::error::FileError;
use super::operations::are_steps;

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// An operation is called.
    Invoke,
    /// It returned.
    Ok,
    /// It failed; what that means differs between formats.
    Fail,
    /// Nobody knows whether it took effect, or will.
    Info,
}

impl Kind {
    /// The kind of this name, such as `invoke`.
    pub(super) fn parse(name: &str) -> Option<Self> {
        match name {
            "invoke" => Some(Kind::Invoke),
            "ok" => Some(Kind::Ok),
            "fail" => Some(Kind::Fail),
            "info" => Some(Kind::Info),
            _ => None,
        }
    }
}

/// One event of a file.
#[derive(Clone)]
pub(super) struct Event<'a> {
    /// Its line.
    pub(super) line: u32,
    /// The process, by its number or name; empty if the file names none.
    pub(super) process: Cow<'a, str>,
    /// The kind.
    pub(super) kind: Kind,
    /// The function that was called, such as `read`.
    pub(super) function: Cow<'a, str>,
    /// The object, where the format names it apart from the value.
    pub(super) key: Option<Cow<'a, str>>,
    /// Argument or result.
    pub(super) value: Value<'a>,
}

/// True if a process injects faults, and so asks for nothing.
pub(super) fn is_nemesis(process: &str) -> bool {
    process.trim_start_matches(':').starts_with("nemesis")
}

/// True if a process has a name in the place of a number.
pub(super) fn is_named(process: &str) -> bool {
    process.starts_with(|c: char| !c.is_ascii_digit() && c != '-')
}

/// The end of an operation.
pub(super) enum Completion<'a> {
    /// It may take effect at any later time, or never.
    Open,
    /// It returned this at this place among the events, on this line.
    Returned {
        /// True if it said that it failed.
        is_failed: bool,
        /// The place among the events.
        position: u32,
        /// The result.
        value: Value<'a>,
        /// The line.
        line: u32,
    },
}

/// A call and its end.
pub(super) struct Pair<'a> {
    /// The event of the call.
    pub(super) call: Event<'a>,
    /// Its place among the events.
    pub(super) position: u32,
    /// The number of calls of this process that were left open before.
    pub(super) session: u32,
    /// The end.
    pub(super) completion: Completion<'a>,
}

/// A time, and the line that has it.
type Stamp = (Timestamp, u32);

/// The present operation of a process.
enum ProcessState {
    /// Nothing, in this session, since this time.
    Idle(u32, Option<Stamp>),
    /// An operation: its place among the pairs, and the latest time that its return must not precede.
    Operation(usize, Option<Stamp>),
    /// Nothing since its call on this line was left open, which ended this session.
    Crashed(u32, u32),
}

/// Puts events together as they come.
pub(super) struct Pairing<'a, 'c> {
    pub(super) coverage: &'c mut Coverage,
    pairs: Vec<Pair<'a>>,
    processes: BTreeMap<Cow<'a, str>, ProcessState>,
    events: u32,
    latest: Option<Stamp>,
    /// For each pair, the latest time up to its call.
    called: Vec<Option<Timestamp>>,
}

impl<'a, 'c> Pairing<'a, 'c> {
    pub(super) fn new(coverage: &'c mut Coverage) -> Self {
        Pairing {
            coverage,
            pairs: Vec::new(),
            processes: BTreeMap::new(),
            events: 0,
            latest: None,
            called: Vec::new(),
        }
    }

    /// Takes the next event, with its time if it has one.
    pub(super) fn add(
        &mut self,
        event: Event<'a>,
        time: Option<Timestamp>,
    ) -> Result<(), FileError> {
        let is_busy =
            matches!(self.processes.get(&event.process), Some(ProcessState::Operation(..)));
        let is_transaction = event.function == "txn" || are_steps(&event.value);
        // What has a name may report on the test; that is no operation.
        if event.kind == Kind::Info && is_named(&event.process) && !is_busy && !is_transaction {
            self.coverage.events += 1;
            return Ok(());
        }
        // The first event says whether the file is in a short form.
        if self.events == 0 && is_transaction {
            self.coverage.lacks_time = event.kind != Kind::Invoke;
            self.coverage.lacks_sessions = event.process.is_empty();
        }
        let first = self.pairs.first().map_or(&event, |pair| &pair.call);
        if event.process.is_empty() != self.coverage.lacks_sessions {
            let line = if event.process.is_empty() { event.line } else { first.line };
            return Err(FileError::expected(line, ":process", "a map without it"));
        }
        if !self.coverage.lacks_time {
            return self.pair(event, time);
        }
        if event.kind == Kind::Invoke {
            let message = worded!("process {0} returns without a call", first.process);
            return Err(FileError { line: first.line, message });
        }
        self.pair(Event { kind: Kind::Invoke, ..event.clone() }, None)?;
        self.pair(event, time)
    }

    fn pair(&mut self, event: Event<'a>, time: Option<Timestamp>) -> Result<(), FileError> {
        if let Some(time) = time.filter(|_| !self.coverage.lacks_time) {
            match self.latest {
                Some((latest, _)) if time < latest => self.coverage.inversions += 1,
                _ => self.latest = Some((time, event.line)),
            }
        }
        let position = self.events;
        self.events += 1;
        let state = self.processes.get(&event.process);
        let process = &event.process;
        let unexpected = |message| Err(FileError { line: event.line, message });
        match (event.kind, state) {
            (Kind::Invoke, None | Some(ProcessState::Idle(..) | ProcessState::Crashed(..))) => {
                let session = match state {
                    Some(ProcessState::Idle(session, _)) => *session,
                    Some(ProcessState::Crashed(_, session)) => session + 1,
                    _ => 0,
                };
                self.coverage.admit(self.pairs.len(), event.line)?;
                // Without calls, the file claims the order of each process alone.
                let before = match state {
                    Some(ProcessState::Idle(_, since)) if !process.is_empty() => {
                        self.latest.or(*since)
                    }
                    _ => self.latest,
                };
                let state = ProcessState::Operation(self.pairs.len(), before);
                self.called.push(self.latest.map(|(time, _)| time));
                self.processes.insert(event.process.clone(), state);
                self.pairs.push(Pair {
                    call: event,
                    position,
                    session,
                    completion: Completion::Open,
                });
                Ok(())
            }
            (Kind::Invoke, Some(ProcessState::Operation(..))) if process.is_empty() => {
                Err(FileError::expected(event.line, ":process", "a map without it"))
            }
            (Kind::Invoke, Some(ProcessState::Operation(open, _))) => {
                let line = self.pairs[*open].call.line;
                unexpected(worded!(
                    "process {0} calls while its call of line {1} is open",
                    process,
                    line
                ))
            }
            (_, Some(ProcessState::Crashed(line, _))) => unexpected(worded!(
                "process {0} returns, though `:info` on line {1} left its call open for ever",
                process,
                line
            )),
            (_, None | Some(ProcessState::Idle(..))) => {
                unexpected(worded!("process {0} returns without a call", process))
            }
            (kind, Some(ProcessState::Operation(open, before))) => {
                let position = self.call_after(*open, time).unwrap_or(position);
                let pair = &mut self.pairs[*open];
                if pair.call.function != event.function || pair.call.key != event.key {
                    let line = pair.call.line;
                    let (request, response) = (&pair.call.function, &event.function);
                    return unexpected(worded!(
                        "process {0} returns from `{1}`, but what it called on line {2} is `{3}`, \
                         or it is another key",
                        process,
                        response,
                        line,
                        request
                    ));
                }
                let session = pair.session;
                if kind == Kind::Info {
                    self.processes
                        .insert(event.process, ProcessState::Crashed(event.line, session));
                    return Ok(());
                }
                // A recorder may write an event a little after it took the time. But no operation can end
                // before an event that was written before it began.
                if let (Some(time), Some((before, line))) = (time, before)
                    && time < *before
                {
                    return unexpected(worded!(
                        "this operation ended before the time of line {0}, but is called behind it; \
                         sort the events by their time",
                        line
                    ));
                }
                pair.completion = Completion::Returned {
                    is_failed: kind == Kind::Fail,
                    position,
                    value: event.value,
                    line: event.line,
                };
                self.processes.insert(
                    event.process,
                    ProcessState::Idle(session, time.map(|time| (time, event.line))),
                );
                Ok(())
            }
        }
    }

    /// The place of the first call that stands before the return of an operation, but is later by its time.
    fn call_after(&self, open: usize, returned: Option<Timestamp>) -> Option<u32> {
        // A recorder that copies a call to make its return repeats the time, which then tells nothing.
        if returned <= self.called[open] {
            return None;
        }
        let first = self.called.partition_point(|called| *called <= returned);
        self.pairs.get(first).map(|pair| pair.position)
    }

    /// The operations, in the order of their calls.
    pub(super) fn finish(mut self) -> Vec<Pair<'a>> {
        if self.coverage.inversions > 0 {
            // A return that has the place of a call comes before it.
            let mut positions: Vec<(bool, &mut u32)> = Vec::new();
            for pair in &mut self.pairs {
                positions.push((true, &mut pair.position));
                if let Completion::Returned { position, .. } = &mut pair.completion {
                    positions.push((false, position));
                }
            }
            compact_sort::by_number(&mut positions, |(is_call, position)| {
                u64::from(**position) * 2 + u64::from(*is_call)
            });
            (0..).zip(positions).for_each(|(rank, (_, position))| *position = rank);
        }
        self.pairs
    }
}
