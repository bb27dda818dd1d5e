//! A refinement mapping: the state that a Raft library reports, as a node of the built-in Raft. So one
//! implementation of Raft's invariants and of its figure serves both.

use std::any::Any;
use std::sync::Arc;

use guest::wire::Effect;
use guest::{EntryContent, RaftRole, RaftState};

use super::Wasm;
use super::state::{Disk, Node};
use super::step::{Input, host_request};
use crate::model::history::History;
use crate::model::ids::{ClientId, MessageId, NodeId, NodeSet, RuleSet, TimerId};
use crate::model::picture::{CellState, Picture};
use crate::protocol::cluster::{ClusterState, Members};
use crate::protocol::observation::{Observation, Observed, RecentSteps};
use crate::protocol::{Cluster, Opaque, Protocol, Reply, Request, Tone, seen};
use crate::protocols::raft::{self, Command, Configuration, Entry, Leader, Raft, Role};
use stdx::Phrase;

/// The mapped state of a node that has reported nothing since it started with this disk.
pub fn stopped(disk: raft::Disk) -> Opaque {
    Arc::new(raft::Node::starting(NodeId(0), disk, 0, Configuration::default()))
}

/// Updates the mapped Raft state from the facts that the module reported among a step's effects.
pub fn update(node: &mut Node, input: &Input, effects: &[Effect]) {
    let is_fact = |effect: &Effect| matches!(effect, Effect::RaftState(_) | Effect::RaftEntry(..));
    let has_news = input.is_boot || effects.iter().any(is_fact);
    let Some(before) = node.disk.raft().filter(|_| has_news) else { return };
    let mut raft = raft::Node { id: node.id, heard_ms: None, ..before.clone() };
    if input.is_boot {
        raft.disk.log.truncate(0);
    }
    for effect in effects {
        match effect {
            Effect::Arm(0, min_ms, max_ms) => node.election_ms = [*min_ms, *max_ms],
            Effect::RaftState(state) => set_state(&mut raft, state),
            Effect::RaftEntry(index, term, content) => {
                raft.disk.log.truncate(index - 1);
                // The library says when a configuration takes effect; raft-rs waits until it is applied.
                raft.disk
                    .log
                    .push_inactive(Arc::new(Entry { term: *term, command: command(content) }));
            }
            _ => {}
        }
    }
    // No commit is checked while disk writes are held back, so keep the former configuration for later.
    if raft.initial != before.initial && !input.is_boot {
        node.former_configuration = Some(Arc::clone(&before.initial));
    } else if raft.commit != before.commit && !input.is_disk_held {
        node.former_configuration = None;
    }
    node.disk.raft = Some(Arc::new(raft));
}

fn set_state(raft: &mut raft::Node, state: &RaftState) {
    (raft.disk.term, raft.disk.voted_for) = (state.term, state.voted_for.map(NodeId));
    (raft.commit, raft.applied, raft.leader) =
        (state.commit, state.applied, state.leader.map(NodeId));
    let members = configuration(&state.configuration);
    if *raft.initial != members {
        raft.initial = Arc::new(members);
    }
    raft.role = match &state.role {
        RaftRole::PreCandidate(votes) => Role::PreCandidate { granted: node_set(*votes) },
        RaftRole::Candidate(votes) => Role::Candidate { granted: node_set(*votes) },
        RaftRole::Leader { progress, active, transferee } => {
            let (next, matched) = progress.iter().copied().unzip();
            let (heard, transferee) = (node_set(*active), transferee.map(NodeId));
            Role::Leader(Leader { next, matched, heard, transferee, ..Leader::beginning(0, 0) })
        }
        _ => Role::Follower,
    };
}

fn command(content: &EntryContent) -> Command {
    match content {
        EntryContent::Request(request) => Command::Request(host_request(request)),
        EntryContent::Configuration(it) => Command::Configuration(Arc::new(configuration(it))),
        _ => Command::Blank,
    }
}

fn configuration(it: &guest::Configuration) -> Configuration {
    let [voters, outgoing, learners] = [it.voters, it.outgoing, it.learners].map(node_set);
    Configuration { voters, outgoing, learners }
}

fn node_set(bits: u16) -> NodeSet {
    NodeSet::from_bits(bits.into())
}

fn mapped_node(node: Option<&Opaque>) -> Option<&Opaque> {
    seen::<Node>(&**node?).disk.raft.as_ref()
}

fn mapped_disk(disk: &dyn Any) -> &raft::Disk {
    &seen::<Disk>(disk).raft().expect("the module reports Raft's state").disk
}

/// Checks Raft's invariants after a step of this node.
pub fn check(
    ghost: &mut raft::Ghost,
    cluster: &Cluster<'_, Wasm>,
    id: NodeId,
    report: &mut dyn FnMut(u8, Phrase),
) {
    let members =
        &MappedMembers { inner: cluster.state.members, id, node: as_checked(cluster, id) };
    Raft.check_invariants(
        ghost,
        &Cluster::new(ClusterState { members, ..cluster.state }),
        id,
        report,
    );
}

