//! Primary-backup, or passive replication: one server executes requests, and the others apply its results.
//!
//! The service survives crashed servers, although messages are lost, duplicated, delayed and reordered, and a
//! crashed server looks the same as a slow one. In a view with the primary n2 and the backups n3 and n4:
//!
//! ```text
//! n2 -> n3, n4   Initialise       state transfer, once per view
//! client -> n2   put x 5          n2 detects a write and executes it as update 1
//! n2 -> n3, n4   Notify [1]       the backups apply update 1
//! n3, n4 -> n2   Acknowledge 1
//! n2 -> client   ok
//! ```
//!
//! **Roles.** Node n1 is the *view service* ([`service`]). It assigns the *primary* and the *backups* in
//! numbered *views*, and replaces servers whose pings stop. All other nodes are servers ([`server`],
//! [`primary`]); a server outside the view is *idle*. The *synchrony* setting says how many acknowledgements
//! an answer waits for: those of all backups, of one, or none. An update's sequence number is called its
//! *index* (`place` in public fields).
//!
//! **Invariants** (checked in [`invariants`]):
//!
//! - A view has one primary, and an initialised backup's history is a prefix of that primary's.
//! - Until a primary has acknowledged its view, which it does once all its backups are initialised, the view
//!   service only removes backups from it (unless the primary loses its disk).
//! - In synchronous mode an answered write is never lost by a failover. Every backup has the write, and the
//!   next primary is one of them and refuses the old view, so the old primary can answer nothing more. In the
//!   other modes a write is lost if the next primary does not have it.
//!
//! Each rule that this needs is listed in [`rules::RULES`] and can be switched off. The invariants stated in
//! these modules assume that all rules are on.
//!
//! **Reads.** By default a primary answers a read once its backups have confirmed its view. A setting lets
//! backups answer reads from their own state, which may be stale or may include a write that is not yet
//! answered.
//!
//! **Assumptions.** The view service keeps its view on disk and does not fail permanently; while it is down,
//! the view cannot change. Suspecting a live server costs time but not safety. If a primary crashes before
//! acknowledging its view, the service waits for it to restart. A primary also waits for a backup that only
//! the view service can reach, unless `fall-back` sets a time limit.
//!
//! **Lost disks.** A server that starts with a new disk reports that in its pings. A backup then leaves the
//! view and is initialised in a later one. A primary is replaced by a backup that has the whole state, or
//! else by the server with the most recent state ([`succession`]). A view service with a new disk asks all
//! servers for the latest view. A write that was only on the lost disk is gone.
//!
//! **Left out.** Histories are never compacted, and a state transfer sends the whole history.
//!
//! **Source.** Alsberg and Day, *A Principle for Resilient Sharing of Distributed Resources*, ICSE 1976
//! ("AD"); Budhiraja, Marzullo, Schneider and Toueg, *The Primary-Backup Approach*, in *Distributed Systems*,
//! 2nd edition, 1993 ("BMST"); Guerraoui and Schiper, *Software-Based Replication for Fault Tolerance*, IEEE
//! Computer 30(4), 1997 ("GS"). The view service with acknowledged views follows the design used in
//! distributed systems courses. Disks are this playground's addition: in the papers a crashed server does not
//! come back.

mod figure;
mod history;
mod invariants;
mod message;
mod numbers;
mod primary;
mod rules;
mod server;
mod service;
mod state;
mod succession;
mod view;
mod wording;

pub use history::Update;
pub use invariants::Ghost;
pub use message::Message;
pub use state::{Disk, Node, Primary, Role, Round, Service, View};

use std::sync::Arc;

