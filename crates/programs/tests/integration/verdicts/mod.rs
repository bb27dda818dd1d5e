//! A pass is earned: right programs pass, wrong ones fail, and a run that shows nothing is undecided.
#![cfg(unix)]

mod checkers;
mod maelstrom;
mod runs;

use std::path::Path;

use clap::Parser;
use programs::command::{Completion, Console, NodesArguments, Plan, TestArguments, TraceArguments};
use serde_json::Value;
use stdx::conclusion::Outcome;

use crate::python;

#[derive(Parser)]
enum Command {
    Nodes(Box<NodesArguments>),
    Test(Box<TestArguments>),
    Trace(TraceArguments),
}

/// The outcome of a command line, and what it printed. A word `FILE.py` stands for the program in that file.
fn command(line: &str) -> Result<(Outcome, String), String> {
    let words = line.split_whitespace().flat_map(|word| match word.ends_with(".py") {
        true => python::program(word),
        false => vec![word.replace("TMP", env!("CARGO_TARGET_TMPDIR")).into()],
    });
    let words = std::iter::once("playground".into()).chain(words);
    let mut printed = String::new();
    let mut console = Console {
        say: &mut |line| printed.extend([line, "\n"]),
        progress: &mut |_| {},
        is_stopped: &|| false,
        audience: None,
    };
    let mut run = |plan: Plan| {
        let Completion { conclusion, write_errors } = plan.verbose(true).run(&mut console)?;
        write_errors.into_iter().next().map_or(Ok(conclusion), Err)
    };
    let conclusion = match Command::try_parse_from(words).map_err(|error| error.to_string())? {
        Command::Nodes(arguments) => arguments.plan().and_then(&mut run),
        Command::Test(arguments) => arguments.plan().and_then(&mut run),
        Command::Trace(arguments) => arguments.print(console.say),
    };
    let conclusion = conclusion.map_err(|error| error.to_string())?;
    if !line.contains("--json") {
        printed += &format!("{conclusion}\n");
    }
    Ok((conclusion.outcome(), printed))
}

/// Fails unless a command line ends so, and prints these words; all that it printed.
#[track_caller]
fn ends(outcome: Outcome, line: &str, words: &str) -> String {
    let (found, printed) = command(line).unwrap();
    assert!(found == outcome && printed.contains(words), "{line}\n{found:?}\n{printed}");
    printed
}

/// The lines of JSON in a text.
fn objects(text: &str) -> Vec<Value> {
    text.lines().map(|line| line.parse().unwrap()).collect()
}

/// The lines of a recording that was written to `TMP/name`.
fn recorded(name: &str) -> Vec<Value> {
    objects(&std::fs::read_to_string(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)).unwrap())
}

#[test]
fn every_sentence_of_a_verdict_is_said_in_chinese() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let chinese = std::fs::read_to_string(root.join("../../www/locale/zh.programs.js")).unwrap();
    let (mut paths, mut count) = (vec![root.join("src"), root.join("../traces/src")], 0);
    while let Some(path) = paths.pop() {
        if let Ok(entries) = std::fs::read_dir(&path) {
            paths.extend(entries.map(|entry| entry.unwrap().path()));
            continue;
        }
        let text = std::fs::read_to_string(&path).unwrap();
        let calls =
            ["sentence!(", ".saying("].into_iter().flat_map(|call| text.split(call).skip(1));
        let keys = calls.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next());
        for key in keys.filter(|key| !["", "key"].contains(key)) {
            assert!(chinese.contains(&format!("\"reason.trace.{key}\":")), "{path:?}: {key}");
            count += 1;
        }
    }
    assert!(count > 70, "{count} sentences");
}
