//! The messages in flight. The network only stores them: the schedule decides when they arrive, and whoever
//! applies actions decides whether they do.

use std::cmp::Reverse;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use super::Status;
use crate::model::ids::{CLIENTS_MAX, Endpoint, EndpointSet, MessageId, NodeId};
use crate::protocol::machine::Machine;
use crate::protocol::{Opaque, Reply, Request};
use stdx::stable_hash::{StableHasher, hash_of, scramble};

/// The content of a message.
#[derive(Clone, Debug)]
pub(crate) enum Payload {
    /// A protocol's own message between nodes.
    Protocol(Opaque),
    /// A client asks a node.
    Request(Request),
    /// A request that the client first sent to another node. Used only for protocols that distinguish this
    /// case.
    RepeatedRequest(Request),
    /// A node answers a client.
    Reply(Reply),
}

impl Payload {
    /// Hashes it, as a derived hash would if the message's type were known.
    pub(crate) fn hash(&self, machine: &dyn Machine, hasher: &mut StableHasher) {
        match self {
            Payload::Protocol(message) => {
                hasher.write_isize(0);
                machine.hash_message(message, hasher);
            }
            Payload::Request(request) => {
                hasher.write_isize(1);
                request.hash(hasher);
            }
            Payload::Reply(reply) => {
                hasher.write_isize(2);
                reply.hash(hasher);
            }
            Payload::RepeatedRequest(request) => {
                hasher.write_isize(3);
                request.hash(hasher);
            }
        }
    }
}

/// A message under way.
#[derive(Clone, Debug)]
pub(crate) struct Envelope {
    /// The message's id. Ids count up during a run.
    pub id: MessageId,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// The message's content.
    pub payload: Payload,
    /// When it was sent, in milliseconds.
    pub sent_ms: u64,
    /// When it is due, in milliseconds.
    pub due_ms: u64,
    /// The number of the action that sent it.
    pub sent_step: u64,
    /// The length of the causal chain of messages that ends with this one. A chain starts at an action other
    /// than a delivery, such as a timeout or a client's call.
    pub hops: u32,
    /// True if the network is going to lose it when it is due.
    pub lost: bool,
    /// True if it cannot arrive, because its [stream](super::stream) broke.
    pub is_severed: bool,
    /// The stable hash of sender, receiver and payload.
    pub hash: u64,
}

/// The messages in flight and the cut links.
#[derive(Clone, Debug)]
pub(crate) struct Network {
    /// The messages with their ids, oldest first. Copies of the world share them.
    in_flight: Vec<(MessageId, Arc<Envelope>)>,
    /// The messages by their due times, the latest first, so that the next one is at the end.
    due: Vec<Reverse<(u64, MessageId)>>,
    /// The number of messages under way to each node, and then to each client.
    waiting: Vec<u16>,
    /// The endpoints that each node cannot reach. Rows for clients are appended only as far as needed, so
    /// that the fingerprints in stored links stay valid.
    cuts: Arc<Vec<EndpointSet>>,
    next_id: u32,
    /// The sum of the scrambled hashes of all messages in flight: the same for every order.
    multiset: u64,
    /// The number of messages that did not fit and were lost.
    pub overflow: u64,
}

impl Network {
    /// An empty network without cuts.
    pub fn new(nodes: u16) -> Self {
        Network {
            in_flight: Vec::new(),
            due: Vec::new(),
            waiting: vec![0; usize::from(nodes) + usize::from(CLIENTS_MAX)],
            cuts: Arc::new(vec![EndpointSet::default(); usize::from(nodes)]),
            next_id: 0,
            multiset: 0,
            overflow: 0,
        }
    }

    /// The messages in flight, oldest first.
    pub fn in_flight(&self) -> impl Iterator<Item = &Envelope> {
        self.in_flight.iter().map(|(_, envelope)| &**envelope)
    }

    /// The messages in flight, sorted by due time. Among those due at the same time, the oldest comes first.
    pub fn by_due(&self) -> impl Iterator<Item = &Envelope> {
        self.due.iter().rev().filter_map(|Reverse((_, id))| self.get(*id))
    }

    /// The message of that id.
    pub fn get(&self, id: MessageId) -> Option<&Envelope> {
        self.place(id).map(|place| &*self.in_flight[place].1)
    }

    /// Puts a message under way and gives it the next id; `None` where the network
    /// or the receiver's share of it is full.
    pub fn insert(&mut self, mut envelope: Envelope) -> Option<MessageId> {
        let receiver = self.row(envelope.to);
        if self.is_full(envelope.to) {
            self.overflow += 1;
            return None;
        }
        envelope.id = MessageId(self.next_id);
        self.next_id += 1;
        self.multiset = self.multiset.wrapping_add(scramble(envelope.hash));
        self.waiting[receiver] += 1;
        let id = envelope.id;
        self.expect(id, envelope.due_ms);
        self.in_flight.push((id, Arc::new(envelope)));
        Some(id)
    }

    fn is_full(&self, to: Endpoint) -> bool {
        use super::bounds::{MESSAGES_MAX, RECEIVER_MESSAGES_MAX};
        self.in_flight.len() >= MESSAGES_MAX
            || usize::from(self.waiting[self.row(to)]) >= RECEIVER_MESSAGES_MAX
    }

