//! The start-up of nodes. They get `init` together, and may send messages before they answer it.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use stdx::stable_hash::{Purpose, draw};

use super::process::{Output, Process};
use super::{Clock, Host, LOOK_EVERY, State, Stop, milliseconds, operator};
use crate::message::shortened;
use crate::sentence::{Sentence, sentence};
use crate::trace::{Event, Kind};
use crate::workload::Workload;

/// How long after its first output a program may still opt into the host's clock. After that it is taken to
/// use real time.
const CLOCK_PATIENCE: Duration = Duration::from_millis(500);

impl Host<'_> {
    /// Starts all programs, and tells each who it is.
    pub(super) fn begin(&mut self) -> Result<(), Stop> {
        if !self.settings.offers_clock {
            self.take_real_time()?;
        }
        self.start_together((0..self.nodes.len()).collect())?;
        if matches!(self.clock, Clock::Programs(_)) {
            self.started = self.now();
            self.punctual_since = self.started;
        }
        Ok(())
    }

    /// Starts those of these nodes that are down, and waits until they are ready.
    pub(super) fn start_together(&mut self, nodes: Vec<usize>) -> Result<(), Stop> {
        let mut started = Vec::new();
        for node in nodes {
            if self.nodes[node].state == State::Down {
                self.start(node)?;
                started.push(node);
            }
        }
        let mut ready = self.request_of_all(&started, Host::init);
        if self.settings.workload == Workload::Broadcast {
            ready = ready.and_then(|()| self.request_of_all(&started, Host::topology));
        }
        // In a live run, the other nodes keep running after one node's error.
        started.iter().for_each(|node| self.nodes[*node].state = State::Up);
        ready?;
        started.into_iter().try_for_each(|node| self.tell_waiting(node))
    }

    /// Starts the program of a node.
    fn start(&mut self, node: usize) -> Result<(), Stop> {
        let command = &self.settings.command;
        let it = &mut self.nodes[node];
        let cannot = |error: &dyn std::fmt::Display| {
            let program = command.first().map(|word| word.to_string_lossy()).unwrap_or_default();
            Stop::Input(format!("{program} cannot be started: {error}"))
        };
        std::fs::create_dir_all(&it.folder).map_err(|error| cannot(&error))?;
        it.process = Some(Process::start(command, &it.folder).map_err(|error| cannot(&error))?);
        (it.state, it.has_spoken, it.has_turn, it.wake) = (State::Starting, false, false, None);
        it.has_clock_offer = !matches!(self.clock, Clock::Programs(_));
        it.log.clear();
        it.heard.clear();
        let name = it.name.clone();
        self.watch();
        self.record(Event { node: Some(name), ..self.event(Kind::Start) });
        Ok(())
    }

    fn init(&self, node: usize) -> Value {
        let names = self.settings.node_names();
        let mut request = json!({ "type": "init", "node_id": names[node], "node_ids": names });
        if self.nodes[node].has_clock_offer {
            let seed = draw(self.settings.seed, Purpose::Timer, [node as u64, self.now(), 0]) >> 32;
            request["clock"] = json!({ "now": milliseconds(self.now()), "seed": seed });
        }
        request
    }

    fn topology(&self, _: usize) -> Value {
        let count = self.nodes.len();
        let neighbours = |one: usize| -> Value {
            let others =
                (0..count).filter(|other| self.settings.topology.joins(one, *other, count));
            others.map(|other| &*self.nodes[other].name).collect()
        };
        let topology: serde_json::Map<String, Value> =
            (0..count).map(|one| (self.nodes[one].name.to_string(), neighbours(one))).collect();
        json!({ "type": "topology", "topology": topology })
    }

    /// Sends nodes a setup request that must precede client requests, and waits for all replies.
    fn request_of_all(
        &mut self,
        nodes: &[usize],
        request: fn(&Self, usize) -> Value,
    ) -> Result<(), Stop> {
        let mut asked = Vec::new();
        for &node in nodes {
            asked.push((node, self.ask(&operator(node), node, request(self, node), false)?));
        }
        let patience = Duration::from_millis(self.settings.start_ms);
        for (node, operation) in asked {
            // Each node gets its own time allowance, because many programs that start at once slow each other
            // down.
            let (begun, until) = (Instant::now(), self.now() + patience.as_micros() as u64);
            while self.clients.is_open(operation) {
                let is_over = match self.clock {
                    Clock::Host(now) => now >= until,
                    _ => begun.elapsed() >= patience,
                };
                if is_over {
                    let what = self.silence(node, self.clients.operations[operation].kind());
                    return Err(self.fault(node, what));
                }
                self.advance(until)?;
            }
        }
        Ok(())
    }

    /// The sentence about a node that has not answered a request of this kind, with the likely cause.
    fn silence(&self, node: usize, kind: &str) -> Sentence {
        let it = &self.nodes[node];
        let has_spoken = it.has_spoken || it.heard.iter().any(|it| matches!(it, Output::Line(_)));
        let sentence = match it.process.as_ref().and_then(Process::open_line) {
            Some(line) => sentence!(
                "no-newline",
                "{node} did not answer `{kind}` within {seconds} s. Its last line has no end: a newline \
                 must follow {line}",
                line = shortened(&line)
            ),
            None if has_spoken => sentence!(
                "other-lines",
                "{node} did not answer `{kind}` within {seconds} s. It has written other lines, but no \
                 {kind}_ok with the right `in_reply_to`"
            ),
            None => sentence!(
                "no-lines",
                "{node} did not answer `{kind}` within {seconds} s. It has written nothing: does it flush \
                 its output after each line?"
            ),
        };
        sentence.with("kind", &kind).with("seconds", &(self.settings.start_ms as f64 / 1000.0))
    }

    /// Reads the output of the starting programs, and chooses real or simulated time as soon as that output
    /// shows which they use.
    pub(super) fn find_clock(&mut self) -> Result<(), Stop> {
        self.listen(LOOK_EVERY)?;
        let mut all = self.nodes.iter().flat_map(|node| &node.heard);
        if all.clone().any(Output::takes_clock) {
            self.clock = Clock::Host(0);
        } else if let Clock::Unknown(since) = &mut self.clock
            && all.any(|output| !matches!(output, Output::Log(_)))
        {
            // Wait briefly for the first node's reply, so that an error common to all nodes is reported for
            // that node.
            let has_answer = self.nodes[0].heard.iter().any(Output::ends_start);
            if has_answer || since.get_or_insert_with(Instant::now).elapsed() >= CLOCK_PATIENCE {
                return self.take_real_time();
            }
        }
        Ok(())
    }

    fn take_real_time(&mut self) -> Result<(), Stop> {
        self.clock = Clock::Programs(Instant::now());
        // Recorded time stays 0 until all are ready, so that it never goes back.
        self.started = u64::MAX;
        (0..self.nodes.len()).try_for_each(|node| self.hear_all(node))
    }
}
