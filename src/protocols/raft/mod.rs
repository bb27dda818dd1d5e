//! Raft: a replicated log, led by one node at a time.
//!
//! All nodes apply the same commands in the same order, although messages are lost, duplicated, delayed and
//! reordered, and nodes crash and restart with only their disks. A write goes like this:
//!
//! ```text
//! client -> n1      put x 5              the leader n1 appends entry 4
//! n1 -> n2, n3      AppendEntries [4]    the followers store entry 4
//! n2 -> n1          AppendReply match=4  2 of 3 nodes have entry 4: n1 commits and applies it
//! n1 -> client      ok
//! ```
//!
//! **Roles.** Time is divided into numbered *terms*. A *leader* appends requests to its log and replicates
//! them to the *followers*. A follower that hears from no leader becomes a *pre-candidate*, which asks
//! whether it could win, and then a *candidate*, which asks for votes.
//!
//! **Invariants** (Raft figure 3, checked in [`invariants`]):
//!
//! - A term has at most one leader, because any two majorities share a node.
//! - A leader only appends to its log.
//! - Two logs that have an entry of the same index and term are identical up to that entry.
//! - A committed entry is in the log of every later leader, because one of that leader's voters has the entry
//!   and refuses candidates whose log is less up to date.
//! - No two nodes apply different entries at one index.
//!
//! Each rule that the proof needs is listed in [`rules::RULES`], is named on the line that enforces it, and
//! can be switched off. The invariants stated in these modules assume that all rules are on.
//!
//! **Modules.** Start with [`log`], [`election`] and [`replication`]. [`service`] applies entries and answers
//! clients, [`reads`] lets followers answer reads, [`snapshot`] compacts the log, [`membership`] adds and
//! removes servers, and [`transfer`] hands leadership over.
//!
//! **Disk.** Term, vote, log and snapshot survive a crash. A message that depends on a write is sent only
//! after the write has reached the disk.
//!
//! **Left out.** A leader that writes and sends in parallel (dissertation §10.2.1), snapshots in chunks, and
//! the rounds in which a new server catches up.
//!
//! **Source.** Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, extended version,
//! 2014 ("Raft §", "paper §" or a bare "§"); Ongaro, *Consensus: Bridging Theory and Practice*, 2014
//! ("dissertation §"); Ongaro, *bug in single-server membership changes*, raft-dev, 10 July 2015.

mod configuration;
mod election;
pub(crate) mod figure;
mod initial;
mod invariants;
mod log;
mod membership;
mod message;
mod race;
mod reads;
mod replication;
mod rules;
mod service;
mod snapshot;
mod state;
mod symmetry;
mod transfer;
mod view;
pub(super) mod wording;

use std::sync::Arc;

pub use configuration::Configuration;
pub use invariants::Ghost;
pub(super) use invariants::INVARIANTS;
pub use log::{Command, Entry, Log};
pub use message::{AppendResult, Message};
pub use state::{Disk, Leader, Node, Role};

use crate::model::ids::{NodeId, RuleId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, NodeView, Shape, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::symmetry::Symmetry;
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::{Cluster, Context, Descriptor, Protocol, Request, TimerKind};
use crate::protocols::store::STORE_OPERATIONS;
use stdx::added::Added;
use stdx::{Phrase, phrase};

/// The election timer. On expiry a leader checks that it still has a quorum; other voters campaign.
pub const ELECTION: TimerId = TimerId(0);
/// The timer for a leader's next round of heartbeats.
pub const HEARTBEAT: TimerId = TimerId(1);

/// The Raft protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Raft;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "raft",
    title: "Raft",
    source: "Ongaro & Ousterhout 2014 (extended version); Ongaro, dissertation, 2014",
    guarantee: "Linearizable: every answer reflects all earlier ones (lease reads need bounded \
                clock drift); requests are answered as long as a leader reaches a majority.",
    period: "term",
    nodes_default: 5,
    nodes_range: (1, 101),
    messages: message::KINDS,
    timers: &[
        TimerKind {
            name: "election",
            text: "A follower gives up waiting for its leader; a leader checks its quorum.",
        },
        TimerKind { name: "heartbeat", text: "A leader sends its next round of heartbeats." },
    ],
    commands: membership::COMMANDS,
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: STORE_OPERATIONS,
};

