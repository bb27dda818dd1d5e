//! Every command takes a run in every form, with the same options, and `check` reads all that it is given.

use super::conclusions::UNREPLICATED;
use crate::common::command::{complains, ends, json, playground};
use crate::common::scratch::Folder;

const NAME: &str = "raft/two-votes-in-a-term";
const UNMET: &str = "protocol raft\nnodes 3\nexpect leader n2\n";
const COMMANDS: [(&[&str], i32); 7] = [
    (&["run"], 0),
    (&["link"], 0),
    (&["show"], 0),
    (&["check", "-q"], 0),
    (&["why", "--futures=2"], 0),
    (&["explore", "--states=1", "-q"], 3),
    (&["sweep", "--seeds=1", "-q", "--without=election-needs-majority"], 1),
];

#[test]
fn a_name_a_file_a_link_and_standard_input_give_the_same_result() {
    let (text, link) = (ends(0, &["show", NAME], None), ends(0, &["link", NAME], None));
    let folder = Folder::with(&[("run.SCENARIO", &text), ("run", &text), ("link.txt", &link)]);
    let forms = [
        (folder.path("run.SCENARIO"), ""),
        (folder.path("run"), ""),
        (folder.path("link.txt"), ""),
        (link.trim().to_owned(), ""),
        (format!("https://example.org/{}?utm_source=chat", link.trim()), ""),
        (format!("http://127.0.0.1:8080/?scenario={NAME}&at=4."), ""),
        ("-".to_owned(), &text),
        ("-".to_owned(), &link),
    ];
    for (command, status) in COMMANDS {
        let expected = ends(status, &[command, &[NAME]].concat(), None);
        for (argument, input) in &forms {
            assert_eq!(
                ends(status, &[command, &[argument]].concat(), Some(input)),
                expected,
                "{command:?} {argument}"
            );
        }
    }
}

#[test]
fn all_commands_share_the_options_of_the_cluster() {
    for (command, _) in COMMANDS {
        for (option, advice) in [
            ("--without=prevote", "there is no rule “prevote”; did you mean pre-vote?\n"),
            ("--set=raeds=lease", "there is no setting “raeds”; did you mean reads?\n"),
            ("--nodes=1", "with these options"),
        ] {
            let error = complains(&[command, &[NAME, option]].concat(), b"");
            assert!(error.contains(advice), "{command:?}: {error}");
        }
    }
    let options =
        ["raft", "--nodes=7", "--set=reads=lease", "--without=pre-vote,election-needs-majority"];
    let swept =
        json(&ends(1, &[&["sweep", "--seeds=1..3", "--json"][..], &options].concat(), None));
    let linked = ends(0, &[&["link"][..], &options].concat(), None);
    let links = swept["failures"].as_array().unwrap().iter().map(|it| it["link"].as_str().unwrap());
    for link in links.chain([linked.trim()]) {
        let text = ends(0, &["show", link], None);
        assert!(
            ["\nnodes 7\n", "reads lease", " pre-vote"].iter().all(|it| text.contains(it)),
            "{text}"
        );
    }
    assert!(complains(&["check", "README.md", "--nodes=3"], b"").contains("found a document"));
}

#[test]
fn list_takes_the_name_of_an_example() {
    let listed = ends(0, &["list", "kafka"], None);
    assert!(listed.lines().count() > 1 && listed.lines().all(|line| line.starts_with("written/")));
    assert!(!listed.contains("written/election "));
    assert!(complains(&["list", "kafak"], b"").contains("did you mean kafka?"));
}

#[test]
fn check_finds_a_failure_in_every_kind_of_file_by_its_content() {
    let stale = "{:type :invoke, :f :write, :value 1, :process 0}\n{:type :ok, :f :write, :value 1, \
        :process 0}\n\
        {:type :invoke, :f :read, :value nil, :process 1}\n{:type :ok, :f :read, :value 2, :process 1}\n";
    let rst =
        format!("Title\n=====\n\n.. code-block:: consensus\n\n   {}", UNMET.replace('\n', "\n   "));
    for (name, content) in
        [("a.scenario", UNMET), ("a.PY", UNREPLICATED), ("a.rst", &rst), ("a.edn", stale)]
    {
        let folder = Folder::with(&[(&format!("deep/{name}"), content)]);
        for argument in [&folder.path(&format!("deep/{name}")), &folder.path(""), "-"] {
            let verdict = ends(1, &["check", argument, "-q"], Some(content));
            assert!(
                verdict.starts_with("violated: 1 failure in 1 "),
                "{name} {argument}: {verdict}"
            );
        }
    }
    let error = complains(&["run", "-"], stale.as_bytes());
    assert!(error.contains("`consensus-playground history` reads it"), "{error}");
}

#[test]
fn a_foreign_file_is_skipped_in_a_folder_but_is_no_pass_when_it_is_named() {
    let folder = Folder::with(&[
        ("index.md", "```consensus\nprotocol raft\n```\n"),
        ("prose.md", "No runs here.\n"),
        ("site/conf.py", "import os\nproject = os.name\n"),
        ("site/requirements.txt", "sphinx\n"),
        ("node_modules/a.txt", UNMET),
        (".git/a.txt", UNMET),
    ]);
    let printed = ends(0, &["check", &folder.path("")], None);
    assert!(
        printed.starts_with("holds: No failure in 1 run. ") && printed.contains("conf.py: Skipped"),
        "{printed}"
    );
    ends(3, &["check", &folder.path("site")], None);
    ends(0, &["check", &folder.path("index.md"), &folder.path("prose.md")], None);
    ends(3, &["check", &folder.path("index.md"), "LICENSE-MIT"], None);
}

#[test]
fn a_design_with_imports_is_checked_in_a_folder() {
    let folder =
        Folder::with(&[("a.py", "import itertools\ndef action_go():\n    assert False\n")]);
    ends(1, &["check", &folder.path("")], None);
}

#[cfg(unix)]
#[test]
fn a_folder_does_not_pass_over_an_input_that_is_damaged_or_has_a_title() {
    let table = "Results\nclient,call,return,do,value,found\nA,1,2,write,1,\nB,3,4,read";
    for (preparation, status) in [
        (&*format!("echo '{table},,2' >h.csv"), 1),
        (&format!("echo '{table}' >h.csv"), 2),
        ("gzip <index.md | head -c 20 >cut.txt.gz", 2),
        ("printf '\\3757zXZ' >h.edn.xz", 2),
        ("ln -s missing gone.md", 2),
        ("printf 'PK\\3\\4' >slides.zip", 0),
        ("echo 'def on_message(client, message):\n    yield' >mqtt.py", 0),
    ] {
        let folder = Folder::with(&[("index.md", "```consensus\nprotocol raft\n```\n")]);
        let (found, printed, errors) = folder.shell(&format!("{preparation}; $P check ."));
        assert_eq!(found, status, "{preparation}: {printed}{errors}");
    }
}

#[test]
fn a_search_names_the_lines_of_its_input_that_it_does_not_follow() {
    let errors = playground(&["explore", "-", "--budget=timers=1"], Some(UNMET.as_bytes())).stderr;
    assert!(
        String::from_utf8(errors).unwrap().contains("unmet expectation: -:3:1: expect leader n2")
    );
    let task = format!("#: task Replicate.\n#: nodes 1\n{UNREPLICATED}");
    for command in [&["explore", "-"][..], &["sweep", "-", "--seeds=1"]] {
        assert!(
            ends(1, command, Some(&task)).contains("note: Lines that begin with #: were ignored")
        );
    }
}
