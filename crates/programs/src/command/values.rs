//! Parsers for the values of options.

use crate::faults::Fault;
use crate::settings::{Latency, NODES_MAX, Spread, Topology};
use crate::workload::Workload;

pub(super) fn workload(name: &str) -> Result<Workload, String> {
    let names = Workload::ALL.iter().map(|workload| workload.name());
    Workload::of(name)
        .ok_or_else(|| format!("expected one of: {}", names.collect::<Vec<_>>().join(", ")))
}

/// Parses a node count: either a number or, as in Maelstrom's `--nodes`, a list of names such as `n1,n2`,
/// which are counted.
pub(super) fn node_count(text: &str) -> Result<u16, String> {
    let is_name =
        |name: &str| name.strip_prefix('n').is_some_and(|rest| rest.parse::<u16>().is_ok());
    let count = match text.split(',').all(is_name) {
        true => u16::try_from(text.split(',').count()).ok(),
        false => text.parse().ok(),
    };
    let count = count.filter(|count| (1..=NODES_MAX).contains(count));
    count.ok_or_else(|| format!("expected a number from 1 to {NODES_MAX}"))
}

pub(super) fn fault(name: &str) -> Result<Fault, String> {
    Fault::of(name.trim()).ok_or_else(|| "expected one of: partition, kill, pause".to_owned())
}

pub(super) fn topology(name: &str) -> Result<Topology, String> {
    Topology::of(name)
        .ok_or_else(|| "expected one of: grid, line, total, tree2, tree3, tree4".to_owned())
}

pub(super) fn availability(part: &str) -> Result<f64, String> {
    let part = if part == "total" { "1" } else { part };
    let number = part.parse().ok().filter(|number| (0.0..=1.0).contains(number));
    number.ok_or_else(|| "expected total, or a number from 0 to 1".to_owned())
}

/// The note about an option that a workload has no use for.
pub(super) fn unused(option: &str, workload: Workload) -> String {
    format!("--{option} has no effect on {}.", workload.name())
}

/// Converts the value of an option from seconds to milliseconds.
pub(super) fn span(option: &str, seconds: f64) -> Result<u64, String> {
    const SECONDS_MAX: f64 = 86_400.0;
    match (0.0..=SECONDS_MAX).contains(&seconds) {
        true => Ok((seconds * 1000.0) as u64),
        false => {
            Err(format!("--{option}: expected seconds, at most {SECONDS_MAX}, found “{seconds}”"))
        }
    }
}

pub(super) fn latency(text: &str, spread: Option<&str>) -> Result<Latency, String> {
    const MILLISECONDS_MAX: f64 = 60_000.0;
    let wrong = || format!("--latency: expected milliseconds such as 100 or 5..15, found “{text}”");
    let end = |text: &str| -> Result<u64, String> {
        let number: Option<f64> =
            text.parse().ok().filter(|number| (0.0..=MILLISECONDS_MAX).contains(number));
        number.map(|number| (number * 1000.0) as u64).ok_or_else(wrong)
    };
    let (low, high) = text.split_once("..").unwrap_or((text, text));
    let (low, high) = (end(low)?, end(high)?);
    if low > high {
        return Err(wrong());
    }
    match spread {
        None | Some("constant") => Ok(Latency { low, high, spread: Spread::Even }),
        // A single value is the mean, so latencies range from zero to twice that value.
        Some("uniform") if low == high => {
            Ok(Latency { low: 0, high: 2 * high, spread: Spread::Even })
        }
        Some("uniform") => Ok(Latency { low, high, spread: Spread::Even }),
        Some("exponential") => Ok(Latency { low, high, spread: Spread::Exponential }),
        Some(found) => Err(format!(
            "--latency-dist: expected constant, uniform or exponential, found “{found}”"
        )),
    }
}

/// Parses `--concurrency` into a number of clients. A value such as `2n` means two clients per node.
pub(super) fn clients(text: &str, nodes: u16) -> Result<u16, String> {
    const CLIENTS_MAX: u16 = 1000;
    let (count, each) = text.strip_suffix('n').map_or((text, 1), |count| (count, nodes));
    let count = if count.is_empty() { Some(1) } else { count.parse::<u16>().ok() };
    let clients =
        count.and_then(|count| count.checked_mul(each)).filter(|count| *count <= CLIENTS_MAX);
    clients.ok_or_else(|| {
        format!(
            "--concurrency: expected a number up to {CLIENTS_MAX}, or such as 2n, found “{text}”"
        )
    })
}
