//! Reads the programs' output, and detects when a program has finished handling its input (the end of its
//! turn).

use std::time::{Duration, Instant};

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use serde_json::Value;

use super::network::Due;
use super::process::{Output, Process};
use super::{CLOCK, Clock, Host, LAST_LINES, LOOK_EVERY, PATIENCE, Stop};
use crate::message::{Body, Message, shortened};
use crate::sentence::sentence;
use crate::trace::{Event, Kind};

/// The most lines of a program that are kept until its turn ends.
const TURN_LINES_MAX: usize = 1_000_000;

/// The number of characters after which a log line is truncated.
const LOG_CHARS_MAX: usize = 4_000;

impl Host<'_> {
    /// Waits until a program that takes the host's clock has ended its turn.
    pub(super) fn take_turn(&mut self, node: usize) -> Result<(), Stop> {
        let begun = Instant::now();
        // It may have ended its first turn while the clock was not known.
        if self.nodes[node].heard.iter().any(Output::ends_turn) {
            self.hear_all(node)?;
        }
        while self.nodes[node].has_turn {
            if (self.is_stopped)() {
                return Err(Stop::Interrupted);
            }
            if begun.elapsed() >= PATIENCE {
                let what = sentence!(
                    "long-turn",
                    "{node} took the host's clock, and did not end its turn by a `wake` within 10 s"
                );
                return Err(self.fault(node, what));
            }
            self.listen_to(node..node + 1, LOOK_EVERY)?;
        }
        Ok(())
    }

    pub(super) fn listen(&mut self, wait: Duration) -> Result<(), Stop> {
        self.listen_to(0..self.nodes.len(), wait)
    }

    /// Waits until one of these programs writes something, and processes that output.
    pub(super) fn listen_to(
        &mut self,
        nodes: std::ops::Range<usize>,
        wait: Duration,
    ) -> Result<(), Stop> {
        let mut owners = Vec::new();
        let mut pipes = Vec::new();
        for node in nodes.clone() {
            let Some(process) = &self.nodes[node].process else { continue };
            let outputs = process.outputs().map(|pipe| (pipe, PollFlags::IN));
            let input = process.has_unread().then(|| (process.input(), PollFlags::OUT));
            for (pipe, what) in outputs.chain(input) {
                owners.push(node);
                pipes.push(PollFd::from_borrowed_fd(pipe, what));
            }
        }
        let wait = Timespec { tv_sec: wait.as_secs() as _, tv_nsec: wait.subsec_nanos().into() };
        // An interruption by a signal is harmless, because the caller polls again.
        let _ = poll(&mut pipes, Some(&wait));
        let mut ready: Vec<usize> = (owners.into_iter().zip(&pipes))
            .filter(|(_, pipe)| !pipe.revents().is_empty())
            .map(|(owner, _)| owner)
            .collect();
        drop(pipes);
        ready.dedup();
        // When no program has output, there is time to check which processes have exited.
        let is_quiet = ready.is_empty();
        if is_quiet {
            ready.extend(nodes);
        }
        for node in ready {
            let Some(process) = &mut self.nodes[node].process else { continue };
            process.push();
            let outputs = if is_quiet { process.last_words() } else { process.read() };
            let is_due = match self.clock {
                Clock::Unknown(_) => false,
                // Output that arrives in pieces is handled as one turn, so that recordings are reproducible.
                Clock::Host(_) => outputs.iter().any(Output::ends_turn),
                Clock::Programs(_) => true,
            };
            let heard = &mut self.nodes[node].heard;
            heard.extend(outputs);
            if heard.len() > TURN_LINES_MAX {
                let what = sentence!(
                    "flood",
                    "{node} wrote more than {most} lines for one message",
                    most = TURN_LINES_MAX
                );
                return Err(self.fault(node, what));
            }
            if is_due {
                self.hear_all(node)?;
            }
        }
        Ok(())
    }

    /// Processes everything that a node has written, starting with its log lines.
    pub(super) fn hear_all(&mut self, node: usize) -> Result<(), Stop> {
        let mut heard = std::mem::take(&mut self.nodes[node].heard);
        heard.sort_by_key(|output| !matches!(output, Output::Log(_)));
        heard.into_iter().try_for_each(|output| self.hear(node, output))
    }

    /// Reads a node's pending log lines, so that they can be included when its error is reported.
    pub(super) fn listen_to_logs(&mut self, node: usize) {
        let mut outputs = std::mem::take(&mut self.nodes[node].heard);
        outputs.extend(self.nodes[node].process.as_mut().map(Process::read).unwrap_or_default());
        for output in outputs {
            if let Output::Log(line) = output {
                self.hear_log(node, line);
            }
        }
    }

    pub(super) fn hear(&mut self, node: usize, output: Output) -> Result<(), Stop> {
        let line = match output {
            Output::Log(line) => {
                self.hear_log(node, line);
                return Ok(());
            }
            Output::TooLong => {
                let most = crate::message::LINE_BYTES_MAX >> 20;
                let what =
                    sentence!("long-line", "{node} wrote a line of more than {most} MB", most);
                return Err(self.fault(node, what));
            }
            Output::Closed => {
                let Some(process) = &mut self.nodes[node].process else { return Ok(()) };
                let ending = process.ending();
                self.watch();
                let name = Some(self.nodes[node].name.clone());
                let why = Some(ending.clone().with("node", &"").text().trim_start().to_owned());
                self.record(Event { node: name, why, ..self.event(Kind::Exit) });
                return Err(self.fault(node, ending));
            }
            Output::Line(line) => line,
        };
        if line.trim().is_empty() {
            return Ok(());
        }
        self.nodes[node].has_spoken = true;
        let message = Message::read(&line).map_err(|what| {
            self.fault(
                node,
                sentence!("no-message", "{node} {what}", what, line = shortened(&line)),
            )
        })?;
        if &*message.dest == CLOCK && matches!(self.clock, Clock::Host(_)) {
            return self.plan_wake(node, &message);
        }
        self.check_envelope(node, &line, &message)?;
        self.say(self.nodes[node].name.clone(), message)
    }

    pub(super) fn hear_log(&mut self, node: usize, mut line: String) {
        let name = Some(self.nodes[node].name.clone());
        let view = line.starts_with("{\"view\"").then(|| serde_json::from_str::<Value>(&line).ok());
        if let Some(Some(mut said)) = view {
            let body = Some(Body::new(said["view"].take()));
            self.record(Event { node: name, body, ..self.event(Kind::View) });
            return;
        }
        if let Some((end, _)) = line.char_indices().nth(LOG_CHARS_MAX) {
            line = format!("{}…", &line[..end]);
        }
        self.record(Event { node: name, text: Some(line.clone()), ..self.event(Kind::Log) });
        let log = &mut self.nodes[node].log;
        log.push_back(line);
        if log.len() > LAST_LINES {
            log.pop_front();
        }
    }

    /// Handles the message with which a node ends its turn, and schedules a wake-up if it asks for one.
    pub(super) fn plan_wake(&mut self, node: usize, message: &Message) -> Result<(), Stop> {
        let now = self.now();
        let at = message.body.field("at");
        let it = &mut self.nodes[node];
        it.has_turn = false;
        if at.is_null() {
            it.wake = None;
            return Ok(());
        }
        let Some(at) = at.as_f64().filter(|at| at.is_finite()) else {
            let found = shortened(message.body.text());
            let what = sentence!("no-time", "{node} asked to be woken at no time: {found}", found);
            return Err(self.fault(node, what));
        };
        // A node that wants to be woken now, again and again, would keep time from passing.
        let at = ((at * 1000.0).ceil() as u64).max(now + 1000);
        if it.wake != Some(at) {
            it.wake = Some(at);
            self.network.plan(at, Due::Wake(node));
        }
        Ok(())
    }
}
