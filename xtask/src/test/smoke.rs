//! The smoke test, which `cargo xtask test` runs by default: a few cases of every layer, on the unoptimised
//! build that `cargo run` makes too.

use anyhow::Result;
use xshell::cmd;

use super::step::Step;
use super::timing::part;
use crate::project::Project;

/// The steps, each with its budget in seconds of processor time. Together with the build of xtask itself,
/// they fill two cores for five minutes. A step that exceeds its budget does not fail, since machines differ.
pub const STEPS: [(Step, u32); 4] =
    [(Step::Native, 420), (Step::Pkg, 30), (Step::Browser, 20), (Step::Wasm, 70)];

/// The files of tests/wasm/, which run with the short tier's sample of their cases.
pub const IN_NODE: [&str; 8] =
    ["parity", "stored", "explore", "history", "run", "drawing", "drawing-rows", "locale"];

/// The files of tests/browser/, of which the tests of the short tier run.
pub const IN_CHROMIUM: [&str; 2] = ["end-to-end", "embed-interaction"];

/// Cargo prints this when it has built the dependencies. The library then keeps only one core busy.
pub const LIBRARY_BEGUN: &str = "Compiling consensus-playground v";

/// Builds the command, and runs tests/smoke/.
pub fn native(project: &Project) -> Result<()> {
    part("building the command", || build_binary(project))?;
    let tests = cmd!(project.shell, "cargo test --locked --profile dev --package smoke");
    part("tests/smoke", || Ok(tests.env("PLAYGROUND_BINARY", project.binary("debug")).run()?))
}

/// Builds the playground's binary as `cargo run` does.
pub fn build_binary(project: &Project) -> Result<()> {
    Ok(cmd!(project.shell, "cargo build --locked").run()?)
}

/// The budget of a step, or with `None` of all steps.
pub fn budget(step: Option<Step>) -> u32 {
    STEPS.iter().filter(|it| step.is_none_or(|step| step == it.0)).map(|it| it.1).sum()
}
