//! Reduces a failing run by delta debugging: groups of related steps and ever shorter ranges of steps are
//! left out, as long as the rest fails in the same way.

use std::ops::Range;

use super::failure::{Failure, Goal};
use super::futures::{COPY_WORK, Futures};
use super::script::{Entry, Matching, Replay, script};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{Endpoint, MessageId, RuleId, TimerId};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::world::World;
use stdx::delta_debugging::Chunks;

/// The state is saved after every this many steps of the script, so a replay need not start at the beginning.
const CHECKPOINT_ENTRIES: usize = 16;

/// A set of related steps that the reduction tries to remove together, such as all deliveries to one node.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    Receiver(Endpoint),
    Messages(u8),
    Timers(TimerId),
    Clocks,
    Actions(std::mem::Discriminant<ActionKind>),
}

fn groups(entry: &Entry) -> [Group; 2] {
    match (&entry.action.kind, entry.message) {
        (ActionKind::Deliver(_), Some(name)) => {
            [Group::Receiver(name.to), Group::Messages(name.kind)]
        }
        (ActionKind::Fire { node, timer }, _) => {
            [Group::Receiver(Endpoint::Node(*node)), Group::Timers(*timer)]
        }
        (ActionKind::Invoke { client, .. }, _) => [Group::Receiver(Endpoint::Client(*client)); 2],
        (ActionKind::SetClockRate { .. } | ActionKind::JumpClock { .. }, _) => [Group::Clocks; 2],
        (kind, _) => [Group::Actions(std::mem::discriminant(kind)); 2],
    }
}

/// A change to the failing run that the reduction tries.
#[derive(Clone)]
enum Edit {
    Without(Group),
    Cut(Range<usize>, Matching),
    /// Takes the steps in this range at once, instead of waiting for their original times.
    Untimed(Range<usize>),
}

/// The incremental delta debugging of a failing run.
pub(super) struct Reduction {
    futures: Futures,
    /// The message template of the original violation, which a reduced run must match; `None` if any will do.
    template: Option<String>,
    /// The initial state with all protocol rules switched on, if the original run passes from there. A
    /// reduced run must then pass from there too.
    control: Option<World>,
    /// The maximum number of messages that a reduced run may lose to a full network. Leaving out deliveries
    /// could fill the network, and so cause a different failure.
    overflow_max: u64,
    entries: Vec<Entry>,
    /// The replay of `entries`, which is the shortest failing run so far.
    best: Replay,
    checkpoints: Vec<World>,
    /// The edits left to try in this pass. Later ranges are tried first, so the indexes of the others stay
    /// valid.
    edits: Vec<Edit>,
    chunks: Chunks,
    has_shrunk: bool,
    pub work: u64,
}

impl Reduction {
    /// Starts to reduce `actions`, which were recorded from the state `origin`. They are replayed from
    /// `start`, which is the same state or its equivalent on a reliable network. `None` if that replay does
    /// not fail.
    pub fn new(futures: Futures, origin: &World, start: World, actions: &[Action]) -> Option<Self> {
        let entries = match origin.config() == start.config() {
            true => script(origin, actions, 0),
            false => script_with_copies(origin, &start, actions),
        };
        let mut reduction = Reduction {
            futures,
            template: None,
            control: None,
            overflow_max: u64::MAX,
            entries,
            best: Replay::new(start.clone()),
            checkpoints: vec![start],
            edits: Vec::new(),
            chunks: Chunks::backward(0),
            has_shrunk: true,
            work: 0,
        };
        reduction.attempt(&Edit::Cut(0..0, Matching::Strict), usize::MAX).then_some(reduction)
    }

    /// Restricts the reduction to runs that fail for the same reason, and that pass with all protocol rules
    /// on if the original run does.
    pub fn keeping_the_cause(mut self) -> Self {
        self.template = self.template_in(&self.best.world).map(str::to_owned);
        self.overflow_max = self.best.world.overflow();
        let mut control = self.checkpoints[0].clone();
        for rule in (0..control.descriptor().rules.len() as u8).map(RuleId) {
            // The action is refused if the rule is already on, which is harmless.
            let _ = control.apply(&ActionKind::SetRule { rule, on: true }.at(0));
        }
        self.control = Some(control);
        if self.fails_with_all_rules(self.entries.len(), &[]) {
            self.control = None;
        }
        self
    }

