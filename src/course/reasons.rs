//! The reason for each step of a found run: its effect, and the later step that depends on it.
//!
//! A dependence is found by experiment. The run is played again without the step, up to the first later step
//! that is impossible or has another effect.

use serde::Serialize;
use stdx::Phrase;

use crate::model::ids::NodeId;
use crate::model::view::Field;
use crate::scenario::{Pace, Scenario, Step, run};
use crate::timeline::{BranchId, Timeline};
use crate::world::{World, kind_name};

/// The longest run that is explained; the work grows with the square of its length.
const STEPS_MAX: usize = 100;

/// The reason for one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct StepReason {
    /// The number of actions up to the end of the step.
    pub at: u64,
    /// The node that acted.
    pub node: Option<String>,
    /// The fields of that node that changed, with their new values.
    pub changes: Vec<Field>,
    /// The kinds of the messages that were sent.
    pub sent: Vec<&'static str>,
    /// The rules that would have decided something, had they been on.
    pub missed: Vec<&'static str>,
    /// The number, counted from one, of the first later step that depends on this step; `None` if only the
    /// final state does.
    pub needed_by: Option<u32>,
    /// True if the step `needed_by` is impossible without this step, false if it only has a different effect.
    pub enables: bool,
}

/// The role, the period, the logs and the fields of a node that outlast a crash.
pub(super) fn lasting_facts(world: &World, node: NodeId) -> Vec<Field> {
    let view = world.node_view(node);
    let mut facts = vec![Field::new("role", view.role)];
    for log in &view.logs {
        let committed = log.cells.iter().filter(|cell| cell.committed).count() as u64;
        facts.push(Field::new("log length", log.skipped + log.cells.len() as u64));
        facts.push(Field::new("committed", log.skipped + committed));
    }
    facts.extend(view.durable);
    facts.extend(view.data);
    facts
}

/// Carries out a step. Returns its effect with the content of what it sent; `None` if it is impossible.
fn effect(world: &mut World, pace: Pace, step: &Step) -> Option<(StepReason, Vec<Phrase>)> {
    let before = world.clone();
    run::step(world, pace, step).ok()?;
    let (last, descriptor) = (world.last(), world.descriptor());
    let mut reason = StepReason::default();
    if let Some(node) = last.touched {
        let facts = |world| [lasting_facts(world, node), world.node_view(node).volatile].concat();
        let old = facts(&before);
        reason.node = Some(node.to_string());
        for fact in facts(world) {
            if !old.contains(&fact) && !reason.changes.contains(&fact) {
                reason.changes.push(fact);
            }
        }
    }
    let sent = last.sent.iter().filter_map(|id| world.message(*id));
    reason.sent = sent.map(|message| kind_name(descriptor, message.kind)).collect();
    reason.sent.dedup();
    reason.missed =
        last.missed.iter().map(|rule| descriptor.rules[usize::from(rule.0)].id).collect();
    let labels = last.sent.iter().filter_map(|id| world.message_label(*id));
    Some((reason, labels.map(|label| label.detail()).collect()))
}

/// Explains `count` steps of a scenario, from the step at `first` on. The list is empty if there are more
/// than a hundred, or if they cannot be carried out.
pub fn reasons(scenario: &Scenario, first: usize, count: usize) -> Vec<StepReason> {
    let explained = || {
        let steps = scenario.steps.get(first..)?.get(..count).filter(|_| count <= STEPS_MAX)?;
        let start = Scenario { steps: scenario.steps[..first].to_vec(), ..scenario.clone() };
        let timeline = Timeline::open(start).ok()?;
        let mut world = timeline.world_at(BranchId(0), timeline.own_length());
        let (mut worlds, mut effects) = (vec![world.clone()], Vec::new());
        for step in steps {
            effects.push(effect(&mut world, scenario.pace, step)?);
            worlds.push(world.clone());
        }
        let reason = |place: usize| {
            let mut reason =
                StepReason { at: worlds[place + 1].step(), ..effects[place].0.clone() };
            let mut without = worlds[place].clone();
            for later in place + 1..count {
                let other = effect(&mut without, scenario.pace, &steps[later]);
                if other.as_ref() != Some(&effects[later]) {
                    (reason.needed_by, reason.enables) = (Some(later as u32 + 1), other.is_none());
                    break;
                }
            }
            reason
        };
        Some((0..count).map(reason).collect())
    };
    explained().unwrap_or_default()
}
