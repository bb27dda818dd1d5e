//! Decides linearizability of a read/write register whose values were each written once.
//!
//! Source: Gibbons and Korach, "Testing shared memories" (1997). Cost: O(n log n) for n operations.
//!
//! A write and the reads of its value form a *cluster*, whose *zone* lies between its earliest return
//! and its latest call. If the return comes first, the zone is *forward*, and the register holds the
//! value throughout. Otherwise it is *backward*, and the whole cluster can happen at any instant in it.
//! The history is linearizable exactly if no read returns before its write is called, no forward zones
//! overlap, and no backward zone lies inside a forward one. Ties at the start of a zone are left to the
//! backtracking search.

use stdx::compact_sort;

use crate::history::compile::{Compiled, PENDING};
use crate::history::specification::{Effect, Outcome};
use crate::search::fast_path::FastPath;

/// A flag bit on a cluster's index that marks a forward zone, so that it sorts after backward zones of
/// the same time.
const FORWARD: u32 = 1 << 31;

struct Cluster {
    /// The index of the operation that wrote the value; `None` for the initial value.
    write: Option<u32>,
    reads: Vec<u32>,
    /// The earliest return time among the write and its reads.
    returned: u64,
    /// The latest call time among the write and its reads.
    called: u64,
}

/// Linearizes the reads and writes of one register.
pub(super) fn order(compiled: &Compiled, indices: &[u32]) -> FastPath {
    let ops = &compiled.ops;
    let first = indices.first().and_then(|index| ops[*index as usize].steps.first());
    let Some(key) = first.map(|step| step.key) else { return FastPath::NeedsSearch };
    let initial = compiled.start[key as usize];
    // Each entry is (2 × value + 1 for a read, operation index), so sorting puts each write just before
    // its reads.
    let mut found: Vec<(u64, u32)> = Vec::with_capacity(indices.len());
    for index in indices {
        let op = &ops[*index as usize];
        let [step] = op.steps[..] else { return FastPath::NeedsSearch };
        match step.effect {
            _ if step.key != key || op.outcome == Outcome::Refused => return FastPath::NeedsSearch,
            Effect::Write(value) => found.push((u64::from(value) * 2, *index)),
            // A read in a transaction that never returned may not have happened, so it is left to the
            // search.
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
        // The initial value goes first, because it precedes even a write at time 0.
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
    // Choose a time for each cluster of a write and its reads: the start of a forward zone, or the
    // first instant of a backward zone outside all forward zones.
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
