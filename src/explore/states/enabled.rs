//! The enabled moves of a base state, other than deliveries and calls, in a fixed order: waiting clients,
//! nodes, repairs, time, offers. The remaining budget is a further guard, which each state applies itself.
//!
//! # Cache
//!
//! - **Key:** the remainder of the world, and each node's status, running timers and whether its disk is held
//!   ([`EnabledMoves::key`]). If the plan offers an action whose guard may read more, the key covers whole
//!   nodes. If the code has `lies()`, it also covers the Byzantine nodes and the messages that they can
//!   forge.
//! - **Value:** [`EnabledMoves`].
//! - **Why equal keys give equal results:** listing the moves reads only those inputs, the configuration and
//!   the plan. The guard of an `action_` function is not evaluated here: the action is listed at every
//!   running node, and counts as disabled if running it has no effect.

use super::lies::{Claims, Lie, lies};
use super::moves::Move;
use crate::explore::request::{Plan, budgeted_event_of};
use crate::model::action::ActionKind;
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::Cutoffs;
use crate::model::ids::{ClientId, Endpoint, NodeId, NodeSet};
use crate::world::{SplitWorld, Status, World};
use stdx::Phrase;

/// The moves that a world enables, other than deliveries, before the remaining budget is considered.
pub(super) struct EnabledMoves {
    /// Each move, the kind of budget that it spends, and its bit in `SearchState::called` if it is allowed
    /// only once in a run (else 0).
    pub moves: Box<[(Move, Option<BudgetedEvent>, u32)]>,
    /// The moves left once faults have stopped, with their hashes: timeouts, retries and the model's actions.
    pub fair: Box<[(Move, u64)]>,
    /// True if no fault is left to repair, such as a crashed node that can restart or a cut link.
    pub is_repaired: bool,
    /// The messages that Byzantine nodes can forge. Sending one costs no budget.
    pub lies: Box<[Lie]>,
    /// The error of the user-defined `lies()` function, which lists forgeable messages, if it failed.
    pub failure: Option<Phrase>,
    /// The clients that may call an operation.
    pub callers: Box<[ClientId]>,
    /// The number of clients left out of `callers` because an earlier, interchangeable one stands for them.
    pub symmetric_clients: u64,
    /// The number of moves that the search's settings exclude in every state, for the count of pruned moves.
    pub excluded: u64,
    /// The kinds of excluded moves that the report lists as limits of the search: waits if the code reads the
    /// clock, and events other than faults if the protocol is user-defined.
    pub refused: Cutoffs,
    /// True if every node is up and no link is cut, so that any message can be delivered.
    pub is_fully_connected: bool,
    /// True if these moves depend on no field of a node, so that a successor with the same
    /// [`SplitWorld::guard_key`] can reuse them.
    pub follows_guard_key: bool,
}

struct MoveList<'a> {
    plan: &'a Plan,
    moves: Vec<(Move, Option<BudgetedEvent>, u32)>,
    excluded: u64,
    refused: Cutoffs,
    fair: Vec<ActionKind>,
    is_repaired: bool,
}

impl MoveList<'_> {
    fn budgeted(&mut self, kind: BudgetedEvent, step: Move) {
        if self.plan.budget.of(kind) == 0 || self.plan.is_narrowed(kind) {
            self.excluded += 1;
            self.refused.refuse(kind);
        } else {
            self.moves.push((step, Some(kind), 0));
        }
    }

    fn repair(&mut self, kind: ActionKind) {
        self.is_repaired = false;
        self.moves.push((Move::Act(kind), None, 0));
    }

    fn node(&mut self, world: &World, node: NodeId) {
        match world.status(node) {
            Status::Down => {
                if world.config().restarts() {
                    self.repair(ActionKind::Restart(node));
                }
                self.budgeted(BudgetedEvent::Disk, Move::Act(ActionKind::LoseDisk(node)));
            }
            Status::Paused => self.repair(ActionKind::Resume(node)),
            Status::Up => self.running(world, node),
        }
        let ahead_ms = self.plan.wait_ms;
        self.budgeted(BudgetedEvent::Jump, Move::Act(ActionKind::JumpClock { node, ahead_ms }));
        let alone = ActionKind::Partition(NodeSet::of(node).into());
        self.budgeted(BudgetedEvent::Cut, Move::Act(alone));
    }

    fn running(&mut self, world: &World, node: NodeId) {
        let silent = self.plan.silent_timers;
        for timer in world.timer_ids(node).filter(|timer| silent & 1 << timer.0 == 0) {
            self.budgeted(BudgetedEvent::Timer, Move::Act(ActionKind::Fire { node, timer }));
        }
        self.fair.extend(world.timer_ids(node).map(|timer| ActionKind::Fire { node, timer }));
        let (config, commands) = (world.config(), 0..world.descriptor().commands.len() as u8);
        for action in commands.clone().filter(|command| config.is_action(*command)) {
            self.moves.push((Move::Act(ActionKind::NodeAction { node, action }), None, 0));
            self.fair.push(ActionKind::NodeAction { node, action });
        }
        if config.may_crash(node) {
            self.budgeted(BudgetedEvent::Crash, Move::Act(ActionKind::Crash(node)));
        }
        if world.config().has_lies() && !world.is_liar(node) {
            self.budgeted(BudgetedEvent::Liar, Move::Act(ActionKind::Corrupt(node)));
        }
        if world.is_disk_held(node) {
            self.repair(ActionKind::SyncDisk(node));
        } else {
            self.budgeted(BudgetedEvent::Hold, Move::Act(ActionKind::HoldDisk(node)));
        }
        let is_narrowed = self.plan.is_narrowed(BudgetedEvent::Command);
        if self.plan.budget.of(BudgetedEvent::Command) == 0 || is_narrowed {
            self.excluded += 1;
            if config.design().is_some_and(|it| it.actions < commands.len()) {
                self.refused.refuse(BudgetedEvent::Command);
            }
            return;
        }
        for index in commands {
            for argument in (0..world.config().nodes).map(NodeId) {
                match config.command(node, index, argument) {
                    ActionKind::NodeAction { .. } => {}
                    ActionKind::PlainCommand { .. } if argument != node => {}
                    command => self.budgeted(BudgetedEvent::Command, Move::Act(command)),
                }
            }
        }
    }
}

