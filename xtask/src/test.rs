//! `cargo xtask test`: the project's checks, one headline each, stopping at the first that fails.

mod background;
mod native;
mod step;
mod timing;

use anyhow::{Context, Result, bail};
use clap::{Args, ValueEnum};
use serde_json::Value;
use std::path::PathBuf;

use crate::project::Project;
use background::Background;
use native::Scope;
use step::{Runner, Step};
use timing::Timing;

/// The arguments of `cargo xtask test`.
#[derive(Args)]
pub struct Options {
    /// Format, lint, types, native tests with fewer seeds, and the tests in Node.
    #[arg(long)]
    quick: bool,
    /// The native tests that are marked `#[ignore]` because they take minutes.
    #[arg(long, conflicts_with_all = ["quick", "only"])]
    long: bool,
    /// The slow checks of what is shipped, which a release needs: docs, rebuild, install, release.
    #[arg(long, conflicts_with_all = ["quick", "long", "only"])]
    packaging: bool,
    /// Run only these steps: fmt, types, clippy, native, clippy-wasm, pkg, manual, browser, wasm, or those of
    /// `--packaging`. Names after `browser` are files of tests/browser/, which test www/ as it is on disk.
    #[arg(long, value_name = "STEP", num_args = 1..)]
    only: Vec<String>,
    /// Write the timings to this file, for the run that started this one.
    #[arg(long, hide = true)]
    timings: Option<PathBuf>,
}

const QUICK: [Step; 6] =
    [Step::Fmt, Step::Types, Step::Clippy, Step::Native, Step::ClippyWasm, Step::Wasm];

/// This step and those after it run with `--packaging`.
const FIRST_OF_PACKAGING: Step = Step::Docs;

/// The steps that run in the background unless they were named. They start after `types`, which installs from
/// npm, and fill the core that is idle while the library compiles.
const BACKGROUND: [Step; 3] = [Step::ClippyWasm, Step::Pkg, Step::Wasm];

/// What became of a step.
struct Outcome {
    step: Step,
    result: Result<()>,
    /// Of the step, then of its parts.
    timings: Vec<Timing>,
}

/// Runs the steps that the options ask for.
pub fn run(project: &Project, options: &Options) -> Result<()> {
    let (named, files) = read_only(&options.only)?;
    let (full, packaging) = Step::value_variants().split_at(FIRST_OF_PACKAGING as usize);
    let (scope, usual) = match options {
        Options { quick: true, .. } => (Scope::Quick, &QUICK[..]),
        Options { long: true, .. } => (Scope::Long, &[Step::Native][..]),
        Options { packaging: true, .. } => (Scope::Full, packaging),
        _ => (Scope::Full, full),
    };
    let steps = if named.is_empty() { usual } else { &named };
    let runner = Runner::new(project, scope, files);
    let (outcomes, total) = Timing::of("all", || run_steps(&runner, steps, named.is_empty()));
    let outcomes = outcomes?;
    print_summary(steps, &outcomes, &total);
    if let Some(file) = &options.timings {
        let timings = outcomes.iter().flat_map(|outcome| &outcome.timings).map(Timing::to_json);
        std::fs::write(file, Value::from_iter(timings).to_string())?;
    }
    for Outcome { step, result, .. } in outcomes {
        if let Err(error) = result {
            bail!("{} failed. {}\n\n{error:#}", step.headline(), step.advice());
        }
    }
    Ok(())
}

/// The steps among the words of `--only`, in their usual order, and the browser tests named after `browser`.
fn read_only(words: &[String]) -> Result<(Vec<Step>, Vec<String>)> {
    let (mut steps, mut files) = (Vec::new(), Vec::new());
    for word in words {
        match Step::from_str(word, false) {
            Ok(step) => steps.push(step),
            Err(_) if steps.last() == Some(&Step::Browser) => files.push(word.clone()),
            Err(_) => {
                let names: Vec<String> = Step::value_variants().iter().map(Step::name).collect();
                bail!("--only: expected one of {}, found “{word}”", names.join(", "));
            }
        }
    }
    steps.sort();
    steps.dedup();
    Ok((steps, files))
}

/// Runs steps up to the first that fails.
fn run_steps(runner: &Runner<'_>, steps: &[Step], uses_background: bool) -> Result<Vec<Outcome>> {
    let mut outcomes = Vec::new();
    let mut started: Vec<(Step, Background)> = Vec::new();
    for &step in steps {
        println!("\n== {} ==", step.headline());
        let (result, timings) = match started.iter().position(|(other, _)| *other == step) {
            Some(place) => started.remove(place).1.wait()?,
            None => {
                let mut timings = Vec::new();
                let (result, whole) =
                    Timing::of(step.headline(), || runner.run(step, &mut timings));
                timings.insert(0, whole);
                (result, timings)
            }
        };
        println!("-- {}: {}", step.headline(), timings.first().context("a step has no timing")?);
        let has_failed = result.is_err();
        outcomes.push(Outcome { step, result, timings });
        if has_failed {
            break;
        }
        for later in BACKGROUND {
            if uses_background && step == Step::Types && steps.contains(&later) {
                let is_quick = runner.scope == Scope::Quick;
                started.push((later, Background::start(runner.project, &later.name(), is_quick)?));
            }
        }
    }
    Ok(outcomes)
}

fn print_summary(steps: &[Step], outcomes: &[Outcome], total: &Timing) {
    println!("\nSummary");
    for Outcome { result, timings, .. } in outcomes {
        let verdict = if result.is_ok() { "passed" } else { "FAILED" };
        for (place, timing) in timings.iter().enumerate() {
            match place {
                0 => println!("  {:<42}{verdict} {timing}", timing.name),
                _ => println!("    {:<47}{timing}", timing.name),
            }
        }
    }
    for step in &steps[outcomes.len()..] {
        println!("  {:<42}not run", step.headline());
    }
    println!("  {:<49}{total}", total.name);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(words: &str) -> Result<(Vec<Step>, Vec<String>)> {
        read_only(&words.split(' ').map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn names_after_browser_are_its_files() {
        let (steps, files) = read("browser share page fmt").unwrap();
        assert_eq!(steps, [Step::Fmt, Step::Browser]);
        assert_eq!(files, ["share", "page"]);
        assert!(read("native share").unwrap_err().to_string().ends_with("found “share”"));
    }
}
