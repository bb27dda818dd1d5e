//! Ordering constraints between operations: session order, reads-from, and the constraints that these imply.
//!
//! Source: `saturate` applies the bad patterns of Bouajjani, Enea, Guerraoui and Hamza, "On verifying
//! causal consistency" (2017). Cost: each of its rounds takes cubic time, so long histories skip it.
//!
//! The first operation of a constraint must be one that certainly took effect.

use std::collections::BTreeMap;

use stdx::compact_sort;
use stdx::scc::Components;

use crate::history::compile::{Op, PENDING};
use crate::history::specification::{Effect, Outcome, Specification};

/// The maximum number of (read, possible writer) pairs to list, since their number can be quadratic.
pub(crate) const SOURCES_MAX: usize = 1 << 20;

/// Ordering constraints, as (earlier, later) indices into a list of operations.
pub(crate) type Pairs = Vec<(u32, u32)>;

/// Orders each operation after the previous completed operation of its session.
pub(crate) fn session_order(ops: &[Op]) -> Pairs {
    chains(ops, |_| true)
}

/// The session order among only the operations that satisfy `is_member`.
pub(crate) fn chains(ops: &[Op], is_member: impl Fn(&Op) -> bool) -> Pairs {
    let mut last: BTreeMap<u32, u32> = BTreeMap::new();
    let mut pairs = Vec::new();
    for (index, op) in (0..).zip(ops).filter(|(_, op)| is_member(op)) {
        let before = match op.returned {
            PENDING => last.get(&op.process).copied(),
            _ => last.insert(op.process, index),
        };
        pairs.extend(before.map(|before| (before, index)));
    }
    pairs
}

/// Sorts the operations `0..count` topologically. Operations on a cycle, or ordered after one, are omitted.
pub(crate) fn topological_order(count: usize, pairs: &[(u32, u32)]) -> Vec<u32> {
    let (after, mut in_degrees) = adjacency(count, pairs);
    let mut order: Vec<u32> =
        (0..count as u32).filter(|op| in_degrees[*op as usize] == 0).collect();
    let mut at = 0;
    while let Some(op) = order.get(at).copied() {
        at += 1;
        for later in after.of(op) {
            in_degrees[*later as usize] -= 1;
            if in_degrees[*later as usize] == 0 {
                order.push(*later);
            }
        }
    }
    order
}

/// The operations of one strongly connected component that contains a cycle; `None` if the constraints
/// are acyclic.
pub(crate) fn find_cycle(count: usize, pairs: &[(u32, u32)]) -> Option<Vec<u32>> {
    let mut is_sorted = vec![false; count];
    topological_order(count, pairs).iter().for_each(|op| is_sorted[*op as usize] = true);
    let reversed: Pairs = pairs.iter().map(|(first, second)| (*second, *first)).collect();
    let (after, before) = (adjacency(count, pairs).0, adjacency(count, &reversed).0);
    // Every operation that the topological sort omitted has an omitted predecessor, so walking
    // backwards reaches a cycle.
    let mut op = (0..count as u32).find(|op| !is_sorted[*op as usize])?;
    let mut is_passed = vec![false; count];
    while !std::mem::replace(&mut is_passed[op as usize], true) {
        op = *before.of(op).iter().find(|other| !is_sorted[**other as usize])?;
    }
    let edges = |op: u32| 0..after.of(op).len();
    let components = Components::new(count, edges, |op, edge| Some(after.of(op)[edge]));
    Some((0..count as u32).filter(|other| components.joins(op, *other)).collect())
}

/// The direct successors of each operation, in compressed sparse row form.
struct Adjacency {
    ends: Vec<u32>,
    all: Vec<u32>,
}

impl Adjacency {
    fn of(&self, op: u32) -> &[u32] {
        &self.all[self.ends[op as usize] as usize..self.ends[op as usize + 1] as usize]
    }
}

/// The successor lists and the in-degree of each operation.
fn adjacency(count: usize, pairs: &[(u32, u32)]) -> (Adjacency, Vec<u32>) {
    let (mut ends, mut in_degrees) = (vec![0; count + 1], vec![0; count]);
    for (first, second) in pairs {
        ends[*first as usize + 1] += 1;
        in_degrees[*second as usize] += 1;
    }
    (0..count).for_each(|op| ends[op + 1] += ends[op]);
    let (mut next, mut all) = (ends.clone(), vec![0; pairs.len()]);
    for (first, second) in pairs {
        let index = &mut next[*first as usize];
        all[*index as usize] = *second;
        *index += 1;
    }
    (Adjacency { ends, all }, in_degrees)
}

