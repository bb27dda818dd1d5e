//! An operator's commands: membership changes, one server at a time, and leadership transfer.

use guest::{Configuration, Context, NodeId, encode};
use protobuf::Message as _;
use raft::INVALID_ID;
use raft::prelude::{ConfChange, ConfChangeType, ConfState, Entry};

use crate::descriptor::{ADD_LEARNER, ADD_SERVER, MEMBERS, TRANSFER_LEADERSHIP};
use crate::{RawNode, is_leader, raft_id};

pub fn initial(context: &Context) -> ConfState {
    let count = match context.setting(MEMBERS) as u16 {
        0 => context.nodes(),
        members => members.min(context.nodes()),
    };
    ConfState::from(((0..count).map(raft_id), []))
}

pub fn command(
    raw: &mut RawNode,
    members: Configuration,
    command: &str,
    node: NodeId,
) -> Result<(), &'static str> {
    let (id, bit) = (raft_id(node), 1 << node);
    if !is_leader(raw) {
        return Err("only the leader takes commands");
    }
    if id == raw.raft.id {
        return Err("the command must name another node than the leader");
    }
    if command == TRANSFER_LEADERSHIP {
        return (members.voters & bit != 0)
            .then(|| raw.transfer_leader(id))
            .ok_or("only a voter can lead");
    }
    // The library would replace the change by an empty entry, and report no error.
    if raw.raft.has_pending_conf() {
        return Err("an earlier change may not be applied yet");
    }
    let (change_type, voter, learner) = match command {
        ADD_SERVER => (ConfChangeType::AddNode, bit, 0),
        ADD_LEARNER => (ConfChangeType::AddLearnerNode, 0, bit),
        _ => (ConfChangeType::RemoveNode, 0, 0),
    };
    let mut next = members;
    (next.voters, next.learners) =
        (members.voters & !bit | voter, members.learners & !bit | learner);
    if next == members {
        return Err("the configuration would stay the same");
    }
    let change = ConfChange { change_type, node_id: id, ..ConfChange::default() };
    raw.propose_conf_change(encode(&next), change).map_err(|_| "leadership is being transferred")
}

pub fn apply(raw: &mut RawNode, entry: &Entry) -> ConfState {
    let change = ConfChange::parse_from_bytes(&entry.data).expect("the library has encoded it");
    let members = raw.apply_conf_change(&change).expect("the leader has checked it");
    // A new leader can inherit its own removal. The library leaves it to the application to stop it.
    if is_leader(raw) && !raw.raft.promotable() {
        raw.raft.become_follower(raw.raft.term, INVALID_ID);
    }
    members
}
