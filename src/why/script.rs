//! A run as a script that can be replayed with steps left out or added.
//!
//! Leaving a step out changes the ids of later messages, and often their terms and indices. So a script names
//! a message by the step that sent it, and only then by its content.

use crate::model::action::{Action, ActionKind};
use crate::model::ids::{Endpoint, MessageId, NodeId};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::timeline::{BranchId, Timeline};
use crate::world::{Envelope, Schedule, World};

/// One step of a replayable script. Waits and choices are merged into the step that they precede.
#[derive(Clone)]
pub(super) struct Entry {
    /// The number of this step in the run from which the script was made.
    pub id: u32,
    pub action: Action,
    pub message: Option<MessageName>,
    outcomes: Vec<(NodeId, u16)>,
    /// How many of the protocol's assumptions the step broke when it was recorded; see [`breaches`]. A replay
    /// skips the step if it would break more.
    pub breaches: usize,
}

/// Identifies a message independently of its id, so that a modified run can find the corresponding message.
#[derive(Clone, Copy)]
pub(super) struct MessageName {
    /// The id of the script entry that sent the message.
    sender: u32,
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: u8,
    pub hash: u64,
}

/// Which message a replay may use instead, if the step that sent the original message was left out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Matching {
    /// Only a message with the same content on the same link.
    Strict,
    /// Also the newest message of the same kind on the same link, if none has the same content.
    Loose,
}

/// A replay in progress: the current state, and the actions that led to it.
#[derive(Clone)]
pub(super) struct Replay {
    pub world: World,
    /// For each replayed action, the id of the script entry that it came from. Steps before the replay began
    /// use their step numbers as ids.
    pub ids: Vec<u32>,
    /// The actions that the replay has applied so far.
    pub actions: Vec<Action>,
}

impl Replay {
    pub fn new(world: World) -> Self {
        Replay { world, ids: Vec::new(), actions: Vec::new() }
    }

    fn sender(&self, envelope: &Envelope) -> u32 {
        let age = (self.world.step() - envelope.sent_step) as usize;
        self.ids.iter().rev().nth(age).copied().unwrap_or(envelope.sent_step as u32)
    }

    fn apply(&mut self, id: u32, action: Action) -> Option<()> {
        self.world.apply(&action).ok()?;
        self.ids.push(id);
        self.actions.push(action.kind.at(self.world.now_ms()));
        Some(())
    }

    /// Makes the script entry for an action that is about to be applied to the current state.
    pub fn entry(&self, id: u32, action: &Action) -> Entry {
        let name = |message| {
            let (envelope, kind) =
                (self.world.envelope(message)?, self.world.message(message)?.kind);
            let Envelope { from, to, hash, .. } = *envelope;
            Some(MessageName { sender: self.sender(envelope), from, to, kind, hash })
        };
        let (message, breaches) =
            (action.kind.message().and_then(name), breaches(&self.world, action));
        Entry { id, action: action.clone(), message, outcomes: Vec::new(), breaches }
    }

    /// Applies an action exactly as it was recorded, and returns its script entry. `None` if the action is
    /// refused or gets no entry of its own, like a choice or most waits.
    pub fn record(&mut self, id: u32, action: &Action) -> Option<Entry> {
        let mut entry = self.entry(id, action);
        self.apply(id, action.clone())?;
        match action.kind {
            ActionKind::Choose { .. } | ActionKind::Loop => return None,
            ActionKind::ChooseAtStart { .. } => {}
            _ => entry.outcomes = outcomes(&self.world),
        }
        // A wait gets an entry only if the model reads the clock, where time alone can violate an invariant.
        (action.kind != ActionKind::Wait || self.world.config().declares(|it| it.reads_clock))
            .then_some(entry)
    }

    /// Applies an entry that was recorded in another run, and returns it adapted to this run. `None` if the
    /// step is not possible here.
    pub fn take(&mut self, entry: &Entry, matching: Matching) -> Option<Entry> {
        let mut action = entry.action.clone();
        if let Some(name) = &entry.message {
            action.kind.set_message(self.find(name, matching)?);
        }
        self.world.within_bounds().and_then(|()| self.world.check(&action.kind)).ok()?;
        // Skip a site's `fail` or `recover` that implies further actions: in the reduced scenario, that line
        // would bring back steps that were left out.
        if !self.world.prelude(&action.kind).is_empty() {
            return None;
        }
        let mut taken = self.entry(entry.id, &action);
        let is_later = action.at_ms > self.world.now_ms();
        if taken.breaches > entry.breaches || (action.kind == ActionKind::Wait && !is_later) {
            return None;
        }
        if is_later && action.kind != ActionKind::Wait {
            self.apply(entry.id, ActionKind::Wait.at(action.at_ms))?;
        }
        if !entry.outcomes.is_empty() {
            let mut trial = self.world.clone();
            trial.apply(&action).ok()?;
            if !trial.choices().is_empty() && outcomes(&trial) != entry.outcomes {
                for (node, outcome) in &entry.outcomes {
                    self.apply(
                        entry.id,
                        ActionKind::Choose { node: *node, outcome: *outcome }.at(0),
                    )?;
                }
            }
            taken.outcomes.clone_from(&entry.outcomes);
        }
        self.apply(entry.id, action)?;
        Some(taken)
    }

