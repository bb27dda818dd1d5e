//! The picture of one node, made from that node's state alone. A figure arranges node pictures as tiles and
//! adds an observer's knowledge. The released [`Card`](crate::model::card::Card) is a conversion.

use super::{CellState, Entry, Row, Tally};
use crate::model::ids::NodeId;

/// A protocol's description of one node.
#[derive(Default)]
pub struct NodePicture {
    /// The text below the node's name on its tile, such as `participant`.
    pub(crate) status: String,
    /// A summary that needs no tile, such as `voted yes on T1`, for large clusters and for Why. Empty for a
    /// crashed node.
    pub(crate) activity: String,
    pub(crate) tally: Tally,
    /// The end of the log.
    pub(crate) entries: Vec<Entry>,
    pub(crate) log_length: u64,
    /// The node's data, in a protocol without a log.
    pub(crate) values: Vec<StoredValue>,
}

/// One version of a key at one node.
#[derive(Default)]
pub(crate) struct StoredValue {
    /// Siblings share an index.
    pub index: u64,
    /// Empty for a value without a name.
    pub key: String,
    pub text: String,
    /// A remark such as the version.
    pub note: String,
    pub colour: u64,
    /// True if the node knows that the value is agreed.
    pub is_committed: bool,
    /// True if the text is a placeholder, as for a deleted key.
    pub is_absent: bool,
    /// The replica for which the node keeps the value as a hint.
    pub hint_for: Option<NodeId>,
}

impl NodePicture {
    #[inline(never)]
    pub(crate) fn new(status: &str, activity: &str) -> Self {
        let (status, activity) = (status.to_owned(), activity.to_owned());
        NodePicture { status, activity, ..NodePicture::default() }
    }

    #[inline(never)]
    pub(crate) fn with_tally(self, tally: Tally) -> Self {
        NodePicture { tally, ..self }
    }

    #[inline(never)]
    pub(crate) fn with_log(self, log_length: u64, entries: Vec<Entry>) -> Self {
        NodePicture { entries, log_length, ..self }
    }

    #[inline(never)]
    pub(crate) fn with_values(self, values: Vec<StoredValue>) -> Self {
        NodePicture { values, ..self }
    }

    /// The first version of a key.
    #[inline(never)]
    pub(crate) fn value(&self, key: &str) -> Option<&StoredValue> {
        self.values.iter().find(|value| value.key == key)
    }
}

impl StoredValue {
    #[inline(never)]
    pub fn new(index: u64, key: &str, text: &str, colour: u64) -> Self {
        let (key, text) = (key.to_owned(), text.to_owned());
        StoredValue { index, key, text, colour, ..StoredValue::default() }
    }

    /// The value as a row of a table.
    pub fn row(&self, state: CellState) -> Row {
        let text = format!("{} = {}", self.key, self.text);
        Row { text, note: self.note.clone(), colour: self.colour, state, ..Row::default() }
    }
}
