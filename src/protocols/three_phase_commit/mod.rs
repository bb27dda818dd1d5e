//! Three-phase commit: like two-phase commit, but the others can mostly go on when the coordinator crashes.
//!
//! **Problem.** A transaction takes effect on all its shards or on none. While the coordinator is down, the
//! remaining sites can end it, if there are enough of them on the same *side*: pre-committed or pre-aborted.
//!
//! **Roles.** n1 is the *coordinator*, all other nodes are shards of the [`super::bank`] and take part as
//! *participants*. Coordinator and participants together are a transaction's *sites*.
//!
//! **Phases.** [`coordinator`]: in phase 1 all vote, as in two-phase commit. In phase 2 the coordinator sends
//! pre-commit: all have voted yes. Phase 3 commits only when enough sites have acknowledged that. So nobody
//! has committed while another site that could abort is still uncertain. [`termination`]: a site that hears
//! nothing takes over, and asks all others for their state. If one knows the decision, that decision stands.
//! If one has pre-committed, all votes were yes, and it leads the others to commit. If all are uncertain,
//! nobody has committed, and it leads them to abort.
//!
//! **Assumptions.** Skeen's first protocol (1981) assumes that a silent site has crashed, and lets the sites
//! that respond decide. That is what this protocol does with the rule `quorum-termination` off. A partition
//! then leads to conflicting decisions, and so do crashes alone, if a site restarts, hears nobody and decides
//! by itself. (After a failure of all sites it would have to wait for the last one that failed.) His second
//! (1982), the default here, requires a quorum: Vc of the V sites pre-committed to commit, Va of them
//! pre-aborted to abort, Vc + Va > V. No site is ever on both sides, so the two quorums never both exist.
//!
//! **What it cannot do.** A minority that is cut off must wait. So must a quorum that is up and connected, if
//! some of its sites have pre-committed and others pre-aborted and neither group is large enough. Several
//! failures in a row can cause this, or one failure and a slow message. Keidar and Dolev (1998) describe it,
//! and a protocol in which a connected quorum can always proceed; that is also true of Paxos Commit.
//!
//! **Why it is safe.** A commit needs Vc sites that pre-committed, and an abort needs Va that pre-aborted or
//! one that never voted yes. The two sets would share a site, but sites never change sides, and
//! pre-committing begins only when every vote was yes. Each condition that this argument needs is one of
//! [`rules::RULES`].
//!
//! **Lost disks** break it: a site that has forgotten its side can join the other quorum.
//!
//! **Left out.** There is no election: the site whose timer fires first takes over, and two at once do no
//! harm. Transactions begin only at n1; while it is down, those in progress end and new ones wait. The rules
//! of isolation and of restarts are those of two-phase commit, and can be switched off there.
//!
//! **Source.** Skeen, *Nonblocking Commit Protocols*, SIGMOD 1981; Skeen, *A Quorum-Based Commit Protocol*,
//! Berkeley Workshop 1982; Bernstein, Hadzilacos and Goodman 1987, chapter 7 ("BHG"); Keidar and Dolev,
//! *Increasing the Resilience of Distributed and Replicated Database Systems*, JCSS 57(3), 1998.

mod coordinator;
mod figure;
mod invariants;
mod message;
mod participant;
mod rules;
mod state;
mod termination;
mod view;
mod wording;

pub use super::bank::Ghost;
pub use message::Message;
pub use state::{Disk, Node, Quorums};

use super::bank::{self, COORDINATOR, State};
use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, Meter, NodeView, Quorum, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{Answer, Cluster, Context, Descriptor, Protocol, Request, TimerKind};
use consistency::Model;
use stdx::Phrase;

/// The timer on which the coordinator stops waiting for votes.
pub const VOTES: TimerId = TimerId(0);
/// The timer on which a site with an undecided transaction takes over from the coordinator.
pub const IN_DOUBT: TimerId = TimerId(1);

type Ctx<'a> = Context<'a, ThreePhaseCommit>;

/// The three-phase commit protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct ThreePhaseCommit;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "three_phase_commit",
    title: "Three-phase commit",
    source: "Skeen, Nonblocking Commit Protocols, 1981; with quorums: Skeen 1982",
    guarantee: "Strict serializable: all shards commit or all abort; a quorum of sites decides \
                without the coordinator, but may block if some have pre-committed and others \
                pre-aborted.",
    period: "transaction",
    nodes_default: 3,
    nodes_range: bank::NODES_RANGE,
    messages: message::KINDS,
    timers: &[
        TimerKind {
            name: "votes",
            text: "The coordinator aborts the transactions on which a vote is missing.",
        },
        TimerKind {
            name: "in-doubt",
            text: "A site starts the termination protocol: it asks the others for their states, \
                   and at the next timeout acts on the replies it has.",
        },
    ],
    commands: &[],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: bank::OPERATIONS,
};

