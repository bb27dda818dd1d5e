//! The object-safe interface of a protocol. The world holds nodes, disks, messages and history variables
//! without knowing their types, so that it and everything above it is compiled once; a protocol itself is
//! written against [`Protocol`] and stays fully typed.
//!
//! Only [`Typed`] converts between the typed and the type-erased values. The world always passes a machine
//! only values that the same machine created.

use std::any::Any;
use std::hash::Hash;
use std::marker::PhantomData;
use std::sync::Arc;

use crate::model::ids::{NodeId, RuleId, RuleSet, TimerId};
use crate::model::initial_data::{Owner, Remembered};
use crate::model::lanes::LaneAdditions;
use crate::model::operation::{Operation, Text};
use crate::model::picture::{NodePicture, Picture};
use crate::model::view::{Field, Formula, MessageLabel, Meter, NodeView, Shape, WholeLog};
use crate::protocol::cluster::{Cluster, ClusterState};
use crate::protocol::observation::{LocalState, Observation, RecentSteps};
use crate::protocol::symmetry::Renaming;
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{
    Context, Definition, Fault, Opaque, Protocol, Request, Source, Surroundings, seen,
};
use consistency::Model;
use stdx::Phrase;
use stdx::stable_hash::StableHasher;

/// The input of a node's handler.
pub(crate) enum Input<'a> {
    Message {
        from: NodeId,
        message: &'a Opaque,
    },
    Timer(TimerId),
    Request(&'a Request),
    /// A request from a client that sent it to another node first.
    RepeatedRequest(&'a Request),
    Command {
        command: u8,
        argument: NodeId,
    },
    Corrupt,
}

/// A protocol without its types. Each method is that of [`Protocol`] of the same name.
pub(crate) trait Machine: Renamer {
    /// The reason why a configuration cannot run, if it cannot.
    fn refuses(&self, nodes: u16, settings: &[u32]) -> Option<Phrase>;
    /// How much of a fault it claims to tolerate.
    fn tolerance(&self, fault: FaultKind, node: NodeId, cluster: ClusterState<'_>) -> Tolerance;
    /// The consistency that clients are promised.
    fn promises(&self, nodes: u16, settings: &[u32]) -> Model;
    /// True if handlers make random choices.
    fn is_randomised(&self, nodes: u16, settings: &[u32]) -> bool;
    /// The conditions on which safety depends, such as `R + W > N`, with this cluster's numbers.
    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula>;
    /// Parses the source code of a user-defined protocol; `None` if this machine does not run source code.
    fn define(&self, source: Source<'_>) -> Option<Result<Definition, Fault>>;
    /// Parses an initial disk from the words of a scenario. `empty` is the disk of a node that never ran.
    ///
    /// # Errors
    /// Says what was expected.
    fn parse_disk(&self, empty: &dyn Any, words: &[&str], nodes: u16) -> Result<Opaque, Phrase>;
    /// The operations from before a run that begins with this disk.
    fn remembers(&self, disk: &dyn Any, owner: &Owner<'_>) -> Option<Vec<Remembered>>;
    /// The disk of a node that never ran.
    fn empty_disk(&self) -> Opaque;
    /// The disk that replaces a lost one.
    fn replaced(&self, lost: &dyn Any) -> Opaque;
    /// The history variables before anything happened.
    fn empty_ghost(&self) -> Opaque;
    /// Starts a node from its disk.
    fn boot(&self, surroundings: Surroundings<'_>, disk: Opaque) -> Opaque;
    /// Calls a node's handler.
    fn handle(&self, surroundings: Surroundings<'_>, node: &mut Opaque, input: Input<'_>);
    /// True if a command lets an operator overrule the protocol.
    fn overrules(&self, command: u8) -> bool;
    /// True if a node must know that a client asked another one first.
    fn tells_repeats(&self, operation: &Operation) -> bool;
    /// A copy of the node's disk as the node sees it, including writes that are not durable yet.
    fn disk_of(&self, node: &Opaque) -> Opaque;
    /// The disk as the node believes it to be.
    fn disk<'a>(&self, node: &'a Opaque) -> &'a dyn Any;
    /// The part of a disk that survives a crash.
    fn surviving(&self, disk: &dyn Any, rules: RuleSet) -> Opaque;
    /// The size of a node, disk or message, as the number of values that it holds.
    fn values_in(&self, state: &dyn Any) -> u64;
    /// True if sending a message must wait for the disk.
    fn waits_for_disk(&self, message: &Opaque, rules: RuleSet) -> bool;
    /// True if answering a client must wait for the disk.
    fn reply_waits_for_disk(&self, rules: RuleSet) -> bool;
    /// True if a message can never matter again.
    fn is_dead(&self, node: &Opaque, message: &Opaque, rules: RuleSet) -> bool;
    /// True if a message belongs to an epoch (term, ballot or view) that its receiver has already left.
    fn is_late(&self, node: &Opaque, message: &Opaque) -> bool;
    /// True if the nodes are symmetric, so that a search may permute them.
    fn are_alike(&self, nodes: u16, settings: &[u32]) -> bool;
    /// True if a value that a client writes is interchangeable with other values, for symmetry reduction.
    fn is_like_others(&self, value: &str, settings: &[u32]) -> bool;
    /// Updates the history variables and reports each violated invariant.
    fn observe(
        &self,
        ghost: &mut Opaque,
        cluster: ClusterState<'_>,
        touched: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    );
    /// True if the hash of the history variables covers all of their content.
    fn hashes_all(&self) -> bool;
    /// The history variables, printed by `Debug`.
    #[cfg(test)]
    fn debugged(&self, ghost: &Opaque) -> String;
    /// True if a cheap check shows that two sets of history variables are identical. False proves nothing.
    fn are_same(&self, one: &Opaque, other: &Opaque) -> bool;
    /// The liveness condition that is not true yet, but must be after all repairs.
    fn awaited(&self, cluster: ClusterState<'_>) -> Option<Phrase>;
    /// True if the node that owns this disk is Byzantine.
    fn is_liar(&self, disk: &dyn Any) -> bool;
    /// Descriptions of the messages that a Byzantine node can forge now.
    fn lies(&self, cluster: ClusterState<'_>, liar: NodeId) -> Result<Vec<Text>, Phrase>;
    /// Builds the forged message for one of the descriptions that `lies` returns.
    fn forge(&self, cluster: ClusterState<'_>, liar: NodeId, claim: &str)
    -> Result<Opaque, Phrase>;
    /// Measurements over the cluster.
    fn meters(&self, cluster: ClusterState<'_>) -> Vec<Meter>;
    /// The view of a node.
    fn view(&self, node: &Opaque) -> NodeView;
    /// The shape in the view of a node.
    fn shape(&self, node: &Opaque) -> Shape;
    /// The view of a disk alone.
    fn disk_view(&self, disk: &dyn Any) -> NodeView;
    /// The data for drawing one node, from its own state alone.
    fn node_picture(
        &self,
        owner: Owner<'_>,
        rules: RuleSet,
        disk: &dyn Any,
        node: Option<&Opaque>,
    ) -> NodePicture;
    /// The protocol's figure.
    fn figure(&self, recent: RecentSteps<'_>) -> Picture;
    /// What the last of the steps adds to a space-time diagram.
    fn lane_additions(
        &self,
        recent: RecentSteps<'_>,
        sent: &[(NodeId, &Opaque)],
    ) -> Option<LaneAdditions>;
    /// The errors that the figure's source code raises in the last of the given steps.
    fn figure_failures(
        &self,
        recent: RecentSteps<'_>,
        sent: &[(NodeId, &Opaque)],
    ) -> Vec<(NodeId, super::Fault)>;
    /// The protocol's own words for a step.
    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording>;
    /// Turns the values of a view into words for a reader.
    fn put_in_words(&self, view: &mut NodeView, disk: &dyn Any, node: Option<&Opaque>, nodes: u16);
    /// Turns the values of a message's fields into words for a reader.
    fn put_fields_in_words(&self, fields: &mut [Field], message: &Opaque, nodes: u16);
    /// Whether some invariant depends on a rule under these settings; `None` if the rule's `protects` list
    /// already says so correctly.
    fn is_safety_rule(&self, rule: RuleId, settings: &[u32]) -> Option<bool>;
    /// The complete log that a scenario's expectations refer to, from a disk and its node, if that is
    /// running.
    fn whole_log(&self, disk: &dyn Any, node: Option<&Opaque>) -> Option<WholeLog>;
    /// A field that a view may leave out.
    fn fact(&self, disk: &dyn Any, name: &str) -> Option<String>;
    /// True if a node is one of the replicas that should converge on the same value of a key.
    fn keeps_copy(&self, node: &Opaque, key: &str, owner: &Owner<'_>) -> bool;
    /// The view of a message.
    fn label(&self, message: &Opaque) -> MessageLabel;
    /// The epoch (term, ballot, view or version) that a message belongs to.
    fn period_of(&self, message: &Opaque) -> u64;
    /// The index of a message's kind in the descriptor.
    fn message_kind(&self, message: &Opaque) -> u8;
    /// Hashes a node.
    fn hash_node(&self, node: &Opaque, hasher: &mut StableHasher);
    /// Hashes a disk.
    fn hash_disk(&self, disk: &Opaque, hasher: &mut StableHasher);
    /// Hashes a message.
    fn hash_message(&self, message: &Opaque, hasher: &mut StableHasher);
    /// Hashes the history variables.
    fn hash_ghost(&self, ghost: &Opaque, hasher: &mut StableHasher);
}

/// Hashes the state of a symmetric protocol under a permutation of the node names.
pub(crate) trait Renamer: Send + Sync {
    /// Hashes a value as it would be after applying the renaming `names`.
    fn hash_renamed(&self, value: Value<'_>, names: &Renaming, hasher: &mut StableHasher);
}

/// One of the values that a world holds for a machine.
pub(crate) enum Value<'a> {
    Node(&'a Opaque),
    Disk(&'a Opaque),
    Message(&'a Opaque),
    Ghost(&'a Opaque),
}

/// The machine of a protocol.
pub(crate) struct Typed<P>(pub(crate) PhantomData<fn() -> P>);

/// Downcasts a type-erased value for modification. If it is shared with another world, it is copied first.
fn changed<T: Any + Clone + Send + Sync>(value: &mut Opaque) -> &mut T {
    if Arc::get_mut(value).is_none() {
        *value = Arc::new(seen::<T>(&**value).clone());
    }
    match Arc::get_mut(value).and_then(|value| value.downcast_mut()) {
        Some(value) => value,
        None => unreachable!("a value just copied is not shared"),
    }
}

impl<P: Protocol> Machine for Typed<P> {
    fn refuses(&self, nodes: u16, settings: &[u32]) -> Option<Phrase> {
        P::default().refuses(nodes, settings)
    }

    fn tolerance(&self, fault: FaultKind, node: NodeId, cluster: ClusterState<'_>) -> Tolerance {
        P::default().tolerance(fault, node, &Cluster::new(cluster))
    }

    fn promises(&self, nodes: u16, settings: &[u32]) -> Model {
        P::default().promises(nodes, settings)
    }

    fn is_randomised(&self, nodes: u16, settings: &[u32]) -> bool {
        P::default().is_randomised(nodes, settings)
    }

    fn formulas(&self, nodes: u16, settings: &[u32]) -> Vec<Formula> {
        P::default().formulas(nodes, settings)
    }

    fn overrules(&self, command: u8) -> bool {
        P::default().overrules(command)
    }

    fn define(&self, source: Source<'_>) -> Option<Result<Definition, Fault>> {
        P::default().define(source)
    }

    fn parse_disk(&self, empty: &dyn Any, words: &[&str], nodes: u16) -> Result<Opaque, Phrase> {
        let disk = P::default().parse_disk_of(seen(empty), words, nodes);
        disk.map(|disk| Arc::new(disk) as Opaque)
    }

    fn remembers(&self, disk: &dyn Any, owner: &Owner<'_>) -> Option<Vec<Remembered>> {
        P::default().remembers(seen(disk), owner)
    }

    fn empty_disk(&self) -> Opaque {
        Arc::new(P::Disk::default())
    }

    fn replaced(&self, lost: &dyn Any) -> Opaque {
        Arc::new(P::default().replaced(seen(lost)))
    }

    fn empty_ghost(&self) -> Opaque {
        Arc::new(P::Ghost::default())
    }

    fn boot(&self, surroundings: Surroundings<'_>, disk: Opaque) -> Opaque {
        let disk = match disk.downcast::<P::Disk>() {
            Ok(disk) => Arc::unwrap_or_clone(disk),
            Err(_) => unreachable!("a world gives a machine back what it took from it"),
        };
        Arc::new(P::default().boot(&mut Context::new(surroundings), disk))
    }

    fn handle(&self, surroundings: Surroundings<'_>, node: &mut Opaque, input: Input<'_>) {
        let (protocol, node) = (P::default(), changed::<P::Node>(node));
        let context = &mut Context::new(surroundings);
        match input {
            Input::Message { from, message } => {
                protocol.on_message(context, node, from, seen(&**message));
            }
            Input::Corrupt => protocol.corrupt(context, node),
            Input::Timer(timer) => protocol.on_timer(context, node, timer),
            Input::Request(request) => protocol.on_request(context, node, request),
            Input::RepeatedRequest(request) => {
                protocol.on_repeated_request(context, node, request);
            }
            Input::Command { command, argument } => {
                protocol.on_command(context, node, command, argument);
            }
        }
    }

    fn tells_repeats(&self, operation: &Operation) -> bool {
        P::default().tells_repeats(operation)
    }

    fn disk_of(&self, node: &Opaque) -> Opaque {
        Arc::new(P::default().disk(seen(&**node)).clone())
    }

    fn disk<'a>(&self, node: &'a Opaque) -> &'a dyn Any {
        P::default().disk(seen(&**node))
    }

    fn surviving(&self, disk: &dyn Any, rules: RuleSet) -> Opaque {
        Arc::new(P::default().surviving(seen(disk), rules))
    }

    fn waits_for_disk(&self, message: &Opaque, rules: RuleSet) -> bool {
        P::default().waits_for_disk(seen(&**message), rules)
    }

    fn values_in(&self, state: &dyn Any) -> u64 {
        P::default().values_in(state)
    }

    fn reply_waits_for_disk(&self, rules: RuleSet) -> bool {
        P::default().reply_waits_for_disk(rules)
    }

    fn is_dead(&self, node: &Opaque, message: &Opaque, rules: RuleSet) -> bool {
        P::default().is_dead(seen(&**node), seen(&**message), rules)
    }

    fn is_late(&self, node: &Opaque, message: &Opaque) -> bool {
        P::default().is_late(seen(&**node), seen(&**message))
    }

    fn are_alike(&self, nodes: u16, settings: &[u32]) -> bool {
        P::default().symmetry().is_some_and(|symmetry| symmetry.are_alike(nodes, settings))
    }

    fn is_like_others(&self, value: &str, settings: &[u32]) -> bool {
        P::default().symmetry().is_some_and(|symmetry| symmetry.is_like_others(value, settings))
    }

    fn observe(
        &self,
        ghost: &mut Opaque,
        cluster: ClusterState<'_>,
        touched: NodeId,
        report: &mut dyn FnMut(u8, Phrase),
    ) {
        P::default().check_invariants(changed(ghost), &Cluster::new(cluster), touched, report);
    }

    fn hashes_all(&self) -> bool {
        P::default().hashes_all()
    }

    #[cfg(test)]
    fn debugged(&self, ghost: &Opaque) -> String {
        format!("{:?}", seen::<P::Ghost>(&**ghost))
    }

    fn are_same(&self, one: &Opaque, other: &Opaque) -> bool {
        P::default().are_same(seen(&**one), seen(&**other))
    }

    fn awaited(&self, cluster: ClusterState<'_>) -> Option<Phrase> {
        P::default().awaited(&Cluster::new(cluster))
    }

    fn is_liar(&self, disk: &dyn Any) -> bool {
        P::default().is_liar(seen(disk))
    }

    fn lies(&self, cluster: ClusterState<'_>, liar: NodeId) -> Result<Vec<Text>, Phrase> {
        P::default().lies(&Cluster::new(cluster), liar)
    }

    fn forge(
        &self,
        cluster: ClusterState<'_>,
        liar: NodeId,
        claim: &str,
    ) -> Result<Opaque, Phrase> {
        Ok(Arc::new(P::default().forge(&Cluster::new(cluster), liar, claim)?))
    }

    fn meters(&self, cluster: ClusterState<'_>) -> Vec<Meter> {
        P::default().meters(&Cluster::new(cluster))
    }

    fn view(&self, node: &Opaque) -> NodeView {
        P::default().view(seen(&**node))
    }

    fn shape(&self, node: &Opaque) -> Shape {
        P::default().shape(seen(&**node))
    }

    fn disk_view(&self, disk: &dyn Any) -> NodeView {
        P::default().disk_view(seen(disk))
    }

    fn node_picture(
        &self,
        owner: Owner<'_>,
        rules: RuleSet,
        disk: &dyn Any,
        node: Option<&Opaque>,
    ) -> NodePicture {
        let (protocol, disk, node) = (P::default(), seen(disk), node.map(|node| seen(&**node)));
        protocol.node_picture(&LocalState { owner, rules, disk, node })
    }

    fn figure(&self, recent: RecentSteps<'_>) -> Picture {
        Observation::new(recent).map(|seen| P::default().figure(&seen)).unwrap_or_default()
    }

    fn lane_additions(
        &self,
        recent: RecentSteps<'_>,
        sent: &[(NodeId, &Opaque)],
    ) -> Option<LaneAdditions> {
        let mut sent = sent.iter().map(|(from, message)| (*from, seen(&***message)));
        P::default().lane_additions(&Observation::new(recent)?, &mut sent)
    }

    fn figure_failures(
        &self,
        recent: RecentSteps<'_>,
        sent: &[(NodeId, &Opaque)],
    ) -> Vec<(NodeId, super::Fault)> {
        let mut sent = sent.iter().map(|(from, message)| (*from, seen(&***message)));
        Observation::new(recent)
            .map_or_else(Vec::new, |it| P::default().figure_failures(&it, &mut sent))
    }

    fn put_in_words(&self, view: &mut NodeView, disk: &dyn Any, node: Option<&Opaque>, nodes: u16) {
        P::default().put_in_words(view, seen(disk), node.map(|node| seen(&**node)), nodes);
    }

    fn put_fields_in_words(&self, fields: &mut [Field], message: &Opaque, nodes: u16) {
        P::default().put_fields_in_words(fields, seen(&**message), nodes);
    }

    fn wording(&self, step: &NodeStep<'_>) -> Option<Wording> {
        P::default().wording(step)
    }

    fn is_safety_rule(&self, rule: RuleId, settings: &[u32]) -> Option<bool> {
        P::default().is_safety_rule(rule, settings)
    }

    fn whole_log(&self, disk: &dyn Any, node: Option<&Opaque>) -> Option<WholeLog> {
        P::default().whole_log(seen(disk), node.map(|node| seen(&**node)))
    }

    fn fact(&self, disk: &dyn Any, name: &str) -> Option<String> {
        P::default().fact(seen(disk), name)
    }

    fn keeps_copy(&self, node: &Opaque, key: &str, owner: &Owner<'_>) -> bool {
        P::default().keeps_copy(seen(&**node), key, owner)
    }

    fn label(&self, message: &Opaque) -> MessageLabel {
        P::default().label(seen(&**message))
    }

    fn period_of(&self, message: &Opaque) -> u64 {
        P::default().period_of(seen(&**message))
    }

    fn message_kind(&self, message: &Opaque) -> u8 {
        P::default().message_kind(seen(&**message))
    }

    fn hash_node(&self, node: &Opaque, hasher: &mut StableHasher) {
        seen::<P::Node>(&**node).hash(hasher);
    }

    fn hash_disk(&self, disk: &Opaque, hasher: &mut StableHasher) {
        seen::<P::Disk>(&**disk).hash(hasher);
    }

    fn hash_message(&self, message: &Opaque, hasher: &mut StableHasher) {
        seen::<P::Message>(&**message).hash(hasher);
    }

    fn hash_ghost(&self, ghost: &Opaque, hasher: &mut StableHasher) {
        seen::<P::Ghost>(&**ghost).hash(hasher);
    }
}

impl<P: Protocol> Renamer for Typed<P> {
    fn hash_renamed(&self, value: Value<'_>, names: &Renaming, hasher: &mut StableHasher) {
        let Some(symmetry) = P::default().symmetry() else { return };
        match value {
            Value::Node(node) => symmetry.node(seen(&**node), names).hash(hasher),
            Value::Disk(disk) => symmetry.disk(seen(&**disk), names).hash(hasher),
            Value::Message(message) => symmetry.message(seen(&**message), names).hash(hasher),
            Value::Ghost(ghost) => symmetry.ghost(seen(&**ghost), names).hash(hasher),
        }
    }
}
