//! Finds races: two steps of a run that could have come in the opposite order, and would then have avoided
//! the violation. The *winner* is the step that came first, and the *loser* is the other.

use super::code::{Behaviour, CodeReader};
use super::turning_point::Oracle;
use crate::model::action::ActionKind;
use crate::timeline::BranchId;
use crate::why::futures::COPY_WORK;
use crate::why::run::Run;
use crate::why::script::{Entry, Matching, Replay, script};
use crate::world::World;

/// Only runs of at most `STEPS_MAX` steps are searched for races, for at most `WORK_MAX` work units.
const STEPS_MAX: u64 = 200;
const WORK_MAX: u64 = 10_000_000;

pub(super) struct Race {
    pub winner: u64,
    pub loser: u64,
    /// True if the earlier step assigns and sends the same in both orders, so only the later step can do
    /// harm.
    pub is_winner_unaffected: bool,
    /// True if the earlier step changes a node that the later step reads or changes.
    pub is_winner_a_writer: bool,
}

pub(super) struct RaceSearch<'a> {
    pub run: &'a Run,
    pub reader: Option<&'a dyn CodeReader>,
}

impl RaceSearch<'_> {
    /// Finds a race in which the step `last` came first, or else the latest race between steps up to `last`.
    pub fn latest(&self, last: u64, oracle: &mut Oracle) -> Option<Race> {
        let length = Some(self.run.futures.length).filter(|it| *it <= STEPS_MAX)?;
        let origin = self.run.timeline.world_at(BranchId(0), 0);
        let entries = script(&origin, &self.run.timeline.actions(BranchId(0), length), 0);
        let until = oracle.work + WORK_MAX;
        let step = |index: usize| u64::from(entries[index].id);
        for first in (0..entries.len()).rev().filter(|index| step(*index) <= last) {
            let start = self.before(&entries, first);
            for second in first + 1..entries.len() {
                if oracle.work > until {
                    return None;
                }
                if (step(first) == last || step(second) <= last)
                    && self.may_conflict(&entries[first], &entries[second])
                    && let Some(race) =
                        self.swapped(&start, &entries[first..], second - first, oracle)
                {
                    return Some(race);
                }
            }
        }
        None
    }

    /// The state before the entry at `index`, and before the choices that belong to that entry.
    fn before(&self, entries: &[Entry], index: usize) -> World {
        let previous = index.checked_sub(1).map_or(0, |it| entries[it].id);
        self.run.timeline.world_at(BranchId(0), previous.into())
    }

    /// True if two steps may race: they are different deliveries, actions or commands, and either they happen
    /// at the same node or one of them accesses other nodes' fields.
    fn may_conflict(&self, first: &Entry, second: &Entry) -> bool {
        let node = |entry: &Entry| {
            let kind = &entry.action.kind;
            let is_event = matches!(kind, ActionKind::Deliver(_)) || kind.command_call().is_some();
            let lane = self.run.events.steps[entry.id as usize - 1].lane;
            lane.filter(|lane| is_event && *lane < self.run.events.nodes)
        };
        let shares = |entry: &Entry| {
            !self.run.timeline.world_at(BranchId(0), entry.id.into()).accessed_others().is_empty()
        };
        !is_same_event(first, second)
            && node(first)
                .zip(node(second))
                .is_some_and(|(a, b)| a == b || shares(first) || shares(second))
    }

    /// Replays `rest` with the entry at index `second` moved to the front, and returns the race if the
    /// violation is then avoidable. All steps must remain possible, or else the replay says nothing about
    /// this run.
    fn swapped(
        &self,
        start: &World,
        rest: &[Entry],
        second: usize,
        oracle: &mut Oracle,
    ) -> Option<Race> {
        let take = |replay: &mut Replay, entry| {
            replay.take(entry, Matching::Strict).filter(|_| replay.world.last().refused.is_none())
        };
        let mut early = rest[second].clone();
        early.action.at_ms = rest[0].action.at_ms;
        let mut replay = Replay::new(start.clone());
        oracle.work += COPY_WORK;
        take(&mut replay, &early)?;
        let (middle, split) = (replay.world.clone(), replay.actions.len());
        take(&mut replay, &rest[0])?;
        let (both, end) = (replay.world.clone(), replay.actions.len());
        let is_whole =
            rest[1..].iter().all(|it| it.id == early.id || take(&mut replay, it).is_some());
        oracle.work += replay.world.work() - start.work();
        if !is_whole || oracle.is_doomed(&replay.world, &self.run.futures)? {
            return None;
        }
        let (winner, loser) = (u64::from(rest[0].id), u64::from(early.id));
        let winner_first = Behaviour::at(self.reader, &self.run.timeline, winner);
        let winner_second = Behaviour::of(self.reader, &middle, &replay.actions[split..end], &both);
        let [before, after, later] =
            [winner - 1, winner, loser].map(|step| self.run.timeline.world_at(BranchId(0), step));
        let mut contested = later.touched_nodes().chain(later.accessed_others().iter().copied());
        Some(Race {
            winner,
            loser,
            is_winner_unaffected: winner_first.results == winner_second.results,
            is_winner_a_writer: contested.any(|it| before.fields_hash(it) != after.fields_hash(it)),
        })
    }
}

/// True for equal messages on one link, or one action taken twice. Swapping them only swaps their choices.
fn is_same_event(first: &Entry, second: &Entry) -> bool {
    match (first.message, second.message) {
        (Some(a), Some(b)) => (a.from, a.to, a.hash) == (b.from, b.to, b.hash),
        _ => first.action.kind == second.action.kind,
    }
}
