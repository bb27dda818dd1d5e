//! Nodes that are WebAssembly modules (docs/modules.md): other people's libraries behind the interface of
//! `crates/guest`, run by `crates/sandbox`.
//!
//! A single protocol implementation runs all modules. As with user-defined protocols, each disk and message
//! carries a reference to its module.

mod catalogue;
mod descriptor;
mod digests;
mod invariants;
mod raft_mapping;
mod state;
mod step;
mod validation;
mod view;
mod vocabulary;
mod wording;

use std::any::Any;

use guest::wire::Event;

use crate::model::ids::{NodeId, RuleId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{MessageLabel, NodeView, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{Cluster, Context, Definition, Descriptor, Fault, Protocol, Request, Source};
use crate::protocols::raft::Raft;
use consistency::Model;
use stdx::Phrase;

pub use catalogue::{BUILT_IN, add_module};
pub use descriptor::ID;
pub use sandbox::FILE_BYTES_MAX;
use state::{Disk, Message, Node};

/// The number of bytes that count as one value towards the size limits of a run.
const VALUE_BYTES: usize = 32;

/// The protocol that runs modules.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Wasm;

impl Protocol for Wasm {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = invariants::Ghost;

    const DESCRIPTOR: &'static Descriptor = &descriptor::EMPTY;

    fn descriptor() -> &'static Descriptor {
        catalogue::find(Source::Usual).map_or(Self::DESCRIPTOR, |usual| usual.descriptor())
    }

    fn define(&self, source: Source<'_>) -> Option<Result<Definition, Fault>> {
        let fault = |why: Phrase| Fault { line: 1, column: 1, message: why };
        Some(catalogue::find(source).map_err(fault))
    }

    /// Eventual consistency is only the default. A module with a stronger guarantee declares it.
    fn promises(&self, _: u16, _: &[u32]) -> Model {
        Model::Eventual
    }

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        let event = Event::Boot {
            me: context.me.0,
            nodes: context.node_count,
            settings: context.settings.to_vec(),
            disk: disk.records.iter().map(|(key, bytes)| (key, bytes.to_vec().into())).collect(),
        };
        let mut node = Node::new(context.me, disk);
        step::take(context, &mut node, event);
        node
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        from: NodeId,
        message: &Message,
    ) {
        let (kind, bytes) = (message.sent.kind, message.sent.bytes.clone());
        step::take(context, node, Event::Message { from: from.0, kind, bytes });
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        step::take(context, node, Event::Timer(timer.0));
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        step::take(context, node, Event::Request(step::guest_request(request)));
    }

    fn on_command(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        command: u8,
        argument: NodeId,
    ) {
        step::take(context, node, Event::Command(command, argument.0));
    }

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        &node.disk
    }

    fn surviving(&self, disk: &Disk, _: RuleSet) -> Disk {
        disk.synced.as_deref().unwrap_or(disk).clone()
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        let raft = lost.raft().map(|node| raft_mapping::stopped(Raft.replaced(&node.disk)));
        Disk { module: lost.module.clone(), raft, ..Disk::default() }
    }

    fn waits_for_disk(&self, message: &Message, _: RuleSet) -> bool {
        message.waits_for_disk
    }

    fn is_dead(&self, _: &Node, _: &Message, _: RuleSet) -> bool {
        false
    }

    fn is_late(&self, node: &Node, message: &Message) -> bool {
        let epoch = node.disk.raft().map_or(node.disk.view.epoch, |raft| raft.disk.term);
        (1..epoch).contains(&message.sent.epoch)
    }

    fn check_invariants(
        &self,
        ghost: &mut Self::Ghost,
        cluster: &Cluster<'_, Self>,
        touched: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    ) {
        invariants::check(ghost, cluster, touched, report);
    }

    fn values_in(&self, state: &dyn Any) -> u64 {
        let node = state.downcast_ref().map(Node::bytes);
        let disk = || state.downcast_ref::<Disk>().map(|disk| disk.records.bytes());
        let message = || state.downcast_ref::<Message>().map(|message| message.sent.bytes.len());
        (node.or_else(disk).or_else(message).unwrap_or(0) / VALUE_BYTES) as u64
    }

    fn tolerance(&self, fault: FaultKind, node: NodeId, cluster: &Cluster<'_, Self>) -> Tolerance {
        match cluster.disk(node).module().declaration.reads_clock {
            true => Tolerance::Undeclared,
            false => Tolerance::asynchronous(fault),
        }
    }

    fn view(&self, node: &Node) -> NodeView {
        view::node_view(node)
    }

    fn disk_view(&self, disk: &Disk) -> NodeView {
        view::disk_view(disk)
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        view::node_picture(local)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        view::figure(seen)
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        wording::wording(step)
    }

    fn whole_log(&self, disk: &Disk, node: Option<&Node>) -> Option<WholeLog> {
        Raft.whole_log(&disk.raft()?.disk, node.and_then(|node| node.disk.raft()))
    }

    fn keeps_copy(&self, node: &Node, key: &str, owner: &Owner<'_>) -> bool {
        node.disk.raft().is_none_or(|raft| Raft.keeps_copy(raft, key, owner))
    }

    // A descriptor does not say what its rules protect.
    fn is_safety_rule(&self, _: RuleId, _: &[u32]) -> Option<bool> {
        Some(true)
    }

    fn label(&self, message: &Message) -> MessageLabel {
        view::label(message)
    }

    fn period_of(&self, message: &Message) -> u64 {
        message.sent.epoch
    }

    fn message_kind(&self, message: &Message) -> u8 {
        message.sent.kind
    }

    fn parse_disk(&self, _: &[&str], _: u16) -> Result<Disk, Phrase> {
        Err("no initial disk, since only the module knows its format; use steps instead".into())
    }

    fn remembers(&self, _: &Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        None
    }
}
