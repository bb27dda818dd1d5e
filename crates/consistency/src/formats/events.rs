//! Pairs Jepsen's call and return events into operations.
//!
//! A process has one call outstanding at a time. A call that ends in `:info` has an unknown outcome and
//! stays pending; if the process calls again, it starts a new session. Elle's short forms, which omit
//! the calls or the processes, are accepted too.
//!
//! Timestamps order the events, and the order of the file decides among equal ones. The order of a file
//! that Jepsen has numbered counts as well. A file in which the two contradict each other is rejected.

use std::borrow::Cow;
use std::collections::BTreeMap;

use stdx::{compact_sort, phrase};
use tables::Timestamp;

use super::coverage::Coverage;
use super::edn_json::Value;
use super::error::FileError;
use super::operations::are_steps;

/// The `:type` of a Jepsen event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// An operation is called.
    Invoke,
    /// The operation succeeded.
    Ok,
    /// The operation failed. Usually it did not happen, but in etcd's logs a failed compare-and-set is
    /// a result.
    Fail,
    /// The outcome is unknown: the operation may have taken effect, or may do so later.
    Info,
}

impl Kind {
    /// Parses the name of an event type, such as `invoke`.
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

/// A call or a return, as a Jepsen history records it.
#[derive(Clone)]
pub(super) struct Event<'a> {
    /// The event's line number in the file.
    pub(super) line: u32,
    /// The process, by its number or name; empty if the file names none.
    pub(super) process: Cow<'a, str>,
    pub(super) kind: Kind,
    /// The function that was called, such as `read`.
    pub(super) function: Cow<'a, str>,
    /// The key operated on, if the format has a separate field for it.
    pub(super) key: Option<Cow<'a, str>>,
    /// The argument of a call, or the result of a return.
    pub(super) value: Value<'a>,
}

/// True for Jepsen's fault-injecting process, whose events are not client operations.
pub(super) fn is_nemesis(process: &str) -> bool {
    let start = process.trim_start_matches(':').get(.."nemesis".len());
    start.is_some_and(|start| start.eq_ignore_ascii_case("nemesis"))
}

/// True if a process is identified by a name instead of a number.
pub(super) fn is_named(process: &str) -> bool {
    process.starts_with(|c: char| !c.is_ascii_digit() && c != '-')
}

/// Whether and how an operation returned.
pub(super) enum Completion<'a> {
    /// The operation never returned, so it may take effect at any later time, or never.
    Open,
    /// The operation ended with an `:ok` or `:fail` event.
    Returned {
        /// True if the return event has the type `:fail`.
        is_failed: bool,
        /// The position of the return in the order of all events.
        position: u32,
        value: Value<'a>,
        /// The line number of the return event.
        line: u32,
    },
}

/// One operation: a call event and its matching return, if any.
pub(super) struct Pair<'a> {
    pub(super) call: Event<'a>,
    /// The position of the call in the order of all events.
    pub(super) position: u32,
    /// The session number: how many earlier calls of this process never returned.
    pub(super) session: u32,
    pub(super) completion: Completion<'a>,
}

/// A timestamp, and the number of the line on which it appears.
type Stamp = (Timestamp, u32);

/// Whether a client process has a call outstanding.
enum ProcessState {
    /// No call is outstanding. Holds the session number and the timestamp of the last return.
    Idle(u32, Option<Stamp>),
    /// A call is outstanding. Holds its index in `pairs`, and a timestamp that its return must not precede.
    Operation(usize, Option<Stamp>),
    /// The last call ended with an unknown outcome. Holds the line of that event and the number of the
    /// session that it ended.
    Crashed(u32, u32),
}

/// Matches each return event with the outstanding call of its process.
pub(super) struct Pairing<'a, 'c> {
    pub(super) coverage: &'c mut Coverage,
    pairs: Vec<Pair<'a>>,
    processes: BTreeMap<Cow<'a, str>, ProcessState>,
    events: u32,
    latest: Option<Stamp>,
    /// The calls and returns from the first timestamp on, each with the index of its operation.
    timed: Vec<(Option<Timestamp>, u32, Kind)>,
}

impl<'a, 'c> Pairing<'a, 'c> {
    pub(super) fn new(coverage: &'c mut Coverage) -> Self {
        Pairing {
            coverage,
            pairs: Vec::new(),
            processes: BTreeMap::new(),
            events: 0,
            latest: None,
            timed: Vec::new(),
        }
    }

