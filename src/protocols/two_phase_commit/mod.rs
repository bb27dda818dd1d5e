//! Two-phase commit: a transaction takes effect on all its shards or on none.
//!
//! **Problem.** A transfer changes accounts on two shards, either of which may be unable to carry it out, or
//! crash. All must reach the same decision, although messages are lost, duplicated, delayed and reordered,
//! and nodes crash and come back with nothing but their disks.
//!
//! **Roles.** n1 is the *coordinator*; all other nodes are shards of the [`super::bank`] and take part as
//! *participants*.
//!
//! **Phases.** [`coordinator`]: in phase 1 it asks the participants to prepare, and they vote; in phase 2 it
//! decides, commit if all voted yes and abort if one voted no or stayed silent, and tells them.
//! [`participant`]: before voting yes it logs all that it needs to commit, and locks the accounts; from then
//! on it is *uncertain* until it hears the decision. If that does not arrive, it asks the coordinator and the
//! other participants (*cooperative termination*): one that knows the decision sends it, one that has not
//! voted aborts, and one that is uncertain cannot help.
//!
//! **Why it is safe.** Only the coordinator decides to commit, only when all have voted yes, and it logs that
//! before anyone hears of it. A participant that voted yes decides nothing alone. The coordinator presumes
//! that a transaction without a record was aborted, which is correct because it keeps a commit record until
//! all have acknowledged it. Each condition that this argument needs is one of [`rules::RULES`].
//!
//! **What it cannot do.** It *blocks*: while the coordinator is down, participants that are all uncertain
//! must wait for it with their accounts locked. Three-phase commit and Paxos Commit are two ways out. A
//! third, which databases allow, is for an operator to end a transaction manually at one shard. The locks are
//! released at once, but a wrong guess breaks atomicity (a *heuristic* decision).
//!
//! **Lost disks** break all of it: a coordinator without its log presumes that what it committed was aborted,
//! and a shard without its disk has neither votes nor money.
//!
//! **Left out.** Nothing is garbage-collected of a participant's records or of the coordinator's answers to
//! clients. There is one coordinator for all transactions, and none takes its place.
//!
//! **Source.** Gray, *Notes on Data Base Operating Systems*, 1978; Bernstein, Hadzilacos and Goodman,
//! *Concurrency Control and Recovery in Database Systems*, 1987, chapter 7 ("BHG"); presumed abort: Mohan and
//! Lindsay, PODC 1983.

mod coordinator;
mod figure;
mod invariants;
mod message;
mod participant;
mod rules;
mod state;
mod view;
mod wording;

pub use invariants::Ghost;
pub use message::Message;
pub use state::{Disk, Node};

use super::bank::{self, COORDINATOR, State};
use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, Meter, NodeView, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{
    Answer, Cluster, CommandKind, Context, Descriptor, Protocol, Request, TimerKind,
};
use consistency::Model;
use stdx::Phrase;

/// The timer on which the coordinator stops waiting for votes.
pub const VOTES: TimerId = TimerId(0);
/// The timer on which the coordinator resends unacknowledged commit decisions.
pub const REPEAT: TimerId = TimerId(1);
/// The timer on which a participant in doubt asks for the decision.
pub const IN_DOUBT: TimerId = TimerId(2);

/// The index of the operator's command to commit manually. The only other command aborts.
const COMMIT: u8 = 0;

type Ctx<'a> = Context<'a, TwoPhaseCommit>;

/// The two-phase commit protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct TwoPhaseCommit;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "two_phase_commit",
    title: "Two-phase commit",
    source: "Gray 1978; Bernstein, Hadzilacos & Goodman 1987, chapter 7",
    guarantee: "Strict serializable: all shards commit or all abort; if the coordinator crashes, \
                shards that voted yes may block, holding their locks, until it is back.",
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
            name: "repeat",
            text: "The coordinator resends each commit to the participants that have not \
                   acknowledged it.",
        },
        TimerKind {
            name: "in-doubt",
            text: "A participant asks for the decision about each transaction it voted yes on.",
        },
    ],
    commands: &[
        CommandKind {
            name: "commit",
            text: "An operator manually commits the oldest transaction that this shard and that node take \
                   part in, and that this shard is in doubt about.",
        },
        CommandKind {
            name: "abort",
            text: "An operator manually aborts the oldest transaction that this shard and that node \
                   take part in, and that this shard is in doubt about.",
        },
    ],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: bank::OPERATIONS,
};

