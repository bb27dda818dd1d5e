//! The clauses for the messages that a node has sent in a step.

use super::{Transition, label};
use crate::model::ids::{Endpoint, NodeId};
use crate::protocol::wording::listed;
use stdx::{Phrase, Say, phrase};

/// The receivers of the messages with one label.
struct Group {
    label: Phrase,
    receivers: Vec<Endpoint>,
}

/// With `is_brief`, the receivers of messages with different labels are not named.
pub(super) fn clauses(transition: Transition<'_>, node: NodeId, is_brief: bool) -> Vec<Phrase> {
    let Transition { before, action, after } = transition;
    let is_reply =
        |kind: u8| before.descriptor().messages.get(usize::from(kind)).is_some_and(|it| it.reply);
    let received = action.message().and_then(|id| before.message(id));
    // A message that follows a reply is a new request, not a reply in turn.
    let sender = received.filter(|it| !is_reply(it.kind)).map(|it| it.from);
    let to = |receivers: &[Endpoint]| names(receivers, node, after.config().nodes);
    let mut clauses = Vec::new();
    clauses.extend(match &groups(transition, true)[..] {
        [] => None,
        [only] if only.receivers == sender.as_slice() => Some(phrase!("replies {0}", only.label)),
        [only] => Some(phrase!("sends {0} to {1}", only.label, to(&only.receivers))),
        [one, other] if !is_brief && one.receivers == other.receivers => Some(phrase!(
            "sends {0} to {1}",
            listed([one.label.clone(), other.label.clone()]),
            to(&one.receivers)
        )),
        [one, other] if !is_brief => {
            let (first, second) = (to(&one.receivers), to(&other.receivers));
            Some(phrase!("sends {0} to {1}, {2} to {3}", one.label, first, other.label, second))
        }
        [one, other] => Some(phrase!("sends {0} and {1}", one.label, other.label)),
        [one, other, last] if !is_brief => {
            Some(phrase!("sends {0}, {1} and {2}", one.label, other.label, last.label))
        }
        [first, .., last] => Some(phrase!("sends {0}, {1} and more", first.label, last.label)),
    });
    clauses.extend(match &groups(transition, false)[..] {
        [] => None,
        [only] => Some(phrase!("answers {0} with {1}", listed(&only.receivers), only.label)),
        several => Some(phrase!("sends answers to {0}", listed(all_receivers(several)))),
    });
    if !after.newly_withheld(before, node).is_empty() {
        clauses.push(phrase!("waits for its disk before sending"));
    }
    if after.last().overflow > 0 {
        clauses.push(phrase!("finds the network full"));
    }
    clauses
}

fn groups(Transition { after, .. }: Transition<'_>, to_nodes: bool) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    let sent = after.last().sent.iter().filter_map(|id| after.envelope(*id));
    for message in sent.filter(|it| it.to.node().is_some() == to_nodes) {
        let label = label(after, message.id);
        match groups.iter_mut().find(|group| group.label == label) {
            Some(group) => insert(&mut group.receivers, message.to),
            None => groups.push(Group { label, receivers: vec![message.to] }),
        }
    }
    groups
}

fn insert(sorted: &mut Vec<Endpoint>, receiver: Endpoint) {
    if let Err(index) = sorted.binary_search_by_key(&receiver.code(), |it| it.code()) {
        sorted.insert(index, receiver);
    }
}

fn all_receivers(groups: &[Group]) -> Vec<Endpoint> {
    let mut all = Vec::new();
    for receiver in groups.iter().flat_map(|group| &group.receivers) {
        insert(&mut all, *receiver);
    }
    all
}

fn names(receivers: &[Endpoint], sender: NodeId, nodes: u16) -> Phrase {
    let own = Endpoint::Node(sender);
    match usize::from(nodes) - receivers.len() {
        0 if receivers.len() > 2 => phrase!("all nodes"),
        1 if receivers.len() > 2 && !receivers.contains(&own) => phrase!("all others"),
        _ => listed(
            receivers.iter().map(|it| if *it == own { phrase!("itself") } else { it.said() }),
        ),
    }
}
