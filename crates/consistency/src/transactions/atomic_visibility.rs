//! Decides read atomic and monotonic atomic view when the version order is unknown.
//!
//! Source: Biswas and Enea, "On the complexity of checking transactional consistency" (2019). Cost:
//! polynomial; it adds up to one edge per pair of reads in a transaction, and then looks for a cycle.
//!
//! If a transaction is visible to a reader, the reader sees no version older than that transaction's
//! writes. Each such read therefore orders two writers, and the level holds if these constraints form
//! no cycle. A transaction is visible if the reader read from it or, in the strong variants of read
//! atomic, follows it in its session or in real time.

use stdx::compact_sort::{self, pair};

use super::anomaly::{Anomaly, NonCycleAnomaly};
use super::cycles::Hop;
use super::finding::{Finding, name, to_finding};
use super::graph::Kind;
use super::inference::{NO_TRANSACTION, Read};
use super::isolation::{Base, Isolation, Reach};
use super::level_check::{Judged, Transactions};
use super::unknown_order::view_of;

/// A read, a transaction whose write to that key the reader must see, and the kind of dependency that
/// makes it visible.
type VisibleWrite<'a> = (&'a Read, u32, Kind);

impl Transactions<'_> {
    /// Checks monotonic atomic view or read atomic, given that the known dependencies have no cycle.
    pub(super) fn atomic(&self, Isolation { base, reach }: Isolation) -> Judged {
        let mut visible_writes = self.read_from(base);
        if base == Base::ReadAtomic && reach > Reach::Nothing {
            if self.implies(reach, Reach::Session) {
                self.add_earlier(Kind::Session, &mut visible_writes);
            }
            if reach == Reach::Time {
                self.add_earlier(Kind::Time, &mut visible_writes);
            }
        }
        visible_writes.retain(|(read, visible, _)| read.writer != *visible);
        if let Some(visible_write) = visible_writes.iter().find(|(read, ..)| self.is_initial(read))
        {
            return Judged::Broken(Box::new(self.missed(base, &[*visible_write], Reach::Nothing)));
        }
        let edges: Vec<_> = visible_writes
            .iter()
            .map(|(read, visible, _)| (*visible, read.writer, read.key))
            .collect();
        let (graph, view) = (self.graph.with(&edges), view_of(base, reach));
        let Ok(Some((_, cycle))) = self.forbidden_cycle(&graph, Base::ReadCommitted, reach) else {
            return Judged::Holds(self.sorted(&graph.components(view), view));
        };
        let visible_write = |hop: &Hop| {
            let at = edges.iter().position(|edge| *edge == (hop.from, hop.to, hop.key));
            at.filter(|_| hop.kind == Kind::Write).map(|at| visible_writes[at])
        };
        let visible_writes: Vec<VisibleWrite<'_>> =
            cycle.iter().filter_map(visible_write).collect();
        let mut finding = self.missed(base, &visible_writes, name(&cycle).1);
        let transactions = &self.observed.transactions;
        finding.culprits.extend(cycle.iter().map(|hop| transactions[hop.from as usize].record));
        compact_sort::numbers(&mut finding.culprits);
        finding.culprits.dedup();
        // The cycle may involve several read-only transactions, which update serializability allows.
        finding.excludes.retain(|level| level.base != Base::UpdateSerializable);
        Judged::Broken(Box::new(finding))
    }

    /// True if a read returned the key's initial state.
    fn is_initial(&self, read: &Read) -> bool {
        read.writer == NO_TRANSACTION
            && (read.version == 0 || !self.observed.keys[read.key as usize].is_list)
    }

    /// Builds the finding for reads that missed writes which should have been visible to them.
    fn missed(&self, base: Base, visible_writes: &[VisibleWrite<'_>], assumed: Reach) -> Finding {
        let by: Vec<u32> =
            visible_writes.iter().flat_map(|(read, visible, _)| [*visible, read.by]).collect();
        let anomaly =
            if base == Base::ReadAtomic { Anomaly::FracturedRead } else { Anomaly::Vanishing };
        let non_cycle = NonCycleAnomaly::new(
            anomaly,
            visible_writes.first().map_or(0, |(read, ..)| read.key),
            &by,
        );
        let earlier = visible_writes.iter().filter(|(.., kind)| *kind != Kind::Read);
        let Some((read, visible, kind)) = earlier.max_by_key(|(.., kind)| *kind) else {
            return to_finding(self.history, &self.observed, &non_cycle, &[], assumed);
        };
        let cycle = [
            Hop { from: *visible, to: read.by, kind: *kind, key: 0 },
            Hop { from: read.by, to: *visible, kind: Kind::Anti, key: read.key },
        ];
        let finding = to_finding(self.history, &self.observed, &non_cycle, &cycle, assumed);
        if visible_writes.len() > 1 { finding.in_every_order() } else { finding }
    }

    /// For each read, the writers of its key that must be visible because the same transaction read one
    /// of their writes.
    fn read_from(&self, base: Base) -> Vec<VisibleWrite<'_>> {
        let mut visible_writes = Vec::new();
        for reads in self.observed.reads.chunk_by(|one, other| one.by == other.by) {
            for (at, seen) in
                reads.iter().enumerate().filter(|(_, seen)| seen.writer != NO_TRANSACTION)
            {
                for other in &reads[if base == Base::ReadAtomic { 0 } else { at + 1 }..] {
                    if self.observed.position(other.key, seen.writer).is_some() {
                        visible_writes.push((other, seen.writer, Kind::Read));
                    }
                }
            }
        }
        visible_writes
    }

    /// For each read, adds the latest writers of its key that precede it in session order or real time.
    /// Older writers follow by transitivity.
    fn add_earlier<'a>(&'a self, kind: Kind, visible_writes: &mut Vec<VisibleWrite<'a>>) {
        let all = &self.observed.transactions;
        let group = |key: u32, by: u32| {
            let one = &all[by as usize];
            (key, if kind == Kind::Session { pair(one.client, one.session) } else { 0 })
        };
        // The time after which newly called transactions count as later than transaction `by`.
        let end = |by: u32| {
            let one = &all[by as usize];
            one.returned.map(|returned| if kind == Kind::Session { one.call } else { returned })
        };
        let mut writers = Vec::new();
        for (by, key) in self.observed.written().filter(|(by, _)| all[*by as usize].is_committed) {
            writers.extend(end(by).map(|end| (group(key, by), end, by)));
        }
        compact_sort::by(&mut writers, Ord::cmp);
        for read in &self.observed.reads {
            let (own, call) = (group(read.key, read.by), all[read.by as usize].call);
            let before = writers.partition_point(|(group, end, _)| (*group, *end) < (own, call));
            let mut latest_call = 0;
            for (group, end, by) in writers[..before].iter().rev() {
                if *group != own || *end < latest_call {
                    break;
                }
                latest_call = latest_call.max(all[*by as usize].call);
                visible_writes.push((read, *by, kind));
            }
        }
    }
}
