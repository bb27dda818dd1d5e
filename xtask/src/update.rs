//! `cargo xtask update`: regenerates the stale generated files, and says which changed.
//!
//! The page's files come first, so that an edit can be seen while the slower stages run. No stage writes the
//! record of a release.

mod changes;

use anyhow::{Result, ensure};
use std::time::Instant;
use xshell::{Cmd, cmd};

use crate::manual;
use crate::pkg::{self, freshness};
use crate::project::Project;
use crate::test::native::PACKAGES;
use changes::Snapshot;

/// A stage that is skipped if none of its files was touched since it last succeeded in this checkout.
struct SlowStage {
    name: &'static str,
    /// The stage's input files, as git pathspecs.
    inputs: &'static [&'static str],
    outputs: &'static [&'static str],
    work: fn(&Project) -> Result<()>,
}

const SLOW_STAGES: [SlowStage; 3] = [
    SlowStage {
        name: "answers",
        inputs: &[
            "content/answers",
            "xtask/answers",
            "www/pages/answer",
            "www/ui/*.css",
            "pkg/render",
            "pkg/checksum.txt",
            "pkg/subjects",
            "scenarios",
            "pkg/words",
        ],
        outputs: &["q"],
        work: answers,
    },
    SlowStage {
        name: "transcripts",
        inputs: &[
            "pkg/checksum.txt",
            "scenarios",
            "content/subjects/*.py",
            "tests/common",
            "tests/scenario",
        ],
        outputs: &["tests/golden", "docs/published.md"],
        work: transcripts,
    },
    SlowStage {
        name: "manual",
        // A page of the manual can link to almost any file, which is then copied. Its runs are
        // checked with pkg/, but not with the bundles for browsers.
        inputs: &[
            ":!www",
            ":!tests/browser",
            ":!tests/golden",
            ":!tests/wasm",
            ":!q",
            ":!pkg/manual",
            ":!pkg/consistency",
            ":!pkg/embed",
            ":!pkg/npm",
            ":!pkg/page",
            ":!pkg/programs",
        ],
        outputs: &["pkg/manual"],
        work: manual::update,
    },
];

impl SlowStage {
    fn run(&self, project: &Project) -> Result<()> {
        let path = project.target.join(format!("xtask/{}.stamp", self.name));
        // The inputs' timestamps are read before the stage runs, so that a file edited meanwhile is not
        // recorded as processed.
        let inputs = changes::stamp(project, self.inputs)?;
        let stamp = || changes::stamp(project, self.outputs).map(|outputs| outputs + &inputs);
        if project.shell.read_file(&path).ok() != Some(stamp()?) {
            (self.work)(project)?;
            project.shell.write_file(&path, stamp()?)?;
        }
        Ok(())
    }
}

/// Runs every stage.
pub fn run(project: &Project) -> Result<()> {
    let start = Instant::now();
    let (mut snapshot, mut count) = (Snapshot::take(project)?, 0);
    let mut stage = |name: &str, work: &dyn Fn(&Project) -> Result<()>| -> Result<()> {
        work(project)?;
        let changed = snapshot.refresh(project)?;
        let state = if changed.is_empty() { "up to date" } else { "updated" };
        println!("{:>6.1} s  {name}: {state}", start.elapsed().as_secs_f64());
        changes::summary(&changed).iter().for_each(|line| println!("            {line}"));
        count += changed.len();
        Ok(())
    };
    stage("subjects", &pkg::write_subjects)?;
    stage("page", &page)?;
    stage("README's animation", &animation)?;
    stage("landing page's poster", &landing)?;
    for slow in SLOW_STAGES {
        stage(slow.name, &|project| slow.run(project))?;
    }
    println!("Generated files changed: {count}.");
    Ok(())
}

fn page(project: &Project) -> Result<()> {
    let out = project.root.join("pkg");
    if freshness::is_compiled_from_sources(project)? {
        return pkg::build_page(project, &out);
    }
    println!("Rust has changed: building the WebAssembly modules, which takes minutes.");
    // The library embeds a node module, and the WebAssembly embeds the types.
    pkg::build_modules(project, &out)?;
    // Only the tests that generate the types are run, and unoptimised, because rebuilding the page waits for
    // them.
    let types =
        ["--package=consensus-playground-web", "--package=consensus-playground-consistency"];
    rewrite(cmd!(project.shell, "cargo test {types...} --locked --profile dev --lib types::"))?;
    pkg::build(project, &out)
}

fn animation(project: &Project) -> Result<()> {
    let shell = &project.shell;
    let folder = shell.create_temp_dir()?;
    let file = folder.path().join("figure.svg");
    run_quietly(cmd!(
        shell,
        "node npm/cli.js render raft/figure-8 --animate --width 880 -o {file}"
    ))?;
    let files = [("docs/generated/figure-8.svg".to_owned(), shell.read_binary_file(file)?)];
    pkg::write_changed(project, &files.into(), &project.root)
}

fn landing(project: &Project) -> Result<()> {
    let page = cmd!(project.shell, "node xtask/landing.mjs").quiet().read()? + "\n";
    let files = [("index.html".to_owned(), page.into_bytes())];
    pkg::write_changed(project, &files.into(), &project.root)
}

fn answers(project: &Project) -> Result<()> {
    run_quietly(cmd!(project.shell, "node xtask/answers/build.mjs"))
}

fn transcripts(project: &Project) -> Result<()> {
    println!("The page is ready. Building the native library for the transcripts.");
    let tests = cmd!(project.shell, "cargo test {PACKAGES...} --test integration");
    rewrite(tests.args(["--", "--include-ignored", "scenario::golden::", "scenario::published::"]))
}

/// Runs tests that compare generated files, and lets them write those files instead.
fn rewrite(tests: Cmd<'_>) -> Result<()> {
    run_quietly(tests.env("UPDATE_GOLDENS", "1").env_remove("RECORD_RELEASE"))
}

fn run_quietly(command: Cmd<'_>) -> Result<()> {
    let command = command.ignore_status();
    let output = command.output()?;
    let text = String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
    ensure!(output.status.success(), "`{command}` failed:\n{text}");
    Ok(())
}
