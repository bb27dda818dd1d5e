//! Describes what the figure of a cluster shows at one step, without any layout. A `colour` is the number of
//! an epoch (term, ballot or view), or zero for none. A *tile* is the card that represents a node.
//!
//! A protocol describes a [`Picture`]. The session completes it for the page with ids, shorter texts,
//! callouts and default tiles. Fields that are not serialised are inputs to that completion.

/// Derives what all types of a picture need.
macro_rules! picture_types {
    ($($item:item)*) => {$(
        #[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize)]
        #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
        #[serde(rename_all = "camelCase")]
        $item
    )*};
}

mod cell;
mod node;
mod panels;
mod parts;
pub mod shorter;

use super::ids::{Endpoint, NodeId};
use crate::model::text;
pub use cell::*;
pub use node::*;
pub use panels::*;
pub use parts::*;
use stdx::{Phrase, Say};

/// The most nodes that get tiles. The figure of a larger cluster is its summary alone.
pub const TILED_NODES_MAX: u16 = 9;

/// Characters that the user can type but a request cannot contain, each with its substitute.
pub const STAND_INS: [(char, char); 2] = [(' ', '␣'), ('#', '＃')];

/// The placement of a figure's tiles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Arrangement {
    /// Around a circle.
    #[default]
    Circle,
    /// One row for each node, with the logs aligned by index.
    Rows,
    /// In named tiers.
    Tiers,
    /// One behind the other, below the tiles of the first tier.
    Line,
    /// Around a circle, beside a ring or a matrix.
    Panel,
    /// At the heads of the lanes of a space-time diagram.
    Lanes,
    /// One store between the lanes of two transactions.
    Versions,
}

