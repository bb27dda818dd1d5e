//! The exit statuses, JSON fields and results of the command lines in `commands.txt`.

use std::process::{Command, Output, Stdio};

use serde_json::Value;

use super::{Facts, assert_golden};
use crate::common::command::lacks_node;

/// Fields whose values are words that programs compare.
const KEYWORDS: [&str; 10] = [
    "anomaly",
    "format",
    "guarantee",
    "kind",
    "object",
    "property",
    "result",
    "search",
    "verdict",
    "workload",
];

/// The values that a line keeps, as JSON pointers. Wording, times and counts of states may change.
const VALUES: [&str; 10] = [
    "/clients",
    "/conclusion/verdict",
    "/expectations",
    "/fingerprint",
    "/length",
    "/line",
    "/operations",
    "/property",
    "/shortest",
    "/verdict",
];

/// The lines that a line with `{a,b}` stands for.
fn expanded(line: &str) -> Vec<String> {
    let Some((before, rest)) = line.split_once('{') else { return vec![line.to_owned()] };
    let (choices, after) = rest.split_once('}').unwrap();
    choices.split(',').flat_map(|choice| expanded(&format!("{before}{choice}{after}"))).collect()
}

fn command_lines() -> Vec<String> {
    let lines = include_str!("commands.txt").lines();
    lines.filter(|line| !line.is_empty() && !line.starts_with('#')).flat_map(expanded).collect()
}

fn run(line: &str) -> Output {
    // Lines run at the same time, so each has its own file; but `trace` reads the recording of `nodes`.
    let name = if line.contains("OUT.jsonl") { 0 } else { crc32fast::hash(line.as_bytes()) };
    let out = &format!("{}/interface-{name}", env!("CARGO_TARGET_TMPDIR"));
    // An output does not replace one of another kind.
    let _ = std::fs::remove_file(out);
    Command::new(env!("CARGO_BIN_EXE_consensus-playground"))
        .args(line.split(' ').map(|word| word.replace('~', " ").replace("OUT", out)))
        .stdin(Stdio::null())
        .output()
        .unwrap()
}

/// Runs the lines on every core. Each thread takes every nth line, since neighbours take similar times.
fn run_all(lines: &[String]) -> Vec<(&String, Output)> {
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let share =
        |first| Vec::from_iter(lines.iter().skip(first).step_by(threads).map(|it| (it, run(it))));
    std::thread::scope(|scope| {
        let started = Vec::from_iter((0..threads).map(|first| scope.spawn(move || share(first))));
        started.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    })
}

/// Notes the path and type of every value.
fn add_fields(path: &str, value: &Value, facts: &mut Facts) {
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(word) => {
            if KEYWORDS.iter().any(|name| path.ends_with(&format!(".{name}"))) {
                facts.insert(format!("{path} = {word}"));
            }
            "string"
        }
        Value::Array(items) => {
            items.iter().for_each(|item| add_fields(&format!("{path}[]"), item, facts));
            "array"
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                add_fields(&format!("{path}.{name}"), field, facts);
            }
            "object"
        }
    };
    facts.insert(format!("{path}: {kind}"));
}

#[test]
fn command_lines_keep_their_exit_codes_and_json_fields() {
    let mut present = Facts::new();
    let lacks_node = lacks_node("the commands nodes, render, test and trace");
    let is_checked = |line: &String| {
        !(lacks_node
            && matches!(line.split(' ').next(), Some("nodes" | "render" | "test" | "trace")))
    };
    let lines = command_lines().into_iter().filter(is_checked);
    let (readers, others): (Vec<_>, Vec<_>) = lines.partition(|line| line.starts_with("trace "));
    for (line, output) in run_all(&others).into_iter().chain(run_all(&readers)) {
        let refusal = if output.stderr.starts_with(b"error:") { " with an error" } else { "" };
        present.insert(format!("{line} exits {}{refusal}", output.status.code().unwrap()));
        if line.contains("--json") {
            let path = format!("{} prints $", line.split(' ').next().unwrap());
            for printed in String::from_utf8(output.stdout).unwrap().lines() {
                let value =
                    serde_json::from_str(printed).unwrap_or_else(|_| panic!("{line}: {printed}"));
                add_fields(&path, &value, &mut present);
                // Other lines name built-in runs, which may be edited, or start programs.
                if line.contains("tests/") || line.contains(" v1.") {
                    let fact = |at| Some(format!("{line} gives {at} = {}", value.pointer(at)?));
                    present.extend(VALUES.into_iter().filter_map(fact));
                }
            }
        }
    }
    assert_golden("command-line", &present, is_checked);
}

#[test]
fn every_flag_has_a_command_line() {
    let lines = command_lines();
    let help = |line: &str| String::from_utf8(run(line).stdout).unwrap();
    let top = help("-h");
    let listed = top.lines().skip_while(|line| *line != "Commands:").skip(1);
    let commands = listed.map_while(|line| line.split_whitespace().next());
    let mut flags = Facts::new();
    for command in commands.filter(|command| *command != "help") {
        for option in help(&format!("{command} -h")).lines().map(str::trim) {
            let names = option.split([' ', ',']).filter(|word| !word.is_empty());
            let names = names.take_while(|word| word.starts_with('-'));
            flags.extend(
                names
                    .filter(|name| !["-h", "--help"].contains(name))
                    .map(|name| format!("{command} {name}")),
            );
        }
    }
    let is_used = |flag: &&String| {
        let (command, name) = flag.split_once(' ').unwrap();
        let is_it = |word: &str| {
            word.split('=').next() == Some(name) || name.len() == 2 && word.starts_with(name)
        };
        lines.iter().any(|line| line.starts_with(command) && line.split(' ').any(is_it))
    };
    let unused: Vec<&String> = flags.iter().filter(|flag| !is_used(flag)).collect();
    assert!(unused.is_empty(), "tests/interfaces/commands.txt lacks {unused:?}");
}
