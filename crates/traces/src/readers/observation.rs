//! Events as single nodes logged them, and the recording that they make together.
//!
//! Messages have no numbers in such logs, so a reception is matched with a sending of the same content.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::message::{Body, Name};
use crate::trace::{Event, Header, Kind, Trace, VERSION};

/// The most nodes of a trace.
const NODES_MAX: usize = 100;

/// The milliseconds between events of a trace without times.
pub(super) const STEP_MS: f64 = 5.0;

/// A message, as its sender and its receiver both describe it.
#[derive(Clone)]
pub(super) struct Packet {
    pub from: Name,
    pub to: Name,
    pub body: Body,
}

impl Packet {
    fn key(&self) -> (&str, &str, &str) {
        (&self.from, &self.to, self.body.text())
    }
}

pub(super) enum Action {
    Send(Packet),
    Receive(Packet),
    Log(String),
}

/// An event of one node.
pub(super) struct Observation {
    pub at: f64,
    pub node: Name,
    /// The state of the node, where the event has it.
    pub view: Option<Body>,
    pub action: Action,
}

impl Observation {
    fn microseconds(&self) -> u64 {
        (self.at * 1000.0).round() as u64
    }
}

/// The name of a node. One that recordings keep for a client or the clock gets a word in front.
pub(super) fn name(id: &str) -> Name {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|c| c.is_ascii_digit());
    let is_reserved = id == "clock" || id.strip_prefix('c').is_some_and(is_number);
    if is_reserved { format!("host {id}").into() } else { id.into() }
}

/// Refuses more nodes than can be drawn.
pub(super) fn check_nodes(count: usize) -> Result<(), String> {
    match count {
        ..=NODES_MAX => Ok(()),
        _ => Err(format!("expected at most {NODES_MAX} nodes, found {count}")),
    }
}

/// The messages of one content on one link.
#[derive(Default)]
struct Channel {
    /// Sendings and receptions that are still to come.
    sends: usize,
    receives: usize,
    /// The places of the sendings that have not arrived.
    flights: Vec<usize>,
    has_sent: bool,
}

/// A recording, and the order in which the observations went into it.
pub(super) struct Merged {
    pub trace: Trace,
    /// The place of each observation, and the number of events after it.
    pub order: Vec<(usize, usize)>,
}

/// The places of the observations in the order of time, and those of the sendings that never arrive. Each
/// node keeps its own order, and no message arrives before it was sent, even if clocks differ.
fn sort(all: &[Observation]) -> (Vec<usize>, BTreeSet<usize>) {
    let mut queues: BTreeMap<&Name, VecDeque<usize>> = BTreeMap::new();
    let mut channels: BTreeMap<_, Channel> = BTreeMap::new();
    for (place, Observation { node, action, .. }) in all.iter().enumerate() {
        queues.entry(node).or_default().push_back(place);
        match action {
            Action::Send(packet) => channels.entry(packet.key()).or_default().sends += 1,
            Action::Receive(packet) => channels.entry(packet.key()).or_default().receives += 1,
            Action::Log(_) => {}
        }
    }
    let mut order = Vec::new();
    loop {
        let is_early = |place: usize| {
            let Action::Receive(packet) = &all[place].action else { return false };
            let Channel { sends, receives, flights, has_sent } = &channels[&packet.key()];
            flights.is_empty() && (sends >= receives || *sends > 0 && !has_sent)
        };
        let heads = queues.values().filter_map(|queue| queue.front().copied());
        let next = heads.min_by_key(|place| (is_early(*place), all[*place].microseconds(), *place));
        let Some(place) = next else { break };
        queues.entry(&all[place].node).or_default().pop_front();
        order.push(place);
        match &all[place].action {
            Action::Send(packet) => {
                let channel = channels.entry(packet.key()).or_default();
                (channel.sends, channel.has_sent) = (channel.sends - 1, true);
                channel.flights.push(place);
            }
            Action::Receive(packet) => {
                let channel = channels.entry(packet.key()).or_default();
                channel.receives -= 1;
                // Equal messages cannot be told apart. If some never arrive, those were sent first.
                channel.flights.pop();
            }
            Action::Log(_) => {}
        }
    }
    (order, channels.into_values().flat_map(|channel| channel.flights).collect())
}