    /// Processes the file's next event, with its timestamp if it has one.
    pub(super) fn add(
        &mut self,
        event: Event<'a>,
        time: Option<Timestamp>,
    ) -> Result<(), FileError> {
        let is_busy =
            matches!(self.processes.get(&event.process), Some(ProcessState::Operation(..)));
        let is_transaction = event.function == "txn" || are_steps(&event.value);
        // An `:info` event from a named process without an outstanding call is a log message, not an
        // operation.
        if event.kind == Kind::Info && is_named(&event.process) && !is_busy && !is_transaction {
            self.coverage.events += 1;
            return Ok(());
        }
        // The first event shows whether the file omits call events or process ids, as Elle's examples do.
        if self.events == 0 && is_transaction {
            self.coverage.lacks_time = event.kind != Kind::Invoke;
            self.coverage.lacks_sessions = event.process.is_empty();
        }
        let first = self.pairs.first().map_or(&event, |pair| &pair.call);
        if event.process.is_empty() != self.coverage.lacks_sessions {
            let line = if event.process.is_empty() { event.line } else { first.line };
            return Err(FileError::expected(line, ":process", "a map without it")
                .advising("--column process=NAME"));
        }
        if !self.coverage.lacks_time {
            return self.pair(event, time);
        }
        if event.kind == Kind::Invoke {
            let message = phrase!("process {0} returns without a call", first.process);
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
                // In a file without call events, a timestamp is compared only with the previous one of
                // the same process.
                let before = match state {
                    Some(ProcessState::Idle(_, since)) if !process.is_empty() => {
                        self.latest.or(*since)
                    }
                    _ => self.latest,
                };
                let state = ProcessState::Operation(self.pairs.len(), before);
                self.timed
                    .extend(self.latest.map(|_| (time, self.pairs.len() as u32, Kind::Invoke)));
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
                unexpected(phrase!(
                    "process {0} calls while its call of line {1} is open",
                    process,
                    line
                ))
            }
            (_, Some(ProcessState::Crashed(line, _))) => unexpected(phrase!(
                "process {0} returns, though `:info` on line {1} left its call open for ever",
                process,
                line
            )),
            (_, None | Some(ProcessState::Idle(..))) => {
                unexpected(phrase!("process {0} returns without a call", process))
            }
            (kind, Some(ProcessState::Operation(open, before))) => {
                let pair = &mut self.pairs[*open];
                let has_other_key = event.key.is_some() && pair.call.key != event.key;
                if pair.call.function != event.function || has_other_key {
                    let line = pair.call.line;
                    let (request, response) = (&pair.call.function, &event.function);
                    return unexpected(phrase!(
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
                // Events may be logged slightly out of time order. But an operation cannot return
                // earlier than an event that was logged before its call.
                if let (Some(time), Some((before, line))) = (time, before)
                    && time < *before
                {
                    return unexpected(phrase!(
                        "this operation ended before the time of line {0}, but is called behind it; \
                         sort the events by their time",
                        line
                    ));
                }
                self.timed.extend(self.latest.map(|_| (time, *open as u32, kind)));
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

    /// The operations, in the order of their calls.
    pub(super) fn finish(mut self) -> Vec<Pair<'a>> {
        if self.coverage.inversions > 0 {
            self.order_by_time();
        }
        self.pairs
    }

    fn order_by_time(&mut self) {
        let (mut latest, mut own) = (None, BTreeMap::new());
        for (time, index, kind) in &mut self.timed {
            latest = latest.max(*time);
            let previous = own.entry(&*self.pairs[*index as usize].call.process).or_insert(None);
            *time = match kind {
                // Jepsen logs a call before it makes the call.
                Kind::Invoke if self.coverage.is_numbered || time.is_none() => latest,
                Kind::Invoke => (*time).max(*previous),
                // Some recorders copy the call's timestamp to the return.
                _ if *time <= *previous => latest,
                _ => *time,
            };
            *previous = *time;
        }
        compact_sort::by(&mut self.timed, |one, other| one.0.cmp(&other.0));
        for (rank, (_, index, kind)) in (self.events - self.timed.len() as u32..).zip(&self.timed) {
            let pair = &mut self.pairs[*index as usize];
            match &mut pair.completion {
                Completion::Returned { position, .. } if *kind != Kind::Invoke => *position = rank,
                _ => pair.position = rank,
            }
        }
        compact_sort::by_number(&mut self.pairs, |pair| u64::from(pair.position));
    }
}
