//! The cost of a partition and the survey of latency and staleness, against values that arithmetic gives.

use consensus_playground::experiments::survey::{Survey, survey};
use consensus_playground::scenario::text;

const SEEDS: u32 = 30;
const SLOW_ELECTIONS: &str = "set election-timeout-min 3000\nset election-timeout-max 6000";
const ONE_COPY: &str =
    "quorum\nset versions last-writer-wins\nset read-quorum 1\nset write-quorum 1";

fn surveyed(header: &str) -> Survey {
    survey(&text::parse(&format!("protocol {header}")).unwrap(), SEEDS).expect(header)
}

/// The distinct latencies of writes and of reads. Every run must have both.
fn latencies(header: &str) -> [Vec<u64>; 2] {
    let Survey { writes_ms, reads_ms, .. } = surveyed(header);
    [writes_ms, reads_ms].map(|mut sorted| {
        assert_eq!(sorted.len(), SEEDS as usize, "{header}");
        sorted.dedup();
        sorted
    })
}

/// The `link` lines between all nodes.
fn links(nodes: u8, ms: u32) -> String {
    let pairs = (1..=nodes).flat_map(|from| (1..=nodes).map(move |to| (from, to)));
    let line = |(from, to)| format!("link n{from}->n{to} delay {ms}..{ms}\n");
    pairs.filter(|(from, to)| from != to).map(line).collect()
}

fn quorums(read: u8, write: u8, delay: &str) -> Survey {
    let source = format!(
        "protocol quorum\nnodes 3\nnetwork delay {delay}\nset versions last-writer-wins\n\
         set read-quorum {read}\nset write-quorum {write}\n"
    );
    survey(&text::parse(&source).unwrap(), 1000).unwrap()
}

#[test]
fn a_survey_agrees_with_arithmetic() {
    // A read is stale if it asks one of the two other nodes (2/3), and the acknowledgement and the request
    // together are faster than the write (1/6): 111 of 1,000, with a standard deviation of 10.
    let weak = quorums(1, 1, "0..100");
    assert!((80..=140).contains(&weak.staleness[0].stale), "{:?}", weak.staleness);
    assert_eq!((weak.staleness[3].wait_ms, weak.staleness[3].stale), (100, 0));
    let strict = quorums(2, 2, "0..100");
    assert!(strict.staleness.iter().all(|point| (point.reads, point.stale) == (1000, 0)));
    // One round trip to the coordinator, and for a write another one to the replicas.
    let fixed = quorums(1, 3, "10..10");
    assert_eq!((fixed.reads_ms, fixed.writes_ms), (vec![20; 1000], vec![40; 1000]));
}

#[test]
fn neither_client_pays_for_finding_its_server() {
    let raft = "raft\nnodes 5\nnetwork delay 20..20";
    assert_eq!(latencies(raft), [[80], [80]]);
    assert_eq!(latencies(&format!("{raft}\nset reads lease")), [[80], [40]]);
    assert_eq!(latencies(&format!("{raft}\nwaiting retry 30 give-up 3000")), [[80], [80]]);
}

#[test]
fn a_survey_waits_for_slow_timers_and_networks() {
    assert_eq!(latencies(&format!("raft\nnetwork delay 20..20\n{SLOW_ELECTIONS}")), [[80], [80]]);
    assert_eq!(latencies("abd\nnetwork delay 1000..1000")[0], [6000]);
    assert_eq!(latencies("primary_backup\nnetwork delay 1..1"), [[4], [4]]);
}

#[test]
fn the_waits_follow_links_and_sites() {
    let sites = "site a n1\nsite b n2\nsite c n3\nrtt a b 150\nrtt a c 150\nrtt b c 150";
    for distances in [&links(3, 75), sites] {
        let found = surveyed(&format!("{ONE_COPY}\nnodes 3\nnetwork delay 1..1\n{distances}"));
        let curve: Vec<_> =
            found.staleness.iter().map(|point| (point.wait_ms, point.stale)).collect();
        assert_eq!(curve[..5], [(0, 20), (18, 20), (37, 20), (75, 0), (150, 0)], "{distances}");
    }
}

#[test]
fn the_waits_grow_until_gossip_has_spread() {
    let points = surveyed("gossip\nnodes 5\nnetwork delay 1..1\nset round 2000").staleness;
    assert!(points.iter().all(|point| point.reads == SEEDS));
    let [.., before, last] = points[..] else { panic!("{points:?}") };
    assert!(before.wait_ms > 1000 && before.stale > 0 && last.stale == 0, "{points:?}");
}

#[test]
fn clients_measure_from_their_sites() {
    let remote_reader = "raft\nsite servers n1 n2 n3 A C\nsite office B\nrtt servers office 100";
    assert_eq!(latencies(remote_reader), [[4], [102]]);
    let replicas = format!("{ONE_COPY}\nsite a n1 n2 A\nsite b n3 B\nrtt a b 100");
    assert_eq!(latencies(&replicas), [[2], [2]]);
    assert_eq!(surveyed(&replicas).staleness[0].stale, SEEDS);
}
