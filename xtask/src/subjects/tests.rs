//! Derives the lists of a small checkout.

use super::*;

const ECHO: &str = r#"{"family": "time", "name": {"en": "Echo", "zh": "回声"}, "nodes": 2,
    "about": {"en": "A node repeats.", "zh": "节点重复。"}, "picture": {"scenario": "written/b", "at": 1},
    "runs": ["b"], "terms": [{"said": ["parrot"], "shown": ["written/a"]}]}"#;
const CHECKOUT: [(&str, &str); 15] = [
    (
        GALLERY,
        r#"{"families": [{"id": "time", "name": {"en": "T", "zh": "时"}, "said": []}], "terms": []}"#,
    ),
    ("crates/modules/README.md", ""),
    ("content/words/zh/sentence.json", "{}"),
    ("content/words/zh/common.json", r#"{"words": {"yes": "是"}}"#),
    ("src/protocols/python/zh.json", r#"{"words": {"line": "行"}}"#),
    ("content/subjects/released.txt", "old 00000001\n"),
    ("content/subjects/archive/old/model.py", "memory(a = 0)\n"),
    ("content/subjects/archive/old/subject.json", "\u{feff}{\"family\": \"unlisted\"}\r\n"),
    ("content/subjects/echo/model.py", "123456789\n"),
    ("content/subjects/echo/subject.json", ECHO),
    ("content/subjects/echo/zh.json", r#"{"words": {"repeats": "重复", "yes": "是"}}"#),
    (
        "content/subjects/echo/counterexamples.txt",
        "# A remark.\nr | h | q | p | 2\n== larger\ns | h | q | p | 9\n",
    ),
    ("scenarios/written/a.txt", "protocol written echo\n"),
    ("scenarios/written/b.txt", "protocol written echo\n"),
    ("scenarios/written/c.txt", "protocol written old\n"),
];

fn derived(changes: &[(&str, &str)]) -> Result<Files> {
    let shell = Shell::new()?;
    let folder = shell.create_temp_dir()?;
    shell.change_dir(folder.path());
    for (path, text) in CHECKOUT.iter().chain(changes) {
        shell.write_file(path, text)?;
    }
    let subjects = Subjects::read(&shell)?;
    Ok(subjects.lists(&shell)?.into_iter().chain(subjects.fetched(&shell)?).collect())
}

#[test]
fn a_folder_and_its_runs_reach_every_list() {
    let files = derived(&[]).unwrap();
    let text = |path: &str| str::from_utf8(&files[path]).unwrap();
    let json = |path| serde_json::from_str::<serde_json::Value>(text(path)).unwrap();
    assert!(text("src/generated/listed_scenarios.txt").ends_with("edit.\nwritten/b\nwritten/a\n"));
    assert_eq!(json("words/terms.json")["families"][0]["subjects"][0]["id"], "echo");
    assert_eq!(json("words/terms.json")["terms"][0]["said"][0], "parrot");
    assert_eq!(
        json("words/zh/written.json")["words"].to_string(),
        r#"{"line":"行","repeats":"重复"}"#
    );
    let examples = text("src/generated/python_models.rs");
    assert!(
        examples
            .contains(r#"Gallery, source: include_str!("../../content/subjects/echo/model.py")"#)
    );
    assert!(
        examples.contains(r#"Unlisted, source: include_str!("../../content/subjects/archive/old/"#)
    );
    assert!(
        text("src/generated/python_versions.txt").ends_with(" 00000001\necho listed cbf43926\n")
    );
    let rows = "written echo | r | h | q | p | 2\n== larger\nwritten echo | s | h | q | p | 9\n";
    assert!(text(COUNTEREXAMPLES[1]).ends_with(rows));
    assert!(!text(COUNTEREXAMPLES[0]).contains("echo"));
    assert_eq!(json("subjects/echo.json")["echo.py"], "123456789\n");
    assert_eq!(json("subjects/index.json")["old.py"], "memory(a = 0)\n");
}

#[test]
fn a_part_follows_its_subject_and_has_no_tile() {
    let part = r#"{"family": "part", "of": "echo", "name": {"en": "Again", "zh": "再次"}}"#;
    let files = derived(&[
        ("content/subjects/again/model.py", ""),
        ("content/subjects/again/subject.json", part),
        ("scenarios/written/0.txt", "protocol written again\n"),
    ])
    .unwrap();
    assert!(files["src/generated/listed_scenarios.txt"].ends_with(b"b\nwritten/a\nwritten/0\n"));
    let index: serde_json::Value = serde_json::from_slice(&files["words/terms.json"]).unwrap();
    let tiles = index["families"][0]["subjects"].as_array().unwrap();
    assert_eq!((tiles.len(), tiles[0]["parts"][0]["id"].as_str()), (1, Some("again")));
    for (wrong, expected) in [
        (part.replace("echo", "old"), "expected a Python subject of the gallery"),
        (part.replace(r#""of": "echo","#, ""), "expected the field `of`"),
    ] {
        let error = derived(&[("content/subjects/again/subject.json", &wrong)]).unwrap_err();
        assert!(format!("{error:#}").contains(expected), "{error:#}");
    }
}

#[test]
fn a_mistake_names_its_file_and_the_expected_form() {
    let declaration = "content/subjects/echo/subject.json";
    for (path, text, expected) in [
        (
            declaration,
            &*ECHO.replace("\"time", "\"tim"),
            "expected one of: time, designs, unlisted",
        ),
        (declaration, &ECHO.replace("nodes", "node"), "unknown field `node`"),
        (declaration, &ECHO.replace("written/b", "written/c"), "“protocol written echo”"),
        (declaration, &ECHO.replace("[\"b", "[\"d"), "expected one of: a, b"),
        (declaration, "{\"family\": \"time\"}", "missing field `name`"),
        (
            "content/subjects/echo/zh.json",
            r#"{"words": {"line": "线"}}"#,
            "“行” in src/protocols/python/zh.json",
        ),
        ("content/subjects/echo/counterexamples.txt", "\nr | h", ":2: expected “rule | header"),
        ("content/subjects/echo/model.py", "a\r\n", "expected line feeds"),
        ("scenarios/written/d.txt", "protocol written eco", "names no subject"),
        ("scenarios/echo/d.txt", "protocol written echo", "expected in scenarios/written/"),
    ] {
        let error = format!("{:#}", derived(&[(path, text)]).unwrap_err());
        assert!(error.contains(path) && error.contains(expected), "{error}");
    }
    let undeclared = derived(&[("content/subjects/new/model.py", "")]).unwrap_err().to_string();
    assert!(undeclared.contains("subject.json"), "{undeclared}");
}
