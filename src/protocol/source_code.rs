//! What worlds and searches ask of source code beyond [`super::Protocol`]. It is a trait so that the
//! interpreter stays in the WebAssembly module of user-defined protocols.

use std::any::Any;
use std::sync::Arc;

use language::{Environment, Event, Graph, Handler, Program, Step, Surroundings};
use stdx::Phrase;

use super::cluster::ClusterState;
use super::{Context, Opaque, Protocol};
use crate::model::ids::{Endpoint, NodeId};
use crate::model::operation::Operation;
use crate::model::schedule::Schedule;
use crate::model::view::Field;
use crate::protocol::tolerance::{FaultKind, Tolerance};

/// The values of `ghost(…)`, if the source code has any.
pub(crate) type GhostVariables = Option<Arc<HashedValues>>;

/// Values of source code with their hash.
#[derive(Debug)]
pub struct HashedValues {
    pub values: Opaque,
    pub hash: u64,
}

impl HashedValues {
    pub fn of(values: Graph) -> Arc<Self> {
        Arc::new(HashedValues {
            hash: stdx::stable_hash::hash_of(&values),
            values: Arc::new(values),
        })
    }
}

/// A callback that returns the replacement for a symbolic number, given its term and its current value.
pub(crate) type MapSymbolic<'a> =
    &'a mut dyn FnMut(&language::symbolic::Term, i64) -> language::Value;

/// The state of one node, as passed to an action that takes the input `everyone`.
#[derive(Clone, Debug)]
pub(crate) struct Peer {
    /// The node, or its disk if it has crashed.
    pub state: Opaque,
    pub is_running: bool,
}

/// Runs handlers in place of [`Program::step`], with the same results. It is a trait so that tracing stays in
/// a WebAssembly module of its own.
pub(crate) trait Debugger: Send + Sync {
    fn step(
        &self,
        id: NodeId,
        call: (&Graph, &Event<'_>),
        surroundings: Surroundings<'_>,
        environment: Environment<'_>,
    ) -> Step;
}

/// A part of a field that a step has changed.
pub struct ChangedPart {
    /// The expression that names the part: `s[3]["version"]`.
    pub path: String,
    pub change: Change,
}

/// How the values and keys in a [`ChangedPart`] are written.
#[derive(Clone, Copy)]
pub enum Notation {
    /// As Python prints them: `(1, 4)`.
    Source,
    /// As the inspector shows them: `n2 · 4`.
    Words,
}

/// A change to a part of a field, with the values formatted as text.
pub enum Change {
    Replaced { old: String, new: String },
    Added(String),
    Removed(String),
}

impl ChangedPart {
    /// The change without the old value: `= 2`, `+= {3}`.
    pub fn assignment(&self) -> String {
        match &self.change {
            Change::Replaced { new, .. } => format!("= {new}"),
            Change::Added(members) => format!("+= {members}"),
            Change::Removed(members) => format!("-= {members}"),
        }
    }

    /// `s[3]["version"] 1 → 2`, `acks += {3}`.
    pub fn text(&self) -> String {
        match &self.change {
            Change::Replaced { old, new } => format!("{} {old} → {new}", self.path),
            _ => format!("{} {}", self.path, self.assignment()),
        }
    }
}

/// The holder of a piece of a cluster's state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Holder {
    Ghost,
    /// A node, by its index and the hash of its status and timers.
    Node(usize, u64),
    /// A message of the protocol, by its sender and receiver.
    Link(Endpoint, Endpoint),
    /// A request or a reply, by its hash.
    Client(u64),
}

/// A piece of a cluster's state, with the values that source code keeps there.
pub(crate) type Piece<'a> = (Holder, Option<&'a Opaque>);

/// Source code that has been read.
pub trait SourceCode: Send + Sync {
    fn program(&self) -> &Program;

    /// The names that `source` declares and the strings that it quotes, as views spell them.
    #[cfg(target_arch = "wasm32")]
    fn words(&self, source: &str) -> Vec<String>;
    /// Returns all errors in `text`, which is other source code in the same language.
    fn faults(&self, text: &str) -> Vec<super::Fault>;
    /// See [`Program::present_name`].
    fn present_name<'a>(&'a self, name: &'a str) -> &'a str;
    /// See [`Program::refusal`].
    fn refusal(&self, nodes: u16, settings: &[u32]) -> Option<Phrase>;

