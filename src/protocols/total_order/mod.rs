//! Active replication: every replica executes every command, in the order of a total-order broadcast.
//!
//! **Problem.** Clients ask any replica, and all replicas must go through the same states, although messages
//! are lost, duplicated, delayed and reordered, and nodes crash and come back with nothing but their disks. A
//! deterministic state machine makes that a question of order alone: replicas that *deliver* the same
//! messages in the same order agree.
//!
//! **Roles.** Every node is a *replica*: it broadcasts its clients' requests, delivers and executes them, and
//! replies. One is also the *sequencer*, which gives each message its number. Time is divided into *epochs*
//! with one sequencer each, assigned round robin: epoch 1 is n1's from the outset, epoch 2 is n2's. A
//! *collector* is a node that is about to begin an epoch.
//!
//! **Phases.** [`delivery`]: a replica sends each request to the sequencer, repeatedly until it is delivered.
//! [`ordering`]: the sequencer numbers it and sends it to all; they acknowledge what they have without a gap,
//! and ask for what is missing; what a majority has is *stable* and is delivered in the order of the numbers.
//! [`epoch`]: a replica that hears nothing for a while suspects the sequencer, collects the logs
//! (*histories*) of a majority, takes the latest, and begins an epoch with it.
//!
//! **Why it is safe.** Every delivered message is on a majority. A new sequencer collects from a majority
//! that refuses its predecessor from then on, and two majorities overlap. So the new history has every
//! message that was or can still be delivered, at the same numbers, and equal sequences of deterministic
//! commands give equal states. Each condition that this argument needs is one of [`rules::RULES`], is named
//! on the line that enforces it, and can be switched off.
//!
//! **Determinism.** `stamp` sets a key to the time, and no two clocks agree. So the sequencer reads its own
//! clock once and orders the result.
//!
//! **Reads** are broadcast and ordered like all commands, and so are never stale.
//!
//! **Disk.** The epoch and the received messages survive a crash; what was delivered is delivered again to a
//! state machine that starts empty. A replica whose disk was lost takes no part until it holds the history
//! again ([`recovery`]). Left out are snapshots, changes of membership, batching, and consulting others
//! before suspecting the sequencer, so a node that was cut off and comes back forces a new epoch.
//!
//! **Source.** Schneider, *Implementing Fault-Tolerant Services Using the State Machine Approach*, ACM
//! Computing Surveys 22(4), 1990; Chandra and Toueg, *Unreliable Failure Detectors for Reliable Distributed
//! Systems*, JACM 43(2), 1996, where total-order broadcast is shown to be consensus; Défago, Schiper and
//! Urbán, *Total Order Broadcast and Multicast Algorithms*, ACM Computing Surveys 36(4), 2004 (fixed
//! sequencer, unicast then broadcast); the epochs are the views of Oki and Liskov, *Viewstamped Replication*,
//! PODC 1988, and Liskov and Cowling, *Revisited*, 2012.

mod delivery;
mod epoch;
mod figure;
mod invariants;
mod lanes;
mod log;
mod message;
mod numbers;
mod ordering;
mod recovery;
mod rules;
mod state;
mod view;
mod wording;

use std::sync::Arc;

pub use invariants::Ghost;
pub use log::{Cast, CastId, Entry, Log};
pub use message::Message;
pub use state::{Disk, Node, Role};

use crate::model::ids::{ClientId, NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::lanes::LaneAdditions;
use crate::model::operation::{
    APPEND, CAS, DELETE, DEQUEUE, ENQUEUE, GET, LOCK, Operation, PUT, STAMP, TRANSFER, UNLOCK,
};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, Meter, NodeView, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{
    Cluster, Context, Descriptor, Protocol, Request, SESSION_BEFORE_THE_RUN, TimerKind,
};
use stdx::Phrase;
use stdx::added::Added;

/// The timer on which a replica suspects a silent sequencer, or a collector asks again for missing replies.
pub const SUSPECT: TimerId = TimerId(0);
/// The timer for the sequencer's next heartbeat.
pub const HEARTBEAT: TimerId = TimerId(1);
/// The timer on which a replica resends its undelivered messages.
pub const RETRANSMIT: TimerId = TimerId(2);

type Ctx<'a> = Context<'a, TotalOrder>;

/// The total-order broadcast protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct TotalOrder;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "total_order",
    title: "Active replication",
    source: "Schneider 1990; Chandra & Toueg 1996; Défago, Schiper & Urbán 2004",
    guarantee: "Linearizable: every replica executes every command in the same order; requests are \
                answered as long as a majority can reach the sequencer.",
    period: "epoch",
    nodes_default: 3,
    nodes_range: (2, 9),
    messages: message::KINDS,
    timers: &[
        TimerKind {
            name: "suspect",
            text: "A replica suspects the sequencer and collects histories to start a new epoch; \
                   if it is already collecting, it asks again.",
        },
        TimerKind {
            name: "heartbeat",
            text: "The sequencer sends a heartbeat with the highest stable sequence number.",
        },
        TimerKind {
            name: "retransmit",
            text: "A replica resends the messages that it has broadcast but not yet delivered.",
        },
    ],
    commands: &[],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: &[GET, PUT, APPEND, CAS, DELETE, ENQUEUE, DEQUEUE, LOCK, UNLOCK, TRANSFER, STAMP],
};

