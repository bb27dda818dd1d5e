//! The input of a protocol's figure: the state of all nodes at once, and the preceding steps. No node knows
//! as much, so a figure can show what nodes have forgotten, and how they differ.

use std::any::Any;
use std::marker::PhantomData;

use crate::model::history::{History, OperationRecord};
use crate::model::ids::{MessageId, NodeId, RuleSet, TimerId};
use crate::model::initial_data::Owner;
use crate::model::picture::TILED_NODES_MAX;
use crate::protocol::{Opaque, Protocol, seen};

/// The number of steps after which a client's latest request or response no longer counts as recent.
const QUIET_STEPS: usize = 4;

/// A cluster at one step, before the protocol's types are known.
pub trait Observed {
    fn node_count(&self) -> u16;
    fn node(&self, id: NodeId) -> Option<&Opaque>;
    fn disk(&self, id: NodeId) -> &dyn Any;
    fn ghost(&self) -> &Opaque;
    fn settings(&self) -> &[u32];
    fn history(&self) -> &History;
    fn now_ms(&self) -> u64;
    fn timer(&self, id: NodeId, timer: TimerId) -> Option<(u64, u64)>;
    fn rules(&self, id: NodeId) -> RuleSet;
    /// The node that acted in this step.
    fn touched(&self) -> Option<NodeId>;
    /// The reason for a violation in this step.
    fn violation(&self) -> Option<&str>;
    fn is_in_flight(&self, message: MessageId) -> bool;
    /// The sender, receiver and content of the message between nodes that is in flight in this step and no
    /// longer in `next`.
    fn taken(&self, next: &dyn Observed) -> Option<(NodeId, NodeId, &Opaque)>;
}

/// The recent steps of a run, the present one last.
#[derive(Clone, Copy)]
pub struct RecentSteps<'a> {
    pub steps: &'a [&'a dyn Observed],
    /// The number of keys that the scenario's clients use, up to three.
    pub keys: u64,
    /// True if nothing happens unless the user or a scenario makes it happen.
    pub is_manual: bool,
}

/// The state of one node, from which its picture is made.
pub struct LocalState<'a, P: Protocol> {
    pub(crate) owner: Owner<'a>,
    pub(crate) rules: RuleSet,
    pub(crate) disk: &'a P::Disk,
    /// `None` if the node is crashed.
    pub(crate) node: Option<&'a P::Node>,
}

/// A cluster at one step, with the steps before it.
pub struct Observation<'a, P: Protocol> {
    pub(crate) recent: RecentSteps<'a>,
    present: &'a dyn Observed,
    protocol: PhantomData<P>,
}

impl<'a, P: Protocol> Observation<'a, P> {
    /// The observation of the last of the recent steps; `None` if there is no step.
    pub(crate) fn new(recent: RecentSteps<'a>) -> Option<Self> {
        Some(Observation { recent, present: *recent.steps.last()?, protocol: PhantomData })
    }

    /// The step before this one; `None` at the start of the run, and about a hundred steps back.
    pub(crate) fn before(&self) -> Option<Self> {
        Self::new(RecentSteps { steps: self.recent.steps.split_last()?.1, ..self.recent })
    }

    /// The number of steps from one of those before to this one.
    pub(crate) fn steps_since(&self, earlier: &Self) -> usize {
        self.recent.steps.len() - earlier.recent.steps.len()
    }

