//! Single-decree Paxos: several nodes choose one value, which then never changes.
//!
//! Clients propose values at different nodes, and all get the same chosen value back, although messages are
//! lost, duplicated, delayed and reordered, and nodes crash and restart with only their disks. With three
//! nodes:
//!
//! ```text
//! client -> n1   propose a
//! n1 -> n2, n3   Prepare 11            phase 1a; n1's own acceptor promises too
//! n2 -> n1       Promise 11, nothing   phase 1b; a quorum has promised and reports no value
//! n1 -> n2, n3   Accept 11:a           phase 2a; n1's own acceptor accepts too
//! n2 -> n1       Accepted 11:a         phase 2b; a quorum has accepted, so a is chosen
//! n1 -> n2, n3   Chosen a              n1 also answers the client
//! ```
//!
//! **Roles.** Every node is a [`proposer`], which acts for clients; an [`acceptor`], which promises ballots
//! and accepts proposals; and a [`learner`], which finds out what is chosen. Settings can restrict the first
//! two roles to the first nodes. A *ballot* is the paper's proposal number: a round and a node, shown as one
//! number, so that 23 is round 2 of n3. A *proposal* is a ballot with a value, such as `11:a`. A value is
//! *chosen* as soon as a phase-2 quorum has accepted one proposal with it, even if no node knows that yet.
//!
//! **Invariants** (§2.1, checked in [`invariants`]):
//!
//! - Only a proposed value is chosen, and a node learns only a chosen value.
//! - At most one value is chosen. Every phase-1 quorum shares an acceptor with every phase-2 quorum, so a
//!   higher ballot's proposer sees the chosen value as the highest reported proposal, and proposes it again.
//!
//! The quorum sizes are settings; the default is a majority. Each rule that the proof needs is listed in
//! [`rules::RULES`], is named on the line that enforces it, and can be switched off. The invariants stated in
//! these modules assume that all rules are on.
//!
//! **Disk.** The promised ballot, the accepted proposal and the highest ballot tried survive a crash. The
//! learned value does not; another proposal finds it again. Losing a disk is not tolerated: an acceptor that
//! has forgotten its promises can help to choose a second value.
//!
//! **Left out.** Replacing an acceptor, electing a distinguished proposer (a setting names one), sets of
//! distinguished learners, and further decisions (see Multi-Paxos).
//!
//! **Source.** Lamport, *Paxos Made Simple*, 2001, to which "§" refers; for other quorum sizes, Howard,
//! Malkhi and Spiegelman, *Flexible Paxos*, OPODIS 2016.

mod acceptor;
mod ballot;
mod figure;
mod invariants;
mod learner;
mod message;
mod proposer;
mod rules;
mod sizes;
mod state;
mod view;
mod wording;

pub use ballot::{Ballot, Proposal};
pub use invariants::Ghost;
pub use message::Message;
pub use sizes::Sizes;
pub use state::{Attempt, Disk, Node};

use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::operation::{PROPOSE, TEXT_BYTES_MAX, Text};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, Meter, NodeView};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::symmetry::{Renaming, Symmetry};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{Cluster, CommandKind, Context, Descriptor, Protocol, Request, TimerKind};
use stdx::Phrase;

/// The proposer's timer, for resending a request or for starting a higher ballot after a back-off.
pub const RETRY: TimerId = TimerId(0);

type Ctx<'a> = Context<'a, Paxos>;

/// The Paxos protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Paxos;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "paxos",
    title: "Paxos",
    source: "Lamport, Paxos Made Simple, 2001; Howard, Malkhi & Spiegelman, Flexible Paxos, 2016",
    guarantee: "Linearizable: one value is chosen and never another; a proposal is answered as \
                long as a quorum of acceptors is reachable and proposers do not duel for ever.",
    period: "ballot",
    nodes_default: 5,
    nodes_range: (1, 9),
    messages: message::KINDS,
    timers: &[TimerKind {
        name: "retry",
        text: "A proposer resends to the acceptors that have not answered; if it was refused, it \
               tries a higher ballot.",
    }],
    commands: &[CommandKind {
        name: "find-out",
        text: "A proposer runs Paxos without a value of its own, to tell a learner what is chosen.",
    }],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: &[PROPOSE],
};

/// Symmetry reduction for Paxos. Values are interchangeable, because handlers only test them for equality.
/// Nodes are not, because their ids order the ballots.
struct Values;

impl Symmetry<Paxos> for Values {
    fn is_like_others(&self, value: &str, _: &[u32]) -> bool {
        value != proposer::MADE_UP
    }

    fn ghost(&self, ghost: &Ghost, names: &Renaming) -> Ghost {
        ghost.renamed(names)
    }
}

