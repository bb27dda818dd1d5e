//! Searches for convergence end without a finding where all rules are on.

use consensus_playground::explore::{Finding, Progress, Request, begin, searchable, worlds_after};
use consensus_playground::scenario::text;

/// With every rule on, who keeps a copy comes to hold what was written; a node that keeps none is no witness.
#[test]
fn copies_converge_wherever_a_protocol_keeps_them() {
    for header in [
        "protocol primary_backup\nnodes 4\n",
        "protocol raft\nnodes 4\nset members 3\nseed 4\nrun 600\n",
        "protocol quorum\nnodes 5\nset replicas 3\n",
        "protocol two_phase_commit\nnodes 4\n",
        "protocol three_phase_commit\nnodes 4\n",
        "protocol paxos_commit\nnodes 4\n",
        "protocol shared_memory\n",
        "protocol gossip\nnodes 3\n",
        "protocol abd\nnodes 3\n",
        "protocol multi_paxos\nnodes 3\n",
        "protocol total_order\nnodes 3\n",
        "protocol paxos\nnodes 3\n",
    ] {
        let scenario = searchable(&text::parse(header).unwrap());
        let request = "budget operations=1\nproperty converged\nstates 3000\n";
        let request = Request::parse(&scenario, request).unwrap();
        let worlds = worlds_after(&scenario, request.plan).unwrap();
        let mut search = begin(worlds, request.way, request.limits);
        while search.advance(500) == Progress::Running {}
        let why = match search.finding() {
            Some(Finding::Violation { why, .. }) => why.as_str(),
            _ => "",
        };
        assert_eq!(why, "", "{header}");
    }
}