    /// This step and those before it, the latest first.
    pub(crate) fn backwards(&self) -> impl Iterator<Item = Self> + use<'a, P> {
        std::iter::successors(Self::new(self.recent), Self::before)
    }

    /// What `find` finds at the latest step where it finds anything, and the step after that one, if any.
    pub(crate) fn latest<T>(&self, find: impl Fn(&Self) -> Option<T>) -> Option<(T, Option<Self>)> {
        let mut after = None;
        for step in self.backwards() {
            if let Some(found) = find(&step) {
                return Some((found, after));
            }
            after = Some(step);
        }
        None
    }

    /// The steps since a node last started, the latest first; none while it is crashed.
    pub(crate) fn since_start(&self, id: NodeId) -> impl Iterator<Item = Self> + use<'a, P> {
        self.backwards().take_while(move |step| step.node(id).is_some())
    }

    /// True if a node has been down at an earlier step or since, and has thus lost its memory of that step.
    pub(crate) fn has_crashed_since(&self, id: NodeId, earlier: &Self) -> bool {
        self.since_start(id).nth(self.steps_since(earlier)).is_none()
    }

    /// Like [`Self::latest`], but only since a node last started.
    pub(crate) fn remembered<T>(
        &self,
        id: NodeId,
        find: impl Fn(&Self) -> Option<T>,
    ) -> Option<(T, Option<Self>)> {
        self.latest(find)
            .filter(|(_, after)| !self.has_crashed_since(id, after.as_ref().unwrap_or(self)))
    }

    /// The cluster before and after each step in which a node acted, and that node; the latest first.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (Self, Self, NodeId)> + use<'a, P> {
        self.backwards().filter_map(|after| {
            let id = after.present.touched()?;
            Some((after.before()?, after, id))
        })
    }

    /// The message from another node that a node handled in this step, with its sender.
    pub(crate) fn received(&self, id: NodeId) -> Option<(NodeId, &'a P::Message)> {
        let (from, to, message, has_arrived) = self.departed()?;
        (to == id && has_arrived).then_some((from, message))
    }

    /// The sender of the message that left the network in this step.
    pub(crate) fn sender(&self) -> Option<NodeId> {
        Some(self.before()?.present.taken(self.present)?.0)
    }

    /// The message that left the network in this step: sender, receiver, message, and false if it was lost.
    pub(crate) fn departed(&self) -> Option<(NodeId, NodeId, &'a P::Message, bool)> {
        let (from, to, message) = self.before()?.present.taken(self.present)?;
        let has_arrived = self.present.touched() == Some(to) && self.present.node(to).is_some();
        Some((from, to, seen(&**message), has_arrived))
    }

    /// The reason for a violation in this step.
    pub(crate) fn violation(&self) -> Option<&'a str> {
        self.present.violation()
    }

    /// The rules that a node keeps.
    pub(crate) fn rules(&self, id: NodeId) -> RuleSet {
        self.present.rules(id)
    }

    /// The number of nodes.
    pub(crate) fn node_count(&self) -> u16 {
        self.present.node_count()
    }

    /// True if there are too many nodes to draw each one as a tile. No earlier steps are available then.
    pub(crate) fn is_large(&self) -> bool {
        self.node_count() > TILED_NODES_MAX
    }

    /// The number of keys that the scenario's clients use, up to three. It is the same at every step.
    pub(crate) fn keys(&self) -> u64 {
        self.recent.keys
    }

    /// True if nothing happens unless the user or a scenario makes it happen.
    pub(crate) fn is_manual(&self) -> bool {
        self.recent.is_manual
    }

    /// All node ids.
    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.present.node_count()).map(NodeId)
    }

    /// A running or paused node; `None` if it is crashed.
    pub(crate) fn node(&self, id: NodeId) -> Option<&'a P::Node> {
        self.present.node(id).map(|node| seen(&**node))
    }

    /// By node, a number of its state; `None` for a crashed node.
    pub(crate) fn of_each(&self, number: fn(&P::Node) -> u64) -> Vec<Option<u64>> {
        self.ids().map(|id| self.node(id).map(number)).collect()
    }

    /// A disk as its node believes it to be, or as a crash left it.
    pub(crate) fn disk(&self, id: NodeId) -> &'a P::Disk {
        seen(self.present.disk(id))
    }

    /// The state of one node, without an observer's knowledge.
    pub(crate) fn local(&self, id: NodeId) -> LocalState<'a, P> {
        let owner = Owner { node: id, nodes: self.node_count(), settings: self.settings() };
        LocalState { owner, rules: self.rules(id), disk: self.disk(id), node: self.node(id) }
    }

    /// The history variables.
    pub(crate) fn ghost(&self) -> &'a P::Ghost {
        seen(&**self.present.ghost())
    }

    /// The values of the protocol's settings, in order.
    pub(crate) fn settings(&self) -> &'a [u32] {
        self.present.settings()
    }

    /// The clients' operations so far.
    pub(crate) fn history(&self) -> &'a History {
        self.present.history()
    }

    /// The clients whose latest operation is of some kind, and has not changed in the last steps.
    pub(crate) fn quiet_clients(&self, is_of_kind: fn(&OperationRecord) -> bool) -> Vec<u16> {
        let Some(past) = self.backwards().nth(QUIET_STEPS) else { return Vec::new() };
        let mut quiet = Vec::new();
        for (place, record) in self.history().latest_records() {
            if is_of_kind(record) && past.history().records().get(place) == Some(record) {
                quiet.push(record.client.0.into());
            }
        }
        quiet
    }

    /// The time of this step, in milliseconds.
    pub(crate) fn now_ms(&self) -> u64 {
        self.present.now_ms()
    }

    /// When a running timer was armed and when it is due, in true milliseconds.
    pub(crate) fn timer(&self, id: NodeId, timer: TimerId) -> Option<(u64, u64)> {
        self.present.timer(id, timer)
    }
}
