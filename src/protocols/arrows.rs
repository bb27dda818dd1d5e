//! The arrows of a figure that are no messages in flight: the traces of those that have just arrived or were
//! lost, and what the observer knows about clients.

use crate::model::figure::{Cell, CellState, Figure};
use crate::model::history::{History, OperationRecord};
use crate::model::ids::{ClientId, Endpoint, NodeId};
use crate::model::operation::{Operation, Outcome};
use crate::model::request::Request;
use crate::model::staleness::staleness_of;
use crate::protocol::Protocol;
use crate::protocol::observation::Observation;

/// For how many steps a delivered message leaves a trace.
const DELIVERED_STEPS: usize = 12;
/// For how many steps a lost one does: it is the reason for much of what follows.
const LOST_STEPS: usize = 24;
/// How far back a message is compared with those before it.
const COMPARED_STEPS: usize = 48;
/// The most traces.
const TRACES_MAX: usize = 6;

/// An arrow. Its state is `Settled` for a delivered message, `Gone` for a lost one, `Now` for one that the
/// figure is about, `Open` for a client that waits, and `Bad` for whoever is blocked.
pub fn arrow(from: Endpoint, to: Endpoint, text: &str, state: CellState) -> Cell {
    Cell { at: from.code().into(), to: to.code().into(), ..Cell::new(text.to_owned(), 0, state) }
}

/// The trace of a message between nodes.
pub fn trace(from: NodeId, to: NodeId, kind: u8, text: &str, state: CellState) -> Cell {
    Cell { colour: kind.into(), ..arrow(Endpoint::Node(from), Endpoint::Node(to), text, state) }
}

/// What is wrong with a client's last answer.
pub fn remark(client: ClientId, text: &str) -> Cell {
    arrow(Endpoint::Client(client), Endpoint::Client(client), text, CellState::Bad)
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
    state: CellState,
) -> Option<Cell> {
    let record = latest(history, request.client)?;
    let is_open = record.completion.is_none() && record.gave_up_step.is_none();
    (is_open && record.session == request.session && record.operation == request.operation)
        .then(|| arrow(Endpoint::Client(request.client), Endpoint::Node(by), text, state))
}

/// A figure with the traces of all messages, and with its stale answers marked.
pub fn with_all<P: Protocol>(figure: Figure, seen: &Observation<'_, P>) -> Figure {
    with(figure, seen, |_| true)
}

/// The same, where only some messages matter.
pub fn with<P: Protocol>(
    figure: Figure,
    seen: &Observation<'_, P>,
    matters: impl Fn(&P::Message) -> bool,
) -> Figure {
    with_chosen(figure, seen, |_, message, _| matters(message))
}

/// The same, where that also depends on the way and on whether the message has arrived. The latest is
/// asked about first.
pub fn with_chosen<P: Protocol>(
    mut figure: Figure,
    seen: &Observation<'_, P>,
    mut matters: impl FnMut((NodeId, NodeId), &P::Message, bool) -> bool,
) -> Figure {
    let protocol = P::default();
    let mut gone = Vec::new();
    for (age, step) in seen.backwards().take(COMPARED_STEPS).enumerate() {
        if let Some((from, to, message, has_arrived)) = step.departed()
            && from != to
            && matters((from, to), message, has_arrived)
        {
            let state = if has_arrived { CellState::Settled } else { CellState::Gone };
            let (kind, label) = (protocol.message_kind(message), protocol.label(message));
            gone.push((age, trace(from, to, kind, &label.short, state)));
        }
    }
    add_traces(&mut figure.arrows, &gone);
    add_stale(&mut figure.arrows, seen.history());
    figure.requests = requests(seen.history(), seen.keys());
    figure
}

/// The latest operation of each client, where its arguments in a row would be a riddle.
fn requests(history: &History, keys: u64) -> Vec<String> {
    let mut requests = Vec::new();
    for (_, record) in history.latest_records() {
        let client = usize::from(record.client.0);
        requests.resize(requests.len().max(client + 1), String::new());
        requests[client] = match &record.operation {
            Operation::Transfer { payer, payee, amount } => {
                format!("transfer {amount} {payer}→{payee}")
            }
            Operation::Append { value, .. } if keys <= 1 => format!("append {value}"),
            Operation::Append { key, value } => format!("{key}: append {value}"),
            _ => continue,
        };
    }
    requests
}

/// Adds the last message of each way while it is news, the lost ones first. `gone` has the latest first.
fn add_traces(arrows: &mut Vec<Cell>, gone: &[(usize, Cell)]) {
    let shares_way = |one: &Cell, other: &Cell| (one.at, one.to) == (other.at, other.to);
    let most = arrows.len() + TRACES_MAX;
    for state in [CellState::Gone, CellState::Settled] {
        for (place, (age, last)) in gone.iter().enumerate().filter(|(_, it)| it.1.state == state) {
            let mut later = gone[..place].iter().map(|(_, cell)| cell).chain(arrows.iter());
            if arrows.len() == most || later.any(|other| shares_way(last, other)) {
                continue;
            }
            // A message that says the same again, as a heartbeat does, is as old as the first that said it.
            let alike = gone[place..]
                .iter()
                .filter(|(_, it)| shares_way(last, it) && it.colour == last.colour);
            let first = alike.take_while(|(_, it)| it == last).last().map_or(*age, |(age, _)| *age);
            if if state == CellState::Gone { *age < LOST_STEPS } else { first < DELIVERED_STEPS } {
                arrows.push(last.clone());
            }
        }
    }
}

/// Marks the clients whose last read missed a write that had been acknowledged before.
fn add_stale(arrows: &mut Vec<Cell>, history: &History) {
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
            arrows.push(remark(read.client, "stale"));
        }
    }
}
