//! Quorum replication with N, R and W, in the manner of Dynamo.
//!
//! **Problem.** Keep N copies of each key so that clients are answered although some nodes are down or slow,
//! and choose how many of them each answer waits for: few for speed, many for freshness.
//!
//! **Roles.** All nodes form a ring, and each key has N *homes* on it, its preference list ([`ring`]). A home
//! is a *replica*. Any node *coordinates* gets, any home coordinates puts and deletes, several at a time.
//! With sloppy quorums the nodes after the homes *stand in* for those that do not answer.
//!
//! **Phases.** [`coordinator`]: a get asks all homes, waits for R replies, answers with the newest versions
//! among them, and *repairs* the homes whose replies were stale. A put creates a version, sends it to all
//! homes, and is answered when W nodes have it. A [`replica`] keeps the newer versions, and *hands off* those
//! that it keeps for other nodes. The coordinator counts towards R or W if it is a home.
//!
//! **Which version is newer** ([`version`]) is a setting. *Last writer wins*: the coordinator stamps the put
//! with its own clock, and the greatest timestamp wins, even if that clock is wrong. *Version vectors*: a put
//! supersedes the versions that its vector covers. Versions that do not cover each other are all kept, as
//! *siblings*, and a get answers with all their values. Two concurrent puts through one coordinator are
//! siblings too: a *dot* distinguishes the second.
//!
//! **What a put supersedes** is its *context*. In the paper a client passes back the context of its last get,
//! so nothing is overwritten that it has not seen. Alternatively the coordinator reads first on the client's
//! behalf. A put then supersedes the versions in R replies, which include all puts completed before it, and a
//! client that wrote on the basis of an older answer overwrites what it never saw: a lost update.
//!
//! **Why it is safe.** With R + W > N, any R homes overlap any W homes, and a replica never goes back to an
//! older version. So a read sees each put that was completed before it, or one that supersedes it. Nothing
//! more is guaranteed: two reads during a put may see the new value and then the old one, unless a get writes
//! what it found to R homes before it answers and 2R > N; timestamps lose puts; and a quorum with stand-ins
//! need not overlap any other. Each condition that this argument needs is one of [`rules::RULES`].
//!
//! **Deletes** leave a tombstone. A setting discards it after a time, and with it all that the replica knew
//! of the key, including the count of its own puts. Whether a copy that reappears later counts as older or
//! newer than what was written since is then a matter of chance.
//!
//! **A put that a client repeats** is another put, with another version, because no node keeps sessions. An
//! unanswered put may have reached some replicas, and then a later read may find and spread it.
//!
//! **Left out.** Virtual nodes, joining and leaving, gossip about who is up (a node is taken to be down while
//! it does not answer), Merkle trees between replicas, and truncated vectors.
//!
//! **Source.** DeCandia et al., *Dynamo: Amazon's Highly Available Key-value Store*, SOSP 2007; Gifford,
//! *Weighted Voting for Replicated Data*, SOSP 1979, for R + W > N; Parker et al., *Detection of Mutual
//! Inconsistency in Distributed Systems*, IEEE TSE 1983, for version vectors; Preguiça et al., *Dotted
//! Version Vectors*, arXiv 1011.5808, 2010. Hints that do not count towards W and repair before the answer
//! come from Cassandra; expiring tombstones come from Riak and Cassandra.

mod coordinator;
mod figure;
mod invariants;
mod message;
mod replica;
mod ring;
mod rules;
mod state;
mod version;
mod view;
mod wording;

pub use invariants::Ghost;
pub use message::Message;
pub use state::{Disk, Node, Operation, Phase};
pub use version::{Stamp, Version};

use crate::model::ids::{NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::operation::{DELETE, GET, PUT, Text};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, Meter, NodeView};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::symmetry::Symmetry;
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{Cluster, Context, Descriptor, Protocol, Request, TimerKind};
use consistency::Model;
use ring::Sizes;
use stdx::{Phrase, phrase};