    fn find(&self, name: &MessageName, matching: Matching) -> Option<MessageId> {
        let mut best: Option<(u8, MessageId)> = None;
        for envelope in self.world.envelopes().filter(|it| (it.from, it.to) == (name.from, name.to))
        {
            let score = 2 * u8::from(self.sender(envelope) == name.sender)
                + u8::from(envelope.hash == name.hash);
            let is_better = match best {
                Some((0, _)) | None => score > 0 || matching == Matching::Loose,
                Some((most, _)) => score > most,
            };
            if is_better && self.world.message(envelope.id)?.kind == name.kind {
                best = Some((score, envelope.id));
            }
        }
        Some(best?.1)
    }
}

/// Converts the actions that follow the state `world` to a script. Entry ids are step numbers plus `offset`.
pub(super) fn script(world: &World, actions: &[Action], offset: u32) -> Vec<Entry> {
    let mut replay = Replay::new(world.clone());
    let ids = world.step() as u32 + offset + 1..;
    ids.zip(actions).filter_map(|(id, action)| replay.record(id, action)).collect()
}

/// For each action, whether it is the one that the scheduler would have picked by simulated time. Empty
/// unless most are, which marks a run that is driven by time.
pub(super) fn scheduled(mut world: World, actions: &[Action]) -> Vec<bool> {
    let is_due = |action: &Action| {
        let is_due = world.next_action(Schedule::ByTime).as_ref() == Some(action);
        world.apply(action).is_ok() && is_due
    };
    let all: Vec<bool> = actions.iter().map(is_due).collect();
    let events = actions.iter().filter(|action| action.kind != ActionKind::Wait).count();
    if 2 * all.iter().filter(|it| **it).count() > events { all } else { Vec::new() }
}

pub(super) fn outcomes(world: &World) -> Vec<(NodeId, u16)> {
    world.choices().iter().map(|choice| (choice.node, choice.outcome)).collect()
}

fn is_lost_in_crash(world: &World, message: &Envelope) -> bool {
    message.lost && world.config().crash_loses_messages() == Some(true)
}

/// True if dropping the message is a fault of its own, rather than the result of a crash or a partition.
pub(super) fn is_chosen_loss(world: &World, message: &Envelope) -> bool {
    !is_lost_in_crash(world, message) && !world.is_undeliverable(message)
}

/// The action of a step, counted from 1. Returns `Wait` for a step outside the run.
pub(super) fn kind_at(timeline: &Timeline, step: u64) -> &ActionKind {
    let action = step.checked_sub(1).and_then(|index| timeline.action(BranchId(0), index));
    action.map_or(&ActionKind::Wait, |it| &it.kind)
}

/// True if the step only fixes the outcome of a random choice in a following step.
pub(super) fn is_choice(timeline: &Timeline, step: u64) -> bool {
    matches!(kind_at(timeline, step), ActionKind::Choose { .. })
}

/// Counts how many of the protocol's assumptions an action breaks: messages overtaken on an ordered link,
/// ordered timers fired out of turn, a loss that no other fault explains, and a fault that is not tolerated.
pub(super) fn breaches(world: &World, action: &Action) -> usize {
    let config = world.config();
    let is_untolerated = |fault, node| world.tolerance(fault, node) == Ok(Tolerance::UpTo(0));
    let envelope = action.kind.message().and_then(|message| world.envelope(message));
    let own = match (&action.kind, envelope) {
        (ActionKind::Deliver(_), Some(own)) => {
            let is_ordered = world.is_ordered(own);
            let older = world.envelopes().take_while(|it| is_ordered && it.id < own.id);
            older.filter(|it| (it.from, it.to) == (own.from, own.to)).count()
                + usize::from(is_lost_in_crash(world, own))
        }
        (ActionKind::Drop(_), Some(own)) => is_chosen_loss(world, own).into(),
        (ActionKind::Crash(node), _) => is_untolerated(FaultKind::Crash, *node).into(),
        (ActionKind::LoseDisk(node), _) => is_untolerated(FaultKind::DiskLoss, *node).into(),
        _ => 0,
    };
    if !config.design().is_some_and(|design| design.has_ordered_timers) {
        return own;
    }
    let now_ms = action.at_ms.max(world.now_ms());
    let fired = world
        .due_times()
        .find(|((node, timer), _)| action.kind == ActionKind::Fire { node: *node, timer: *timer });
    let due_ms = fired.map_or(now_ms, |(_, due_ms)| due_ms);
    own + usize::from(due_ms > now_ms)
        + world.due_times().filter(|(_, other)| *other < due_ms).count()
}
