//! A teacher checks the task of docs/tasks.md, and a file of students' links to it.

use consensus_playground::course::assignment;

use crate::common::command::{complains, ends, json, playground, verbatim};
use crate::common::scratch::{Folder, Scratch};

/// The example of the manual.
fn example() -> &'static str {
    let block = include_str!("../../docs/tasks.md").split("```").nth(1).unwrap();
    block.strip_prefix("python\n").unwrap()
}

const RIGHT: &str = "if not my.told:\n        tell()";

fn answered(answer: &str) -> String {
    assignment::read(example()).unwrap().handout.unwrap().replace("pass", answer)
}

fn link(source: &str) -> String {
    ends(0, &["link", "-"], Some(&format!("protocol written\nprogram\n{source}")))
}

#[test]
fn each_answer_gets_its_verdict_and_the_checksum_of_its_task() {
    let source = example();
    let task = assignment::read(source).unwrap();
    let checksum = task.checksum;
    let file = Scratch::new("rumour.py", source.as_bytes());
    assert!(ends(0, &["check", file.path()], None).contains(&format!("task {checksum} passed")));

    let links = [RIGHT, "tell()", "pass"].map(|answer| link(&answered(answer)));
    let file = Scratch::new("answers.md", links.concat().as_bytes());
    let told = ends(1, &["check", file.path()], None);
    for (line, verdict) in [(1, " passed"), (2, ": always invariants: No node"), (3, ": reach n1")]
    {
        assert!(told.contains(&format!(":{line}: task {checksum}{verdict}")), "{told}");
    }
}

#[test]
fn the_example_cannot_be_passed_without_passing_the_rumour_on() {
    for answer in ["my.told = 1", "my.told = 0\n    tell()", "if me > 0 and not my.told: tell()"] {
        ends(1, &["check", "-"], Some(&answered(answer)));
    }
}

#[test]
fn a_changed_task_is_refused_and_a_limit_is_no_verdict() {
    let changed = answered("pass").replace("#: task", "#:  task");
    for text in [link(&changed), format!("protocol written\nprogram\n{changed}"), changed] {
        let output = playground(&["check", "-"], Some(text.as_bytes()));
        assert_eq!(output.status.code(), Some(2));
        assert!(
            String::from_utf8_lossy(&output.stderr).contains("changed outside its gaps"),
            "{text}"
        );
    }
    let told = ends(3, &["check", "-"], Some(&format!("#: states 2\n{}", example())));
    assert!(
        told.contains("always invariants: inconclusive") && told.contains("\ninconclusive: "),
        "{told}"
    );
}

#[test]
fn a_scenario_is_checked_as_it_is() {
    let file = Scratch::new("scenario.txt", b"protocol raft\nnodes 3\nexpect n1 term 7\n");
    assert!(ends(1, &["check", file.path()], None).contains("scenario.txt:3:1"));
}

#[test]
fn a_class_gets_a_record_for_each_answer_and_requirement() {
    let teacher = Scratch::new("teacher.py", example().as_bytes());
    let lines = [
        ("Ada", link(&answered(RIGHT))),
        ("=1+1", link(&answered("pass"))),
        ("007", link(&example().replace("duplicates=1", "duplicates=0"))),
        ("Di", link("memory(told = 0)\n")),
        ("Ed", "https://example.org/?lesson=rumour\n".to_owned()),
    ];
    let class = Scratch::new(
        "class.md",
        lines.map(|(name, link)| format!("- {name}: {link}")).concat().as_bytes(),
    );
    let arguments = ["check", "--task", teacher.path(), class.path(), "no-such.py"];
    let records: Vec<_> =
        ends(1, &[&arguments[..], &["--json"]].concat(), None).lines().map(json).collect();
    let verdicts: Vec<&str> = records.iter().map(|one| one["verdict"].as_str().unwrap()).collect();
    let (changed, unreadable) = (["changed"; 3], ["unreadable"; 3]);
    let empty = ["passed", "failed", "failed"];
    assert_eq!(verdicts, [["passed"; 3], empty, changed, changed, unreadable, unreadable].concat());
    let second = &records[4];
    assert_eq!((&second["name"], &second["line"]), (&"=1+1".into(), &2.into()));
    assert_eq!(second["requirement"], "always liveness");
    assert_eq!(
        records[6]["reason"],
        "line 3 of the source code: this is not the teacher's task: expected \
         “#: budget commands=1,duplicates=1”"
    );
    let reason_for = |text: String| {
        let told = ends(1, &["check", "--task", teacher.path(), "-"], Some(&text));
        told.lines().next().unwrap().to_owned()
    };
    assert!(reason_for(answered("x = = 1")).starts_with("-:1: line 11 of the source code: "));
    let lax = reason_for(answered("x = 1\n    x = 2").replace("<= 1", "<= 2"));
    assert!(lax.contains("line 19 of") && lax.ends_with("<= 1 for a in nodes)”"), "{lax}");
    let table = ends(1, &[&arguments[..], &["--csv"]].concat(), None);
    assert_eq!(table.lines().count(), records.len() + 1);
    assert!(table.contains(",2,\"'=1+1\",") && table.contains(",3,\"'007\","), "{table}");

    ends(0, &["check", "--task", teacher.path(), "-"], Some(&answered(RIGHT)));
    let trivial = example().split("def eventually").next().unwrap().replace("#: reach", "#");
    let error = complains(&["check", "--task", "-", class.path()], trivial.as_bytes());
    assert!(error.contains("with empty gaps: it passes"), "{error}");
}

