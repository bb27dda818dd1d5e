//! Messages between nodes. `Ping` and `View` maintain the view, `Initialise`, `Notify` and `Acknowledge`
//! replicate the primary's state, and `Inquire` and `Report` serve to find a successor.

use std::sync::Arc;

use super::history::{History, Update};
use super::state::{Held, Round, View};
use crate::model::ids::NodeSet;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::added::Added;
use stdx::phrase;

/// A message between nodes.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A server's periodic heartbeat to the view service.
    Ping {
        /// The number of the sender's view.
        view: u64,
        /// True if the sender is that view's primary and all its backups have received the state transfer.
        acknowledged: bool,
        /// True if the sender has lost its disk, and so no longer has the state that its role requires.
        is_new: Added<bool, 0>,
    },
    /// The view service's announcement of the current view.
    View {
        /// The current view.
        view: View,
        /// True if the receiver reported a lost disk and may adopt this view, which does not rely on that
        /// disk.
        is_free: Added<bool, 0>,
    },
    /// The state transfer from a primary to a backup.
    Initialise {
        /// The primary's view.
        view: View,
        /// The primary's whole history.
        state: History,
        /// The primary's latest round number; the backup echoes it to confirm that it is still in the view.
        round: Round,
    },
    /// New updates from a primary to a backup. Without updates, the message only asks the backup to confirm
    /// that it is still in the view.
    Notify {
        /// The number of the primary's view.
        view: u64,
        /// The index just before the first of `updates`.
        after: u64,
        /// Consecutive updates from the primary's history.
        updates: Vec<Arc<Update>>,
        /// The primary's latest round number; the backup echoes it to confirm that it is still in the view.
        round: Round,
    },
    /// A backup's answer to `Initialise` or `Notify`.
    Acknowledge {
        /// The view number of the `Initialise` or `Notify` that this answers.
        view: u64,
        /// The index of the backup's last update.
        place: u64,
        /// The `round` of the answered message, echoed to confirm that the backup is still in the view.
        round: Round,
    },
    /// The view service's request for a server's state, to choose a successor or to recover a lost view.
    Inquire {
        /// The number of the view service's current view; 0 if it has lost its disk.
        view: u64,
    },
    /// A server's answer to `Inquire`.
    Report {
        /// The view number of the `Inquire`.
        view: u64,
        /// How recent the server's state is: its last initialised view, last update index and latest view.
        held: Held,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Ping", tone: Tone::Control, reply: false },
    MessageKind { name: "View", tone: Tone::Control, reply: true },
    MessageKind { name: "Initialise", tone: Tone::Vote, reply: false },
    MessageKind { name: "Notify", tone: Tone::Append, reply: false },
    MessageKind { name: "Acknowledge", tone: Tone::Append, reply: true },
    MessageKind { name: "Inquire", tone: Tone::Control, reply: false },
    MessageKind { name: "Report", tone: Tone::Control, reply: true },
];

impl Message {
    /// The view number that the message carries.
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::Ping { view, .. }
            | Message::Notify { view, .. }
            | Message::Acknowledge { view, .. }
            | Message::Inquire { view }
            | Message::Report { view, .. } => *view,
            Message::View { view, .. } | Message::Initialise { view, .. } => view.number,
        }
    }

    /// The index of this message's variant in [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Ping { .. } => 0,
            Message::View { .. } => 1,
            Message::Initialise { .. } => 2,
            Message::Notify { .. } => 3,
            Message::Acknowledge { .. } => 4,
            Message::Inquire { .. } => 5,
            Message::Report { .. } => 6,
        }
    }

    /// The text on the message's arrow, and the name-value pairs shown as its details.
    pub fn label(&self) -> MessageLabel {
        match self {
            Message::Ping { view, acknowledged, is_new } => {
                let mut fields = vec![
                    Field::new("view", view),
                    Field::new("acknowledges it", if *acknowledged { "yes" } else { "no" }),
                ];
                if is_new.0 {
                    fields.push(Field::new("disk", "new"));
                }
                let short = match (is_new.0, acknowledged) {
                    (true, _) => "new disk".into(),
                    (false, true) => phrase!("ping, view {0} ✓", view),
                    (false, false) => "ping".into(),
                };
                MessageLabel { short, fields }
            }
            Message::View { view, .. } => {
                MessageLabel { short: phrase!("view {0}", view.number), fields: view_fields(view) }
            }
            Message::Initialise { view, state, .. } => {
                let mut fields = view_fields(view);
                fields.push(Field::new("updates in the state", state.last()));
                MessageLabel { short: phrase!("state {0}", state.last()), fields }
            }
            Message::Notify { view, after, updates, .. } => {
                let short = match &updates[..] {
                    [] => "still?".into(),
                    [update] => update.change.brief(),
                    _ => phrase!("index {0}–{1}", after + 1, after + updates.len() as u64),
                };
                let mut fields = vec![Field::new("view", view), Field::new("after index", after)];
                fields.extend((after + 1..).zip(updates).map(|(index, update)| {
                    Field::new(phrase!("update {0}", index), &update.change)
                }));
                MessageLabel { short, fields }
            }
            Message::Acknowledge { view, place, .. } => MessageLabel {
                short: phrase!("has {0}", place),
                fields: vec![Field::new("view", view), Field::new("holds up to index", place)],
            },
            Message::Inquire { view } => {
                MessageLabel { short: "has what?".into(), fields: vec![Field::new("view", view)] }
            }
            Message::Report { view, held } => MessageLabel {
                short: phrase!("has {0}", held.place),
                fields: vec![
                    Field::new("view", view),
                    Field::new("acknowledged view", held.acknowledged),
                    Field::new("holds up to index", held.place),
                ],
            },
        }
    }
}

/// A view's number, primary and backups as fields for display.
pub fn view_fields(view: &View) -> Vec<Field> {
    let primary = view.primary.map_or("nobody".to_owned(), |primary| primary.to_string());
    vec![
        Field::new("view", view.number),
        Field::new("primary", primary),
        Field::new("backups", names(view.backups)),
    ]
}

/// Formats a set of nodes, with "none" for the empty set.
pub fn names(nodes: NodeSet) -> String {
    if nodes.is_empty() { "none".to_owned() } else { nodes.to_string() }
}
