//! The host: runs programs as nodes, carries their messages, and sends the clients' requests.
//!
//! It is single-threaded. Time is real time, or the host's simulated time if the programs opt into its clock
//! (docs/programs.md). In that case one program at a time has its turn, and the same seed gives the same run.

mod clients;
mod delivery;
mod envelope;
mod finish;
mod hear;
mod live;
mod network;
mod play;
mod process;
mod replay;
mod report;
mod start;

use std::collections::{BTreeMap, VecDeque};
use std::path::PathBuf;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use self::clients::Clients;
use self::delivery::Oddity;
pub use self::live::{Asked, Deed, Order};
use self::network::{Due, Network};
use self::process::{Keeper, Output, Process};
use self::replay::{Entry, Move};
pub use self::report::{Fault, Report, Stop};
use crate::faults;
use crate::message::{Body, Message, Name};
use crate::sentence::{Sentence, sentence};
use crate::services::Services;
use crate::settings::Settings;
use crate::trace::{EVENTS_MAX, Event, Kind};
use crate::workload::{Judgement, Operation};

/// The time that a program with the host's clock may take to end its turn.
const PATIENCE: Duration = Duration::from_secs(10);

/// The longest wait before the host checks whether it should stop.
const LOOK_EVERY: Duration = Duration::from_millis(50);

/// The lag behind schedule, in microseconds, from which the host immediately reports that it is too slow.
const BEHIND: u64 = 100_000;

/// The number of log lines that are included when a node's error is reported.
const LAST_LINES: usize = 10;

/// The address at which nodes ask to be woken.
const CLOCK: &str = "clock";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// Its program runs, and has not got `init` yet.
    Starting,
    /// It has got `init`, and is not ready for clients yet.
    Initialising,
    Up,
    Paused,
    Down,
}

/// A node, and the program that runs as it.
struct Node {
    name: Name,
    state: State,
    process: Option<Process>,
    folder: PathBuf,
    /// Messages that arrived while the node could not receive them, with their numbers.
    waiting: Vec<(u64, Message)>,
    /// The output that the node has written during its current turn.
    heard: Vec<Output>,
    /// The last lines of its log.
    log: VecDeque<String>,
    /// When it wants to be woken, in microseconds of the host's clock.
    wake: Option<u64>,
    /// True if the host waits for it to end its turn.
    has_turn: bool,
    /// True if it has written anything to standard output.
    has_spoken: bool,
    /// True if its `init` offers the host's clock, and has no answer yet.
    has_clock_offer: bool,
    /// The kinds of warning that have already been reported for this node.
    oddities: Vec<Oddity>,
}

/// The source of time in a run.
enum Clock {
    /// No program has chosen a clock yet. Output is buffered meanwhile; the value is when the first output
    /// came, if any has.
    Unknown(Option<Instant>),
    /// Real time, measured from this instant: the programs use their own clocks.
    Programs(Instant),
    /// The host's simulated time, in microseconds.
    Host(u64),
}

/// The state of one run: its nodes, network, services, clients and clock.
struct Host<'a> {
    settings: &'a Settings,
    nodes: Vec<Node>,
    /// Dropped after the nodes, which end their programs themselves.
    keeper: Keeper,
    network: Network,
    services: Services,
    clients: Clients,
    clock: Clock,
    /// The time by which all programs had started, in a real-time run. Reported times count from here.
    started: u64,
    /// The nodes that `$names` of steps stand for.
    named: BTreeMap<String, usize>,
    /// True in the final phase of a run: clients send no more automatic requests, and no message is lost at
    /// random.
    is_over: bool,
    /// True if messages between nodes are held until the user delivers or releases them.
    is_holding: bool,
    /// When clients ask next, in microseconds.
    next_ask: u64,
    events: usize,
    messages: u64,
    /// The number of messages among nodes and services, that is, not from or to a client.
    between: u64,
    /// The number of lost messages. The next two fields count those lost at random and on a cut link.
    lost: u64,
    lost_by_chance: u64,
    lost_by_cut: u64,
    /// The faults that were injected.
    injected: Vec<faults::Fault>,
    /// The translatable form of each reason to stop that has come up. A `Stop` holds only the English text.
    stops: Vec<Judgement>,
    late: u64,
    /// The time since which the host has followed its schedule. Events due earlier were moved manually, and
    /// do not count as late.
    punctual_since: u64,
    /// The log of a live run's decisions and messages, from which the run can be replayed.
    journal: Option<Vec<Entry>>,
    /// The number of events up to which the journal is complete.
    replayable: usize,
    observe: &'a mut dyn FnMut(&Event),
    is_stopped: &'a dyn Fn() -> bool,
}

