//! The figure that the npm package answers: one arrangement, a card for each node, and parts that are all
//! lists of cells. It is converted from the typed picture, which protocols build and the page draws.

mod conversion;

use serde::Serialize;

use crate::model::text;

/// The most nodes that get tiles. The figure of a larger cluster is its summary alone.
pub(crate) const TILED_NODES_MAX: u16 = 9;

/// Typed characters that no request can hold, each with the one that stands for it.
pub(crate) const STAND_INS: [(char, char); 2] = [(' ', '␣'), ('#', '＃')];

/// The figure of a cluster at one step. Without tiles, the page draws the nodes' cards on a circle.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Figure {
    /// The placement of the tiles.
    pub(crate) arrangement: Arrangement,
    /// The names of the tiers, from the top; a name may be empty.
    pub(crate) tiers: Vec<String>,
    /// One tile for each node in order, then further tiles of nodes that stand in a second tier.
    pub(crate) tiles: Vec<Tile>,
    /// The parts that belong to no single node: groups, marks, a track, a race.
    pub(crate) parts: Vec<Part>,
    /// For each kind of message, the tiers of its sender and its receiver, where nodes stand in several;
    /// then the number of its step, where the steps are numbered.
    pub(crate) routes: Vec<Vec<u16>>,
    /// Arrows from the endpoint `at` to the endpoint `to`, the weightiest first; `colour` is the kind of
    /// message. One from a client to itself is a remark on its last answer, and an `Open` or `Missing` one
    /// between nodes is the label of such a message in flight; the latter is grey.
    pub(crate) arrows: Vec<Cell>,
    /// For each client, its latest operation in plainer words than its arguments in a row; or else empty.
    pub(crate) requests: Vec<String>,
    /// The kinds of message that are beside the point at this step. They are drawn small, without labels.
    pub(crate) background: Vec<u16>,
    /// The clients that are beside the point at this step. They are shown as unused ones are.
    pub(crate) bystanders: Vec<u16>,
    /// The Byzantine nodes.
    pub(crate) byzantine: Vec<u16>,
    /// The present state in a sentence. It follows the caption of a user's action, and screen readers get it.
    pub(crate) summary: String,
    /// True if the stage needs the row of a design: for actions, choices, output or a loop.
    pub(crate) is_design: bool,
    /// True if the source has declarations, by which it can be checked without options.
    pub(crate) is_declared: bool,
    /// For each command of a source `action`, `plain` if it takes no argument, or else `about`.
    pub(crate) commands: Vec<&'static str>,
}

/// The placement of a figure's tiles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Arrangement {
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

/// A node in a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Tile {
    /// The node.
    pub node: u16,
    /// Its tier. Between rows, 1 marks a hub: a node that talks to all others, as a leader does.
    pub tier: u16,
    /// The words below its name; `None` for the activity on the node's card. A node that stands in
    /// several tiers may have none in one; if its parts are empty there too, the tile is drawn small.
    pub status: Option<String>,
    /// The label in its corner, such as `ballot 11`; `None` for the node's period, empty for none.
    pub chip: Option<String>,
    /// That label in more words, for a card that has the room; or else empty.
    #[serde(rename = "longChip")]
    pub long_chip: String,
    /// The period whose colour that label has. So has its lane, or the head of its row if it has no label.
    pub colour: u64,
    /// True if it is drawn as the leader; `None` to go by the shape of the node's role.
    pub leads: Option<bool>,
    /// The text in which the user can type now.
    pub editor: Option<String>,
    /// Its parts, from the top. Their kinds and sizes stay the same through a run, so that nodes do not move.
    pub parts: Vec<Part>,
}

/// A list of cells, and how it is drawn.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Part {
    /// How it is drawn.
    pub kind: PartKind,
    /// Its name.
    pub name: String,
    /// A second line or a remark.
    pub note: String,
    /// The number that its kind needs.
    pub size: u64,
    /// The state of the whole part.
    pub state: CellState,
    /// Its cells.
    pub cells: Vec<Cell>,
}

/// The kinds of part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum PartKind {
    /// Entries by index, from `at` to `to`, which are counted from 1. Their headings are lower by `size`.
    /// A note sums the log up. One that belongs to no node holds the headings, and in its notes short ones.
    Log,
    /// Arrows in the log of the node `size`, each from the index `at` to the index `to`. In a panel they
    /// are a tree: the node `at` has told the node `to` on the level `colour`.
    Arcs,
    /// One row for each cell; `size` rows are reserved. If its state is `Now`, the notes are the values.
    /// If it is `Open`, the cells stand side by side in that room, as words do in memory.
    Table,
    /// The nodes that have answered, in `size` places. They are enough if all places are filled or the state
    /// is `Now`. A note labels an arrow from each.
    Tally,
    /// Steps, of which one is the present one.
    Track,
    /// A set of nodes. Between rows it is drawn around the index `size`, unless that is zero. One without a
    /// name keeps room below the tiers for the names of the others.
    Group,
    /// A line across all rows, after the index `size`. Its cells explain the entries: one at zero those
    /// before the line, and the first other one that has room those behind it.
    Mark,
    /// A timer of each node, armed `at` and due `to`, as they stood at the time `size`; zero for now.
    /// Each further cell marks the timer of the node `at` at the time `to`.
    Race,
    /// The nodes of a line in their order, or those of a ring, each at the tick `to`.
    Order,
    /// The ticks of a ring. A second one has those that changed their owner, in the former's colour.
    Ring,
    /// The keys on a ring, each just before the tick `at`.
    Keys,
    /// A cell in row `at` and column `to` for each pair of `size` nodes, between headings and a last row.
    Matrix,
}

/// An entry, row, step or member.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Cell {
    /// Its first index, or the node that it is.
    pub at: u64,
    /// Its last index.
    pub to: u64,
    /// Its text.
    #[serde(serialize_with = "text::one")]
    pub text: String,
    /// A remark beside or below the text. An entry without one shows its period.
    #[serde(serialize_with = "text::one")]
    pub note: String,
    /// The period whose colour it has; zero for none.
    pub colour: u64,
    /// Its state.
    pub state: CellState,
}

/// States look alike in all parts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum CellState {
    /// Solid: committed, chosen or done.
    #[default]
    Settled,
    /// Dashed: not settled yet.
    Open,
    /// An empty outline: not there, or still to come.
    Missing,
    /// Struck out: overwritten or deleted.
    Gone,
    /// Red: stale, wrong or stuck.
    Bad,
    /// Red and dashed: not settled, and in conflict with the leader.
    Conflict,
    /// Inverted: the present step.
    Now,
    /// With a padlock.
    Locked,
}

impl Cell {
    /// A cell without an index or a note.
    pub fn new(text: String, colour: u64, state: CellState) -> Self {
        Cell { text, colour, state, ..Cell::default() }
    }

    /// The entry at an index.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    pub fn entry(index: u64, text: String, colour: u64, state: CellState) -> Self {
        Cell { at: index, to: index, ..Cell::new(text, colour, state) }
    }
}
