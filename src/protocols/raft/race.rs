//! The panel that compares the nodes' election timers, in the figure of a scenario without data.

use super::state::Role;
use super::{ELECTION, Node, Raft};
use crate::model::ids::NodeId;
use crate::model::picture::{Race, Timer, TimerMark};
use crate::protocol::observation::Observation;
use stdx::phrase;

type Seen<'a> = Observation<'a, Raft>;

/// The panel that compares the nodes' election timers: as they stood when the latest election began, or else
/// as they are now.
pub fn race(seen: &Seen<'_>) -> Race {
    let (least, most) = (seen.settings()[0], seen.settings()[1]);
    let note = phrase!("Timeouts are random: {0} to {1} ms.", least, most);
    let mut race = Race { name: "Election timers".into(), note, ..Race::default() };
    // If the node that timed out first has crashed since, show the current timers instead.
    let Some((start, expiry, winner)) =
        first_timeout(seen).filter(|(_, expiry, id)| !seen.has_crashed_since(*id, expiry))
    else {
        return Race { timers: timers(seen), ..race };
    };
    // If another node was already a candidate, the winner's timer was not the first to expire.
    let is_rival = |id| {
        id != winner && start.node(id).is_some_and(|it| matches!(it.role, Role::Candidate { .. }))
    };
    if !start.ids().any(is_rival) {
        race.name = phrase!("Why {0}? Its timer ran out first.", winner);
    }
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
            None => (0, 0, "crashed".into()),
        };
        Timer { armed_ms, due_ms, text, ..Timer::default() }
    };
    seen.ids().map(timer).collect()
}
