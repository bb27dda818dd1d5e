//! The source code that ships with the playground, by name.

/// The source code in a file of examples/protocols/.
macro_rules! source {
    ($file:literal) => {
        include_str!(concat!("../../../examples/protocols/", $file))
    };
}

/// The examples. The first is that of a scenario that names none.
pub const EXAMPLES: &[(&str, &str)] = &[
    ("lock-server", source!("lock_server.py")),
    ("election", source!("election.py")),
    ("broadcast", source!("broadcast.py")),
    ("counter", source!("counter.py")),
    ("causal-broadcast", source!("causal_broadcast.py")),
    ("snapshot", source!("snapshot.py")),
    ("ricart-agrawala", source!("ricart_agrawala.py")),
    ("lease", source!("lease.py")),
    ("bully", source!("bully.py")),
    ("failure-detector", source!("failure_detector.py")),
    ("reliable-broadcast", source!("reliable_broadcast.py")),
    ("coin-agreement", source!("coin_agreement.py")),
    ("hash-ring", source!("hash_ring.py")),
    ("ring-election", source!("ring_election.py")),
    ("generals", source!("generals.py")),
    ("logical-clocks", source!("logical_clocks.py")),
    ("hlc", source!("hlc.py")),
    ("truetime", source!("truetime.py")),
    ("or-set", source!("or_set.py")),
    ("rga", source!("rga.py")),
    ("chain", source!("chain.py")),
    ("craq-chain", source!("craq_chain.py")),
    ("kafka", source!("kafka.py")),
    ("vr", source!("vr.py")),
    ("zab", source!("zab.py")),
    ("pbft-log", source!("pbft_log.py")),
    ("chained-hotstuff", source!("chained_hotstuff.py")),
    ("sql-isolation", source!("sql_isolation.py")),
    ("exactly-once", source!("exactly_once.py")),
];

/// Examples that scenarios can name, but that the gallery does not offer: released ones that have a
/// successor, and the model of the course's first chapter.
pub const UNLISTED: &[(&str, &str)] = &[
    ("cart", source!("unlisted/cart.py")),
    ("chain-replication", source!("unlisted/chain_replication.py")),
    ("in-sync", source!("unlisted/in_sync.py")),
    ("lamport-clocks", source!("unlisted/lamport_clocks.py")),
    ("commit-wait", source!("unlisted/commit_wait.py")),
    ("craq", source!("unlisted/craq.py")),
    ("viewstamped", source!("unlisted/viewstamped.py")),
    ("shared-text", source!("unlisted/shared_text.py")),
    ("pbft", source!("unlisted/pbft.py")),
    ("hotstuff", source!("unlisted/hotstuff.py")),
    ("failover", source!("unlisted/failover.py")),
    ("isolation", source!("unlisted/isolation.py")),
];

/// Designs to start from. Each declares its cluster and budget, and fails without any of its rules.
pub const DESIGNS: [(&str, &str); 8] = [
    ("alternating-bit", source!("designs/alternating_bit.py")),
    ("cache-lease", source!("designs/cache_lease.py")),
    ("chord", source!("designs/chord.py")),
    ("duelling", source!("designs/duelling.py")),
    ("kip101", source!("designs/kip101.py")),
    ("outbox", source!("designs/outbox.py")),
    ("s3-lease", source!("designs/s3_lease.py")),
    ("termination", source!("designs/termination.py")),
];
