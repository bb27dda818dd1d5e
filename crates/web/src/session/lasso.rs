//! A liveness counterexample: a prefix, and a loop that repeats for ever.

use serde::Serialize;

use super::{ANSWER_WORK_MAX, Session};
use consensus_playground::protocols::python::blamed_in;
use stdx::meter::Meter;

/// The loop of a liveness counterexample on the current branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Lasso {
    /// The step at which the loop begins.
    pub start: u64,
    /// The step at which the state is the same as at `start` again. Equal to `start` if the run ends in a
    /// state with no possible action.
    pub end: u64,
    /// The function name of the violated liveness property; empty if none is violated.
    pub property: String,
    /// The docstring of the violated property, on one line.
    pub text: String,
    /// The nodes at which the property does not hold.
    pub blamed: Vec<u16>,
}

impl Session {
    /// The loop of a liveness counterexample; `None` if the scenario has no loop or the current branch
    /// departs from it.
    pub(crate) fn lasso(&self) -> Option<Lasso> {
        let (timeline, branch) = (&self.timeline, self.timeline.cursor().branch);
        let (start, end) = timeline.loop_of(branch)?;
        let goal = timeline.failing_goal(start, end);
        let property = goal.map(|goal| format!("eventually_{}", goal.name)).unwrap_or_default();
        let words = goal.and_then(|goal| goal.about.as_deref()).unwrap_or_default();
        let text = words.split_whitespace().collect::<Vec<_>>().join(" ");
        let first = timeline.world_at(branch, start);
        let _meter = Meter::start(ANSWER_WORK_MAX);
        let reason = goal.and_then(|goal| first.reason_against(goal)).unwrap_or_default();
        Some(Lasso { start, end, property, text, blamed: blamed_in(reason.as_str()) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "memory(on=False)\ndef action_flip():\n    my.on = not my.on\n\
        def eventually_once(everyone):\n    return everyone[0].on\n\
        def eventually_always_on(everyone):\n    return everyone[0].on\n";

    fn flipping(times: usize) -> Session {
        let steps = "action n1 flip\n".repeat(times);
        let text =
            format!("protocol written\nnodes 1\npace by-hand\nloop\n{steps}program\n{SOURCE}");
        Session::from_text(&text).unwrap()
    }

    #[test]
    fn a_loop_is_claimed_only_of_the_run_that_returns_to_its_start() {
        let mut session = flipping(2);
        let Lasso { start, end, property, blamed, .. } = session.lasso().unwrap();
        assert_eq!(blamed, [0]);
        assert_eq!((start, end, &*property), (1, 3, "eventually_always_on"));
        assert_eq!(flipping(1).lasso(), None);
        let edited = format!("{SOURCE}def action_stop():\n    pass\n");
        assert_eq!(session.rewritten(&edited).unwrap().lasso(), None);
        session.choose(0, 0).unwrap();
        assert_eq!(session.lasso(), None);
    }
}
