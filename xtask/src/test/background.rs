//! Steps that run in a second process, on the processor time that the others leave.

use anyhow::{Context, Result, anyhow};
use serde_json::Value;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use super::timing::Timing;
use crate::project::Project;

/// A running `cargo xtask test --only STEP`.
pub struct Background {
    process: Child,
    /// A file, since a pipe that nobody reads would stop the process.
    log: PathBuf,
    timings: PathBuf,
}

impl Background {
    /// Starts the step of this name; `niceness` is its priority as `nice` takes it.
    pub fn start(project: &Project, step: &str, niceness: u8, is_quick: bool) -> Result<Self> {
        let folder = project.shell.create_dir(project.target.join("xtask"))?;
        let [log, timings] = ["log", "json"].map(|ending| folder.join(format!("{step}.{ending}")));
        project.shell.remove_path(&timings)?;
        let file = File::create(&log)?;
        let xtask = std::env::current_exe()?;
        let mut command = Command::new(if cfg!(unix) { "nice".as_ref() } else { xtask.as_path() });
        if cfg!(unix) {
            command.args(["-n", &niceness.to_string()]).arg(&xtask);
        }
        command.args(["test", "--only", step, "--timings"]).arg(&timings);
        command.args(is_quick.then_some("--quick"));
        command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file);
        let process = command.spawn().context("xtask could not start itself")?;
        Ok(Background { process, log, timings })
    }

    /// Waits for the step. Its output is the error if it failed; its timings are as it measured them.
    pub fn wait(mut self) -> Result<(Result<()>, Vec<Timing>)> {
        let has_passed = self.process.wait()?.success();
        let log = String::from_utf8_lossy(&fs::read(&self.log)?).into_owned();
        let timings = fs::read(&self.timings).with_context(|| log.clone())?;
        let timings: Vec<Value> = serde_json::from_slice(&timings)?;
        let result = if has_passed { Ok(()) } else { Err(anyhow!(log)) };
        Ok((result, timings.iter().filter_map(Timing::from_json).collect()))
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // An error means that it has ended already.
        let _ = self.process.kill();
    }
}
