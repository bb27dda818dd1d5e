//! `check`: checks any input in the way that suits its kind. Each result is printed as soon as it is known.

mod class;
mod document;
mod folder;
mod grading;
mod omissions;
mod submissions;
mod tally;

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::{Args, value_parser};
use files::Kind;
use stdx::Phrase;
use stdx::conclusion::BOUND;
use tables::{Mapping, is_table_name};

use self::folder::Entry;
use self::grading::Graded;
use self::tally::Tally;
use super::history;
use crate::input::{Argument, Run, Text};
use crate::mapping::MappingOptions;
use crate::options::ClusterOptions;
use crate::{Diagnostic, Ending, child, output};
use consensus_playground::check::{QuickTest, Replay};
use consensus_playground::course::{Finding, assignment, verify_challenges};
use consensus_playground::design_table::Table;
use consensus_playground::input::check_address;
use consensus_playground::scenario::{Scenario, program};

/// The default time for one task or protocol.
pub const TIME_LIMIT: Duration = Duration::from_secs(60);
const AFTER_HELP: &str = "\
Examples:
  consensus-playground check docs/
  consensus-playground check design.py --nodes 3
  consensus-playground check --task task.py answers/ --csv

Exit status:
  0  holds
  1  violated
  2  bad input
  3  inconclusive: a limit was reached, or there was nothing to check";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct CheckArguments {
    /// Files, folders, links, built-in names, or `-` for standard input.
    ///
    /// A file holds Markdown, HTML, reStructuredText or a notebook with embedded runs and links, or else a
    /// scenario, a chapter, source code, a module, a task, a history or a recording.
    #[arg(required = true, value_name = "INPUT")]
    inputs: Vec<PathBuf>,
    /// The teacher's task, to which the inputs are answers.
    ///
    /// An input is then source code, a list of links, or a table with names and links.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["nodes", "set", "without"])]
    task: Option<PathBuf>,
    /// The time for one task, answer or protocol, or for the challenges of one scenario.
    ///
    /// The default is 60. With --task it is ten times that of the teacher's solution, and at least 10.
    #[arg(long, value_name = "SECONDS", value_parser = value_parser!(u32).range(1..))]
    time_limit: Option<u32>,
    #[command(flatten)]
    cluster: ClusterOptions,
    #[command(flatten)]
    mapping: MappingOptions,
    /// Print one JSON object for each failure instead of text.
    ///
    /// With --task, there is one for each answer and requirement. With --quiet, there is one for the whole
    /// check. Without it, omissions are named on standard error.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
    /// With --task: print a CSV row for each answer and requirement.
    #[arg(long, requires = "task", conflicts_with = "json", help_heading = output::HEADING)]
    csv: bool,
}

pub fn execute(arguments: &CheckArguments) -> Result<Ending, Diagnostic> {
    if child::is_child() {
        return grading::serve();
    }
    let time_limit = arguments.time_limit.map(|seconds| Duration::from_secs(seconds.into()));
    if let Some(task) = &arguments.task {
        return class::grade_all(task, arguments, time_limit).map(Ending::Concluded);
    }
    let time_limit = time_limit.unwrap_or(TIME_LIMIT);
    let mapping = arguments.mapping.read()?;
    let tally = Tally::new(matches!(&arguments.inputs[..], [only] if !only.is_dir()));
    let mut checker = Checker { cluster: &arguments.cluster, mapping, time_limit, tally };
    for entry in arguments.inputs.iter().flat_map(|input| folder::inputs(input)) {
        match entry {
            Ok(Entry::File(path)) => {
                checker.input(&path).unwrap_or_else(|error| checker.tally.unopened(error))
            }
            Ok(Entry::Skipped(path, why)) => checker.tally.skip(&path, why),
            Err(error) => checker.tally.unopened(error),
        }
    }
    checker.tally.finish().map(Ending::Concluded)
}

/// Tests all that a protocol declares, within a time limit.
pub fn quick_test(run: &Run, cluster: &ClusterOptions, limit: Duration) -> QuickTest {
    let keeps_cluster = cluster.nodes.is_some() || !cluster.set.is_empty();
    QuickTest::of(&run.scenario, keeps_cluster, &stop_after(limit))
}

/// As [`QuickTest::within_bounds`], if the input is only a protocol.
pub fn within_bounds(
    run: &Run,
    sample: &Replay<'_>,
    limit: Duration,
) -> Option<(QuickTest, String)> {
    run.is_protocol.then(|| QuickTest::within_bounds(&run.scenario, sample, &stop_after(limit)))?
}

/// Starts a deadline. The function returns the reason to stop once `limit` has passed.
fn stop_after(limit: Duration) -> impl Fn() -> Option<Phrase> {
    let start = Instant::now();
    move || (start.elapsed() > limit).then(|| grading::time_is_over(limit).into())
}

/// The source code of a scenario's protocol, if it has any.
fn source_of(scenario: &Scenario) -> Option<String> {
    let definition = scenario.config.definition.as_ref().filter(|it| it.design().is_some())?;
    Some(definition.source().to_string())
}

fn task_of(scenario: &Scenario) -> Option<String> {
    source_of(scenario).filter(|source| assignment::is_task(source))
}

struct Checker<'a> {
    cluster: &'a ClusterOptions,
    mapping: Mapping,
    time_limit: Duration,
    tally: Tally,
}

