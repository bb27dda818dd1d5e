//! User-defined protocols: source code in the language of `crates/language`, run like any other protocol.
//!
//! One `Protocol` implementation serves all of them. The program to run is stored in the values that a world
//! holds: nodes, disks and messages carry it with them, and the initial disks get it from the world's
//! configuration.

mod blame;
mod changes;
mod check;
mod comments;
mod descriptor;
mod event;
pub mod examples;
mod figure;
mod inspected;
mod lies;
mod node_names;
mod read;
mod shared_actions;
mod source_code;
mod state;
pub mod symmetry;
mod view;

use std::sync::Arc;

use language::{Event, Graph, Value};

use crate::model::ids::{NodeId, RuleId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::lanes::LaneAdditions;
use crate::model::operation::Text;
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Field, MessageLabel, Meter, NodeView, Shape, WholeLog};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{Cluster, Context, Definition, Descriptor, Fault, Protocol, Request, Source};
use consistency::Model;
use stdx::{Phrase, phrase};

use check::Checked;
pub use check::blamed_in;
pub(crate) use descriptor::ID;
use event::happen;
#[cfg(not(target_arch = "wasm32"))]
pub use examples::{EXAMPLES, Example, Listing};
pub use read::faults;

pub use state::{Code, Disk, Message, Node};

/// The protocol whose behaviour is source code in our subset of Python. Scenarios call it `written`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Python;

/// The program of a cluster.
fn code_in<'a>(cluster: &Cluster<'a, Python>) -> Option<&'a Code> {
    match cluster.node(NodeId(0)) {
        Some(node) => Some(&node.code),
        None => cluster.disk(NodeId(0)).code.as_deref(),
    }
}

/// The program that a disk belongs to. Every disk created by a world has one; any other disk gets the default
/// example.
fn code_of(disk: &Disk) -> Option<Arc<Code>> {
    let usual = || {
        let usual = read::define(Source::Usual).ok()?;
        usual.disk.downcast_ref::<Disk>()?.code.clone()
    };
    disk.code.clone().or_else(usual)
}

/// The parts of a client's operation as values of the language.
fn request_arguments(request: &Request) -> Vec<Value> {
    let argument = |(name, text): (&&str, String)| match (*name, text.parse()) {
        ("amount", Ok(amount)) => Value::Int(amount),
        _ => Value::text(&text),
    };
    request.operation.kind().parts.iter().zip(request.operation.parts()).map(argument).collect()
}

impl Protocol for Python {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Ghost = ();

    const DESCRIPTOR: &'static Descriptor = &descriptor::EMPTY;

