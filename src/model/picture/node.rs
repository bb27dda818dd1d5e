//! The picture of one node, made from that node's state alone. A figure arranges node pictures as tiles and
//! adds an observer's knowledge.

use stdx::{Phrase, Say, phrase};

use super::{CellState, Entry, Log, Part, Row, Tally, shorter};
use crate::model::ids::NodeId;
use crate::model::view::{LogCell, LogView};

/// The most entries or values on a default tile.
const DEFAULT_ENTRIES_MAX: usize = 14;

/// A protocol's description of one node.
#[derive(Default)]
pub struct NodePicture {
    /// The text below the node's name on its tile, such as `participant`.
    pub(crate) status: Phrase,
    /// A summary that makes sense without a tile, such as `voted yes on T1`. It is used for large clusters
    /// and in the explanations of the "Why" feature. Empty for a crashed node.
    pub activity: Phrase,
    pub tally: Tally,
    /// The last entries of the node's log.
    pub(crate) entries: Vec<Entry>,
    pub(crate) log_length: u64,
    /// The node's data, in a protocol without a log.
    pub(crate) values: Vec<StoredValue>,
}

/// One version of a key at one node.
#[derive(Default)]
pub(crate) struct StoredValue {
    /// The value's index. Siblings (concurrent versions of one key) have the same index.
    pub index: u64,
    /// Empty for a value without a name.
    pub key: String,
    pub text: String,
    /// A remark such as the version.
    pub note: Phrase,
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
    pub(crate) fn new(status: impl Say, activity: impl Say) -> Self {
        let (status, activity) = (status.said(), activity.said());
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

    /// A node that has only this log, whose entries are plain text.
    pub(crate) fn of_log(log: LogView) -> Self {
        let log_length = log.skipped + log.cells.len() as u64;
        let entry = |(index, cell): (u64, LogCell)| {
            let mut entry = plain_entry(index, cell.text, cell.period);
            if entry.text.is_empty() && entry.colour == 0 {
                entry.state = CellState::Missing;
            }
            entry
        };
        let entries = (log.skipped + 1..).zip(log.cells).map(entry).collect();
        NodePicture::default().with_log(log_length, entries)
    }

    /// The last entries of the log. For a node without a log, its newest stored values stand in for them.
    pub fn last_entries(&self) -> Vec<Entry> {
        if self.log_length > 0 {
            return self.entries[self.entries.len().saturating_sub(DEFAULT_ENTRIES_MAX)..].to_vec();
        }
        let mut values: Vec<&StoredValue> = self.values.iter().collect();
        while values.len() > DEFAULT_ENTRIES_MAX {
            let oldest = (0..values.len()).min_by_key(|index| values[*index].colour);
            values.remove(oldest.unwrap_or_default());
        }
        let first = (self.values.len() - values.len()) as u64 + 1;
        (first..).zip(values).map(|(index, it)| plain_entry(index, it.brief(), it.colour)).collect()
    }

    /// The parts of the node's tile, if its protocol's figure has no tile for it.
    pub fn default_parts(&self) -> Vec<Part> {
        let mut parts = vec![Log::new("", self.last_entries()).into()];
        let Tally { needed, count, .. } = self.tally;
        if needed > 0 {
            parts.push(Tally { slots: needed, count, ..Tally::default() }.into());
        }
        parts
    }

    /// The first version of a key.
    #[inline(never)]
    pub(crate) fn value(&self, key: &str) -> Option<&StoredValue> {
        self.values.iter().find(|value| value.key == key)
    }
}

fn plain_entry(index: u64, text: Phrase, colour: u64) -> Entry {
    let mut entry = Entry::new(index, text, colour, CellState::Settled);
    shorter::parse_entry(&mut entry);
    entry
}

impl StoredValue {
    #[inline(never)]
    pub fn new(index: u64, key: &str, text: &str, colour: u64) -> Self {
        let (key, text) = (key.to_owned(), text.to_owned());
        StoredValue { index, key, text, colour, ..StoredValue::default() }
    }

    /// The value with its key, as in `x=5`.
    pub fn brief(&self) -> Phrase {
        let home = self.hint_for.map(|home| format!("→{home}")).unwrap_or_default();
        match &*self.key {
            "" => self.text.clone().into(),
            key => phrase!("{0}={1}{2}", key, self.text, home),
        }
    }

    /// The value as a row of a table.
    pub fn row(&self, state: CellState) -> Row {
        let text = format!("{} = {}", self.key, self.text);
        Row {
            text: text.into(),
            note: self.note.clone(),
            colour: self.colour,
            state,
            ..Row::default()
        }
    }
}
