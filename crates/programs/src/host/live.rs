//! Live runs: time passes slowly enough to watch, and the user controls what happens next.

use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use serde::Deserialize;

use super::network::Flight;
use super::replay::{Move, Script};
use super::{Clock, Fault, Host, Stop};
use crate::message::Body;
use crate::steps::{self, Step};
use crate::trace::{Event, Kind};

/// The longest interval between two checks for control commands.
const TICK: Duration = Duration::from_millis(10);

/// The initial speed of the host's clock relative to real time: slow enough to watch a 10 ms message travel.
const PACE: f64 = 0.04;

/// The fastest pace that can be asked for.
const PACE_MAX: f64 = 10.0;

/// The factor by which time speeds up while no message is in flight.
const QUIET: f64 = 10.0;

/// The kinds of control command that the user of a live run can send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Deed {
    /// Executes the step in `text`, which uses the syntax of `--play`.
    Step,
    /// The message `msg` arrives at once.
    Deliver,
    /// Drops the message `msg`.
    Drop,
    /// Duplicates the message `msg`.
    Copy,
    /// Replaces the body of the message `msg` with `body`.
    Edit,
    /// Holds messages between nodes until they are delivered manually.
    Hold,
    /// Stops holding messages, and delivers those that were held.
    Release,
    /// Makes the clients send requests automatically.
    Ask,
    /// Stops the clients' automatic requests.
    Rest,
    /// Sets the speed of the host's clock to `times` the speed of real time.
    Pace,
    /// The programs start anew, and the first `events` of the run are replayed to them.
    Replay,
    /// The run ends, and is judged.
    End,
}

/// A control command from the user of a live run.
#[derive(Clone, Debug, Deserialize)]
pub struct Order {
    /// The kind of command.
    #[serde(rename = "do")]
    pub deed: Deed,
    /// The text of the step to execute.
    pub text: Option<String>,
    /// The number of the message.
    pub msg: Option<u64>,
    /// The new content of the message.
    pub body: Option<Body>,
    /// The new speed of the host's clock, as a multiple of real time.
    pub times: Option<f64>,
    /// The number of events to replay.
    pub events: Option<usize>,
}

impl Order {
    /// Creates a command without arguments.
    pub fn new(deed: Deed) -> Self {
        Order { deed, text: None, msg: None, body: None, times: None, events: None }
    }
}

/// A control command, with the callback that receives its result.
pub struct Asked {
    /// The order.
    pub order: Order,
    /// Called with `Ok` if the command was carried out, or else with the reason why not.
    pub answer: Box<dyn FnOnce(Result<(), String>) + Send>,
}

/// The state of a run that is watched.
pub(super) struct Watch {
    begun: u64,
    last: Instant,
    pace: f64,
    asks: bool,
    asked: Option<Instant>,
    /// The first error that a node made. The other nodes keep running without that node.
    fault: Option<Fault>,
}

