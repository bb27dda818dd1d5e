//! Time travel: every action ever applied, on branches that are never thrown away.
//!
//! The list of actions is the truth; checkpoints are a cache that makes seeking fast. Changing the
//! past starts a branch, and all branches stay reachable.

mod checkpoints;
mod diagram;
pub mod edit;
mod expectations;
mod export;
mod failing_goal;
mod mermaid;
mod open;
mod replay;
#[cfg(target_arch = "wasm32")]
mod user_words;

pub use diagram::EventRecord;
pub use open::{ExpectationResult, Note, OpenError};
pub use replay::Prevention;

use crate::model::action::{Action, ActionKind};
use crate::model::ids::RuleSet;
use crate::scenario::bounds::ACTIONS_MAX;
use crate::scenario::run::{Unfolding, next_deliverable};
use crate::scenario::{Pace, Scenario, Step};
use crate::world::World;
use crate::world::bounds::CLOCK_MS_MAX;
use crate::world::{Refusal, Status};
use checkpoints::Checkpoints;
use open::Digest;

/// The most branches a timeline keeps.
pub const BRANCHES_MAX: usize = 1000;

/// A branch, counted from zero in the order in which they were started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

/// A position in the timeline: a branch and a number of actions along it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The branch.
    pub branch: BranchId,
    /// The number of actions applied, those before the fork included.
    pub index: u64,
}

/// One branch of the timeline. It stores only the actions after the point where it forks from its parent.
pub struct Branch {
    parent: Option<(BranchId, u64)>,
    actions: Vec<Action>,
    events: Vec<EventRecord>,
    /// For each action, whether it is the one that the schedule picks. An export need not replay those.
    scheduled: Vec<bool>,
    checkpoints: Checkpoints,
    /// The status of nodes after each action that changed one.
    statuses: Vec<(u64, Vec<Status>)>,
    /// The rules that would have applied, had they not been off, after each action that missed one.
    missed: Vec<(u64, RuleSet)>,
    end_ms: u64,
}

impl Branch {
    /// The branch it leaves and after how many actions; `None` for the first.
    pub fn parent(&self) -> Option<(BranchId, u64)> {
        self.parent
    }

    /// The clock after its last action, in milliseconds.
    pub fn end_ms(&self) -> u64 {
        self.end_ms
    }

    fn start(&self) -> u64 {
        self.parent.map_or(0, |(_, at)| at)
    }

    fn end(&self) -> u64 {
        self.start() + self.actions.len() as u64
    }
}

/// A scenario's run and every other run that was tried from it.
pub struct Timeline {
    scenario: Scenario,
    origin: World,
    branches: Vec<Branch>,
    cursor: Moment,
    world: World,
    /// A world from shortly before the last seek or play ended, with its branch. The page then asks about
    /// the latest steps, and the last checkpoint is up to hundreds of actions away.
    recent: Option<(BranchId, World)>,
    /// For each step of the scenario, the actions it unfolded to on the first branch.
    ranges: Vec<(u64, u64)>,
    expectations: expectations::Expectations,
    /// The page's clock in milliseconds, which may lie between two actions. The user's next action happens at
    /// this time.
    moment_ms: u64,
    /// The record of the run, made while it is opened from a link.
    digest: Option<Digest>,
    /// The rest of the step at which the opening was interrupted.
    unfolding: Option<Unfolding>,
    /// The number of actions up to the scenario's `loop`, that one included. `None` if the run does not
    /// end in the state that it has there.
    loop_start: Option<u64>,
    /// True while a manual run continues by itself at its end.
    is_continuing: bool,
    /// For each branch, the number of actions that `new_user_words` has read.
    #[cfg(target_arch = "wasm32")]
    actions_read: Vec<usize>,
}

impl Timeline {
    /// A timeline with nothing on it but the beginning.
    fn new(scenario: Scenario, origin: World) -> Self {
        let world = origin.clone();
        let first = Branch {
            parent: None,
            actions: Vec::new(),
            events: Vec::new(),
            scheduled: Vec::new(),
            checkpoints: Checkpoints::default(),
            statuses: Vec::new(),
            missed: Vec::new(),
            end_ms: 0,
        };
        Timeline {
            scenario,
            origin,
            branches: vec![first],
            cursor: Moment { branch: BranchId(0), index: 0 },
            world,
            recent: None,
            ranges: Vec::new(),
            expectations: Default::default(),
            moment_ms: 0,
            digest: None,
            unfolding: None,
            loop_start: None,
            is_continuing: false,
            #[cfg(target_arch = "wasm32")]
            actions_read: Vec::new(),
        }
    }

    /// The scenario it was opened with.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The world at the present moment.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The present moment.
    pub fn cursor(&self) -> Moment {
        self.cursor
    }

