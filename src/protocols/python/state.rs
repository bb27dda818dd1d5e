//! The nodes, disks and messages of a user-defined protocol. Each holds values of the program and a reference
//! to the program itself, since one process runs many programs.

use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

use language::{Graph, Program, Surroundings};
use stdx::Phrase;

use crate::model::ids::NodeId;
use crate::protocol::Descriptor;
use stdx::added::Added;

/// A protocol's parsed source code.
#[derive(Debug)]
pub struct Code {
    pub(super) program: Program,
    pub(super) descriptor: &'static Descriptor,
}

/// The number of nodes and the values of the settings, which are constant throughout a run.
#[derive(Debug, Default)]
pub(super) struct Setup {
    pub nodes: u16,
    pub settings: Vec<i64>,
}

impl Setup {
    pub fn new(nodes: u16, settings: &[u32]) -> Self {
        Setup { nodes, settings: settings.iter().map(|value| i64::from(*value)).collect() }
    }

    /// A node's fields, from its disk and the initial values. If evaluating those fails, it gets the default
    /// ones; starting the node reports the error.
    pub fn node(&self, program: &Program, id: NodeId, disk: &Disk) -> Graph {
        let disk = disk.state.as_deref();
        program
            .node_in(id.0, disk, self.nodes, &self.settings)
            .unwrap_or_else(|_| program.node(id.0, disk))
    }

    /// The environment in which a function is evaluated, with every rule switched on.
    pub fn surroundings<'a>(
        &'a self,
        random: &'a mut dyn FnMut(i64, i64) -> i64,
    ) -> Surroundings<'a> {
        Surroundings { nodes: self.nodes, rules: u64::MAX, settings: &self.settings, random }
    }
}

/// A running node.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) code: Arc<Code>,
    pub(super) setup: Arc<Setup>,
    /// Its fields.
    pub(super) state: Arc<Graph>,
    /// Why its last handler failed, if it did; its fields are as they were before.
    pub(super) failure: Option<Arc<Phrase>>,
    /// True if that failure is an `assert`.
    pub(super) is_failed_assert: bool,
    /// True once the node has become Byzantine. Its handlers no longer run.
    pub(super) is_liar: bool,
    /// The part that survives a crash, computed on first use.
    pub(super) disk: OnceLock<Disk>,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) code: Option<Arc<Code>>,
    /// `None` for a node that never ran.
    pub(super) state: Option<Arc<Graph>>,
    /// True if the node is Byzantine, which it stays across crashes.
    pub(super) is_liar: bool,
}

/// A message.
#[derive(Clone, Debug)]
pub struct Message {
    pub(super) code: Arc<Code>,
    /// The cluster's size and settings, which the function that labels the message needs.
    pub(super) setup: Arc<Setup>,
    pub(super) held: language::Message,
}

impl Node {
    pub(super) fn new(code: Arc<Code>, setup: Arc<Setup>, state: Graph) -> Self {
        Node {
            code,
            setup,
            state: Arc::new(state),
            failure: None,
            is_failed_assert: false,
            is_liar: false,
            disk: OnceLock::new(),
        }
    }

    /// Replaces the node's fields with those that a handler produced. In a search, sharing of objects that
    /// the program cannot observe is ignored.
    pub(super) fn set_state(&mut self, mut state: Graph, is_searched: bool) {
        if is_searched {
            let program = &self.code.program;
            state = program.unshared(&state).unwrap_or(state);
            if program.unshared(&self.state).is_some_and(|old| old == state) {
                return;
            }
        }
        (self.state, self.disk) = (Arc::new(state), OnceLock::new());
    }

    /// A Byzantine node. It keeps no state, so that a search does not distinguish Byzantine nodes by their
    /// past.
    pub(super) fn liar(code: Arc<Code>, id: NodeId) -> Self {
        let state = code.program.node(id.0, None);
        Node { is_liar: true, ..Node::new(code, Arc::default(), state) }
    }

    pub(super) fn disk(&self) -> &Disk {
        self.disk.get_or_init(|| Disk {
            code: Some(Arc::clone(&self.code)),
            state: Some(Arc::new(self.code.program.disk(&self.state))),
            is_liar: self.is_liar,
        })
    }
}

// The code is not hashed, because only worlds that run the same source code are ever compared.

impl Hash for Node {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.state, &self.failure, Added::<_>(self.is_liar)).hash(hasher);
    }
}

impl Hash for Disk {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.state, Added::<_>(self.is_liar)).hash(hasher);
    }
}

impl Hash for Message {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.held.hash(hasher);
    }
}
