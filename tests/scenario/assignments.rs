//! Tasks: a right answer passes, and no other does.

use consensus_playground::course::assignment::{self, Grade};
use consensus_playground::course::{self, Task};

const CHAPTER: &str = include_str!("../../course/writing.txt");
const RIGHT: &str = "my.others[sender] = max(count, my.others.get(sender, 0))";

fn original() -> String {
    match course::parse(CHAPTER).unwrap().items.swap_remove(0).task {
        Task::Exercise(exercise) => exercise.program,
        other => panic!("{other:?}"),
    }
}

fn answered(answer: &str) -> String {
    assignment::read(&original()).unwrap().handout.unwrap().replace("pass", answer)
}

fn verdict(source: &str) -> String {
    match assignment::read(source).and_then(|task| assignment::review(&task)) {
        Ok(unmet) => unmet.first().map_or("passed".to_owned(), |first| first.message.clone()),
        Err(error) => error.to_string(),
    }
}

#[test]
fn allow_in_a_task_means_what_offer_does() {
    let with = |line: &str| {
        let task = original().replace("#: nodes 2\n", &format!("#: nodes 2\n{line}"));
        verdict(&task.replace(RIGHT, "pass"))
    };
    assert_eq!(with("#: allow dance\n"), with("#: offer dance\n"));
    assert_eq!(with("#: allow crash n1\n"), with("#: offer crash n1\n"));
    assert!(with("#: allow dance\n").contains("allow: expected "));
}

#[test]
fn a_handout_has_no_solution_and_every_answer_has_the_checksum_of_its_task() {
    assert!(!answered("pass").contains(RIGHT));
    let checksum = |source: &str| assignment::read(source).unwrap().checksum;
    assert_eq!(checksum(&original()), checksum(&answered(RIGHT).replace('\n', "\r\n")));
    assert_ne!(checksum(&original()), checksum(&original().replace("nodes 2", "nodes 3")));
    // Links that were given out hold this number, so its calculation must never change.
    assert_eq!(
        checksum("#: task A\ndef on_start():\n  #: solution\n  x = 1\n  #: end\n"),
        "f7d88facaa75"
    );
}

#[test]
fn each_wrong_answer_fails_for_its_own_reason() {
    for (answer, expected) in [
        (RIGHT, "passed"),
        (
            "if count > my.others.get(sender, 0):  # it's new\n      my.others[sender] = count",
            "passed",
        ),
        ("pass", "no run reaches it"),
        ("my.others[sender] = 1", "no run reaches it"),
        ("my.others[sender] = count", "No total ever goes down"),
        ("my.others[sender] = my.others.get(sender, 0) + 1", "No node counts more"),
        ("my.others[sender] += count", "failed: line 14"),
        ("x = cuont", "line 14, column 9: "),
        ("pass\ndef rest():", "line 15, column 1: expected this line to be indented"),
        ("x = '''", "line 15, column 1: expected all quotes"),
        ("x = [", "line 15, column 1: expected all quotes"),
        ("pass\n    #: silent a", "line 13, column 1: expected “#: end”"),
    ] {
        let found = verdict(&answered(answer));
        assert!(found.contains(expected), "{answer}: {found}");
    }
}

#[test]
fn a_change_outside_the_gaps_is_refused() {
    for (old, new) in [("== a.highest", ">= 0"), (",duplicates=1", ""), ("#: reach", "# reach")] {
        assert!(verdict(&answered(RIGHT).replace(old, new)).ends_with("changed outside its gaps"));
    }
}

#[test]
fn a_search_that_reaches_its_limit_decides_nothing() {
    let task = assignment::read(&(original() + "#: states 3\n")).unwrap();
    for requirement in &task.requirements {
        assert_eq!(assignment::grade(&task, requirement), Ok(Grade::Undecided));
    }
}

#[test]
fn a_teacher_is_told_the_mistakes_of_a_task() {
    for (old, new, expected) in [
        ("#: reach", "# reach", "with empty gaps: it passes"),
        ("#: reach", "#: raech", "line 33, column 1: a task has no line “raech”"),
        ("#: reach n1", "#: reach n9", "line 33, column 1: goal: "),
        ("nodes 2", "nodes two", "line 30, column 1: expected "),
        ("commands=3", "wonders=3", "line 32, column 1: expected a kind of event"),
        ("#: clients 0", "#: nodes 3", "line 31, column 1: expected “nodes” only once"),
        ("#: clients 0", "#: always pretty", "line 31, column 1: property: expected "),
        ("highest = 0", "highest = 1", "violated at the start: No total"),
        (
            "def add_up",
            "def on_start():\n  x = [][0]\ndef add_up",
            "violated at the start: n1 failed",
        ),
    ] {
        let found = verdict(&original().replace(old, new));
        assert!(found.contains(expected), "{new}: {found}");
    }
}

#[test]
fn a_chapter_names_the_line_of_a_goal_that_its_solution_misses() {
    let mut chapter = course::parse(&CHAPTER.replace("n2 total 3", "n2 total 4")).unwrap();
    chapter.items.truncate(1);
    let line = course::verify(&chapter)[0].line as usize;
    assert!(CHAPTER.lines().nth(line - 1).unwrap().contains("#: reach"));
}
