//! `history` with what lies on people's disks: folders that tests left, and several files at once.

use std::io::Write;
use std::path::PathBuf;

use crate::common::command::{complains, ends, json, playground};
use crate::common::scratch::unused_path;

/// A folder with files that is gone when it is dropped.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str, files: &[(&str, &str)]) -> Folder {
        let path = unused_path(name);
        for (file, text) in files {
            let file = path.join(file);
            std::fs::create_dir_all(file.parent().unwrap()).unwrap();
            std::fs::write(file, text).unwrap();
        }
        Folder(path)
    }

    fn path(&self, inner: &str) -> String {
        self.0.join(inner).to_str().unwrap().trim_end_matches('/').to_owned()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

/// A value that one process writes and another reads.
fn passed(written: u32, read: u32) -> String {
    format!(
        "{{:process 0, :type :invoke, :f :write, :value {written}}}\n\
         {{:process 0, :type :ok, :f :write, :value {written}}}\n\
         {{:process 1, :type :invoke, :f :read, :value nil}}\n\
         {{:process 1, :type :ok, :f :read, :value {read}}}\n"
    )
}

#[test]
fn the_history_of_a_stored_run_is_taken_and_named() {
    let (good, bad) = (passed(1, 1), passed(1, 2));
    let log =
        "INFO [2018-02-04 22:13:53,085] jepsen worker 0 - jepsen.util 0\t:invoke\t:read\tnil\n";
    let store = Folder::new(
        "store",
        &[
            ("etcd/20230101T000000/history.edn", &bad),
            ("etcd/20240101T000000/results.edn", "{:valid? true}"),
            ("etcd/20240101T000000/jepsen.log", log),
            ("etcd/20240101T000000/history.edn", &good),
            ("etcd/20240101T000000/independent/0/history.edn", &bad),
        ],
    );
    let taken = store.path("etcd/20240101T000000/history.edn");
    for folder in ["", "etcd", "etcd/20240101T000000", "etcd/20240101T000000/"] {
        let output = ends(0, &["history", &store.path(folder)], None);
        assert!(output.starts_with(&format!("{taken}: linearizable.\n")), "{folder}: {output}");
    }
    let nothing = Folder::new("nothing", &[("results.edn", "{:valid? true}")]);
    let error = complains(&["history", &nothing.path("")], b"");
    assert!(error.contains("expected a folder with history.edn, "), "{error}");
}

/// A read of a key by a client of etcd's robustness tests, or a write that makes the second revision.
fn operation(client: u32, call: u32, value: &str, is_write: bool) -> String {
    let pair = format!("\"Key\":\"x\",\"Value\":{{\"Value\":\"{value}\"}}");
    let (input, output) = if is_write {
        let step = format!("{{\"Type\":\"put-operation\",\"Put\":{{{pair}}}}}");
        (
            format!("\"Type\":\"txn\",\"Txn\":{{\"OperationsOnSuccess\":[{step}]}}"),
            "\"Txn\":{\"Results\":[{}]}".to_owned(),
        )
    } else {
        (
            "\"Type\":\"range\",\"Range\":{\"Start\":\"x\"}".to_owned(),
            format!("\"Range\":{{\"KVs\":[{{{pair},\"ModRevision\":2}}],\"Count\":1}}"),
        )
    };
    format!(
        "{{\n\"ClientId\": {client}, \"Input\": {{{input}}},\n\"Call\": {call},\n\
         \"Output\": {{{output}, \"Revision\": 2}},\n\"Return\": {}}}\n",
        call + 5
    )
}

#[test]
fn the_clients_of_a_run_are_one_history() {
    let run = |read: &str| {
        let writer = operation(0, 10, "a", true);
        let reader = operation(1, 20, "a", false) + &operation(1, 30, read, false);
        let name = format!("run-{read}");
        let files = [("client-1/operations.json", &*writer), ("client-2/operations.json", &reader)];
        Folder::new(&name, &files)
    };
    let (good, bad) = (run("a"), run("b"));
    let both = [good.path("client-1/operations.json"), good.path("client-2/operations.json")];
    for files in [&[good.path("")][..], &both, &both[1..]] {
        let files = files.iter().map(|file| &**file);
        let arguments: Vec<&str> = std::iter::once("history").chain(files).collect();
        let output = ends(0, &arguments, None);
        let name = good.path("client-*/operations.json");
        assert!(output.starts_with(&format!("{name}: linearizable.\n  3 operations")), "{output}");
        assert_eq!(output.lines().count(), 3, "{output}");
    }
    let reader = bad.path("client-2/operations.json");
    let output = ends(1, &["history", &bad.path("")], None);
    assert!(output.contains(&format!("    {reader}, line 6: client 1: read x → b\n")), "{output}");
    let value = json(&ends(1, &["history", "--json", &bad.path("")], None));
    let culprit = &value["verdicts"][0]["culprits"][0];
    assert_eq!((&culprit["file"], &culprit["line"]), (&reader.into(), &6.into()));
}

#[test]
fn each_file_has_its_verdict_or_its_error() {
    let files = Folder::new(
        "several",
        &[("good.edn", &passed(1, 1)), ("bad.edn", &passed(1, 2)), ("notes.md", "\nNotes\n")],
    );
    let names = ["good.edn", "notes.md", "bad.edn", "none.edn"].map(|name| files.path(name));
    let arguments = ["history", "--json", &names[0], &names[1], &names[2], &names[3]];
    let output = playground(&arguments, None);
    assert_eq!(output.status.code(), Some(2));
    let told = String::from_utf8(output.stdout).unwrap();
    let told: Vec<_> = told.lines().map(json).collect();
    assert_eq!(told.iter().map(|one| one["file"].as_str().unwrap()).collect::<Vec<_>>(), names);
    assert_eq!(told[0]["verdicts"][0]["holds"], true);
    assert!(told[1]["error"].as_str().unwrap().contains("notes.md: expected a history"));
    assert_eq!(told[2]["verdicts"][0]["holds"], false);
    assert!(told[3]["error"].as_str().unwrap().contains("there is no such file"));
}

#[test]
fn the_page_of_a_verdict_draws_the_circle_of_transactions() {
    let skew = include_str!("../history_files/write-skew.edn");
    let page = Folder::new("page", &[("skew.edn", skew)]);
    let (file, html) = (page.path("skew.edn"), page.path("skew.html"));
    ends(1, &["history", &file, "--consistency-model", "serializable", "--html", &html], None);
    let html = std::fs::read_to_string(html).unwrap();
    let cycle = html.lines().find(|line| line.starts_with("<div class=\"cycle\">")).unwrap();
    assert_eq!(cycle.matches("class=\"card\"").count(), 2, "{cycle}");
    for part in [
        ">line 2</b> <span data-say>client 1</span>",
        ">key y</span> <b>read []</b>",
        ">client 0 read x before client 1 wrote it<",
        ">client 1 read y before client 0 wrote it<",
    ] {
        assert!(cycle.contains(part), "{part}: {cycle}");
    }
    assert!(html.contains("G2-item (write skew) excludes "), "{html}");
}

/// A long history of one register, in which one read is late, is judged by all models of sessions within
/// little more memory than it takes to start.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "large"]
fn a_long_history_keeps_within_the_memory_that_it_may_take() {
    const OPERATIONS: u32 = 30_000;
    let mut lines = String::new();
    for number in 0..OPERATIONS {
        let (client, call) = (number % 3, number * 2);
        let told = match number % 2 {
            0 => format!("\"do\":\"write\",\"value\":{number}"),
            _ if number == OPERATIONS - 1 => "\"do\":\"read\",\"found\":100".to_owned(),
            _ => format!("\"do\":\"read\",\"found\":{}", number - 1),
        };
        let times = format!("\"client\":{client},\"call\":{call},\"return\":{}", call + 1);
        lines += &format!("{{{times},{told}}}\n");
    }
    let files = Folder::new("long", &[("long.jsonl", &lines)]);
    let models = "linearizable,sequential,causal,pram,read-your-writes,monotonic-reads,\
                  monotonic-writes,writes-follow-reads,serializable";
    let output = std::process::Command::new("sh")
        .args([
            "-c",
            "ulimit -v 250000 && exec \"$0\" history \"$1\" --memory-limit 16 --consistency-model \"$2\"",
        ])
        .args([env!("CARGO_BIN_EXE_consensus-playground"), &files.path("long.jsonl"), models])
        .output()
        .unwrap();
    let told = String::from_utf8(output.stdout).unwrap();
    assert_eq!(output.status.code(), Some(1), "{told}{}", String::from_utf8_lossy(&output.stderr));
    let is_broken =
        |model: &str| told.contains(&format!(": not {model}: client 2 read 100 after "));
    assert!(["linearizable", "sequential", "causal", "pram"].into_iter().all(is_broken), "{told}");
}

#[test]
fn a_test_is_passed_or_failed_by_its_name() {
    for (read, status, words) in
        [(1, 0, "passes the counter test."), (2, 1, "fails the counter test: ")]
    {
        let folder =
            Folder::new("counter", &[("history.edn", &passed(1, read).replace(":write", ":add"))]);
        let output = ends(status, &["history", "--model", "counter", &folder.path("")], None);
        assert!(output.contains(words), "{output}");
    }
}

#[test]
fn a_verdict_names_what_does_hold_and_needs_evidence() {
    let skew = Some(include_str!("../history_files/write-skew.edn"));
    let output = ends(1, &["history", "-", "--consistency-model", "repeatable-read"], skew);
    assert!(output.contains("  snapshot-isolation holds, which is what PostgreSQL"), "{output}");
    let stale = passed(1, 1).replace(":ok, :f :read, :value 1", ":ok, :f :read, :value nil");
    let value = json(&ends(1, &["history", "-", "--json"], Some(&stale)));
    assert_eq!(value["strongest"]["hold"][0], "sequential");
    let failed = passed(1, 1).replace(":ok", ":fail");
    assert_eq!(playground(&["history", "-"], Some(failed.as_bytes())).status.code(), Some(2));
    let error = complains(&["history", "-", "--total-amount", "5"], stale.as_bytes());
    assert!(error.contains("--total-amount is for a test with transfers"), "{error}");
}

#[test]
fn the_size_limit_is_an_option() {
    let files = Folder::new("padded", &[("history.edn", &(passed(1, 1) + &" ".repeat(1 << 20)))]);
    let error = complains(&["history", &files.path(""), "--max-size", "1"], b"");
    assert!(error.contains("at most 1048576 bytes; --max-size raises the limit"), "{error}");
    ends(0, &["history", &files.path(""), "--max-size", "2"], None);
}

#[cfg(target_os = "linux")]
#[test]
fn running_out_of_memory_is_a_message() {
    // Each item takes two bytes in the file, and at least sixteen times as many in memory.
    let text = passed(1, 1).replace(":value nil", &format!(":value [{}]", "1 ".repeat(4 << 20)));
    let files = Folder::new("wide", &[("history.edn", &text)]);
    let output = std::process::Command::new("sh")
        .args(["-c", "ulimit -v 150000 && exec \"$0\" history \"$1\""])
        .args([env!("CARGO_BIN_EXE_consensus-playground"), &files.path("")])
        .output()
        .unwrap();
    let error = String::from_utf8_lossy(&output.stdout);
    assert_eq!(output.status.code(), Some(2), "{error}");
    assert!(error.starts_with("inconclusive: The check ran out of memory"), "{error}");
}

#[test]
fn the_report_replaces_only_an_earlier_report() {
    let text = passed(1, 1);
    let files = Folder::new("report", &[("a.edn", &text), ("run/history.edn", &text)]);
    for (html, input) in [("a.edn", "run"), ("a.edn", "a.edn"), ("run/history.edn", "run")] {
        complains(&["history", "--html", &files.path(html), &files.path(input)], b"");
        assert_eq!(std::fs::read_to_string(files.path(html)).unwrap(), text);
    }
    let html = files.path("report.html");
    ends(0, &["history", "-", "--html", &html], Some(&text));
    ends(1, &["history", "-", "--html", &html], Some(&passed(1, 2)));
    assert!(std::fs::read_to_string(html).unwrap().contains(">Violated: The history is not "));
}

#[test]
fn text_json_and_the_api_have_one_conclusion() {
    for (text, status, verdict) in [
        (passed(1, 1), 0, "holds"),
        (passed(1, 2), 1, "violated"),
        (passed(1, 1).replace(":ok", ":fail"), 2, "inconclusive"),
        ("client,call,return,do\n".to_owned(), 2, "inconclusive"),
        (String::new(), 2, "inconclusive"),
    ] {
        let conclusion = consensus_playground::api::history_conclusion(&text, "causal").unwrap();
        assert_eq!(conclusion.outcome().word(), verdict);
        let run =
            |option| ends(status, &["history", "-", "--model", "causal", option], Some(&text));
        assert_eq!(run("--quiet"), format!("{conclusion}\n"));
        assert!(run("--verbose").ends_with(&format!("\n{conclusion}\n")));
        assert_eq!(json(&run("--json"))["conclusion"], serde_json::json!(conclusion));
    }
}

#[test]
fn a_table_in_a_code_page_may_be_gzipped() {
    for (letter, status) in [(0xe9, 0), (0xe8, 1)] {
        let start = b"client;call;return;do;value;found\r\nA;1;2;write;caf\xe9;\r\nB;3;4;read;;caf";
        let table = [&start[..], &[letter]].concat();
        let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        gzip.write_all(&table).unwrap();
        for bytes in [table, gzip.finish().unwrap()] {
            let output = playground(&["history", "-", "--encoding=windows-1252"], Some(&bytes));
            assert_eq!(output.status.code(), Some(status));
        }
    }
}

#[test]
fn errors_have_a_caret_colour_and_advice() {
    let good = passed(1, 1);
    for (text, option, part) in [
        (&*good.replace(":read", ":jump"), "--color=never", "-:3:33\n"),
        ("{", "--color=always", "\x1b["),
        (&good, "--model=sequential", "did you mean --consistency-model sequential?"),
        ("protocol raft\n", "--color=never", "found a scenario; `consensus-playground run`"),
    ] {
        let output = playground(&["history", "-", option], Some(text.as_bytes()));
        let error = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.code() == Some(2) && error.contains(part), "{error}");
    }
}