impl Protocol for Paxos {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        Node::starting(disk, Sizes::of(context.node_count, context.settings))
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        from: NodeId,
        message: &Message,
    ) {
        match message {
            Message::Prepare { ballot } => acceptor::on_prepare(context, node, from, *ballot),
            Message::Promise { ballot, accepted } => {
                proposer::on_promise(context, node, from, *ballot, accepted.as_ref());
            }
            Message::Accept { proposal } => acceptor::on_accept(context, node, from, proposal),
            Message::Accepted { proposal } => learner::on_accepted(context, node, from, proposal),
            Message::Rejected { ballot, promised } => {
                proposer::on_rejected(context, node, *ballot, *promised);
            }
            Message::Chosen { value } => learner::on_chosen(context, node, value),
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, _: TimerId) {
        proposer::on_retry_timeout(context, node);
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        proposer::on_request(context, node, request);
    }

    fn on_command(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        _: u8,
        argument: NodeId,
    ) {
        proposer::on_find_out(context, node, argument);
    }

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        let mut disk = disk.clone();
        if !rules.contains(rules::DURABLE_ATTEMPT) {
            disk.attempted = Ballot::NONE;
        }
        if !rules.contains(rules::DURABLE_PROMISE) {
            disk.promised = Ballot::NONE;
        }
        if !rules.contains(rules::DURABLE_ACCEPTED_VALUE) {
            disk.accepted = None;
        }
        disk
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        match message {
            // The sender has just written the ballot that it tries, and its own promise as an acceptor.
            Message::Prepare { .. } | Message::Accept { .. } => {
                rules.contains(rules::DURABLE_ATTEMPT) || rules.contains(rules::DURABLE_PROMISE)
            }
            Message::Promise { .. } => rules.contains(rules::DURABLE_PROMISE),
            // `Chosen` waits too, because the quorum that its sender counted may include the sender's own
            // acceptance.
            Message::Accepted { .. } | Message::Chosen { .. } => {
                rules.contains(rules::DURABLE_ACCEPTED_VALUE)
            }
            // A rejection commits the acceptor to nothing.
            Message::Rejected { .. } => false,
        }
    }

    fn reply_waits_for_disk(&self, rules: RuleSet) -> bool {
        rules.contains(rules::DURABLE_ACCEPTED_VALUE)
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        let (ballot, is_for_phase) = match message {
            Message::Promise { ballot, .. } => {
                let is_preparing = matches!(node.attempt, Attempt::Preparing { .. });
                if is_preparing && !rules.contains(rules::COUNT_PRESENT_BALLOT) {
                    return false;
                }
                (*ballot, is_preparing)
            }
            Message::Accepted { proposal } if !node.sizes.tells_all => (proposal.ballot, true),
            Message::Rejected { ballot, .. } => (*ballot, true),
            // `Prepare` and `Accept` always get a reply; a learner may need the others again after a crash.
            _ => return false,
        };
        // A reply to a past ballot or phase is obsolete, unless a crash can make the proposer reuse the
        // ballot.
        let is_over = ballot.round <= node.disk.attempted.round
            && !(is_for_phase && node.ballot() == Some(ballot));
        is_over && rules.contains(rules::DURABLE_ATTEMPT)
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

    fn are_same(&self, one: &Ghost, other: &Ghost) -> bool {
        one.is_same(other)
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
        // Once a value is chosen, hide the `Prepare` and `Accept` arrows up to its ballot: the figure
        // outlines the quorum that chose it instead.
        let chosen = seen.ghost().chosen().values().min();
        super::arrows::with(figure::figure(seen), seen, |it| match it {
            Message::Prepare { ballot } | Message::Accept { proposal: Proposal { ballot, .. } } => {
                chosen.is_none_or(|chosen| ballot > chosen)
            }
            _ => true,
        })
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        wording::wording(step)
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
        sizes::refuses(nodes, settings)
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        sizes::formulas(nodes, settings)
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        view::meters(cluster)
    }

    /// Parses an initial disk such as `attempted 11 promised 23 accepted 11:a`. Every part is optional.
    fn parse_disk(&self, words: &[&str], nodes: u16) -> Result<Disk, Phrase> {
        const FORM: &str = "attempted BALLOT, promised BALLOT and accepted BALLOT:VALUE";
        let mut disk = Disk::default();
        for pair in words.chunks(2) {
            let [what, of] = pair else { return Err(FORM.into()) };
            match *what {
                "attempted" => disk.attempted = ballot_from(of, nodes)?,
                "promised" => disk.promised = ballot_from(of, nodes)?,
                "accepted" => {
                    let (ballot, value) = of.split_once(':').ok_or(FORM)?;
                    if value.is_empty() || value.len() > TEXT_BYTES_MAX {
                        return Err(format!("a value of 1 to {TEXT_BYTES_MAX} bytes").into());
                    }
                    let ballot = ballot_from(ballot, nodes)?;
                    disk.accepted = Some(Proposal { ballot, value: Text::from(value) });
                }
                _ => return Err(FORM.into()),
            }
        }
        if disk.accepted.as_ref().is_some_and(|accepted| accepted.ballot > disk.promised) {
            return Err("a promised ballot no lower than the one accepted in".into());
        }
        Ok(disk)
    }

    fn remembers(&self, disk: &Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        let accepted = disk.accepted.iter().map(|Proposal { ballot, value }| {
            let operation = crate::model::operation::Operation::Propose { value: value.clone() };
            Remembered::asked((ballot.number(), 0), &operation)
        });
        Some(accepted.collect())
    }
}

fn ballot_from(word: &str, nodes: u16) -> Result<Ballot, Phrase> {
    // Parsed as `u32`, so that incrementing the round cannot overflow the `u64`.
    let ballot = word.parse().ok().and_then(|number| Ballot::from_number(number, nodes));
    ballot.ok_or_else(|| format!("a ballot of n1 to n{nodes}, such as 22: round 2 of n2").into())
}
