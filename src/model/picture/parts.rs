//! The parts of tiles, and the parts that span several tiles.

use super::{CellState, Label, Matrix, NodeRing, Race, Ring, Tree};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Operation;
use crate::model::text;
use stdx::{Phrase, Say};

macro_rules! parts {
    ($($kind:ident),*) => {
        /// A part of a tile or of a picture. Its `id` is unique in the picture, and stable from step to step.
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
        #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
        #[serde(tag = "kind", rename_all = "camelCase")]
        pub enum Part {
            $($kind($kind)),*
        }

        impl Part {
            /// The name of the part's kind, and its id.
            pub fn kind_and_id(&mut self) -> (&'static str, &mut String) {
                match self {
                    $(Part::$kind(part) => (stringify!($kind), &mut part.id)),*
                }
            }
        }

        $(impl From<$kind> for Part {
            fn from(part: $kind) -> Self {
                Part::$kind(part)
            }
        })*
    };
}

parts!(
    Table, Log, Tally, Track, Group, Race, Headings, Arcs, Mark, Order, Tree, Ring, NodeRing,
    Matrix
);

picture_types! {
    pub struct Table {
        pub id: String,
        /// The number of rows for which space is kept.
        pub capacity: u64,
        pub style: TableStyle,
        pub rows: Vec<Row>,
    }

    /// The notes of a table are `remarks` on its texts, or the `values` of the names in its texts. With
    /// `columns` the rows stand side by side, each text above its note.
    #[derive(Copy)]
    pub enum TableStyle {
        #[default]
        Remarks,
        Values,
        Columns,
    }

    pub struct Row {
        pub id: String,
        /// Such as `v1`, or empty. The version stands before the text.
        pub version: String,
        pub text: Phrase,
        pub note: Phrase,
        /// The number of a protocol step in the picture's `Track`, shown before the note.
        pub step: Option<u16>,
        /// The longest alternative comes first.
        pub shorter: Vec<ShortRow>,
        pub colour: u64,
        pub state: CellState,
        /// Set if the row tells how a transaction ended.
        pub outcome: Option<Outcome>,
    }

    pub struct ShortRow {
        pub text: Phrase,
        pub note: Phrase,
    }

    #[derive(Copy)]
    pub enum Outcome {
        #[default]
        Success,
        Failure,
    }

    /// Entries by index, counted from 1.
    pub struct Log {
        pub id: String,
        /// The protocol's word for an index; empty for no headings.
        pub name: Phrase,
        pub summary: Phrase,
        /// A heading shows the index minus this offset.
        pub offset: u64,
        /// True if the entries' colours stand for epochs (terms, ballots or views). An entry without a note
        /// then shows its epoch.
        pub shows_periods: bool,
        /// The entries. An overwritten entry (state `Gone`) may share its index with the entry that replaced
        /// it.
        pub entries: Vec<Entry>,
    }

    /// The log entry at one index, or a collapsed range of entries from `first` to `last`.
    pub struct Entry {
        pub id: String,
        pub first: u64,
        pub last: u64,
        pub text: Phrase,
        /// Shorter texts, which keep the entry's value.
        pub shorter: Vec<Phrase>,
        /// The value of an entry that a source gives as a plain number, such as a count.
        pub number: Option<u16>,
        pub note: Phrase,
        /// The parts of the note.
        pub note_lines: Vec<Phrase>,
        /// True for a collapsed range that cannot be expanded, such as a snapshot.
        pub is_sealed: bool,
        /// True for an entry without a value, of which only the period matters.
        pub is_no_op: bool,
        pub colour: u64,
        pub state: CellState,
    }

    /// The votes or acknowledgements that a node has collected.
    pub struct Tally {
        pub id: String,
        /// The tally's label. Empty if only its count is shown, in the header of the node's tile.
        #[serde(serialize_with = "text::name")]
        pub name: Phrase,
        /// The number of slots drawn for answers; zero while the node collects none.
        pub slots: u32,
        pub count: u32,
        /// The count that the node waits for; zero if the node does not wait.
        #[serde(skip)]
        pub needed: u32,
        /// The nodes that have answered; empty if only their number is known.
        pub voters: Vec<u16>,
        pub is_reached: bool,
        /// True if the answers are enough even with empty slots.
        #[serde(skip)]
        pub is_won: bool,
        /// The label of the arrow drawn from each voter; empty to draw no arrows.
        #[serde(skip)]
        pub answer: &'static str,
        pub colour: u64,
    }

    pub struct Track {
        pub id: String,
        pub steps: Vec<Step>,
    }

    pub struct Step {
        pub number: Option<u16>,
        #[serde(serialize_with = "text::name")]
        pub text: Phrase,
        pub note: Phrase,
        pub state: StepState,
    }

    /// A `failed` step has ended in an abort or a no. A `lost` one was forgotten in a crash.
    #[derive(Copy)]
    pub enum StepState {
        Done,
        Failed,
        Current,
        Stuck,
        #[default]
        Pending,
        Lost,
    }

    /// A set of nodes, such as a quorum.
    pub struct Group {
        pub id: String,
        /// The group's label. In the `Rows` arrangement it may be empty, which draws an unlabelled band.
        pub name: Phrase,
        pub note: Phrase,
        /// The indexes of the tiles of `nodes`.
        pub members: Vec<u16>,
        pub nodes: Vec<u16>,
        /// Chooses the tile of a node that stands in several tiers.
        #[serde(skip)]
        pub tier: u16,
        /// In the `Rows` arrangement, the log index that the group encloses; `None` to enclose whole rows.
        pub index: Option<u64>,
        pub colour: u64,
        pub is_bad: bool,
        /// True if the group has settled nothing yet.
        pub is_open: bool,
        /// The reason why this group must share a node with the first group.
        pub overlap: Option<Overlap>,
    }

    pub struct Overlap {
        pub title: Phrase,
        pub text: String,
    }

    /// The column headings of a log in which each index is decided independently, starting at index 1.
    pub struct Headings {
        pub id: String,
        pub name: Phrase,
        pub columns: Vec<Label>,
        /// For each column, true if a value is chosen, even if no node knows that yet.
        pub chosen: Vec<bool>,
    }

    /// Arrows between the indexes of one node's log.
    pub struct Arcs {
        pub id: String,
        pub name: Phrase,
        pub node: u16,
        pub links: Vec<Link>,
    }

    pub struct Link {
        pub from: u64,
        pub to: u64,
    }

    /// A line after an index, such as the commit index.
    pub struct Mark {
        pub id: String,
        pub name: Phrase,
        pub index: u64,
        /// By node, its own value of the index, where the line crosses its row; `None` for a crashed node.
        pub own: Vec<Option<u64>>,
        pub state: MarkState,
        /// Explains the entries before the line.
        pub legend_before: Phrase,
        /// Alternatives that explain the dashed entries, the longest first.
        pub legend_after: Vec<Phrase>,
    }

    #[derive(Copy)]
    pub enum MarkState {
        #[default]
        Settled,
        Open,
        Bad,
    }

    /// The nodes of a line, in order.
    pub struct Order {
        pub id: String,
        pub members: Vec<Member>,
    }

    /// A node in the `Line` arrangement. The nodes at both ends have a label in `text`.
    pub struct Member {
        pub node: u16,
        pub text: Phrase,
        pub note: Phrase,
    }
}

