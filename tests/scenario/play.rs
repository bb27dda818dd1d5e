//! The blocks of a scenario: their syntax, their conditions, and the check of challenges.

use consensus_playground::course::{reached, validate_blocks, verify_blocks};
use consensus_playground::scenario::{link, presets, text};
use consensus_playground::timeline::{BranchId, Timeline};

fn complaints(source: &str) -> Vec<String> {
    let found = verify_blocks(&text::parse(source).unwrap());
    found.iter().map(ToString::to_string).collect()
}

#[test]
fn every_built_in_goal_needs_the_user_and_is_reached_by_its_solution() {
    let mut all = presets::all();
    all.retain(|preset| !text::parse(preset.text).unwrap().blocks.is_empty());
    assert!(all.len() >= 42);
    for preset in all {
        assert_eq!(complaints(preset.text), [""; 0], "{}", preset.id);
    }
}

#[test]
fn a_goal_that_is_free_or_unsolved_is_reported() {
    for (goal, solution, expected) in [
        ("n1 up", "crash n1", "line 3: c: the goal is met at the start"),
        ("leader $n", "crash n1", "line 3: c: the goal is met by just waiting"),
        ("n1 crashed", "crash n2", "line 3: c: the solution does not reach the goal"),
        ("n1 crashed", "restart n1", "line 7: "),
        ("n1 crashed", "run 600000", "line 7: a solution with its start has at most 5000 actions"),
    ] {
        let block = format!("challenge c\n title T\n goal {goal}\n solution\n  {solution}");
        let found = complaints(&format!("protocol raft\npace manual\n{block}"));
        assert!(matches!(&found[..], [only] if only.starts_with(expected)), "{goal}: {found:?}");
    }
}

#[test]
fn a_mistake_in_a_block_has_its_line_and_what_was_expected() {
    for (blocks, line, expected) in [
        ("move", 2, "expected a name"),
        ("move m\ncrash n1", 2, "expected an indented `title`"),
        ("move m\n title M\n run 5", 4, "expected a step that takes no time"),
        ("move m\n title M\n crash n9", 4, "there is no n9"),
        ("move m\n title M\n if leader $old", 4, "found “$old”"),
        ("move m\n title M\n if compare n1 term 3", 4, "expected ==, !="),
        ("move m\n title M\n if majority n1 up", 4, "expected majority $a"),
        ("challenge c\n title C\n crash n1", 4, "expected title, hint, goal"),
        ("challenge c\n title C\n goal n1 crashed", 2, "expected an indented `solution`"),
        ("challenge c\n title C\n solution\n  move m", 5, "there is no move “m”"),
        ("setback s\n say S", 2, "expected an indented `if`"),
        ("start\n nodes 3\n\n crash n4", 5, "there is no n4"),
        (
            "move a\n title A\nmove b\n title B\nmove c\n title C\nmove d\n title D",
            8,
            "at most 3 moves",
        ),
    ] {
        let source = format!("protocol raft\n{blocks}");
        let error = validate_blocks(&text::parse(&source).unwrap()).unwrap_err();
        assert!(
            error.line == line && error.message.as_str().contains(expected),
            "{blocks}: {error}"
        );
    }
}

#[test]
fn blocks_change_no_run_and_are_printed_before_the_source_code() {
    let source = "\tprotocol written\r\n\tmove m\r\n\t\ttitle M\r\n\r\n\t\tcrash n1\r\n\tcrash n2\r\n\
                  \tprogram\r\n\tstart = 1\r\n\tdef on_start():\r\n\t    pass\r\n";
    let printed = text::print(&text::parse(source).unwrap());
    let expected =
        "protocol written\n\ncrash n2\n\nmove m\n title M\n crash n1\n\nprogram\nstart = 1\n";
    assert!(printed.starts_with(expected), "{printed}");
}

#[test]
fn a_text_and_a_link_keep_the_blocks_and_a_derived_run_does_not() {
    let scenario = text::parse("protocol raft\nmove m\n title M\n crash n1\ncrash n2").unwrap();
    assert_ne!(
        scenario,
        text::parse("protocol raft\nmove m\n title M\n crash n3\ncrash n2").unwrap()
    );
    assert_eq!(text::parse(&text::print(&scenario)).unwrap(), scenario);
    let packed = link::encode(&link::Link { scenario: scenario.clone(), recorded: None });
    assert_eq!(link::decode(&packed).unwrap().scenario, scenario);
    let timeline = Timeline::open(scenario).unwrap();
    assert!(timeline.export(timeline.cursor()).blocks.is_empty());
}

#[test]
fn each_condition_is_first_met_at_the_right_step() {
    let source = "protocol raft\nnodes 3\nwithout pre-vote\ntimeout n1 election\ncut n2->n3\ncrash n3\n\
                  crash n2\nrestart n3\ntimeout n1 election\ninvoke A get x";
    let mut timeline = Timeline::open(text::parse(source).unwrap()).unwrap();
    timeline.seek(BranchId(0), u64::MAX);
    for (goal, expected) in [
        ("cut $a->n3", Some(2)),
        ("cut n3->$a", None),
        ("$a crashed\n$b crashed", Some(4)),
        ("majority $a crashed", Some(4)),
        ("not $a up", None),
        ("$a crashed\nthen $a up", Some(5)),
        ("n2 crashed\nthen n2 up", None),
        ("n3 crashed\nthen n3 crashed", Some(4)),
        ("acted n1\ncompare n1 term > 1", Some(6)),
        ("compare $a term < $b term", Some(1)),
        ("compare n1 term >= 10", None),
        ("compare n1 role contains cand", Some(1)),
        ("compare n1 no-such-field != 1", None),
        ("compare reply A != ok", None),
        ("reply $A open", Some(7)),
        ("byzantine $a", None),
    ] {
        assert_eq!(reached(&timeline, goal, 0), Ok(expected), "{goal}");
    }
}
