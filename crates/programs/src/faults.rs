//! Generates random faults as steps. A seed always gives the same steps, which can be saved and replayed.

use stdx::stable_hash::{Purpose, draw};

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The network drops the messages between some nodes.
    Partition,
    /// Nodes are killed and started again.
    Kill,
    /// Nodes are suspended for a while.
    Pause,
}

impl Fault {
    /// The fault of this name.
    pub fn of(name: &str) -> Option<Self> {
        [Fault::Partition, Fault::Kill, Fault::Pause].into_iter().find(|fault| fault.name() == name)
    }

    /// Its name.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Fault::Partition => "partition",
            Fault::Kill => "kill",
            Fault::Pause => "pause",
        }
    }
}

/// The step that starts a fault and the step that heals it, each with its time.
type Span = [(u64, String); 2];

/// Returns the steps for random faults among the given number of nodes, one per line. Every fault is healed
/// before the next. Each kind happens at least once, if need be at shorter intervals.
pub fn steps(
    faults: &[Fault],
    seed: u64,
    nodes: u16,
    interval_ms: u64,
    duration_ms: u64,
) -> Vec<String> {
    lines(spans(faults, seed, nodes, interval_ms, duration_ms))
}

/// Like `steps`, but postpones the last fault so that it ends when the client requests end. Otherwise later
/// requests would repair what a program has lost and never sends again.
pub(crate) fn steps_to_the_end(
    faults: &[Fault],
    seed: u64,
    nodes: u16,
    interval_ms: u64,
    duration_ms: u64,
) -> Vec<String> {
    let mut spans = spans(faults, seed, nodes, interval_ms, duration_ms);
    if let Some([(from, _), (until, _)]) = spans.last_mut() {
        (*from, *until) = (*from + duration_ms - *until, duration_ms);
    }
    lines(spans)
}

fn lines(spans: Vec<Span>) -> Vec<String> {
    spans.into_iter().flatten().map(|(at, step)| format!("at {at} {step}")).collect()
}

fn spans(faults: &[Fault], seed: u64, nodes: u16, interval_ms: u64, duration_ms: u64) -> Vec<Span> {
    let mut drawn = Vec::new();
    let spans = schedule(seed, nodes, interval_ms, duration_ms, |number| {
        let fault = *faults.get(number.checked_rem(faults.len() as u64)? as usize)?;
        drawn.push(fault);
        Some(fault)
    });
    if faults.iter().all(|fault| drawn.contains(fault)) {
        return spans;
    }
    // A fault and the time before it take less than three intervals.
    let interval_ms = interval_ms.min(duration_ms / (3 * faults.len() as u64)).max(2);
    let mut in_turn = faults.iter().copied().cycle();
    schedule(seed, nodes, interval_ms, duration_ms, |_| in_turn.next())
}

/// The faults that `choose` gives for random numbers.
fn schedule(
    seed: u64,
    nodes: u16,
    interval_ms: u64,
    duration_ms: u64,
    mut choose: impl FnMut(u64) -> Option<Fault>,
) -> Vec<Span> {
    let mut draws = 0;
    let mut below = |bound: u64| {
        draws += 1;
        draw(seed, Purpose::Schedule, [draws, 0, 0]) % bound.max(1)
    };
    let (mut spans, mut now) = (Vec::new(), 0);
    loop {
        now += interval_ms / 2 + below(interval_ms);
        let until = now + interval_ms / 2 + below(interval_ms);
        if until >= duration_ms {
            return spans;
        }
        let mut all: Vec<u16> = (0..nodes).collect();
        // The fault affects at least one node, and no more than half of the nodes.
        let count = 1 + below(u64::from(nodes / 2)) as usize;
        let chosen: Vec<u16> = (0..count.min(all.len()))
            .map(|_| all.swap_remove(below(all.len() as u64) as usize))
            .collect();
        let names = |nodes: &[u16]| -> String {
            let mut nodes = nodes.to_vec();
            nodes.sort_unstable();
            nodes.iter().map(|node| format!("n{node}")).collect::<Vec<_>>().join(" ")
        };
        let (some, others) = (names(&chosen), names(&all));
        let Some(fault) = choose(below(u64::MAX)) else { return spans };
        let (fault, end) = match fault {
            Fault::Partition if others.is_empty() => continue,
            Fault::Partition => match below(4) {
                0 => (format!("cut {some} -> {others}"), "heal".to_owned()),
                1 => (format!("cut {others} -> {some}"), "heal".to_owned()),
                _ => (format!("partition {some}"), "heal".to_owned()),
            },
            Fault::Kill => (format!("crash {some}"), format!("restart {some}")),
            Fault::Pause => (format!("pause {some}"), format!("resume {some}")),
        };
        spans.push([(now, fault), (until, end)]);
        now = until;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workload::Workload;

    #[test]
    fn faults_are_steps_that_end_in_time() {
        let all = [Fault::Partition, Fault::Kill, Fault::Pause];
        for seed in 1..50 {
            let lines = steps(&all, seed, 5, 1_000, 20_000);
            assert!(lines.len() >= 10 && lines.len().is_multiple_of(2), "{lines:?}");
            assert_eq!(lines, steps(&all, seed, 5, 1_000, 20_000));
            crate::steps::parse(&lines.join("\n"), Workload::Echo, 5).unwrap();
        }
        assert_ne!(steps(&all, 1, 5, 1_000, 20_000), steps(&all, 2, 5, 1_000, 20_000));
        assert!(steps(&[Fault::Partition], 1, 1, 1_000, 20_000).is_empty());
    }

    #[test]
    fn each_kind_happens_however_long_the_interval_is() {
        for seed in 1..200 {
            let text =
                steps(&[Fault::Partition, Fault::Kill, Fault::Pause], seed, 3, 10_000, 10_000);
            let has = |word: &str| text.iter().any(|line| line.contains(word));
            assert!(has("heal") && has("restart") && has("resume"), "{seed}: {text:?}");
        }
    }
}