#[test]
fn each_row_of_a_class_list_gets_a_record_or_is_named() {
    let teacher = Scratch::new("listed.py", answered("pass").as_bytes());
    // This answer needs no search.
    let changed = link(&answered(RIGHT).replace("<= 1", "<= 2"));
    for (file, text, options, expected, omitted) in [
        (
            "a.csv",
            "name,link\nAda,?\nBo,\nCy,see attachment\n",
            "",
            "Ada changed, Bo unreadable, Cy unreadable",
            "",
        ),
        ("a.csv", "link,name\n?,Ada\n,Bo\n", "", "Ada changed, Bo unreadable", ""),
        ("a.csv", "s1,no link yet\ns2,?\n", "", "s1 unreadable, s2 changed", ""),
        ("a.txt", "?\tAda\n\\N\tBo\n", "", "Ada changed, Bo unreadable", ""),
        (
            "a.csv",
            "Week 3\nTimestamp;Your link;First name;Last name\n1/2/2026 10:00;\"Here: ?\";Ada;King\n",
            "",
            "Ada King changed",
            "Ignored 1 line outside the table: 1. Ignored columns without the name or the link: `timestamp`.",
        ),
        ("a.csv", "Wer,Antwort\nAda,?\n", "", "Ada changed", ""),
        ("a.csv", "Ada King,not yet\nBo,?\n", "", "Ada King unreadable, Bo changed", ""),
        ("a.csv", "Student A,no link\nBo,?\n", "", "Student A unreadable, Bo changed", ""),
        ("a.csv", "张三,没有链接\nBo,?\n", "", "张三 unreadable, Bo changed", ""),
        (
            "a.tsv",
            "Curly\till\nAda\tlate\nBo\t?\n",
            "",
            "Curly unreadable, Ada unreadable, Bo changed",
            "",
        ),
        ("a.csv", "Ada\nBo ?\n", "", "Ada unreadable, Bo changed", ""),
        ("a.csv", "Kuka,Vastaus\nAda,?\n", "", "Kuka unreadable, Ada changed", ""),
        ("a.csv", "Kuka,Vastaus\nAda,?\n", "--column=name=kuka", "Ada changed", ""),
        (
            "a.csv",
            "Ada ?\nBo\nCy is ill\n",
            "",
            "Ada changed, Bo unreadable, Cy is ill unreadable",
            "",
        ),
        (
            "a.csv",
            "id,old,new,who\n7,?,,Ada\n",
            "--column=name=who,link=new",
            "Ada unreadable",
            "Ignored columns without the name or the link: `id`, `old`.",
        ),
        (
            "a.txt",
            "Ada ?\nBo\n? Cy\n",
            "",
            "Ada changed, Cy changed",
            "Ignored 1 line without a link: 2.",
        ),
    ] {
        let class = Scratch::new(file, text.replace('?', changed.trim()).as_bytes());
        let mut arguments = vec!["check", "--task", teacher.path(), class.path(), "--json"];
        arguments.extend(options.split_whitespace());
        let records: Vec<_> = ends(1, &arguments, None).lines().map(json).collect();
        let word = |value: &serde_json::Value| value.as_str().unwrap().to_owned();
        let found =
            records.iter().step_by(3).map(|it| word(&it["name"]) + " " + &word(&it["verdict"]));
        assert_eq!(Vec::from_iter(found).join(", "), expected, "{text}");
        let omissions = records[0]["conclusion"]["omitted"].as_array().unwrap();
        assert_eq!(Vec::from_iter(omissions.iter().map(|it| word(&it["text"]))).join(" "), omitted);
    }
    let class = Scratch::new("wrong.csv", format!("name,link\nAda,{changed}").as_bytes());
    let arguments = ["check", "--task", teacher.path(), class.path(), "--column", "link=url"];
    assert!(complains(&arguments, b"").contains("the table has no column `url`"));
}

#[test]
fn a_skipped_file_of_a_class_is_named() {
    let (task, changed) = (answered("pass"), answered(RIGHT).replace("<= 1", "<= 2"));
    let files = [("task.py", &*task), ("class/ada.py", &changed), ("class/.bo.py", &changed)];
    let folder = Folder::with(&files);
    for option in ["--quiet", "--json", "--csv"] {
        let (_, output, errors) = folder.shell(&format!("$P check --task task.py class {option}"));
        assert!((output + &errors).contains(".bo.py: Skipped (hidden)."), "{option}");
    }
}

#[test]
fn the_time_limit_is_optional() {
    // Neither input needs a search, so the default limit cannot be reached.
    assert_eq!(verbatim(&["check", "raft/two-votes-in-a-term"], None).status.code(), Some(0));
    let teacher = Scratch::new("untimed.py", answered("pass").as_bytes());
    let changed = answered(RIGHT).replace("<= 1", "<= 2");
    let output = verbatim(&["check", "--task", teacher.path(), "-"], Some(changed.as_bytes()));
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn an_endless_search_does_not_keep_the_next_answer_from_its_verdict() {
    let teacher = Scratch::new("handout.py", answered("pass").as_bytes());
    let endless = Scratch::new(
        "endless.py",
        answered(&format!("{RIGHT}\n    broadcast(Rumour())")).as_bytes(),
    );
    let options = ["check", "--task", teacher.path(), "--time-limit", "1"];
    let arguments = [&options[..], &[endless.path(), endless.path(), "-"]].concat();
    // This answer fails without a search, which a busy machine might not finish in a second.
    let changed = answered(RIGHT).replace("<= 1", "<= 2");
    let begun = std::time::Instant::now();
    let told = ends(1, &arguments, Some(&changed));
    assert!(begun.elapsed().as_secs() >= 2, "each answer has its own time");
    // The rest of the line depends on whether the child has named the requirements by then.
    assert!(told.contains("the limit of 1 s was reached"), "{told}");
    assert!(told.ends_with("3 answers: 0 passed, 1 failed, 2 inconclusive.\n"), "{told}");
}
