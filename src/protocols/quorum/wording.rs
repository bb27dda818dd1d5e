//! The sentences that describe a step of a quorum node.

use super::ring::Sizes;
use super::state::{Operation, Phase};
use super::version::{Version, has_all};
use super::{HAND_OFF, Message, Node, Quorum, REAP, rules};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::wording::{Event, NodeStep, Wording, does, listed, quoted};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<Quorum>() else {
        let (was, is) = step.disks::<Quorum>();
        return (was.data == is.data && !is.data.is_empty()).then(keeps_copies);
    };
    Some(match step.event::<Quorum>() {
        Event::Request(_) if new.begun > old.begun => progress(step, None, new, new.begun),
        Event::Request(request) => {
            redirection(step, phrase!("it is not a replica of {0}", request.operation.key()))
                .unwrap_or_else(request_in_progress)
        }
        Event::Message(from, message) => on_message(step, old, new, from, message),
        Event::Timer(HAND_OFF) if !step.is_silent() => {
            does(phrase!("tries to hand off its hints")).routine()
        }
        Event::Timer(REAP) => {
            let key = old.disk.data.keys().find(|key| held(old, key) != held(new, key))?;
            does(phrase!("drops the tombstone of {0}", key))
        }
        _ if step.sent::<Quorum>().any(|it| matches!(it, Message::Hint { .. })) => {
            does(phrase!("turns to a stand-in"))
        }
        _ => {
            match new.disk.hints.iter().find(|(key, hint)| old.disk.hints.get(*key) != Some(*hint))
            {
                Some(((home, _), _)) => does(phrase!("keeps the write as a hint for {0}", home)),
                None if step.is_silent() && new.operations.len() < old.operations.len() => {
                    does(phrase!("stops waiting for the remaining replicas")).routine()
                }
                None => retry(step, new),
            }
        }
    })
}

/// Describes a retransmission. With strict quorums, it also notes the quorum that the oldest operation
/// awaits.
fn retry(step: &NodeStep<'_>, node: &Node) -> Wording {
    let (wording, settings) = (retransmission(step), step.after.settings());
    let sizes = Sizes::of(step.after.node_count(), settings);
    let is_strict = settings[usize::from(rules::QUORUM)] == 0;
    let Some(operation) = node.operations.first().filter(|_| is_strict) else { return wording };
    let replicas = sizes.homes(operation.request.operation.key()).into_iter().collect();
    match operation.phase {
        Phase::Reading(_) => wording.awaiting(sizes.r, replicas),
        Phase::Writing { is_answered: false, .. } => wording.awaiting(sizes.w, replicas),
        _ => wording,
    }
}

fn on_message(
    step: &NodeStep<'_>,
    old: &Node,
    new: &Node,
    from: NodeId,
    message: &Message,
) -> Wording {
    match message {
        Message::Read { .. } => local_read(),
        Message::Write { key, version, .. } => {
            does(stored(held(old, key), held(new, key), std::slice::from_ref(version)))
        }
        Message::Repair { key, versions }
        | Message::HandOff { key, versions }
        | Message::WriteBack { key, versions, .. } => {
            does(stored(held(old, key), held(new, key), versions))
        }
        Message::Hint { .. } if old.disk.hints == new.disk.hints => uneventful(),
        Message::Hint { home, .. } => does(phrase!("keeps the write as a hint for {0}", home)),
        Message::HandOffReply { .. } if old.disk.hints == new.disk.hints => late_answer(),
        Message::HandOffReply { .. } => does(phrase!("drops the hint that {0} now has", from)),
        Message::ReadReply { round, .. } | Message::WriteReply { round, .. } => {
            match old.operations.iter().find(|it| it.round == *round) {
                Some(operation) => progress(step, Some(operation), new, operation.number),
                None => late_answer(),
            }
        }
    }
}

fn held<'a>(node: &'a Node, key: &Text) -> &'a [Version] {
    node.disk.data.get(key).map_or(&[], |versions| versions)
}

fn values(versions: &[Version]) -> Phrase {
    listed(
        versions.iter().map(|it| it.value.as_ref().map_or_else(|| phrase!("a tombstone"), quoted)),
    )
}

fn stored(old: &[Version], new: &[Version], received: &[Version]) -> Phrase {
    match (old, new) {
        (_, []) => phrase!("keeps no trace of the key"),
        _ if old == new && received.iter().all(|it| old.contains(it)) => {
            phrase!("already has this version")
        }
        _ if old == new => phrase!("keeps {0}, which this version does not supersede", values(new)),
        (_, [_, _, ..]) => phrase!("keeps {0} as siblings", values(new)),
        ([], _) => phrase!("stores {0}", values(new)),
        _ if values(old) == values(new) => phrase!("stores another version of {0}", values(new)),
        _ => phrase!("replaces {0} with {1}", values(old), values(new)),
    }
}

/// Describes the state of operation `number` after the step.
fn progress(step: &NodeStep<'_>, before: Option<&Operation>, node: &Node, number: u32) -> Wording {
    let sizes = Sizes::of(step.after.node_count(), step.after.settings());
    let repairs = step.sent::<Quorum>().any(|it| matches!(it, Message::Repair { .. }));
    let was_writing = before.is_some_and(|it| matches!(it.phase, Phase::Writing { .. }));
    if let Some(made) = node.made.as_ref().filter(|it| it.number == number && !was_writing) {
        let value = values(std::slice::from_ref(&made.version));
        return does(phrase!("writes {0} as version {1}", value, made.version.stamp));
    }
    let phase = node.operations.iter().find(|it| it.number == number).map(|it| &it.phase);
    does(match (phase, node.answered.as_ref().filter(|_| !step.replies.is_empty())) {
        _ if repairs => phrase!("finds a stale replica"),
        (_, Some(_)) if was_writing && !step.missed(rules::WAIT_FOR_W) => {
            return does(phrase!("has its write quorum of {0}", sizes.w)).citing(rules::WAIT_FOR_W);
        }
        (_, Some(answered)) => phrase!("completes {0}", quoted(&answered.request.operation)),
        (Some(Phase::Reading(_)), _)
            if before.is_none() && step.applied(rules::PUT_READS_FIRST) =>
        {
            phrase!("must first learn which versions to replace")
        }
        (Some(Phase::Reading(_)), _) if before.is_none() => {
            phrase!("first reads from {0} of the replicas", sizes.r)
        }
        (Some(Phase::Reading(replies)), _) => {
            counted(replies.len() as u32, sizes.r, phrase!("answers"))
        }
        (Some(Phase::Writing { holders, is_answered: false, .. }), _) => {
            counted(holders.len() as u32, sizes.w, phrase!("copies"))
        }
        (Some(Phase::WritingBack { found, replies }), _) => {
            let current = replies.iter().filter(|(_, versions)| has_all(versions, found)).count();
            counted(current as u32, sizes.r, phrase!("up-to-date copies"))
        }
        _ if step.disks::<Quorum>().0.data != node.disk.data => {
            phrase!("repairs its own stale copy")
        }
        _ => return does(phrase!("has already answered the client")).routine(),
    })
}
