//! Each protocol against its own promises: sweeps, rules switched off, shipped scenarios, dead
//! messages, settings, refusals.

/// A test for each rule: without it, `breaks` finds what it protects violated.
macro_rules! without {
    ($breaks:expr; $($name:ident $rule:literal;)*) => {
        $(#[test] fn $name() { $breaks($rule); })*
    };
}

mod abd;
mod assumptions;
mod bank;
mod examples;
mod gossip;
mod multi_paxos;
mod paxos;
mod paxos_commit;
mod primary_backup;
mod python;
mod quorum;
mod raft;
mod raft_membership;
mod shared_memory;
mod sql;
mod three_phase_commit;
mod total_order;
mod two_phase_commit;
mod wasm;
