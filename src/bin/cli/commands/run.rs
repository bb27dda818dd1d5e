//! `run`: one run, with its transcript and its verdict.

use std::path::PathBuf;

use clap::Args;
use consistency::formats;
use files::Kind;
use serde_json::json;
use stdx::conclusion::Outcome;

use super::check::{TIME_LIMIT, quick_test, within_bounds};
use crate::input::Run;
use crate::options::RunOptions;
use crate::{Diagnostic, Ending, output, report, say};
use consensus_playground::check::{REPRODUCED, Replay};
use consensus_playground::history::from_world;
use consensus_playground::timeline::BranchId;

const AFTER_HELP: &str = "\
Examples:
  consensus-playground run raft/figure-8
  consensus-playground run my-run.txt --without pre-vote --quiet
  consensus-playground run 'http://127.0.0.1:8080/#v1.…'

Exit status:
  0  holds, or a violation was reproduced as the scenario expects
  1  violated
  2  bad input
  3  inconclusive";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct RunArguments {
    #[command(flatten)]
    run: RunOptions,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
    /// Print a Mermaid sequence diagram instead of text.
    #[arg(long, conflicts_with = "json", help_heading = output::HEADING)]
    mermaid: bool,
    /// Write the client history as JSON lines.
    #[arg(long, value_name = "FILE", help_heading = output::HEADING)]
    history: Option<PathBuf>,
}

pub fn execute(arguments: &RunArguments) -> Result<Ending, Diagnostic> {
    let run = arguments.run.read()?;
    if let Some(path) = &arguments.history {
        let history = history(&run)?;
        // A stored history may have the same text without the checksum that marks it as ours.
        let mut outputs = arguments.run.outputs().expecting(&history);
        outputs.reserve("--history", path, Kind::History)?.replace(history)?;
    }
    let scenario = run.playable();
    let replay = Replay::of(&scenario, run.recorded.as_ref());
    let mut failures: Vec<Diagnostic> = replay
        .failures()
        .map(|(step, failure)| run.at_step(step, failure.reasons()[0].text.as_str()))
        .collect();
    // Two seconds without requests say nothing about liveness or consistency.
    let (conclusion, mut notes) = match run.is_protocol && failures.is_empty() {
        true => {
            let test = quick_test(&run, &arguments.run.cluster, TIME_LIMIT);
            (test.conclusion, test.notes)
        }
        false => match within_bounds(&run, &replay, TIME_LIMIT) {
            Some((_, sentence)) => (replay.conclusion().with_summary(sentence), Vec::new()),
            None => (replay.conclusion(), Vec::new()),
        },
    };
    let mut undecided = Vec::new();
    if failures.is_empty() {
        for reason in conclusion.reasons().iter().cloned() {
            match conclusion.outcome() {
                Outcome::Holds => {}
                Outcome::Violated if reason.kind == REPRODUCED => notes.push(reason.text),
                Outcome::Violated => failures.push(reason.text.into()),
                _ => undecided.push(reason.text),
            }
        }
    }
    notes.extend(undecided.iter().filter(|text| *text != conclusion.summary()).cloned());
    let method = (run.is_protocol && conclusion.holds()).then(|| conclusion.summary().to_owned());
    let transcript = replay.report();
    if arguments.json {
        let notes = method
            .iter()
            .chain(&notes)
            .filter(|_| run.is_protocol)
            .map(|note| format!("note: {note}"));
        let object = json!({
            "title": scenario.name(),
            "protocol": scenario.descriptor().id,
            "actions": transcript.actions,
            "fingerprint": format!("{:016x}", transcript.fingerprint),
            "expectations": transcript.expectations,
            "failures": failures.iter().map(with_line).collect::<Vec<_>>(),
            "undecided": undecided,
            "transcript": transcript.lines.iter().cloned().chain(notes).collect::<Vec<_>>(),
        });
        report::json(object, Some(&conclusion));
    } else if arguments.mermaid {
        run.timeline()?
            .mermaid(BranchId(0), &mut |note| note.to_string())
            .iter()
            .for_each(|line| say!("{line}"));
        if run.is_protocol {
            notes.iter().for_each(|note| say!("    %% note: {note}"));
            say!("    %% {conclusion}");
        }
        failures.iter().for_each(|failure| say!("    %% FAILED {}", with_line(failure)));
    } else {
        report::transcript(&transcript.lines);
        notes.iter().for_each(|note| report::note(note.as_str()));
        failures.iter().for_each(report::failure);
    }
    Ok(Ending::Concluded(conclusion))
}

fn with_line(failure: &Diagnostic) -> String {
    match &failure.position {
        Some(position) => format!("{}, in line {}", failure.message, position.line),
        None => failure.message.clone(),
    }
}

fn history(run: &Run) -> Result<String, Diagnostic> {
    let timeline = run.timeline()?;
    let end = timeline.world_at(BranchId(0), timeline.length(BranchId(0)));
    let (history, object) = from_world(&end).map_err(|why| format!("--history: {why}"))?;
    Ok(formats::write(&history, object))
}
