//! Links between nodes that lose only a suffix, as TCP connections do: `cluster(ordered="stream")`.
//!
//! A loss breaks the connection. Earlier messages may still arrive. Later ones are *severed*: they stay in
//! flight to be seen, and can only be dropped. A restart of either end or a heal reopens the connection.

use super::{Config, Envelope, Refusal, World};
use crate::model::action::ActionKind;
use crate::model::ids::{MessageId, NodeId};

/// A sender and a receiver.
pub(crate) type Link = (NodeId, NodeId);

/// The broken connections, sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct BrokenLinks(Vec<Link>);

impl BrokenLinks {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = Link> {
        self.0.iter().copied()
    }

    /// True if a message would be lost if it were sent now.
    pub fn lose(&self, message: &Envelope) -> bool {
        self.0.iter().any(|link| message.link() == Some(*link))
    }

    pub fn insert(&mut self, link: Link) {
        if let Err(index) = self.0.binary_search(&link) {
            self.0.insert(index, link);
        }
    }

    /// Removes the connections that an action reopens.
    pub fn reopen(&mut self, action: &ActionKind) {
        self.0.retain(|&(sender, receiver)| match action {
            ActionKind::Restart(node) => ![sender, receiver].contains(node),
            ActionKind::Heal { from, to } => !(from.contains(sender) && to.contains(receiver)),
            other => !matches!(other, ActionKind::HealAll),
        });
    }
}

impl Envelope {
    pub fn link(&self) -> Option<Link> {
        self.from.node().zip(self.to.node())
    }
}

impl Config {
    pub(crate) fn has_streams(&self) -> bool {
        self.design().is_some_and(|design| design.is_stream())
    }

    /// The link of a message, if that is a stream.
    pub(crate) fn stream_of(&self, message: &Envelope) -> Option<Link> {
        message.link().filter(|_| self.has_streams() && self.is_ordered(message))
    }
}

impl World {
    pub(crate) fn broken_links(&self) -> &BrokenLinks {
        &self.broken_links
    }

    /// Forgets the broken connections and removes their severed messages, because a search tracks them
    /// itself.
    pub(crate) fn forget_broken_links(&mut self) {
        self.broken_links = BrokenLinks::default();
        for message in self.severed_messages() {
            self.network.remove(message);
        }
    }

    pub(crate) fn severed_messages(&self) -> Vec<MessageId> {
        self.envelopes().filter(|it| it.is_severed).map(|it| it.id).collect()
    }

    /// The later messages in the stream of a message, oldest first.
    pub(crate) fn behind<'a>(
        &'a self,
        message: &'a Envelope,
    ) -> impl Iterator<Item = &'a Envelope> {
        self.config.stream_of(message).into_iter().flat_map(move |link| {
            self.envelopes().filter(move |it| it.id > message.id && it.link() == Some(link))
        })
    }

    /// Severs a new message if its connection is broken, or breaks now because chance loses the message.
    pub(super) fn enter_stream(&mut self, message: &mut Envelope) {
        if let Some(link) = self.config.stream_of(message)
            && (message.lost || self.broken_links.lose(message))
        {
            self.broken_links.insert(link);
            (message.lost, message.is_severed) = (true, true);
        }
    }

    pub(super) fn drop_message(&mut self, id: MessageId) {
        let Some(message) = self.network.remove(id).filter(|it| !it.is_severed) else { return };
        let Some(link) = self.config.stream_of(&message) else { return };
        // A message that a crash has lost belongs to the connection before the restart.
        if !message.lost {
            self.broken_links.insert(link);
        }
        let suffix = self.behind(&message).filter(|it| it.lost || !message.lost);
        for id in suffix.map(|it| it.id).collect::<Vec<_>>() {
            self.network.sever(id);
        }
    }

    /// Refuses a delivery that would leave a gap in a stream.
    pub(super) fn check_stream(&self, message: &Envelope) -> Result<(), Refusal> {
        let Some(link) = self.config.stream_of(message) else { return Ok(()) };
        let first = self.envelopes().find(|it| it.link() == Some(link) && !it.is_severed);
        first.filter(|it| it.id == message.id).map(drop).ok_or(Refusal::Stream)
    }
}