/// Runs programs as the settings say. `observe` is called with every event as it happens; the run ends early
/// when `is_stopped` returns true.
pub fn run(
    settings: &Settings,
    observe: &mut dyn FnMut(&Event),
    is_stopped: &dyn Fn() -> bool,
) -> Report {
    run_with(settings, None, observe, is_stopped)
}

/// Like `run`, but the commands from `orders` control the run until one of them ends it. A `Replay` event
/// restarts the run, and the report is that of the last run.
pub fn live(
    settings: &Settings,
    orders: &std::sync::mpsc::Receiver<Asked>,
    observe: &mut dyn FnMut(&Event),
    is_stopped: &dyn Fn() -> bool,
) -> Report {
    run_with(settings, Some(orders), observe, is_stopped)
}

/// Runs the programs: as a live run if `orders` is given, otherwise as the settings say.
pub(crate) fn run_with(
    settings: &Settings,
    orders: Option<&std::sync::mpsc::Receiver<Asked>>,
    observe: &mut dyn FnMut(&Event),
    is_stopped: &dyn Fn() -> bool,
) -> Report {
    let mut script = None;
    loop {
        let report = led(settings, observe, is_stopped, |host| match orders {
            Some(orders) => host.attend(orders, &mut script),
            None => host.begin().and_then(|()| host.play()),
        });
        if script.is_none() {
            return report;
        }
    }
}

