//! How long the steps of a test run take.

use anyhow::{Context, Result};
use serde_json::{Value, json};
use std::fmt;
use std::time::Instant;

/// The prefixes of the lines in a step's log that begin a part, and that record a timing.
const BEGUN: &str = "xtask begins: ";
const TIMED: &str = "xtask timing: ";

/// Runs a part of a step, and logs its beginning and its timing.
pub fn part<T>(name: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    println!("\n{BEGUN}{name}");
    let (result, timing) = Timing::of(name, work);
    timing.log();
    result.with_context(|| format!("{name} failed"))
}

/// The names of the parts that a log has begun.
pub fn begun(log: &str) -> impl Iterator<Item = &str> {
    log.split_inclusive('\n').filter_map(|line| line.strip_prefix(BEGUN)?.strip_suffix('\n'))
}

/// The output of the last part in a log.
pub fn last_part(log: &str) -> impl Iterator<Item = &str> {
    let lines = log[log.rfind(BEGUN).unwrap_or(0)..].lines();
    lines.filter(|line| !line.starts_with(BEGUN) && !line.starts_with(TIMED))
}

/// The duration of a step or of a part of one, in seconds.
pub struct Timing {
    /// The step or part.
    pub name: String,
    wall: f64,
    /// Of all the processes that it started; unlike `wall`, it hardly depends on what else runs.
    processor: Option<f64>,
}

impl Timing {
    /// Does something, and measures it.
    pub fn of<T>(name: &str, work: impl FnOnce() -> T) -> (T, Timing) {
        let (start, before) = (Instant::now(), processor_seconds());
        let result = work();
        let processor = processor_seconds().zip(before).map(|(after, before)| after - before);
        (result, Timing { name: name.to_owned(), wall: start.elapsed().as_secs_f64(), processor })
    }

    /// Prints a line for the process that started this one.
    pub fn log(&self) {
        println!("\n{TIMED}{}", json!([self.name, self.wall, self.processor]));
    }

    /// Reads a line that `log` printed.
    pub fn read(line: &str) -> Option<Timing> {
        let value: Value = serde_json::from_str(line.strip_prefix(TIMED)?).ok()?;
        let name = value[0].as_str()?.to_owned();
        Some(Timing { name, wall: value[1].as_f64()?, processor: value[2].as_f64() })
    }
}

impl fmt::Display for Timing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:>7.1} s", self.wall)?;
        self.processor.map_or(Ok(()), |seconds| write!(f, " {seconds:>7.1} s of processor time"))
    }
}

/// The user and system time of the child processes that have ended. Only Linux tells it without `unsafe`.
fn processor_seconds() -> Option<f64> {
    const TICKS_PER_SECOND: f64 = 100.0;
    let stat = std::fs::read_to_string("/proc/self/stat").ok()?;
    // `cutime` and `cstime` in proc(5), counted from the field after the program's name.
    let fields = stat.rsplit_once(')')?.1.split_whitespace().skip(13).take(2);
    let ticks: Option<f64> = fields.map(|field| field.parse::<f64>().ok()).sum();
    Some(ticks? / TICKS_PER_SECOND)
}
