//! The example protocols under random faults, and alone.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::protocols::written::{EXAMPLES, UNLISTED};
use consensus_playground::scenario::{presets, text, transcript};

use crate::common::tier::sample;

/// Shipped texts, each with its rule, the invariant that it protects, and a seed in which chance meets what
/// the rule prevents.
const FAILING: &[(&str, &str, &str, u64)] = &[
    ("lock-server", "one-holder", "one-holder", 2),
    ("election", "one-vote-a-term", "one-leader-a-term", 1),
    ("broadcast", "in-turn", "in-order", 1),
    ("counter", "count-once", "not-too-many", 1),
    ("chain-replication", "read-at-the-end", "reads-are-kept", 1),
    ("in-sync", "leader-in-sync", "records-are-kept", 9),
    ("failure-detector", "may-object", "objections-count", 1),
    ("coin-agreement", "majority-decides", "one-decision", 92),
    ("hash-ring", "keys-first", "no-key-lost", 8),
    ("lamport-clocks", "clock-follows-messages", "later-is-greater", 1),
    ("commit-wait", "wait-out-the-error", "later-is-greater", 13),
    ("or-set", "tombstone-set", "stays-removed", 2),
    ("rga", "skip-greater-ids", "same-text", 2),
    ("ring-election", "smaller-stops", "one-leader", 5),
    ("craq", "ask-the-last", "reads-are-everywhere", 1),
    ("viewstamped", "newest-log", "records-are-kept", 3),
    ("truetime", "commit-wait", "external-consistency", 1),
    ("hlc", "merge-on-receive", "causal-timestamps", 1),
    ("logical-clocks", "advance-on-receipt", "clock-condition", 1),
    ("chain", "tail-lease", "reads-current", 7),
    ("craq-chain", "version-query", "reads-committed", 1),
    ("exactly-once", "idempotent-requests", "ordered-once", 1),
    ("pbft-log", "checkpoint-proof", "validity", 1),
    ("chained-hotstuff", "three-chain", "no-certified-fork", 185),
    ("kafka", "clean-election", "leader-completeness", 16),
    ("vr", "recovery-protocol", "committed-operations-survive", 1),
    ("zab", "initial-history", "committed-transactions-survive", 1),
];

#[test]
fn every_example_survives_the_faults_that_it_tolerates() {
    // The bully algorithm assumes synchrony, which a sweep breaks.
    for (name, _) in EXAMPLES.iter().chain(UNLISTED).filter(|(name, _)| *name != "bully") {
        let scenario = text::parse(&format!("protocol written {name}\n")).unwrap();
        for seed in sample(1..=8) {
            assert_eq!(
                sweep_seed_of(&scenario, seed, &[]).unwrap().failure,
                None,
                "{name}, seed {seed}"
            );
        }
    }
}

#[test]
fn a_sweep_finds_what_a_rule_prevents() {
    for (name, rule, invariant, seed) in FAILING {
        let scenario = text::parse(&format!("protocol written {name}\n")).unwrap();
        let without = [scenario.sheet().rule(rule).unwrap()];
        let failure =
            sweep_seed_of(&scenario, *seed, &without).unwrap().failure.unwrap_or_default();
        assert!(failure.starts_with(&format!("violated {invariant}: ")), "{name}: {failure:?}");
    }
}

/// `tests/regressions/written/` has runs in which a lone node does its work.
#[test]
fn every_example_starts_with_one_node_or_gives_its_own_reason() {
    for (name, source) in EXAMPLES.iter().chain(UNLISTED) {
        match text::parse(&format!("protocol written {name}\nnodes 1\nrun 2000\nexpect all hold")) {
            Ok(scenario) => assert_eq!(transcript::report(&scenario).failures, [""; 0], "{name}"),
            Err(error) => assert!(source.contains(&error.message), "{name}: {error}"),
        }
    }
}

#[test]
fn a_scenario_is_listed_if_its_example_is_and_the_manual_has_every_example() {
    for preset in presets::all() {
        let is_its =
            |(name, _): &(&str, &str)| preset.text.contains(&format!("protocol written {name}\n"));
        assert_eq!(preset.is_listed(), !UNLISTED.iter().any(is_its), "{}", preset.id);
    }
    for (name, _) in EXAMPLES.iter().chain(UNLISTED) {
        let page = include_str!("../../docs/example-protocols.md");
        assert!(page.contains(&format!("`{name}`")), "{name}");
    }
}