impl Host<'_> {
    /// Drives a live run: replays `script` if there is one, then executes control commands. On a replay
    /// command it stops, and stores the script for the next run in `script`.
    pub(super) fn attend(
        &mut self,
        orders: &Receiver<Asked>,
        script: &mut Option<Script>,
    ) -> Result<(), Stop> {
        let former = script.take();
        self.journal = Some(Vec::new());
        if former.is_some() {
            let text = "The programs are started anew, and get the same messages.";
            self.record(self.event(Kind::Replay).saying("replay", text, &[]));
        }
        self.begin()?;
        let now = Instant::now();
        let begun = self.now();
        let mut watch =
            Watch { begun, last: now, pace: PACE, asks: true, asked: None, fault: None };
        let is_host = matches!(self.clock, Clock::Host(_));
        if is_host {
            self.tell_pace(PACE);
        }
        if let Some(former) = former {
            self.replay(&former, &mut watch)?;
            (watch.asks, watch.asked) = (former.asks, Some(Instant::now()));
            let deed = if is_host { Deed::Pace } else { Deed::Hold };
            self.obey(&Order { times: Some(0.0), ..Order::new(deed) }, &mut watch)?;
        }
        loop {
            // In real time, polling the programs' output already blocks, so there is no need to wait here
            // too.
            let wait = if is_host { TICK } else { Duration::ZERO };
            let asked = match orders.recv_timeout(wait) {
                Ok(asked) => Some(asked),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => return Err(Stop::Interrupted),
            };
            if let Some(Asked { order, answer }) = asked {
                if order.deed == Deed::End {
                    answer(Ok(()));
                    self.is_over = true;
                    return watch.fault.map_or(Ok(()), |fault| Err(Stop::Fault(fault)));
                }
                if order.deed == Deed::Replay {
                    answer(self.script(order.events, watch.asks).map(|made| *script = Some(made)));
                    match script {
                        Some(_) => return Err(Stop::Interrupted),
                        None => continue,
                    }
                }
                match self.obey(&order, &mut watch) {
                    Err(Stop::Input(why)) => answer(Err(why)),
                    done => {
                        answer(Ok(()));
                        self.survive(done, &mut watch)?;
                    }
                }
            }
            let passed = self.pass(&mut watch);
            self.survive(passed, &mut watch)?;
        }
    }

    /// Advances time, and sends an automatic client request if one is due.
    fn pass(&mut self, watch: &mut Watch) -> Result<(), Stop> {
        let (passed, rate) = (watch.last.elapsed().min(10 * TICK), self.settings.rate);
        watch.last = Instant::now();
        let is_still = matches!(self.clock, Clock::Host(_)) && watch.pace == 0.0;
        let every = Duration::from_secs(1000).checked_div(u32::try_from(rate).unwrap_or(u32::MAX));
        let is_due = |every| watch.asked.is_none_or(|asked| asked.elapsed() >= every);
        if watch.asks && !is_still && every.is_some_and(is_due) {
            watch.asked = Some(Instant::now());
            self.ask_freely()?;
        }
        let Clock::Host(now) = self.clock else {
            return self.advance(self.now() + TICK.as_micros() as u64);
        };
        let times = if self.network.count() == 0 { QUIET * watch.pace } else { watch.pace };
        let until = now + (passed.as_micros() as f64 * times) as u64;
        while self.network.next().is_some_and(|at| at <= until) {
            // Return regularly, so that control commands are handled even if the nodes never stop sending.
            if watch.last.elapsed() >= TICK {
                return Ok(());
            }
            self.advance(until)?;
        }
        self.advance(until)
    }

    /// If `done` is a node's error, crashes that node and records the error, so that the live run can
    /// continue.
    pub(super) fn survive(
        &mut self,
        done: Result<(), Stop>,
        watch: &mut Watch,
    ) -> Result<(), Stop> {
        let Err(Stop::Fault(fault)) = done else { return done };
        if let Some(node) = self.nodes.iter().position(|node| node.name == fault.node) {
            self.crash(node)?;
        }
        let lines = std::iter::once(&fault.sentence).chain(&fault.log);
        let text = Some(lines.map(String::as_str).collect::<Vec<_>>().join("\n"));
        self.record(Event { node: Some(fault.node.clone()), text, ..self.event(Kind::Remark) });
        watch.fault.get_or_insert(fault);
        Ok(())
    }

    fn tell_pace(&mut self, pace: f64) {
        self.record(Event { times: Some(pace), ..self.event(Kind::Pace) });
    }

    /// Stops holding messages, and schedules the held ones for delivery now.
    pub(super) fn release(&mut self) {
        if self.is_holding {
            self.is_holding = false;
            self.network.release(self.now());
            self.record(self.event(Kind::Release));
        }
    }

    /// Executes a control command. An impossible command gives `Stop::Input`.
    pub(super) fn obey(&mut self, order: &Order, watch: &mut Watch) -> Result<(), Stop> {
        self.note(|| Move::Order(order.clone()));
        match order.deed {
            Deed::Step => self.obey_step(order.text.as_deref().unwrap_or_default(), watch.begun),
            Deed::Deliver => self.message(order).map(|(number, _)| self.network.hasten(number)),
            Deed::Drop => {
                let (number, _) = self.message(order)?;
                self.network.take(number);
                self.lose(number, "dropped");
                Ok(())
            }
            Deed::Copy => self.message(order).map(|(number, flight)| self.copy(number, flight)),
            Deed::Edit => {
                let (number, _) = self.message(order)?;
                let body = order.body.clone().filter(|body| !body.kind().is_empty());
                let body = body.ok_or_else(|| {
                    Stop::Input(
                        "a message needs a field `type`, such as {\"type\": \"read\"}".to_owned(),
                    )
                })?;
                self.network.edit(number, body.clone());
                let (msg, body) = (Some(number), Some(body));
                self.record(Event { msg, body, ..self.event(Kind::Edit) });
                Ok(())
            }
            Deed::Hold => {
                if !self.is_holding {
                    self.is_holding = true;
                    self.network.hold();
                    self.record(self.event(Kind::Hold));
                }
                Ok(())
            }
            Deed::Release => {
                self.release();
                Ok(())
            }
            Deed::Ask | Deed::Rest => {
                watch.asks = order.deed == Deed::Ask;
                Ok(())
            }
            Deed::Pace => {
                let pace = order.times.filter(|times| (0.0..=PACE_MAX).contains(times));
                let pace = pace
                    .ok_or_else(|| Stop::Input(format!("expected a speed from 0 to {PACE_MAX}")))?;
                if !matches!(self.clock, Clock::Host(_)) {
                    let why = "these programs have clocks of their own, which nobody can slow down";
                    return Err(Stop::Input(why.to_owned()));
                }
                watch.pace = pace;
                self.tell_pace(pace);
                Ok(())
            }
            Deed::End | Deed::Replay => Ok(()),
        }
    }

    /// The message that an order is about.
    fn message(&self, order: &Order) -> Result<(u64, Flight), Stop> {
        let number = order.msg.unwrap_or_default();
        let flight = self.network.flight(number).cloned();
        flight
            .map(|flight| (number, flight))
            .ok_or_else(|| Stop::Input("that message is no longer on its way".to_owned()))
    }

    /// Plays a step, and records it so that a file of such lines can be played.
    fn obey_step(&mut self, text: &str, begun: u64) -> Result<(), Stop> {
        let lines = steps::parse(text, self.settings.workload, self.settings.nodes)
            .map_err(|error| Stop::Input(error.to_string()))?;
        let waits = |step: &Step| {
            matches!(step, Step::Run(_) | Step::At(_) | Step::UntilMessage(_) | Step::UntilReply(_))
        };
        if lines.iter().flat_map(|line| &line.steps).any(waits) {
            let why =
                "a step that waits belongs into a file for --play: here time passes by itself";
            return Err(Stop::Input(why.to_owned()));
        }
        for line in &lines {
            let text = Some(format!("at {} {}", self.time() / 1000, line.text));
            self.record(Event { text, ..self.event(Kind::Step) });
            let done = line.steps.iter().try_for_each(|step| self.step(begun, line, step));
            // The user has just typed this single line, so the error needs no position.
            done.map_err(|stop| match stop {
                Stop::Step(error) => Stop::Input(error.message),
                stop => stop,
            })?;
        }
        Ok(())
    }
}
