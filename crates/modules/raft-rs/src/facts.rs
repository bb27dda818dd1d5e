//! The library's state as the playground's facts, and the rest of it for the digest.

use std::hash::{Hash, Hasher};

use guest::{Configuration, EntryContent, RaftRole, RaftState, decode};
use raft::StateRole;
use raft::prelude::{ConfState, Entry, EntryType};

use crate::clock::ELECTION_TICKS;
use crate::{RawNode, is_leader, node_id};

fn node_set<'a>(ids: impl IntoIterator<Item = &'a u64>) -> u16 {
    ids.into_iter().fold(0, |set, id| set | 1 << (id - 1))
}

pub fn configuration(state: &ConfState) -> Configuration {
    let mut members = Configuration::default();
    (members.voters, members.learners) = (node_set(&state.voters), node_set(&state.learners));
    members
}

pub fn content(entry: &Entry) -> EntryContent {
    match entry.entry_type {
        EntryType::EntryNormal if entry.data.is_empty() => EntryContent::NoOp,
        EntryType::EntryNormal => EntryContent::Request(decode(&entry.data)),
        _ => EntryContent::Configuration(decode(&entry.context)),
    }
}

pub fn state(raw: &RawNode, configuration: Configuration, nodes: u16) -> RaftState {
    let (raft, mut state) = (&raw.raft, RaftState::default());
    (state.term, state.voted_for, state.leader) =
        (raft.term, node_id(raft.vote), node_id(raft.leader_id));
    (state.commit, state.applied) = (raft.raft_log.committed, raft.raft_log.applied);
    state.configuration = configuration;
    let votes = || node_set(raft.prs().votes().iter().filter(|it| *it.1).map(|it| it.0));
    state.role = match raft.state {
        StateRole::Follower => RaftRole::Follower,
        StateRole::PreCandidate => RaftRole::PreCandidate(votes()),
        StateRole::Candidate => RaftRole::Candidate(votes()),
        StateRole::Leader => {
            let (mut progress, mut active) = (vec![(0, 0); nodes.into()], 0);
            for (id, peer) in raft.prs().iter() {
                progress[*id as usize - 1] = (peer.next_idx, peer.matched);
                active |= u16::from(peer.recent_active) << (id - 1);
            }
            RaftRole::Leader {
                progress,
                active,
                transferee: raft.lead_transferee.and_then(node_id),
            }
        }
    };
    state
}

/// The state that is neither on the disk nor among the facts, which the playground compares itself.
pub struct Unreported<'a>(pub &'a RawNode);

impl Hash for Unreported<'_> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let raft = &self.0.raft;
        raft.election_elapsed.min(ELECTION_TICKS).hash(state);
        node_set(raft.prs().votes().keys()).hash(state);
        // A node that becomes leader resets the rest.
        if !is_leader(self.0) {
            return;
        }
        raft.pending_conf_index.hash(state);
        // A window's content is private. It matters only once 256 appends are unacknowledged.
        let flows = raft.prs().iter().map(|(id, peer)| {
            let flow =
                (peer.state as u64) << 2 | u64::from(peer.paused) << 1 | u64::from(peer.ins.full());
            flow << (4 * id)
        });
        flows.sum::<u64>().hash(state);
        for context in &raft.read_only.read_index_queue {
            let read = &raft.read_only.pending_read_index[context];
            (context, read.index, read.req.from, node_set(&read.acks)).hash(state);
        }
    }
}
