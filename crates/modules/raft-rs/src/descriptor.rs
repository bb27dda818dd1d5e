//! The module's names and descriptions. All lists are append-only, since links store indices into them.

use guest::{Descriptor, Invariant, Store};

use crate::transport;

pub const ELECTION: &str = "election";
pub const HEARTBEAT: &str = "heartbeat";
pub const LEASE: &str = "lease";

pub const TRANSFER_LEADERSHIP: &str = "transfer-leadership";
pub const ADD_SERVER: &str = "add-server";
pub const REMOVE_SERVER: &str = "remove-server";
pub const ADD_LEARNER: &str = "add-learner";

pub const PERSIST_BEFORE_SENDING: &str = "persist-before-sending";
pub const QUORUM_READS: &str = "quorum-reads";
pub const APPLY_BEFORE_READING: &str = "apply-before-reading";

pub const TICK: &str = "tick";
pub const PRE_VOTE: &str = "pre-vote";
pub const CHECK_QUORUM: &str = "check-quorum";
pub const MEMBERS: &str = "members";

pub fn descriptor() -> Descriptor {
    let about = "raft 0.7.0 (crates.io), © TiKV Project Authors, Apache-2.0";
    transport::with_kinds(Descriptor::new("raft-rs", about))
        .epoch("term")
        .timer(ELECTION, "The library is ticked until its election timeout ends, and campaigns.")
        .timer(HEARTBEAT, "A leader is ticked once, and sends heartbeats.")
        .timer(LEASE, "With check-quorum, a follower stops ignoring other candidates.")
        .command(TRANSFER_LEADERSHIP, "Hands leadership over to another node.")
        .command(ADD_SERVER, "Makes a node a voter. It may be a learner so far.")
        .command(REMOVE_SERVER, "Takes a node out of the configuration.")
        .command(ADD_LEARNER, "Makes a node a learner, which gets entries and does not vote.")
        .rule(
            PERSIST_BEFORE_SENDING,
            "The application syncs the term, the vote and the entries of a Ready before it \
             sends its messages.",
            "After a restart a node votes a second time in the same term.",
        )
        .rule(
            QUORUM_READS,
            "Reads use ReadOnlyOption::Safe: a majority confirms the leader for each. The alternative is \
             LeaseBased.",
            "The lease is counted in ticks, so a leader that was paused still trusts it, and \
             serves a stale read.",
        )
        .rule(
            APPLY_BEFORE_READING,
            "The application answers a read only when it has applied the log up to the read index.",
            "A follower that lags gets the right index, and answers from an older state.",
        )
        .number(
            TICK,
            [1, 50, 10_000],
            "Time between a leader's heartbeats, in milliseconds. Election timeouts are \
             3 to 6 times as long.",
        )
        .choice(PRE_VOTE, &["off", "on"], "A node asks whether it could win before it raises its term.")
        .choice(
            CHECK_QUORUM,
            &["off", "on"],
            "A leader without a majority steps down, and a follower with a leader ignores candidates.",
        )
        .number(
            MEMBERS,
            [0, 0, 9],
            "How many nodes, from n1 on, are voting members at the start; 0 for all. The \
             others wait outside.",
        )
        .operations(Store::OPERATIONS)
        .invariant(Invariant::Raft)
        .guarantee("linearizable")
}