impl Log {
    pub fn new(name: &str, entries: Vec<Entry>) -> Self {
        Log { name: name.into(), entries, shows_periods: true, ..Log::default() }
    }
}

impl Entry {
    pub fn new(index: u64, text: Phrase, colour: u64, state: CellState) -> Self {
        Entry { first: index, last: index, text, colour, state, ..Entry::default() }
    }

    pub fn of_operation(index: u64, operation: &Operation, colour: u64, state: CellState) -> Self {
        Entry::new(index, operation.brief(), colour, state).with_value(operation.brief_value())
    }

    pub fn no_op(index: u64, colour: u64, state: CellState) -> Self {
        let entry = Entry::new(index, "no-op".into(), colour, state).with_value(Some("–"));
        Entry { is_no_op: true, ..entry }
    }

    /// Sets the value that a narrow cell shows in place of the entry's full text.
    pub fn with_value(mut self, value: Option<&str>) -> Self {
        if let Some(value) = value {
            self.shorter = vec![self.text.excerpt(value)];
        }
        self
    }

    /// A collapsed range for all entries up to the index `last`, which are not known individually.
    pub fn sealed(last: u64, text: &str) -> Self {
        Entry { first: 1, last, text: text.into(), is_sealed: last > 1, ..Entry::default() }
    }
}

impl Tally {
    #[inline(never)]
    pub fn new(name: impl Say, slots: u32, voters: NodeSet) -> Self {
        let (count, voters) = (voters.len(), numbers(voters));
        Tally { name: name.said(), slots, count, needed: slots, voters, ..Tally::default() }
    }

    /// Counts a voter, at most once.
    pub fn add(&mut self, voter: NodeId) {
        let mut voters = NodeSet::of(voter);
        for other in &self.voters {
            voters.insert(NodeId(*other));
        }
        (self.count, self.voters) = (voters.len(), numbers(voters));
    }
}

impl Group {
    #[inline(never)]
    pub fn new(name: impl Say, nodes: NodeSet) -> Self {
        Group { name: name.said(), nodes: numbers(nodes), ..Group::default() }
    }
}

impl Mark {
    #[inline(never)]
    pub fn new(name: Phrase, index: u64, own: Vec<Option<u64>>, legends: &[&str]) -> Self {
        let legend_after = legends.iter().map(Say::said).collect();
        Mark { name, index, own, legend_after, ..Mark::default() }
    }
}

fn numbers(nodes: NodeSet) -> Vec<u16> {
    nodes.iter().map(|node| node.0).collect()
}
