//! The dependencies between the committed transactions of a schedule (Adya 1999).
//!
//! The history checker sees only what clients saw, so it accepts any order of versions that fits the reads.
//! A schedule shows the real order: that of the writes.

use consistency::transactions::Kind;
use consistency::{Answer, History};

use crate::model::schedule::{ScheduleStep, StepKind};

/// `from` must precede `to`. Both are indices of records, since a retried transaction keeps its number.
#[derive(Clone, Copy)]
pub struct Edge<'a> {
    pub from: usize,
    pub to: usize,
    pub kind: Kind,
    pub key: &'a str,
    /// The index of the earliest read of a wr edge, the latest read of an rw edge, or the earliest
    /// overwrite of a ww edge.
    pub step: usize,
}

#[derive(Default)]
pub struct Dependencies<'a> {
    pub edges: Vec<Edge<'a>>,
    /// The number of reads and writes by committed transactions.
    pub accesses: u64,
    /// True if a read returned a value that several transactions had written, or none.
    pub has_unknown_source: bool,
    committed: Vec<usize>,
}

/// The index of the record that a step belongs to; `None` for an initial value.
pub(super) fn owner(history: &History, steps: &[ScheduleStep], at: usize) -> Option<usize> {
    let client = u32::from(steps[at].transaction);
    history.records.iter().rposition(|it| it.client == client && it.call <= 2 * at as u64)
}

impl<'a> Dependencies<'a> {
    /// Computes the dependencies of a schedule. `history` must be the history made from `steps`.
    pub fn of(history: &History, steps: &'a [ScheduleStep]) -> Self {
        let is_committed = |record: &usize| history.records[*record].answer == Answer::Done;
        let owners: Vec<_> =
            (0..steps.len()).map(|at| owner(history, steps, at).filter(is_committed)).collect();
        let committed = (0..history.records.len()).filter(is_committed).collect();
        let mut graph = Dependencies { committed, ..Dependencies::default() };
        for (at, step) in steps.iter().enumerate() {
            let (Some(own), StepKind::Read | StepKind::Write) = (owners[at], step.kind) else {
                continue;
            };
            graph.accesses += 1;
            let key = &*step.key;
            let writes: Vec<usize> = (0..steps.len())
                .filter(|it| steps[*it].kind == StepKind::Write && steps[*it].key == key)
                .filter(|it| owners[*it].is_some() || steps[*it].transaction == 0)
                .collect();
            // The step that made the version; `None` for a row that does not exist yet.
            let (version, kind) = if step.kind == StepKind::Write {
                // Only a transaction's last write to a row makes a version.
                if writes.iter().any(|it| *it > at && owners[*it] == Some(own)) {
                    continue;
                }
                (Some(at), Kind::Write)
            } else if writes.iter().any(|it| *it < at && owners[*it] == Some(own)) {
                continue;
            } else {
                let mut sources =
                    writes.iter().copied().filter(|it| *it < at && steps[*it].value == step.value);
                let source = sources.next_back();
                let writer = source.and_then(|it| owners[it]);
                if sources.any(|it| owners[it] != writer)
                    || source.is_none() && !step.value.is_empty()
                {
                    graph.has_unknown_source = true;
                    continue;
                }
                graph.add(Edge {
                    from: writer.unwrap_or(own),
                    to: own,
                    kind: Kind::Read,
                    key,
                    step: at,
                });
                (source, Kind::Anti)
            };
            for later in writes.iter().copied().filter(|it| Some(*it) > version) {
                let step = if kind == Kind::Write { later } else { at };
                graph.add(Edge { from: own, to: owners[later].unwrap_or(own), kind, key, step });
            }
        }
        graph
    }

    fn add(&mut self, edge: Edge<'a>) {
        let identity = |it: &Edge<'a>| (it.from, it.to, it.kind, it.key);
        match self.edges.iter_mut().find(|it| identity(it) == identity(&edge)) {
            Some(known) if edge.kind == Kind::Anti => known.step = edge.step,
            None if edge.from != edge.to => self.edges.push(edge),
            _ => {}
        }
    }

    /// The committed transactions in an order that respects every edge; `None` if there is a cycle.
    pub fn serial_order(&self) -> Option<Vec<usize>> {
        let (mut order, mut left) = (Vec::new(), self.committed.clone());
        while !left.is_empty() {
            let is_free =
                |to: &usize| !self.edges.iter().any(|it| it.to == *to && left.contains(&it.from));
            let next = left.iter().position(is_free)?;
            order.push(left.remove(next));
        }
        Some(order)
    }
}