/// A node as the invariants must see it, if that differs from what it reports.
fn as_checked(cluster: &Cluster<'_, Wasm>, id: NodeId) -> Option<Opaque> {
    let node = cluster.node(id)?;
    let (raft, durable) = (node.disk.raft()?, cluster.disk(id).raft()?);
    // A module assumes that its writes have finished. While they are held back, its commits have not been
    // revealed to anyone, so check only the durable commit index.
    if durable.commit < raft.commit {
        return Some(Arc::new(raft::Node { commit: durable.commit, ..raft.clone() }));
    }
    // The entry that changes the configuration is committed by a quorum of the former configuration.
    let former = node.former_configuration.clone()?;
    let chain = |disk: &raft::Disk| disk.log.chain_at(raft.commit);
    let holders =
        cluster.ids().filter(|it| chain(mapped_disk(cluster.disk(*it))) == chain(&raft.disk));
    let is_decisive = former.is_quorum(holders.collect());
    is_decisive.then(|| Arc::new(raft::Node { initial: former, ..raft.clone() }) as Opaque)
}

struct MappedMembers<'a> {
    inner: &'a dyn Members,
    id: NodeId,
    /// A replacement for the node `id`.
    node: Option<Opaque>,
}

impl Members for MappedMembers<'_> {
    fn node_count(&self) -> u16 {
        self.inner.node_count()
    }

    fn node(&self, id: NodeId) -> Option<&Opaque> {
        self.node.as_ref().filter(|_| id == self.id).or_else(|| mapped_node(self.inner.node(id)))
    }

    fn disk(&self, id: NodeId) -> &dyn Any {
        mapped_disk(self.inner.disk(id))
    }

    fn boots(&self, id: NodeId) -> u32 {
        self.inner.boots(id)
    }

    fn before(&self, _: NodeId) -> &dyn Any {
        unreachable!("Raft's invariants read no earlier state")
    }

    fn messages<'a>(&'a self, _: &mut dyn FnMut(NodeId, NodeId, &'a Opaque, bool)) {
        unreachable!("Raft's invariants read no message")
    }

    fn floor(&self, client: ClientId, reply: &Reply) -> Option<u64> {
        self.inner.floor(client, reply)
    }

    fn is_invented(&self, request: &Request) -> bool {
        self.inner.is_invented(request)
    }
}

/// Raft's figure, with the module's kinds of message in place of the built-in ones.
pub fn figure(seen: &Observation<'_, Wasm>) -> Picture {
    let election_ms = seen.ids().filter_map(|id| Some(seen.node(id)?.election_ms)).max();
    let step = |&inner| MappedStep { inner, election_ms: election_ms.unwrap_or_default() };
    let steps: Vec<MappedStep<'_>> = seen.recent.steps.iter().map(step).collect();
    let steps: Vec<&dyn Observed> = steps.iter().map(|step| step as &dyn Observed).collect();
    let mapped = Observation::new(RecentSteps { steps: &steps, ..seen.recent });
    let mut figure =
        mapped.map(|it| raft::figure::figure(&it, &seen.ghost().raft)).unwrap_or_default();
    // Unlike the built-in Raft, a library may store its commit index, so a crashed node's entries stay
    // committed.
    for (id, tile) in seen.ids().zip(&mut figure.tiles).filter(|(id, _)| seen.node(*id).is_none()) {
        let commit = seen.disk(id).raft().map_or(0, |it| it.commit);
        for entry in tile.log_mut().into_iter().flat_map(|log| &mut log.entries) {
            if entry.last <= commit && entry.state == CellState::Open {
                entry.state = CellState::Settled;
            }
        }
    }
    let kinds = (0..=u8::MAX).zip(seen.disk(NodeId(0)).module().descriptor.messages);
    let of_tone = |tone| kinds.clone().filter(move |(_, kind)| kind.tone == tone);
    if std::mem::take(&mut figure.kinds).iter().any(|kind| kind.is_background) {
        of_tone(Tone::Append).for_each(|(index, _)| figure.kind(index).is_background = true);
    }
    match of_tone(Tone::Vote).find(|(_, kind)| kind.reply) {
        Some((vote, _)) => figure.link_labels.iter_mut().for_each(|label| label.kind = vote),
        None => figure.link_labels.clear(),
    }
    figure
}

struct MappedStep<'a> {
    inner: &'a dyn Observed,
    /// Raft's first two settings, which are all that its figure reads.
    election_ms: [u32; 2],
}

impl Observed for MappedStep<'_> {
    fn node_count(&self) -> u16 {
        self.inner.node_count()
    }

    fn node(&self, id: NodeId) -> Option<&Opaque> {
        mapped_node(self.inner.node(id))
    }

    fn disk(&self, id: NodeId) -> &dyn Any {
        mapped_disk(self.inner.disk(id))
    }

    fn ghost(&self) -> &Opaque {
        unreachable!("Raft's figure is given its history variables")
    }

    fn settings(&self) -> &[u32] {
        &self.election_ms
    }

    fn history(&self) -> &History {
        self.inner.history()
    }

    fn now_ms(&self) -> u64 {
        self.inner.now_ms()
    }

    fn timer(&self, id: NodeId, timer: TimerId) -> Option<(u64, u64)> {
        self.inner.timer(id, timer)
    }

    fn rules(&self, _: NodeId) -> RuleSet {
        // A module cannot switch Raft's rules off, so all count as on.
        RuleSet(!0)
    }

    fn violation(&self) -> Option<&str> {
        self.inner.violation()
    }

    fn touched(&self) -> Option<NodeId> {
        self.inner.touched()
    }

    fn is_in_flight(&self, message: MessageId) -> bool {
        self.inner.is_in_flight(message)
    }

    fn taken(&self, next: &dyn Observed) -> Option<(NodeId, NodeId, &Opaque)> {
        self.inner.taken(next)
    }
}
