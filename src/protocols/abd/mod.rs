//! ABD: atomic registers by message passing, without a leader and without consensus.
//!
//! **Problem.** Several nodes hold copies of registers, one for each key, so that reading and writing them
//! looks like one register that never fails, although messages are lost, duplicated, delayed and reordered,
//! any minority is crashed, and nodes come back with nothing but their disks.
//!
//! **Roles.** All nodes are alike. As a *replica* a node holds, for each key, a value and its *tag*: a
//! counter and the writer's id. As a *coordinator* it carries out a client's operation; every node may,
//! several at a time, and none waits for another.
//!
//! **Phases.** [`coordinator`]: in the *query* phase the coordinator asks all for their tag and value and
//! waits for a majority; in the *store* phase it sends a tag and a value to all and waits until a majority
//! has them. A write queries for the highest tag and stores a higher one. A read queries for the highest tag
//! and stores just that (it *writes back* what it is about to answer). With a single writer, n1, a write
//! needs no query: the writer's own copy has its last tag. [`replica`] answers queries and keeps whatever has
//! the higher tag.
//!
//! **Why it is safe**, in short: before an operation is answered its tag is on a majority of disks, a
//! replica's tag never decreases, and the next operation's query intersects that majority; so it sees no
//! lower tag, a write goes above it, and operations ordered by tag are ordered as they happened. Each
//! condition that this argument needs is one of [`rules::RULES`].
//!
//! **What it cannot do.** A register has consensus number one: no append and no compare-and-set can be made
//! of it, whatever the number of messages (Herlihy 1991). Only `get` and `put` are offered.
//!
//! **A coordinator that crashes** in the middle of a write leaves the write open: some replicas may have it,
//! and it takes effect when, and if, a read or a later attempt finds it. Coordinators keep nothing but what
//! they hold as replicas and a durable count of their starts, which distinguishes replies to messages sent
//! before a crash from current ones.
//!
//! **A put that a client repeats** may reach another coordinator. With a tag from each the put would take
//! effect twice, its value coming back after a newer one. In the paper each writer is its own coordinator,
//! and one that crashes never goes on, so the question does not arise. Here a put has its tag from the node
//! that the client asked first; the client marks a repeated put as such. Each replica remembers the tag of
//! the last put of each session, so that another coordinator that finds the tag in its query can finish the
//! put with it. A coordinator that does not find it drops the put, because the first node may be assigning it
//! a tag right now: a put whose first node crashed before any reachable node heard of the tag waits until
//! that node is back, or until the client gives up. To choose one tag among several coordinators and wait for
//! none of them would be consensus.
//!
//! **Left out.** A read could skip its second phase where all of its majority agree; it never does.
//!
//! **Source.** Attiya, Bar-Noy and Dolev, *Sharing Memory Robustly in Message-Passing Systems*, JACM 42(1),
//! 1995 ("ABD"); Lynch and Shvartsman, *Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged
//! Broadcasts*, FTCS 1997 ("LS"), for many writers and for quorums.

mod coordinator;
mod figure;
mod invariants;
mod message;
mod replica;
mod rules;
mod state;
mod view;
mod wording;

pub use invariants::Ghost;
pub use message::Message;
pub use state::{Disk, Node, Phase, Put, Tag, Version};

use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::lanes::LaneAdditions;
use crate::model::operation::{self, GET, PUT, Text};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, NodeView};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::symmetry::Symmetry;
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{
    Cluster, Context, Descriptor, Protocol, Request, SESSION_BEFORE_THE_RUN, TimerKind,
};
use stdx::Phrase;

/// The timer on which a coordinator resends its messages to the nodes that have not replied.
pub const RETRANSMIT: TimerId = TimerId(0);

/// The protocol; all that varies is in the scenario's rules and settings.
#[derive(Clone, Copy, Debug, Default)]
pub struct Abd;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "abd",
    title: "ABD register",
    source: "Attiya, Bar-Noy & Dolev 1995; many writers: Lynch & Shvartsman 1997",
    guarantee: "Linearizable reads and writes of a register; a client is answered as long as the \
                first node to get its request can reach a majority.",
    period: "counter",
    nodes_default: 3,
    nodes_range: (1, 9),
    messages: message::KINDS,
    timers: &[TimerKind {
        name: "retransmit",
        text: "A coordinator resends the message of each unfinished phase to the replicas that \
               have not answered.",
    }],
    commands: &[],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: &[GET, PUT],
};

/// ABD's symmetry: values are interchangeable, because replicas only store them and compare tags. Nodes are
/// not: a tag contains the writer's id, and the higher id breaks a tie between equal counters.
struct Values;

impl Symmetry<Abd> for Values {
    fn is_like_others(&self, _: &str, _: &[u32]) -> bool {
        true
    }
}