/// Performs one run from setup to verdict. `lead` drives the main phase between the two.
fn led(
    settings: &Settings,
    observe: &mut dyn FnMut(&Event),
    is_stopped: &dyn Fn() -> bool,
    lead: impl FnOnce(&mut Host<'_>) -> Result<(), Stop>,
) -> Report {
    let cannot = |error: std::io::Error| Stop::Input(format!("the run has no folder: {error}"));
    let folder = tempfile::Builder::new().prefix("consensus-playground-").tempdir().map_err(cannot);
    let begun = folder.and_then(|folder| {
        let host = Host::new(settings, folder.path(), observe, is_stopped)?;
        Ok((folder, host))
    });
    let (_folder, mut host) = match begun {
        Ok(begun) => begun,
        Err(stop) => return Report::unbegun(stop),
    };
    let played = lead(&mut host).and_then(|()| host.finish());
    let (conclusion, notes) = host.conclude(&played);
    host.clients.operations.retain(Operation::is_of_workload);
    Report {
        verdict: played.as_ref().ok().map(Judgement::verdict),
        stop: played.err(),
        messages: host.messages,
        between: host.between,
        is_repeatable: matches!(host.clock, Clock::Host(_)),
        late: host.late,
        duration: host.time(),
        operations: std::mem::take(&mut host.clients.operations),
        conclusion,
        notes,
        faults: host.injected.len(),
        lost: host.lost,
    }
}

/// The name of the host's own client for a node, which sends `init`, `topology` and the final requests. Each
/// node has one, since a client can have only one pending request. Their numbers differ from those of the
/// workload's clients.
fn operator(node: usize) -> Name {
    format!("c{}", if node == 0 { 0 } else { 1000 + node }).into()
}

/// Converts microseconds to milliseconds, the unit used in output and recordings.
fn milliseconds(microseconds: u64) -> f64 {
    microseconds as f64 / 1000.0
}

impl<'a> Host<'a> {
    fn new(
        settings: &'a Settings,
        folder: &std::path::Path,
        observe: &'a mut dyn FnMut(&Event),
        is_stopped: &'a dyn Fn() -> bool,
    ) -> Result<Self, Stop> {
        let keeper = Keeper::start(folder)
            .map_err(|error| Stop::Input(format!("/bin/sh cannot be started: {error}")))?;
        let node = |name: Name| Node {
            folder: folder.join(&*name),
            name,
            state: State::Down,
            process: None,
            waiting: Vec::new(),
            heard: Vec::new(),
            log: VecDeque::new(),
            wake: None,
            has_turn: false,
            has_spoken: false,
            has_clock_offer: false,
            oddities: Vec::new(),
        };
        Ok(Host {
            settings,
            nodes: settings.node_names().into_iter().map(node).collect(),
            keeper,
            network: Network::default(),
            services: Services::new(settings.seed),
            clients: Clients::new(settings.workload, settings.seed, settings.keys),
            clock: Clock::Unknown(None),
            started: 0,
            named: BTreeMap::new(),
            is_over: false,
            is_holding: false,
            next_ask: 0,
            events: 0,
            messages: 0,
            between: 0,
            lost: 0,
            lost_by_chance: 0,
            lost_by_cut: 0,
            injected: Vec::new(),
            stops: Vec::new(),
            late: 0,
            punctual_since: u64::MAX,
            journal: None,
            replayable: 0,
            observe,
            is_stopped,
        })
    }

    /// The time since the start, in microseconds.
    fn now(&self) -> u64 {
        match self.clock {
            Clock::Unknown(_) => 0,
            Clock::Programs(start) => start.elapsed().as_micros() as u64,
            Clock::Host(now) => now,
        }
    }

    /// The time that is reported to users, in microseconds. It excludes the programs' start-up time.
    fn time(&self) -> u64 {
        self.now().saturating_sub(self.started)
    }

    fn event(&self, kind: Kind) -> Event {
        Event::new(milliseconds(self.time()), kind)
    }

    fn record(&mut self, event: Event) {
        self.events += 1;
        (self.observe)(&event);
    }

    /// Builds the `Stop` for a node's error, with its last log lines. The node's name fills the placeholder
    /// `node` in `what`.
    fn fault(&mut self, node: usize, what: Sentence) -> Stop {
        self.listen_to_logs(node);
        let node = &self.nodes[node];
        let what = what.with("node", &node.name);
        let log = node.log.iter().cloned().collect();
        let fault = Fault { node: node.name.clone(), sentence: what.text(), log };
        let mut failure = Judgement::new(Some(false), what);
        if node.has_clock_offer && !matches!(self.clock, Clock::Host(_)) {
            failure.notes.push(sentence!(
                "clock-offer",
                "`init` had a field `clock`, which Maelstrom does not send. If the program takes no unknown \
                 fields, pass --real-time."
            ));
        }
        self.stops.push(failure);
        Stop::Fault(fault)
    }

    /// Builds the `Stop` for a limit that the run has reached.
    fn limit(&mut self, which: Sentence) -> Stop {
        let stop = Stop::Limit(which.text());
        self.stops.push(Judgement::new(None, which));
        stop
    }

    /// Sends the current process groups to the watchdog shell (`Keeper`).
    fn watch(&mut self) {
        let processes = self.nodes.iter().filter_map(|node| node.process.as_ref());
        self.keeper.watch(processes.map(Process::group));
    }

    /// Sends a client's request to a node, and returns the index of the operation.
    fn ask(
        &mut self,
        client: &Name,
        node: usize,
        request: Value,
        is_final: bool,
    ) -> Result<usize, Stop> {
        let (now, name) = (self.now(), self.nodes[node].name.clone());
        let body = Body::new(request.clone());
        let (operation, message) = self.clients.ask(client, &name, request, self.time(), is_final);
        let call = Event {
            node: Some(client.clone()),
            to: Some(name),
            of: Some(operation as u64),
            body: Some(body),
            ..self.event(Kind::Call)
        };
        self.record(call);
        // `init` and `topology` get no client timeout, because the host itself waits for their replies.
        if !matches!(message.body.kind(), "init" | "topology") {
            self.network.plan(now + self.settings.patience_ms * 1000, Due::GiveUp(operation));
        }
        self.say(client.clone(), message)?;
        Ok(operation)
    }

    /// Processes the next scheduled event, unless it is due after `until`.
    fn advance(&mut self, until: u64) -> Result<(), Stop> {
        if (self.is_stopped)() {
            return Err(Stop::Interrupted);
        }
        if self.events > EVENTS_MAX {
            let most = EVENTS_MAX;
            return Err(self.limit(sentence!(
                "events-limit",
                "a run has at most {most} events",
                most
            )));
        }
        // All programs get `init` before their clock is known. Their first turns are taken in order.
        if let (Clock::Host(_), Some(node)) =
            (&self.clock, self.nodes.iter().position(|node| node.has_turn))
        {
            return self.take_turn(node);
        }
        let now = self.now();
        let next = self.network.next();
        let is_due = match self.clock {
            Clock::Unknown(_) => next.is_some(),
            Clock::Programs(_) => next.is_some_and(|at| at <= now),
            Clock::Host(_) => next.is_some_and(|at| at <= until),
        };
        if is_due {
            let Some((at, due)) = self.network.pop() else { return Ok(()) };
            match &mut self.clock {
                Clock::Host(now) => *now = at.max(*now),
                Clock::Programs(_) if at >= self.punctual_since => self.fall_behind(now - at),
                _ => {}
            }
            return self.happen(due);
        }
        match &mut self.clock {
            Clock::Host(now) => {
                *now = until.max(*now);
                Ok(())
            }
            Clock::Unknown(_) => self.find_clock(),
            Clock::Programs(_) => {
                let next = next.unwrap_or(u64::MAX).min(until);
                self.listen(Duration::from_micros(next.saturating_sub(now)).min(LOOK_EVERY))
            }
        }
    }

    /// Records that an event ran `late` microseconds behind schedule, and warns the first time the lag
    /// reaches `BEHIND`.
    fn fall_behind(&mut self, late: u64) {
        if late >= BEHIND && self.late < BEHIND {
            let by = late / 1000;
            let template = "This machine is too slow for the run: messages come {by} ms late.";
            let event = Event { by: Some(by), ..self.event(Kind::Late) };
            self.record(event.saying("late", template, &[("by", &by)]));
        }
        self.late = self.late.max(late);
    }

    fn happen(&mut self, due: Due) -> Result<(), Stop> {
        self.note(|| Move::Due(due.clone()));
        match due {
            Due::Message(number) => self.arrive(number),
            Due::Ask => self.ask_next(),
            Due::GiveUp(operation) => {
                self.give_up(operation);
                Ok(())
            }
            Due::Wake(node) => {
                let now = self.now();
                let it = &mut self.nodes[node];
                if matches!(it.state, State::Up | State::Initialising)
                    && it.wake.is_some_and(|at| at <= now)
                {
                    it.wake = None;
                    let body = Body::new(json!({ "type": "wake" }));
                    let message = Message { src: CLOCK.into(), dest: it.name.clone(), body };
                    return self.tell(node, None, &message);
                }
                Ok(())
            }
        }
    }
}

/// True if a name is that of a client.
fn is_client(name: &str) -> bool {
    name.strip_prefix('c').is_some_and(|number| {
        !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())
    })
}
