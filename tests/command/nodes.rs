//! `nodes`, `test` and `trace` as people call them. `crates/programs` tests what programs do.
#![cfg(unix)]

use crate::common::command::{complains, ends, lacks_node};
use crate::common::scratch::Scratch;

#[test]
fn a_run_is_recorded_and_printed() {
    if lacks_node("recording a program") {
        return;
    }
    let record = Scratch::new("run.jsonl", b"");
    let program = ["--", "node", "examples/nodes/javascript/echo.mjs"];
    let options = ["nodes", "-w", "echo", "--time-limit", "1", "--record", record.path()];
    let output = ends(0, &[&options[..], &program[..]].concat(), None);
    assert!(output.contains("\nholds: All "), "{output}");
    let printed = ends(0, &["trace", record.path()], None);
    assert!(printed.contains("c1 -> n0 {") && printed.contains("holds: All "), "{printed}");
    assert!(ends(0, &["trace", record.path(), "--mermaid"], None).starts_with("sequenceDiagram\n"));
}

#[test]
fn the_exit_code_tells_a_failure_from_bad_input() {
    let output =
        ends(1, &["nodes", "-w", "echo", "--", "sh", "-c", "echo my last words >&2; exit 7"], None);
    assert!(output.ends_with("violated: n0 ended with exit code 7.\n"), "{output}");
    assert!(output.contains("  | my last words\n"), "{output}");
    assert!(complains(&["nodes", "-w", "echo"], b"").contains("expected a program after `--`"));
    let missing = complains(&["nodes", "-w", "echo", "--", "/no/such/program"], b"");
    assert!(missing.starts_with("error: /no/such/program cannot be started: "), "{missing}");
}

#[test]
fn under_the_name_maelstrom_it_takes_maelstroms_command_line() {
    if lacks_node("Maelstrom's command line") {
        return;
    }
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("as-maelstrom");
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    let maelstrom = folder.join("maelstrom");
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_consensus-playground"), &maelstrom).unwrap();
    let line = "test -w echo --bin node examples/nodes/javascript/echo.mjs --nodes n1 --time-limit 60 \
        --time-limit 0.5 --log-stderr";
    let output = std::process::Command::new(maelstrom).args(line.split(' ')).output().unwrap();
    let printed = String::from_utf8(output.stdout).unwrap();
    assert_eq!(output.status.code(), Some(0), "{printed}");
    assert!(
        printed.contains("holds: All ") && printed.ends_with("Everything looks good!\n"),
        "{printed}"
    );
    assert!(complains(&["test", "-w", "echo"], b"").contains("--bin"));
}

#[test]
fn a_trace_of_etcd_is_judged() {
    let leader = |node: u8| {
        let event = serde_json::json!({ "name": "BecomeLeader", "nid": node.to_string(),
            "role": "StateLeader", "state": { "term": 2, "commit": 0 }, "log": 0 });
        format!("{{\"event\":{event}}}\n")
    };
    let one = Scratch::new("one.ndjson", leader(1).as_bytes());
    assert!(ends(0, &["trace", one.path()], None).contains("violates none of the five properties"));
    let two = Scratch::new("two.ndjson", (leader(1) + &leader(2)).as_bytes());
    assert!(
        ends(1, &["trace", two.path()], None)
            .contains("violated: Election Safety is violated on line 2")
    );
}

#[test]
fn a_scenario_is_a_sequence_diagram() {
    let steps = "protocol raft\nnodes 3\npace by-hand\nwithout pre-vote\ntimeout n1 election\n\
        deliver n1->n2\ndrop n1->n3\n";
    let file = Scratch::new("votes.txt", steps.as_bytes());
    let diagram = ends(0, &["run", file.path(), "--mermaid"], None);
    let rows: Vec<&str> = diagram.lines().skip(4).map(str::trim).collect();
    assert_eq!(
        rows,
        ["Note over p0,p2: timeout n1 election", "p0->>p1: RequestVote", "p0--xp2: RequestVote"]
    );
}
