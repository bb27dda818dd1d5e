//! `check` and `trace` state the input that they did not use, in every form of their output.

use serde_json::json;

use crate::common::command::{concise, json};
use crate::common::scratch::Folder;

const DOCUMENT: &str = "```consensus\nprotocol raft\n```\n";
const TRACE: &str = "starting\n{\"event\":{\"name\":\"BecomeLeader\",\"nid\":\"1\",\
    \"state\":{\"term\":2,\"commit\":0},\"role\":\"StateLeader\",\"log\":0}}\n";
const SKIPPED_LINE: &str = "Skipped 1 line that is no event, from line 1.";
const GOAL: &str = "protocol raft\nnodes 99\nchallenge second\n  title elect another leader\n  \
    goal leader $a\n  then leader $b\n  solution\n    run 1000\n";

fn omitted(folder: &Folder, arguments: &str) -> Vec<String> {
    let printed = folder.shell(&format!("$P check {arguments} --json --quiet")).1;
    let omitted = json(&printed)["conclusion"]["omitted"].as_array().unwrap().clone();
    omitted.iter().map(|it| it["text"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn every_entry_of_a_folder_is_checked_or_has_a_reason() {
    let folder = Folder::with(&[
        ("a.md", DOCUMENT),
        (".drafts/b.md", DOCUMENT),
        ("conf.py", "import os\n"),
        ("etcd.log", TRACE),
        ("grades.xlsx", "PK\x03\x04"),
        ("node_modules/c.md", DOCUMENT),
        ("notes", "Nothing.\n"),
    ]);
    folder.shell("ln -s .drafts link; mkfifo pipe");
    let expected = [
        "./.drafts: Skipped (hidden).",
        "./conf.py: Skipped (Python that is no protocol).",
        "./etcd.log: Skipped (modules and other programs' traces are checked only if named).",
        "./grades.xlsx: Skipped (a spreadsheet; save it as CSV).",
        "./link: Not entered (a link to a folder).",
        "./node_modules: Not entered (packages or a build cache).",
        "./notes: Skipped (another kind of file).",
        "./pipe: Skipped (no regular file).",
    ];
    assert_eq!(omitted(&folder, "."), expected);
    let (status, printed, errors) = folder.shell("$P check . --json");
    let verbose = folder.shell("$P check . --verbose").1;
    assert_eq!((status, &*printed), (0, ""));
    assert!(expected.iter().all(|it| errors.contains(it) && verbose.contains(it)), "{errors}");
    let (status, printed, _) = folder.shell("rm a.md; $P check . --quiet");
    assert!(status == 3 && printed.contains(expected[0]), "{printed}");
}

#[test]
fn files_with_the_same_omission_share_a_sentence() {
    let folder = Folder::with(&[("a.md", DOCUMENT)]);
    let printed = folder.shell("for n in $(seq 100 399); do echo x >$n.css; done; $P check . -q").1;
    let skipped = "./100.css and 299 more: Skipped (another kind of file).";
    assert_eq!(printed, format!("holds: No failure in 1 run. {skipped}\n"));
    assert_eq!(omitted(&folder, ".").len(), 300);
}

#[test]
fn the_omission_of_a_part_is_stated_once_and_names_its_file_among_several() {
    let folder = Folder::with(&[("a.md", DOCUMENT), ("etcd.log", TRACE)]);
    for command in ["check etcd.log", "check etcd.log -q", "trace etcd.log", "trace etcd.log -q"] {
        let (status, printed, _) = folder.shell(&format!("$P {command}"));
        assert_eq!((status, printed.matches(SKIPPED_LINE).count()), (0, 1), "{command}: {printed}");
        assert!(printed.ends_with(&format!(" {SKIPPED_LINE}\n")), "{command}: {printed}");
    }
    assert_eq!(omitted(&folder, "a.md etcd.log"), [format!("etcd.log: {SKIPPED_LINE}")]);
}

#[test]
fn a_document_states_what_only_its_generator_knows() {
    let document = format!(
        "{DOCUMENT}<consensus-playground scenario='{{{{ run }}}}'>\n\n\
         <consensus-playground :scenario='run'>\n\n{{{{#include run.md}}}}\n\n\
         \"<consensus-playground scenario=\\\"raft/figure-8\\\">\"\n\n\
         <consensus-playground scenario='raft/none>\n"
    );
    assert_eq!(
        omitted(&Folder::with(&[("a.md", &document)]), "a.md"),
        [
            "Not checked: 3 elements with attributes from a template or a script (from line 4).",
            "Not checked: 1 element whose tag does not end (line 12).",
            "Not checked: 1 directive to include a file (line 8).",
        ]
    );
}

#[test]
fn the_cells_of_a_notebook_are_checked_at_their_place_in_the_file() {
    let notebook = |name: &str, expectation: &str| {
        let element = format!("é <consensus-playground scenario=\"raft/{name}\" at=\"35\">");
        json!({ "cells": [
            { "cell_type": "code", "source": ["%%html\n", element], "outputs": [element] },
            { "cell_type": "markdown", "source": ["```consensus\n", "protocol raft\n", expectation, "```"] },
            { "cell_type": "code", "source": "print(1)" },
        ]})
    };
    let (good, unmet) =
        (notebook("log-replication", "\n"), notebook("figure-8", "expect leader n1\n"));
    let folder = Folder::with(&[
        ("good/a.ipynb", &format!("{good:#}")),
        ("unmet.ipynb", &format!("{unmet:#}")),
        ("compact.ipynb", &unmet.to_string()),
        ("unknown.ipynb", &format!("{:#}", notebook("none", "\n"))),
        ("cut.ipynb", "{\n \"cells\": [\n"),
    ]);
    let holds = "holds: No failure in 2 runs. ";
    for (arguments, status, part) in [
        ("good", 0, &*format!("{holds}good/a.ipynb: Not checked: 1 cell of code")),
        ("- <good/a.ipynb", 0, holds),
        ("unmet.ipynb", 1, "unmet.ipynb:18:10:"),
        ("compact.ipynb", 1, "compact.ipynb:1:"),
        ("unknown.ipynb", 2, "unknown.ipynb:10:12:"),
        ("cut.ipynb", 2, "cut.ipynb:3:1: expected a Jupyter notebook"),
    ] {
        let (found, printed, errors) = folder.shell(&format!("$P check {arguments}"));
        let printed = concise(&(printed + &errors));
        assert!(found == status && printed.contains(part), "{arguments}: {printed}");
    }
}

#[test]
fn a_goal_in_a_large_cluster_is_not_checked() {
    let folder = Folder::with(&[("a.txt", GOAL), ("a.md", &format!("```consensus\n{GOAL}```\n"))]);
    for (file, line) in [("a.txt", 3), ("a.md", 4)] {
        let (status, printed, _) = folder.shell(&format!("$P check {file}"));
        let gap =
            format!("{file}:{line}: second: not checked: goals are offered with at most 9 nodes");
        assert!(status == 3 && printed.starts_with(&gap), "{printed}");
    }
}

#[test]
fn a_fraction_of_a_millisecond_is_rounded_with_a_warning() {
    for (written, ms, is_rounded) in
        [("1.5", 2, true), ("0.4", 1, true), ("71.49ms", 71, true), ("2.0", 2, false)]
    {
        let text = format!("protocol raft\nsite a n1\nsite b n2 n3\nrtt a b {written}\n");
        let folder =
            Folder::with(&[("a.txt", &text), ("a.md", &format!("```consensus\n{text}```\n"))]);
        let (_, printed, errors) = folder.shell("$P show a.txt; $P check a.md");
        assert!(printed.contains(&format!("rtt a b {ms}\n")), "{printed}{errors}");
        for place in ["a.txt:4", "a.md:5"] {
            let warning = format!("warning: {place}: The round trip between a and b is rounded");
            assert_eq!(errors.contains(&warning), is_rounded, "{errors}");
        }
    }
    for written in ["1.", "-0.4", "1.5.2", "1e3", "99999999999.5"] {
        let text = format!("protocol raft\nsite a n1\nsite b n2 n3\nrtt a b {written}\n");
        assert_eq!(Folder::with(&[("a.txt", &text)]).shell("$P show a.txt").0, 2, "{written}");
    }
}
