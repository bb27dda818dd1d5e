//! Verdicts on histories whose known dependencies have no forbidden circle, and whose order of versions is
//! not wholly known.

use super::anomaly::{Anomaly, Wrong, found};
use super::graph::{Kind, View};
use super::observed::NOBODY;
use super::versions::{Chain, Conflict, Versions};
use super::{ANTI, Base, Finding, Isolation, Judged, Reach, Transactions, order_of};
use stdx::compact_sort::{self, pair};
use stdx::worded;

const REACHES: [Reach; 3] = [Reach::Nothing, Reach::Session, Reach::Time];

/// The view that has no circle if a level holds; for parallel snapshot isolation and update serializability,
/// the view of the next stronger level.
fn view_of(base: Base, reach: Reach) -> View {
    let anti = if base > Base::ReadAtomic { ANTI } else { 0 };
    let is_split = matches!(base, Base::ParallelSnapshotIsolation | Base::SnapshotIsolation);
    View { is_split, ..View::of(Kind::Write.bit() | Kind::Read.bit() | anti | order_of(reach)) }
}

impl Transactions<'_> {
    /// Judges a level over all orders of versions; `None` if that stays open.
    pub(super) fn judge_unordered(&self, Isolation { base, reach }: Isolation) -> Option<Judged> {
        if matches!(base, Base::MonotonicAtomicView | Base::ReadAtomic) {
            return self.atomic(base, reach);
        }
        let (chains, mut conflict) = (Chain::all(&self.observed), None);
        // A stronger order leaves fewer choices, and so is searched faster.
        for stronger in REACHES.into_iter().rev().filter(|other| self.implies(*other, reach)) {
            let view = view_of(base, stronger);
            match self.search(view, &chains) {
                Ok(ranks) => return Some(Judged::Holds(self.ranked(&|node| ranks[node], view))),
                Err(found) => conflict = found,
            }
        }
        let is_exact = base == Base::SnapshotIsolation || base >= Base::RepeatableRead;
        let finding = self.explain(conflict.filter(|_| is_exact)?, Isolation { base, reach })?;
        Some(Judged::Broken(Box::new(finding)))
    }

    /// True if whatever keeps one order keeps the other.
    fn implies(&self, one: Reach, other: Reach) -> bool {
        one >= other && (self.graph.is_timely || (one, other) != (Reach::Time, Reach::Session))
    }

    fn search(&self, view: View, chains: &[Chain]) -> Result<Vec<u32>, Option<Conflict>> {
        Versions::new(&self.observed, &self.graph, view, chains).ok_or(None)?.search()
    }

    /// The weakest level that the writes of a conflict break, with the circle of their likeliest order.
    fn explain(&self, conflict: Conflict, asked: Isolation) -> Option<Finding> {
        let chains = conflict.chains();
        let reaches = REACHES.into_iter().filter(|reach| self.implies(asked.reach, *reach));
        let (Isolation { base, reach }, conflict) = reaches
            .flat_map(|reach| {
                [Base::SnapshotIsolation, asked.base].map(|base| Isolation { base, reach })
            })
            .find_map(|level| {
                Some((level, self.search(view_of(level.base, level.reach), &chains).err()??))
            })
            .unwrap_or((asked, conflict));
        let known = view_of(Base::ReadCommitted, reach);
        let ranks = Versions::new(&self.observed, &self.graph, known, &[])?.ranks;
        let mut edges = Vec::new();
        for [one, other] in &conflict.pairs {
            let is_first = ranks[one.first as usize] < ranks[other.first as usize];
            edges.extend(if is_first { one.before(other) } else { other.before(one) });
        }
        let (wrong, circle) = self.broken(&self.graph.with_edges(&edges), base, reach).ok()??;
        let wrong = Wrong { by: conflict.transactions, ..wrong };
        let mut finding = found(self.history, &self.observed, &wrong, &circle, reach);
        // Another order may have a milder circle, so only what was proved of all orders is excluded.
        finding.excludes.retain(|level| level.base == base || level.base >= Base::RepeatableRead);
        finding.explanation =
            worded!("{0} Every other order of these writes has a cycle too.", finding.explanation);
        Some(finding)
    }

    /// Atomic visibility takes no search: a reader that saw one write of a transaction read no version older
    /// than its other writes. Each such pair of reads orders two writers.
    fn atomic(&self, base: Base, reach: Reach) -> Option<Judged> {
        let (mut edges, mut readers) = (Vec::new(), Vec::new());
        for reads in self.observed.reads.chunk_by(|one, other| one.by == other.by) {
            for (at, seen) in reads.iter().enumerate().filter(|(_, seen)| seen.writer != NOBODY) {
                for other in &reads[if base == Base::ReadAtomic { 0 } else { at + 1 }..] {
                    if self.observed.place(other.key, seen.writer).is_some() {
                        edges.push((seen.writer, other.writer, other.key));
                        readers.push((pair(seen.writer, other.writer), seen.by));
                    }
                }
            }
        }
        let (graph, view) = (self.graph.with(&edges), view_of(base, reach));
        let Some((_, circle)) = self.broken(&graph, Base::ReadCommitted, reach).ok()? else {
            return Some(Judged::Holds(self.sorted(&graph.components(view), view)));
        };
        compact_sort::sort(&mut readers);
        let mut by = Vec::new();
        for hop in &circle {
            let reader =
                readers.binary_search_by_key(&pair(hop.from, hop.to), |(writers, _)| *writers);
            by.extend([hop.from, reader.map_or(NOBODY, |at| readers[at].1)]);
        }
        let anomaly =
            if base == Base::ReadAtomic { Anomaly::FracturedRead } else { Anomaly::Vanishing };
        let (wrong, (_, reach)) = (Wrong { anomaly, key: 0, by }, super::anomaly::name(&circle));
        let mut finding = found(self.history, &self.observed, &wrong, &[], reach);
        // The circle may pass through several readers, which this level allows.
        finding.excludes.retain(|level| level.base != Base::UpdateSerializable);
        Some(Judged::Broken(Box::new(finding)))
    }
}
