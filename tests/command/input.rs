//! Input to the command line: texts in every way they are saved, names of scenarios, and text that
//! a terminal would obey. And what the repository's own documents show.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use crate::common::command::{complains, concise, ends, json, playground};
use crate::common::scratch::Scratch;
use consensus_playground::scenario::presets;

/// After that a command would be taken for one that hangs.
const SOON: Duration = Duration::from_secs(300);
const BINARY: &str = env!("CARGO_BIN_EXE_consensus-playground");

fn root(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// A text as editors, shells and spreadsheets save it.
fn saved(text: &str) -> [(&'static str, Vec<u8>); 6] {
    let marked = format!("\u{feff}{text}");
    let wide = |unit: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(unit).collect();
    [
        ("with a byte-order mark", marked.clone().into_bytes()),
        ("with Windows' line ends", text.replace('\n', "\r\n").into_bytes()),
        ("with both", marked.replace('\n', "\r\n").into_bytes()),
        ("with old Macs' line ends", text.replace('\n', "\r").into_bytes()),
        ("in UTF-16", wide(u16::to_le_bytes)),
        ("in UTF-16, big-endian", wide(u16::to_be_bytes)),
    ]
}

#[test]
fn a_text_is_the_same_in_whichever_way_it_was_saved() {
    let chapter = std::fs::read_to_string(root("content/course/quorums.txt")).unwrap();
    let scenario = presets::find("raft/leader-crash").unwrap().text;
    let history = "{:process 0, :type :invoke, :f :write, :value \"é\"}\n\
                   {:process 0, :type :ok, :f :write, :value \"é\"}\n\n\
                   {:process 1, :type :invoke, :f :read, :value nil}\n\
                   {:process 1, :type :ok, :f :read, :value \"领\"}\n";
    let document = "# Votes\n\n```consensus\nprotocol raft\nexpect leader n1\n```\n";
    for (command, code, text) in [
        (&["run", "-"][..], 0, scenario),
        (&["link", "-"], 0, scenario),
        (&["explore", "-", "--budget", "operations=1"], 0, "protocol paxos\nnodes 3\n"),
        (&["check", "-"], 0, &chapter),
        (&["check", "-"], 1, document),
        (&["history", "-"], 1, history),
    ] {
        let steady = |output: &[u8]| {
            let text = String::from_utf8(output.to_vec()).unwrap();
            // Times differ.
            let is_measured = |line: &&str| !line.contains(" a second") && !line.contains(" MB ");
            text.lines().filter(is_measured).map(str::to_owned).collect::<Vec<_>>()
        };
        let expected = steady(ends(code, command, Some(text)).as_bytes());
        for (way, bytes) in saved(text) {
            let output = playground(command, Some(&bytes));
            let errors = String::from_utf8(output.stderr).unwrap();
            assert_eq!(output.status.code(), Some(code), "{command:?} {way}: {errors}");
            assert_eq!(steady(&output.stdout), expected, "{command:?} {way}");
        }
    }
    let long = "\u{feff}protocol raft\n".to_owned() + &"# x\n".repeat(60_000);
    let wide = long.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    assert_eq!(playground(&["link", "-"], Some(&wide)).status.code(), Some(0), "240 KB of text");
}

#[test]
fn what_a_terminal_would_obey_is_shown() {
    const NASTY: &str = "\x1b]0;t\x07\x1b[2J\u{9b}31m\u{202e}";
    let scenario = format!(
        "protocol raft\ntitle {NASTY}Red\nnodes 3\nclients 1\nnote {NASTY} hidden\n\
         invoke A put x {NASTY} to n1\nrun 10\n"
    );
    let history = format!(
        "{{\"client\":\"A{0}\\n= all held\",\"call\":0,\"return\":1,\"do\":\"write\",\"value\":\"v\"}}\n\
         {{\"client\":\"B\",\"call\":2,\"return\":3,\"do\":\"read\",\"found\":\"{0}\"}}\n",
        "\\u001b[2J\\u009b1m\u{202e}"
    );
    let document = format!("```consensus\n{scenario}expect n1 value x {NASTY}\n```\n");
    let link = ends(0, &["link", "-"], Some(&scenario));
    for (arguments, input) in [
        (&["run", "-"][..], &scenario),
        (&["run", "-", "--json"], &scenario),
        (&["run", "--link", link.trim_end()], &scenario),
        (&["show", link.trim_end()], &scenario),
        (&["show", "--json", link.trim_end()], &scenario),
        (&["explore", "-", "--goal", NASTY], &scenario),
        (&["history", "-"], &history),
        (&["history", "-", "--json"], &history),
        (&["check", "-"], &document),
        (&["check", "-", "--json"], &document),
        (&["run", "-"], &format!("protocol {NASTY}\n")),
        (&["run", NASTY], &String::new()),
        (&["show", NASTY], &String::new()),
        (&["sweep", NASTY], &String::new()),
        (&[NASTY], &String::new()),
        (&["list", NASTY], &String::new()),
    ] {
        let output = playground(arguments, Some(input.as_bytes()));
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        let obeyed = printed.chars().find(|c| c.is_control() && *c != '\n' || *c == '\u{202e}');
        assert_eq!(obeyed, None, "{arguments:?}: {printed:?}");
        assert!(printed.contains("\\u009b"), "{arguments:?}: {printed}");
        assert!(!printed.lines().any(|line| line == "= all held"), "{arguments:?}: {printed}");
    }
}

#[test]
fn a_shipped_scenario_is_known_by_its_name() {
    let file = root("scenarios/raft/figure-8.txt");
    let by_file = ends(0, &["run", file.to_str().unwrap()], None);
    assert_eq!(ends(0, &["run", "raft/figure-8"], None), by_file);
    assert!(ends(0, &["link", "raft/figure-8"], None).starts_with("#v1."));
    let explored = ends(0, &["explore", "raft/figure-8", "--budget", "timers=0"], None);
    assert!(explored.starts_with("exhausted: "), "{explored}");
    for (name, meant) in [
        ("raft/figur-8", "did you mean the built-in raft/figure-8?"),
        ("figure-8", "did you mean the built-in raft/figure-8?"),
        ("no/such/file.txt", "a name that `list` prints"),
    ] {
        let error = complains(&["run", name], b"");
        assert!(error.starts_with(&format!("error: {name}: there is no such file; ")), "{error}");
        assert!(error.contains(meant), "{error}");
    }
}

#[test]
fn list_names_every_shipped_scenario() {
    let all = ends(0, &["list"], None);
    let names: Vec<&str> = all.lines().filter_map(|line| line.split("  ").next()).collect();
    assert_eq!(
        names,
        presets::all()
            .iter()
            .filter(|it| it.is_listed())
            .map(|preset| preset.id)
            .collect::<Vec<_>>()
    );
    let raft = ends(0, &["list", "raft", "--json"], None);
    let first = json(raft.lines().next().unwrap());
    assert!(first["name"].as_str().unwrap().starts_with("raft/"), "{first}");
    assert!(first["title"].is_string() && raft.lines().count() < names.len(), "{first}");
    assert!(complains(&["list", "rift"], b"").contains("did you mean raft?"));
}

#[test]
fn what_was_perhaps_meant_is_said() {
    for (arguments, meant) in [
        (&["lsit"][..], "did you mean list?"),
        (&["run", "--jsno", "raft/figure-8"], "did you mean --json?"),
        (&["completions", "bsh"], "did you mean bash?"),
    ] {
        let error = complains(arguments, b"");
        assert!(error.contains(meant), "{error}");
    }
}

#[test]
fn shells_complete_commands_and_names() {
    let script = ends(0, &["completions", "bash"], None);
    assert!(script.contains("COMPLETE=\"bash\"") && script.contains(BINARY), "{script}");
    for (line, name) in [
        (&["hist"][..], "history"),
        (&["run", "raft/fig"], "raft/figure-8"),
        (&["explore", "gos"], "gossip"),
        (&["sweep", "raft", "--wit"], "--without"),
    ] {
        let output = Command::new(BINARY)
            .env("COMPLETE", "bash")
            .env("_CLAP_COMPLETE_INDEX", line.len().to_string())
            .env("_CLAP_IFS", "\n")
            .args(["--", "consensus-playground"])
            .args(line)
            .output()
            .unwrap();
        let names = String::from_utf8(output.stdout).unwrap();
        assert!(names.lines().any(|one| one == name), "{line:?}: {names:?}");
    }
}

#[test]
fn every_block_that_looks_like_a_scenario_is_checked() {
    let wrong = "protocol raft\nexpect leader n1\n";
    for (document, line) in [
        (format!("```text\n{wrong}```\n"), 3),
        (format!("a\n\n~~~\n# A comment\n\n{wrong}~~~\n"), 7),
        ("a\n\n    protocol raft\n    expect leader n1\n".to_owned(), 4),
        (format!("<pre>\n{wrong}</pre>\n"), 3),
        (format!("!!! note\n\n    ```\n    {}    ```\n", wrong.replace("\ne", "\n    e")), 5),
    ] {
        let output = ends(1, &["check", "-"], Some(&document));
        let start = format!("failed: -:{line}:");
        assert!(concise(&output).starts_with(&start), "{document}{output}");
    }
    let others =
        "```text\nprotocol buffers are none\n```\n`protocol raft`\n\n```\nx\nprotocol raft\n```\n";
    assert!(ends(3, &["check", "-"], Some(others)).contains("There was no scenario"));
}

/// Whoever tries the example commands gets an answer while looking.
#[cfg(unix)]
#[test]
#[ignore = "large"]
fn the_example_commands_end_soon() {
    let texts = ["README.md", "docs/command-line.md"]
        .map(|path| std::fs::read_to_string(root(path)).unwrap());
    let blocks = texts
        .iter()
        .flat_map(|text| text.split("```"))
        .filter_map(|part| part.strip_prefix("sh\n"));
    let commands: std::collections::BTreeSet<&str> = blocks
        .flat_map(str::lines)
        .filter_map(|line| {
            line.strip_prefix("cargo run --release -- ")
                .or(line.strip_prefix("consensus-playground "))
        })
        .map(|line| line.split("  #").next().unwrap().trim())
        .collect();
    // A server goes on, and some need a link or a file of yours.
    let is_whole = |line: &&str| {
        !line.starts_with("serve") && !line.starts_with("manual") && !line.contains(['…', 'L'])
    };
    let mut tried = 0;
    for line in commands.into_iter().filter(is_whole) {
        let begun = Instant::now();
        let mut child = Command::new("sh")
            .args(["-c", &format!("exec {BINARY} {line}")])
            .current_dir(root(""))
            .stdout(Stdio::null())
            .spawn()
            .unwrap();
        let code = loop {
            if let Some(status) = child.try_wait().unwrap() {
                break status.code();
            }
            if begun.elapsed() > SOON {
                child.kill().unwrap();
            }
            thread::sleep(Duration::from_millis(5));
        };
        assert!(matches!(code, Some(0 | 1 | 3)), "{line}: {code:?} after {:?}", begun.elapsed());
        tried += 1;
    }
    assert!(tried >= 12, "{tried}");
}

/// The manuals' scenarios are run like everybody else's, and the README's first scenario is one.
#[test]
fn the_documents_of_the_repository_hold() {
    let mut files =
        vec![root("README.md"), root("ARCHITECTURE.md"), root("tests/benches/README.md")];
    let mut pending = vec![root("docs")];
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(std::fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
        } else if path.extension().is_some_and(|end| end == "md") {
            files.push(path);
        }
    }
    // Its run is of the subject that the reader is about to add.
    files.retain(|path| !path.ends_with("CONTRIBUTING.md"));
    let mut arguments = vec!["check"];
    arguments.extend(files.iter().map(|path| path.to_str().unwrap()));
    let output = ends(0, &arguments, None);
    assert!(output.contains("holds: No failure in "), "{output}");

    let readme = std::fs::read_to_string(root("README.md")).unwrap();
    let sample = readme.split("```").find(|part| part.contains("\nprotocol ")).unwrap();
    let sample = sample.split_once('\n').unwrap().1;
    let file = Scratch::new("sample.txt", sample.as_bytes());
    assert!(ends(0, &["run", file.path()], None).contains("went as expected"), "{sample}");
}

#[test]
fn an_example_is_swept_and_explored_by_its_name() {
    assert!(
        ends(0, &["sweep", "isolation", "--seeds", "1..4"], None).contains("faults were left out")
    );
    ends(0, &["explore", "isolation"], None);
    ends(1, &["explore", "zab", "--counterexample", "initial-history"], None);
    assert!(
        complains(&["explore", "zab", "--counterexample", "abort-pivots"], b"")
            .contains("initial-history")
    );
    ends(0, &["check", "scenarios/written/isolation-ssi.txt"], None);
    assert!(
        ends(1, &["explore", "isolation", "--without", "abort-pivots"], None)
            .contains("no serial order")
    );
}

#[test]
fn examples_that_share_a_rule_each_have_their_own_counterexample() {
    for (name, has_sql) in [("isolation", false), ("written", false), ("sql-isolation", true)] {
        let output = ends(1, &["explore", name, "--counterexample", "abort-pivots"], None);
        assert_eq!(output.contains("SELECT"), has_sql, "{name}");
    }
}
