//! `nodes`, `test` and `trace` lose no file, leave no process, and place the errors in their inputs.
#![cfg(unix)]

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use crate::common::command::{ends, json};
use crate::common::scratch::unused_path;

/// An echo node, which returns each request with its addresses swapped.
const ECHO: &str = r#"#!/bin/sh
while read -r line; do
  printf '%s\n' "$line" | sed -e 's/"dest"/"to"/; s/"src"/"dest"/; s/"to"/"src"/' \
    -e 's/"msg_id"/"in_reply_to"/; s/"type":"[a-z]*/&_ok/'
done
"#;
const RUN: &str = "nodes -w echo --time-limit 0";

/// A working folder with the program `echo.sh`.
struct Folder(PathBuf);

impl Folder {
    fn new() -> Self {
        let folder = Folder(unused_path("nodes"));
        fs::create_dir_all(&folder.0).unwrap();
        folder.write("echo.sh", ECHO);
        folder
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        fs::write(self.0.join(name), content).unwrap();
        fs::set_permissions(self.0.join(name), fs::Permissions::from_mode(0o755)).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap()
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_consensus-playground"));
        command.args(line.split(' ')).current_dir(&self.0);
        command
    }

    /// Checks the status and looks for the words in both streams; standard output.
    #[track_caller]
    fn expect(&self, status: i32, line: &str, words: &str) -> String {
        let output = self.command(line).output().unwrap();
        let printed = String::from_utf8(output.stdout).unwrap();
        let all = printed.clone() + &String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(status) && all.contains(words), "{line}\n{all}");
        printed
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
fn a_harmful_or_impossible_output_is_refused_before_any_work() {
    let folder = Folder::new();
    folder.write("steps", "run 1");
    folder.write("names", "a b");
    symlink("echo.sh", folder.0.join("link")).unwrap();
    for (line, words) in [
        ("nodes --record echo.sh -- sh echo.sh", "is an input"),
        ("nodes --live --no-open --record link --bin echo.sh", "is an input"),
        ("nodes --record names -- sh echo.sh --peers=names", "is an input"),
        ("nodes --play steps --history steps --bin echo.sh", "is an input"),
        ("test --nodes-file names --record names --bin echo.sh", "is an input"),
        ("nodes --record names --bin echo.sh", "would be replaced"),
        ("nodes --record new --history ./new --bin echo.sh", "the same file"),
        ("test --history missing/new --bin echo.sh", "no such folder"),
        ("test -w echo --record new --history other --bin echo.sh", "echo writes no history"),
    ] {
        assert_eq!(folder.expect(2, line, words), "");
    }
    assert_eq!(["echo.sh", "steps", "names"].map(|it| folder.read(it)), [ECHO, "run 1", "a b"]);
    assert_eq!(fs::read_dir(&folder.0).unwrap().count(), 4);
}

#[test]
fn only_a_program_that_starts_replaces_earlier_outputs() {
    let folder = Folder::new();
    let line = |rest: &str| format!("nodes --nodes 1 --record run --history history {rest}");
    let outputs = || [folder.read("run"), folder.read("history")];
    folder.expect(1, &line("-- false"), "violated: n0 ended with exit code 1.");
    folder.write("history", folder.read("history") + "\n");
    let first = outputs();
    folder.expect(1, &line("-- sh echo.sh"), "violated: n0 answered");
    let second = outputs();
    assert!(first[0] != second[0] && first[1] != second[1]);
    folder.expect(2, &line("-- pyhton3 echo.py"), "is not in PATH");
    folder.expect(1, &line("-- sh missing.sh"), "note: run was not replaced");
    assert_eq!(outputs(), second);
}

#[test]
fn a_missing_interpreter_is_named() {
    let folder = Folder::new();
    for (first_line, words) in [
        ("#!/no/python\n", "its interpreter /no/python"),
        ("#!/usr/bin/env pyhton3\n", "its interpreter pyhton3"),
        ("#! /usr/bin/env -S pyhton3 -u\n", "its interpreter pyhton3"),
        ("#!/bin/sh\r\n", "a carriage return follows its interpreter /bin/sh"),
    ] {
        folder.write("node", first_line);
        folder.expect(2, "test --bin node", words);
    }
}

#[test]
#[cfg(target_os = "linux")]
fn a_full_disk_does_not_hide_the_verdict() {
    let line = format!("{RUN} -q --record /dev/full -- sh echo.sh");
    let printed = Folder::new().expect(2, &line, "--record /dev/full: could not write");
    assert_eq!(printed, "holds: The only answer repeats its request.\n");
}

#[test]
fn a_signal_keeps_the_recording_and_ends_paused_nodes_with_their_children() {
    // Not HUP: under `nohup`, the command inherits that it is ignored.
    for signal in ["INT", "TERM", "KILL"] {
        let folder = Folder::new();
        let pipe = folder.0.join("pipe");
        assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
        let child = "trap '' HUP INT TERM; exec 3>\"$PIPE\"; (sleep 60; echo survived >&3) &";
        folder.write("parent.sh", format!("{child}\n{ECHO}"));
        folder.write("steps", "pause n0\nnote ready\nrun 60000");
        let mut command =
            folder.command("nodes -w echo --nodes 2 --play steps --record run -- sh parent.sh");
        let mut host = command.env("PIPE", &pipe).stdout(Stdio::piped()).spawn().unwrap();
        let mut pipe = fs::File::open(pipe).unwrap();
        let mut lines = BufReader::new(host.stdout.take().unwrap()).lines();
        assert!(lines.any(|line| line.unwrap().contains("note ready")));
        let kill = format!("kill -s {signal} {}", host.id());
        assert!(Command::new("sh").args(["-c", &kill]).status().unwrap().success());
        assert!(!host.wait().unwrap().success());
        // The pipe ends when the last process that holds it has ended.
        assert_eq!(pipe.read(&mut [0]).unwrap(), 0, "{signal}");
        folder.expect(3, "trace run", "> note ready\ninconclusive: ");
    }
}

#[test]
fn a_recording_has_the_conclusion_of_its_run_however_it_is_read() {
    let folder = Folder::new();
    let run = json(&folder.expect(0, &format!("{RUN} --json --record run -- sh echo.sh"), ""));
    assert_eq!(run["conclusion"]["verdict"], "holds");
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packed.write_all(folder.read("run").as_bytes()).unwrap();
    folder.write("run.gz", packed.finish().unwrap());
    let converted = folder.expect(0, "trace run.gz --json", "");
    assert_eq!(json(converted.lines().next().unwrap())["conclusion"], run["conclusion"]);
    assert_eq!(ends(0, &["trace", "-", "--json"], Some(&converted)), converted);
}

#[test]
fn an_error_in_an_input_has_its_position_or_names_the_right_command() {
    let folder = Folder::new();
    let play = "nodes -w echo --play input -- sh echo.sh";
    for (content, line, words) in [
        ("run 1\ncrash n9", play, "input:2:7"),
        ("run 1\n  lose-disk n0", play, "input:2:3"),
        ("a\nb c1", "test --nodes-file input --bin false", "input:2:3"),
        ("{\"trace\":1,\"nodes\":[]}\n{\"at\":x}\n", "trace input", "input:2:7"),
        ("{\"trace\":1,\"nodes\":[]}\n", play, "consensus-playground trace`"),
        ("protocol raft\n", "trace input", "consensus-playground run`"),
    ] {
        folder.write("input", content);
        folder.expect(2, line, words);
    }
}

#[test]
fn steps_whose_partition_cuts_nothing_are_inconclusive() {
    let arguments = ["nodes", "-w", "echo", "--play", "-", "--", "sh", "-c", ECHO];
    let printed = ends(3, &arguments, Some("partition n0"));
    assert!(printed.ends_with("separate no two nodes.\n"), "{printed}");
}

#[test]
fn statistics_need_verbose() {
    let folder = Folder::new();
    folder.expect(0, &format!("{RUN} -v -- sh echo.sh"), "faults injected: 0");
    assert!(
        !folder.expect(0, &format!("{RUN} -- sh echo.sh"), "1 request done").contains("faults")
    );
}
