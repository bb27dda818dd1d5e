//! How long the steps of a test run take.

use serde_json::{Value, json};
use std::fmt;
use std::time::Instant;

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

    /// For the process that started this one.
    pub fn to_json(&self) -> Value {
        json!([self.name, self.wall, self.processor])
    }

    /// Reads what `to_json` wrote.
    pub fn from_json(value: &Value) -> Option<Timing> {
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
