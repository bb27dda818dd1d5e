//! The panel that compares the nodes' election timers, in the figure of a scenario without data.

use std::mem::discriminant;

use super::figure::is_just_elected;
use super::state::Role;
use super::{ELECTION, Node, Raft};
use crate::model::ids::NodeId;
use crate::model::picture::{Race, Timer, TimerMark};
use crate::protocol::observation::Observation;
use stdx::{Phrase, phrase};

type Seen<'a> = Observation<'a, Raft>;

/// The panel that compares the nodes' election timers. While an election is under way, it shows them as they
/// stood at its start, under a heading that says so.
pub fn race(seen: &Seen<'_>) -> Race {
    let (least, most) = (seen.settings()[0], seen.settings()[1]);
    let note = phrase!("Timeouts are random: {0} to {1} ms.", least, most);
    let mut race = Race { name: "Election timers".into(), note, ..Race::default() };
    let Some((start, expiry, winner)) =
        first_timeout(seen).filter(|(start, _, winner)| still_explains(seen, start, *winner))
    else {
        return Race { timers: timers(seen), ..race };
    };
    race.name = phrase!("Why {0}? Its timer ran out first.", winner);
    (race.frozen_ms, race.timers) = (Some(expiry.now_ms()), timers(&start));
    let own = &mut race.timers[winner.index()];
    (own.is_winner, own.note) = (true, "ran out".into());
    let vote = (Some(winner), start.disk(winner).term + 1);
    for (before, after, id) in seen.changes().take(seen.steps_since(&expiry)) {
        let has_voted = |step: &Seen<'_>| (step.disk(id).voted_for, step.disk(id).term) == vote;
        let ms = after.now_ms();
        if has_voted(&after)
            && !has_voted(&before)
            && after.timer(id, ELECTION).is_some_and(|(armed_ms, _)| armed_ms == ms)
            && race.timers[id.index()].due_ms > ms
        {
            let text = phrase!("votes for {0} and restarts its timer", winner);
            race.marks.push(TimerMark { node: id.0, ms, text });
        }
    }
    race
}

/// True if the winner's election is still under way, and no other node has had or has taken a part that the
/// timers at its `start` would misstate.
fn still_explains(seen: &Seen<'_>, start: &Seen<'_>, winner: NodeId) -> bool {
    let role = |step: &Seen<'_>, id| step.node(id).map(|node| discriminant(&node.role));
    let is_asking = |step: &Seen<'_>, id| {
        let is =
            |node: &Node| matches!(node.role, Role::Candidate { .. } | Role::PreCandidate { .. });
        step.node(id).is_some_and(is)
    };
    let is_bystander = |id| role(start, id) == role(seen, id) && !is_asking(start, id);
    (is_asking(seen, winner) || is_just_elected(seen, winner))
        && !seen.has_crashed_since(winner, start)
        && seen.ids().all(|id| id == winner || is_bystander(id))
}

/// Finds the timeout that began the latest election or its pre-vote. Returns the states before and after that
/// timeout, and the node whose timer expired.
fn first_timeout<'a>(seen: &Seen<'a>) -> Option<(Seen<'a>, Seen<'a>, NodeId)> {
    let is_asking = |step: &Seen<'_>, id| {
        step.node(id).is_some_and(|node| matches!(node.role, Role::PreCandidate { .. }))
    };
    // Set once the backward search has found the candidate, to look for the start of its pre-vote.
    let mut candidate = None;
    for (before, after, id) in seen.changes() {
        let (disk, timer) = (after.disk(id), before.timer(id, ELECTION));
        let has_expired = timer.is_some_and(|(_, due_ms)| due_ms == after.now_ms());
        // Of several candidates in one term, look only at the first to enter that term.
        if disk.voted_for == Some(id) && before.ids().all(|it| before.disk(it).term < disk.term) {
            if candidate.is_some() {
                return None;
            } else if has_expired {
                return Some((before, after, id));
            }
            candidate = is_asking(&before, id).then_some(id);
        } else if has_expired && is_asking(&after, id) && after.timer(id, ELECTION) != timer {
            let is_first = before.ids().all(|other| other == id || !is_asking(&before, other));
            if candidate.map_or(is_first && is_asking(seen, id), |it| it == id) {
                return is_first.then_some((before, after, id));
            }
        }
    }
    None
}

fn timers(seen: &Seen<'_>) -> Vec<Timer> {
    let timer = |id| {
        let (armed_ms, due_ms, text) = match seen.timer(id, ELECTION) {
            _ if seen.node(id).is_some_and(Node::is_leader) => (0, 0, "leader".into()),
            Some((armed_ms, due_ms)) => (armed_ms, due_ms, phrase!("{0} ms", due_ms - armed_ms)),
            None if seen.node(id).is_none() => (0, 0, "crashed".into()),
            None => (0, 0, Phrase::default()),
        };
        Timer { armed_ms, due_ms, text, ..Timer::default() }
    };
    seen.ids().map(timer).collect()
}