impl Protocol for Raft {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        election::arm_election(context);
        let initial = initial_configuration(context.settings, context.node_count);
        let mut node = Node::starting(context.me, disk, context.now_ms, initial);
        service::apply(context, &mut node);
        node
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        from: NodeId,
        message: &Message,
    ) {
        match message {
            Message::PreVote { next_term, last_index, last_term, attempt } => {
                let last = (*last_index, *last_term);
                election::on_pre_vote(context, node, from, *next_term, last, *attempt);
            }
            Message::PreVoteReply { term, granted, attempt } => {
                election::on_pre_vote_reply(context, node, from, *term, *granted, *attempt);
            }
            Message::RequestVote { term, last_index, last_term, transfer } => {
                let last = (*last_index, *last_term);
                election::on_request_vote(context, node, from, *term, last, *transfer);
            }
            Message::RequestVoteReply { term, granted } => {
                election::on_request_vote_reply(context, node, from, *term, *granted);
            }
            Message::AppendEntries { term, prev_index, prev_term, entries, commit, round } => {
                let append = replication::Append {
                    term: *term,
                    prev: (*prev_index, *prev_term),
                    entries,
                    commit: *commit,
                    round: *round,
                };
                replication::on_append_entries(context, node, from, &append);
            }
            Message::AppendReply { term, request_term, result, round, disk } => {
                let header = replication::ReplyHeader::new((*term, *request_term), *round, *disk);
                replication::on_append_reply(context, node, from, header, *result);
            }
            Message::ReadIndex { request } => reads::on_read_index(context, node, from, request),
            Message::ReadIndexReply { request, index } => {
                reads::on_read_index_reply(context, node, request, *index);
            }
            Message::TimeoutNow { term } => transfer::on_timeout_now(context, node, *term),
            Message::InstallSnapshot { term, snapshot, round } => {
                snapshot::on_install_snapshot(context, node, from, *term, snapshot, *round);
            }
            Message::InstallSnapshotReply { term, request_term, match_index, round, disk } => {
                let header = replication::ReplyHeader::new((*term, *request_term), *round, *disk);
                snapshot::on_install_snapshot_reply(context, node, from, header, *match_index);
            }
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        match timer {
            ELECTION => election::on_election_timeout(context, node),
            HEARTBEAT => replication::on_heartbeat_timeout(context, node),
            _ => unreachable!("Raft has two timers"),
        }
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        service::on_request(context, node, request);
    }

    fn on_command(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        command: u8,
        argument: NodeId,
    ) {
        if !node.is_leader() {
            return context.refuse(match node.leader {
                Some(leader) => phrase!("{0} does not lead, {1} does", context.me, leader),
                None => phrase!("{0} does not lead, and knows of no leader", context.me),
            });
        }
        match command {
            0 => transfer::on_transfer_command(context, node, argument),
            _ => membership::on_command(context, node, command, argument),
        }
    }

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        Disk { serial: Added(lost.serial.0 + 1), ..Disk::default() }
    }

    /// The disk after a crash. Each durability rule that is off loses something: the snapshot with the whole
    /// log, the last entry, or the current term and vote (unless the log has an entry of that term).
    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        let mut disk = disk.clone();
        if !rules.contains(rules::DURABLE_SNAPSHOT) && disk.snapshot.take().is_some() {
            // The remaining entries are useless without the snapshot that precedes them.
            disk.log = Log::default();
        }
        if !rules.contains(rules::DURABLE_LOG) {
            disk.log.truncate(disk.log.last_index().saturating_sub(1));
        }
        if !rules.contains(rules::DURABLE_TERM_AND_VOTE) && disk.log.last_term() < disk.term {
            disk.term -= 1;
            disk.voted_for = None;
        }
        disk
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        match message {
            // These messages reveal the sender's term or vote, which a crash must not undo afterwards.
            Message::PreVote { .. }
            | Message::PreVoteReply { .. }
            | Message::TimeoutNow { .. }
            | Message::RequestVote { .. }
            | Message::RequestVoteReply { .. } => rules.contains(rules::DURABLE_TERM_AND_VOTE),
            Message::AppendEntries { .. }
            | Message::AppendReply { .. }
            | Message::InstallSnapshot { .. } => rules.contains(rules::DURABLE_LOG),
            Message::InstallSnapshotReply { .. } => rules.contains(rules::DURABLE_SNAPSHOT),
            // Asking for a read index depends on no write.
            Message::ReadIndex { .. } => false,
            // The reply reveals the commit index, so it waits for the disk like a reply to a client.
            Message::ReadIndexReply { .. } => self.reply_waits_for_disk(rules),
        }
    }

    fn reply_waits_for_disk(&self, rules: RuleSet) -> bool {
        rules.contains(rules::DURABLE_LOG)
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        // No message becomes obsolete if stale terms are accepted or a crash can lower the term.
        if !rules.contains(rules::REFUSE_STALE_TERM)
            || !rules.contains(rules::DURABLE_TERM_AND_VOTE)
        {
            return false;
        }
        let current_term = node.disk.term;
        match message {
            Message::PreVoteReply { term, .. } => *term <= current_term,
            Message::RequestVoteReply { term, granted } => {
                *term < current_term
                    || (*term == current_term
                        && !(*granted && matches!(node.role, Role::Candidate { .. })))
            }
            // Only a leader acts on these replies, and only if it sent the request in its current term.
            Message::AppendReply { term, request_term, .. }
            | Message::InstallSnapshotReply { term, request_term, .. } => {
                *term <= current_term && (*request_term < current_term || !node.is_leader())
            }
            Message::TimeoutNow { term } => *term < current_term,
            // These may still have an effect: a request can cause a reply, and a `ReadIndexReply` can match a
            // client's retry.
            Message::ReadIndex { .. }
            | Message::ReadIndexReply { .. }
            | Message::PreVote { .. }
            | Message::RequestVote { .. }
            | Message::AppendEntries { .. }
            | Message::InstallSnapshot { .. } => false,
        }
    }

    fn is_late(&self, node: &Node, message: &Message) -> bool {
        let sent_in = match message {
            Message::PreVote { next_term, .. } => next_term.saturating_sub(1),
            // A granted pre-vote carries the proposed term, one above the pre-candidate's own.
            Message::PreVoteReply { term, granted, .. } => term - u64::from(*granted),
            Message::RequestVote { term, .. }
            | Message::RequestVoteReply { term, .. }
            | Message::AppendEntries { term, .. }
            | Message::AppendReply { term, .. }
            | Message::TimeoutNow { term }
            | Message::InstallSnapshot { term, .. }
            | Message::InstallSnapshotReply { term, .. } => *term,
            // A read index is a commit index, which stays valid in later terms, so these are never outdated.
            Message::ReadIndex { .. } | Message::ReadIndexReply { .. } => return false,
        };
        sent_in < node.disk.term
    }

    fn symmetry(&self) -> Option<&'static dyn Symmetry<Self>> {
        Some(&symmetry::Servers)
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

    fn shape(&self, node: &Node) -> Shape {
        view::role_and_shape(node).1
    }

    fn disk_view(&self, disk: &Disk) -> NodeView {
        view::disk_view(disk)
    }

    fn whole_log(&self, disk: &Disk, node: Option<&Node>) -> Option<WholeLog> {
        Some(view::whole_log(disk, node))
    }

    fn keeps_copy(&self, node: &Node, _key: &str, owner: &Owner<'_>) -> bool {
        node.configuration_up_to(u64::MAX).1.members().contains(owner.node)
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        figure::node_picture(local)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        figure::figure(seen, seen.ghost())
    }

    fn is_safety_rule(&self, rule: RuleId, settings: &[u32]) -> Option<bool> {
        let has_leases = settings[usize::from(rules::READS)] == rules::READS_LEASE;
        [rules::LEADER_STICKINESS, rules::HANDING_OVER_ENDS_LEASE]
            .contains(&rule)
            .then_some(has_leases)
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

    fn tolerance(&self, fault: FaultKind, _: NodeId, cluster: &Cluster<'_, Self>) -> Tolerance {
        match cluster.settings[usize::from(rules::READS)] {
            rules::READS_LEASE => Tolerance::Undeclared,
            _ => Tolerance::asynchronous(fault),
        }
    }

    fn refuses(&self, nodes: u16, settings: &[u32]) -> Option<Phrase> {
        let members = settings[usize::from(rules::MEMBERS)];
        (members > u32::from(nodes))
            .then(|| phrase!("no more members at the start than nodes: {0} > {1}", members, nodes))
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        view::formulas(initial_configuration(settings, nodes).voters.len())
    }

    fn parse_disk(&self, words: &[&str], nodes: u16) -> Result<Disk, Phrase> {
        initial::disk_from(words, nodes)
    }

    fn remembers(&self, disk: &Disk, owner: &Owner<'_>) -> Option<Vec<Remembered>> {
        let initial = || Arc::new(initial_configuration(owner.settings, owner.nodes));
        let latest = disk.configuration_up_to(u64::MAX).map(|(_, latest)| Arc::clone(latest));
        if !latest.unwrap_or_else(initial).members().contains(owner.node) {
            return None;
        }
        let requests = disk.whole_log().iter().filter_map(|(index, entry)| match &entry.command {
            Command::Request(request) => {
                Some(Remembered::asked((index, entry.term), &request.operation))
            }
            _ => None,
        });
        Some(requests.collect())
    }
}

/// The cluster's configuration at the start of a run.
fn initial_configuration(settings: &[u32], nodes: u16) -> Configuration {
    Configuration::initial(settings[usize::from(rules::MEMBERS)], nodes)
}
