//! `run`, `link` and `show`: a scenario in and out.

use std::path::Path;

use consensus_playground::experiments::actions;
use consensus_playground::history::from_world;
use consensus_playground::model::command::Command;
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::{Scenario, Step, text, transcript};
use consensus_playground::timeline::{BranchId, Moment, Timeline};
use consistency::history_files;
use serde_json::json;

use super::check::{self, Verdict};
use crate::cli::{Diagnostic, Ending, input, say};

/// Runs a scenario from a file or a link and prints its transcript.
pub fn run(
    file: Option<&Path>,
    link: Option<&str>,
    as_json: bool,
    as_mermaid: bool,
    history: Option<&Path>,
) -> Result<Ending, Diagnostic> {
    let ((scenario, lines), recorded) = match (file, link) {
        (Some(file), _) => (played_with_lines(file)?, None),
        (None, Some(link)) => {
            let Link { scenario, recorded } = decode(link)?;
            ((scenario, Vec::new()), recorded)
        }
        (None, None) => return Err(Diagnostic::new("expected a file or --link".to_owned())),
    };
    if let Some(history) = history {
        write_history(&scenario, history)?;
    }
    let (mut report, end) = transcript::report_with_end(&scenario);
    if let Some((step, failure)) = end {
        if let Some(line) = lines.get(step) {
            report.failures[failure] += &format!(", in line {line}");
        }
    } else if let Some(recorded) = &recorded
        && let Ok(timeline) = Timeline::open(scenario.clone())
    {
        report.failures.extend(timeline.divergence(recorded));
    }
    let (mut notes, mut undecided) = (Vec::new(), Vec::new());
    if file.is_some_and(input::is_program) && report.failures.is_empty() {
        // Two seconds without requests say nothing about liveness or a guarantee.
        let source = Scenario { steps: Vec::new(), ..scenario.clone() };
        for (message, verdict) in check::source::properties(&source, check::TIME_LIMIT) {
            undecided.extend((verdict == Verdict::Undecided).then(|| message.clone()));
            match verdict {
                Verdict::Passed | Verdict::Undecided => notes.push(message),
                _ => report.failures.push(message),
            }
        }
        report.lines.extend(notes.iter().cloned());
    }
    if as_json {
        let value = json!({
            "title": scenario.name(),
            "protocol": scenario.sheet().id,
            "actions": report.actions,
            "fingerprint": format!("{:016x}", report.fingerprint),
            "expectations": report.expectations,
            "failures": report.failures,
            "undecided": undecided,
            "transcript": report.lines,
        });
        say!("{value}");
    } else if as_mermaid {
        let timeline =
            Timeline::open(scenario).map_err(|error| Diagnostic::new(error.to_string()))?;
        timeline.mermaid(BranchId(0), &mut |note| note).iter().for_each(|line| say!("{line}"));
        notes.iter().for_each(|note| say!("    %% {note}"));
        report.failures.iter().for_each(|failure| say!("    %% FAILED {failure}"));
    } else {
        // Some hold an empty line before their own.
        for line in report.lines.iter().flat_map(|line| line.split('\n')) {
            say!("{line}");
        }
        match report.failures.len() {
            0 if !undecided.is_empty() => say!("= no verdict"),
            0 if scenario.steps.contains(&Step::Act(Command::Loop.at(NodeId(0)))) => {
                say!("= replayed as expected; `explore` decides liveness")
            }
            0 => say!("= all held: {} expectations", report.expectations),
            _ => {
                for failure in &report.failures {
                    say!("= FAILED {failure}");
                }
            }
        }
    }
    Ok(check::ending(report.failures.len(), undecided.len()))
}

/// The default length of a protocol's run, in milliseconds.
const PLAY_MS: u32 = 2_000;

/// Reads a scenario; of a protocol's text alone, one in which it runs for a while.
pub fn played(file: &Path) -> Result<Scenario, Diagnostic> {
    played_with_lines(file).map(|(scenario, _)| scenario)
}

/// As [`played`], with the line of each step that the file has.
fn played_with_lines(file: &Path) -> Result<(Scenario, Vec<u32>), Diagnostic> {
    let (scenario, lines) = input::scenario_with_lines(file)?;
    Ok((if input::is_program(file) { for_a_while(scenario) } else { scenario }, lines))
}

/// The scenario of a protocol's text alone, in which the protocol runs.
pub fn for_a_while(scenario: Scenario) -> Scenario {
    actions::played_for(scenario, PLAY_MS)
}

/// Writes what the clients of a scenario's run saw.
fn write_history(scenario: &Scenario, file: &Path) -> Result<(), Diagnostic> {
    let bad =
        |error: &dyn std::fmt::Display| Diagnostic::new(format!("{}: {error}", file.display()));
    let timeline = Timeline::open(scenario.clone()).map_err(|error| bad(&error))?;
    let end = timeline.world_at(BranchId(0), timeline.length(BranchId(0)));
    let (history, object) = from_world(&end).map_err(|error| bad(&error))?;
    std::fs::write(file, history_files::write(&history, object)).map_err(|error| bad(&error))
}

/// Prints the link of a scenario's run.
pub fn link(file: &Path, as_json: bool) -> Result<Ending, Diagnostic> {
    let scenario = played(file)?;
    let link = encode(scenario, file)?;
    if as_json {
        say!("{}", json!({ "link": link, "characters": link.len() }));
    } else {
        say!("#{link}");
    }
    Ok(Ending::Held)
}

fn encode(scenario: Scenario, file: &Path) -> Result<String, Diagnostic> {
    let timeline = Timeline::open(scenario.clone())
        .map_err(|error| Diagnostic::new(format!("{}: {error}", file.display())))?;
    let end = Moment { branch: BranchId(0), index: timeline.length(BranchId(0)) };
    let recorded = Some(timeline.record(end));
    let link = link::encode(&Link { scenario, recorded });
    let most = consensus_playground::scenario::bounds::LINK_CHARS_MAX;
    if link.len() > most {
        let found = link.len();
        return Err(Diagnostic::new(format!(
            "{}: its link would have {found} characters, at most {most} are allowed",
            file.display()
        )));
    }
    Ok(link)
}

/// Prints the text of a link.
pub fn show(source: &str, as_json: bool) -> Result<Ending, Diagnostic> {
    let Link { scenario, recorded } = decode(source)?;
    let printed = text::print(&scenario);
    if as_json {
        let recorded = recorded.map(|recorded| {
            json!({
                "actions": recorded.actions,
                "fingerprint": format!("{:016x}", recorded.fingerprint),
            })
        });
        say!("{}", json!({ "scenario": printed, "recorded": recorded }));
    } else {
        for line in printed.trim_end().split('\n') {
            say!("{line}");
        }
    }
    Ok(Ending::Held)
}

pub fn decode(source: &str) -> Result<Link, Diagnostic> {
    link::decode(source).map_err(|error| Diagnostic::new(format!("the link: {error}")))
}