impl Protocol for ThreePhaseCommit {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn promises(&self, _: u16, _: &[u32]) -> Model {
        Model::StrictSerializable
    }

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        let node = Node::starting(disk, context.me == COORDINATOR);
        if node.disk.shard.undecided().next().is_some() {
            termination::arm(context);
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
        match message {
            Message::Prepare { tx, request, participants } => {
                participant::on_prepare(context, node, from, *tx, request, *participants);
            }
            Message::Vote { tx, vote } => coordinator::on_vote(context, node, from, *tx, *vote),
            Message::PreCommit { tx } => {
                participant::on_side(context, node, from, *tx, State::PreCommitted);
            }
            Message::PreAbort { tx } => {
                participant::on_side(context, node, from, *tx, State::PreAborted);
            }
            Message::Acknowledge { tx, state } => {
                termination::on_acknowledge(context, node, from, *tx, *state);
            }
            Message::Decision { tx, commit } => {
                participant::on_decision(context, node, *tx, *commit);
            }
            Message::Inquiry { tx } => participant::on_inquiry(context, node, from, *tx),
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        match timer {
            VOTES => coordinator::on_votes_timeout(context, node),
            _ => termination::on_in_doubt_timeout(context, node),
        }
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        let place = bank::place_of(request, context.node_count);
        if place == context.me {
            return if request.operation.is_read() {
                participant::on_read(context, node, request);
            } else {
                coordinator::on_request(context, node, request);
            };
        }
        // A site that knows the decision can answer the client even while n1 is down.
        match node.disk.shard.outcome_of(request) {
            Some(outcome) => context.reply(request, Answer::Done { outcome, as_of: 0 }),
            None => context.reply(request, Answer::Redirect(Some(place))),
        }
    }

    /// There are no commands.
    fn on_command(&self, _: &mut Context<'_, Self>, _: &mut Node, _: u8, _: NodeId) {}

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        let mut disk = disk.clone();
        if !rules.contains(rules::DURABLE_PRE_COMMIT) {
            disk.shard.step_back();
        }
        if !rules.contains(rules::DURABLE_VOTE) {
            disk.shard.forget(&[State::Prepared]);
        }
        disk
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        Disk { register: lost.register.replaced(), ..Disk::default() }
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        match message {
            Message::Prepare { .. } | Message::Decision { .. } => true,
            Message::Vote { .. } => rules.contains(rules::DURABLE_VOTE),
            Message::Acknowledge { .. } => rules.contains(rules::DURABLE_PRE_COMMIT),
            // These make no claim about the sender's own state, so they need not wait for its disk.
            Message::PreCommit { .. } | Message::PreAbort { .. } | Message::Inquiry { .. } => false,
        }
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        if !rules.contains(rules::DURABLE_VOTE) {
            return false;
        }
        let is_decided = node.disk.shard.state(message.tx()).is_some_and(State::is_decided);
        match message {
            Message::Vote { tx, .. } => !node.voting.contains_key(tx),
            Message::Acknowledge { .. } | Message::Decision { .. } => is_decided,
            // These always cause a reply, so they are never obsolete.
            Message::Prepare { .. }
            | Message::PreCommit { .. }
            | Message::PreAbort { .. }
            | Message::Inquiry { .. } => false,
        }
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

    fn whole_log(&self, disk: &Disk, _node: Option<&Node>) -> Option<WholeLog> {
        Some(bank::whole_log(&disk.shard))
    }

    fn fact(&self, disk: &Disk, name: &str) -> Option<String> {
        bank::fact(&disk.shard, name)
    }

    fn keeps_copy(&self, _node: &Node, _key: &str, _owner: &Owner<'_>) -> bool {
        false // Each account is at one shard alone.
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        figure::node_picture(local)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        // Omit messages delivered to a site that has since crashed: what matters is how the others continue.
        super::arrows::with_chosen(figure::figure(seen), seen, |(_, to), _, has_arrived| {
            !has_arrived || seen.node(to).is_some()
        })
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        wording::wording(step)
    }

    fn period_of(&self, message: &Message) -> u64 {
        message.tx().0.into()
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

    fn refuses(&self, nodes: u16, _: &[u32]) -> Option<Phrase> {
        bank::refuses(nodes)
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        let count = bank::participants_of_a_transfer(nodes, settings);
        let Quorums { sites, commit, abort } = Quorums::of(count + 1);
        vec![
            Formula {
                text: "Vc + Va > V",
                filled: format!("{commit} + {abort} > {sites}").into(),
                voters: sites as u16,
                holds: true,
                meaning: "A quorum that commits and a quorum that aborts share one of the sites \
                          of a transfer, and a site is never on both sides."
                    .into(),
                quorums: vec![
                    Quorum { name: "commit", size: commit },
                    Quorum { name: "abort", size: abort },
                ],
            },
            Formula {
                text: "messages of a commit = 5 P",
                filled: format!("{} = 5 \u{b7} {count}", 5 * count).into(),
                holds: true,
                meaning: "Prepare, vote, pre-commit, acknowledgement and decision for each of the \
                          P participants: a round trip more than two-phase commit."
                    .into(),
                quorums: Vec::new(),
                voters: 0,
            },
        ]
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        let running = cluster.ids().filter_map(|id| cluster.node(id));
        let in_doubt = running.filter(|node| !node.heard.is_empty() && !node.coordinates).count();
        let shards = u64::from(cluster.node_count() - 1);
        vec![Meter { name: "shards that take over", value: in_doubt as u64, of: shards }]
    }

    /// Parses an initial disk such as `a=100 b=50`, which lists the accounts of a shard.
    fn parse_disk(&self, words: &[&str], _: u16) -> Result<Disk, Phrase> {
        Ok(Disk { shard: bank::parse_accounts(words)?, ..Disk::default() })
    }

    fn remembers(&self, disk: &Disk, owner: &Owner<'_>) -> Option<Vec<Remembered>> {
        Some(bank::remembered(&disk.shard, owner))
    }
}