/// A value or item that an operation read, with the operations that may have written it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReadSource {
    pub reader: u32,
    /// The key, if a register value was read; `None` for an item of a collection, which later writes do
    /// not overwrite.
    pub key: Option<u32>,
    /// True if the read returned this value as one of several concurrent values.
    pub is_sibling: bool,
    /// The indices of the possible writers; an entry of `None` stands for the initial state.
    pub writers: Vec<Option<u32>>,
}

/// The possible writers of every value read, except for reads of an operation's own writes.
///
/// # Errors
/// The results do not identify their writers, or there are too many candidates.
pub(crate) fn sources(
    ops: &[Op],
    spec: &Specification,
    start: &[u32],
) -> Result<Vec<ReadSource>, &'static str> {
    const UNKNOWN_WRITERS: &str =
        "the answers do not tell which writes they saw, so causes are not known";
    const TOO_MANY_WRITERS: &str =
        "each answer may have seen too many writes, so causes are not known";

    // Maps (key, is a collection item, value id) to the operations that wrote that value.
    let mut writers: BTreeMap<(u32, bool, u32), Vec<Option<u32>>> = BTreeMap::new();
    for (index, op) in (0..).zip(ops) {
        for step in &op.steps {
            let (is_item, number) = match step.effect {
                Effect::Write(value) | Effect::Cas(_, value) | Effect::MaybeCas(_, value) => {
                    (false, value)
                }
                Effect::Push(item) | Effect::Add(item) => (true, item),
                Effect::AppendText(_) | Effect::Pay(_) | Effect::Receive(_) => {
                    return Err(UNKNOWN_WRITERS);
                }
                Effect::Acquire(_) | Effect::Release(_) | Effect::AcquireRefused(_) => {
                    return Err(UNKNOWN_WRITERS);
                }
                Effect::ReleaseRefused(_) | Effect::MaybeAcquire(_) | Effect::MaybeRelease(_) => {
                    return Err(UNKNOWN_WRITERS);
                }
                _ => continue,
            };
            let found = writers.entry((step.key, is_item, number)).or_default();
            if found.last() != Some(&Some(index)) {
                found.push(Some(index));
            }
        }
    }
    let (mut sources, mut count) = (Vec::new(), 0);
    for (reader, op) in (0..).zip(ops) {
        for (at, step) in op.steps.iter().enumerate() {
            if op.steps[..at].iter().any(|own| own.key == step.key && own.effect.mutates()) {
                continue;
            }
            let is_sibling = matches!(step.effect, Effect::ReadSiblings(_));
            let mut add = |is_item: bool, number: u32| {
                let all = writers.get(&(step.key, is_item, number)).map_or(&[][..], |all| all);
                let mut all: Vec<_> =
                    all.iter().copied().filter(|writer| *writer != Some(reader)).collect();
                let first = start[step.key as usize];
                let was_there = match is_item {
                    true => spec.sequences.items(first).contains(&number),
                    false => first == number,
                };
                if was_there {
                    all.insert(0, None);
                }
                count += 1 + all.len();
                let key = (!is_item).then_some(step.key);
                sources.push(ReadSource { reader, key, is_sibling, writers: all });
            };
            match step.effect {
                Effect::Read(value) | Effect::Cas(value, _) => add(false, value),
                Effect::ReadSiblings(values) => {
                    spec.sequences.items(values).iter().for_each(|value| add(false, *value));
                }
                Effect::Has(item) | Effect::Pop(item) => add(true, item),
                Effect::Items(sequence) => {
                    spec.sequences.items(sequence).iter().for_each(|item| add(true, *item));
                }
                _ => {}
            }
        }
        if count > SOURCES_MAX {
            return Err(TOO_MANY_WRITERS);
        }
    }
    Ok(sources)
}

/// A binary relation on operations, stored as a bit set of predecessors for each operation.
#[derive(Clone, Debug)]
pub(crate) struct Relation {
    words: usize,
    rows: Vec<u64>,
}

impl Relation {
    pub fn new(count: usize, pairs: &[(u32, u32)]) -> Self {
        let words = count.div_ceil(64);
        let mut relation = Relation { words, rows: vec![0; words * count] };
        for (first, second) in pairs {
            relation.add(*first, *second);
        }
        relation
    }

    /// Orders `first` before `second`, and returns true if the pair is new.
    fn add(&mut self, first: u32, second: u32) -> bool {
        let word = &mut self.rows[second as usize * self.words + first as usize / 64];
        let bit = 1 << (first % 64);
        let is_new = *word & bit == 0;
        *word |= bit;
        is_new
    }

    pub fn has(&self, first: u32, second: u32) -> bool {
        self.rows[second as usize * self.words + first as usize / 64] & (1 << (first % 64)) != 0
    }

