//! Questions in free play. A copy of the run is played ahead, and its next notable event becomes a question.

use serde::Serialize;

use super::reasons::lasting_facts;
use crate::history::OperationRecord;
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::model::operation::{Operation, Outcome};
use crate::model::view::Shape;
use crate::scenario::Pace;
use crate::timeline::{Moment, Timeline};
use crate::world::{Status, World};
use stdx::compact_sort;
use stdx::stable_hash::hash_of;

/// The number of actions that are played ahead.
const HORIZON: u64 = 500;
/// The most recent writes that are offered as results of a read.
const WRITES_MAX: usize = 3;

/// The subject of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum QuizKind {
    /// The next node to become a leader.
    Leader,
    /// The result of a read.
    Read,
    /// The next node to change its role or its stored state.
    Change,
}

/// A question about the future of a run, valid while nobody interferes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Quiz {
    /// Its subject.
    pub kind: QuizKind,
    /// The client and the key of a read.
    pub read: Option<(String, String)>,
    /// The step at which to ask the question: after any faults and client requests that the user could not
    /// foresee.
    pub from: u64,
    /// The moment that answers it.
    pub at: u64,
    /// Names of nodes, or results of the read.
    pub choices: Vec<String>,
    /// The index of the correct answer in `choices`.
    pub right: usize,
}

/// The next question from the present moment on; `None` if nothing notable happens soon.
pub fn quiz(timeline: &Timeline) -> Option<Quiz> {
    let Moment { branch, index } = timeline.cursor();
    let pace = timeline.scenario().pace;
    let mut world = timeline.world().clone();
    let (mut from, mut fallback) = (index, None);
    for at in index + 1..=index + HORIZON {
        let due = || world.next_action(pace.schedule()).filter(|_| pace != Pace::ByHand);
        let Some(action) = timeline.action(branch, at - 1).cloned().or_else(due) else { break };
        let before = world.clone();
        // A message to a crashed node is lost by itself; a recorded fault could not be foreseen.
        let is_due = world.next_action(pace.schedule()).as_ref() == Some(&action);
        world.apply(&action).ok()?;
        use ActionKind::{Deliver, Drop, Fire, Wait};
        let is_loss = is_due && matches!(action.kind, Drop(_));
        if !is_loss && !matches!(action.kind, Deliver(_) | Fire { .. } | Wait) {
            from = at;
            continue;
        }
        let Some(node) = world.last().touched else {
            match of_read(&world, from) {
                None => continue,
                quiz => return quiz,
            }
        };
        let of_node = |kind| {
            let choices = (0..world.config().nodes).map(|id| NodeId(id).to_string()).collect();
            Some(Quiz { kind, read: None, from, at, choices, right: node.0.into() })
        };
        if leads(&world, node) && !leads(&before, node) {
            return of_node(QuizKind::Leader);
        }
        if fallback.is_none() && lasting_facts(&world, node) != lasting_facts(&before, node) {
            fallback = of_node(QuizKind::Change);
        }
    }
    fallback
}

fn leads(world: &World, node: NodeId) -> bool {
    let view = world.node_view(node);
    // The role is checked too, because coordinators and other roles are drawn with the same shape as a
    // leader.
    world.status(node) == Status::Up && view.shape == Shape::Double && view.role == "leader"
}

/// The question about a read that the last action has answered, if it could have had another result.
fn of_read(world: &World, from: u64) -> Option<Quiz> {
    let (records, at) = (world.history().records(), world.step());
    let (record, end) = records.iter().rev().find_map(|record| {
        Some((record, record.completion.as_ref().filter(|end| end.return_step == at)?))
    })?;
    let Operation::Get { key } = &record.operation else { return None };
    let written = |other: &OperationRecord| match &other.operation {
        Operation::Put { key: same, value } if same == key => Some(Outcome::Found(value.clone())),
        _ => None,
    };
    let writes = records.iter().rev().filter_map(written).take(WRITES_MAX);
    let outcomes = writes.chain([Outcome::Absent, end.outcome.clone()]);
    let mut choices: Vec<String> = outcomes.map(|outcome| outcome.to_string()).collect();
    // Shuffle the choices, so that their order does not reveal the answer.
    compact_sort::by_number(&mut choices, |choice| hash_of(&(choice, at)));
    choices.dedup();
    let right = choices.iter().position(|choice| *choice == end.outcome.to_string())?;
    let read = Some((record.client.to_string(), key.to_string()));
    (choices.len() > 1).then_some(Quiz { kind: QuizKind::Read, read, from, at, choices, right })
}
