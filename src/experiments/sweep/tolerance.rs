//! Injects faults in a sweep only as far as the protocol claims to tolerate them, and tracks which kinds of
//! fault never occurred.

use super::{Chaos, design};
use crate::experiments::actions::{PERIOD_MS, run_until};
use crate::explore::Evidence;
use crate::model::action::ActionKind;
use crate::model::budget::BudgetedEvent;
use crate::model::caveat::Caveat;
use crate::model::ids::NodeId;
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::timeline::{BranchId, Timeline};
use crate::world::{Config, World};
use stdx::Phrase;

/// The largest forward jump of a clock (`JUMP_MS`) and the longest time that a clock is stopped (`STOP_MS`),
/// in milliseconds.
const JUMP_MS: u64 = 2_000;
const STOP_MS: u64 = 200;

/// True if the protocol may tolerate lost disks or clock skew at some step.
pub(super) fn has_claims(world: &World) -> bool {
    [FaultKind::DiskLoss, FaultKind::ClockSkew].into_iter().any(|fault| {
        match world.config().code() {
            Some(code) => code.program().tolerated(fault.word()).is_some(),
            None => (0..world.config().nodes)
                .any(|node| world.tolerance(fault, NodeId(node)) != Ok(Tolerance::Undeclared)),
        }
    })
}

fn actions(timeline: &Timeline) -> impl Iterator<Item = &ActionKind> {
    (0..).map_while(|index| timeline.action(BranchId(0), index)).map(|action| &action.kind)
}

/// Applies an action if it is possible and within the protocol's fault model. Returns an error if a function
/// given to the model's `tolerates(…)` fails.
pub(super) fn inject(timeline: &mut Timeline, kind: ActionKind) -> Result<(), Phrase> {
    let world = timeline.world();
    if world.check(&kind).is_err() || world.overrules(&kind) || !design::allows(world, &kind) {
        return Ok(());
    }
    let is_within = |tolerance, if_undeclared| match tolerance {
        Tolerance::Undeclared => if_undeclared,
        Tolerance::Any => true,
        Tolerance::UpTo(most) => {
            let is_alike = |it: &&_| std::mem::discriminant(*it) == std::mem::discriminant(&kind);
            (actions(timeline).filter(is_alike).count() as u64) < most
        }
    };
    let is_tolerated = match kind {
        ActionKind::Crash(node) => is_within(world.tolerance(FaultKind::Crash, node)?, true),
        ActionKind::LoseDisk(node) => is_within(world.tolerance(FaultKind::DiskLoss, node)?, false),
        // A clock that runs at a different rate would eventually exceed any bound on its skew.
        ActionKind::SetClockRate { node, .. } => {
            !matches!(world.tolerance(FaultKind::ClockSkew, node)?, Tolerance::UpTo(_))
        }
        _ => true,
    };
    if is_tolerated {
        let _ = timeline.act_now(kind);
    }
    Ok(())
}

/// With a small probability, erases a random node's disk or skews its clock, if the protocol tolerates that.
pub(super) fn strain(timeline: &mut Timeline, chaos: &mut Chaos) -> Result<(), Phrase> {
    let node = NodeId(chaos.below(timeline.world().config().nodes.into()) as u16);
    // Disk loss is rare, or a protocol that tolerates only one would always have it before the first write.
    match chaos.below(40) {
        0 => {
            inject(timeline, ActionKind::Crash(node))?;
            inject(timeline, ActionKind::LoseDisk(node))?;
            // Sometimes restart at once: a node that returns before others notice its crash is the harder
            // case.
            if chaos.below(2) == 0 {
                inject(timeline, ActionKind::Restart(node))?;
            }
        }
        1..=5 => match timeline.world().tolerance(FaultKind::ClockSkew, node)? {
            Tolerance::Undeclared => {}
            Tolerance::UpTo(bound_ms) => skew_within(timeline, node, bound_ms, chaos),
            Tolerance::Any => {
                let _ = timeline.act_now(match chaos.below(2) {
                    0 => ActionKind::JumpClock { node, ahead_ms: 1 + chaos.below(JUMP_MS) as u32 },
                    _ => {
                        let rate_permille = 500 + chaos.below(1501) as u32;
                        ActionKind::SetClockRate { node, rate_permille }
                    }
                });
            }
        },
        _ => {}
    }
    Ok(())
}