    /// Computes the transitive closure by Warshall's algorithm.
    pub fn close(&mut self) {
        let words = self.words;
        let mut row = vec![0; words];
        for middle in 0..self.rows.len().checked_div(words).unwrap_or(0) {
            row.copy_from_slice(&self.rows[middle * words..][..words]);
            for second in self.rows.chunks_exact_mut(words) {
                if second[middle / 64] & (1 << (middle % 64)) != 0 {
                    second.iter_mut().zip(&row).for_each(|(word, more)| *word |= more);
                }
            }
        }
    }

    /// The number of predecessors of an operation.
    fn size(&self, op: u32) -> u32 {
        let row = &self.rows[op as usize * self.words..][..self.words];
        row.iter().map(|word| word.count_ones()).sum()
    }

    /// The pairs among the `kept` operations that transitivity does not imply, as indices into `kept`.
    /// An operation on a cycle is paired with itself.
    pub(crate) fn transitive_reduction(&self, kept: &[u32]) -> Pairs {
        let mut order: Vec<(u32, u32)> =
            (0..).zip(kept).map(|(index, op)| (self.size(*op), index)).collect();
        compact_sort::pairs(&mut order);
        let mut pairs = Vec::new();
        for second in 0..kept.len() as u32 {
            let op = kept[second as usize];
            if self.has(op, op) {
                pairs.push((second, second));
                continue;
            }
            let mut covered = vec![0; self.words];
            for (_, first) in order.iter().rev() {
                let other = kept[*first as usize];
                let is_covered = covered[other as usize / 64] & (1_u64 << (other % 64)) != 0;
                if self.has(other, op) && !is_covered {
                    pairs.push((*first, second));
                    let row = &self.rows[other as usize * self.words..][..self.words];
                    covered.iter_mut().zip(row).for_each(|(word, more)| *word |= more);
                }
            }
        }
        pairs
    }
}

/// Implied constraints are derived only for up to this many operations, because the cost is cubic.
pub(crate) const SATURATE_MAX: usize = 1024;

/// The estimated cost of deriving the implied constraints among `count` operations, in search steps.
pub(crate) fn cost(count: usize) -> u64 {
    if count > SATURATE_MAX { 0 } else { (count * count / 4) as u64 }
}

/// Adds implied constraints until a fixed point. If a read has only one possible writer, it follows
/// that writer, and no other write to the key lies between them.
pub(crate) fn saturate(ops: &[Op], spec: &Specification, start: &[u32], pairs: Pairs) -> Pairs {
    if ops.len() > SATURATE_MAX {
        return pairs;
    }
    let Ok(mut sources) = sources(ops, spec, start) else { return pairs };
    let mut overwriters: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
    for (index, op) in (0..).zip(ops) {
        for step in &op.steps {
            let of_key = overwriters.entry(step.key).or_default();
            let writes = match step.effect {
                Effect::Write(_) => true,
                Effect::Cas(..) => step.effect.mutates(),
                _ => false,
            };
            if writes && op.outcome == Outcome::Done && of_key.last() != Some(&index) {
                of_key.push(index);
            }
        }
    }
    let mut relation = Relation::new(ops.len(), &pairs);
    let certain = |op: u32| ops[op as usize].required;
    for source in &sources {
        if let [Some(writer)] = source.writers[..]
            && certain(writer)
            && certain(source.reader)
        {
            relation.add(writer, source.reader);
        }
        // A read of a never-written value is impossible, which a self-loop expresses.
        if source.writers.is_empty() && certain(source.reader) {
            relation.add(source.reader, source.reader);
        }
    }
    relation.close();
    // A read that returns several concurrent values must precede any write known to supersede one of them.
    for source in sources.iter().filter(|source| source.is_sibling) {
        let ([Some(writer)], Some(key)) = (&source.writers[..], source.key) else { continue };
        let reader = source.reader;
        for other in overwriters.get(&key).into_iter().flatten() {
            if *other != reader && other != writer && relation.has(*writer, *other) {
                relation.add(reader, *other);
            }
        }
    }
    sources.retain(|source| !source.is_sibling);
    loop {
        relation.close();
        let mut any = false;
        for source in &sources {
            let ([writer], Some(key)) = (&source.writers[..], source.key) else { continue };
            let reader = source.reader;
            if !certain(reader) || !writer.is_none_or(certain) {
                continue;
            }
            for other in overwriters.get(&key).into_iter().flatten() {
                if *other == reader || Some(*other) == *writer {
                    continue;
                }
                let after = writer.is_none_or(|writer| relation.has(writer, *other));
                if after {
                    any |= relation.add(reader, *other);
                }
                if let Some(writer) = writer
                    && certain(*other)
                    && relation.has(*other, reader)
                {
                    any |= relation.add(*other, *writer);
                }
            }
        }
        if !any {
            break;
        }
    }
    let all: Vec<u32> = (0..ops.len() as u32).collect();
    relation.transitive_reduction(&all)
}