    /// All branches.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The number of actions along a branch, those before its fork included.
    pub fn length(&self, branch: BranchId) -> u64 {
        self.branch(branch).end()
    }

    /// True if nothing is recorded after the present moment on its branch.
    pub fn is_at_end(&self) -> bool {
        self.cursor.index >= self.length(self.cursor.branch)
    }

    fn branch(&self, id: BranchId) -> &Branch {
        &self.branches[id.0 as usize]
    }

    /// The action that leads from `index` to the next moment on a branch.
    pub fn action(&self, branch: BranchId, index: u64) -> Option<&Action> {
        let owner = self.branch(self.owner(branch, index));
        owner.actions.get((index - owner.start()) as usize)
    }

    /// The first actions of a branch.
    pub fn actions(&self, branch: BranchId, count: u64) -> Vec<Action> {
        (0..count).filter_map(|index| self.action(branch, index).cloned()).collect()
    }

    /// The branch that holds the action after `index` on the path to `branch`.
    fn owner(&self, branch: BranchId, index: u64) -> BranchId {
        let mut id = branch;
        while let Some((parent, at)) = self.branch(id).parent
            && index < at
        {
            id = parent;
        }
        id
    }

    /// The next action: the recorded one, or else the one that the scheduler picks. In manual mode the
    /// scheduler picks none.
    pub fn next(&self) -> Option<Action> {
        if let Some(action) = self.action(self.cursor.branch, self.cursor.index) {
            return Some(action.clone());
        }
        match self.scenario.pace {
            Pace::ByHand if !self.is_continuing => None,
            _ if self.world.within_bounds().is_err() => None,
            pace => {
                let oldest =
                    (pace == Pace::ByHand).then(|| next_deliverable(&self.world)).flatten();
                let delivery = oldest.map(|id| ActionKind::Deliver(id).at(self.world.now_ms()));
                delivery.or_else(|| self.world.next_action(pace.schedule()))
            }
        }
    }

    /// While true, the next action at the end of a manual run is the delivery of the oldest message, or else
    /// the next action by time.
    pub fn set_continuing(&mut self, is_continuing: bool) {
        self.is_continuing = is_continuing;
    }

    /// Switches between automatic and manual scheduling from now on. Random runs stay random, since the
    /// meaning of their `step` lines depends on it.
    pub fn set_pace(&mut self, pace: Pace) {
        if self.scenario.pace.schedule() == pace.schedule() {
            self.scenario.pace = pace;
        }
    }

    /// Goes one action forward; false where nothing is left.
    pub fn forward(&mut self) -> bool {
        let Some(next) = self.next() else { return false };
        self.act(&next).is_ok()
    }

    /// Tells where the page's clock stands between two actions, in milliseconds; never beyond the
    /// next one.
    pub fn set_moment(&mut self, now_ms: u64) {
        let bound = self.next().map_or(u64::MAX, |next| next.at_ms);
        self.moment_ms = now_ms.min(bound).max(self.world.now_ms());
    }

    /// The page's clock, in milliseconds.
    pub fn moment_ms(&self) -> u64 {
        self.moment_ms.max(self.world.now_ms())
    }

    /// Applies an action at the present moment. Where the next recorded action is another one, a
    /// branch begins.
    ///
    /// # Errors
    /// The action is impossible, or a bound is reached; nothing changed.
    pub fn act(&mut self, action: &Action) -> Result<(), Refusal> {
        self.world.check(&action.kind)?;
        self.act_checked(action)
    }

    /// As [`Timeline::act`], for an action that the world allows at the present moment.
    fn act_checked(&mut self, action: &Action) -> Result<(), Refusal> {
        let Moment { branch, index } = self.cursor;
        let recorded = self.action(branch, index);
        if recorded == Some(action) {
            self.world.apply_checked(action)?;
            self.cursor.index += 1;
            self.keep_checkpoint();
            self.moment_ms = 0;
            return Ok(());
        }
        if action.kind == ActionKind::Wait && action.at_ms <= self.world.now_ms() {
            return Err(Refusal::NothingToDo);
        }
        if action.at_ms > CLOCK_MS_MAX {
            return Err(Refusal::Bound("milliseconds on the clock", CLOCK_MS_MAX));
        }
        if index >= ACTIONS_MAX {
            return Err(Refusal::Bound("actions in a run", ACTIONS_MAX));
        }
        self.world.within_bounds()?;
        if recorded.is_some() {
            self.start_branch()?;
        }
        let is_scheduled =
            self.world.next_action(self.scenario.pace.schedule()).is_some_and(|next| {
                next.kind == action.kind && next.at_ms == action.at_ms.max(self.world.now_ms())
            });
        let event = EventRecord::before(&self.world, action);
        let violations = self.world.violations().len();
        self.world.apply_checked(action)?;
        self.cursor.index += 1;
        self.moment_ms = 0;
        let violated = self.world.violations().get(violations).map(|violation| violation.invariant);
        let statuses = changes_status(&action.kind).then(|| self.present_statuses());
        let missed = self.world.last().missed;
        let (index, end_ms) = (self.cursor.index, self.world.now_ms());
        let branch = &mut self.branches[self.cursor.branch.0 as usize];
        branch.actions.push(Action { at_ms: end_ms, kind: action.kind.clone() });
        branch.events.push(event.after(&self.world, violated));
        branch.scheduled.push(is_scheduled);
        branch.statuses.extend(statuses.map(|statuses| (index, statuses)));
        if missed != RuleSet::default() {
            branch.missed.push((index, missed));
        }
        branch.end_ms = end_ms;
        if let Some(digest) = &mut self.digest {
            digest.note(index, &self.world);
        }
        self.keep_checkpoint();
        Ok(())
    }