impl Protocol for TotalOrder {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn boot(&self, context: &mut Context<'_, Self>, mut disk: Disk) -> Node {
        disk.starts += 1;
        if disk.is_new.0 && context.enforces(rules::RECOVER_BEFORE_COUNTING) {
            return recovery::begin(context, disk);
        }
        disk.is_new.0 = false;
        let is_new = disk.epoch == 0;
        if is_new {
            (disk.epoch, disk.installed) = (1, 1);
        }
        let mut node = Node::starting(disk, context.node_count);
        // A sequencer that crashed waits for the next epoch like everybody else.
        if is_new && node.sequencer() == context.me {
            epoch::begin(context, &mut node);
        } else {
            epoch::arm_suspect(context);
        }
        node
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        from: NodeId,
        message: &Message,
    ) {
        if matches!(node.role, Role::Recovering(_))
            && !matches!(message, Message::Recover { .. } | Message::Recovered { .. })
        {
            return;
        }
        match message {
            Message::Forward { cast } => ordering::order(context, node, cast),
            Message::Order { epoch, entry, stable } => {
                ordering::on_order(context, node, from, (*epoch, *stable), entry);
            }
            Message::Ack { epoch, received } => {
                ordering::on_ack(context, node, from, *epoch, *received);
            }
            Message::Stable { epoch, last, stable } => {
                ordering::on_stable(context, node, from, *epoch, (*last, *stable));
            }
            Message::Resend { epoch, first } => {
                ordering::on_resend(context, node, from, *epoch, *first);
            }
            Message::Collect { epoch } => epoch::on_collect(context, node, from, *epoch),
            Message::Received { epoch, installed, log } => {
                epoch::on_received(context, node, from, *epoch, (*installed, log));
            }
            Message::Begin { epoch, log } => epoch::on_begin(context, node, from, *epoch, log),
            Message::Refused { epoch } => epoch::on_refused(context, node, *epoch),
            Message::Recover { began_ms } => {
                recovery::on_recover(context, node, from, *began_ms);
            }
            Message::Recovered { began_ms, told } => {
                recovery::on_recovered(context, node, from, *began_ms, told);
            }
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        match timer {
            SUSPECT => epoch::on_suspect_timeout(context, node),
            HEARTBEAT => ordering::on_heartbeat_timeout(context, node),
            _ => delivery::on_retransmit_timeout(context, node),
        }
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        delivery::on_request(context, node, request);
    }

    /// There are no commands.
    fn on_command(&self, _: &mut Context<'_, Self>, _: &mut Node, _: u8, _: NodeId) {}

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        let mut disk = disk.clone();
        if !rules.contains(rules::DURABLE_EPOCH) {
            (disk.epoch, disk.installed) = (0, 0);
        }
        if !rules.contains(rules::DURABLE_RECEIVED) {
            disk.log = Log::default();
        }
        disk
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        Disk { starts: lost.starts, is_new: Added(true), ..Disk::default() }
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        match message {
            // These reveal that the sender has joined an epoch, which a crash must not undo afterwards.
            Message::Collect { .. }
            | Message::Received { .. }
            | Message::Begin { .. }
            | Message::Recovered { .. } => {
                rules.contains(rules::DURABLE_EPOCH) || rules.contains(rules::DURABLE_RECEIVED)
            }
            // The sequencer counts itself among the nodes that store a message. If its disk stalls, it falls
            // silent, so that another node takes over.
            Message::Order { .. } | Message::Ack { .. } | Message::Stable { .. } => {
                rules.contains(rules::DURABLE_RECEIVED)
            }
            // These make no claim that has to survive a crash.
            Message::Forward { .. }
            | Message::Resend { .. }
            | Message::Refused { .. }
            | Message::Recover { .. } => false,
        }
    }

    fn reply_waits_for_disk(&self, rules: RuleSet) -> bool {
        rules.contains(rules::DURABLE_RECEIVED)
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        // No message becomes obsolete if old epochs are accepted or a crash can lower a node's epoch.
        if !rules.contains(rules::REFUSE_OLD_EPOCH) || !rules.contains(rules::DURABLE_EPOCH) {
            return false;
        }
        let now = node.disk.epoch;
        match message {
            // Only that epoch's sequencer acts on these, and a node that is not its sequencer now never will
            // be.
            Message::Ack { epoch, .. } => *epoch < now || (*epoch == now && !node.is_sequencer()),
            Message::Resend { epoch, .. } => {
                *epoch < now || (*epoch == now && !node.is_sequencer())
            }
            Message::Received { epoch, .. } => {
                *epoch < now || (*epoch == now && !matches!(node.role, Role::Collector(_)))
            }
            Message::Refused { epoch } => *epoch <= now,
            Message::Recovered { .. } => !matches!(node.role, Role::Recovering(_)),
            // These cause a reply or reset a timer, so they are never obsolete.
            Message::Forward { .. }
            | Message::Order { .. }
            | Message::Stable { .. }
            | Message::Collect { .. }
            | Message::Recover { .. }
            | Message::Begin { .. } => false,
        }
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

    fn whole_log(&self, disk: &Disk, node: Option<&Node>) -> Option<WholeLog> {
        Some(view::whole_log(disk, node))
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
        sent: &mut dyn Iterator<Item = (NodeId, &Message)>,
    ) -> Option<LaneAdditions> {
        Some(lanes::additions(seen, sent))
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

    fn tolerance(&self, fault: FaultKind, node: NodeId, cluster: &Cluster<'_, Self>) -> Tolerance {
        if fault != FaultKind::DiskLoss {
            return Tolerance::asynchronous(fault);
        }
        // Recovery cannot learn of an epoch that was recorded only on the lost disk.
        let knows = |other| other != node && cluster.disk(other).epoch >= cluster.disk(node).epoch;
        Tolerance::UpTo(cluster.ids().any(knows).into())
    }

    fn refuses(&self, nodes: u16, settings: &[u32]) -> Option<Phrase> {
        if nodes == 1 {
            return Some(
                "a message is delivered once two replicas hold it, so it takes two nodes".into(),
            );
        }
        numbers::refuses(nodes, settings)
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        numbers::formulas(nodes, settings)
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        numbers::meters(cluster)
    }

    /// Parses an initial disk such as `epoch 4 history 1 log 1:x=5 4:y=6`: the epoch joined, the epoch of the
    /// history (by default the same), and messages as EPOCH:KEY=VALUE.
    fn parse_disk(&self, words: &[&str], _: u16) -> Result<Disk, Phrase> {
        const FORM: &str = "epoch NUMBER, history EPOCH, and log EPOCH:KEY=VALUE …";
        let mut disk = Disk::default();
        let mut rest = words.iter();
        while let Some(word) = rest.next() {
            match *word {
                "epoch" => {
                    disk.epoch = epoch_from(rest.next().copied())?;
                    disk.installed = disk.epoch;
                }
                "history" => disk.installed = epoch_from(rest.next().copied())?,
                "log" => {
                    for word in rest.by_ref() {
                        let entry = entry_from(word, disk.log.len() + 1)?;
                        disk.log.push(Arc::new(entry));
                    }
                }
                _ => return Err(FORM.into()),
            }
        }
        let epochs: Vec<u64> = disk.log.iter().map(|entry| entry.epoch).collect();
        if !epochs.is_sorted() {
            return Err("epochs that never fall along the log".into());
        }
        let last = epochs.last().copied().unwrap_or(0);
        if last > disk.installed || disk.installed > disk.epoch {
            return Err("epoch no lower than history, and history than the last message".into());
        }
        Ok(disk)
    }

    fn remembers(&self, disk: &Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        let requests = disk.log.iter().map(|entry| {
            Remembered::asked((entry.number, entry.epoch), &entry.cast.request.operation)
        });
        Some(requests.collect())
    }
}

fn epoch_from(word: Option<&str>) -> Result<u64, Phrase> {
    // Parsed as `u32`, so that incrementing an epoch cannot overflow the `u64`.
    word.and_then(|word| word.parse::<u32>().ok())
        .filter(|epoch| *epoch > 0)
        .map(u64::from)
        .ok_or_else(|| "the number of an epoch, from 1".into())
}

fn entry_from(word: &str, number: u64) -> Result<Entry, Phrase> {
    const EXPECTED: &str = "a message as EPOCH:KEY=VALUE";
    let (epoch, write) = word.split_once(':').ok_or(EXPECTED)?;
    let (key, value) = write.split_once('=').ok_or(EXPECTED)?;
    // The position serves as the message's counter, so that none is mistaken for a duplicate of another.
    let count = number as u32;
    let request = Request {
        client: ClientId(0),
        session: SESSION_BEFORE_THE_RUN,
        sequence: count,
        operation: Operation::parse(&["put", key, value])?,
        context: Default::default(),
    };
    let id = CastId { origin: NodeId(0), start: 0, count };
    let epoch = epoch_from(Some(epoch))?;
    Ok(Entry { number, epoch, cast: Cast { id, request }, fixed: None })
}