    /// The shortest failing run so far.
    pub fn best(&self) -> &Replay {
        &self.best
    }

    /// The steps of the shortest failing run so far, with waits and choices merged into the step that
    /// follows.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Tries one edit. False once no edit makes the run shorter.
    pub fn advance(&mut self) -> bool {
        if let Some(edit) = self.edits.pop() {
            self.has_shrunk |= self.attempt(&edit, self.best.actions.len());
            return true;
        }
        let length = self.entries.len();
        if self.chunks.size() <= 1 {
            if !std::mem::take(&mut self.has_shrunk) {
                return false;
            }
            self.chunks = Chunks::backward(length.max(2));
        }
        self.chunks.halve(length);
        while let Some(range) = self.chunks.next_in_pass(length) {
            self.edits
                .extend([Matching::Loose, Matching::Strict].map(|it| Edit::Cut(range.clone(), it)));
            self.edits.push(Edit::Untimed(range));
        }
        self.edits.reverse();
        let mut all = Vec::new();
        for group in self.entries.iter().flat_map(groups) {
            if !all.contains(&group) {
                all.push(group);
            }
        }
        self.edits.extend(all.into_iter().map(Edit::Without));
        true
    }

    /// True if the step changes a clock whose skew the protocol assumes to be bounded. Removing or retiming
    /// some of these steps could break that bound.
    fn is_pinned(&self, entry: &Entry) -> bool {
        let (ActionKind::SetClockRate { node, .. } | ActionKind::JumpClock { node, .. }) =
            entry.action.kind
        else {
            return false;
        };
        matches!(self.checkpoints[0].tolerance(FaultKind::ClockSkew, node), Ok(Tolerance::UpTo(_)))
    }

    /// The index of the first entry that `edit` changes; `None` if it changes none.
    fn first_changed(&self, edit: &Edit) -> Option<usize> {
        match edit {
            Edit::Without(group) => self.entries.iter().position(|it| groups(it).contains(group)),
            Edit::Cut(range, _) => (range.start < self.entries.len().max(1)).then_some(range.start),
            Edit::Untimed(range) => range
                .clone()
                .find(|place| self.entries.get(*place).is_some_and(|it| it.action.at_ms > 0)),
        }
    }

    /// Replays the run with `edit`. Keeps the edit and returns true if the run then has fewer than `bound`
    /// actions and still fails.
    fn attempt(&mut self, edit: &Edit, bound: usize) -> bool {
        let Some(first) = self.first_changed(edit) else { return false };
        let checkpoint = first / CHECKPOINT_ENTRIES;
        let (from, world) = (checkpoint * CHECKPOINT_ENTRIES, &self.checkpoints[checkpoint]);
        let shared = (world.step() - self.checkpoints[0].step()) as usize;
        let mut replay =
            Replay { ids: self.best.ids[..shared].to_vec(), ..Replay::new(world.clone()) };
        let (mut kept, mut checkpoints) = (Vec::new(), Vec::new());
        for (place, entry) in self.entries.iter().enumerate().skip(from) {
            if self.futures.failure.violation(&replay.world).is_some() {
                break;
            }
            let is_in = |range: &Range<usize>| range.contains(&place) && !self.is_pinned(entry);
            let taken = match edit {
                Edit::Without(group) if groups(entry).contains(group) => None,
                Edit::Cut(range, _) if is_in(range) => None,
                Edit::Cut(_, matching) => replay.take(entry, *matching),
                Edit::Untimed(range) if is_in(range) => {
                    let mut untimed = entry.clone();
                    untimed.action.at_ms = 0;
                    replay.take(&untimed, Matching::Strict)
                }
                _ => replay.take(entry, Matching::Strict),
            };
            let Some(taken) = taken else { continue };
            kept.push(taken);
            if kept.len() % CHECKPOINT_ENTRIES == 0 {
                checkpoints.push(replay.world.clone());
            }
        }
        self.work +=
            COPY_WORK + replay.world.work() - world.work() + 4 * (self.entries.len() - from) as u64;
        if shared + replay.actions.len() >= bound
            || !self.fails(&replay.world)
            || self.fails_with_all_rules(from, &kept)
        {
            return false;
        }
        self.entries.truncate(from);
        self.entries.append(&mut kept);
        self.checkpoints.truncate(checkpoint + 1);
        self.checkpoints.append(&mut checkpoints);
        self.best.actions.truncate(shared);
        self.best.actions.append(&mut replay.actions);
        (self.best.world, self.best.ids) = (replay.world, replay.ids);
        true
    }