impl Protocol for TwoPhaseCommit {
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
        coordinator::repeat(context, &node);
        if node.disk.shard.undecided().next().is_some() {
            participant::arm(context);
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
            Message::Decision { tx, commit } => {
                participant::on_decision(context, node, *tx, *commit);
            }
            Message::Acknowledge { tx } => coordinator::on_acknowledge(context, node, from, *tx),
            Message::Inquiry { tx } if context.me == COORDINATOR => {
                coordinator::on_inquiry(context, node, from, *tx);
            }
            Message::Inquiry { tx } => participant::on_inquiry(context, node, from, *tx),
            Message::Uncertain { tx } => participant::on_uncertain(node, from, *tx),
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        match timer {
            VOTES => coordinator::on_votes_timeout(context, node),
            REPEAT => coordinator::repeat(context, node),
            _ => participant::on_in_doubt_timeout(context, node),
        }
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        let place = bank::place_of(request, context.node_count);
        if place != context.me {
            context.reply(request, Answer::Redirect(Some(place)));
        } else if request.operation.is_read() {
            participant::on_read(context, node, request);
        } else {
            coordinator::on_request(context, node, request);
        }
    }

    fn on_command(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        command: u8,
        argument: NodeId,
    ) {
        participant::end_by_hand(context, node, argument, command == COMMIT);
    }

    /// An operator's command decides where the protocol would wait, and may contradict the other nodes'
    /// decision.
    fn overrules(&self, _: u8) -> bool {
        true
    }

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        let mut disk = disk.clone();
        if !rules.contains(rules::DURABLE_VOTE) {
            disk.shard.forget(&[State::Prepared]);
        }
        if !rules.contains(rules::DURABLE_DECISION) {
            disk.commits.clear();
        }
        if !rules.contains(rules::IDS_NOT_REUSED) {
            disk.register.last = 0;
        }
        disk
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        Disk { register: lost.register.replaced(), ..Disk::default() }
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        match message {
            Message::Prepare { .. } => rules.contains(rules::IDS_NOT_REUSED),
            Message::Vote { .. } => rules.contains(rules::DURABLE_VOTE),
            Message::Decision { .. } => rules.contains(rules::DURABLE_DECISION),
            Message::Acknowledge { .. } => true,
            // These make no claim that has to survive a crash.
            Message::Inquiry { .. } | Message::Uncertain { .. } => false,
        }
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        // No message becomes obsolete if transaction numbers can be reused or a crash can erase a vote.
        if !rules.contains(rules::IDS_NOT_REUSED) || !rules.contains(rules::DURABLE_VOTE) {
            return false;
        }
        let state = node.disk.shard.state(message.tx());
        let is_by_hand = node.disk.by_hand.0.contains_key(&message.tx());
        match message {
            // The decision still has an effect: it shows whether the operator guessed right.
            Message::Decision { .. } if is_by_hand => false,
            Message::Vote { tx, .. } => !node.voting.contains_key(tx),
            Message::Acknowledge { tx } => !node.disk.commits.contains_key(tx),
            Message::Decision { commit: false, .. } => state.is_some_and(State::is_decided),
            Message::Decision { commit: true, .. } => state == Some(State::Aborted),
            Message::Uncertain { .. } => state.is_some_and(State::is_decided),
            // These always cause a reply, so they are never obsolete.
            Message::Prepare { .. } | Message::Inquiry { .. } => false,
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
        // If two participants have asked each other, drawing one of the two `Uncertain` replies is enough.
        let mut answers = Vec::new();
        let common = figure::common_transaction(seen);
        super::arrows::with_labelled(
            figure::figure(seen),
            seen,
            |(from, to), message, has_arrived| {
                let is_answer = has_arrived && matches!(message, Message::Uncertain { .. });
                let is_news = !(is_answer && answers.contains(&(to, from)));
                answers.extend((is_answer && is_news).then_some((from, to)));
                let is_common = Some(message.tx()) == common;
                is_news.then(
                    || {
                        if is_common { message.word().into() } else { message.label().short }
                    },
                )
            },
        )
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
        vec![Formula {
            text: "messages of a commit = 4 P",
            filled: format!("{} = 4 \u{b7} {count}", 4 * count).into(),
            holds: true,
            meaning: "Each of the P participants is asked, votes, is told and acknowledges. All P \
                      must answer, and no crash of the coordinator is survived: F = 0."
                .into(),
            quorums: Vec::new(),
            voters: 0,
        }]
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        let running = cluster.ids().filter_map(|id| cluster.node(id));
        let blocked = running.filter(|node| !node.in_doubt.is_empty()).count() as u64;
        let shards = u64::from(cluster.node_count() - 1);
        vec![Meter { name: "shards in doubt", value: blocked, of: shards }]
    }

    /// Parses an initial disk such as `a=100 b=50`, which lists the accounts of a shard.
    fn parse_disk(&self, words: &[&str], _: u16) -> Result<Disk, Phrase> {
        Ok(Disk { shard: bank::parse_accounts(words)?, ..Disk::default() })
    }

    fn remembers(&self, disk: &Disk, owner: &Owner<'_>) -> Option<Vec<Remembered>> {
        Some(bank::remembered(&disk.shard, owner))
    }
}