impl MoveList<'_> {
    /// Adds the specific actions that the search may take once each (`plan.acts`), if enabled and budgeted.
    fn offered(&mut self, world: &World) {
        let first = self.plan.offers.len();
        for (index, kind) in self.plan.acts.iter().enumerate() {
            let Some(cost) = budgeted_event_of(kind) else { continue };
            if self.plan.budget.of(cost) > 0 && world.check(kind).is_ok() {
                let bit = 1 << (first + index);
                self.moves.push((Move::Act(kind.clone()), Some(cost), bit));
            }
        }
    }
}

impl EnabledMoves {
    /// True if the enabled moves can be cached without hashing the nodes' fields. False if `plan.acts` has a
    /// kind of action whose guard may read those.
    fn is_guard_key_enough(plan: &Plan) -> bool {
        use ActionKind::{Corrupt, Fire};
        plan.acts.iter().all(|kind| {
            matches!(kind, Corrupt(_) | Fire { .. })
                || kind.command_call().is_some()
                || kind.is_about_site()
        })
    }

    /// The key under which a world's enabled moves are cached: a hash of all that their guards read, except
    /// which messages can be forged.
    pub fn key(world: &SplitWorld, plan: &Plan) -> u64 {
        if Self::is_guard_key_enough(plan) { world.guard_key() } else { world.hash_without_ghost() }
    }

    pub fn of(world: &World, plan: &Plan, claims: Claims) -> Self {
        let mut listed = MoveList {
            plan,
            moves: Vec::new(),
            excluded: 0,
            refused: Cutoffs::default(),
            fair: Vec::new(),
            is_repaired: true,
        };
        let (mut callers, mut symmetric_clients, mut is_first_fresh) = (Vec::new(), 0, true);
        for client in (0..world.config().clients).map(ClientId) {
            if !world.is_idle(client) {
                listed.fair.push(ActionKind::Retry(client));
                listed.budgeted(BudgetedEvent::Retry, Move::Act(ActionKind::Retry(client)));
                listed.budgeted(BudgetedEvent::GiveUp, Move::Act(ActionKind::GiveUp(client)));
                continue;
            }
            if world.is_stopped(Endpoint::Client(client)) {
                continue;
            }
            let is_fresh = world.is_fresh(client);
            if plan.has_alike_clients(world) && is_fresh && !is_first_fresh {
                symmetric_clients += 1;
                continue;
            }
            is_first_fresh &= !is_fresh;
            callers.push(client);
        }
        for node in (0..world.config().nodes).map(NodeId) {
            listed.node(world, node);
        }
        for site in (0..world.sites().len()).filter(|site| world.has_failed(*site)) {
            let recovery = ActionKind::RecoverSite(site as u8);
            // A failed data centre recovers only after its nodes have restarted, each by a move of its own.
            if world.prelude(&recovery).is_empty() {
                listed.repair(recovery);
            }
        }
        if world.has_cuts() {
            listed.repair(ActionKind::HealAll);
        }
        listed.budgeted(BudgetedEvent::Wait, Move::Wait);
        listed.offered(world);
        let mut refused = Cutoffs::default();
        let applies = |kind: &BudgetedEvent| match kind {
            BudgetedEvent::Wait => world.config().declares(|it| it.reads_clock),
            _ => world.config().source().is_some() && !kind.is_fault(),
        };
        let kinds = BudgetedEvent::all().filter(|kind| listed.refused.has_refused(*kind));
        kinds.filter(applies).for_each(|kind| refused.refuse(kind));
        EnabledMoves {
            refused,
            moves: listed.moves.into(),
            fair: listed.fair.into_iter().map(Move::Act).map(|it| (it.clone(), it.key())).collect(),
            is_repaired: listed.is_repaired,
            lies: lies(world, &claims),
            failure: claims.err(),
            callers: callers.into(),
            symmetric_clients,

            // Faults that a user-defined model does not declare are not counted as pruned.
            excluded: if world.config().is_design() { 0 } else { listed.excluded },
            is_fully_connected: world.is_fully_connected(),
            follows_guard_key: Self::is_guard_key_enough(plan) && !world.config().has_lies(),
        }
    }
}
