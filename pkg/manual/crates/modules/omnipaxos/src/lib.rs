//! The crate `omnipaxos`, unchanged, as a node. Reads go through its log, like writes.
//!
//! Its state is private, so this module has no digest.
#![cfg(target_arch = "wasm32")]

mod storage;

use guest::{Context, Descriptor, Disk, Invariant, Node, NodeId, Request, Store, Tone, View};
use omnipaxos::messages::Message;
use omnipaxos::messages::ballot_leader_election::HeartbeatMsg;
use omnipaxos::messages::sequence_paxos::PaxosMsg;
use omnipaxos::{ClusterConfig, OmniPaxos, ServerConfig};

use storage::{Command, SharedStorage};

const TICK: &str = "tick";
const TICK_MS: u32 = 150;
const ENTRIES_SHOWN: usize = 24;

guest::export!(Server);

struct Server {
    paxos: OmniPaxos<Command, SharedStorage>,
    storage: SharedStorage,
    store: Store,
    applied: usize,
    shown_role: &'static str,
}

impl Node for Server {
    fn descriptor() -> Descriptor {
        Descriptor::new("omnipaxos", "omnipaxos 0.2.4 (crates.io), by Harald Ng, Apache-2.0")
            .nodes([2, 3, 9])
            .epoch("ballot")
            .message("Heartbeat", Tone::Control, &[])
            .response("HeartbeatReply", Tone::Control, &[])
            .message("PrepareReq", Tone::Vote, &[])
            .message("Prepare", Tone::Vote, &[])
            .response("Promise", Tone::Vote, &["accepted_idx"])
            .message("AcceptSync", Tone::Append, &["decided_idx"])
            .message("AcceptDecide", Tone::Append, &["decided_idx"])
            .response("Accepted", Tone::Append, &["accepted_idx"])
            .response("NotAccepted", Tone::Append, &[])
            .message("Decide", Tone::Append, &["decided_idx"])
            .message("ProposalForward", Tone::Client, &[])
            .timer(TICK, "A round of the leader election ends, and lost messages are sent again.")
            .rule(
                "durable-log",
                "Accepted entries are on the disk.",
                "A restart loses decided entries.",
            )
            .operations(Store::OPERATIONS)
            .invariant(Invariant::Agreement)
            .guarantee("linearizable")
    }

    fn boot(context: &mut Context, disk: Disk) -> Self {
        let nodes = (1..=context.nodes().into()).collect();
        let cluster = ClusterConfig { configuration_id: 1, nodes, ..ClusterConfig::default() };
        let server = ServerConfig {
            pid: u64::from(context.me()) + 1,
            election_tick_timeout: 1,
            resend_message_tick_timeout: 2,
            // The default reserves megabytes.
            buffer_size: 8,
            ..ServerConfig::default()
        };
        let storage = SharedStorage::open(&disk, disk.len() < 2 || context.enforces("durable-log"));
        let paxos =
            cluster.build_for_server(server, storage.clone()).expect("a valid configuration");
        context.arm(TICK, TICK_MS, TICK_MS);
        Server { paxos, storage, store: Store::default(), applied: 0, shown_role: "" }
    }

    fn on_message(&mut self, _: &mut Context, _: NodeId, _: &str, bytes: &[u8]) {
        self.paxos.handle_incoming(guest::decode(bytes));
    }

    fn on_timer(&mut self, context: &mut Context, _: &str) {
        self.paxos.tick();
        context.arm(TICK, TICK_MS, TICK_MS);
    }

    fn on_request(&mut self, context: &mut Context, request: Request) {
        match self.leader() {
            Some(leader) if leader == context.me() => {
                let command = Command { ballot: self.ballot(), request };
                assert!(self.paxos.append(command).is_ok(), "only a reconfiguration refuses");
            }
            other => context.redirect(&request, other),
        }
    }

    fn after_step(&mut self, context: &mut Context) {
        let has_changed = self.storage.flush(context);
        let mut messages = Vec::new();
        self.paxos.take_outgoing_messages(&mut messages);
        for message in &messages {
            let (to, (kind, index)) =
                (message.get_receiver() as NodeId - 1, kind_and_index(message));
            context
                .send(to, kind, guest::encode(message))
                .epoch(self.ballot())
                .number(index as u64);
        }
        let role = match self.paxos.get_current_leader().filter(|it| it.0 == self.paxos.get_pid()) {
            Some((_, true)) => "leader",
            Some((_, false)) => "candidate",
            None => "follower",
        };
        self.apply(context, role == "leader");
        if std::mem::replace(&mut self.shown_role, role) != role || has_changed {
            context.show(self.view());
        }
    }
}

impl Server {
    fn leader(&self) -> Option<NodeId> {
        self.paxos.get_current_leader().map(|(pid, _)| pid as NodeId - 1)
    }

    /// The promised ballot as one number: its round, and its node as the last digit.
    fn ballot(&self) -> u64 {
        let promise = self.paxos.get_promise();
        u64::from(promise.n) * 10 + promise.pid
    }

    fn apply(&mut self, context: &mut Context, replies: bool) {
        let log = self.storage.log();
        for Command { request, .. } in
            log.iter().take(self.paxos.get_decided_idx()).skip(self.applied)
        {
            self.applied += 1;
            let Request { operation, session, sequence, .. } = request;
            context.decides(self.applied as u64, format!("{operation} ({session}.{sequence})"));
            if let Some(outcome) = self.store.apply(request).filter(|_| replies) {
                context.reply(request, outcome, self.applied as u64);
            }
        }
    }

    fn view(&self) -> View {
        let log = self.storage.log();
        let skipped = log.len().saturating_sub(ENTRIES_SHOWN);
        let entries = log[skipped..].iter().map(|it| (it.ballot, it.request.operation.clone()));
        let view = View::new(self.shown_role, self.ballot()).data(self.store.data());
        view.log(skipped as u32, entries.collect(), self.applied as u32)
    }
}

fn kind_and_index(message: &Message<Command>) -> (&'static str, usize) {
    match message {
        Message::BLE(it) if matches!(it.msg, HeartbeatMsg::Request(_)) => ("Heartbeat", 0),
        Message::BLE(_) => ("HeartbeatReply", 0),
        Message::SequencePaxos(it) => match &it.msg {
            PaxosMsg::PrepareReq(_) => ("PrepareReq", 0),
            PaxosMsg::Prepare(_) => ("Prepare", 0),
            PaxosMsg::Promise(it) => ("Promise", it.accepted_idx),
            PaxosMsg::AcceptSync(it) => ("AcceptSync", it.decided_idx),
            PaxosMsg::AcceptDecide(it) => ("AcceptDecide", it.decided_idx),
            PaxosMsg::Accepted(it) => ("Accepted", it.accepted_idx),
            PaxosMsg::NotAccepted(_) => ("NotAccepted", 0),
            PaxosMsg::Decide(it) => ("Decide", it.decided_idx),
            PaxosMsg::ProposalForward(_) => ("ProposalForward", 0),
            _ => unreachable!("nothing asks for compaction or reconfiguration"),
        },
    }
}
