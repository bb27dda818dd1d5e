//! `cargo xtask test` and `cargo xtask lint`: the project's checks, one headline each, stopping at the first
//! that fails.

mod linters;
pub mod native;
mod node;
mod outcome;
mod process;
mod smoke;
mod step;
mod tier;
mod timing;

use anyhow::{Result, bail};
use clap::{Args, ValueEnum};
use std::collections::BTreeMap;
use std::path::Path;

use crate::project::Project;
use crate::setup;
pub use node::REPORTER;
use outcome::{Counts, Outcome};
use process::StepProcess;
use step::{Runner, Settings, Step};
use tier::Tier;
use timing::Timing;

/// The arguments of `cargo xtask test`.
#[derive(Args)]
pub struct Options {
    /// The short tier, which a change must pass: every test but the large ones, with a sample of the repeated
    /// cases. With `--only`, the short tier of those steps.
    #[arg(long)]
    short: bool,
    /// The linters and all tests; not `--long` or `--packaging`.
    #[arg(long, conflicts_with_all = ["short", "long", "packaging"])]
    all: bool,
    /// The largest exhaustive tests of the consistency checkers, which `--all` leaves out.
    #[arg(long, conflicts_with_all = ["short", "only"])]
    long: bool,
    /// The slow checks of what is shipped, which a release needs: docs, rebuild, install, release.
    #[arg(long, conflicts_with_all = ["short", "long", "only"])]
    packaging: bool,
    /// Run only these steps, with all their cases: fmt, types, oxlint, ruff, clippy, native, clippy-wasm,
    /// pkg, manual, browser, wasm, or those of `--packaging`. Names after `browser` are files of
    /// tests/browser/, which test www/ as it is on disk.
    #[arg(long, value_name = "STEP", num_args = 1..)]
    only: Vec<String>,
}

/// The arguments of `cargo xtask test-step`.
#[derive(Args)]
pub struct StepOptions {
    step: Step,
    #[command(flatten)]
    settings: Settings,
}

const LINT: &[Step] =
    &[Step::Fmt, Step::Types, Step::Oxlint, Step::Ruff, Step::Clippy, Step::ClippyWasm];
const TESTS: &[Step] = &[Step::Native, Step::Pkg, Step::Manual, Step::Browser, Step::Wasm];
const PACKAGING: &[Step] = &[Step::Docs, Step::Rebuild, Step::Install, Step::Release];

/// The steps that run in the background unless they were named. They fill the core that is idle while the
/// library compiles.
const BACKGROUND: [Step; 3] = [Step::ClippyWasm, Step::Pkg, Step::Wasm];

impl Options {
    /// The tier, and the steps to run unless `--only` names others.
    fn plan(&self) -> (Tier, Vec<Step>) {
        let (tier, mut steps) = match self {
            Options { short: true, .. } => (Tier::Short, TESTS.to_vec()),
            Options { long: true, .. } => (Tier::Long, vec![Step::Native]),
            Options { packaging: true, .. } => (Tier::All, PACKAGING.to_vec()),
            _ if self.all || !self.only.is_empty() => (Tier::All, [LINT, TESTS].concat()),
            _ => (Tier::Smoke, smoke::STEPS.map(|(step, _)| step).to_vec()),
        };
        steps.sort();
        (tier, steps)
    }
}

/// Runs the steps that the options ask for.
pub fn run(project: &Project, options: &Options) -> Result<()> {
    let (named, files) = read_only(&options.only)?;
    let (tier, usual) = options.plan();
    let steps = if named.is_empty() { &usual } else { &named };
    run_and_report(project, Settings { tier, has_site: false, files }, steps, named.is_empty())
}

/// Runs the formatters, linters and type checkers.
pub fn lint(project: &Project) -> Result<()> {
    let settings = Settings { tier: Tier::All, has_site: false, files: Vec::new() };
    run_and_report(project, settings, LINT, true)
}

