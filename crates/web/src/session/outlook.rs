//! Looks ahead in the run to the next significant step, or to the outcome of a user's action, so that
//! playback can skip the routine steps in between.

use super::Session;
use consensus_playground::explore::leads;
use consensus_playground::model::action::{Action, ActionKind};
use consensus_playground::model::ids::ClientId;
use consensus_playground::sentence::Transition;
use consensus_playground::world::World;

/// The limits on steps and work when looking for an action's outcome, which delays the response to a click.
const STEPS_MAX: usize = 200;
const WORK_MAX: u64 = 200_000;
/// The limits on steps and work when looking for the next significant step, possibly many heartbeats away.
const EVENT_STEPS_MAX: usize = 3_000;
const EVENT_WORK_MAX: u64 = 2_000_000;

/// The minimum number of state changes until the nodes settle for which playback skips ahead. Fewer changes
/// play quickly enough at normal speed.
const LONG_SETTLING_CHANGES: usize = 7;

struct FutureStep {
    action: ActionKind,
    before: World,
    after: World,
}

impl FutureStep {
    /// True if this step is the outcome of the user's action: the end of the request if `requester` sent one,
    /// and otherwise the election of a new leader. A violation is the outcome of any action.
    fn is_outcome(&self, requester: Option<ClientId>) -> bool {
        let FutureStep { before, after, .. } = self;
        self.violates()
            || match requester {
                Some(client) => after.client(client).is_some_and(|it| it.open.is_none()),
                None => {
                    after.last().touched.is_some_and(|it| leads(after, it) && !leads(before, it))
                }
            }
    }

    fn violates(&self) -> bool {
        self.after.violations().len() > self.before.violations().len()
    }

    fn changes_a_node(&self) -> bool {
        self.transition().changes_a_node()
    }

    /// True if this step violates an invariant, or is significant and is neither a client's retry nor the
    /// predictable loss of a message, both of which recur while a client calls a crashed node.
    fn is_event(&self, session: &Session) -> bool {
        let is_repetition = match self.action {
            ActionKind::Drop(id) => self.before.message(id).is_some_and(|it| it.lost),
            ActionKind::Retry(_) => true,
            _ => false,
        };
        self.violates() || !is_repetition && self.is_significant(session)
    }

    fn is_significant(&self, session: &Session) -> bool {
        session.worded(self.transition()).is_significant()
    }

    fn transition(&self) -> Transition<'_> {
        Transition { before: &self.before, action: &self.action, after: &self.after }
    }
}

/// The index of the last step, followed by the indexes of the steps whose messages led to it, latest first.
fn causal_chain(steps: &[FutureStep]) -> impl Iterator<Item = usize> {
    std::iter::successors(steps.len().checked_sub(1), |at| match steps[*at].action {
        ActionKind::Deliver(id) => {
            steps[..*at].iter().rposition(|it| it.after.last().sent.contains(&id))
        }
        _ => None,
    })
}

/// Truncates `steps` after the last change of a node's state, which stands in for a missing outcome. Returns
/// `None` if there are too few changes to skip any, or if the nodes have not settled: the run goes on, and a
/// node still changes in the second half of the steps.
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
    /// Picks at most `count` future steps that explain the outcome of the user's actions since step `from`,
    /// and returns each as its index and its time in milliseconds. The last one is the outcome itself. Empty
    /// if no outcome is found within the look-ahead limits.
    pub(crate) fn outlook(&self, from: u64, count: usize) -> Vec<(u64, u64)> {
        let Some(steps) = self.steps_to_outcome(from) else { return Vec::new() };
        let last = steps.len() - 1;
        let causes: Vec<usize> =
            causal_chain(&steps).skip(1).filter(|at| steps[*at].is_significant(self)).collect();
        let others =
            (0..last).rev().filter(|at| !causes.contains(at) && steps[*at].is_significant(self));
        // If `count` is too small for the whole causal chain, keep its first cause and its latest steps.
        let (later, first) = causes.split_at(causes.len().saturating_sub(1));
        let chosen: Vec<usize> =
            [&[last], first, later].concat().into_iter().chain(others).take(count).collect();
        let worlds = (0..=last).filter(|at| chosen.contains(at)).map(|at| &steps[at].after);
        worlds.map(|world| (world.step(), world.now_ms())).collect()
    }

    /// The index of the next significant step; `None` if there is none within the look-ahead limits.
    pub(crate) fn next_event(&self) -> Option<u64> {
        let mut steps = self.future(EVENT_WORK_MAX).take(EVENT_STEPS_MAX);
        steps.find(|step| step.is_event(self)).map(|step| step.after.step())
    }

    /// Iterates over the steps after the cursor on a copy of the world: first the recorded steps, then those
    /// that the scheduler would take. Ends after `work` units of work.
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
    use consensus_playground::model::ids::NodeId;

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

    #[test]
    fn the_loss_of_a_message_is_an_event_if_it_violates_an_invariant() {
        let play =
            consensus_playground::scenario::presets::find("written/queue-play").unwrap().text;
        let solution = Session::from_text(play).unwrap().solution("lost").unwrap();
        let mut session = Session::from_text(&solution).unwrap();
        let branch = session.timeline.cursor().branch;
        let end = session.timeline.length(branch);
        session.timeline.seek(branch, end - 1);
        assert_eq!(session.next_event(), Some(end));
    }
}
