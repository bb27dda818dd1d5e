//! The statistics of a run, computed as Maelstrom computes them, because exercises are graded by them.

use serde_json::{Map, Value, json};
use stdx::wording::counted;

use crate::host::Report;
use crate::workload::{Operation, Outcome, StableLatencies, Workload, of_clients};

/// The lag, in microseconds, from which the latency statistics warn that the machine was too slow.
const LATE: u64 = 10_000;

/// The quantiles of stable latencies that are reported.
const QUANTILES: [f64; 5] = [0.0, 0.5, 0.95, 0.99, 1.0];

/// Counts the requests that succeeded, that were refused, and whose outcome is unknown.
fn outcomes<'a>(operations: impl Iterator<Item = &'a Operation>) -> [usize; 3] {
    let mut counts = [0; 3];
    for one in operations {
        match one.outcome {
            Outcome::Done(_) => counts[0] += 1,
            Outcome::Failed(_) => counts[1] += 1,
            Outcome::Open => counts[2] += 1,
        }
    }
    counts
}

fn ratio(count: u64, of: usize) -> Option<f64> {
    (of > 0).then(|| count as f64 / of as f64)
}

/// Returns the statistics as JSON fields, under Maelstrom's names.
pub(crate) fn fields(workload: Workload, report: &Report) -> Value {
    let operations = &report.operations;
    let [done, refused, open] = outcomes(operations.iter());
    let available = outcomes(of_clients(operations));
    let latencies = StableLatencies::of(workload, operations);
    let quantile = |part: &f64| Some((part.to_string(), latencies.quantile(*part)?.into()));
    let quantiles: Option<Map<String, Value>> = QUANTILES.iter().map(quantile).collect();
    json!({
        "requests": operations.len(),
        "ok_count": done,
        "fail_count": refused,
        "info_count": open,
        "ok_fraction": ratio(available[0] as u64, available.iter().sum()),
        "messages": report.messages,
        "messages_between_nodes": report.between,
        "messages_lost": report.lost,
        "msgs_per_op": ratio(report.between, operations.len()),
        "all_msgs_per_op": ratio(report.messages, operations.len()),
        "stable_latencies": quantiles,
        "faults": report.faults,
        "milliseconds": report.duration / 1000,
        "repeatable": report.is_repeatable,
        "late_milliseconds": report.late / 1000,
    })
}

/// Returns the statistics as lines of text. Exercises are graded by the first line, so it is included even
/// without `--verbose`.
pub(crate) fn lines(report: &Report, is_verbose: bool) -> Vec<String> {
    let Report { faults, lost, .. } = report;
    let [done, refused, open] = outcomes(report.operations.iter());
    let between = match ratio(report.between, report.operations.len()) {
        Some(each) if each > 0.0 => format!("; {each:.1} messages between nodes for each"),
        _ => String::new(),
    };
    let mut lines = vec![format!(
        "  {} done, {refused} refused, {open} without an answer{between}",
        counted(done, "request")
    )];
    if is_verbose {
        lines.push(format!("  faults injected: {faults}; messages lost: {lost}"));
    }
    let clock = match report.is_repeatable {
        true => "the host's clock: the same seed gives the same run",
        false => "real time",
    };
    let late = match report.late {
        LATE.. => {
            format!(
                "; this machine was too slow, messages came up to {} ms late",
                report.late / 1000
            )
        }
        _ => String::new(),
    };
    if is_verbose || !late.is_empty() {
        lines.push(format!("  {:.1} s of {clock}{late}", report.duration as f64 / 1e6));
    }
    lines
}