impl Checker<'_> {
    fn input(&mut self, path: &Path) -> Result<(), Diagnostic> {
        use Kind::*;
        let argument = Argument::open(path)?;
        // Only its name or a mapping tells a history with the user's own column names from other text.
        let is_table = is_table_name(argument.name()) || !self.mapping.is_empty();
        let kind =
            if argument.kind() == Unknown && is_table { ForeignHistory } else { argument.kind() };
        self.tally.begin(argument.name());
        if !matches!(kind, Scenario | Source | Module | Export | Replay | Link) {
            self.refuse_cluster_options(argument.name(), kind)?;
        }
        match (kind, argument) {
            (History | ForeignHistory, Argument::File(input)) => {
                self.tally.whole("history", &history::conclusion_of(input, &self.mapping)?)
            }
            (Recording | ForeignRecording, Argument::File(input)) => {
                self.tally.whole("recording", &programs::command::recorded_conclusion(input)?)
            }
            (Scenario | Source | Module | Export | Replay, argument) => self.run(argument)?,
            (Link, argument) => {
                let link = argument.into_text()?;
                match check_address(&link.content) {
                    Ok(Some(_)) => self.run(Argument::Text(link))?,
                    Ok(None) => self.tally.valid("link"),
                    Err(why) => self.tally.unreadable(&why.into()),
                }
            }
            (Task, argument) => self.task_file(argument.into_text()?)?,
            (Chapter, argument) => self.chapter(&argument.into_text()?),
            (_, argument) => self.document(&argument.into_text()?),
        }
        Ok(())
    }

    fn refuse_cluster_options(&self, name: &str, kind: Kind) -> Result<(), Diagnostic> {
        if self.cluster.is_empty() {
            return Ok(());
        }
        let found = kind.description();
        Err(format!(
            "{name}: --nodes, --set and --without expect a scenario or a protocol, found {found}"
        )
        .into())
    }

    fn run(&mut self, argument: Argument) -> Result<(), Diagnostic> {
        let run = match argument.parse() {
            Ok(run) => self.cluster.apply(run)?,
            Err(errors) => {
                errors.iter().for_each(|error| self.tally.unreadable(error));
                return Ok(());
            }
        };
        if let Some(task) = task_of(&run.scenario) {
            self.refuse_cluster_options(&run.name, Kind::Task)?;
            self.task(&task, Some(1));
            return Ok(());
        }
        if Table::read(&run.scenario).is_ok_and(|table| table.is_some()) {
            let text =
                format!("The table of designs in {} was not searched (explore --table).", run.name);
            self.tally.ignore(&text);
        }
        let (scenario, noun) = (run.playable(), if run.is_protocol { "protocol" } else { "run" });
        let replay = Replay::of(&scenario, run.recorded.as_ref());
        if let Some((test, sentence)) = within_bounds(&run, &replay, self.time_limit) {
            test.notes.iter().for_each(|note| self.tally.note(note.as_str()));
            self.tally.whole(noun, &test.conclusion.omitting(BOUND, [sentence]));
        } else if replay.failures().next().is_some() {
            self.failures(noun, &replay, |step, text| run.at_step(step, text));
        } else if run.is_protocol {
            let QuickTest { conclusion, notes, .. } =
                quick_test(&run, self.cluster, self.time_limit);
            notes.iter().for_each(|note| self.tally.note(note.as_str()));
            self.tally.whole(noun, &conclusion);
        } else if self.challenges(&scenario, |line, text| run.at_line(Some(line), text)) {
            self.tally.whole(noun, &replay.as_test());
        }
        Ok(())
    }

    /// Records the faulty or unchecked moves and challenges of a run; true if there are none.
    fn challenges(
        &mut self,
        scenario: &Scenario,
        locate: impl Fn(u32, &str) -> Diagnostic,
    ) -> bool {
        let findings = verify_challenges(scenario, &stop_after(self.time_limit));
        if !findings.is_empty() {
            self.tally.count("run");
        }
        for Finding { line, conclusion } in &findings {
            self.tally.located(&locate(*line, conclusion.summary().as_str()), conclusion);
        }
        findings.is_empty()
    }

    /// Records the ways in which a run differs from what its scenario says.
    fn failures(
        &mut self,
        noun: &'static str,
        replay: &Replay<'_>,
        locate: impl Fn(Option<usize>, &str) -> Diagnostic,
    ) {
        self.tally.count(noun);
        for (step, failure) in replay.failures() {
            self.tally.located(&locate(step, failure.reasons()[0].text.as_str()), &failure);
        }
    }

    fn task_file(&mut self, file: Text) -> Result<(), Diagnostic> {
        // The parser names all errors of the source code, where the grader would name the first.
        if program::read(&file.content).is_err() && assignment::outline(&file.content).is_ok() {
            return self.run(Argument::Text(file));
        }
        self.task(&file.content, None);
        Ok(())
    }

    /// Grades a task. The results stand at the line of its link, or else at its own lines.
    fn task(&mut self, source: &str, link_line: Option<u32>) {
        self.tally.count("task");
        for (message, mark) in Graded::of(source, true, self.time_limit).messages() {
            self.tally.mark(&message, mark, link_line, source);
        }
    }
}