    fn template_in<'w>(&self, world: &'w World) -> Option<&'w str> {
        // For a user-defined protocol the message is built from its state, so the template identifies no
        // cause.
        self.futures
            .failure
            .violation(world)?
            .why
            .template()
            .filter(|_| world.config().source().is_none())
    }

    fn fails(&mut self, world: &World) -> bool {
        let is_unasked = matches!(
            &self.futures.failure,
            Failure::Liveness { goal: Goal::Answer(client, _), .. }
                if world.history().records().iter().all(|it| it.client != *client)
        );
        !is_unasked
            && world.overflow() <= self.overflow_max
            && self
                .template
                .as_deref()
                .is_none_or(|template| self.template_in(world) == Some(template))
            && self.futures.is_violated(world, &mut self.work)
    }

    /// True if the first `shared` entries, followed by `rest`, still fail with all protocol rules switched
    /// on.
    fn fails_with_all_rules(&mut self, shared: usize, rest: &[Entry]) -> bool {
        let Some(mut replay) = self.control.clone().map(Replay::new) else { return false };
        for entry in self.entries[..shared].iter().chain(rest) {
            if !matches!(
                entry.action.kind,
                ActionKind::SetRule { .. } | ActionKind::SetRuleAt { .. }
            ) {
                replay.take(entry, Matching::Strict);
            }
        }
        self.work += replay.world.work();
        self.futures.is_violated(&replay.world, &mut self.work)
    }
}

/// The messages of the last step that the network duplicated at random. A handler may also send a message
/// twice, so the result is compared with `reliable`, the same step on a reliable network.
fn copied_by_chance(world: &World, reliable: &dyn Fn() -> World) -> Vec<MessageId> {
    let repeated = |world: &World| {
        let sent: Vec<_> = match world.step() {
            0 => world.envelopes().collect(),
            _ => world.last().sent.iter().filter_map(|id| world.envelope(*id)).collect(),
        };
        let pairs = sent.windows(2).filter(|pair| pair[0].hash == pair[1].hash);
        Vec::from_iter(pairs.map(|pair| (pair[0].id, pair[0].hash)))
    };
    let mut copies = repeated(world);
    if !copies.is_empty() {
        for (_, hash) in repeated(&reliable()) {
            if let Some(index) = copies.iter().position(|copy| copy.1 == hash) {
                copies.remove(index);
            }
        }
    }
    copies.into_iter().map(|(id, _)| id).collect()
}

/// Converts a run to a script for a reliable network: each random duplication becomes an explicit step.
fn script_with_copies(origin: &World, start: &World, actions: &[Action]) -> Vec<Entry> {
    let (mut replay, mut entries) = (Replay::new(origin.clone()), Vec::new());
    let mut copied = copied_by_chance(origin, &|| start.clone());
    for (id, action) in (1..).zip(actions) {
        entries.extend(
            copied.iter().map(|it| replay.entry(id - 1, &ActionKind::Duplicate(*it).at(0))),
        );
        let before = replay.world.clone();
        entries.extend(replay.record(id, action));
        copied = copied_by_chance(&replay.world, &|| {
            let mut world = before.clone().reliable();
            let _ = world.apply(action);
            world
        });
    }
    // An explicit duplicate is queued behind the other messages of its step, which changes the order on its
    // link. So lift the limits here; the first replay recomputes them.
    entries.iter_mut().for_each(|entry| entry.breaches = usize::MAX);
    entries
}
