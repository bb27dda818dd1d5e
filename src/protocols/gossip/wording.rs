//! The sentences that describe a step of the gossip protocol to the user.

use super::state::{Items, Version};
use super::{Gossip, Message, Node, RUMOR, rules};
use crate::model::operation::Text;
use crate::protocol::wording::{Event, NodeStep, Wording, does, ignores, listed, quoted};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<Gossip>() else {
        let (was, is) = step.disks::<Gossip>();
        return (was.items == is.items && !is.items.is_empty()).then(keeps_copies);
    };
    let removed = old.disk.items.keys().find(|key| !new.disk.items.contains_key(*key));
    Some(match (step.event::<Gossip>(), removed) {
        (Event::Request(request), _) if request.operation.is_read() => local_read(),
        (Event::Request(_), _) => write(new).map_or_else(repeated_request, does),
        (Event::Message(_, message), _) => on_message(step, old, new, message),
        (_, Some(key)) => does(phrase!("drops the expired death certificate of {0}", key)),
        _ if step.is_silent() => does(phrase!("has nothing to send")).routine().without_rules(),
        (Event::Timer(RUMOR), _) => does(phrase!("spreads its rumor")).routine().without_rules(),
        _ => does(phrase!("gossips at random")).routine().without_rules(),
    })
}

fn write(node: &Node) -> Option<Phrase> {
    let written = node.written.as_ref()?;
    Some(match node.disk.items.get(&written.key) {
        None => phrase!("removes {0} without a death certificate", written.key),
        Some(own) if own.stamp == written.stamp => {
            phrase!("stores {0} with timestamp {1}", item(&written.key, own), own.stamp)
        }
        Some(own) => phrase!("discards the write because of its stored timestamp {0}", own.stamp),
    })
}

fn item(key: &Text, version: &Version) -> Phrase {
    match version.value() {
        Some(value) => quoted(format!("{key} = {value}")),
        None => phrase!("the deletion of {0}", key),
    }
}

fn on_message(step: &NodeStep<'_>, old: &Node, new: &Node, message: &Message) -> Wording {
    match message {
        Message::Items { items, .. } | Message::Rumor { items } => {
            let wording = merged(&old.disk.items, &new.disk.items, items);
            let differs =
                |(key, own): (&Text, &Version)| items.get(key).is_some_and(|it| it != own);
            let wins_tie = |(key, own): (&Text, &Version)| {
                items
                    .get(key)
                    .is_some_and(|it| it.stamp.time == own.stamp.time && it.stamp < own.stamp)
            };
            let keeps_winner =
                old.disk.items == new.disk.items && old.disk.items.iter().any(wins_tie);
            match old.disk.items.iter().any(differs) {
                true if keeps_winner || step.applied(rules::TIE_BROKEN_BY_NODE) => {
                    wording.citing(rules::TIE_BROKEN_BY_NODE)
                }
                true => wording.citing(rules::NEWER_VERSION_WINS),
                false => wording.without_rules(),
            }
        }
        Message::Pull { .. } if step.is_silent() => ignores(phrase!("it has nothing to send")),
        Message::Pull { .. } => uneventful(),
        Message::Compare { hashes, .. } => {
            let is_same =
                |(index, hash): &(u8, u64)| new.tree.get(usize::from(*index)) == Some(hash);
            match hashes.iter().all(is_same) {
                true => does(phrase!("finds that the hashes match its own")).routine(),
                false => does(phrase!("finds a hash that differs from its own")),
            }
        }
        Message::RumorReply { .. } => {
            match old.hot.keys().find(|key| !new.hot.contains_key(*key)) {
                Some(key) => does(phrase!("stops spreading the rumor about {0}", key)),
                None if old.hot == new.hot => ignores(phrase!("it no longer spreads this rumor")),
                None => does(phrase!("counts one more node that knew the rumor")).routine(),
            }
        }
    }
}

fn merged(old: &Items, new: &Items, received: &Items) -> Wording {
    let news: Vec<_> =
        new.iter().filter(|(key, version)| old.get(*key) != Some(*version)).collect();
    let newer =
        new.iter().find(|(key, own)| received.get(*key).is_some_and(|it| it.stamp < own.stamp));
    let wins_tie = |key: &Text, winner: &Version, losers: &Items| {
        losers
            .get(key)
            .is_some_and(|it| it.stamp.time == winner.stamp.time && it.stamp < winner.stamp)
    };
    match (&news[..], newer) {
        ([], Some((key, own))) if wins_tie(key, own, received) => {
            does(phrase!("keeps {0}, whose writer’s higher id breaks the tie", item(key, own)))
        }
        ([(key, version)], _) if wins_tie(key, version, old) => {
            does(phrase!("adopts {0}, whose writer’s higher id breaks the tie", item(key, version)))
        }
        ([], Some((key, own))) => {
            does(phrase!("keeps {0}, which has the higher timestamp", item(key, own)))
        }
        ([], None) => does(phrase!("stores nothing new")).routine(),
        ([(key, version)], _) if old.get(*key).is_some_and(|it| it.value() == version.value()) => {
            does(phrase!(
                "adopts the higher timestamp {0} for {1}",
                version.stamp,
                item(key, version)
            ))
        }
        ([(key, version)], _) => does(phrase!("adopts {0}", item(key, version))),
        _ => does(phrase!(
            "adopts the received versions of {0}",
            listed(news.iter().map(|(key, _)| key))
        )),
    }
}