#[cfg(target_os = "linux")]
mod stopped {
    use std::io::{BufRead, BufReader, read_to_string};
    use std::process::{Command, Stdio};

    use super::*;

    /// Checks `first`, then `causal` with 20^40 choices of writers. Sends a signal after the first verdict.
    /// The output ends only when the child is gone too.
    fn endless(first: &str, seconds: u32, signal: &str) -> (Option<i32>, String) {
        let rows = ["A,read,,1", "B,read,,2", "A,write,2,", "B,write,1,"];
        let rows = (0..80).map(|turn| format!("{turn},{turn},{}\n", rows[turn % 4]));
        let text = "call,return,client,do,value,found\n".to_owned() + &rows.collect::<String>();
        let folder = Folder::new("endless", &[("history.csv", &text)]);
        let mut command = Command::new("sh")
            .args(["-c", &format!("ulimit -t {seconds} && exec \"$@\""), "sh"])
            .args([env!("CARGO_BIN_EXE_consensus-playground"), "history", &folder.path("")])
            .args([
                "--limit",
                &u64::MAX.to_string(),
                "--consistency-model",
                &format!("{first},causal"),
            ])
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let mut output = BufReader::new(command.stdout.take().unwrap());
        output.read_line(&mut String::new()).unwrap();
        let kill = format!("kill -{signal} {}", command.id());
        assert!(Command::new("sh").args(["-c", &kill]).status().unwrap().success());
        let (sender, rest) = std::sync::mpsc::channel();
        std::thread::spawn(move || sender.send(read_to_string(output).unwrap()));
        let status = command.wait().unwrap().code();
        let rest = rest.recv_timeout(std::time::Duration::from_secs(300)).expect("the child ends");
        (status, rest.lines().last().unwrap_or_default().to_owned())
    }

    #[test]
    fn ctrl_c_gives_the_verdict_so_far() {
        let violated = "violated: The history is not linearizable.";
        assert_eq!(endless("linearizable", 90, "INT"), (Some(1), violated.to_owned()));
        let open = "inconclusive: The check was interrupted.";
        assert_eq!(endless("serializable", 90, "INT"), (Some(2), open.to_owned()));
    }

    #[test]
    fn the_child_ends_with_its_parent() {
        for signal in ["TERM", "KILL"] {
            assert_eq!(endless("serializable", 90, signal).0, None);
        }
    }

    #[test]
    fn a_limit_on_processor_time_is_named() {
        let (status, last) = endless("serializable", 1, "0");
        assert!(status == Some(2) && last.contains("limit on processor time"), "{last}");
    }
}
