//! The arrows in a figure other than messages in flight: traces of messages that were recently delivered or
//! lost, and annotations about clients.

use crate::model::history::{History, OperationRecord};
use crate::model::ids::{ClientId, Endpoint, NodeId};
use crate::model::operation::{Operation, Outcome};
use crate::model::picture::{Picture, Trace, TraceKind};
use crate::model::request::Request;
use crate::model::staleness::staleness_of;
use crate::protocol::Protocol;
use crate::protocol::observation::Observation;
use stdx::{Phrase, Say};

/// For how many steps a delivered message leaves a trace.
const DELIVERED_STEPS: usize = 12;
/// For how many steps a lost message leaves a trace. This is longer than for a delivered one, because a loss
/// explains much of what follows.
const LOST_STEPS: usize = 24;
/// How many recent steps are searched for messages, to find traces and repetitions.
const COMPARED_STEPS: usize = 48;
/// The maximum number of message traces added to a figure.
const TRACES_MAX: usize = 6;

/// The trace of a message between nodes.
pub fn trace(from: NodeId, to: NodeId, message_kind: u8, text: impl Say, kind: TraceKind) -> Trace {
    let trace = Trace::new(Endpoint::Node(from), Endpoint::Node(to), text, kind);
    Trace { message_kind: Some(message_kind), ..trace }
}

/// A client's latest operation.
pub fn latest(history: &History, client: ClientId) -> Option<&OperationRecord> {
    history.records().iter().rev().find(|record| record.client == client)
}

/// The arrow of a request that a node holds, if its client still waits for it.
pub fn held(
    history: &History,
    request: &Request,
    by: NodeId,
    text: &str,
    kind: TraceKind,
) -> Option<Trace> {
    let record = latest(history, request.client)?;
    let is_open = record.completion.is_none() && record.gave_up_step.is_none();
    (is_open && record.session == request.session && record.operation == request.operation)
        .then(|| Trace::new(Endpoint::Client(request.client), Endpoint::Node(by), text, kind))
}

/// Adds the traces of recent messages of all kinds to a figure, and marks stale reads.
pub fn with_all<P: Protocol>(figure: Picture, seen: &Observation<'_, P>) -> Picture {
    with(figure, seen, |_| true)
}

/// Adds the traces of the recent messages that `matters` accepts to a figure, and marks stale reads.
pub fn with<P: Protocol>(
    figure: Picture,
    seen: &Observation<'_, P>,
    matters: impl Fn(&P::Message) -> bool,
) -> Picture {
    with_chosen(figure, seen, |_, message, _| matters(message))
}

/// Like [`with`], where `matters` also gets the link and whether the message has arrived. It is called for
/// the latest message first.
pub fn with_chosen<P: Protocol>(
    figure: Picture,
    seen: &Observation<'_, P>,
    mut matters: impl FnMut((NodeId, NodeId), &P::Message, bool) -> bool,
) -> Picture {
    with_labelled(figure, seen, |link, message, has_arrived| {
        matters(link, message, has_arrived).then(|| P::default().label(message).short)
    })
}

/// Adds the traces of recent messages to a figure, and marks stale answers. `label` gives the text of a
/// message's trace, or `None` to leave the message out.
pub fn with_labelled<P: Protocol>(
    mut figure: Picture,
    seen: &Observation<'_, P>,
    mut label: impl FnMut((NodeId, NodeId), &P::Message, bool) -> Option<Phrase>,
) -> Picture {
    let protocol = P::default();
    let mut gone = Vec::new();
    for (age, step) in seen.backwards().take(COMPARED_STEPS).enumerate() {
        if let Some((from, to, message, has_arrived)) = step.departed()
            && from != to
            && let Some(text) = label((from, to), message, has_arrived)
        {
            let fate = if has_arrived { TraceKind::Delivered } else { TraceKind::Lost };
            gone.push((age, trace(from, to, protocol.message_kind(message), &text, fate)));
        }
    }
    add_traces(&mut figure, &gone);
    add_stale(&mut figure, seen.history());
    add_requests(&mut figure, seen.history(), seen.keys());
    figure
}

/// Labels each client with its latest operation if that is a transfer or an append, for which a bare list of
/// arguments would be unclear.
fn add_requests(figure: &mut Picture, history: &History, keys: u64) {
    for (_, record) in history.latest_records() {
        let client = figure.client(record.client.0);
        let text = match &record.operation {
            Operation::Transfer { payer, payee, amount } => {
                format!("transfer {amount} {payer}→{payee}")
            }
            Operation::Append { value, .. } if keys <= 1 => format!("append {value}"),
            Operation::Append { key, value } => format!("{key}: append {value}"),
            _ => continue,
        };
        client.request.push(text);
    }
}

/// Adds a trace for the last message on each link if it is recent, lost messages first. `gone` lists the
/// delivered and lost messages with their ages in steps, latest first.
fn add_traces(figure: &mut Picture, gone: &[(usize, Trace)]) {
    let shares_link = |one: &Trace, other: &Trace| (one.from, one.to) == (other.from, other.to);
    let arrows = &mut figure.traces;
    let most = arrows.len() + TRACES_MAX;
    for fate in [TraceKind::Lost, TraceKind::Delivered] {
        for (place, (age, last)) in gone.iter().enumerate().filter(|(_, it)| it.1.kind == fate) {
            let mut later = gone[..place].iter().map(|(_, trace)| trace).chain(arrows.iter());
            let is_labelled =
                figure.link_labels.iter().any(|it| (it.from.0, it.to.0) == (last.from, last.to));
            if arrows.len() == most || is_labelled || later.any(|other| shares_link(last, other)) {
                continue;
            }
            // A repeated message, such as a heartbeat, takes the age of the first of its identical copies, so
            // that its trace expires.
            let alike = gone[place..]
                .iter()
                .filter(|(_, it)| shares_link(last, it) && it.message_kind == last.message_kind);
            let first = alike.take_while(|(_, it)| it == last).last().map_or(*age, |(age, _)| *age);
            if if fate == TraceKind::Lost { *age < LOST_STEPS } else { first < DELIVERED_STEPS } {
                arrows.push(last.clone());
            }
        }
    }
}

/// Marks the clients whose last read missed a write that had been acknowledged before.
fn add_stale(figure: &mut Picture, history: &History) {
    for (_, read) in history.latest_records() {
        let (Operation::Get { key }, Some(done)) = (&read.operation, &read.completion) else {
            continue;
        };
        let is_source = |record: &&OperationRecord| match (&record.operation, &done.outcome) {
            (Operation::Put { key: of, value }, Outcome::Found(found)) => {
                of == key && value == found
            }
            (Operation::Put { key: of, value }, Outcome::Siblings(found)) => {
                of == key && found.contains(value)
            }
            _ => false,
        };
        // A value that was written twice does not tell which write the read saw.
        if history.records().iter().filter(is_source).count() <= 1
            && staleness_of(history.records(), &|record| record.id == read.id).stale > 0
        {
            let warning = &mut figure.client(read.client.0).warning;
            if warning.is_empty() {
                *warning = "stale".into();
            }
        }
    }
}