    fn descriptor() -> &'static Descriptor {
        read::define(Source::Usual).map_or(Self::DESCRIPTOR, |usual| usual.descriptor())
    }

    fn define(&self, source: Source<'_>) -> Option<Result<Definition, Fault>> {
        Some(read::define(source))
    }

    /// The weakest consistency model is the default. A protocol that guarantees more declares it in its
    /// source code.
    fn promises(&self, _: u16, _: &[u32]) -> Model {
        Model::Eventual
    }

    fn boot(&self, context: &mut Context<'_, Self>, disk: Disk) -> Node {
        let Some(code) = code_of(&disk) else {
            unreachable!("the usual text can be read: a test reads it");
        };
        if disk.is_liar {
            return Node::liar(code, context.me);
        }
        event::start(context, code, &disk)
    }

    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        from: NodeId,
        message: &Message,
    ) {
        happen(context, node, &Event::Message { from: from.0, message: &message.held });
    }

    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, timer: TimerId) {
        happen(context, node, &Event::Timer(usize::from(timer.0)));
    }

    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Node, request: &Request) {
        let kind = request.operation.kind();
        let operations = node.code.descriptor.operations;
        let Some(operation) = operations.iter().position(|known| *known == kind) else { return };
        let arguments = request_arguments(request);
        let client = [
            i64::from(request.client.0),
            i64::from(request.session),
            i64::from(request.sequence),
            i64::from(kind.number()),
        ];
        happen(context, node, &Event::Request { client, operation, arguments: &arguments });
    }

    fn on_command(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Node,
        command: u8,
        argument: NodeId,
    ) {
        happen(context, node, &Event::Command { command: command.into(), node: argument.0 });
    }

    fn corrupt(&self, context: &mut Context<'_, Self>, node: &mut Node) {
        (0..node.code.descriptor.timers.len() as u8)
            .for_each(|timer| context.disarm(TimerId(timer)));
        *node = Node::liar(Arc::clone(&node.code), context.me);
    }

    fn is_liar(&self, disk: &Disk) -> bool {
        disk.is_liar
    }

    fn lies(&self, cluster: &Cluster<'_, Self>, liar: NodeId) -> Result<Vec<Text>, Phrase> {
        Ok(lies::listed(cluster, liar)?.iter().map(|(claim, _)| Text::from(&**claim)).collect())
    }

    fn forge(
        &self,
        cluster: &Cluster<'_, Self>,
        liar: NodeId,
        claim: &str,
    ) -> Result<Self::Message, Phrase> {
        lies::forge(cluster, liar, claim)
    }

    fn disk<'a>(&self, node: &'a Node) -> &'a Disk {
        node.disk()
    }

    fn surviving(&self, disk: &Disk, _: RuleSet) -> Disk {
        disk.clone()
    }

    fn replaced(&self, lost: &Disk) -> Disk {
        Disk { state: None, ..lost.clone() }
    }

    fn values_in(&self, state: &dyn std::any::Any) -> u64 {
        let node = state.downcast_ref::<Node>().map(|node| &*node.state);
        let disk = || state.downcast_ref::<Disk>()?.state.as_deref();
        let message = || state.downcast_ref::<Message>().map(|message| &message.held.fields);
        node.or_else(disk)
            .or_else(message)
            .or_else(|| state.downcast_ref())
            .map_or(0, Graph::weight)
    }

    fn waits_for_disk(&self, _: &Message, _: RuleSet) -> bool {
        true
    }

    fn is_dead(&self, node: &Node, message: &Message, _: RuleSet) -> bool {
        let mut random = |least, _| least;
        let surroundings = node.setup.surroundings(&mut random);
        node.is_liar || node.code.program.is_obsolete(&node.state, &message.held, surroundings)
    }

    fn check_invariants(
        &self,
        (): &mut (),
        cluster: &Cluster<'_, Self>,
        touched: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    ) {
        let checks_messages = cluster.state.checks_messages;
        if let Some(node @ Node { failure: Some(failure), .. }) = cluster.node(touched)
            && !checks_messages
        {
            let last = (node.code.descriptor.invariants.len() - 1) as u8;
            report(
                last - u8::from(node.is_failed_assert),
                phrase!("{0} failed: {1}.", touched, failure),
            );
        }
        let Some(code) = code_in(cluster) else { return };
        // A lost or duplicated message changes the messages in flight without a step of any node.
        let actor = (!checks_messages).then(|| match cluster.node(touched) {
            Some(node) => (touched, node as &dyn std::any::Any),
            None => (touched, cluster.disk(touched) as _),
        });
        for (place, invariant) in code.program.invariants.iter().enumerate() {
            if invariant.reads_messages() == checks_messages
                && let checked = Checked::new(code, cluster, invariant)
                && checked.has_subject()
                && let Some(why) = checked.reason(cluster.needs_reason(place), actor)
            {
                report(place as u8, why);
            }
        }
    }

    fn hashes_all(&self) -> bool {
        true
    }

    fn are_same(&self, (): &(), (): &()) -> bool {
        true
    }

    fn awaited(&self, cluster: &Cluster<'_, Self>) -> Option<Phrase> {
        Checked::goals(cluster).find_map(|goal| goal.reason(cluster.needs_reason(0), None))
    }

    fn meters(&self, cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        Checked::goals(cluster).map(|goal| goal.meter()).collect()
    }

    fn view(&self, node: &Node) -> NodeView {
        view::node_view(node)
    }

    fn shape(&self, node: &Node) -> Shape {
        view::role_and_shape(node).1
    }

    fn node_picture(&self, local: &LocalState<'_, Self>) -> NodePicture {
        view::node_picture(local.disk, local.node)
    }

    fn figure(&self, seen: &Observation<'_, Self>) -> Picture {
        let blamed = seen.violation().map(blamed_in).unwrap_or_default();
        Picture { blamed, ..figure::with_arrows(figure::figure(seen), seen) }
    }

    fn lane_additions(
        &self,
        seen: &Observation<'_, Self>,
        sent: &mut dyn Iterator<Item = (NodeId, &Message)>,
    ) -> Option<LaneAdditions> {
        figure::lanes::additions(seen, &sent.collect::<Vec<_>>())
    }

    fn figure_failures(
        &self,
        seen: &Observation<'_, Self>,
        sent: &mut dyn Iterator<Item = (NodeId, &Self::Message)>,
    ) -> Vec<(NodeId, Fault)> {
        figure::failure::all(seen, sent)
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        figure::sentence::wording(step)
    }

    fn put_in_words(&self, view: &mut NodeView, disk: &Disk, node: Option<&Node>, nodes: u16) {
        let state = node.map(|node| &node.state).or(disk.state.as_ref());
        if let (Some(code), Some(state)) = (&disk.code, state) {
            inspected::put_in_words(view, &code.program, state, nodes);
        }
    }

    fn put_fields_in_words(&self, fields: &mut [Field], message: &Message, nodes: u16) {
        inspected::put_fields_in_words(fields, message, nodes);
    }

    // Always unknown: source code does not declare which invariants its rules protect.
    fn is_safety_rule(&self, _rule: RuleId, _settings: &[u32]) -> Option<bool> {
        Some(true)
    }

    fn disk_view(&self, disk: &Disk) -> NodeView {
        view::disk_view(disk)
    }

    fn whole_log(&self, disk: &Disk, node: Option<&Node>) -> Option<WholeLog> {
        view::whole_log(disk, node)
    }

    fn label(&self, message: &Message) -> MessageLabel {
        view::label(message)
    }

    fn period_of(&self, message: &Message) -> u64 {
        figure::label::colour(message).unwrap_or_else(|| view::period_of(message))
    }

    fn message_kind(&self, message: &Message) -> u8 {
        message.held.kind as u8
    }

    fn parse_disk(&self, words: &[&str], nodes: u16) -> Result<Disk, Phrase> {
        self.parse_disk_of(&Disk::default(), words, nodes)
    }

    /// Parses an initial disk such as `term = 3, voted_for = 1`, in the syntax of `disk(…)` in the source
    /// code.
    fn parse_disk_of(&self, empty: &Disk, words: &[&str], _: u16) -> Result<Disk, Phrase> {
        let code = code_of(empty).ok_or_else(|| "a protocol that can be read".to_owned())?;
        let state = code.program.disk_with(&words.join(" "));
        let state = state.map_err(|problem| {
            format!("values as in the protocol's “disk(…)”, such as `term = 3`: {}", problem.text)
        })?;
        Ok(Disk { code: Some(code), state: Some(Arc::new(state)), is_liar: false })
    }

    fn remembers(&self, _: &Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> {
        None
    }
}
