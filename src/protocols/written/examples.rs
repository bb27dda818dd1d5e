//! The source code that ships with the playground, by name.

/// The examples. The first is that of a scenario that names none.
pub const EXAMPLES: &[(&str, &str)] = &[
    ("lock-server", include_str!("texts/lock_server.py")),
    ("election", include_str!("texts/election.py")),
    ("broadcast", include_str!("texts/broadcast.py")),
    ("counter", include_str!("texts/counter.py")),
    ("causal-broadcast", include_str!("texts/causal_broadcast.py")),
    ("snapshot", include_str!("texts/snapshot.py")),
    ("ricart-agrawala", include_str!("texts/ricart_agrawala.py")),
    ("lease", include_str!("texts/lease.py")),
    ("bully", include_str!("texts/bully.py")),
    ("failure-detector", include_str!("texts/failure_detector.py")),
    ("reliable-broadcast", include_str!("texts/reliable_broadcast.py")),
    ("coin-agreement", include_str!("texts/coin_agreement.py")),
    ("hash-ring", include_str!("texts/hash_ring.py")),
    ("ring-election", include_str!("texts/ring_election.py")),
    ("generals", include_str!("texts/generals.py")),
    ("logical-clocks", include_str!("texts/logical_clocks.py")),
    ("hlc", include_str!("texts/hlc.py")),
    ("truetime", include_str!("texts/truetime.py")),
    ("or-set", include_str!("texts/or_set.py")),
    ("rga", include_str!("texts/rga.py")),
    ("chain", include_str!("texts/chain.py")),
    ("craq-chain", include_str!("texts/craq_chain.py")),
    ("kafka", include_str!("texts/kafka.py")),
    ("vr", include_str!("texts/vr.py")),
    ("zab", include_str!("texts/zab.py")),
    ("pbft-log", include_str!("texts/pbft_log.py")),
    ("chained-hotstuff", include_str!("texts/chained_hotstuff.py")),
    ("isolation", include_str!("texts/isolation.py")),
    ("exactly-once", include_str!("texts/exactly_once.py")),
];

/// Examples that scenarios can name, but that the gallery does not offer: released ones that have a
/// successor, and the model of the course's first chapter.
pub const UNLISTED: &[(&str, &str)] = &[
    ("cart", include_str!("texts/unlisted/cart.py")),
    ("chain-replication", include_str!("texts/unlisted/chain_replication.py")),
    ("in-sync", include_str!("texts/unlisted/in_sync.py")),
    ("lamport-clocks", include_str!("texts/unlisted/lamport_clocks.py")),
    ("commit-wait", include_str!("texts/unlisted/commit_wait.py")),
    ("craq", include_str!("texts/unlisted/craq.py")),
    ("viewstamped", include_str!("texts/unlisted/viewstamped.py")),
    ("shared-text", include_str!("texts/unlisted/shared_text.py")),
    ("pbft", include_str!("texts/unlisted/pbft.py")),
    ("hotstuff", include_str!("texts/unlisted/hotstuff.py")),
    ("failover", include_str!("texts/unlisted/failover.py")),
];

/// Designs to start from. Each declares its cluster and budget, and fails without any of its rules.
pub const DESIGNS: [(&str, &str); 8] = [
    ("alternating-bit", include_str!("texts/designs/alternating_bit.py")),
    ("cache-lease", include_str!("texts/designs/cache_lease.py")),
    ("chord", include_str!("texts/designs/chord.py")),
    ("duelling", include_str!("texts/designs/duelling.py")),
    ("kip101", include_str!("texts/designs/kip101.py")),
    ("outbox", include_str!("texts/designs/outbox.py")),
    ("s3-lease", include_str!("texts/designs/s3_lease.py")),
    ("termination", include_str!("texts/designs/termination.py")),
];
