//! A breadth-first search through every order of the statements, at one `Latitude` (level of server
//! nondeterminism).
//!
//! All runs of a layer have the same number of steps, so only two layers exist at a time. To count the
//! orders, the first stage also follows the set of runs that each prefix of an order leads to. Prefixes with
//! equal sets share an entry, whose number of orders is the sum of theirs.

use std::collections::BTreeMap;

use stdx::stable_hash::hash_of;

use super::keys::MissingKeys;
use super::tally::Tally;
use crate::choice::Latitude;
use crate::limits::{CONNECTIONS_MAX, STATES_MAX, STEP_OUTCOMES_MAX};
use crate::refusal::Refusal;
use crate::run::Run;
use crate::verdict::Facts;

pub(super) struct Stage {
    pub latitude: Latitude,
    layer: Vec<Run>,
    prefixes: Vec<Prefixes>,
    /// For each expanded run of `layer` and each connection, the indexes in `next` of the runs after that
    /// connection's step.
    successors: Vec<[Vec<usize>; CONNECTIONS_MAX]>,
    /// The `Facts` of each expanded run. Filled only in the last layer, where the runs are complete.
    facts: Vec<Facts>,
    next: Vec<Run>,
    /// The position in `next` of each server's hash.
    positions: BTreeMap<u64, usize>,
    states: usize,
}

/// The prefixes of orders that lead to one set of runs.
struct Prefixes {
    runs: Vec<usize>,
    count: u64,
    /// The prefix in which the fewest statements queue behind a busy connection, preceded by that number.
    clearest: (usize, Vec<usize>),
}

impl Stage {
    pub fn new(start: &Run, latitude: Latitude) -> Stage {
        let empty = Prefixes { runs: vec![0], count: 1, clearest: (0, Vec::new()) };
        Stage {
            latitude,
            layer: vec![start.clone()],
            prefixes: Vec::from_iter((latitude == Latitude::Usual).then_some(empty)),
            successors: Vec::new(),
            facts: Vec::new(),
            next: Vec::new(),
            positions: BTreeMap::new(),
            states: 0,
        }
    }

    /// Expands one run. False if the stage has ended.
    pub fn advance(&mut self, tally: &mut Tally, keys: &mut MissingKeys) -> Result<bool, Refusal> {
        let Some(run) = self.layer.get(self.successors.len()).cloned() else {
            return self.finish_layer(tally);
        };
        keys.look_in(run.server());
        let connections = 0..run.script().connections().len();
        let mut ready = Vec::from_iter(connections.filter(|&it| run.next_statement(it).is_some()));
        let is_idle = |connection: &usize| !run.server().is_busy(*connection);
        // Queueing a statement on a busy connection has the same effect as sending it later. Only the first
        // stage, which counts orders, needs both.
        if self.latitude > Latitude::Usual && ready.iter().any(is_idle) {
            ready.retain(is_idle);
        }
        match (ready.is_empty(), self.latitude) {
            (true, Latitude::Usual) => self.facts.push(run.facts()),
            (true, _) => tally.add_example(&run),
            (false, _) => {}
        }
        let mut successors = <[Vec<usize>; CONNECTIONS_MAX]>::default();
        for connection in ready {
            let runs = run.step(connection, self.latitude)?;
            tally.is_cut |= runs.len() > STEP_OUTCOMES_MAX;
            successors[connection] = runs.into_iter().map(|it| self.position_of(it)).collect();
        }
        self.successors.push(successors);
        tally.is_cut |= self.states > STATES_MAX;
        Ok(self.states <= STATES_MAX)
    }

    fn position_of(&mut self, run: Run) -> usize {
        let hash = match self.latitude {
            Latitude::Usual => hash_of(run.server()),
            _ => run.server().outlook(),
        };
        let position = *self.positions.entry(hash).or_insert(self.next.len());
        match self.next.get_mut(position) {
            Some(known) if run.intricacy() < known.intricacy() => *known = run,
            Some(_) => {}
            None => {
                self.next.push(run);
                self.states += 1;
            }
        }
        position
    }

    fn finish_layer(&mut self, tally: &mut Tally) -> Result<bool, Refusal> {
        if self.next.is_empty() {
            for Prefixes { runs, count, clearest } in &self.prefixes {
                let outcomes =
                    Vec::from_iter(runs.iter().map(|&it| (&self.layer[it], &self.facts[it])));
                tally.add_orders(&outcomes, *count, clearest)?;
            }
            return Ok(false);
        }
        self.prefixes = self.longer_prefixes();
        self.layer = std::mem::take(&mut self.next);
        self.successors.clear();
        self.positions.clear();
        tally.is_cut |= self.prefixes.len() > STATES_MAX;
        Ok(self.prefixes.len() <= STATES_MAX)
    }

    fn longer_prefixes(&self) -> Vec<Prefixes> {
        let (mut longer, mut positions) = (Vec::<Prefixes>::new(), BTreeMap::new());
        for Prefixes { runs, count, clearest: (queued, order) } in &self.prefixes {
            for connection in 0..CONNECTIONS_MAX {
                let reached = runs.iter().flat_map(|&it| &self.successors[it][connection]);
                let mut reached = Vec::from_iter(reached.copied());
                if reached.is_empty() {
                    continue;
                }
                reached.sort_unstable();
                reached.dedup();
                let queues = runs.iter().any(|&it| self.layer[it].server().is_busy(connection));
                let clearest = (queued + usize::from(queues), [&order[..], &[connection]].concat());
                let position = *positions.entry(hash_of(&reached)).or_insert(longer.len());
                match longer.get_mut(position) {
                    Some(known) => {
                        known.count += count;
                        known.clearest = clearest.min(std::mem::take(&mut known.clearest));
                    }
                    None => longer.push(Prefixes { runs: reached, count: *count, clearest }),
                }
            }
        }
        longer
    }
}
