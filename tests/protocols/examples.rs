//! The example protocols under random faults, and alone.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::protocols::written::{EXAMPLES, UNLISTED};
use consensus_playground::scenario::{presets, text, transcript};

use crate::common::tier::sample;

/// The content of an example's `subject.json`.
fn declaration(name: &str) -> serde_json::Value {
    let path = format!("{}/subjects/{name}/subject.json", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_str(&stdx::text_file::plain(&std::fs::read_to_string(path).unwrap())).unwrap()
}

#[test]
fn every_example_survives_the_faults_that_it_tolerates() {
    // A sweep breaks synchrony.
    let is_asynchronous = |name| declaration(name)["assumesSynchrony"] != true;
    for (name, _) in EXAMPLES.iter().chain(UNLISTED).filter(|(name, _)| is_asynchronous(name)) {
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
    let sweeps =
        EXAMPLES.iter().chain(UNLISTED).map(|(name, _)| (name, declaration(name)["sweep"].clone()));
    let sweeps = Vec::from_iter(sweeps.filter(|(_, sweep)| !sweep.is_null()));
    assert!(sweeps.len() >= 27);
    for (name, sweep) in sweeps {
        let [rule, invariant] = ["without", "violates"].map(|key| sweep[key].as_str().expect(key));
        let seed = sweep["seed"].as_u64().expect("seed");
        let scenario = text::parse(&format!("protocol written {name}\n")).unwrap();
        let without = [scenario.sheet().rule(rule).unwrap()];
        let failure = sweep_seed_of(&scenario, seed, &without).unwrap().failure.unwrap_or_default();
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
        let page = std::fs::read_to_string("docs/example-protocols.md").unwrap();
        assert!(page.contains(&format!("`{name}`")), "{name}");
    }
}
