//! A step in its own process, so that the output of all its commands goes to one log.

use anyhow::{Context, Result};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use super::outcome::Outcome;
use super::step::{Runner, Step};
use super::timing;

const PROGRESS_INTERVAL: Duration = Duration::from_millis(200);

/// A running `cargo xtask test-step`.
pub struct StepProcess {
    step: Step,
    process: Child,
    /// A file, since a pipe that nobody reads would stop the process.
    log: PathBuf,
}

impl StepProcess {
    /// Starts a step at normal priority: at a lower one it would starve on a busy machine.
    pub fn start(runner: &Runner<'_>, xtask: &Path, step: Step) -> Result<Self> {
        let folder = runner.project.shell.create_dir(runner.project.target.join("xtask"))?;
        let log = folder.join(format!("{}.log", step.name()));
        let file = File::create(&log)?;
        let mut command = Command::new(xtask);
        command.args(["test-step", &step.name()]).args(runner.settings.arguments());
        // The log is parsed.
        command.env("CARGO_TERM_COLOR", "never");
        command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file);
        let process = command.spawn().context("xtask could not start itself")?;
        Ok(StepProcess { step, process, log })
    }

    /// Waits until the step has logged one of these texts, or has ended.
    pub fn wait_for(&mut self, words: &[&str]) -> Result<()> {
        while self.process.try_wait()?.is_none() {
            let text = String::from_utf8_lossy(&fs::read(&self.log)?).into_owned();
            if words.iter().any(|words| text.contains(words)) {
                break;
            }
            std::thread::sleep(PROGRESS_INTERVAL);
        }
        Ok(())
    }

    /// Waits for the step, and prints the name of each part as it begins.
    pub fn wait(mut self) -> Result<Outcome> {
        let mut printed = 0;
        loop {
            let status = self.process.try_wait()?;
            let text = String::from_utf8_lossy(&fs::read(&self.log)?).into_owned();
            for part in timing::begun(&text).skip(printed) {
                println!("   {part}");
                printed += 1;
            }
            if let Some(status) = status {
                return Ok(Outcome::read(self.step, status.success(), &text));
            }
            std::thread::sleep(PROGRESS_INTERVAL);
        }
    }
}

impl Drop for StepProcess {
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
        step.args(["-c", "(sleep 300 & echo started; wait; echo survived) & wait"])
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