/// Runs one step with its full output, which the run that started this process reads.
pub fn run_step(project: &Project, StepOptions { step, settings }: StepOptions) -> Result<()> {
    // With huge pages in its allocator, rustc takes about a tenth less processor time.
    if Path::new("/sys/kernel/mm/transparent_hugepage").exists() {
        project.shell.set_var("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    let (result, timing) = Timing::of(step.headline(), || Runner { project, settings }.run(step));
    timing.log();
    result
}

fn run_and_report(
    project: &Project,
    settings: Settings,
    steps: &[Step],
    uses_background: bool,
) -> Result<()> {
    let logs = project.target.join("xtask");
    println!("The full output of each step goes to {}.", logs.join("STEP.log").display());
    let tier = settings.tier;
    match tier {
        Tier::Smoke => println!("This is the smoke test. A change must also pass `--short`."),
        Tier::Short => {
            println!("This is the short tier. `--all` adds the large and repeated cases.")
        }
        Tier::All | Tier::Long => {}
    }
    let runner = Runner { project, settings };
    let (outcomes, total) = Timing::of("total", || run_steps(runner, steps, uses_background));
    let outcomes = outcomes?;
    print_summary(tier, steps, &outcomes, &total);
    if let Some(Outcome { step, failure: Some(failure), .. }) = outcomes.last() {
        let log = logs.join(format!("{}.log", step.name()));
        let (headline, advice) = (step.headline(), step.advice());
        bail!("The step “{headline}” failed; its log is {}.\n{advice}\n\n{failure}", log.display());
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
fn run_steps(
    mut runner: Runner<'_>,
    steps: &[Step],
    uses_background: bool,
) -> Result<Vec<Outcome>> {
    // Asked once: after Cargo has replaced the file, Linux no longer tells its path.
    let xtask = std::env::current_exe()?;
    let mut outcomes = Vec::new();
    let mut started = BTreeMap::new();
    if runner.settings.tier == Tier::Smoke {
        println!("Compiling the dependencies.");
        let mut native = StepProcess::start(&runner, &xtask, Step::Native)?;
        setup::npm_packages(runner.project)?;
        // Started earlier, the other steps would delay the dependencies, and then leave a core idle.
        native.wait_for(&[smoke::LIBRARY_BEGUN, "Finished"])?;
        started.insert(Step::Native, native);
    }
    for step in BACKGROUND.into_iter().filter(|step| uses_background && steps.contains(step)) {
        // Here, so that two processes never install at once.
        setup::npm_packages(runner.project)?;
        started.insert(step, StepProcess::start(&runner, &xtask, step)?);
    }
    for &step in steps {
        println!("== {} ==", step.headline());
        let start = || StepProcess::start(&runner, &xtask, step);
        let outcome = started.remove(&step).map_or_else(start, Ok)?.wait()?;
        // The short tier neither writes nor reads the site.
        runner.settings.has_site |= step == Step::Manual && !runner.settings.tier.is_sampled();
        let has_failed = outcome.failure.is_some();
        outcomes.push(outcome);
        if has_failed {
            break;
        }
    }
    Ok(outcomes)
}

fn print_summary(tier: Tier, steps: &[Step], outcomes: &[Outcome], total: &Timing) {
    let budget = |step| match tier {
        Tier::Smoke => format!(", budget {:>3} s", smoke::budget(step)),
        _ => String::new(),
    };
    println!("\nSummary");
    for outcome in outcomes {
        let headline = outcome.step.headline();
        let (whole, parts): (Vec<_>, Vec<_>) =
            outcome.timings.iter().partition(|timing| timing.name == headline);
        let budget = budget(Some(outcome.step));
        let whole = whole.first().map(|timing| format!("{timing}{budget}")).unwrap_or_default();
        println!("  {headline:<42}{:<7}{whole}  ({})", outcome.verdict(), outcome.counts);
        for timing in parts {
            println!("    {:<47}{timing}", timing.name);
        }
    }
    for step in &steps[outcomes.len()..] {
        println!("  {:<42}not run", step.headline());
    }
    println!("  {:<49}{total}{}", total.name, budget(None));
    for skip in outcomes.iter().flat_map(|outcome| &outcome.skips) {
        println!("{skip}");
    }
    println!("\n{}", outcomes.iter().map(|outcome| outcome.counts).sum::<Counts>());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(words: &str) -> Result<(Vec<Step>, Vec<String>)> {
        read_only(&words.split(' ').map(str::to_owned).collect::<Vec<_>>())
    }

    fn plan(line: &str) -> (Tier, Vec<Step>) {
        let command = Options::augment_args(clap::Command::new("test"));
        let matches = command.try_get_matches_from(line.split(' ')).unwrap();
        <Options as clap::FromArgMatches>::from_arg_matches(&matches).unwrap().plan()
    }

    #[test]
    fn all_and_packaging_together_run_every_step() {
        let steps = [plan("test --all").1, plan("test --packaging").1].concat();
        assert_eq!(steps, Step::value_variants());
    }

    #[test]
    fn named_steps_run_all_their_cases_unless_short() {
        for (line, tier) in [
            ("test", Tier::Smoke),
            ("test --short", Tier::Short),
            ("test --short --only wasm", Tier::Short),
            ("test --only browser share", Tier::All),
            ("test --all", Tier::All),
            ("test --long", Tier::Long),
        ] {
            assert_eq!(plan(line).0, tier, "{line}");
        }
    }

    #[test]
    fn names_after_browser_are_its_files() {
        let (steps, files) = read("browser share page fmt").unwrap();
        assert_eq!(steps, [Step::Fmt, Step::Browser]);
        assert_eq!(files, ["share", "page"]);
        assert!(read("native share").unwrap_err().to_string().ends_with("found “share”"));
    }
}