/// The timer on which a coordinator resends its requests to the nodes that have not replied.
pub const RETRANSMIT: TimerId = TimerId(0);
/// The timer on which a stand-in tries to hand its hints off to their intended replicas.
pub const HAND_OFF: TimerId = TimerId(1);
/// The timer on which a replica discards expired tombstones.
pub const REAP: TimerId = TimerId(2);

/// The quorum protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Quorum;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "quorum",
    title: "Quorums (Dynamo)",
    source: "DeCandia et al. 2007; quorums: Gifford 1979",
    guarantee: "Eventual consistency: with R + W > N, strict quorums and version vectors, a read \
                sees every write completed before it, or a version that supersedes it; otherwise \
                it may be stale.",
    period: "version",
    nodes_default: 5,
    nodes_range: (1, 100),
    messages: message::KINDS,
    timers: &[
        TimerKind {
            name: "retransmit",
            text: "A coordinator resends to the nodes that have not answered, and to stand-ins if \
                   they count; it drops the requests that it has already answered.",
        },
        TimerKind {
            name: "hand-off",
            text: "A stand-in sends its hints to the intended replicas.",
        },
        TimerKind { name: "reap", text: "A replica drops its expired tombstones." },
    ],
    commands: &[],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    operations: &[GET, PUT, DELETE],
};

/// Symmetry reduction over written values. Replicas compare timestamps and only store values, but siblings
/// are returned side by side, which forms a new value. Replicas are not symmetric: each key has its own on
/// the ring, and the higher node id breaks ties.
struct Values;

impl Symmetry<Quorum> for Values {
    fn is_like_others(&self, _: &str, settings: &[u32]) -> bool {
        settings[usize::from(rules::VERSIONS)] == rules::VERSIONS_TIMESTAMPS
    }
}

