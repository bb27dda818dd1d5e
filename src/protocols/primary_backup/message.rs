//! Messages between nodes: three that copy the state from the primary to its backups,
//! by which servers and view service agree on who they are, and two by which a successor is found.

use std::sync::Arc;

use super::history::{History, Update};
use super::state::{Held, Round, View};
use crate::model::ids::NodeSet;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::added::Added;
use stdx::worded;

/// A message between nodes.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A server to the view service: "I am alive, and in this view."
    Ping {
        /// The view it is in.
        view: u64,
        /// True if it acknowledges the view as its primary.
        acknowledged: bool,
        /// True if its disk was lost, so that nobody may count on it in a view.
        is_new: Added<bool, 0>,
    },
    /// The view service to a server: the present view.
    View {
        /// The view.
        view: View,
        /// True if the receiver had lost its disk, and nobody counts any more on what was there.
        is_free: Added<bool, 0>,
    },
    /// A primary to a backup: the whole state.
    Initialise {
        /// The primary's view.
        view: View,
        /// The state.
        state: History,
        /// The primary's round of questions.
        round: Round,
    },
    /// A primary to a backup: updates that it has executed, or none, to ask whether the backup is
    /// still in its view.
    Notify {
        /// The primary's view.
        view: u64,
        /// The place just before the first update.
        after: u64,
        /// The updates.
        updates: Vec<Arc<Update>>,
        /// The primary's round of questions.
        round: Round,
    },
    /// A backup to its primary: what it holds.
    Acknowledge {
        /// The view of the message answered.
        view: u64,
        /// The last place that it holds.
        place: u64,
        /// The round answered.
        round: Round,
    },
    /// The view service looks for a successor: "what do you hold?"
    Inquire {
        /// The present view.
        view: u64,
    },
    /// A server to the view service: the answer.
    Report {
        /// The view of the question.
        view: u64,
        /// Its content.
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
    /// The view that the message is of.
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

    /// An index into [`KINDS`].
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

    /// The message in words.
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
                    (true, _) => "new disk".to_owned(),
                    (false, true) => worded!("ping, view {0} ✓", view),
                    (false, false) => "ping".to_owned(),
                };
                MessageLabel { short, fields }
            }
            Message::View { view, .. } => {
                MessageLabel { short: worded!("view {0}", view.number), fields: view_fields(view) }
            }
            Message::Initialise { view, state, .. } => {
                let mut fields = view_fields(view);
                fields.push(Field::new("updates in the state", state.last()));
                MessageLabel { short: worded!("state {0}", state.last()), fields }
            }
            Message::Notify { view, after, updates, .. } => {
                let short = match &updates[..] {
                    [] => "still?".to_owned(),
                    [update] => update.change.brief(),
                    _ => worded!("index {0}–{1}", after + 1, after + updates.len() as u64),
                };
                let mut fields = vec![Field::new("view", view), Field::new("after index", after)];
                fields.extend((after + 1..).zip(updates).map(|(place, update)| {
                    Field::new(worded!("update {0}", place), &update.change)
                }));
                MessageLabel { short, fields }
            }
            Message::Acknowledge { view, place, .. } => MessageLabel {
                short: worded!("has {0}", place),
                fields: vec![Field::new("view", view), Field::new("holds up to index", place)],
            },
            Message::Inquire { view } => MessageLabel {
                short: "has what?".to_owned(),
                fields: vec![Field::new("view", view)],
            },
            Message::Report { view, held } => MessageLabel {
                short: worded!("has {0}", held.place),
                fields: vec![
                    Field::new("view", view),
                    Field::new("acknowledged view", held.acknowledged),
                    Field::new("holds up to index", held.place),
                ],
            },
        }
    }
}

/// A view in words.
pub fn view_fields(view: &View) -> Vec<Field> {
    let primary = view.primary.map_or("nobody".to_owned(), |primary| primary.to_string());
    vec![
        Field::new("view", view.number),
        Field::new("primary", primary),
        Field::new("backups", names(view.backups)),
    ]
}

/// Nodes by name.
pub fn names(nodes: NodeSet) -> String {
    if nodes.is_empty() { "none".to_owned() } else { nodes.to_string() }
}