picture_types! {
    /// The figure of a cluster at one step.
    pub struct Picture {
        /// How the tiles are placed. The page overrides this with `sites` or `sessions` once it has loaded
        /// the code for those figures.
        #[cfg_attr(feature = "typescript", ts(type = "Arrangement | \"sites\" | \"sessions\""))]
        pub arrangement: Arrangement,
        /// The names of the tiers, from the top; a name may be empty.
        #[serde(serialize_with = "text::names")]
        pub tiers: Vec<Phrase>,
        /// By node, the name of its fixed role, which the page shows in place of the id. A node without
        /// an entry, or with an empty one, keeps its id.
        #[serde(serialize_with = "text::names")]
        pub names: Vec<Phrase>,
        /// One tile for each node in order, then the tiles of nodes that stand in a second tier.
        pub tiles: Vec<Tile>,
        /// The parts that belong to no single tile.
        pub parts: Vec<Part>,
        /// The style of each kind of message, indexed by kind. Kinds beyond the end have the default style.
        pub kinds: Vec<KindStyle>,
        /// Arrows other than messages in flight, the most important first.
        pub traces: Vec<Trace>,
        /// The messages in flight that differ from the default style.
        pub messages: Vec<MessageStyle>,
        #[serde(skip)]
        pub link_labels: Vec<LinkLabel>,
        /// What the figure adds to each client, indexed by client. Clients beyond the end have the defaults.
        pub clients: Vec<Client>,
        /// The callouts of the present note that still hold, in both languages.
        pub callouts: Vec<Callout>,
        /// The nodes at which this step has violated a property; by default the node that acted.
        pub blamed: Vec<u16>,
        /// The nodes that this step has changed, if it is an action on `everyone`.
        pub changed: Vec<u16>,
        /// True if space is kept for groups, also while there are none.
        pub(crate) has_groups: bool,
        /// True if the run has sites, whose boxes replace the arrangement.
        pub has_sites: bool,
        /// True for a run of SQL, whose figure of sessions replaces the arrangement.
        pub(crate) has_sessions: bool,
        /// True if the protocol is defined by source code.
        pub has_source: bool,
        /// True if the scenario or its source code declares a table of designs.
        pub has_table: bool,
        /// True if the scenario itself declares that table.
        pub is_table: bool,
        /// True if the run was derived from the scenario that declares a table of designs, such as the run
        /// behind one cell of that table.
        pub is_cell: bool,
        /// The cut links from and to clients.
        pub client_cuts: Vec<Link>,
        /// The present state in a sentence.
        pub summary: Phrase,
        /// True if the run has actions, choices, output or a loop, whose controls need a row below the stage.
        pub is_design: bool,
        /// True if the source has declarations, by which it can be checked without options.
        pub is_declared: bool,
        /// The kind of each command that the protocol's source code defines: `action` for a node's own
        /// action, `plain` for a command without an argument, or else `about`.
        pub(crate) commands: Vec<&'static str>,
    }

    /// A text with its shorter alternatives.
    pub struct Label {
        /// The longest text comes first. Empty for no label.
        #[serde(serialize_with = "text::forms")]
        pub texts: Vec<Phrase>,
        pub priority: Priority,
    }

    /// The order in which labels get space. A required label without space moves into the caption.
    #[derive(Copy)]
    pub enum Priority {
        Required,
        #[default]
        Normal,
        Optional,
    }

    /// The card of a node in one of its roles.
    pub struct Tile {
        pub id: String,
        pub node: u16,
        /// The tier that the tile belongs to. The `Line` arrangement draws tier 0 apart from the line, and
        /// `Lanes` sorts the lanes by tier.
        pub tier: u16,
        /// The protocol's text below the name; `None` for the node's activity.
        #[serde(skip)]
        pub activity: Option<Phrase>,
        /// The alternatives for the text below the name, the preferred one first. A protocol gives only
        /// shorter forms of its activity.
        #[serde(serialize_with = "text::names")]
        pub status: Vec<Phrase>,
        pub chip: Chip,
        /// The colour of the node's lane, and the key to the colours of its entries or arcs.
        pub colour: u64,
        /// If set, decides `is_leader`, which otherwise follows from the `Shape` of the node's role.
        #[serde(skip)]
        pub leads: Option<bool>,
        /// True if the node is drawn as a leader. Always false for a crashed node.
        pub is_leader: bool,
        pub is_candidate: bool,
        /// True for a row whose node talks to all others.
        pub is_hub: bool,
        /// True for a role that the node does not play. The node has another tile.
        pub is_unused: bool,
        /// True for a role that never leads, such as a view service beside a primary.
        pub is_aside: bool,
        pub is_byzantine: bool,
        /// The text in which the user can type now.
        pub editor: Option<String>,
        /// The contents of the tile, from top to bottom. Their kinds and capacities stay the same through a
        /// run, so that nodes do not move.
        pub parts: Vec<Part>,
    }

    /// The label in the corner of a tile.
    #[serde(tag = "kind")]
    pub enum Chip {
        #[default]
        None,
        Period { period: u64 },
        Text {
            texts: Vec<Phrase>,
            colour: u64,
        },
    }

    /// How the messages of one kind are drawn.
    pub struct KindStyle {
        /// Chooses the tile of a sender that stands in several tiers.
        pub sender_tier: Option<u16>,
        pub receiver_tier: Option<u16>,
        /// The number of the protocol step, in the picture's `Track`, that messages of this kind belong to.
        pub step: Option<u16>,
        /// True if messages of this kind are of no interest at this step.
        pub is_background: bool,
    }

    /// How one message in flight is drawn.
    pub struct MessageStyle {
        pub id: u32,
        /// Replaces the default label.
        pub label: Option<Label>,
        /// The default label, if it has shorter forms.
        pub text: Phrase,
        pub shorter: Vec<Phrase>,
        pub is_muted: bool,
        /// In the `Rows` arrangement, the index of the single log entry that the message refers to, which
        /// both logs have.
        pub entry: Option<u64>,
    }

    /// An arrow between two endpoints that shows something other than a message in flight, such as a
    /// delivered or lost message.
    pub struct Trace {
        pub from: u16,
        pub to: u16,
        pub kind: TraceKind,
        pub message_kind: Option<u8>,
        pub label: Label,
        /// The number of a protocol step in the picture's `Track`, shown before the label.
        pub step: Option<u16>,
        /// In the `Rows` arrangement, the index of the single log entry that the message referred to.
        pub entry: Option<u64>,
    }

    /// A `current` trace is the subject of the figure, a `counted` one is an answer in a tally, and a
    /// `waiting` one leads from a client to the node that holds its request.
    #[derive(Copy)]
    pub enum TraceKind {
        #[default]
        Delivered,
        Current,
        Lost,
        Blocked,
        Counted,
        Waiting,
    }

    /// What a figure adds to a client.
    pub struct Client {
        /// Alternatives for the latest operation; empty for the default text.
        pub request: Vec<String>,
        /// A warning that the client is blocked, or about what was wrong with its last reply.
        pub warning: Phrase,
        /// True if the client is of no interest at this step.
        pub is_bystander: bool,
        /// An answer of several values in two lines; empty for other answers.
        pub answer_lines: Vec<String>,
    }

    /// A part of a note that points at a node.
    pub struct Callout {
        pub id: String,
        #[cfg_attr(feature = "typescript", ts(type = r#""en" | "zh""#))]
        pub language: &'static str,
        pub node: u16,
        /// The index of a tile that is drawn; the node itself in a picture without tiles.
        pub tile: u16,
        /// The index of a log entry, counted from 1.
        pub index: Option<u64>,
        /// The first of several sentences, or else empty.
        pub title: String,
        pub text: String,
    }
}

