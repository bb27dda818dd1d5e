//! The interface of a protocol: a node's state, its handlers, and a descriptor that says
//! in words what it is made of.
//!
//! A protocol is a pure step function. It gets an input (a message, a timer, a client's request, an
//! operator's command) and a [`Context`], changes its node, and asks the context for effects:
//! messages to send, timers to arm, replies. It holds no clock and draws no random number; the
//! world does both. A new protocol is one module that implements [`Protocol`] and one line in
//! [`crate::protocols::REGISTRY`].

pub(crate) mod choice;
pub(crate) mod cluster;
mod context;
pub(crate) mod definition;
pub(crate) mod descriptor_macros;
pub(crate) mod draws;
pub(crate) mod machine;
pub(crate) mod node_module;
pub mod observation;
pub(crate) mod source_code;
pub mod symmetry;
pub mod tolerance;
pub(crate) mod wording;

use std::any::Any;
use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;

use crate::model::ids::{NodeId, RuleId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::lanes::LaneAdditions;
use crate::model::operation::{Operation, Text};
use crate::model::picture::{NodePicture, Picture};
pub use crate::model::request::{Answer, Execution, Reply, Request, SESSION_BEFORE_THE_RUN};
use crate::model::view::{Field, Formula, MessageLabel, Meter, NodeView, Shape, WholeLog};
pub use crate::protocol::choice::ChoiceMade;
pub use crate::protocol::cluster::Cluster;
pub use crate::protocol::context::Context;
pub(crate) use crate::protocol::context::{
    Chance, EVERY_INVARIANT, Effects, Surroundings, TimerChange,
};
pub use crate::protocol::definition::{Definition, Fault, Name, Source};
pub use crate::protocol::descriptor_macros::{
    CommandKind, Descriptor, Invariant, MessageKind, Rule, Setting, SettingRange, TimerKind, Tone,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocol::symmetry::Symmetry;
use crate::protocol::tolerance::{FaultKind, Tolerance};
use consistency::Model;
use stdx::Phrase;

/// A value of one of a protocol's own types, shared until it changes.
pub type Opaque = Arc<dyn Any + Send + Sync>;

/// Downcasts a type-erased value to the type with which the protocol created it.
pub fn seen<T: Any>(value: &dyn Any) -> &T {
    match value.downcast_ref() {
        Some(value) => value,
        None => unreachable!("a world gives a machine back what it took from it"),
    }
}

/// A distributed protocol: its state, its handlers, and how it is checked and shown.
///
/// Handlers cannot fail: a message that is merely late is ignored, one that cannot occur is a bug.
pub trait Protocol: Clone + Default + Send + Sync + 'static {
    /// Everything a running node knows, its disk included.
    type Node: Clone + Hash + Debug + Send + Sync;
    /// The state that survives a crash.
    type Disk: Clone + Hash + Default + Debug + Send + Sync;
    /// A message between nodes.
    type Message: Clone + Hash + Debug + Send + Sync;
    /// History variables: they exist only for checking and no handler sees them.
    type Ghost: Clone + Hash + Default + Debug + Send + Sync;

    /// The protocol's description, in words.
    const DESCRIPTOR: &'static Descriptor;

    /// Returns `DESCRIPTOR`. A protocol that is defined by source code may return another descriptor.
    fn descriptor() -> &'static Descriptor {
        Self::DESCRIPTOR
    }

    /// Parses the source code of a user-defined protocol; `None` if the protocol is implemented in Rust.
    #[doc(hidden)] // For `protocol written` alone.
    fn define(&self, _source: Source<'_>) -> Option<Result<Definition, Fault>> {
        None
    }

    /// First start and every restart: whatever is not on the disk is gone.
    fn boot(&self, context: &mut Context<'_, Self>, disk: Self::Disk) -> Self::Node;

    /// A message of another node arrives.
    fn on_message(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Self::Node,
        from: NodeId,
        message: &Self::Message,
    );

    /// An armed timer fires.
    fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Self::Node, timer: TimerId);

    /// A client's request arrives.
    fn on_request(&self, context: &mut Context<'_, Self>, node: &mut Self::Node, request: &Request);

    /// True if a node that gets this operation must know whether the client sent it to another node first. It
    /// must be false for all operations if the nodes are symmetric.
    fn tells_repeats(&self, _operation: &Operation) -> bool {
        false
    }

    /// Handles a request that the client sent to another node first. It is only called if `tells_repeats` is
    /// true for the operation.
    fn on_repeated_request(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Self::Node,
        request: &Request,
    ) {
        self.on_request(context, node, request);
    }

    /// Handles an operator's command: an index into [`Descriptor::commands`], with a node as its `argument`.
    /// A node that does not carry out a command must refuse it ([`Context::refuse`]) and stay unchanged, so
    /// that no command is dropped silently.
    fn on_command(
        &self,
        context: &mut Context<'_, Self>,
        node: &mut Self::Node,
        command: u8,
        argument: NodeId,
    );

    /// True if a command lets an operator override the protocol, so that its guarantees no longer hold.
    /// Random runs do not use such commands.
    fn overrules(&self, _command: u8) -> bool {
        false
    }

    /// Makes a node Byzantine. It is only called if the protocol's [`Definition`] declares forged messages.
    #[doc(hidden)] // For `protocol written` alone.
    fn corrupt(&self, _context: &mut Context<'_, Self>, _node: &mut Self::Node) {}

    /// True if the node that owns this disk is Byzantine.
    #[doc(hidden)] // For `protocol written` alone.
    fn is_liar(&self, _disk: &Self::Disk) -> bool {
        false
    }

    /// Descriptions of the messages that a Byzantine node can forge now.
    ///
    /// # Errors
    /// The reason why they cannot be listed.
    #[doc(hidden)] // For `protocol written` alone.
    fn lies(&self, _cluster: &Cluster<'_, Self>, _liar: NodeId) -> Result<Vec<Text>, Phrase> {
        Ok(Vec::new())
    }

    /// Builds the forged message for one of the descriptions from [`Protocol::lies`].
    ///
    /// # Errors
    /// The Byzantine node cannot forge that message.
    #[doc(hidden)] // For `protocol written` alone.
    fn forge(
        &self,
        _cluster: &Cluster<'_, Self>,
        _liar: NodeId,
        _claim: &str,
    ) -> Result<Self::Message, Phrase> {
        Err("no forged messages".into())
    }

    /// The disk as the running node believes it to be.
    fn disk<'a>(&self, node: &'a Self::Node) -> &'a Self::Disk;

    /// The part of `disk` that survives a crash under these rules: all of it, unless a durability rule is
    /// off. It is not asked about a disk whose writes are held, because the world knows that disk's content.
    fn surviving(&self, disk: &Self::Disk, rules: RuleSet) -> Self::Disk;

    /// The disk that replaces a lost one. It is empty, except for anything that distinguishes it from the
    /// lost disk, such as a serial number.
    fn replaced(&self, _lost: &Self::Disk) -> Self::Disk {
        Self::Disk::default()
    }

    /// True if sending `message` must wait until the writes before it are on the disk.
    fn waits_for_disk(&self, message: &Self::Message, rules: RuleSet) -> bool;

    /// True if a reply to a client must wait until the writes before it are on the disk.
    fn reply_waits_for_disk(&self, _rules: RuleSet) -> bool {
        true
    }

    /// True if delivering `message` now or ever again would change nothing at all.
    fn is_dead(&self, node: &Self::Node, message: &Self::Message, rules: RuleSet) -> bool;

    /// True if `message` belongs to an epoch (term, ballot or view) that its receiver has already left. It
    /// may still have an effect.
    fn is_late(&self, _node: &Self::Node, _message: &Self::Message) -> bool {
        false
    }

    /// The symmetry of the protocol's state; `None` if neither nodes nor written values are interchangeable.
    fn symmetry(&self) -> Option<&'static dyn Symmetry<Self>> {
        None
    }

    /// Brings the history variables up to date after `touched` changed (or crashed), and reports
    /// each invariant that is false, as an index into [`Descriptor::invariants`], with the reason in
    /// words.
    fn check_invariants(
        &self,
        _ghost: &mut Self::Ghost,
        _cluster: &Cluster<'_, Self>,
        _touched: NodeId,
        _report: &mut dyn FnMut(u8, Phrase),
    ) {
    }

    /// The size of a node, disk or message as the number of values that it holds, for protocols whose code
    /// does not bound it.
    #[doc(hidden)]
    fn values_in(&self, _state: &dyn std::any::Any) -> u64 {
        0
    }

    /// True if the hash of the history variables covers all of their content, so that equal hashes mean equal
    /// variables whatever the state of the nodes. False if some are left out of the hash because the nodes'
    /// state implies them.
    fn hashes_all(&self) -> bool {
        false
    }

    /// True if a cheap check, without comparing their content, shows that two sets of history variables are
    /// identical. False proves nothing.
    fn are_same(&self, _one: &Self::Ghost, _other: &Self::Ghost) -> bool {
        false
    }

    /// The view of a node for a person.
    fn view(&self, node: &Self::Node) -> NodeView;

    /// The shape in the node's view, for callers that ask after every step and need nothing else of it.
    #[doc(hidden)] // Only a shortcut.
    fn shape(&self, node: &Self::Node) -> Shape {
        self.view(node).shape
    }

    /// The view of a disk alone, which is all that a crashed node has.
    fn disk_view(&self, disk: &Self::Disk) -> NodeView;

    /// The description of one node, from its own state alone.
    #[doc(hidden)] // For the page, which cannot load a program's own protocol.
    fn node_picture(&self, _local: &LocalState<'_, Self>) -> NodePicture {
        NodePicture::default()
    }

    /// The protocol's own figure; for more than nine nodes, its summary alone.
    #[doc(hidden)] // For the built-in protocols alone.
    fn figure(&self, _seen: &Observation<'_, Self>) -> Picture {
        Picture::default()
    }

    /// What the last of the steps adds to a space-time diagram, given the messages that it sent; `None`
    /// for the usual marks.
    #[doc(hidden)] // For the built-in protocols alone.
    fn lane_additions(
        &self,
        _seen: &Observation<'_, Self>,
        _sent: &mut dyn Iterator<Item = (NodeId, &Self::Message)>,
    ) -> Option<LaneAdditions> {
        None
    }

    /// The errors that the figure's source code raises in the last of the given steps, each with its node.
    #[doc(hidden)] // For user-defined protocols alone.
    fn figure_failures(
        &self,
        _seen: &Observation<'_, Self>,
        _sent: &mut dyn Iterator<Item = (NodeId, &Self::Message)>,
    ) -> Vec<(NodeId, Fault)> {
        Vec::new()
    }

    /// The protocol's own words for a step; `None` for the generic sentence.
    #[doc(hidden)] // For the built-in protocols alone.
    fn wording(&self, _step: &wording::NodeStep<'_>) -> Option<wording::Wording> {
        None
    }

    /// Turns the values of a view, which expectations compare, into words for a reader.
    #[doc(hidden)] // For user-defined protocols alone.
    fn put_in_words(
        &self,
        _view: &mut NodeView,
        _disk: &Self::Disk,
        _node: Option<&Self::Node>,
        _nodes: u16,
    ) {
    }

    /// Turns the values of a message's fields into words for a reader.
    #[doc(hidden)] // For user-defined protocols alone.
    fn put_fields_in_words(&self, _fields: &mut [Field], _message: &Self::Message, _nodes: u16) {}

    /// Whether an invariant needs a rule under these settings; `None` if that is as its `protects` says.
    #[doc(hidden)] // For the built-in protocols alone.
    fn is_safety_rule(&self, _rule: RuleId, _settings: &[u32]) -> Option<bool> {
        None
    }

    /// The complete log that a scenario's `log` and `committed` expectations refer to; a view holds only the
    /// end of a long log. For a crashed node only the disk is given. `None` if the first log of a view is
    /// always complete.
    fn whole_log(&self, _disk: &Self::Disk, _node: Option<&Self::Node>) -> Option<WholeLog> {
        None
    }

    /// The value of a field that a view has no room for, by name, for a scenario's expectations.
    fn fact(&self, _disk: &Self::Disk, _name: &str) -> Option<String> {
        None
    }

    /// True if a running node is one of the replicas that should converge on the same value of a key once all
    /// faults are repaired.
    fn keeps_copy(&self, _node: &Self::Node, _key: &str, _owner: &Owner<'_>) -> bool {
        true
    }

    /// The view of a message for a person.
    fn label(&self, message: &Self::Message) -> MessageLabel;

    /// The term, ballot, view or version that a message is about; zero where it is about none.
    fn period_of(&self, _message: &Self::Message) -> u64 {
        0
    }

    /// The index of the message's kind in [`Descriptor::messages`].
    fn message_kind(&self, message: &Self::Message) -> u8;

    /// The consistency that clients are promised with these settings while all rules hold:
    /// [`Descriptor::guarantee`] says it in words for the usual ones, and sweeps check histories
    /// against it.
    fn promises(&self, _nodes: u16, _settings: &[u32]) -> Model {
        Model::Linearizable
    }

    /// How much of a fault it claims to tolerate at a node now. Sweeps inject that much.
    fn tolerance(
        &self,
        _fault: FaultKind,
        _node: NodeId,
        _cluster: &Cluster<'_, Self>,
    ) -> Tolerance {
        Tolerance::Undeclared
    }

    /// Why a cluster of that many nodes with these settings cannot run, if it cannot: a quorum
    /// larger than the cluster, say. It is asked before any node starts.
    fn refuses(&self, _nodes: u16, _settings: &[u32]) -> Option<Phrase> {
        None
    }

    /// The arithmetic that the protocol's safety rests on, such as R + W > N, with the numbers of
    /// this cluster.
    fn formulas(&self, _nodes: u16, _settings: &[u32]) -> Vec<Formula> {
        Vec::new()
    }

    /// The liveness condition that is not true yet, but must be after all repairs, in words.
    fn awaited(&self, _cluster: &Cluster<'_, Self>) -> Option<Phrase> {
        None
    }

    /// True if handlers make random choices in such a cluster. A search follows one outcome of each, and its
    /// result says so.
    fn is_randomised(&self, _nodes: u16, _settings: &[u32]) -> bool {
        false
    }

    /// Measurements over the whole cluster at this moment, such as how many nodes agree.
    fn meters(&self, _cluster: &Cluster<'_, Self>) -> Vec<Meter> {
        Vec::new()
    }

    /// Reads an initial disk from the words of a scenario of that many nodes, such as
    /// `term 6 log 1 1 4`.
    ///
    /// # Errors
    /// Says what was expected.
    fn parse_disk(&self, words: &[&str], nodes: u16) -> Result<Self::Disk, Phrase>;

    /// Like `parse_disk`, for protocols in which the disk of a node that never ran carries information that
    /// parsing needs.
    ///
    /// # Errors
    /// As [`Protocol::parse_disk`].
    fn parse_disk_of(
        &self,
        _empty: &Self::Disk,
        words: &[&str],
        nodes: u16,
    ) -> Result<Self::Disk, Phrase> {
        self.parse_disk(words, nodes)
    }

    /// The client operations that must have happened before a run that begins with this disk, in any order;
    /// `None` if its node stores no client data.
    fn remembers(&self, disk: &Self::Disk, owner: &Owner<'_>) -> Option<Vec<Remembered>>;
}
