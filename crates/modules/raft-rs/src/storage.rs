//! The library's `MemStorage`, written through to the disk. An entry's key is its index.

use guest::{Context, Disk, decode, encode};
use protobuf::Message as _;
use raft::prelude::{ConfState, Entry, HardState, Ready, Storage};
use raft::storage::MemStorage;

use crate::descriptor::PERSIST_BEFORE_SENDING;
use crate::facts;

const HARD_STATE: u64 = 0;
pub const READ_COUNT: u64 = u64::MAX;

pub fn open(context: &mut Context, disk: &Disk, members: ConfState) -> MemStorage {
    let store = MemStorage::new_with_conf_state(members);
    for (_, bytes) in disk.range(HARD_STATE + 1..READ_COUNT) {
        append(context, &store, &Entry::parse_from_bytes(bytes).expect("this node has encoded it"));
    }
    let (term, vote, commit) = disk.get(&HARD_STATE).map(|it| decode(it)).unwrap_or_default();
    store.wl().set_hardstate(HardState { term, vote, commit, ..HardState::default() });
    store
}

pub fn persist(context: &mut Context, store: &MemStorage, ready: &Ready) {
    if let Some(last) = ready.entries().last() {
        (last.index + 1..=store.last_index().unwrap_or(0)).for_each(|index| context.delete(index));
    }
    for entry in ready.entries() {
        context.write(entry.index, entry.write_to_bytes().expect("any entry can be encoded"));
        append(context, store, entry);
    }
    if let Some(state) = ready.hs() {
        set_hard_state(context, store, state.clone());
    }
    if ready.must_sync() && !context.enforces(PERSIST_BEFORE_SENDING) {
        context.defer_sync();
    }
}

pub fn set_hard_state(context: &mut Context, store: &MemStorage, state: HardState) {
    context.write(HARD_STATE, encode(&(state.term, state.vote, state.commit)));
    store.wl().set_hardstate(state);
}

fn append(context: &mut Context, store: &MemStorage, entry: &Entry) {
    store.wl().append(std::slice::from_ref(entry)).expect("the log has no gap");
    context.raft_entry(entry.index, entry.term, facts::content(entry));
}