    /// Takes a message out.
    pub fn remove(&mut self, id: MessageId) -> Option<Arc<Envelope>> {
        let place = self.place(id)?;
        let (_, envelope) = self.in_flight.remove(place);
        self.forget(id, envelope.due_ms);
        let receiver = self.row(envelope.to);
        self.waiting[receiver] -= 1;
        self.multiset = self.multiset.wrapping_sub(scramble(envelope.hash));
        Some(envelope)
    }

    /// Marks the messages from and to a node as lost.
    pub fn lose_those_of(&mut self, node: Endpoint) {
        for (_, envelope) in &mut self.in_flight {
            if envelope.from == node || envelope.to == node {
                Arc::make_mut(envelope).lost = true;
            }
        }
    }

    pub fn sever(&mut self, id: MessageId) {
        if let Some(place) = self.place(id) {
            let envelope = Arc::make_mut(&mut self.in_flight[place].1);
            (envelope.lost, envelope.is_severed) = (true, true);
        }
    }

    /// Continues numbering messages from where `other` stopped, so that no id is reused.
    pub fn continue_ids(&mut self, other: &Network) {
        self.next_id = other.next_id;
    }

    /// Makes a message arrive later.
    pub fn delay(&mut self, id: MessageId, now_ms: u64, by_ms: u32) {
        if let Some(&Envelope { due_ms, lost, .. }) = self.get(id) {
            self.set_fate(id, due_ms.max(now_ms) + u64::from(by_ms), lost);
        }
    }

    /// Sets when a message is due, and whether it is lost then.
    pub fn set_fate(&mut self, id: MessageId, due_ms: u64, lost: bool) {
        if let Some(place) = self.place(id) {
            let envelope = Arc::make_mut(&mut self.in_flight[place].1);
            let before_ms = std::mem::replace(&mut envelope.due_ms, due_ms);
            envelope.lost = lost || envelope.is_severed;
            self.forget(id, before_ms);
            self.expect(id, due_ms);
        }
    }

    fn expect(&mut self, id: MessageId, due_ms: u64) {
        let due = Reverse((due_ms, id));
        let place = self.due.partition_point(|other| *other < due);
        self.due.insert(place, due);
    }

    fn forget(&mut self, id: MessageId, due_ms: u64) {
        if let Ok(place) = self.due.binary_search(&Reverse((due_ms, id))) {
            self.due.remove(place);
        }
    }

    /// The index of an endpoint in `waiting` and `cuts`.
    fn row(&self, endpoint: Endpoint) -> usize {
        match endpoint {
            Endpoint::Node(node) => node.index(),
            Endpoint::Client(client) => self.nodes() + client.index(),
        }
    }

    fn nodes(&self) -> usize {
        self.waiting.len() - usize::from(CLIENTS_MAX)
    }

    /// The latest due time among the messages from one endpoint to another.
    pub fn last_due_ms(&self, from: Endpoint, to: Endpoint) -> Option<u64> {
        // A message to a full receiver is lost and needs no due time. Skip the scan, so a flood stays cheap.
        if self.is_full(to) {
            return None;
        }
        stdx::meter::add(self.in_flight.len() as u64 / 16);
        self.in_flight()
            .filter(|envelope| envelope.from == from && envelope.to == to)
            .map(|envelope| envelope.due_ms)
            .max()
    }

    /// The number of messages ever put under way, copies included.
    pub fn sent(&self) -> u32 {
        self.next_id
    }

    /// True if a message would be lost if it fell due now, since its receiver is down or its link is cut.
    pub(crate) fn is_undeliverable(
        &self,
        envelope: &Envelope,
        status: impl Fn(NodeId) -> Status,
    ) -> bool {
        envelope.to.node().map(status) == Some(Status::Down)
            || self.is_cut(envelope.from, envelope.to)
    }

    /// True if messages between these endpoints are lost.
    pub fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        self.cuts.get(self.row(from)).is_some_and(|unreachable| unreachable.contains(to))
    }

    /// True if a link from or to a client is cut.
    pub fn has_client_cuts(&self) -> bool {
        self.cuts.len() > self.nodes()
            || self.cuts.iter().any(|unreachable| unreachable.has_clients())
    }

    /// For each node, and then for some clients, the endpoints that it cannot reach.
    pub fn cuts(&self) -> &[EndpointSet] {
        &self.cuts
    }

    /// True if both networks share the same allocation of cut links (pointer equality).
    pub fn has_cuts_of(&self, other: &Network) -> bool {
        Arc::ptr_eq(&self.cuts, &other.cuts)
    }

    /// Cuts or heals every link from one set to another, one way.
    pub fn set_cut(&mut self, from: EndpointSet, to: EndpointSet, cut: bool) {
        let nodes = self.nodes();
        for sender in from.iter() {
            let row = self.row(sender);
            // Clients send nothing to each other.
            let mut targets = if row < nodes { to } else { to.nodes().into() };
            targets.remove(sender);
            let cuts = Arc::make_mut(&mut self.cuts);
            cuts.resize(cuts.len().max(row + 1), EndpointSet::default());
            cuts[row] = if cut { cuts[row].union(targets) } else { cuts[row].without(targets) };
            while cuts.len() > nodes && cuts.pop_if(|last| last.is_empty()).is_some() {}
        }
    }

    /// A hash of the messages in flight, regardless of their order, and of the cut links.
    pub fn fingerprint(&self) -> u64 {
        self.multiset ^ hash_of(&*self.cuts)
    }

    fn place(&self, id: MessageId) -> Option<usize> {
        self.in_flight.binary_search_by_key(&id, |(id, _)| *id).ok()
    }
}
