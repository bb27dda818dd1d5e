//! The example protocols under random faults, and alone.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::protocols::python::{EXAMPLES, Example, Listing};
use consensus_playground::scenario::{presets, text, transcript};

use crate::common::tier::sample;

/// Designs have their own tests, in `tests/command/known_designs.rs`.
fn examples() -> impl Iterator<Item = &'static Example> {
    EXAMPLES.iter().filter(|example| example.listing != Listing::Design)
}

/// The content of an example's `subject.json`.
fn declaration(name: &str) -> serde_json::Value {
    let read = |home| std::fs::read_to_string(format!("{home}/{name}/subject.json"));
    let text = read("content/subjects").or_else(|_| read("content/subjects/archive")).unwrap();
    serde_json::from_str(&stdx::text_file::plain(&text)).unwrap()
}

#[test]
fn every_example_survives_the_faults_that_it_tolerates() {
    // A sweep breaks synchrony.
    let is_asynchronous = |name| declaration(name)["assumesSynchrony"] != true;
    for Example { name, .. } in examples().filter(|example| is_asynchronous(example.name)) {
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
    let sweeps = examples().map(|it| (it.name, declaration(it.name)["sweep"].clone()));
    let sweeps = Vec::from_iter(sweeps.filter(|(_, sweep)| !sweep.is_null()));
    assert!(sweeps.len() >= 27);
    for (name, sweep) in sweeps {
        let [rule, invariant] = ["without", "violates"].map(|key| sweep[key].as_str().expect(key));
        let seed = sweep["seed"].as_u64().expect("seed");
        let scenario = text::parse(&format!("protocol written {name}\n")).unwrap();
        let without = [scenario.descriptor().rule(rule).unwrap()];
        let failure = sweep_seed_of(&scenario, seed, &without).unwrap().failure.unwrap_or_default();
        assert!(
            failure.as_str().starts_with(&format!("violated {invariant}: ")),
            "{name}: {failure:?}"
        );
    }
}

/// `tests/regressions/written/` has runs in which a lone node does its work.
#[test]
fn every_example_starts_with_one_node_or_gives_its_own_reason() {
    for Example { name, source, .. } in examples() {
        match text::parse(&format!("protocol written {name}\nnodes 1\nrun 2000\nexpect all hold")) {
            Ok(scenario) => assert_eq!(transcript::report(&scenario).failures, [""; 0], "{name}"),
            Err(error) => assert!(source.contains(error.message.as_str()), "{name}: {error}"),
        }
    }
}

#[test]
fn a_scenario_is_listed_if_its_example_is_and_the_manual_has_every_example() {
    for preset in presets::all() {
        let is_its =
            |it: &Example| preset.text.contains(&format!("protocol written {}\n", it.name));
        let is_unlisted = examples().any(|it| it.listing == Listing::Unlisted && is_its(it));
        assert_eq!(preset.is_listed(), !is_unlisted, "{}", preset.id);
    }
    for Example { name, .. } in examples() {
        let page = std::fs::read_to_string("docs/example-protocols.md").unwrap();
        assert!(page.contains(&format!("`{name}`")), "{name}");
    }
}
