//! The crate `raft` (raft-rs), unchanged, as a node. This adapter is what any user of the crate must write:
//! storage, transport, ticks and a state machine around its `Ready` loop.
#![cfg(target_arch = "wasm32")]

mod clock;
mod descriptor;
mod facts;
mod membership;
mod service;
mod storage;
mod transport;

use guest::{Context, Descriptor, Disk, EntryContent, Node, NodeId, Request};
use protobuf::Message as _;
use raft::prelude::{Config, Entry, Message};
use raft::storage::MemStorage;
use raft::{ReadOnlyOption, StateRole};

use descriptor::{CHECK_QUORUM, PRE_VOTE, QUORUM_READS};

type RawNode = raft::RawNode<MemStorage>;

guest::export!(Server);
getrandom::register_custom_getrandom!(no_entropy);

/// The library draws only its election timeout, from a range of one value.
fn no_entropy(bytes: &mut [u8]) -> Result<(), getrandom::Error> {
    bytes.fill(0);
    Ok(())
}

/// The library's id of a node. Zero means none there.
fn raft_id(node: NodeId) -> u64 {
    u64::from(node) + 1
}

fn node_id(id: u64) -> Option<NodeId> {
    id.checked_sub(1).map(|node| node as NodeId)
}

fn is_leader(raw: &RawNode) -> bool {
    raw.raft.state == StateRole::Leader
}

struct Server {
    raw: RawNode,
    clock: clock::Clock,
    service: service::Service,
    configuration: guest::Configuration,
    reported: guest::RaftState,
    checks_quorum: bool,
}

impl Node for Server {
    fn descriptor() -> Descriptor {
        descriptor::descriptor()
    }

    fn boot(context: &mut Context, disk: Disk) -> Self {
        let config = Config {
            pre_vote: context.setting(PRE_VOTE) == 1,
            max_size_per_msg: 4096,
            ..clock::config(raft_id(context.me()))
        };
        // Changes are applied again from the log, like all committed entries.
        let members = membership::initial(context);
        let configuration = facts::configuration(&members);
        let store = storage::open(context, &disk, members);
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Server {
            raw: RawNode::new(&config, store, &logger).expect("the configuration is valid"),
            clock: clock::Clock::new(context),
            service: service::Service::new(&disk),
            configuration,
            reported: guest::RaftState::default(),
            checks_quorum: context.setting(CHECK_QUORUM) == 1,
        }
    }

    fn on_message(&mut self, context: &mut Context, _: NodeId, kind: &str, bytes: &[u8]) {
        self.follow_rules(context, kind == "MsgReadIndex");
        let message = Message::parse_from_bytes(bytes).expect("a node has encoded it");
        // It fails for a response from a node that is no member.
        _ = self.raw.step(message);
    }

    fn on_timer(&mut self, context: &mut Context, timer: &str) {
        self.follow_rules(context, false);
        self.clock.on_timer(context, &mut self.raw, timer);
    }

    fn on_request(&mut self, context: &mut Context, request: Request) {
        let is_read = request.operation.starts_with("get ");
        self.follow_rules(context, is_read);
        match is_read {
            true => self.service.read(context, &mut self.raw, &request),
            false => self.service.write(context, &mut self.raw, &request),
        }
    }

    fn on_command(&mut self, context: &mut Context, command: &str, argument: NodeId) {
        if let Err(reason) =
            membership::command(&mut self.raw, self.configuration, command, argument)
        {
            context.refuse(reason);
        }
    }

    fn after_step(&mut self, context: &mut Context) {
        while self.raw.has_ready() {
            self.handle_ready(context);
        }
        self.service.answer_reads(context, self.raw.raft.raft_log.applied);
        self.service.show(context, &self.raw);
        self.clock.arm(context, &mut self.raw);
        let state = facts::state(&self.raw, self.configuration, context.nodes());
        if state != self.reported {
            self.reported = state.clone();
            context.raft_state(state);
        }
    }

    fn digest(&self) -> Option<u64> {
        Some(guest::digest(&(facts::Unreported(&self.raw), &self.service.reads)))
    }
}

impl Server {
    /// A rule can be switched during a run, so these two options are not left to `Config`.
    fn follow_rules(&mut self, context: &mut Context, is_read: bool) {
        let is_safe = match is_read && is_leader(&self.raw) {
            true => context.enforces(QUORUM_READS),
            false => context.is_on(QUORUM_READS),
        };
        let raft = &mut self.raw.raft;
        raft.read_only.option =
            if is_safe { ReadOnlyOption::Safe } else { ReadOnlyOption::LeaseBased };
        // The library requires it for leases.
        raft.check_quorum = self.checks_quorum || !is_safe;
    }

    fn handle_ready(&mut self, context: &mut Context) {
        let mut ready = self.raw.ready();
        transport::send(context, ready.take_messages());
        storage::persist(context, self.raw.store(), &ready);
        transport::send(context, ready.take_persisted_messages());
        ready.read_states().iter().for_each(|state| self.service.on_read_state(state));
        let mut committed = ready.take_committed_entries();
        let mut light = self.raw.advance_append(ready);
        if light.commit_index().is_some() {
            storage::set_hard_state(context, self.raw.store(), self.raw.raft.hard_state());
        }
        transport::send(context, light.take_messages());
        committed.append(&mut light.take_committed_entries());
        if !committed.is_empty() {
            committed.iter().for_each(|entry| self.apply(context, entry));
            self.raw.advance_apply();
        }
    }

    fn apply(&mut self, context: &mut Context, entry: &Entry) {
        match facts::content(entry) {
            EntryContent::Request(request) => {
                self.service.apply(context, entry.index, &request, is_leader(&self.raw));
            }
            EntryContent::Configuration(_) => {
                self.configuration = facts::configuration(&membership::apply(&mut self.raw, entry));
            }
            _ => {}
        }
    }
}