use crate::model::ids::{ClientId, NodeId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::operation::{
    APPEND, CAS, DELETE, DEQUEUE, ENQUEUE, GET, LOCK, Operation, PUT, STAMP, TRANSFER, UNLOCK,
};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Formula, MessageLabel, Meter, NodeView, Shape, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{
    Cluster, CommandKind, Context, Descriptor, Protocol, Request, SESSION_BEFORE_THE_RUN, TimerKind,
};
use consistency::Model;
use stdx::Phrase;
use stdx::added::Added;

/// The timer for a server's next ping to the view service.
pub const PING: TimerId = TimerId(0);
/// The timer on which the view service checks which servers are alive.
pub const CHECK: TimerId = TimerId(1);
/// The timer on which a primary resends what its backups have not acknowledged.
pub const RESEND: TimerId = TimerId(2);

/// The timer after which a primary answers without its backups, if the `fall-back` setting gives a limit.
pub const FALL_BACK: TimerId = TimerId(3);

/// The index in `DESCRIPTOR.commands` of `suspect`, which makes the view service treat a server as dead.
const SUSPECT: u8 = 0;

/// The node that runs the view service, n1.
pub const VIEW_SERVICE: NodeId = NodeId(0);

/// The longest time until a server's first ping, in milliseconds.
const FIRST_PING_MS: u32 = 10;

/// The primary-backup protocol. It has no fields: the scenario's rules and settings configure it.
#[derive(Clone, Copy, Debug, Default)]
pub struct PrimaryBackup;

static DESCRIPTOR: Descriptor = Descriptor {
    id: "primary_backup",
    title: "Primary-backup",
    source: "Alsberg & Day 1976; Budhiraja, Marzullo, Schneider & Toueg 1993; Guerraoui & Schiper 1997",
    guarantee: "Linearizable in synchronous mode, for requests to the primary: an answered write \
                is on every server of the view, which may be just one; reads from a backup may be \
                stale.",
    period: "view",
    nodes_default: 4,
    nodes_range: (2, 100),
    messages: message::KINDS,
    timers: &[
        TimerKind { name: "ping", text: "A server tells the view service that it is alive." },
        TimerKind { name: "check", text: "The view service checks which servers are alive." },
        TimerKind {
            name: "resend",
            text: "A primary resends what its backups have not acknowledged.",
        },
        TimerKind {
            name: "fall-back",
            text: "A primary no longer waits for backups that do not acknowledge.",
        },
    ],
    commands: &[
        CommandKind {
            name: "suspect",
            text: "Makes the view service treat another node as dead until it hears from it again.",
        },
        CommandKind {
            name: "stop-waiting",
            text: "Lets a primary answer its pending writes without another node's acknowledgement.",
        },
    ],
    rules: rules::RULES,
    invariants: invariants::INVARIANTS,
    settings: rules::SETTINGS,
    // The key-value operations plus `stamp` (write the current time), which may be non-deterministic because
    // only the primary executes it.
    operations: &[GET, PUT, APPEND, CAS, DELETE, ENQUEUE, DEQUEUE, LOCK, UNLOCK, TRANSFER, STAMP],
};

impl Protocol for PrimaryBackup {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = Ghost;

    const DESCRIPTOR: &'static Descriptor = &DESCRIPTOR;

    fn promises(&self, _: u16, settings: &[u32]) -> Model {
        // Unless these settings all have their default, a backup or a deposed primary may return stale
        // values, or a crash may lose a write that only the primary had.
        let strict =
            [rules::SYNCHRONY, rules::BACKUP_READS, rules::FALL_BACK_MS, rules::PRIMARY_READS];
        if strict.iter().all(|setting| settings[usize::from(*setting)] == 0) {
            Model::Linearizable
        } else {
            Model::Eventual
        }
    }

    fn boot(&self, context: &mut Context<'_, Self>, mut disk: Disk) -> Node {
        disk.starts += 1;
        // With the rule off, a server hides the loss of its disk and acts as on its first boot.
        disk.is_new.0 = disk.is_new.0 && context.enforces(rules::STEP_ASIDE_WHEN_EMPTY);
        let me = context.me;
        disk.serves_views = me == VIEW_SERVICE;
        if disk.serves_views {
            service::arm(context);
            let started_ms = context.now_ms;
            let service = Service { started_ms, ..Service::default() };
            return Node::starting(disk, Role::Service(service));
        }
        context.arm(PING, 1, FIRST_PING_MS);
        let view = disk.view;
        let role = if view.backups.contains(me) { Role::Backup } else { Role::Idle };
        let mut node = Node::starting(disk, role);
        if view.primary == Some(me) {
            primary::restart(context, &mut node);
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
            Message::Ping { view, acknowledged, is_new } => {
                service::on_ping(context, node, from, *view, (*acknowledged, is_new.0));
            }
            Message::View { view, is_free } => server::on_view(context, node, *view, is_free.0),
            Message::Initialise { view, state, round } => {
                server::on_initialise(context, node, from, *view, state, *round);
            }
            Message::Notify { view, after, updates, round } => {
                server::on_notify(context, node, from, *view, (*after, updates), *round);
            }
            Message::Acknowledge { view, place, round } => {
                primary::on_acknowledge(context, node, from, (*view, *place, *round));
            }
            Message::Inquire { view } => server::on_inquire(context, node, *view),
            Message::Report { view, held } => {
                service::on_report(context, node, from, *view, *held);
            }
        }
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        match timer {
            PING => server::on_ping_timeout(context, node),
            CHECK => service::on_check(context, node),
            FALL_BACK => primary::on_fall_back_timeout(context, node),
            _ => primary::on_resend_timeout(context, node),
        }
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        server::on_request(context, node, request);
    }

    fn on_command(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        command: u8,
        argument: NodeId,
    ) {
        match command {
            SUSPECT => service::on_suspect(context, node, argument),
            _ => primary::stop_waiting(context, node, argument),
        }
    }

    /// True for the operator's `stop-waiting`, which voids the guarantees by not waiting for a backup.
    fn overrules(&self, command: u8) -> bool {
        command != SUSPECT
    }

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, rules: RuleSet) -> Disk {
        let rule = if disk.serves_views { rules::DURABLE_VIEW } else { rules::DURABLE_STATE };
        if rules.contains(rule) {
            disk.clone()
        } else {
            Disk { starts: disk.starts, serves_views: disk.serves_views, ..Disk::default() }
        }
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        Disk { starts: lost.starts, is_new: Added(true), ..Disk::default() }
    }

    fn waits_for_disk(&self, message: &Message, rules: RuleSet) -> bool {
        match message {
            Message::View { .. } | Message::Inquire { .. } => rules.contains(rules::DURABLE_VIEW),
            // These report the sender's view or updates, which a crash must not undo afterwards.
            Message::Ping { .. }
            | Message::Report { .. }
            | Message::Initialise { .. }
            | Message::Notify { .. }
            | Message::Acknowledge { .. } => rules.contains(rules::DURABLE_STATE),
        }
    }

    fn reply_waits_for_disk(&self, rules: RuleSet) -> bool {
        rules.contains(rules::DURABLE_STATE)
    }

    fn is_dead(&self, node: &Node, message: &Message, rules: RuleSet) -> bool {
        // No message becomes obsolete if a server can forget its view or return to an older one.
        if !rules.contains(rules::DURABLE_STATE) || !rules.contains(rules::HIGHER_VIEW_ONLY) {
            return false;
        }
        let own = node.disk.view.number;
        let refuses = rules.contains(rules::REFUSE_OLDER_VIEW);
        match message {
            // Pings and inquiries are answered whatever their view.
            Message::Ping { .. } | Message::Inquire { .. } => false,
            Message::View { view, is_free } => view.number <= own && !is_free.0,
            Message::Initialise { view, .. } => refuses && view.number < own,
            Message::Notify { view, .. } => refuses && *view < own,
            Message::Acknowledge { view, .. } | Message::Report { view, .. } => *view < own,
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

    fn shape(&self, node: &Node) -> Shape {
        view::role_and_shape(node).1
    }

    fn disk_view(&self, disk: &Disk) -> NodeView {
        view::disk_view(disk)
    }

    fn whole_log(&self, disk: &Disk, node: Option<&Node>) -> Option<WholeLog> {
        Some(view::whole_log(disk, node))
    }

    fn keeps_copy(&self, node: &Node, _key: &str, _owner: &Owner<'_>) -> bool {
        matches!(node.role, Role::Primary(_) | Role::Backup)
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        figure::node_picture(local)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        super::arrows::with(figure::figure(seen), seen, |it| {
            !matches!(it, Message::Ping { .. } | Message::View { .. })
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

    fn tolerance(&self, fault: FaultKind, _: NodeId, cluster: &Cluster<'_, Self>) -> Tolerance {
        if fault != FaultKind::DiskLoss {
            return Tolerance::asynchronous(fault);
        }
        // One lost disk is tolerated only if every answered write has a second copy: replication is
        // synchronous, and the view has a backup that has received the state.
        let service = cluster.disk(NodeId(0));
        let is_copied = service.is_acknowledged()
            && !service.view.backups.is_empty()
            && self.promises(cluster.node_count(), cluster.settings) == Model::Linearizable;
        Tolerance::UpTo(is_copied.into())
    }

    fn refuses(&self, nodes: u16, settings: &[u32]) -> Option<Phrase> {
        if nodes == 1 {
            return Some("n1 is the view service, so the primary needs a second node".into());
        }
        numbers::refuses(nodes, settings)
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        numbers::formulas(nodes, settings)
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        view::meters(cluster)
    }

    /// Parses an initial disk such as `view 2 n2 n3 n4 log 1:x=5 …`: the number, primary and backups of an
    /// acknowledged view, then the updates as `VIEW:KEY=VALUE`. Both parts are optional.
    fn parse_disk(&self, words: &[&str], nodes: u16) -> Result<Disk, Phrase> {
        const FORM: &str = "view NUMBER PRIMARY BACKUP …, and log VIEW:KEY=VALUE …";
        let mut disk = Disk::default();
        let (view, log) = match words.iter().position(|word| *word == "log") {
            Some(at) => (&words[..at], &words[at + 1..]),
            None => (words, &[][..]),
        };
        match view {
            [] => {}
            ["view", number, servers @ ..] => {
                disk.view.number = positive(number).ok_or(FORM)?;
                disk.acknowledged = disk.view.number;
                for name in servers {
                    let server = NodeId::from_name(name, nodes)
                        .filter(|server| *server != VIEW_SERVICE)
                        .ok_or_else(|| format!("a server from n2 to n{nodes}"))?;
                    match disk.view.primary {
                        None => disk.view.primary = Some(server),
                        Some(primary) if primary == server => return Err(FORM.into()),
                        Some(_) => disk.view.backups.insert(server),
                    }
                }
                disk.view.primary.ok_or(FORM)?;
            }
            _ => return Err(FORM.into()),
        }
        for word in log {
            let (number, rest) = word.split_once(':').ok_or(FORM)?;
            let (key, value) = rest.split_once('=').ok_or(FORM)?;
            let view = positive(number).filter(|view| *view <= disk.view.number).ok_or(FORM)?;
            let change = Operation::parse(&["put", key, value])?;
            let request = Request {
                client: ClientId(0),
                session: SESSION_BEFORE_THE_RUN,
                sequence: 0,
                operation: change.clone(),
                context: Default::default(),
            };
            disk.history.push(Arc::new(Update { view, request, change }));
        }
        Ok(disk)
    }

    fn remembers(&self, disk: &Disk, owner: &Owner<'_>) -> Option<Vec<Remembered>> {
        let node = owner.node;
        let View { primary, backups, .. } = &disk.view;
        if node == VIEW_SERVICE || (*primary != Some(node) && !backups.contains(node)) {
            return None;
        }
        let updates = disk.history.iter();
        let asked =
            updates.map(|(index, update)| Remembered::asked((index, update.view), &update.change));
        Some(asked.collect())
    }
}

/// Parses a positive view number, as `u32` so that incrementing it cannot overflow the `u64`.
fn positive(word: &str) -> Option<u64> {
    word.parse::<u32>().ok().filter(|number| *number > 0).map(u64::from)
}
