//! Who leads when along a branch.
//!
//! A copy of the world replays the branch, a portion at each call, so that the recorded future is known too
//! and a long run does not hold up a frame.

use serde::Serialize;

use super::Session;
use super::opening::SLICE_WORK;
use crate::explore::leads;
use crate::model::ids::NodeId;
use crate::model::text;
use crate::timeline::BranchId;
use crate::world::World;

/// The work of one call: a cheap action counts one, and so does a look at a node.
const PORTION: u64 = 200;
/// Up to so many actions and nodes every step is looked at. Beyond, a step is far narrower than a pixel.
const EXACT_ACTIONS_MAX: u64 = 3000;
const EXACT_NODES_MAX: u64 = 24;

/// The leaders that are known so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct LeaderSpans {
    /// The spans, in order.
    spans: Vec<LeaderSpan>,
    /// False if another call will find more.
    is_complete: bool,
}

/// The steps during which one node leads in one period. Of several leaders that of the latest period counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct LeaderSpan {
    /// The node's name.
    node: String,
    /// Its activity (`leads`) if that is the same throughout, else its role (`coordinator`).
    #[serde(serialize_with = "text::name")]
    role: String,
    /// The term, ballot or view.
    period: u64,
    /// The first step.
    from: u64,
    /// The last step.
    to: u64,
}

/// The replay and what it has found.
pub(super) struct LeaderScan {
    branch: BranchId,
    world: World,
    /// The leader at the last look, with its period and role.
    leader: Option<(NodeId, u64, &'static str)>,
    found: LeaderSpans,
}

impl Session {
    /// The leaders of the present branch up to a step. Call it again until the answer is complete.
    pub(crate) fn leader_spans(&mut self, until: u64) -> &LeaderSpans {
        let (timeline, branch) = (&self.timeline, self.timeline.cursor().branch);
        let until = until.min(timeline.length(branch));
        self.leaders.take_if(|scan| scan.branch != branch || scan.world.step() > until);
        let scan = self.leaders.get_or_insert_with(|| {
            let world = timeline.world_at(branch, 0);
            let mut scan =
                LeaderScan { branch, world, leader: None, found: LeaderSpans::default() };
            scan.look();
            scan
        });
        let nodes = u64::from(scan.world.config().nodes);
        let mut work = 0;
        while work < PORTION && scan.world.step() < until {
            let (action, before) = (timeline.action(branch, scan.world.step()), scan.world.work());
            if action.is_none_or(|action| scan.world.apply(action).is_err()) {
                break;
            }
            let step = scan.world.step();
            let stride =
                step.div_ceil(EXACT_ACTIONS_MAX) * if nodes > EXACT_NODES_MAX { nodes } else { 1 };
            work += 1 + (scan.world.work() - before) * PORTION / (4 * SLICE_WORK);
            if step == until || step.is_multiple_of(stride) {
                scan.look();
                work += nodes;
            }
        }
        scan.found.is_complete = work < PORTION;
        &scan.found
    }
}

impl LeaderScan {
    /// Extends the last span to the world's step, or begins another.
    fn look(&mut self) {
        let (world, former) = (&self.world, self.leader.take());
        for node in (0..world.config().nodes).map(NodeId).filter(|node| leads(world, *node)) {
            let view = world.node_view(node);
            if self.leader.is_none_or(|(_, period, _)| view.period > period) {
                self.leader = Some((node, view.period, view.role));
            }
        }
        let Some((node, period, role)) = self.leader else { return };
        let (activity, step) = (world.node_card(node).activity, world.step());
        match self.found.spans.last_mut() {
            Some(span) if former == self.leader => {
                span.to = step;
                if span.role != activity {
                    span.role = role.to_owned();
                }
            }
            _ => {
                let role = if activity.is_empty() { role.to_owned() } else { activity };
                let span =
                    LeaderSpan { node: node.to_string(), role, period, from: step, to: step };
                self.found.spans.push(span);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::action::ActionKind;

    /// Node, period and steps of each span, and the number of calls that it took.
    fn spans(session: &mut Session, until: u64) -> (Vec<(String, u64, u64, u64)>, usize) {
        let calls = (1..).find(|_| session.leader_spans(until).is_complete).unwrap();
        let facts = |span: &LeaderSpan| (span.node.clone(), span.period, span.from, span.to);
        (session.leader_spans(until).spans.iter().map(facts).collect(), calls)
    }

    const TWO_TERMS: &str = "protocol raft\nnodes 3\npace by-hand\nwithout pre-vote leader-stickiness\n\
                             timeout n1 election\ndeliver n1->n2\n\
                             deliver n2->n1\ndrop n1->n3 RequestVote\ntimeout n2 election\ndeliver n2->n3\n\
                             deliver n3->n2\ncrash n2\n";

    #[test]
    fn the_running_leader_of_the_latest_period_counts() {
        let mut session = Session::from_text(TWO_TERMS).unwrap();
        let span = |node: &str, period, from, to| (node.to_owned(), period, from, to);
        let all = [span("n1", 1, 3, 6), span("n2", 2, 7, 7), span("n1", 1, 8, 8)];
        assert_eq!(spans(&mut session, u64::MAX).0, all);
        assert_eq!(session.leader_spans(8).spans[0].role, "leads");
        assert_eq!(spans(&mut session, 4).0, [span("n1", 1, 3, 4)], "a lesson hides the rest");
        session.timeline.seek(BranchId(0), 4);
        session.timeline.act_now(ActionKind::Crash(NodeId(0))).unwrap();
        assert_eq!(spans(&mut session, u64::MAX).0, [span("n1", 1, 3, 4)], "another branch");
    }

    #[test]
    fn a_long_run_takes_several_calls_and_is_known_to_its_end() {
        let mut session = Session::from_text("protocol raft\nnodes 3\nstep 7001\n").unwrap();
        let (found, calls) = spans(&mut session, u64::MAX);
        assert!(calls > 1);
        assert_eq!((found.len(), found[0].3), (1, 7001));
    }
}