    /// Applies an action at the page's clock; the time since the last action passes first, as an
    /// action of its own.
    ///
    /// # Errors
    /// As [`Timeline::act`].
    pub fn act_now(&mut self, kind: ActionKind) -> Result<(), Refusal> {
        let at_ms = self.moment_ms();
        self.world.check(&kind)?;
        for action in self.world.prelude(&kind) {
            self.act_now(action)?;
        }
        if at_ms > self.world.now_ms() {
            // Both the passing of time and the action must fit within the limit on actions, or neither is
            // applied.
            if self.cursor.index + 2 > ACTIONS_MAX {
                return Err(Refusal::Bound("actions in a run", ACTIONS_MAX));
            }
            self.act(&ActionKind::Wait.at(at_ms))?;
            // The clock has advanced, so the action must be validated again.
            return self.act(&kind.at(at_ms));
        }
        self.act_checked(&kind.at(at_ms))
    }

    fn start_branch(&mut self) -> Result<(), Refusal> {
        if self.branches.len() >= BRANCHES_MAX {
            return Err(Refusal::Bound("branches", BRANCHES_MAX as u64));
        }
        let at = self.cursor.index;
        // Fork from the branch that owns the preceding actions, not from a sibling that also forks here.
        let mut parent = self.cursor.branch;
        while let Some((grandparent, fork)) = self.branch(parent).parent
            && at <= fork
        {
            parent = grandparent;
        }
        let id = BranchId(self.branches.len() as u32);
        self.branches.push(Branch {
            parent: Some((parent, at)),
            actions: Vec::new(),
            events: Vec::new(),
            scheduled: Vec::new(),
            checkpoints: Checkpoints::default(),
            statuses: Vec::new(),
            missed: Vec::new(),
            end_ms: self.world.now_ms(),
        });
        self.cursor.branch = id;
        Ok(())
    }

    /// Goes on with a new branch that ends at the present moment.
    #[cfg(target_arch = "wasm32")]
    pub fn end_here(&mut self) -> Result<(), Refusal> {
        let Moment { branch, index } = self.cursor;
        self.start_branch()?;
        // If the old branch is left at its very start, make the new one its child instead of its sibling, so
        // that it inherits the notes.
        if self.branch(branch).start() == index {
            self.branches[self.cursor.branch.0 as usize].parent = Some((branch, index));
        }
        Ok(())
    }

    fn keep_checkpoint(&mut self) {
        let index = self.cursor.index;
        let owner = self.owner(self.cursor.branch, index.saturating_sub(1));
        let branch = &mut self.branches[owner.0 as usize];
        branch.checkpoints.offer(index, &self.world);
    }

    /// Goes to a moment; beyond the end of the branch means its end.
    pub fn seek(&mut self, branch: BranchId, index: u64) {
        let branch = if (branch.0 as usize) < self.branches.len() { branch } else { BranchId(0) };
        let index = index.min(self.length(branch));
        if let Some(before) = index.checked_sub(1) {
            self.recent = Some((branch, self.world_at(branch, before)));
        }
        self.world = self.world_at(branch, index);
        self.cursor = Moment { branch, index };
        self.moment_ms = 0;
    }

    /// The world at a moment, from the nearest one that is kept.
    pub fn world_at(&self, branch: BranchId, index: u64) -> World {
        self.world_from(&self.origin, branch, index)
    }