impl Protocol for Abd {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn boot(&self, _: &mut Context<'_, Self>, disk: Disk) -> Node {
        Node::starting(disk)
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        from: NodeId,
        message: &Message,
    ) {
        match message {
            Message::Query { round, key, session } => {
                replica::on_query(context, node, from, *round, key, *session);
            }
            Message::QueryReply { round, version, known } => {
                coordinator::on_query_reply(context, node, from, *round, version.as_ref(), *known);
            }
            Message::Store { round, key, version } => {
                replica::on_store(context, node, from, *round, key, version);
            }
            Message::StoreReply { round } => {
                coordinator::on_store_reply(context, node, from, *round);
            }
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, _: TimerId) {
        coordinator::on_retransmit_timeout(context, node);
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        coordinator::on_request(context, node, request, false);
    }

    fn tells_repeats(&self, operation: &operation::Operation) -> bool {
        !operation.is_read()
    }

    fn on_repeated_request(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        request: &Request,
    ) {
        coordinator::on_request(context, node, request, true);
    }

    /// There are no commands.
    fn on_command(&self, _: &mut Context<'_, Self>, _: &mut Node, _: u8, _: NodeId) {}

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        if rules.contains(rules::DURABLE_TAG_AND_VALUE) {
            disk.clone()
        } else {
            Disk { starts: disk.starts, ..Disk::default() }
        }
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        match message {
            // A query does not depend on anything that was written to disk.
            Message::Query { .. } => false,
            // A tag must be durable before another node learns of it, or it could be assigned again after a
            // crash.
            Message::QueryReply { .. } | Message::Store { .. } | Message::StoreReply { .. } => {
                rules.contains(rules::DURABLE_TAG_AND_VALUE)
            }
        }
    }

    fn is_dead(&self, node: &Node, message: &Message, _: RuleSet) -> bool {
        match message {
            // Round numbers are never reused, so a reply to a round that has ended can never matter again.
            Message::QueryReply { round, .. } | Message::StoreReply { round } => {
                !node.operations.iter().any(|operation| operation.round == *round)
            }
            // Requests are never obsolete, because a replica always replies to them.
            Message::Query { .. } | Message::Store { .. } => false,
        }
    }

    fn symmetry(&self) -> Option<&'static dyn Symmetry<Self>> {
        Some(&Values)
    }

    fn hashes_all(&self) -> bool {
        true
    }

    fn check_invariants(
        &self,
        ghost: &mut Ghost,
        cluster: &Cluster<'_, Self>,
        touched: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    ) {
        invariants::observe(ghost, cluster, touched, report);
    }

    fn view(&self, node: &Node) -> NodeView {
        view::node_view(node)
    }

    fn disk_view(&self, disk: &Disk) -> NodeView {
        view::disk_view(disk)
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        figure::node_picture(local)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        super::arrows::with_all(figure::figure(seen), seen)
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        wording::wording(step)
    }

    fn lane_additions(
        &self,
        seen: &Observation<'_, Self>,
        _: &mut dyn Iterator<Item = (NodeId, &Message)>,
    ) -> Option<LaneAdditions> {
        Some(figure::lane_additions(seen))
    }

    fn period_of(&self, message: &Message) -> u64 {
        message.period()
    }

    fn label(&self, message: &Message) -> MessageLabel {
        message.label()
    }

    fn message_kind(&self, message: &Message) -> u8 {
        message.kind()
    }

    fn tolerance(&self, fault: FaultKind, _: NodeId, _: &Cluster<'_, Self>) -> Tolerance {
        Tolerance::asynchronous(fault)
    }

    fn refuses(&self, nodes: u16, settings: &[u32]) -> Option<Phrase> {
        rules::refuses(nodes, settings)
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        rules::formulas(nodes, settings)
    }

    /// Parses an initial disk such as `3.n1:x=old …`, which gives a tag and a value for each key.
    fn parse_disk(&self, words: &[&str], nodes: u16) -> Result<Disk, Phrase> {
        const FORM: &str = "COUNTER.NODE:KEY=VALUE …, such as 3.n1:x=old";
        let mut disk = Disk::default();
        for word in words {
            let (tag, rest) = word.split_once(':').ok_or(FORM)?;
            let (key, value) = rest.split_once('=').ok_or(FORM)?;
            let (counter, writer) = tag.split_once('.').ok_or(FORM)?;
            // Parsed as `u32`, so that incrementing the `u64` counter cannot overflow.
            let counter = counter.parse::<u32>().ok().filter(|counter| *counter > 0).ok_or(FORM)?;
            operation::Operation::parse(&["put", key, value])?;
            let writer = NodeId::from_name(writer, nodes).ok_or(FORM)?;
            let version = Version {
                tag: Tag { counter: counter.into(), writer },
                value: Text::from(value),
                put: Put { session: SESSION_BEFORE_THE_RUN, sequence: 0 },
            };
            disk.registers.insert(Text::from(key), version);
        }
        Ok(disk)
    }

    fn remembers(&self, disk: &Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        let registers = disk.registers.iter().map(|(key, Version { tag, value, .. })| {
            Remembered::written((tag.counter, tag.writer.0.into()), key, Some(value))
        });
        Some(registers.collect())
    }
}
