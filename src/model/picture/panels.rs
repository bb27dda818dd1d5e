//! The parts that have an area of their own beside the nodes.

use stdx::Phrase;

use super::{CellState, Link};
use crate::model::text;

picture_types! {
    /// A panel that compares one timer of each node, side by side.
    pub struct Race {
        pub id: String,
        pub name: Phrase,
        pub note: Phrase,
        /// The time at which the timers are shown; none for the present.
        pub frozen_ms: Option<u64>,
        pub timers: Vec<Timer>,
        pub marks: Vec<TimerMark>,
    }

    /// One node's timer in a `Race`. Both times are zero if the timer is not running.
    pub struct Timer {
        pub armed_ms: u64,
        pub due_ms: u64,
        pub text: Phrase,
        pub note: Phrase,
        pub is_winner: bool,
    }

    /// An event on the timer of a node.
    pub struct TimerMark {
        pub node: u16,
        pub ms: u64,
        pub text: Phrase,
    }

    /// The spread of a value from node to node.
    pub struct Tree {
        pub id: String,
        pub root_label: Phrase,
        /// The heading of each level.
        pub levels: Vec<Phrase>,
        pub edges: Vec<Edge>,
    }

    /// The node `from` has informed the node `to`. A root has informed itself.
    pub struct Edge {
        pub from: u16,
        pub to: u16,
        /// The edge's level in the tree, counted from 1. It also determines the colour.
        pub level: u64,
    }

    /// A hash ring. Its positions (`ticks`) and keys have the colour of the node that owns them.
    pub struct Ring {
        pub id: String,
        /// A title that states how many keys move; empty if no position on the ring has changed its owner.
        pub title: Phrase,
        pub note: Phrase,
        pub ticks: Vec<Tick>,
        pub members: Vec<RingMember>,
        pub keys: Vec<Key>,
    }

    pub struct Tick {
        pub text: String,
        pub colour: u64,
        /// The previous owner of this ring position, if the last membership change reassigned it.
        pub former: Option<FormerOwner>,
    }

    pub struct FormerOwner {
        pub text: Phrase,
        pub colour: u64,
    }

    pub struct RingMember {
        pub node: u16,
        pub tick: u64,
        pub colour: u64,
    }

    /// A key on the hash ring. It lies just before the position `tick`.
    pub struct Key {
        pub text: Phrase,
        pub tick: u64,
        pub colour: u64,
        pub is_moved: bool,
    }

    /// The ring that the nodes themselves form.
    pub struct NodeRing {
        pub id: String,
        pub journeys: Vec<Journey>,
    }

    /// The path of a node's token, `hops` nodes clockwise.
    pub struct Journey {
        pub from: u16,
        pub hops: u64,
        /// The hops between which the token has skipped nodes.
        pub gaps: Vec<Link>,
        pub is_stopped: bool,
        pub text: Phrase,
        pub note: Phrase,
        pub colour: u64,
    }

    /// A table with a row for each node's beliefs about all nodes, and a final row with the actual state.
    pub struct Matrix {
        pub id: String,
        /// The protocol's word for the number in a belief.
        #[serde(skip)]
        pub name: String,
        pub columns: Vec<MatrixCell>,
        pub rows: Vec<MatrixRow>,
        pub truth: MatrixRow,
    }

    pub struct MatrixRow {
        pub heading: MatrixCell,
        pub cells: Vec<MatrixCell>,
    }

    /// Both `texts` and `notes` are alternatives, the longest first.
    pub struct MatrixCell {
        #[serde(serialize_with = "text::forms")]
        pub texts: Vec<Phrase>,
        pub notes: Vec<Phrase>,
        pub colour: u64,
        pub state: CellState,
    }
}
