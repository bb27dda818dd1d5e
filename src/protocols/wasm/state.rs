//! The nodes, disks and messages of a module.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use guest::View;

use super::catalogue::Module;
use crate::model::ids::NodeId;
use crate::protocol::{Opaque, seen};
use crate::protocols::raft;
use stdx::Phrase;
use stdx::sorted_map::SortedMap;
use stdx::stable_hash::hash_of;

/// The memory overhead of a record in bytes, in addition to its content.
const RECORD_BYTES: usize = 32;

/// Byte strings by key, with a hash that is updated at each change.
#[derive(Clone, Debug, Default)]
pub(crate) struct Records {
    map: Arc<SortedMap<u64, Arc<[u8]>>>,
    hash: u64,
    bytes: usize,
}

impl Records {
    pub fn get(&self, key: u64) -> Option<&[u8]> {
        self.map.get(&key).map(|bytes| &**bytes)
    }

    /// Writes a record, or deletes it.
    pub fn set(&mut self, key: u64, new: Option<&[u8]>) {
        if self.get(key) == new {
            return;
        }
        let map = Arc::make_mut(&mut self.map);
        if let Some(old) = map.remove(&key) {
            self.hash ^= hash_of(&(key, &*old));
            self.bytes -= RECORD_BYTES + old.len();
        }
        if let Some(new) = new {
            self.hash ^= hash_of(&(key, new));
            self.bytes += RECORD_BYTES + new.len();
            map.insert(key, new.into());
        }
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = (u64, &[u8])> {
        self.map.iter().map(|(key, bytes)| (*key, &**bytes))
    }

    pub fn bytes(&self) -> usize {
        self.bytes
    }
}

impl Hash for Records {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.hash.hash(state);
    }
}

/// A module's durable records. Only the module can decode them, so the state that it last reported is kept
/// with them, for the figure and the invariants of a crashed node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    pub module: Option<Arc<Module>>,
    pub records: Records,
    /// What a crash would leave, while the last writes are not synced.
    pub synced: Option<Arc<Disk>>,
    /// A [`raft::Node`], if the module reports Raft's state.
    pub raft: Option<Opaque>,
    pub view: Arc<View>,
}

impl Disk {
    pub fn module(&self) -> &Arc<Module> {
        self.module.as_ref().expect("a world takes its first disks from the definition")
    }

    pub fn raft(&self) -> Option<&raft::Node> {
        self.raft.as_deref().map(|node| seen(node))
    }
}

impl Hash for Disk {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.records, &self.synced, self.raft().map(|node| &node.disk)).hash(state);
    }
}

/// A running node.
#[derive(Clone)]
pub(crate) struct Node {
    pub id: NodeId,
    pub disk: Disk,
    pub memory: sandbox::State,
    pub digest: Option<u64>,
    /// The reason why the module trapped, if it did. The node then ignores all events until it restarts.
    pub trap: Option<Phrase>,
    /// The epochs that it has led since its boot, as keys.
    pub led: Records,
    /// The values that it has decided since its boot, by index.
    pub decided: Records,
    /// An index for which the node decided a second, different value.
    pub redecided: Option<(u64, String)>,
    /// Raft's configuration before its last change, until the next commit.
    pub former_configuration: Option<Arc<raft::Configuration>>,
    /// The bounds with which the first timer was last armed, for Raft's figure.
    pub election_ms: [u32; 2],
}

impl Node {
    /// A node before its boot.
    pub fn new(id: NodeId, mut disk: Disk) -> Self {
        disk.view = Arc::default();
        disk.raft = disk.raft().map(|node| super::raft_mapping::stopped(node.disk.clone()));
        Node {
            id,
            memory: disk.module().initial.clone(),
            disk,
            digest: None,
            trap: None,
            led: Records::default(),
            decided: Records::default(),
            redecided: None,
            former_configuration: None,
            election_ms: [0; 2],
        }
    }

    pub fn bytes(&self) -> usize {
        self.memory.bytes() + self.disk.records.bytes() + self.decided.bytes() + self.led.bytes()
    }
}

/// The hash also covers everything that the node has reported, so a wrong digest cannot hide a difference
/// there.
impl Hash for Node {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.id, self.digest.unwrap_or(self.memory.id()), self.trap.is_some()).hash(state);
        (&self.disk, self.disk.raft(), &self.disk.view).hash(state);
        (&self.led, &self.decided, &self.redecided).hash(state);
    }
}

impl std::fmt::Debug for Node {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {:016x}", self.id, hash_of(self))
    }
}

/// A message between nodes.
#[derive(Clone, Debug)]
pub(crate) struct Message {
    pub module: Arc<Module>,
    pub sent: guest::Message,
    pub waits_for_disk: bool,
}

impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.sent.kind, self.sent.epoch, &self.sent.bytes[..]).hash(state);
    }
}