    /// See [`Program::design_for`]. A direct call would put the interpreter into the page's first load.
    fn design(&self, nodes: u16, settings: &[u32]) -> &language::Design;

    /// The value of `budget(…)` for these nodes and settings.
    fn budget(&self, nodes: u16, settings: &[u32]) -> Option<crate::model::budget::Budget>;

    /// The first declaration that is invalid for these nodes and settings.
    fn invalid_declaration(&self, nodes: u16, settings: &[u32]) -> Option<super::Fault>;

    /// A reading of the clock, as a symbolic number. Times that are computed from it keep that mark.
    fn marked_time(&self, ms: u64) -> language::Value;

    /// True if `later` has the pieces of `earlier` in any order; marked times may be greater by `shift`.
    fn is_shifted(&self, later: &[Piece<'_>], earlier: Vec<Piece<'_>>, shift: i64) -> bool;

    /// What `tolerates(…)` says of a fault at a node now, or why its function failed.
    fn tolerance(
        &self,
        fault: FaultKind,
        node: NodeId,
        cluster: ClusterState<'_>,
    ) -> Result<Tolerance, Phrase>;
    /// The schedule of transactions, if the source shows one.
    fn schedule(&self, cluster: ClusterState<'_>) -> Option<Result<Schedule, &'static str>>;
    /// The error of the function that `show(sentence = …)` names, at a step.
    fn sentence_failure(&self, step: &super::wording::NodeStep<'_>) -> Option<super::Fault>;
    /// The label that `show(request = …)` gives to a client's operation.
    fn request_label(&self, operation: &Operation) -> Option<Phrase>;
    /// Whether a property is true, or why its function failed.
    fn is_true(&self, property: &Handler, cluster: ClusterState<'_>) -> Result<bool, Phrase>;
    /// Why a property is false, with the nodes to blame.
    fn reason(&self, property: &Handler, cluster: ClusterState<'_>) -> Option<Phrase>;
    /// Gives `visit` what a property sees.
    fn with_inputs(
        &self,
        property: &Handler,
        cluster: ClusterState<'_>,
        visit: &mut dyn FnMut(&language::Snapshot<'_>, Surroundings<'_>),
    );
    /// The fields of a node; of a crashed one, those with which it would start.
    fn state(&self, id: NodeId, cluster: ClusterState<'_>) -> Arc<Graph>;
    /// The fields of a running node, unless it is a liar or its last handler failed.
    fn fields<'a>(&self, node: &'a Opaque) -> Option<&'a Graph>;
    /// A copy of a running node with its fields replaced by `fields`.
    fn with_fields(&self, node: &Opaque, fields: Graph) -> Opaque;
    /// A hash of all that properties can see of a node, or of the disk of a crashed one.
    fn node_projection(&self, id: NodeId, nodes: u16, state: &dyn Any) -> u64;
    /// A hash of everything that properties can see of a message.
    fn message_projection(&self, from: NodeId, to: NodeId, message: &Opaque) -> u64;
    /// The name and the magnitude (its numbers and lengths added up) of each field of a node, of a message
    /// or of the ghost variables.
    fn magnitudes(&self, state: &dyn Any) -> Vec<(String, u64)>;
    /// A node, a disk or a message with its symbolic numbers replaced; `None` if it has none.
    fn map_symbolic(&self, state: &Opaque, map: MapSymbolic<'_>) -> Option<Opaque>;
    fn ghost_fields(&self, variables: &GhostVariables) -> Vec<Field>;
    /// The parts of a node's field, or else of a ghost variable, that differ between two states. Empty if the
    /// value is best shown whole.
    fn changed_parts(
        &self,
        notation: Notation,
        node: Option<NodeId>,
        field: &str,
        states: [ClusterState<'_>; 2],
    ) -> Vec<ChangedPart>;
}

impl<P: Protocol> Context<'_, P> {
    pub(crate) fn ghost_variables(&mut self) -> &mut GhostVariables {
        &mut self.effects.variables
    }

    /// All nodes in an action with the input `everyone`, and otherwise none.
    pub(crate) fn take_peers(&mut self) -> Vec<Peer> {
        std::mem::take(&mut self.effects.peers)
    }

    /// Sends a message, to the node itself too.
    pub(crate) fn send_to_any(&mut self, to: NodeId, message: P::Message) {
        self.effects.sends.push((to, Arc::new(message)));
    }
}
