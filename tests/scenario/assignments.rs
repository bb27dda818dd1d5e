//! Tasks: a right answer passes, and no other does.

use consensus_playground::course::assignment::{self, Grade, Refusal};
use consensus_playground::course::{self, Task};

const CHAPTER: &str = include_str!("../../content/course/writing.txt");
const RIGHT: &str = "my.others[sender] = max(count, my.others.get(sender, 0))";

/// The source code of a task of the course.
fn built_in(index: usize) -> String {
    match course::parse(CHAPTER).unwrap().items.swap_remove(index).task {
        Task::Exercise(exercise) => exercise.program,
        other => panic!("{other:?}"),
    }
}

/// The counter with two nodes and invariants alone, which is searched quickly.
fn original() -> String {
    let whole = built_in(0).replace("#: nodes 3", "#: nodes 2");
    let (start, end) = (whole.find("def eventually_").unwrap(), whole.find("#: nodes").unwrap());
    [&whole[..start], &whole[end..]].concat()
}

fn answered(answer: &str) -> String {
    assignment::read(&original()).unwrap().handout.unwrap().replace("pass", answer)
}

fn verdict(source: &str) -> String {
    match assignment::read(source).and_then(|task| assignment::review(&task)) {
        Ok(unmet) => {
            unmet.first().map_or("passed".to_owned(), |first| first.message.clone().to_string())
        }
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
fn what_is_left_of_a_task_is_still_one_and_refused() {
    for (old, new) in [("#: task ", "#:  task "), ("#: task ", "# "), ("#: checksum", "#")] {
        let changed = answered(RIGHT).replace(old, new);
        assert!(assignment::is_task(&changed));
        assert!(verdict(&changed).ends_with("changed outside its gaps"), "{new}");
    }
    assert!(!assignment::is_task("#: answer to the last request\nmemory(answer = 0)\n"));
}

#[test]
fn a_gap_may_read_a_readonly_field_but_not_change_it() {
    let is_forbidden =
        |answer| matches!(assignment::outline(&answered(answer)), Err(Refusal::Forbidden(_)));
    for answer in [
        "my.total = 3",
        "my . total += 1",
        "my.total <<= 1",
        "[x, my.total] = [1, 2]",
        "if count >= 1: (my.total) = 1",
        "x, my.total = '#', 2",
        "my.\\\n    total = 1",
        "my.total.append(1)",
        "send(sender, Count(my.total[0] . pop ()))",
        "if count and (my.total).get(1).add(2): pass",
    ] {
        assert!(is_forbidden(answer), "{answer}");
    }
    for answer in [
        "x = my.total",
        "my.others[my.own] = 1",
        "if my.total <= 1: x = 2",
        "my.totals = 'my.own = 1'",
        "my.others[my.own].append(my.total)",
        "x = my.total.count(1) and q.pop() + sorted(my.total).pop() + my.total.copy().pop()",
    ] {
        assert!(!is_forbidden(answer), "{answer}");
    }
    assert!(verdict(&original().replace("readonly own", "readonly onw")).contains("uses “my.onw”"));
}

#[test]
fn the_built_in_tasks_refuse_empty_wrong_and_hard_coded_answers() {
    const FREE: &str = "term == my.term and my.voted_for == None";
    let vote = |condition: &str| {
        format!("if {condition}:\n        my.voted_for = sender\n        send(sender, Vote(term))")
    };
    let (count, known) = ("my.others[sender]", "my.others.get(sender, 0)");
    for (task, answer, requirement) in [
        (0, "pass".to_owned(), "always liveness"),
        (0, format!("if count == {known} + 1: {count} = count"), "always liveness"),
        (0, format!("if count > {known}: {count} = {known} + 1"), "always liveness"),
        (0, format!("if count == sender + 1: {count} = count"), "always liveness"),
        (0, "my.others[9] = max(count, my.others.get(9, 0))".to_owned(), "always liveness"),
        (1, "send(sender, Vote(term))".to_owned(), "always invariants"),
        (1, "pass".to_owned(), "reach leader n1 and n1 term 1"),
        (1, vote("sender == (0 if term == 1 else 2)"), "reach leader n2 and n2 term 1"),
        (1, vote(&format!("{FREE} and me == 1")), "reach leader n2 and n2 term 1"),
    ] {
        let handout = assignment::read(&built_in(task)).unwrap().handout.unwrap();
        let task = assignment::read(&handout.replace("pass", &answer)).unwrap();
        let requirement = task.requirements.iter().find(|one| one.name() == requirement).unwrap();
        assert!(matches!(assignment::grade(&task, requirement), Ok(Grade::Failed(_))), "{answer}");
    }
}

#[test]
fn what_the_source_declares_is_required() {
    let task = assignment::read(&(built_in(0) + "promises = \"causal\"\n")).unwrap();
    let names: Vec<String> = task.requirements.iter().map(|one| one.name()).collect();
    assert_eq!(names[..3], ["always invariants", "always liveness", "always causal"]);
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
