//! No command loses a file or its own output.

use crate::common::scratch::Folder;

const VIOLATED: &str = include_str!("../../scenarios/paxos/late-accept-without-the-rule.txt");
const HISTORY: &str = include_str!("../stored/files/stale.jsonl");
/// Each command that writes a file, up to the path, and the file that it reads.
const WRITERS: [(&str, &str); 3] = [
    ("$P run run.txt -q --history", "run.txt"),
    ("$P why run.txt -q --futures 5 --svg", "run.txt"),
    ("$P history h.jsonl -q --html", "h.jsonl"),
];

fn folder() -> Folder {
    Folder::with(&[
        ("run.txt", VIOLATED),
        ("h.jsonl", HISTORY),
        ("notes.html", "<!doctype html>\n<p>My notes"),
        ("logo.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"></svg>"),
        ("jepsen.edn", "{:type :invoke, :f :read, :value nil, :process 0}\n"),
        ("empty", ""),
    ])
}

fn contents(folder: &Folder) -> String {
    folder.shell("ls -A; cat *").1
}

#[test]
fn a_path_that_would_lose_something_is_refused_before_the_work() {
    for (command, input) in WRITERS {
        let folder = folder();
        folder.shell(&format!("ln -s {input} soft; ln {input} hard; mkdir sub"));
        let before = contents(&folder);
        for (path, reason) in [
            (input, "is an input"),
            (&format!("sub/../{input}"), "is an input"),
            ("soft", "is an input"),
            ("hard", "is an input"),
            ("notes.html", "holds a document"),
            ("logo.svg", "would be replaced"),
            ("jepsen.edn", "holds a history from another program"),
            ("missing/out", "there is no such folder"),
            ("sub", "found a folder"),
            ("new/", "found a folder"),
            ("empty >>empty", "standard output goes to the same file"),
        ] {
            let (status, printed, errors) = folder.shell(&format!("{command} {path}"));
            assert_eq!((status, &*printed), (2, ""), "{command} {path}");
            assert!(errors.contains(reason), "{command} {path}: {errors}");
        }
        let (_, _, errors) =
            folder.shell(&format!("{} {input} <{input}", command.replace(input, "-")));
        assert!(errors.contains("is an input"), "{command}: {errors}");
        assert_eq!(contents(&folder), before);
    }
}

#[test]
fn standard_output_gets_the_file_and_nothing_else() {
    for (command, _) in WRITERS {
        let folder = folder();
        let (_, verdict, _) = folder.shell(&format!("{command} out"));
        let (_, printed, errors) = folder.shell(&format!("{command} -"));
        assert_eq!((printed, errors), (folder.shell("cat out").1, verdict), "{command}");
    }
    let (status, _, errors) = folder().shell("$P nodes --record - --history - -- cat");
    assert!(status == 2 && errors.contains("writes to standard output"), "{errors}");
}

#[test]
fn an_earlier_output_is_replaced_and_keeps_its_links_and_permissions() {
    for (command, _) in WRITERS {
        let folder = folder();
        let line = format!(
            "ln -s out link; {command} link; chmod 640 out; echo >>out; {command} link; {command} empty; \
             test -L link && stat -c %a out"
        );
        let (_, printed, errors) = folder.shell(&line);
        assert!(errors.is_empty() && printed.ends_with("\n640\n"), "{command}: {printed}{errors}");
        assert!(!folder.read("out").is_empty() && folder.read("out") == folder.read("empty"));
        folder.shell(&format!("{command} /dev/stdout >printed"));
        assert!(folder.read("printed").contains(&folder.read("out")), "{command}");
    }
}

#[test]
fn a_command_that_fails_leaves_the_earlier_output() {
    for (command, input) in WRITERS {
        let folder = folder();
        folder.shell(&format!("{command} out"));
        let before = contents(&folder);
        for failing in
            [command.replace(input, "missing"), format!("trap '' XFSZ; ulimit -f 0; {command}")]
        {
            assert_eq!(folder.shell(&format!("{failing} out")).0, 2, "{failing}");
            assert_eq!(contents(&folder), before, "{failing}");
        }
    }
}

#[test]
fn a_full_disk_is_an_error_and_a_closed_pipe_is_silent() {
    let folder =
        Folder::with(&[("task.py", include_str!("../stored/files/task.py")), ("h.jsonl", HISTORY)]);
    folder.shell("mkfifo pipe");
    for (arguments, status) in [
        ("--help", 0),
        ("--version", 0),
        ("completions bash", 0),
        ("link raft/figure-8", 0),
        ("run raft/figure-8 --json", 0),
        ("check --task task.py task.py --csv --time-limit 300", 0),
        ("history h.jsonl", 1),
    ] {
        let (found, _, errors) = folder.shell(&format!("$P {arguments} >/dev/full"));
        assert!(
            found == 2 && errors.contains("standard output: No space left"),
            "{arguments}: {errors}"
        );
        let closed = folder.shell(&format!("exec 3<>pipe 4>pipe 3<&-; $P {arguments} >&4"));
        assert_eq!((closed.0, &*closed.2), (status, ""), "{arguments}");
    }
    let (status, _, errors) = folder.shell("$P run raft/figure-8 --history /dev/full");
    assert!(status == 2 && errors.contains("--history /dev/full: could not write"), "{errors}");
}

#[test]
fn a_history_or_a_recording_that_the_user_wrote_or_edited_stays() {
    let history = "$P run run.txt -q --history out";
    let record = "$P nodes --record out -- cat";
    let own = r#"{"history":1,"object":"kv"}\n{"client":"A","call":0,"return":3,"do":"read"}\n"#;
    for (preparation, command) in [
        (format!("printf '{own}' >out"), history),
        (format!("printf '{own}' >out"), "$P nodes -w lin-kv --history out -- cat"),
        (format!(r#"{history}; echo '{{"client":"Z","call":9,"do":"read"}}' >>out"#), history),
        (r#"echo '{"trace":1,"nodes":["a"]}' >out"#.to_owned(), record),
        (r#"echo '{"trace":1,"nodes":["a"],"seed":0,"source":"ShiViz"}' >out"#.to_owned(), record),
    ] {
        let folder = folder();
        folder.shell(&preparation);
        let before = folder.read("out");
        let (status, _, errors) = folder.shell(command);
        assert!(status == 2 && errors.contains("may be yours"), "{preparation}: {errors}");
        assert_eq!(folder.read("out"), before);
    }
}

#[test]
fn a_history_is_replaced_by_another_run_or_without_a_checksum_by_the_same() {
    for line in [
        "$P run abd/new-old-inversion -q --history out; sed -i 's/$/\\r/' out",
        "$P run run.txt -q --history out; sed -i 's/,\"checksum\":\"[0-9a-f]*\"//' out",
    ] {
        let (_, _, errors) = folder().shell(&format!("{line}; $P run run.txt -q --history out"));
        assert_eq!(errors, "", "{line}");
    }
}

#[test]
fn the_checksum_of_a_written_history_is_no_omission() {
    let (_, printed, _) = folder().shell("$P run run.txt -q --history out; $P history out");
    assert!(printed.contains("linearizable") && !printed.contains("checksum"), "{printed}");
}