impl Protocol for Quorum {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn promises(&self, _: u16, _: &[u32]) -> Model {
        Model::Eventual
    }

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        if !disk.hints.is_empty() {
            replica::arm(context);
        }
        replica::arm_reaping(context, &disk);
        let sizes = Sizes::of(context.node_count, context.settings);
        let mut node = Node::starting(disk, sizes.is_by_time);
        *node.reaps = sizes.reaps;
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
            Message::Read { round, key } => replica::on_read(context, node, from, *round, key),
            Message::ReadReply { round, versions } => {
                coordinator::on_read_reply(context, node, from, *round, versions);
            }
            Message::Write { round, key, version } => {
                replica::on_write(context, node, from, *round, key, version);
            }
            Message::Hint { round, key, version, home } => {
                replica::on_hint(context, node, from, *round, (key, version), *home);
            }
            Message::WriteReply { round, home } => {
                coordinator::on_write_reply(context, node, from, *round, *home);
            }
            Message::Repair { key, versions } => {
                replica::on_versions(context, node, key, versions);
            }
            Message::HandOff { key, versions } => {
                replica::on_hand_off(context, node, from, key, versions);
            }
            Message::HandOffReply { key, stamps } => {
                replica::on_hand_off_reply(context, node, from, key, stamps);
            }
            Message::WriteBack { round, key, versions } => {
                replica::on_write_back(context, node, from, *round, key, versions);
            }
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        match timer {
            HAND_OFF => replica::on_hand_off_timeout(context, node),
            REAP => replica::on_reap_timeout(context, node),
            _ => coordinator::on_retransmit_timeout(context, node),
        }
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        coordinator::on_request(context, node, request);
    }

    /// There are no commands.
    fn on_command(&self, _: &mut Context<'_, Self>, _: &mut Node, _: u8, _: NodeId) {}

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        if rules.contains(rules::DURABLE_VERSIONS) {
            disk.clone()
        } else {
            Disk { starts: disk.starts, ..Disk::default() }
        }
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        // A read request depends on no write. All other messages reveal versions, which a crash must not lose
        // afterwards, or their stamps could be issued again.
        !matches!(message, Message::Read { .. }) && rules.contains(rules::DURABLE_VERSIONS)
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        match message {
            // Round numbers are never reused, so a reply to a finished round can never have an effect.
            Message::ReadReply { round, .. } | Message::WriteReply { round, .. } => {
                !node.operations.iter().any(|operation| operation.round == *round)
            }
            // A repair that the replica already covers stays useless, unless the replica can lose versions.
            Message::Repair { key, versions } => {
                let held = node.disk.data.get(key).map_or(&[][..], |held| held);
                let is_held =
                    |version: &Version| held.iter().any(|own| own.stamp.covers(&version.stamp));
                let never_falls = [
                    rules::REFUSE_OLDER_VERSION,
                    rules::SIBLINGS_KEPT,
                    rules::DURABLE_VERSIONS,
                    rules::TOMBSTONES_KEPT,
                ];
                never_falls.into_iter().all(|rule| rules.contains(rule))
                    && !*node.reaps
                    && versions.iter().all(is_held)
            }
            // A late duplicate may recreate the hint, and this reply would then delete it again.
            Message::HandOffReply { .. } => false,
            // These always cause a reply, so they are never obsolete.
            Message::Read { .. }
            | Message::Write { .. }
            | Message::Hint { .. }
            | Message::HandOff { .. }
            | Message::WriteBack { .. } => false,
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

    fn keeps_copy(&self, _node: &Node, key: &str, owner: &Owner<'_>) -> bool {
        Sizes::of(owner.nodes, owner.settings).homes(key).contains(&owner.node)
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        figure::node_picture(local)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        figure::figure(seen)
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
        let Sizes { nodes, n, r, w, .. } = Sizes::of(nodes, settings);
        if n > nodes {
            return Some(phrase!(
                "N = {0|replica of a key needs|replicas of a key need} {1|node|nodes}, and there are {2}.",
                n,
                n,
                nodes
            ));
        }
        [("R", r), ("W", w)].into_iter().find(|(_, size)| *size > n).map(|(name, size)| {
            phrase!(
                "{0} = {1} is more than the N = {2|node that holds|nodes that hold} a key: no answer ever.",
                name,
                size,
                n
            )
        })
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        view::formulas(Sizes::of(nodes, settings))
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        view::meters(cluster)
    }

    /// Parses an initial disk such as `3.n1:x=old …`, with a count, a node and a value for each key. Count
    /// and node give a version vector with that one entry, or a timestamp.
    fn parse_disk(&self, words: &[&str], nodes: u16) -> Result<Disk, Phrase> {
        const FORM: &str = "COUNT.NODE:KEY=VALUE …, such as 3.n1:x=old";
        let mut disk = Disk::default();
        for word in words {
            let (stamp, rest) = word.split_once(':').ok_or(FORM)?;
            let (key, value) = rest.split_once('=').ok_or(FORM)?;
            let (count, node) = stamp.split_once('.').ok_or(FORM)?;
            // Parsed as `u32`, so that incrementing the count cannot overflow the `u64`.
            let count = count.parse::<u32>().ok().filter(|count| *count > 0).ok_or(FORM)?;
            crate::model::operation::Operation::parse(&["put", key, value])?;
            let node = NodeId::from_name(node, nodes).ok_or(FORM)?;
            let stamp = Stamp::Vector(vec![(node, count.into())]);
            let version = Version { stamp, value: Some(Text::from(value)) };
            disk.data.insert(Text::from(key), vec![version]);
        }
        Ok(disk)
    }

    fn remembers(&self, disk: &Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        let mut all = Vec::new();
        for (key, versions) in &disk.data {
            for version in versions {
                let node = match &version.stamp {
                    Stamp::Time { node, .. } => node.0,
                    // An initial disk from a scenario only has version vectors with one entry.
                    Stamp::Vector(entries) | Stamp::Dotted { vector: entries, .. } => {
                        entries.first().map_or(0, |(node, _)| node.0)
                    }
                };
                let stamp = (version.stamp.period(), node.into());
                all.push(Remembered::written(stamp, key, version.value.as_ref()));
            }
        }
        Some(all)
    }
}