/// The nodes that log something or are named by a message, with 2 before 10.
fn nodes(all: &[Observation]) -> Vec<Name> {
    let mut nodes = BTreeSet::new();
    for Observation { node, action, .. } in all {
        nodes.insert(node);
        if let Action::Send(packet) | Action::Receive(packet) = action {
            nodes.extend([&packet.from, &packet.to]);
        }
    }
    let mut nodes: Vec<Name> = nodes.into_iter().cloned().collect();
    nodes.sort_by_key(|name| name.len());
    nodes
}

/// Makes one recording of the events of all nodes.
pub(super) fn merge(source: &str, all: &[Observation]) -> Result<Merged, String> {
    let nodes = nodes(all);
    check_nodes(nodes.len())?;
    let start = |node: &Name| Event { node: Some(node.clone()), ..Event::new(0.0, Kind::Start) };
    let mut events: Vec<Event> = nodes.iter().map(start).collect();
    let first = all.iter().map(Observation::microseconds).min().unwrap_or_default();
    let (mut order, mut views, mut now) = (Vec::new(), BTreeMap::new(), 0.0_f64);
    let mut flights: BTreeMap<_, VecDeque<usize>> = BTreeMap::new();
    let (places, lost) = sort(all);
    for place in places {
        let Observation { node, view, action, .. } = &all[place];
        now = now.max((all[place].microseconds() - first) as f64 / 1000.0);
        let event = |kind| Event { node: Some(node.clone()), ..Event::new(now, kind) };
        if view.is_some() && views.insert(node, view) != Some(view) {
            events.push(Event { body: view.clone(), ..event(Kind::View) });
        }
        match action {
            Action::Log(text) => {
                events.push(Event { text: Some(text.clone()), ..event(Kind::Log) })
            }
            // Lost at once, or it would stay on the stage for ever.
            Action::Send(packet) if lost.contains(&place) => {
                let msg = Some(say(packet, now, &mut events) as u64);
                let why = Some("not received in this trace".to_owned());
                events.push(Event { msg, why, ..Event::new(now, Kind::Lost) });
            }
            Action::Send(packet) => {
                flights.entry(packet.key()).or_default().push_back(say(packet, now, &mut events))
            }
            Action::Receive(packet) => {
                // A copy has no sending, nor has a message of a node whose log is missing.
                let sent = flights.get_mut(&packet.key()).and_then(VecDeque::pop_front);
                let sent = sent.unwrap_or_else(|| say(packet, now, &mut events));
                events[sent].due = Some(now);
                events.push(Event { msg: Some(sent as u64), ..Event::new(now, Kind::Arrive) });
            }
        }
        order.push((place, events.len()));
    }
    let header = Header { trace: VERSION, source: source.to_owned(), nodes, ..Header::default() };
    Ok(Merged { trace: Trace { header, events }, order })
}

/// Records a sending, and returns its place, which is also the number of the message.
fn say(packet: &Packet, now: f64, events: &mut Vec<Event>) -> usize {
    events.push(Event {
        node: Some(packet.from.clone()),
        src: Some(packet.from.clone()),
        to: Some(packet.to.clone()),
        msg: Some(events.len() as u64),
        body: Some(packet.body.clone()),
        ..Event::new(now, Kind::Say)
    });
    events.len() - 1
}

impl Merged {
    /// The recording with a verdict, which stands after so many events, or at the end.
    pub(super) fn with_verdict(mut self, verdict: Event, after: Option<usize>) -> Trace {
        let events = &mut self.trace.events;
        let place = after.unwrap_or(events.len());
        let at = events[..place].last().map_or(0.0, |event| event.at);
        events.insert(place, Event { at, ..verdict });
        self.trace
    }
}