/// Skews a node's clock ahead or behind, by at most `bound_ms` from true time. A clock cannot run backwards,
/// so it is stopped for a while to fall behind.
fn skew_within(timeline: &mut Timeline, node: NodeId, bound_ms: u64, chaos: &mut Chaos) {
    let (local_ms, true_ms) = (timeline.world().clock(node).0, timeline.world().now_ms());
    if chaos.below(2) == 0 {
        let ahead_ms = (true_ms + bound_ms).saturating_sub(local_ms).min(JUMP_MS) as u32;
        let _ = timeline.act_now(ActionKind::JumpClock { node, ahead_ms });
    } else if let stop_ms @ 1.. = (local_ms + bound_ms).saturating_sub(true_ms).min(STOP_MS) {
        let _ = timeline.act_now(ActionKind::SetClockRate { node, rate_permille: 0 });
        run_until(timeline, timeline.world().now_ms() + stop_ms, PERIOD_MS);
        let _ = timeline.act_now(ActionKind::SetClockRate { node, rate_permille: 1000 });
    }
}

const NAMES: [&str; 10] = [
    "crashes",
    "pauses",
    "partitions",
    "message loss",
    "duplicates",
    "slow disks",
    "lost disks",
    "clock drift",
    "clock jumps",
    "Byzantine nodes",
];

/// The kinds of fault that a model's budget can limit, each with its name in `NAMES`.
const BUDGETED: [(&str, BudgetedEvent); 8] = [
    ("crashes", BudgetedEvent::Crash),
    ("partitions", BudgetedEvent::Cut),
    ("message loss", BudgetedEvent::Drop),
    ("duplicates", BudgetedEvent::Duplicate),
    ("slow disks", BudgetedEvent::Hold),
    ("lost disks", BudgetedEvent::Disk),
    ("clock jumps", BudgetedEvent::Jump),
    ("Byzantine nodes", BudgetedEvent::Liar),
];

/// The kinds of fault that no run has had so far.
pub(super) struct LeftOut(Vec<&'static str>);

impl LeftOut {
    pub fn all() -> Self {
        LeftOut(NAMES.into())
    }

    /// Removes from the list the kinds of fault that occurred in this run.
    pub fn add(&mut self, timeline: &Timeline) {
        let name = |kind: &ActionKind| match kind {
            ActionKind::Crash(_) => Some("crashes"),
            ActionKind::Pause(_) => Some("pauses"),
            ActionKind::Partition(_) | ActionKind::Cut { .. } => Some("partitions"),
            ActionKind::HoldDisk(_) => Some("slow disks"),
            ActionKind::LoseDisk(_) => Some("lost disks"),
            ActionKind::SetClockRate { rate_permille: ..=999 | 1001.., .. } => Some("clock drift"),
            ActionKind::JumpClock { .. } => Some("clock jumps"),
            ActionKind::Corrupt(_) => Some("Byzantine nodes"),
            _ => None,
        };
        let network = &timeline.world().config().network;
        let of_network = [
            (network.loss_permille > 0).then_some("message loss"),
            (network.duplicate_permille > 0).then_some("duplicates"),
        ];
        let of_network =
            of_network.into_iter().filter(|_| timeline.world().coverage().has_traffic());
        for name in actions(timeline).map(name).chain(of_network).flatten() {
            self.0.retain(|left| *left != name);
        }
    }

    /// Removes from the list the kinds of fault that occurred in a search.
    pub fn add_search(&mut self, evidence: &Evidence) {
        for (name, _) in BUDGETED.iter().filter(|(_, kind)| evidence.has_spent(*kind)) {
            self.0.retain(|left| left != name);
        }
    }

    /// A warning if the model's source code declares faults that occurred in no run.
    pub fn declared(&self, config: &Config) -> Option<Caveat> {
        let may_crash = design::budget(config, BudgetedEvent::Crash) != Some(0)
            && (0..config.nodes).any(|node| config.may_crash(NodeId(node)));
        let tolerates_loss =
            config.code()?.program().tolerated(FaultKind::DiskLoss.word()).is_some();
        let is_declared = |kind| {
            design::budget(config, kind) > Some(0)
                || kind == BudgetedEvent::Disk && tolerates_loss && !may_crash
        };
        let missing =
            BUDGETED.iter().filter(|(name, kind)| self.0.contains(name) && is_declared(*kind));
        let names = missing.map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
        let text = format!(
            "These declared faults happened in no run: {names} (`explore` tries the whole budget)."
        );
        (!names.is_empty()).then(|| Caveat::gap("missing-fault", text.into()))
    }

    pub fn caveat(&self) -> Option<Caveat> {
        let text = format!("These faults were left out: {}.", self.0.join(", "));
        (!self.0.is_empty()).then(|| Caveat::note("faults", text.into()))
    }
}
