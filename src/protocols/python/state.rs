//! The state of nodes, disks and messages of a written protocol: values of its program, and the program,
//! since one process runs many.

use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

use language::{Graph, Program, Surroundings};
use stdx::Phrase;

use crate::model::ids::NodeId;
use crate::protocol::Descriptor;
use stdx::added::Added;

/// A protocol's text, read.
#[derive(Debug)]
pub struct Code {
    pub(super) program: Program,
    pub(super) descriptor: &'static Descriptor,
}

/// The numbers around a node, which are the same all through a run.
#[derive(Debug, Default)]
pub(super) struct Setup {
    pub nodes: u16,
    pub settings: Vec<i64>,
}

impl Setup {
    pub fn new(nodes: u16, settings: &[u32]) -> Self {
        Setup { nodes, settings: settings.iter().map(|value| i64::from(*value)).collect() }
    }

    /// A node with its disk and initial values. If these fail, its start says so, and it gets the usual ones.
    pub fn node(&self, program: &Program, id: NodeId, disk: &Disk) -> Graph {
        let disk = disk.state.as_deref();
        program
            .node_in(id.0, disk, self.nodes, &self.settings)
            .unwrap_or_else(|_| program.node(id.0, disk))
    }

    /// The surroundings of a function, with every rule on.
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
    /// True once it was corrupted: no handler runs any more.
    pub(super) is_liar: bool,
    /// The part that survives a crash, made when it is first asked for.
    pub(super) disk: OnceLock<Disk>,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) code: Option<Arc<Code>>,
    /// `None` for a node that never ran.
    pub(super) state: Option<Arc<Graph>>,
    /// A liar stays one through crashes.
    pub(super) is_liar: bool,
}

/// A message.
#[derive(Clone, Debug)]
pub struct Message {
    pub(super) code: Arc<Code>,
    /// For the function that labels it.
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

    /// Takes the fields that a handler left. A search ignores sharing that the program cannot observe.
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

    /// A liar keeps nothing, so that a search does not tell liars apart by their past.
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

// Worlds of one text are compared with each other, never with others: the code is no part of a state.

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