/// The label of all messages of one kind that are in flight on one link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkLabel {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: u8,
    pub text: Phrase,
    pub is_muted: bool,
}

impl Picture {
    /// An empty picture in an arrangement.
    pub(crate) fn new(arrangement: Arrangement) -> Self {
        Picture { arrangement, ..Picture::default() }
    }

    /// The style of a kind of message, for changing it.
    pub(crate) fn kind(&mut self, kind: u8) -> &mut KindStyle {
        grown_to(&mut self.kinds, kind.into())
    }

    /// A client, for changing it.
    pub fn client(&mut self, client: impl Into<usize>) -> &mut Client {
        grown_to(&mut self.clients, client.into())
    }

    pub(crate) fn add_bystanders(&mut self, clients: Vec<u16>) {
        for client in clients {
            self.client(client).is_bystander = true;
        }
    }

    pub fn marks(&self) -> impl Iterator<Item = &Mark> {
        self.parts.iter().filter_map(|part| if let Part::Mark(it) = part { Some(it) } else { None })
    }

    /// The index of the tile that stands for a node: its first one in use.
    pub fn anchor(&self, node: u16) -> u16 {
        let index = self.tiles.iter().position(|tile| tile.node == node && !tile.is_unused);
        index.map_or(node, |index| index as u16)
    }
}

fn grown_to<T: Default>(list: &mut Vec<T>, index: usize) -> &mut T {
    while list.len() <= index {
        list.push(T::default());
    }
    &mut list[index]
}

impl Label {
    /// A label of normal priority. Empty texts are left out.
    pub fn new(mut texts: Vec<Phrase>) -> Self {
        texts.retain(|text| !text.is_empty());
        Label { texts, priority: Priority::Normal }
    }

    /// The longest text.
    pub fn text(&self) -> &str {
        self.texts.first().map_or("", Phrase::as_str)
    }
}

impl Tile {
    /// A tile in the first tier, with the node's activity and period.
    pub fn of(node: NodeId, parts: Vec<Part>) -> Self {
        Tile { node: node.0, parts, chip: Chip::Period { period: 0 }, ..Tile::default() }
    }

    /// Sets the label in the tile's corner, and gives both the label and the tile this colour.
    pub fn set_chip(&mut self, text: Phrase, colour: u64) {
        (self.chip, self.colour) = (Chip::Text { texts: vec![text], colour }, colour);
    }

    /// The entries of the tile's log.
    pub fn entries(&self) -> &[Entry] {
        let log =
            self.parts.iter().find_map(|it| if let Part::Log(it) = it { Some(it) } else { None });
        log.map_or(&[], |log| &log.entries)
    }

    pub fn log_mut(&mut self) -> Option<&mut Log> {
        self.parts.iter_mut().find_map(|it| if let Part::Log(it) = it { Some(it) } else { None })
    }

    /// The rows of the tile's first table.
    pub fn rows(&self) -> &[Row] {
        let table =
            self.parts.iter().find_map(|it| if let Part::Table(it) = it { Some(it) } else { None });
        table.map_or(&[], |table| &table.rows)
    }
}

impl Trace {
    pub fn new(from: Endpoint, to: Endpoint, text: impl Say, kind: TraceKind) -> Self {
        let mut label = Label::new(vec![text.said()]);
        if matches!(kind, TraceKind::Delivered | TraceKind::Counted) {
            label.priority = Priority::Optional;
        }
        Trace { from: from.code(), to: to.code(), kind, label, ..Trace::default() }
    }
}
