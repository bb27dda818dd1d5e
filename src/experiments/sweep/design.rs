//! The parts of a sweep that concern a *design*, a Python model with declared assumptions. The sweep keeps
//! within those assumptions, and reports the properties that it cannot decide.

use crate::explore::Evidence;
use crate::model::action::ActionKind;
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::caveat::Caveat;
use crate::model::ids::NodeId;
use crate::scenario::Scenario;
use crate::timeline::{BranchId, Timeline};
use crate::why::needed_budget;
use crate::world::{Config, Status, World};

/// How many events of this kind the model allows; `None` if its source has no `budget(…)`.
pub(super) fn budget(config: &Config, kind: BudgetedEvent) -> Option<u8> {
    Some(config.declared_budget()?.of(kind))
}

/// A sentence for the report if a failing run exceeds the model's declared budget even when reduced.
pub(crate) fn beyond_budget(run: &Scenario) -> Option<String> {
    let declared = run.config.declared_budget()?;
    let needed = needed_budget(run, declared.of(BudgetedEvent::Cut) > 0)?;
    let [has, allows] = [needed, declared].map(|budget: Budget| {
        let exceeded = BudgetedEvent::all().filter(|kind| needed.of(*kind) > declared.of(*kind));
        Vec::from_iter(exceeded.map(|kind| format!("{}={}", kind.name(), budget.of(kind))))
            .join(", ")
    });
    (!has.is_empty()).then(|| {
        format!(" Beyond the budget: the reduced run has {has}, but the design declares {allows}.")
    })
}

/// Overrides the randomly chosen cluster size and network where they contradict the model's declarations.
pub(super) fn restrict(config: &mut Config) {
    config.nodes = config.design().and_then(|design| design.nodes).unwrap_or(config.nodes);
    config.network.ordered = config.design().is_some_and(|design| design.is_ordered);
    // Random loss would keep breaking streams after the repairs, so only the random walks drop their
    // messages.
    if budget(config, BudgetedEvent::Drop) == Some(0) || config.has_streams() {
        config.network.loss_permille = 0;
    }
    if budget(config, BudgetedEvent::Duplicate) == Some(0) {
        config.network.duplicate_permille = 0;
    }
}

/// False if `kind` is a fault that the model's declarations rule out.
pub(super) fn allows(world: &World, kind: &ActionKind) -> bool {
    let config = world.config();
    let Some(design) = config.design() else { return true };
    let has = |kind| budget(config, kind) != Some(0);
    match kind {
        ActionKind::Crash(node) if config.restarts() => {
            config.may_crash(*node) && has(BudgetedEvent::Crash)
        }
        // If nodes never restart, limit how many are down, or soon none would be left.
        ActionKind::Crash(node) => {
            let down = (0..config.nodes).filter(|node| world.status(NodeId(*node)) == Status::Down);
            config.may_crash(*node)
                && down.count() < budget(config, BudgetedEvent::Crash).unwrap_or(1).into()
        }
        ActionKind::Restart(_) => config.restarts(),
        ActionKind::Pause(_) => !design.has_ordered_timers,
        ActionKind::SetClockRate { .. } => !design.has_ordered_timers && has(BudgetedEvent::Jump),
        ActionKind::Partition(_) | ActionKind::Cut { .. } => {
            has(BudgetedEvent::Cut) || (has(BudgetedEvent::Drop) && !config.has_streams())
        }
        ActionKind::HoldDisk(_) => has(BudgetedEvent::Hold),
        ActionKind::Corrupt(_) => has(BudgetedEvent::Liar),
        _ => true,
    }
}

/// Tracks the `eventually_` functions that have not been true since this tracker was created. In a design, a
/// function is satisfied once it is true at any one step.
pub(super) struct Goals {
    world: World,
    left: Vec<language::Handler>,
}

impl Goals {
    pub fn new(timeline: &Timeline) -> Self {
        let world = timeline.world().clone();
        Goals {
            left: world.config().code().map_or_else(Vec::new, |code| code.program().goals.clone()),
            world,
        }
    }

    /// The first `eventually_` function that is still unsatisfied at the end of the run, if any.
    pub fn first_false(&mut self, timeline: &Timeline) -> Option<&language::Handler> {
        let is_met = self.are_met(timeline);
        self.left.iter().find(|goal| !is_met && !timeline.world().is_true(goal))
    }

    /// Replays the timeline's steps since the last call, and returns true if all liveness goals are
    /// satisfied.
    pub fn are_met(&mut self, timeline: &Timeline) -> bool {
        if !self.world.config().is_design() {
            return !timeline.world().is_awaiting();
        }
        loop {
            self.left.retain(|goal| !self.world.is_true(goal));
            let next = timeline
                .action(BranchId(0), self.world.step() as _)
                .filter(|_| !self.left.is_empty());
            if next.is_none_or(|action| self.world.apply(action).is_err()) {
                return self.left.is_empty();
            }
        }
    }
}

/// Each `sometimes_` function, and whether it has been true in some state.
#[derive(Default)]
pub(super) struct Reached(Vec<(String, bool)>);

impl Reached {
    /// Marks the `sometimes_` functions that are true in some state of this run.
    pub fn add(&mut self, timeline: &Timeline) {
        if self.0.is_empty() {
            self.0 = timeline.world().reached();
        }
        let mut world = None;
        for index in 0.. {
            if self.unreached().next().is_none() {
                break;
            }
            let world = world.get_or_insert_with(|| timeline.world_at(BranchId(0), 0));
            self.0.iter_mut().zip(world.reached()).for_each(|((_, ever), (_, now))| *ever |= now);
            if timeline.action(BranchId(0), index).is_none_or(|action| world.apply(action).is_err())
            {
                break;
            }
        }
    }

    /// Marks the `sometimes_` functions that were true in a search. Call this only after `add`, which fills
    /// the list.
    pub fn add_search(&mut self, config: &Config, evidence: &Evidence) {
        let properties = config.design().into_iter().flat_map(|design| &design.sometimes);
        for ((_, ever), property) in self.0.iter_mut().zip(properties) {
            *ever |= evidence.has_reached(property);
        }
    }

    fn unreached(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|(_, ever)| !ever).map(|(name, _)| name.as_str())
    }
}

/// Warnings about what random runs leave undecided: `sometimes_` functions that were never true, and
/// `eventually_always_` functions.
pub(super) fn caveats(config: &Config, reached: &Reached) -> Vec<Caveat> {
    let goals = config.code().into_iter().flat_map(|code| &code.program().goals);
    let lasting = goals.filter(|goal| goal.name.starts_with("always_"));
    let lasting = lasting.map(|goal| format!("eventually_{}", goal.name)).collect();
    let gap = |kind, what: &str, names: Vec<String>| {
        let text = format!("{what}: {}. `explore` decides that.", names.join(", "));
        (!names.is_empty()).then(|| Caveat::gap(kind, text.into()))
    };
    let gaps = [
        gap(
            "unreached",
            "These were true in no run, but may be in another",
            reached.unreached().map(str::to_owned).collect(),
        ),
        gap("unchecked", "A sweep checks only at dead ends that these stay true", lasting),
    ];
    gaps.into_iter().flatten().collect()
}
