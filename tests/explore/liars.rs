//! The search as an adversary: it plays a liar, or puts a decision off.

use consensus_playground::explore::Progress;
use consensus_playground::scenario::presets;

use crate::explore::hunts::find;

#[test]
fn one_liar_splits_three_nodes() {
    for (name, property, length) in [
        ("generals", "one-plan", 5),
        ("reliable-broadcast", "one-value", 13),
        ("pbft", "one-decision", 9),
        ("hotstuff", "one-decision", 17),
    ] {
        let found = find(
            &format!("protocol written {name}\nnodes 3\n"),
            "only\nbudget commands=1,liars=1",
            None,
        );
        assert_eq!(found, Ok((Some(property.to_owned()), length)), "{name}");
    }
}

#[test]
#[ignore = "large"]
fn four_nodes_survive_one_liar_and_not_two() {
    // PBFT's leader lies from the start: with any liar at any moment its search is several times as long.
    for (name, steps, request) in [
        ("generals", "", ""),
        ("hotstuff", "", "budget commands=1,liars=1"),
        ("pbft", "corrupt n1", "budget liars=0"),
    ] {
        let scenario = format!("protocol written {name}\nnodes 4\npace by-hand\n{steps}\n");
        assert_eq!(find(&scenario, request, None), Err(Progress::Exhausted), "{name}");
    }
    assert!(find("protocol written generals\nnodes 4\n", "budget liars=2", None).is_ok());
}

#[test]
fn a_list_of_lies_that_fails_is_reported() {
    let found = find("protocol written\nprogram\ndef lies(nodes):\n    return [7]\n", "", None);
    assert_eq!(found, Ok((Some("no-failure".to_owned()), 1)));
}

#[test]
fn without_a_coin_there_is_one_more_round_with_both_values() {
    // Only 1 can be proposed. So n2 keeps its 0 only if a majority proposes nothing, and nobody decides.
    let lines = presets::find("written/always-one-more-round").unwrap().text.split_inclusive('\n');
    let scenario: String = lines.filter(|line| !line.starts_with("expect ")).collect();
    assert_eq!(find(&scenario, "goal n2 round 4\ngoal n2 estimate 0", None), Ok((None, 3)));
}