    /// As [`Timeline::world_at`], for a caller who has a world of that branch from before the moment.
    pub fn world_from(&self, earlier: &World, branch: BranchId, index: u64) -> World {
        let mut start: (u64, &World) = (earlier.step(), earlier);
        let (mut id, mut bound) = (branch, index);
        // The path to the moment leads through the branch's ancestors, each up to its fork.
        loop {
            let holder = self.branch(id);
            if let Some((at, world)) = holder.checkpoints.nearest(bound) {
                if at > start.0 {
                    start = (at, world);
                }
                break;
            }
            let Some((parent, at)) = holder.parent else { break };
            (id, bound) = (parent, bound.min(at));
        }
        // The current world and the cached recent one can replace a checkpoint if they lie on the path and
        // are closer.
        let recent = self.recent.as_ref().map(|(on, world)| (*on, world));
        for (on, world) in recent.into_iter().chain([(self.cursor.branch, &self.world)]) {
            let at = world.step();
            let is_nearer = start.0 < at && at <= index;
            if is_nearer && self.owner(branch, at - 1) == self.owner(on, at - 1) {
                start = (at, world);
            }
        }
        let mut world = start.1.clone();
        for place in start.0..index {
            if let Some(action) = self.action(branch, place) {
                // The action was applied to the same state before, so replaying it cannot fail.
                let replayed = world.apply(action);
                debug_assert!(replayed.is_ok(), "replaying {action:?}: {replayed:?}");
            }
        }
        world
    }

    /// Plays on until a moment, in milliseconds: all that is recorded or due by then happens.
    /// Stops early after an action that makes an invariant false. Returns how many were applied.
    pub fn run_until(&mut self, until_ms: u64) -> u64 {
        self.run_within(until_ms, u64::MAX)
    }

    /// As [`Timeline::run_until`], but it also stops early after so many units of work.
    pub fn run_within(&mut self, until_ms: u64, work: u64) -> u64 {
        let (mut applied, before) = (0, self.world.work());
        let violations = self.world.violations().len();
        // With random scheduling no time passes, so the time limit would never be reached.
        if self.scenario.pace == Pace::AtRandom {
            return u64::from(self.forward());
        }
        while let Some(next) = self.next().filter(|next| next.at_ms <= until_ms) {
            if applied == 0 {
                self.recent = Some((self.cursor.branch, self.world.clone()));
            }
            if self.act(&next).is_err() {
                break;
            }
            applied += 1;
            if self.world.violations().len() > violations || self.world.work() - before > work {
                return applied;
            }
        }
        self.set_moment(until_ms);
        applied
    }

    /// Up to which moment a branch is the same as the scenario's own run.
    pub fn shared_until(&self, branch: BranchId) -> u64 {
        let (mut id, mut shared) = (branch, self.length(branch));
        while let Some((parent, at)) = self.branch(id).parent {
            (id, shared) = (parent, shared.min(at));
        }
        shared
    }

    /// True if the path to the end of `branch` runs along the branch of `moment` at least up to that moment.
    pub fn passes(&self, branch: BranchId, moment: Moment) -> bool {
        let (mut id, mut until) = (branch, self.length(branch));
        while id != moment.branch {
            let Some((parent, at)) = self.branch(id).parent else { return false };
            (id, until) = (parent, until.min(at));
        }
        moment.index <= until
    }

    /// The number of actions that the scenario's own steps unfolded to.
    pub fn own_length(&self) -> u64 {
        self.ranges.last().map_or(0, |(_, end)| *end)
    }

    /// The steps at which the scenario's loop begins and ends, if the branch is the scenario's own run.
    pub fn loop_of(&self, branch: BranchId) -> Option<(u64, u64)> {
        let end = self.own_length();
        let start = self.loop_start.filter(|_| branch == BranchId(0) && self.length(branch) == end);
        Some((start?, end))
    }

    fn present_statuses(&self) -> Vec<Status> {
        let nodes = self.scenario.config.nodes;
        (0..nodes).map(|node| self.world.status(crate::model::ids::NodeId(node))).collect()
    }

    /// The status of each node at a moment.
    pub fn statuses(&self, branch: BranchId, index: u64) -> Vec<Status> {
        let (mut id, mut bound) = (branch, index);
        loop {
            let holder = self.branch(id);
            let found = holder.statuses.iter().rev().find(|(at, _)| *at <= bound);
            if let Some((_, statuses)) = found {
                return statuses.clone();
            }
            let Some((parent, at)) = holder.parent else { break };
            (id, bound) = (parent, bound.min(at));
        }
        vec![Status::Up; usize::from(self.scenario.config.nodes)]
    }

    /// The scenario's steps that unfolded to actions up to a moment of a branch, with the moment
    /// each ended at.
    fn steps_until(&self, branch: BranchId, index: u64) -> impl Iterator<Item = (u64, &Step)> {
        let shared = self.shared_until(branch).min(index);
        self.ranges
            .iter()
            .zip(&self.scenario.steps)
            .map(|((_, end), step)| (*end, step))
            .take_while(move |(end, _)| *end <= shared)
    }
}

fn changes_status(kind: &ActionKind) -> bool {
    matches!(
        kind,
        ActionKind::Crash(_)
            | ActionKind::Restart(_)
            | ActionKind::Pause(_)
            | ActionKind::Resume(_)
    )
}
