//! Decides an isolation level when the known dependencies have no forbidden cycle, but the version
//! order is partly unknown. The algorithms are in `atomic_visibility` and `version_search`.

use stdx::phrase;

use super::anomaly::NonCycleAnomaly;
use super::finding::{Finding, to_finding};
use super::graph::{Kind, View};
use super::isolation::{Base, Isolation, Reach};
use super::level_check::{ANTI, Judged, Transactions, order_of};
use super::version_search::{Chain, Conflict, VersionSearch};

const REACHES: [Reach; 3] = [Reach::Nothing, Reach::Session, Reach::Time];

/// The part of the graph whose acyclicity proves a level. For parallel snapshot isolation and update
/// serializability, that is sufficient but not necessary.
pub(super) fn view_of(base: Base, reach: Reach) -> View {
    let anti = if base > Base::ReadAtomic { ANTI } else { 0 };
    let is_split = matches!(base, Base::ParallelSnapshotIsolation | Base::SnapshotIsolation);
    View { is_split, ..View::of(Kind::Write.bit() | Kind::Read.bit() | anti | order_of(reach)) }
}

impl Finding {
    /// Adds to the explanation that the cycle shown assumes one order of the writes, and that every
    /// other order has a cycle too.
    pub(super) fn in_every_order(mut self) -> Self {
        self.explanation =
            phrase!("{0} Every other order of these writes has a cycle too.", self.explanation);
        self
    }
}

impl Transactions<'_> {
    /// Checks whether any version order satisfies the level; `None` if that cannot be decided.
    pub(super) fn check_unknown_order(
        &self,
        Isolation { base, reach }: Isolation,
    ) -> Option<Judged> {
        if matches!(base, Base::MonotonicAtomicView | Base::ReadAtomic) {
            return Some(self.atomic(Isolation { base, reach }));
        }
        let (chains, mut conflict) = (Chain::all(&self.observed), None);
        // Try the real-time and session variants first: they imply the plain level, and leave fewer
        // orders to search.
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

    /// True if, in this history, respecting the order `one` (real time or sessions) also respects `other`.
    pub(super) fn implies(&self, one: Reach, other: Reach) -> bool {
        one >= other
            && (self.graph.sessions_follow_time || (one, other) != (Reach::Time, Reach::Session))
    }

    fn search(&self, view: View, chains: &[Chain]) -> Result<Vec<u32>, Option<Conflict>> {
        if !self.pay_for_passes() {
            return Err(None);
        }
        let mut versions =
            VersionSearch::new(&self.observed, &self.graph, view, chains).ok_or(None)?;
        self.within(versions.steps, |steps| {
            versions.steps = *steps;
            let found = versions.search();
            *steps = versions.steps;
            found
        })
    }

    /// Builds the finding for writes that allow no version order. It names the weakest level violated,
    /// and shows the cycle for the order closest to real time.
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
        let ranks = VersionSearch::new(&self.observed, &self.graph, known, &[])?.ranks;
        let mut edges = Vec::new();
        for [one, other] in &conflict.pairs {
            let is_first = ranks[one.first as usize] < ranks[other.first as usize];
            edges.extend(if is_first { one.before(other) } else { other.before(one) });
        }
        let (non_cycle, cycle) =
            self.forbidden_cycle(&self.graph.with_edges(&edges), base, reach).ok()??;
        let non_cycle = NonCycleAnomaly { by: conflict.transactions, ..non_cycle };
        let mut finding = to_finding(self.history, &self.observed, &non_cycle, &cycle, reach);
        // Another version order may have a milder cycle, so report only the levels that fail under
        // every order.
        finding.excludes.retain(|level| level.base == base || level.base >= Base::RepeatableRead);
        Some(finding.in_every_order())
    }
}
