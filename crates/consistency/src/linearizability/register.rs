//! Linearizability of a register whose values were each written once, in n log n.
//!
//! Method: Gibbons and Korach, "Testing shared memories" (1997). A write and the reads of its value
//! are a cluster. Its zone runs from the earliest return in it to the latest call in it: a forward
//! zone if in this order, during all of which the register holds the value, otherwise a backward
//! zone, somewhere in which the whole cluster can happen at once. There is an order exactly if no
//! read returns before its write was called, no two forward zones overlap, and no backward zone
//! lies in a forward one.
//!
//! A zone may begin at the very moment of a call; which of the two came first is then left to the
//! general search.

use stdx::compact_sort;

use crate::history::compile::{Compiled, PENDING};
use crate::history::specification::{Effect, Outcome};
use crate::search::fast_path::FastPath;

/// Beside the place of a cluster: that it is a forward one.
const FORWARD: u32 = 1 << 31;

struct Cluster {
    /// The write; `None` for what was there at the beginning.
    write: Option<u32>,
    reads: Vec<u32>,
    /// The earliest return.
    returned: u64,
    /// The latest call.
    called: u64,
}

/// The records of one register's operations in order.
pub(super) fn order(compiled: &Compiled, indices: &[u32]) -> FastPath {
    let ops = &compiled.ops;
    let first = indices.first().and_then(|index| ops[*index as usize].steps.first());
    let Some(key) = first.map(|step| step.key) else { return FastPath::NeedsSearch };
    let initial = compiled.start[key as usize];
    // Value and whether it was read, as one number; the place.
    let mut found: Vec<(u64, u32)> = Vec::with_capacity(indices.len());
    for index in indices {
        let op = &ops[*index as usize];
        let [step] = op.steps[..] else { return FastPath::NeedsSearch };
        match step.effect {
            _ if step.key != key || op.outcome == Outcome::Refused => return FastPath::NeedsSearch,
            Effect::Write(value) => found.push((u64::from(value) * 2, *index)),
            // The read of an open transaction need not have happened.
            Effect::Read(value) if op.required => found.push((u64::from(value) * 2 + 1, *index)),
            _ => return FastPath::NeedsSearch,
        }
    }
    compact_sort::sort(&mut found);
    let mut clusters: Vec<Cluster> = Vec::new();
    for group in found.chunk_by(|one, other| one.0 / 2 == other.0 / 2) {
        let writes = group.iter().filter(|(number, _)| number.is_multiple_of(2)).count();
        let is_initial = group[0].0 / 2 == u64::from(initial);
        let (write, reads) = match (writes, is_initial) {
            (1, false) => (Some(group[0].1), &group[1..]),
            (0, true) => (None, group),
            (0, false) => return FastPath::Impossible,
            _ => return FastPath::NeedsSearch,
        };
        let reads: Vec<u32> = reads.iter().map(|(_, index)| *index).collect();
        let mut cluster = Cluster { write, reads, returned: PENDING, called: 0 };
        if write.is_none() {
            cluster.returned = 0;
        }
        if let Some(write) = write {
            let details = &ops[write as usize];
            if details.returned == PENDING && cluster.reads.is_empty() {
                continue;
            }
            cluster.returned = details.returned;
            cluster.called = details.call;
            if cluster.reads.iter().any(|read| ops[*read as usize].returned < details.call) {
                return FastPath::Impossible;
            }
        }
        for read in &cluster.reads {
            cluster.returned = cluster.returned.min(ops[*read as usize].returned);
            cluster.called = cluster.called.max(ops[*read as usize].call);
        }
        // The initial value precedes every write, also a write at time 0.
        clusters.insert(if write.is_none() { 0 } else { clusters.len() }, cluster);
    }
    let is_forward =
        |cluster: &Cluster| cluster.write.is_none() || cluster.returned < cluster.called;
    let mut forward: Vec<(u64, u64)> = clusters
        .iter()
        .filter(|cluster| is_forward(cluster))
        .map(|cluster| (cluster.returned, cluster.called))
        .collect();
    compact_sort::by_number(&mut forward, |(from, _)| *from);
    if forward.windows(2).any(|pair| pair[1].0 < pair[0].1) {
        return FastPath::Impossible;
    }
    // The moment of each cluster: a backward one goes to the first moment of its zone that is in no
    // forward zone.
    // A forward one comes after those of its moment, unless it has the initial value.
    let mut moments: Vec<(u64, u32)> = Vec::with_capacity(clusters.len());
    for (index, cluster) in (0..).zip(&clusters) {
        if is_forward(cluster) {
            let rank = if cluster.write.is_none() { index } else { FORWARD | index };
            moments.push((cluster.returned, rank));
            continue;
        }
        let after = forward.partition_point(|zone| zone.0 <= cluster.called);
        let moment = match after.checked_sub(1).map(|before| forward[before]) {
            Some((start, end)) if end > cluster.returned => {
                let is_certain = start < cluster.called;
                return if is_certain { FastPath::Impossible } else { FastPath::NeedsSearch };
            }
            Some((_, end)) => end.max(cluster.called),
            None => cluster.called,
        };
        moments.push((moment, index));
    }
    compact_sort::sort(&mut moments);
    let mut order = Vec::with_capacity(indices.len());
    for (_, index) in moments {
        let cluster = &clusters[(index & !FORWARD) as usize];
        order.extend(cluster.write);
        order.extend(&cluster.reads);
    }
    FastPath::Order(order.iter().map(|index| ops[*index as usize].record).collect())
}
