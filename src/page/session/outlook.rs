//! Looks ahead to the next event, and from a move to its outcome, so that playback can get there while the
//! user still waits for it.

use super::Session;
use crate::explore::leads;
use crate::model::action::{Action, ActionKind};
use crate::model::ids::ClientId;
use crate::sentence::Transition;
use crate::world::World;

/// The bounds of looking ahead, which delays the response to a click.
const STEPS_MAX: usize = 200;
const WORK_MAX: u64 = 200_000;
/// The bounds of the search for the next event, which may be many heartbeats away.
const EVENT_STEPS_MAX: usize = 3_000;
const EVENT_WORK_MAX: u64 = 2_000_000;

/// Playback tells fewer changes than these in time without skipping any.
const LONG_SETTLING_CHANGES: usize = 7;

struct FutureStep {
    action: ActionKind,
    before: World,
    after: World,
}

impl FutureStep {
    /// The outcome of a request is its end, and the outcome of another move is a new leader.
    /// A violation is the outcome of any move.
    fn is_outcome(&self, requester: Option<ClientId>) -> bool {
        let FutureStep { before, after, .. } = self;
        after.violations().len() > before.violations().len()
            || match requester {
                Some(client) => after.client(client).is_some_and(|it| it.open.is_none()),
                None => {
                    after.last().touched.is_some_and(|it| leads(after, it) && !leads(before, it))
                }
            }
    }

    fn changes_a_node(&self) -> bool {
        self.transition().changes_a_node()
    }

    /// A client that asks a crashed node again and again is no news.
    fn is_event(&self, session: &Session) -> bool {
        let is_repetition = match self.action {
            ActionKind::Drop(id) => self.before.message(id).is_some_and(|it| it.lost),
            ActionKind::Retry(_) => true,
            _ => false,
        };
        !is_repetition && self.is_significant(session)
    }

    fn is_significant(&self, session: &Session) -> bool {
        session.worded(self.transition()).is_significant()
    }

    fn transition(&self) -> Transition<'_> {
        Transition { before: &self.before, action: &self.action, after: &self.after }
    }
}

/// The positions of the steps whose messages lead to the last step, the latest first.
fn causal_chain(steps: &[FutureStep]) -> impl Iterator<Item = usize> {
    std::iter::successors(steps.len().checked_sub(1), |at| match steps[*at].action {
        ActionKind::Deliver(id) => {
            steps[..*at].iter().rposition(|it| it.after.last().sent.contains(&id))
        }
        _ => None,
    })
}

/// Without another outcome, a move ends with the last change before the nodes settle. Unless the run has
/// ended, they count as settled if the second half of the steps changes nothing.
fn until_settled(mut steps: Vec<FutureStep>, has_ended: bool) -> Option<Vec<FutureStep>> {
    let last = steps.iter().rposition(FutureStep::changes_a_node)?;
    if !has_ended && last > steps.len() / 2 {
        return None;
    }
    steps.truncate(last + 1);
    steps.iter().filter(|it| it.changes_a_node()).nth(LONG_SETTLING_CHANGES - 1)?;
    Some(steps)
}

impl Session {
    /// The index and time of at most `count` future steps that tell the outcome of the move made since step
    /// `from`. The last step is the outcome. Empty if no outcome is near.
    pub(crate) fn outlook(&self, from: u64, count: usize) -> Vec<(u64, u64)> {
        let Some(steps) = self.steps_to_outcome(from) else { return Vec::new() };
        let last = steps.len() - 1;
        let causes: Vec<usize> =
            causal_chain(&steps).skip(1).filter(|at| steps[*at].is_significant(self)).collect();
        let others =
            (0..last).rev().filter(|at| !causes.contains(at) && steps[*at].is_significant(self));
        // A long chain keeps its first cause and its end.
        let (later, first) = causes.split_at(causes.len().saturating_sub(1));
        let chosen: Vec<usize> =
            [&[last], first, later].concat().into_iter().chain(others).take(count).collect();
        let worlds = (0..=last).filter(|at| chosen.contains(at)).map(|at| &steps[at].after);
        worlds.map(|world| (world.step(), world.now_ms())).collect()
    }

    /// The index of the next significant step; `None` if none is near.
    pub(crate) fn next_event(&self) -> Option<u64> {
        let mut steps = self.future(EVENT_WORK_MAX).take(EVENT_STEPS_MAX);
        steps.find(|step| step.is_event(self)).map(|step| step.after.step())
    }

    /// The recorded steps after the present one, then those that happen by themselves, for so much work.
    fn future(&self, work: u64) -> impl Iterator<Item = FutureStep> {
        let mut world = self.world().clone();
        std::iter::from_fn(move || {
            let action =
                self.action_after(&world).filter(|_| world.work() < self.world().work() + work)?;
            let before = world.clone();
            world.apply(&action).ok()?;
            Some(FutureStep { action: action.kind, before, after: world.clone() })
        })
    }

    fn action_after(&self, world: &World) -> Option<Action> {
        let recorded = self.timeline.action(self.timeline.cursor().branch, world.step()).cloned();
        recorded.or_else(|| world.next_action(self.timeline.scenario().pace.schedule()))
    }

    fn steps_to_outcome(&self, from: u64) -> Option<Vec<FutureStep>> {
        let (timeline, cursor) = (&self.timeline, self.timeline.cursor());
        let requester =
            (from..cursor.index).find_map(|at| match timeline.action(cursor.branch, at)?.kind {
                ActionKind::Invoke { client, .. } => Some(client),
                _ => None,
            });
        let mut steps = Vec::new();
        for step in self.future(WORK_MAX).take(STEPS_MAX) {
            steps.push(step);
            if steps.last()?.is_outcome(requester) {
                return Some(steps);
            }
        }
        let has_ended = self.action_after(&steps.last()?.after).is_none();
        until_settled(steps, has_ended)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ids::NodeId;

    #[test]
    fn the_outcome_of_a_crash_is_the_next_leader_if_there_is_one() {
        for (crashed, count) in [(1, 3), (0, 0)] {
            let mut session =
                Session::from_text("protocol raft\nnodes 3\ntimeout n2 election\nrun 120").unwrap();
            let (branch, from) = (session.timeline.cursor().branch, session.timeline.own_length());
            session.timeline.seek(branch, from);
            session.timeline.act_now(ActionKind::Crash(NodeId(crashed))).unwrap();
            assert_eq!(session.outlook(from, 3).len(), count);
            assert_eq!(session.timeline.length(branch), from + 1);
        }
    }

    #[test]
    fn the_next_event_is_neither_a_heartbeat_nor_a_lost_request() {
        let text = "protocol raft\nnodes 3\nwithout pre-vote\ntimeout n1 election\n\
            run 120\ncrash n1\ninvoke A put x 1 to n1";
        let mut session = Session::from_text(text).unwrap();
        let (branch, from) = (session.timeline.cursor().branch, session.timeline.own_length());
        session.timeline.seek(branch, from);
        let next = session.next_event().unwrap();
        (from..next).for_each(|_| assert!(session.timeline.forward()));
        assert!(next > from + 1);
        assert!(session.sentence(next).unwrap().text.as_str().contains("starts an election"));

        let mut calm = Session::from_text("protocol raft\nnodes 3\nrun 1000").unwrap();
        calm.timeline.seek(branch, u64::MAX);
        assert_eq!(calm.next_event(), None);
    }
}
