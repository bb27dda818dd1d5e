//! Steps that run in a second process, on the processor time that the others leave.

use anyhow::{Context, Result, anyhow};
use serde_json::Value;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use super::step::Ending;
use super::tier::Tier;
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
    /// Starts the step of this name, at the lowest priority.
    pub fn start(project: &Project, step: &str, tier: Tier) -> Result<Self> {
        let folder = project.shell.create_dir(project.target.join("xtask"))?;
        let [log, timings] = ["log", "json"].map(|ending| folder.join(format!("{step}.{ending}")));
        project.shell.remove_path(&timings)?;
        let file = File::create(&log)?;
        let xtask = std::env::current_exe()?;
        let mut command = Command::new(if cfg!(unix) { "nice".as_ref() } else { xtask.as_path() });
        if cfg!(unix) {
            command.args(["-n", "19"]).arg(&xtask);
        }
        command.args(["test", "--only", step, "--timings"]).arg(&timings);
        command.args((tier == Tier::Short).then_some("--quick"));
        command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file);
        let process = command.spawn().context("xtask could not start itself")?;
        Ok(Background { process, log, timings })
    }

    /// Waits for the step. Its output is the error if it failed; its timings are as it measured them.
    pub fn wait(mut self) -> Result<(Result<Ending>, Vec<Timing>)> {
        let has_passed = self.process.wait()?.success();
        let log = String::from_utf8_lossy(&fs::read(&self.log)?).into_owned();
        let timings = fs::read(&self.timings).with_context(|| log.clone())?;
        let timings: Vec<Value> = serde_json::from_slice(&timings)?;
        let result = if has_passed { Ok(Ending::Passed) } else { Err(anyhow!(log)) };
        Ok((result, timings.iter().filter_map(Timing::from_json).collect()))
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        if matches!(self.process.try_wait(), Ok(None)) {
            stop_tree(&mut self.process);
        }
    }
}

/// Stops a process and all that it started. A separate process group would not get Ctrl-C.
fn stop_tree(process: &mut Child) {
    let descendants = descendants(process.id());
    // An error means that it has ended already, or that this system has no `kill`.
    let _ = process.kill();
    let _ = Command::new("kill").args(descendants).stderr(Stdio::null()).status();
}

/// The ids of the processes below one; none on a system without `ps`.
fn descendants(root: u32) -> Vec<String> {
    let listed = Command::new("ps").args(["-A", "-o", "pid=", "-o", "ppid="]).output();
    let table = listed.map(|output| output.stdout).unwrap_or_default();
    let table = String::from_utf8_lossy(&table);
    let pairs: Vec<_> = table.lines().filter_map(|line| line.trim().split_once(' ')).collect();
    let (mut found, mut next) = (vec![root.to_string()], 0);
    while let Some(parent) = found.get(next).cloned() {
        let children = pairs.iter().filter(|(_, other)| other.trim() == parent);
        found.extend(children.map(|(child, _)| child.to_string()));
        next += 1;
    }
    found.split_off(1)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::io::{BufRead, BufReader, Read};

    #[test]
    fn a_stopped_step_leaves_no_process_behind() {
        if Command::new("ps").output().is_err() {
            return eprintln!("skipped: there is no ps");
        }
        let mut step = Command::new("sh");
        step.args(["-c", "(sleep 20 & echo started; wait; echo survived) & wait"])
            .stdout(Stdio::piped());
        let mut step = step.spawn().unwrap();
        let mut output = BufReader::new(step.stdout.take().unwrap());
        let mut text = String::new();
        output.read_line(&mut text).unwrap();
        stop_tree(&mut step);
        step.wait().unwrap();
        // The pipe ends when its last writer does.
        output.read_to_string(&mut text).unwrap();
        assert_eq!(text, "started\n");
    }
}
